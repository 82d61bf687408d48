using System.Text.RegularExpressions;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Papers;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// Stores each paper once, and returns it as stored. A job freezes a numbered paper right after its step. A paper that is read before that,
/// or has no number, is frozen when it is first read.
/// </summary>
[Singleton]
public sealed partial class FrozenPapers(
    FrozenPaperStore store,
    PaperPrinter printer,
    PaperEditions editions,
    CaseStore cases,
    ViewContexts views,
    Quarantine quarantine
)
{
    private const int BatchSize = 200;

    /// <summary>
    /// Returns the stored paper. A reader who may not see all of it gets an extract, printed from what that reader may
    /// see.
    /// </summary>
    /// <param name="visibleCase">the case as the reader may see it</param>
    public async Task<PaperContent> ReadAsync(CasePaper paper, FoundCase visibleCase, Viewer reader)
    {
        var directory = views.Context(reader, Language.Vietnamese).Organisations;
        var seesIssuer = reader.Sees(directory.PathPrefixAt(paper.Issuer, paper.Date));
        var isStoredWithCase = OwningCaseOf(paper, visibleCase) == visibleCase.State.Id;
        if (!IsFinal(paper))
            return await printer.PrintAsync(paper, visibleCase, reader);
        var frozen =
            seesIssuer || isStoredWithCase
                ? await FreezeAsync(paper, visibleCase, default)
                : await store.FindAsync(OwningCaseOf(paper, visibleCase), KeyOf(paper), default);
        var stored = ContentOf(frozen);
        var seesEveryRow = seesIssuer || isStoredWithCase && frozen?.Listed <= 1;
        var content =
            stored is not null && seesEveryRow && (frozen!.IsOpen || visibleCase.Definitions.ShowsSecrets)
                ? stored
                : await printer.PrintAsync(paper, visibleCase, reader, stored);
        return content with
        {
            IsReworded = await IsRewordedAsync(content, paper, visibleCase, reader),
            IsExtract = content.Html != stored?.Html,
        };
    }

    internal async Task<bool> IsStoredAsync(CasePaper paper, FoundCase found) =>
        await store.FindAsync(OwningCaseOf(paper, found), KeyOf(paper), default) is not null;

    /// <summary>
    /// Whether the stored text differs from the original wording. Some releases stored older papers with newer
    /// templates.
    /// </summary>
    private async Task<bool> IsRewordedAsync(
        PaperContent content,
        CasePaper paper,
        FoundCase visibleCase,
        Viewer reader
    )
    {
        var originalEdition = printer.EditionOf(paper, visibleCase);
        if (content.Edition <= originalEdition)
            return false;
        var originalPrint = await printer.PrintAsync(
            paper,
            visibleCase,
            reader,
            content with
            {
                Edition = originalEdition,
                Signature = null,
            }
        );
        return MarkupAndSpace().Replace(originalPrint.Html, "") != MarkupAndSpace().Replace(content.Html, "");
    }

    /// <summary>
    /// Freezes the papers of all cases that wait for it. It is safe to stop it at any point, and to run it on several hosts at once.
    /// </summary>
    public async Task FreezeWaitingAsync(CancellationToken cancel = default)
    {
        while (await store.WaitingAsync(BatchSize, cancel) is { Count: > 0 } waiting)
        {
            await FreezeAllAsync(waiting.Select(row => row.Case).Distinct(), cancel);
            await store.DequeueAsync(waiting, cancel);
        }
        var failedBefore = await quarantine.KeysDueForRetryAsync(WorkKind.Papers, cancel);
        await FreezeAllAsync(failedBefore.Select(key => new CaseId(Guid.Parse(key))), cancel);
    }

    private async Task FreezeAllAsync(IEnumerable<CaseId> ids, CancellationToken cancel)
    {
        // all cases of a list share one paper
        var done = new HashSet<(CaseId, string)>();
        await quarantine.RunAsync(
            new Batches<CaseId>(WorkKind.Papers, id => $"{id}", batch => FreezeCaseAsync(batch[0])),
            ids,
            cancel
        );

        async Task FreezeCaseAsync(CaseId id)
        {
            if (await cases.FindAsync(ReadScope.ForSystem, id, cancel) is not { } fullCase)
                return;
            foreach (var paper in PapersOf(fullCase).Where(IsFinal))
                if (done.Add((OwningCaseOf(paper, fullCase), KeyOf(paper))))
                    await FreezeAsync(paper, fullCase, cancel);
        }
    }

    /// <summary>Freezes a paper. Returns null if the paper exists only in this reader's view of the case.</summary>
    private async Task<FrozenPaper?> FreezeAsync(CasePaper seenPaper, FoundCase visibleCase, CancellationToken cancel)
    {
        var owningCase = OwningCaseOf(seenPaper, visibleCase);
        var key = KeyOf(seenPaper);
        var provinceReader = views.ProvinceReader();
        var listedCount = await printer.CountListedAsync(seenPaper, visibleCase, provinceReader);
        var frozen = await store.FindAsync(owningCase, key, cancel);
        if (frozen?.Listed >= listedCount)
            return frozen;

        var fullCase = (await cases.FindAsync(ReadScope.ForSystem, visibleCase.State.Id, cancel))!;
        if (FindSamePaper(fullCase, seenPaper) is not { } original)
            return null;
        // a list that has gained a row keeps its letterhead and its signer
        var content = await printer.PrintAsync(original, fullCase, provinceReader, ContentOf(frozen));
        var json = JsonSerializer.Serialize(content, CaseJson.Options);
        return await store.AddAsync(
            new(
                owningCase,
                key,
                listedCount,
                await IsUnrestrictedAsync(content, original, fullCase, provinceReader),
                json
            ),
            views.Context(provinceReader, Language.Vietnamese).Now,
            cancel
        );
    }

    /// <summary>Whether the paper would print the same for somebody without access to restricted data.</summary>
    private async Task<bool> IsUnrestrictedAsync(
        PaperContent content,
        CasePaper paper,
        FoundCase fullCase,
        Viewer provinceReader
    )
    {
        if (cases.ForOutsiders(fullCase) is not { } redacted)
            return false;
        if (ReferenceEquals(redacted.State, fullCase.State))
            return true;
        if (FindSamePaper(redacted, paper) is not { } redactedPaper)
            return false;
        var extract = await printer.PrintAsync(redactedPaper, redacted, provinceReader, content);
        return extract.Html == content.Html
            && extract.Grounds.SequenceEqual(content.Grounds)
            && extract.Assumed.SequenceEqual(content.Assumed);
    }

    private PaperContent? ContentOf(FrozenPaper? frozen)
    {
        if (frozen is null)
            return null;
        var content = JsonSerializer.Deserialize<PaperContent>(frozen.Content, CaseJson.Options)!;
        return content with { Edition = content.Edition ?? editions.GetNumber(frozen.At) };
    }

    /// <summary>
    /// Finds a paper in another view of its case. A correction sheet that comes from the register exists in every view
    /// that has its original.
    /// </summary>
    private CasePaper? FindSamePaper(FoundCase found, CasePaper paper)
    {
        if (paper.Correction is { InRegister: not null, Original: var original })
            return FindSamePaper(found, original) is null ? null : paper;
        return PapersOf(found).Find(other => KeyOf(other) == KeyOf(paper));
    }

    private ImmutableList<CasePaper> PapersOf(FoundCase found) =>
        CasePapers.List(found.Entries, found.Definition, views.Context(views.ProvinceReader(), Language.Vietnamese));

    /// <summary>A list without a number is a working sheet and is not final. It grows with every case that reaches its step.</summary>
    private static bool IsFinal(CasePaper paper) => paper.Number is not null || !paper.Definition.List;

    private static CaseId OwningCaseOf(CasePaper paper, FoundCase found) =>
        paper.Definition.List && found.State is { Parent: { } campaign } state && !state.Class.IsNeedToKnow()
            ? campaign.Case
            : found.State.Id;

    private static string KeyOf(CasePaper paper) =>
        paper.Definition.List
            ? $"{paper.Definition.Code} {paper.Definition.Template} {paper.Issuer} {paper.Number} {paper.Date.ToIso()}"
            : FormattableString.Invariant($"{paper.Definition.Code} {paper.Id} {paper.Entry}");

    /// <summary>Tags and white space.</summary>
    [GeneratedRegex(@"<[^>]*>|\s")]
    private static partial Regex MarkupAndSpace();
}
