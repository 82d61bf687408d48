using System.Globalization;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Meetings.Campaigns;

public abstract class CampaignTests(SharedScenes scenes) : IClassFixture<SharedScenes>
{
    /// <param name="join">True if the test has already started a host on this database.</param>
    private protected abstract Task<TimersHost> StartAsync(ICommandWatch? watch = null, bool join = false);

    [Fact]
    public async Task A_launch_opens_one_case_for_each_cell_of_the_scope_with_what_the_campaign_gives_it()
    {
        var (host, campaign) = await SharedLaunchAsync();

        var opened = await host.CasesAsync(CampaignProcedures.Congress);
        opened.Length.ShouldBe(ACampaign.Cells - ACampaign.TooSmallCells);
        opened.Select(row => row.Organisation).ShouldBeUnique();
        var cell = await campaign.CongressOfAsync(DemoProvince.MainCell);
        cell.Parent!.Name.ShouldBe("Đại hội chi bộ 2026");
        cell.WorkItems.Values.Single().Prefill!.Value.GetProperty("termName").GetString().ShouldBe("2026–2031");

        var board = await campaign.BoardAsync();
        (board.State, board.Total.Scope, board.Total.Excluded, board.Total.Done).ShouldBe(
            ("running", ACampaign.Cells - ACampaign.TooSmallCells, ACampaign.TooSmallCells, 0)
        );
        board.Reasons.Single().Words.ShouldBe("Dưới 3 đảng viên chính thức");
        (await campaign.ListAsync("excluded.small")).Single().Organisation.Id.ShouldBe(DemoProvince.TinyCell.Value);
        (await host.Get<CampaignLauncher>().RunAsync()).ShouldBe(0);
    }

    [Fact]
    public async Task A_campaign_is_launched_once()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.PlannedAsync(host);
        var before = await campaign.StateAsync();
        (await Task.WhenAll(Enumerable.Range(0, 2).Select(_ => Task.Run(campaign.LaunchAsync))))
            .Count(result => result is RunResult.Done)
            .ShouldBe(1);
        await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => Task.Run(() => host.Get<CampaignLauncher>().RunAsync())));
        (await host.CasesAsync(CampaignProcedures.Congress)).Length.ShouldBe(ACampaign.Cells - ACampaign.TooSmallCells);
        before.WorkItems.Values.Single().Part.ShouldBe("launch");
        (await campaign.StateAsync()).WorkItems.Values.Single().Part.ShouldBe("adjust");
    }

    [Fact]
    public async Task A_cell_that_already_has_an_open_case_is_excluded_from_the_launch()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.PlannedAsync(host);
        var opening = new OpenCase(
            CaseIds.New(),
            DemoProvince.MainCell,
            new Subject(Subject.OrganisationKind, null, DemoProvince.MainCell, "Chi bộ thôn Bình Minh"),
            CaseJson.Empty
        )
        {
            By = TimersHost.Secretary,
        };
        var number = (await host.Runner.OpenAsync(CampaignProcedures.Congress, opening))
            .ShouldBeOfType<RunResult.Done>()
            .Case.Number;
        await campaign.LaunchAsync();
        await host.Get<CampaignLauncher>().RunAsync();

        (await campaign.ListAsync("excluded"))
            .Single(row => row.Organisation.Id == DemoProvince.MainCell.Value)
            .Words.ShouldBe($"Chi bộ thôn Bình Minh đang có hồ sơ {number}; đồng chí dùng hồ sơ đó.");
        (await host.CasesAsync(CampaignProcedures.Congress))
            .Count(row => row.Organisation == DemoProvince.MainCell)
            .ShouldBe(1);
    }

    [Fact]
    public async Task The_launch_preview_shows_the_scope_the_exclusions_and_the_cases_already_open()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.PlannedAsync(host);
        var opening = new OpenCase(
            CaseIds.New(),
            DemoProvince.MainCell,
            new Subject(Subject.OrganisationKind, null, DemoProvince.MainCell, "Chi bộ thôn Bình Minh"),
            CaseJson.Empty
        )
        {
            By = TimersHost.Secretary,
        };
        var number = (await host.Runner.OpenAsync(CampaignProcedures.Congress, opening))
            .ShouldBeOfType<RunResult.Done>()
            .Case.Number;

        var key = new WorkItemKey(campaign.Id, (await campaign.StateAsync()).WorkItems.Keys.Single());
        var preview = (
            await host.Get<CampaignPreview>().PreviewAsync(campaign.Province, key, Language.Vietnamese)
        ).ShouldNotBeNull();
        (preview.ToOpen, preview.Units.Sum(unit => unit.Count), preview.Trouble).ShouldBe(
            (ACampaign.Cells - ACampaign.TooSmallCells - 1, ACampaign.Cells - ACampaign.TooSmallCells - 1, null)
        );
        preview.Excluded.ShouldBe([new ReasonView("small", "Dưới 3 đảng viên chính thức", 1)]);
        preview.OpenAlready.First.ShouldBe([$"Chi bộ thôn Bình Minh: {number}"]);
    }

    [Fact]
    public async Task The_weekly_email_is_sent_on_the_first_working_day_and_only_after_a_change()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.PlannedAsync(host, scheduledBy: "2026-01-09");
        (await campaign.LaunchAsync()).ShouldBeOfType<RunResult.Done>();
        await host.Get<CampaignLauncher>().RunAsync();
        (await WeeklyEmailsOnAsync("2026-01-12")).ShouldBe(1, "all are late");
        (await WeeklyEmailsOnAsync("2026-01-13")).ShouldBe(0);
        (await WeeklyEmailsOnAsync("2026-01-19")).ShouldBe(0, "nothing has changed");
        await campaign.DoAsync(
            DemoProvince.MainCell,
            "schedule",
            "done",
            new { plannedOn = "2026-01-20", termName = "x" }
        );
        await campaign.HoldAsync(DemoProvince.MainCell, "2026-01-19");
        (await WeeklyEmailsOnAsync("2026-01-26")).ShouldBe(1);

        async Task<int> WeeklyEmailsOnAsync(string day)
        {
            var before = (await host.EnvelopesAsync()).Count(mail => mail.Kind == MailKinds.CampaignWeek);
            await MoveAsync(host, $"{day}T08:00");
            await host.Get<CampaignReminders>().RunDueAsync(host.Clock.Now);
            return (await host.EnvelopesAsync()).Count(mail => mail.Kind == MailKinds.CampaignWeek) - before;
        }
    }

    [Fact]
    public async Task The_weekly_email_writes_its_total_in_the_language_of_the_reader()
    {
        var (host, _) = await SharedLaunchAsync();
        var today = host.Clock.Today;
        var queued = new CampaignWeekMail(default, "Đại hội", today, "20/3.494", "0,57 %", new("xong", "done"), [], []);
        TextIn(Language.English).ShouldContain("20/3,494");
        TextIn(Language.English).ShouldContain("0.57%");
        TextIn(Language.Vietnamese).ShouldContain("20/3.494 xong, đạt 0,57 %");

        string TextIn(Language language)
        {
            var words = host.Get<ReferenceDataCache>().Current.Words(MailKinds.CampaignWeek, today, language);
            return CampaignContent.Compose(queued, "An", words, host.Get<MailLinks>(), language).ToPlainText();
        }
    }

    [Fact]
    public async Task A_launch_with_milestone_dates_out_of_order_is_refused()
    {
        var (host, _) = await SharedLaunchAsync();
        var campaign = await ACampaign.PlannedAsync(
            host,
            heldBy: "2026-02-01",
            scheduledBy: "2026-02-02",
            about: DemoProvince.DelegatedCell
        );
        (await campaign.LaunchAsync())
            .ShouldBeOfType<RunResult.Refused>()
            .Refusal.Sentence.Vi.ShouldBe("Hạn của có lịch phải trước hạn của đã đại hội.");
    }

    [Fact]
    public async Task The_board_counts_reached_milestones_and_marks_missed_ones_as_overdue()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.LaunchedAsync(host);
        await campaign.DoAsync(
            DemoProvince.MainCell,
            "schedule",
            "done",
            new { plannedOn = "2026-01-20", termName = "2026–2031" }
        );
        (await campaign.BoardAsync()).Total.Reached.ShouldBe([1, 0, 0]);
        (await campaign.BoardAsync()).Total.Late.ShouldBe(0);

        await MoveAsync(host, "2026-01-21T08:00");
        var board = await campaign.BoardAsync();
        board.Total.LateAt.ShouldBe([0, 0, 1]);
        (await campaign.ListAsync("late.planned")).Single().Words.ShouldBe("Quá ngày dự kiến, quá hạn 1 ngày làm việc");

        await campaign.HoldAsync(DemoProvince.MainCell, "2026-01-21");
        board = await campaign.BoardAsync();
        (board.Total.Done, board.Total.Share, board.Total.LateAt[2]).ShouldBe((1, "4 %", 1));
        board.Headline.ShouldBe("Đến 8 giờ ngày 21/01/2026: 1/25 chi bộ hoàn thành đại hội, đạt 4 %");
        board.Units[0].Unit.Id.ShouldBe(DemoProvince.Commune.Value, "the latest first");
        await MoveAsync(host, "2026-01-21T08:04");
        (await campaign.BoardAsync()).Headline.ShouldStartWith("Đến 8 giờ 04 ngày 21/01/2026: 1/25");

        await MoveAsync(host, "2026-02-03T08:00");
        (await campaign.BoardAsync()).Total.LateAt[0].ShouldBe(24);
        await VerifyAsync(host);
    }

    [Fact]
    public async Task A_postponed_congress_is_counted_in_its_column_until_it_is_held()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.LaunchedAsync(host);
        await campaign.DoAsync(
            DemoProvince.MainCell,
            "schedule",
            "done",
            new { plannedOn = "2026-02-20", termName = "x" }
        );
        await campaign.DoAsync(DemoProvince.MainCell, "congress", "postponed", new { heldOn = "2026-01-05" });
        var board = await campaign.BoardAsync();
        (board.Total.Results[0], board.Total.Reached[1]).ShouldBe((1, 0));
        (await campaign.ListAsync("result.postponed")).Single().Organisation.Id.ShouldBe(DemoProvince.MainCell.Value);
        await campaign.DoAsync(DemoProvince.MainCell, "congress", "held", new { heldOn = "2026-01-05" });
        board = await campaign.BoardAsync();
        (board.Total.Results[0], board.Total.Reached[1]).ShouldBe((0, 1));
    }

    [Fact]
    public async Task An_adjustment_adds_and_removes_cells_and_invalid_rows_are_refused()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.LaunchedAsync(host);
        await campaign.DoAsync(
            DemoProvince.MainCell,
            "schedule",
            "done",
            new { plannedOn = "2026-01-20", termName = "x" }
        );
        await campaign.HoldAsync(DemoProvince.MainCell, "2026-01-05");

        ByExample
            .Errors(
                await campaign.AdjustAsync(
                    ACampaign.Row(DemoProvince.MainCell, "remove"),
                    ACampaign.Row(DemoProvince.TinyCell, "remove"),
                    ACampaign.Row(DemoProvince.SectionalCell, "add")
                )
            )
            .ShouldBe([
                "Chi bộ thôn Bình Minh đã hoàn thành ngày 05/01/2026, không đưa ra khỏi phạm vi được.",
                "Chi bộ thôn Đồng Tâm không có trong phạm vi của đợt.",
                $"Chi bộ Trường Tiểu học An Lạc đang có hồ sơ {(await campaign.CongressOfAsync(DemoProvince.SectionalCell)).Number}; đồng chí dùng hồ sơ đó.",
            ]);

        (
            await campaign.AdjustAsync(
                ACampaign.Row(DemoProvince.TinyCell, "add", "appointed"),
                ACampaign.Row(DemoProvince.SectionalCell, "remove"),
                ACampaign.Row(DemoProvince.GrassrootsCell, "remove", "dissolved")
            )
        ).ShouldBeOfType<RunResult.Done>();
        await host.Get<CampaignLauncher>().RunAsync();

        var board = await campaign.BoardAsync();
        board.ScopeWords.ShouldBe("Phạm vi lúc phát động 25, thêm 1, bớt 2, nay 24");
        (await campaign.CongressOfAsync(DemoProvince.TinyCell)).Status.ShouldBe(CaseStatus.Running);
        var removedCase = await campaign.CongressOfAsync(DemoProvince.SectionalCell);
        (removedCase.Status, removedCase.Outcome).ShouldBe((CaseStatus.Withdrawn, "out-of-scope"));
        (await campaign.ListAsync("removed"))
            .Select(row => row.Words)
            .ShouldBe(["Đã đưa ra: sáp nhập", "Đã đưa ra: giải thể"], ignoreOrder: true);
        await VerifyAsync(host);
    }

    [Fact]
    public async Task A_cell_whose_case_has_ended_without_a_result_gets_a_new_one_when_it_is_added_again()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.LaunchedAsync(host);
        var first = await campaign.CongressOfAsync(DemoProvince.MainCell);
        var withdraw = new Withdraw("Không họp được", host.Clock.Today)
        {
            By = TimersHost.As(Roles.CellSecretary, DemoProvince.MainCell),
        };
        (await host.Runner.RunAsync(first.Id, withdraw)).ShouldBeOfType<RunResult.Done>();

        foreach (var change in new[] { "remove", "add" })
        {
            var ground = change == "add" ? "appointed" : "merged";
            (
                await campaign.AdjustAsync(ACampaign.Row(DemoProvince.MainCell, change, ground))
            ).ShouldBeOfType<RunResult.Done>();
            await host.Get<CampaignLauncher>().RunAsync();
        }

        (await host.CasesAsync(CampaignProcedures.Congress))
            .Count(row => row.Organisation == DemoProvince.MainCell)
            .ShouldBe(2);
        await VerifyAsync(host);
    }

    [Fact]
    public async Task The_campaign_ends_when_all_are_done()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.LaunchedAsync(host);
        var cells = (await host.CasesAsync(CampaignProcedures.Congress)).Select(row => row.Organisation).ToArray();
        (
            await campaign.AdjustAsync([
                .. cells.Where(cell => cell != DemoProvince.MainCell).Select(cell => ACampaign.Row(cell, "remove")),
            ])
        ).ShouldBeOfType<RunResult.Done>();
        await host.Get<CampaignLauncher>().RunAsync();
        (await host.Get<CampaignMonitor>().RunAsync()).ShouldBe(0);
        await campaign.DoAsync(
            DemoProvince.MainCell,
            "schedule",
            "done",
            new { plannedOn = "2026-01-20", termName = "x" }
        );
        await campaign.HoldAsync(DemoProvince.MainCell, "2026-01-05");

        (await host.Get<CampaignMonitor>().RunAsync()).ShouldBe(1);
        (await host.Get<CampaignMonitor>().RunAsync()).ShouldBe(0);
        var ended = await campaign.StateAsync();
        (ended.Outcome, ended.Visits[CampaignProcedures.Step].Outcome).ShouldBe(("closed", "complete"));
        ended.Visits[CampaignProcedures.Step].Record!.Value.GetProperty("share").GetString().ShouldBe("100 %");
        (await campaign.BoardAsync()).State.ShouldBe("ended");
    }

    [Fact]
    public async Task A_campaign_ends_on_its_last_day_and_its_open_cases_continue()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.LaunchedAsync(host);
        (await host.Get<CampaignMonitor>().RunAsync()).ShouldBe(0);
        await MoveAsync(host, "2026-08-31T08:00");
        (await host.Get<CampaignMonitor>().RunAsync()).ShouldBe(1);
        (await campaign.StateAsync()).Visits[CampaignProcedures.Step].Outcome.ShouldBe("incomplete");
        (await campaign.CongressOfAsync(DemoProvince.MainCell)).Status.ShouldBe(CaseStatus.Running);
    }

    [Fact]
    public async Task A_unit_sees_its_own_rows_and_nobody_elses()
    {
        var (host, campaign) = await SharedLaunchAsync();
        var secretary = campaign.As(Roles.CellSecretary, DemoProvince.MainCell);
        (await campaign.BoardAsync(secretary)).Total.Scope.ShouldBe(1);
        (await campaign.ListAsync("all", secretary)).Single().Organisation.Id.ShouldBe(DemoProvince.MainCell.Value);
        (
            await host.Get<CampaignQueries>()
                .BoardAsync(
                    secretary,
                    campaign.Id,
                    null,
                    DemoProvince.DelegatedCommittee.Value,
                    null,
                    Language.Vietnamese
                )
        ).ShouldBeNull();
        (
            await host.Get<CampaignQueries>()
                .SubCasesAsync(
                    secretary,
                    campaign.Id,
                    null,
                    DemoProvince.DelegatedCommittee.Value,
                    new("all"),
                    Language.Vietnamese
                )
        ).ShouldBeNull();

        var officer = campaign.As(Roles.OrganisationOfficer, DemoProvince.MainCommittee);
        (await campaign.BoardAsync(officer)).Total.Scope.ShouldBe(4);
        (await campaign.ListAsync("all", officer)).ShouldAllBe(row => row.Name.StartsWith("Chi bộ thôn"));
    }

    [Fact]
    public async Task The_campaign_list_matches_the_boards_and_needs_no_more_queries_for_two_campaigns_than_for_one()
    {
        using var counted = new CountedCommands();
        await using var host = await StartAsync(counted);
        // both are launched where the cell and its committee do not see the launching case
        var campaign = await ACampaign.LaunchedAsync(host, about: DemoProvince.DelegatedCell);
        Viewer[] viewers =
        [
            campaign.Province,
            campaign.As(Roles.OrganisationOfficer, DemoProvince.MainCommittee),
            campaign.As(Roles.CellSecretary, DemoProvince.MainCell),
        ];
        async Task<(IReadOnlyList<CampaignListView> Items, int Commands)[]> ReadAsync()
        {
            var lists = new List<(IReadOnlyList<CampaignListView>, int)>();
            foreach (var viewer in viewers)
            {
                var (page, commands) = await counted.OfAsync(() =>
                    host.Get<CampaignQueries>().ListAsync(viewer, null, Language.Vietnamese)
                );
                lists.Add((page.Items, commands));
            }
            return [.. lists];
        }
        var withOneCampaign = await ReadAsync();
        withOneCampaign
            .Select(list => list.Items.Single().Scope)
            .ShouldBe([ACampaign.Cells - ACampaign.TooSmallCells, 4, 1]);
        foreach (var (viewer, list) in viewers.Zip(withOneCampaign))
            list.Items.Single().Scope.ShouldBe((await campaign.BoardAsync(viewer)).Total.Scope);

        await ACampaign.LaunchedAsync(host, about: DemoProvince.Province);
        var withTwoCampaigns = await ReadAsync();
        withTwoCampaigns.Select(list => list.Items.Count).ShouldBe([2, 2, 2]);
        withTwoCampaigns.Select(list => list.Commands).ShouldBe(withOneCampaign.Select(list => list.Commands));
    }

    [Fact]
    public async Task A_restricted_campaign_is_hidden_from_people_without_access()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.LaunchedAsync(host, secret: true);
        foreach (
            var viewer in new[]
            {
                campaign.As(Roles.CommitteeSecretary, DemoProvince.Commune),
                campaign.As(Roles.Administrator, DemoProvince.Province),
            }
        )
        {
            (
                await host.Get<CampaignQueries>().BoardAsync(viewer, campaign.Id, null, null, null, Language.Vietnamese)
            ).ShouldBeNull();
            (await host.Get<CampaignQueries>().ListAsync(viewer, null, Language.Vietnamese)).Items.ShouldBeEmpty();
        }
    }

    [Fact]
    public async Task Only_units_that_have_missed_something_are_reminded_and_each_once()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.LaunchedAsync(host);
        await campaign.DoAsync(
            DemoProvince.MainCell,
            "schedule",
            "done",
            new { plannedOn = "2026-05-20", termName = "x" }
        );
        await MoveAsync(host, "2026-02-03T08:00");
        int[] units =
        [
            DemoProvince.MainCommittee.Value,
            DemoProvince.DelegatedCommittee.Value,
            DemoProvince.MainCell.Value,
        ];
        var reminders = host.Get<CampaignReminders>();
        var letters = (
            await reminders.PreviewAsync(campaign.Province, campaign.Id, null, units, Language.Vietnamese)
        ).ShouldNotBeNull();
        letters
            .Select(letter => (letter.Unit.Id, letter.Lines.Single(), letter.Written))
            .ShouldBe([
                (units[0], "3 hồ sơ: chưa có lịch, hạn 02/02/2026", false),
                (units[1], "2 hồ sơ: chưa có lịch, hạn 02/02/2026", false),
            ]);
        (
            await reminders.SendAsync(campaign.Province, campaign.Id, null, units, "Tỉnh ủy họp ngày 20/02.")
        ).Value.ShouldBe(2);
        (await reminders.SendAsync(campaign.Province, campaign.Id, null, units, null)).Value.ShouldBe(0);
        (await host.EnvelopesAsync()).Count(mail => mail.Kind == MailKinds.Campaign).ShouldBe(2);
    }

    [Fact]
    public async Task An_officer_of_a_grassroots_committee_reminds_only_its_own_overdue_cells()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.LaunchedAsync(host);
        await campaign.DoAsync(
            DemoProvince.MainCell,
            "schedule",
            "done",
            new { plannedOn = "2026-05-20", termName = "x" }
        );
        await MoveAsync(host, "2026-02-09T08:00");
        var officer = campaign.As(Roles.OrganisationOfficer, DemoProvince.MainCommittee);
        var reminders = host.Get<CampaignReminders>();
        var board = await campaign.BoardAsync(officer, DemoProvince.MainCommittee);
        (board.Units.Count, board.MayRemind).ShouldBe((0, true));
        int[] behind =
        [
            .. (await campaign.ListAsync("all", officer, DemoProvince.MainCommittee))
                .Where(row => row.IsBehind)
                .Select(row => row.Organisation.Id),
        ];
        (behind.Length, behind.Contains(DemoProvince.MainCell.Value)).ShouldBe((3, false));

        var letters = (
            await reminders.PreviewAsync(
                officer,
                campaign.Id,
                null,
                [.. behind, DemoProvince.DelegatedCell.Value],
                Language.Vietnamese
            )
        ).ShouldNotBeNull();
        letters
            .Select(letter => letter.Unit.Id)
            .ShouldBe(behind, ignoreOrder: false, "the other cell is outside their unit");
        letters.ShouldAllBe(letter => letter.Lines.Single() == "1 hồ sơ: chưa có lịch, hạn 02/02/2026");
        (await reminders.SendAsync(officer, campaign.Id, null, behind, null)).Value.ShouldBe(3);

        var secretary = campaign.As(Roles.CellSecretary, DemoProvince.OneAccountCell);
        (await campaign.BoardAsync(secretary, DemoProvince.OneAccountCell)).MayRemind.ShouldBeFalse(
            "nobody reminds themselves"
        );
    }

    [Fact]
    public async Task A_cell_that_moves_keeps_its_row_and_is_counted_in_its_new_unit()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.LaunchedAsync(host);
        (await campaign.BoardAsync(unit: DemoProvince.DelegatedCommittee)).Total.Scope.ShouldBe(2);
        await MoveCellAsync(host, DemoProvince.MainCell, DemoProvince.DelegatedCommittee);
        (await campaign.BoardAsync(unit: DemoProvince.DelegatedCommittee)).Total.Scope.ShouldBe(3);
        (await campaign.BoardAsync(unit: DemoProvince.MainCommittee)).Total.Scope.ShouldBe(3);
        await VerifyAsync(host);
    }

    [Fact]
    public async Task Verify_finds_no_fault_while_the_scope_is_being_written()
    {
        var watch = new ActBeforeCommand("update campaigns set state = state");
        await using var host = await StartAsync(watch);
        var campaign = await ACampaign.PlannedAsync(host);
        await campaign.LaunchAsync();
        List<string>? faults = null;
        // the rows are written, and their sums are not
        watch.Arm(1, async () => faults = await SubCaseVerification.FindSumFaultsAsync(host.Get<IStore>(), default));
        await host.Get<CampaignLauncher>().RunAsync();
        faults.ShouldNotBeNull().ShouldBeEmpty();
    }

    [Fact]
    public async Task A_cell_that_moves_while_cases_are_being_opened_gets_its_own_in_its_new_unit()
    {
        var watch = new ActBeforeCommand("select state from campaigns");
        await using var host = await StartAsync(watch);
        var campaign = await ACampaign.PlannedAsync(host);
        await campaign.LaunchAsync();
        var launcher = host.Get<CampaignLauncher>();
        launcher.BatchSize = 5;
        // the first block is open, and that cell is not in it
        watch.Arm(2, () => MoveCellAsync(host, DemoProvince.DelegatedCell, DemoProvince.MainCommittee));
        await launcher.RunAsync();
        (await host.CasesAsync(CampaignProcedures.Congress))
            .Select(row => row.Organisation)
            .Distinct()
            .Count()
            .ShouldBe(ACampaign.Cells - ACampaign.TooSmallCells);
        (await campaign.ListAsync("all", unit: DemoProvince.MainCommittee))
            .Select(row => row.Organisation.Id)
            .ShouldContain(DemoProvince.DelegatedCell.Value);
        (await campaign.BoardAsync(unit: DemoProvince.MainCommittee)).Total.Scope.ShouldBe(5);
        (await campaign.BoardAsync(unit: DemoProvince.DelegatedCommittee)).Total.Scope.ShouldBe(1);
        await VerifyAsync(host);
    }

    [Fact]
    public async Task A_case_opened_during_a_launch_is_kept_and_no_case_number_is_skipped()
    {
        var watch = new ActBeforeCommand("select state from campaigns");
        await using var host = await StartAsync(watch);
        var campaign = await ACampaign.PlannedAsync(host);
        await campaign.LaunchAsync();
        var launcher = host.Get<CampaignLauncher>();
        var last = default(OrganisationId);
        launcher.BatchSize = 5;
        // the second block is decided already, as if nobody else took a number
        watch.Arm(2, async () =>
        {
            await host.Get<IStore>()
                .ReadAsync(
                    default,
                    new Query(
                        new Statement(
                            "select organisation from sub_cases where state = 'planned' order by \"row\" desc limit 1"
                        ).With(),
                        row => last = row.Organisation(0)
                    )
                );
            var opening = new OpenCase(
                CaseIds.New(),
                last,
                new Subject(Subject.OrganisationKind, null, last, "Chi bộ"),
                CaseJson.Empty
            )
            {
                By = Actor.Clock,
            };
            (await host.Runner.OpenAsync(CampaignProcedures.Congress, opening)).ShouldBeOfType<RunResult.Done>();
        });
        await launcher.RunAsync();

        var cases = await host.CasesAsync(CampaignProcedures.Congress);
        cases.Select(row => row.Organisation).ShouldBeUnique();
        cases
            .Select(row => int.Parse(row.Number.Split('/')[1], CultureInfo.InvariantCulture))
            .Order()
            .ShouldBe(Enumerable.Range(1, ACampaign.Cells - ACampaign.TooSmallCells));
        (await campaign.ListAsync("excluded")).Select(row => row.Organisation.Id).ShouldContain(last.Value);
        await VerifyAsync(host);
    }

    [
        Theory,
        InlineData(1, new int[0]),
        InlineData(1, new[] { 6, 12, 13, 20 }),
        InlineData(2, new[] { 9, 24 }),
        InlineData(3, new[] { 0, 15 })
    ]
    public async Task Batches_number_their_cases_in_scope_order_and_skip_cells_that_already_have_one(
        int block,
        int[] early
    )
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.PlannedAsync(host);
        var directory = host.Get<ReferenceDataCache>().Current.Directory;
        var cells = directory
            .WithinAt(DemoProvince.Province, host.Clock.Today)
            .Where(organisation =>
                organisation != DemoProvince.TinyCell
                && OrganisationTypes.IsCell(directory.TypeAt(organisation, host.Clock.Today))
            )
            .Order()
            .ToArray();
        foreach (var cell in early.Select(index => cells[index]))
            (
                await host.Runner.OpenAsync(
                    CampaignProcedures.Congress,
                    new OpenCase(
                        CaseIds.New(),
                        cell,
                        new Subject(Subject.OrganisationKind, null, cell, "Chi bộ"),
                        CaseJson.Empty
                    )
                    {
                        By = Actor.Clock,
                    }
                )
            ).ShouldBeOfType<RunResult.Done>();
        await campaign.LaunchAsync();
        host.Get<CampaignLauncher>().BatchSize = block;

        (await host.Get<CampaignLauncher>().RunAsync()).ShouldBe(cells.Length - early.Length);

        var cases = (await host.CasesAsync(CampaignProcedures.Congress))
            .OrderBy(row => row.Number, StringComparer.Ordinal)
            .ToArray();
        cases
            .Select(row => int.Parse(row.Number.Split('/')[1], CultureInfo.InvariantCulture))
            .ShouldBe(Enumerable.Range(1, cells.Length));
        cases
            .Select(row => row.Organisation)
            .ShouldBe([.. early.Select(index => cells[index]), .. cells.Where((_, index) => !early.Contains(index))]);
        cases.Select(row => row.OpenedAt.Milliseconds).ShouldBeInOrder();
        (await campaign.BoardAsync()).Total.Excluded.ShouldBe(ACampaign.TooSmallCells + early.Length);
        await VerifyAsync(host);
    }

    [Theory, InlineData(5), InlineData(2)]
    public async Task A_launch_that_dies_at_any_command_goes_on_and_opens_each_case_once(int block)
    {
        // each host dies a little later than the one before, until one comes through
        for (var command = 1; ; command += 9)
        {
            command.ShouldBeLessThan(400);
            var watch = new DeadFromCommand();
            await using var host = await StartAsync(watch, join: command > 1);
            if (command == 1)
                (await (await ACampaign.PlannedAsync(host)).LaunchAsync()).ShouldBeOfType<RunResult.Done>();
            host.Get<CampaignLauncher>().BatchSize = block;
            // so many crashes in a row set the launch aside, so the administrator releases it
            await host.Get<SetbackStore>().CountCrashesAsync(default);
            await host.Get<SetbackStore>().ReleaseAllAsync();
            watch.Arm(command);
            try
            {
                await host.Get<CampaignLauncher>().RunAsync();
            }
            catch (Exception) when (watch.Died)
            {
                // the next host resumes the launch
                continue;
            }
            watch.Arm(int.MaxValue);
            var cases = await host.CasesAsync(CampaignProcedures.Congress);
            cases.Select(row => row.Organisation).ShouldBeUnique();
            cases.Length.ShouldBe(ACampaign.Cells - ACampaign.TooSmallCells);
            await VerifyAsync(host);
            return;
        }
    }

    [Fact]
    public async Task A_host_that_comes_late_to_a_launch_leaves_its_scope_alone()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.PlannedAsync(host);
        await campaign.LaunchAsync();
        var asReadBefore = (await host.Get<CampaignStore>().UnfinishedAsync()).Single();
        await host.Get<CampaignLauncher>().RunAsync();

        await host.Get<CampaignLauncher>().CarryOutAsync(asReadBefore, default);

        (await campaign.BoardAsync()).Opened.ShouldBe(ACampaign.Cells - ACampaign.TooSmallCells);
        await VerifyAsync(host);
    }

    [Fact]
    public async Task A_launch_can_be_stopped_and_goes_on_where_it_was()
    {
        var watch = new ActBeforeCommand("select state from campaigns");
        await using var host = await StartAsync(watch);
        var campaign = await ACampaign.PlannedAsync(host);
        await campaign.LaunchAsync();
        var launcher = host.Get<CampaignLauncher>();
        var commands = host.Get<CampaignCommands>();
        launcher.BatchSize = 5;
        watch.Arm(2, () => commands.SetStoppedAsync(campaign.Province, campaign.Id, null, stop: true));
        (await launcher.RunAsync()).ShouldBe(5);
        (await launcher.RunAsync()).ShouldBe(0);
        var board = await campaign.BoardAsync();
        (board.State, board.Opened, board.ToOpen).ShouldBe(("stopped", 5, ACampaign.Cells - ACampaign.TooSmallCells));
        (
            await commands.SetStoppedAsync(
                campaign.As(Roles.CellSecretary, DemoProvince.MainCell),
                campaign.Id,
                null,
                stop: false
            )
        ).ShouldBe(Refusal.NotAllowed);
        await commands.SetStoppedAsync(campaign.Province, campaign.Id, null, stop: false);
        (await launcher.RunAsync()).ShouldBe(ACampaign.Cells - ACampaign.TooSmallCells - 5);
        (await campaign.BoardAsync()).State.ShouldBe("running");
    }

    [Fact]
    public async Task Moving_a_milestone_needs_a_reason_updates_the_cases_and_notifies_once()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.LaunchedAsync(host);
        var commands = host.Get<CampaignCommands>();
        var launcher = host.Get<CampaignLauncher>();
        (await commands.MoveMilestoneAsync(campaign.Province, campaign.Id, null, "held", new(2026, 7, 15), " "))
            .ShouldNotBeNull()
            .Errors.Keys.ShouldBe(["reason"]);
        (await commands.MoveMilestoneAsync(campaign.Province, campaign.Id, null, "held", new(2026, 1, 20), "Thử"))
            .ShouldNotBeNull()
            .Sentence.Vi.ShouldBe("Hạn của có lịch phải trước hạn của đã đại hội.");
        (
            await commands.MoveMilestoneAsync(
                campaign.Province,
                campaign.Id,
                null,
                "held",
                new(2026, 7, 15),
                "Mưa lũ kéo dài."
            )
        ).ShouldBeNull();
        await launcher.RunAsync();

        (await campaign.BoardAsync())
            .Milestones.Single(milestone => milestone.Id == "held")
            .Due.ShouldBe(new DateOnly(2026, 7, 15));
        (await campaign.CongressOfAsync(DemoProvince.MainCell))
            .Parent!.Progress!.Milestones[1]
            .Due.ShouldBe(new DateOnly(2026, 7, 15));
        (await host.EnvelopesAsync()).Count(mail => mail.Kind == MailKinds.Campaign).ShouldBeGreaterThan(3);
        var sent = (await host.EnvelopesAsync()).Length;
        await launcher.RunAsync();
        (await host.EnvelopesAsync()).Length.ShouldBe(sent);
        await VerifyAsync(host);
    }

    [Fact]
    public async Task Other_cells_of_a_commune_hold_their_congress_after_its_pilot()
    {
        await using var host = await StartAsync();
        var campaign = await ACampaign.LaunchedAsync(host);
        await campaign.DoAsync(
            DemoProvince.MainCell,
            "schedule",
            "done",
            new { plannedOn = "2026-04-17", pilot = true }
        );
        var nonPilotCells = (await campaign.ListAsync("all", unit: DemoProvince.MainCommittee))
            .Select(row => new OrganisationId(row.Organisation.Id))
            .Where(cell => cell != DemoProvince.MainCell)
            .ToArray();
        ByExample
            .Errors(await campaign.TryAsync(nonPilotCells[0], "schedule", "done", new { plannedOn = "2026-04-10" }))
            .ShouldBe(["Đại hội điểm ngày 17/04/2026; chi bộ khác họp từ ngày ấy."]);
        await campaign.DoAsync(nonPilotCells[0], "schedule", "done", new { plannedOn = "2026-04-17" });
        // a pilot under another committee does not count
        await campaign.DoAsync(
            (await campaign.ListAsync("all", unit: DemoProvince.DelegatedCommittee))
                .Select(row => new OrganisationId(row.Organisation.Id))
                .First(),
            "schedule",
            "done",
            new { plannedOn = "2026-04-10" }
        );
    }

    /// <summary>For the tests that change nothing in a launched campaign.</summary>
    private async Task<(TimersHost Host, ACampaign Campaign)> SharedLaunchAsync()
    {
        var host = await scenes.OnceAsync(() => StartAsync());
        return (host, await scenes.OnceAsync(() => ACampaign.LaunchedAsync(host)));
    }

    /// <summary>Gives the cell a new parent in the register.</summary>
    private static async Task MoveCellAsync(TimersHost host, OrganisationId cell, OrganisationId to)
    {
        await host.Get<IStore>()
            .WriteAsync([
                new Statement(
                    "update organisation_parents set parent = $2 where organisation = $1",
                    Column.Int,
                    Column.Int
                ).With(cell, to),
                ReferenceDataCache.IncrementVersion.With(),
            ]);
        await host.Get<UnitPathStore>().RewriteAsync(host.Clock.Today);
    }

    private static Task MoveAsync(TimersHost host, string to) =>
        host.Clock.MoveToAsync(CaseClock.Parse(to)!.Value, host.Get<SettingStore>());

    /// <summary>The rows must match the cases, and the totals must match the rows.</summary>
    private static async Task VerifyAsync(TimersHost host)
    {
        var report = await host.Get<Verification>().RunAsync();
        report.IsWhole.ShouldBeTrue(string.Join('\n', report.Faults));
    }
}

[Trait("group", "slow")]
public sealed class SqliteCampaignTests(SharedScenes scenes, TemporaryFolder folder)
    : CampaignTests(scenes),
        IClassFixture<TemporaryFolder>
{
    private readonly string file = folder.File($"{Guid.NewGuid():N}.db");

    private protected override Task<TimersHost> StartAsync(ICommandWatch? watch, bool join) =>
        TimersHost.StartAsync(watch: watch, probationers: true, join: join, sqlite: file);
}

[Trait("needs", "postgres")]
[Trait("group", "stress")]
public sealed class PostgresCampaignTests(SharedScenes scenes, PostgresServer server) : CampaignTests(scenes)
{
    private string? database;

    private protected override async Task<TimersHost> StartAsync(ICommandWatch? watch, bool join) =>
        await TimersHost.StartAsync(
            postgres: database ??= await server.NewDatabaseAsync(),
            watch: watch,
            probationers: true,
            join: join
        );
}
