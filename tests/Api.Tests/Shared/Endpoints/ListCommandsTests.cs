using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Meetings.Ratings;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>A demo host that counts its database commands.</summary>
public sealed class ACountedHost : IAsyncLifetime
{
    private readonly TemporaryFolder folder = new();

    internal CountedCommands Counted { get; } = new();
    internal FaultHost Host { get; private set; } = null!;
    internal Viewer Secretary => ViewerWith(Roles.CellSecretary, DemoProvince.MainCell);

    public async ValueTask InitializeAsync()
    {
        Host = await FaultHost.StartAsync(FaultHost.Sqlite(folder.File("procedures.db")), Counted);
        await Host.Get<DefinitionStore>().ImportAsync(Gifts, publish: true);
    }

    public async ValueTask DisposeAsync()
    {
        await Host.DisposeAsync();
        Counted.Dispose();
        folder.Dispose();
    }

    internal Viewer ViewerWith(string role, OrganisationId organisation)
    {
        var directory = Host.Get<ReferenceDataCache>().Current.Directory;
        var today = Host.Get<CaseClock>().Today;
        var holder = directory.Holders(role, organisation, today)[0];
        return Viewer.Create("", holder.Person, "", holder.Name, directory, today);
    }

    /// <summary>Small cases of the main cell that are dealt with at its meeting.</summary>
    internal async Task OpenAsync(int count)
    {
        var by = new Actor(Secretary.Person, Secretary.Name, Roles.CellSecretary, DemoProvince.MainCell);
        for (var i = 0; i < count; i++)
            (
                await Host.Get<CaseRunner>()
                    .OpenAsync(
                        "gifts",
                        new OpenCase(
                            CaseIds.New(),
                            DemoProvince.MainCell,
                            new Subject(Subject.Applicant, null, null, $"Nguyễn Thị Quà {Guid.NewGuid():n}")
                            {
                                Facts = new() { BirthDate = new DateOnly(1990, 1, 1) },
                            },
                            CaseJson.Empty
                        )
                        {
                            By = by,
                        }
                    )
            ).ShouldBeOfType<RunResult.Done>();
    }

    private const string Gifts = """
        { "id": "gifts-1", "definitionId": "gifts", "name": "Tặng quà", "version": 1, "isLatest": true, "isPublished": true,
          "customProperties": { "procedure": { "en": { "name": "Gifts" }, "prefix": "TQ", "subject": "applicant", "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ] } } },
          "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
            { "id": "start", "type": "Elsa.Start" },
            { "id": "give", "type": "Procedures.Task", "metadata": { "displayText": "Tặng quà" }, "who": [ { "role": "cell-secretary", "of": "cell" } ], "fields": [ { "id": "note", "type": "text", "vi": "Ghi chú", "en": "Note" } ],
              "together": { "sheet": "cell-meeting", "header": [], "columns": [ "note" ] }, "outcomes": [ { "id": "done", "vi": "Đã tặng", "en": "Given" } ] },
            { "id": "end", "type": "Elsa.Finish", "metadata": { "displayText": "Xong" } } ],
          "connections": [
            { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "give", "port": "In" } },
            { "source": { "activity": "give", "port": "done" }, "target": { "activity": "end", "port": "In" } } ] } }
        """;
}

/// <summary>A page of many rows needs no more database commands than a page of one.</summary>
public sealed class ListCommandsTests(ACountedHost host) : IClassFixture<ACountedHost>
{
    [Fact]
    public async Task The_inbox_needs_no_more_commands_for_many_rows_than_for_one()
    {
        await host.OpenAsync(20);
        Task<(InboxView Page, int Commands)> ReadAsync(int size) =>
            host.Counted.OfAsync(() =>
                host
                    .Host.Get<InboxQueries>()
                    .InboxAsync(host.Secretary, new InboxQuery(Size: size), Language.Vietnamese)
            );
        var single = await ReadAsync(1);
        var many = await ReadAsync(50);
        single.Page.Items.Count.ShouldBe(1);
        many.Page.Items.Count.ShouldBeGreaterThan(20);
        many.Page.Items.ShouldAllBe(row => row.Assignees.Count > 0);
        many.Commands.ShouldBe(single.Commands);
    }

    [Fact]
    public async Task The_deadline_list_needs_no_more_commands_for_many_rows_than_for_one()
    {
        var queries = host.Host.Get<CaseQueries>();
        async Task<(int Rows, int Cases, int Commands)> ListAsync(int size)
        {
            var (page, commands) = await host.Counted.OfAsync(() =>
                queries.DeadlinesAsync(host.Secretary, new DeadlineQuery(Size: size), Language.Vietnamese)
            );
            page.Items.ShouldAllBe(row => row.Case.Number.Length > 0 && row.Deadline.Explanation.Length > 0);
            return (page.Items.Count, page.Items.Select(row => row.Case.Id).Distinct().Count(), commands);
        }
        await ListAsync(50);
        var single = await ListAsync(1);
        var many = await ListAsync(50);
        single.Rows.ShouldBe(1);
        many.Rows.ShouldBeGreaterThan(
            1,
            "the demo begins with a recognition open for each probationer whose time is near"
        );
        many.Cases.ShouldBeGreaterThan(3);
        many.Commands.ShouldBe(single.Commands);
    }

    [Fact]
    public async Task The_case_list_needs_no_command_per_row()
    {
        var province = host.ViewerWith(Roles.ProvincialOrganisationOfficer, DemoProvince.Province);
        await host.OpenAsync(20);
        Task<(Page<CaseRowView> Page, int Commands)> ReadAsync(int size, string? procedure) =>
            host.Counted.OfAsync(() =>
                host
                    .Host.Get<CaseQueries>()
                    .ListAsync(province, new CaseQuery(procedure, Size: size, State: "running"), Language.Vietnamese)
            );
        var single = await ReadAsync(1, "gifts");
        var many = await ReadAsync(20, "gifts");
        var mixed = await ReadAsync(100, procedure: null);
        single.Page.Items.Count.ShouldBe(1);
        many.Page.Items.Count.ShouldBe(20);
        many.Commands.ShouldBe(single.Commands);
        // one more command reads the limits over several steps, for all rows whose procedure has such limits
        mixed.Page.Items.Count.ShouldBeGreaterThan(50);
        mixed.Commands.ShouldBeInRange(single.Commands, single.Commands + 1);
    }

    [Fact]
    public async Task The_list_of_due_awards_needs_no_more_commands_for_many_cells_than_for_one()
    {
        var province = host.ViewerWith(Roles.ProvincialOrganisationOfficer, DemoProvince.Province);
        var lists = host.Host.Get<RatingLists>();
        Task<(Page<DueAwardView>? Page, int Commands)> ReadAsync(int? unit) =>
            host.Counted.OfAsync(() =>
                lists.ListDueAwardsAsync(province, new RatingQuery(2025, Unit: unit), null, Language.Vietnamese)
            );
        // the year is counted once for everybody
        var all = (await ReadAsync(null)).Page.ShouldNotBeNull().Items;
        all.Select(due => due.Cell.Id).Distinct().Count().ShouldBeGreaterThan(1);
        var single = await ReadAsync(all[0].Cell.Id);
        var many = await ReadAsync(null);
        single.Page.ShouldNotBeNull().Items.Count.ShouldBeLessThan(all.Count);
        many.Commands.ShouldBe(single.Commands);
    }
}

/// <summary>Needs its own host: an agenda lists at most twenty items, and the other tests open that many.</summary>
public sealed class AgendaCommandsTests(ACountedHost host) : IClassFixture<ACountedHost>
{
    [Fact]
    public async Task A_meeting_needs_no_more_commands_for_a_longer_agenda()
    {
        var meeting = (
            await host
                .Host.Get<CaseStore>()
                .ListAsync(
                    ReadScope.ForSystem,
                    new CaseFilter("cell-meeting", DemoProvince.MainCell, CaseStatus.Running)
                )
        )
            .Items[0]
            .Id;
        var item = (
            await host.Host.Get<CaseStore>().FindAsync(ReadScope.ForSystem, meeting)
        )!.State.WorkItems.Keys.First();
        Task<(WorkItemView? Page, int Commands)> ReadAsync() =>
            host.Counted.OfAsync(() =>
                host
                    .Host.Get<WorkItemQueries>()
                    .WorkItemAsync(host.Secretary, new WorkItemKey(meeting, item), Language.Vietnamese)
            );
        await host.OpenAsync(1);
        var few = await ReadAsync();
        await host.OpenAsync(5);
        var many = await ReadAsync();
        many.Page!.Lines.Count.ShouldBeGreaterThan(few.Page!.Lines.Count);
        many.Commands.ShouldBe(few.Commands);
    }
}
