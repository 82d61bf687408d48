using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Register;
using Procedures.Organisations;

namespace Procedures.Api.Application.Register;

/// <summary>A number that several members have. It lists only the members whose records the viewer may edit.</summary>
/// <param name="Kind">"Số lý lịch", or the name of a kind of record</param>
public sealed record SharedNumberView(string Kind, IReadOnlyList<SharedNumber> Holders);

/// <summary>
/// Lists duplicate numbers. The system cannot tell whose number is wrong: only the members' papers show that.
/// </summary>
[Singleton]
public sealed class SharedNumbers(SharedNumberStore numbers, MemberQueries members)
{
    public async Task<IReadOnlyList<SharedNumberView>> ListAsync(Viewer viewer, Language language)
    {
        if (!members.MayAdd(viewer))
            return [];
        return
        [
            .. from holder in await numbers.ListAsync(viewer.ForReads())
            where members.MayEdit(viewer, holder.Cell)
            group holder by holder.Group into holders
            select new SharedNumberView(NameOf(holders.First().Kind).In(language), [.. holders]),
        ];
    }

    private static Text NameOf(string? kind) =>
        RecordKinds.All.FirstOrDefault(known => known.Id == kind)?.Name ?? MemberField.Get(MemberNumberRule.Field).Name;
}
