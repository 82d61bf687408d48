using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Api.Application.Cases.Content;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.Access.Secrecy;

/// <summary>Only the officer who keeps the letter can see who wrote a denunciation.</summary>
public sealed class DenouncerTests
{
    private const string Name = "Trần Thị Vọng Nguyệt",
        Procedure = "test-denunciation";

    [Fact]
    public async Task The_denouncer_is_in_no_list_mail_or_search_column_and_only_the_keeper_reads_the_name()
    {
        await using var host = await TimersHost.StartAsync("2027-01-04T08:00");
        var file = Path.Combine(AppContext.BaseDirectory, "workflows", "denunciation", "workflow.json");
        var workflow = (await File.ReadAllTextAsync(file))
            .Replace(
                "\"definitionId\": \"denunciation\"",
                $"\"definitionId\": \"{Procedure}\"",
                StringComparison.Ordinal
            )
            .Replace("\"id\": \"denunciation-", $"\"id\": \"{Procedure}-", StringComparison.Ordinal)
            .Replace("\"byOrder\": true", "\"byOrder\": false", StringComparison.Ordinal);
        await host.Get<DefinitionStore>().ImportAsync(workflow, publish: true);

        // from 26-7-2026 the commune is the grassroots committee of all its cells
        var officials = TimersHost
            .Demo.Positions.Where(post => post.Organisation == DemoProvince.Commune)
            .Select(post => post.Person)
            .Distinct()
            .ToArray();
        var officer = TimersHost.As(Roles.InspectionOfficer, DemoProvince.Commune);
        var head = TimersHost.As(Roles.InspectionHead, DemoProvince.Commune);
        var keeper = officials.First(person => person != officer.Person && person != head.Person);
        var accused = TimersHost
            .Demo.Members()
            .First(row =>
                row.Record.Cell == DemoProvince.MainCell
                && TimersHost.Demo.Positions.All(post => post.Person != row.Person)
            )
            .Record;
        var open = new OpenCase(
            CaseIds.New(),
            DemoProvince.MainCell,
            new Subject(Subject.Member, accused.Id, null, accused.Name),
            CaseJson.Empty
        )
        {
            By = officer,
        };
        var @case = Done(await host.Runner.OpenAsync(Procedure, open));
        @case = await DoAsync(
            host,
            @case,
            "receive",
            "accept",
            officer,
            new
            {
                receivedOn = "2027-01-04",
                content = "Thu tiền của dân",
                keeper = keeper.Value,
            }
        );
        @case = await DoAsync(
            host,
            @case,
            "identity",
            "done",
            new Actor(keeper, "Cán bộ"),
            new
            {
                fullName = Name,
                address = "12 đường Kín",
                named = true,
                severalSigners = false,
                letterKeptAt = "Két số 3",
            }
        );
        await host.MoveToAsync("2027-01-20T08:00");
        @case = await DoAsync(host, await host.StateAsync(@case.Id), "classify", "accept", officer, new { });

        (await host.Get<IDatabase>().ColumnsWithAsync("Vọng Nguyệt")).ShouldBe(
            ["case_events.payload", "cases.state"],
            ignoreOrder: true
        );
        foreach (
            var (person, reads) in new[] { (officer.Person!.Value, false), (head.Person!.Value, false), (keeper, true) }
        )
            JsonSerializer
                .Serialize(
                    await host.Get<ContentQueries>().FindAsync(As(host, person), @case.Id, Language.Vietnamese),
                    CaseJson.Options
                )
                .Contains("Vọng Nguyệt", StringComparison.Ordinal)
                .ShouldBe(reads, $"{person}");
    }

    private static Viewer As(TimersHost host, PersonId person) =>
        Viewer.Create("", person, "", "", host.Get<ReferenceDataCache>().Current.Directory, host.Clock.Today);

    private static async Task<CaseState> DoAsync(
        TimersHost host,
        CaseState @case,
        string step,
        string outcome,
        Actor by,
        object data
    )
    {
        var item = @case.WorkItems.Values.Single(task => task.Step == step);
        return Done(
            await host.Runner.RunAsync(
                @case.Id,
                new CompleteWorkItem(
                    item.Id,
                    item.Version,
                    outcome,
                    JsonSerializer.SerializeToElement(data),
                    ImmutableSortedDictionary<string, DossierTick>.Empty,
                    null,
                    null
                )
                {
                    By = by,
                }
            )
        );
    }

    private static CaseState Done(RunResult result) =>
        result
            .ShouldBeOfType<RunResult.Done>(
                result is RunResult.Refused refused
                    ? $"{refused.Refusal.Sentence} {string.Join(' ', refused.Refusal.Errors.SelectMany(error => error.Value))}"
                    : null
            )
            .Case;
}
