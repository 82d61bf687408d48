using Microsoft.Extensions.Options;
using Procedures.Api.Application.Mail.Gateway;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Leading;
using Procedures.Api.Storage.Mail;
using Procedures.Api.Storage.Running;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Leading;

/// <param name="People">whom the leader saw in the preview and ticked</param>
/// <param name="Asks">nothing, reason or new-day</param>
public sealed record UrgingRequest(
    LateFilter Filter,
    IReadOnlyCollection<PersonId> People,
    string? Asks,
    string? Message
);

/// <summary>
/// Urges the holders of late work or the heads of their units, and records their answers.
/// Each act is one transaction with a remark in every case.
/// </summary>
public sealed class UrgingCommands(
    LateQueries late,
    LateWorkStore lateItems,
    UrgingStore urgings,
    CaseRunner runner,
    Outbox outbox,
    IOptions<GatewayOptions> gateway,
    Views views
)
{
    private const int LongestText = 1_000;

    private static readonly Refusal NobodyLeft = new(
        "nobody-to-urge",
        "Chưa gửi: người được chọn đã được đôn đốc hôm nay hoặc không còn giữ việc này.",
        "Nothing was sent: those chosen were urged today already, or no longer hold this work."
    );

    private static readonly Refusal UrgedToday = new(
        "nobody-to-urge",
        "Chưa gửi: người này đã được đôn đốc hôm nay. Đề nghị chọn người khác hoặc gửi vào ngày mai.",
        "Nothing was sent: this person was urged today already. Choose somebody else, or send it tomorrow."
    );

    /// <returns>how many people were urged</returns>
    public async Task<(int Urged, Refusal? Refusal)> UrgeAsync(Viewer viewer, UrgingRequest request)
    {
        if (Check(request) is { } wrong)
            return (0, wrong);
        var context = views.Context(viewer, Language.Vietnamese);
        var work = await late.ReadAsync(request.Filter.Unit, context.Today);
        var candidates = UrgingQueries.Candidates(work, request.Filter, context);
        HeldWork[] urged = [];
        var refusal = await runner.HandleAllAsync(async transaction =>
        {
            var urgedToday = await urgings.UrgedOnAsync(context.Today, request.People, transaction);
            var people = request.People.Except(urgedToday).ToHashSet();
            urged = [.. UrgingQueries.Fitting(candidates.Where(held => people.Contains(held.Person)))];
            return new(
                [.. RemarksOf(urged, request, context)],
                [.. urged.SelectMany(held => RowsOf(held, request, context))]
            );
        });
        return urged.Length == 0 ? (0, NobodyLeft) : (urged.Length, refusal);
    }

    /// <summary>Sends an urging about figures. It belongs to no case.</summary>
    internal async Task<Refusal?> SendAsync(Urging urging, string receiverName, Instant now)
    {
        if (CheckWords(urging.Asks, urging.Message) is { } wrong)
            return wrong;
        var wasUrged = false;
        var refusal = await runner.HandleAllAsync(async transaction =>
        {
            wasUrged = (await urgings.UrgedOnAsync(urging.Day, [urging.Person], transaction)).Count > 0;
            return new([], wasUrged ? [] : [.. RowsOf(urging, receiverName, [], now)]);
        });
        return wasUrged ? UrgedToday : refusal;
    }

    /// <summary>The receiver answers the urging of a day. A second answer replaces the first in lists; the cases keep both.</summary>
    public async Task<Refusal?> AnswerAsync(Viewer viewer, DateOnly day, string? answer, string? promisedDay)
    {
        var context = views.Context(viewer, Language.Vietnamese);
        if ((await urgings.OpenAsync(viewer.Person)).Find(open => open.Day == day) is not { } urging)
            return Refusals.NotFound;
        if (!urging.Figures.All(context.AnswersFor))
            return Refusals.NotFound;
        var answered = urging with
        {
            Answer = string.IsNullOrWhiteSpace(answer) ? null : answer,
            PromisedDay = TypedDay.Read(promisedDay),
        };
        if (answered.PromisedDay is null && !string.IsNullOrWhiteSpace(promisedDay))
            return Refusal.At("day", "invalid", TypedDay.Wrong(promisedDay));
        if (Check(answered, context.Today) is { } wrong)
            return wrong;
        if (answered == urging)
            return null;

        var text = UrgingWords.Answer(answered, Language.Vietnamese);
        var cases = (await lateItems.UrgedAsync(urging, context.Today))
            .Where(context.AnswersFor)
            .Select(item => item.Case)
            .Distinct();
        var act = new ManyCommands(
            [.. cases.Select(@case => Remark(@case, text, context))],
            [UrgingStore.Answering(answered)]
        );
        return await runner.HandleAllAsync(_ => Task.FromResult(act));
    }

    private static IEnumerable<(CaseId, Command)> RemarksOf(
        HeldWork[] urged,
        UrgingRequest request,
        ViewContext context
    ) =>
        from held in urged
        from item in held.Items
        group held.Holder.Name by item.Case into names
        select Remark(names.Key, UrgingWords.Remark(names.Distinct(), request.Asks!, request.Message!), context);

    private static (CaseId, Command) Remark(CaseSummary @case, string text, ViewContext context) =>
        (@case.Id, new AddComment(text) { By = Actors.At(context.Viewer, @case.Organisation, context) });

    private IEnumerable<Call> RowsOf(HeldWork held, UrgingRequest request, ViewContext context)
    {
        var urging = new Urging(held.Person, context.Today, context.Viewer.Name, request.Asks!, request.Message!);
        return RowsOf(urging, held.Holder.Name, held.Items, context.Now);
    }

    private IEnumerable<Call> RowsOf(Urging urging, string name, IReadOnlyList<LateItem> items, Instant now)
    {
        var key = $"urging/{urging.Person}/{urging.Day:yyyyMMdd}";
        var count = items.Count + urging.Figures.Count;
        var mail = outbox.Queuing(key, MailKinds.Urging, urging.Person, name, new UrgingMail(urging, count), now);
        var message = gateway.Value.IsConfigured
            ? ShortMessages.Beside(key, urging.Person, Confidentiality.B, count)
            : [];
        return [.. UrgingStore.Adding(urging, items), mail, .. message];
    }

    private static Refusal? Check(UrgingRequest request)
    {
        if (request.People.Count == 0)
            return Refusal.At(
                "people",
                "required",
                new("Đề nghị chọn ít nhất một người.", "Choose at least one person.")
            );
        return CheckWords(request.Asks, request.Message);
    }

    private static Refusal? CheckWords(string? asks, string? message)
    {
        if (!UrgingWords.AllAsks.Contains(asks))
            return Refusal.At(
                "asks",
                "invalid",
                new("Đề nghị chọn có cần trả lời không.", "Say whether you need an answer.")
            );
        if (string.IsNullOrWhiteSpace(message))
            return Refusal.At("message", "required", new("Đề nghị viết lời đôn đốc.", "Write the message."));
        return TooLong(message, "message");
    }

    private static Refusal? Check(Urging answered, DateOnly today)
    {
        if (answered.PromisedDay < today || answered is { Asks: UrgingAsks.NewDay, PromisedDay: null })
            return Refusal.At(
                "day",
                "invalid",
                new("Đề nghị hẹn một ngày từ hôm nay trở đi.", "Name a day from today on.")
            );
        if (!answered.IsAnswered || answered is { Asks: UrgingAsks.Reason, Answer: null })
            return Refusal.At("answer", "required", new("Đề nghị ghi lý do chậm.", "Give the reason."));
        return TooLong(answered.Answer, "answer");
    }

    private static Refusal? TooLong(string? text, string field) =>
        text?.Length > LongestText
            ? Refusal.At(
                field,
                "too-long",
                new($"Đề nghị viết gọn trong {LongestText} ký tự.", $"Write at most {LongestText} characters.")
            )
            : null;
}
