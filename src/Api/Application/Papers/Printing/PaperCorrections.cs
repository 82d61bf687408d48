using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Register;
using Procedures.Campaigns;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>A paper with its case and all papers of that case, as one reader may see them.</summary>
public sealed record PaperInCase(CasePaper Paper, FoundCase Case, IReadOnlyList<CasePaper> All);

/// <summary>A value that a paper states, and that was corrected after the paper was made.</summary>
/// <param name="Change">null if the value is private, or the paper words it differently</param>
internal sealed record LaterCorrection(DateOnly On, FormChange? Change);

/// <summary>Finds the papers that correct a paper, as far as a reader may see them.</summary>
[Singleton]
public sealed class PaperCorrections(
    CaseStore cases,
    SubCaseStore subCases,
    LaterPaperStore laterPapers,
    MemberStore members,
    PaperPrinter printer
)
{
    /// <summary>Oldest first.</summary>
    public async Task<List<PaperInCase>> ListAsync(PaperInCase corrected, Viewer reader, ViewContext context)
    {
        var (paper, found, all) = corrected;
        var corrections = new List<PaperInCase>();
        foreach (var later in all)
            if (later.Correction is not null && await ConcernsAsync(later, paper, found, reader))
                corrections.Add(new(later, found, all));
        foreach (var other in await OtherCasesOfListAsync(paper, found, reader, context))
        {
            var papersThere = CasePapers.List(other.Entries, other.Definition, context);
            corrections.AddRange(
                from later in papersThere
                where later.Correction is { Original: var original } && IsSameList(original, paper)
                select new PaperInCase(later, other, papersThere)
            );
        }
        return [.. corrections.OrderBy(correction => correction.Paper.Date)];
    }

    /// <summary>
    /// Returns the corrections that affect this paper but have no correction sheet for it. Either the
    /// corrected step prints nothing, or this paper is numbered and its issuer has not corrected it yet.
    /// </summary>
    internal async Task<List<LaterCorrection>> WithoutSheetAsync(PaperInCase corrected, ViewContext context)
    {
        var (paper, found, all) = corrected;
        var withSheet = all.Where(sheet => paper.Number is null)
            .SelectMany(StepsOn, (_, corrected) => corrected.Entry)
            .ToHashSet();
        var amendments = all.Where(other =>
            other.Correction is { Amendment: not null } amends && amends.Original.Id == paper.Id
        );
        var amendedIn = amendments.Select(amendment => amendment.Entry).DefaultIfEmpty().Max();
        var corrections = new List<LaterCorrection>();
        foreach (var (entry, step) in ItemCorrections.WithoutSheet(found.Entries, withSheet.Contains))
        {
            if (
                entry.Number <= amendedIn
                || await DifferenceAsync(step, entry.Number, paper, found, context.Viewer) is not { } difference
            )
                continue;
            var names = await members.NamesAsync(FormChanges.UnnamedMembers(step, found.Definition, context));
            var changes = FormChanges.Describe(
                step,
                found.Definition,
                seesPrivate: false,
                context with
                {
                    Members = names,
                }
            );
            var stated = changes.Where(difference.States).DefaultIfEmpty();
            corrections.AddRange(stated.Select(change => new LaterCorrection(entry.At.Day, change)));
        }
        return corrections;
    }

    /// <summary>
    /// A corrected step gets one correction sheet, which names its first paper. The sheet also concerns any other paper that states what
    /// was wrong. It never concerns a numbered paper.
    /// </summary>
    private async Task<bool> ConcernsAsync(CasePaper sheet, CasePaper paper, FoundCase found, Viewer reader)
    {
        var correction = sheet.Correction!;
        if (correction.Original.Id == paper.Id)
            return true;
        foreach (var (entry, step) in paper.Number is null ? StepsOn(sheet) : [])
            if (await DifferenceAsync(step, entry, paper, found, reader) is not null)
                return true;
        return false;
    }

    /// <summary>Returns the corrections of steps that a sheet states, with their entries.</summary>
    private static IEnumerable<(int Entry, StepCorrected Step)> StepsOn(CasePaper sheet)
    {
        if (sheet.Correction?.Step is { } step)
            yield return (sheet.Entry, step);
        if (sheet.Correction?.Joined is { } joined)
            yield return joined;
    }

    /// <summary>
    /// Returns the lines that would differ if the step had been right from the start; null if none would.
    /// </summary>
    /// <param name="correctedIn">the entry of the correction</param>
    private async Task<CorrectedWords?> DifferenceAsync(
        StepCorrected step,
        int correctedIn,
        CasePaper paper,
        FoundCase found,
        Viewer reader
    )
    {
        if (paper is not { Correction: null, Definition.List: false })
            return null;
        if (paper.Entry < step.Entry || paper.Entry >= correctedIn)
            return null;

        var effects = found
            .Entries.First(entry => entry.Number == correctedIn)
            .Events.OfType<RegisterChanged>()
            .SelectMany(change => change.Effects);
        var stateBefore = PaperPrinter.StateAfterEntry(found.Entries, correctedIn - 1);
        return stateBefore.Visits.ContainsKey(step.Step)
            ? await new CorrectedPrint(printer, found, reader).DifferenceAsync(paper, step, stateBefore, effects)
            : null;
    }

    /// <summary>The cases of a list share one paper, but its correction is issued in only one of them.</summary>
    private async Task<List<FoundCase>> OtherCasesOfListAsync(
        CasePaper paper,
        FoundCase found,
        Viewer reader,
        ViewContext context
    )
    {
        if (paper is not { Definition.List: true, Number: { } number })
            return [];
        var issuingCases = await laterPapers.CasesAsync(paper.Issuer, paper.Definition.Code, number, paper.Date);
        if (
            issuingCases.Count == 0
            || context.Organisations.PathPrefixAt(paper.Issuer, paper.Date) is not { Length: > 0 } path
        )
            return [];

        if (found.State.CampaignAt(paper.Issuer, context.Organisations, paper.Date) is { Case: var campaign })
            issuingCases = [.. issuingCases.Intersect(await subCases.CasesWithinAsync(campaign, path))];
        var others = new List<FoundCase>();
        foreach (var id in issuingCases)
            if (id != found.State.Id && await cases.FindAsync(reader.ForReads(), id) is { } other)
                others.Add(other);
        return others;
    }

    internal static bool IsSameList(CasePaper first, CasePaper second) =>
        first.Definition.Code == second.Definition.Code
        && first.Issuer == second.Issuer
        && first.Number == second.Number
        && first.Date == second.Date;
}
