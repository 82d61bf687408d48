using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Portal.Cases.WorkItems.Inbox;

/// <summary>The rows of an inbox under one heading.</summary>
/// <param name="Name">null for rows without a heading</param>
public sealed record InboxGroup(string? Name, IReadOnlyList<InboxSheetView> Sheets, IReadOnlyList<InboxRowView> Rows)
{
    /// <summary>The step or the unit that the rows share, with their number on all pages.</summary>
    public InboxGroupView? Shared { get; init; }

    /// <summary>Groups the rows as the query asks. Unless it asks for something else, overdue tasks come first.</summary>
    public static IEnumerable<InboxGroup> Arrange(
        InboxView inbox,
        InboxQuery query,
        string by,
        DateOnly today,
        Language language
    )
    {
        var groups = by switch
        {
            "step" => ByKey(inbox, row => $"{row.Case.Procedure}/{row.Step.Id}"),
            "organisation" => ByKey(inbox, row => $"{row.Case.Organisation.Id}"),
            _ when query.Sort is null or "" or "due" && inbox.Box != InboxQueries.Done => ByUrgency(
                inbox,
                today,
                language
            ),
            _ => [new(null, inbox.Sheets, inbox.Items)],
        };
        return groups.Where(group => group.Sheets.Count + group.Rows.Count > 0);
    }

    private static IEnumerable<InboxGroup> ByKey(InboxView inbox, Func<InboxRowView, string> keyOf)
    {
        // the list of finished tasks has no groups
        yield return new(null, inbox.Sheets, inbox.Groups.Count == 0 ? inbox.Items : []);
        var rows = inbox.Items.ToLookup(keyOf);
        foreach (var group in inbox.Groups)
            yield return new(group.Name, [], [.. rows[group.Key]]) { Shared = group };
    }

    private static IEnumerable<InboxGroup> ByUrgency(InboxView inbox, DateOnly today, Language language)
    {
        var late = language.Say("Quá hạn", "Overdue");
        var thisWeek = language.Say("Tuần này", "This week");
        var later = language.Say("Sau đó", "Later");
        var sheets = inbox.Sheets.ToLookup(sheet => NameOf(sheet.BindingDeadline));
        var rows = inbox.Items.ToLookup(row => NameOf(row.BindingDeadline));
        return new[] { late, thisWeek, later }.Select(name => new InboxGroup(name, [.. sheets[name]], [.. rows[name]]));

        string NameOf(DeadlineView? deadline) =>
            deadline switch
            {
                { State: "late" } => late,
                { State: not "paused" } when deadline.Due <= InboxQuery.EndOfWeek(today) => thisWeek,
                _ => later,
            };
    }
}
