using System.Text.Json.Serialization;
using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>The position of an open work item on a shared sheet.</summary>
/// <param name="Sheet">name of the sheet</param>
/// <param name="Organisation">who handles it: every organisation has a sheet of its own</param>
public sealed record SheetRow(string Sheet, OrganisationId Organisation)
{
    /// <summary>Rows with the same group are shown as one line; null: the row is shown alone.</summary>
    public string? Group { get; init; }

    /// <summary>Its place among the others: text that is compared letter by letter.</summary>
    public string? Order { get; init; }

    /// <summary>The highest campaign that counts this row's case and covers the sheet's organisation. Rows of different campaigns are on different sheets.</summary>
    public CaseId? Campaign { get; init; }

    /// <summary>The day to which somebody has postponed it; the others of its sheet do not wait for it.</summary>
    public DateOnly? PutOff { get; init; }

    /// <summary>
    /// The sheet that the row is on. Rows that were postponed get a separate sheet for each new date.
    /// </summary>
    [JsonIgnore]
    public SheetKey Key => new(Sheet, Organisation, PutOff) { Campaign = Campaign };

    /// <summary>Returns a sort key. Days and numbers sort in their natural order, and words sort like names.</summary>
    internal static string? OrderOf(Value value) =>
        value switch
        {
            { IsEmpty: true } => null,
            { Day: { } day } => day.ToIso(),
            // the offset makes every possible number positive, so that none has a sign
            { Number: { } number } => (number + 1_000_000_000_000m).ToString(
                "0000000000000.######",
                CultureInfo.InvariantCulture
            ),
            { YesNo: { } yes } => yes ? "1" : "0",
            _ => NameOrder.GetKey(value.Print()),
        };
}

/// <summary>One sheet: what an organisation does together at one sitting.</summary>
/// <param name="On">the day to which these rows were postponed; null: the next sitting, whenever it is</param>
public readonly record struct SheetKey(string Sheet, OrganisationId Organisation, DateOnly? On)
{
    /// <summary>The case that launched the campaign of these rows; null: they belong to none.</summary>
    public CaseId? Campaign { get; init; }

    /// <summary>
    /// Formats as "cell-sitting.1203" or "cell-sitting.1203.2026-11-29". A campaign's id follows the organisation. A
    /// sheet's name contains no dot.
    /// </summary>
    public override string ToString() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Sheet}.{Organisation}{(Campaign is { } campaign ? $".{campaign}" : "")}{(On is { } day ? $".{day:yyyy-MM-dd}" : "")}"
        );

    public static SheetKey? Read(string? text)
    {
        if (
            text?.Split('.') is not [{ Length: > 0 } sheet, var at, .. var rest]
            || !int.TryParse(at, CultureInfo.InvariantCulture, out var organisation)
        )
            return null;
        var key = new SheetKey(sheet, new(organisation), null);
        if (rest is [var id, ..] && Guid.TryParseExact(id, "N", out var campaign))
            (key, rest) = (key with { Campaign = new(campaign) }, rest[1..]);
        return rest switch
        {
            [] => key,
            [var day] when Dates.ParseIsoOrNull(day) is { } on => key with { On = on },
            _ => null,
        };
    }
}

/// <summary>A work item's row on a shared sheet has moved, or was postponed.</summary>
/// <param name="Reason">why it was postponed; null: it followed its case</param>
public sealed record SheetRowMoved(int WorkItem, string Step, SheetRow Row, string? Reason = null) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case)
    {
        var item = @case.WorkItems[WorkItem];
        return @case.WithWorkItem(item with { Together = Row, Version = item.Version + 1 });
    }
}
