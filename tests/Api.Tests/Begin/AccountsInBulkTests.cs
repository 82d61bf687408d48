using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Endpoints;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Begin;

/// <summary>Posts and accounts for a whole office at once.</summary>
[Collection<WithSampleOffice>]
public sealed class AccountsInBulkTests(AnOffice office)
{
    private static object Row(int person) =>
        SampleRegister
            .Posts.Where(post => post.Person.Value == person)
            .Select(post => new
            {
                person,
                role = post.Role,
                organisation = post.Organisation.Value,
            })
            .Single();

    [Fact]
    public async Task Scenario_19_accounts_for_the_12_posts_as_slips_and_after_a_second_print_the_first_passwords_are_dead()
    {
        await using var own = new AnOffice();
        await own.InitializeAsync();
        object all = new { way = "slip", rows = SampleRegister.Posts.Select(post => Row(post.Person.Value)) };

        var first = (await own.Administrator.PostAsJsonAsync("/api/posts/accounts", all).JsonAsync()).Items();
        first
            .ToDictionary(one => one.GetProperty("person").GetInt32(), one => one.Text("userName"))
            .ShouldBe(
                SampleRegister.Posts.ToDictionary(post => post.Person.Value, post => post.UserName),
                ignoreOrder: true
            );
        var directory = own.Services.GetRequiredService<ReferenceDataCache>().Current.Directory;
        SampleRegister.Posts.ShouldAllBe(post =>
            directory.PostAt(post.Organisation, post.Role, SampleRegister.Today).Any(held => held.Person == post.Person)
        );

        var second = (await own.Administrator.PostAsJsonAsync("/api/posts/accounts", all).JsonAsync()).Items();
        second.Length.ShouldBe(12);
        var userName = first[0].Text("userName");
        var dead = first[0].Text("password");
        var good = second[0].Text("password");
        await own
            .Anonymous.PostAsJsonAsync("/api/sign-in", new { userName, password = dead })
            .ProblemAsync(401, "wrong-password");
        // as people copy it from paper
        await own
            .Anonymous.PostAsJsonAsync(
                "/api/sign-in",
                new { userName, password = good.Replace("-", " ", StringComparison.Ordinal).ToUpperInvariant() }
            )
            .JsonAsync();
        (await own.Administrator.GetAsync("/api/users/protocol").JsonAsync())
            .Items()
            .Count(entry => entry.Text("act") == "accounts-handed-out")
            .ShouldBe(24);
    }

    [Fact]
    public async Task Who_has_chosen_a_password_keeps_it()
    {
        var made = (
            await office
                .Administrator.PostAsJsonAsync("/api/posts/accounts", new { way = "slip", rows = new[] { Row(9) } })
                .JsonAsync()
        ).Items()[0];
        using var own = await office.SignedInAsync(made.Text("userName"), made.Text("password"));
        await own.PostAsJsonAsync(
                "/api/account/password",
                new { old = made.Text("password"), @new = "Sông Hồng nước lũ" }
            )
            .JsonAsync();

        var again = await office
            .Administrator.PostAsJsonAsync("/api/posts/accounts", new { way = "slip", rows = new[] { Row(9) } })
            .JsonAsync();
        (again.Items().Length, again.Items("kept").Length).ShouldBe((0, 1));
        (await office.SignedInAsync(made.Text("userName"), "Sông Hồng nước lũ")).Dispose();
    }

    [Fact]
    public async Task A_one_time_password_is_dead_after_its_last_day()
    {
        var answer = await office
            .Administrator.PostAsJsonAsync("/api/posts/accounts", new { way = "slip", rows = new[] { Row(24) } })
            .JsonAsync();
        answer
            .Text("lastDay")
            .ShouldBe(Instant.From(TimeProvider.System.GetUtcNow()).Day.AddDays(14).ToString("yyyy-MM-dd"));
        var made = answer.Items()[0];
        var accounts = office.Services.GetRequiredService<AccountStore>();
        var account = (await accounts.FindAsync(made.Text("userName"))).ShouldNotBeNull();
        account.OneTimeUntil.ShouldBe(Instant.StartOf(Instant.From(TimeProvider.System.GetUtcNow()).Day.AddDays(15)));
        await accounts.SaveAsync(
            account with
            {
                OneTimeUntil = Instant.From(TimeProvider.System.GetUtcNow().AddMinutes(-1)),
            }
        );
        (
            await office
                .Anonymous.PostAsJsonAsync(
                    "/api/sign-in",
                    new { userName = account.UserName, password = made.Text("password") }
                )
                .ProblemAsync(401, "one-time-over")
        )
            .Text("title")
            .ShouldContain("đã hết hạn");
        // who only guesses is not told
        await office
            .Anonymous.PostAsJsonAsync(
                "/api/sign-in",
                new { userName = account.UserName, password = "abcd-efgh-jkmn-pqrs" }
            )
            .ProblemAsync(401, "wrong-password");
    }

    [Fact]
    public async Task Without_a_mail_server_nothing_is_handed_out_by_mail_and_nobody_without_a_post_gets_a_wrong_one()
    {
        await office
            .Administrator.PostAsJsonAsync("/api/posts/accounts", new { way = "mail", rows = new[] { Row(28) } })
            .ProblemAsync(422, "invalid");
        await office
            .Administrator.PostAsJsonAsync("/api/posts/accounts", new { way = "slip", rows = Array.Empty<object>() })
            .ProblemAsync(422, "invalid");
        await office
            .Administrator.PostAsJsonAsync(
                "/api/posts/accounts",
                new
                {
                    way = "slip",
                    rows = new[]
                    {
                        new
                        {
                            person = 28,
                            role = "committee-secretary",
                            organisation = SampleRegister.At("52.202.001").Value,
                        },
                    },
                }
            )
            .ProblemAsync(422, "invalid");
        await office
            .Administrator.PostAsJsonAsync(
                "/api/posts/accounts",
                new
                {
                    way = "slip",
                    rows = new[]
                    {
                        new
                        {
                            person = 9999,
                            role = "cell-secretary",
                            organisation = 4,
                        },
                    },
                }
            )
            .ProblemAsync(404, "not-found");
        // all or nothing
        (await office.Administrator.GetAsync("/api/users/28").JsonAsync()).Text("state").ShouldBe("none");
    }

    [Fact]
    public async Task The_work_of_a_secretary_on_paper_goes_to_his_deputy_with_an_account_else_to_the_officer()
    {
        await office
            .Administrator.PostAsJsonAsync(
                "/api/posts/accounts",
                new
                {
                    way = "slip",
                    rows = new[]
                    {
                        Row(2),
                        new
                        {
                            person = 5,
                            role = "organisation-officer",
                            organisation = SampleRegister.At("52.201").Value,
                        },
                    },
                }
            )
            .JsonAsync();
        await office
            .Administrator.PostAsJsonAsync(
                "/api/posts/accounts",
                new { way = "paper", rows = new[] { Row(1), Row(18) } }
            )
            .JsonAsync();
        await office
            .Administrator.PostAsJsonAsync(
                "/api/users/19/posts",
                new
                {
                    role = "cell-deputy",
                    organisation = SampleRegister.At("52.201.002").Value,
                    from = SampleRegister.Today,
                }
            )
            .JsonAsync();

        var directory = office.Services.GetRequiredService<ReferenceDataCache>().Current.Directory;
        var today = SampleRegister.Today;
        directory
            .Holders(Roles.CellSecretary, SampleRegister.At("52.201.001.000.001"), today)
            .ShouldHaveSingleItem()
            .Person.Value.ShouldBe(2);
        (await office.Administrator.GetAsync("/api/posts?state=open").JsonAsync())
            .Items()
            .ShouldNotContain(row => row.Text("account") == "paper");

        // later he does get one
        await office
            .Administrator.PostAsJsonAsync("/api/posts/accounts", new { way = "slip", rows = new[] { Row(1) } })
            .JsonAsync();
        office
            .Services.GetRequiredService<ReferenceDataCache>()
            .Current.Directory.Holders(Roles.CellSecretary, SampleRegister.At("52.201.001.000.001"), today)
            .ShouldHaveSingleItem()
            .Person.Value.ShouldBe(1);
    }

    [Fact]
    public async Task The_same_person_cannot_get_a_post_twice()
    {
        var row = new
        {
            role = "cell-deputy",
            organisation = SampleRegister.At("52.202.002").Value,
            from = SampleRegister.Today,
        };
        await office.Administrator.PostAsJsonAsync("/api/users/35/posts", row).JsonAsync();
        var problem = await office
            .Administrator.PostAsJsonAsync("/api/users/35/posts", row)
            .ProblemAsync(422, "invalid");
        problem.GetRawText().ShouldContain("đã giữ chức danh này.");
    }
}
