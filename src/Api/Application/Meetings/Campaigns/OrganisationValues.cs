using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>The values of an organisation that a scope's condition can read. They come from the register, because there is no case yet.</summary>
internal sealed class OrganisationValues(
    Organisation organisation,
    OrganisationSnapshot facts,
    ReferenceData referenceData,
    DateOnly today
) : IValues
{
    public Value GetValue(string path)
    {
        if (path == "today")
            return Value.Of(today);
        if (!path.StartsWith("organisation.", StringComparison.Ordinal))
            return Value.Empty;
        var name = path["organisation.".Length..];
        return name switch
        {
            "id" => Value.Of(organisation.Id.Value),
            "name" => Value.Of(organisation.Name),
            "type" => Value.Of(referenceData.Directory.TypeAt(organisation.Id, today)),
            "parent" => referenceData.Directory.ParentAt(organisation.Id, today) is { } parent
                ? Value.Of(parent.Value)
                : Value.Empty,
            "kind" => Value.Of(organisation.Kind),
            "area" => Value.Of(organisation.Area),
            "founded" => Value.Of(organisation.Founded),
            "termName" when facts.RecordedValue(organisation.Id, name) is { IsEmpty: true } => Value.Of(
                organisation.Term?.Name
            ),
            "officials" or "members" => Value.Of(facts.CountOf(organisation.Id, fullMembersOnly: name == "officials")),
            "hasCommittee" => Value.Of(
                !referenceData.Directory.Body(organisation.Id, Bodies.FullCommittee, today).IsEmpty
            ),
            _ => facts.RecordedValue(organisation.Id, name),
        };
    }

    public Value Rule(string id) =>
        referenceData.Rules.GetValue(id, today, referenceData.Province) switch
        {
            { Content: CountRule count } => Value.Of(count.Count),
            { Content: DurationRule duration } => Value.Of(duration.Duration.Amount),
            { Content: FlagRule flag } => Value.Of(flag.On),
            { Content: ListRule list } => Value.Of([.. list.Items.Select(Value.Of)]),
            var other => Value.Of(other.Vi),
        };

    public DateOnly AddWorkingDays(DateOnly from, int days) =>
        referenceData.CalendarOf(organisation.Id, today).AddWorkingDays(from, days);

    public DateOnly LastWorkingDayOnOrBefore(DateOnly day) =>
        referenceData.CalendarOf(organisation.Id, today).LastWorkingDayOnOrBefore(day);

    // An organisation has no repeating rows, so the row is ignored.
    public IValues InRow(ObjectValue row) => this;
}
