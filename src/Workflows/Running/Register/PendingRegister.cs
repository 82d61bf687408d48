using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Records;

namespace Procedures.Running;

/// <summary>On which day an effect is checked against the register.</summary>
internal enum CheckedOn
{
    Today,

    /// <summary>An effect that begins later is checked as of its first day. A preview does so.</summary>
    ItsFirstDay,
}

/// <summary>The register as the effects of this decision leave it, before anything is stored.</summary>
internal sealed class PendingRegister(Run run) : RunPart(run)
{
    private ImmutableDictionary<PersonId, MemberRecord> changedMembers = ImmutableDictionary<
        PersonId,
        MemberRecord
    >.Empty;
    private ImmutableList<NotedRecord> pendingRecords = [];

    /// <param name="Replaced">the id of the record that it replaces</param>
    internal sealed record NotedRecord(
        PersonId? Person,
        OrganisationId? Organisation,
        long? Replaced,
        RegisterRecord Record
    );

    internal sealed record Savepoint(
        Facts Facts,
        ImmutableDictionary<PersonId, MemberRecord> Changed,
        ImmutableList<NotedRecord> Noted,
        OrganisationId? Founded
    );

    /// <summary>Returns the member as this decision has changed the record; null if it is unchanged.</summary>
    internal MemberRecord? Changed(PersonId person) => changedMembers.GetValueOrDefault(person);

    internal MemberRecord? Member(PersonId person) => Changed(person) ?? Facts.Member(person, Today);

    internal Savepoint Save() => new(Facts, changedMembers, pendingRecords, Founded);

    internal void RollBackTo(Savepoint savepoint)
    {
        Run.ReplaceFacts(savepoint.Facts);
        changedMembers = savepoint.Changed;
        pendingRecords = savepoint.Noted;
        Founded = savepoint.Founded;
    }

    /// <summary>Adds a record that needs no check.</summary>
    internal void Add(NotedRecord record) => pendingRecords = pendingRecords.Add(record);

    /// <summary>Applies an effect. Returns the sentence of a refusal, or null if the change was made.</summary>
    internal Text? Apply(RegisterEffect effect, CheckedOn day) =>
        effect switch
        {
            MemberEffect member => ApplyTo(member, member.Of ?? Concerned!.Value, day),
            TreeEffect tree => ChangeTree(tree, day),
            RecordEffect record => ApplyRecord(record),
            _ => throw new InvalidOperationException($"There is no handler for {effect.GetType().Name}."),
        };

    /// <summary>Whether an effect is a move that would be possible on a later day.</summary>
    internal bool ArrivesTooEarly(RegisterEffect? effect) =>
        effect is MemberEffect move and (MovedToCell or MovedIn)
        && RecordBefore(move, move.Of ?? Concerned!.Value) is { } record
        && move.FindRefusal(record) is null
        && MemberActs.FaultOfArrivalDay(move, move.Apply(record), Facts.Organisations) is not null;

    /// <summary>The subject of the case may be new to the register. Anybody else must be in it.</summary>
    private MemberRecord? RecordBefore(MemberEffect effect, PersonId person)
    {
        if (Member(person) is { } known)
            return known;
        return effect.Of is null
            ? new(person, State.Subject.Name, null, "", "", MemberStates.Sympathiser, State.Organisation)
            : null;
    }

    private Text? ApplyTo(MemberEffect effect, PersonId person, CheckedOn day)
    {
        DateOnly? futureDate = day == CheckedOn.ItsFirstDay && effect.From > Today ? effect.From : null;
        if (RecordBefore(effect, person) is not { } record)
            return new("Không tìm thấy đảng viên này trong danh sách.", "This member is not in the register.");
        if (effect.FindRefusal(record) is { } reason)
            return new(reason);
        // a change that is entered later must also have been possible on its own day
        if (
            effect is MovedToCell or MovedOut or MovedIn or MembershipRestored
            && effect.From < Today
            && !changedMembers.ContainsKey(person)
            && Facts.Member(person, effect.From) is { } recordThen
            && effect.FindRefusal(recordThen) is { } reasonThen
        )
            return new(reasonThen);
        var after = effect.Apply(record);
        var arrival = AcrossMergers(effect)[^1];
        // on each day of membership, a member must be counted by exactly one cell
        if (MemberActs.FaultOfCellChange(arrival, record, after, Facts.Organisations, futureDate ?? Today) is { } fault)
            return fault;
        if (FaultOfValues(record, after, futureDate ?? Today) is { } wrong)
            return wrong.Sentence;
        changedMembers = changedMembers.SetItem(person, after);
        return null;
    }

    /// <summary>Returns which value of an effect would make the member invalid; null if none would.</summary>
    internal MemberFault? FaultOfValues(RegisterEffect effect) =>
        effect is MemberEffect change
        && RecordBefore(change, change.Of ?? Concerned!.Value) is { } record
        && change.FindRefusal(record) is null
            ? FaultOfValues(record, change.Apply(record), Today)
            : null;

    private MemberFault? FaultOfValues(MemberRecord before, MemberRecord after, DateOnly today) =>
        RulesOn(today).FaultsOf(before, after).FirstOrDefault() ?? FaultOfNumber(before, after);

    /// <summary>Returns why these rows may not be added to a member's history; null if they may.</summary>
    internal MemberFault? FaultOfRows(IReadOnlyList<MemberRow> history, ImmutableArray<MemberRow> added) =>
        MemberHistory.FaultOf(history, added, RulesOn(Today), Now)
        ?? (
            MemberHistory.Final([.. history, .. added]) is { } after
                ? FaultOfNumber(MemberHistory.Final(history), after)
                : null
        );

    private MemberRules RulesOn(DateOnly today) => new(Facts.Rules, Facts.Province, today);

    private MemberFault? FaultOfNumber(MemberRecord? before, MemberRecord after)
    {
        if (MemberNumberRule.NewNumberOf(before, after) is not { } number)
            return null;
        var unchanged = Facts.MembersWithNumber(number).Where(other => !changedMembers.ContainsKey(other.Id));
        return MemberNumberRule.IsTaken(after, unchanged.Concat(changedMembers.Values))
            ? new(MemberNumberRule.Field, MemberNumberRule.Taken)
            : null;
    }

    /// <summary>
    /// A ceremony may be entered after its cell has merged into a new one, and then names the new cell.
    /// Returns the admission in the former cell and a move for each merger. Any other effect stays as it is.
    /// </summary>
    internal List<MemberEffect> AcrossMergers(MemberEffect effect)
    {
        var tree = Facts.Organisations;
        if (effect is not BecameProbationary admitted || !(admitted.From < tree.Find(admitted.Cell)?.Founded))
            return [effect];
        var recordThen = Facts.Member(effect.Of ?? Concerned!.Value, admitted.From);
        if (recordThen is null || tree.SuccessorAt(recordThen.Cell, Today) != admitted.Cell)
            return [effect];

        List<MemberEffect> effects = [admitted with { Cell = recordThen.Cell }];
        var cell = tree.Get(recordThen.Cell);
        while (cell.Id != admitted.Cell && cell is { Dissolved: { } lastDay, Successor: { } successor })
        {
            effects.Add(new MovedToCell(successor, lastDay.AddDays(1)) { Of = effect.Of });
            cell = tree.Get(successor);
        }
        return effects;
    }

    private Text? ChangeTree(TreeEffect effect, CheckedOn day)
    {
        var isInFuture = day == CheckedOn.ItsFirstDay && effect.From > Today;
        var tree = new TreeContext(
            Facts.Organisations,
            isInFuture ? effect.From : Today,
            isInFuture ? Instant.StartOf(effect.From) : Now,
            Run.RegisterValues.SeatsOf,
            (organisation, on) =>
                Facts
                    .Roll(organisation, on)
                    .Count(member =>
                        changedMembers.GetValueOrDefault(member.Person) is not { } moved
                        || moved.IsMember && moved.Cell == organisation
                    )
        );
        if (effect.FindRefusal(tree) is { } refusal)
            return refusal;
        var change = effect.ComputeChange(tree);
        if (effect is OrganisationFounded)
            Founded = change.Organisations[0].Id;
        Run.ReplaceFacts(Facts.WithOrganisations(Facts.Organisations.With(change)));
        return null;
    }

    /// <summary>The organisation that an earlier effect of this step has founded. Members and successors may be assigned to it.</summary>
    internal OrganisationId? Founded { get; private set; }

    internal Text? ApplyRecord(RecordEffect effect)
    {
        var row = effect.Row;
        var organisation = effect.Organisation;
        var person = organisation is null ? effect.Of : null;
        if (Run.RegisterValues.KindOfRecord(row.Kind) is not { } kind)
            return new($"Không có loại ghi nhận “{row.Kind}”.", $"Unknown record type “{row.Kind}”.");
        if (effect is RecordChanged or Recorded { Which: not null } && effect.Replaced is null)
            return new(
                $"Chưa có ghi nhận nào về “{kind.Name.Vi}” để sửa.",
                $"There is no “{kind.Name.En}” record to change."
            );
        // an office may note how one of its own records ended, also after its last day, and a wrong sanction is corrected at any time
        if (
            effect.Replaced is { } replaced
            && row.Kind != RecordKinds.Sanction
            && Facts.Rules.FindOfficeKind(row.Kind, Today) is null
            && Records(row.Kind, person, organisation).FirstOrDefault(record => record.Id == replaced)
                is { To: { } ended, State: not RegisterRecord.UnderReview }
            && ended < Today
        )
            return new(
                $"Dòng này đã hết hiệu lực từ {ended.AddDays(1).Print()}.",
                $"This record has not been in force since {ended.AddDays(1).Print()}."
            );
        if (
            kind.Unique is { } unique
            && Value.GetValue(row.Data, unique).Print() is { Length: > 0 } number
            && IsTaken(new(row.Kind, unique, number, person))
        )
            return new($"Số {number} đã cấp cho người khác.", $"Number {number} is already assigned to someone else.");
        Add(new(person, organisation, effect.Replaced, row));
        return null;
    }

    /// <summary>Whether somebody else has the number, or gets it in this step.</summary>
    private bool IsTaken(RecordNumberFact number) =>
        Facts.IsRecordNumberTaken(number)
        || pendingRecords.Any(other =>
            other.Record.Kind == number.Kind
            && other.Record.Counts
            && other.Person != number.Except
            && Value.GetValue(other.Record.Data, number.Value).Print() == number.Number
        );

    /// <summary>Returns the records of a kind, including the changes of this step.</summary>
    internal ImmutableArray<RegisterRecord> Records(string kind, PersonId? person, OrganisationId? organisation) =>
        [
            .. Facts
                .Records(kind, person, organisation)
                .Where(row => pendingRecords.All(noted => noted.Replaced != row.Id)),
            .. pendingRecords
                .Where(noted =>
                    noted.Person == person
                    && noted.Organisation == organisation
                    && noted.Record.Kind == kind
                    && noted.Record.Counts
                )
                .Select(noted => noted.Record),
        ];
}
