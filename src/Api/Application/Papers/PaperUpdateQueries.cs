using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers;

namespace Procedures.Api.Application.Papers;

/// <summary>Finds what has happened to a paper since it was made, as far as a reader may see it.</summary>
[Singleton]
public sealed class PaperUpdateQueries(
    IDatabase database,
    PaperCorrections corrections,
    MinutesCorrections minutesCorrections,
    CorrectedPeople people,
    VoidRows voidRows,
    ViewContexts views
)
{
    /// <param name="content">the paper as the reader gets it</param>
    /// <param name="sheets">the papers that correct it</param>
    internal async Task<PaperUpdates> GetAsync(
        PaperInCase wanted,
        PaperContent content,
        IReadOnlyList<PrintedPaperView> sheets,
        ViewContext context
    )
    {
        var vietnamese = views.Context(context.Viewer, Language.Vietnamese);
        var rows = await voidRows.ListAsync(wanted, context);
        var outdated = await corrections.WithoutSheetAsync(wanted, vietnamese);
        if (RegisterSheets.AreMadeFor(wanted.Paper, content))
        {
            var stated = sheets.SelectMany(sheet => sheet.CorrectedInRegister, (_, row) => (row.Was, row.Now));
            outdated.RemoveAll(later => later.Change is { } change && stated.Contains((change.Was, change.Now)));
        }
        else if (wanted.Paper.LapsedOn is null || rows.Count > 0)
        {
            var html = content.Html;
            // a correction names the wrong value on purpose
            var correcting = sheets.Select(sheet => sheet.Html).Append(wanted.Paper.Correction is null ? "" : html);
            var alreadyStated = correcting
                .Select(CorrectedPeople.TextOf)
                .Concat(outdated.Select(known => $"{known.Change?.Was}\n{known.Change?.Now}"))
                .ToArray();
            var personCorrections = await people.FindOutdatedAsync(wanted, html, vietnamese);
            outdated.AddRange(
                personCorrections.Where(later =>
                    !alreadyStated.Any(text => CorrectedWords.HasBothValues(text, later.Change!))
                )
            );
        }
        return new(
            RevokedBy: await RevokedByAsync(database, wanted.Paper),
            Corrections: [.. sheets.Select(sheet => sheet.Paper)],
            Outdated: outdated,
            VoidRows: rows,
            Changes: await minutesCorrections.ListAsync(wanted.Paper, wanted.Case, context.Viewer)
        );
    }

    internal static async Task<string?> RevokedByAsync(IDatabase database, CasePaper paper) =>
        paper.Number is { } number
            ? await PaperLedgerStore.RevokedByAsync(database, paper.Issuer, paper.Definition.Code, number, paper.Date)
            : null;
}
