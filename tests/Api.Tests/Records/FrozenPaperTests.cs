using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Papers.Books;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Backup;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Search;
using Procedures.Api.Storage.Secrecy;
using Procedures.Api.Tests.Documents;
using Procedures.Api.Tests.Endpoints;
using Procedures.Api.Tests.Own;
using Procedures.Papers;
using static Procedures.Api.Tests.Records.TheRecords;

namespace Procedures.Api.Tests.Records;

/// <summary>An issued paper never changes. Each test has a demo of its own.</summary>
public sealed class FrozenPaperTests : IAsyncLifetime
{
    private readonly AHost host = new();

    public ValueTask InitializeAsync() => host.InitializeAsync();

    public ValueTask DisposeAsync() => host.DisposeAsync();

    [Fact]
    public async Task A_frozen_paper_stays_when_the_register_says_that_another_held_the_post()
    {
        var (meeting, paper) = await IssuedAsync();
        await host.Get<FrozenPapers>().FreezeWaitingAsync();
        var issuedPdf = await PdfTextAsync(meeting, paper);
        var issued = await host.WordAsync(meeting, paper);

        await RunAsync("delete from positions where organisation = 21 and role = 'cell-secretary'");
        await host.DoAsync(Province, "/api/organisations/21/correct", new { name = "Chi bộ Tên Mới", reason = "Thử" });

        (await host.WordAsync(meeting, paper)).ShouldBe(issued);
        (await PdfTextAsync(meeting, paper)).ShouldBe(issuedPdf);
    }

    [Fact]
    public async Task An_extract_keeps_the_head_and_the_addressee_of_its_paper_when_the_issuer_is_moved_backwards()
    {
        const string Template = "template/meeting-resolution";
        var administrator = await host.AsAsync("quantri");
        var entry = await administrator.AskedAsync(
            Template,
            "2025-01-01",
            ("html", "{{> _head}}<p>Gửi {{case.grassroots}}</p>")
        );
        await administrator.PostAsJsonAsync($"/api/rules/{Template}", entry).DoneAsync(host);
        var (meeting, _) = await IssuedAsync();
        var (views, printer) = (host.Get<Views>(), host.Get<PaperPrinter>());
        var reader = views.ProvinceReader();
        var found = (await host.Get<CaseStore>().FindAsync(ReadScope.ForSystem, new(Guid.Parse(meeting))))!;
        var paper = CasePapers.Of(found.Entries, found.Drawing, views.Context(reader, Language.Vietnamese))[^1];
        var stored = await host.Get<FrozenPapers>().ReadAsync(paper, found, reader);

        await host.DoAsync(
            Province,
            "/api/organisations/21/move",
            new
            {
                parent = 3,
                from = "2026-01-01",
                paperNumber = "9-QĐ/ĐU",
                paperDate = "2026-01-01",
            }
        );

        stored.Html.ShouldContain("Gửi Đảng ủy");
        (await printer.PrintAsync(paper, found, reader)).Html.ShouldNotBe(stored.Html);
        (await printer.PrintAsync(paper, found, reader, stored)).Html.ShouldBe(stored.Html);
    }

    [Fact]
    public async Task Verify_notices_a_stored_paper_that_was_altered_or_taken_away()
    {
        var (meeting, paper) = await IssuedAsync();
        await host.WordAsync(meeting, paper);
        await host.MoveClockAsync("2026-01-06");
        await host.Get<SearchIndexer>().CatchUpAsync();
        await host.ShouldVerifyAsync();

        var forged = new Statement("update frozen_papers set content = $1", Column.Bytes).With(
            Packed.Of("""{"html":"Khác"}""")
        );
        await host.Get<IDatabase>().WriteAsync([forged]);
        (await FaultsAsync()).ShouldHaveSingleItem().ShouldContain("does not fit its seal");

        await RunAsync("delete from frozen_papers");
        Assert.Collection(
            await FaultsAsync(),
            fault => fault.ShouldContain("the search index has other words"),
            fault => fault.ShouldContain("the anchor of 2026-01-05")
        );
    }

    [Fact]
    public async Task A_correcting_paper_takes_the_next_number_and_both_stay_readable()
    {
        var (meeting, paper) = await IssuedAsync();
        var issued = await host.FrozenTextAsync(meeting, paper);
        var address = $"/api/cases/{meeting}/papers/{paper}/correct";
        var correction = new
        {
            wrong = "quý I",
            right = "quý II",
            reason = "Lỗi đánh máy",
        };

        await host.TryAsync(Province, address, correction).ProblemAsync(403, "not-allowed");
        await host.TryAsync(SecretaryOf(21), address, new { correction.wrong, correction.reason })
            .ProblemAsync(422, "invalid");
        await host.DoAsync(SecretaryOf(21), address, correction);
        var again = await host.TryAsync(SecretaryOf(21), address, correction).ProblemAsync(422, "invalid");
        again.GetProperty("errors").Texts("wrong").ShouldHaveSingleItem().ShouldContain("đã đính chính");

        var papers = (await host.CaseAsync(meeting)).Items("papers");
        var (original, correcting) = (papers[^2].Text("number"), papers[^1].Text("number"));
        PaperNumbers.SerialOf(correcting).ShouldBe(PaperNumbers.SerialOf(original) + 1);
        (await host.FrozenTextAsync(meeting, paper)).ShouldBe(issued);
        var sheet = await host.WordAsync(meeting, papers[^1].Text("id"));
        Array.ForEach([original, correcting, "quý II", "Lỗi đánh máy"], words => sheet.ShouldContain(words));
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_book_keeps_the_name_of_its_term_when_the_next_one_begins()
    {
        await host.DoAsync(
            Province,
            "/api/organisations/21/correct",
            new
            {
                termFrom = "2025-06-01",
                termName = "2025–2027",
                reason = "Thử",
            }
        );
        await IssuedAsync();
        var books = host.Get<PaperRegisterQueries>();
        var book = (await books.BooksAsync(new(21), Language.Vietnamese)).Single();

        await host.DoAsync(
            Province,
            "/api/organisations/21/correct",
            new
            {
                termFrom = "2026-01-05",
                termName = "2026–2030",
                reason = "Thử",
            }
        );

        book.Name.ShouldEndWith("nhiệm kỳ 2025–2027");
        (await books.BooksAsync(new(21), Language.Vietnamese))
            .Single(old => old.Begins == book.Begins)
            .Name.ShouldBe(book.Name);
    }

    /// <summary>A resolution of a cell's meeting.</summary>
    private async Task<(string Case, string Paper)> IssuedAsync()
    {
        var meeting = await host.MeetingAsync(21);
        await host.SendAsync(
                meeting,
                new Dictionary<string, object?>(Held()) { ["numbered"] = true, ["paper"] = "resolution" }
            )
            .JsonAsync();
        await host.SendAsync(meeting, new { resolutionDate = "2026-01-03" }).JsonAsync();
        return (meeting, "resolution-1");
    }

    private async Task<string> PdfTextAsync(string @case, string paper)
    {
        var client = await host.AsAsync(Province);
        return await Poppler.TextAsync(await client.GetByteArrayAsync($"/api/cases/{@case}/papers/{paper}/pdf"));
    }

    private Task<int[]> RunAsync(string sql) => host.Get<IDatabase>().WriteAsync([new Statement(sql).With()]);

    private async Task<IEnumerable<string>> FaultsAsync() => (await host.Get<Verification>().RunAsync()).Faults;
}
