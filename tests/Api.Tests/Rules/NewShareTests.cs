using System.Text.Json;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Rules;

/// <summary>
/// Two thirds become three quarters for one vote, from Monday 12-1-2026. The cell counts twenty full members: fourteen
/// were enough until then, fifteen are needed after it, whenever the vote is typed.
/// </summary>
public abstract class NewShareTests(AHost host)
{
    private const string Rule = "rule/vote.cell.admit",
        Before = "2026-01-09",
        From = "2026-01-12";

    [Fact]
    public async Task A_vote_uses_the_threshold_in_force_on_its_date_and_its_paper_cites_that_regulation()
    {
        var early = await AdmissionAtCellVoteAsync();
        var late = await AdmissionAtCellVoteAsync();
        var lateWithMoreVotes = await AdmissionAtCellVoteAsync();
        var administrator = await host.AdministratorAsync();
        var request = await administrator.OverrideRequestAsync(Rule, From, ("part", 3), ("whole", 4));

        // the preview lists the affected cases
        var preview = await administrator.PreviewOverrideAsync(Rule, request);
        preview.Text("before").ShouldBe("Kết nạp: ít nhất 2/3 đảng viên chính thức của chi bộ tán thành");
        preview.Text("after").ShouldBe("Kết nạp: ít nhất 3/4 đảng viên chính thức của chi bộ tán thành");
        var affectedSteps = preview
            .Items("cases")
            .ToDictionary(row => row.Text("number"), row => row.GetProperty("step").GetString());
        foreach (var @case in new[] { early, late, lateWithMoreVotes })
            affectedSteps[@case.Text("number")].ShouldBe("Chi bộ xét, biểu quyết từng người một");
        (await NeededAsync(early)).ShouldBe(14, "a preview changes nothing");

        await administrator.PostAsJsonAsync($"/api/rules/{Rule}", request).ApprovedAsync(host);
        await administrator.PostAsJsonAsync("/api/simulation/clock", new { advance = "P8D" }).JsonAsync();

        (await VoteAsync(early, Before, 14)).ShouldBe(("reached", "14/20"));
        (await VoteAsync(late, From, 14)).ShouldBe(("not-reached", "15/20"));
        (await VoteAsync(lateWithMoreVotes, From, 15)).ShouldBe(("reached", "15/20"));

        var old = await ResolutionAsync(early, Before);
        old.ShouldContain("Điều lệ Đảng, điều 4.3");
        old.ShouldNotContain("300-QĐ/TW");
        var @new = await ResolutionAsync(lateWithMoreVotes, From);
        @new.ShouldContain("300-QĐ/TW");
        @new.ShouldNotContain("Điều lệ Đảng, điều 4.3");
    }

    /// <summary>An admission on which the cell is to vote.</summary>
    private async Task<JsonElement> AdmissionAtCellVoteAsync()
    {
        var opened = await host.OpenAdmissionAsync();
        (await host.AdvanceAsync(opened.Text("id"), "cell-vote")).ShouldNotBeNull();
        return opened;
    }

    private async Task<(HttpClient Client, JsonElement Item)> OpenAsync(JsonElement @case, string step) =>
        (await host.AdvanceAsync(@case.Text("id"), step)) is var (_, client, item)
            ? (client, item)
            : throw new InvalidOperationException($"{step} does not wait.");

    private async Task<int> NeededAsync(JsonElement @case) =>
        (await OpenAsync(@case, "cell-vote")).Item.GetProperty("vote").GetProperty("needed").GetInt32();

    /// <summary>Enters and confirms a vote. Returns its outcome and the number of votes needed.</summary>
    private async Task<(string Outcome, string Needed)> VoteAsync(JsonElement @case, string day, int @for)
    {
        var (client, item) = await OpenAsync(@case, "cell-vote");
        var sheet = ACase.Examples(item);
        (
            sheet["meetingDate"],
            sheet["present"],
            sheet["issued"],
            sheet["collected"],
            sheet["valid"],
            sheet["for"],
            sheet["against"]
        ) = (day, 20, 20, 20, 20, @for, 20 - @for);
        var confirm = (await client.CompleteAsync(item, sheet, null).JsonAsync()).GetProperty("confirm");
        var teller = await host.AsAsync(confirm.Items("assignees")[0].Text("userName"));
        var counted = await teller
            .CompleteAsync(
                await teller.GetAsync($"/api/work-items/{confirm.Text("workItem")}").JsonAsync(),
                [],
                "confirm"
            )
            .JsonAsync();
        var explanation = counted.Text("explanation");
        return (
            counted.Text("outcome"),
            explanation.Contains("15/20", StringComparison.Ordinal) ? "15/20"
            : explanation.Contains("14/20", StringComparison.Ordinal) ? "14/20"
            : explanation
        );
    }

    /// <summary>The cell's resolution of a day, as it is printed.</summary>
    private async Task<string> ResolutionAsync(JsonElement @case, string day)
    {
        var (client, item) = await OpenAsync(@case, "cell-resolution");
        var data = ACase.Examples(item);
        data["resolutionDate"] = day;
        var issued = (await client.CompleteAsync(item, data, "issued", day).JsonAsync()).GetProperty("case");
        var paper = issued.Items("papers").Single(paper => paper.Text("code") == "6-KNĐ");
        return await (await PortalSession.SignInAsync(host, host.Secretary)).GetAsync(
            $"/cases/{@case.Text("id")}/papers/{Uri.EscapeDataString(paper.Text("id"))}"
        );
    }
}

[Trait("group", "slow")]
public sealed class NewShareOnSqliteTests(AHost host) : NewShareTests(host), IClassFixture<AHost>;

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class NewShareOnPostgresTests(APostgresHost host) : NewShareTests(host), IClassFixture<APostgresHost>;
