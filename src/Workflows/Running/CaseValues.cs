using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>What terms and conditions see of a case: see the paths in docs/reference/format/terms-and-conditions.md.</summary>
/// <param name="step">The step (or interrupt) being completed, and what is given in it.</param>
/// <param name="outcome">The outcome being chosen.</param>
/// <param name="member">if set, <c>subject.*</c> and <c>records.*</c> refer to this person of the register</param>
internal sealed class CaseValues(
    Run run,
    string? step,
    JsonElement? data,
    DateOnly on,
    ImmutableStack<ObjectValue> rows,
    string? outcome = null,
    MemberRecord? member = null
) : IValues
{
    private CaseState State => run.State;

    /// <summary>
    /// Set when a timer's formula is computed again, or a step is entered late: "today" and the opening of that step mean this day.
    /// </summary>
    internal (string Step, DateOnly On)? AssumedStart { get; init; }

    private DateOnly Today => AssumedStart?.On ?? run.Today;

    public IValues InRow(ObjectValue row) =>
        new CaseValues(run, step, data, on, rows.Push(row), outcome, member) { AssumedStart = AssumedStart };

    public IEnumerable<IValues> MembersOf(Value? organisations) =>
        run
            .RegisterValues.MembersIn(
                organisations is null
                    ? [State.Organisation]
                    :
                    [
                        .. organisations
                            .Items.Select(item => item.Number)
                            .OfType<decimal>()
                            .Select(id => new OrganisationId((int)id)),
                    ],
                on
            )
            .Select(record => new CaseValues(run, step, data, on, rows, outcome, record));

    public bool IsWithin(int organisation, int other) =>
        run.Facts.Organisations is var tree
        && tree.Find(new(organisation)) is { } inner
        && tree.Find(new(other)) is { } above
        && tree.IsWithin(inner.Id, above.Id, run.Today);

    public CaseTally? Tally(string procedure, DateOnly since) => run.RegisterValues.Tally(procedure, since);

    public IEnumerable<ObjectValue> KeptRecords(string kind, PersonId? member, OrganisationId? keeper) =>
        run
            .RegisterValues.KeptRecords(kind, member, keeper)
            .Where(record => !record.HasEnded(run.Today))
            .Select(record => new ObjectValue(record.ToRow()));

    public DateOnly AddWorkingDays(DateOnly from, int days) => run.Calendar.AddWorkingDays(from, days);

    public DateOnly LastWorkingDayOnOrBefore(DateOnly day) => run.Calendar.LastWorkingDayOnOrBefore(day);

    public Value Rule(string id) => ToValue(run.Rule(id, on));

    /// <summary>Converts a rule value to the value that terms use.</summary>
    internal static Value ToValue(Rules.RuleValue rule) =>
        rule.Content switch
        {
            Rules.CountRule count => Value.Of(count.Count),
            Rules.DurationRule duration => Value.Of(duration.Duration.Amount),
            Rules.FlagRule flag => Value.Of(flag.On),
            Rules.ListRule list => Value.Of([.. list.Items.Select(Value.Of)]),
            Rules.GradesRule grades => Value.Of([.. grades.Grades.Select(grade => Value.Of(grade.Id))]),
            Rules.ExtensionRule extension => Value.Of(extension.AtMost.Amount),
            Rules.CapRule cap => new ObjectValue(JsonSerializer.SerializeToElement(cap, JsonSerializerOptions.Web)),
            Rules.ThresholdRule share => new ObjectValue(
                JsonSerializer.SerializeToElement(share, JsonSerializerOptions.Web)
            ),
            _ => Value.Of(rule.Vi),
        };

    public Text RuleInWords(string id) =>
        run.Rule(id, on) is var rule && rule.Short is { } shortForm ? shortForm : new(rule.Vi, rule.En);

    public Text Describe(string path, Value value) =>
        PathFields.Find(run.Definition, path, step, run.Facts.Organisations.Roles) is { } field
            ? FieldPrinter.Print(run, this, field, value)
            : value.Describe();

    public Text? NameOf(string path)
    {
        using var lookup = run.Lookups.Begin(path);
        if (SystemPaths.Find(path, run.Facts.Organisations.Roles) is { } system)
            return DayNames.InSentence(system.Label);
        if (path.Split('.', 2) is not [var head, var rest])
            return null;
        if (head == "terms")
            return run.Definition.Terms.TryGetValue(rest, out var term) ? DayNames.Describe(term, this, []) : null;
        if (
            head == "dossier"
            && rest.Split('.') is [var code, "paperDate"]
            && run.Definition.DossierLine(code) is { } line
        )
            return new($"ngày của giấy “{line.Name.Vi}”", $"the date of “{line.Name.En}”");
        if (
            !run.Definition.Nodes.TryGetValue(head, out var node)
            || node is not HumanStep other
            || other.Field(rest) is not { } field
        )
            return null;
        var label = DayNames.InSentence(field.Label);
        return head == step ? label : new($"{label.Vi} ở bước “{other.Label.Vi}”", $"{label.En} at “{other.Label.En}”");
    }

    public Value GetValue(string path)
    {
        using var lookup = run.Lookups.Begin(path);
        if (
            !rows.IsEmpty
            && Value.GetValue(
                rows.Peek().Json,
                path.StartsWith("row.", StringComparison.Ordinal) ? path["row.".Length..] : path
            )
                is { IsEmpty: false } inRow
        )
            return inRow;
        var dot = path.IndexOf('.', StringComparison.Ordinal);
        if (dot < 0)
            return path switch
            {
                "today" => Value.Of(Today),
                "outcome" when outcome is not null => Value.Of(outcome),
                _ => data is { } form ? FormValue(form, path) : Value.Empty,
            };
        var head = path[..dot];
        var rest = path[(dot + 1)..];
        return head switch
        {
            "subject" => SubjectValueAt(rest),
            MembersTerm.MemberColumn when !run.Definition.Nodes.ContainsKey(head) => MemberValueAt(path),
            "terms" => run.Definition.Terms.TryGetValue(rest, out var term)
                ? term.Evaluate(this)
                : ValueFromParent(path),
            "visits" => VisitCountAt(rest),
            "opened" => Value.Of(AssumedStart?.Step == rest ? Today : OpenedOn(rest)),
            "deadline" => DeadlineValueAt(rest),
            "register" => rest switch
            {
                "nextNumber" => Value.Of(run.NextNumber(step)),
                "founded" => OrganisationValue(run.PendingRegister.Founded),
                _ => Value.Empty,
            },
            "move" => rest == "sameCommune" && run.Moves.MovesTo is { } to
                ? Value.Of(run.Moves.IsInSameCommune(to))
                : Value.Empty,
            "from" => PreviousStepValueAt(rest),
            "competence" => CompetenceValueAt(rest),
            "place" => rest.Split('.') is [var place, var property] && PropertiesOfPlace.Contains(property)
                ? PropertyAt(place, property)
                : OrganisationValue(run.Routing.PlaceOf(rest)),
            "roll" => rest == "official" ? Value.Of(run.Bodies.CellBase(on).Size) : Value.Empty,
            "dossier" => DossierValueAt(rest),
            "document" => PaperValueAt(rest),
            "case" => CaseValueAt(rest),
            "period" => PeriodValueAt(rest),
            // inside a row that names an organisation, the path refers to that organisation
            "organisation" => run.RegisterValues.OrganisationValue(
                rest,
                on,
                !rows.IsEmpty && Value.GetValue(rows.Peek().Json, "organisation").Whole is { } named
                    ? new OrganisationId(named)
                    : null
            ),
            "records" => run.RegisterValues.RecordsAt(rest, member?.Id),
            Opening.RecordPath when State.Occasion?.Record is { } record && !run.Definition.Nodes.ContainsKey(head) =>
                Value.GetValue(record, rest),
            "previous" => run.RegisterValues.PreviousCaseValue(rest),
            "campaign" => CampaignValueAt(rest),
            "related" => run.Related.ValueAt(rest),
            _ when run.Definition.Nodes.ContainsKey(head) => ValueOfStep(head, rest),
            _ => ValueOfStep(head, rest) is { IsEmpty: false } value ? value : ValueFromParent(path),
        };
    }

    /// <summary>Returns a value that the parent case passed to this sub-case.</summary>
    private Value ValueFromParent(string path) =>
        Campaigns.GivenValues.GetValue(State.Parent?.Given, path) ?? Value.Empty;

    private Value ValueOfStep(string id, string rest)
    {
        if (id == step && data is { } form && rest is not ("outcome" or "eventDate" or "handler"))
            return FormValue(form, rest);
        if (
            State.Parts?.GetValueOrDefault(id) is { } parts
            && rest is not ("outcome" or "eventDate" or "handler")
            && parts.GetValue(rest) is { IsEmpty: false } typed
        )
            return typed;
        if (State.Visits.GetValueOrDefault(id) is not { } visit)
            return Value.Empty;
        return rest switch
        {
            "outcome" => Value.Of(visit.Outcome),
            "eventDate" => Value.Of(visit.EventDate),
            "handler" => OrganisationValue(visit.Handler ?? State.Organisation),
            _ => visit.ValueAt(rest, run.Definition.Nodes.GetValueOrDefault(id)),
        };
    }

    /// <summary>Returns a value from the form being completed, or else from an earlier part of its step.</summary>
    private Value FormValue(JsonElement form, string path)
    {
        var value = Value.GetValue(form, path);
        var parts = step is null ? null : State.Parts?.GetValueOrDefault(step);
        return value.IsEmpty && parts is not null ? parts.GetValue(path) : value;
    }

    public Value Latest(ImmutableArray<string> paths) =>
        paths
            .Select(path => (Entry: EntryNumberOf(path), Value: GetValue(path)))
            .Where(found => !found.Value.IsEmpty)
            .OrderByDescending(found => found.Entry)
            .Select(found => found.Value)
            .FirstOrDefault()
        ?? Value.Empty;

    /// <summary>Returns the number of the entry that gave a step's value. A value that is being given now counts as the latest.</summary>
    private int EntryNumberOf(string path)
    {
        var head = path.Split('.')[0];
        return head == step && data is not null ? int.MaxValue : State.Visits.GetValueOrDefault(head)?.Number ?? 0;
    }

    private Value VisitCountAt(string rest)
    {
        var dot = rest.IndexOf('.', StringComparison.Ordinal);
        var visit = State.Visits.GetValueOrDefault(dot < 0 ? rest : rest[..dot]);
        if (visit is null)
            return Value.Of(0);
        return Value.Of(dot < 0 ? visit.Count : visit.Outcomes.GetValueOrDefault(rest[(dot + 1)..]));
    }

    private DateOnly? OpenedOn(string id) =>
        State.WorkItems.Values.LastOrDefault(item => item.Step == id)?.OpenedOn
        ?? State.Visits.GetValueOrDefault(id)?.OpenedOn;

    private Value DeadlineValueAt(string rest) =>
        rest.EndsWith(".due", StringComparison.Ordinal)
            ? Value.Of(
                State
                    .Deadlines.Values.LastOrDefault(deadline =>
                        deadline.Of == rest[..^".due".Length] && deadline.Reminder is null
                    )
                    ?.Due
            )
            : Value.Empty;

    private Value SubjectValueAt(string name)
    {
        var (facts, person) = member is null
            ? (State.Subject.Facts, State.Subject.Person)
            : (SubjectFacts.From(member), member.Id);
        return name switch
        {
            "name" => Value.Of(member?.Name ?? State.Subject.Name),
            "state" => Value.Of(facts.State),
            "birthDate" => Value.Of(facts.Born),
            "birthText" => Value.Of(facts.Born?.ToString()),
            "joinDate" => Value.Of(facts.Joined),
            "probationEnd" => Value.Of(facts.ProbationEnd),
            "officialDate" => Value.Of(facts.OfficialDate),
            "decisionDate" => Value.Of(facts.DecisionDate),
            "person" => person is { } id ? Value.Of(id.Value) : Value.Empty,
            "formerCell" => OrganisationValue(run.RegisterValues.FormerCell(on)),
            "helper" => facts.Helper is { } helper ? Value.Of(helper.Value) : Value.Empty,
            "cell" => OrganisationValue(facts.Cell ?? State.Organisation),
            "target" => Value.Of(run.Competence.TargetOn(on)),
            "inCommittee" => person is { } committeeMember
                ? Value.Of(run.RegisterValues.IsInCommittee(committeeMember, on))
                : Value.Empty,
            "posts" => person is { } holder
                ? Value.Of([.. run.Facts.Organisations.PostsOf(holder, on).Select(post => Value.Of(post.Role))])
                : Value.Empty,
            "committees" => person is { } seatHolder ? run.RegisterValues.CommitteesOf(seatHolder, on) : Value.Empty,
            // only an inspection or disciplinary review may read the sanctions of other people
            "lastUnsanctioned" => person is { } last && run.Access.IsReview
                ? run.RegisterValues.CommitteesOtherwiseSanctioned(last, on)
                : Value.Empty,
            "heldOffices" => person is { } officer ? run.RegisterValues.OfficesOf(officer, on) : Value.Empty,
            "heldOffices.name" => Value.Of([
                .. SubjectValueAt("heldOffices")
                    .Items.OfType<ObjectValue>()
                    .Select(office => Value.GetValue(office.Json, "name")),
            ]),
            "marks" => person is { } marked && (member ?? run.Facts.Member(marked, on)) is { } record
                ? Value.Of([.. record.Marks.Select(Value.Of)])
                : Value.Empty,
            "notRated" => person is { } rated && (member ?? run.Facts.Member(rated, on)) is { } row
                ? Value.Of(run.Bars.WhyNotRated(row, on))
                : Value.Empty,
            _ => Value.Empty,
        };
    }

    private Value MemberValueAt(string path)
    {
        var inRow = rows.Select(row =>
                Value.GetValue(row.Json, MembersTerm.MemberColumn).Whole ?? Value.GetValue(row.Json, "row").Whole
            )
            .FirstOrDefault();
        var person = inRow is { } id ? new PersonId(id) : member?.Id ?? State.Subject.Person;
        if (person is null || run.Facts.Member(person.Value, run.Today) is not { } record)
            return Value.Empty;
        // otherwise an officer could type any id and read about a member whom the officer may not look up
        var committee = run.Routing.PlaceOf(Places.Grassroots) ?? State.Organisation;
        if (person != State.Subject.Person && !IsWithin(record.Cell.Value, committee.Value))
            return Value.Empty;
        return path switch
        {
            MemberPaths.Name => Value.Of(record.Name),
            MemberPaths.Age => YearsBetween.CountCompletedYears(SubjectFacts.From(record).Born?.First, on),
            MemberPaths.BirthDate => Value.Of(SubjectFacts.From(record).Born?.First),
            MemberPaths.BirthText => Value.Of(record.Born?.ToString()),
            MemberPaths.HasLeft => Value.Of(MemberStates.HasLeft(record.State)),
            MemberPaths.DiedOn => Value.Of(DayOfDeath(record)),
            MemberPaths.YearsFrom => Value.Of(StartOfMembershipYears(record)),
            MemberPaths.Badge => HighestBadge(record),
            MemberPaths.IsWoman => Value.Of(record.Sex == "female"),
            // always as of today, because by trying other dates an officer could work out the sanction
            MemberPaths.Barred => Value.Of(run.Bars.IsBarred(Votes.Purpose.Promotion, record.Id, run.Today)),
            _ => Value.Empty,
        };
    }

    private DateOnly? DayOfDeath(MemberRecord record) =>
        record.State == MemberStates.Deceased
            ? MemberTimeline
                .From(run.Facts.RowsOf(record.Id), run.Now)
                .Stretches.Where(period => period.Record.State == MemberStates.Deceased)
                .Min(period => (DateOnly?)period.From)
            : null;

    private DateOnly? StartOfMembershipYears(MemberRecord record)
    {
        return Recount("firstDecision").Day is { } first
            ? first.AddMonths(Recount("monthsOut").Whole ?? 0).AddDays(Recount("daysOut").Whole ?? 0)
            : record.DecisionDate ?? record.JoinDate;

        Value Recount(string value) => run.RegisterValues.RecordsAt($"{RecordKinds.Recount}.{value}", record.Id);
    }

    private Value HighestBadge(MemberRecord record) =>
        run.RegisterValues.RecordsAt(RecordKinds.Badge, record.Id)
            .Items.OfType<ObjectValue>()
            .Select(badge => Value.GetValue(badge.Json, "milestone"))
            .MaxBy(milestone => milestone.Number)
        ?? Value.Empty;

    private Value PreviousStepValueAt(string id)
    {
        // the next committee above the organisation that handled the previous step; the province has none
        if (id == Places.Above)
            return State.Visits.GetValueOrDefault(step is null ? "" : PreviousStep(step) ?? "") is { } before
                ? OrganisationValue(run.Routing.AboveOf(before.Handler ?? State.Organisation))
                : Value.Empty;
        // A name that is not a step id means a field of the step from which the token came.
        if (!run.Definition.Nodes.ContainsKey(id))
            return step is not null && PreviousStep(step) is { } previous ? ValueOfStep(previous, id) : Value.Empty;
        return Value.Of(PreviousStep(id));
    }

    private string? PreviousStep(string id) =>
        State.Tokens.Values.LastOrDefault(token => token.Node == id) is { } waiting
            ? waiting.From
            : State.Visits.GetValueOrDefault(id)?.From;

    private Value CompetenceValueAt(string name)
    {
        var table = run.Competence.On(on > State.EventDate ? on : State.EventDate);
        return name switch
        {
            "case" => Value.Of(table.Case),
            "proposer" => OrganisationValue(table.Proposer),
            "decider" => OrganisationValue(table.Decider),
            "deciderBody" => Value.Of(table.DeciderBody),
            "proposerBody" => Value.Of(table.ProposerBody),
            _ => Value.Empty,
        };
    }

    private Value DossierValueAt(string rest)
    {
        var dot = rest.LastIndexOf('.');
        if (dot < 0 || !State.Dossier.TryGetValue(rest[..dot], out var line))
            return Value.Empty;
        return rest[(dot + 1)..] switch
        {
            "state" => Value.Of(line.State),
            "paperDate" => Value.Of(line.PaperDate),
            "validUntil" => Value.Of(line.ValidUntil),
            _ => Value.Empty,
        };
    }

    private Value PaperValueAt(string rest)
    {
        var dot = rest.LastIndexOf('.');
        var paper = dot < 0 ? null : State.Papers.LastOrDefault(issued => issued.Code == rest[..dot] && !issued.Lapsed);
        return paper is null
            ? Value.Empty
            : rest[(dot + 1)..] switch
            {
                "number" => Value.Of(paper.Number),
                "date" => Value.Of(paper.Date),
                _ => Value.Empty,
            };
    }

    private Value CaseValueAt(string name) =>
        name switch
        {
            "organisation" => OrganisationValue(State.Organisation),
            "organisationName" => Value.Of(run.Facts.Organisations.NameOf(State.Organisation)),
            "today" => Value.Of(Today),
            "openedOn" => Value.Of(State.OpenedAt.Day),
            "number" => Value.Of(State.Number),
            "others" => Value.Of([.. run.Joining.OpenAboutSameSubject().Select(other => Value.Of(other.Number))]),
            "alike" => Value.Of([.. run.Joining.WaitingAtSameStep(step).Select(other => Value.Of(other.Number))]),
            "daysSuspended" => Value.Of(Deferrals().Sum(rest => rest.Days)),
            "datesSuspended" => Value.Of([
                .. from rest in Deferrals()
                from day in Enumerable.Range(0, rest.Days)
                select Value.Of(rest.From.AddDays(day)),
            ]),
            _ => Value.Empty,
        };

    /// <summary>The periods in which the workflow suspended the case. One that is still running counts up to its planned end.</summary>
    private IEnumerable<Rest> Deferrals() =>
        State.Suspension is { } suspension && suspension.EndingOn(suspension.Until ?? run.Today) is { } running
            ? (State.Rests ?? []).Append(running)
            : State.Rests ?? [];

    private Value PeriodValueAt(string name) =>
        State.Occasion is not { } occasion
            ? Value.Empty
            : name switch
            {
                "id" => Value.Of(occasion.Period?.Id),
                "name" => Value.Of(occasion.Period?.Name.Vi),
                "year" => occasion.Period is { End.Year: var year } ? Value.Of(year) : Value.Empty,
                "start" => Value.Of(occasion.Period?.Start),
                "end" => Value.Of(occasion.Period?.End),
                "planned" => Value.Of(occasion.Planned),
                "closes" => Value.Of(occasion.Closes),
                _ => Value.Empty,
            };

    /// <summary>Returns the name of the case's campaign, or the due date of one of its milestones.</summary>
    private Value CampaignValueAt(string name)
    {
        if (name != "name")
            return Value.Of(run.Campaigns.DueOf(name));
        return run.Campaigns.HighestCampaign is { } campaign ? Value.Of(campaign.Name) : Value.Empty;
    }

    /// <summary>What may follow a place in a path.</summary>
    internal static readonly ImmutableArray<string> PropertiesOfPlace = ["name", "kind", "firstType"];

    private Value PropertyAt(string place, string property)
    {
        if (run.Routing.PlaceOf(place) is not { } id)
            return Value.Empty;
        var tree = run.Facts.Organisations;
        var text = property switch
        {
            "name" => tree.NameOf(id),
            "kind" => tree.Find(id)?.KindAt(on),
            _ => tree.Find(id)?.Types.MinBy(type => type.From)?.Value,
        };
        return text is null ? Value.Empty : Value.Of(text);
    }

    private static Value OrganisationValue(OrganisationId? id) =>
        id is { } organisation ? Value.Of(organisation.Value) : Value.Empty;
}
