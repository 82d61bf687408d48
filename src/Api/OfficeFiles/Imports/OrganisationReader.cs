using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>
/// Converts the rows of a list of organisations into <see cref="OrganisationLine"/> records.
/// It keeps all rows (a few thousand for a province), because a parent may come after its child.
/// </summary>
internal sealed class OrganisationReader(
    TableFile file,
    ReadContext context,
    OrganisationNames names,
    DateOnly asOf,
    Findings findings
)
{
    /// <summary>A row whose parent is not known yet.</summary>
    /// <param name="Level">its depth, from its number or indentation</param>
    private sealed record UnlinkedRow(
        LinePlace At,
        string Name,
        string? Code,
        string? Parent,
        int? Level,
        OrganisationId ListOwner,
        OrganisationLine Line
    );

    public static string ProvisionalCode(int number) => string.Create(CultureInfo.InvariantCulture, $"T{number:0000}");

    public static int LastProvisionalNumber(OrganisationDirectory directory) =>
        directory.All.Max(organisation =>
            organisation.Code is ['T', .. var digits] && int.TryParse(digits, out var number) ? number : 0
        );

    public ImmutableArray<OrganisationLine> Read(IEnumerable<SheetPlan> plans)
    {
        var rows = plans.SelectMany(ReadRows).ToList();
        var lastNumber = LastProvisionalNumber(context.Directory);
        for (var i = 0; i < rows.Count; i++)
            if (rows[i].Code is null)
            {
                rows[i] = rows[i] with
                {
                    Line = rows[i].Line with { Code = ProvisionalCode(++lastNumber), Provisional = true },
                };
                findings.Provisional.Add();
            }
        var codes = rows.Select(row => row.Line.Code).ToHashSet();
        var byName = rows.ToLookup(row => OrganisationNames.Key(row.Name), row => row.Line.Code);
        var ancestors = new Stack<UnlinkedRow>();
        var lines = new List<OrganisationLine>(rows.Count);
        foreach (var row in rows)
        {
            while (row.Level is { } level && ancestors.TryPeek(out var last) && last.Level >= level)
                ancestors.Pop();
            var (parent, isParentKnown) = FindParent(row, codes, byName, ancestors);
            if (row.Level is not null)
                ancestors.Push(row);
            lines.Add(
                row.Line with
                {
                    Parent = parent,
                    Faults = isParentKnown
                        ? row.Line.Faults
                        : row.Line.Faults.Add(
                            new LineFault(
                                "unknown-parent",
                                "parent",
                                new Text(
                                    $"Không tìm thấy cấp trên “{row.Parent}”.",
                                    $"The parent organisation “{row.Parent}” was not found."
                                )
                            )
                        ),
                }
            );
        }
        return InferTypes(lines);
    }

    private IEnumerable<UnlinkedRow> ReadRows(SheetPlan plan)
    {
        var header = plan.Header;
        var rows = new List<(TableFileRow Row, int? Depth, int Indent)>();
        foreach (var row in file.Rows(plan.Sheet))
        {
            if (row.Number <= header.LastRow)
                continue;
            var name = plan.Text(row[header[ImportField.Name]]);
            if (!IsDataRow(plan, row, name))
            {
                findings.Skipped++;
                continue;
            }
            if (row.Hidden)
                findings.Hidden.Add();
            if (row.Hidden && context.Answers.GetValueOrDefault(Questions.HiddenRows) == Questions.Skip)
                continue;
            rows.Add(
                (
                    row.Copy(),
                    header[ImportField.Order] >= 0 ? LevelOf(plan.Text(row[header[ImportField.Order]])) : null,
                    Indent(row[header[ImportField.Name]])
                )
            );
        }
        findings.Lines += rows.Count;
        var isNumbered = rows.Select(entry => entry.Depth).Distinct().Count() > 1;
        var isIndented = rows.Select(entry => entry.Indent).Distinct().Count() > 1;
        foreach (var (row, depth, indent) in rows)
        {
            var line = OrganisationRowReader.Read(plan, row, context.Today, findings);
            yield return new UnlinkedRow(
                line.At,
                line.Name,
                line.Code.Length == 0 ? null : line.Code,
                line.Parent,
                isNumbered ? depth
                    : isIndented ? indent
                    : null,
                plan.Scope,
                line
            );
        }
    }

    /// <summary>False for totals, column numbers and signatures.</summary>
    private static bool IsDataRow(SheetPlan plan, TableFileRow row, string name)
    {
        if (RowWords.IsNumbering(row) || RowWords.IsSum(name))
            return false;
        var code = plan.Header[ImportField.Code];
        return (code >= 0 && !row[code].IsEmpty)
            || OrganisationNames.IsName(name)
            || (name.Length > 0 && CountFilled(row) > 1);
    }

    private static int CountFilled(TableFileRow row) =>
        Enumerable.Range(0, row.Width).Count(column => !row[column].IsEmpty);

    private static int Indent(in Cell cell) =>
        cell.Indent > 0 ? cell.Indent : cell.Text.TakeWhile(char.IsWhiteSpace).Count();

    /// <summary>Returns the depth of an outline number: A › I › 1 › 1.1. Each level restarts below the level before it.</summary>
    internal static int? LevelOf(string number) =>
        number.Trim(' ', '.', ')') switch
        {
            "" => null,
            [>= 'A' and <= 'H'] => 0,
            var roman when roman.All("IVXLC".Contains) => 1,
            var digits when digits.All(character => char.IsAsciiDigit(character) || character is '.' or ',') => 2
                + digits.Count(character => character is '.' or ','),
            [>= 'a' and <= 'z'] => 9, // below any level of digits
            _ => null,
        };

    /// <summary>
    /// Finds the parent. It uses the given code or name, or else the longest code that is a prefix of this one, or else the row above by
    /// number or indentation, or else the organisation that the list belongs to. A row that names no parent
    /// and whose code has no dot is a root.
    /// </summary>
    private (string? Code, bool Known) FindParent(
        UnlinkedRow row,
        HashSet<string> codes,
        ILookup<string, string> byName,
        Stack<UnlinkedRow> ancestors
    )
    {
        if (row.Parent is { } parent)
        {
            if (
                OrganisationNames.NormaliseCode(parent) is { } code
                && (codes.Contains(code) || names.ByCode(code) is not null)
            )
                return (code, true);
            return byName[OrganisationNames.Key(parent)].Distinct().ToArray() is [var codeInFile] ? (codeInFile, true)
                : names.FindAnywhere(parent) is [var organisation] ? (context.Directory.Get(organisation).Code, true)
                : (null, false);
        }
        if (row.Code is { } ownCode)
        {
            for (var dot = ownCode.LastIndexOf('.'); dot > 0; dot = ownCode.LastIndexOf('.', dot - 1))
                if (codes.Contains(ownCode[..dot]) || names.ByCode(ownCode[..dot]) is not null)
                    return (ownCode[..dot], true);
            if (!ownCode.Contains('.', StringComparison.Ordinal))
                return (null, true);
        }
        return (
            ancestors.TryPeek(out var parentRow) ? parentRow.Line.Code : context.Directory.Get(row.ListOwner).Code,
            true
        );
    }

    private ImmutableArray<OrganisationLine> InferTypes(List<OrganisationLine> lines)
    {
        var types = lines
            .Where(line => line.Type is not null)
            .GroupBy(line => line.Code)
            .ToDictionary(group => group.Key, group => group.First().Type!);
        string? TypeOf(string? code) =>
            code is null ? null
            : types.TryGetValue(code, out var known) ? known
            : names.ByCode(code) is { } existing ? context.Directory.TypeAt(existing, asOf)
            : null;
        // a parent may come later or also lack a type, so work from the top down, one level per pass
        for (var hasChanged = true; hasChanged; )
        {
            hasChanged = false;
            foreach (var line in lines.Where(line => !types.ContainsKey(line.Code)))
                if (line.Parent is null || TypeOf(line.Parent) is not null)
                {
                    types[line.Code] = OrganisationWords.TypeByName(line.Name, TypeOf(line.Parent), asOf);
                    hasChanged = true;
                }
        }
        return [.. lines.Select(line => line with { Type = types.GetValueOrDefault(line.Code) })];
    }
}
