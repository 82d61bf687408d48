using System.Net;
using System.Text.Json;
using Procedures.Api.Tests.Designing;
using Procedures.Tests;

namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>A host that knows <see cref="SmallRating"/> and its rules.</summary>
public sealed class ARatingHost : AHost
{
    protected override IReadOnlyDictionary<string, string?> Settings =>
        new Dictionary<string, string?> { ["Workflows"] = SmallRating.Folder };
}

/// <summary>A cell rates its people at one sitting, on one sheet: points, ballots with several grades, and the list that decides with its quota.</summary>
[Trait("group", "slow")]
public sealed class GradedSheetTests : IAsyncLifetime
{
    // a sheet shows whatever waits in the cell: each test has a province of its own
    private readonly ARatingHost host = new();

    public ValueTask InitializeAsync() => host.InitializeAsync();

    public ValueTask DisposeAsync() => host.DisposeAsync();

    private readonly List<string> cases = [];

    [Fact]
    public async Task Points_bound_the_grade_and_both_are_typed_in_the_row()
    {
        var secretary = await BeginAsync("Anh", "Bích");
        var page = WebUtility.HtmlDecode(await secretary.GetAsync(Address("papers")));
        page.ShouldContain("Tất cả xong đúng hạn");
        page.ShouldContain("data-scores");
        var after = await SendAsync(
            secretary,
            "papers",
            [
                .. await RowAsync(0, ("tasks", "all"), ("points", "91,5"), ("grade", "excellent")),
                .. await RowAsync(1, ("tasks", "late"), ("points", "95"), ("grade", "excellent")),
            ]
        );
        after.ShouldContain("Đã ghi 1 hồ sơ.");
        after.ShouldContain("không xếp được mức Xuất sắc, vì còn nhiệm vụ chậm hạn");
        after.ShouldContain("value=\"95\"");
    }

    [Fact]
    public async Task Each_row_has_a_box_for_each_grade_and_a_barred_one_says_why()
    {
        var secretary = await BeginAsync("Chi", "Dung");
        await SendAsync(
            secretary,
            "papers",
            [
                .. await RowAsync(0, ("tasks", "all"), ("points", "91"), ("grade", "excellent")),
                .. await RowAsync(1, ("tasks", "late"), ("points", "95"), ("grade", "good")),
            ]
        );
        var page = WebUtility.HtmlDecode(await secretary.GetAsync(Address("sitting")));
        page.ShouldContain("title=\"còn nhiệm vụ chậm hạn\"");
        var (head, present) = await HeadAsync("cell-vote");
        (string, string)[] votes =
        [
            .. await VotesAsync(0, present - 1, 1, 0),
            .. await VotesAsync(1, null, 1, present - 2),
        ];
        await OneTapGivesAllVotesAsync(secretary, head, present);
        var withoutTellers = head.Where(input => !input.Item1.StartsWith("f.tellers", StringComparison.Ordinal));

        var refused = await SendAsync(secretary, "sitting", [.. withoutTellers, .. votes]);

        var sheet = new AngleSharp.Html.Parser.HtmlParser().ParseDocument(refused);
        sheet.QuerySelectorAll(".errors a").Length.ShouldBe(2, "the tellers, and the sum of one row");
        sheet.QuerySelectorAll("#rows .wrong .name").Select(name => name.TextContent).ShouldBe(["Lê Thị Dung"]);
        sheet.QuerySelectorAll("#rows details[open]").ShouldBeEmpty();
        var after = await SendAsync(secretary, "sitting", [.. head, .. votes]);
        after.ShouldContain($"cộng các mức được {present - 1}, phải bằng {present} phiếu hợp lệ; đồng chí đếm lại.");
        await ConfirmAsync("sitting", 0);
        (await CaseAsync(0))
            .GetProperty("data")
            .GetProperty("cell-vote")
            .GetProperty("votes")
            .EnumerateArray()
            .First()
            .GetProperty("count")
            .GetInt32()
            .ShouldBe(present - 1);
        await ACountWithoutConfirmerIsReviewedAsync(secretary, head, present);
    }

    /// <summary>The second row is still open. A count that differs from the reviewed one is shown again.</summary>
    private async Task ACountWithoutConfirmerIsReviewedAsync(
        PortalSession secretary,
        (string, string)[] head,
        int present
    )
    {
        var parser = new AngleSharp.Html.Parser.HtmlParser();
        var sheet = parser.ParseDocument(await secretary.GetAsync(Address("sitting")));
        var withoutAccount = sheet.QuerySelector("[name='f.secondPerson'] option:last-child")!.GetAttribute("value")!;
        (string, string)[] onPaper =
        [
            .. head.Where(input => input.Item1 != "f.secondPerson"),
            ("f.secondPerson", withoutAccount),
            ("f.confirmation", "on-paper"),
        ];

        var mistaken = await ReviewAsync(good: 0, reviewed: "");
        var corrected = await ReviewAsync(good: present, mistaken!);

        corrected.ShouldNotBeNull().ShouldNotBe(mistaken);
        (await CaseAsync(1)).GetProperty("data").TryGetProperty("cell-vote", out _).ShouldBeFalse();
        (await ReviewAsync(good: present, corrected)).ShouldBeNull();
        (await CaseAsync(1)).GetProperty("data").GetProperty("cell-vote").Text("confirmation").ShouldBe("on-paper");

        async Task<string?> ReviewAsync(int good, string reviewed)
        {
            var votes = await VotesAsync(1, null, good, present - good);
            var page = await SendAsync(secretary, "sitting", [.. onPaper, .. votes, ("reviewed", reviewed)]);
            return parser.ParseDocument(page).QuerySelector("#reviewed input")?.GetAttribute("value");
        }
    }

    [Fact]
    public async Task A_list_over_its_quota_is_refused_until_the_lowest_are_moved_down()
    {
        string[] names = ["Giang", "Hà", "Khôi", "Lam", "Mơ"];
        var secretary = await BeginAsync(names);
        await SendAsync(
            secretary,
            "papers",
            [
                .. (
                    await Task.WhenAll(
                        names.Select(
                            (_, index) =>
                                RowAsync(
                                    index,
                                    ("tasks", "all"),
                                    ("points", $"{91 + index}"),
                                    ("grade", index == 0 ? "good" : "excellent")
                                )
                        )
                    )
                ).SelectMany(row => row),
            ]
        );
        var (head, present) = await HeadAsync("cell-vote");
        await SendAsync(
            secretary,
            "sitting",
            [
                .. head,
                .. (await Task.WhenAll(names.Select((_, index) => VotesAsync(index, present, 0, 0)))).SelectMany(row =>
                    row
                ),
            ]
        );
        await ConfirmAsync("sitting", 0, 1, 2, 3, 4);

        var page = WebUtility.HtmlDecode(await secretary.GetAsync(Address("list")));
        page.ShouldContain("Nhóm thôn: 5/1 chỉ tiêu xuất sắc (5 đồng chí từ Tốt trở lên)");
        page.ShouldContain("Đưa 4 đồng chí xuống mức dưới");
        page.ShouldContain("Khác tự nhận");
        (head, _) = await HeadAsync("decide");
        (string, string)[] rows =
        [
            .. (await Task.WhenAll(names.Select((_, index) => RowAsync(index)))).SelectMany(row => row),
        ];
        var refused = await secretary.PostAsync(
            Address("list"),
            page,
            "together",
            [("act", "send"), .. head, ("f.listFor", $"{present}"), .. rows]
        );
        WebUtility
            .HtmlDecode(await refused.Content.ReadAsStringAsync())
            .ShouldContain(
                "Nhóm thôn: mức Xuất sắc tối đa 1 đồng chí, danh sách đang có 5; đồng chí đưa 4 đồng chí xuống mức dưới."
            );

        (
            await FollowAsync(
                secretary,
                Address("list"),
                page,
                [("act", "down:0"), .. head, ("f.listFor", $"{present}"), .. rows]
            )
        ).ShouldContain("5 đồng chí từ Tốt trở lên", Case.Sensitive, "who is moved down still counts among the good");
        var after = await SendAsync(
            secretary,
            "list",
            [.. head, ("f.listFor", $"{present}"), .. rows, .. items.Take(4).Select(item => ($"f.{item}.down", "true"))]
        );
        after.ShouldNotContain("chưa ghi được");
        await ConfirmAsync("list", 0, 1, 2, 3, 4);
        var closed = await Task.WhenAll(names.Select((_, index) => CaseAsync(index)));
        closed.ShouldAllBe(@case => @case.Text("state") == "finished");
        var client = await host.AsAsync(host.Secretary);
        var histories = await Task.WhenAll(
            cases.Select(caseId => client.GetStringAsync($"/api/cases/{caseId}/events"))
        );
        histories
            .Select(events => events.Contains("\"quota\"", StringComparison.Ordinal))
            .ShouldBe([true, true, true, true, false]);
    }

    /// <summary>
    /// The button refuses more attendees than voters. It fixes a unanimous row and leaves a split one.
    /// </summary>
    private async Task OneTapGivesAllVotesAsync(PortalSession secretary, (string, string)[] head, int present)
    {
        (string, string)[] rows = [.. await VotesAsync(0, present + 1, 0, 0), .. await VotesAsync(1, null, 2, 1)];
        var tooMany = head.Select(input => input.Item1 == "f.present" ? (input.Item1, $"{present + 1}") : input);
        var page = await secretary.GetAsync(Address("sitting"));

        var refused = await secretary.PostAsync(
            Address("sitting"),
            page,
            "together",
            [("act", "usual-votes"), .. tooMany, .. rows]
        );
        var filled = await FollowAsync(
            secretary,
            Address("sitting"),
            await secretary.GetAsync(Address("sitting")),
            [("act", "usual-votes"), .. head, .. rows]
        );

        WebUtility
            .HtmlDecode(await refused.Content.ReadAsStringAsync())
            .ShouldContain($"Chỉ {present} đồng chí được tính");
        var sheet = new AngleSharp.Html.Parser.HtmlParser().ParseDocument(filled);
        sheet.QuerySelector($"[name='f.{items[0]}.votes.excellent']")!.GetAttribute("value").ShouldBe($"{present}");
        sheet.QuerySelector($"[name='f.{items[1]}.votes.good']")!.GetAttribute("value").ShouldBe("2");
    }

    private readonly List<string> items = [];

    private string Address(string sheet) => $"/work/sheets/small-{sheet}.{host.Cell}";

    private async Task<PortalSession> BeginAsync(params string[] names)
    {
        var client = await host.AsAsync(host.Secretary);
        foreach (var name in names)
            cases.Add(
                (
                    await client
                        .PostAsJsonAsync(
                            "/api/cases",
                            new
                            {
                                procedure = SmallRating.Id,
                                organisation = host.Cell,
                                subject = new
                                {
                                    kind = "applicant",
                                    name = $"Lê Thị {name}",
                                    birthDate = "1990-01-01",
                                },
                                data = new { },
                            }
                        )
                        .JsonAsync()
                ).Text("id")
            );
        return await PortalSession.SignInAsync(host, host.Secretary);
    }

    private async Task<JsonElement> CaseAsync(int index) =>
        await (await host.AsAsync(host.Secretary)).GetAsync($"/api/cases/{cases[index]}").JsonAsync();

    /// <summary>The row of a case as the page sends it.</summary>
    private async Task<(string, string)[]> RowAsync(int index, params (string Field, string Value)[] typed)
    {
        var open = (await CaseAsync(index)).Items("openWorkItems")[0];
        var item = open.Text("id");
        var version = await VersionAsync(open.Text("id"));
        lock (items)
            while (items.Count <= index)
                items.Add("");
        items[index] = item;
        return
        [
            ($"version.{item}", version),
            ($"take.{item}", "true"),
            .. typed.Select(input => ($"f.{item}.{input.Field}", input.Value)),
        ];
    }

    private async Task<string> VersionAsync(string item) =>
        (await (await host.AsAsync(host.Secretary)).GetAsync($"/api/work-items/{item}").JsonAsync())
            .GetProperty("version")
            .ToString();

    private Task<(string, string)[]> VotesAsync(int index, int? excellent, int good, int completed) =>
        RowAsync(
            index,
            [
                .. excellent is { } best ? [("votes.excellent", $"{best}")] : Array.Empty<(string, string)>(),
                ("votes.good", $"{good}"),
                ("votes.completed", $"{completed}"),
            ]
        );

    /// <summary>What is typed once for all: the meeting with its people and how many came.</summary>
    private async Task<((string, string)[] Head, int Came)> HeadAsync(string step)
    {
        var open = (await CaseAsync(0))
            .Items("openWorkItems")
            .Single(item => item.GetProperty("step").Text("id") == step);
        var example = ACase.Examples(
            await (await host.AsAsync(host.Secretary)).GetAsync($"/api/work-items/{open.Text("id")}").JsonAsync()
        );
        string[] headerFields = ["chair", "minutesTaker", "present", "issued", "collected", "secondPerson"];
        return (
            [
                ("f.meetingDate", "05/01/2026"),
                .. headerFields.Where(example.ContainsKey).Select(field => ($"f.{field}", example[field]!.ToString())),
                ("rows.tellers", "1"),
                ("f.tellers[0].member", example["tellers"]![0]!["member"]!.ToString()),
            ],
            (int)example["present"]!
        );
    }

    private async Task<string> SendAsync(PortalSession browser, string sheet, (string, string)[] typed) =>
        await FollowAsync(browser, Address(sheet), await browser.GetAsync(Address(sheet)), [("act", "send"), .. typed]);

    private static async Task<string> FollowAsync(
        PortalSession browser,
        string address,
        string page,
        (string, string)[] typed
    )
    {
        var answer = await browser.PostAsync(address, page, "together", typed);
        answer.StatusCode.ShouldBe(
            HttpStatusCode.Found,
            WebUtility.HtmlDecode(await answer.Content.ReadAsStringAsync())
        );
        return WebUtility.HtmlDecode(
            await browser.GetAsync(
                answer
                    .Headers.Location!.OriginalString.Replace("http://localhost", "", StringComparison.Ordinal)
                    .Split('#')[0]
            )
        );
    }

    /// <summary>The second person sees what was entered, and confirms it for all at once.</summary>
    private async Task ConfirmAsync(string sheet, params int[] rows)
    {
        var open = (await CaseAsync(rows[0])).Items("openWorkItems")[0];
        var second = await PortalSession.SignInAsync(host, open.Items("assignees")[0].Text("userName"));
        var page = WebUtility.HtmlDecode(await second.GetAsync(Address(sheet)));
        page.ShouldContain("đã nhập");
        var typed = (
            await Task.WhenAll(
                rows.Select(async index =>
                {
                    var item = (await CaseAsync(index)).Items("openWorkItems")[0].Text("id");
                    return new[]
                    {
                        ($"version.{item}", await VersionAsync(item)),
                        ($"take.{item}", "true"),
                        ($"outcome.{item}", "confirm"),
                    };
                })
            )
        ).SelectMany(row => row);
        (
            await FollowAsync(second, Address(sheet), page, [("act", "send"), ("outcome", "confirm"), .. typed])
        ).ShouldContain($"Đã ghi {rows.Length} hồ sơ.");
    }
}
