using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.Meetings.Campaigns;

/// <summary>A shipped consultation on a running host: who is asked, what comes back, and who is silent.</summary>
[Trait("group", "slow")]
public sealed class ConsultationCampaignTests
{
    private const string AnswerProcedure = "consultation~ask";

    /// <summary>From 26-7-2026 the commune is the grassroots committee of all its cells.</summary>
    private static Actor Officer => TimersHost.As(Roles.OrganisationOfficer, DemoProvince.Commune);

    private static async Task<CaseState> AskAsync(TimersHost host, params OrganisationId[] cells)
    {
        var open = new OpenCase(
            CaseIds.New(),
            DemoProvince.Commune,
            new Subject(Subject.OrganisationKind, null, DemoProvince.Commune, ""),
            CaseJson.Empty
        )
        {
            By = Officer,
        };
        var opened = ShouldBeDone(await host.Runner.OpenAsync("consultation", open));
        await DoAsync(
            host,
            opened,
            "need",
            "ask",
            Officer,
            new
            {
                name = "Quy chế làm việc",
                draft = "Điều 1",
                precedent = false,
                affected = "Mọi chi bộ",
                questions = new[] { new { question = "Một" }, new { question = "Hai" }, new { question = "Ba" } },
                asked = cells.Select(cell => new { organisation = cell.Value }),
            }
        );
        await host.Get<CampaignLauncher>().RunAsync();
        return await host.StateAsync(opened.Id);
    }

    private static async Task DoAsync(
        TimersHost host,
        CaseState @case,
        string step,
        string? outcome,
        Actor by,
        object data
    )
    {
        var item = @case.WorkItems.Values.Single(task => task.Step == step);
        ShouldBeDone(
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

    private static CaseState ShouldBeDone(RunResult result) =>
        result
            .ShouldBeOfType<RunResult.Done>(
                result is RunResult.Refused refused
                    ? $"{refused.Refusal.Sentence} {string.Join(' ', refused.Refusal.Errors.SelectMany(error => error.Value))}"
                    : null
            )
            .Case;

    private static async Task<CaseState> OfAsync(TimersHost host, OrganisationId cell) =>
        await host.StateAsync((await host.CasesAsync(AnswerProcedure)).Single(row => row.Organisation == cell).Id);

    [Fact]
    public async Task Each_consulted_cell_answers_in_its_own_case_and_unanswered_cases_close_at_the_end()
    {
        await using var host = await TimersHost.StartAsync("2027-01-04T08:00");
        OrganisationId[] cells = [DemoProvince.MainCell, DemoProvince.OneAccountCell, DemoProvince.AbsentSecretaryCell];
        var consultation = await AskAsync(host, cells);
        (await host.CasesAsync(AnswerProcedure))
            .Select(row => row.Number)
            .Order(StringComparer.Ordinal)
            .ShouldBe([$"{consultation.Number}-1", $"{consultation.Number}-2", $"{consultation.Number}-3"]);
        foreach (var cell in cells[..2])
        {
            var subCase = await OfAsync(host, cell);
            await DoAsync(
                host,
                subCase,
                "answer",
                cell == cells[0] ? "agree" : "changes",
                new Actor(subCase.WorkItems.Values.Single().Assignees[0].Person, "Bí thư"),
                new { text = "Bỏ điều 3" }
            );
        }

        await host.MoveToAsync("2027-01-19T08:00");
        consultation = await host.StateAsync(consultation.Id);
        consultation.WorkItems.Values.Single().Step.ShouldBe("summary");
        var summary = consultation.Visits["ask"].Record!.Value;
        (
            Value.GetValue(summary, "answered").Whole,
            Value.GetValue(summary, "silent").Whole,
            Value.GetValue(summary, "count.agree").Whole
        ).ShouldBe((2, 1, 1));
        Value.GetValue(summary, "answers.text").Items.Select(text => text.Print()).ShouldBe(["Bỏ điều 3", "Bỏ điều 3"]);

        await DoAsync(
            host,
            consultation,
            "summary",
            "done",
            Officer,
            new
            {
                points = new[]
                {
                    new
                    {
                        point = "Bỏ điều 3",
                        taken = "yes",
                        why = "Trùng",
                    },
                },
            }
        );
        await host.Get<CampaignMonitor>().RunAsync();
        (await OfAsync(host, cells[2])).Outcome.ShouldBe("silent");
        (await OfAsync(host, cells[1])).Outcome.ShouldBe("changes");
    }

    [Fact]
    public async Task Withdrawing_a_consultation_withdraws_its_sub_cases()
    {
        await using var host = await TimersHost.StartAsync("2027-01-04T08:00");
        var consultation = await AskAsync(host, DemoProvince.MainCell, DemoProvince.OneAccountCell);
        (
            await host.Runner.RunAsync(
                consultation.Id,
                new Withdraw("Không ban hành nữa", host.Clock.Today) { By = Officer }
            )
        ).ShouldBeOfType<RunResult.Done>();
        await host.Get<CampaignMonitor>().RunAsync();
        (await OfAsync(host, DemoProvince.MainCell)).Status.ShouldBe(CaseStatus.Withdrawn);
    }

    [Fact]
    public async Task The_cases_and_overdue_tasks_of_a_unit_are_counted_by_date()
    {
        await using var host = await TimersHost.StartAsync("2027-01-04T08:00");
        await AskAsync(host, DemoProvince.MainCell);
        var path = host.Get<ReferenceDataCache>().Current.Directory.PathAt(DemoProvince.Commune, host.Clock.Today);
        (await CaseTallies.ReadAsync(Read, new CaseTallyFact("consultation", path, new(2027, 1, 4)))).Count.ShouldBe(1);
        (await CaseTallies.ReadAsync(Read, new CaseTallyFact("consultation", path, new(2027, 1, 5)))).Count.ShouldBe(0);
        (await CaseTallies.ReadAsync(Read, new OverdueFact(path, new(2027, 1, 4)))).ShouldBe(0);
        (await CaseTallies.ReadAsync(Read, new OverdueFact(path, new(2027, 2, 15)))).ShouldBe(1);

        Task Read(Query[] queries) => host.Get<IStore>().ReadAsync(default, queries);
    }
}
