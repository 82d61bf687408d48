using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reports.Leading.Situations;

/// <summary>The results of the follow-ups in a unit and below it. Each person counts once.</summary>
internal sealed class FollowUpResults(IEnumerable<FollowedUpTask> all, ViewContext context)
{
    private const int MaxAnswers = 2;
    private const int MaxAnswerLength = 120;

    /// <summary>The most important first.</summary>
    private enum State
    {
        Missed,
        PromiseToCheck,
        Waiting,
        Promised,
        Answered,
        NoAnswerNeeded,
        Ended,
    }

    /// <param name="Latest">the person's latest follow-up; one whose work is still open comes before the others</param>
    /// <param name="Promise">the latest follow-up that was answered with a day, if its work is still open</param>
    private sealed record Result(FollowedUpTask Latest, FollowUp? Promise, State State);

    private readonly ByUnit<FollowedUpTask> byPath = new(all, task => task.UnitPath);

    public FollowUpTally? TallyOf(OrganisationId unit)
    {
        Result[] results = [.. ResultsIn(unit).DistinctBy(result => result.Latest.Urging.Person)];
        if (results.Length == 0)
            return null;
        var answered = results.Count(result => result.Latest.Urging.IsAnswered || result.State == State.Missed);
        var missed = results.Count(result => result.State == State.Missed);
        var words = context.Say(
            $"Đã đôn đốc {context.Number(results.Length)} người",
            $"Followed up with {Plural.Format(results.Length, "person", "people")}"
        );
        words +=
            answered == 0
                ? context.Say(", chưa ai trả lời", "; no replies yet")
                : context.Say(
                    $", {context.Number(answered)} đã trả lời",
                    $"; {Plural.Format(answered, "reply", "replies")} received"
                );
        if (missed > 0)
            words += context.Say($", {missed} lỡ hẹn", $"; {Plural.Format(missed, "promised date")} missed");
        return new(results.Length, answered, missed, words, AddressOf(unit)) { LatestAnswers = LatestAnswersIn(unit) };
    }

    /// <summary>
    /// Returns the worst follow-up state among the people whose work is still open. Null if there are none.
    /// </summary>
    public FollowUpView? FollowUpOf(OrganisationId unit) =>
        ResultsIn(unit) is [{ State: not State.Ended } worst, ..] ? Describe(worst, AddressOf(unit)) : null;

    /// <summary>Returns that state as a phrase for a sentence about the unit.</summary>
    public string? NoteOn(OrganisationId unit) =>
        FollowUpOf(unit) is { } state
            ? $"{context.Say("lần đôn đốc trước", "earlier follow-up")}: {state.Words.ToLowerInvariant()}"
            : null;

    public IEnumerable<FollowUpPersonView> PeopleOf(OrganisationId unit) =>
        from result in ResultsIn(unit)
        let place = PlaceOf(result.Latest, unit)
        let answer = result.Latest.Urging.Answer ?? result.Promise?.Answer
        let figures = result.Latest.Urging.Figures
        select new FollowUpPersonView(
            result.Latest.Name,
            context.Organisation(place),
            result.Latest.Urging.Day,
            Describe(result, WorkAddress(result.Latest, place)),
            result.Latest.IsOpen ? answer : null
        )
        {
            Figures = figures,
            EarlierDay = result.Latest.Urging.Answer is null ? result.Promise?.Day : null,
            Message = figures.Count > 0 ? result.Latest.Urging.Message : null,
        };

    private static string WorkAddress(FollowedUpTask task, OrganisationId place) =>
        task switch
        {
            { Urging.Figures.Count: > 0 } => $"/?unit={place}",
            { IsAhead: true } => $"/cases?due=open&organisation={place}",
            _ => new OverdueFilter(place).Address,
        };

    private string? LatestAnswersIn(OrganisationId unit)
    {
        var answers = TasksIn(unit)
            .Where(task => task is { IsOpen: true, Urging.IsAnswered: true })
            .OrderByDescending(task => (task.Urging.Day, task.Urging.Person))
            .DistinctBy(task => task.Urging.Person)
            .Take(MaxAnswers)
            .Select(AnswerOf)
            .ToArray();
        return answers.Length == 0 ? null : string.Join('\n', answers);
    }

    private string AnswerOf(FollowedUpTask task)
    {
        var words = task.Urging.PromisedDay is { } day
            ? context.Say(
                $"{task.Name} trả lời, hẹn {day:dd/MM}",
                $"{task.Name} replied and promised to finish by {day:dd/MM}"
            )
            : context.Say($"{task.Name} trả lời", $"{task.Name} replied");
        if (task.Urging.Answer?.ReplaceLineEndings(" ") is not { } answer)
            return words;
        var quoted = answer.Length > MaxAnswerLength ? $"{Spelling.Truncate(answer, MaxAnswerLength)}…" : answer;
        return $"{words}: “{quoted}”";
    }

    /// <summary>The lowest unit that contains all tasks of a follow-up, which may cover many cells.</summary>
    private OrganisationId PlaceOf(FollowedUpTask followUp, OrganisationId unit)
    {
        var path = followUp.UnitPath;
        foreach (var task in TasksIn(unit).Where(task => task.Urging == followUp.Urging))
            while (!task.UnitPath.StartsWith(path, StringComparison.Ordinal))
                path = path[..(path.LastIndexOf('/', path.Length - 2) + 1)];
        return UnitPaths.Last(path);
    }

    private IEnumerable<FollowedUpTask> TasksIn(OrganisationId unit) =>
        byPath[context.Organisations.PathAt(unit, context.Today)];

    private Result[] ResultsIn(OrganisationId unit) =>
        [
            .. TasksIn(unit)
                .OrderByDescending(task => (task.IsOpen, task.Urging.Day, !task.IsAhead))
                // each follow-up about figures has its own answer
                .GroupBy(task => (task.Urging.Person, task.Urging.Figures.Count > 0 ? task.Urging.Day : default))
                .Select(ResultOf)
                .OrderBy(result => (result.State, result.Promise?.PromisedDay, result.Latest.Urging.Person)),
        ];

    private Result ResultOf(IEnumerable<FollowedUpTask> personTasks)
    {
        var latest = personTasks.First();
        var promise = personTasks
            .FirstOrDefault(task => task is { IsOpen: true, Urging.PromisedDay: not null })
            ?.Urging;
        var state = latest switch
        {
            { IsOpen: false } => State.Ended,
            // only the leader can say whether a figure has improved enough
            { Urging.Figures.Count: > 0 } when promise?.PromisedDay < context.Today => State.PromiseToCheck,
            // a second follow-up does not wipe out a missed promise; only a new promise does
            _ when promise?.PromisedDay < context.Today => State.Missed,
            _ when AwaitsAnswer(latest) => State.Waiting,
            _ when promise is not null => State.Promised,
            { Urging.IsAnswered: true } => State.Answered,
            _ => State.NoAnswerNeeded,
        };
        return new(latest, promise, state);
    }

    private static bool AwaitsAnswer(FollowedUpTask task) =>
        task.Urging is { IsAnswered: false, Asks: not FollowUpReply.Nothing };

    private FollowUpView Describe(Result result, string address)
    {
        var day = $"{result.Promise?.PromisedDay:dd/MM}";
        var words = result.State switch
        {
            State.Missed when AwaitsAnswer(result.Latest) => context.Say(
                $"Lỡ hẹn {day}, chờ trả lời",
                $"Missed {day}, awaiting reply"
            ),
            State.Missed => context.Say($"Lỡ hẹn {day}", $"Missed {day}"),
            State.PromiseToCheck => context.Say($"Đã qua hẹn {day}", $"Was due {day}"),
            State.Waiting => context.Say("Chờ trả lời", "Awaiting reply"),
            State.Promised => context.Say($"Hẹn {day}", $"Promised by {day}"),
            State.Answered => context.Say("Đã trả lời", "Replied"),
            State.NoAnswerNeeded => context.Say("Đã đôn đốc", "Followed up"),
            State.Ended => context.Say("Không còn tồn đọng", "No longer pending"),
        };
        return new(words, address) { IsMissed = result.State == State.Missed };
    }

    private static string AddressOf(OrganisationId unit) => $"/?unit={unit}#follow-ups";
}
