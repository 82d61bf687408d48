namespace Procedures.Workflows.Tests.Organisations;

public sealed class AYearOfActsTests
{
    [Fact]
    public void After_a_year_in_a_tenth_of_the_province_everybody_has_been_counted_by_exactly_one_cell_on_each_day()
    {
        var year = new AYearOfActs(seed: 2027, communes: 14, cells: 33, members: 14_800, acts: 10_000).Passes();
        (year.Done + year.Refused).ShouldBeGreaterThanOrEqualTo(10_000);
        year.Done.ShouldBeGreaterThan(6_000);
        year.Uncounted().Take(5).ShouldBeEmpty();
    }

    [Fact, Trait("group", "stress")]
    public void After_a_year_of_100000_acts_everybody_has_been_counted_by_exactly_one_cell_on_each_day()
    {
        var year = new AYearOfActs(seed: 2027, communes: 135, cells: 33, members: 147_994, acts: 100_000).Passes();
        (year.Done + year.Refused).ShouldBeGreaterThanOrEqualTo(100_000);
        year.Done.ShouldBeGreaterThan(60_000);
        year.Uncounted().Take(5).ShouldBeEmpty();
    }
}
