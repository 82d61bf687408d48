namespace Procedures.Api.Tests.Endpoints;

/// <summary>A case that rests: what was late is told so, and is as late when it goes on.</summary>
public sealed class PausingTests(AHost host) : IClassFixture<AHost>
{
    [Fact]
    public async Task A_late_deadline_is_told_as_late_while_its_case_rests_and_afterwards()
    {
        const string Step = "plan-verification";
        var id = (await host.OpenAdmissionAsync()).Text("id");
        await new Robot.Robot(host).DriveAsync(id, until: Step);
        var secretary = await host.AsAsync(host.Secretary);
        async Task<(string Due, string Words)> DeadlineAsync() =>
            (await secretary.GetAsync($"/api/cases/{id}").JsonAsync())
                .Items("deadlines")
                .Single(one => one.Text("of") == Step)
                is var deadline
                ? (deadline.Text("due"), deadline.Text("words"))
                : default;
        await secretary.PostAsJsonAsync("/api/simulation/clock", new { advance = "P40D" }).JsonAsync();
        var late = await DeadlineAsync();
        late.Words.ShouldStartWith("Quá hạn ");

        await secretary.PostAsJsonAsync($"/api/cases/{id}/suspend", new { reason = "Chờ kết luận" }).JsonAsync();
        (await DeadlineAsync()).ShouldBe(
            (late.Due, late.Words.Replace("Quá hạn", "Tạm dừng, đã quá hạn", StringComparison.Ordinal))
        );
        await secretary.PostAsJsonAsync($"/api/cases/{id}/resume", new { reason = "Đã có kết luận" }).JsonAsync();
        (await DeadlineAsync()).ShouldBe(late);
    }
}
