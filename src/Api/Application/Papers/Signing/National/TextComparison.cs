using System.Text;
using System.Text.RegularExpressions;
using DiffPlex.Model;
using Procedures.Api.OfficeFiles.Signatures;
using Procedures.Api.Storage.Papers.Signing;

namespace Procedures.Api.Application.Papers.Signing.National;

/// <summary>Compares the text of a signed PDF with our draft, from the title on. Digits and accents count; the layout does not.</summary>
internal sealed partial class TextComparison
{
    /// <summary>What follows our last word is not compared, so a much longer file need not be read to its end.</summary>
    private const int MaxExtraWords = 3_000;

    private const string CoveredPlaceholder = "[bị hình che]";

    private readonly DraftWord[] draft;
    private readonly string[] tableHeads;

    public TextComparison(string draftHtml)
    {
        var read = new TokenisedDraft(draftHtml);
        draft = [.. read.Words.Where(word => IsWord(word.Text))];
        tableHeads = [.. read.TableHeads.Select(Normalise).Where(head => head.Length > 0)];
    }

    /// <summary>Returns the passages that differ. Empty if the texts are equal.</summary>
    public ChangedPassage[] CompareWith(IEnumerable<PdfWord> file)
    {
        var signed = file.Where(word => IsWord(word.Text)).Take(2 * draft.Length + MaxExtraWords).ToArray();
        var blocks = BlocksOf(signed);
        if (CoveredWordIndexes(signed, blocks) is { Count: > 0 } covered)
        {
            signed = [.. signed.Select((word, index) => covered.Contains(index) ? new(CoveredPlaceholder) : word)];
            blocks = BlocksOf(signed);
        }
        var ours = draft.Select(word => word.Text).ToArray();
        var theirs = signed.Select(word => Spelling.Normalize(word.Text)).ToArray();
        var changes = blocks.Where(block => IsRealChange(block, theirs));
        return [.. changes.Select(block => WordDiff.Passage(block, ours, theirs, WordDiff.Quote.Earlier))];
    }

    private IList<DiffBlock> BlocksOf(PdfWord[] signed) =>
        WordDiff.Blocks(draft.Select(word => Normalise(word.Text)), signed.Select(word => Normalise(word.Text)));

    /// <summary>
    /// The indexes of words that equal our text, but that a reader cannot see because a picture covers them.
    /// </summary>
    private HashSet<int> CoveredWordIndexes(PdfWord[] signed, IList<DiffBlock> blocks)
    {
        var removed = blocks.SelectMany(block => Enumerable.Range(block.DeleteStartA, block.DeleteCountA));
        var added = blocks.SelectMany(block => Enumerable.Range(block.InsertStartB, block.InsertCountB));
        var keptOfDraft = Enumerable.Range(0, draft.Length).Except(removed);
        var keptOfSigned = Enumerable.Range(0, signed.Length).Except(added);
        return
        [
            .. from pair in keptOfDraft.Zip(keptOfSigned)
            where draft[pair.First].Part == PaperPart.Text && signed[pair.Second].IsCovered
            select pair.Second,
        ];
    }

    private bool IsRealChange(DiffBlock block, string[] signed)
    {
        var removed = draft.Skip(block.DeleteStartA).Take(block.DeleteCountA).ToArray();
        var ours = Normalise(string.Concat(removed.Select(word => word.Text)));
        var theirs = Normalise(string.Concat(signed.Skip(block.InsertStartB).Take(block.InsertCountB)));
        var isOnlyLayout =
            ours == theirs || tableHeads.Any(head => theirs.Replace(head, "", StringComparison.Ordinal) == ours);
        if (isOnlyLayout || block.DeleteStartA == draft.Length)
            return false;

        // words that are added at the end of the text come before the recipients, and count as a change
        var followsText = block.DeleteStartA > 0 && draft[block.DeleteStartA - 1].Part != PaperPart.Frame;
        return removed.Any(word => word.Part != PaperPart.Frame) || (followsText && theirs.Length > 0);
    }

    /// <summary>The short line under a paper's subject is typed as dashes, and is not a word.</summary>
    private static bool IsWord(string text) => Normalise(text).Length > 0 && !DashedLine().IsMatch(text);

    /// <summary>
    /// Gives texts that read the same one spelling. Styles print some lines in capitals, and "uỷ" is "ủy".
    /// </summary>
    private static string Normalise(string text)
    {
        var letters = InvisibleCharacters()
            .Replace(Spelling.Normalize(text), "")
            .ToUpperInvariant()
            .Normalize(NormalizationForm.FormD);
        return EarlyTone().Replace(letters, "${first}${second}${tone}").Normalize(NormalizationForm.FormC);
    }

    [GeneratedRegex("^-{3,}$")]
    private static partial Regex DashedLine();

    [GeneratedRegex(@"[\s\p{Cf}]")]
    private static partial Regex InvisibleCharacters();

    [GeneratedRegex(
        @"(?<first>O)(?<tone>[\u0300\u0301\u0303\u0309\u0323])(?<second>[AE])|(?<first>U)(?<tone>[\u0300\u0301\u0303\u0309\u0323])(?<second>Y)"
    )]
    private static partial Regex EarlyTone();
}
