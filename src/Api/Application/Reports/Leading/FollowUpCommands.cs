using Microsoft.Extensions.Options;
using Procedures.Api.Application.Reminders.Mail.Gateway;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Reports.Leading;

/// <param name="People">the recipients that the leader selected in the preview</param>
/// <param name="Asks">the reply that is required</param>
public sealed record FollowUpRequest(
    OverdueFilter Filter,
    IReadOnlyCollection<PersonId> People,
    FollowUpReply? Asks,
    string? Message
);

/// <summary>
/// Sends follow-ups to the assignees of tasks or the heads of their units, and records the answers. Each
/// command is one transaction, which adds a comment to the cases of those tasks.
/// </summary>
[Singleton]
public sealed class FollowUpCommands(
    OverdueQueries overdue,
    OverdueTaskStore overdueStore,
    FollowUpStore followUps,
    CaseRunner runner,
    Outbox outbox,
    IOptions<GatewayOptions> gateway,
    ViewContexts views
)
{
    private const int MaxTextLength = 1_000;

    internal static readonly Refusal ReplyNotChosen = Refusal.Invalid(
        "asks",
        "Đề nghị chọn có cần trả lời không.",
        "Choose whether you need a reply."
    );

    private static readonly Refusal NobodyLeft = new(
        "nobody-to-urge",
        "Chưa gửi: người được chọn đã được đôn đốc hôm nay hoặc không còn giữ việc này.",
        "Nothing was sent: the people you selected have already had a follow-up today, or are no longer "
            + "assigned these tasks."
    );

    private static readonly Refusal FollowedUpToday = new(
        "nobody-to-urge",
        "Chưa gửi: người này đã được đôn đốc hôm nay. Đề nghị chọn người khác hoặc gửi vào ngày mai.",
        "Nothing was sent: this person has already had a follow-up today. Choose someone else, or try again tomorrow."
    );

    /// <returns>the number of recipients</returns>
    public async Task<Result<int>> FollowUpAsync(Viewer viewer, FollowUpRequest request)
    {
        if (Validate(request) is { } invalid)
            return invalid;
        var context = views.Context(viewer, Language.Vietnamese);
        var work = await overdue.ReadForFollowUpAsync(request.Filter, context);
        var candidates = FollowUpQueries.Candidates(work, request.Filter, context);
        AssigneeTasks[] recipients = [];
        var refusal = await runner.RunUnlessAnyRefusedAsync(async transaction =>
        {
            var followedUpToday = await followUps.FollowedUpOnAsync(context.Today, request.People, transaction);
            var people = request.People.Except(followedUpToday).ToHashSet();
            recipients =
            [
                .. FollowUpQueries.TakeWithinLimit(candidates.Where(assigned => people.Contains(assigned.Person))),
            ];
            return new(
                [.. CommentCommandsFor(recipients, request, context)],
                [.. recipients.SelectMany(assigned => CallsToStore(assigned, request, context))]
            );
        });
        if (recipients.Length == 0)
            return NobodyLeft;
        return refusal is null ? recipients.Length : refusal;
    }

    /// <summary>Sends a follow-up about figures. It belongs to no case.</summary>
    internal async Task<Refusal?> SendAsync(FollowUp followUp, string receiverName, Instant now)
    {
        if (ValidateMessage(followUp.Message) is { } invalid)
            return invalid;
        var wasFollowedUp = false;
        var refusal = await runner.RunUnlessAnyRefusedAsync(async transaction =>
        {
            wasFollowedUp = (await followUps.FollowedUpOnAsync(followUp.Day, [followUp.Person], transaction)).Count > 0;
            return new([], wasFollowedUp ? [] : [.. CallsToStore(followUp, receiverName, [], now)]);
        });
        return wasFollowedUp ? FollowedUpToday : refusal;
    }

    /// <summary>The recipient answers the follow-up of a day. A second answer replaces the first in lists; the cases keep both.</summary>
    public async Task<Refusal?> AnswerAsync(Viewer viewer, DateOnly day, string? answer, string? promisedDay)
    {
        var context = views.Context(viewer, Language.Vietnamese);
        if ((await followUps.OpenAsync(viewer.Person)).Find(open => open.Day == day) is not { } followUp)
            return Refusals.NotFound;
        if (!followUp.Figures.All(context.IsResponsibleFor))
            return Refusals.NotFound;
        var answered = followUp with { Answer = answer.NullIfBlank(), PromisedDay = TypedDay.Read(promisedDay) };
        if (answered.PromisedDay is null && !string.IsNullOrWhiteSpace(promisedDay))
            return Refusal.ForField("day", "invalid", TypedDay.ExplainError(promisedDay));
        if (Validate(answered, context.Today) is { } invalid)
            return invalid;
        if (answered == followUp)
            return null;

        var text = FollowUpWords.DescribeAnswer(answered, Language.Vietnamese);
        var cases = (await overdueStore.FollowedUpAsync(followUp, context.Today))
            .Where(context.IsResponsibleFor)
            .Select(item => item.Case)
            .Distinct();
        var commands = new ManyCommands(
            [.. cases.Select(@case => CommentCommand(@case, text, context))],
            [FollowUpStore.BuildAnswerCall(answered)]
        );
        return await runner.RunUnlessAnyRefusedAsync(_ => Task.FromResult(commands));
    }

    private static IEnumerable<(CaseId, Command)> CommentCommandsFor(
        AssigneeTasks[] recipients,
        FollowUpRequest request,
        ViewContext context
    ) =>
        from assigned in recipients
        from item in assigned.Items
        group assigned.Assignee.Name by item.Case into names
        select CommentCommand(
            names.Key,
            FollowUpWords.CommentText(names.Distinct(), request.Asks!.Value, request.Message!),
            context
        );

    private static (CaseId, Command) CommentCommand(CaseSummary @case, string text, ViewContext context) =>
        (@case.Id, new AddComment(text) { By = Actors.FromViewer(context.Viewer, @case.Organisation, context) });

    private IEnumerable<Call> CallsToStore(AssigneeTasks assigned, FollowUpRequest request, ViewContext context)
    {
        var followUp = new FollowUp(
            assigned.Person,
            context.Today,
            context.Viewer.Name,
            request.Asks!.Value,
            request.Message!
        );
        return CallsToStore(followUp, assigned.Assignee.Name, assigned.Items, context.Now);
    }

    private IEnumerable<Call> CallsToStore(
        FollowUp followUp,
        string name,
        IReadOnlyList<OverdueItem> items,
        Instant now
    )
    {
        var key = $"urging/{followUp.Person}/{followUp.Day:yyyyMMdd}";
        var count = items.Count + followUp.Figures.Count;
        var mail = outbox.BuildQueueCall(
            key,
            MailKinds.FollowUp,
            followUp.Person,
            name,
            new FollowUpMail(followUp, count) { IsAhead = items.Count > 0 && items.All(item => item.Due >= now.Day) },
            now
        );
        var message = gateway.Value.IsConfigured
            ? ShortMessages.BuildQueueCalls(key, followUp.Person, Confidentiality.B, count)
            : [];
        return [.. FollowUpStore.BuildAddCalls(followUp, items), mail, .. message];
    }

    private static Refusal? Validate(FollowUpRequest request)
    {
        if (request.People.Count == 0)
            return Refusal.ForField(
                "people",
                "required",
                new("Đề nghị chọn ít nhất một người.", "Choose at least one person.")
            );
        return request.Asks is null ? ReplyNotChosen : ValidateMessage(request.Message);
    }

    private static Refusal? ValidateMessage(string? message)
    {
        if (string.IsNullOrWhiteSpace(message))
            return Refusal.ForField("message", "required", new("Đề nghị viết lời đôn đốc.", "Enter a message."));
        return ValidateLength(message, "message");
    }

    private static Refusal? Validate(FollowUp answered, DateOnly today)
    {
        if (answered.PromisedDay < today || answered is { Asks: FollowUpReply.NewDay, PromisedDay: null })
            return Refusal.Invalid("day", "Đề nghị hẹn một ngày từ hôm nay trở đi.", "Choose today or a later date.");
        if (!answered.IsAnswered || answered is { Asks: FollowUpReply.Reason, Answer: null })
            return Refusal.ForField(
                "answer",
                "required",
                new("Đề nghị ghi lý do chậm.", "Enter the reason for the delay.")
            );
        return ValidateLength(answered.Answer, "answer");
    }

    private static Refusal? ValidateLength(string? text, string field) =>
        text?.Length > MaxTextLength
            ? Refusal.ForField(
                field,
                "too-long",
                new(
                    $"Đề nghị viết gọn trong {MaxTextLength} ký tự.",
                    $"Use {Plural.Format(MaxTextLength, "character")} or fewer."
                )
            )
            : null;
}
