using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Votes;
using Procedures.Votes.Elections;

namespace Procedures.Steps;

/// <summary>The list of candidates as it is being made.</summary>
internal sealed class ElectionListWork : IElectionWork
{
    private readonly Election step;
    private readonly StepContext context;
    private readonly ElectionRecord recordSoFar;
    private readonly ElectionDay day;
    private readonly VoteBase @base;
    private readonly Electorate electorate;
    private readonly ListRules rules;

    public ElectionListWork(Election step, StepContext context)
    {
        this.step = step;
        this.context = context;
        recordSoFar = ReadRecordSoFar(step, context);
        day = new(step, context, recordSoFar.Changes);
        var threshold = day.Rule(step.Threshold);
        @base = day.Base(threshold);
        var among = ElectionForm.People(step.Among is null ? Value.Empty : context.Values.GetValue(step.Among));
        // the people in `among` need not be members of the meeting, and they are electable before anybody has nominated
        // them
        var nominees = Proposed
            .AddRange(ReadFloorNominations(context.Typed).Select(nomination => nomination.Member))
            .AddRange(among);
        var electable = day.Electable(nominees);
        var bindsCommittee = step.Bound is { } bound && day.Rule(bound).On;
        var alreadyElected = day
            .EarlierElections.Where(earlier => Excludes(earlier.Step, step))
            .SelectMany(earlier => earlier.Record.Elected);
        electorate = new(day.OrganisationName, day.On, electable, day.CountPresent(@base), @base.Size)
        {
            Committee = bindsCommittee ? day.Committee(step) : ImmutableHashSet<PersonId>.Empty,
            Among = among.IsEmpty ? null : among.ToImmutableHashSet(),
            Posts = alreadyElected.Select(winner => winner.Member).ToImmutableHashSet(),
            NameElsewhere = day.NameOf,
            Barred = nominees.Where(person => context.IsBarredFromStanding(person, day.On)).ToImmutableHashSet(),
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

    /// <summary>
    /// Whether the winners of one election may not stand in a later one. Nobody gets two posts, except that the deputy secretary may head
    /// the inspection commission (22-QĐ/TW, article 8.2.8).
    /// </summary>
    private static bool Excludes(Election earlier, Election later) =>
        (earlier.Role, later.Role) switch
        {
            (_, null) => earlier.Body == later.Body,
            (Roles.StandingDeputySecretary, Roles.InspectionHead) => false,
            _ => earlier.Role is not null,
        };

    /// <summary>Returns the record of the earlier parts. If an earlier meeting broke off, it returns what that meeting had elected.</summary>
    public static ElectionRecord ReadRecordSoFar(Election step, StepContext context)
    {
        if (ElectionRecord.Read(context.Finished.LastOrDefault()?.Record) is { } ofLastPart)
            return ofLastPart;
        if (context.Visit(step.Id) is not { Lapsed: false, Outcome: Election.NoMeeting } interrupted)
            return new();
        if (ElectionRecord.Read(interrupted.Record) is not { Elected.IsEmpty: false } earlier)
            return new();
        return earlier with { Changes = [], Course = earlier.Course with { Stage = ElectionStage.List } };
    }

    /// <summary>Seats are asked only for the first list of a body. A post has one seat, and a new list is for the seats that are left.</summary>
    private bool AsksSeats => step.Body is not null && recordSoFar.Course.Rounds.IsEmpty;

    private bool IsReopened => !recordSoFar.Course.Rounds.IsEmpty;

    /// <summary>
    /// The election is limited to certain people, and each of them already has a post or may not stand. The seat stays
    /// vacant.
    /// </summary>
    private bool IsNobodyLeft => electorate.Among?.All(person => electorate.RejectionOf(person) is not null) == true;

    private Text NobodyLeftMessage =>
        electorate.Among!.All(electorate.Posts.Contains)
            ? new(
                $"Không còn ai để bầu làm {Office}: những người bầu được đều đã nhận chức danh khác. Chức danh này để khuyết.",
                "All eligible candidates already hold another post, so this post remains vacant."
            )
            : new(
                $"Không còn ai để bầu làm {Office}. Chức danh này để khuyết.",
                "No eligible candidate is left, so this post remains vacant."
            );

    public ImmutableArray<Field> CurrentFields(ImmutableArray<Field> allFields)
    {
        if (IsNobodyLeft)
            return [.. allFields.Where(field => field.Id == ElectionFields.MeetingDate)];
        var list = ReadList(context.Typed);
        var fields = day.AdaptFields(allFields)
            .Where(field => field.Id != ElectionFields.Seats || AsksSeats)
            .Where(field => field.Id != ElectionFields.Keep || list.IsTooLong);
        return [.. fields.Select(Adapt)];

        Field Adapt(Field field) =>
            field.Id switch
            {
                ElectionFields.Keep => KeepField(field, list),
                ElectionFields.Floor => FloorField(field),
                _ => field,
            };
    }

    private static Field KeepField(Field field, CandidateList list) =>
        field with
        {
            OptionsFrom = null,
            Options =
            [
                .. list.Accepted.Select(candidate => new FieldOption($"{candidate.Member}", new Text(candidate.Name))),
            ],
            Help = new(
                $"Nhiều nhất {list.Most} người: những người được nhiều người đồng ý nhất; bằng nhau thì đại hội chọn.",
                $"Keep up to {list.Most}, starting with those with the most support. The meeting decides any tie."
            ),
        };

    /// <summary>
    /// If the committee proposes too few names, the floor must nominate. Full, probationary and temporary members may
    /// all nominate.
    /// </summary>
    private Field FloorField(Field field)
    {
        var columns = field
            .Fields.Where(column => column.Id != "supporters" || step.Support is not null)
            .Select(column =>
                column.Id switch
                {
                    "by" => column with { OptionsFrom = null, Options = day.Choices },
                    "supporters" => column with { RequiredWhen = ElectionFields.AcceptsNomination },
                    _ => column,
                }
            );
        var eligibleProposedCount = Proposed.Count(person => electorate.RejectionOf(person) is null);
        return field with { Required = eligibleProposedCount < SeatsToFill(context.Typed), Fields = [.. columns] };
    }

    public JsonObject Prefill()
    {
        var data = new JsonObject();
        if (AsksSeats && step.Seats?.Evaluate(context.Values).Number is { } seats)
            data[ElectionFields.Seats] = seats;
        // start with the counting board of the previous list, without those who are candidates or absent
        var earlier = day.EarlierElections.Reverse().Select(other => other.Step.Id);
        var elections = IsReopened ? earlier.Prepend(step.Id) : earlier;
        var board = elections.Select(AvailableTellers).FirstOrDefault(rows => rows.Length > 0);
        data[ElectionFields.Board] = board is null
            ? new JsonArray(new JsonObject { ["head"] = true }, new JsonObject())
            : new JsonArray([.. board.Select(row => row.ToJson())]);
        return data;
    }

    private ObjectValue[] AvailableTellers(string election)
    {
        var board = context.Values.GetValue($"{election}.{ElectionFields.Board}").Items.OfType<ObjectValue>();
        return [.. board.Where(row => ElectionForm.Person(row.Json, "member") is { } teller && IsAvailable(teller))];

        bool IsAvailable(PersonId teller) => !Proposed.Contains(teller) && day.AbsenceError(teller) is null;
    }

    /// <summary>In the example everybody agrees, and the floor nominates as many names as the list lacks.</summary>
    public JsonObject Example()
    {
        var data = Prefill();
        data[ElectionFields.ListFor] = electorate.Present;
        data[ElectionFields.ListAgainst] = 0;
        var prefilledSeats = (int?)data[ElectionFields.Seats]?.GetValue<decimal>();
        var seats = AsksSeats ? Math.Max(prefilledSeats ?? 1, rules.SeatsMin ?? 1) : SeatsToFill(context.Typed);
        if (AsksSeats)
            data[ElectionFields.Seats] = seats;
        var formWithSeats = JsonSerializer.SerializeToElement(new JsonObject { [ElectionFields.Seats] = seats });
        var names = ReadList(formWithSeats).Accepted;
        var namesNeeded = rules.SurplusRequired ? seats + 1 : seats;
        var available = day
            .Members.Where(member =>
                names.All(name => name.Member != member.Person)
                && day.Here.Contains(member.Person)
                && Eligibility.IsEligibleByRoll(Purpose.Election, member, day.On)
            )
            .Select(member => member.Person)
            .ToArray();
        var outsiders = electorate.Among?.Except(day.Members.Select(member => member.Person)) ?? [];
        var added = available
            .Concat(outsiders.Where(person => names.All(name => name.Member != person)).OrderBy(person => person.Value))
            .Where(person => electorate.RejectionOf(person) is null && !electorate.Committee.Contains(person))
            .OrderBy(HasWonAnother)
            .Take(Math.Max(0, namesNeeded - names.Length))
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
        var tellers = available.Except(added).Reverse().Take(2);
        data[ElectionFields.Board] = new JsonArray([
            .. tellers.Select((person, i) => new JsonObject { ["member"] = person.Value, ["head"] = i == 0 }),
        ]);
        data[ElectionFields.Withdrawn] = null;
        data[ElectionFields.Keep] = null;
        return data;
    }

    /// <summary>Whether the person won a post, or a seat that excludes this one, even at a meeting that broke off.</summary>
    private bool HasWonAnother(PersonId person) =>
        context
            .Definition.Nodes.Values.OfType<Election>()
            .Where(other => other.Meeting == step.Meeting && other.Id != step.Id)
            .Where(other => other.Role is not null || Excludes(other, step))
            .Select(other => ElectionRecord.Read(context.Visit(other.Id)?.Record))
            .Any(record => record?.Elected.Any(winner => winner.Member == person) == true);

    public OfferedSheet Offer()
    {
        if (@base.Size == 0)
            return new() { Trouble = day.QuorumError() };
        if (IsNobodyLeft)
            return new() { Result = NobodyLeftMessage };
        var list = ReadList(context.Typed);
        var candidates = list.Names.Select(candidate => new OfferedRow(
            candidate.Name,
            NominationOf(candidate.Member),
            candidate.Member
        ));
        var rejected = list.Away.Select(candidate => new OfferedRow(
            candidate.Name,
            new Text(candidate.Vi, candidate.En),
            candidate.Member
        ));
        return new()
        {
            Numbers = [.. NumbersOf(list)],
            Rows =
            [
                new("names", new("Danh sách bầu cử", "Candidates"), [.. candidates]),
                new("away", new("Không vào danh sách", "Not on the list"), [.. rejected]),
            ],
            Result = DescribeList(list),
        };
    }

    private IEnumerable<OfferedNumber> NumbersOf(CandidateList list)
    {
        yield return new("seats", new("Cần bầu", "Seats"), list.Seats);
        yield return new("names", new("Danh sách", "Candidates"), list.Names.Length);
        yield return new("surplus", new("Số dư", "Surplus candidates"), list.Surplus);
        if (list.SurplusMost is { } most)
            yield return new("surplusMost", new("Số dư nhiều nhất", "Maximum surplus candidates"), most);
        yield return new("present", new("Có mặt, có quyền bầu", "Voters present"), electorate.Present);
        if (electorate.Present > 0 && rules.Support?.VotesNeeded(electorate.Present) is { } supporters)
            yield return new("support", new("Cần người đồng ý giới thiệu", "Supporters needed"), supporters);
    }

    public Settled? Settle(Errors errors)
    {
        if (day.QuorumError() is { } noQuorum)
            return new(Election.NoMeeting, noQuorum)
            {
                TookPlace = false,
                Record = Settled.SerializeRecord(recordSoFar),
            };
        if (IsNobodyLeft)
            return new(Election.Incomplete, NobodyLeftMessage)
            {
                TookPlace = false,
                Record = Settled.SerializeRecord(recordSoFar with { Office = Office, Words = NobodyLeftMessage.Vi }),
            };
        var list = ReadList(context.Typed);
        foreach (var problem in list.Problems)
            errors.Add(problem.Path, new(problem.Vi, problem.En));
        foreach (var (index, row) in context.Typed.ItemsOf(ElectionFields.Board).Index())
            if (ElectionForm.Person(row, "member") is { } teller && day.AbsenceError(teller) is { } absent)
                errors.Add($"{ElectionFields.Board}[{index}].member", absent);
        if (!errors.IsEmpty)
            return null;
        var course = recordSoFar.Course.WithList(list);
        var record = recordSoFar with
        {
            Office = Office,
            Seats = course.Seats,
            Open = course.Open,
            Names =
            [
                .. list.Names.Select(
                    (candidate, i) =>
                        new CandidateRow(i + 1, candidate.Member, candidate.Name, NominationOf(candidate.Member).Vi)
                ),
            ],
            Away = list.Away,
            Support = rules.Support?.VotesNeeded(electorate.Present),
            Present = electorate.Present,
            Base = @base.Size,
            Shares = day.ListVotesNeeded(day.Rule(step.Threshold)),
            Course = course,
        };
        return Settled.ContinueWithPart(Election.Ballot, DescribeList(list)) with
        {
            Record = Settled.SerializeRecord(record.WithNextBallot(course)),
        };
    }

    /// <summary>The elected body or post, as papers name it: "chi ủy", "bí thư chi bộ".</summary>
    private string Office =>
        step.Role is { } role
            ? context.Facts.Organisations.Roles.NameOf(role).LowerFirst()
            : context.Facts.Organisations.Bodies.NameOf(step.Body!).LowerFirst();

    private static Text DescribeList(CandidateList list)
    {
        var (vi, en) = list.SurplusMost is { } most
            ? ($", số dư {list.Surplus}/{most}", $" ({list.Surplus} extra, up to {most} allowed)")
            : ("", "");
        var rejectionsVi = string.Concat(list.Away.Select(refused => " " + refused.Vi));
        var rejectionsEn = string.Concat(list.Away.Select(refused => " " + refused.En));
        return new(
            $"Danh sách {list.Names.Length} người, cần bầu {list.Seats}{vi}.{rejectionsVi}",
            $"{Plural.Format(list.Names.Length, "candidate")} for {Plural.Format(list.Seats, "seat")}{en}.{rejectionsEn}"
        );
    }

    private int SeatsToFill(JsonElement data)
    {
        if (IsReopened)
            return recordSoFar.Course.Open;
        if (!AsksSeats)
            return 1;
        var typedSeats = ElectionForm.Count(data, ElectionFields.Seats);
        return typedSeats ?? (int)(step.Seats?.Evaluate(context.Values).Number ?? rules.SeatsMin ?? 1);
    }

    private CandidateList ReadList(JsonElement data)
    {
        var withdrawals = MemberRows(data, ElectionFields.Withdrawn)
            .Select(row => new Withdrawal(row.Member, ElectionForm.IsYes(row.Json, "allowed")));
        var tellers = MemberRows(data, ElectionFields.Board)
            .Select(row => new Teller(row.Member, ElectionForm.IsYes(row.Json, "head")));
        var sheet = new ListSheet(SeatsToFill(data), Proposed)
        {
            Floor = [.. ReadFloorNominations(data)],
            Withdrawn = [.. withdrawals],
            Keep = ElectionForm.People(Value.GetValue(data, ElectionFields.Keep)),
            For = ElectionForm.Count(data, ElectionFields.ListFor) ?? 0,
            Against = ElectionForm.Count(data, ElectionFields.ListAgainst) ?? 0,
            Board = [.. tellers],
        };
        return CandidateList.From(sheet, rules, electorate);
    }

    private ImmutableArray<PersonId> Proposed =>
        IsReopened
            ? [.. recordSoFar.Course.NotElected.Select(candidate => candidate.Member)]
            : ElectionForm.People(step.Proposed is null ? Value.Empty : context.Values.GetValue(step.Proposed));

    private static IEnumerable<FloorName> ReadFloorNominations(JsonElement data)
    {
        foreach (var (nominee, row) in MemberRows(data, ElectionFields.Floor))
        {
            var isSelfNominated = Value.GetValue(row, "how").Print() == ElectionFields.Self;
            var nominator = isSelfNominated ? nominee : ElectionForm.Person(row, "by");
            yield return new(
                nominee,
                nominator,
                ElectionForm.IsYes(row, "agreed"),
                ElectionForm.Count(row, "supporters")
            );
        }
    }

    private static IEnumerable<(PersonId Member, JsonElement Json)> MemberRows(JsonElement data, string field)
    {
        foreach (var row in data.ItemsOf(field))
            if (ElectionForm.Person(row, "member") is { } member)
                yield return (member, row);
    }

    /// <summary>How a name came onto the list, as the minutes say it.</summary>
    private Text NominationOf(PersonId person)
    {
        if (IsReopened && Proposed.Contains(person))
            return new("chưa trúng cử ở lần bầu trước", "not elected in the previous round");
        if (Proposed.Contains(person))
            return new("cấp ủy giới thiệu", "nominated by the committee");
        var nomination = ReadFloorNominations(context.Typed).FirstOrDefault(entry => entry.Member == person);
        var support =
            nomination?.Supporters is { } supporters && rules.Support is not null
                ? (
                    Vi: $", {supporters}/{electorate.Present} người đồng ý",
                    En: $", supported by {supporters} of {electorate.Present}"
                )
                : (Vi: "", En: "");
        return nomination?.By == person
            ? new($"tự ứng cử{support.Vi}", $"self-nominated{support.En}")
            : new($"đại hội đề cử{support.Vi}", $"nominated from the floor{support.En}");
    }
}
