using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Api.Portal.Cases.WorkItems.Steps;

/// <summary>The roll of a meeting as its sheet offers it: who is on it, and how each person counts.</summary>
public sealed class SheetRoll
{
    private readonly SheetView sheet;

    private SheetRoll(SheetView sheet)
    {
        this.sheet = sheet;
        Rows = RowsOf(MeetingFields.Roll);
        foreach (var known in sheet.Rows.Where(rows => RollStates.Known.Contains(rows.Id)))
        foreach (var person in known.Rows.Select(row => row.Person).OfType<int>())
            Known[person] = (known.Id, known.Label);
    }

    public IReadOnlyList<SheetRowView> Rows { get; }

    /// <summary>The people whose state comes from the register: exempt, elsewhere, suspended.</summary>
    public Dictionary<int, (string State, string Label)> Known { get; } = [];

    /// <summary>Returns null if the sheet has no roll.</summary>
    public static SheetRoll? Find(SheetView? sheet) =>
        sheet?.Rows.Any(rows => rows.Id == MeetingFields.Roll) == true ? new(sheet) : null;

    /// <summary>
    /// Returns when the person counts for the quorum: "always", "present" (only if present) or "never".
    /// </summary>
    public string QuorumRuleOf(int person)
    {
        if (RowsOf("counted").Any(row => row.Person == person))
            return "always";
        return RowsOf("countedWhenPresent").Any(row => row.Person == person) ? "present" : "never";
    }

    private IReadOnlyList<SheetRowView> RowsOf(string id) =>
        sheet.Rows.FirstOrDefault(rows => rows.Id == id)?.Rows ?? [];
}
