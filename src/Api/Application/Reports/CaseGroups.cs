using System.Runtime.InteropServices;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Reports;

namespace Procedures.Api.Application.Reports;

/// <summary>Counts and sums the cases of a report by unit, month, result or a choice.</summary>
internal static class CaseGroups
{
    public static ReportColumn[] ColumnsOf(ReportSelection selection) =>
        [.. selection.Chosen.Where(column => column.HasSum)];

    /// <summary>Months are in calendar order. Other groups are sorted by their first sum, or else by their count.</summary>
    public static CaseGroupView[] Build(ReportSelection selection)
    {
        var group = selection.Query.Group;
        var groups = group == ReportColumns.Unit ? ByUnit(selection) : ByChoice(selection, selection.Find(group)!);
        var byKey = groups.OrderBy(line => line.Key is null).ThenBy(line => line.Key, StringComparer.Ordinal);
        if (group == ReportColumns.Month)
            return [.. byKey];
        return [.. byKey.OrderBy(line => line.Key is null).ThenByDescending(line => line.Size)];
    }

    public static CaseGroupView TotalOf(ReportSelection selection)
    {
        var tally = new Tally(ColumnsOf(selection));
        foreach (var @case in selection.Cases)
            tally.Add(@case);
        return tally.ToView(key: null, selection.Context.Say("Tổng", "Total"), selection.Query);
    }

    private static IEnumerable<CaseGroupView> ByUnit(ReportSelection selection)
    {
        foreach (var (group, tally) in TallyBy(selection, @case => selection.GroupOf(@case.Organisation)))
        {
            var narrowed = selection.Narrowed(group);
            var hasUnits = selection.Context.Organisations.ChildrenAt(group.Unit, selection.Context.Today).Any();
            yield return tally.ToView(group.Unit.ToString(), selection.NameOf(group), narrowed) with
            {
                AddressWithin = hasUnits && !group.IsExact ? narrowed.Address : null,
            };
        }
    }

    private static IEnumerable<CaseGroupView> ByChoice(ReportSelection selection, ReportColumn column)
    {
        foreach (var (option, tally) in TallyBy(selection, @case => column.Read(@case).Text ?? ""))
        {
            var isEmpty = option.Length == 0;
            var name = isEmpty ? selection.Context.Say(column.EmptyName) : column.NameOf(option);
            var filter = new ReportFilter(column.Id, isEmpty ? ReportFilter.Empty : ReportFilter.Is, option);
            yield return tally.ToView(isEmpty ? null : option, name, selection.Query.With(filter));
        }
    }

    private static Dictionary<TKey, Tally> TallyBy<TKey>(ReportSelection selection, Func<ReportedCase, TKey> keyOf)
        where TKey : notnull
    {
        var columns = ColumnsOf(selection);
        var tallies = new Dictionary<TKey, Tally>();
        foreach (var @case in selection.Cases)
        {
            ref var tally = ref CollectionsMarshal.GetValueRefOrAddDefault(tallies, keyOf(@case), out _);
            tally ??= new(columns);
            tally.Add(@case);
        }
        return tallies;
    }

    private sealed class Tally(ReportColumn[] columns)
    {
        private readonly decimal?[] sums = new decimal?[columns.Length];
        private readonly DayCounts days = new();
        private int cases;

        public void Add(ReportedCase @case)
        {
            cases++;
            if (@case.Days is { } duration)
                days.Add(duration);
            for (var i = 0; i < columns.Length; i++)
                if (columns[i].Read(@case).Number is { } number)
                    sums[i] = (sums[i] ?? 0) + number;
        }

        public CaseGroupView ToView(string? key, string name, ReportQuery query)
        {
            var byColumn = columns.Zip(sums, (column, sum) => KeyValuePair.Create(column.Id, sum));
            return new(
                key,
                name,
                cases,
                new OrderedDictionary<string, decimal?>(byColumn),
                days.Median,
                query.AsCaseList().Address
            );
        }
    }
}
