using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Campaigns;

namespace Procedures.Api.Storage.Meetings.Campaigns;

/// <summary>
/// Calculates the changes to a campaign's counts when many rows change together and their old and new values are known. The result is the
/// same as that of <see cref="SubCaseStatements"/>, which makes the database read every row.
/// </summary>
internal sealed class SubCaseCount(CaseId parent, string step)
{
    // neighbouring rows mostly have the same count keys, so the keys are calculated once per run
    private readonly List<(SubCaseRow Before, SubCaseRow After, int Count)> runs = [];

    public void Change(SubCaseRow before, SubCaseRow after)
    {
        if (runs is [.., var last] && AreAlike(last.Before, before) && AreAlike(last.After, after))
            runs[^1] = last with { Count = last.Count + 1 };
        else
            runs.Add((before, after, 1));
    }

    /// <summary>
    /// The updates, sorted. Each commune's total is included even if unchanged, so two writers in the same communes run one after the
    /// other.
    /// </summary>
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
        int delta
    ) => ListKeys(row).Prepend("").Select(countKey => ((row.Grassroots, countKey), delta));

    /// <summary>Checks whether two rows are equal in everything that <see cref="ListKeys"/> reads.</summary>
    private static bool AreAlike(SubCaseRow row, SubCaseRow other) =>
        (
            row.Grassroots,
            ScopeKey.From(row.Row).Opens,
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
                ScopeKey.From(other.Row).Opens,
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

    /// <summary>Returns the count keys of a row, prefixed with its procedure's index unless that is 0.</summary>
    private static IEnumerable<string> ListKeys(SubCaseRow row)
    {
        var procedureIndex = ScopeKey.From(row.Row).Opens;
        return procedureIndex == 0
            ? CountKeysOf(row)
            : CountKeysOf(row)
                .Select(countKey => string.Create(CultureInfo.InvariantCulture, $"{procedureIndex}:{countKey}"));
    }

    private static IEnumerable<string> CountKeysOf(SubCaseRow row)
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
            yield return $"next.{next.ToIso()}";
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
                yield return $"w.{n}.{day.ToIso()}";
            if (reached > due)
                yield return $"l.{n}";
        }
    }
}
