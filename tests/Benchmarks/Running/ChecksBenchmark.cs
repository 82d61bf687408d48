using System.Diagnostics;
using System.Text.Json;
using Procedures.Checks;
using Procedures.Definitions;

namespace Procedures.Benchmarks.Running;

/// <summary>All checks of a workflow with one fork. Each branch is an approval that may return the case or refuse it.</summary>
internal static class ChecksBenchmark
{
    private const int Runs = 301;
    private static readonly int[] Sizes = [3, 12, 30];

    public static void Run()
    {
        var drafts = Sizes.Select(DraftWith).ToArray();
        // the sizes take turns, so that warming up and other load affect them alike
        var rounds = Enumerable.Range(0, Runs).Select(_ => drafts.Select(Milliseconds).ToArray()).ToArray();
        var medians = Sizes
            .Select((_, size) => rounds.Select(round => round[size]).Order().ElementAt(Runs / 2))
            .ToArray();
        var table = new Table("Checks of a fork", "branches", "median, ms", "against 3 branches");
        foreach (var (branches, median) in Sizes.Zip(medians))
            table.Row($"{branches}", $"{median:0.00}", $"{median / medians[0]:0.0}");
    }

    private static double Milliseconds(string draft)
    {
        var watch = Stopwatch.StartNew();
        var problems = DefinitionChecks.Defects(WorkflowDocument.Parse(draft), CheckFacts.None);
        if (
            problems.FirstOrDefault(problem => problem.Severity == Severity.Error || problem.Check == "soundness") is
            { } problem
        )
            throw new InvalidOperationException(problem.ToString());
        return watch.Elapsed.TotalMilliseconds;
    }

    private static string DraftWith(int size)
    {
        string[] branches = [.. Enumerable.Range(1, size).Select(number => $"check-{number}")];
        var who = JsonElement.Parse("""[{ "role": "cell-secretary", "of": "cell" }]""");
        var outcomes = JsonElement.Parse(
            """[{ "id": "approve" }, { "id": "return", "returnsTo": ["request"] }, { "id": "refuse" }]"""
        );
        object[] activities =
        [
            new
            {
                id = "request",
                type = "Procedures.Task",
                who,
            },
            new
            {
                id = "fork",
                type = "Elsa.FlowFork",
                branches,
            },
            .. branches.Select(id => new
            {
                id,
                type = "Procedures.Approval",
                who,
                outcomes,
            }),
            new { id = "join", type = "Elsa.FlowJoin" },
            new { id = "approved", type = "Elsa.Finish" },
            new { id = "refused", type = "Elsa.Finish" },
        ];
        object[] connections =
        [
            Line("request", "done", "fork"),
            .. branches.SelectMany(id =>
                new[] { Line("fork", id, id), Line(id, "approve", "join"), Line(id, "refuse", "refused") }
            ),
            Line("join", "Done", "approved"),
        ];
        var root = new
        {
            type = "Elsa.Flowchart",
            activities,
            connections,
        };
        var customProperties = new { procedure = new { prefix = "F", start = new { who } } };
        return JsonSerializer.Serialize(
            new
            {
                definitionId = "fork",
                name = "Fork",
                customProperties,
                root,
            }
        );

        static object Line(string source, string sourcePort, string target) =>
            new
            {
                source,
                sourcePort,
                target,
            };
    }
}
