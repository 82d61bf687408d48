using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases;

/// <summary>Builds the history of a case: one entry for each accepted action that has something to show.</summary>
internal static class History
{
    /// <param name="deliveries">null in a simulation, which sends nothing</param>
    public static HistoryView Build(
        IReadOnlyList<CaseEntry> entries,
        Definition latest,
        Func<string, Definition?> findVersion,
        ViewContext context,
        CaseDeliveries? deliveries = null
    )
    {
        var views = new List<HistoryEntryView>();
        var sentences = new HistorySentences(latest, findVersion, context, deliveries);
        var hasLateEntries = entries.Any(entry => entry.Person is not null && entry.On < entry.At.Day);
        foreach (var (index, entry) in entries.Index())
        {
            var lines = sentences.Describe(entry).OrderBy(line => Rank(line.Kind)).ToImmutableArray();
            if (lines.IsEmpty)
                continue;
            var isBySystem = entry.Person is null;
            var day = DayOf(entry, latest);
            views.Add(
                new HistoryEntryView(
                    index + 1,
                    entry.At.InVietnam,
                    day,
                    !isBySystem && day < entry.At.Day,
                    isBySystem && entry.PersonName == Actor.Clock.Name
                        ? context.Say("Hệ thống", "System")
                        : entry.PersonName,
                    entry.Role is { } role
                        ? PostLabel(role, entry.Organisation, context with { NamedAt = entry.At })
                        : null,
                    lines
                )
                {
                    IsDayOfEntry = hasLateEntries && !isBySystem && LacksDay(entry, latest),
                }
            );
        }
        return new HistoryView(views);
    }

    /// <summary>The day on which the recorded action happened.</summary>
    public static DateOnly DayOf(CaseEntry entry, Definition definition)
    {
        var done = entry.Events.OfType<WorkItemCompleted>().FirstOrDefault();
        var step = done is null ? null : definition.Nodes.GetValueOrDefault(done.Step) as HumanStep;
        return CaseDays.GetDay(step, entry.On, entry.At);
    }

    private static bool LacksDay(CaseEntry entry, Definition definition) =>
        entry.Events.OfType<WorkItemCompleted>().FirstOrDefault() is { } done
        && definition.Nodes.GetValueOrDefault(done.Step) is HumanStep step
        && CaseDays.LacksDay(step, done.Data);

    /// <summary>
    /// The organisation is left out for a person whom a form names, such as a confirmer. That person acts through no
    /// post, and may not belong to the case's organisation, which the entry stores.
    /// </summary>
    private static string PostLabel(string role, OrganisationId? organisation, ViewContext context) =>
        organisation is { } at && context.Organisations.Roles.IsOfOrganisation(role)
            ? $"{context.Role(role, at)}, {context.OrganisationName(at)}"
            : context.Role(role);

    /// <summary>Orders the lines of an entry: first what the person did, then its consequences.</summary>
    private static int Rank(string kind) =>
        kind switch
        {
            "case-opened" => 0,
            "case-discarded" or "case-rewound" or "step-corrected" or DeathNoted.Name => 0,
            ClosedInBulk.Name or ClosingUndone.Name => 0,
            "interrupt-raised" or "case-migrated" or "migration-undone" => 0,
            "work-item-completed" or "vote-entered" or "vote-disputed" or "taken-back" or "comment-added" => 1,
            "work-item-opened" => 8,
            "case-finished" => 9,
            _ => 5,
        };
}
