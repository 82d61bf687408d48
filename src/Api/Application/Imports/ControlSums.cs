using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Imports;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Application.Imports;

/// <summary>
/// Sets the numbers of members that a list of organisations carries against the register, once there are members. The register never takes them over: it counts.
/// </summary>
internal static class ControlSums
{
    /// <summary>So many organisations are named; of more their number is told.</summary>
    private const int Named = 5;

    private static readonly Statement Latest = new("select max(number) from imports where kind = 'organisations' and state = 'confirmed'");
    private static readonly Statement Told = new("select organisation, line from import_rows where import = $1 and organisation is not null and line is not null and state in ('new', 'changed', 'same')", Int);
    private static readonly Statement Counted = new("select cell, count(*) from persons where state in ('official', 'probationary') group by cell");

    /// <summary>Of a list of organisations that was read or written, and of members that were written; null where there is nothing to compare.</summary>
    public static async Task<Text?> CompareAsync(IStore store, Import import, OrganisationDirectory directory, DateOnly today)
    {
        if (import.State != ImportStates.Confirmed && (import.Kind != ListKind.Organisations || import.State != ImportStates.Read)) return null;
        int? list = import.Kind == ListKind.Organisations ? import.Number : null;
        if (list is null) await store.ReadAsync(default, new Query(Latest.With(), row => list = row.IntOrNull(0)));
        if (list is not { } number) return null;
        var (told, counted) = (new List<(OrganisationId Id, int Members)>(), new Dictionary<OrganisationId, int>());
        await store.ReadAsync(default,
            new Query(Told.With(number), row => { if (ImportJson.Read<ListedOrganisation>(row.Text(1)).Members is { } members) told.Add((row.Organisation(0), members)); }),
            new Query(Counted.With(), row =>
            {
                if (directory.Find(row.Organisation(0)) is null) return;
                foreach (var above in directory.AncestorsAt(row.Organisation(0), today).Prepend(row.Organisation(0))) counted[above] = counted.GetValueOrDefault(above) + row.Int(1);
            }));
        told.RemoveAll(one => directory.Find(one.Id) is null || !directory.IsWithin(one.Id, import.Reach, today));
        if (told.Count == 0 || counted.Count == 0) return null;
        var wrong = told.Where(one => counted.GetValueOrDefault(one.Id) != one.Members).ToArray();
        if (wrong.Length == 0)
        {
            // a committee's number holds those of its cells
            var ids = told.Select(one => one.Id).ToHashSet();
            var all = told.Where(one => !directory.AncestorsAt(one.Id, today).Any(ids.Contains)).Sum(one => one.Members);
            return new($"Số đảng viên trong tệp tổ chức khớp với danh sách: {all}.", $"The numbers of members in the list of organisations agree with the register: {all}.");
        }
        var more = wrong.Length - Named;
        return new(
            string.Join("; ", wrong.Take(Named).Select(one => $"{directory.NameOf(one.Id)}: tệp ghi {one.Members}, danh sách có {counted.GetValueOrDefault(one.Id)}")) + (more > 0 ? $"; và {more} tổ chức khác." : "."),
            string.Join("; ", wrong.Take(Named).Select(one => $"{directory.NameOf(one.Id, true)}: {one.Members} in the file, {counted.GetValueOrDefault(one.Id)} in the register")) + (more > 0 ? $"; and {more} more." : "."));
    }
}
