namespace Procedures.Api.Application.Rules.Regulations.Texts;

/// <summary>The clauses of a regulation with their quantities, and a BM25 index of their paragraphs. Immutable.</summary>
public sealed class RegulationText
{
    private const double Saturation = 1.2;
    private const double LengthEffect = 0.5;

    /// <summary>A paragraph also counts the first words of the clauses above it, with this weight.</summary>
    private const double HeadingWeight = 0.5;
    private const int TermsOfHeading = 50;

    private readonly List<(int Clause, int Length)> paragraphs = [];
    private readonly Dictionary<string, List<(int Paragraph, double Count)>> postings = [];
    private readonly double averageLength;

    public RegulationText(ImmutableArray<Clause> clauses)
    {
        Clauses = clauses;
        Quantities = [.. clauses.Select(clause => QuantityReader.Read(clause.Text))];
        var headings = new List<string[]>();
        foreach (var (index, clause) in clauses.Index())
        {
            string[][] texts = [.. clause.Text.Split('\n').Select(paragraph => Terms.Split(paragraph).ToArray())];
            headings.Add([.. texts[0].Take(TermsOfHeading)]);
            string[] above = [.. Above(index).SelectMany(parent => headings[parent])];
            foreach (var (position, terms) in texts.Index())
                Add(index, terms, position == 0 ? above : [.. above, .. headings[index]]);
        }
        averageLength = Math.Max(1, paragraphs.Average(paragraph => paragraph.Length));
    }

    public ImmutableArray<Clause> Clauses { get; }

    /// <summary>By the index of the clause.</summary>
    public ImmutableArray<ImmutableArray<StatedQuantity>> Quantities { get; }

    /// <summary>The indexes of the clauses above one, the nearest first.</summary>
    public IEnumerable<int> Above(int clause)
    {
        for (var parent = Clauses[clause].Parent; parent is { } index; parent = Clauses[index].Parent)
            yield return index;
    }

    /// <summary>The indexes of the clauses that a citation names.</summary>
    public int[] FindCited(string? citation)
    {
        int[] labelled = [.. Where(clause => clause.Label.Equals(citation, StringComparison.OrdinalIgnoreCase))];
        var paths = CitedPaths.Parse(citation);
        return labelled.Length > 0 ? labelled : [.. Where(clause => paths.Contains(clause.Path))];
    }

    public IEnumerable<int> Where(Func<Clause, bool> isWanted) =>
        Enumerable.Range(0, Clauses.Length).Where(index => isWanted(Clauses[index]));

    /// <summary>How rare a term is in this text.</summary>
    internal double WeightOf(string term)
    {
        var found = postings.GetValueOrDefault(term)?.Count ?? 0;
        return Math.Log(1 + (paragraphs.Count - found + 0.5) / (found + 0.5));
    }

    /// <summary>Scores each clause that shares a term with the query, by its best paragraph.</summary>
    internal Dictionary<int, ClauseScore> Score(IReadOnlySet<string> query)
    {
        var scores = new double[paragraphs.Count];
        var covered = new double[paragraphs.Count];
        var totalSyllableWeight = query.Where(term => !Terms.IsPair(term)).Sum(WeightOf);
        foreach (var term in query)
        {
            var weight = WeightOf(term);
            foreach (var (paragraph, count) in postings.GetValueOrDefault(term) ?? [])
            {
                var length = 1 - LengthEffect + LengthEffect * paragraphs[paragraph].Length / averageLength;
                scores[paragraph] += weight * count * (Saturation + 1) / (count + Saturation * length);
                covered[paragraph] += Terms.IsPair(term) ? 0 : weight / totalSyllableWeight;
            }
        }
        var best = new Dictionary<int, ClauseScore>();
        foreach (var (index, paragraph) in paragraphs.Index())
            if (scores[index] > best.GetValueOrDefault(paragraph.Clause).Score)
                best[paragraph.Clause] = new(scores[index], covered[index]);
        return best;
    }

    private void Add(int clause, string[] terms, string[] headings)
    {
        var counts = new Dictionary<string, double>();
        foreach (var term in headings)
            counts[term] = HeadingWeight;
        foreach (var term in terms)
            counts[term] = counts.GetValueOrDefault(term) + 1;
        foreach (var (term, count) in counts)
        {
            if (!postings.TryGetValue(term, out var list))
                postings[term] = list = [];
            list.Add((paragraphs.Count, count));
        }
        paragraphs.Add((clause, terms.Length));
    }
}

/// <param name="Coverage">the share of the query's syllables that the clause has, with rare ones counting more</param>
internal readonly record struct ClauseScore(double Score, double Coverage);
