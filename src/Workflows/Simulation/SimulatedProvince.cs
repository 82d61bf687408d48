using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>What a simulation begins with: the tree with its posts, the tables of the province, members and who can sign in.</summary>
public sealed record SimulatedScene(
    OrganisationDirectory Organisations,
    CompetenceTable Competence,
    RuleBook Rules,
    WorkingCalendar Calendar,
    ImmutableArray<MemberRow> Members,
    ImmutableHashSet<PersonId> Accounts
)
{
    /// <summary>The people who are loaded. Null if everybody is loaded.</summary>
    public LoadedPeople? Known { get; init; }

    /// <summary>The province whose rule values override the national ones.</summary>
    public string? Province { get; init; }

    /// <summary>The register's records about organisations.</summary>
    public ImmutableArray<(OrganisationId Organisation, RegisterRecord Record)> Records { get; init; } = [];

    /// <summary>For whom the daily job opens cases; null: for everybody.</summary>
    public ImmutableHashSet<PersonId>? Daily { get; init; }
}

/// <summary>
/// A province in memory on a virtual clock. It has the real engine, rules, calendar and competence, a register with history, numbers and
/// emails. It does what the host does in a step's transaction, in the same order, but stores nothing. Scenarios and trials of drafts run in
/// it. It is not thread-safe.
/// </summary>
public sealed partial class SimulatedProvince
{
    private readonly SimulatedScene scene;
    private readonly Instant start;
    private readonly CancellationToken cancel;
    private Dictionary<string, Definition> definitions;
    private List<SimulatedCase> cases = [];
    private List<SimulatedMail> mails = [];
    private Dictionary<(string Prefix, int Year), int> caseNumbers = [];
    private HashSet<(PaperBook Book, string Number)> paperNumbers = [];
    private Dictionary<(CaseId Case, int WorkItem), JsonElement> drafts = [];
    private Dictionary<(string Procedure, string Value), SimulatedCase> identities = [];
    private HashSet<string> openedOnce = [];
    private readonly HashSet<PersonId> accounts;

    /// <param name="cancel">stops a scenario that takes too long; it is checked between two due events</param>
    public SimulatedProvince(
        SimulatedScene scene,
        IEnumerable<Definition> definitions,
        Instant start,
        CancellationToken cancel = default
    )
    {
        this.start = start;
        this.cancel = cancel;
        Organisations = scene.Organisations;
        Competence = scene.Competence;
        Rules = scene.Rules;
        Calendar = scene.Calendar;
        this.scene = scene;
        Register = new SimulatedRegister(scene.Known);
        foreach (var row in scene.Members)
            Register.Add(row);
        foreach (var (organisation, record) in scene.Records)
            Register.AddRecord(null, organisation, record);
        accounts = [.. scene.Accounts];
        this.definitions = definitions.ToDictionary(definition => definition.Id);
        Now = start;
        lastOpeningDay = start.Day.AddDays(-1);
    }

    public Instant Now { get; private set; }
    public DateOnly Today => Now.Day;
    public OrganisationDirectory Organisations { get; private set; }
    public CompetenceTable Competence { get; }
    public RuleBook Rules { get; }
    public WorkingCalendar Calendar { get; private set; }
    public SimulatedRegister Register { get; private set; }
    public IReadOnlyList<SimulatedCase> Cases => cases;
    public IReadOnlyList<SimulatedMail> Mails => mails;

    /// <summary>Checks after every step that the history replays to the state; a difference is a bug and throws.</summary>
    public bool ChecksReplay { get; init; } = true;

    /// <summary>Limits automatic opening by period to the scenario's procedure and place. Null means all procedures in all places.</summary>
    public (string Procedure, OrganisationId Place)? Recurring { get; set; }

    internal Definition DefinitionOf(string procedure) => definitions[procedure];

    /// <summary>Who is competent for a cell on a day in the matter of a procedure.</summary>
    /// <exception cref="NobodyCompetent">No row of the table fits.</exception>
    public Competence CompetentIn(string procedure, OrganisationId cell, DateOnly on) =>
        Competence.For(definitions[procedure].Matter, cell, on, Organisations);

    /// <summary>Opens a case. An applicant who is not in the register is added as a sympathiser, until a step changes that state.</summary>
    /// <returns>The case, null when it was refused; and the decision.</returns>
    public (SimulatedCase? Case, Decision Decision) Open(
        string procedure,
        OrganisationId organisation,
        Subject subject,
        Actor by,
        JsonElement? data = null,
        Occasion? occasion = null,
        string? period = null
    )
    {
        var definition = definitions[procedure];
        var existingPerson = subject.Person;
        if (subject is { Kind: Subject.Applicant, Person: null })
            subject = subject with { Person = Register.NewPerson() };
        if (subject is { Kind: Subject.OrganisationKind, Organisation: null })
            subject = subject with { Organisation = organisation };
        if (
            definition.Start is { Single: true, Openings.IsEmpty: true, Every: null }
            && cases.FirstOrDefault(other =>
                other.State.Procedure == procedure
                && !other.State.IsClosed
                && IsSameSubject(other.State.Subject, subject)
            )
                is { } open
        )
            return (null, Decision.Refuse(AlreadyOpen(open)));
        var command = new OpenCase(
            new CaseId(new Guid(cases.Count + 1, 0, 0, new byte[8])),
            organisation,
            subject,
            data ?? CaseJson.Empty
        )
        {
            By = by,
            Occasion = occasion,
            Period = period,
        };
        var decision = WithFacts(null, facts => Engine.Decide(null, definition, facts, command, Now));
        if (decision is not Accepted accepted)
            return (null, decision);
        if (RefuseRepeatedOccasion(procedure, accepted.State) is { } repeated)
            return (null, Decision.Refuse(repeated));
        if (existingPerson is null && subject is { Kind: Subject.Applicant, Person: { } person })
            Record(
                new(person, subject.Name, subject.Facts.BirthDate, "", "", MemberStates.Sympathiser, organisation),
                Today,
                "opened"
            );
        var opened = new SimulatedCase(definition, accepted.State);
        cases.Add(opened);
        caseNumbers[(definition.Prefix, Today.Year)] = NextCaseNumber(definition.Prefix, Today.Year);
        Write(opened, command, accepted);
        return (opened, decision);
    }

    private Refusal? RefuseRepeatedOccasion(string procedure, CaseState state)
    {
        if (state.Occasion is not { } occasion)
            return null;
        var earlierCase = cases.FirstOrDefault(other =>
            other.State.Procedure == procedure
            && other.State.Occasion?.Key == occasion.Key
            && IsSameSubject(other.State.Subject, state.Subject)
        );
        if (earlierCase is null)
            return null;
        return occasion.Period is { Name: var periodName }
            ? new Refusal(
                "already-open",
                $"Kỳ {periodName.Vi} của {state.Subject.Name} đã có hồ sơ {earlierCase.State.Number}.",
                $"{state.Subject.Name} already has case {earlierCase.State.Number} for {periodName.En}."
            )
            : AlreadyOpen(earlierCase);
    }

    /// <summary>
    /// Runs a command on a case. An accepted command is written at once. A refused one changes nothing.
    /// </summary>
    public Decision Handle(SimulatedCase @case, Command command)
    {
        var decision = WithFacts(@case, facts => Engine.Decide(@case.State, @case.Definition, facts, command, Now));
        if (decision is not Accepted accepted)
            return decision;
        if (FindDuplicate(@case, accepted) is { } other)
            return Decision.Refuse(AlreadyOpen(other));
        Write(@case, command, accepted);
        foreach (var (joined, alike) in AnswerAlike.After(accepted, @case.Definition, command.By))
            Handle(cases.Single(candidate => candidate.Id == joined), alike);
        return decision;
    }

    /// <summary>What a task offers now.</summary>
    public Offer PreviewTask(SimulatedCase @case, int workItem, Actor by, JsonElement? typed = null) =>
        WithFacts(@case, facts => OfferWork.Preview(@case.State, @case.Definition, facts, workItem, by, Now, typed))
            is Offered offered
            ? offered.Offer
            : throw new InvalidOperationException("An offer was not answered.");

    /// <param name="then">the state of the case when the paper was made</param>
    public Competence? CompetenceOfPaper(SimulatedCase @case, CaseState then, DateOnly on) =>
        (
            (OfferedCompetence)WithFacts(@case, facts =>
                OfferWork.PreviewCompetence(then, @case.Definition, facts, on, Now)
            )
        ).Row;

    /// <summary>Saves a form unfinished.</summary>
    public void SaveDraft(SimulatedCase @case, int workItem, JsonElement data) =>
        drafts[(@case.Id, workItem)] = data.Clone();

    /// <summary>Writes a row of the register outside a case (an import, a transfer).</summary>
    public void Record(MemberRecord record, DateOnly from, string cause = "import") =>
        Register.Add(new MemberRow(record, from, null, Now, cause));

    /// <summary>Re-routes open work after posts, seats or the tree have changed.</summary>
    public void Reorganise(OrganisationDirectory organisations, string reason)
    {
        Organisations = organisations;
        foreach (var @case in cases.Where(@case => !@case.State.IsClosed))
            Handle(@case, new RerouteWork(reason) { By = Actor.Clock });
    }

    /// <summary>Which open deadlines another calendar would move; changes nothing.</summary>
    public ImmutableArray<MovedDeadline> PreviewRecount(WorkingCalendar calendar) =>
        [
            .. from @case in cases
            where !@case.State.IsClosed
            let decision = WithFacts(
                @case,
                facts =>
                    Engine.Decide(
                        @case.State,
                        @case.Definition,
                        facts,
                        new RecountDeadlines("") { By = Actor.Clock },
                        Now
                    ),
                calendar
            )
            from changed in (decision as Accepted)?.Events.OfType<DeadlineChanged>() ?? []
            let before = @case.State.Deadlines[changed.Deadline.Id]
            where before.Due != changed.Deadline.Due
            select new MovedDeadline(@case, before.Of, before.Due, changed.Deadline.Due),
        ];

    /// <summary>Replaces the calendar and recounts every open deadline. Each recount is recorded in its case.</summary>
    public void Recount(WorkingCalendar calendar, string reason)
    {
        Calendar = calendar;
        foreach (var @case in cases.Where(@case => !@case.State.IsClosed))
            Handle(@case, new RecountDeadlines(reason) { By = Actor.Clock });
    }

    private void Write(SimulatedCase @case, Command command, Accepted accepted)
    {
        if (accepted.Events.IsEmpty)
            return;
        var on = accepted.Events.OfType<WorkItemCompleted>().FirstOrDefault()?.On
            ?? accepted.Events.OfType<InterruptRaised>().FirstOrDefault()?.On
            ?? Today;
        var before = @case.State;
        var entry = new CaseEntry(
            accepted.State.Version,
            Now,
            command.By.Person,
            command.By.Name,
            command.By.Role,
            command.By.Organisation,
            on,
            accepted.Events
        );
        @case.Append(entry, accepted.State);
        foreach (var @event in accepted.Events)
            Apply(@case, before, entry, @event);
        if (ChecksReplay && @case.Replay() is { } difference)
            throw new InvalidOperationException($"After {command.GetType().Name}: {difference}");
        RerouteOtherCases(@case, accepted.Events.OfType<RegisterChanged>().SelectMany(changed => changed.Effects));
    }

    /// <summary>Re-routes other open cases when their member moves or their cell is dissolved.</summary>
    private void RerouteOtherCases(SimulatedCase @case, IEnumerable<RegisterEffect> effects)
    {
        var allEffects = effects.ToArray();
        var moved = allEffects
            .OfType<MemberEffect>()
            .Where(effect => effect is MovedToCell or MovedIn)
            .Select(effect => effect.Of ?? @case.State.Subject.Person)
            .ToHashSet();
        var dissolved = allEffects.OfType<OrganisationDissolved>().Select(effect => effect.Organisation).ToHashSet();
        if (moved.Count + dissolved.Count == 0)
            return;
        foreach (
            var other in cases
                .Where(candidate =>
                    candidate != @case
                    && !candidate.State.IsClosed
                    && (
                        moved.Contains(candidate.State.Subject.Person)
                        || dissolved.Contains(candidate.State.Organisation)
                    )
                )
                .ToArray()
        )
            Handle(
                other,
                new RerouteWork("Hồ sơ theo đảng viên về chi bộ mới.")
                {
                    By = Actor.Clock,
                    Moved = moved.Contains(other.State.Subject.Person),
                }
            );
    }

    /// <summary>Applies the effects that an event has outside its case.</summary>
    private void Apply(SimulatedCase @case, CaseState before, CaseEntry entry, CaseEvent @event)
    {
        switch (@event)
        {
            case RegisterChanged changed:
                foreach (var effect in changed.Effects)
                    Apply(
                        @case,
                        effect,
                        string.Create(CultureInfo.InvariantCulture, $"{@case.State.Number}#{entry.Number}")
                    );
                break;
            case PaperIssued issued:
                paperNumbers.Add((new PaperBook(issued.Paper.Issuer, issued.Series, issued.Year), issued.Paper.Number));
                break;
            case Reminded reminded:
                AddMail(reminded.Of, reminded.To, null, ReminderOffsetOf(@case, before, reminded), reminded.Due);
                break;
            case NoticeSent notice:
                AddMail(notice.Step, notice.To, notice.Subject);
                break;
            case MeetingCalled called:
                AddMail(called.Step, called.To, called.Words);
                break;
            case PapersHandedOver handed:
                Handle(
                    cases.Single(candidate => candidate.Id == handed.To),
                    TakeOverPapers.Create(
                        @case.State,
                        handed,
                        new Actor(entry.Person, entry.PersonName, entry.Role, entry.Organisation)
                    )
                );
                break;
            case OtherOpened other when definitions.ContainsKey(other.Procedure):
                Open(other.Procedure, other.Organisation, other.Subject, Actor.Clock, other.Data);
                break;
            case WorkItemCompleted completed:
                drafts.Remove((@case.Id, completed.WorkItem));
                foreach (var value in IdentitiesIn(@case, completed))
                    identities[(@case.State.Procedure, value)] = @case;
                break;
        }

        void AddMail(
            string step,
            ImmutableArray<Recipient> to,
            Text? subject,
            int? reminder = null,
            DateOnly? due = null
        ) => mails.Add(new(@case, Today, step, reminder, due, to, subject) { Event = @event, State = @case.State });
    }

    private void Apply(SimulatedCase @case, RegisterEffect effect, string cause)
    {
        if (effect is MemberEffect member && (member.Of ?? @case.State.Subject.Person) is { } person)
            Register.Apply(person, member, Now, cause);
        else if (effect is RecordEffect record)
            Register.AddRecord(
                record.Organisation is null ? record.Of : null,
                record.Organisation,
                record.Row,
                record.Replaced
            );
        else if (effect is TreeEffect tree)
            Organisations = Organisations.With(tree.ComputeChange(TreeContext.Create(Organisations, Now)));
    }

    private int? ReminderOffsetOf(SimulatedCase @case, CaseState before, Reminded reminded)
    {
        var deadline = before.Deadlines.GetValueOrDefault(reminded.Deadline)
            ?? @case.State.Deadlines.GetValueOrDefault(reminded.Deadline);
        var schedule = deadline?.Plan.Find(Rules, deadline.Start, scene.Province);
        return schedule?.ListInOrder(reminded.Due, Calendar).ElementAt(reminded.Rung).Rung.Offset;
    }

    /// <summary>Returns another open case that contains the same identity number.</summary>
    private SimulatedCase? FindDuplicate(SimulatedCase @case, Accepted accepted) =>
        accepted
            .Events.OfType<WorkItemCompleted>()
            .SelectMany(completed => IdentitiesIn(@case, completed))
            .Select(value => identities.GetValueOrDefault((@case.State.Procedure, value)))
            .FirstOrDefault(other => other is not null && other != @case && !other.State.IsClosed);

    private static IEnumerable<string> IdentitiesIn(SimulatedCase @case, WorkItemCompleted completed) =>
        @case
            .Definition.Step(completed.Step)
            .Fields.Where(field => field.Identity)
            .Select(field => Value.GetValue(completed.Data, field.Id))
            .Where(value => !value.IsEmpty)
            .Select(value => value.Print());

    private static bool IsSameSubject(Subject subject, Subject other) =>
        subject.Person is { } person
            ? person == other.Person
            : subject.Organisation is { } organisation && organisation == other.Organisation;

    private static Refusal AlreadyOpen(SimulatedCase other) =>
        new(
            "already-open",
            $"{other.State.Subject.Name} đang có hồ sơ {other.State.Number} chưa kết thúc.",
            $"{other.State.Subject.Name} already has an open case, {other.State.Number}."
        );
}
