using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Books;

/// <summary>
/// Copies the type, subject, signer and recipients of cases' papers into the register. Each paper is read without
/// access to restricted data. This happens when its line is first read, so issuing a paper does not wait for it.
/// </summary>
[Singleton]
public sealed class PaperSummaries(
    IDatabase database,
    PaperLineStore lines,
    CaseStore cases,
    PaperQueries papers,
    ViewContexts views
)
{
    /// <summary>The size of one page, so that a reader waits only for the rows that are shown.</summary>
    private const int PageSize = 50;

    /// <param name="wholeBook">true: the whole book; false: only its latest page</param>
    public async Task WriteAsync(PaperBook book, bool wholeBook = false, CancellationToken cancel = default)
    {
        for (var belowSerial = int.MaxValue; ; )
        {
            var unsummarised = await lines.UnsummarisedAsync(book, belowSerial, PageSize, cancel);
            if (unsummarised.Count > 0)
                await WriteAsync(unsummarised, cancel);
            if (!wholeBook || unsummarised.Count < PageSize)
                return;
            belowSerial = unsummarised[^1].Serial;
        }
    }

    /// <summary>Writes the summary of one number, anywhere in its book, before a command works on it.</summary>
    public async Task WriteAsync(PaperBook book, string number, CancellationToken cancel = default)
    {
        // two rows, because "28a" is next to "28"
        if (await lines.UnsummarisedAsync(book, PaperNumbers.SerialOf(number) + 1, 2, cancel) is { Count: > 0 } found)
            await WriteAsync(found, cancel);
    }

    private async Task WriteAsync(List<UnsummarisedPaper> unsummarised, CancellationToken cancel)
    {
        var provinceReader = views.ProvinceReader();
        var calls = new List<Call>();
        foreach (var paper in unsummarised)
            if (await ReadAsync(provinceReader, paper, cancel) is { } row)
                calls.Add(PaperLedgerStore.BuildDescribeCall(row));
        if (calls.Count > 0)
            await database.WriteAsync(calls, cancel);
    }

    private async Task<PaperRow?> ReadAsync(Viewer provinceReader, UnsummarisedPaper pending, CancellationToken cancel)
    {
        if (await cases.FindAsync(provinceReader.ForReads(), pending.Case, cancel) is not { } found)
            return null;
        var casePaper = CasePapers
            .List(found.Entries, found.Definition, views.Context(provinceReader, Language.Vietnamese))
            .LastOrDefault(paper =>
                paper.Number == pending.Number
                && paper.Definition.Code == pending.Code
                && paper.Step == pending.Step
                && paper.Date == pending.Date
            );
        if (
            casePaper is null
            || await papers.FindAsync(provinceReader, pending.Case, casePaper.Id, Language.Vietnamese)
                is not { } printed
        )
            return null;
        var summary = PaperSummary.From(printed.Html);
        return new PaperRow
        {
            Issuer = pending.Book.Issuer,
            Series = pending.Book.Series,
            Book = pending.Book.Begins,
            Number = pending.Number,
            Code = pending.Code,
            Step = pending.Step,
            Paper = casePaper.Id,
            Kind = summary.Kind ?? casePaper.Definition.Name.Vi,
            About = AboutOf(summary.About ?? casePaper.Definition.Name.Vi, casePaper, found.State),
            Signer = summary.Signer,
            Recipients = summary.Recipients,
            KeptAt = summary.KeptAt,
        };
    }

    /// <summary>Appends the subject's name, so that many similar decisions (such as admissions) can be distinguished.</summary>
    private static string AboutOf(string about, CasePaper paper, CaseState state)
    {
        var name = PersonNames.FixCapitalisation(state.Name);
        return paper.Definition.List || about.Contains(name, StringComparison.OrdinalIgnoreCase)
            ? about
            : $"{about}: {name}";
    }
}
