using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Records;

namespace Procedures.Running;

/// <summary>Reads and writes the kinds of records that an office defines.</summary>
internal sealed partial class Run
{
    internal RecordKind? KindOfRecord(string kind) => facts.Rules.AnyKind(kind, Today);

    /// <summary>The records about a member, or all that an organisation keeps, as they were before this step.</summary>
    internal IEnumerable<KeptRecord> KeptRecords(string kind, PersonId? member, OrganisationId? keeper)
    {
        if (facts.Rules.OfficeKind(kind, Today) is not { } rule)
            return [];
        if (member is null)
            return facts.KeptRecords(new(kind, keeper ?? State.Organisation, rule.EndedBy));
        return KeptAbout(kind, member, null).Where(kept => keeper is null || kept.KeptBy == keeper);
    }

    /// <summary>An occasion for each record of the subject that no other follows. The one that ends first is first.</summary>
    internal IEnumerable<Occasion> OccasionsOfRecords(string kind)
    {
        if (facts.Rules.OfficeKind(kind, Today) is not { } rule)
            return [];
        var person = State.Subject.Person;
        var records = KeptAbout(kind, person, person is null ? State.Organisation : null);
        return KeptRecord
            .WithoutFollower(records, rule)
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
        WithEnds(kind, facts.Records(kind, person, organisation), person, organisation)
            .Select(record => new KeptRecord(record, person is { } id ? Record(id) : null, organisation));

    /// <summary>The records with the last day that a sanction or a congress has given them.</summary>
    private ImmutableArray<RegisterRecord> WithEnds(
        string kind,
        ImmutableArray<RegisterRecord> records,
        PersonId? person,
        OrganisationId? organisation
    )
    {
        if (records.IsEmpty || facts.Rules.OfficeKind(kind, Today)?.EndedBy is not { } endingKind)
            return records;
        var ending = facts.Records(endingKind, person, organisation);
        return [.. records.Select(record => KeptRecord.EndedBy(record, ending))];
    }

    /// <summary>The organisation of the case keeps a new record, unless the drawing names another.</summary>
    private RecordEffect WithKeeper(RecordEffect effect)
    {
        if (effect is not Recorded recorded || facts.Rules.OfficeKind(recorded.Record, Today) is null)
            return effect;
        var values = JsonObject.Create(recorded.Row.Data)!;
        values[KeptRecord.Keeper] = Value.At(recorded.Row.Data, KeptRecord.Keeper).Whole ?? State.Organisation.Value;
        return recorded with { Values = JsonSerializer.SerializeToElement(values) };
    }
}
