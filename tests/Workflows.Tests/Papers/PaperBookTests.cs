using Procedures.Papers;

namespace Procedures.Workflows.Tests.Papers;

public class PaperBookTests
{
    [Theory]
    [InlineData("2026-03-12", null, null, 2026)] // the start of the term is unknown
    [InlineData("2026-03-12", null, "2025-08-15", 20250815)]
    [InlineData("2027-01-05", 20250815, "2025-08-15", 20250815)] // the numbers go on over New Year
    [InlineData("2030-09-01", 20250815, "2030-08-20", 20300820)] // a new term begins anew
    [InlineData("2030-08-01", 20250815, "2030-08-20", 20250815)] // a paper dated before it is in the old book
    [InlineData("2026-03-12", 2026, "2025-08-15", 2026)] // an office that counts by the year goes on so
    [InlineData("2027-03-12", 2026, "2025-08-15", 2027)]
    public void Numbers_run_per_term_once_the_term_is_known(string day, int? begun, string? term, int book) =>
        PaperBook
            .BeginsOfBookInUse(DateOnly.Parse(day), begun, term is null ? null : DateOnly.Parse(term))
            .ShouldBe(book);
}
