using System.Text.RegularExpressions;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>docs/reference/procedures.md lists every procedure that is delivered.</summary>
public sealed partial class ProcedureTableTests
{
    private static readonly string Folder = Path.Combine(Path.GetDirectoryName(Shipped.Folder)!, "docs", "reference");

    [Fact]
    public void Every_procedure_is_listed_with_who_starts_it_and_a_working_link()
    {
        var lines = Line()
            .Matches(File.ReadAllText(Path.Combine(Folder, "procedures.md")))
            .Select(line =>
                (Name: line.Groups["name"].Value, Who: line.Groups["who"].Value, Where: line.Groups["where"].Value)
            )
            .ToArray();
        lines
            .Select(line => line.Name)
            .ShouldBe(
                Shipped.Definitions.Select(procedure => $"{procedure.Name.Vi} ({procedure.Name.En})"),
                ignoreOrder: true
            );
        lines
            .Where(line => line.Who.StartsWith("automatically", StringComparison.Ordinal))
            .Select(line => line.Name)
            .ShouldBe(
                Shipped
                    .Definitions.Where(procedure => procedure.Start.OpensByItself)
                    .Select(procedure => $"{procedure.Name.Vi} ({procedure.Name.En})"),
                ignoreOrder: true
            );
        lines
            .Select(line => line.Where)
            .Where(where => !Path.Exists(Path.Combine(Folder, where.Split('#')[0])))
            .ShouldBeEmpty();
    }

    [GeneratedRegex(
        @"^\| (?<name>[^|]+\)) \| (?<who>[^|]+) \| \[[^\]]+\]\((?<where>[^)]+)\) \|\r?$",
        RegexOptions.Multiline
    )]
    private static partial Regex Line();
}
