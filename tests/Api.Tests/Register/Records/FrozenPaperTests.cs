using Procedures.Api.Application.Papers.Books;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Tests.Papers;
using Procedures.Api.Tests.Rules;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Papers;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Register.Records;

/// <summary>An issued paper never changes. Each test has a cell of its own.</summary>
[Collection<WithOwnBooks>]
public sealed class FrozenPaperTests(AHost shared) : OnSharedOrOwnHost(shared)
{
    [Fact]
    public async Task A_frozen_paper_stays_when_the_register_says_that_another_held_the_post()
    {
        var (meeting, paper) = await IssuedAsync(24);
        await Host.Get<FrozenPapers>().FreezeWaitingAsync();
        var issuedPdf = await PdfTextAsync(meeting, paper);
        var issued = await Host.WordAsync(meeting, paper);

        await RunAsync("delete from positions where organisation = 24 and role = 'cell-secretary'");
        await Host.DoAsync(Province, "/api/organisations/24/correct", new { name = "Chi bộ Tên Mới", reason = "Thử" });

        (await Host.WordAsync(meeting, paper)).ShouldBe(issued);
        (await PdfTextAsync(meeting, paper)).ShouldBe(issuedPdf);
    }

    [Fact]
    public async Task An_extract_keeps_the_head_and_the_addressee_of_its_paper_after_a_backdated_move_of_the_issuer()
    {
        await TakeOwnHostAsync();
        const string Template = "template/meeting-resolution";
        var administrator = await Host.AsAsync("quantri");
        var entry = await administrator.OverrideRequestAsync(
            Template,
            "2025-01-01",
            ("html", "{{> _head}}<p>Gửi {{case.grassroots}}</p>")
        );
        await administrator.PostAsJsonAsync($"/api/rules/{Template}", entry).DoneAsync(Host);
        var (meeting, _) = await IssuedAsync(21);
        var views = Host.Get<ViewContexts>();
        var printer = Host.Get<PaperPrinter>();
        var reader = views.ProvinceReader();
        var found = (await Host.Get<CaseStore>().FindAsync(ReadScope.ForSystem, new(Guid.Parse(meeting))))!;
        var paper = CasePapers.List(found.Entries, found.Definition, views.Context(reader, Language.Vietnamese))[^1];
        var stored = await Host.Get<FrozenPapers>().ReadAsync(paper, found, reader);

        await Host.DoAsync(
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
        await TakeOwnHostAsync();
        var (meeting, paper) = await IssuedAsync(21);
        await Host.WordAsync(meeting, paper);
        await Host.MoveClockAsync("2026-01-06");
        await Host.Get<SearchIndexer>().CatchUpAsync();
        await Host.ShouldVerifyAsync();

        var forged = new Statement("update frozen_papers set content = $1", Column.Bytes).With(
            Packed.Pack("""{"html":"Khác"}""")
        );
        await Host.Get<IDatabase>().WriteAsync([forged]);
        (await FaultsAsync()).ShouldHaveSingleItem().ShouldContain("does not match its seal");

        await RunAsync("delete from frozen_papers");
        Assert.Collection(
            await FaultsAsync(),
            fault => fault.ShouldContain("the search index does not match the case"),
            fault => fault.ShouldContain("the anchor of 2026-01-05")
        );
    }

    [Fact]
    public async Task A_correcting_paper_takes_the_next_number_and_both_stay_readable()
    {
        var (meeting, paper) = await IssuedAsync(25);
        var issued = await Host.FrozenTextAsync(meeting, paper);
        var address = $"/api/cases/{meeting}/papers/{paper}/correct";
        var correction = new
        {
            wrong = "quý I",
            right = "quý II",
            reason = "Lỗi đánh máy",
        };

        await Host.TryAsync(Province, address, correction).ProblemAsync(403, "not-allowed");
        await Host.TryAsync(SecretaryOf(25), address, new { correction.wrong, correction.reason })
            .ProblemAsync(422, "invalid");
        await Host.DoAsync(SecretaryOf(25), address, correction);
        var again = await Host.TryAsync(SecretaryOf(25), address, correction).ProblemAsync(422, "invalid");
        again.GetProperty("errors").Texts("wrong").ShouldHaveSingleItem().ShouldContain("đã đính chính");

        var papers = (await Host.CaseAsync(meeting)).Items("papers");
        var original = papers[^2].Text("number");
        var correcting = papers[^1].Text("number");
        PaperNumbers.SerialOf(correcting).ShouldBe(PaperNumbers.SerialOf(original) + 1);
        (await Host.FrozenTextAsync(meeting, paper)).ShouldBe(issued);
        var sheet = await Host.WordAsync(meeting, papers[^1].Text("id"));
        Array.ForEach([original, correcting, "quý II", "Lỗi đánh máy"], words => sheet.ShouldContain(words));
        await Host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_book_keeps_the_name_of_its_term_when_the_next_one_begins()
    {
        await Host.DoAsync(
            Province,
            "/api/organisations/30/correct",
            new
            {
                termFrom = "2025-06-01",
                termName = "2025–2027",
                reason = "Thử",
            }
        );
        await IssuedAsync(30);
        var books = Host.Get<PaperRegisterQueries>();
        var book = (await books.BooksAsync(new(30), Language.Vietnamese)).Single();

        await Host.DoAsync(
            Province,
            "/api/organisations/30/correct",
            new
            {
                termFrom = "2026-01-05",
                termName = "2026–2030",
                reason = "Thử",
            }
        );

        book.Name.ShouldEndWith("nhiệm kỳ 2025–2027");
        (await books.BooksAsync(new(30), Language.Vietnamese))
            .Single(old => old.Begins == book.Begins)
            .Name.ShouldBe(book.Name);
    }

    /// <summary>A resolution of a cell's meeting.</summary>
    private async Task<(string Case, string Paper)> IssuedAsync(int cell)
    {
        var meeting = await Host.MeetingAsync(cell);
        await Host.SendAsync(
                meeting,
                new Dictionary<string, object?>(MeetingForm()) { ["numbered"] = true, ["paper"] = "resolution" }
            )
            .JsonAsync();
        await Host.SendAsync(meeting, new { resolutionDate = "2026-01-03" }).JsonAsync();
        return (meeting, "resolution-1");
    }

    private async Task<string> PdfTextAsync(string @case, string paper)
    {
        var client = await Host.AsAsync(Province);
        return await Poppler.TextAsync(await client.GetByteArrayAsync($"/api/cases/{@case}/papers/{paper}/pdf"));
    }

    private Task<int[]> RunAsync(string sql) => Host.Get<IDatabase>().WriteAsync([new Statement(sql).With()]);

    private async Task<IEnumerable<string>> FaultsAsync() => (await Host.Get<Verification>().RunAsync()).Faults;
}
