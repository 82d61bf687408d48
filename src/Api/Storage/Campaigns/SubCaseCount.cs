using System.Globalization;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Campaigns;

namespace Procedures.Api.Storage.Campaigns;

/// <summary>
/// What changes in the counts of a campaign when many of its rows change together and are known before and after: the same as <see cref="SubCaseStatements"/> says to the database, which
/// looks at every row for it.
/// </summary>
internal sealed class SubCaseCount(CaseId parent, string step)
{
    // neighbours are mostly counted alike: where is worked out once for all of them
    private readonly List<(SubCaseRow Before, SubCaseRow After, int Count)> runs = [];

    public void Change(SubCaseRow before, SubCaseRow after)
    {
        if (runs is [.., var last] && AreAlike(last.Before, before) && AreAlike(last.After, after))
            runs[^1] = last with { Count = last.Count + 1 };
        else
            runs.Add((before, after, 1));
    }

    /// <summary>In their order, and each commune's number of rows even where it stays: two who count in the same communes come one after the other.</summary>
    public IEnumerable<Call> Calls =>
        runs.SelectMany(run => Changes(run.Before, -run.Count).Concat(Changes(run.After, run.Count)))
            .AggregateBy(entry => entry.Key, 0, (sum, entry) => sum + entry.By)
            .Where(pair => pair.Value != 0 || pair.Key.Counted.Length == 0)
            .OrderBy(pair => pair.Key.Organisation.Value)
            .ThenBy(pair => pair.Key.Counted, StringComparer.Ordinal)
            .Select(pair =>
                SubCaseStatements.AddCount.With(parent, step, pair.Key.Organisation, pair.Key.Counted, pair.Value)
            );

    private static IEnumerable<((OrganisationId Organisation, string Counted) Key, int By)> Changes(
        SubCaseRow row,
        int by
    ) => Of(row).Prepend("").Select(counted => ((row.Grassroots, counted), by));

    /// <summary>In all that <see cref="Of"/> looks at.</summary>
    private static bool AreAlike(SubCaseRow row, SubCaseRow other) =>
        (
            row.Grassroots,
            ScopeKey.Of(row.Row).Opens,
            row.State,
            row.Reason,
            row.Added,
            row.Result,
            row.Late,
            row.NextDue,
            row.Structure,
            row.UndoneBy
        )
            == (
                other.Grassroots,
                ScopeKey.Of(other.Row).Opens,
                other.State,
                other.Reason,
                other.Added,
                other.Result,
                other.Late,
                other.NextDue,
                other.Structure,
                other.UndoneBy
            )
        && row.Milestones.AsSpan().SequenceEqual(other.Milestones.AsSpan());

    /// <summary>Where a row is counted, in front of it the number of its procedure.</summary>
    private static IEnumerable<string> Of(SubCaseRow row)
    {
        var opens = ScopeKey.Of(row.Row).Opens;
        return opens == 0
            ? CountedOf(row)
            : CountedOf(row).Select(counted => string.Create(CultureInfo.InvariantCulture, $"{opens}:{counted}"));
    }

    private static IEnumerable<string> CountedOf(SubCaseRow row)
    {
        yield return row.State;
        if (row.State == SubCaseRow.Excluded)
            yield return $"x.{row.Reason}";
        else if (row.Added)
            yield return "added";
        if (row.State is not (SubCaseRow.Open or SubCaseRow.Done or SubCaseRow.Ended))
            yield break;
        if (row.Result is { } result)
            yield return $"r.{result}";
        if (row.Late)
            yield return "late";
        else if (row.NextDue is { } next)
            yield return $"next.{Text(next)}";
        if (row.State == SubCaseRow.Done && row.Structure is { } structure)
            yield return string.Create(CultureInfo.InvariantCulture, $"s.{structure}");
        if (row.State != SubCaseRow.Done && row.UndoneBy is { } step)
            yield return $"u.{step}";
        for (var n = 1; n <= row.Milestones.Length; n++)
        {
            var (due, reached) = row.Milestones[n - 1];
            if (reached is not null)
                yield return $"m.{n}";
            else if (due is { } day)
                yield return $"w.{n}.{Text(day)}";
            if (reached > due)
                yield return $"l.{n}";
        }
    }

    private static string Text(DateOnly day) => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
}
