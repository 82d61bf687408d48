using System.Text.RegularExpressions;
using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Health;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Access;
using Procedures.Api.Tests.Operation.Systems;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>Each check fails when its fault occurs, and passes once it is fixed.</summary>
[Collection<WithReachableHost>]
public sealed class DoctorTests(ReachableHost host, ConnectedHost connected) : IClassFixture<ConnectedHost>
{
    [Fact]
    public async Task Running_backup_and_verify_makes_their_checks_pass()
    {
        using var folder = new TemporaryFolder();
        string[] data = ["--data", folder.File("live")];
        await InProcess.RunAsync(["create-administrator", "--user-name", "quantri", "--name", "Người Mẫu", .. data]);
        var (code, output) = await InProcess.RunAsync(["doctor", .. data]);
        code.ShouldBe(1);
        output.ShouldMatch("(?s)NOW +backup: Chưa sao lưu.*procedures nightly-backup.*NOW +verification.*NOW +timers");
        output.ShouldMatch($"ok +runtime: .* the server's .NET {Environment.Version}");
        output.ShouldMatch("ok +revocation: .* Digital signatures are not in use");

        await InProcess.RunAsync(["backup", folder.File("b.db"), .. data]);
        await InProcess.RunAsync(["verify", folder.File("b.db"), .. data]);

        (await InProcess.RunAsync(["doctor", .. data])).Item2.ShouldMatch("(?s)ok +backup.*ok +verification");
    }

    [Theory]
    [InlineData("backup", HealthStore.Backup, 2, Urgency.Now)]
    [InlineData("verification", HealthStore.Verification, 2, Urgency.Now)]
    public Task An_old_backup_or_verification_is_reported(string check, string @event, int days, Urgency urgency) =>
        ShouldFailAndRecoverAsync(
            check,
            urgency,
            () => NoteAsync(@event, TimeSpan.FromDays(days)),
            () => NoteAsync(@event, TimeSpan.Zero)
        );

    [Fact]
    public Task A_full_disk_is_reported() =>
        ShouldFailAndRecoverAsync(
            "disk",
            Urgency.Now,
            () => Set("Health:LeastFreeMegabytes", $"{int.MaxValue}"),
            () => Set("Health:LeastFreeMegabytes", "0")
        );

    [Fact]
    public async Task A_misspelt_setting_is_reported_without_its_value()
    {
        var bad = await ShouldFailAndRecoverAsync(
            "settings",
            Urgency.Now,
            () => Set("Database:Keys", "bí mật"),
            () => Set("Database:Keys", null)
        );

        bad.Remedy.En.ShouldContain("Database:Keys → Database:Key.");
        $"{bad}".ShouldNotContain("bí mật");
    }

    [Theory]
    [InlineData("access:requiresecondfacter", "Access:RequireSecondFactor")]
    [InlineData("Databse:Key", "Database:Key")]
    [InlineData("Smtp:OAuth:Client", "Smtp:OAuth:ClientId")]
    [InlineData("Connections:archive:Uri", "Connections:archive:Url")]
    [InlineData("database:KEY", null)]
    [InlineData("Proxy:Addresses:0", null)]
    [InlineData("Smtp:OAuth:Scope", null)]
    [InlineData("Logging:LogLevel:Default", null)]
    public void Only_our_unknown_keys_are_named(string key, string? nearest)
    {
        var configuration = new ConfigurationBuilder().AddInMemoryCollection([new(key, "x")]).Build();

        KnownSettings.FindUnknown(configuration).Select(setting => setting.Nearest).SingleOrDefault().ShouldBe(nearest);
    }

    [Fact]
    public void Keys_of_our_sections_in_the_code_and_the_settings_page_are_known()
    {
        var sections = string.Join('|', KnownSettings.All.Select(key => key.Split(':')[0]).Distinct());
        var files = Directory
            .EnumerateFiles(Path.Combine(Repository.Root, "src", "Api"), "*.cs", SearchOption.AllDirectories)
            .Append(Path.Combine(Repository.Root, "docs", "reference", "settings.md"));

        var named = files
            .SelectMany(file => Regex.Matches(File.ReadAllText(file), $"[\"`](({sections})(:[A-Z]\\w+)+)[\"`]"))
            .Select(match => match.Groups[1].Value)
            .ToHashSet();

        named.Count.ShouldBeGreaterThan(20);
        named.Except(KnownSettings.All).ShouldBeEmpty();
    }

    [Fact]
    public async Task Stopped_timers_are_reported()
    {
        var ticking = new CaseClock(host.Time, start: null);
        var doctor = new Doctor([
            new ServerChecks(host.Get<IDatabase>(), host.Get<HealthStore>(), ticking, host.Get<IConfiguration>()),
        ]);

        await ShouldFailAndRecoverAsync(
            "timers",
            Urgency.Now,
            () => NoteAsync(HealthStore.Watch, TimeSpan.FromMinutes(6)),
            host.Get<HealthWatch>().RunAsync,
            doctor
        );
    }

    [Fact]
    public Task A_refusal_by_the_mail_server_is_reported() =>
        ShouldFailAndRecoverAsync(
            "mail",
            Urgency.Now,
            async () =>
            {
                await host.Smtp.RefuseAllAsync("sender", "550 5.7.1 not allowed");
                await QueueAsync(
                    "refused",
                    MailKinds.Health,
                    new HealthMail([new(new("Thử", "Trial"), new("Thử", "Trial"))])
                );
                await host.Get<OutboxSender>().SendDueAsync();
            },
            async () =>
            {
                await host.Smtp.AcceptAllAsync();
                host.Time.Advance(TimeSpan.FromSeconds(61));
                await host.Get<OutboxSender>().SendDueAsync();
            }
        );

    [Fact]
    public Task A_refusal_by_the_gateway_is_reported() =>
        ShouldFailAndRecoverAsync(
            "gateway",
            Urgency.Now,
            async () =>
            {
                await host.Gateway.AnswerAsync("401");
                await QueueAsync("unsent", MailKinds.Message, new ShortMessage(1));
                await host.Get<MessageSender>().SendDueAsync();
            },
            async () =>
            {
                await host.Gateway.AnswerAsync("204");
                host.Time.Advance(TimeSpan.FromSeconds(121));
                await host.Get<MessageSender>().SendDueAsync();
            }
        );

    [Fact]
    public async Task A_failing_webhook_is_reported()
    {
        var (sent, _) = await connected.FileAsync();

        await ShouldFailAndRecoverAsync(
            "webhooks",
            Urgency.Now,
            () => AnswerAsync("500"),
            () => AnswerAsync("204"),
            connected.Get<Doctor>()
        );

        async Task AnswerAsync(string status)
        {
            await connected.Receiver.AnswerAsync(status);
            await connected.RunSqlAsync("update webhook_outbox set due_at = due_at - 3600000");
            await connected.SendAsync(sent);
        }
    }

    [Fact]
    public async Task A_task_whose_assignee_cannot_sign_in_is_reported()
    {
        await host.MeetingAsync(24);

        await ShouldFailAndRecoverAsync(
            "work",
            Urgency.Now,
            () => EnableAsync(TheRecords.SecretaryOf(24), false),
            () => EnableAsync(TheRecords.SecretaryOf(24), true)
        );
    }

    [Fact]
    public Task A_missing_approver_is_reported() =>
        ShouldFailAndRecoverAsync(
            "approvers",
            Urgency.ThisWeek,
            () => EnableAsync(SecondPerson.OfProvince, false),
            () => EnableAsync(SecondPerson.OfProvince, true)
        );

    [Fact]
    public async Task Unconfirmed_holidays_are_reported_90_days_before_their_year()
    {
        var clock = host.Get<CaseClock>();
        var now = clock.Now;
        var years = host.Get<CalendarYears>();
        var post = TimersHost.As(Roles.Administrator, DemoProvince.Province);
        var tree = host.Get<ReferenceDataCache>().Current.Directory;
        var administrator = Viewer.Create("-", post.Person!.Value, "-", post.Name, tree, clock.Today);
        var notice = await years.FormAsync(2028) with { Issuer = "Bộ Mẫu", Number = "1/TB", Date = "1/10/2027" };
        try
        {
            clock.Backdate(Instant.StartOf(new(2027, 10, 2)));
            (await host.Get<Doctor>().CheckAsync())
                .Single(check => check.Id == "holidays")
                .Urgency.ShouldBe(Urgency.Fine);

            clock.Backdate(Instant.StartOf(new(2027, 10, 3)));
            await ShouldFailAndRecoverAsync(
                "holidays",
                Urgency.ThisWeek,
                () => Task.CompletedTask,
                () => years.ConfirmAsync(administrator, notice)
            );
        }
        finally
        {
            clock.Backdate(now);
        }
    }

    [Fact]
    public async Task A_check_that_starts_to_fail_is_on_the_home_page_and_is_emailed_once()
    {
        await SetAdministratorContactAsync();
        await NoteAsync(HealthStore.Backup, TimeSpan.Zero);
        await host.Get<HealthWatch>().RunAsync();
        await host.Get<OutboxSender>().SendDueAsync();
        await NoteAsync(HealthStore.Backup, TimeSpan.FromDays(3));

        await host.Get<HealthWatch>().RunAsync();
        await host.Get<HealthWatch>().RunAsync();

        (await host.Get<OutboxSender>().SendDueAsync()).Sent.ShouldBe(1);
        var page = await host.OpenAsync("/work", await host.SignInAsync("quantri"));
        Screen.Words(page.Main).ShouldContain("Bản sao lưu gần nhất đã 3 ngày");
        host.Smtp.Mails.ShouldContain(mail =>
            mail.Subject == "Bản sao lưu gần nhất đã 3 ngày" && mail.Text.Contains("procedures nightly-backup")
        );
        Screen
            .Words((await host.OpenAsync("/work", await host.SignInAsync(host.Secretary))).Main)
            .ShouldNotContain("sao lưu");
    }

    /// <returns>the check while it was bad</returns>
    private async Task<HealthFinding> ShouldFailAndRecoverAsync(
        string id,
        Urgency urgency,
        Func<Task> causeFault,
        Func<Task> fix,
        Doctor? doctor = null
    )
    {
        doctor ??= host.Get<Doctor>();
        await causeFault();
        var bad = (await doctor.CheckAsync()).Single(check => check.Id == id);
        await fix();

        bad.Urgency.ShouldBe(urgency);
        bad.Remedy.Vi.ShouldNotBeEmpty();
        (await doctor.CheckAsync()).Single(check => check.Id == id).Urgency.ShouldBe(Urgency.Fine);
        return bad;
    }

    private Task NoteAsync(string @event, TimeSpan ago) =>
        host.Get<SettingStore>().SetAsync(@event, $"{(host.Time.GetUtcNow() - ago).ToUnixTimeMilliseconds()}");

    private Task Set(string key, string? value)
    {
        host.Get<IConfiguration>()[key] = value;
        return Task.CompletedTask;
    }

    private Task EnableAsync(string userName, bool enabled) =>
        host.RunSqlAsync($"update accounts set enabled = {enabled} where user_name = '{userName}'");

    private async Task QueueAsync(string key, string kind, MailModel model)
    {
        var administrator = await SetAdministratorContactAsync();
        var call = host.Get<Outbox>()
            .BuildQueueCall(key, kind, administrator.Person, administrator.Name, model, host.Get<CaseClock>().Now);
        await host.Get<IDatabase>().WriteAsync([call]);
    }

    /// <summary>Gives the administrator an email address and a phone number.</summary>
    private async Task<Account> SetAdministratorContactAsync()
    {
        var administrator = await host.AccountAsync("quantri");
        await host.Get<AccountStore>().SaveAsync(administrator with { Email = "quantri@example.org" });
        await (await host.AsAsync("quantri"))
            .PutAsJsonAsync($"/api/users/{administrator.Person}/contact", new { phone = "0900000001" })
            .JsonAsync();
        return administrator;
    }
}
