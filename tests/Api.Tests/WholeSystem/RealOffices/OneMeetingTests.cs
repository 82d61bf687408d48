using AngleSharp.Html.Parser;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>A cell's meeting is entered once, with its own motions and the votes that wait for it.</summary>
[Trait("group", "slow")]
public sealed class OneMeetingTests(WalkedRealOffice office) : IClassFixture<WalkedRealOffice>
{
    private const string Motion = "Tăng mức đóng góp",
        Leaver = "Lê Thị Mẫu 110";

    private readonly OfficeTasks tasks = new(office, new());

    [Fact]
    public async Task One_roll_and_one_confirmation_serve_a_motion_and_an_admission_and_a_correction_reaches_both()
    {
        await office.BeginAsync();
        var admission = await tasks.AdmissionAtVoteAsync();
        var meeting = await tasks.ConveneAsync();

        await OfficeTasks.SendAsync(await tasks.TypeMeetingAsync(meeting, Motion));
        (await office.ReadAsync(admission)).State.Visits.ShouldNotContainKey("cell-vote");
        await tasks.Walker.ProcessAsync(meeting.Case.Id);

        var vote = (await office.ReadAsync(admission)).State.Visits["cell-vote"];
        vote.Outcome.ShouldBe(Vote.Reached);
        Value.GetValue(vote.Data, VoteSheetFields.Present).Whole.ShouldBe(11);
        var minutes = (await office.PapersSinceAsync(await office.ReadAsync(meeting.Case.Id), version: 0))[^1].Html;
        minutes.ShouldContain(
            $"“{Motion}”: 3 đồng chí tán thành, 8 không tán thành; nội dung này không được thông qua"
        );

        var correction = await tasks.OpenAsync(
            OfficeTasks.Officer,
            $"/cases/{meeting.Case.Id}/correct/meeting?field=place"
        );
        correction.Type("f.place", "Trường tiểu học").ShouldBeTrue();
        correction.Type("reason", "Gõ nhầm");
        while (correction.Address.Contains("/correct/") && correction.Errors is null)
            await correction.PressAsync(correction.Find("form button.main")!);

        var corrected = (await office.ReadAsync(admission)).State.Visits["cell-vote"];
        Value.TextAt(corrected.Data, VoteSheetFields.Place).ShouldBe("Trường tiểu học", correction.Errors);
    }

    [Fact]
    public async Task A_member_who_leaves_before_a_vote_is_not_counted_in_it_and_the_minutes_say_so()
    {
        await office.BeginAsync();
        var admission = await tasks.AdmissionAtVoteAsync();
        var meeting = await tasks.ConveneAsync();
        var page = await tasks.TypeMeetingAsync(meeting, Motion);

        page.Type("f.rollChanges[0].member", $"{await office.PersonAsync(Leaver)}").ShouldBeTrue();
        page.Type("f.rollChanges[0].now", "left");
        page.Type("f.rollChanges[0].before", "1");
        page.Type("f.motions[0].for", "11").ShouldBeTrue();
        page.Type("f.items[0].for", "9");
        await OfficeTasks.SendAsync(page);
        await tasks.Walker.ProcessAsync(meeting.Case.Id);

        var voted = (await office.ReadAsync(admission)).State;
        Value.GetValue(voted.Visits["cell-vote"].Data, VoteSheetFields.Present).Whole.ShouldBe(10);
        var minutes = (await office.PapersSinceAsync(await office.ReadAsync(meeting.Case.Id), version: 0))[^1].Html;
        minutes.ShouldContain($"{Leaver} về trước khi biểu quyết hồ sơ {voted.Number}");
    }

    [Fact]
    public async Task A_roll_is_corrected_on_one_page_with_the_counts_that_depend_on_it()
    {
        await office.BeginAsync();
        var admission = await tasks.AdmissionAtVoteAsync();
        var meeting = await tasks.ConveneAsync();
        await OfficeTasks.SendAsync(await tasks.TypeMeetingAsync(meeting, Motion));
        await tasks.Walker.ProcessAsync(meeting.Case.Id);

        var address = $"/cases/{meeting.Case.Id}/correct/meeting?field=rollChanges&field=motions";
        var page = await tasks.OpenAsync(OfficeTasks.Officer, address);
        await page.ActAsync("add-row:rollChanges");
        page.Type("f.rollChanges[0].member", $"{await office.PersonAsync(Leaver)}").ShouldBeTrue();
        page.Type("f.rollChanges[0].now", "left");
        page.Type("f.rollChanges[0].before", "1");
        page.Type("f.motions[0].for", "11");
        page.Type("f.items[0].for", "9").ShouldBeTrue();
        await page.ActAsync("check");
        Screen
            .Words(page.Main)
            .ShouldContain("Thông qua, 10/11 tán thành → Thông qua, 9/11 tán thành", customMessage: page.Errors);
        await page.ActAsync("confirm");

        (await office.ReadAsync(admission)).State.Visits["cell-vote"].Vote!.For.ShouldBe(9);
    }

    [Fact]
    public async Task Unpaid_dues_are_in_the_minutes_and_on_the_members_page()
    {
        await office.BeginAsync();
        await tasks.AdmissionAtVoteAsync();
        var meeting = await tasks.ConveneAsync();
        var member = await office.PersonAsync(Leaver);
        var page = await tasks.TypeMeetingAsync(meeting, Motion);

        page.Type("f.unpaid[0].member", $"{member}").ShouldBeTrue();
        await OfficeTasks.SendAsync(page);
        await tasks.Walker.ProcessAsync(meeting.Case.Id);

        var minutes = (await office.PapersSinceAsync(await office.ReadAsync(meeting.Case.Id), version: 0))[^1].Html;
        minutes.ShouldContain($"- Đồng chí {Leaver}.");
        var facts = (await tasks.OpenAsync(OfficeTasks.Secretary, $"/members/{member}")).TextOf(".member-facts");
        facts.ShouldNotBeNull().ShouldContain(office.Today.Print());
    }

    [Fact]
    public async Task A_vote_that_is_entered_apart_asks_whether_it_was_another_meeting()
    {
        await office.BeginAsync();
        var admission = await tasks.AdmissionAtVoteAsync();
        var meeting = await tasks.TypeMeetingAsync(await tasks.ConveneAsync(), Motion);
        meeting.TypeAll("[name^='f.items'][inputmode], [name='f.secondPerson']");
        meeting.Type("f.place", "Nhà văn hóa");
        await OfficeTasks.SendAsync(meeting);

        var vote = await tasks.OpenAsync(
            OfficeTasks.Secretary,
            (await tasks.Walker.WorkInAsync(admission)).Single().Address
        );
        await new Newcomer(vote, office.Today).FillAsync();
        vote.Type("f.meetingDate", PageDates.Write(office.Today));
        vote.Type("f.place", "Trường tiểu học");
        await vote.ActAsync("send");

        vote.Errors.ShouldNotBeNull().ShouldContain("họp tại Nhà văn hóa");
        vote.Type("f.sameMeeting", "another").ShouldBeTrue();
        await OfficeTasks.SendAsync(vote);
    }

    [Fact]
    public async Task A_meeting_that_was_held_before_its_invitation_is_recorded_without_one()
    {
        await office.BeginAsync();
        await office.WaitUntilAsync(new(2027, 2, 2));
        var id = await tasks.StartAsync("cell-meeting");
        var held = office.Today.AddDays(-1);

        var page = await tasks.OpenAsync(OfficeTasks.Secretary, (await tasks.Walker.WorkInAsync(id)).Single().Address);
        page.Type("f.plannedOn", PageDates.Write(held)).ShouldBeTrue();
        await page.ActAsync("send");
        page.Errors.ShouldBeNull();
        await page.OpenAsync((await tasks.Walker.WorkInAsync(id)).Single().Address);

        page.ValueOf("f.meetingDate").ShouldBe(PageDates.Write(held), Screen.Words(page.Main));
        var found = await office.ReadAsync(id);
        found.Entries.SelectMany(entry => entry.Events).OfType<MeetingCalled>().ShouldBeEmpty();
        (await office.PapersSinceAsync(found, version: 0)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Members_cell_committee_and_cell_are_rated_at_one_meeting_with_one_set_of_minutes()
    {
        await office.BeginAsync();

        var hasReturned = false;

        var cases = await new CellRating(office, tasks).RunAsync(async row =>
        {
            if (row.Item.Together!.Sheet != "cell-sitting" || hasReturned)
                return;
            var sheet = $"/work/sheets/{row.Item.Together.Key}";
            hasReturned = row.Item.Pending is not null;
            await (hasReturned ? ReturnOneRowAsync(sheet) : ShouldWarnOfEarlierDayAsync(sheet));
        });
        hasReturned.ShouldBeTrue();

        cases.Count.ShouldBe(13);
        var ofCell = cases.Single(found => found.State.Subject.Person is null);
        foreach (var code in (string[])["BB-KP", "BB-QĐ"])
        foreach (var found in (FoundCase[])[ofCell, cases.First(found => found != ofCell)])
        {
            var minutes = (await office.PapersSinceAsync(found, version: 0)).First(printed =>
                printed.Paper.Definition.Code == code
            );
            new HtmlParser()
                .ParseDocument(minutes.Html)
                .QuerySelectorAll("table.landscape tbody tr")
                .Length.ShouldBe(14, minutes.Html);
        }
    }

    private async Task ShouldWarnOfEarlierDayAsync(string sheet)
    {
        var page = await tasks.OpenAsync(OfficeTasks.Secretary, sheet);
        page.Type("f.meetingDate", PageDates.Write(office.Today.AddDays(-1)));
        await page.ActAsync("draft");
        Screen.Words(page.Main).ShouldContain("ở trước ngày của bước");
        page.Type("f.meetingDate", "");
        await page.ActAsync("draft");
    }

    /// <summary>The second person reads a table and returns one row. The secretary finds its votes and the reason, and sends it again.</summary>
    private async Task ReturnOneRowAsync(string sheet)
    {
        var table = await tasks.OpenAsync(OfficeTasks.Deputy, sheet);
        var rows = table.All(".entered-ballots tbody tr").ToArray();
        // the stand-in has signed the vote on the deputy
        rows.Length.ShouldBe(13);
        var key = rows[3].Id!["f-row-".Length..];
        table.Type($"outcome.{key}", "dispute").ShouldBeTrue();
        table.Type($"comment.{key}", "Biên bản ghi khác");
        await table.ActAsync("send");
        table.Errors.ShouldBeNull();

        var returned = await tasks.OpenAsync(OfficeTasks.Secretary, sheet);
        returned.TextOf("#rows").ShouldNotBeNull().ShouldContain("trả lại: Biên bản ghi khác");
        returned.Filled().ShouldContain(input => input.Key.EndsWith(".votes.good") && input.Value == "11");
        await returned.ActAsync("send");
        returned.Errors.ShouldBeNull();
    }

    [Fact, Trait("group", "stress")]
    public async Task A_restricted_case_is_neither_on_the_meetings_form_nor_entered_from_paper()
    {
        await office.BeginAsync();
        var meeting = await tasks.ConveneAsync();
        var before = Screen.Words((await tasks.OpenAsync(OfficeTasks.Deputy, meeting.Address)).Main);

        var discipline = await tasks.StartAsync("member-discipline", about: "Lê Thị Mẫu 110");
        var definition = (await office.ReadAsync(discipline)).Definition;
        await tasks.Walker.ProcessAsync(discipline, state =>
            state.WorkItems.Values.Any(item => definition.Step(item.Step).IsConfirmed)
        );

        var found = await office.ReadAsync(discipline);
        found.State.IsClosed.ShouldBeFalse();
        Screen.Words((await tasks.OpenAsync(OfficeTasks.Deputy, meeting.Address)).Main).ShouldBe(before);
        (await tasks.OpenAsync(OfficeTasks.Secretary, meeting.Address)).Find(".waiting-votes").ShouldBeNull();
        var tree = office.Reference.Directory;
        tree.AllPosts.ShouldAllBe(post =>
            !PaperEntryRights.MayBegin(found.State, definition, tree, post.Person, office.Today)
        );
    }
}
