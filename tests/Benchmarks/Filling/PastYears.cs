using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Benchmarks.Filling;

/// <summary>
/// Gives every cell twelve monthly meetings, four thematic ones and an admission for each year, all finished.
/// The engine would take too long for them, so each is a copy of the rows of one case of the demo.
/// A copy has its own cell, people, number and days. Its entries are the original's, so it does not pass "verify".
/// </summary>
internal static class PastYears
{
    /// <summary>Above every number that the engine gives in this year.</summary>
    private const int FirstNumber = 200_000;

    private sealed record Original(string Procedure, string Prefix, CaseId Id, Instant OpenedAt);

    private static readonly Statement FindOriginal = new(
        "select id, opened_at from cases where procedure = $1 and outcome = $2 order by number limit 1",
        Str,
        Str
    );

    private static readonly string[] PrepareSql =
    [
        """
            create table copies as
            select id, id as original, procedure, number, organisation, organisation as commune, unit_path,
              subject_name, search, period, opened_at as shift, version as serial,
              (select day from meetings limit 1) as day
            from cases where 1 = 0
            """,
        "create table holders (cell integer, role text, person integer, organisation integer, primary key (cell, role))",
    ];

    private static readonly string[] CopySql =
    [
        """
            delete from copies where exists (select 1 from cases c
              where c.procedure = copies.procedure and c.period = copies.period and c.unit_path = copies.unit_path)
            """,
        """
            insert into cases (id, number, procedure, definition_version, organisation, unit_path, subject_kind,
              subject_name, search, class, status, outcome, opened_at, closed_at, version, faults, head, period)
            select k.id, k.number, c.procedure, c.definition_version, k.organisation, k.unit_path, c.subject_kind,
              k.subject_name, k.search, c.class, c.status, c.outcome, c.opened_at + k.shift, c.closed_at + k.shift,
              c.version, 0, c.head, k.period
            from copies k cross join cases c where c.id = k.original
            """,
        """
            insert into case_events (case_id, number, at, digest, event_date, format, hash, payload, person_name)
            select k.id, e.number, e.at + k.shift, e.digest, k.day, e.format, e.hash, e.payload, e.person_name
            from copies k cross join case_events e where e.case_id = k.original
            """,
        """
            insert into work_item_assignees (case_id, item, person, role, organisation, how, box, returned)
            select distinct k.id, a.item, h.person, a.role, h.organisation, a.how, a.box, a.returned
            from copies k cross join work_item_assignees a cross join holders h
            where a.case_id = k.original and h.cell = k.organisation and h.role = a.role on conflict do nothing
            """,
        """
            insert into work_items (case_id, item, step, class, state, version, returned, opened_at, done_at, done_by,
              outcome, statutory, unit_path)
            select k.id, w.item, w.step, w.class, w.state, w.version, w.returned, w.opened_at + k.shift,
              w.done_at + k.shift, (select min(person) from work_item_assignees a where a.case_id = k.id and a.item = w.item),
              w.outcome, w.statutory, k.unit_path
            from copies k cross join work_items w where w.case_id = k.original
            """,
        """
            insert into meetings (organisation, body, day, case_id, entry, class, sheet)
            select k.organisation, m.body, k.day, k.id, m.entry, m.class, m.sheet
            from copies k cross join meetings m where m.case_id = k.original on conflict do nothing
            """,
        """
            insert into papers (issuer, series, book, number, serial, case_id, code, step, paper_date, lapsed, paper)
            select k.commune, p.series, p.book, k.serial || '-' || p.series, k.serial, k.id, p.code, p.step, k.day,
              p.lapsed, p.code
            from copies k cross join papers p where p.case_id = k.original on conflict do nothing
            """,
        "drop table copies",
        "drop table holders",
    ];

    public static async Task AddAsync(Host host, DemoProvince province, int months)
    {
        var tree = host.ReferenceData.Directory;
        var today = host.Clock.Today;
        Organisation[] cells = [.. tree.All.Where(unit => OrganisationTypes.IsCell(tree.TypeAt(unit.Id, today)))];
        var copies = new ImportTable(
            "copies",
            "id original procedure number organisation commune unit_path subject_name search period shift serial day".Split(),
            [Case, Case, Str, Str, Int, Int, Str, Str, Str, Str, Long, Int, Day],
            await CopiesAsync(host, cells, months)
        );
        var holders = new ImportTable(
            "holders",
            ["cell", "role", "person", "organisation"],
            [Int, Str, Int, Int],
            Holders(province, cells, tree, today)
        );
        await ExecuteAsync(host, PrepareSql);
        await host.Store.ImportAsync([copies, holders]);
        await host.Store.UpdateStatisticsAsync(default);
        await ExecuteAsync(host, CopySql);
    }

    private static async Task<List<object?[]>> CopiesAsync(Host host, Organisation[] cells, int months)
    {
        var monthly = await OriginalAsync(host, "cell-meeting", "held");
        var thematic = await OriginalAsync(host, "thematic-meeting", "held");
        var admission = await OriginalAsync(host, "admission", "admitted");
        var tree = host.ReferenceData.Directory;
        var today = host.Clock.Today;
        var rows = new List<object?[]>();
        var lastSerials = new Dictionary<OrganisationId, int>();
        for (var monthsAgo = months; monthsAgo >= 1; monthsAgo--)
        {
            var day = today.AddMonths(-monthsAgo);
            foreach (var cell in cells)
            {
                Add(monthly, cell, cell.Name, day, $"{day:yyyy-MM}");
                if (monthsAgo % 3 == 0)
                    Add(thematic, cell, cell.Name, day, $"{day:yyyy}-Q{(day.Month + 2) / 3}");
                // an admission takes up to three months, and it has ended
                if ((monthsAgo - 3) % 12 == cell.Id.Value % 10)
                    Add(admission, cell, $"Người xin vào Đảng {cell.Id.Value:00000}", day, period: null);
            }
        }
        return rows;

        void Add(Original original, Organisation cell, string subject, DateOnly day, string? period)
        {
            var number = $"{original.Prefix} {day.Year}/{FirstNumber + rows.Count}";
            var commune = tree.AncestorsAt(cell.Id, today).Last(unit => unit != tree.Root);
            var openedAt = Instant.StartOf(day);
            if (original == admission)
                lastSerials[commune] = lastSerials.GetValueOrDefault(commune) + 1;
            rows.Add([
                new CaseId(Guid.CreateVersion7(openedAt.InVietnam.AddMilliseconds(rows.Count))),
                original.Id,
                original.Procedure,
                number,
                cell.Id,
                commune,
                tree.PathAt(cell.Id, today),
                subject,
                TextFolding.Fold($"{number} {subject}"),
                period,
                openedAt.Milliseconds - original.OpenedAt.Milliseconds,
                lastSerials.GetValueOrDefault(commune, 1),
                day,
            ]);
        }
    }

    /// <summary>For each cell and role, the nearest person who holds that role at the cell or above it.</summary>
    private static IEnumerable<object?[]> Holders(
        DemoProvince province,
        Organisation[] cells,
        OrganisationDirectory tree,
        DateOnly today
    )
    {
        var posts = province.Positions.ToLookup(post => post.Organisation);
        foreach (var cell in cells)
        {
            var upwards = tree.AncestorsAt(cell.Id, today).Prepend(cell.Id);
            foreach (var post in upwards.SelectMany(unit => posts[unit]).DistinctBy(post => post.Role))
                yield return [cell.Id, post.Role, post.Person, post.Organisation];
        }
    }

    private static Task<Original> OriginalAsync(Host host, string procedure, string outcome)
    {
        var prefix = host.ReferenceData.Definitions.Latest(procedure)!.Prefix;
        return host.Store.SingleAsync(FindOriginal.With(procedure, outcome), row => new Original(
            procedure,
            prefix,
            row.Case(0),
            row.Instant(1)
        ));
    }

    private static async Task ExecuteAsync(Host host, string[] statements)
    {
        foreach (var sql in statements)
            await host.Store.WriteAsync([new Statement(sql).With()]);
    }
}
