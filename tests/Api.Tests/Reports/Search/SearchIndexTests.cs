using System.Text.Json;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Operation.Encryption;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Tests.Database;
using Procedures.Running;
using static Procedures.Api.Tests.Database.StoreUnderTest;

namespace Procedures.Api.Tests.Reports.Search;

public sealed class SqliteSearchIndexTests(SqliteUnderTest store)
    : SearchIndexTests(store),
        IClassFixture<SqliteUnderTest>;

[Trait("needs", "postgres")]
public sealed class PostgresSearchIndexTests(PostgresUnderTest store)
    : SearchIndexTests(store),
        IClassFixture<PostgresUnderTest>;

/// <summary>One of these tests encrypts the database. The others hold with and without a key.</summary>
public abstract class SearchIndexTests(StoreUnderTest store) : IAsyncLifetime
{
    private SearchIndexer Indexer => store.Get<SearchIndexer>();

    public async ValueTask InitializeAsync() => await Indexer.CatchUpAsync();

    public async ValueTask DisposeAsync()
    {
        await Indexer.CatchUpAsync();
        (await FaultsAsync()).ShouldBeEmpty();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task Typed_words_are_found_by_place_and_day()
    {
        var @case = await RequestAsync(new { reason = "Nạo vét kênh mương, đợt 02." });
        var query = new IndexQuery(TextKind.Typed, "MUONG kenh 2");
        OrganisationId[] others = [.. Enumerable.Range(1_000, 300).Select(id => new OrganisationId(id))];

        (await FindAsync(query)).ShouldBe([@case.Id]);
        (await FindAsync(query with { Organisations = [Cell], From = @case.OpenedAt.Day })).ShouldBe([@case.Id]);
        (await FindAsync(query with { Organisations = [.. others, Cell] })).ShouldBe([@case.Id]);
        (await FindAsync(query with { Organisations = others })).ShouldBeEmpty();
        (await FindAsync(query with { Organisations = others[..2] })).ShouldBeEmpty();
        (await FindAsync(query with { To = @case.OpenedAt.Day.AddDays(-1) })).ShouldBeEmpty();
        (await TypedAsync("kênh đào")).ShouldBeEmpty();
    }

    [Fact]
    public async Task The_newest_hits_come_first_also_with_new_statistics()
    {
        var cases = new List<CaseId>();
        for (var count = 0; count < 5; count++)
            cases.Insert(0, (await RequestAsync(new { reason = "Thắp sáng ngõ xóm" })).Id);

        (await FindAsync(new(TextKind.Typed, "thắp sáng"), most: 3)).ShouldBe(cases[..3]);
        await store.Store.UpdateStatisticsAsync(default);
        await store.Store.UpdateStaleStatisticsAsync(default);
        (await TypedAsync("thắp sáng")).ShouldBe(cases);
    }

    [Fact]
    public async Task The_index_follows_a_correction()
    {
        var @case = await RequestAsync(new { reason = "Trồng bạch đàn" });
        (await TypedAsync("bạch đàn")).ShouldBe([@case.Id]);

        var corrected = JsonSerializer.SerializeToElement(new { reason = "Trồng phi lao" });
        Done(
            await store.Runner.RunAsync(@case.Id, new CorrectStep("request", corrected, "Ghi nhầm") { By = Secretary })
        );

        (await TypedAsync("bạch đàn")).ShouldBeEmpty();
        (await TypedAsync("phi lao")).ShouldBe([@case.Id]);
    }

    [Fact]
    public async Task Secret_steps_and_private_fields_stay_out_even_where_a_paper_prints_them()
    {
        var @case = await IssueAsync("71-QĐ/ĐU", new { reason = "Chăm người ốm", idNumber = "900000000417" });
        await FreezeAsync(@case, "paper-1", isOpen: true, "<p>Chuẩn <b>y</b></p><p>Căn cước 900000000417</p>");
        await FreezeAsync(@case, "paper-2", isOpen: false, "<p>Khuất tất</p>");

        (await TypedAsync("người ốm")).ShouldBe([@case.Id]);
        (await FindAsync(new(TextKind.Paper, "chuẩn y"))).ShouldBe([@case.Id]);
        foreach (var kind in Enum.GetValues<TextKind>())
        {
            (await FindAsync(new(kind, "khuất tất"))).ShouldBeEmpty();
            (await FindAsync(new(kind, "900000000417"))).ShouldBeEmpty();
            (await FindAsync(new(kind, "căn cước"))).ShouldBeEmpty();
        }
    }

    [Fact]
    public async Task A_private_number_stays_out_however_a_paper_prints_it()
    {
        var @case = await IssueAsync("72-QĐ/ĐU", new { reason = "Giảm đảng phí", income = 4_350_000 });
        await FreezeAsync(@case, "paper-1", isOpen: true, "<p>Thu nhập 4.350.000 đồng</p>");

        (await TypedAsync("đảng phí")).ShouldBe([@case.Id]);
        (await FindAsync(new(TextKind.Paper, "4.350.000"))).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_name_and_a_title_are_found_whether_or_not_the_index_has_them_yet()
    {
        var @case = await store.OpenAsync("H’Nhoan Ƀrơi");
        await ExecuteAsync("update persons set name = 'Y-Krŭng Mẫu', search = 'y krung mau' where id = 20");

        await ShouldFindAsync();
        await Indexer.CatchUpAsync();
        await ShouldFindAsync();
        (await FindAsync(new(TextKind.Title, "nhoan bro"))).ShouldBe([@case.Id]);
        await Indexer.ClearAsync();
        await ShouldFindAsync();

        async Task ShouldFindAsync()
        {
            var members = await store
                .Get<NameSearchStore>()
                .FindAsync(ReadScope.ForSystem, "Kru", places: null, maxResults: 5);
            members.ShouldHaveSingleItem().Name.ShouldBe("Y-Krŭng Mẫu");
            var cases = await store
                .Get<CaseStore>()
                .ListAsync(ReadScope.ForSystem, new() { Search = new() { Words = "nhoan bro" } });
            cases.Items.ShouldHaveSingleItem().Id.ShouldBe(@case.Id);
        }
    }

    [Fact]
    public async Task A_title_is_found_among_many_places()
    {
        var @case = await store.OpenAsync("Rơchăm Mẫu");
        var others = Enumerable.Range(1_000, 300).Select(id => $"/1/{id}/");
        var own = store.Directory.PathAt(Cell, @case.OpenedAt.Day);

        (await ListAsync([.. others, own])).Items.ShouldHaveSingleItem().Id.ShouldBe(@case.Id);
        (await ListAsync([.. others])).Items.ShouldBeEmpty();

        Task<CaseListing> ListAsync(string[] places)
        {
            var search = new CaseSearch { Words = "rocham", Places = places };
            return store.Get<CaseStore>().ListAsync(ReadScope.ForSystem, new() { Search = search });
        }
    }

    [Fact]
    public async Task Text_with_special_characters_is_found_by_the_same_text()
    {
        string[] pieces =
        [
            "AND",
            "NOT",
            "NEAR(",
            "\"",
            "'",
            "*",
            ":",
            "&",
            "|",
            "!",
            "%",
            "_",
            "\\",
            ",",
            "Ω",
            "黨",
            "😀",
            "007",
            "ơ",
            " ",
        ];
        var random = new Random(58);
        for (var round = 0; round < 12; round++)
        {
            var typed = $"x{string.Concat(random.GetItems(pieces, 15))}{new string('z', round * 5)}";
            var @case = await RequestAsync(new { reason = typed });

            (await TypedAsync(typed)).ShouldContain(@case.Id, typed);
            (await FindAsync(new(TextKind.Title, typed))).ShouldBeEmpty(typed);
        }
    }

    [Fact]
    public async Task Verify_finds_what_is_missing_and_a_new_index_fixes_it()
    {
        var @case = await RequestAsync(new { reason = "Sửa cầu treo" });
        await Indexer.CatchUpAsync();
        await store.Store.WriteAsync([
            new Statement("delete from search_texts where case_id = $1:case or person = 21").With(@case.Id),
        ]);

        var faults = await FaultsAsync();
        await Indexer.ClearAsync();

        faults.Length.ShouldBe(2);
        faults.ShouldAllBe(fault => fault.Contains("reindex"));
        (await TypedAsync("cầu treo")).ShouldBe([@case.Id]);
    }

    [Fact]
    public async Task With_a_key_the_index_holds_no_word()
    {
        const string Readable = "select count(*) from search_texts where terms like '%w%'";
        const string Samples = "select count(*) from pg_stats where tablename = 'search_terms' or attname = 'terms'";
        var @case = await RequestAsync(new { reason = "Khuyến học" });
        await Indexer.CatchUpAsync();
        (await store.CountAsync($"{Readable} and terms like '%khuyen%'")).ShouldBe(1);
        if (store is PostgresUnderTest)
        {
            await ExecuteAsync("analyze search_texts");
            (await store.CountAsync(Samples)).ShouldBe(2);
        }

        var settings = new ConfigurationBuilder().AddInMemoryCollection([
            new("Database:Key", "a key that only this test uses for its database"),
        ]);
        await new DatabaseEncryption(store.Store, new(settings.Build())).ChangeKeyAsync();

        if (store is PostgresUnderTest)
            (await store.CountAsync(Samples)).ShouldBe(0);
        (await store.CountAsync(Readable)).ShouldBe(0);
        (await TypedAsync("khuyến học")).ShouldBe([@case.Id]);
        (await store.CountAsync(Readable)).ShouldBe(0);
    }

    private async Task<CaseState> RequestAsync(object form) =>
        await store.CompleteAsync(await store.OpenAsync(), "request", "accept", Secretary, form);

    private async Task<CaseState> IssueAsync(string number, object request)
    {
        var @case = await RequestAsync(request);
        @case = await store.CompleteAsync(@case, "background", "done", Officer, new { finding = "Khuất tất" });
        @case = await store.CompleteAsync(@case, "decide", "agree", CommitteeSecretary);
        return await store.CompleteAsync(@case, "paper", "issued", Clerk, new { number, signedOn = "2026-01-05" });
    }

    private async Task FreezeAsync(CaseState @case, string id, bool isOpen, string html)
    {
        var content = JsonSerializer.Serialize(new { html });
        var paper = new FrozenPaper(@case.Id, $"D2 {id} {@case.Version}", Listed: 0, isOpen, content);
        await store.Get<FrozenPaperStore>().AddAsync(paper, @case.OpenedAt, default);
    }

    private Task<CaseId[]> TypedAsync(string words) => FindAsync(new(TextKind.Typed, words));

    private async Task<CaseId[]> FindAsync(IndexQuery query, int most = 50)
    {
        await Indexer.CatchUpAsync();
        return await store.Get<CaseTextStore>().FindAsync(query, most);
    }

    private async Task<string[]> FaultsAsync() => [.. (await store.Get<Verification>().RunAsync()).Faults];

    private Task ExecuteAsync(string sql) => store.Store.WriteAsync([new Statement(sql).With()]);
}
