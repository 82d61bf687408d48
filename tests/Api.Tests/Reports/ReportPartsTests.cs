using Procedures.Api.Application.Reports;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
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
    public void A_reported_case_is_read_as_it_was_written()
    {
        var random = new Random(101);
        for (var round = 0; round < 200; round++)
        {
            var written = new ReportedCase(CaseIds.New(), new(4), Text(), new(random.NextInt64(1L << 41)))
            {
                Status = CaseStatus.Finished,
                Days = round % 2 == 0 ? null : random.Next(400),
                Limits = new(HasMet: true, HasMissed: false, Day()),
                Tasks =
                [
                    .. Some(() =>
                        new StepTime(Text(), Day() ?? default, Day()) { Due = Day(), Return = new(Text(), Text()) }
                    ),
                ],
                Values =
                [
                    .. Some(() => new ReportedValue(Text(), ReportType.Number, random.Next() / -100m, null)),
                    .. Some(() => new ReportedValue(Text(), ReportType.Text, null, Text())),
                ],
            };

            var read = ReportedCaseFormat.Read(written.Id, written.Organisation, ReportedCaseFormat.Write(written))!;

            (read.Version, read.OpenedAt, read.Days, read.Limits).ShouldBe(
                (written.Version, written.OpenedAt, written.Days, written.Limits)
            );
            read.Tasks.ShouldBe(written.Tasks);
            read.Values.ShouldBe(written.Values);
        }

        string Text() => random.GetString("aĐệ-", random.Next(200));
        DateOnly? Day() => random.Next(3) == 0 ? null : DateOnly.FromDayNumber(random.Next(800_000));
        IEnumerable<T> Some<T>(Func<T> next) => Enumerable.Range(0, random.Next(3)).Select(_ => next());
    }

    [Fact]
    public void The_rows_of_a_unit_are_those_whose_path_begins_with_its_own()
    {
        var random = new Random(102);
        string[] paths = [.. Enumerable.Range(0, 300).Select(_ => Path())];

        var byUnit = new ByUnit<string>(paths, path => path);

        foreach (var unit in Enumerable.Range(0, 300).Select(_ => Path()))
            byUnit[unit]
                .ShouldBe(paths.Where(path => path.StartsWith(unit, StringComparison.Ordinal)), ignoreOrder: true);

        string Path() => $"/{string.Concat(random.GetItems<string>(["1/", "10/", "2/", "21/"], random.Next(4)))}";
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
