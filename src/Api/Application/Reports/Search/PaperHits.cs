using Procedures.Api.Application.Papers.Books;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Storage.Rules;
using Procedures.Papers;

namespace Procedures.Api.Application.Reports.Search;

/// <summary>The papers of a search, the newest first.</summary>
[Singleton]
public sealed class PaperHits(PaperSearchStore papers, ReferenceDataCache referenceData)
{
    /// <param name="issuers">null: any</param>
    internal async Task<SearchHit[]> FindAsync(
        TypedPaperNumber number,
        OrganisationId[]? issuers,
        Func<DateOnly, bool> isInDateRange,
        ViewContext context
    )
    {
        var viewer = context.Viewer;
        var series = new SearchWords(number.Series);
        var numbered = await papers.FindAsync(
            viewer.ForReads(),
            number.Serial,
            [.. viewer.OwnIssuers(), .. viewer.CellsOf(context.Organisations)]
        );
        return
        [
            .. numbered
                .Where(paper => isInDateRange(paper.Row.PaperDate) && issuers?.Contains(paper.Row.Issuer) != false)
                .Where(paper => series.AreIn(PaperNumbers.FormatInFull(paper.Row.Number, paper.Row.Series)))
                .OrderByDescending(paper => paper.Row.PaperDate)
                .ThenBy(paper => paper.Row.Issuer)
                .Take(HitGroup.MaxHits + 1)
                .Select(paper => HitOf(paper, context)),
        ];
    }

    private SearchHit HitOf(FoundPaper paper, ViewContext context)
    {
        var row = paper.Row;
        var number = PaperNumbers.FormatInFull(row.Number, row.Series);
        var day = row.PaperDate.Print();
        var title = context.Say($"Số {number}, ngày {day}", $"No. {number}, dated {day}");
        var issuer = context.Organisation(row.Issuer).Label;
        var lapsed =
            row.Lapsed || row.RevokedBy is not null ? context.Say(PaperStates.NameOf(PaperState.Lapsed)) : null;
        if (paper.Procedure is { } id)
        {
            var procedure = referenceData.Current.Definitions.AllOf(id).MaxBy(version => version.Version)!;
            return new(
                title,
                $"/cases/{row.CaseId}?tab=papers",
                $"{context.Say(procedure.Name)}: {context.CaseName(paper.SubjectName!, row.Issuer, paper.Subject)}",
                issuer,
                lapsed
            );
        }
        var inRegister = Addresses.WithQuery(
            "/papers/number",
            ("organisation", $"{row.Issuer}"),
            ("series", row.Series),
            ("book", $"{row.Book}"),
            ("number", row.Number)
        );
        return new(title, inRegister, row.About, issuer, lapsed);
    }
}
