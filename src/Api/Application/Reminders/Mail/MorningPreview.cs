using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Deadlines;
using Procedures.Digests;
using Procedures.Running;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>For the designer: the morning email of somebody for whom one reminder is the only news.</summary>
internal static class MorningPreview
{
    /// <param name="context">the case while the reminder's deadline runs</param>
    public static MailContent Compose(Reminded reminded, Recipient to, MailContext context)
    {
        var @case = context.Case;
        var news = new CaseNews(Id: 0, Instant.StartOf(context.AsOf), ReminderMail.From(reminded, to), context);
        OwnWork[] tasks = [.. news.Work.Where(IsAssignedToRecipient).Select(TaskOf)];
        if (news.IsRestricted)
        {
            var counts = new RestrictedMail(context.AsOf, tasks.Length) { Notices = tasks.Length == 0 ? 1 : 0 };
            return RestrictedContent.Compose(counts, context.Addresses, context.Language);
        }
        if (news.Limit is null)
            return ReminderContent.Compose(news.Reminder!, context);

        var mail = new MorningMail(
            context.AsOf,
            Tasks: [.. tasks.Select(task => MorningNotices.TaskOf(task, [news]))],
            MoreTasks: 0,
            Units: [],
            Notices: [.. MorningNotices.NotCoveredBy(tasks, [news])],
            Parked: []
        )
        {
            Cause = news.Cause,
        };
        var cases = new Dictionary<CaseId, CaseSummary>
        {
            [@case.Id] = new(@case.Id, @case.Number, @case.Name, @case.DefinitionVersion, @case.Organisation),
        };
        var items = new MorningItems(context.AsOf, cases, context.ReferenceData, context.Addresses, context.Language)
        {
            Draft = context.Definition,
        };
        return new MorningContent(mail, items, lateUnits: []).Build()!;

        bool IsAssignedToRecipient(WorkItem item) =>
            MailContext.AssigneesOf(item).Any(assignee => assignee.Person == to.Person);

        OwnWork TaskOf(WorkItem item)
        {
            var limits = WorkLimits.Compute(item, @case, context.Definition!);
            return new(
                @case.Id,
                item.Id,
                item.Step,
                limits.Binding?.Due,
                Returned: false,
                news.IsRestricted,
                Told: true
            )
            {
                Limits = limits,
            };
        }
    }
}
