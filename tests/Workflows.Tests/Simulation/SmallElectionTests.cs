using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Workflows.Tests.Simulation;

/// <summary>An election in the middle of a term, as an administrator draws it for the first time: no plan of the committee, no surplus, no support to be counted.</summary>
public sealed class SmallElectionTests
{
    [Fact]
    public void A_minimal_election_completes_with_its_example_values()
    {
        var drawn = File.ReadAllText(
                Path.Combine(AppContext.BaseDirectory, "Examples", "drawings", "small-election.json")
            )
            .Replace(
                "\"organisation-officer\", \"of\": \"grassroots\"",
                "\"cell-secretary\", \"of\": \"cell\"",
                StringComparison.Ordinal
            );
        var @case = new ASimulatedCase(
            WorkflowDocument.Parse(drawn).ToDefinition(),
            new Subject(Subject.OrganisationKind, null, SceneTree.Cell, "")
        );
        foreach (var step in new[] { "meeting", "elect", "elect" })
            if (@case.Province.Complete(@case.Case, step) is Refused { Refusal: var refusal })
                Assert.Fail(
                    $"{step}: {refusal.Sentence.En} {string.Join(" ", refusal.Errors.Select(error => $"{error.Key}: {error.Value[0].En}"))}"
                );
        @case.State.Outcome.ShouldBe("elected");
    }
}
