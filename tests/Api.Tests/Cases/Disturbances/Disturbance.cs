using System.Net;
using System.Text.Json;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Storms;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Tests.Cases.Disturbances;

/// <summary>A column of the table: something that happens while the cases wait, and that should change nothing.</summary>
internal sealed record Disturbance(string Name)
{
    public const string Restore = "backup and restore",
        LostCommit = "a commit whose answer is lost";

    public static readonly Disturbance[] All =
    [
        new("move to a version") { HappenAsync = (carrier, cases) => MoveAsync(carrier, cases, undoes: false) },
        new("move and undo") { HappenAsync = (carrier, cases) => MoveAsync(carrier, cases, undoes: true) },
        new("suspend and resume")
        {
            HappenAsync = (carrier, cases) => SuspendAsync(carrier, cases, days: 0),
            IsActInCase = true,
        },
        new("suspend across a last day")
        {
            HappenAsync = (carrier, cases) => SuspendAsync(carrier, cases, days: 24),
            IsActInCase = true,
            TakesDays = true,
        },
        new("hand over and back") { HappenAsync = ForEachCase(HandOverAsync), IsActInCase = true },
        new("a substitute comes and goes") { HappenAsync = ForEachCase(SubstituteAsync) },
        new("a day off, taken back") { HappenAsync = DayOffAsync },
        new("correct and correct back") { HappenAsync = ForEachCase(CorrectAsync), IsActInCase = true },
        new("close in bulk and undo") { HappenAsync = CloseAndUndoAsync, IsActInCase = true },
        new("restart") { HappenAsync = RestartAsync },
        new(Restore),
        new("sent twice with a key") { Delivery = Delivery.TwiceWithKey },
        new("sent twice without a key") { Delivery = Delivery.TwiceWithoutKey },
        new("a form sent twice") { PressesTwice = true },
        new(LostCommit) { Delivery = Delivery.LostCommit },
    ];

    /// <summary>Answers with the refusal of each case that did not allow it.</summary>
    public Func<Carrier, CaseId[], Task<Dictionary<CaseId, Reply>>> HappenAsync { get; init; } =
        (_, _) => Task.FromResult(new Dictionary<CaseId, Reply>());

    /// <summary>Somebody acts in the case itself. That ends the time in which the last step can be taken back.</summary>
    public bool IsActInCase { get; init; }

    /// <summary>Deadlines move with it.</summary>
    public bool TakesDays { get; init; }

    /// <summary>How all further requests travel.</summary>
    public Delivery Delivery { get; init; }

    public bool PressesTwice { get; init; }

    private static Func<Carrier, CaseId[], Task<Dictionary<CaseId, Reply>>> ForEachCase(
        Func<Turn, Task<Reply>> happenAsync
    ) =>
        async (carrier, cases) =>
        {
            var replies = new Dictionary<CaseId, Reply>();
            foreach (var id in cases)
                replies[id] = await happenAsync(carrier.At(id));
            return replies;
        };

    private static Reply Done(Reply reply)
    {
        reply.ShouldBeDone();
        return reply;
    }

    private static async Task<Dictionary<CaseId, Reply>> MoveAsync(Carrier carrier, CaseId[] cases, bool undoes)
    {
        var stayed = new Dictionary<CaseId, Reply>();
        // an answer keeps the workflow that is embedded in the former version of its request
        var movable = cases
            .Select(carrier.At)
            .Where(turn => !turn.Case.Procedure.Contains(ProcedureHead.StepSeparator));
        foreach (var ofProcedure in movable.GroupBy(turn => turn.Case.Procedure).ToArray())
        {
            var turn = ofProcedure.First();
            var version = turn.Case.DefinitionVersion;
            Done(await AdministrationActs.PublishAsync(turn, ofProcedure.Key));
            foreach (var skipped in ofProcedure.Where(candidate => candidate.Case.DefinitionVersion == version))
            {
                // an administrator has no access to a restricted case
                skipped.Case.Circle.ShouldNotBeNull($"{ofProcedure.Key} was not moved");
                stayed[skipped.Case.Id] = await skipped.GetAsync(skipped.Staff.Administrator, skipped.CasePath);
            }
            if (!undoes)
                continue;
            Done(await AdministrationActs.UndoPublicationAsync(turn, ofProcedure.Key));
            ofProcedure.ShouldAllBe(back => back.Case.DefinitionVersion == version, ofProcedure.Key);
        }
        return stayed;
    }

    private static async Task<Dictionary<CaseId, Reply>> SuspendAsync(Carrier carrier, CaseId[] cases, int days)
    {
        var replies = await ForEachCase(turn => CaseActs.SteerAsync(turn, "suspend"))(carrier, cases);
        if (days > 0)
            await carrier.JumpToAsync(carrier.Desk.Office.Today.AddDays(days));
        foreach (var id in cases.Where(suspended => replies[suspended].IsDone))
        {
            // the time for entering a meeting ends also in a suspended case, and it can be entered later
            var turn = carrier.At(id);
            if (turn.Case.Missed is not null)
                Done(await CaseActs.SteerAsync(turn, "reopen", turn.Staff.OfficerOf(turn.Case.Organisation)));
            if (turn.Case.Status != CaseStatus.Running)
                Done(await CaseActs.SteerAsync(turn, "resume"));
        }
        await carrier.JumpToAsync(carrier.Desk.Office.Today);
        return replies;
    }

    /// <summary>Somebody who can sign in and has nothing to do with the case.</summary>
    private static PersonId ColleagueOf(Turn turn) =>
        turn
            .Staff.Posts.Last(post =>
                post.Role == Roles.Teller && !turn.Tree.IsWithin(turn.Case.Organisation, post.Organisation, turn.Today)
            )
            .Person;

    private static async Task<Reply> HandOverAsync(Turn turn)
    {
        var item = turn.Item();
        var holder = turn.Staff.HolderOf(item);
        var colleague = ColleagueOf(turn);
        var delegation = await turn.PostAsync(
            holder,
            $"{turn.PathOf(item)}/delegate",
            new { to = colleague.Value, reason = Turn.Reason }
        );
        if (!delegation.IsDone)
            return delegation;
        await turn.PostAsync(colleague, $"{turn.PathOf(item)}/release");
        return Done(await turn.PostAsync(holder, $"{turn.PathOf(item)}/release"));
    }

    private static async Task<Reply> SubstituteAsync(Turn turn)
    {
        var holder = turn.Handler;
        var absence = new
        {
            from = turn.Today,
            to = turn.Today.AddDays(3),
            substitute = ColleagueOf(turn).Value,
        };
        var away = await turn.PostAsync(holder, "/api/account/absences", absence);
        return away.IsDone
            ? Done(
                await turn.PostAsync(
                    holder,
                    $"/api/account/absences/{turn.Today:O}/end",
                    new { to = turn.Today.AddDays(-1) }
                )
            )
            : away;
    }

    private static async Task<Dictionary<CaseId, Reply>> DayOffAsync(Carrier carrier, CaseId[] cases)
    {
        var turn = carrier.At(cases[0]);
        var day = turn.Office.Reference.Calendars.Province.AddWorkingDays(turn.Today, 1);
        Done(await AdministrationActs.AnnounceDayOffAsync(turn, day));
        Done(await AdministrationActs.TakeDayOffBackAsync(turn, $"{day:O}"));
        return [];
    }

    /// <summary>A higher-level officer needs no approval, and corrects the first text that can be changed.</summary>
    private static async Task<Reply> CorrectAsync(Turn turn)
    {
        var officer = CorrectingActs.OfficerAbove(turn);
        var texts =
            from step in turn.Case.Visits.Keys
            from field in CorrectingActs.TextsOf(turn, step)
            select (step, field);
        var waiting = (await turn.GetAsync(officer, $"{turn.CasePath}/corrections"))
            .Rows()
            .Select(proposal => proposal.GetProperty("step").Text("id"));
        Reply? reply = null;
        foreach (var (step, field) in texts.Where(text => !waiting.Contains(text.step)).ToArray())
        {
            var original = turn.Case.Visits[step].Data.GetProperty(field).GetString();
            reply = await CorrectingActs.CorrectAsync(turn, officer, step, new() { [field] = $"{original} (nhầm)" });
            if (reply.IsDone)
                return Done(await CorrectingActs.CorrectAsync(turn, officer, step, new() { [field] = original }));
        }
        return reply ?? await CorrectingActs.CorrectAsync(turn, officer, turn.Case.Tokens.Values.First().Node, []);
    }

    /// <summary>Closes every open case of the office, so that no campaign goes on without its cases.</summary>
    private static async Task<Dictionary<CaseId, Reply>> CloseAndUndoAsync(Carrier carrier, CaseId[] cases)
    {
        var turn = carrier.At(cases[0]);
        var officer = turn.Staff.ProvincialOfficer;
        var open = carrier.Desk.Cases.Open.Select(@case => new { id = $"{@case.Id}" }).ToArray();
        var closing = Done(
            await turn.PostAsync(officer, ClosingActs.Closings, new { reason = ClosingReasons.Lapsed, cases = open })
        );
        Done(await turn.PostAsync(officer, $"{ClosingActs.Closings}/{closing.Json.Text("id")}/undo"))
            .Rows("left")
            .ShouldBeEmpty();
        return closing
            .Rows("left")
            .ToDictionary(
                skipped => new CaseId(Guid.Parse(skipped.Text("id"))),
                skipped => new Reply(
                    HttpStatusCode.Conflict,
                    JsonSerializer.Serialize(new { detail = skipped.Text("why") })
                )
            );
    }

    private static async Task<Dictionary<CaseId, Reply>> RestartAsync(Carrier carrier, CaseId[] cases)
    {
        await carrier.Desk.Office.RestartAsync();
        return [];
    }
}
