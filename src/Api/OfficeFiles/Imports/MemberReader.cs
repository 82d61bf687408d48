using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Turns the rows of a members' list into lines: finds the headings, sums and signatures between the people.</summary>
internal sealed class MemberReader(
    TableFile file,
    ReadContext context,
    OrganisationNames names,
    DateOnly asOf,
    bool marksFullMembers,
    Findings findings
)
{
    private readonly Dictionary<ulong, LinePlace> seen = [];
    private readonly bool skipsHidden = context.Answers.GetValueOrDefault(Questions.HiddenRows) == Questions.Skip;

    public IEnumerable<MemberLine> Read(SheetPlan plan)
    {
        var headings = new HeadingTracker(names, plan.Scope);
        var rowReader = new PersonRowReader(plan, context, names, headings, asOf, marksFullMembers, findings);
        var merged = new MergedCells(plan.Merges);
        foreach (var row in file.Rows(plan.Sheet))
        {
            if (row.Number <= plan.Header.LastRow)
                continue;
            if (
                row.Number > plan.LastRow
                || RowWords.IsNumbering(row)
                || (
                    OnlyTextOf(plan, row) is { } text
                    && (RowWords.IsSum(text) || headings.TryStart(RowWords.Heading(text)))
                )
            )
            {
                findings.Skipped++;
                continue;
            }
            merged.Fill(row);
            if (row.Hidden)
                findings.Hidden.Add();
            if (row.Hidden && skipsHidden)
                continue;
            findings.Lines++;
            yield return SkipIfDuplicate(rowReader.Read(row));
        }
    }

    /// <summary>Returns the only text of a row that otherwise has just its number or a count. A sum row may have a second text.</summary>
    private static string? OnlyTextOf(SheetPlan plan, TableFileRow row)
    {
        var texts = 0;
        for (var column = 0; column < row.Width; column++)
            if (
                row[column].Kind is CellKind.Day or CellKind.Error
                || (row[column].Kind == CellKind.Text && row[column].Text.Any(char.IsLetter) && ++texts > 2)
            )
                return null;
        string? firstText = null;
        texts = 0;
        for (var column = 0; column < row.Width; column++)
            if (
                row[column].Kind == CellKind.Text
                && plan.Text(row[column]) is var text
                && !RowWords.IsNumberOrCount(text)
            )
                (firstText, texts) = (firstText ?? text, texts + 1);
        return texts == 1 || (firstText is not null && RowWords.IsSum(firstText)) ? firstText : null;
    }

    private MemberLine SkipIfDuplicate(MemberLine line)
    {
        if (line.Skipped is not null || line.BirthDate is null || line.Name.Length == 0)
            return line;
        if (!seen.TryGetValue(MemberLineHash.Compute(line), out var before))
        {
            seen[MemberLineHash.Compute(line)] = line.At;
            return line;
        }
        findings.Duplicates.Add(
            before.Sheet == line.At.Sheet
                ? $"Dòng {line.At.Row} giống hệt dòng {before.Row}"
                : $"Dòng {line.At} giống hệt dòng {before}"
        );
        return line with { Skipped = "row-twice" };
    }
}

/// <summary>Gives the value of a merged cell to all its rows.</summary>
internal sealed class MergedCells(ILookup<int, MergedRange> merges)
{
    private readonly Dictionary<int, (int LastRow, Cell Cell)> open = [];

    public void Fill(TableFileRow row)
    {
        if (merges.Count == 0)
            return;
        foreach (var (column, (last, cell)) in open)
            if (row.Number <= last && row[column].IsEmpty)
                row.Set(column, cell);
        foreach (var merge in merges[row.Number])
            open[merge.Column] = (merge.LastRow, row[merge.Column]);
    }
}

/// <summary>Hashes the content of a line with FNV-1a, to detect duplicate rows without keeping the rows.</summary>
internal static class MemberLineHash
{
    public static ulong Compute(MemberLine line)
    {
        var hash = 14695981039346656037UL;
        Add(ref hash, line.Name);
        Add(
            ref hash,
            $"{line.BirthDate}|{line.JoinDate}|{line.OfficialDate}|{line.DecisionDate:yyyyMMdd}|{line.Sex}|{line.State}"
        );
        foreach (
            var text in (ReadOnlySpan<string?>)
                [
                    line.CellWords,
                    line.PersonalId,
                    line.CardNumber,
                    line.MemberNumber,
                    line.Email,
                    line.PostWords,
                    line.Ethnicity,
                ]
        )
            Add(ref hash, text);
        foreach (var text in line.Details.Values)
            Add(ref hash, text);
        foreach (var cell in line.Cells)
            hash = (hash ^ (uint)cell.Value) * 1099511628211UL;
        return hash;
    }

    private static void Add(ref ulong hash, string? text)
    {
        foreach (var letter in text ?? "")
            hash = (hash ^ letter) * 1099511628211UL;
        hash = (hash ^ 0xFFFF) * 1099511628211UL;
    }
}
