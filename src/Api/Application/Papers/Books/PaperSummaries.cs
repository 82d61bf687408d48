using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Books;

/// <summary>
/// Writes into the register what papers of cases say of themselves: type, what they are about, who signed, who gets them. Read from the paper as somebody reads it who
/// sees the whole province and belongs to no circle, once, when the register is opened; the step that issues a paper does not wait for it.
/// </summary>
public sealed class PaperSummaries(
    IDatabase database,
    PaperLineStore lines,
    CaseStore cases,
    PaperQueries papers,
    Views views
)
{
    /// <summary>What a page shows: nobody waits for more.</summary>
    private const int Page = 50;

    /// <param name="whole">the whole book is looked through, not its latest page</param>
    public async Task WriteAsync(PaperBook book, bool whole = false, CancellationToken cancel = default)
    {
        for (var below = int.MaxValue; ; )
        {
            var untold = await lines.UntoldAsync(book, below, Page, cancel);
            if (untold.Count > 0)
                await WriteAsync(untold, cancel);
            if (!whole || untold.Count < Page)
                return;
            below = untold[^1].Serial;
        }
    }

    /// <summary>Of one number, whichever of its book: somebody is about to do something to it.</summary>
    public async Task WriteAsync(PaperBook book, string number, CancellationToken cancel = default)
    {
        // "28a" lies beside "28"
        if (await lines.UntoldAsync(book, PaperNumbers.SerialOf(number) + 1, 2, cancel) is { Count: > 0 } untold)
            await WriteAsync(untold, cancel);
    }

    private async Task WriteAsync(List<UnsummarisedPaper> untold, CancellationToken cancel)
    {
        var anybody = views.ProvinceReader();
        var calls = new List<Call>();
        foreach (var paper in untold)
            if (await ReadAsync(anybody, paper, cancel) is { } row)
                calls.Add(PaperLedgerStore.Describing(row));
        if (calls.Count > 0)
            await database.WriteAsync(calls, cancel);
    }

    private async Task<PaperRow?> ReadAsync(Viewer anybody, UnsummarisedPaper otherPaper, CancellationToken cancel)
    {
        if (await cases.FindAsync(anybody.ForReads(), otherPaper.Case, cancel) is not { } found)
            return null;
        var drawn = CasePapers
            .Of(found.Entries, found.Drawing, views.Context(anybody, Language.Vietnamese))
            .LastOrDefault(paper =>
                paper.Number == otherPaper.Number
                && paper.Drawn.Code == otherPaper.Code
                && paper.Step == otherPaper.Step
            );
        if (
            drawn is null
            || await papers.OneAsync(anybody, otherPaper.Case, drawn.Id, Language.Vietnamese) is not { } printed
        )
            return null;
        var says = PaperSummary.Of(printed.Html);
        return new PaperRow
        {
            Issuer = otherPaper.Book.Issuer,
            Series = otherPaper.Book.Series,
            Book = otherPaper.Book.Begins,
            Number = otherPaper.Number,
            Code = otherPaper.Code,
            Step = otherPaper.Step,
            Paper = drawn.Id,
            Kind = says.Kind ?? drawn.Drawn.Name.Vi,
            About = AboutOf(says.About ?? drawn.Drawn.Name.Vi, drawn, found.State),
            Signer = says.Signer,
            Recipients = says.Recipients,
            KeptAt = says.KeptAt,
        };
    }

    /// <summary>Forty decisions to admit somebody are told apart by whom they admit.</summary>
    private static string AboutOf(string about, CasePaper paper, CaseState state)
    {
        var name = PersonNames.Written(state.Name);
        return paper.Drawn.List || about.Contains(name, StringComparison.OrdinalIgnoreCase)
            ? about
            : $"{about}: {name}";
    }
}
