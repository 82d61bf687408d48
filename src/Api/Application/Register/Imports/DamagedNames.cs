using System.Text.RegularExpressions;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Register.Imports;

namespace Procedures.Api.Application.Register.Imports;

/// <param name="Suggested">how the name is probably written</param>
public sealed record DamagedNameView(int Person, string Name, string Suggested);

/// <summary>
/// Lists stored names with a capital after a combining mark: "Đinh Pơ̆T".
/// They are not corrected automatically, because only the member's own papers say how a name is written.
/// </summary>
[Singleton]
public sealed partial class DamagedNames(MarkedNameStore names, MemberQueries members)
{
    /// <summary>Returns the damaged names that the viewer may correct.</summary>
    public async Task<IReadOnlyList<DamagedNameView>> ListAsync(Viewer viewer)
    {
        if (!members.MayAdd(viewer))
            return [];
        var damaged = new List<DamagedNameView>();
        foreach (var member in await names.ListAsync(viewer.ForReads()))
        {
            var isDamaged = member.Name.Any(char.IsLower) && CapitalAfterMark().IsMatch(member.Name);
            if (!isDamaged || !members.MayEdit(viewer, member.Cell))
                continue;
            var suggested = CapitalAfterMark().Replace(member.Name, capital => capital.Value.ToLowerInvariant());
            damaged.Add(new(member.Person.Value, member.Name, suggested));
        }
        return damaged;
    }

    [GeneratedRegex(@"(?<=\p{Mn})\p{Lu}", RegexOptions.CultureInvariant)]
    private static partial Regex CapitalAfterMark();
}
