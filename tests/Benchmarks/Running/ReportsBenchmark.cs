using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Database;
using Procedures.Benchmarks.Everything;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Benchmarks.Running;

/// <summary>
/// The views of a report in a province with very many admissions, after a start. They are copies of the demo's
/// admissions: each has its own row and its own cell, and the figures of its original.
/// </summary>
internal static class ReportsBenchmark
{
    private const int Rounds = 40;
    private const double TimesHomePage = 3;
    private const double TimesAtTenfold = 1.5;
    private const string Home = "/";
    private const string Province = "bithu.tinh";
    private const string Commune = "bithu.xa01";
    private const string Report = "/statistics?procedure=admission";

    private static readonly string[] Pages =
    [
        Report,
        $"{Report}&view=cases",
        $"{Report}&view=cases&filters=age:lt:30&group=open-dossier.sex",
        $"{Report}&view=cases&group=none",
    ];

    private static readonly string[] CopySql =
    [
        """
            insert into cases (id, number, procedure, definition_version, organisation, unit_path, subject_kind, subject_name,
                search, class, status, outcome, opened_at, closed_at, version, faults, head)
            select k.id, k.number, c.procedure, c.definition_version, k.organisation, k.unit_path, c.subject_kind,
                c.subject_name, '', c.class, 'finished', 'admitted', c.opened_at, c.opened_at, c.version, 0, c.head
            from report_copies k cross join cases c where c.id = k.original
            """,
        """
            insert into report_cases (case_id, procedure, organisation, serial, content)
            select k.id, r.procedure, k.organisation, r.serial, r.content
            from report_copies k cross join report_cases r where r.case_id = k.original
            """,
        "drop table report_copies",
    ];

    /// <summary>Compares the province with the small demo, or with the same province in an earlier build.</summary>
    /// <returns>whether each page kept its limits</returns>
    public static async Task<bool> RunAsync(Databases databases, Options options)
    {
        var sides = await Sides.PrepareAsync(databases, options.EarlierProgramFolder);
        var cases = options.Cases ?? 150_000;
        var memory = new List<string>();
        foreach (var side in sides.Both)
        {
            await side.SettleAsync();
            if (side == sides.Measured || options.EarlierProgramFolder is not null)
                await CopyAsync(side.Database, first: 0, cases, withCommune: true);
            await databases.SettleAsync(side.Database);
            await using var program = await side.StartAsync();
            await program.IdleAsync();
            foreach (var user in new[] { Province, Commune })
                await VisitAsync(side, program, user, Pages);
            memory.Add($"{Table.Size(program.Resident)} ({side.Name})");
            await VisitAsync(side, program, Province, [Home]);
            using var client = await program.ClientAsync(Province);
            var list = new
            {
                procedure = "admission",
                group = "none",
                columns = "age",
            };
            await side.TimeAsync("all cases in Excel", Province, () =>
                client.SubmitAsync("/api/lists/report/excel", new { filter = list, purpose = "Đo tốc độ" })
            );
        }
        Timing.Print($"Reports on {Table.Count(cases)} admissions, {databases.Name}", sides, sides.Timings);
        Console.WriteLine($"\nAfter the visits, the host holds {string.Join(", and ", memory)}.");

        var measured = sides.Measured;
        var isQuick = Pages.All(page => Median(page, Province) <= TimesHomePage * Median(Home, Province));
        return await IsCommuneSteadyAsync(databases, measured, cases) && isQuick;

        double Median(string page, string user) => measured.Times[(page, user)].LaterMs;
    }

    /// <summary>A commune's report must not grow slower with the cases of other communes.</summary>
    private static async Task<bool> IsCommuneSteadyAsync(Databases databases, Side side, int cases)
    {
        await CopyAsync(side.Database, first: cases, 9 * cases, withCommune: false);
        await databases.SettleAsync(side.Database);
        var tenfold = new Side("tenfold", side.Folder, side.Database);
        await using (var program = await tenfold.StartAsync())
        {
            await program.IdleAsync();
            // the other host had optimised its code on the province's visits
            await VisitAsync(new("warming up", side.Folder, side.Database), program, Commune, Pages);
            await program.IdleAsync();
            await VisitAsync(tenfold, program, Commune, Pages);
        }
        var sides = new Sides(side, tenfold);
        Timing.Print($"The same commune among {Table.Count(10 * cases)} admissions", sides, sides.Timings);
        return sides.Timings.All(timing => timing.Ratio <= TimesAtTenfold);
    }

    private static async Task VisitAsync(Side side, PublishedProgram program, string user, string[] pages)
    {
        using var browser = await program.BrowserAsync(user, opensFirstPage: false);
        for (var round = 0; round < Rounds; round++)
            foreach (var page in pages)
                await side.TimeAsync(page, user, () => browser.GetStringAsync(new Uri(page, UriKind.Relative)));
    }

    private static async Task CopyAsync(Database database, int first, int count, bool withCommune)
    {
        await using var store = database.Open();
        var originals = await store.ListAsync(
            new Statement(
                "select id from cases where procedure = 'admission' and search <> '' and id in (select case_id from report_cases) order by number limit 100"
            ).With(),
            row => row.Case(0)
        );
        var cells = await store.ListAsync(
            new Statement("select distinct cell, unit_path from persons order by cell").With(),
            row => (Id: row.Organisation(0), Path: row.Text(1))
        );
        if (!withCommune)
            cells.RemoveAll(cell => cell.Path.Contains($"/{DemoProvince.Commune}/", StringComparison.Ordinal));
        await ExecuteAsync(
            store,
            "create table report_copies as select id, id as original, number, organisation, unit_path from cases where 1 = 0"
        );
        string[] columns = ["id", "original", "number", "organisation", "unit_path"];
        var rows = Enumerable.Range(first, count).Select(RowOf);
        await store.ImportAsync([new ImportTable("report_copies", columns, [Case, Case, Str, Int, Str], rows)]);
        await ExecuteAsync(store, CopySql);

        object?[] RowOf(int number)
        {
            var cell = cells[number % cells.Count];
            var id = new CaseId(Guid.CreateVersion7(DateTimeOffset.UnixEpoch.AddMilliseconds(number)));
            var original = originals[number / cells.Count % originals.Count];
            return [id, original, $"KN 2020/{number:0000000}", cell.Id, cell.Path];
        }
    }

    private static async Task ExecuteAsync(IStore store, params string[] statements)
    {
        foreach (var sql in statements)
            await store.WriteAsync([new Statement(sql) { IsLong = true }.With()]);
    }
}
