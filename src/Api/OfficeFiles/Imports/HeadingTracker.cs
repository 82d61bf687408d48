namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>
/// Tracks the headings above the current row. The sheet's title names a committee, and heading rows between the people name its cells.
/// </summary>
internal sealed class HeadingTracker(OrganisationNames names, OrganisationId scope)
{
    private readonly OrganisationId scope = scope;
    private OrganisationId committee = scope;
    private bool isCommitteeUnknown;

    /// <summary>The cells that match the heading above the row. Empty if there is no heading or it is unknown.</summary>
    public ImmutableArray<OrganisationId> Cells { get; private set; } = [];

    /// <summary>The committee that the last heading or the title names. Null if the register does not know it.</summary>
    public OrganisationId? Committee => isCommitteeUnknown || names.IsCell(committee) ? null : committee;

    /// <summary>The original text of the heading above the row.</summary>
    public string? Words { get; private set; }

    /// <summary>The member state that a heading such as "II. Đảng viên dự bị" gives to all rows below it.</summary>
    public string? State { get; private set; }

    /// <summary>
    /// Starts the group of a heading. Returns false if the text is not a heading. An organisation is searched below the last named
    /// committee, then further up. An unknown organisation still ends the previous group, or its people would be put there.
    /// </summary>
    public bool TryStart(string heading)
    {
        if (CellText.Key(heading) is "dang vien chinh thuc" or "dang vien du bi" or "chinh thuc" or "du bi")
        {
            State = MemberWords.ParseStatus(heading)?.State;
            return true;
        }
        var found = Find(heading, cellsOnly: false);
        if (found.IsEmpty && !OrganisationNames.IsName(heading))
            return false;
        var isCell =
            OrganisationNames.Key(heading).StartsWith("chi bo", StringComparison.Ordinal) || found.Any(names.IsCell);
        (Words, State, Cells) = (heading, null, isCell && !isCommitteeUnknown ? [.. found.Where(names.IsCell)] : []);
        if (!isCell)
            (committee, isCommitteeUnknown) = found is [var only] ? (only, false) : (scope, true);
        return true;
    }

    /// <summary>Finds the organisations that a row itself names.</summary>
    public ImmutableArray<OrganisationId> Find(string name, bool cellsOnly = true)
    {
        for (OrganisationId? at = committee; at is { } current; at = names.ParentOf(current))
        {
            if (names.FindWithin(current, name, cellsOnly) is { IsEmpty: false } found)
                return found;
            if (current == scope)
                break;
        }
        return [];
    }
}
