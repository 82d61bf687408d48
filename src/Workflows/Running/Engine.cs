using Procedures.Definitions;
using Procedures.Requests;
using Procedures.Rules;

namespace Procedures.Running;

/// <summary>
/// Decides what a command does to a case. Pure: state, definition, facts, command and instant go in; events, a refusal or the facts still needed
/// come out. The same engine runs cases, simulates drafts and explains what may be done.
/// </summary>
public static class Engine
{
    /// <summary>
    /// Decides one command. <paramref name="case"/> is null only for <see cref="OpenCase"/>. An expected "no" is a <see cref="Refused"/>.
    /// If the definition has no next step, or a rule that is needed has no value, the token is parked and nothing is
    /// thrown.
    /// </summary>
    public static Decision Decide(CaseState? @case, Definition definition, Facts facts, Command command, Instant now)
    {
        Run NewRun() => new(@case, definition, facts, command.By, now);
        try
        {
            try
            {
                return Dispatch(@case, NewRun(), command);
            }
            catch (EndlessValueException fault) when (command is TimePassed passed)
            {
                // Nobody would see the refusal of a timer command, and the timer would fire again and again.
                return NewRun().Timers.CancelAndPark(passed, fault);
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

    private static Decision Dispatch(CaseState? @case, Run run, Command command) =>
        command switch
        {
            OpenCase open => run.Opening.Open(open),
            _ when @case is null => throw new InvalidOperationException("This command requires an existing case."),
            AskToKnow ask => run.Involvement.RequestAccess(ask),
            _ when !run.Involvement.Admits(command) => Decision.Refuse(Refusal.NoSuchCase),
            _ when Remarks.TooLongIn(command) is { } tooLong => Decision.Refuse(tooLong),
            // A timer may fire late, twice, or after the step was settled by hand. The state decides; nobody cancels timers.
            TimePassed passed => run.Timers.PassTime(passed),
            AddComment comment => run.Assignment.Comment(comment),
            ObjectToPaperEntry objection => run.PaperEntries.RecordObjection(objection),
            AskColleague ask => run.ColleagueQuestions.Ask(ask),
            AnswerQuestion answer => run.ColleagueQuestions.Answer(answer),
            ClosePaperRequest close => run.ColleagueQuestions.Close(close),
            WithdrawQuestion withdraw => run.ColleagueQuestions.Withdraw(withdraw),
            // a span that outlives the case (the time to complain) is recounted too
            RecountDeadlines recount => run.Deadlines.Recount(recount),
            AttemptBarred => run.Bars.NotifyOfAttempt(),
            AdoptCase adopt => run.Campaigns.Adopt(adopt),
            FollowLife => run.SubjectChanges.SyncDeathWithRegister(),
            FollowDetails => run.Names.FollowDetails(),
            JoinSubject join => run.SubjectChanges.JoinSubject(join),
            FollowVotes follow => run.Agendas.FollowVotes(follow),
            FollowSitting follow => run.SittingVotes.FollowSitting(follow),
            CorrectStep { IsFollowUp: true } follow => run.Corrections.ApplyFollowUp(follow),
            // Whatever their post or rights, people never handle their own case, except at steps that are configured for the subject.
            _ when command.By.Person is { } person
                    && person == @case.Subject.Person
                    && !run.Rights.IsStepForSubject(command) => Decision.Refuse(Refusal.PersonConcerned),
            CorrectStep
            or AnswerCorrection
            or ReopenFrom
            or CompleteWorkItem
                when run.Definition.RequestRole is RequestRole.Answers && @case.Parent?.AnswersClosed is { } closed =>
                Decision.Refuse(Campaigns.CampaignRefusals.RequestClosed(closed)),
            CancelPaper cancel => run.PaperCancellation.CancelPaper(cancel),
            Reopen => run.Periods.Reopen(),
            ReopenFrom reopen => run.Undoing.ReopenFrom(reopen),
            UndoClosing undo => run.BulkClosing.Undo(undo),
            CorrectStep correct => run.Corrections.Correct(correct),
            AnswerCorrection answer => run.Corrections.AnswerCorrection(answer),
            CorrectPaper correct => run.Corrections.CorrectPaper(correct),
            // the last papers are signed and scanned after the case has ended
            AddScans scans => run.Scans.Add(scans),
            TakeOffScan scan => run.Scans.Remove(scan),
            _ when @case is { IsClosed: true, Parent.AnswersClosed: { } on } => Decision.Refuse(
                Campaigns.CampaignRefusals.ConsultationClosed(on)
            ),
            _ when @case.IsClosed => Decision.Refuse(Refusal.CaseClosed),
            Resume resume => run.Suspensions.Resume(resume),
            RerouteWork reroute => run.Rerouting.RerouteWork(reroute),
            LeaveScope leave => run.Campaigns.LeaveScope(leave),
            ChangeCampaign change => run.Campaigns.ChangeCampaign(change),
            EndAsking end => run.Campaigns.EndAsking(end),
            Repair repair => run.Repairs.Repair(repair),
            MigrateCase migrate => run.Migration.Migrate(migrate),
            UndoMigration undo => run.Migration.UndoMigration(undo),
            Discard discard => run.Undoing.Discard(discard),
            CloseInBulk close => run.BulkClosing.Close(close),
            Withdraw withdraw => run.Interrupts.Withdraw(withdraw),
            // a request stays with the committee that asked, and an answer with the unit that was asked
            MoveCase when run.Definition.RequestRole is not null => Decision.Refuse(Refusal.NotAllowed),
            MoveCase move => run.Moves.MoveCase(move),
            Reassign reassign => run.Assignment.Reassign(reassign),
            TickDossier tick => run.Dossier.Tick(tick),
            TickPapers papers => run.Dossier.Tick(papers),
            TakeOverPapers papers => run.Joining.TakeOver(papers),
            _ when @case.Status == CaseStatus.Suspended => Decision.Refuse(Refusal.CaseSuspended),
            EndCampaign endCampaign => run.Campaigns.EndCampaign(endCampaign),
            MoveMilestone move => run.Campaigns.MoveMilestone(move),
            Suspend suspend => run.Suspensions.Suspend(suspend),
            TakeBack takeBack => run.TakingBack.TakeBack(takeBack),
            ExtendDeadline extend => run.Deadlines.Extend(extend),
            RaiseInterrupt raise => run.Interrupts.Raise(raise),
            Claim claim => run.Assignment.Claim(claim),
            Release release => run.Assignment.Release(release),
            Delegate delegation => run.Assignment.DelegateTask(delegation),
            CompleteWorkItem done => run.Completion.Complete(done),
            AnswerFromSystem answer => run.Systems.ReceiveAnswer(answer),
            AnswerAlike alike => run.Joining.FollowAnswer(alike),
            VoidPart @void => run.Completion.VoidPart(@void),
            ChangeAgenda change => run.Agendas.ChangeAgenda(change),
            PlaceAtSitting place => run.Agendas.PlaceAtSitting(place),
            AskInWriting ask => run.WrittenRounds.AskInWriting(ask),
            AnswerInWriting answer => run.WrittenRounds.AnswerInWriting(answer),
            StopAskingInWriting stop => run.WrittenRounds.StopAskingInWriting(stop),
            PutOff putOff => run.SharedSheets.PutOff(putOff),
            _ => throw new InvalidOperationException($"There is no handler for {command.GetType().Name}."),
        };
}

/// <summary>Aborts a decision with an expected "no". The engine returns it as <see cref="Refused"/>, so callers never see it.</summary>
internal sealed class RefusedException(Refusal refusal) : Exception(refusal.Code)
{
    public Refusal Refusal => refusal;

    /// <summary>As <see cref="Refused.Barred"/>.</summary>
    public PersonId? Barred { get; init; }
}
