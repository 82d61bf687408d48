using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Reports;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Host.Demo;

/// <summary>
/// A small procedure with amounts that the demo's office has designed itself: support for a sick member. Its cases are
/// finished by the first day, and the province's secretary has their sums in the weekly brief.
/// </summary>
internal sealed class DemoOwnProcedure(
    DefinitionCommands definitions,
    SavedViews savedViews,
    OpenCaseStore cases,
    ReferenceDataCache referenceData,
    DemoActor actor,
    CaseClock clock
)
{
    public const string Id = "sick-visit";
    public const string Reason = "Theo quy chế chi tiêu mẫu.";
    public const string ViewName = "Tiền thăm hỏi đã duyệt";

    // in working days before the demo's first day
    private const int FirstOpenedDaysAgo = 46;
    private const int DaysBetween = 3;
    private const int ViewSavedDaysAgo = 1;

    private static readonly DemoDetour AlreadyVisited = new(
        "approve",
        "refuse",
        "Đồng chí này đã được thăm hỏi trong quý."
    );

    /// <param name="Days">the calendar days that the approval takes</param>
    private sealed record Request(int Cell, int Amount, int Days, bool IsRefused = false);

    private static readonly Request[] Requests =
    [
        new(Cell: 4, Amount: 500_000, Days: 1),
        new(Cell: 33, Amount: 2_000_000, Days: 4),
        new(Cell: 17, Amount: 1_000_000, Days: 1),
        new(Cell: 27, Amount: 1_500_000, Days: 2),
        new(Cell: 34, Amount: 3_000_000, Days: 5),
        new(Cell: 8, Amount: 300_000, Days: 1),
        new(Cell: 33, Amount: 2_500_000, Days: 4, IsRefused: true),
        new(Cell: 19, Amount: 500_000, Days: 2),
        new(Cell: 34, Amount: 1_500_000, Days: 5),
        new(Cell: 4, Amount: 1_000_000, Days: 1),
        new(Cell: 28, Amount: 500_000, Days: 2),
        new(Cell: 33, Amount: 2_000_000, Days: 4),
    ];

    /// <param name="daysLeft">working days until the demo's first day</param>
    public async Task PlayAsync(int daysLeft, CancellationToken cancel)
    {
        if (daysLeft > FirstOpenedDaysAgo)
            return;
        if (referenceData.Current.Definitions.Latest(Id) is null)
            await PublishAsync(cancel);

        var openedCount = (await cases.AllIncludingClosedAsync(cancel)).Count(@case => @case.Procedure == Id);
        if (openedCount < Requests.Length && daysLeft <= FirstOpenedDaysAgo - openedCount * DaysBetween)
            await actor.OpenAsync(Roles.CellSecretary, new(Id, Requests[openedCount].Cell, null, null));
        var running = await cases.ListForProcedureAsync(Id, cancel);
        foreach (var cell in running.Select(@case => @case.Organisation).Distinct())
        foreach (var @case in (await cases.StatesAsync(await cases.RunningAtAsync(Id, cell), cancel)).Values)
            await ProcessAsync(@case, openedCount);
        if (daysLeft <= ViewSavedDaysAgo)
            await SaveViewAsync(cancel);
    }

    private async Task PublishAsync(CancellationToken cancel)
    {
        await using var file = typeof(DemoOwnProcedure).Assembly.GetManifestResourceStream($"{Id}.json")!;
        var json = await IncomingDefinition.ReadBodyAsync(file, file.Length, cancel);
        if (!IncomingDefinition.TryRead(json!, imported: false, out var workflow, out var refusal))
            throw new InvalidDataException(refusal.Sentence.En);
        var administrator = actor.Holder(Roles.Administrator, DemoProvince.Province);
        var saved = await definitions.SaveAsync(
            workflow,
            revision: null,
            administrator,
            overwrite: true,
            cancel: cancel
        );
        actor.LogIfRefused(saved.Refusal, Id);
        var published = await definitions.PublishAsync(Id, Reason, administrator, cancel);
        actor.LogIfRefused(published.Refusal, Id);
    }

    /// <param name="newest">the index of the request that was opened today, if any was</param>
    private async Task ProcessAsync(CaseState @case, int newest)
    {
        var item = @case.WorkItems.Values.Single();
        if (@case.Visits.GetValueOrDefault("request") is not { } sent)
        {
            var amount = Requests[Math.Min(newest, Requests.Length - 1)].Amount;
            var answers = new JsonObject { ["amount"] = amount, ["care"] = amount > 1_000_000 ? "hospital" : "home" };
            await actor.CompleteAsync(@case, item, detour: null, answers);
            return;
        }
        var requestedAmount = sent.Data.GetProperty("amount").GetDecimal();
        var request = Requests.First(planned =>
            planned.Cell == @case.Organisation.Value && planned.Amount == requestedAmount
        );
        if (item.OpenedOn.AddDays(request.Days) <= clock.Today)
            await actor.CompleteAsync(@case, item, request.IsRefused ? AlreadyVisited : null);
    }

    private async Task SaveViewAsync(CancellationToken cancel)
    {
        var secretary = actor.Holder(Roles.CommitteeSecretary, DemoProvince.Province);
        if (await savedViews.ListAsync(secretary, cancel) is not [])
            return;
        var approved = new ReportFilter(ReportColumns.Result, ReportFilter.Is, "paid");
        var query = new ReportQuery(Id) { View = ReportQuery.CasesView }.With(approved);
        var view = new SaveViewRequest(ViewName, query.Saved, InBrief: true);
        actor.LogIfRefused((await savedViews.CreateAsync(secretary, view, cancel)).Refusal, "The saved view");
    }
}
