using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Timers;

/// <summary>
/// Previewing, applying and undoing a calendar change. A decision received on 5-1-2026 is due on 13-2-2026, because
/// Saturday 10-1 is a working day. Otherwise the thirtieth working day is after Tết.
/// </summary>
public abstract class CalendarChangeTests(SharedScenes scenes) : IClassFixture<SharedScenes>
{
    private protected const string FirstMorning = "2026-01-05T08:00";

    private protected static readonly DateOnly ReceivedOn = new(2026, 1, 5),
        MakeUpSaturday = new(2026, 1, 10),
        Due = new(2026, 2, 13),
        Moved = new(2026, 2, 23);

    private protected abstract Task<TimersHost> StartAsync(ICommandWatch? watch = null, string clock = FirstMorning);

    private protected static Viewer Administrator(TimersHost host)
    {
        var post = TimersHost.As(Roles.Administrator, DemoProvince.Province);
        return Viewer.Create(
            "-",
            post.Person!.Value,
            "-",
            post.Name,
            host.Get<ReferenceDataCache>().Current.Directory,
            host.Clock.Today
        );
    }

    private protected static async Task<DateOnly> DueAsync(TimersHost host, CaseState @case) =>
        (await host.StateAsync(@case.Id)).Deadlines.Values.Single(deadline => deadline.Of == "ceremony").Due;

    private protected static async Task<int> RecountedAsync(TimersHost host, CaseState @case) =>
        (await host.Get<CaseStore>().FindAsync(ReadScope.ForSystem, @case.Id))!
            .Entries.SelectMany(entry => entry.Events)
            .OfType<DeadlineChanged>()
            .Count(changed => changed.Change == "recounted");

    private protected static CalendarRequest Off(int? organisation, string day) =>
        new(
            organisation,
            day,
            "off",
            "Nghỉ bão",
            "Storm",
            "Công văn",
            "UBND xã Mẫu 01",
            "12/UBND",
            "2026-01-05",
            "confirmed",
            "Bão số 1"
        );

    [Fact]
    public async Task A_day_that_moves_no_longer_counts_on_its_old_date()
    {
        await using var host = await StartAsync();
        var commands = host.Get<CalendarCommands>();
        var @case = await host.OpenCeremonyAsync(ReceivedOn);
        await EnterAsync(Off(null, "2026-01-22"));
        (await DueAsync(host, @case)).ShouldBe(Moved);
        var move = Off(null, "2026-03-23") with { Replaces = "2026-01-22" };

        var preview = await commands.PreviewAsync(Administrator(host), move, Language.Vietnamese);
        await EnterAsync(move);

        preview.Value!.Items.ShouldHaveSingleItem().To.ShouldBe(Due);
        (await DueAsync(host, @case)).ShouldBe(Due);
        commands.RowOf(null, new(2026, 1, 22)).ShouldBeNull();
        commands.RowOf(null, new(2026, 3, 23)).ShouldNotBeNull();

        async Task EnterAsync(CalendarRequest request)
        {
            (await commands.EnterAsync(Administrator(host), request, Language.Vietnamese)).Refusal.ShouldBeNull();
            await host.Get<Recounts>().RunAsync();
        }
    }

    [Fact]
    public async Task A_shipped_holiday_moves_even_after_it_was_renamed_but_not_onto_another_entry()
    {
        await using var host = await StartAsync();
        var commands = host.Get<CalendarCommands>();

        (await EditAsync("2026-05-01")).ShouldBeNull();
        (await EditAsync("2026-04-30")).ShouldNotBeNull().Errors.ShouldContainKey("day");
        (await EditAsync("2026-05-05")).ShouldBeNull();

        commands.RowOf(null, new(2026, 5, 1)).ShouldBeNull();
        (await EditAsync("2026-05-06")).ShouldNotBeNull().Errors.ShouldContainKey("replaces");

        async Task<Refusal?> EditAsync(string day)
        {
            var request = Off(null, day) with { Replaces = "2026-05-01" };
            return (await commands.EnterAsync(Administrator(host), request, Language.Vietnamese)).Refusal;
        }
    }

    [Fact]
    public async Task A_change_is_previewed_applied_once_and_undone()
    {
        await using var host = await StartAsync();
        var commands = host.Get<CalendarCommands>();
        var recounts = host.Get<Recounts>();
        var @case = await host.OpenCeremonyAsync(ReceivedOn);
        var restricted = await host.OpenCeremonyAsync(
            ReceivedOn,
            "Người xin vào Đảng 015",
            SmallProcedures.SecretCeremony
        );

        var (preview, _) = await commands.PreviewRemovalAsync(
            Administrator(host),
            null,
            MakeUpSaturday,
            Language.Vietnamese
        );
        (preview!.Count, preview.Cases, preview.Overdue).ShouldBe(
            (1, 1, 0),
            "the need-to-know one moves too, but is shown to nobody"
        );
        var move = preview.Items.ShouldHaveSingleItem();
        (move.Case, move.Deadline, move.From, move.To).ShouldBe((@case.Id.ToString(), "Lễ kết nạp", Due, Moved));
        (await DueAsync(host, @case)).ShouldBe(Due, "a preview writes nothing");

        var (change, _) = await commands.RemoveAsync(
            Administrator(host),
            null,
            MakeUpSaturday,
            "Phương án nghỉ không được duyệt",
            Language.Vietnamese
        );
        await recounts.RunAsync();
        (await DueAsync(host, @case)).ShouldBe(Moved);
        (await DueAsync(host, restricted)).ShouldBe(Moved);
        (await host.Get<CaseStore>().FindAsync(ReadScope.ForSystem, @case.Id))!
            .Entries.SelectMany(entry => entry.Events)
            .OfType<DeadlineChanged>()
            .Last()
            .Reason.ShouldBe("Lịch làm việc: bỏ dòng ngày 10/01/2026");
        var done = (await commands.FindChangeAsync(change!.Id, Language.Vietnamese))!;
        (done.Done, done.Total, done.Recounted).ShouldBe((true, 1, 1));
        (await recounts.RunAsync()).ShouldBe(0);
        (await RecountedAsync(host, @case)).ShouldBe(1);
        (await commands.YearAsync(Administrator(host), 2026, null, Language.Vietnamese))!
            .Rows.Single(row => row.Day == MakeUpSaturday)
            .Kind.ShouldBe("removed");

        await commands.RemoveAsync(Administrator(host), null, MakeUpSaturday, "Khôi phục", Language.Vietnamese);
        await recounts.RunAsync();
        (await DueAsync(host, @case)).ShouldBe(Due);
        (await host.Get<Verification>().RunAsync()).Faults.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_day_off_of_an_organisation_moves_its_cases_and_those_below_and_no_others()
    {
        var host = await scenes.OnceAsync(() => StartAsync());
        var commands = host.Get<CalendarCommands>();
        var @case = await host.OpenCeremonyAsync(ReceivedOn);

        (
            await commands.PreviewAsync(
                Administrator(host),
                Off(DemoProvince.GrassrootsCell.Value, "2026-02-09"),
                Language.Vietnamese
            )
        ).Value!.Count.ShouldBe(0);
        (
            await commands.PreviewAsync(
                Administrator(host),
                Off(DemoProvince.MainCommittee.Value, "2026-03-09"),
                Language.Vietnamese
            )
        ).Value!.Count.ShouldBe(0, "after the due day");
        (
            await commands.PreviewAsync(
                Administrator(host),
                Off(DemoProvince.MainCommittee.Value, "2026-02-07"),
                Language.Vietnamese
            )
        ).Value!.Count.ShouldBe(0, "a Saturday is off already");
        await commands.EnterAsync(
            Administrator(host),
            Off(DemoProvince.MainCommittee.Value, "2026-02-09"),
            Language.Vietnamese
        );
        await host.Get<Recounts>().RunAsync();
        (await DueAsync(host, @case)).ShouldBe(Moved);
        // new cases use the changed calendar from the start
        (await DueAsync(host, await host.OpenCeremonyAsync(ReceivedOn, "Người xin vào Đảng 016"))).ShouldBe(Moved);
        (await RecountedAsync(host, @case)).ShouldBe(1);
    }

    [Fact]
    public async Task A_year_is_confirmed_from_its_notice_and_corrected_later()
    {
        await using var host = await StartAsync(clock: "2027-12-28T08:00");
        var years = host.Get<CalendarYears>();
        var administrator = Administrator(host);
        var @case = await host.OpenCeremonyAsync(new(2027, 12, 28));
        (await DeadlineAsync()).ShouldBe((new(2028, 2, 16), true), "New Year and five computed days of Tết are off");
        var computed = await years.FormAsync(2028);
        computed.Lines[1].Days.ShouldBe("25/01 - 31/01");
        var (_, refusal) = await years.ConfirmAsync(administrator, Typed(computed, tet: "29 Tết", worked: "17/1"));
        refusal!.Errors.Keys.ShouldBe(["date", "days1", "days9", "issuer", "number"]);

        await ConfirmAsync(computed with { Issuer = "Bộ Mẫu", Number = "1/TB", Date = "1/10/2027" });
        (await DeadlineAsync()).ShouldBe((new(2028, 2, 16), false));

        var corrected = Typed(await years.FormAsync(2028), tet: "từ 21/1 đến hết 30/1", worked: "4/3");
        var (preview, _) = await years.PreviewAsync(administrator, corrected, Language.Vietnamese);
        preview!.NowOff.ShouldBe([new(2028, 1, 21), new(2028, 1, 24)]);
        preview.NowWorked.ShouldBe([new(2028, 1, 31), new(2028, 3, 4)]);
        preview.Moves.Items.ShouldHaveSingleItem().To.ShouldBe(new(2028, 2, 17));
        await ConfirmAsync(corrected);
        (await DeadlineAsync()).ShouldBe((new(2028, 2, 17), false));
        (await years.ConfirmAsync(administrator with { Administrator = false }, corrected)).Refusal!.Code.ShouldBe(
            "not-allowed"
        );
        (await host.Get<Verification>().RunAsync()).Faults.ShouldBeEmpty();

        async Task ConfirmAsync(CalendarYearForm form)
        {
            (await years.ConfirmAsync(administrator, form)).Refusal.ShouldBeNull();
            await host.Get<Recounts>().RunAsync();
        }

        async Task<(DateOnly Due, bool IsProvisional)> DeadlineAsync()
        {
            var ceremony = (await host.StateAsync(@case.Id)).Deadlines.Values.Single(deadline =>
                deadline.Of == "ceremony"
            );
            return (ceremony.Due, ceremony.Explanation.Vi.Contains("tạm tính", StringComparison.Ordinal));
        }
    }

    private static CalendarYearForm Typed(CalendarYearForm form, string tet, string worked)
    {
        var lines = form.Lines.ToArray();
        lines[1] = lines[1] with { Days = tet };
        lines[^1] = lines[^1] with { Days = worked };
        return form with { Lines = lines };
    }

    [Fact]
    public async Task A_calendar_entry_needs_permission_a_reason_and_a_document_unless_it_is_assumed()
    {
        var host = await scenes.OnceAsync(() => StartAsync());
        var commands = host.Get<CalendarCommands>();
        var (_, refused) = await commands.PreviewAsync(
            Administrator(host),
            new CalendarRequest(null, "31/02", null, " ", null, null, null, null, "2027-01-01", "reported", null),
            Language.Vietnamese
        );
        refused!.Errors.Keys.ShouldBe(
            ["day", "documentDate", "documentType", "issuer", "kind", "name", "number", "reason"],
            ignoreOrder: true
        );
        (
            await commands.PreviewAsync(
                Administrator(host),
                Off(null, "2026-02-09") with
                {
                    State = "assumed",
                    DocumentType = null,
                    Issuer = null,
                    Number = null,
                    DocumentDate = null,
                },
                Language.Vietnamese
            )
        ).Refusal.ShouldBeNull();
        var officer = Viewer.Create(
            "-",
            TimersHost.Officer.Person!.Value,
            "-",
            "-",
            host.Get<ReferenceDataCache>().Current.Directory,
            host.Clock.Today
        );
        (await commands.EnterAsync(officer, Off(null, "2026-02-09"), Language.Vietnamese)).Refusal!.Code.ShouldBe(
            "not-allowed"
        );
        (
            await commands.RemoveAsync(Administrator(host), null, new DateOnly(2026, 3, 3), "x", Language.Vietnamese)
        ).Refusal!.Code.ShouldBe("not-found");
        (
            await commands.RemoveAsync(Administrator(host), null, MakeUpSaturday, " ", Language.Vietnamese)
        ).Refusal!.Code.ShouldBe("reason-missing");
    }
}

public sealed class SqliteCalendarChangeTests(SharedScenes scenes) : CalendarChangeTests(scenes)
{
    private protected override Task<TimersHost> StartAsync(ICommandWatch? watch = null, string clock = FirstMorning) =>
        TimersHost.StartAsync(clock, watch: watch);

    [Fact]
    public async Task A_change_is_not_done_until_a_case_that_failed_is_recounted()
    {
        var steps = new FailingSteps();
        await using var host = await StartAsync(steps);
        var calendar = host.Get<CalendarCommands>();
        var @case = await host.OpenCeremonyAsync(ReceivedOn);
        steps.IsOn = true;
        var (change, _) = await calendar.RemoveAsync(
            Administrator(host),
            null,
            MakeUpSaturday,
            "Thử",
            Language.Vietnamese
        );

        var fault = await Record.ExceptionAsync(() => host.Get<Recounts>().RunAsync());
        (await calendar.FindChangeAsync(change!.Id, Language.Vietnamese))!.Done.ShouldBeFalse();
        fault.ShouldNotBeNull().Message.ShouldContain(@case.Id.ToString());

        steps.IsOn = false;
        await host.Get<Recounts>().RunAsync();
        (await DueAsync(host, @case)).ShouldBe(Moved);
        (await calendar.FindChangeAsync(change.Id, Language.Vietnamese))!.Done.ShouldBeTrue();
    }

    [Fact]
    public async Task An_upgrade_recounts_running_deadlines_and_keeps_the_offices_own_days()
    {
        const string Clock = "2028-01-05T08:00";
        using var folder = new TemporaryFolder();
        var database = folder.File("procedures.db");
        var earlierRelease = new Dictionary<string, string?> { ["Workflows"] = FilesWithout("lunar", folder) };
        CaseState @case;
        await using (var earlier = await TimersHost.StartAsync(Clock, earlierRelease, sqlite: database))
        {
            await earlier
                .Get<CalendarCommands>()
                .EnterAsync(Administrator(earlier), Off(null, "2028-01-14"), Language.Vietnamese);
            await earlier.Get<Recounts>().RunAsync();
            @case = await earlier.OpenCeremonyAsync(new(2028, 1, 5));
            (await DueAsync(earlier, @case)).ShouldBe(new(2028, 2, 17));
        }

        await using var upgraded = await TimersHost.StartAsync(Clock, sqlite: database, join: true);
        await upgraded.Get<Recounts>().RunAsync();

        (await DueAsync(upgraded, @case)).ShouldBe(new(2028, 2, 24), "both 14 January and Tết are off");
        (await RecountedAsync(upgraded, @case)).ShouldBe(1);
        (await upgraded.Get<Verification>().RunAsync()).Faults.ShouldBeEmpty();
    }

    /// <summary>Copies the shipped files, without the procedures and without the lines that have a word.</summary>
    private static string FilesWithout(string word, TemporaryFolder folder)
    {
        var copy = folder.File("workflows");
        foreach (var name in (string[])["calendars", "rules", "regulations", "templates", "mails"])
        {
            Directory.CreateDirectory(Path.Combine(copy, name));
            foreach (var file in Directory.EnumerateFiles(Path.Combine(Repository.Workflows, name)))
            {
                var lines = File.ReadLines(file).Where(line => !line.Contains(word, StringComparison.Ordinal));
                File.WriteAllLines(Path.Combine(copy, name, Path.GetFileName(file)), lines);
            }
        }
        return copy;
    }
}

[Trait("needs", "postgres")]
public sealed class PostgresCalendarChangeTests(SharedScenes scenes, PostgresServer server)
    : CalendarChangeTests(scenes)
{
    private protected override async Task<TimersHost> StartAsync(
        ICommandWatch? watch = null,
        string clock = FirstMorning
    ) => await TimersHost.StartAsync(clock, postgres: await server.NewDatabaseAsync(), watch: watch);

    [Fact]
    public async Task A_host_that_dies_in_the_middle_goes_on_and_recounts_nothing_twice()
    {
        var watch = new DeadFromCommand();
        await using var host = await StartAsync(watch);
        var cases = new List<CaseState>();
        for (var i = 0; i < 12; i++)
            cases.Add(await host.OpenCeremonyAsync(ReceivedOn, $"Người xin vào Đảng {i:000}"));
        watch.Arm(8);
        var change = (CalendarChangeView?)null;
        for (var tries = 0; change is null && tries < 20; tries++)
        {
            try
            {
                change = (
                    await host.Get<CalendarCommands>()
                        .RemoveAsync(Administrator(host), null, MakeUpSaturday, "Thử", Language.Vietnamese)
                ).Value;
            }
            catch (Exception) when (watch.Died)
            {
                watch.Arm(int.MaxValue);
            }
        }
        watch.Arm(9);
        try
        {
            await host.Get<Recounts>().RunAsync();
        }
        catch (Exception) when (watch.Died) { }
        watch.Arm(int.MaxValue);

        await host.Get<Recounts>().RunAsync();
        foreach (var @case in cases)
            (await RecountedAsync(host, @case)).ShouldBe(1);
        (await host.Get<CalendarCommands>().FindChangeAsync(change!.Id, Language.Vietnamese))!.Done.ShouldBeTrue();
    }
}
