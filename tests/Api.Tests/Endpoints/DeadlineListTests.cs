using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Secrecy;
using Procedures.Api.Tests.Faults;
using Procedures.Api.Tests.Infrastructure;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Endpoints;

public sealed class DeadlineListTests(AHost host) : IClassFixture<AHost>
{
    [Fact]
    public async Task A_page_of_deadlines_asks_the_database_as_often_for_many_rows_as_for_one()
    {
        using var counted = new CountedCommands();
        using var folder = new TemporaryFolder();
        await using var watched = await FaultHost.StartAsync(FaultHost.Sqlite(folder.File("procedures.db")), counted);
        var queries = watched.Get<CaseQueries>();
        var directory = watched.Get<ReferenceDataCache>().Current.Directory;
        var today = new DateOnly(2026, 1, 5);
        var viewer = Viewer.Of(
            "",
            directory.Holders(Roles.CellSecretary, new OrganisationId(host.Cell), today)[0].Person,
            "",
            "",
            directory,
            today
        );
        async Task<(int Rows, int Cases, int Commands)> ListAsync(int size)
        {
            var (page, commands) = await counted.OfAsync(() =>
                queries.DeadlinesAsync(viewer, new DeadlineQuery(Size: size), Language.Vietnamese)
            );
            page.Items.ShouldAllBe(row => row.Case.Number.Length > 0 && row.Deadline.Explanation.Length > 0);
            return (page.Items.Count, page.Items.Select(row => row.Case.Id).Distinct().Count(), commands);
        }
        await ListAsync(50);
        var one = await ListAsync(1);
        var many = await ListAsync(50);
        one.Rows.ShouldBe(1);
        many.Rows.ShouldBeGreaterThan(
            1,
            "the demo begins with a recognition open for each probationer whose time is near"
        );
        many.Cases.ShouldBeGreaterThan(3);
        many.Commands.ShouldBe(one.Commands);
    }

    [Fact]
    public async Task A_time_that_runs_over_several_steps_names_whoever_has_the_case_now()
    {
        var rows = (await (await host.AsAsync(host.Secretary)).GetAsync("/api/deadlines?size=200").JsonAsync()).Items();
        rows.ShouldContain(
            row => row.GetProperty("workItem").ValueKind == System.Text.Json.JsonValueKind.Null,
            "each recognition has such a time"
        );
        rows.ShouldAllBe(row => row.Items("assignees").Length > 0 && row.GetProperty("step").Text("name").Length > 0);
    }

    [Fact]
    public async Task The_end_of_a_probation_comes_by_itself_and_is_never_late()
    {
        var queries = host.Factory.Services.GetRequiredService<DeadlineStore>();
        async Task<string[]> LateAsync(DateOnly today) =>
            [
                .. (
                    await queries.ListAsync(
                        new ReadScope(default, ["/"], true),
                        new DeadlineFilter(Late: true, Today: today, Size: 200)
                    )
                )
                    .Items.Where(row => row.Procedure == "recognition")
                    .Select(row => row.Of)
                    .Distinct(),
            ];
        (await LateAsync(new DateOnly(2027, 1, 10))).ShouldBe(["recognition.cell"]);
    }
}
