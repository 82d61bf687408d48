using System.Text.RegularExpressions;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.Architecture;

/// <summary>
/// Queries of cases must filter by the reader's access: with CaseRows in SQL, and with a ReadScope in EF Core.
/// </summary>
public sealed partial class AccessFilterTests
{
    [Fact]
    public void No_query_names_the_cases_past_the_access_filter()
    {
        var naming = Repository.SourceFiles("src/Api", "*.cs").Where(file => NamesTheTable().IsMatch(CodeOf(file)));
        naming.Select(Path.GetFileName).ShouldBe(["CaseRows.cs", "AccessFilter.cs"], ignoreOrder: true);
    }

    [Theory]
    [InlineData("select id from cases where id = $1", true)]
    [InlineData("from deadlines d JOIN \"cases\" c on c.id = d.case_id", true)]
    [InlineData("from deadlines d join \\\"cases\\\" c", true)]
    [InlineData("db.Set<CaseRow>()", true)]
    [InlineData("select id from {CaseRows.ForAnybody} c join sub_cases s", false)]
    public void A_query_without_the_access_filter_is_detected(string code, bool isPast) =>
        NamesTheTable().IsMatch(code).ShouldBe(isPast);

    private static string CodeOf(string file) =>
        string.Join(
            '\n',
            File.ReadLines(file).Where(line => !line.TrimStart().StartsWith("//", StringComparison.Ordinal))
        );

    [GeneratedRegex("""\b(from|join)\s+(\\?")?cases\b(?!\.)|Set<CaseRow>""", RegexOptions.IgnoreCase)]
    private static partial Regex NamesTheTable();
}
