using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Votes;
using Procedures.Votes.Elections;

namespace Procedures.Steps;

/// <summary>A ballot as its counting board types it in.</summary>
internal sealed class ElectionBallotWork : IElectionWork
{
    private readonly Election step;
    private readonly StepContext context;
    private readonly ElectionRecord recordSoFar;
    private readonly ImmutableArray<RollChange> rollChanges;
    private readonly ElectionDay day;
    private readonly RuleValue threshold;
    private readonly VoteBase @base;
    private readonly int present;

    public ElectionBallotWork(Election step, StepContext context)
    {
        this.step = step;
        this.context = context;
        recordSoFar = ElectionListWork.ReadRecordSoFar(step, context);
        rollChanges = [.. recordSoFar.Changes, .. ElectionForm.Changes(context.Typed)];
        day = new(step, context, rollChanges);
        threshold = day.Rule(step.Threshold);
        @base = day.Base(threshold);
        present = day.CountPresent(@base);
    }

    private Round CurrentRound => recordSoFar.Course.Next!;
    private bool IsVoid => ElectionForm.IsYes(context.Typed, ElectionFields.Void);

    public ImmutableArray<Field> CurrentFields(ImmutableArray<Field> fields)
    {
        var lacksQuorum = day.QuorumError() is not null;
        var nextRound = CourseAfterRound(context.Typed) is { Stage: ElectionStage.Asks } after ? after.Next : null;
        return
        [
            .. day.AdaptFields(fields)
                .Where(IsShown)
                .Select(field =>
                    field.Id switch
                    {
                        ElectionFields.Valid => field with { Required = !IsVoid },
                        ElectionFields.Counts => field with
                        {
                            Fields = CurrentRound.HasSurplus
                                ? [.. field.Fields.Where(column => column.Id != "against")]
                                :
                                [
                                    .. field.Fields.Select(column =>
                                        column.Id == "for" ? column with { Label = new("Đồng ý", "For") } : column
                                    ),
                                ],
                        },
                        ElectionFields.Next => field with { Required = true },
                        ElectionFields.VoidReason => field with { Required = true, ShownWhen = null },
                        ElectionFields.SecondPerson => field with
                        {
                            OptionsFrom = null,
                            Options =
                            [
                                .. day
                                    .Members.Where(member => Board.Contains(member.Person))
                                    .Select(member => new FieldOption($"{member.Person}", new Text(member.Name))),
                            ],
                        },
                        _ => field,
                    }
                ),
        ];

        bool IsShown(Field field) =>
            field.Id switch
            {
                ElectionFields.MeetingDate or ElectionFields.RollChanges or ElectionFields.Complaints => true,
                ElectionFields.Counts => !lacksQuorum && !IsVoid,
                ElectionFields.Next => !lacksQuorum && !IsVoid && nextRound is not null,
                // a tie round takes no new candidates
                ElectionFields.ReopenList => !lacksQuorum && !IsVoid && nextRound is { Kind: not RoundKind.Tie },
                ElectionFields.VoidReason => !lacksQuorum && IsVoid,
                _ => !lacksQuorum,
            };
    }

    public JsonObject Prefill()
    {
        var data = new JsonObject();
        data[ElectionFields.Counts] = new JsonArray([
            .. CurrentRound.Names.Select(name => new JsonObject { ["member"] = name.Member.Value }),
        ]);
        if (
            Board.Where(person => person != context.By.Person).Select(person => (PersonId?)person).FirstOrDefault() is
            { } second
        )
            data[ElectionFields.SecondPerson] = second.Value;
        return data;
    }

    /// <summary>Everybody votes for the first names, so that every seat is filled.</summary>
    public JsonObject Example()
    {
        var data = Prefill();
        foreach (var count in (string[])[ElectionFields.Issued, ElectionFields.Collected, ElectionFields.Valid])
            data[count] = present;
        data[ElectionFields.RollChanges] = null;
        data[ElectionFields.Void] = null;
        data[ElectionFields.Counts] = new JsonArray([
            .. CurrentRound.Names.Select(
                (name, i) =>
                    new JsonObject { ["member"] = name.Member.Value, ["for"] = i < CurrentRound.Seats ? present : 0 }
            ),
        ]);
        return data;
    }

    private ImmutableArray<PersonId> Board =>
        ElectionForm.People(context.Values.GetValue($"{step.Id}.{ElectionFields.Board}"));

    public OfferedSheet Offer()
    {
        if (@base.Size == 0)
            return new() { Trouble = day.QuorumError() };
        var needed = threshold.Threshold.Threshold.VotesNeeded(@base.Size);
        var after = CourseAfterRound(context.Typed);
        return new()
        {
            Numbers =
            [
                new("round", new("Lần bầu", "Round"), CurrentRound.Number),
                new("seats", new("Cần bầu", "Seats"), CurrentRound.Seats),
                new("base", new("Được tính", "Eligible voters"), @base.Size),
                new("present", new("Có mặt", "Present"), present),
                .. IsRunOffByMostVotes
                    ? ImmutableArray<OfferedNumber>.Empty
                    : [new("needed", new("Số phiếu cần", "Votes needed"), needed)],
            ],
            Rows =
            [
                new(
                    "names",
                    RoundKindName,
                    [
                        .. CurrentRound.Names.Select(name => new OfferedRow(
                            name.Name,
                            DescribeCandidateResult(name.Member, after, needed),
                            name.Member
                        )),
                    ]
                ),
                new("notCounted", new("Không được tính", "Not counted"), [.. @base.Excluded.Select(OfferedRow.From)]),
            ],
            Result = after is null ? null : ElectionWords.Describe(after, threshold),
            Trouble = day.QuorumError(),
        };
    }

    private Text? DescribeCandidateResult(PersonId member, ElectionCourse? after, int needed)
    {
        if (ReadNameCounts(context.Typed)?.FirstOrDefault(candidate => candidate.Member == member) is not { } count)
            return null;
        if (after is null)
            return count.For < needed && !IsRunOffByMostVotes
                ? new($"thiếu {needed - count.For} phiếu", $"{needed - count.For} short")
                : null;
        var result = after.Rounds[^1].Result!;
        if (result.Elected.Any(candidate => candidate.Member == member))
            return new("Trúng cử", "Elected");
        if (result.Tied.Contains(member))
            return after.Stage == ElectionStage.Ballot
                ? new("bằng phiếu, bầu lại", "tied, run-off needed")
                : new("bằng phiếu", "tied");
        return count.For < result.Needed
            ? new($"thiếu {result.Needed - count.For} phiếu", $"{result.Needed - count.For} short")
            : new("ít phiếu hơn", "fewer votes");
    }

    private bool IsRunOffByMostVotes => CurrentRound.Kind == RoundKind.Tie && MostVotesWin;

    private Text RoundKindName => ElectionWords.Describe(CurrentRound.Kind);

    public Settled? Settle(Errors errors)
    {
        if (day.QuorumError() is { } noQuorum)
            return new(Election.NoMeeting, noQuorum)
            {
                TookPlace = false,
                Record = Settled.SerializeRecord(recordSoFar with { Changes = rollChanges }),
            };
        if (ElectionForm.Person(context.Typed, ElectionFields.SecondPerson) is { } second)
            CheckSecondTeller(second, errors);
        if (!IsVoid)
            return SettleCounts(errors);
        if (!errors.IsEmpty)
            return null;
        var reason = Value.GetValue(context.Typed, ElectionFields.VoidReason).Print();
        var voided = recordSoFar.Course.WithVoidedRound(CreateRoundCount([]), @base.Size, reason);
        return Settled.ContinueWithPart(
            Election.Ballot,
            new($"Hủy lần bầu {CurrentRound.Number}: {reason}", $"Round {CurrentRound.Number} is void: {reason}")
        ) with
        {
            Record = Settled.SerializeRecord(BuildRecord(voided, null)),
        };
    }

    private void CheckSecondTeller(PersonId second, Errors errors)
    {
        if (!Board.Contains(second))
            errors.Add(
                ElectionFields.SecondPerson,
                new(
                    "Người kiểm phiếu thứ hai là một người trong ban kiểm phiếu.",
                    "The second teller must be a member of the counting board."
                )
            );
        if (day.AbsenceError(second) is { } absence)
            errors.Add(ElectionFields.SecondPerson, absence);
    }

    private Settled? SettleCounts(Errors errors)
    {
        if (ReadNameCounts(context.Typed) is not { } counts)
        {
            errors.Add(
                ElectionFields.Counts,
                new("Đồng chí nhập số phiếu của từng người trong danh sách.", "Enter the votes for every candidate.")
            );
            return null;
        }
        foreach (var problem in CurrentRound.Check(CreateRoundCount(counts)))
            errors.Add(problem.Path, new(problem.Vi, problem.En));
        if (!errors.IsEmpty)
            return null;

        var course = CourseAfterRound(context.Typed)!;
        if (course.Stage == ElectionStage.Asks)
            switch (Value.GetValue(context.Typed, ElectionFields.Next).Print())
            {
                case ElectionFields.Again:
                    course = course.VoteAgain(ElectionForm.IsYes(context.Typed, ElectionFields.ReopenList));
                    break;
                case ElectionFields.Stop:
                    course = course.Stop();
                    break;
                default:
                    errors.Add(
                        ElectionFields.Next,
                        new(
                            $"Còn {course.Open} người chưa bầu được; đồng chí chọn bầu tiếp hay dừng.",
                            $"{Plural.Format(course.Open, "seat is", "seats are")} still unfilled. Choose whether "
                                + "to vote again or stop."
                        )
                    );
                    return null;
            }
        var words = ElectionWords.Describe(course, threshold);
        var settled = course.Stage switch
        {
            ElectionStage.Complete => new Settled(Election.Complete, words),
            ElectionStage.Incomplete => new Settled(Election.Incomplete, words),
            ElectionStage.List => Settled.ContinueWithPart(Election.List, words),
            ElectionStage.Ballot or ElectionStage.Asks => Settled.ContinueWithPart(Election.Ballot, words),
        };
        return settled with { Record = Settled.SerializeRecord(BuildRecord(course, words)) };
    }

    /// <summary>Returns the election's course after the round as typed so far; null while counts are missing or do not add up.</summary>
    private ElectionCourse? CourseAfterRound(JsonElement data)
    {
        if (IsVoid || day.QuorumError() is not null || ReadNameCounts(data) is not { } votes)
            return null;
        var count = CreateRoundCount(votes);
        if (!CurrentRound.Check(count).IsEmpty)
            return null;
        var mostVotesWin = MostVotesWin;
        var maxRounds = step.Rounds is { } rule ? day.Rule(rule).Count : 0;
        return recordSoFar.Course.WithCountedRound(
            count,
            @base.Size,
            threshold.Threshold.Threshold,
            mostVotesWin,
            maxRounds
        );
    }

    private bool MostVotesWin => step.Tie is { } tie && day.Rule(tie).On;

    private RoundCount CreateRoundCount(ImmutableArray<NameCount> names) =>
        new(
            present,
            ReadCount(ElectionFields.Issued),
            ReadCount(ElectionFields.Collected),
            ReadCount(ElectionFields.Valid),
            names
        );

    private int ReadCount(string field) => ElectionForm.Count(context.Typed, field) ?? 0;

    /// <summary>One row for each name, in the order of the form; null while one is missing.</summary>
    private ImmutableArray<NameCount>? ReadNameCounts(JsonElement data)
    {
        var counts = data.ItemsOf(ElectionFields.Counts)
            .Select(row =>
                (
                    Who: ElectionForm.Person(row, "member"),
                    For: ElectionForm.Count(row, "for"),
                    Against: ElectionForm.Count(row, "against")
                )
            )
            .Where(row => row is { Who: not null, For: not null })
            .Select(row => new NameCount(row.Who!.Value, row.For!.Value, CurrentRound.HasSurplus ? null : row.Against))
            .ToImmutableArray();
        return
            counts.Length == CurrentRound.Names.Length
            && CurrentRound.Names.All(name => counts.Any(count => count.Member == name.Member))
            ? counts
            : null;
    }

    private ElectionRecord BuildRecord(ElectionCourse course, Text? words)
    {
        var lastRound = course.Rounds[^1];
        return (
            recordSoFar with
            {
                Elected = [.. course.Elected.Select(ToElectedRow)],
                Open = course.Open,
                Rounds = course.Held,
                Course = course,
                Changes = rollChanges,
                Words = words?.Vi,
                Round = lastRound.Round.Number,
                RoundKind = RoundKindName.Vi,
                Base = @base.Size,
                Present = present,
                ToElect = lastRound.Round.Seats,
                Needed = lastRound.Result is { Needed: > 0 } result ? result.Needed : null,
                Invalid = lastRound.Count.Collected - lastRound.Count.Valid,
                Threshold = threshold.Cited.Vi,
                Voided = lastRound.Void,
                Complaint = Value.TextAt(context.Typed, ElectionFields.Complaints),
                HadBoxes = !lastRound.Round.HasSurplus,
                Held =
                [
                    .. course.Rounds.Select(round => new HeldRow(
                        round.Round.Number,
                        ElectionWords.Describe(round.Round.Kind).Vi,
                        ElectionWords.Describe(round)
                    )),
                ],
                Decided = course.Stage switch
                {
                    _ when Value.GetValue(context.Typed, ElectionFields.Next).IsEmpty => null,
                    ElectionStage.List => "bầu tiếp, lập lại danh sách",
                    ElectionStage.Ballot => "bầu tiếp",
                    _ => "dừng bầu",
                },
                Counted =
                [
                    .. lastRound
                        .Count.Names.OrderByDescending(name => name.For)
                        .Select(
                            (name, i) =>
                                new CountedRow(
                                    i + 1,
                                    name.Member,
                                    lastRound.Round.Names.First(candidate => candidate.Member == name.Member).Name,
                                    name.For,
                                    name.Against,
                                    FormatPercent(name.For),
                                    DescribeCandidateResult(name.Member, course, needed: 0)?.Vi ?? ""
                                )
                        ),
                ],
            }
        ).WithNextBallot(course);
    }

    /// <summary>Returns an elected member with the details that the level above asks for.</summary>
    private ElectedRow ToElectedRow(ElectedMember member)
    {
        var record = context.Facts.Member(member.Member, day.On);
        return new(
            member.Member,
            member.Name,
            member.Votes,
            member.Round,
            member.Rank,
            record?.BirthDate?.Year.ToString(CultureInfo.InvariantCulture),
            record?.Sex switch
            {
                "male" => "Nam",
                "female" => "Nữ",
                _ => null,
            },
            record is null ? null : Ethnicities.NameOf(record.Ethnicity),
            record?.Joined?.ToString(),
            day.WasIncumbent(step, member.Member) ? "tái cử" : null
        );
    }

    /// <summary>Returns the votes as a percentage of the base, rounded to two decimals for a paper.</summary>
    private string FormatPercent(int votes) => Percent.FormatRounded(votes, @base.Size).Replace(' ', '\u00A0');
}
