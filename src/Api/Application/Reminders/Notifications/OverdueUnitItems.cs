using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>The lines of a morning email about overdue work in the units below its reader.</summary>
internal sealed class OverdueUnitItems(MorningItems morning)
{
    public MailItem Build(MorningUnit unit)
    {
        var tasks = Say($"{unit.Late} việc", Plural.Format(unit.Late, "task"));
        var filter = new OverdueFilter(unit.Unit)
        {
            Itself = unit.Itself,
            WhereHeld = unit.WhereHeld,
            HeldAbove = unit.HeldAbove,
        };
        var place = filter.PlaceName(morning.ReferenceData.Directory.LabelOf(unit.Unit).In(morning.Language));
        return new(
            Lead: $"{place.In(morning.Language)}: {tasks}",
            Text: unit is { Holders: [var mainAssignee, ..], Held: { } count }
                ? Say(
                    $"{NameAndPostOf(mainAssignee)} giữ {count} việc",
                    $"{Plural.Format(count, "task")} assigned to {NameAndPostOf(mainAssignee)}"
                )
                : "",
            Button: new(Say("Xem", "View"), morning.Addresses.GetUrl(filter.Address)),
            State: Say(
                $"Lâu nhất {unit.Days} ngày làm việc",
                $"Longest delay: {Plural.Format(unit.Days, "working day")}"
            ),
            Pressing: true
        );
    }

    private string NameAndPostOf(PersonId person)
    {
        var directory = morning.ReferenceData.Directory;
        var post = directory.PostsOf(person, morning.Day).FirstOrDefault();
        var name = directory.NameOf(person) ?? Say("một đồng chí", "somebody");
        return post is null
            ? name
            : $"{name}, {directory.Roles.LabelOf(post.Role).In(morning.Language).ToLowerInvariant()}";
    }

    private string Say(string vi, string en) => morning.Language.Say(vi, en);
}
