using System.Text.Json;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Corrections;
using Procedures.Api.Application.Cases.Requests;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Meetings.Campaigns;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Requests;
using Procedures.Running;
using static Procedures.Api.Tests.Cases.Requests.ARequest;

namespace Procedures.Api.Tests.Cases.Requests;

/// <summary>Asking, answering, passing on and returning. The tests share a host whose clock stands still.</summary>
public sealed class RequestTests(RequestTests.Office office) : IClassFixture<RequestTests.Office>
{
    public sealed class Office : IAsyncLifetime
    {
        internal TimersHost Host { get; private set; } = null!;

        /// <summary>As in a new office, the group of the request's procedure is switched off.</summary>
        public async ValueTask InitializeAsync()
        {
            Host = await TimersHost.StartAsync(Monday);
            var allOff = GroupSwitches.AllOn with { Usual = UnitSwitch.Off };
            var board = RolloutSwitches.Untouched.With(Topic.Find("tasks"), allOff);
            await Host.Get<IDatabase>().WriteAsync([board.BuildStoreCall(), ReferenceDataCache.BuildInvalidateCall()]);
            await Host.Get<ReferenceDataCache>().RefreshAsync(default);
        }

        public ValueTask DisposeAsync() => Host.DisposeAsync();
    }

    private TimersHost Host => office.Host;

    private static NewRequest ToCommune => Usual with { Units = [DemoProvince.Commune.Value] };

    [Fact]
    public async Task Each_unit_gets_a_task_by_the_day_and_the_officer_gets_none()
    {
        var request = await SentAsync(Host);

        (await request.AnswersAsync())
            .Select(answer => answer.Organisation)
            .ShouldBe([Cell, OtherCell], ignoreOrder: true);
        var answer = await request.CaseOfAsync(Cell);
        answer.Name.ShouldBe("Số liệu đầu năm");
        answer.WorkItems.Values.Single().Assignees.Single().Person.ShouldBe(TimersHost.Secretary.Person!.Value);
        answer.Deadlines.Values.Single().Due.ShouldBe(new DateOnly(2027, 1, 8));
        (await request.StateAsync()).WorkItems.Values.SelectMany(item => item.Assignees).ShouldBeEmpty();
    }

    [Fact]
    public async Task Zero_is_an_answer_and_an_empty_number_is_not()
    {
        var request = await SentAsync(Host);

        await Should.ThrowAsync<InvalidOperationException>(() => request.AnswerAsync(Cell, new { }));
        await request.AnswerAsync(Cell, new { q1 = 0 });

        (await request.AnswerOfAsync(Cell)).Values.ToString().ShouldBe("""{"q1":0}""");
        (await request.AnswerOfAsync(OtherCell)).IsSent.ShouldBeFalse();
    }

    [Fact]
    public async Task An_answer_can_be_corrected_until_the_request_is_closed()
    {
        var request = await SentAsync(Host);
        await request.AnswerAsync(Cell, new { q1 = 5 });

        (await CorrectAsync(7)).ShouldBeOfType<RunResult.Done>();
        await request.RaiseAsync(RequestSteps.Close);
        (await CorrectAsync(9)).ShouldBeOfType<RunResult.Refused>();

        (await request.AnswerOfAsync(Cell)).Values.ToString().ShouldBe("""{"q1":7}""");
        (await request.StateAsync()).Outcome.ShouldBe("closed");
        (await request.CaseOfAsync(OtherCell)).Outcome.ShouldBe("silent");

        async Task<RunResult> CorrectAsync(int q1) =>
            await Host.Get<CorrectionCommands>()
                .CorrectAsync(
                    Host.ViewerOf(TimersHost.Secretary),
                    (await request.CaseOfAsync(Cell)).Id,
                    new(RequestSteps.Answer, JsonSerializer.SerializeToElement(new { q1 }), "Đếm lại")
                );
    }

    [Fact]
    public async Task A_returned_answer_is_missing_until_it_is_sent_again()
    {
        var request = await SentAsync(Host);
        await request.AnswerAsync(Cell, new { q1 = 5 });
        await request.AnswerAsync(OtherCell, new { q1 = 1 });

        (await request.ReturnAsync(Cell, CommuneOfficer)).ShouldBeNull();

        (await request.AnswerOfAsync(Cell)).ShouldBe(new() { IsReturned = true });
        (await request.CaseOfAsync(Cell)).WorkItems.Values.Single().Returned!.Reason.ShouldBe("Số chưa khớp");
        await request.AnswerAsync(Cell, new { q1 = 6 });
        (await request.AnswerOfAsync(Cell)).Values.ToString().ShouldBe("""{"q1":6}""");
    }

    [Fact]
    public async Task Neither_the_unit_nor_a_committee_above_the_asker_returns_an_answer()
    {
        var request = await SentAsync(Host);
        await request.AnswerAsync(Cell, new { q1 = 5 });

        (await request.ReturnAsync(Cell, TimersHost.Secretary)).ShouldBe(Refusal.NotAllowed);
        (await request.ReturnAsync(Cell, ProvincialOfficer)).ShouldBe(Refusal.NotAllowed);
    }

    [Fact]
    public async Task The_officer_is_notified_once_when_all_have_answered()
    {
        var request = await SentAsync(Host);
        await request.AnswerAsync(Cell, new { q1 = 5 });
        await request.AnswerAsync(OtherCell, new { q1 = 1 });
        await request.ReturnAsync(Cell, CommuneOfficer);
        await request.AnswerAsync(Cell, new { q1 = 6 });

        var emails = (await Host.EnvelopesAsync()).Where(email => email.Case == request.Id);

        emails.ShouldHaveSingleItem().Person.ShouldBe(CommuneOfficer.Person!.Value);
        (await request.StateAsync()).IsClosed.ShouldBeFalse();
    }

    [Fact]
    public async Task A_cell_sees_neither_the_request_nor_the_answer_of_another_cell()
    {
        var request = await SentAsync(Host);
        await request.AnswerAsync(OtherCell, new { q1 = 1, q2 = new[] { new { c1 = "Hộ ông Mẫu" } } });
        var secretary = Host.ViewerOf(TimersHost.Secretary);
        var cases = Host.Get<CaseQueries>();

        (await cases.CaseAsync(secretary, request.Id, default)).ShouldBeNull();
        (await cases.CaseAsync(secretary, (await request.CaseOfAsync(OtherCell)).Id, default)).ShouldBeNull();
        var board = await Host.Get<CampaignQueries>().BoardAsync(secretary, request.Id, null, null, null, default);
        JsonSerializer.Serialize(board, CaseJson.Options).ShouldNotContain("Hộ ông Mẫu");
    }

    [Fact]
    public async Task A_committee_passes_a_request_on_and_stores_no_numbers_of_its_own()
    {
        var request = await SentAsync(Host, ToCommune, ProvincialOfficer);
        var form = new
        {
            q1 = 99,
            passTo = "cells",
            passDue = "2027-01-07",
        };

        await request.AnswerAsync(DemoProvince.Commune, form, RequestSteps.PassOn);
        await request.AnswerAsync(Cell, new { q1 = 5 });

        var commune = await request.CaseOfAsync(DemoProvince.Commune);
        (await request.CaseOfAsync(Cell)).Parent!.Case.ShouldBe(commune.Id);
        (await request.CaseOfAsync(OtherCell)).Deadlines.Values.Single().Due.ShouldBe(new DateOnly(2027, 1, 7));
        (await request.AnswerOfAsync(DemoProvince.Commune)).ShouldBe(new() { IsPassedOn = true });
        await request.AnswerAsync(DemoProvince.Commune, new { });
        (await request.AnswerOfAsync(DemoProvince.Commune)).ShouldBe(new() { IsPassedOn = true, IsSent = true });
    }

    [Fact]
    public async Task A_request_cannot_be_passed_on_with_a_later_day()
    {
        var request = await SentAsync(Host, ToCommune, ProvincialOfficer);
        var commune = await request.CaseOfAsync(DemoProvince.Commune);

        var result = await new ByExample(Host).TryAsync(
            commune.Id,
            RequestSteps.Answer,
            new { passTo = "cells", passDue = "2027-01-11" },
            RequestSteps.PassOn
        );

        result.ShouldBeOfType<RunResult.Refused>().Refusal.Errors.Keys.ShouldBe([RequestFields.PassDue]);
    }

    [Fact]
    public async Task Returning_a_committees_totals_leaves_its_cells_asked()
    {
        var request = await SentAsync(Host, ToCommune, ProvincialOfficer);
        await request.AnswerAsync(
            DemoProvince.Commune,
            new { passTo = "cells", passDue = "2027-01-07" },
            RequestSteps.PassOn
        );
        await request.AnswerAsync(DemoProvince.Commune, new { });

        (await request.ReturnAsync(DemoProvince.Commune, ProvincialOfficer)).ShouldBeNull();

        (await request.AnswerOfAsync(DemoProvince.Commune)).ShouldBe(new() { IsPassedOn = true, IsReturned = true });
        (await request.CaseOfAsync(Cell)).IsClosed.ShouldBeFalse();
    }

    [Fact]
    public async Task The_province_reaches_each_cell_once_through_the_committees_and_closes_them_all()
    {
        var request = await SentAsync(Host, Usual with { Scope = RequestScope.Cells }, ProvincialOfficer);
        var tree = TimersHost.Demo.Directory();
        var today = Host.Clock.Today;
        bool IsCell(OrganisationId unit) => OrganisationTypes.IsCell(tree.TypeAt(unit, today));

        var asked = (await request.AnswersAsync()).Select(answer => answer.Organisation);

        asked.Where(IsCell).ShouldBe(tree.WithinAt(tree.Root, today).Where(IsCell), ignoreOrder: true);
        (await request.CaseOfAsync(Cell)).Deadlines.Values.Single().Due.ShouldBe(new DateOnly(2027, 1, 7));
        (await request.RaiseAsync(request.Id, RequestSteps.Close, ProvincialOfficer)).ShouldBeNull();
        (await request.AnswersAsync()).ShouldAllBe(answer => answer.Outcome == "silent");
    }

    [Fact]
    public async Task Nobody_is_asked_for_figures_that_the_system_knows()
    {
        var request = await SentAsync(Host, Usual with { Questions = [new("Số đảng viên") { Figure = "members" }] });

        (await request.StateAsync()).Outcome.ShouldBe("known");
        (await request.AnswersAsync()).ShouldBeEmpty();
    }

    public static TheoryData<string, string> Mistakes =>
        new()
        {
            { """{ "questions": [] }""", "questions" },
            {
                """{ "questions": [{ "text": "Có họp không?", "kind": "choice", "items": ["Có"] }] }""",
                "questions[0].items"
            },
            { """{ "questions": [{ "text": "Danh sách", "kind": "table" }] }""", "questions[0].items" },
            { """{ "due": "2027-01-03" }""", "due" },
            { """{ "units": [] }""", "units" },
            { $$"""{ "units": [{{DemoProvince.CellOfEight.Value}}] }""", "units" },
            { $$"""{ "units": [{{DemoProvince.Commune.Value}}] }""", "units" },
        };

    [Theory, MemberData(nameof(Mistakes))]
    public async Task A_request_with_a_mistake_is_refused_at_its_field(string mistake, string path)
    {
        var body = FormFields.Overlay(
            JsonSerializer.SerializeToElement(Usual, CaseJson.Options),
            JsonElement.Parse(mistake)
        );

        var result = await TrySendAsync(Host, body.Deserialize<NewRequest>(CaseJson.Options)!);

        result.Refusal.ShouldNotBeNull().Errors.Keys.ShouldBe([path]);
    }

    [Fact]
    public async Task A_committee_and_one_of_its_cells_cannot_both_be_asked()
    {
        var both = Usual with { Units = [DemoProvince.Commune.Value, Cell.Value] };

        (await TrySendAsync(Host, both, ProvincialOfficer)).Refusal.ShouldNotBeNull().Errors.Keys.ShouldBe(["units"]);
    }

    [Theory, InlineData(Roles.CommitteeSecretary), InlineData(Roles.Clerk)]
    public async Task The_provinces_leader_or_clerk_sends_a_request_without_its_officer(string role)
    {
        var request = await SentAsync(Host, Usual, TimersHost.As(role, DemoProvince.Province));

        (await request.AnswersAsync()).Length.ShouldBe(2);
    }

    [Fact]
    public async Task A_cells_secretary_cannot_send_a_request() =>
        (await TrySendAsync(Host, Usual, TimersHost.Secretary)).Refusal.ShouldBe(Refusal.NotAllowed);
}
