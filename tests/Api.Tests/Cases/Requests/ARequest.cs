using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Requests;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Host.Demo;
using Procedures.Api.Tests.Meetings.Campaigns;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Organisations;
using Procedures.Requests;
using Procedures.Running;

namespace Procedures.Api.Tests.Cases.Requests;

/// <summary>A request in the demo's province, which is sent on Monday, 4 January 2027.</summary>
internal sealed class ARequest(TimersHost host, CaseId id)
{
    public const string Monday = "2027-01-04T08:00";

    public static readonly OrganisationId Cell = DemoProvince.MainCell,
        OtherCell = DemoProvince.OneAccountCell;

    public static Actor CommuneOfficer => TimersHost.As(Roles.OrganisationOfficer, DemoProvince.Commune);

    public static Actor ProvincialOfficer => TimersHost.As(Roles.ProvincialOrganisationOfficer, DemoProvince.Province);

    /// <summary>A number and a list, from two cells by Friday.</summary>
    public static NewRequest Usual =>
        new(
            "Số liệu đầu năm",
            [new("Số hộ nghèo"), new("Hộ cần giúp") { Kind = QuestionKind.Table, Items = ["Chủ hộ"] }],
            "2027-01-08"
        )
        {
            Scope = RequestScope.Chosen,
            Units = [Cell.Value, OtherCell.Value],
        };

    public CaseId Id => id;

    public static Task<CommandResult> TrySendAsync(TimersHost host, NewRequest request, Actor? by = null) =>
        host.Get<UnitRequestCommands>().SendAsync(host.ViewerOf(by ?? CommuneOfficer), request);

    public static async Task<ARequest> SentAsync(TimersHost host, NewRequest? request = null, Actor? by = null)
    {
        var result = await TrySendAsync(host, request ?? Usual, by);
        result.Refusal.ShouldBeNull(string.Join(' ', result.Refusal?.Errors.Values.SelectMany(errors => errors) ?? []));
        var sent = new ARequest(host, result.Case!.Value);
        await sent.CatchUpAsync();
        return sent;
    }

    /// <summary>Does the background work of campaigns, twice, because an answer may launch or end a campaign of its own.</summary>
    public async Task CatchUpAsync()
    {
        for (var level = 0; level < 2; level++)
        {
            await host.Get<CampaignLauncher>().RunAsync();
            await host.Get<CampaignMonitor>().RunAsync();
        }
    }

    public Task<CaseState> StateAsync() => host.StateAsync(id);

    /// <summary>The answers at all levels.</summary>
    public async Task<CaseState[]> AnswersAsync()
    {
        var number = (await StateAsync()).Number;
        var rows = (await host.CasesAsync("unit-request~collect")).Where(row =>
            row.Number.StartsWith($"{number}-", StringComparison.Ordinal)
        );
        return await Task.WhenAll(rows.Select(row => host.StateAsync(row.Id)));
    }

    public async Task<CaseState> CaseOfAsync(OrganisationId unit) =>
        (await AnswersAsync()).Single(answer => answer.Organisation == unit);

    /// <summary>The answer as the campaign counts it.</summary>
    public async Task<RequestAnswer> AnswerOfAsync(OrganisationId unit)
    {
        var progress = (await CaseOfAsync(unit)).Parent!.Progress;
        var answer = RequestAnswer.Read(progress?.Shown?.GetRawText());
        (progress?.Done is not null).ShouldBe(answer.IsSent);
        return answer;
    }

    /// <summary>Completes the unit's task as its first assignee.</summary>
    public async Task AnswerAsync(OrganisationId unit, object data, string outcome = RequestSteps.Send)
    {
        var answer = await CaseOfAsync(unit);
        var task = answer.WorkItems.Values.Single(item => !item.Assignees.IsEmpty);
        await host.CompleteAsync(answer, task.Step, outcome, data, by: ByExample.ActorOf(task));
        await CatchUpAsync();
    }

    public async Task<Refusal?> ReturnAsync(OrganisationId unit, Actor by) =>
        await RaiseAsync((await CaseOfAsync(unit)).Id, RequestSteps.Return, by);

    public async Task RaiseAsync(string interrupt) => (await RaiseAsync(id, interrupt, CommuneOfficer)).ShouldBeNull();

    public async Task<Refusal?> RaiseAsync(CaseId at, string interrupt, Actor by)
    {
        var result = await host.Get<CaseCommands>()
            .RunAsync(
                host.ViewerOf(by),
                at,
                actor => new RaiseInterrupt(interrupt, "Số chưa khớp", host.Clock.Today) { By = actor },
                may => may.Interrupts.Count > 0
            );
        await CatchUpAsync();
        return result.Refusal;
    }
}
