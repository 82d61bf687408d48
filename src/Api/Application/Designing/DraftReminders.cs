using Procedures.Api.Application.Designing.Simulator;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Storage.Cases.History;
using Procedures.Definitions;
using Procedures.Simulation;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing;

/// <summary>The emails that a simulated case sends on the day of a reminder row.</summary>
/// <param name="WhyNone">set if there is no email</param>
public sealed record DraftReminderView(IReadOnlyList<DraftEmailView> Emails, string? WhyNone);

public sealed record DraftEmailView(DateOnly On, string To, string Subject, string Html);

/// <param name="Of">the id of a step or a span</param>
/// <param name="Row">its place in the schedule or the preset</param>
/// <param name="Outcomes">the outcomes, by step, that lead a case there</param>
public sealed record DraftReminder(string Of, int Row, IReadOnlyDictionary<string, string>? Outcomes);

/// <summary>Previews a reminder of a draft by letting a simulated case wait for it. Nothing is written.</summary>
[Singleton]
public sealed class DraftReminders(
    Simulations simulations,
    MailLinks links,
    CaseClock clock,
    IServiceScopeFactory scopes,
    ILoggerFactory loggers,
    DraftChecks checks
)
{
    private static readonly Text NotReached = new(
        "Hồ sơ mẫu không đến được lần nhắc này. Đồng chí xem thư ở trang “Chạy thử”.",
        "The sample case does not reach this reminder. See its email in the simulator."
    );
    private static readonly Text TooEarly = new(
        "Ở hồ sơ mẫu, ngày nhắc này đã qua khi việc đến, nên không xem trước được thư.",
        "No preview is available: in the sample case, the reminder date passes before the task is assigned."
    );
    private static readonly Text NoRecipient = new(
        "Ở hồ sơ mẫu, không có ai nhận lần nhắc này.",
        "Nobody receives this reminder in the sample case."
    );

    /// <returns>null if the workflow has no such step or span</returns>
    public async Task<DraftReminderView?> PreviewAsync(
        WorkflowDocument document,
        DraftReminder reminder,
        Language language,
        CancellationToken cancel
    )
    {
        var draft = document.ToDefinition() with { VersionId = "draft" };
        var span = draft.Spans.FirstOrDefault(candidate => candidate.Id == reminder.Of);
        if (span is null && draft.Nodes.GetValueOrDefault(reminder.Of) is not HumanStep)
            return null;
        if (checks.Errors(document).FirstOrDefault(error => BlocksPreview(error, reminder)) is { } fault)
            return NoEmails(fault.Sentence);

        var whyNone = NotReached;
        foreach (var (definition, steps) in PathsTo(reminder, span, draft))
        {
            var runToStep = await RunAsync(definition, steps, cancel);
            if (runToStep?.Case?.DeadlineOf(reminder.Of) is not { } deadline)
                continue;
            if (runToStep.Province.DayOfReminder(deadline, reminder.Row) is not { } day)
                return null;
            if (day <= runToStep.Province.Today)
            {
                whyNone = TooEarly;
                continue;
            }
            if (await RunAsync(definition, [.. steps, SampleScenario.WaitUntil(day)], cancel) is not { } runToReminder)
                continue;
            var sent = runToReminder
                .Province.Mails.Where(mail => mail.Of == reminder.Of && mail.On == day && mail.Due == deadline.Due)
                .ToArray();
            if (sent.Length == 0)
                continue;
            var writer = new SimulatedEmails(runToReminder.Province, simulations.DataFor(draft), links, language);
            // Emails with custom wording and emails to leaders come last, but the author wants to see them first.
            var emails = sent.SelectMany(writer.List).Reverse().ToArray();
            return emails.Length == 0 ? NoEmails(NoRecipient) : new(await RenderAsync(emails, day), null);
        }
        return NoEmails(whyNone);

        DraftReminderView NoEmails(Text why) => new([], why.In(language));
    }

    /// <summary>Reminders can be designed while other steps and lines of the workflow are unfinished.</summary>
    private static bool BlocksPreview(DefinitionProblem error, DraftReminder reminder) =>
        error.Check is "unreadable" or "endless-term"
        || error.Path.StartsWith("spans", StringComparison.Ordinal)
        || (error.Node == reminder.Of && error.Path.StartsWith("deadline", StringComparison.Ordinal));

    /// <summary>
    /// Returns the paths to try: first from the start, then straight to the step. Both are then repeated without the
    /// conditions for opening a case.
    /// </summary>
    private static IEnumerable<(Definition Definition, JsonObject[] Steps)> PathsTo(
        DraftReminder reminder,
        Span? span,
        Definition draft
    )
    {
        var goal = span is null ? reminder.Of : span.StartsAt;
        JsonObject[] toGoal = goal is null ? [] : [SampleScenario.GoTo(goal, reminder.Outcomes)];
        JsonObject[] atGoal = span?.StartsAt is { } start ? [SampleScenario.Complete(start)] : [];
        Definition[] variants = [draft, draft with { Start = new StartRule([], null) }];
        foreach (var variant in variants)
        {
            yield return (variant, [.. toGoal, .. atGoal]);
            if (goal is not null && variant.Nodes.ContainsKey(goal))
                yield return (variant with { First = goal }, atGoal);
        }
    }

    private async Task<ScenarioRun?> RunAsync(Definition definition, JsonObject[] steps, CancellationToken cancel)
    {
        var scenario = SampleScenario.Build(definition, clock.Today, steps);
        var (simulation, _) = await simulations.RunAsync(scenario, scenario.Cases[0], definition, cancel);
        return simulation?.Run is { Cause: null } run ? run : null;
    }

    private async Task<List<DraftEmailView>> RenderAsync((string To, MailContent Content)[] emails, DateOnly day)
    {
        await using var scope = scopes.CreateAsyncScope();
        await using var renderer = new MailRenderer(scope.ServiceProvider, loggers);
        List<DraftEmailView> views = [];
        foreach (var (to, content) in emails)
            views.Add(new(day, to, content.ShortSubject, await renderer.HtmlAsync(content)));
        return views;
    }
}
