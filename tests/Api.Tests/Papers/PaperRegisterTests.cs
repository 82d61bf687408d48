using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using DocumentFormat.OpenXml.Packaging;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Tests.Database.Formats;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Reports.Exports;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Papers;

/// <summary>The register of issued papers, in which every number must be accounted for.</summary>
public abstract class PaperRegisterTests(AHost host)
{
    private static int books;
    private readonly ARegister register = new(host, $"QĐ/CB{Interlocked.Increment(ref books)}");

    [Fact]
    public async Task The_register_accounts_for_issued_external_unused_and_cancelled_numbers()
    {
        await register.BeginsAfterAsync(27);
        var issued = await register.IssueAsync("Trần Thị Mẫu 28");
        (await register.NoteAsync("30", "outside").JsonAsync())
            .Items("numbers")
            .Single()
            .GetString()
            .ShouldBe($"30-{register.Series}");

        var book = await register.ReadAsync();
        (book.Text("nextNumber"), string.Join(',', book.Items("gaps").Select(gap => gap.GetString()))).ShouldBe(
            ($"31-{register.Series}", "29")
        );
        var line = book.Items().Single(row => row.Text("number") == issued);
        (line.Text("state"), line.Text("kind")).ShouldBe(("issued", "Thông báo"));
        line.Text("about").ShouldStartWith("Trần Thị Mẫu 28, ");

        await register.NoteAsync("29", "unused").JsonAsync();
        (await register.ReadAsync()).Items("gaps").ShouldBeEmpty();

        await register.ActAsync("cancel", issued, new { reason = "Ghi sai tên" }).JsonAsync();
        book = await register.ReadAsync();
        (book.Text("nextNumber"), book.Items().Single(row => row.Text("number") == issued).Text("state")).ShouldBe(
            ($"31-{register.Series}", "cancelled")
        );
        book.Text("inAll").ShouldBe("Sổ này có 3 số, từ 28 đến 30; hủy 1 số: 28; không dùng 1 số: 29.");
        (await register.IssueAsync("Người khác")).ShouldBe($"31-{register.Series}");
        (await host.Factory.Services.GetRequiredService<Verification>().RunAsync()).Faults.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_number_that_is_taken_names_its_paper()
    {
        var issued = await register.IssueAsync("Lê Văn Mẫu");
        (await register.NoteAsync(issued, "outside").ProblemAsync(409, "number-taken"))
            .Text("title")
            .ShouldMatch($"^Số {issued} đã cấp cho thông báo Lê Văn Mẫu, .+ ngày 05/01/2026\\.$");
    }

    [Fact]
    public async Task A_held_number_goes_to_the_paper_for_which_it_was_held()
    {
        var held = (
            await register
                .PostAsync(
                    "hold",
                    new
                    {
                        organisation = host.Cell,
                        series = register.Series,
                        reason = "Quyết định đang trình ký",
                    }
                )
                .JsonAsync()
        ).Items("numbers").Single().GetString()!;
        held.ShouldBe($"01-{register.Series}");
        (await register.ReadAsync())
            .Items()
            .Single()
            .Text("heldUntil")
            .ShouldBe("2026-01-10", "a Saturday on which everybody works");
        (await register.IssueAsync("Người một")).ShouldBe($"02-{register.Series}");
        (await register.IssueAsync("Người hai", "1")).ShouldBe("1");
        (await register.ReadAsync())
            .Items()
            .Select(line => (line.Text("written"), line.Text("state")))
            .ShouldBe([($"02-{register.Series}", "issued"), ($"01-{register.Series}", "issued")]);
    }

    [Fact]
    public async Task A_line_is_corrected_with_a_reason_and_two_papers_name_each_other()
    {
        await register.NoteAsync("1", "outside").JsonAsync();
        await register.NoteAsync("2", "outside").JsonAsync();
        await register
            .ActAsync("correct", $"01-{register.Series}", new { about = "kiện toàn chi ủy", reason = "" })
            .ProblemAsync(422, "reason-missing");
        await register
            .ActAsync(
                "correct",
                $"01-{register.Series}",
                new
                {
                    about = "kiện toàn chi ủy",
                    keptAt = "Tủ 2",
                    reason = "Ghi thiếu",
                }
            )
            .JsonAsync();
        await register
            .ActAsync(
                "correct",
                $"01-{register.Series}",
                new
                {
                    about = "khác",
                    reason = "Trang cũ",
                    version = 0,
                }
            )
            .ProblemAsync(409, "stale-version");
        await register.ActAsync("revoke", $"01-{register.Series}", new { by = $"02-{register.Series}" }).JsonAsync();
        var lines = (await register.ReadAsync()).Items();
        (
            lines[1].Text("about"),
            lines[1].Text("keptAt"),
            lines[1].Text("state"),
            lines[1].Text("revokedBy"),
            lines[0].Text("revokes")
        ).ShouldBe(("kiện toàn chi ủy", "Tủ 2", "lapsed", $"02-{register.Series}", $"01-{register.Series}"));
    }

    [Fact]
    public async Task A_restricted_paper_shows_only_its_number()
    {
        var secret = new ARegister(host, $"M{register.Series}", "C");
        await secret.IssueAsync("Người được xem xét");
        await secret.NoteAsync("2", "outside").JsonAsync();
        var book = await secret.ReadAsync();
        var line = book.Items().Single(row => row.GetProperty("isRestricted").GetBoolean());
        (
            line.Text("written"),
            line.Text("about"),
            line.GetProperty("date").ValueKind,
            line.GetProperty("case").ValueKind
        ).ShouldBe(($"01-{secret.Series}", "Văn bản hạn chế", JsonValueKind.Null, JsonValueKind.Null));
        book.Items("gaps").ShouldBeEmpty();
        (await secret.ReadAsync("&q=01")).Items().ShouldBeEmpty();
        await secret.ActAsync("cancel", $"01-{secret.Series}", new { reason = "Thử" }).ProblemAsync(404, "not-found");
        (await secret.NoteAsync("1", "outside").ProblemAsync(409, "number-taken"))
            .Text("title")
            .ShouldBe($"Số 01-{secret.Series} đã cấp cho văn bản khác.");
    }

    [Theory]
    [InlineData("from", "2026-01-05", 1), InlineData("from", "2026-01-06", 0), InlineData("to", "2026-01-04", 0)]
    public async Task The_export_takes_the_same_dates_as_the_list(string limit, string date, int papers)
    {
        await register.NoteAsync("1", "outside").JsonAsync();
        var filter = new Dictionary<string, string>
        {
            ["organisation"] = $"{host.Cell}",
            ["series"] = register.Series,
            [limit] = date,
        };

        var exported = await ExportedWorkbook.ExportAsync(await host.AsAsync(host.Secretary), "papers", filter);

        (await register.ReadAsync($"&{limit}={date}")).Items().Length.ShouldBe(papers);
        exported.Rows.Count.ShouldBe(papers);
    }

    [Fact]
    public async Task The_secretary_of_another_cell_and_the_administrator_cannot_read_the_register()
    {
        await register.NoteAsync("1", "outside").JsonAsync();
        var stranger = await host.AsAsync(host.UserWith("cell-secretary", notAt: host.Cell));
        await stranger
            .GetAsync($"/api/papers?organisation={host.Cell}&series={Uri.EscapeDataString(register.Series)}")
            .ProblemAsync(404, "not-found");
        (await (await PortalSession.SignInAsync(host, "quantri")).GetAsync("/papers")).ShouldContain(
            "Sổ văn bản do văn thư, cán bộ tổ chức và bí thư của nơi ban hành giữ."
        );
    }

    [Fact]
    public async Task A_clerk_notes_a_paper_on_the_page_and_finds_it_in_the_printed_book()
    {
        await register.NoteAsync("1", "outside").JsonAsync();
        var pages = await PortalSession.SignInAsync(host, host.Secretary);
        var place = $"organisation={host.Cell}&series={Uri.EscapeDataString(register.Series)}";
        var form = await pages.GetAsync($"/papers/note?{place}");
        (string, string)[] typed =
        [
            ("series", register.Series),
            ("numbers", "3"),
            ("state", "outside"),
            ("date", "05/01/2026"),
            ("kind", "Công văn"),
        ];
        var refused = await pages.PostAsync($"/papers/note?{place}", form, "note", typed);
        (await pages.GetAsync(refused.Headers.Location!.ToString())).ShouldContain("Đề nghị ghi trích yếu.");
        (
            await pages.PostAsync($"/papers/note?{place}", pages.Page, "note", [.. typed, ("about", "=mời họp 🎉")])
        ).StatusCode.ShouldBe(HttpStatusCode.Found);
        WebUtility.HtmlDecode(await pages.GetAsync($"/papers?{place}")).ShouldContain("=mời họp 🎉");
        pages.Page.ShouldContain(">02</a>");
        WebUtility
            .HtmlDecode(await pages.GetAsync($"/papers/print?{place}"))
            .ShouldContain("Sổ này có 3 số, từ 01 đến 03.");
        WebUtility
            .HtmlDecode(
                await pages.GetAsync($"/papers/number?{place}&number={Uri.EscapeDataString($"03-{register.Series}")}")
            )
            .ShouldContain("Ghi vào sổ văn bản");
    }

    [Fact]
    public async Task The_register_downloads_as_a_Word_file_but_not_for_the_secretary_of_another_cell()
    {
        await register.NoteAsync("1–3", "outside").JsonAsync();
        var address = $"/papers/print/word?organisation={host.Cell}&series={Uri.EscapeDataString(register.Series)}";
        using var word = await (await PortalSession.SignInAsync(host, host.Secretary)).Client.GetAsync(address);
        using var file = WordprocessingDocument.Open(
            new MemoryStream(await word.Content.ReadAsByteArrayAsync()),
            isEditable: false
        );
        var words = file.MainDocumentPart!.Document!.Body!.InnerText;
        words.ShouldContain("phân công nhiệm vụ");
        words.ShouldContain("Sổ này có 3 số, từ 01 đến 03.");
        using var stranger = await (
            await PortalSession.SignInAsync(host, host.UserWith("cell-secretary", notAt: host.Cell))
        ).Client.GetAsync(address);
        stranger.StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }
}

[Collection<WithOwnBooks>]
public sealed class SqlitePaperRegisterTests(AHost host) : PaperRegisterTests(host);

[Trait("needs", "postgres")]
[Collection<WithOwnBooksOnPostgres>]
public sealed class PostgresPaperRegisterTests(APostgresHost host) : PaperRegisterTests(host);

/// <summary>Numbers begin anew with each term of the committee.</summary>
[Collection<WithChangingRegister>]
public sealed class PaperTermTests(AHost host)
{
    [Fact]
    public async Task A_new_term_begins_with_01_and_the_book_of_the_last_one_closes_without_a_gap()
    {
        var register = new ARegister(host, "QĐ/CB");
        await TermAsync("2020–2025", "15/08/2020");
        (await register.IssueAsync("Người một")).ShouldBe("01-QĐ/CB");
        await register.NoteAsync("3", "outside").JsonAsync();
        await CloseAsync(null).ProblemAsync(422, "book-in-use");

        await TermAsync("2025–2030", "05/01/2026");
        (await register.IssueAsync("Người hai")).ShouldBe("01-QĐ/CB");
        (await CloseAsync(20200815).ProblemAsync(422, "book-has-gaps"))
            .Text("title")
            .ShouldBe("Còn số chưa rõ: 02. Đề nghị ghi rõ từng số rồi khóa sổ.");
        await register
            .PostAsync(
                "note",
                new
                {
                    organisation = host.Cell,
                    series = "QĐ/CB",
                    book = 20200815,
                    numbers = "2",
                    state = "unused",
                }
            )
            .JsonAsync();
        await CloseAsync(20200815).JsonAsync();
        (
            await register
                .PostAsync(
                    "note",
                    new
                    {
                        organisation = host.Cell,
                        series = "QĐ/CB",
                        book = 20200815,
                        numbers = "4",
                        state = "unused",
                    }
                )
                .ProblemAsync(409, "book-closed")
        ).Text("title").ShouldBe("Sổ này đã khóa ngày 05/01/2026, không ghi thêm được.");

        Task<HttpResponseMessage> CloseAsync(int? book) =>
            register.PostAsync(
                "close",
                new
                {
                    organisation = host.Cell,
                    series = "QĐ/CB",
                    book,
                }
            );
    }

    private async Task TermAsync(string name, string from) =>
        await (await host.AsAsync(host.UserWith("provincial-organisation-officer")))
            .PostAsJsonAsync(
                $"/api/organisations/{host.Cell}/correct",
                new
                {
                    termName = name,
                    termFrom = from,
                    reason = "Theo quyết định chuẩn y",
                }
            )
            .JsonAsync();
}

/// <summary>Any number of hosts may give numbers of one book.</summary>
[Trait("needs", "postgres")]
public sealed class TwoHostsOnePaperBookTests(PostgresServer server)
{
    [Fact]
    public async Task Concurrent_reservations_and_issues_on_two_hosts_get_consecutive_numbers()
    {
        var database = await server.NewDatabaseAsync();
        await using var firstHost = HostOn.Postgres(database);
        await firstHost.InitializeAsync();
        await using var secondHost = HostOn.Postgres(database);
        await secondHost.InitializeAsync();
        var registers = new[] { new ARegister(firstHost, "QĐ/CB"), new ARegister(secondHost, "QĐ/CB") };
        await registers[0].BeginsAfterAsync(27);

        var given = await Task.WhenAll(
            Enumerable
                .Range(0, 12)
                .Select(async turn =>
                {
                    var register = registers[turn % 2];
                    return turn % 4 < 2 ? await register.IssueAsync($"Người {turn}") : (
                            await register
                                .PostAsync(
                                    "hold",
                                    new
                                    {
                                        organisation = firstHost.Cell,
                                        series = "QĐ/CB",
                                        reason = "Chờ ký",
                                    }
                                )
                                .JsonAsync()
                        ).Items("numbers").Single().GetString()!;
                })
        );
        given.Order(StringComparer.Ordinal).ShouldBe(Enumerable.Range(28, 12).Select(serial => $"{serial}-QĐ/CB"));
    }
}

/// <summary>A book of the main scene's cell, with a procedure that issues its papers.</summary>
internal sealed class ARegister(AHost host, string series, string @class = "B")
{
    private readonly string procedure = ProcedureOf(series);
    private readonly Lazy<Task> publication = new(() =>
        host
            .Factory.Services.GetRequiredService<DefinitionStore>()
            .ImportAsync(DefinitionJson(ProcedureOf(series), series, @class), publish: true)
    );

    public string Series => series;

    private static string ProcedureOf(string series) =>
        $"told-{string.Concat(series.Where(char.IsAsciiLetterOrDigit)).ToLowerInvariant()}";

    private static string DefinitionJson(string procedure, string series, string @class) =>
        $$"""
            { "id": "{{procedure}}-1", "definitionId": "{{procedure}}", "name": "Ra thông báo", "version": 1, "isLatest": true, "isPublished": true,
              "customProperties": { "procedure": { "en": { "name": "Notice" }, "prefix": "TB", "subject": "applicant", "class": "{{@class}}", "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ] } } },
              "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
                { "id": "start", "type": "Elsa.Start", "version": 1, "metadata": { "displayText": "Bắt đầu" } },
                { "id": "notice", "type": "Procedures.Document", "version": 1, "metadata": { "displayText": "Ra thông báo" }, "who": [ { "role": "cell-secretary", "of": "cell" } ],
                  "fields": [ { "id": "number", "type": "text", "vi": "Số", "en": "Number", "required": true, "prefill": "register.nextNumber" } ],
                  "document": { "code": "TB", "vi": "Thông báo", "en": "Notice", "series": "{{series}}", "issuer": "cell", "numberField": "number" } },
                { "id": "send", "type": "Procedures.Task", "version": 1, "metadata": { "displayText": "Gửi thông báo" }, "who": [ { "role": "cell-secretary", "of": "cell" } ] },
                { "id": "end", "type": "Elsa.Finish", "version": 1, "result": "issued", "metadata": { "displayText": "Xong" } } ],
              "connections": [
                { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "notice", "port": "In" } },
                { "source": { "activity": "notice", "port": "issued" }, "target": { "activity": "send", "port": "In" } },
                { "source": { "activity": "send", "port": "done" }, "target": { "activity": "end", "port": "In" } } ] } }
            """;

    public async Task BeginsAfterAsync(int last)
    {
        await publication.Value;
        await (await host.AsAsync("quantri"))
            .PostAsJsonAsync(
                $"/api/begin/paper-books/{host.Cell}",
                new { last = new Dictionary<string, int> { [series] = last } }
            )
            .JsonAsync();
    }

    /// <summary>Issues a paper in a new case and returns its number. An empty number means the next one.</summary>
    public async Task<string> IssueAsync(string about, string number = "") =>
        (await TryIssueAsync(about, number).JsonAsync()).GetProperty("case").Items("papers").Single().Text("number");

    public async Task<HttpResponseMessage> TryIssueAsync(string about, string number = "")
    {
        await publication.Value;
        var secretary = await host.AsAsync(host.Secretary);
        var @case = await secretary
            .PostAsJsonAsync(
                "/api/cases",
                new
                {
                    procedure,
                    organisation = host.Cell,
                    subject = new
                    {
                        kind = "applicant",
                        name = about,
                        birthDate = "1998-05-17",
                    },
                    data = new { },
                }
            )
            .JsonAsync();
        var item = await secretary.GetAsync($"/api/work-items/{ACase.FirstItem(@case)}").JsonAsync();
        return await secretary.CompleteAsync(item, new JsonObject { ["number"] = number }, "issued");
    }

    public Task<HttpResponseMessage> NoteAsync(string numbers, string state) =>
        PostAsync(
            "note",
            new
            {
                organisation = host.Cell,
                series,
                numbers,
                state,
                date = "2026-01-05",
                kind = "Quyết định",
                about = "phân công nhiệm vụ",
                remark = "Ghi ở sổ giấy",
            }
        );

    /// <summary>Does something to one number.</summary>
    public Task<HttpResponseMessage> ActAsync(string act, string number, object given)
    {
        var body = JsonSerializer.SerializeToNode(given)!.AsObject();
        (body["organisation"], body["series"], body["number"]) = (host.Cell, series, number);
        return PostAsync(act, body);
    }

    public async Task<HttpResponseMessage> PostAsync(string act, object body) =>
        await (await host.AsAsync(host.Secretary)).PostAsJsonAsync($"/api/papers/{act}", body);

    public async Task<JsonElement> ReadAsync(string filter = "") =>
        await (await host.AsAsync(host.Secretary))
            .GetAsync($"/api/papers?organisation={host.Cell}&series={Uri.EscapeDataString(series)}{filter}")
            .JsonAsync();
}
