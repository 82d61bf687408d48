using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Papers;

/// <summary>A series in which a body numbers papers: QĐ/ĐU.</summary>
/// <param name="Papers">the papers of the procedures in force that use this series</param>
/// <param name="Last">the last number used in the open book; 0: none</param>
/// <param name="Next">the number that the next paper gets, as it is printed</param>
public sealed record PaperBookView(string Series, string Papers, int Last, string Next);

/// <summary>
/// Lets an office that starts in the middle of a term or a year enter the numbers that it has already used. Numbering continues from there.
/// </summary>
[Singleton]
public sealed class PaperBookCommands(IDatabase database, ReferenceDataCache referenceData, CaseClock clock)
{
    private static readonly AuditAct LastNumbersSet = new("paper-books-set", (row, _) =>
        new(
            $"Ghi số văn bản cuối đã dùng của {row.OtherName}: {row.Detail}.",
            $"Recorded the last paper numbers used by {row.OtherName}: {row.Detail}."
        )
    );

    private const int MaxSerial = 99_999;

    /// <summary>The name that is shown for a restricted paper in the issuer's series.</summary>
    internal static readonly Text RestrictedPaperName = new("Văn bản hạn chế", "Restricted paper");

    /// <summary>Lists the series of an organisation's papers; null if there is no such organisation.</summary>
    public async Task<IReadOnlyList<PaperBookView>?> ListAsync(OrganisationId issuer, Language language)
    {
        if (referenceData.Current.Directory.Find(issuer) is not { } organisation)
            return null;
        var books = new List<PaperBookView>();
        foreach (var series in SeriesOf(issuer))
        {
            var (_, last) = await PaperBookStore.CurrentBookAsync(
                ReadAsync,
                issuer,
                series.Key,
                clock.Today,
                organisation.Term?.From
            );
            books.Add(
                new(
                    series.Key,
                    string.Join(", ", series.Select(paper => paper.In(language)).Distinct()),
                    last,
                    PaperNumbers.Format(last + 1, series.Key)
                )
            );
        }
        return books;
    }

    /// <param name="lastBySeries">the last number used, by series; other series are not changed</param>
    public async Task<Refusal?> SetAsync(
        ActingUser by,
        OrganisationId issuer,
        IReadOnlyDictionary<string, int> lastBySeries
    )
    {
        if (!by.Administrator)
            return Refusal.NotAllowed;
        if (referenceData.Current.Directory.Find(issuer) is not { } organisation)
            return Refusals.NotFound;
        // the series in the workflow is accepted too: the issuer's own series continues from its last number
        var validSeries = SeriesOf(issuer).Select(series => series.Key).ToHashSet();
        validSeries.UnionWith(DefinedPapersOf(issuer).Select(paper => paper.Series));
        return await database.RunAsync<Refusal?>(
            async session =>
            {
                await AuditLog.LockAsync(session);
                var calls = new List<Call>();
                foreach (var (series, lastUsed) in lastBySeries.OrderBy(pair => pair.Key, StringComparer.Ordinal))
                {
                    if (!validSeries.Contains(series))
                        return Refusal.Invalid(
                            series,
                            $"{organisation.Name} không có sổ {series}.",
                            $"{organisation.NameEn} has no book {series}."
                        );
                    if (lastUsed is < 0 or > MaxSerial)
                        return Refusal.Invalid(
                            series,
                            "Đề nghị nhập số, ví dụ 27. Chưa dùng số nào thì nhập 0.",
                            "Enter a number, such as 27, or 0 if none has been used."
                        );
                    var (book, storedLast) = await CurrentBookAsync(session, organisation, series);
                    if (lastUsed < storedLast)
                        return Refusal.Invalid(
                            series,
                            $"Sổ này đã đến số {storedLast}.",
                            $"This book has already reached number {storedLast}."
                        );
                    calls.Add(PaperBookStore.BuildSetLastNumberCall(book, lastUsed));
                }
                if (calls.Count > 0)
                {
                    var detail = string.Join(
                        "; ",
                        lastBySeries
                            .OrderBy(pair => pair.Key, StringComparer.Ordinal)
                            .Select(pair => $"{pair.Key}: {pair.Value}")
                    );
                    calls.Add(
                        await AuditLog.BuildAddCallsAsync(
                            session,
                            clock.Now,
                            by.Person,
                            by.Name,
                            LastNumbersSet,
                            new(Organisation: issuer, Other: CommitteeNames.GetName(organisation.Name), Detail: detail)
                        )
                    );
                    await session.CommitAsync([.. calls]);
                }
                return null;
            },
            alone: true
        );
    }

    private async Task<(PaperBook Book, int LastNumber)> CurrentBookAsync(
        ITransaction session,
        Organisation organisation,
        string series
    )
    {
        var (open, last) = await PaperBookStore.CurrentBookAsync(
            session.ReadAsync,
            organisation.Id,
            series,
            clock.Today,
            organisation.Term?.From
        );
        // once the term has begun, the number is set in the term's book, and numbering continues there
        if (organisation.Term is not { From: var first } || first > clock.Today)
            return (open, last);
        var book = open with { Begins = PaperBook.BeginsForTerm(first) };
        return (book, book == open ? last : await PaperBookStore.LastNumberAsync(session.ReadAsync, book));
    }

    private Task ReadAsync(Query[] queries) => database.ReadAsync(default, queries);

    /// <summary>Returns, by series, the papers that this cell or committee numbers in the procedures in force.</summary>
    internal IEnumerable<IGrouping<string, Text>> SeriesOf(OrganisationId issuer) =>
        DefinedPapersOf(issuer)
            .GroupBy(
                paper => PaperSeries.Resolve(paper.Series, issuer, referenceData.Current.Directory, clock.Today),
                paper => paper.Name
            )
            .OrderBy(series => series.Key, StringComparer.Ordinal);

    private IEnumerable<(string Series, Text Name)> DefinedPapersOf(OrganisationId issuer)
    {
        var isCell = OrganisationTypes.IsCell(referenceData.Current.Directory.TypeAt(issuer, clock.Today));
        return from definition in referenceData.Current.Definitions.Published
            from step in definition.HumanSteps
            where step.Issues is { Series.Length: > 0 } document && (document.Issuer == "cell") == isCell
            let isRestricted = definition.Class.IsNeedToKnow() || step.Class.IsNeedToKnow()
            select (step.Issues!.Series, isRestricted ? RestrictedPaperName : step.Issues!.Name);
    }
}
