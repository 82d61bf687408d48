using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Simulation;

/// <summary>Two cases about one person become one.</summary>
public sealed class JoinedCaseTests
{
    private static readonly Definition Drawn = new AProcedure()
        .With("subject", "\"member\"")
        .With("start", """{ "single": false }""")
        .With("dossier", """[ { "code": "KL", "vi": "Kết luận kiểm tra" }, { "code": "DT", "vi": "Đơn thư" } ]""")
        .Node("start", "Elsa.Start")
        .Step(
            "screen",
            """
            "fields": [ { "id": "summary", "type": "longText", "vi": "Sự việc" }, { "id": "into", "type": "choice", "vi": "Gộp vào", "optionsFrom": "case.others" } ],
            "outcomes": [ { "id": "done", "vi": "Xem xét" }, { "id": "merge", "vi": "Gộp", "joins": "into", "when": { "field": "case.others", "op": "is-not-empty" } } ]
            """
        )
        .Finish("closed")
        .Finish("over")
        .Lines("start -> screen", "screen.done -> over", "screen.merge -> closed")
        .Build();

    private readonly SimulatedProvince province = new(
        SceneTree.Build(new ScenarioScene(), Shipped.Tables),
        [Drawn],
        Instant.StartOf(new(2026, 1, 5)) + TimeSpan.FromHours(8)
    );

    private SimulatedCase Open(int about) =>
        province
            .Open(
                "test",
                SceneTree.Cell,
                new Subject(Subject.Member, SceneTree.Official(about), null, ""),
                ASimulatedCase.Secretary
            )
            .Case!;

    private Decision Merge(SimulatedCase @case, string into) =>
        province.Handle(
            @case,
            new CompleteWorkItem(
                @case.WorkItemOf("screen")!.Id,
                null,
                "merge",
                JsonSerializer.SerializeToElement(new { summary = "Đơn thứ hai", into }),
                ImmutableSortedDictionary<string, DossierTick>.Empty.Add(
                    "DT",
                    new(DossierState.Checked, new(2026, 1, 5), null, "Tủ 2", null)
                ),
                null,
                null
            )
            {
                By = ASimulatedCase.Secretary,
            }
        );

    [Fact]
    public void Merging_moves_papers_and_entries_to_the_other_case_and_closes_this_one()
    {
        var first = Open(5);
        var second = Open(5);
        Merge(second, first.State.Number).ShouldBeOfType<Accepted>();
        second.State.Outcome.ShouldBe("closed");
        (first.State.Dossier["DT"].KeptAt, first.State.Dossier["KL"].State).ShouldBe(("Tủ 2", DossierState.None));
        first
            .Events.OfType<CommentAdded>()
            .Single()
            .Text.ShouldBe($"Gộp hồ sơ {second.State.Number} vào hồ sơ này. Sự việc: Đơn thứ hai");
    }

    [Fact]
    public void A_case_cannot_merge_into_one_about_another_person()
    {
        var ofAnotherMember = Open(6);
        var alone = Open(5);
        Merge(alone, ofAnotherMember.State.Number)
            .ShouldBeOfType<Refused>()
            .Refusal.Code.ShouldBe("outcome-not-offered");
        province
            .PreviewTask(alone, alone.WorkItemOf("screen")!.Id, ASimulatedCase.Secretary)
            .Outcomes.Select(offered => offered.Outcome.Id)
            .ShouldBe(["done"]);
        Open(5);
        Merge(alone, ofAnotherMember.State.Number).ShouldBeOfType<Refused>().Refusal.Errors.Keys.ShouldBe(["into"]);
    }
}
