using Procedures.Api.Host.Http;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation.Demo;

[Trait("group", "slow")]
public sealed class RobotTests(AHost host) : IClassFixture<AHost>
{
    [Fact]
    public async Task A_second_procedure_of_the_same_matter_runs_to_its_end_too()
    {
        var administrator = await host.AdministratorAsync();
        var workflow = await administrator.DefinitionAsync("admission");
        foreach (var stamp in new[] { "id", "version", "links" })
            workflow.Remove(stamp);
        (workflow["definitionId"], workflow["name"]) = ("admission-of-officers", "Kết nạp cán bộ");
        await administrator.SaveAsync(workflow, publish: true).SavedAsync();
        var robot = new Robot(host);
        var admitted = await robot.DriveAsync((await robot.OpenWithExamplesAsync("admission-of-officers")).Text("id"));
        admitted.Text("outcome").ShouldBe("admitted", string.Join(" → ", robot.StepsTaken));
    }

    [Fact, Trait("group", "procedures")]
    public async Task A_robot_that_knows_only_the_api_admits_an_applicant_and_a_year_later_recognises_the_member()
    {
        var robot = new Robot(host);
        var opened = await robot.OpenWithExamplesAsync("admission");
        var admitted = await robot.DriveAsync(opened.Text("id"));
        admitted.Text("state").ShouldBe("finished");
        admitted.Text("outcome").ShouldBe("admitted", string.Join(" → ", robot.StepsTaken));
        var person = admitted.GetProperty("subject").GetProperty("id").GetInt32();

        var secretary = await host.AsAsync(host.Secretary);
        var member = (await secretary.GetAsync($"/api/members/{person}").JsonAsync()).GetProperty("member");
        member.Text("state").ShouldBe("probationary");
        var probationEnd = member.Text("probationEnd");

        await host.Factory.Services.SwitchOffAllButAsync("recognition");
        var run = (await robot.MoveClockAsync(new { advance = "P12M" })).GetProperty("ran");
        run.GetProperty("opened")
            .GetInt32()
            .ShouldBeGreaterThan(0, "the daily job opens the recognitions that the register calls for");
        var recognition = (await secretary.GetAsync("/api/cases?procedure=recognition&state=running").JsonAsync())
            .Items()
            .Single(row => row.GetProperty("subject").GetProperty("id").GetInt32() == person);
        // a second case cannot be opened manually
        var problem = await secretary
            .PostAsJsonAsync(
                "/api/cases",
                new
                {
                    procedure = "recognition",
                    organisation = host.Cell,
                    subject = new { kind = "member", id = person },
                }
            )
            .ProblemAsync(409, "already-open");
        problem.GetProperty("case").Text("id").ShouldBe(recognition.Text("id"));

        var recognised = await robot.DriveAsync(recognition.Text("id"));
        recognised.Text("state").ShouldBe("finished");
        recognised.Text("outcome").ShouldBe("recognised", string.Join(" → ", robot.StepsTaken));

        member = (await secretary.GetAsync($"/api/members/{person}").JsonAsync()).GetProperty("member");
        member.Text("state").ShouldBe("official");
        member.Text("officialDate").ShouldBe(probationEnd);

        // nobody has touched a history, and every case replays to what is stored
        foreach (var row in (await secretary.GetAsync("/api/cases").JsonAsync()).Items())
            (await secretary.PostAsync($"/api/cases/{row.Text("id")}/verify", null).JsonAsync())
                .GetProperty("whole")
                .GetBoolean()
                .ShouldBeTrue();
        using var report = new StringWriter();
        (await host.Factory.Services.VerifyAsync(report)).ShouldBe(0, report.ToString());
    }
}
