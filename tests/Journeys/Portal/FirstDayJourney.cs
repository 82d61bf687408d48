using System.Diagnostics;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>
/// An office sets up an empty installation, without demo mode, and takes its first admission as far as the certified
/// CV. The test logs the minutes and clicks.
/// </summary>
[Trait("needs", "chromium")]
public sealed class FirstDayJourney(Browser browser, ITestOutputHelper output)
{
    private const string PasswordPrefix = "mot cau de nho cua toi ",
        Applicant = "Người xin vào Đảng 001";

    [Fact, Trait("group", "browser")]
    public async Task An_office_starts_and_certifies_its_first_CV_the_same_morning()
    {
        var stopwatch = Stopwatch.StartNew();
        using var folder = new TemporaryFolder();
        var database = new Dictionary<string, string?> { ["Database:Sqlite"] = folder.File("office.db") };
        var oneTimePassword = await CreateAdministratorAsync(database);
        await using var app = await AppHost.StartAsync(database);
        // a passkey belongs to a domain name
        var page = await browser.NewPageAsync(app.Url.Replace("127.0.0.1", "localhost"), Widths.Desk);
        await PasskeyJourney.AddAuthenticatorAsync(page);
        var clicks = 0;

        await SignInFirstTimeAsync("quantri", oneTimePassword);
        await page.ShouldSuitAllWidthsAsync();
        await ClickAsync(page.GetByRole(AriaRole.Button, new() { Name = "Tạo khóa truy cập trên máy này" }));
        await Assertions.Expect(page).ToHaveURLAsync(new Regex("/administration/begin$"));
        await page.ShouldSuitAllWidthsAsync();
        // the list of organisations names the province
        await page.GotoAsync("/members/import?kind=organisations");
        await ImportAsync("organisations.xlsx", "Ghi 12 dòng vào sổ");
        await ClickAsync(page.GetByRole(AriaRole.Link, new() { Name = "Tiếp tục thiết lập" }));
        await ImportAsync("members.xlsx", "Ghi 40 dòng vào sổ");

        await page.GotoAsync("/administration/begin");
        await ClickAsync(
            page.Locator("#setup").GetByRole(AriaRole.Link, new() { Name = "Chức danh, tài khoản", Exact = true })
        );
        await ClickAsync(page.GetByRole(AriaRole.Link, new() { Name = "Đảng bộ xã Mẫu 201" }));
        await AssignPostAsync("Bí thư đảng ủy", "Võ Văn Mẫu 0013");
        await AssignPostAsync("Cán bộ tổ chức", "le thi mau 0014");
        await page.GetByLabel("giữ chức danh từ ngày").FillAsync("1/7/2025");
        await page.ShouldSuitAllWidthsAsync();
        await ClickAsync(page.GetByRole(AriaRole.Button, new() { Name = "Giao chức danh, tài khoản" }));
        await page.GetByRole(AriaRole.Heading, new() { Name = "Đã giao tài khoản" }).WaitForAsync();
        await page.ShouldSuitAllWidthsAsync();
        var slips = await page.Locator(".slip")
            .EvaluateAllAsync<string[][]>(
                "slips => slips.map(slip => [slip.querySelector('p').innerText, ...[...slip.querySelectorAll('dd')].map(detail => detail.textContent)])"
            );
        (string User, string Password) Slip(string post) =>
            slips.First(slip => slip[0].Contains("\n" + post, StringComparison.Ordinal)) is [_, _, var user, var secret]
                ? (user, secret)
                : throw new InvalidOperationException(post);
        var secretary = Slip("Bí thư chi bộ, Chi bộ thôn 1");
        var officer = Slip("Cán bộ tổ chức");
        var leader = Slip("Bí thư đảng ủy, Đảng bộ xã Mẫu 201");

        await page.GotoAsync("/administration/begin");
        var clicksBefore = clicks;
        await ChooseAdmissionInOneCommuneAsync();
        output.WriteLine($"admission in one commune: {clicks - clicksBefore} clicks");
        (clicks - clicksBefore).ShouldBeLessThanOrEqualTo(10);

        await SignInFirstTimeAsync(secretary.User, secretary.Password);
        await ClickAsync(page.Locator("main").GetByRole(AriaRole.Link, new() { Name = "Lập hồ sơ", Exact = true }));
        await ClickAsync(page.GetByRole(AriaRole.Link, new() { Name = "Có người muốn vào Đảng" }));
        await page.GetByLabel("Họ và tên người xin vào Đảng").FillAsync(Applicant);
        await page.GetByLabel("Ngày sinh").FillAsync("10/3/1998");
        await ClickAsync(page.GetByRole(AriaRole.Button, new() { Name = "Lập hồ sơ" }));
        var id = await page.StartedCaseAsync();
        await page.ShouldSuitAllWidthsAsync();

        await SignInFirstTimeAsync(officer.User, officer.Password);
        await SignInFirstTimeAsync(leader.User, leader.Password);
        await AdvanceToCertificationAsync(app.Url, id, secretary.User, officer.User);

        await page.GotoAsync("/work");
        await ClickAsync(page.GetByRole(AriaRole.Link, new() { Name = "Cấp ủy cơ sở chứng nhận lý lịch" }));
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("Lý lịch rõ ràng, gia đình chấp hành tốt.");
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("Nguyễn Văn Mẫu 9001");
        await page.ShouldSuitAllWidthsAsync();
        await ClickAsync(page.Locator("main button[value=send]"));
        await Assertions.Expect(page).ToHaveURLAsync(new Regex("/cases/[^/]+\\?done="));
        await page.ShouldSuitAllWidthsAsync();
        output.WriteLine(
            $"{clicks} clicks, {stopwatch.Elapsed.TotalMinutes:0.0} minutes by a browser that does not read"
        );

        async Task ClickAsync(ILocator target)
        {
            clicks++;
            await target.ClickAsync();
            await page.WaitUntilLoadedAsync();
        }

        // signs in with the one-time password and sets a new one
        async Task SignInFirstTimeAsync(string user, string secret)
        {
            await page.Context.ClearCookiesAsync();
            await page.GotoAsync("/sign-in");
            await page.FillAsync("#f-userName", user);
            await page.FillAsync("#f-password", secret);
            await page.PressAsync("#f-password", "Enter");
            await Assertions.Expect(page).ToHaveURLAsync(new Regex("/account/password"));
            var boxes = page.Locator("main input[type=password]");
            await boxes.Nth(0).FillAsync(PasswordPrefix + user);
            await boxes.Nth(1).FillAsync(PasswordPrefix + user);
            await ClickAsync(page.Locator("main button.main"));
            await Assertions.Expect(page).Not.ToHaveURLAsync(new Regex("/account/password"));
        }

        async Task ImportAsync(string file, string confirmLabel)
        {
            await page.ShouldSuitAllWidthsAsync();
            await page.SetInputFilesAsync("#f-file", Path.Combine(Repository.Root, "tests", "Samples", file));
            await ClickAsync(page.GetByRole(AriaRole.Button, new() { Name = "Xem trước" }));
            // the page refreshes until the file has been read
            var button = page.GetByRole(AriaRole.Button, new() { Name = confirmLabel });
            await button.WaitForAsync();
            await page.ShouldSuitAllWidthsAsync();
            await ClickAsync(button);
            await Assertions
                .Expect(page.GetByRole(AriaRole.Heading, new() { Level = 1 }))
                .ToContainTextAsync("Đã ghi đợt nhập");
        }

        async Task ChooseAdmissionInOneCommuneAsync()
        {
            await ClickAsync(page.GetByRole(AriaRole.Link, new() { Name = "Quy trình dùng trước" }));
            await ClickAsync(page.Locator("#group-meetings"));
            await ClickAsync(page.Locator("#group-transfers"));
            await ClickAsync(page.GetByLabel("Đảng bộ xã Mẫu 201"));
            await ClickAsync(page.GetByRole(AriaRole.Button, new() { Name = "Xem trước" }));
            await page.ShouldSuitAllWidthsAsync();
            await ClickAsync(page.GetByRole(AriaRole.Button, new() { Name = "Bật ngay cho 1 đơn vị" }));
            await page.GotoAsync("/administration/rollout");
            await Assertions
                .Expect(page.Locator(".switch.on"))
                .ToHaveTextAsync(new Regex(@"Phát triển đảng viên, Đảng bộ xã Mẫu 201:\s+Đang bật\s*$"));
            await page.ShouldSuitAllWidthsAsync();
        }

        // the commune's own posts come first
        Task AssignPostAsync(string post, string person) =>
            page.GetByRole(AriaRole.Group, new() { Name = post, Exact = true })
                .First.GetByLabel("Họ và tên")
                .FillAsync(person);
    }

    /// <summary>Completes the steps before the certification over the API.</summary>
    private static async Task AdvanceToCertificationAsync(string url, string id, string secretary, string officer)
    {
        using var http = new HttpClient { BaseAddress = new Uri(url) };
        var today = (await RequestAsync(secretary, HttpMethod.Get, "/api/me")).GetProperty("now").GetString()![..10];
        string Before(int days) =>
            DateOnly
                .Parse(today, System.Globalization.CultureInfo.InvariantCulture)
                .AddDays(-days)
                .ToString("yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture);
        var helper = (await ReadTaskAsync(secretary, "open-dossier"))
            .GetProperty("form")
            .GetProperty("fields")
            .EnumerateArray()
            .Single(field => field.GetProperty("id").GetString() == "helper")
            .GetProperty("options")[0]
            .GetProperty("id");
        await CompleteAsync(
            secretary,
            "open-dossier",
            "accept",
            new
            {
                fullName = Applicant,
                birthDate = "1998-03-10",
                idNumber = "052098000001",
                sex = "female",
                ethnicity = "kinh",
                citizen = true,
                residence = "Thôn 1, xã Mẫu 201",
                education = "upper-secondary",
                youthUnion = false,
                tradeUnion = false,
                formerMember = false,
                movedIn = false,
                helper,
                helperFrom = Before(730),
                certificateNo = "12/GCN",
                certificateDate = Before(300),
            }
        );
        await CompleteAsync(secretary, "application", "accept", new { applicationDate = today, handwritten = true });
        await CompleteAsync(
            officer,
            "cv",
            "complete",
            new
            {
                cvDate = today,
                stampedOn = today,
                married = false,
                family = new object[]
                {
                    new { relation = "mother", fullName = "Trần Thị Mẫu 9002" },
                    new
                    {
                        relation = "father",
                        fullName = "Nguyễn Văn Mẫu 9001",
                        birthYear = 1965,
                        member = true,
                        fullyDeclared = true,
                    },
                },
            }
        );
        // the waiver covers only political history: 38-HD/BTCTW, I.1.5
        await CompleteAsync(officer, "plan-verification", "none-needed", new { presentFindings = "Chấp hành tốt." });
        await CompleteAsync(
            secretary,
            "cell-comment",
            "done",
            new { cellComment = "Lý lịch rõ ràng, gia đình chấp hành tốt.", commentDate = today }
        );

        async Task<JsonElement> ReadTaskAsync(string user, string step)
        {
            var item = (await RequestAsync(secretary, HttpMethod.Get, $"/api/cases/{id}"))
                .GetProperty("openWorkItems")
                .EnumerateArray()
                .Single(task => task.GetProperty("step").GetProperty("id").GetString() == step);
            return await RequestAsync(user, HttpMethod.Get, $"/api/work-items/{item.GetProperty("id").GetString()}");
        }

        async Task CompleteAsync(string user, string step, string outcome, object data)
        {
            var item = await ReadTaskAsync(user, step);
            await RequestAsync(
                user,
                HttpMethod.Post,
                $"/api/work-items/{item.GetProperty("id").GetString()}/complete",
                new
                {
                    outcome,
                    data,
                    version = item.GetProperty("version").GetInt32(),
                    dossier = item.GetProperty("dossier")
                        .EnumerateArray()
                        .ToDictionary(
                            line => line.GetProperty("code").GetString()!,
                            _ => new { state = "checked", paperDate = today }
                        ),
                }
            );
        }

        async Task<JsonElement> RequestAsync(string user, HttpMethod method, string path, object? body = null)
        {
            using var signedIn = await http.PostAsJsonAsync(
                "/api/sign-in",
                new { userName = user, password = PasswordPrefix + user }
            );
            using var request = new HttpRequestMessage(method, path)
            {
                Content = body is null ? null : JsonContent.Create(body),
            };
            request.Headers.Authorization = new AuthenticationHeaderValue(
                "Bearer",
                (await signedIn.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("accessToken").GetString()
            );
            using var response = await http.SendAsync(request);
            response.IsSuccessStatusCode.ShouldBeTrue($"{path}: {await response.Content.ReadAsStringAsync()}");
            return await response.Content.ReadFromJsonAsync<JsonElement>();
        }
    }

    /// <summary>Runs the server's command and returns the one-time password that it prints.</summary>
    private static async Task<string> CreateAdministratorAsync(Dictionary<string, string?> database)
    {
        await using var process = ChildProcess.StartGuarded(
            "dotnet",
            [
                "exec",
                AppProcess.Program,
                "create-administrator",
                "--user-name",
                "quantri",
                "--name",
                "Trần Thị Bình",
                .. database.Select(setting => $"--{setting.Key}={setting.Value}"),
            ],
            Path.Combine(Repository.Root, "src", "Api")
        );
        return (await process.LinesAsync(line => line.Contains("one-time password", StringComparison.Ordinal)))[0]
            .Split(' ')[^1];
    }
}
