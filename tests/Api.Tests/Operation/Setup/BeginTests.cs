using System.Net;
using Procedures.Api.Host.Operation;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Access;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation.Setup;

/// <summary>How an office that has never seen the program is led through its first day.</summary>
public sealed class BeginTests
{
    private sealed class EmptyOffice(IReadOnlyDictionary<string, string?>? settings = null) : AnOffice
    {
        protected override IReadOnlyDictionary<string, string?> Settings => settings ?? base.Settings;

        protected override Task SeedAsync() => Task.CompletedTask;
    }

    [Fact]
    public async Task The_first_administrator_is_redirected_to_setup_until_they_postpone_it()
    {
        await using var office = new EmptyOffice();
        await office.InitializeAsync();
        var session = await FirstAdministratorAsync(office);
        (await session.Client.GetAsync("/work")).Headers.Location!.ToString().ShouldEndWith("/administration/begin");
        var asked = (await session.Client.GetAsync("/administration/begin")).Headers.Location!.OriginalString;
        asked.ShouldBe($"{Phone.Page}?to=%2Fadministration%2Fbegin");
        await Phone.SetUpAsync(session, TimeProvider.System.GetUtcNow());
        var page = await session.GetAsync("/administration/begin");
        page.ShouldContain("Ghi tên đơn vị");
        page.ShouldContain("Sổ văn bản");

        (await session.PostAsync("/administration/begin", page, "later")).StatusCode.ShouldBe(HttpStatusCode.Found);
        (await session.Client.GetAsync("/work")).StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    [Fact]
    public async Task The_test_email_arrives_and_the_reply_of_the_server_is_shown()
    {
        await using var smtp = await SmtpPeer.StartAsync();
        await using var office = new Office(smtp.Settings());
        await office.InitializeAsync();
        await office
            .Administrator.PostAsJsonAsync("/api/begin/trial-mail", new { address = "không phải địa chỉ" })
            .ProblemAsync(422, "invalid");
        var answer = await office
            .Administrator.PostAsJsonAsync("/api/begin/trial-mail", new { address = "binh@tinhuy.example" })
            .JsonAsync();
        (
            answer.GetProperty("sent").GetBoolean(),
            answer.Text("answer").StartsWith("250", StringComparison.Ordinal)
        ).ShouldBe((true, true), answer.GetRawText());
        (await smtp.MailsAsync(1))[0].EnvelopeTo.ShouldBe(["binh@tinhuy.example"]);

        // nobody of the sample has an address in the register
        var rows = SampleRegister
            .Posts.Take(3)
            .Select(post => new
            {
                person = post.Person.Value,
                role = post.Role,
                organisation = post.Organisation.Value,
            });
        (
            await office
                .Administrator.PostAsJsonAsync("/api/posts/accounts", new { way = "mail", rows })
                .ProblemAsync(422, "no-address")
        )
            .Text("title")
            .ShouldBe("Có 3 người không có thư điện tử; chọn phiếu in cho những người này.");
    }

    private sealed class Office(IReadOnlyDictionary<string, string?>? settings = null) : AnOffice
    {
        protected override IReadOnlyDictionary<string, string?> Settings => settings ?? base.Settings;
    }

    /// <summary>Creates the administrator with the server command, then chooses a password.</summary>
    private static async Task<PortalSession> FirstAdministratorAsync(AnOffice office)
    {
        using var output = new StringWriter();
        (
            await office.Services.CreateAdministratorAsync(
                CommandLine.Read(["create-administrator", "--user-name", "quantri", "--name", "Trần Thị Bình"]),
                output,
                output
            )
        ).ShouldBe(0);
        var password = output.ToString().Split(' ')[^1].Trim();
        var session = new PortalSession(office.Client());
        await session.PostAsync(
            "/sign-in",
            await session.GetAsync("/sign-in"),
            "sign-in",
            ("userName", "quantri"),
            ("password", password)
        );
        (
            await session.PostAsync(
                "/account/password",
                await session.GetAsync("/account/password"),
                "password",
                ("new", "Mưa rào tháng sáu"),
                ("again", "Mưa rào tháng sáu")
            )
        ).StatusCode.ShouldBe(HttpStatusCode.Found);
        return session;
    }
}
