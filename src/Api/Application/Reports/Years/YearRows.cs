using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Reports.Years;

/// <summary>Writes the lines of a year as rows, with the address that each of them opens.</summary>
internal sealed class YearRows(YearScope scope)
{
    /// <summary>Up to this many members or cases of one month are named, not counted.</summary>
    private const int MaxNamed = 3;

    private ViewContext Context => scope.Context;

    /// <summary>The members whose names the rows show.</summary>
    public HashSet<PersonId> Named { get; } = [];

    public string TitleOf(YearLine line, bool withMonth)
    {
        var name = Context.Say(line.Name);
        if (line.Period is not { } period)
            return name;
        // the period's name is redundant for a year (the page shows it), a month (the heading shows it) or a round (the
        // row's day shows it)
        var isPlain =
            period.Id == $"{scope.Year}" || period.Start.AddMonths(1) > period.End || period.Id == period.End.ToIso();
        return isPlain && !withMonth ? name : $"{name}, {Context.Say(period.Name)}";
    }

    /// <param name="withMonth">true if the row is not listed under its month's heading, so its title must name the
    /// period</param>
    public IEnumerable<YearRow> Build(YearLine line, bool withMonth)
    {
        var title = TitleOf(line, withMonth);
        var isFew = line.Entries.Count <= (line.Period is null ? MaxNamed : 1);
        var isOfOthers = scope.IsWide && line.Entries.Any(entry => entry.Place != scope.Unit);
        if (isFew && !isOfOthers || scope.Within.Count == 1)
            return Sort(line.Entries).Select(entry => RowOf(line, entry, title));
        return [SummaryRowOf(line, line.Entries, scope.Unit, title)];
    }

    /// <summary>Returns the entries of a line. A wide unit gets a count for each unit directly below it.</summary>
    public IEnumerable<YearRow> Inside(YearLine line)
    {
        if (!scope.IsWide)
            return Sort(line.Entries).Select(entry => RowOf(line, entry, title: null));
        return from entry in line.Entries
            group entry by BranchOf(entry.Place) into branch
            orderby branch.All(entry => entry.State == YearState.Done), branch.Key
            from row in branch.Key == scope.Unit
                ? branch.Select(entry => RowOf(line, entry, title: null))
                : [SummaryRowOf(line, [.. branch], branch.Key, Context.OrganisationName(branch.Key))]
            select row;
    }

    private static IEnumerable<YearEntry> Sort(IEnumerable<YearEntry> entries) =>
        entries.OrderBy(entry => (entry.State == YearState.Done, entry.Due, entry.Place));

    private OrganisationId BranchOf(OrganisationId place)
    {
        while (place != scope.Unit && scope.Tree.ParentAt(place, scope.Today) is { } parent && parent != scope.Unit)
            place = parent;
        return place;
    }

    private YearRow SummaryRowOf(YearLine line, IReadOnlyList<YearEntry> entries, OrganisationId unit, string title)
    {
        var byState = entries.CountBy(entry => entry.State).ToDictionary();
        var parts = byState
            .Where(state => state.Key is not (YearState.Ahead or YearState.NotInUse) || byState.Count > 1)
            .OrderBy(state => (state.Key != YearState.Done, state.Key))
            .Select(state => $"{Context.Number(state.Value)} {Context.Say(state.Key.Name()).LowerFirst()}");
        var counts = string.Join(", ", parts);
        var listed = entries.SelectMany(entry => entry.Members ?? []).ToArray();
        return new(title)
        {
            Day = entries.All(entry => entry.HasDay && entry.Due == entries[0].Due) ? entries[0].Due : null,
            Notes =
            [
                counts.Length > 0 ? $"{DescribeCount(entries)}: {counts}" : DescribeCount(entries),
                .. NamesOf(listed),
            ],
            State = byState.Keys.ToArray() is [YearState.Done or YearState.NotInUse] ? entries[0].State : null,
            IsLate = entries.Any(IsLate),
            Address = Addresses.WithQuery("/year", ("unit", $"{unit}"), ("year", $"{scope.Year}"), ("line", line.Key)),
        };
    }

    private string DescribeCount(IReadOnlyList<YearEntry> entries)
    {
        var (vi, en) = entries switch
        {
            [{ Person: not null }, ..] => ("đảng viên", "member"),
            [var first, var second, ..] when first.Place == second.Place => ("hồ sơ", "case"),
            _ when entries.All(entry => OrganisationTypes.IsCell(scope.TypeOf(entry.Place))) => ("chi bộ", "cell"),
            _ => ("tổ chức", "organisation"),
        };
        return Context.Say($"{Context.Number(entries.Count)} {vi}", Plural.Format(entries.Count, en));
    }

    /// <param name="title">null inside a line, where the row's title is the name of its member or organisation</param>
    private YearRow RowOf(YearLine line, YearEntry entry, string? title)
    {
        var name = entry is { Person: { } person, Name: { } personName } ? NameOf(person, personName) : entry.Name;
        var place = Context.OrganisationName(entry.Place);
        var start = entry.Address is null ? StartAddressOf(line, entry) : null;
        string?[] notes =
        [
            title is null ? null : name,
            entry.Place == scope.Unit || title is null && name is null ? null : place,
            TimeOf(line, entry),
            ProgressOf(entry),
            entry.Members is [] ? Context.Say("Không có đảng viên nào đến lượt", "No member is due") : null,
        ];
        return new(title ?? name ?? place)
        {
            Day = entry.HasDay ? entry.Due : null,
            Notes = [.. JoinNotes(notes), .. NamesOf(entry.Members ?? [])],
            State = entry.State,
            IsLate = IsLate(entry),
            Address = entry.Address ?? CaseAddressOf(line, entry) ?? start,
            Starts = start is not null,
        };
    }

    private static string[] JoinNotes(string?[] notes) =>
        string.Join(" · ", notes.OfType<string>()) is { Length: > 0 } joined ? [joined] : [];

    private string NameOf(PersonId person, string name)
    {
        Named.Add(person);
        return Context.Names().GetName(person, name);
    }

    private IEnumerable<string> NamesOf(IReadOnlyList<ExpectedMember> members)
    {
        const int MaxNames = 8;
        foreach (var member in members.Take(MaxNames))
        {
            var values = member.Values.Select(value => $"{Context.Say(value.Label).LowerFirst()} {value.Value}");
            yield return string.Join(", ", values.Prepend(NameOf(member.Person, member.Name)));
        }
        if (members.Count - MaxNames is > 0 and var more)
            yield return Context.Say($"và {Context.Number(more)} đảng viên khác", $"and {Context.Number(more)} more");
    }

    /// <summary>
    /// An entry is late if a deadline of its cases has passed. If they have none, it is late after its last day, unless
    /// it is about a member.
    /// </summary>
    private bool IsLate(YearEntry entry)
    {
        if (entry.State is not (YearState.Ahead or YearState.Open) || !scope.Within.Contains(entry.Place))
            return false;
        var lastDay = entry.Person is null ? entry.Closes ?? entry.Due : (DateOnly?)null;
        return (entry.Cases.Min(row => row.Due) ?? lastDay) < scope.Today;
    }

    private string? TimeOf(YearLine line, YearEntry entry)
    {
        if (entry.State is YearState.Ahead or YearState.NotInUse && entry.Opens is { } opens && opens > scope.Today)
            return Context.Say($"Hồ sơ mở từ {opens.Print()}", $"The case opens on {opens.Print()}");
        if (line.Period is not null && entry.Cases.Min(row => row.Due) is { } due && due != entry.Due)
            return Context.Say($"Hạn gần nhất {due.Print()}", $"Next deadline: {due.Print()}");
        return null;
    }

    private string? ProgressOf(YearEntry entry)
    {
        if (entry.Cases.Count < 2)
            return null;
        var done = $"{entry.Cases.Count(row => !row.IsOpen)}/{entry.Cases.Count}";
        return Context.Say($"{done} hồ sơ đã xong", $"{done} cases finished");
    }

    private static string? CaseAddressOf(YearLine line, YearEntry entry) =>
        entry.Cases switch
        {
            [] => null,
            [{ Id: { } id }] => $"/cases/{id}",
            _ => Addresses.WithQuery(
                "/cases",
                ("procedure", line.Definition!.Id),
                ("organisation", $"{entry.Place}"),
                ("since", entry.Cases.Min(row => row.OpenedAt.Day).ToIso()),
                ("until", entry.Cases.Max(row => row.OpenedAt.Day).ToIso()),
                ("each", "true")
            ),
        };

    private string? StartAddressOf(YearLine line, YearEntry entry)
    {
        if (entry.State != YearState.Ahead || entry.Opens > scope.Today || line.Definition is not { } definition)
            return null;
        if (line.Campaign is { } campaign && MayStart(campaign))
            definition = campaign;
        if (entry.Members is [] || !MayStart(definition))
            return null;
        var subject = entry.Person is { } person ? ("member", $"{person}") : ("organisation", $"{entry.Place}");
        return Addresses.WithQuery($"/cases/start/{definition.Id}", subject, ("period", line.Period?.Id));

        bool MayStart(Definition procedure) => StartPermissions.OrganisationsFor(procedure, Context, entry.Place).Any();
    }
}

/// <summary>The words for the states of the year's entries.</summary>
public static class YearStates
{
    public static Text Name(this YearState state) =>
        state switch
        {
            YearState.Ahead => new("Chưa có hồ sơ", "Not started"),
            YearState.NotInUse => new("Chưa áp dụng", "Not in use"),
            YearState.Open => new("Đang làm", "In progress"),
            YearState.Done => new("Đã xong", "Done"),
            YearState.NotHeld => new("Không họp", "Not held"),
            YearState.NoEntry => PeriodEnds.NameOf(PeriodEnds.NoEntry)!,
        };
}
