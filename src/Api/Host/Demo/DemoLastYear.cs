using Procedures.Organisations;

namespace Procedures.Api.Host.Demo;

/// <summary>How last year went. In the whole province, most communes did their work, and a few are weak.</summary>
internal static class DemoLastYear
{
    /// <summary>The second part of the codes of the weak communes. Each has cells that do not meet.</summary>
    private static readonly string[] WeakCommunes = ["018", "037", "052", "085", "103"];

    /// <summary>The ceremonies after this day take place in the first days of the new year instead.</summary>
    private static readonly DateOnly LastCeremony = new(DemoRatings.LastYear, 12, 25);

    /// <summary>Returns the members, with a register history that covers all of last year and the first admissions of the new year.</summary>
    public static IEnumerable<MemberRow> Members(DemoProvince province)
    {
        var lastOfSmallProvince = DemoProvince.Small().MemberCount;
        var yearBegins = new DateOnly(DemoRatings.LastYear, 1, 1);
        foreach (var row in province.Members())
        {
            var record = row.Record;
            if (record.JoinDate > LastCeremony && row.Person.Value > lastOfSmallProvince)
            {
                var ceremony = DemoProvince.Start.AddDays(-1 - row.Person.Value % 3);
                record = record with { JoinDate = ceremony, ProbationEnd = ceremony.AddYears(1) };
            }
            var from = record.JoinDate >= yearBegins ? record.JoinDate.Value : yearBegins;
            yield return new(record, from, null, Instant.StartOf(from), row.Cause);
        }
    }

    /// <summary>In a weak commune every third cell has stopped meeting. Elsewhere one cell in a thousand misses a month.</summary>
    public static bool HoldsMeeting(Organisation cell, int month)
    {
        if (WeakCommunes.Contains(cell.Code.Split('.')[1]))
            return cell.Id.Value % 3 != 0;
        return DemoTree.Hash(cell.Id.Value) % 1_000 != month;
    }
}
