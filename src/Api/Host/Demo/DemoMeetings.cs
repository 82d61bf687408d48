using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Host.Demo;

/// <summary>The monthly meetings of the whole province before the demo's first day. The engine opens and records them in blocks.</summary>
internal sealed class DemoMeetings(
    PeriodOpenings openings,
    OpenCaseStore cases,
    CaseRunner runner,
    ReferenceDataCache referenceData,
    CaseClock clock,
    DemoActor actor
)
{
    private const string Procedure = "cell-meeting";
    private const int MeetingDay = 3;
    private const int BlockSize = 250;

    /// <summary>Each month adds about eight seconds to the first start.</summary>
    private const int EarlierMonths = 2;

    public async Task HoldAsync(CancellationToken cancel)
    {
        var firstDay = clock.FirstDay;
        var latest = new DateOnly(firstDay.Year, firstDay.Month, MeetingDay);
        for (var day = latest.AddMonths(-EarlierMonths); day < firstDay; day = day.AddMonths(1))
        {
            Console.WriteLine($"  Sinh hoạt chi bộ / cell meetings {day:MM/yyyy}");
            clock.Backdate(Instant.StartOf(day) + DemoPast.Evening);
            var definition = referenceData.Current.Definitions.Latest(Procedure)!;
            await openings.RunAsync(definition, new FirstDay(day) { OpensEarlierPlans = true }, clock.Now, cancel);
            var running = await cases.RunningAsync(Procedure, $"{day:yyyy-MM}");
            foreach (var block in running.Chunk(BlockSize))
                await RecordAsync(block, day, cancel);
        }
    }

    private async Task RecordAsync(CaseId[] block, DateOnly day, CancellationToken cancel)
    {
        var directory = referenceData.Current.Directory;
        var commands =
            from state in (await cases.StatesAsync(block, cancel)).Values
            where
                !HasNoMeeting(state.Organisation)
                && DemoLastYear.HoldsMeeting(directory.Get(state.Organisation), day.Month)
            from item in state.WorkItems.Values
            select (state.Id, (Command)CompletionOf(state, item, day));
        var results = await runner.RunUnrelatedSkippingRefusedAsync([.. commands], cancel);
        actor.LogIfRefused(
            results.OfType<RunResult.Refused>().FirstOrDefault()?.Refusal,
            $"A meeting in {day:MM/yyyy}"
        );
    }

    /// <summary>The tiny cell has too few members. The main cell's last meeting is left for a visitor to record.</summary>
    private bool HasNoMeeting(OrganisationId cell) =>
        cell == DemoProvince.TinyCell || (cell == DemoProvince.MainCell && clock.Today.AddMonths(1) >= clock.FirstDay);

    private CompleteWorkItem CompletionOf(CaseState state, WorkItem item, DateOnly day)
    {
        var secretary = item.Assignees[0];
        // a substitute from another cell types the minutes, but the cell's own officers lead its meeting
        var chair = referenceData
            .Current.Directory.PostAt(state.Organisation, Roles.CellSecretary, day)
            .First()
            .Person.Value;
        var minutes = new
        {
            meetingDate = day,
            place = DemoTexts.Hall,
            chair,
            minutesTaker = chair + 1,
            rest = "present",
            allInFavour = true,
            length = "90",
            way = "in-person",
            conclusion = DemoTexts.Conclusion(state),
        };
        var data = JsonSerializer.SerializeToElement(minutes);
        var noTicks = ImmutableSortedDictionary<string, DossierTick>.Empty;
        return new CompleteWorkItem(item.Id, item.Version, null, data, noTicks, null, null)
        {
            By = new(secretary.Person, secretary.Name, secretary.Role, secretary.Organisation),
        };
    }
}
