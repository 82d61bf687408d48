using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>
/// The meeting as an election sees it: who came, who is still there, who counts, and what was elected before. When somebody comes or leaves
/// between two ballots, the quorum and base change for all later rounds, also in the meeting's next elections. Rounds that were already
/// held do not change.
/// </summary>
internal sealed class ElectionDay
{
    private readonly StepContext context;
    private readonly MeetingRoll roll;
    private readonly ImmutableHashSet<PersonId> everPresent;
    private readonly string thresholdRuleId;

    /// <summary>The quorum rule; null: the meeting is valid with any attendance.</summary>
    private readonly string? quorumRuleId;
    private readonly Meeting? meeting;

    /// <summary>The members of a cell meet, not delegates or a committee.</summary>
    private bool IsOfCell => meeting?.IsOfCell != false;

    public ElectionDay(Election step, StepContext stepContext, IEnumerable<RollChange> changes)
    {
        On = step.DayOfEvent(stepContext);
        context = stepContext with { On = On };
        var visit = context.Visit(step.Meeting);
        Organisation = context.Case.Organisation;
        meeting = context.Definition.Nodes.GetValueOrDefault(step.Meeting) as Meeting;
        quorumRuleId = meeting?.Quorum;
        var states = (visit is null ? Value.Empty : Value.GetValue(visit.Data, "roll"))
            .Items.OfType<ObjectValue>()
            .Select(row =>
                (Who: ElectionForm.Person(row.Json, "member"), State: Value.GetValue(row.Json, "state").Print())
            )
            .Where(row => row.Who is not null)
            .GroupBy(row => row.Who!.Value)
            .ToDictionary(rows => rows.Key, rows => rows.Last().State);
        // a committee's members come from its seats, but the register says who may stand and vote
        ImmutableArray<RollMember> members = IsOfCell
            ? context.Facts.Roll(Organisation, On)
            :
            [
                .. MeetingForm
                    .Members(meeting!, context)
                    .Select(member =>
                        context.Facts.Member(member.Person, On) is { } record ? RollMember.From(record) : member
                    ),
            ];
        roll = new([
            .. members.Select(member => new RollRow(
                member,
                states.GetValueOrDefault(member.Person) ?? RollStates.KnownOf(member) ?? RollStates.Absent
            )),
        ]);

        EarlierElections =
        [
            .. context
                .Definition.Nodes.Values.OfType<Election>()
                .Where(other => other.Meeting == step.Meeting && other.Id != step.Id)
                .Select(other => (Step: other, Visit: context.Visit(other.Id)))
                .Where(other => other.Visit is { Lapsed: false } && other.Visit.Number > visit?.Number)
                .OrderBy(other => other.Visit!.Number)
                .Select(other => (other.Step, ElectionRecord.Read(other.Visit!.Record) ?? new())),
        ];
        var present = roll.Attendance.Came.ToBuilder();
        var attended = ResumedMeeting.CameBefore(visit).Union(present).ToBuilder();
        foreach (var change in EarlierElections.SelectMany(other => other.Record.Changes).Concat(changes))
        {
            if (change.Came)
            {
                attended.Add(change.Member);
                present.Add(change.Member);
            }
            else
                present.Remove(change.Member);
        }
        everPresent = attended.ToImmutable();
        Here = present.ToImmutable();
        thresholdRuleId = step.Threshold;
    }

    public DateOnly On { get; }
    public OrganisationId Organisation { get; }

    /// <summary>The people who are present now, after late arrivals and early departures.</summary>
    public ImmutableHashSet<PersonId> Here { get; }

    /// <summary>The elections that this meeting held before.</summary>
    public ImmutableArray<(Election Step, ElectionRecord Record)> EarlierElections { get; }
    public ImmutableArray<RollMember> Members => [.. roll.Rows.Select(row => row.Member)];

    public RuleValue Rule(string id) => context.Rule(id);

    /// <summary>Everybody who belongs to the meeting, including temporary members.</summary>
    public ImmutableArray<RollMember> Everybody => IsOfCell ? context.Facts.MeetingMembers(Organisation, On) : Members;

    /// <summary>
    /// Adapts the fields, which by default offer the people of the cell. In any other meeting, its own members count the ballots, and
    /// anybody of its organisation may be nominated.
    /// </summary>
    public ImmutableArray<Field> AdaptFields(IEnumerable<Field> fields) =>
        [.. fields.Select(field => IsOfCell ? field : AdaptFields(field, null))];

    private Field AdaptFields(Field field, string? repeat) =>
        field with
        {
            OptionsFrom = null,
            Options =
                field.OptionsFrom is not null
                && (field.OptionsFrom == "cell-officials" || repeat == ElectionFields.RollChanges)
                    ? Choices
                    : field.Options,
            Fields = [.. field.Fields.Select(column => AdaptFields(column, field.Id))],
        };

    public ImmutableArray<FieldOption> Choices =>
        [
            .. Everybody
                .OrderBy(member => NameOrder.GetKey(member.Name), StringComparer.Ordinal)
                .Select(member => new FieldOption($"{member.Person}", new Text(member.Name))),
        ];

    /// <summary>
    /// Returns the people who may be on a list. At a congress of delegates, this includes nominees of its organisation who are not
    /// delegates.
    /// </summary>
    public ImmutableArray<RollMember> Electable(IEnumerable<PersonId> nominees) =>
        IsOfCell
            ? Members
            :
            [
                .. Members,
                .. nominees
                    .Distinct()
                    .Where(person => Members.All(member => member.Person != person))
                    .Select(person => context.Facts.Member(person, On))
                    .OfType<MemberRecord>()
                    .Where(record =>
                        context.Facts.Organisations.Find(record.Cell) is not null
                        && context.Facts.Organisations.IsWithin(record.Cell, Organisation, On)
                    )
                    .Select(RollMember.From),
            ];

    /// <summary>Returns the base of the vote. Whoever came at any time, even to an earlier session, does not count as absent from the whole meeting.</summary>
    public VoteBase Base(RuleValue threshold) =>
        Base(threshold, new Attendance(everPresent, roll.Attendance.Excused.Except(everPresent)));

    /// <summary>
    /// A committee's election uses the same base as its other votes. The base in the threshold rule is meant for a
    /// congress.
    /// </summary>
    private VoteBase Base(RuleValue threshold, Attendance attendance)
    {
        if (meeting is { IsOfCommittee: true })
            return context.Base(meeting.Body, attendance);
        var baseRuleId = threshold.Threshold.Base;
        var whoCounts =
            baseRuleId == WhoCounts.MembersOfBody ? WhoCounts.Everybody : WhoCounts.By(context.Rule(baseRuleId));
        attendance = attendance with { IsOfDelegates = meeting?.IsOfDelegates(context) == true };
        return VoteBase.ForCell(whoCounts, Members, On, attendance, context.Concerned);
    }

    /// <summary>Returns the votes needed for each size of the base, from the quorum up to everybody.</summary>
    public ImmutableArray<NeededRow> ListVotesNeeded(RuleValue threshold)
    {
        var fullAttendance = new Attendance([.. Members.Select(member => member.Person)], []);
        var largestBase = Base(threshold, fullAttendance).Size;
        var summoned = quorumRuleId is null ? 0 : Base(Rule(quorumRuleId), fullAttendance).Size;
        return NeededRow.List(
            threshold.Threshold.Threshold,
            summoned == 0 ? 1 : Rule(quorumRuleId!).Threshold.Threshold.VotesNeeded(summoned),
            largestBase
        );
    }

    /// <summary>Returns why a member of the meeting cannot count ballots now; null: the member is present.</summary>
    public Text? AbsenceError(PersonId person) =>
        !Here.Contains(person) && Members.FirstOrDefault(member => member.Person == person) is { } absentee
            ? MeetingDuties.NotPresentError(absentee.Name)
            : null;

    /// <summary>Counts the members of the base who are present now.</summary>
    public int CountPresent(VoteBase @base) => @base.Counted.Count(member => Here.Contains(member.Member));

    /// <summary>Returns the message that too few are left to vote; null: enough are present.</summary>
    public Text? QuorumError()
    {
        var rule = Rule(quorumRuleId ?? thresholdRuleId);
        var summoned = Base(rule);
        if (summoned.Size == 0)
            return new(
                "Không có ai được tính để bầu vào ngày này. Đề nghị kiểm tra lại danh sách điểm danh.",
                "Nobody is eligible to vote on this date. Check the attendance."
            );
        var present = CountPresent(summoned);
        var needed = quorumRuleId is null ? 1 : rule.Threshold.Threshold.VotesNeeded(summoned.Size);
        return present >= needed
            ? null
            : new(
                $"Lúc bỏ phiếu còn {present} người, cần {needed}; đồng chí dừng và hẹn ngày khác.",
                $"Only {Plural.Format(present, "voter is", "voters are")} still present, and the quorum is "
                    + $"{needed}. Stop and set another date."
            );
    }

    /// <summary>
    /// Checks whether the person sat in the body, or held the post, on the day before. A cell's secretary and deputy count as members of
    /// its committee, even if the register gives them no seat.
    /// </summary>
    public bool WasIncumbent(Election step, PersonId person)
    {
        var roles = context
            .Facts.Organisations.PostsOf(person, On.AddDays(-1))
            .Where(post => post.Organisation == Organisation)
            .Select(post => post.Role);
        if (step.Role is { } role)
            return roles.Contains(role);
        var ledTheCell = roles.Any(post => post is Roles.CellSecretary or Roles.CellDeputy);
        return Committee(step).Contains(person) || ledTheCell && step.Body is null or Bodies.CellCommittee;
    }

    /// <summary>The committee that convened the meeting.</summary>
    public ImmutableHashSet<PersonId> Committee(Election step) =>
        [
            .. context
                .Facts.Organisations.Body(Organisation, step.Body ?? Bodies.CellCommittee, On.AddDays(-1))
                .Select(seat => seat.Person),
        ];

    public string OrganisationName => context.Facts.Organisations.NameOf(Organisation);

    public string? NameOf(PersonId person) =>
        context.Facts.Organisations.NameOf(person) ?? context.Facts.Member(person, On)?.Name;
}

/// <summary>Reads typed values, both from the text of a draft and from numbers.</summary>
internal static class ElectionForm
{
    public static PersonId? Person(JsonElement row, string field) =>
        Value.GetValue(row, field).Number is { } id ? new PersonId((int)id) : null;

    public static int? Count(JsonElement data, string field) =>
        Value.GetValue(data, field).Number is { } number ? (int)number : null;

    public static bool IsYes(JsonElement data, string field) =>
        Value.GetValue(data, field) is var value && (value.YesNo ?? value.Print() == "true");

    /// <summary>Returns the people in a value: one person, several, or rows that each name one.</summary>
    public static ImmutableArray<PersonId> People(Value value) =>
        [
            .. value
                .Items.Select(item =>
                    item is ObjectValue row ? Person(row.Json, "member")
                    : item.Number is { } id ? new PersonId((int)id)
                    : (PersonId?)null
                )
                .OfType<PersonId>()
                .Distinct(),
        ];

    public static ImmutableArray<RollChange> Changes(JsonElement data) =>
        [
            .. data.ItemsOf(ElectionFields.RollChanges)
                .Select(row => (Who: Person(row, "member"), Now: Value.GetValue(row, "now").Print()))
                .Where(row => row.Who is not null && row.Now.Length > 0)
                .Select(row => new RollChange(row.Who!.Value, row.Now == ElectionFields.Came)),
        ];
}
