using System.Runtime.CompilerServices;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Records;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>What terms and conditions read of the register: records, organisations, members and earlier cases.</summary>
internal sealed class RegisterValues(Run run) : RunPart(run)
{
    /// <summary>Resolves <c>records.kind</c> to the rows, and <c>records.kind.value</c> to that value of the latest row.</summary>
    /// <param name="member">whose records to read; null: the subject's</param>
    internal Value RecordsAt(string rest, PersonId? member = null)
    {
        var (kind, value) = rest.Split('.', 2) is [var head, var tail] ? (head, tail) : (rest, null);
        var person = member ?? State.Subject.Person;
        OrganisationId? organisation = person is null ? State.Subject.Organisation ?? State.Organisation : null;
        var rows = WithEnds(kind, Run.PendingRegister.Records(kind, person, organisation), person, organisation);
        if (value is null)
            return Value.Of([.. rows.Select(Row)]);
        return rows.IsEmpty ? Value.Empty : Value.GetValue(Row(rows[^1]).Json, value);
    }

    /// <summary>Returns the register's records of a kind about the case's subject.</summary>
    internal ImmutableArray<RegisterRecord> RecordsOfSubject(string kind) =>
        Run.PendingRegister.Records(
            kind,
            State.Subject.Person,
            State.Subject.Person is null ? State.Subject.Organisation ?? State.Organisation : null
        );

    /// <summary>Returns the organisations on whose committees a person sits, lowest first, as rows with the field "organisation".</summary>
    internal Value CommitteesOf(PersonId person, DateOnly on) =>
        Value.Of([
            .. Facts
                .Organisations.AllSeats.Where(seat =>
                    seat.Person == person
                    && seat.Covers(on)
                    && seat.Body is Bodies.CellCommittee or Bodies.FullCommittee or Bodies.StandingCommittee
                )
                .Select(seat => seat.Organisation)
                .Distinct()
                .OrderByDescending(at => Facts.Organisations.AncestorsAt(at, on).Count)
                .Select(at =>
                    (Value)new ObjectValue(JsonSerializer.SerializeToElement(new { organisation = at.Value }))
                ),
        ]);

    /// <summary>Returns the organisations whose committee has a sanction in force against every member but this person.</summary>
    internal Value CommitteesOtherwiseSanctioned(PersonId person, DateOnly on)
    {
        var organisations = Facts.Organisations.SeatsOf(person, on).Select(seat => seat.Organisation).Distinct();
        return Value.Of([.. organisations.Where(AreOthersSanctioned).Select(at => Value.Of(at.Value))]);

        bool AreOthersSanctioned(OrganisationId organisation)
        {
            var members = Committee(organisation, on).Select(seat => seat.Person).ToHashSet();
            return members.Remove(person) && members.Count > 0 && members.All(IsSanctioned);
        }

        bool IsSanctioned(PersonId member) =>
            Run.PendingRegister.Records(RecordKinds.Sanction, member, null).Any(row => Sanctions.IsInForce(row, on));
    }

    /// <summary>A person's elected offices, as rows from which <c>post-ended</c> can take its terms.</summary>
    internal Value OfficesOf(PersonId person, DateOnly on) =>
        Value.Of([
            .. new PartyOffices(Facts.Organisations, at => Facts.Organisations.NameOf(at))
                .OfficesHeldOn(person, on)
                .Select(office => new ObjectValue(JsonSerializer.SerializeToElement(office, CaseJson.Options))),
        ]);

    /// <summary>A record as a row of conditions: its values, and the days from and to which it counts.</summary>
    private static ObjectValue Row(RegisterRecord record) => RowCache.GetValue(record, NewRow);

    // the terms of one condition read the same record many times
    private static readonly ConditionalWeakTable<RegisterRecord, ObjectValue> RowCache = [];

    private static ObjectValue NewRow(RegisterRecord record)
    {
        var row = JsonObject.Create(record.Data)!;
        row["id"] ??= record.Id;
        row["from"] ??= record.From.ToIso();
        if (record.To is { } to)
            row["to"] ??= to.ToIso();
        if (record.State is { } state)
            row["state"] ??= state;
        return new ObjectValue(JsonSerializer.SerializeToElement(row));
    }

    /// <summary>Returns the totals of a procedure's cases in the case's organisation and below it.</summary>
    internal CaseTally? Tally(string procedure, DateOnly since) =>
        Facts.Organisations.Find(State.Organisation) is null
            ? null
            : Facts.Tally(new(procedure, Facts.Organisations.PathAt(State.Organisation, Today), since));

    /// <param name="other">the organisation to read; null: the case's own</param>
    internal Value OrganisationValue(string name, DateOnly on, OrganisationId? other = null)
    {
        var directory = Facts.Organisations;
        var id = other ?? State.Organisation;
        if (directory.Find(id) is not { } organisation)
            return Value.Empty;
        return name switch
        {
            "type" => Value.Of(directory.TypeAt(id, on)),
            "kind" => Value.Of(organisation.KindAt(on)),
            "area" => Value.Of(organisation.Area),
            "flags" => Value.Of([.. organisation.FlagsAt(on).Select(mark => Value.Of(mark))]),
            "founded" => Value.Of(organisation.Founded),
            "members" => Value.Of(MembersOf(id, on).Length),
            "officials" => Value.Of(MembersOf(id, on).Count(member => member.State == MemberStates.Official)),
            "hasCommittee" => Value.Of(!Committee(id, on).IsEmpty),
            "committee" => Value.From(
                JsonSerializer.SerializeToElement(Committee(id, on).Select(seat => new { member = seat.Person.Value }))
            ),
            "overdue" => Value.Of(Facts.CountOverdue(new(directory.PathAt(id, Today), Today))),
            "disciplined" => Value.Of(IsDisciplined(id, on)),
            "vacantSeats" => SeatsOf(id) is { } seats
                ? Value.Of(Math.Max(0, seats - Committee(id, on).Length))
                : Value.Empty,
            "meetingDay" => Latest(id, RecordKinds.Profile, name) is { IsEmpty: false } configuredDay
                ? configuredDay
                : Value.Of(Rule("meeting.day", on).Count),
            // villages are stored either as rows with a name and a head, or as plain names
            "villages" => Latest(id, RecordKinds.Profile, "villages.name") is { IsEmpty: false } names
                ? names
                : Latest(id, RecordKinds.Profile, name),
            _ when name.StartsWith(SystemPaths.PostsPrefix, StringComparison.Ordinal) => directory
                .PostAt(id, name[SystemPaths.PostsPrefix.Length..], on)
                .FirstOrDefault()
                is { } post
                ? Value.Of(post.Person.Value)
                : Value.Empty,
            _ => RecordKinds.All.FirstOrDefault(kind =>
                kind.OfOrganisations && kind.Values.Any(value => value.Id == name)
            )
                is { } kind
                ? Latest(id, kind.Id, name)
                : Value.Empty,
        };
    }

    private Value Latest(OrganisationId organisation, string kind, string value) =>
        Run.PendingRegister.Records(kind, null, organisation) is [.., var latest]
            ? Value.GetValue(latest.Data, value)
            : Value.Empty;

    /// <summary>Returns the number of seats that the organisation's congress decided; null if none is recorded.</summary>
    internal int? SeatsOf(OrganisationId organisation) =>
        Latest(organisation, RecordKinds.Congress, "seats").Number is { } seats ? (int)seats : null;

    private ImmutableArray<BodyMember> Committee(OrganisationId organisation, DateOnly on) =>
        Facts.Organisations.Committee(organisation, on);

    /// <summary>
    /// Returns the subject's cell before the one on the day. For a case of a period, it is the cell at the period's
    /// start. Null if the subject has not moved.
    /// </summary>
    internal OrganisationId? FormerCell(DateOnly on)
    {
        if (State.Subject.Person is not { } person)
            return null;
        if (State.Occasion?.Period is not { } period)
            return Facts.FormerCell(person, on);
        var atStart = Facts.Member(person, period.Start);
        return atStart is { IsMember: true } && atStart.Cell != State.Organisation ? atStart.Cell : null;
    }

    /// <summary>Whether somebody sits on the committee of the case's organisation.</summary>
    internal bool IsInCommittee(PersonId person, DateOnly on) =>
        Committee(State.Organisation, on).Any(seat => seat.Person == person);

    /// <summary>
    /// Whether one of the organisation's leaders, or an organisation below it, was disciplined in the case's period.
    /// Without a period, the year of the day is used.
    /// </summary>
    private bool IsDisciplined(OrganisationId organisation, DateOnly on)
    {
        var (first, last) = State.Occasion?.Period is { } period
            ? (period.Start, period.End)
            : (new DateOnly(on.Year, 1, 1), new DateOnly(on.Year, 12, 31));
        var directory = Facts.Organisations;
        string[] heads =
        [
            Roles.CellSecretary,
            Roles.CellDeputy,
            Roles.CommitteeSecretary,
            Roles.StandingDeputySecretary,
        ];
        return Committee(organisation, on)
                .Select(seat => seat.Person)
                .Concat(heads.SelectMany(role => directory.PostAt(organisation, role, on)).Select(post => post.Person))
                .Distinct()
                .Any(person => HasSanction(person, null))
            || directory.WithinAt(organisation, on).Any(below => below != organisation && HasSanction(null, below));

        bool HasSanction(PersonId? person, OrganisationId? at) =>
            Run
                .PendingRegister.Records(RecordKinds.Sanction, person, at)
                .Any(row => first <= row.From && row.From <= last);
    }

    /// <summary>
    /// Returns the members of the cells in and below these organisations, including the changes of this step, ordered by cell and name.
    /// </summary>
    internal IEnumerable<MemberRecord> MembersIn(ImmutableArray<OrganisationId> organisations, DateOnly on)
    {
        var directory = Facts.Organisations;
        ImmutableArray<OrganisationId> cells =
        [
            .. organisations
                .Where(organisation => directory.Find(organisation) is not null)
                .SelectMany(organisation => directory.WithinAt(organisation, on))
                .Distinct()
                .Where(organisation => OrganisationTypes.IsCell(directory.TypeAt(organisation, on))),
        ];
        return Facts
            .MembersIn(cells, on)
            .Select(record => Run.PendingRegister.Changed(record.Id) ?? record)
            .Where(record => record.IsMember && cells.Contains(record.Cell))
            .OrderBy(record => cells.IndexOf(record.Cell))
            .ThenBy(record => NameOrder.GetKey(record.Name), StringComparer.Ordinal);
    }

    /// <summary>Returns the members of a cell, or for a committee the members of all cells below it.</summary>
    internal ImmutableArray<Votes.RollMember> MembersOf(OrganisationId organisation, DateOnly on) =>
        [
            .. Facts
                .Organisations.WithinAt(organisation, on)
                .Where(unit => OrganisationTypes.IsCell(Facts.Organisations.TypeAt(unit, on)))
                .SelectMany(cell => Facts.Roll(cell, on)),
        ];

    /// <summary>Returns the rows of an earlier case whose sub-cases are not done.</summary>
    private Value UnfinishedRows(CaseState before, Node step, string? column)
    {
        var unfinished = ImmutableArray.CreateBuilder<Value>();
        var missing = new List<FactKey>();
        foreach (var (index, opens) in step.Campaign!.Opens.Index())
            if (
                opens.For is RowsAt { Path: var path }
                && path.Split('.', 2) is [var at, var rows]
                && before.Visits.GetValueOrDefault(at) is { } listed
            )
                foreach (var (number, row) in Value.GetValue(listed.Data, rows).Items.OfType<ObjectValue>().Index())
                    try
                    {
                        if (
                            Facts.ScopeStandingOf(before.Id, step.Id, new ScopeKey(index, number + 1).Row) is
                            { IsMeant: true, State: not "done" }
                        )
                            unfinished.Add(column is null ? row : Value.GetValue(row.Json, column));
                    }
                    // collects the missing facts, so that they are loaded together
                    catch (FactMissing exception)
                    {
                        missing.AddRange(exception.Keys);
                    }
        return missing.Count == 0 ? Value.Of(unfinished.ToImmutable()) : throw new FactMissing([.. missing]);
    }

    /// <summary>
    /// Returns what was entered in the subject's last case of this procedure. Values of a restricted step are never returned.
    /// </summary>
    internal Value PreviousCaseValue(string rest)
    {
        if (
            rest.Split('.', 2) is not [var step, var field]
            || Definition.Nodes.GetValueOrDefault(step) is HumanStep { Class: { } stepClass }
                && stepClass.IsNeedToKnow()
            || Run.Periods.EarlierCases().Select(earlier => Facts.OtherCase(earlier.Id)).FirstOrDefault(HasReachedStep)
                is not { } before
        )
            return Value.Empty;
        if (
            field.Split('.', 2) is [SubCases.Left, .. var column]
            && Definition.Nodes.GetValueOrDefault(step) is { Campaign: not null } opened
        )
            return before.Class > State.Class ? Value.Empty : UnfinishedRows(before, opened, column.FirstOrDefault());
        if (before.Visits.GetValueOrDefault(step) is not { } visit || before.Class > State.Class)
            return Value.Empty;
        return field switch
        {
            "outcome" => Value.Of(visit.Outcome),
            "eventDate" => Value.Of(visit.EventDate),
            _ => visit.ValueAt(field, Definition.Nodes.GetValueOrDefault(step)),
        };

        // an open case that has not reached the step yet is skipped
        bool HasReachedStep(CaseState @case) =>
            @case.IsClosed
            || @case.Visits.ContainsKey(step)
            || Definition.Nodes.GetValueOrDefault(step)?.Campaign is not null
                && @case.WorkItems.Values.Any(item => item.Step == step);
    }

    internal RecordKind? KindOfRecord(string kind) => Facts.Rules.FindAnyKind(kind, Today);

    /// <summary>The records about a member, or all that an organisation keeps, as they were before this step.</summary>
    internal IEnumerable<KeptRecord> KeptRecords(string kind, PersonId? member, OrganisationId? keeper)
    {
        if (Facts.Rules.FindOfficeKind(kind, Today) is not { } rule)
            return [];
        if (member is null)
            return Facts.KeptRecords(new(kind, keeper ?? State.Organisation, rule.EndedBy));
        return KeptAbout(kind, member, null).Where(kept => keeper is null || kept.KeptBy == keeper);
    }

    /// <summary>Returns an occasion for each record of the subject that has no successor, ordered by last day.</summary>
    internal IEnumerable<Occasion> OccasionsOfRecords(string kind)
    {
        if (Facts.Rules.FindOfficeKind(kind, Today) is not { } rule)
            return [];
        var person = State.Subject.Person;
        var records = KeptAbout(kind, person, person is null ? State.Organisation : null);
        return KeptRecord
            .LatestOfEachSeries(records, rule)
            .Where(kept => !kept.IsOfFormerMember)
            .OrderBy(kept => kept.Record.To ?? DateOnly.MaxValue)
            .Select(kept => new Occasion(Period: null)
            {
                Record = kept.ToRow(),
                // a changed record gets a new number, and must not open a second case
                Once = [kind, $"{kept.KeptBy}", kept.Key(rule), $"{kept.Record.From.DayNumber}"],
            });
    }

    private IEnumerable<KeptRecord> KeptAbout(string kind, PersonId? person, OrganisationId? organisation) =>
        WithEnds(kind, Facts.Records(kind, person, organisation), person, organisation)
            .Select(record => new KeptRecord(
                record,
                person is { } id ? Run.PendingRegister.Member(id) : null,
                organisation
            ));

    /// <summary>The records with the last day that a sanction or a congress has given them.</summary>
    private ImmutableArray<RegisterRecord> WithEnds(
        string kind,
        ImmutableArray<RegisterRecord> records,
        PersonId? person,
        OrganisationId? organisation
    )
    {
        if (records.IsEmpty || Facts.Rules.FindOfficeKind(kind, Today)?.EndedBy is not { } endingKind)
            return records;
        var ending = Facts.Records(endingKind, person, organisation);
        return [.. records.Select(record => KeptRecord.EndedBy(record, ending))];
    }

    /// <summary>Sets the organisation that maintains a custom record: the case's, unless the workflow names another.</summary>
    internal RecordEffect WithKeeper(RecordEffect effect)
    {
        if (effect is not Recorded recorded || Facts.Rules.FindOfficeKind(recorded.Record, Today) is null)
            return effect;
        var values = JsonObject.Create(recorded.Row.Data)!;
        values[KeptRecord.KeeperField] = Value.GetValue(recorded.Row.Data, KeptRecord.KeeperField).Whole
            ?? State.Organisation.Value;
        return recorded with { Values = JsonSerializer.SerializeToElement(values) };
    }
}
