using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers;

namespace Procedures.Api.Application.Papers;

/// <summary>Finds what has happened to a paper since it was made, as far as a reader may see it.</summary>
public sealed class PaperUpdateQueries(
    IDatabase database,
    PaperCorrections corrections,
    MinutesCorrections minutesCorrections,
    VoidRows voidRows
)
{
    /// <param name="sheets">the papers that correct it</param>
    internal async Task<PaperUpdates> OfAsync(
        PaperInCase wanted,
        IReadOnlyList<PaperView> sheets,
        ViewContext context
    ) =>
        new(
            RevokedBy: await RevokedByAsync(database, wanted.Paper),
            Corrections: sheets,
            CorrectedOn: await corrections.DaysWithoutSheetAsync(wanted, context.Viewer),
            VoidRows: await voidRows.OfAsync(wanted, context),
            Changes: await minutesCorrections.OfAsync(wanted.Paper, wanted.Case, context.Viewer)
        );

    internal static async Task<string?> RevokedByAsync(IDatabase database, CasePaper paper) =>
        paper.Number is { } number
            ? await PaperLedgerStore.RevokedByAsync(database, paper.Issuer, paper.Definition.Code, number, paper.Date)
            : null;
}
