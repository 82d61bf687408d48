using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// Gives an unnumbered paper a correction sheet for each correction in the register that changes what it says of a
/// person. The sheets follow from the register's history, so the case gets no entry. They are frozen like any paper.
/// </summary>
/// <remarks>Only a correction gives a sheet. A later change of name gives none.</remarks>
[Singleton]
public sealed class RegisterSheets(CorrectedPeople people, FrozenPapers frozen)
{
    /// <summary>
    /// Whether this paper gets correction sheets. An extract does not, because it could show only a part of a sheet. A
    /// ballot does not, because nobody signs it. Both get a notice instead.
    /// </summary>
    internal static bool AreMadeFor(CasePaper paper, PaperContent content) =>
        paper.TakesRegisterSheet && !content.IsExtract && PaperContent.HasSignature(content.Html);

    /// <summary>Returns the paper that a sheet with this id would correct; null if there is none.</summary>
    internal static CasePaper? OriginalOf(string id, IEnumerable<CasePaper> papers) =>
        papers.FirstOrDefault(paper => id.StartsWith(IdPrefixOf(paper), StringComparison.Ordinal));

    /// <summary>Returns the papers that may have a sheet, without printing them.</summary>
    internal Task<CasePaper[]> CandidatesAsync(IEnumerable<CasePaper> papers, FoundCase found, ViewContext context) =>
        people.MayBeAffectedAsync([.. papers.Where(paper => paper.TakesRegisterSheet)], found, context);

    /// <summary>Oldest first.</summary>
    /// <param name="otherSheets">the texts of the sheets that corrections of the case have given the paper</param>
    internal async Task<List<CasePaper>> ListAsync(
        PaperInCase wanted,
        PaperContent content,
        IEnumerable<string> otherSheets,
        ViewContext context
    )
    {
        if (!AreMadeFor(wanted.Paper, content))
            return [];
        var changes = await people.ListChangesAsync(wanted, content.Html, context);
        var otherSheetTexts = otherSheets.Select(CorrectedPeople.TextOf);
        var corrections = changes
            .Where(row => !otherSheetTexts.Any(text => CorrectedWords.HasBothValues(text, row.Change)))
            .GroupBy(row => row.At, row => row.Change);
        var sheets = new List<CasePaper>();
        foreach (var sheet in corrections.Select(rows => SheetOf(wanted, rows.Key, [.. rows])))
            // a void paper gets no new sheet, but keeps one that may have been signed
            if (sheet.LapsedOn is null || await frozen.IsStoredAsync(sheet, wanted.Case))
                sheets.Add(sheet);
        return sheets;
    }

    /// <summary>The typed reason stays on the member's page, which not every reader of a paper may open.</summary>
    private static CasePaper SheetOf(PaperInCase wanted, Instant at, FormChange[] changes)
    {
        var original = wanted.Paper;
        var earlier = wanted.All.LastOrDefault(other =>
            other.Correction?.Original.Id == original.Id && other.MadeAt <= at
        );
        var date = earlier?.Correction?.DateAfter ?? original.Date;
        var reason = $"Thông tin trên đã được sửa trong sổ đảng viên ngày {at.Day.Print()}";
        return original with
        {
            Id = FormattableString.Invariant($"{IdPrefixOf(original)}{at.Milliseconds}"),
            Definition = original.DefinitionOfCorrection(),
            Date = at.Day,
            MadeAt = at,
            Row = null,
            CongressSerial = null,
            Correction = new(original, reason, Step: null, Amendment: null)
            {
                InRegister = changes,
                DateBefore = date,
                DateAfter = date,
            },
        };
    }

    private static string IdPrefixOf(CasePaper original) => $"{original.Id}_";
}
