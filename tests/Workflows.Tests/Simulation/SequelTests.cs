using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Simulation;

/// <summary>An outcome or an event opens cases of another procedure beside its own.</summary>
public sealed class SequelTests
{
    private static readonly Instant Start = Instant.StartOf(new(2026, 1, 5)) + TimeSpan.FromHours(8);

    private static Definition Other =>
        Renamed(
            new AProcedure()
                .With("subject", "\"member\"")
                .With("start", """{ "single": false }""")
                .Node("start", "Elsa.Start")
                .Step(
                    "look",
                    """ "fields": [ { "id": "ground", "type": "text", "vi": "Lý do" } ], "outcomes": [ { "id": "done", "vi": "Xong" } ] """
                )
                .Finish("over")
                .Lines("start -> look", "look.done -> over")
                .Json
        );

    private static Definition Renamed(string json)
    {
        WorkflowDocument
            .TryRead(
                json.Replace("\"definitionId\":\"test\"", "\"definitionId\":\"other\"", StringComparison.Ordinal)
                    .Replace("\"id\":\"test-1\"", "\"id\":\"other-1\"", StringComparison.Ordinal),
                out var definition,
                out var problems
            )
            .ShouldBeTrue(string.Join("\n", problems));
        return definition!;
    }

    private static (SimulatedProvince Province, SimulatedCase Case) Opened(Definition definition)
    {
        var province = new SimulatedProvince(
            SceneTree.Build(new ScenarioScene(), Shipped.Tables),
            [definition, Other],
            Start
        );
        return (
            province,
            province
                .Open(
                    definition.Id,
                    SceneTree.Cell,
                    new Subject(Subject.Member, SceneTree.Official(5), null, ""),
                    ASimulatedCase.Secretary
                )
                .Case!
        );
    }

    [Fact]
    public void An_event_opens_a_case_about_the_same_person_and_its_own_goes_on()
    {
        var (province, @case) = Opened(
            new AProcedure()
                .With("subject", "\"member\"")
                .Node("start", "Elsa.Start")
                .Task("verify")
                .Finish("over")
                .Lines("start -> verify", "verify.done -> over")
                .With(
                    "interrupts",
                    """[ { "id": "prosecuted", "command": "event", "vi": "Khởi tố", "opens": [ { "procedure": "other", "data": { "ground": "prosecuted.reason" } } ] } ]"""
                )
                .Build()
        );
        province
            .Handle(
                @case,
                new RaiseInterrupt("prosecuted", "Quyết định khởi tố", new(2026, 1, 5))
                {
                    By = ASimulatedCase.Secretary,
                }
            )
            .ShouldBeOfType<Accepted>();
        var sequel = province.Cases.Single(opened => opened != @case);
        (sequel.State.Procedure, sequel.State.Subject.Person, sequel.State.Number).ShouldBe(
            ("other", SceneTree.Official(5), "TT 2026/0002")
        );
        Value
            .GetValue(
                province.PreviewTask(sequel, sequel.WorkItemOf("look")!.Id, ASimulatedCase.Secretary).Prefill,
                "ground"
            )
            .Print()
            .ShouldBe("Quyết định khởi tố");
        @case.WorkItemOf("verify").ShouldNotBeNull();
    }

    [Fact]
    public void An_outcome_opens_a_case_for_each_row_that_meets_the_condition()
    {
        var (province, @case) = Opened(
            new AProcedure()
                .With("subject", "\"member\"")
                .Node("start", "Elsa.Start")
                .Step(
                    "persons",
                    """
                    "fields": [ { "id": "persons", "type": "repeat", "vi": "Cá nhân", "fields": [ { "id": "member", "type": "member", "vi": "Đồng chí" }, { "id": "open", "type": "yesNo", "vi": "Mở hồ sơ" } ] } ],
                    "outcomes": [ { "id": "done", "vi": "Xong", "opens": [ { "procedure": "other", "each": "persons.persons", "of": "member", "when": { "field": "open", "op": "is", "value": true } } ] } ]
                    """
                )
                .Finish("over")
                .Lines("start -> persons", "persons.done -> over")
                .Build()
        );
        province
            .Handle(
                @case,
                new CompleteWorkItem(
                    @case.WorkItemOf("persons")!.Id,
                    null,
                    "done",
                    JsonElement.Parse(
                        """{ "persons": [ { "member": 3, "open": true }, { "member": 4, "open": false }, { "member": 6, "open": true } ] }"""
                    ),
                    ImmutableSortedDictionary<string, DossierTick>.Empty,
                    null,
                    null
                )
                {
                    By = ASimulatedCase.Secretary,
                }
            )
            .ShouldBeOfType<Accepted>();
        province
            .Cases.Where(opened => opened != @case)
            .Select(opened => opened.State.Subject.Person)
            .ShouldBe([SceneTree.Official(3), SceneTree.Official(6)]);
    }
}
