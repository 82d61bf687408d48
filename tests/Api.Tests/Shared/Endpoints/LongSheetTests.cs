using System.Net;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Designing;

namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>Sheets with hundreds of rows: typed once for all, sent whole, and written together.</summary>
[Collection<WithOwnCases>]
[Trait("group", "slow")]
public sealed class LongSheetTests(AHost host)
{
    private const int Fields = 15;

    private readonly List<string> items = [];

    [Fact]
    public async Task A_sheet_of_two_hundred_rows_with_fifteen_fields_is_sent_whole()
    {
        var fields = Enumerable
            .Range(1, Fields)
            .Select(number =>
                $$"""{ "id": "n{{number}}", "type": "number", "vi": "Số {{number}}", "en": "Number {{number}}", "required": true }"""
            )
            .ToArray();
        await PublishAsync(
            "wide",
            $$"""
            "type": "Procedures.Task", "fields": [ { "id": "heldOn", "type": "date", "vi": "Ngày", "en": "Day", "required": true }, {{string.Join(
                ", ",
                fields
            )}} ], "eventDate": "heldOn",
            "together": { "sheet": "wide", "header": [ "heldOn" ], "columns": [ {{string.Join(
                ", ",
                Enumerable.Range(1, Fields).Select(number => $"\"n{number}\"")
            )}} ] }, "outcomes": [ { "id": "done", "vi": "Xong", "en": "Done" } ]
            """,
            "done"
        );
        await OpenAsync("wide", 200);
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var address = $"/work/sheets/wide.{host.Cell}";
        var page = await browser.GetAsync(address);
        // the last value of the last row is missing, so that nothing of the form can have been cut off unseen
        var typed = items.SelectMany(
            (item, row) =>
                Enumerable
                    .Range(1, Fields)
                    .Select(number => ($"f.{item}.n{number}", row == 199 && number == Fields ? "" : $"{row + number}"))
                    .Concat(SelectedRow(item))
        );
        var saved = await browser
            .TypeAsync($"/api/work-items/sheets/wide.{host.Cell}/draft", page, [("draft", "0"), .. typed])
            .JsonAsync();
        saved.GetProperty("version").GetInt32().ShouldBe(1);
        var after = await SubmitAsync(browser, address, page, [("act", "send"), ("f.heldOn", "05/01/2026"), .. typed]);
        after.ShouldContain("Đã ghi 199 hồ sơ.");
        after.ShouldContain("1 hồ sơ chưa ghi được");
        after.ShouldContain("value=\"213\"", Case.Sensitive, "what was typed into the row that stays is kept");
    }

    [Fact]
    public async Task One_decision_applies_to_hundreds_of_rows_except_the_unselected_ones()
    {
        await PublishAsync(
            "grants",
            """
            "type": "Procedures.Task", "fields": [ { "id": "heldOn", "type": "date", "vi": "Ngày xét", "en": "Day", "required": true } ], "eventDate": "heldOn", "together": { "sheet": "grants", "header": [ "heldOn" ], "list": true },
            "outcomes": [ { "id": "granted", "vi": "Đồng ý", "en": "Granted" }, { "id": "declined", "vi": "Không đồng ý", "en": "Declined" } ]
            """,
            "granted",
            "declined"
        );
        await OpenAsync("grants", 260);
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var address = $"/work/sheets/grants.{host.Cell}";
        var after = await SubmitAsync(
            browser,
            address,
            await browser.GetAsync(address),
            [
                ("act", "send"),
                ("f.heldOn", "05/01/2026"),
                ("outcome", "granted"),
                .. items.Skip(1).SelectMany(SelectedRow),
                ($"version.{items[0]}", "1"),
            ]
        );
        after.ShouldContain("Đã ghi 259 hồ sơ.");
        (await (await host.AsAsync(host.Secretary)).GetAsync($"/api/work-items/sheets/grants.{host.Cell}").JsonAsync())
            .Items("rows")
            .ShouldHaveSingleItem()
            .Text("key")
            .ShouldBe(items[0]);
    }

    [Fact]
    public async Task Warnings_about_a_long_list_are_shown_once_before_it_is_decided()
    {
        await PublishAsync(
            "lists",
            """
            "type": "Procedures.Task", "fields": [ { "id": "signedOn", "type": "date", "vi": "Ngày ký", "en": "Signed on", "required": true } ], "eventDate": "signedOn", "together": { "sheet": "lists", "header": [ "signedOn" ], "list": true },
            "checks": [ { "id": "late", "outcomes": [ "issued" ], "path": "signedOn", "warns": true, "that": { "field": "signedOn", "op": "at-most", "value": "2026-01-04" }, "vi": "Ký sau ngày quy định mới có hiệu lực.", "en": "Signed after the new rules." } ],
            "outcomes": [ { "id": "issued", "vi": "Ban hành", "en": "Issued" } ]
            """,
            "issued"
        );
        await OpenAsync("lists", 110);
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var address = $"/work/sheets/lists.{host.Cell}";
        (string, string)[] typed =
        [
            ("act", "send"),
            ("f.signedOn", "05/01/2026"),
            ("outcome", "issued"),
            .. items.SelectMany(SelectedRow),
        ];
        var warningPage = await SubmitAsync(browser, address, await browser.GetAsync(address), typed);
        warningPage.ShouldContain("110 dòng có điều cần lưu ý");
        warningPage
            .Split("Ký sau ngày quy định mới có hiệu lực.")
            .Length.ShouldBe(2, "it is said once, not in every row");
        warningPage.ShouldNotContain("Đã ghi 110");
        (
            await SubmitAsync(
                browser,
                address,
                browser.Page,
                [.. typed, .. items.Select(item => ($"warned.{item}", "true"))]
            )
        ).ShouldContain("Đã ghi 110 hồ sơ.");
    }

    [Fact]
    public async Task A_number_that_a_row_has_taken_is_not_free_for_the_rows_below_it()
    {
        await PublishAsync(
            "letters",
            """
            "type": "Procedures.Document", "document": { "code": "CV", "vi": "Công văn", "en": "Letter", "series": "CV/CB", "issuer": "cell", "numberField": "number", "dateField": "signedOn" },
            "together": { "sheet": "letters", "header": [ "signedOn" ], "columns": [ "number" ], "order": "subject.name" }
            """,
            "issued"
        );
        await OpenAsync("letters", 3);
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var address = $"/work/sheets/letters.{host.Cell}";
        var after = await SubmitAsync(
            browser,
            address,
            await browser.GetAsync(address),
            [
                ("act", "send"),
                ("f.signedOn", "05/01/2026"),
                .. items.SelectMany(
                    (item, row) => SelectedRow(item).Append(($"f.{item}.number", row == 2 ? "78-CV/CB" : "77-CV/CB"))
                ),
            ]
        );
        after.ShouldContain("Đã ghi 2 hồ sơ.");
        after.ShouldContain("Số 77-CV/CB đã cấp cho văn bản khác. Số kế tiếp là 79-CV/CB.");
    }

    [Fact]
    public async Task One_tap_answers_for_all_rows_and_leaves_what_somebody_has_typed()
    {
        await PublishAsync(
            "tasks",
            """
            "type": "Procedures.Task", "fields": [ { "id": "done", "type": "choice", "vi": "Nhiệm vụ", "en": "Tasks", "required": true, "options": [ { "id": "all", "vi": "Xong hết", "en": "All" }, { "id": "late", "vi": "Chậm", "en": "Late" } ] } ],
            "together": { "sheet": "tasks", "columns": [ "done" ], "order": "subject.name", "same": [ { "vi": "Tất cả xong đúng hạn", "en": "All in time", "set": { "done": { "value": "all" } } } ] }, "outcomes": [ { "id": "sent", "vi": "Nộp", "en": "Sent" } ]
            """,
            "sent"
        );
        await OpenAsync("tasks", 3);
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var address = $"/work/sheets/tasks.{host.Cell}";
        var page = await browser.GetAsync(address);
        WebUtility.HtmlDecode(page).ShouldContain("Tất cả xong đúng hạn");
        await SubmitAsync(
            browser,
            address,
            page,
            [("act", "same:0"), .. items.SelectMany(SelectedRow), ($"f.{items[1]}.done", "late")]
        );
        var client = await host.AsAsync(host.Secretary);
        await SubmitAsync(
            browser,
            address,
            browser.Page,
            [
                ("act", "send"),
                .. items.SelectMany(SelectedRow),
                .. items.Select(item => ($"f.{item}.done", Chosen(browser.Page, item))),
            ]
        );
        string[] found =
        [
            .. await Task.WhenAll(
                items.Select(async item =>
                    (await client.GetAsync($"/api/cases/{item.Split('-')[0]}").JsonAsync())
                        .GetProperty("data")
                        .GetProperty("work")
                        .Text("done")
                )
            ),
        ];
        found.ShouldBe(["all", "late", "all"]);
    }

    [Fact]
    public async Task A_user_editing_a_sheet_sees_who_else_is_editing_it()
    {
        await PublishAsync(
            "gifts",
            """
            "type": "Procedures.Task", "fields": [ { "id": "note", "type": "text", "vi": "Quà", "en": "Gift" } ], "together": { "sheet": "gifts", "columns": [ "note" ] }, "outcomes": [ { "id": "done", "vi": "Xong", "en": "Done" } ]
            """,
            [("cell-deputy", "cell")],
            "done"
        );
        await OpenAsync("gifts", 2);
        var address = $"/api/work-items/sheets/gifts.{host.Cell}/draft";
        var secretary = await PortalSession.SignInAsync(host, host.Secretary);
        var deputy = await PortalSession.SignInAsync(host, host.UserWith("cell-deputy", host.Cell));
        await secretary
            .TypeAsync(
                address,
                await secretary.GetAsync($"/work/sheets/gifts.{host.Cell}"),
                ("draft", "0"),
                ($"f.{items[0]}.note", "Chè")
            )
            .JsonAsync();
        var page = WebUtility.HtmlDecode(await deputy.GetAsync($"/work/sheets/gifts.{host.Cell}"));
        page.ShouldContain("Cùng đang ghi phiếu này: đồng chí");
        (await deputy.TypeAsync(address, page, ("draft", "0"), ($"f.{items[1]}.note", "Bánh")).JsonAsync())
            .Text("words")
            .ShouldContain("Cùng đang ghi phiếu này");
        (
            await secretary
                .TypeAsync(address, secretary.Page, ("draft", "1"), ($"f.{items[0]}.note", "Chè xanh"))
                .JsonAsync()
        )
            .Text("words")
            .ShouldContain("Cùng đang ghi phiếu này");
    }

    [Fact]
    public async Task Two_people_who_send_the_same_sheet_at_once_write_each_row_once()
    {
        await PublishAsync(
            "flowers",
            """
            "type": "Procedures.Task", "fields": [ { "id": "note", "type": "text", "vi": "Hoa", "en": "Flowers", "required": true } ], "together": { "sheet": "flowers", "columns": [ "note" ] }, "outcomes": [ { "id": "done", "vi": "Xong", "en": "Done" } ]
            """,
            [("cell-deputy", "cell")],
            "done"
        );
        await OpenAsync("flowers", 12);
        var address = $"/work/sheets/flowers.{host.Cell}";
        PortalSession[] people =
        [
            await PortalSession.SignInAsync(host, host.Secretary),
            await PortalSession.SignInAsync(host, host.UserWith("cell-deputy", host.Cell)),
        ];
        foreach (var session in people)
            await session.GetAsync(address);
        var answers = await Task.WhenAll(
            people.Select(
                (session, at) =>
                    Task.Run(() =>
                        session.PostAsync(
                            address,
                            session.Page,
                            "together",
                            [
                                ("act", "send"),
                                .. items.SelectMany(SelectedRow),
                                .. items.Select(item => ($"f.{item}.note", at == 0 ? "Hồng" : "Cúc")),
                            ]
                        )
                    )
            )
        );
        answers.Select(answer => answer.StatusCode).ShouldBe([HttpStatusCode.Found, HttpStatusCode.Found]);

        var client = await host.AsAsync(host.Secretary);
        foreach (var item in items)
            (await client.GetAsync($"/api/cases/{item.Split('-')[0]}/events").JsonAsync())
                .Items()
                .SelectMany(entry => entry.Items("events"))
                .Count(@event => @event.Text("kind") == "work-item-completed")
                .ShouldBe(1);
    }

    [Fact]
    public async Task A_sheet_that_breaks_off_while_it_is_sent_writes_nothing_and_what_was_typed_is_still_there()
    {
        await PublishAsync(
            "songs",
            """
            "type": "Procedures.Task", "fields": [ { "id": "note", "type": "text", "vi": "Bài hát", "en": "Song", "required": true } ], "together": { "sheet": "songs", "columns": [ "note" ] }, "outcomes": [ { "id": "done", "vi": "Xong", "en": "Done" } ]
            """,
            "done"
        );
        await OpenAsync("songs", 30);
        var address = $"/work/sheets/songs.{host.Cell}";
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        (string, string)[] typed =
        [
            .. items.SelectMany((item, row) => SelectedRow(item).Append(($"f.{item}.note", $"Bài {row}"))),
        ];
        await browser
            .TypeAsync(
                $"/api/work-items/sheets/songs.{host.Cell}/draft",
                await browser.GetAsync(address),
                [("draft", "0"), .. typed]
            )
            .JsonAsync();

        using (
            var half = new HalfAForm([
                ("_handler", "together"),
                ("__RequestVerificationToken", Token(browser.Page)),
                ("act", "send"),
                .. typed,
            ])
        )
        {
            try
            {
                (await browser.Client.PostAsync(address, half)).StatusCode.ShouldNotBe(HttpStatusCode.Found);
            }
            catch (Exception exception)
                when (exception is IOException or HttpRequestException or OperationCanceledException) { }
        }
        var page = await browser.GetAsync(address);
        foreach (var (item, row) in items.Select((item, row) => (item, row)))
        {
            page.ShouldContain($"name=\"version.{item}\"", Case.Sensitive, "nothing was written");
            WebUtility.HtmlDecode(page).ShouldContain($"value=\"Bài {row}\"");
        }
        (await SubmitAsync(browser, address, page, [("act", "send"), .. typed])).ShouldContain("Đã ghi 30 hồ sơ.");
    }

    private static string Token(string page) =>
        page.Split("name=\"__RequestVerificationToken\" value=\"")[1].Split('"')[0];

    /// <summary>A form of which the second half never leaves the browser.</summary>
    private sealed class HalfAForm : HttpContent
    {
        private readonly byte[] form;

        public HalfAForm((string Name, string Value)[] typed)
        {
            using var whole = new FormUrlEncodedContent(
                typed.Select(pair => KeyValuePair.Create(pair.Name, pair.Value))
            );
            form = whole.ReadAsByteArrayAsync().GetAwaiter().GetResult();
            Headers.ContentType = whole.Headers.ContentType;
        }

        protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context)
        {
            await stream.WriteAsync(form.AsMemory(0, form.Length / 2));
            await stream.FlushAsync();
            throw new IOException("The connection is gone.");
        }

        protected override bool TryComputeLength(out long length)
        {
            length = form.Length;
            return true;
        }
    }

    /// <summary>What the page of a sheet has chosen in a row.</summary>
    private static string Chosen(string page, string item)
    {
        var select = page[page.IndexOf($"name=\"f.{item}.done\"", StringComparison.Ordinal)..];
        var option = select[..select.IndexOf(" selected", StringComparison.Ordinal)];
        return option[(option.LastIndexOf("value=\"", StringComparison.Ordinal) + 7)..option.LastIndexOf('"')];
    }

    private static (string, string)[] SelectedRow(string item) => [($"version.{item}", "1"), ($"take.{item}", "true")];

    private static async Task<string> SubmitAsync(
        PortalSession browser,
        string address,
        string page,
        (string, string)[] typed
    )
    {
        var answer = await browser.PostAsync(address, page, "together", typed);
        answer.StatusCode.ShouldBe(HttpStatusCode.Found, await answer.Content.ReadAsStringAsync());
        return WebUtility.HtmlDecode(
            await browser.GetAsync(
                answer
                    .Headers.Location!.OriginalString.Replace("http://localhost", "", StringComparison.Ordinal)
                    .Split('#')[0]
            )
        );
    }

    private Task PublishAsync(string id, string step, params string[] outcomes) => PublishAsync(id, step, [], outcomes);

    /// <summary>One step whose outcomes all end the case.</summary>
    private Task PublishAsync(
        string id,
        string step,
        (string Role, string Of)[] extraAssignees,
        params string[] outcomes
    ) =>
        host
            .Factory.Services.GetRequiredService<DefinitionStore>()
            .ImportAsync(
                $$"""
                { "id": "{{id}}-1", "definitionId": "{{id}}", "name": "{{id}}", "version": 1, "isLatest": true, "isPublished": true,
                  "customProperties": { "procedure": { "en": { "name": "{{id}}" }, "prefix": "{{id.ToUpperInvariant()}}", "subject": "applicant", "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ] } } },
                  "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
                    { "id": "start", "type": "Elsa.Start" },
                    { "id": "work", "metadata": { "displayText": "Ghi danh sách" }, "who": [ { "role": "cell-secretary", "of": "cell" }{{string.Concat(
                    extraAssignees.Select(assignee => $$""", { "role": "{{assignee.Role}}", "of": "{{assignee.Of}}" }""")
                )}} ], {{step}} },
                    { "id": "end", "type": "Elsa.Finish", "metadata": { "displayText": "Xong" } } ],
                  "connections": [ { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "work", "port": "In" } },
                    {{string.Join(
                    ", ",
                    outcomes.Select(port =>
                        $$"""{ "source": { "activity": "work", "port": "{{port}}" }, "target": { "activity": "end", "port": "In" } }"""
                    )
                )}} ] } }
                """,
                publish: true
            );

    private async Task OpenAsync(string procedure, int count)
    {
        var client = await host.AsAsync(host.Secretary);
        for (var number = 1; number <= count; number++)
        {
            var opened = await client
                .PostAsJsonAsync(
                    "/api/cases",
                    new
                    {
                        procedure,
                        organisation = host.Cell,
                        subject = new
                        {
                            kind = "applicant",
                            name = $"Nguyễn Văn {procedure} {number:000}",
                            birthDate = "1990-01-01",
                        },
                        data = new { },
                    }
                )
                .JsonAsync();
            items.Add(ACase.FirstItem(opened));
        }
    }
}
