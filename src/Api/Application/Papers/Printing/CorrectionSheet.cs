using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// Prints a correction (đính chính): the old text, the right text and the reason. It uses the office's own letterhead
/// and signature.
/// </summary>
internal static class CorrectionSheet
{
    private const string Name = "correction-sheet";
    private const string Head = "{{> _head}}";
    private const string RestrictedHead = "{{> _restricted}}";
    private const string Template = """
        {{> _head}}
        <h1>Đính chính</h1>
        <p class="about">{{corrects}}</p>
        <p>{{paper.issuerName}} đính chính {{corrects}} như sau:</p>
        <table>
          <thead><tr><th>Mục</th><th>Đã ghi</th><th>Sửa thành</th></tr></thead>
          <tbody>{{#each changes}}<tr><td>{{label}}</td><td class="words">{{was}}</td><td class="words">{{now}}</td></tr>{{/each}}</tbody>
        </table>
        {{#if recount}}<p>Kết luận và tỷ lệ được tính lại theo kết quả: {{recount}} đồng chí tán thành.</p>{{/if}}<p>Lý do: <span class="words">{{reason}}</span></p>
        <p>Các nội dung khác giữ nguyên.</p>
        <div class="ends">
          <ul class="to"><li>Nơi nhận:</li><li>- Như văn bản được đính chính;</li><li>- Lưu.</li></ul>
          {{> _sign}}
        </div>
        """;

    /// <param name="mergeFields">the merge fields that every paper of the case has</param>
    /// <param name="revision">the first revision had no mark on the correction of a restricted paper</param>
    public static string Print(
        CasePaper paper,
        Dictionary<string, object?> mergeFields,
        TemplateSet templates,
        Definition definition,
        ViewContext context,
        MergeFieldRevision revision
    )
    {
        var (original, reason, _, _) = paper.Correction!;
        var changes = (
            paper.Correction.InRegister ?? ChangesOf(paper.Correction, definition, context, revision)
        ).ToList();
        if (paper.Correction.Joined is { Step: var results })
            changes.AddRange(FormChanges.CompareItems(results, context));
        var dateNote = "";
        if (revision >= MergeFieldRevision.Namesakes && paper.Correction is { DateBefore: { } was, DateAfter: { } now })
        {
            if (was != now)
                changes.Insert(0, new("Ngày ghi ở đầu văn bản", was.Print(), now.Print()));
            if (was != original.Date)
                dateNote = $" (đã đính chính là ngày {was.Print()})";
        }

        mergeFields["corrects"] = NameOf(original, definition, revision) + dateNote;
        mergeFields["changes"] = changes
            .Select(change => new
            {
                label = change.Label,
                was = change.Was,
                now = change.Now,
            })
            .ToList();
        mergeFields["reason"] = reason;
        mergeFields["recount"] = revision >= MergeFieldRevision.Namesakes ? RecountOf(paper.Correction.Step) : null;
        var isRestricted =
            (revision > MergeFieldRevision.First || paper.Correction.InRegister is not null)
            && templates.Contains(original.Definition.Template, RestrictedHead);
        var text = isRestricted ? Template.Replace(Head, RestrictedHead, StringComparison.Ordinal) : Template;
        return templates.With(Name, text).Print(Name, mergeFields);
    }

    /// <summary>
    /// The conclusion of the minutes follows from the votes in favour. If those were corrected, returns the new count.
    /// </summary>
    private static string? RecountOf(StepCorrected? step) =>
        step is { Vote: { } vote } && FormFields.FindDifferingIds(step.Before, step.Data).Contains(VoteSheetFields.For)
            ? $"{vote.For}/{vote.Base}"
            : null;

    /// <summary>A paper that several steps make, such as the minutes of each election, is named with its step.</summary>
    private static string NameOf(CasePaper original, Definition definition, MergeFieldRevision revision)
    {
        var written = original.Number;
        if (written is not null && revision >= MergeFieldRevision.OneIdentity)
            written = PaperNumbers.FormatInFull(written, original.Definition.Series);
        var number = written is null ? "" : $" số {written}";
        var name = $"{original.Definition.Name.Vi}{number} ngày {original.Date.Print()}";
        var namesStep = revision > MergeFieldRevision.First && original.Definition.Of.Length > 1;
        return namesStep && definition.Nodes.GetValueOrDefault(original.Step) is { } step
            ? $"{name} ({step.Label.Vi})"
            : name;
    }

    /// <summary>Everybody who reads the corrected paper also reads this one, so private fields are left out.</summary>
    private static IReadOnlyList<FormChange> ChangesOf(
        CorrectedPaper correction,
        Definition definition,
        ViewContext context,
        MergeFieldRevision revision
    ) =>
        (correction.Amendment, revision) switch
        {
            (null, MergeFieldRevision.First) => FormChanges.CompareWholeRows(correction.Step!, definition, context),
            (null, _) => FormChanges.Describe(correction.Step!, definition, seesPrivate: false, context),
            ({ } amendment, MergeFieldRevision.First) =>
            [
                new(CorrectedWords.Unlabelled, amendment.Wrong, amendment.Right),
            ],
            ({ } amendment, _) => new CorrectedWords(amendment.Wrong, amendment.Right).Rows(),
        };
}
