using System.Runtime.CompilerServices;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;

namespace Procedures.Api.Application.Register;

/// <summary>
/// Exports organisations in the order of the tree, with member counts and secretaries, as a workbook that the import can read again.
/// </summary>
[Singleton]
internal sealed class OrganisationExport(
    OrganisationQueries organisations,
    MemberStore members,
    ReferenceDataCache referenceData,
    ViewContexts views
) : IListExport
{
    // The only flags that a list can import.
    private static readonly string[] ImportableFlags = [OrganisationFlags.EthnicMinority, OrganisationFlags.Border];

    public string Id => "organisations";
    public Text RowNoun { get; } = new("tổ chức đảng", "organisations");

    public ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    ) =>
        new(
            new ExportTable(
                ListWords.OwnerName(views.Context(viewer, language), filter.Number("parent"), "parent"),
                [.. SampleFiles.Organisations, new("Chính thức", 12), new("Dự bị", 12), new("Bí thư", 30)],
                RowsAsync(viewer, filter, cancel)
            )
            {
                IsImportable = true,
                Filters = [.. filter.SearchLabels],
            }
        );

    private async IAsyncEnumerable<SheetValue[]> RowsAsync(
        Viewer viewer,
        ListFilter filter,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var directory = referenceData.Current.Directory;
        var today = viewer.Today;
        OrganisationId[] listed =
        [
            .. organisations.ListIds(viewer, filter.Number("parent"), filter[ListFilter.SearchParameter]),
        ];
        var counts = await members.CountsAsync(listed, cancel);
        foreach (var id in listed)
        {
            var organisation = directory.Get(id);
            var type = directory.TypeAt(id, today);
            var (official, probationary) = counts[id];
            yield return
            [
                organisation.Code,
                organisation.Name,
                organisation.NameEn == organisation.Name ? null : organisation.NameEn,
                OrganisationTypes.NameOf(type),
                directory.ParentAt(id, today) is { } parent && directory.Find(parent) is { } above ? above.Code : null,
                organisation.Area is { } area ? OrganisationAreas.NameOf(area) : null,
                string.Join(
                    ", ",
                    ImportableFlags
                        .Where(flag => organisation.HasFlag(flag, today))
                        .Select(flag => OrganisationFlags.NameOf(flag))
                ),
                organisation.Founded,
                official,
                probationary,
                string.Join(
                    "; ",
                    directory
                        .PostAt(
                            id,
                            OrganisationTypes.IsCell(type) ? Roles.CellSecretary : Roles.CommitteeSecretary,
                            today
                        )
                        .Select(post => post.Name)
                ),
            ];
        }
    }
}
