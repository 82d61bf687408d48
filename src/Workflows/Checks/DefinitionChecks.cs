using Procedures.Definitions;
using Procedures.Formats;

namespace Procedures.Checks;

/// <summary>All checks of a definition. Errors block publishing, warnings do not.</summary>
public static class DefinitionChecks
{
    public static readonly ImmutableArray<DefinitionCheck> All =
    [
        new Unreadable(),
        new ScriptExpression(),
        new UnknownKind(),
        new UnknownProperty(),
        new DuplicateIds(),
        new MalformedIds(),
        new NumberOutOfRange(),
        new UnknownTarget(),
        new UnconnectedOutcome(),
        new UnreachableStep(),
        new NoPathToAnEnd(),
        new LoopWithoutPeople(),
        new LoopWithoutExit(),
        new JoinOfDyingBranch(),
        new BranchEndsAndReturns(),
        new MissingJoin(),
        new Soundness(),
        new StepWithoutAssignee(),
        new UnfinishedStep(),
        new UnknownRoleOrPlace(),
        new PostNotAtPlace(),
        new PostNobodyHolds(),
        new BodyNotCompetent(),
        new PaperNotAllowed(),
        new UnknownRule(),
        new AssumedRule(),
        new DeadlineMissing(),
        new DeadlineShorterThanReminder(),
        new ReminderToNobody(),
        new NoLeaderReminded(),
        new SpanTooShort(),
        new TypedStatutoryDeadline(),
        new ClosesBeforeOpening(),
        new DueInThePast(),
        new UnknownPath(),
        new EndlessTerm(),
        new UnknownFeed(),
        new UnknownPaper(),
        new UnknownTemplate(),
        new UnknownBracket(),
        new EmptyPaper(),
        new ClaimedEvent(),
        new UnfitGrades(),
        new UnknownSheetField(),
        new OtherSheetHeader(),
        new AgendaWithoutWork(),
        new FieldNeverFilled(),
        new UsedBeforeFilled(),
        new EmptyOnSomePath(),
        new ComparedWithWords(),
        new DecidesBlind(),
        new RequesterApproves(),
        new PrefilledAnswer(),
        new EmptyMail(),
        new SecretInMail(),
        new IncompleteSending(),
        new SecretSentOut(),
        new SameName(),
        new AccessNotDefined(),
        new RevealsRestrictedCase(),
        new OpenedProcedure(),
        new NotAPerson(),
        new PersonNotReached(),
        new MissingEnglish(),
    ];

    /// <summary>Returns the problems, errors first. Their paths point into the step's JSON or into the procedure's own properties.</summary>
    public static ImmutableArray<DefinitionProblem> Run(WorkflowDocument document, CheckFacts facts) =>
        Run(document, facts, All);

    /// <summary>Only what an edit of the workflow can fix. Vacant posts and assumed rule values belong to the office.</summary>
    public static ImmutableArray<DefinitionProblem> Defects(WorkflowDocument document, CheckFacts facts) =>
        Run(document, facts, All.Where(check => !check.IsAboutOfficeData));

    /// <summary>Only the papers whose templates do not fit the workflow.</summary>
    public static ImmutableArray<DefinitionProblem> TemplateErrors(WorkflowDocument document, CheckFacts facts) =>
        Run(document, facts, All.OfType<UnknownTemplate>());

    /// <summary>Only what blocks publishing. Checks that only warn do not run.</summary>
    public static ImmutableArray<DefinitionProblem> Errors(WorkflowDocument document, CheckFacts facts) =>
        [.. Run(document, facts, All.OfType<ErrorCheck>()).Where(problem => problem.Severity == Severity.Error)];

    private static ImmutableArray<DefinitionProblem> Run(
        WorkflowDocument document,
        CheckFacts facts,
        IEnumerable<DefinitionCheck> checks
    )
    {
        if (Elsa2.IsElsa2File(document))
            return [new("", Elsa2.UnsupportedMessage, Severity.Error) { Check = new Unreadable().Id }];
        var graph = new WorkflowGraph(document, facts);
        var paths = new JsonPaths(document);
        // Other checks expand named terms (expressions), so they run only if no term is circular or too large.
        DefinitionProblem[] termProblems = [.. new EndlessTerm().Find(graph)];
        var problems = termProblems.Length > 0 ? termProblems : checks.SelectMany(check => check.Find(graph));
        return
        [
            .. problems
                .Select(problem => problem with { Path = paths.Find(problem.Node, problem.Path) })
                .Distinct()
                .OrderBy(problem => problem.Severity),
        ];
    }
}
