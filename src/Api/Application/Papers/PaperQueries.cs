using System.Text.Json.Serialization;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Pdf;
using Procedures.Api.OfficeFiles.Word;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Definitions;
using Procedures.Papers;

namespace Procedures.Api.Application.Papers;

/// <summary>A paper as it is printed to be signed.</summary>
/// <param name="Html">the paper itself, always in Vietnamese</param>
/// <param name="Grounds">the rule values it cites, in the viewer's language; <c>Rule</c> leads to the rule's page</param>
/// <param name="Assumed">values that the paper is based on and that have no known legal text</param>
public sealed record PrintedPaperView(
    PaperView Paper,
    string CaseNumber,
    string CaseId,
    string Html,
    IReadOnlyList<GroundView> Grounds,
    IReadOnlyList<AssumedView> Assumed
)
{
    /// <summary>The name of the saved file. A browser takes it from the page's title. For a restricted paper it is only the number.</summary>
    public string FileName { get; init; } = "";

    /// <summary>The image of the QR code that leads to the paper's step.</summary>
    public byte[]? Code => DeferredCode?.Value;

    /// <summary>
    /// The QR code is drawn on demand, because most papers of a sheet's preview are printed only to find their blanks,
    /// and nobody sees them.
    /// </summary>
    public Lazy<byte[]?>? DeferredCode { get; init; }

    /// <summary>Photos and scans of it, as it was signed.</summary>
    public ImmutableArray<ScanView> Scans { get; init; } = [];
    public bool MayScan { get; init; }

    /// <summary>The later papers that correct this one. Those of a shared list may belong to another case.</summary>
    public IReadOnlyList<PrintedPaperView> Corrections { get; init; } = [];
    public bool MayCorrect { get; init; }

    /// <summary>The rows of a sheet that a correction in the register has caused; empty for any other paper.</summary>
    internal IReadOnlyList<FormChange> CorrectedInRegister { get; init; } = [];

    public IReadOnlyList<PaperNotice> Notices { get; init; } = [];

    /// <summary>
    /// The paper has a number and states a value that was corrected since, but its issuer has not corrected the paper
    /// yet.
    /// </summary>
    [JsonIgnore]
    public bool AwaitsCorrection { get; init; }

    /// <summary>The valid paper that has taken the place of a void one.</summary>
    [JsonIgnore]
    public PaperView? Successor { get; init; }

    /// <summary>The notice of a list that stays in force except for some rows; null for any other paper.</summary>
    [JsonIgnore]
    public PaperNotice? PartlyVoid { get; init; }

    /// <summary>The characters that a PDF cannot print. Only a preview lists them, because an issued paper cannot change.</summary>
    public IReadOnlyList<MissingCharacter> MissingSigns => DeferredMissingSigns?.Value ?? [];

    internal Lazy<IReadOnlyList<MissingCharacter>>? DeferredMissingSigns { get; init; }

    /// <summary>The sheet as it is printed: the notices, and then the frozen text.</summary>
    public string Sheet => string.Concat(Notices.Select(notice => notice.Html)) + PastedSigns.Replace(Html);

    /// <summary>The sheet with its code, for a Word or PDF file.</summary>
    public WordPaper ForFile() =>
        new(Sheet, Code) { Footer = string.Join(" – ", Notices.Select(notice => notice.Title.Vi)) };

    /// <summary>Returns what is handed out: the paper, and then its corrections.</summary>
    public IEnumerable<PrintedPaperView> WithCorrections() =>
        [this, .. Corrections.SelectMany(correction => correction.WithCorrections())];
}

/// <param name="Rule">leads to the rule's page; null for the competence table</param>
public sealed record AssumedView(string Words, string? Rule);

/// <param name="Cited">false: no legal text is known for the value, so the paper cannot cite it</param>
public sealed record GroundView(string Words, string? Rule, bool Cited);

/// <summary>
/// Prints papers from the case as the viewer may see it, so hidden data cannot be printed. A paper shows what was known when it was made,
/// whatever happened later.
/// </summary>
[Singleton]
public sealed class PaperQueries(
    CaseStore cases,
    ViewContexts views,
    PaperPrinter printer,
    FrozenPapers frozen,
    PaperCorrections corrections,
    RegisterSheets registerSheets,
    PaperUpdateQueries updateQueries,
    PaperQrCodes codes
)
{
    /// <summary>
    /// Returns the merge fields of a case's last matching paper, for trying a template. Null if there is none that the viewer may see.
    /// </summary>
    public async Task<(PrintedPaper Paper, Dictionary<string, object?> Words, string Case)?> MergeFieldsAsync(
        Viewer viewer,
        CaseId id,
        Func<PrintedPaper, bool> wanted
    )
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return null;
        var context = views.Context(viewer, Language.Vietnamese);
        if (
            CasePapers
                .List(found.Entries, found.Definition, context)
                .LastOrDefault(paper => paper.Correction is null && wanted(paper.Definition))
            is not { } last
        )
            return null;
        return (last.Definition, await printer.MergeFieldsAsync(last, found, viewer), found.State.Number);
    }

    public async Task<PrintedPaperView?> FindAsync(Viewer viewer, CaseId id, string paper, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return null;
        var definition = found.Definition;
        var context = views.Context(viewer, language);
        var papers = CasePapers.List(found.Entries, definition, context);
        if ((papers.Find(known => known.Id == paper) ?? RegisterSheets.OriginalOf(paper, papers)) is not { } wanted)
            return null;
        var read = await ReadAsync(new(wanted, found, papers), viewer, context);
        if (read.WithCorrections().FirstOrDefault(part => part.Paper.Id == paper) is not { } printed)
            return null;
        var rights = CorrectionAccess.RightsOf(context.Viewer.Person, found, context);
        return printed with
        {
            MayCorrect = found.State.Papers.Any(issued => wanted.Is(issued) && rights.MayCorrect(issued)),
            Scans = ScannedPapers.From(found.Entries).On(new(wanted.Definition.Code, paper)),
            MayScan = CaseActionViews.Build(found.State, definition, context).Scan,
        };
    }

    /// <summary>Returns every paper of a case that the viewer may see, in the order in which they were made.</summary>
    public async Task<IReadOnlyList<PrintedPaperView>> AllAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return [];
        var context = views.Context(viewer, language);
        var papers = new List<PrintedPaperView>();
        var all = CasePapers.List(found.Entries, found.Definition, context);
        foreach (var paper in all.Where(paper => !ListedCases.IsRepeated(paper, all)))
            papers.Add(await ReadAsync(new(paper, found, all), viewer, context));
        return papers;
    }

    /// <summary>
    /// Adds to a case's papers the sheets that corrections in the register have caused. That reads the register, so
    /// only pages that list the papers ask for it.
    /// </summary>
    public async Task<CaseView> WithRegisterSheetsAsync(CaseView view, Viewer viewer, Language language)
    {
        if (
            view.Papers.All(paper => paper.Number is not null || paper.IsList)
            || await cases.FindAsync(viewer.ForReads(), new CaseId(Guid.Parse(view.Id))) is not { } found
        )
            return view;
        var context = views.Context(viewer, language);
        var all = CasePapers.List(found.Entries, found.Definition, context);
        var originals = await registerSheets.CandidatesAsync(all, found, context);
        var sheets = new List<PaperView>();
        foreach (var original in originals)
            sheets.AddRange(
                from sheet in (await ReadAsync(new(original, found, all), viewer, context)).Corrections
                where sheet.CorrectedInRegister.Count > 0
                let scans = ScannedPapers.From(found.Entries).On(new(sheet.Paper.Code, sheet.Paper.Id))
                select scans.IsEmpty ? sheet.Paper : sheet.Paper with { Scans = scans }
            );
        return view with { Papers = [.. view.Papers, .. sheets] };
    }

    private async Task<PrintedPaperView> ReadAsync(PaperInCase wanted, Viewer viewer, ViewContext context)
    {
        var (paper, found, _) = wanted;
        var sheets = new List<PrintedPaperView>();
        foreach (var correction in await corrections.ListAsync(wanted, viewer, context))
            sheets.Add(await ReadAsync(correction, viewer, context));
        var content = await frozen.ReadAsync(paper, found, viewer);
        foreach (
            var sheet in await registerSheets.ListAsync(wanted, content, sheets.Select(other => other.Html), context)
        )
            sheets.Add(await ReadAsync(wanted with { Paper = sheet }, viewer, context));
        sheets = [.. sheets.OrderBy(sheet => sheet.Paper.Date)];
        var updates = await updateQueries.GetAsync(wanted, content, sheets, context);
        return ViewOf(paper, content, found, context) with
        {
            Corrections = sheets,
            CorrectedInRegister = paper.Correction?.InRegister ?? [],
            AwaitsCorrection =
                paper is { Number: not null, LapsedOn: null, Correction: null } && updates.Outdated.Count > 0,
            Successor = SuccessorOf(wanted) is { } successor ? CaseViews.Paper(successor, context) : null,
            Notices = [.. PaperNotice.ListFor(paper, content, updates)],
            PartlyVoid = updates.VoidRows.Count > 0 ? PaperNotice.PartlyVoid(updates.VoidRows) : null,
        };
    }

    /// <summary>
    /// Finds the valid paper that replaces a void one. If a step issues one paper for each row, only a paper with the
    /// same number is known to be the successor.
    /// </summary>
    private static CasePaper? SuccessorOf(PaperInCase wanted) =>
        wanted.Paper is { LapsedOn: not null, Correction: null } paper
            ? wanted.All.FirstOrDefault(later =>
                later is { LapsedOn: null, Correction: null }
                && later.Entry > paper.Entry
                && (later.Step, later.Definition.Code) == (paper.Step, paper.Definition.Code)
                && (paper.Row is null || later.Number == paper.Number)
            )
            : null;

    internal PrintedPaperView ViewOf(CasePaper paper, PaperContent content, FoundCase found, ViewContext context)
    {
        var state = found.State;
        var grounds = content.Grounds.Select(ground => new GroundView(
            context.Say(ground.Words),
            ground.Rule,
            ground.Cited
        ));
        var assumed = content.Assumed.Select(value => new AssumedView(context.Say(value.Words), value.Rule));
        var classAtPaper = PaperPrinter.StateAfterEntry(found.Entries, paper.Entry).Class;
        var isRestricted = Projection.ClassOf(paper.Step, classAtPaper, found.Definition).IsNeedToKnow();
        return new(
            CaseViews.Paper(paper, context),
            state.Number,
            state.Id.ToString(),
            content.Html,
            [.. grounds.DistinctBy(ground => ground.Words)],
            [.. assumed.Distinct()]
        )
        {
            DeferredCode = new(() => codes.Render(state.Id, paper.Id, content.Html)),
            FileName = isRestricted
                ? paper.Number ?? state.Number
                : $"{paper.Number} {paper.Definition.Name.In(context.Language)}".Trim(),
        };
    }
}
