using Procedures.Definitions;
using Procedures.Running;
using Procedures.Votes;
using Procedures.Votes.Elections;

namespace Procedures.Steps;

/// <summary>The list of candidates as it is being made.</summary>
internal sealed class ElectionListWork : IElectionWork
{
    private readonly Election step;
    private readonly StepContext context;
    private readonly ElectionRecord before;
    private readonly ElectionDay day;
    private readonly VoteBase @base;
    private readonly Electorate electorate;
    private readonly ListRules rules;

    public ElectionListWork(Election step, StepContext context)
    {
        (this.step, this.context, before) = (step, context, SoFar(step, context));
        day = new(step, context, before.Changes);
        var threshold = day.Rule(step.Threshold);
        @base = day.Base(threshold);
        var among = ElectionForm.People(step.Among is null ? Value.Empty : context.Values.At(step.Among));
        electorate = new(
            day.OrganisationName,
            day.On,
            day.Electable(Proposed.Concat(Floor(context.Typed).Select(name => name.Member))),
            day.Present(@base),
            @base.Size
        )
        {
            Committee =
                step.Bound is { } bound && day.Rule(bound).On ? day.Committee(step) : ImmutableHashSet<PersonId>.Empty,
            Among = among.IsEmpty ? null : among.ToImmutableHashSet(),
            Posts = day
                .Before.Where(other => step.Role is null ? other.Step.Body == step.Body : other.Step.Role is not null)
                .SelectMany(other => other.Record.Elected)
                .Select(row => row.Member)
                .ToImmutableHashSet(),
            NameElsewhere = day.NameOf,
            Barred = Proposed
                .Concat(Floor(context.Typed).Select(name => name.Member))
                .Where(context.MayHoldNoPost)
                .ToImmutableHashSet(),
        };
        rules = new(threshold.Threshold.Threshold)
        {
            SeatsMin = AsksSeats && step.SeatsMin is { } least ? day.Rule(least).Count : null,
            SeatsMax = AsksSeats && step.SeatsMax is { } most ? day.Rule(most).Count : null,
            SurplusRequired = step.SurplusRequired is { } surplus && day.Rule(surplus).On,
            SurplusMax = step.SurplusMax is { } cap ? day.Rule(cap).Cap : null,
            Support = step.Support is { } support ? day.Rule(support).Threshold.Threshold : null,
            BindsCommittee = electorate.Committee.Count > 0,
        };
    }

    /// <summary>Returns the record of the earlier parts. If an earlier meeting broke off, it returns what that meeting had elected.</summary>
    public static ElectionRecord SoFar(Election step, StepContext context) =>
        ElectionRecord.Read(context.Finished.LastOrDefault()?.Record)
        ?? (
            context.Visit(step.Id) is { Lapsed: false, Outcome: Election.NoMeeting } broken
            && ElectionRecord.Read(broken.Record) is { Elected.IsEmpty: false } held
                ? held with
                {
                    Changes = [],
                    Course = held.Course with { Stage = ElectionStage.List },
                }
                : new()
        );

    /// <summary>Seats are asked only for the first list of a body. A post has one seat, and a new list is for the seats that are left.</summary>
    private bool AsksSeats => step.Body is not null && before.Course.Rounds.IsEmpty;

    private bool IsAnew => !before.Course.Rounds.IsEmpty;

    /// <summary>Everybody among whom the meeting elects has a post already. The seat stays vacant.</summary>
    private bool IsNobodyLeft => electorate.Among is { } among && among.All(electorate.Posts.Contains);

    private Text NobodyLeft =>
        new(
            $"Không còn ai để bầu làm {Office}: những người bầu được đều đã nhận chức danh khác. Chức danh này để khuyết.",
            "Everybody who could be elected has another post. This one stays vacant."
        );

    public ImmutableArray<Field> Sheet(ImmutableArray<Field> drawn)
    {
        if (IsNobodyLeft)
            return [.. drawn.Where(field => field.Id == ElectionFields.MeetingDate)];
        var list = List(context.Typed);
        return
        [
            .. day.Asked(drawn)
                .Where(field =>
                    field.Id switch
                    {
                        ElectionFields.Seats => AsksSeats,
                        ElectionFields.Keep => list.IsTooLong,
                        _ => true,
                    }
                )
                .Select(field =>
                    field.Id switch
                    {
                        ElectionFields.Keep => field with
                        {
                            OptionsFrom = null,
                            Options =
                            [
                                .. list.Accepted.Select(who => new FieldOption($"{who.Member}", new Text(who.Name))),
                            ],
                            Help = new(
                                $"Nhiều nhất {list.Most} người: những người được nhiều người đồng ý nhất; bằng nhau thì đại hội chọn.",
                                $"At most {list.Most}: those with most supporters; between equals the meeting chooses."
                            ),
                        },
                        // If the committee proposes too few names, the floor must nominate. Official, probationary and temporary members may
                        // all nominate.
                        ElectionFields.Floor => field with
                        {
                            Required = Proposed.Length < Seats(context.Typed),
                            Fields =
                            [
                                .. field
                                    .Fields.Where(column => column.Id != "supporters" || step.Support is not null)
                                    .Select(column =>
                                        column.Id == "by"
                                            ? column with
                                            {
                                                OptionsFrom = null,
                                                Options = day.Choices,
                                            }
                                            : column
                                    ),
                            ],
                        },
                        _ => field,
                    }
                ),
        ];
    }

    public JsonObject Prefill()
    {
        var data = new JsonObject { [ElectionFields.ListFor] = electorate.Present, [ElectionFields.ListAgainst] = 0 };
        if (AsksSeats && step.Seats?.Of(context.Values).Number is { } seats)
            data[ElectionFields.Seats] = seats;
        // start with the counting board of the previous list, without those who are candidates or absent
        var earlier = day.Before.Reverse().Select(other => other.Step.Id);
        var board = (IsAnew ? earlier.Prepend(step.Id) : earlier)
            .Select(other =>
                context
                    .Values.At($"{other}.{ElectionFields.Board}")
                    .Items.OfType<ObjectValue>()
                    .Where(row =>
                        ElectionForm.Person(row.Json, "member") is { } teller
                        && !Proposed.Contains(teller)
                        && day.Absence(teller) is null
                    )
                    .ToArray()
            )
            .FirstOrDefault(rows => rows.Length > 0);
        data[ElectionFields.Board] = board is null
            ? new JsonArray(new JsonObject { ["head"] = true }, new JsonObject())
            : new JsonArray([.. board.Select(row => row.ToJson())]);
        return data;
    }

    /// <summary>In the example everybody agrees, and the floor nominates as many names as the list lacks.</summary>
    public JsonObject Example()
    {
        var data = Prefill();
        var seats = AsksSeats
            ? Math.Max((int?)(data[ElectionFields.Seats]?.GetValue<decimal>()) ?? 1, rules.SeatsMin ?? 1)
            : Seats(context.Typed);
        if (AsksSeats)
            data[ElectionFields.Seats] = seats;
        var names = List(JsonSerializer.SerializeToElement(new JsonObject { [ElectionFields.Seats] = seats })).Accepted;
        var free = day
            .Members.Where(member =>
                names.All(name => name.Member != member.Person)
                && day.Here.Contains(member.Person)
                && Standing.ReasonsAgainst(member.Person, member, day.On).IsEmpty
            )
            .Select(member => member.Person)
            .ToArray();
        var added = free.Where(person =>
                electorate.ReasonsAgainst(person).IsEmpty && !electorate.Committee.Contains(person)
            )
            .OrderBy(HasWonAPost)
            .Take(Math.Max(0, seats + (rules.SurplusRequired ? 1 : 0) - names.Length))
            .ToArray();
        data[ElectionFields.Floor] = new JsonArray([
            .. added.Select(person => new JsonObject
            {
                ["member"] = person.Value,
                ["how"] = ElectionFields.Nominated,
                ["agreed"] = true,
                ["supporters"] = electorate.Present,
            }),
        ]);
        data[ElectionFields.Board] = new JsonArray([
            .. free.Except(added)
                .Reverse()
                .Take(2)
                .Select((person, i) => new JsonObject { ["member"] = person.Value, ["head"] = i == 0 }),
        ]);
        (data[ElectionFields.Withdrawn], data[ElectionFields.Keep]) = (null, null);
        return data;
    }

    private bool HasWonAPost(PersonId person) =>
        day.Before.Any(other =>
            other.Step.Role is not null && other.Record.Elected.Any(winner => winner.Member == person)
        );

    public OfferedSheet Offer()
    {
        if (@base.Size == 0)
            return new() { Trouble = day.TooFew() };
        if (IsNobodyLeft)
            return new() { Result = NobodyLeft };
        var list = List(context.Typed);
        return new()
        {
            Numbers =
            [
                new("seats", new("Cần bầu", "Seats"), list.Seats),
                new("names", new("Danh sách", "Names"), list.Names.Length),
                new("surplus", new("Số dư", "Surplus"), list.Surplus),
                .. list.SurplusMost is { } most
                    ? [new OfferedNumber("surplusMost", new("Số dư nhiều nhất", "Largest surplus"), most)]
                    : ImmutableArray<OfferedNumber>.Empty,
                new("present", new("Có mặt, có quyền bầu", "Present who vote"), electorate.Present),
                .. rules.Support is { } support && electorate.Present > 0
                    ?
                    [
                        new OfferedNumber(
                            "support",
                            new("Cần người đồng ý giới thiệu", "Supporters needed"),
                            support.VotesNeeded(electorate.Present)
                        ),
                    ]
                    : ImmutableArray<OfferedNumber>.Empty,
            ],
            Rows =
            [
                new(
                    "names",
                    new("Danh sách bầu cử", "Candidates"),
                    [.. list.Names.Select(who => new OfferedRow(who.Name, How(who.Member), who.Member))]
                ),
                new(
                    "away",
                    new("Không vào danh sách", "Not on the list"),
                    [.. list.Away.Select(who => new OfferedRow(who.Name, new Text(who.Vi, who.En), who.Member))]
                ),
            ],
            Result = Words(list),
        };
    }

    public Settled? Settle(Errors errors)
    {
        if (day.TooFew() is { } few)
            return new(Election.NoMeeting, few) { TookPlace = false, Record = Settled.Recorded(before) };
        if (IsNobodyLeft)
            return new(Election.Incomplete, NobodyLeft)
            {
                TookPlace = false,
                Record = Settled.Recorded(before with { Office = Office, Words = NobodyLeft.Vi }),
            };
        var list = List(context.Typed);
        foreach (var problem in list.Problems)
            errors.Add(problem.Path, new(problem.Vi, problem.En));
        foreach (var (index, row) in ElectionForm.Rows(context.Typed, ElectionFields.Board).Index())
            if (ElectionForm.Person(row, "member") is { } teller && day.Absence(teller) is { } absent)
                errors.Add($"{ElectionFields.Board}[{index}].member", absent);
        if (!errors.IsEmpty)
            return null;
        var course = before.Course.Listed(list);
        var record = (
            before with
            {
                Office = Office,
                Seats = course.Seats,
                Open = course.Open,
                Names =
                [
                    .. list.Names.Select((who, i) => new CandidateRow(i + 1, who.Member, who.Name, How(who.Member).Vi)),
                ],
                Away = list.Away,
                Support = rules.Support?.VotesNeeded(electorate.Present),
                Present = electorate.Present,
                Base = @base.Size,
                Shares = day.Shares(day.Rule(step.Threshold)),
                Course = course,
            }
        ).Printing(course);
        return Settled.Then(Election.Ballot, Words(list)) with { Record = Settled.Recorded(record) };
    }

    /// <summary>As papers name it: "chi ủy", "bí thư chi bộ".</summary>
    private string Office =>
        (
            step.Role is { } role
                ? context.Facts.Organisations.Roles.NameOf(role)
                : context.Facts.Organisations.Bodies.NameOf(step.Body!)
        )
            is var name
            ? name.LowerFirst()
            : "";

    private static Text Words(CandidateList list)
    {
        var (vi, en) = list.SurplusMost is { } most
            ? ($", số dư {list.Surplus}/{most}", $", surplus {list.Surplus} of {most}")
            : ("", "");
        var away = string.Concat(list.Away.Select(refused => " " + refused.Vi));
        return new(
            $"Danh sách {list.Names.Length} người, cần bầu {list.Seats}{vi}.{away}",
            $"{list.Names.Length} names for {list.Seats} seats{en}.{string.Concat(list.Away.Select(refused => " " + refused.En))}"
        );
    }

    private int Seats(JsonElement data) =>
        IsAnew ? before.Course.Open
        : AsksSeats
            ? ElectionForm.Count(data, ElectionFields.Seats)
                ?? (int)(step.Seats?.Of(context.Values).Number ?? rules.SeatsMin ?? 1)
        : 1;

    private CandidateList List(JsonElement data) =>
        CandidateList.Of(
            new(Seats(data), Proposed)
            {
                Floor = [.. Floor(data)],
                Withdrawn =
                [
                    .. ElectionForm
                        .Rows(data, ElectionFields.Withdrawn)
                        .Select(row => (Who: ElectionForm.Person(row, "member"), Row: row))
                        .Where(entry => entry.Who is not null)
                        .Select(entry => new Withdrawal(entry.Who!.Value, ElectionForm.Yes(entry.Row, "allowed"))),
                ],
                Keep = ElectionForm.People(Value.At(data, ElectionFields.Keep)),
                For = ElectionForm.Count(data, ElectionFields.ListFor) ?? 0,
                Against = ElectionForm.Count(data, ElectionFields.ListAgainst) ?? 0,
                Board =
                [
                    .. ElectionForm
                        .Rows(data, ElectionFields.Board)
                        .Select(row => (Who: ElectionForm.Person(row, "member"), Row: row))
                        .Where(entry => entry.Who is not null)
                        .Select(entry => new Teller(entry.Who!.Value, ElectionForm.Yes(entry.Row, "head"))),
                ],
            },
            rules,
            electorate
        );

    private ImmutableArray<PersonId> Proposed =>
        IsAnew
            ? [.. before.Course.NotElected.Select(who => who.Member)]
            : ElectionForm.People(step.Proposed is null ? Value.Empty : context.Values.At(step.Proposed));

    private static IEnumerable<FloorName> Floor(JsonElement data)
    {
        foreach (var row in ElectionForm.Rows(data, ElectionFields.Floor))
            if (ElectionForm.Person(row, "member") is { } who)
                yield return new(
                    who,
                    Value.At(row, "how").Print() == ElectionFields.Self ? who : ElectionForm.Person(row, "by"),
                    ElectionForm.Yes(row, "agreed"),
                    ElectionForm.Count(row, "supporters")
                );
    }

    /// <summary>How a name came onto the list, as the minutes say it.</summary>
    private Text How(PersonId person)
    {
        if (IsAnew && Proposed.Contains(person))
            return new("chưa trúng cử ở lần bầu trước", "not elected in the round before");
        if (Proposed.Contains(person))
            return new("cấp ủy giới thiệu", "put forward by the committee");
        var name = Floor(context.Typed).FirstOrDefault(otherName => otherName.Member == person);
        var support =
            name?.Supporters is { } supporters && rules.Support is not null
                ? (
                    Vi: $", {supporters}/{electorate.Present} người đồng ý",
                    En: $", {supporters} of {electorate.Present} agree"
                )
                : (Vi: "", En: "");
        return name?.By == person
            ? new($"tự ứng cử{support.Vi}", $"stands himself{support.En}")
            : new($"đại hội đề cử{support.Vi}", $"nominated from the floor{support.En}");
    }
}
