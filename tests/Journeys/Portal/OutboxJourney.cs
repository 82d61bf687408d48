using Microsoft.Playwright;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Definitions;

namespace Procedures.Journeys.Portal;

[Trait("needs", "chromium")]
[Trait("needs", "postgres")]
[Trait("group", "browser")]
public sealed class OutboxJourney(Browser browser)
{
    private const string QuotaSpent = "554 5.2.0 Submission.Exception:SubmissionQuotaExceededException.TheDayIsUsedUp";

    [Fact]
    public async Task An_administrator_is_warned_of_an_exceeded_quota_and_resends_bounced_emails()
    {
        await using var postgres = new PostgresServer();
        await using var server = await SmtpPeer.StartAsync();
        await server.RefuseAllAsync("recipient", "550 5.1.1 No such user");
        await using var app = await AppHost.StartAsync(
            new Dictionary<string, string?>(server.Settings())
            {
                ["Demo:Enabled"] = "true",
                ["Database:Postgres"] = await postgres.NewDatabaseAsync(),
            }
        );
        await BounceAsync(app, mails: 3);
        var page = (await (await Official.CreateAsync(browser, app.Url)).SignInAsync(Accounts.Administrator)).Page;
        var warning = page.GetByText("Máy chủ thư đang không nhận thư.");

        await server.RefuseAllAsync("sender", QuotaSpent);
        await page.GotoAsync("/administration/outbox?state=bounced");
        await page.GetByRole(AriaRole.Button, new() { Name = "Gửi lại cho" }).First.ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã xếp 1 thư");
        await Eventually.TrueAsync(IsWarningShownAsync);

        await page.GotoAsync("/administration/outbox?state=bounced");
        await Assertions.Expect(page.GetByText(QuotaSpent)).ToBeVisibleAsync();
        await page.ShouldSuitAllWidthsAsync();
        await server.AcceptAllAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Gửi lại mọi thư lỗi" }).ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã xếp 2 thư");
        (await server.MailsAsync(3)).Count.ShouldBe(3);
        await Eventually.TrueAsync(async () => !await IsWarningShownAsync());

        async Task<bool> IsWarningShownAsync()
        {
            await page.GotoAsync("/work");
            return await warning.IsVisibleAsync();
        }
    }

    private static async Task BounceAsync(AppHost app, int mails)
    {
        var outbox = app.Services.GetRequiredService<Outbox>();
        var now = app.Services.GetRequiredService<CaseClock>().Now;
        var account = await app.Services.GetRequiredService<AccountStore>().FindAsync(Accounts.CellSecretary);
        var model = MailJson.Write(new RestrictedMail(now.Day, 1));
        for (var number = 0; number < mails; number++)
            await outbox.QueueAsync(
                $"journey/{number}",
                MailKinds.Restricted,
                null,
                Confidentiality.B,
                account!.Person,
                "Đảng viên 0123",
                model,
                now
            );
        await Eventually.TrueAsync(async () => await outbox.CountWaitingAsync() == 0);
    }
}
