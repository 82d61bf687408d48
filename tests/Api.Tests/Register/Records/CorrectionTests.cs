using System.Net;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Meetings;
using Procedures.Api.Tests.Shared.Endpoints;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Register.Records;

/// <summary>Correcting what was sent. Each test has the January meeting of a cell of its own.</summary>
public abstract partial class CorrectionTests(AHost host)
{
    private static object Correction(object data) => new { data, reason = "Bấm nhầm tên" };

    private async Task<(string Case, string Address, int[] Members)> HeldAsync(int cell, int absent = 1)
    {
        var meeting = await host.MeetingAsync(cell);
        var members = await host.PlainMembersAsync(cell);
        await host.SendAsync(meeting, MeetingForm(members[^absent..])).JsonAsync();
        return (meeting, $"/api/cases/{meeting}/correct/meeting", members);
    }

    [Fact]
    public async Task The_author_corrects_a_text_at_once_and_the_minutes_get_a_correction_sheet()
    {
        var (meeting, address, _) = await HeldAsync(21);
        var minutes = await host.FrozenTextAsync(meeting, "meeting-1");

        var answer = await host.DoAsync(
            SecretaryOf(21),
            address,
            Correction(new { conclusion = "Giao chi ủy <sửa> đường" })
        );

        answer.Text("state").ShouldBe("corrected");
        var @case = await host.CaseAsync(meeting);
        @case.Text("state").ShouldBe("finished");
        @case.GetProperty("data").GetProperty("meeting").Text("conclusion").ShouldBe("Giao chi ủy <sửa> đường");
        (await host.FrozenTextAsync(meeting, "meeting-1")).ShouldBe(minutes);
        var sheet = await host.WordAsync(meeting, @case.Items("papers")[^1].Text("id"));
        sheet.ShouldContain("Giao chi ủy &lt;sửa&gt; đường");
        sheet.ShouldContain("Bấm nhầm tên");
        (await host.GetAsync(Province, $"/api/cases/{meeting}/history")).GetRawText().ShouldContain("→ Giao chi ủy");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_wrong_absentee_waits_for_the_officer_above_and_then_records_and_figures_follow()
    {
        var (meeting, address, members) = await HeldAsync(22, absent: 2);
        var wrong = members[^1];
        var right = members[^3];
        var correction = Correction(new { roll = Roll(right), rest = "present" });

        var preview = await host.DoAsync(SecretaryOf(22), $"{address}/preview", correction);
        preview
            .Items("changes")
            .Select(change => change.Text("now"))
            .Order()
            .ShouldBe(["Có mặt", "Có mặt", "Vắng không lý do"]);
        preview.Texts("askedOf").ShouldNotBeEmpty();
        (await host.DoAsync(SecretaryOf(22), address, correction)).Text("state").ShouldBe("proposed");
        (await host.CountRecordsAsync("absence", wrong)).ShouldBe(1, "nothing changes until it is approved");
        await host.TryAsync(SecretaryOf(22), $"{address}/answer", new { agrees = true })
            .ProblemAsync(403, "not-allowed");

        (await CasesAwaitingConsentAsync()).ShouldContain(meeting);
        await host.DoAsync(Commune, $"{address}/answer", new { agrees = true });

        (await CasesAwaitingConsentAsync()).ShouldNotContain(meeting);
        (await host.CountRecordsAsync("absence", wrong), await host.CountRecordsAsync("absence", right)).ShouldBe(
            (0, 1)
        );
        var counted = await host.Get<MeetingStore>().ListAsync(ReadScope.ForSystem, "/", ["cell-meeting"], ["2026-01"]);
        var figure = counted.Single(row => row.Cell.Value == 22);
        (figure.Expected - figure.Attended).ShouldBe(1);
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_declined_correction_changes_nothing_and_needs_a_reason()
    {
        var (meeting, address, members) = await HeldAsync(23);
        await host.DoAsync(SecretaryOf(23), address, Correction(new { roll = Roll(), rest = "present" }));

        await host.TryAsync(Commune, $"{address}/answer", new { agrees = false }).ProblemAsync(422, "reason-missing");
        await host.DoAsync(Commune, $"{address}/answer", new { agrees = false, reason = "Sổ biên bản ghi vắng" });

        (await host.CountRecordsAsync("absence", members[^1])).ShouldBe(1);
        (await CasesAwaitingConsentAsync()).ShouldNotContain(meeting);
        await host.TryAsync(Commune, $"{address}/answer", new { agrees = true }).ProblemAsync(409, "already-done");
    }

    [Fact]
    public async Task A_correction_that_would_change_the_outcome_or_later_steps_is_refused()
    {
        var (_, address, members) = await HeldAsync(24);
        object[] deciding =
        [
            new { roll = Roll(members), rest = "present" },
            new { numbered = true, paper = "resolution" },
            new { proposal = "Đề nghị sửa đường" },
        ];

        foreach (var data in deciding)
            await host.TryAsync(Commune, address, Correction(data)).ProblemAsync(422, "correction-decides");
    }

    [Fact]
    public async Task A_correction_is_checked_like_the_form_and_is_not_for_strangers()
    {
        var (_, address, members) = await HeldAsync(25);

        var refused = await host.TryAsync(SecretaryOf(25), address, Correction(new { chair = members[^1] }))
            .ProblemAsync(422, "invalid");
        refused.GetProperty("errors").Texts("chair").Single().ShouldContain("không có mặt");
        await host.TryAsync(SecretaryOf(25), address, Correction(new { })).ProblemAsync(422, "nothing-changed");
        await host.TryAsync(SecretaryOf(25), address, new { data = new { place = "Nhà rông" } })
            .ProblemAsync(422, "reason-missing");
        (await host.TryAsync(SecretaryOf(24), address, Correction(new { place = "Nhà rông" }))).StatusCode.ShouldBe(
            HttpStatusCode.NotFound
        );
    }

    [Fact]
    public async Task A_value_printed_on_an_issued_paper_cannot_be_corrected_silently()
    {
        var meeting = await host.MeetingAsync(18);
        var form = MeetingForm();
        (form["numbered"], form["paper"]) = (true, "resolution");
        await host.SendAsync(meeting, form).JsonAsync();
        await host.SendAsync(meeting).JsonAsync();
        var address = $"/api/cases/{meeting}/correct/meeting";

        await host.TryAsync(SecretaryOf(18), address, Correction(new { conclusion = "Khác hẳn" }))
            .ProblemAsync(422, "correction-changes-paper");
        (await host.DoAsync(SecretaryOf(18), address, Correction(new { minutesKeptAt = "Tủ số 2" })))
            .Text("state")
            .ShouldBe("corrected");
    }

    [Fact]
    public async Task A_reopening_takes_back_the_records_of_the_step_and_of_its_corrections()
    {
        var (meeting, address, members) = await HeldAsync(19);
        await host.DoAsync(
            Commune,
            address,
            Correction(new { roll = Roll(members[^1], members[^2]), rest = "present" })
        );
        var reopen = $"/api/cases/{meeting}/reopen-from/meeting";

        await host.TryAsync(SecretaryOf(19), reopen, new { reason = "Sai ngày" }).ProblemAsync(403, "not-allowed");
        (await host.GetAsync(Commune, reopen)).Texts("papers").ShouldNotBeEmpty();
        await host.DoAsync(Commune, reopen, new { reason = "Sai ngày" });

        (
            await host.CountRecordsAsync("absence", members[^1]),
            await host.CountRecordsAsync("absence", members[^2])
        ).ShouldBe((0, 0));
        (await host.CaseAsync(meeting)).Items("papers").ShouldAllBe(paper => paper.GetProperty("lapsed").GetBoolean());
        await host.SendAsync(meeting, MeetingForm(members[^2])).JsonAsync();
        (await host.CaseAsync(meeting)).Text("outcome").ShouldBe("held");
        (await host.CountRecordsAsync("absence", members[^2])).ShouldBe(1);
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task No_officer_corrects_their_own_absence_alone()
    {
        var officer = (await host.GetAsync(Commune, "/api/me")).Id("person");
        var meeting = await host.MeetingAsync((await host.MemberAsync(officer)).GetProperty("cell").Id());
        await host.SendAsync(meeting, MeetingForm(officer)).JsonAsync();
        var address = $"/api/cases/{meeting}/correct/meeting";

        (await host.DoAsync(Commune, address, Correction(new { roll = Roll(), rest = "present" })))
            .Text("state")
            .ShouldBe("proposed");

        (await host.TryAsync(Commune, $"{address}/answer", new { agrees = true })).IsSuccessStatusCode.ShouldBeFalse();
        (await host.CountRecordsAsync("absence", officer)).ShouldBe(1);
    }

    private async Task<string[]> CasesAwaitingConsentAsync() =>
        [
            .. (await host.GetAsync(Commune, "/api/cases/corrections"))
                .Items()
                .Select(proposal => proposal.GetProperty("case").Text("id")),
        ];
}

[Trait("group", "slow")]
public sealed class SqliteCorrectionTests(SqliteCorrectionTests.Host host)
    : CorrectionTests(host),
        IClassFixture<SqliteCorrectionTests.Host>
{
    public sealed class Host : AHost;
}

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresCorrectionTests(APostgresHost host) : CorrectionTests(host), IClassFixture<APostgresHost>;
