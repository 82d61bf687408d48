using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.Operation.Setup;

/// <summary>Deadlines that passed before the program opened the case.</summary>
public sealed class CatchingUpTests(SharedScenes scenes) : IClassFixture<SharedScenes>
{
    private static async Task<TimersHost> BeginAsync(string day, params string[] procedures)
    {
        var host = await TimersHost.StartAsync($"{day}T05:00", join: true);
        await host.Get<BulkRegister>().WriteAsync(SampleRegister.Seed(host.Clock.Today));
        var automaticProcedures = host.Get<DefinitionStore>()
            .Published.Where(procedure => procedure.Start.OpensByItself);
        foreach (
            var procedure in procedures.Length > 0 ? procedures : automaticProcedures.Select(procedure => procedure.Id)
        )
            await host.Get<FirstDayStore>().SetAsync(procedure, host.Clock.Today);
        await host.MoveToAsync($"{day}T08:00");
        return host;
    }

    /// <summary>All procedures have begun on this day. The tests only read.</summary>
    private Task<TimersHost> FirstMorningAsync(string day) => scenes.OnceAsync(() => BeginAsync(day), day);

    private static Deadline DeadlineOfWork(CaseState @case) =>
        @case.Deadlines[@case.WorkItems.Values.First().Deadline!.Value];

    [Theory]
    [InlineData("2026-12-24")]
    [InlineData("2027-06-25")]
    public async Task On_the_first_morning_no_task_of_any_procedure_is_overdue(string day)
    {
        var host = await FirstMorningAsync(day);

        var dueDays = new List<DateOnly>();
        foreach (var procedure in host.Get<DefinitionStore>().Published)
        foreach (var row in await host.CasesAsync(procedure.Id))
        {
            var deadlines = (await host.StateAsync(row.Id)).Deadlines.Values;
            dueDays.AddRange(deadlines.Where(deadline => !deadline.IsSpan).Select(deadline => deadline.Due));
        }

        dueDays.ShouldNotBeEmpty();
        dueDays.Min().ShouldBeGreaterThanOrEqualTo(host.Clock.Today);
    }

    [Fact]
    public async Task Work_of_October_that_opens_in_December_gets_five_working_days_and_says_why()
    {
        await using var host = await BeginAsync("2026-12-17", "thematic-meeting");

        var deadline = DeadlineOfWork(await host.StateAsync((await host.CasesAsync("thematic-meeting"))[0].Id));

        deadline.Due.ShouldBe(new DateOnly(2026, 12, 24));
        deadline.Explanation.Vi.ShouldStartWith("Hạn 15/10/2026 đã qua trước khi mở hồ sơ");
    }

    [Fact]
    public async Task A_deadline_in_the_future_keeps_its_date()
    {
        await using var host = await BeginAsync("2026-10-14", "thematic-meeting");

        var deadline = DeadlineOfWork(await host.StateAsync((await host.CasesAsync("thematic-meeting"))[0].Id));

        deadline.Due.ShouldBe(new DateOnly(2026, 10, 15));
    }

    [Fact]
    public async Task A_statutory_deadline_keeps_its_day_and_the_case_says_that_it_passed_before_the_opening()
    {
        var host = await FirstMorningAsync("2027-06-25");
        // this member's probation ended on 16-2-2027
        var row = (await host.CasesAsync("recognition")).Single(row => row.SubjectPerson == new PersonId(14));
        var viewer = Viewer.Create(
            SampleRegister.Administrator,
            SampleRegister.AdministratorId,
            SampleRegister.Administrator,
            "Quản trị",
            host.Get<ReferenceDataCache>().Current.Directory,
            host.Clock.Today
        );

        var @case = await host.StateAsync(row.Id);
        var statutory = @case.Deadlines.Values.Single(deadline => deadline.Statutory);
        var context = host.Get<ViewContexts>().Context(viewer, Language.Vietnamese);
        var shown = DeadlineViews.Build(statutory, @case, host.Get<DefinitionStore>().Latest("recognition")!, context);

        statutory.Start.ShouldBe(new DateOnly(2027, 2, 16));
        statutory.Due.ShouldBe(statutory.OriginalDue);
        shown.State.ShouldBe("late");
        shown.Words.ShouldBe($"Hạn {statutory.Due:dd/MM/yyyy} đã qua trước khi mở hồ sơ");
    }

    [Fact]
    public async Task Later_steps_count_their_five_days_from_the_day_on_which_they_arrive()
    {
        await using var host = await BeginAsync("2027-06-25", "recognition");
        var row = (await host.CasesAsync("recognition")).Single(row => row.SubjectPerson == new PersonId(14));
        var helper = SampleRegister
            .Seed(host.Clock.Today)
            .Members()
            .First(member => member.Cell == row.Organisation && member.Record.State == MemberStates.Official);
        await host.MoveToAsync("2027-07-05T08:00");
        var intake = (await host.StateAsync(row.Id)).WorkItems.Values.Single();
        var handler = intake.Assignees[0];
        var data = JsonSerializer.SerializeToElement(new { helper = helper.Person.Value });
        var noPapers = ImmutableSortedDictionary<string, DossierTick>.Empty;
        var accept = new CompleteWorkItem(intake.Id, intake.Version, "accept", data, noPapers, null, null)
        {
            By = new Actor(handler.Person, handler.Name, handler.Role, handler.Organisation),
        };

        var result = await host.Runner.RunAsync(row.Id, accept);

        var @case = result.ShouldBeOfType<RunResult.Done>(result.ToString()).Case;
        var dueDays = @case.WorkItems.Values.Select(item => @case.Deadlines[item.Deadline!.Value].Due);
        dueDays.Distinct().ShouldBe([new DateOnly(2027, 7, 12)]);
    }
}
