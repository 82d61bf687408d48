using Procedures.Definitions;
using Procedures.Rules;

namespace Procedures.Running;

/// <summary>
/// Decides what a command does to a case. Pure: state, definition, facts, command and instant go in; events, a refusal or the facts still needed
/// come out. The same engine runs cases, simulates drafts and explains what may be done.
/// </summary>
public static class Engine
{
    /// <summary>
    /// <paramref name="case"/> is null for <see cref="OpenCase"/> alone. An expected "no" is a <see cref="Refused"/>; a definition that leads nowhere, or a
    /// rule without a value on the way, parks the token and is no exception.
    /// </summary>
    public static Decision Decide(CaseState? @case, Definition definition, Facts facts, Command command, Instant now)
    {
        Run NewRun() => new(@case, definition, facts, command.By, now);
        try
        {
            try
            {
                return Answer(@case, NewRun(), command);
            }
            catch (EndlessValue fault) when (command is TimePassed passed)
            {
                // Nobody reads a refusal that the clock gets, and the deadline would come again and again.
                return NewRun().GiveUp(passed, fault);
            }
        }
        catch (FactMissing missing)
        {
            return new Needs(missing.Keys);
        }
        catch (RefusedException refused)
        {
            return new Refused(refused.Refusal) { Barred = refused.Barred };
        }
        catch (RuleFaultException fault)
        {
            return Decision.Refuse(new Refusal("rule-missing", fault.Sentence.Vi, fault.Sentence.En));
        }
    }

    private static Decision Answer(CaseState? @case, Run run, Command command) =>
        command switch
        {
            OpenCase open => run.Open(open),
            _ when @case is null => throw new InvalidOperationException("Only opening needs no case."),
            AskToKnow ask => run.Ask(ask),
            _ when !run.Admits(command) => Decision.Refuse(Refusal.NoSuchCase),
            _ when Remarks.TooLongIn(command) is { } tooLong => Decision.Refuse(tooLong),
            // A timer may fire late, twice, or after the step was settled by hand. The state decides; nobody cancels timers.
            TimePassed passed => run.PassTime(passed),
            AddComment comment => run.Comment(comment),
            // what outlives the case (the time to complain) follows the calendar too
            RecountDeadlines recount => run.Recount(recount),
            AttemptBarred => run.HearOfAttempt(),
            FollowLife => run.FollowLife(),
            JoinSubject join => run.JoinSubject(join),
            // Whatever his post or rights: nobody handles his own case, but for the steps that are drawn for him too.
            _ when command.By.Person is { } person && person == @case.Subject.Person && !run.IsOwnStep(command) =>
                Decision.Refuse(Refusal.PersonConcerned),
            CancelPaper cancel => run.CancelPaper(cancel),
            Reopen => run.Reopen(),
            ReopenFrom reopen => run.ReopenFrom(reopen),
            CorrectStep correct => run.Correct(correct),
            AnswerCorrection answer => run.AnswerCorrection(answer),
            CorrectPaper correct => run.CorrectPaper(correct),
            // what is signed last is scanned when the case has ended
            AddScans scans => run.Add(scans),
            TakeOffScan scan => run.TakeOff(scan),
            _ when @case is { IsClosed: true, Parent.AnswersClosed: { } on } => Decision.Refuse(
                Campaigns.CampaignRefusals.SummedUp(on)
            ),
            _ when @case.IsClosed => Decision.Refuse(Refusal.CaseClosed),
            Resume resume => run.Resume(resume),
            RerouteWork reroute => run.RerouteWork(reroute),
            LeaveScope leave => run.LeaveScope(leave),
            ChangeCampaign change => run.ChangeCampaign(change),
            EndAsking end => run.EndAsking(end),
            Repair repair => run.Repair(repair),
            MigrateCase migrate => run.Migrate(migrate),
            UndoMigration undo => run.UndoMigration(undo),
            Discard discard => run.Discard(discard),
            Withdraw withdraw => run.Withdraw(withdraw),
            MoveCase move => run.MoveCase(move),
            Reassign reassign => run.Reassign(reassign),
            TickDossier tick => run.Tick(tick),
            TickPapers papers => run.Tick(papers),
            TakeOverPapers papers => run.TakeOver(papers),
            _ when @case.Status == CaseStatus.Suspended => Decision.Refuse(Refusal.CaseSuspended),
            EndCampaign counted => run.EndCampaign(counted),
            MoveMilestone move => run.MoveMilestone(move),
            Suspend suspend => run.Suspend(suspend),
            TakeBack takeBack => run.TakeBack(takeBack),
            ExtendDeadline extend => run.Extend(extend),
            RaiseInterrupt raise => run.Raise(raise),
            Claim claim => run.Claim(claim),
            Release release => run.Release(release),
            Delegate lend => run.Lend(lend),
            CompleteWorkItem done => run.Complete(done),
            AnswerFromSystem answer => run.TakeAnswer(answer),
            AnswerAlike alike => run.FollowAnswer(alike),
            VoidPart @void => run.VoidPart(@void),
            ChangeAgenda change => run.ChangeAgenda(change),
            PlaceAtSitting place => run.PlaceAtSitting(place),
            AskInWriting ask => run.AskInWriting(ask),
            AnswerInWriting answer => run.AnswerInWriting(answer),
            StopAskingInWriting stop => run.StopAskingInWriting(stop),
            PutOff put => run.PutOff(put),
            _ => throw new InvalidOperationException($"Nobody decides {command.GetType().Name}."),
        };
}

/// <summary>Leaves a decision with an expected "no"; the engine answers it as <see cref="Refused"/>. Never seen outside.</summary>
internal sealed class RefusedException(Refusal refusal) : Exception(refusal.Code)
{
    public Refusal Refusal => refusal;

    /// <summary>As <see cref="Refused.Barred"/>.</summary>
    public PersonId? Barred { get; init; }
}
