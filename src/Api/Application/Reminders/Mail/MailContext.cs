using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Mails;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>What an email is about and who gets it, with the state of the case when the email is written.</summary>
/// <param name="Class">the confidentiality; a restricted email omits the details of the case</param>
/// <param name="AsOf">the day, in case time, on which the email was queued</param>
internal sealed record MailContext(
    CaseState Case,
    Definition? Definition,
    ReferenceData ReferenceData,
    Confidentiality Class,
    PersonId Person,
    string Name,
    DateOnly AsOf,
    MailLinks Addresses,
    Language Language
)
{
    public bool IsRestricted => Class.IsNeedToKnow();

    public string Say(string vi, string en) => Language.Say(vi, en);

    /// <summary>Returns the texts of an email that are valid on the day it was queued.</summary>
    public MailWords Words(string mail) => ReferenceData.Words(mail, AsOf, Language);

    public string ProcedureName => Definition?.Name.In(Language) ?? Case.Procedure;

    public string Organisation => ReferenceData.Directory.LabelOf(Case.Organisation).In(Language);

    public string NameOf(string stepOrSpan) =>
        Definition is null ? stepOrSpan
        : Definition.Nodes.TryGetValue(stepOrSpan, out var node) ? node.Label.In(Language)
        : Definition.Spans.FirstOrDefault(span => span.Id == stepOrSpan)?.Name.In(Language)
            ?? PeriodNews.NameOf(stepOrSpan)?.In(Language)
            ?? stepOrSpan;

    /// <summary>The step name shown to people without access.</summary>
    public string NeutralNameOf(string step) =>
        (Definition?.Nodes.GetValueOrDefault(step) as HumanStep)?.Neutral?.In(Language)
        ?? Say("Một việc của đồng chí", "One of your tasks");

    /// <summary>Returns the task to link to: that of the deadline, or else one that the recipient has in this case.</summary>
    public int? WorkItemFor(int? deadline)
    {
        if (
            deadline is { } id
            && Case.Deadlines.GetValueOrDefault(id)?.WorkItem is { } deadlineItem
            && IsAssigned(deadlineItem)
        )
            return deadlineItem;
        return Case.WorkItems.Keys.Cast<int?>().FirstOrDefault(item => IsAssigned(item!.Value));

        bool IsAssigned(int item) =>
            Case.WorkItems.TryGetValue(item, out var found)
            && found.Assignees.Any(assignee => assignee.Person == Person);
    }

    public string CaseName => CaseNameTranslation.TranslateForEmail(Language, Case, ReferenceData);

    public MailButton Button(int? item) =>
        item is { } id
            ? new(Say("Mở việc này", "Open this task"), Addresses.ToWorkItem(Case.Id, id))
            : new(Say("Mở hồ sơ", "Open the case"), Addresses.ToCase(Case.Id));

    /// <summary>Names the people who have the work, each with the post through which they have it.</summary>
    public string? AssigneeNamesFor(int? deadline)
    {
        if (
            deadline is not { } id
            || Case.Deadlines.GetValueOrDefault(id)?.WorkItem is not { } item
            || !Case.WorkItems.TryGetValue(item, out var found)
        )
            return null;
        return found.Assignees.IsEmpty ? null : AssigneeNames(found);
    }

    public string AssigneeNames(WorkItem item)
    {
        var names =
            from assignee in AssigneesOf(item)
            let post = ReferenceData.Directory.Roles.LabelOfHolder(assignee.Role).In(Language)
            select $"{ReferenceData.Directory.NameOf(assignee.Person) ?? assignee.Name} ({post.ToLowerInvariant()})";
        return string.Join(", ", names);
    }

    /// <summary>Whoever has claimed the work, or else all its assignees.</summary>
    public static IEnumerable<Assignee> AssigneesOf(WorkItem item) =>
        item
            .Assignees.Where(assignee => item.ClaimedBy is null || assignee.Person == item.ClaimedBy)
            .DistinctBy(assignee => assignee.Person);

    /// <summary>Returns the legal basis of the deadline, with its source.</summary>
    public string? BasisOf(string? rule, DateOnly start) =>
        rule is not null && ReferenceData.Rules.TryAt(rule, start, out RuleValue? value, ReferenceData.Province)
            ? value.Cited.In(Language)
            : null;
}
