using Procedures.Requests;

namespace Procedures.Running;

/// <summary>The parts of a decision. Each is made when it is first needed.</summary>
internal sealed partial class Run
{
    internal CaseOpening Opening => field ??= new(this);
    internal CaseNames Names => field ??= new(this);
    internal Interrupts Interrupts => field ??= new(this);
    internal CaseMoves Moves => field ??= new(this);
    internal Suspensions Suspensions => field ??= new(this);
    internal Repairs Repairs => field ??= new(this);
    internal CaseJoining Joining => field ??= new(this);
    internal CaseMigration Migration => field ??= new(this);
    internal Sequels Sequels => field ??= new(this);
    internal Notices Notices => field ??= new(this);
    internal RequestActs Requests => field ??= new(this);

    internal WorkItems WorkItems => field ??= new(this);
    internal Routing Routing => field ??= new(this);
    internal WorkRights Rights => field ??= new(this);
    internal Assignment Assignment => field ??= new(this);
    internal WorkRerouting Rerouting => field ??= new(this);
    internal FormChecks FormChecks => field ??= new(this);
    internal Completion Completion => field ??= new(this);
    internal Submissions Submissions => field ??= new(this);
    internal AutomaticCompletion AutomaticCompletion => field ??= new(this);
    internal Confirmations Confirmations => field ??= new(this);
    internal Recusal Recusal => field ??= new(this);
    internal LateEntry LateEntry => field ??= new(this);

    internal PaperEntries PaperEntries => field ??= new(this);
    internal OutsideSteps Outside => field ??= new(this);

    internal SameDayMeetings SameDayMeetings => field ??= new(this);
    internal BirthDates BirthDates => field ??= new(this);
    internal Offers Offers => field ??= new(this);
    internal FormObstacles Obstacles => field ??= new(this);
    internal ExampleForms Examples => field ??= new(this);
    internal FormScores Scores => field ??= new(this);
    internal SharedSheets SharedSheets => field ??= new(this);

    internal StepDeadlines Deadlines => field ??= new(this);
    internal DeadlineCounting Counting => field ??= new(this);
    internal ComputedDates ComputedDates => field ??= new(this);
    internal CaseSpans Spans => field ??= new(this);
    internal CaseTimers Timers => field ??= new(this);
    internal DeadlineReminders DeadlineReminders => field ??= new(this);
    internal Reminders Reminders => field ??= new(this);
    internal DeadlineMigration DeadlineMigration => field ??= new(this);
    internal PeriodCases Periods => field ??= new(this);

    internal Agendas Agendas => field ??= new(this);
    internal SittingVotes SittingVotes => field ??= new(this);
    internal WrittenRounds WrittenRounds => field ??= new(this);

    internal CampaignSteps Campaigns => field ??= new(this);
    internal RelatedCases Related => field ??= new(this);

    internal OtherSystems Systems => field ??= new(this);

    internal DossierTicks Dossier => field ??= new(this);
    internal PaperCancellation PaperCancellation => field ??= new(this);
    internal ScanFiles Scans => field ??= new(this);

    internal Corrections Corrections => field ??= new(this);
    internal CorrectionCheck CorrectionCheck => field ??= new(this);
    internal CorrectedDates CorrectedDates => field ??= new(this);

    internal ColleagueQuestions ColleagueQuestions => field ??= new(this);

    internal Undoing Undoing => field ??= new(this);
    internal BulkClosing BulkClosing => field ??= new(this);
    internal TakingBack TakingBack => field ??= new(this);
    internal SubjectChanges SubjectChanges => field ??= new(this);

    internal CaseAccess Access => field ??= new(this);
    internal Involvement Involvement => field ??= new(this);

    internal PendingRegister PendingRegister => field ??= new(this);
    internal RegisterEffects Effects => field ??= new(this);
    internal RegisterValues RegisterValues => field ??= new(this);
    internal CaseCompetence Competence => field ??= new(this);
    internal VotingBodies Bodies => field ??= new(this);
    internal RegisterBars Bars => field ??= new(this);
    internal HeldSanctions HeldSanctions => field ??= new(this);

    internal Disturbances Disturbances => field ??= new(this);
}
