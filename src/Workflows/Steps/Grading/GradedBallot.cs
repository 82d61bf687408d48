using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Votes;
using Procedures.Votes.Grades;

namespace Procedures.Steps;

/// <summary>A ballot with several grades on a given day: who counts, which grades it lists, and the result of the typed counts.</summary>
internal sealed class GradedBallot
{
    private readonly GradedVote step;
    private readonly StepContext context;
    private readonly GradesRule grades;
    private readonly RuleValue threshold,
        quorum;
    private readonly VoteBase @base;
    private readonly ImmutableSortedDictionary<string, Text> barred;
    private readonly Func<string, Power?> powerOf;

    /// <summary>The key, in the record of a meeting that did not take place, that holds the result of the previous ballot.</summary>
    internal const string PreviousBallotKey = "before";

    public GradedBallot(GradedVote step, StepContext context)
    {
        this.step = step;
        this.context = context;
        grades = context.Rule(step.Grades).Grades;
        threshold = context.Threshold(step.Threshold, step.Body);
        quorum = context.Rule(step.Quorum);
        @base = context
            .Base(
                step.Body,
                VoteSheetFields.AttendanceIn(context.Typed),
                threshold.Threshold.Base == WhoCounts.Present ? quorum.Threshold.Base : threshold.Threshold.Base,
                step.ListsEverybody
            )
            .Without(VoteSheetFields.ExcludedIn(context.Typed));
        barred = step.Gates is { } gates ? context.BarredGrades(gates) : ImmutableSortedDictionary<string, Text>.Empty;
        powerOf = context.PowersOf(step.Body);
    }

    public VoteBase Base => @base;

    private int TypedCount(string field) => Value.GetValue(context.Typed, field).Whole ?? 0;

    private int Present => TypedCount(VoteSheetFields.Present);
    private string SubjectName => context.Case.Subject.Name;

    /// <summary>The number from which the share is calculated: the size of the base, or the number present.</summary>
    private int BaseSize => threshold.Threshold.Base == WhoCounts.Present ? Present : @base.Size;
    private int Needed => NeededBy(threshold);
    private int PresentNeeded => quorum.Threshold.Threshold.VotesNeeded(Math.Max(1, @base.Size));

    private int NeededBy(RuleValue rule) => rule.Threshold.Threshold.VotesNeeded(Math.Max(1, BaseSize));

    /// <summary>The grades that voters may choose: those on the ballot that are not barred.</summary>
    public ImmutableArray<BallotGrade> OpenGrades =>
        [.. ListedGrades.Where(grade => !barred.ContainsKey(grade.Id)).Select(ToBallotGrade)];

    /// <summary>The grades that the competence table gives to this body, including barred ones.</summary>
    private IEnumerable<Grade> ListedGrades => grades.Grades.Where(grade => powerOf(grade.Id) is not null);

    /// <summary>A row with zero votes for each open grade.</summary>
    public JsonArray NoVotes => GradedFields.Rows(OpenGrades.Select(option => KeyValuePair.Create(option.Grade.Id, 0)));

    private BallotGrade ToBallotGrade(Grade grade) =>
        powerOf(grade.Id) == Power.Decide
            ? new(grade, Needed, Decides: true)
            : new(grade, grade.ToPropose is { } rule ? NeededBy(context.Rule(rule)) : Needed, Decides: false);

    /// <summary>Returns the result of the votes; null: no votes were entered.</summary>
    public GradedResult? Count()
    {
        var votes = GradedFields.VotesIn(context.Typed);
        return votes.All(vote => vote.Count == 0)
            ? null
            : GradedCounting.Count(
                OpenGrades,
                votes.GroupBy(vote => vote.Grade).ToDictionary(same => same.Key, same => same.Sum(vote => vote.Count)),
                Needed
            );
    }

    public OfferedSheet BuildOffer() =>
        new()
        {
            Numbers =
            [
                new("base", new("Được tính", "Eligible voters"), @base.Size),
                new("needed", new("Số phiếu cần đạt", "Votes needed"), Needed),
                new("presentNeeded", new("Cần có mặt", "Quorum"), PresentNeeded),
            ],
            Rows = OfferedRows.List(@base),
            Ballot = new(
                [
                    .. ListedGrades
                        .Select(ToBallotGrade)
                        .Select(option => new OfferedGrade(
                            option.Grade.Id,
                            option.Grade.Name,
                            option.Grade.Short,
                            option.Grade.Accumulates,
                            option.Needed,
                            barred.GetValueOrDefault(option.Grade.Id)
                        )
                        {
                            Decides = option.Decides,
                        }),
                ],
                @base.Size,
                Needed,
                PresentNeeded,
                ListedGrades.All(grade => powerOf(grade.Id) == Power.Decide)
            )
            {
                Called = grades.Called,
                One = grades.One,
                Question = step.Asked?.Label,
            },
        };

    /// <summary>Returns an example in which everybody present, or else the whole base, votes for the first open grade.</summary>
    public JsonObject Example()
    {
        var present = Present >= Math.Max(Needed, PresentNeeded) && Present <= @base.Size ? Present : @base.Size;
        PersonId[] others =
        [
            .. @base.Counted.Select(member => member.Member).Where(person => person != context.Concerned),
        ];
        var sheet = new JsonObject
        {
            [VoteSheetFields.For] = step.Asked is null ? null : present,
            [VoteSheetFields.AlsoPresent] = VoteSheetFields.AlsoPresentRows(@base),
        };
        foreach (
            var empty in (string[])
                [
                    VoteSheetFields.Excluded,
                    GradedFields.StandIn,
                    GradedFields.Listed,
                    GradedFields.ListFor,
                    GradedFields.ListAgainst,
                    GradedFields.Down,
                    GradedFields.TieFor,
                ]
        )
            sheet[empty] = null;
        foreach (var none in (string[])[VoteSheetFields.Against, VoteSheetFields.NoOpinion])
            sheet[none] = step.Asked is null ? null : 0;
        foreach (
            var count in (string[])
                [VoteSheetFields.Present, VoteSheetFields.Issued, VoteSheetFields.Collected, VoteSheetFields.Valid]
        )
            sheet[count] = present;
        foreach (var (duty, member) in ((string[])[VoteSheetFields.Chair, VoteSheetFields.MinutesTaker]).Zip(others))
            sheet[duty] = member.Value;
        foreach (var second in others.Skip(2).Concat(others).Where(person => person != context.By.Person).Take(1))
            sheet[VoteSheetFields.SecondPerson] = second.Value;
        sheet[GradedFields.Votes] = GradedFields.Rows(
            OpenGrades.Select((option, index) => KeyValuePair.Create(option.Grade.Id, index == 0 ? present : 0))
        );
        if (others.Length > 0)
            sheet[GradedFields.Tellers] = new JsonArray(new JsonObject { [GradedFields.Member] = others[^1].Value });
        return sheet;
    }

    public Settled? Settle(Errors errors)
    {
        if (@base.Size == 0)
            return Refuse(errors, VoteSheetFields.Present, VoteSheetFields.NobodyEligible);
        var problems = VoteCounting.Check(
            new(
                context.On,
                VoteForm.SecretBallot,
                Present,
                TypedCount(VoteSheetFields.Issued),
                TypedCount(VoteSheetFields.Collected),
                TypedCount(VoteSheetFields.Valid),
                TypedCount(VoteSheetFields.Valid),
                0,
                null
            ),
            @base.Size,
            @base.Committee
        );
        foreach (var problem in problems.Where(problem => problem.Path == VoteSheetFields.Present))
            errors.Add(problem.Path, new(problem.Vi, problem.En));
        if (!errors.IsEmpty)
            return null;
        if (QuorumError() is { } noQuorum)
            return new(GradedVote.NoMeeting, noQuorum)
            {
                TookPlace = false,
                Record = BuildRecord(result: null, how: null, sum: 0, noQuorum, context.LastVoted),
            };

        if (step.Asked is { } question && CountQuestion(question) is var motion)
        {
            if (!motion.AddsUp)
                return Refuse(errors, VoteSheetFields.For, motion.Refusal(question.Label));
            if (!motion.IsAdopted)
            {
                var rejection = new Text(
                    $"{question.Label.Vi}: tán thành {motion.For}/{motion.Base}, cần {motion.Needed}: không thông qua.",
                    $"{question.Label.En}: {motion.For} of {motion.Base} in favour, {motion.Needed} needed: not adopted."
                );
                return new(GradedVote.None, rejection)
                {
                    Record = BuildRecord(result: null, how: null, motion.For, rejection),
                };
            }
        }
        if (Value.TextAt(context.Typed, GradedFields.Listed) is { } listed)
            return SettleOnList(listed, errors);

        foreach (var problem in problems)
            errors.Add(problem.Path, new(problem.Vi, problem.En));
        return SettleOwnBallot(errors);
    }

    private Settled? SettleOwnBallot(Errors errors)
    {
        var votes = GradedFields.VotesIn(context.Typed);
        var valid = TypedCount(VoteSheetFields.Valid);
        foreach (var vote in votes.Where(vote => vote.Count > 0))
            if (GradeError(vote.Grade) is { } reason)
                errors.Add($"{GradedFields.Votes}[{vote.Row}].{GradedFields.Count}", reason);
        if (votes.Sum(vote => (long)vote.Count) is var sum && sum != valid)
            errors.Add(
                GradedFields.Votes,
                new(
                    $"{SubjectName}: cộng các mức được {sum}, phải bằng {valid} phiếu hợp lệ; đồng chí đếm lại.",
                    $"{SubjectName}: the votes add up to {sum}, but the number of valid ballots is "
                        + $"{valid}. Count them again."
                )
            );
        if (!errors.IsEmpty)
            return null;
        var result = Count() ?? GradedCounting.Count(OpenGrades, ImmutableDictionary<string, int>.Empty, Needed);
        return SettleWith(
            result.Result,
            result.How,
            result.Sum,
            GradedWords.Describe(result, Needed, BaseSize, grades.Called, grades.One),
            errors
        );
    }

    /// <summary>Settles a vote on a list. One count applies to the whole list, and the case gets the grade that it has on the list.</summary>
    private Settled? SettleOnList(string listed, Errors errors)
    {
        if (GradeError(listed) is { } reason)
            return Refuse(errors, GradedFields.Listed, reason);
        var votes = TypedCount(GradedFields.ListFor);
        var against = TypedCount(GradedFields.ListAgainst);
        var option = OpenGrades.First(grade => grade.Grade.Id == listed);
        if ((long)votes + against > Present)
            return Refuse(
                errors,
                GradedFields.ListFor,
                new(
                    $"Tán thành {votes} + không tán thành {against} nhiều hơn {Present} người có mặt; đồng chí đếm lại.",
                    $"{votes} for and {against} against add up to more than the {Present} present. Count them again."
                )
            );
        var result = votes >= option.Needed ? option : null;
        var verdict = result is null ? new Text("không đạt", "not passed") : DescribeGrade(option.Grade);
        return SettleWith(
            result,
            result is null ? null : GradedVote.ByList,
            votes,
            new(
                $"Cần {OutOf.Vi(option.Needed, BaseSize)} phiếu; có {votes} phiếu tán thành cả danh sách. Kết quả: {verdict.Vi}",
                $"{option.Needed} of {BaseSize} votes needed; the whole list received {votes}. Result: {verdict.En}"
            ),
            errors
        );
    }

    private Settled? SettleWith(BallotGrade? result, string? how, int sum, Text words, Errors errors)
    {
        if (
            result is not null
            && Value.GetValue(context.Typed, GradedFields.Down).YesNo == true
            && result.Grade.Id == step.Quota?.Grade
            && OpenGrades.SkipWhile(option => option.Grade.Id != result.Grade.Id).Skip(1).FirstOrDefault() is { } lower
        )
        {
            result = lower;
            how = GradedVote.ByQuota;
            words = new(
                $"{words.Vi}. Do vượt chỉ tiêu nên chuyển xuống mức {lower.Grade.Name.Vi}",
                $"{words.En}. The quota is full, so the grade is lowered to {lower.Grade.Name.En}"
            );
        }
        if (result is null)
            return new(GradedVote.NoneReached, words) { Record = BuildRecord(null, how, sum, words) };
        if (OutcomeOf(result) is { } outcome)
            return new(outcome, words) { Record = BuildRecord(result, how, sum, words) };
        return Refuse(
            errors,
            Value.GetValue(context.Typed, GradedFields.Listed).IsEmpty ? GradedFields.Votes : GradedFields.Listed,
            MayOnlyProposeError(result.Grade)
        );
    }

    public Text MayOnlyProposeError(Grade grade) =>
        new(
            $"{BodyName.Vi} chỉ được đề nghị, không được quyết định {grade.Vi} trong hồ sơ này.",
            $"{BodyName.En} may only propose {grade.En} in this case, not decide it."
        );

    private Text BodyName => context.Facts.Organisations.Bodies.LabelOf(context.Seat(step.Body).Body);

    /// <summary>Why nobody can mark a grade; null: it may be marked.</summary>
    private Text? GradeError(string grade) =>
        barred.GetValueOrDefault(grade) is { } reason
            ? GradedWords.DescribeBarredGrade(SubjectName, NameOf(grade), reason)
        : powerOf(grade) is null
            ? new(
                $"Phiếu của {BodyName.Vi.ToLowerInvariant()} không có {NameOf(grade).Vi}.",
                $"{NameOf(grade).En} is not on the ballot of the {BodyName.En.ToLowerInvariant()}."
            )
        : null;

    /// <summary>
    /// Returns the outcome for a grade. If the step has no outcome for a decision, a body that may decide makes a
    /// proposal instead. A proposal never becomes a decision. Null: only a decision is connected, and the body may not
    /// take it.
    /// </summary>
    private string? OutcomeOf(BallotGrade option) =>
        (
            (string?[])
                [
                    option.Grade.Id == Grade.None ? GradedVote.None : null,
                    option.Decides ? GradedVote.Decided : null,
                    GradedVote.Proposes,
                ]
        ).FirstOrDefault(id => id is not null && step.Outcomes.Any(outcome => outcome.Id == id));

    /// <summary>
    /// False once it is known that no ballot was held: too few came, or the preliminary question was answered with no.
    /// </summary>
    public bool IsHeld =>
        Value.GetValue(context.Typed, VoteSheetFields.Present).IsEmpty
        || QuorumError() is null
            && (
                step.Asked is not { } question
                || Value.GetValue(context.Typed, VoteSheetFields.For).IsEmpty
                || CountQuestion(question).IsAdopted
            );

    private MotionCount CountQuestion(FirstQuestion question) =>
        new(
            TypedCount(VoteSheetFields.For),
            TypedCount(VoteSheetFields.Against),
            TypedCount(VoteSheetFields.NoOpinion),
            @base.Size,
            Present,
            question.Threshold is { } rule
                ? context.Rule(rule).Threshold.Threshold.VotesNeeded(Math.Max(1, @base.Size))
                : @base.Size / 2 + 1
        );

    private Text? QuorumError()
    {
        if (step.Minimum is { } rule && context.Rule(rule).Count is var minimum && @base.Size < minimum)
            return new(
                $"Có {@base.Size} người được tính, cần ít nhất {minimum}: không đủ điều kiện họp.",
                $"No quorum: {Plural.Format(@base.Size, "eligible voter")}, at least {minimum} needed."
            );
        return Present >= PresentNeeded
            ? null
            : new(
                $"Cần có mặt {PresentNeeded}/{@base.Size}; có mặt {Present}, thiếu {PresentNeeded - Present}: không đủ điều kiện họp.",
                $"No quorum: {Present} of {@base.Size} present, {PresentNeeded} needed "
                    + $"({PresentNeeded - Present} short)."
            );
    }

    /// <summary>A grade that is only proposed may need more votes of its own than the others.</summary>
    private RuleValue ThresholdOf(BallotGrade? result, string? how) =>
        result is { Decides: false, Grade.ToPropose: { } rule } && how != GradedCounting.Accumulated
            ? context.Rule(rule)
            : threshold;

    /// <param name="before">the earlier ballot that stays valid when this one did not take place</param>
    private JsonElement BuildRecord(BallotGrade? result, string? how, int sum, Text words, LastBallot? before = null)
    {
        var appliedRule = ThresholdOf(result, how);
        var votes = GradedFields.VotesIn(context.Typed).ToLookup(vote => vote.Grade, vote => vote.Count);
        var record = new JsonObject
        {
            ["sum"] = sum,
            ["needed"] = NeededBy(appliedRule),
            ["base"] = BaseSize,
            ["valid"] = TypedCount(VoteSheetFields.Valid),
            ["invalid"] = Math.Max(0, TypedCount(VoteSheetFields.Collected) - TypedCount(VoteSheetFields.Valid)),
            ["presentNeeded"] = PresentNeeded,
            ["votes"] = new JsonObject(
                grades.Grades.Select(listed => KeyValuePair.Create(listed.Id, (JsonNode?)votes[listed.Id].Sum()))
            ),
            ["threshold"] = appliedRule.Cited.Vi,
            ["words"] = words.Vi,
        };
        if (
            Value.GetValue(context.Typed, GradedFields.Listed).IsEmpty
            && Count() is { Running: { IsEmpty: false } sums }
        )
            record["added"] = new JsonArray([
                .. sums.Select(running => new JsonObject { ["name"] = running.Grade.Vi, ["sum"] = running.Sum }),
            ]);
        if (before is not null)
            record[PreviousBallotKey] = JsonSerializer.SerializeToNode(before, CaseJson.Options);
        if (result?.Grade is { } grade)
            (record["grade"], record["gradeName"], record["how"]) = (grade.Id, grade.Vi, how);
        if (!@base.Excluded.IsEmpty)
            record["notCounted"] = new JsonArray([
                .. ExclusionReasons
                    .ListForMinutes([
                        .. @base.Excluded.Select(excluded => (excluded.Member, excluded.Name, excluded.Reason)),
                    ])
                    .Select(entry => new JsonObject
                    {
                        ["member"] = entry.Member?.Value,
                        ["name"] = entry.Name,
                        ["reason"] = entry.Reason,
                    }),
            ]);
        return Settled.SerializeRecord(record);
    }

    private Text NameOf(string grade) => grades.Find(grade)?.Name ?? new(grade);

    private Text DescribeGrade(Grade grade) =>
        grades.Called is { } called ? new($"{called.Vi} {grade.Vi}", $"{called.En} {grade.En}") : grade.Name;

    private static Settled? Refuse(Errors errors, string path, Text sentence)
    {
        errors.Add(path, sentence);
        return null;
    }
}
