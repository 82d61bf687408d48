using System.Collections.Immutable;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Under which headings the rows of a sheet stand: the title names a committee, rows between the people name its cells.</summary>
internal sealed class Group(OrganisationNames names, OrganisationId scope)
{
    private readonly OrganisationId scope = scope;
    private OrganisationId committee = scope;
    private bool unknownCommittee;

    /// <summary>The cells that fit the heading above the row; empty where there is none or nobody knows it.</summary>
    public ImmutableArray<OrganisationId> Cells { get; private set; } = [];

    /// <summary>The heading above the row as it stands.</summary>
    public string? Words { get; private set; }

    /// <summary>"II. Đảng viên dự bị": the state of all below.</summary>
    public string? State { get; private set; }

    /// <summary>
    /// Opens the group of a heading; false when the text is none. An organisation is looked for below the committee named last, then further up. One that is not found ends the group
    /// before it, or its people would land there.
    /// </summary>
    public bool Open(string heading)
    {
        if (CellText.Key(heading) is "dang vien chinh thuc" or "dang vien du bi" or "chinh thuc" or "du bi")
        {
            State = MemberWords.State(heading)?.State;
            return true;
        }
        var found = Find(heading, cells: false);
        if (found.IsEmpty && !OrganisationNames.IsName(heading))
            return false;
        var isCell =
            OrganisationNames.Key(heading).StartsWith("chi bo", StringComparison.Ordinal) || found.Any(names.IsCell);
        (Words, State, Cells) = (heading, null, isCell && !unknownCommittee ? [.. found.Where(names.IsCell)] : []);
        if (!isCell)
            (committee, unknownCommittee) = found is [var one] ? (one, false) : (scope, true);
        return true;
    }

    /// <summary>What a row names itself.</summary>
    public ImmutableArray<OrganisationId> Find(string name, bool cells = true)
    {
        for (OrganisationId? at = committee; at is { } a; at = names.Above(a))
        {
            if (names.Within(a, name, cells) is { IsEmpty: false } found)
                return found;
            if (a == scope)
                break;
        }
        return [];
    }
}
