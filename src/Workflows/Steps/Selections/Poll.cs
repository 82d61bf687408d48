using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>A secret ballot over names, without a second round. Later steps read who passed.</summary>
internal sealed record Poll(string Id, Text Label, ContenderList Candidates) : HumanStep(Id, Label)
{
    public const string Passed = "passed";
    public const string Nobody = "nobody";

    /// <summary>A ballot names one person for a title. Otherwise each name is voted on separately.</summary>
    public bool NamesOne { get; init; }

    public required string Quorum { get; init; }

    /// <summary>Null: the poll only advises, and everybody passes.</summary>
    public string? Threshold { get; init; }

    /// <summary>The share that is enough when nobody reaches the threshold.</summary>
    public string? Fallback { get; init; }

    /// <summary>The chair chooses between two who have exactly half of the votes each.</summary>
    public bool SettlesHalves { get; init; }

    /// <summary>The body that is polled; null: a conference that is not a body in the register.</summary>
    public VotingBody? Body { get; init; }

    internal override VotingBody? Voters => Body;

    internal override Seat? Seat(StepContext context) => Body is null ? null : context.Seat(Body);

    public override string Kind => "poll";

    internal override bool FitsSittingForm => false;
    public override bool IsConfirmed => true;
    public override bool StandsAlone => true;
    public override Text? Act => new("Ký và chuyển kết quả lấy phiếu", "Sign and submit the poll result");
    internal override IEnumerable<RecordPath> MergeFields => [.. base.MergeFields, MinutesPaths.Tally];

    public override ImmutableArray<RecordPath> Paths => PollKind.ResultPaths;

    internal override ImmutableArray<Field> KindFields =>
        Candidates.Group is not null
            ? PollFields.All
            :
            [
                .. PollFields.All.Select(pollField =>
                    pollField with
                    {
                        Fields = pollField.Fields.RemoveAll(column => column.Id == ContenderList.GroupName),
                    }
                ),
            ];

    public override IEnumerable<Use> Uses =>
        [
            .. Use.Member("names", Candidates.Names),
            .. Candidates.Uses,
            .. Body is null ? [] : Use.Body("body", Body),
            .. Use.Rule<ThresholdRule>("quorum", Quorum),
            .. Use.Rule<ThresholdRule>("threshold", Threshold),
            .. Use.Rule<ThresholdRule>("fallback", Fallback),
        ];

    internal override JsonObject Prefill(StepContext context)
    {
        var form = new JsonObject { [PollFields.Counts] = RowsOf(context, _ => null) };
        if (
            Body is not null
            && StepContext.Try(() => context.Base(Body, Attendance.Unknown), out _) is { Size: > 0 } summoned
        )
            form[PollFields.Summoned] = summoned.Size;
        return form;
    }

    internal override ImmutableArray<Field> CurrentFields(StepContext context) =>
        TieChoice.AdaptFields(
            Fields,
            StepContext.Try(() => HasQuorum(context, context.Typed) ? Shortlists(context, context.Typed) : null, out _)
                ?? []
        );

    /// <summary>In the example nine people meet, and all vote for the first name of each group.</summary>
    internal override JsonObject Example(StepContext context)
    {
        const int Ballots = 9;
        var first = Candidates
            .List(context)
            .DistinctBy(contender => contender.Group.Id)
            .Select(contender => contender.Row)
            .ToHashSet();
        var example = new JsonObject
        {
            [PollFields.Counts] = RowsOf(context, contender => first.Contains(contender.Row) ? Ballots : 0),
        };
        foreach (var total in PollFields.Totals)
            example[total] = Ballots;
        var members = context
            .OptionsOf(Field(VoteSheetFields.SecondPerson)! with { OptionsFrom = "members" })
            .Select(option => Value.Of(option.Id).Whole);
        example[VoteSheetFields.SecondPerson] = members
            .Except([.. MembersIn(context), context.By.Person?.Value, context.Concerned?.Value])
            .FirstOrDefault();
        return example;
    }

    /// <summary>Applies a scenario's short form: <c>summoned</c>, <c>present</c> and the <c>votes</c> in the order of the names.</summary>
    internal override void ApplyShortForm(JsonObject example, JsonObject shortForm)
    {
        JsonNode? total = null;
        foreach (var id in PollFields.Totals)
            example[id] = total = (shortForm[id] ?? total ?? example[id])?.DeepClone();
        foreach (
            var (row, votes) in (example[PollFields.Counts] as JsonArray ?? []).Zip(
                shortForm[PollFields.Votes] as JsonArray ?? []
            )
        )
            row![PollFields.Votes] = votes?.DeepClone();
        base.ApplyShortForm(example, shortForm);
        example.Remove(PollFields.Votes);
    }

    internal override OfferedSheet Offer(StepContext context) =>
        new()
        {
            Result = StepContext.Try(() => Settle(context, context.Typed, new Errors([]))?.Words, out var error),
            Trouble = error,
        };

    internal override Settled? Settle(StepContext context, JsonElement data, Errors errors)
    {
        if (
            Value.GetValue(data, PollFields.Summoned).Whole is not (> 0 and var summoned)
            || Value.GetValue(data, VoteSheetFields.Present).Whole is not { } present
        )
            return null;
        if (!HasQuorum(context, data))
        {
            var needed = context.Rule(Quorum).Threshold.Threshold.VotesNeeded(summoned);
            return new(
                Steps.Outcome.NoMeeting,
                new(
                    $"Cần có mặt {needed}/{summoned}; có mặt {present}: không đủ điều kiện họp",
                    $"No quorum: {present} of {summoned} present, {needed} needed"
                )
            )
            {
                TookPlace = false,
            };
        }
        CheckCounts(context, data, errors);
        var winners = errors.IsEmpty ? TieChoice.Winners(Shortlists(context, data), data, errors) : [];
        if (!errors.IsEmpty)
            return null;
        var members = MembersIn(context);
        var passed = winners.Select(contender => new
        {
            member = members[contender.Row],
            name = contender.Name,
            group = contender.Group.Id,
            groupName = contender.Group.Label.Vi,
            votes = contender.Merit.First,
        });
        return new(winners.Count > 0 ? Passed : Nobody, DescribeResult(context, data, winners))
        {
            Record = Settled.SerializeRecord(
                new
                {
                    needed = Threshold is null ? 0 : Needed(context, data, Threshold),
                    advises = Threshold is null,
                    passed,
                }
            ),
        };
    }

    private void CheckCounts(StepContext context, JsonElement data, Errors errors)
    {
        var members = MembersIn(context).Where(member => member is not null).ToArray();
        var counted = Value.GetValue(data, $"{PollFields.Counts}.{PollFields.Member}").Items.Select(cell => cell.Whole);
        if (
            !counted.SequenceEqual(members)
            || Value.GetValue(data, $"{PollFields.Counts}.{PollFields.Votes}").Items.Length != members.Length
        )
            errors.Add(
                PollFields.Counts,
                new(
                    "Cần số phiếu của từng người trong danh sách, theo đúng thứ tự.",
                    "Enter the votes for every candidate, in list order."
                )
            );
        if (members.Contains(Value.GetValue(data, VoteSheetFields.SecondPerson).Whole))
            errors.Add(
                VoteSheetFields.SecondPerson,
                new("Người có tên trên phiếu không xác nhận số phiếu.", "A candidate cannot confirm the count.")
            );
        var valid = Value.GetValue(data, VoteSheetFields.Valid).Whole;
        var sums = ContendersWithVotes(context, data).Select(group => group.Sum(contender => contender.Merit.First));
        foreach (var sum in sums.Where(sum => NamesOne && sum > valid))
            errors.Add(
                PollFields.Counts,
                new(
                    $"Mỗi phiếu chỉ giới thiệu một người, nhưng cộng lại được {sum}, nhiều hơn {valid} phiếu hợp lệ.",
                    $"Each ballot names one person, but the votes add up to {sum}, more than the "
                        + $"{Plural.Format(valid!.Value, "valid ballot")}."
                )
            );
    }

    private bool HasQuorum(StepContext context, JsonElement data) =>
        Value.GetValue(data, PollFields.Summoned).Whole is > 0 and var summoned
        && Value.GetValue(data, VoteSheetFields.Present).Whole
            >= context.Rule(Quorum).Threshold.Threshold.VotesNeeded(summoned);

    private Shortlist[] Shortlists(StepContext context, JsonElement data) =>
        [.. ContendersWithVotes(context, data).Select(group => ShortlistOf(context, data, group))];

    private Shortlist ShortlistOf(StepContext context, JsonElement data, IGrouping<string, Contender> group)
    {
        // keep the order of the list, so that it does not reveal the result
        if (Threshold is null)
            return new([.. group], [], 0);
        var places = Candidates.PlacesOf(context, group.Key);
        var reached = Reaching(Threshold);
        var halves = group.Where(contender => contender.Merit.First * 2 == BaseOf(context, data, Threshold)).ToArray();
        if (reached.Length == 0 && SettlesHalves && halves.Length == 2)
            return Shortlist.Compute(halves, Math.Min(1, places));
        return Shortlist.Compute(reached.Length == 0 && Fallback is not null ? Reaching(Fallback) : reached, places);

        Contender[] Reaching(string rule) =>
            [.. group.Where(contender => contender.Merit.First >= Needed(context, data, rule))];
    }

    private IEnumerable<IGrouping<string, Contender>> ContendersWithVotes(StepContext context, JsonElement data)
    {
        var votes = Value
            .GetValue(data, PollFields.Counts)
            .Items.OfType<ObjectValue>()
            .Select(row => Value.GetValue(row.Json, PollFields.Votes).Whole ?? 0);
        return Candidates
            .List(context)
            .Zip(votes, (contender, count) => contender with { Merit = (count, 0, 0) })
            .GroupBy(contender => contender.Group.Id);
    }

    private static int BaseOf(StepContext context, JsonElement data, string rule) =>
        Value
            .GetValue(
                data,
                context.Rule(rule).Threshold.Base == WhoCounts.Present ? VoteSheetFields.Present : PollFields.Summoned
            )
            .Whole!.Value;

    private static int Needed(StepContext context, JsonElement data, string rule) =>
        context.Rule(rule).Threshold.Threshold.VotesNeeded(BaseOf(context, data, rule));

    private Text DescribeResult(StepContext context, JsonElement data, List<Contender> winners)
    {
        if (Threshold is null)
            return new(
                "Phiếu để tham khảo, không công bố tại hội nghị",
                "The poll is advisory, and the result is not announced at the meeting"
            );
        var needed = $"{Needed(context, data, Threshold)}/{BaseOf(context, data, Threshold)}";
        var fallbackNote = Fallback is null
            ? new Text("", "")
            : new(
                $" (nếu không ai đạt thì cần {Needed(context, data, Fallback)} phiếu)",
                $" ({Needed(context, data, Fallback)} if nobody reaches that)"
            );
        var names = string.Join(", ", winners.Select(contender => $"{contender.Name} ({contender.Merit.First})"));
        var result =
            winners.Count == 0
                ? new Text("Không ai đạt số phiếu quy định", "Nobody received enough votes")
                : new($"Nhân sự được giới thiệu và số phiếu: {names}", $"Nominees and their votes: {names}");
        return new(
            $"Cần {needed} phiếu{fallbackNote.Vi}. {result.Vi}",
            $"{needed} votes needed{fallbackNote.En}. {result.En}"
        );
    }

    private int?[] MembersIn(StepContext context) =>
        [.. ContenderList.Cells(context, Candidates.Names).Select(cell => cell.Whole)];

    private JsonArray RowsOf(StepContext context, Func<Contender, int?> votes)
    {
        var members = MembersIn(context);
        return
        [
            .. Candidates
                .List(context)
                .Select(contender => new JsonObject
                {
                    [PollFields.Member] = members[contender.Row],
                    [ContenderList.GroupName] = contender.Group.Label.Vi,
                    [PollFields.Votes] = votes(contender),
                }),
        ];
    }
}
