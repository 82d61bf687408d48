using System.Net.Http.Json;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;

namespace Procedures.Api.Tests.Register.Seats;

/// <summary>Nobody changes who votes alone and unseen. Each test changes a body of its own.</summary>
public sealed class VoteBaseTests(AHost host) : IClassFixture<AHost>
{
    private const string Officer = TheRecords.Province;
    private const string Today = "2026-01-05";

    [Fact]
    public async Task Removing_seats_waits_for_a_second_person_who_reads_before_and_after()
    {
        var seats = await SeatsAsync(2, "standing-committee");

        var request = await AskAsync(
            TheRecords.Commune,
            "/api/seats",
            new { replaces = seats[2..], reason = "Ghi nhầm" }
        );

        request.Texts("lines")[0].ShouldMatch(@"Ban thường vụ.*: từ 01/07/2025.* → chưa từng là ủy viên");
        (await SeatsAsync(2, "standing-committee")).Length.ShouldBe(seats.Length);
        await ApproveAsync(request);
        (await SeatsAsync(2, "standing-committee")).Length.ShouldBe(2);
        (await NoticesAsync("bithu.xa01")).ShouldContain(mail => mail.Contains("Ban thường vụ"));
    }

    [Fact]
    public async Task A_change_in_a_cell_waits_if_it_reaches_back_and_is_otherwise_reported_to_the_secretary()
    {
        var members = await VotersAsync(16);

        var request = await AskAsync(
            Officer,
            $"/api/members/{members[^1]}/change",
            new { exempt = true, from = "2026-01-02" }
        );
        request.Texts("lines").ShouldContain(line => line.Contains('→'));
        (await NoticesAsync("bithu.o16")).ShouldBeEmpty();

        await host.DoAsync(Officer, $"/api/members/{members[^2]}/change", new { exempt = true, from = Today });
        (await NoticesAsync("bithu.o16")).ShouldHaveSingleItem().ShouldContain("đổi người biểu quyết từ 05/01/2026");

        await host.DoAsync(
            Officer,
            $"/api/members/{members[^3]}/correct",
            new { name = "Lê Văn Mẫu Mới", reason = "Sai tên" }
        );
        (await NoticesAsync("bithu.o16")).Length.ShouldBe(1, "a name changes no vote");
    }

    [Fact]
    public async Task A_change_under_a_waiting_vote_waits_and_the_page_of_the_vote_says_so()
    {
        var robot = new Robot(host);
        var applicant = new
        {
            kind = "applicant",
            name = "Người Mẫu Một",
            birthDate = "1996-03-10",
        };
        var id = (await robot.OpenAsync("admission", applicant)).Text("id");
        var vote = (await robot.DriveAsync(id, until: "cell-vote")).Items("openWorkItems").Single().Text("id");
        var page = await host.ScreenAsync(host.Secretary, $"/work-items/{vote}");
        Screen.Words(page.Main).ShouldNotContain("sau khi việc này mở");

        var member = (await VotersAsync(host.Cell))[^1];
        await ApproveAsync(
            await AskAsync(Officer, $"/api/members/{member}/change", new { exempt = true, from = Today })
        );

        await page.OpenAsync(page.Address);
        Screen
            .Words(page.Main)
            .ShouldContain("Danh sách người biểu quyết đã đổi ngày 05/01/2026, sau khi việc này mở.");
    }

    [Fact]
    public async Task Other_acts_that_decide_who_is_competent_or_what_is_needed_wait_too()
    {
        var member = (await VotersAsync(18))[^1];
        var managed = new { subject = member, values = new { by = "Tỉnh ủy", from = Today } };
        await ApproveAsync(
            await AskAsync(Officer, "/api/earlier-records/managed-above", new { rows = new[] { managed } })
        );
        (await host.GetAsync(Officer, $"/api/earlier-records/managed-above?subject={member}"))
            .Items()
            .ShouldHaveSingleItem();

        await AskAsync(
            Officer,
            "/api/organisations/18/move",
            new
            {
                parent = 1,
                from = Today,
                paperNumber = "1-QĐ/TU",
                paperDate = Today,
            }
        );

        var typed = new
        {
            comparator = "at-least",
            part = 1,
            whole = 3,
            @base = "vote.base.cell",
            sentence = "Một phần ba",
        };
        await AskAsync(
            TheRecords.Administrator,
            "/api/rules/rule/vote.cell.admit",
            new
            {
                from = Today,
                state = "assumed",
                reason = "Thử",
                typed,
            }
        );
    }

    [Fact]
    public async Task An_unconfirmed_account_changes_no_voters_and_not_its_own_phone_number()
    {
        const string User = "tochuc.congty";
        var me = await host.GetAsync(User, "/api/me");
        var place = me.Items("posts")[0].GetProperty("organisation").Id();
        var member = (await VotersAsync(place)).Last(person => person != me.Id("person"));
        var slip = await host.TryAsync(
                TheRecords.Administrator,
                $"/api/users/{me.Id("person")}/one-time-password",
                new { }
            )
            .ApprovedAsync(host);
        var client = await SignInWithAsync(User, slip[0].Text("oneTimePassword"));

        await client
            .PostAsJsonAsync($"/api/members/{member}/change", new { exempt = true, from = Today })
            .ProblemAsync(403, "unconfirmed");
        await client
            .PostAsJsonAsync(
                "/api/seats",
                new { replaces = await SeatsAsync(place, "full-committee"), reason = "Nhầm" }
            )
            .ProblemAsync(403, "unconfirmed");
        using var phone = await client.PostAsJsonAsync(
            "/api/users/contacts",
            new { rows = new[] { new { person = me.Id("person"), phone = "0912345678" } } }
        );
        (await phone.Content.ReadAsStringAsync()).ShouldContain("chưa tự đổi được số di động");
    }

    [Fact]
    public async Task A_page_that_was_opened_before_a_seat_was_ended_keeps_that_end()
    {
        var seat = (await SeatsAsync(3, "full-committee"))[^1];
        var address =
            $"/organisations/3/bodies?body=full-committee&person={seat.Id("person")}&since={seat.Text("from")}";
        var stale = await host.ScreenAsync(Officer, address);
        var other = await host.ScreenAsync(TheRecords.Commune, address);
        other.Type("to", "31/12/2025");
        other.Type("reason", "Thôi tham gia");
        await other.PressMainAsync();
        await ApproveAsync(await NewestAsync(TheRecords.Commune));

        stale.Type("from", "15/07/2025");
        stale.Type("reason", "Sai ngày bắt đầu");
        await stale.PressMainAsync();

        (await NewestAsync(Officer))
            .Texts("lines")[0]
            .ShouldEndWith("từ 01/07/2025 đến hết 31/12/2025 → từ 15/07/2025 đến hết 31/12/2025");
    }

    private async Task<HttpClient> SignInWithAsync(string userName, string oneTimePassword)
    {
        var client = host.Factory.CreateClient();
        var first = await client
            .PostAsJsonAsync("/api/sign-in", new { userName, password = oneTimePassword })
            .JsonAsync();
        client.DefaultRequestHeaders.Authorization = new("Bearer", first.Text("accessToken"));
        var chosen = await client
            .PostAsJsonAsync("/api/account/password", new { old = oneTimePassword, @new = "mot mat khau rat dai 2026" })
            .JsonAsync();
        client.DefaultRequestHeaders.Authorization = new("Bearer", chosen.Text("accessToken"));
        return client;
    }

    private async Task<JsonElement> AskAsync(string user, string address, object body)
    {
        await host.TryAsync(user, address, body).ProblemAsync(409, "awaits-approval");
        return await NewestAsync(user);
    }

    private async Task<JsonElement> NewestAsync(string user) =>
        (await host.GetAsync(user, "/api/approvals")).Items()[0];

    private Task<JsonElement[]> ApproveAsync(JsonElement request) =>
        host.ApproveAsync($"/api/approvals/{request.Id("number")}");

    private async Task<JsonElement[]> SeatsAsync(int organisation, string body) =>
        [
            .. (await host.GetAsync(Officer, $"/api/seats?organisation={organisation}"))
                .Items()
                .Where(seat => seat.Text("body") == body),
        ];

    /// <summary>The full members who hold no seat.</summary>
    private async Task<int[]> VotersAsync(int organisation)
    {
        var seated = host
            .Factory.Services.GetRequiredService<ReferenceDataCache>()
            .Current.Directory.AllSeats.Select(seat => seat.Person.Value);
        var members = await host.GetAsync(Officer, $"/api/members?organisation={organisation}&state=official");
        return [.. members.Items().Select(member => member.Id()).Except(seated).Order()];
    }

    /// <summary>The texts of the emails that tell a person of changed voters.</summary>
    private async Task<string[]> NoticesAsync(string user)
    {
        var person = (await host.GetAsync(user, "/api/me")).Id("person");
        var mails = (await host.GetAsync(TheRecords.Administrator, "/api/outbox?kind=vote-base")).Items();
        var texts = new List<string>();
        foreach (var mail in mails.Where(mail => mail.Id("person") == person && mail.Text("kind") == "vote-base"))
            texts.Add(
                Screen.Words(
                    (
                        await host.ScreenAsync(
                            TheRecords.Administrator,
                            $"/administration/outbox/{mail.GetProperty("id")}"
                        )
                    ).Find("[aria-labelledby=subject]")!
                )
            );
        return [.. texts];
    }
}
