using Procedures.Api.Application.Reminders.Chat;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Reports.Leading;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Organisations;
using Procedures.Tests;
using static Procedures.Api.Tests.Reminders.Chat.MarkedOffice;

namespace Procedures.Api.Tests.Reminders.Chat;

[Trait("group", "slow")]
public sealed class ChatMessageTests(MarkedOffice office) : IClassFixture<MarkedOffice>, IAsyncLifetime
{
    private const string Agenda = """
        Thông tin thời sự, phổ biến văn bản của cấp trên
        Đánh giá kết quả thực hiện nhiệm vụ tháng trước
        Thảo luận, thông qua nhiệm vụ tháng tới
        Công tác đảng viên
        Quán triệt, phổ biến văn bản
        """;

    private const string RestrictedMeeting = """
        {
          "id": "closed-meeting-1", "definitionId": "closed-meeting", "name": "Họp kín", "version": 1,
          "customProperties": { "procedure": { "prefix": "HK", "subject": "organisation", "class": "C",
            "start": { "who": [{ "role": "cell-secretary", "of": "cell" }] } } },
          "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1,
            "activities": [
              { "id": "start", "type": "Elsa.Start", "version": 1 },
              { "id": "meet", "type": "Procedures.Meeting", "version": 1, "metadata": { "displayText": "Họp" },
                "who": [{ "role": "cell-secretary", "of": "cell" }], "body": { "kind": "cell-meeting", "of": "cell" },
                "convening": { "planned": "meet.plannedOn" } },
              { "id": "end", "type": "Elsa.Finish", "result": "done", "version": 1, "metadata": { "displayText": "Xong" } }],
            "connections": [
              { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "meet", "port": "In" } },
              { "source": { "activity": "meet", "port": "held" }, "target": { "activity": "end", "port": "In" } },
              { "source": { "activity": "meet", "port": "not-held" }, "target": { "activity": "end", "port": "In" } },
              { "source": { "activity": "meet", "port": "no-meeting" }, "target": { "activity": "end", "port": "In" } }] }
        }
        """;

    public static TheoryData<ChatMessageKind> Kinds => [.. Enum.GetValues<ChatMessageKind>()];

    public async ValueTask InitializeAsync() => await office.PrepareAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Theory, MemberData(nameof(Kinds))]
    public async Task A_text_for_a_chat_holds_nothing_internal_and_its_link_leads_to_the_sign_in(ChatMessageKind kind)
    {
        var page = await PageThatOffersAsync(kind);

        var words = WordsOf(page, kind).ShouldNotBeNull(page.Text);

        TestContext.Current.TestOutputHelper!.WriteLine(words);
        // only the list of who has not answered names people, and only those whom it addresses
        foreach (var mark in office.Marks.Except(page.Texts("form li:has([value^='paper:']) strong")))
            words.ShouldNotContain(mark);
        words.ShouldNotMatch(@"(?i:tán thành|kết nạp|kỷ luật|biểu dương)|[A-Z]{2} \d{4}/");
        var link = new Uri(words.Split(' ')[^1]);
        link.PathAndQuery.ShouldBe("/work");
        using var stranger = office.Factory.CreateClient(new() { AllowAutoRedirect = false });
        (await stranger.GetAsync(link.PathAndQuery)).Headers.Location!.OriginalString.ShouldContain("/sign-in");
    }

    [Fact]
    public async Task The_invitation_says_when_and_where_and_names_only_kinds_of_business()
    {
        var page = await PageThatOffersAsync(ChatMessageKind.Invitation);

        var lines = WordsOf(page, ChatMessageKind.Invitation)!.Split('\n');

        lines[1..4].ShouldBe(["Thời gian: 19 giờ 30, thứ Ba 03/02/2026", "Địa điểm: Nhà văn hóa thôn", "Nội dung:"]);
        lines[4..^2].ShouldBe(Agenda.Split('\n').Select(line => $"- {line}"));
    }

    [Fact]
    public async Task The_emailed_invitation_has_the_same_agenda()
    {
        await office.Get<OutboxSender>().SendDueAsync();
        var mails = await office.MailsSinceAsync(Today);

        var invitation = mails.First(mail => mail.Text.Contains("Nhà văn hóa thôn", StringComparison.Ordinal)).Text;

        foreach (var line in Agenda.Split('\n'))
            invitation.ShouldContain(line);
        invitation.ShouldNotContain(Mark);
    }

    [Fact]
    public async Task The_usual_agenda_is_that_of_the_printed_invitation()
    {
        var template = await File.ReadAllTextAsync(
            Path.Combine(Repository.Workflows, "templates", "meeting-invitation.html")
        );

        foreach (var line in Agenda.Split('\n')[..3])
            template.ShouldContain(line);
    }

    [Fact]
    public async Task A_typed_agenda_is_offered_as_typed_also_if_no_emails_are_sent()
    {
        const int Cell = 12;
        var meeting = await office.MeetingAsync(Cell, "2/2026");
        var invitation = new
        {
            plannedOn = "2026-02-03",
            agenda = "1. Làm đường\nThu đảng phí",
            invitedElsewhere = true,
        };
        await office.SendAsync(meeting, invitation, $"{Today:O}").JsonAsync();

        var page = await Visitor.AtAsync(office, TheRecords.SecretaryOf(Cell), $"/cases/{meeting}");

        WordsOf(page, ChatMessageKind.Invitation)!.ShouldContain("Nội dung:\n1. Làm đường\n- Thu đảng phí\n");
    }

    [Fact]
    public async Task The_invitation_to_a_sitting_does_not_say_which_cases_it_decides()
    {
        var vote = await office.OpenCommitteeVoteAsync(new("honour"));
        var sitting = await office.Prepare.SittingAsync(DemoProvince.MainCommittee, [vote], day: new(2026, 2, 10));
        await office.Prepare.CompleteNextAsync(sitting.Case, new { agenda = "Công tác tháng tới" });

        var clerk = office.UserWith(Roles.Clerk, DemoProvince.MainCommittee.Value);
        var page = await Visitor.AtAsync(office, clerk, $"/cases/{sitting.Case}");

        WordsOf(page, ChatMessageKind.Invitation)!
            .ShouldContain("Nội dung:\n- Công tác tháng tới\n- Xem xét các hồ sơ trình hội nghị\nĐồng chí");
    }

    [Fact]
    public async Task A_restricted_vote_leaves_no_trace_on_the_agenda()
    {
        var cell = new OrganisationId(13);
        var secretary = TheRecords.SecretaryOf(cell.Value);
        var meeting = await office.MeetingAsync(cell.Value, "2/2026");
        await office.SendAsync(meeting, new { plannedOn = "2026-02-03" }, $"{Today:O}").JsonAsync();
        var before = await InvitationAsync();

        await office.OpenCellVoteAsync(new("secret") { Head = "\"class\": \"C\"" }, cell);
        (await InvitationAsync()).ShouldBe(before);

        await office.OpenCellVoteAsync(new("ordinary"), cell);
        (await InvitationAsync()).ShouldNotBe(before);

        async Task<string?> InvitationAsync() =>
            WordsOf(await Visitor.AtAsync(office, secretary, $"/cases/{meeting}"), ChatMessageKind.Invitation);
    }

    [Fact]
    public async Task A_restricted_meeting_offers_no_text()
    {
        await office.Get<DefinitionStore>().ImportAsync(RestrictedMeeting, publish: true);
        var secretary = office.Prepare.Holder(Roles.CellSecretary, DemoProvince.MainCell);
        var meeting = (await office.Prepare.OpenAsync("closed-meeting", secretary, DemoProvince.MainCell)).Case;
        await office.Prepare.CompleteNextAsync(meeting, new { plannedOn = "2026-02-10" });

        var page = await Visitor.AtAsync(office, office.Secretary, $"/cases/{meeting}");

        page.Text.ShouldContain("Kết quả buổi họp");
        page.Texts("[data-share]").ShouldBeEmpty();
    }

    private static string? WordsOf(Visitor page, ChatMessageKind kind) =>
        page.Page.QuerySelector($"[data-share={kind}] [data-share-text]")?.TextContent;

    /// <summary>A new kind does not compile until it has a page here.</summary>
    private Task<Visitor> PageThatOffersAsync(ChatMessageKind kind) =>
        kind switch
        {
            ChatMessageKind.Invitation => Visitor.AtAsync(office, office.Secretary, $"/cases/{office.Meeting}"),
            ChatMessageKind.FollowUp => FollowUpAsync(),
            ChatMessageKind.HandOver => PassOnAsync(),
            ChatMessageKind.AwaitedUnits => Visitor.AtAsync(office, Leader, $"/campaigns/{office.Campaign}"),
            ChatMessageKind.AwaitedMembers => WrittenVoteAsync(),
        };

    private async Task<Visitor> FollowUpAsync()
    {
        var secretary = office.Prepare.Holder(Roles.CellSecretary, DemoProvince.MainCell);
        var page = await Visitor.AtAsync(office, Leader, $"/units/1/urge?due=late&holder={secretary}");
        await page.PostAsync("urge", ("message", $"Lời nhắn {Mark}"), ("asks", "reason"), ("people", $"{secretary}"));
        return page;
    }

    private async Task<Visitor> PassOnAsync()
    {
        var page = await Visitor.AtAsync(office, office.Secretary, $"/cases/{office.DecidedInCell}?done=completed");
        page.Text.ShouldContain(Mark);
        return page;
    }

    private async Task<Visitor> WrittenVoteAsync()
    {
        var (vote, holder) = await office.AskInWritingAsync();
        return await Visitor.AtAsync(office, holder, $"/work-items/{vote}/written");
    }
}
