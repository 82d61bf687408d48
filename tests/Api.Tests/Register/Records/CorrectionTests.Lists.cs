using System.Net;
using System.Text.Json;
using Procedures.Api.Application.Cases.Corrections;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Tests.Papers;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Running;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Register.Records;

/// <summary>Papers that list many cases. A grassroots cell rates its members, and decides by itself.</summary>
public abstract partial class CorrectionTests
{
    private const int RatingCell = 18;
    private const string Minutes = "cell-vote-1";

    [Fact]
    public async Task One_meeting_has_one_set_of_minutes_and_one_correction_puts_its_place_right()
    {
        var members = await host.PlainMembersAsync(RatingCell);
        var chair = members[0];
        var taker = members[1];
        var teller = members[2];
        var meeting = new
        {
            meetingDate = "2026-01-04",
            place = "Nhà văn hóa thôn 77",
            chair,
            minutesTaker = taker,
            standIn = members[3],
            tellers = new[] { new { member = teller }, new { member = members[4] } },
        };
        string[] cases = [await RatingAsync(chair), await RatingAsync(taker), await RatingAsync(teller)];
        foreach (var id in cases)
            await RateUntilAsync(id, "cell-report", meeting);

        var minutes = await OnlyMinutesAsync(cases);
        minutes.ShouldContain($"Chủ trì: {await NameAsync(chair)}; thư ký ghi biên bản: {await NameAsync(taker)}.");
        minutes.ShouldContain($"chủ trì: {await NameAsync(members[3])}.");
        minutes.ShouldContain($"ghi biên bản: {await NameAsync(members[3])}.");
        minutes.ShouldContain($"kiểm phiếu: {await NameAsync(members[4])}.");
        minutes.Split("NGƯỜI KIỂM PHIẾU").Length.ShouldBe(3, "both tellers sign");

        var address = $"/api/cases/{cases[2]}/correct/cell-vote";
        var correction = Correction(new { place = "Nhà văn hóa thôn 7" });
        var preview = await host.DoAsync(SecretaryOf(RatingCell), $"{address}/preview", correction);
        preview
            .Texts("follows")
            .ShouldContain(line =>
                line.StartsWith("Sửa luôn cho 2 hồ sơ khác của cùng cuộc họp: ", StringComparison.Ordinal)
            );
        (await FollowsOfReopeningAsync(cases[2], new { place = "Nhà văn hóa thôn 7" })).ShouldContain(line =>
            line.StartsWith("Sửa luôn cho 2 hồ sơ khác", StringComparison.Ordinal)
        );
        (await host.DoAsync(SecretaryOf(RatingCell), address, correction)).Text("state").ShouldBe("proposed");
        await host.DoAsync(Province, $"{address}/answer", new { agrees = true });

        foreach (var id in cases)
        {
            var vote = (await host.CaseAsync(id)).GetProperty("data").GetProperty("cell-vote");
            vote.Text("place").ShouldBe("Nhà văn hóa thôn 7");
        }
        minutes = await OnlyMinutesAsync(cases);
        minutes.ShouldContain("Địa điểm: Nhà văn hóa thôn 7.");
        minutes.Split("“Nhà văn hóa thôn 77” sửa thành “Nhà văn hóa thôn 7”").Length.ShouldBe(2, "it is said once");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_tellers_corrected_name_is_on_the_minutes_and_the_form_keeps_the_old_one_with_its_note()
    {
        var members = await host.PlainMembersAsync(RatingCell);
        await RenameAsync(members[^1], "Lò Văn Đếm", 1951);
        await RenameAsync(members[^2], "Lò Văn Đếm", 1953);
        var id = await RatingAsync(members[^3]);
        var meeting = new { meetingDate = "2026-01-01", tellers = new[] { new { member = members[^1] } } };
        await RateUntilAsync(id, "cell-report", meeting);

        await RenameAsync(members[^1], "Lò Văn Điểm", 1952);

        var minutes = await OnlyMinutesAsync([id]);
        minutes.ShouldContain("Người kiểm phiếu: Lò Văn Điểm.");
        minutes.ShouldContain("“Lò Văn Đếm” sửa thành “Lò Văn Điểm”");
        $"{await host.GetAsync(Province, $"/api/cases/{id}/content")}".ShouldContain("1951)");

        Task RenameAsync(int member, string name, int year) =>
            host.DoAsync(
                Province,
                $"/api/members/{member}/correct",
                new
                {
                    name,
                    birthDate = $"10/03/{year}",
                    reason = "Theo lý lịch",
                }
            );
    }

    [Fact]
    public async Task A_sheet_is_not_corrected_while_one_of_its_rows_waits_to_be_confirmed()
    {
        // the row is left waiting, so no other rating shares this cell
        const int Cell = 25;
        var members = await host.PlainMembersAsync(Cell);
        var (final, waiting) = (await RatingAsync(members[0], Cell), await RatingAsync(members[1], Cell));
        var meeting = new { meetingDate = "2026-01-02", place = "Nhà văn hóa" };
        await RateUntilAsync(final, "cell-report", meeting);
        await RateUntilAsync(waiting, "cell-vote", meeting);
        var deputy = (await host.GetAsync($"phobithu.o{Cell}", "/api/me")).Id("person");
        await host.SendAsync(
                waiting,
                new
                {
                    meeting.meetingDate,
                    meeting.place,
                    secondPerson = deputy,
                }
            )
            .JsonAsync();

        var officer = await host.AsAsync(Province);

        await officer
            .PostAsJsonAsync($"/api/cases/{final}/correct/cell-vote", Correction(new { place = "Trường học" }))
            .ProblemAsync(422, "correction-blocked");
    }

    [Fact]
    public async Task A_decision_stays_in_force_except_for_the_row_that_was_reopened()
    {
        var members = (await host.PlainMembersAsync(RatingCell))[^2..];
        var unchanged = await RatingAsync(members[0]);
        var redone = await RatingAsync(members[1]);
        var meeting = new { meetingDate = "2026-01-05" };
        await RateUntilAsync(unchanged, "notify", meeting, number: "71");
        await RateUntilAsync(redone, "notify", meeting, number: "71");
        await host.Get<FrozenPapers>().FreezeWaitingAsync(TestContext.Current.CancellationToken);

        await host.DoAsync(Province, $"/api/cases/{redone}/reopen-from/cell-vote", new { reason = "Đếm nhầm phiếu" });
        await RateUntilAsync(redone, "notify", meeting, number: "72");

        foreach (var id in (string[])[unchanged, redone])
        {
            var notice = (await PaperAsync(id, "decision-1"))
                .Notices.ShouldHaveSingleItem()
                .GetText(Language.Vietnamese);
            notice.ShouldStartWith($"Hết hiệu lực một phần. Phần về {await NameAsync(members[1])}");
            notice.ShouldEndWith("bằng văn bản số 72 ngày 05/01/2026. Các phần khác vẫn có hiệu lực.");
        }
        var otherMember = new Viewer("", new PersonId(members[0]), "", "", [], false, new(2026, 1, 5));
        (await VoidRowsAsync(unchanged, otherMember)).ShouldBeEmpty("they may not see the reopened case");

        var amending = (await PaperAsync(redone, "decision-2")).Html;
        amending.ShouldContain("sửa đổi Quyết định số 71-QĐ/CB, ngày 05/01/2026");
        amending.ShouldNotContain("100");
        (await PaperAsync(redone, "cell-report-4")).Html.ShouldContain("sửa đổi Báo cáo số 71-BC/CB,");

        var page = await host.GetAsync(Province, $"/api/members/{members[1]}");
        var history = page.Items("ratings")[0].Texts("story").ToList();
        var vote = history.FindIndex(line => line.Contains("phiếu", StringComparison.Ordinal));
        var voided = history.FindIndex(line => line.Contains("quyết định 71", StringComparison.Ordinal));
        vote.ShouldBeGreaterThan(voided, string.Join('\n', history));
    }

    [Fact]
    public void A_corrected_count_is_named_by_its_grade()
    {
        var views = host.Get<ViewContexts>();
        var context = views.Context(views.ProvinceReader(), Language.Vietnamese);
        var discipline = ScenarioPapers.All.Single(definition => definition.Id == "member-discipline");
        var correction = new StepCorrected("cell-vote", Entry: 1, Votes(12), Votes(11), "Đếm nhầm");

        var change = FormChanges.Describe(correction, discipline, seesPrivate: true, context).ShouldHaveSingleItem();

        change.Label.ShouldContain("khiển trách", Case.Insensitive);

        static JsonElement Votes(int count) =>
            JsonSerializer.SerializeToElement(new { votes = new[] { new { grade = "reprimand", count } } });
    }

    private async Task<IReadOnlyList<string>> FollowsOfReopeningAsync(string id, object values)
    {
        var me = await host.GetAsync(Province, "/api/me");
        var officer = host.Get<ViewContexts>().ProvinceReader() with { Person = new(me.Id("person")) };
        var reopening = new StepCorrection("cell-vote", JsonSerializer.SerializeToElement(values), "Đếm nhầm")
        {
            Reopens = true,
        };
        var (plan, refusal) = await host.Get<FixPlanner>()
            .PlanAsync(officer, new CaseId(Guid.Parse(id)), reopening, Language.Vietnamese);
        return plan.ShouldNotBeNull(refusal?.Code).Preview.Follows;
    }

    private async Task<string> RatingAsync(int member, int cell = RatingCell)
    {
        var opening = new
        {
            procedure = "member-rating",
            organisation = cell,
            subject = new { kind = "member", id = member },
            period = "2025",
            data = new { },
        };
        return (await host.DoAsync(SecretaryOf(cell), "/api/cases", opening)).Text("id");
    }

    /// <summary>Sends each step with its examples, until a step waits.</summary>
    /// <param name="number">of the report and of the decision</param>
    private async Task RateUntilAsync(string id, string until, object meeting, string? number = null)
    {
        while (
            (await host.CaseAsync(id)).Items("openWorkItems")[0].GetProperty("step").Text("id") is var step
            && step != until
        )
        {
            var typed = step switch
            {
                "cell-vote" => meeting,
                "cell-report" or "decision" => new { number },
                _ => null,
            };
            await host.SendAsync(id, typed).JsonAsync();
        }
    }

    private async Task<string> NameAsync(int member) => (await host.MemberAsync(member)).Text("name");

    private async Task<PrintedPaperView> PaperAsync(string id, string paper)
    {
        var reader = host.Get<ViewContexts>().ProvinceReader();
        return (await host.Get<PaperQueries>().FindAsync(reader, new(Guid.Parse(id)), paper, Language.Vietnamese))!;
    }

    private async Task<List<VoidRow>> VoidRowsAsync(string id, Viewer reader)
    {
        var found = (await host.Get<CaseStore>().FindAsync(ReadScope.ForSystem, new(Guid.Parse(id))))!;
        var context = host.Get<ViewContexts>().Context(reader, Language.Vietnamese);
        var papers = CasePapers.List(found.Entries, found.Definition, context);
        var decision = papers.Single(paper => paper.Step == "decision");
        return await host.Get<VoidRows>().ListAsync(new(decision, found, papers), context);
    }

    private async Task<string> OnlyMinutesAsync(string[] cases)
    {
        var copies = new HashSet<string>();
        foreach (var id in cases)
            copies.Add(WebUtility.HtmlDecode((await PaperAsync(id, Minutes)).Sheet));
        return copies.ShouldHaveSingleItem();
    }
}
