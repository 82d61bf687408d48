using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Steps;
using Procedures.Workflows.Tests.Checks;
using Procedures.Workflows.Tests.Running;

namespace Procedures.Workflows.Tests.Rehearsing;

/// <summary>What a clerk draws from the palette either runs or is not published.</summary>
public sealed class PaletteTests
{
    private const int CasesOfEach = 4;

    private static readonly string[] Subjects = [Subject.Member, Subject.Applicant, Subject.OrganisationKind];

    /// <summary>These kinds have settings without a sensible default.</summary>
    private static readonly string[] NeedFillingIn =
    [
        "Election",
        "GradedVote",
        "Poll",
        "Ranking",
        "SubCases",
        "Consultation",
        "Send",
        "AskSystem",
    ];

    private static readonly string[] Common =
    [
        "Task",
        "Approval",
        "Vote",
        "Document",
        "Notice",
        "FlowDecision",
        "Wait",
    ];

    public static TheoryData<string> Kinds => [.. PaletteDrawing.Palette.Select(kind => kind.ShortName)];

    [Theory, MemberData(nameof(Kinds))]
    public void A_new_step_runs_as_it_is_or_an_error_on_it_names_what_to_fill_in(string kind)
    {
        var dice = new Random(1);
        var drawn = new PaletteDrawing(dice, [Kind("Task"), Kind(kind)]).Draw(Subject.Member, edits: false);

        var errors = ErrorsOf(drawn);

        // both branches of this fork lead straight to the end
        if (kind == "FlowFork")
        {
            errors.ShouldHaveSingleItem().Check.ShouldBe("missing-join");
            return;
        }
        if (NeedFillingIn.Contains(kind))
        {
            errors.ShouldNotBeEmpty();
            errors.ShouldAllBe(error => error.Node == "step-1");
            return;
        }
        errors.ShouldBeEmpty();
        Rehearsed.Of(drawn.Read())!.Findings.ShouldBeEmpty();
        new RandomOfficials(drawn.Read(), dice).Process().ShouldBeNull();
    }

    [Fact]
    public void Random_procedures_that_publish_come_to_an_end() => Sweep(seeds: 80);

    [Fact, Trait("group", "procedures")]
    public void Many_random_procedures_that_publish_come_to_an_end() => Sweep(seeds: 1_500);

    private static void Sweep(int seeds)
    {
        var published = 0;
        var blocked = 0;
        var wrong = new List<string>();
        for (var seed = 0; seed < seeds; seed++)
        {
            var dice = new Random(seed);
            StepKind[] kinds = [Kind("Task"), .. Enumerable.Range(0, dice.Next(2, 8)).Select(_ => AnyKind(dice))];
            var drawn = new PaletteDrawing(dice, kinds).Draw(Subjects[seed % Subjects.Length], edits: true);
            if (ErrorsOf(drawn).Length > 0)
                continue;
            var drawing = drawn.Read();
            var isBlocked = Rehearsed.Of(drawing)!.Findings.Any(finding => finding.Kind == FindingKind.DeadEnd);
            // a reported dead end must be real, but random play needs many cases to reach a rare path
            var fault = Enumerable
                .Range(0, isBlocked ? 500 : CasesOfEach)
                .Select(_ => new RandomOfficials(drawing, dice).Process())
                .FirstOrDefault(found => found is not null);
            if (isBlocked != fault is not null)
                wrong.Add($"seed {seed}: {fault ?? "blocked, but every case ends"}\n{drawn.Json}");
            if (isBlocked)
                blocked++;
            else
                published++;
        }
        wrong.ShouldBeEmpty();
        published.ShouldBeGreaterThan(seeds / 4);
        blocked.ShouldBePositive();
    }

    private static StepKind AnyKind(Random dice) =>
        dice.Next(4) == 0 ? dice.GetItems(PaletteDrawing.Palette, 1)[0] : Kind(dice.GetItems(Common, 1)[0]);

    private static StepKind Kind(string name) => PaletteDrawing.Palette.Single(kind => kind.ShortName == name);

    private static DefinitionProblem[] ErrorsOf(WorkflowBuilder drawn) =>
        [.. DefinitionChecks.Errors(WorkflowDocument.Parse(drawn.Json), CheckExamples.Facts)];
}
