using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Running;

/// <summary>Supplies the members, organisations, files and other options that a case's forms may refer to.</summary>
/// <param name="on">the day of the event; the people offered are those of that day, not of the day of typing</param>
internal sealed class RunDirectory(Run run, DateOnly on) : IFormDirectory
{
    // several fields of a form choose among the same people
    private readonly Dictionary<string, ImmutableArray<FieldOption>> optionsBySource = [];

    /// <summary>The day for which people are listed. It is never in the future, because nobody knows who will be there.</summary>
    private DateOnly Day => on < run.Today ? on : run.Today;

    public bool IsMember(PersonId id) => run.Facts.IsOnRoll(id) || run.Facts.Member(id, run.Today) is not null;

    public bool IsOrganisation(OrganisationId id) => run.Facts.Organisations.Find(id) is not null;

    public bool IsFile(string id) => run.Facts.FileExists(id);

    public ImmutableArray<FieldOption> Options(string optionsFrom) =>
        optionsBySource.TryGetValue(optionsFrom, out var options)
            ? options
            : optionsBySource[optionsFrom] = List(optionsFrom);

    /// <summary>Takes the case's subject out of those who are offered for a duty at a meeting, such as the chair.</summary>
    public ImmutableArray<FieldOption> WithoutConcerned(Field field, ImmutableArray<FieldOption> options) =>
        field.OptionsFrom is "meeting-officials" or "meeting-members"
            ? options.RemoveAll(option => option.Id == run.Concerned?.ToString())
            : options;

    public Text? WhyNotOffered(string optionsFrom, PersonId id) =>
        PurposeOf(optionsFrom) is { } purpose
        && Roll().FirstOrDefault(member => member.Person == id) is { } unfit
        && !Eligibility.IsEligibleByRoll(purpose, unfit, Day)
            ? run.Bars.WhyNotOffered(unfit, purpose, Day)
            : null;

    private static Purpose? PurposeOf(string optionsFrom) =>
        optionsFrom switch
        {
            "cell-candidates" => Purpose.Election,
            "cell-sponsors" => Purpose.Sponsorship,
            _ => null,
        };

    private ImmutableArray<FieldOption> List(string optionsFrom) =>
        optionsFrom switch
        {
            "cell-officials" => MemberOptions(Roll().Where(member => member.State == MemberStates.Official)),
            _ when PurposeOf(optionsFrom) is { } purpose => MemberOptions(
                Roll().Where(member => Eligibility.IsEligibleByRoll(purpose, member, Day))
            ),
            "cell-members" => MemberOptions(Roll()),
            // a committee has no roll of its own
            "members" => MemberOptions(Roll()) is { IsEmpty: false } roll
                ? roll
                : SeatOptions(
                    PeopleOnDayOrToday(day => run.Facts.Organisations.Committee(run.State.Organisation, day))
                ),
            "committee-members" => CommitteeMembers(),
            "assigned-members" => AssignedMembers(),
            "meeting-officials" => MeetingMembers(member => member.State == MemberStates.Official),
            "meeting-members" => MeetingMembers(_ => true),
            VoteSheetFields.MembersAway => MembersAway(),
            "dossier-codes" =>
            [
                .. run
                    .Definition.Dossier.Where(line => !line.Class.IsNeedToKnow())
                    .Select(line => new FieldOption(
                        line.Code,
                        new Text($"{line.Code} – {line.Name.Vi}", $"{line.Code} – {line.Name.En}")
                    )),
            ],
            "organisations" => OrganisationOptions(OwnAndAncestors()),
            FormReader.CellsSource => OrganisationOptions(
                run.Facts.Organisations.WithinAt(run.State.Organisation, Day)
                    .Where(id => OrganisationTypes.IsCell(run.Facts.Organisations.TypeAt(id, Day)))
            ),
            "neighbour-cells" => OrganisationOptions(NeighbourCells()),
            FormReader.AlikeCasesSource =>
            [
                .. run
                    .Joining.WaitingAtSameStep(null)
                    .Select(other => new FieldOption(
                        other.Number,
                        new Text(
                            $"{other.Number} – {other.Name} ({run.Facts.Organisations.NameOf(other.Organisation)})",
                            $"{other.Number} – {other.Name} ({run.Facts.Organisations.LabelOf(other.Organisation).En})"
                        )
                    )),
            ],
            _ when optionsFrom.StartsWith(FormReader.RecordsPrefix, StringComparison.Ordinal) => RecordOptions(
                optionsFrom[FormReader.RecordsPrefix.Length..]
            ),
            _ => RuleChoices.RuleOf(optionsFrom) is { } rule ? RuleChoices.List(run.Rule(rule, run.Today)) : [],
        };

    /// <summary>Lists the subject's records of a kind as options, by record id. An example is the sanction to appeal against.</summary>
    private ImmutableArray<FieldOption> RecordOptions(string kind) =>
        run.RegisterValues.KindOfRecord(kind) is not { } recordKind
            ? []
            :
            [
                .. run
                    .RegisterValues.RecordsOfSubject(kind)
                    .Select(row => new FieldOption($"{row.Id}", LabelOf(recordKind, row))),
            ];

    private static Text LabelOf(RecordKind kind, RegisterRecord row)
    {
        var grade = Sanctions.GradeOf(row);
        var name =
            kind.Id == RecordKinds.Sanction ? Sanctions.NameOf(grade)
            : grade.Length > 0 ? new Text(grade)
            : kind.Name;
        var number = Value.GetValue(row.Data, "decisionNo").Print();
        return new(
            $"{name.Vi}{(number.Length > 0 ? $", {number}" : "")}, từ ngày {row.From.Print()}",
            $"{name.En}{(number.Length > 0 ? $", {number}" : "")}, from {row.From.Print()}"
        );
    }

    // While a move is being checked, the target cell's roll is used, because that cell appoints the new mentor.
    private ImmutableArray<RollMember> Roll() => RollOf(run.Moves.MovesTo ?? run.State.Organisation);

    private ImmutableArray<RollMember> RollOf(OrganisationId cell) =>
        PeopleOnDayOrToday(day => run.Facts.Roll(cell, day));

    private ImmutableArray<BodyMember> MembersOf(Seat seat) =>
        PeopleOnDayOrToday(day => run.Facts.Organisations.Body(seat.Organisation, seat.Body, day));

    /// <summary>The register may begin after the day of the event. Then it offers the people of today.</summary>
    private ImmutableArray<T> PeopleOnDayOrToday<T>(Func<DateOnly, IEnumerable<T>> peopleOn)
    {
        ImmutableArray<T> people = [.. peopleOn(Day)];
        return people.IsEmpty ? [.. peopleOn(run.Today)] : people;
    }

    private ImmutableArray<FieldOption> MemberOptions(IEnumerable<RollMember> members) =>
        [
            .. members
                .Where(member => member.Person != run.Concerned)
                .Select(member => new FieldOption(member.Person.ToString(), new Text(member.Name))),
        ];

    /// <summary>
    /// Lists the members of the bodies that act now. The case's subject is included, and handles the other rows of a
    /// list that includes that person.
    /// </summary>
    private ImmutableArray<FieldOption> MeetingMembers(Func<RollMember, bool> qualifies) =>
        [
            .. ActingBodies()
                .SelectMany(seat =>
                    seat.Body == Bodies.CellMeeting
                        ? RollOf(seat.Organisation).Where(qualifies).Select(member => (member.Person, member.Name))
                        : MembersOf(seat).Select(member => (member.Person, member.Name))
                )
                .DistinctBy(entry => entry.Person)
                .Select(entry => new FieldOption(entry.Person.ToString(), new Text(entry.Name))),
        ];

    /// <summary>Lists the members of the acting bodies who count in a vote only if they come.</summary>
    private ImmutableArray<FieldOption> MembersAway() =>
        [
            .. run
                .State.WorkItems.Values.Select(item => run.Definition.Step(item.Step))
                .Where(step => step.Voters is not null)
                .SelectMany(MembersAwayAt)
                .DistinctBy(member => member.Member)
                .Select(member => new FieldOption(member.Member.ToString(), new Text(member.Name))),
        ];

    private IEnumerable<ExcludedMember> MembersAwayAt(HumanStep vote)
    {
        var context = new StepContext(run, vote) { On = Day };
        var @base = StepContext.Try(() => vote.BaseOfOwnBallot(context, Attendance.Unknown), out _);
        return @base?.Excluded.Where(member => ExclusionReasons.WhyCountedWhenPresent(member.Reason) is not null) ?? [];
    }

    /// <summary>
    /// Lists the people assigned to follow the cell on the day. Members of the cell are left out, because they are not guests.
    /// </summary>
    private ImmutableArray<FieldOption> AssignedMembers() =>
        [
            .. run
                .Facts.Organisations.PostAt(run.State.Organisation, Roles.AssignedMember, Day)
                .Where(post => Roll().All(member => member.Person != post.Person))
                .Select(post => new FieldOption(post.Person.ToString(), new Text(post.Name))),
        ];

    /// <summary>The other cells below the committee above the case's organisation.</summary>
    private IEnumerable<OrganisationId> NeighbourCells() =>
        run
            .Facts.Organisations.AncestorsAt(run.State.Organisation, Day)
            .Take(1)
            .SelectMany(above => run.Facts.Organisations.WithinAt(above, Day))
            .Where(id =>
                id != run.State.Organisation && OrganisationTypes.IsCell(run.Facts.Organisations.TypeAt(id, Day))
            );

    /// <summary>The case's own organisation and those above it.</summary>
    private IEnumerable<OrganisationId> OwnAndAncestors() =>
        [run.State.Organisation, .. run.Facts.Organisations.AncestorsAt(run.State.Organisation, Day)];

    private ImmutableArray<FieldOption> OrganisationOptions(IEnumerable<OrganisationId> ids) =>
        [.. ids.Select(id => new FieldOption(id.ToString(), run.Facts.Organisations.LabelOf(id)))];

    private ImmutableArray<FieldOption> CommitteeMembers() =>
        SeatOptions(ActingBodies().Where(seat => seat.Body != Bodies.CellMeeting).SelectMany(seat => MembersOf(seat)));

    /// <summary>The bodies that have the open work. On the day of the form, the competence table may name others than before.</summary>
    private IEnumerable<Seat> ActingBodies() =>
        run
            .State.WorkItems.Values.Select(item => run.Definition.Step(item.Step))
            .SelectMany(step => new[] { run.Routing.SeatOf(step), step.Seat(new StepContext(run, step) { On = Day }) })
            .OfType<Seat>()
            .Distinct();

    private ImmutableArray<FieldOption> SeatOptions(IEnumerable<BodyMember> members) =>
        [
            .. members
                .DistinctBy(seat => seat.Person)
                .Where(seat => seat.Person != run.Concerned)
                .Select(seat => new FieldOption(seat.Person.ToString(), new Text(seat.Name))),
        ];
}
