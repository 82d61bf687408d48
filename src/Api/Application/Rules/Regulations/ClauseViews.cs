using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Application.Rules.Regulations.Texts;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>Shows clauses of a regulation.</summary>
internal static class ClauseViews
{
    /// <summary>Builds the views of the main clauses, with their headings and neighbours.</summary>
    /// <param name="neighbours">how many clauses to show before and after each</param>
    public static ClauseView[] Build(RegulationText text, int[] main, int neighbours)
    {
        var around = main.SelectMany(index => Enumerable.Range(index - neighbours, 2 * neighbours + 1));
        var shown = around
            .Concat(main.SelectMany(text.Above))
            .Where(index => index >= 0 && index < text.Clauses.Length);
        return [.. shown.Distinct().Order().Select(index => Build(text, index, main.Contains(index)))];
    }

    public static ClauseView Build(RegulationText text, int index, bool isMain)
    {
        var clause = text.Clauses[index];
        var parts = new List<TextPartView>();
        var end = 0;
        foreach (var (position, stated) in text.Quantities[index].Index())
        {
            parts.Add(new(clause.Text[end..stated.Start]));
            parts.Add(new(clause.Text[stated.Start..stated.End], position));
            end = stated.End;
        }
        parts.Add(new(clause.Text[end..]));
        return new(index, clause.Label, clause.Marker, clause.Page, isMain, parts);
    }

    /// <summary>A clause with what was removed from and added to its earlier edition, word by word.</summary>
    public static ChangedWordsView[] Changes(Clause earlier, Clause later)
    {
        var (before, after) = (earlier.Text.Split(' ', '\n'), later.Text.Split(' ', '\n'));
        var parts = new List<ChangedWordsView>();
        var next = 0;
        foreach (var block in WordDiff.Blocks(before, after))
        {
            Add(after.Take(next..block.InsertStartB), LineChange.None);
            Add(before.Skip(block.DeleteStartA).Take(block.DeleteCountA), LineChange.Gone);
            Add(after.Skip(block.InsertStartB).Take(block.InsertCountB), LineChange.New);
            next = block.InsertStartB + block.InsertCountB;
        }
        Add(after.Skip(next), LineChange.None);
        return [.. parts.Where(part => part.Text.Length > 0)];

        void Add(IEnumerable<string> words, LineChange change) => parts.Add(new(string.Join(' ', words), change));
    }
}
