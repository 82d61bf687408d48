using Microsoft.Extensions.Caching.Memory;
using Procedures.Api.Application.Reports;
using Procedures.Api.Storage.Reports;
using Procedures.Running;

namespace Procedures.Api.Tests.Reports;

public sealed class ReportPartsTests
{
    private const string Signs = "ab.-:,%&=+ đ\n\"“";

    [Fact]
    public void Any_query_is_read_back_from_its_saved_form_and_any_text_is_read_without_an_error()
    {
        var random = new Random(100);
        for (var i = 0; i < 2_000; i++)
        {
            var filters = Enumerable.Range(0, random.Next(4)).Select(_ => new ReportFilter($"c{Text()}", "is", Text()));
            var query = new ReportQuery("any").With([.. filters]);

            ReportQuery.Read(query.Saved).Filters.ShouldBe(query.Filters);
            Should.NotThrow(() => ReportQuery.Read(new Dictionary<string, string> { ["filters"] = Text() }));
        }

        string Text() => random.GetString(Signs, random.Next(12));
    }

    [Fact]
    public void The_median_and_the_ninetieth_percentile_equal_those_of_the_sorted_days()
    {
        var random = new Random(100);
        for (var count = 1; count < 200; count++)
        {
            int[] days = [.. Enumerable.Range(0, count).Select(_ => random.Next(40))];
            var counts = new DayCounts();
            Array.ForEach(days, counts.Add);

            Array.Sort(days);
            counts.Median.ShouldBe((days[(count - 1) / 2] + days[count / 2]) / 2m);
            counts.NineOfTen.ShouldBe(days[(int)Math.Ceiling(count * 0.9m) - 1]);
        }
    }
}
