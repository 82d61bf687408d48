using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Figures;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Reports.Figures.Forms;

/// <summary>Exports the forms as a workbook, and records who exported them.</summary>
[Singleton]
public sealed class FormFiles(FormQueries forms, IDatabase database, ReferenceDataCache referenceData, CaseClock clock)
{
    /// <returns>the name of the file, or why there is none</returns>
    public async Task<Result<string>> WriteAsync(
        Viewer viewer,
        OrganisationId unit,
        FigurePeriod period,
        Stream to,
        CancellationToken cancel = default
    )
    {
        // The forms are submitted unchanged, so they are in Vietnamese whatever the viewer's language.
        if (await forms.FindAsync(viewer, unit, period, Language.Vietnamese, cancel) is not { } found)
            return Refusals.NotFound;
        var tree = referenceData.Current.Directory;
        var now = clock.Now;
        FormWorkbook.Write(to, found, HeadingOf(unit, tree, now));
        await AuditLog.CommitAsync(
            database,
            now,
            viewer.Person,
            viewer.Name,
            ListExporter.Act,
            new(Other: "biểu thống kê", Detail: $"{tree.NameOf(unit)}, {period.Name.Vi}"),
            cancel
        );
        var name = string.Concat(
            TextFolding.Fold(tree.NameOf(unit)).Select(letter => char.IsAsciiLetterOrDigit(letter) ? letter : '-')
        );
        return $"bieu-thong-ke_{name}_{FormPeriods.IdOf(period)}.xlsx";
    }

    internal static FormHeading HeadingOf(OrganisationId unit, OrganisationDirectory tree, Instant now) =>
        new(
            tree.AncestorsAt(unit, now.Day) is [var above, ..] ? CommitteeNames.GetName(tree.NameOf(above)) : null,
            CommitteeNames.GetName(tree.NameOf(unit)),
            CommitteeNames.PlaceOf(unit, tree, now.Day, now)
        );
}
