using Procedures.Api.Storage.Imports;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Application.Imports;

/// <summary>
/// Compares the member counts in a list of organisations with the register, once it has members. The counts are never imported, because the
/// register counts for itself.
/// </summary>
internal static class ControlSums
{
    /// <summary>At most this many organisations are named. The rest are only counted.</summary>
    private const int Named = 5;

    /// <summary>
    /// Compares after a list of organisations was read or written, or a list of members was written. Null if there is nothing to compare.
    /// </summary>
    public static async Task<Text?> CompareAsync(
        ImportStore imports,
        Import import,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        if (
            import.State != ImportStates.Confirmed
            && (import.Kind != ListKind.Organisations || import.State != ImportStates.Read)
        )
            return null;
        var list = import.Kind == ListKind.Organisations ? import.Number : await imports.LastOrganisationListAsync();
        if (list is not { } number)
            return null;
        var stated = new List<(OrganisationId Id, int Members)>();
        var counted = new Dictionary<OrganisationId, int>();
        foreach (var (id, line) in await imports.MatchedOrganisationsAsync(number))
            if (line.Members is { } members)
                stated.Add((id, members));
        foreach (var (cell, members) in await imports.MembersByCellAsync())
        {
            if (directory.Find(cell) is null)
                continue;
            foreach (var above in directory.AncestorsAt(cell, today).Prepend(cell))
                counted[above] = counted.GetValueOrDefault(above) + members;
        }
        stated.RemoveAll(entry =>
            directory.Find(entry.Id) is null || !directory.IsWithin(entry.Id, import.Reach, today)
        );
        if (stated.Count == 0 || counted.Count == 0)
            return null;
        var wrong = stated.Where(entry => counted.GetValueOrDefault(entry.Id) != entry.Members).ToArray();
        if (wrong.Length == 0)
        {
            // A committee's count includes the counts of its cells.
            var ids = stated.Select(entry => entry.Id).ToHashSet();
            var all = stated
                .Where(entry => !directory.AncestorsAt(entry.Id, today).Any(ids.Contains))
                .Sum(entry => entry.Members);
            return new(
                $"Số đảng viên trong tệp tổ chức khớp với danh sách: {all}.",
                $"The numbers of members in the list of organisations agree with the register: {all}."
            );
        }
        var more = wrong.Length - Named;
        return new(
            string.Join(
                "; ",
                wrong
                    .Take(Named)
                    .Select(unit =>
                        $"{directory.NameOf(unit.Id)}: tệp ghi {unit.Members}, danh sách có {counted.GetValueOrDefault(unit.Id)}"
                    )
            ) + (more > 0 ? $"; và {more} tổ chức khác." : "."),
            string.Join(
                "; ",
                wrong
                    .Take(Named)
                    .Select(unit =>
                        $"{directory.LabelOf(unit.Id).En}: {unit.Members} in the file, {counted.GetValueOrDefault(unit.Id)} in the register"
                    )
            ) + (more > 0 ? $"; and {more} more." : ".")
        );
    }
}
