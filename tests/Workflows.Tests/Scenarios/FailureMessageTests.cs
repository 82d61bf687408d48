using Procedures.Simulation;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>A failed scenario names what it expected as an administrator knows it.</summary>
public sealed class FailureMessageTests
{
    [Theory]
    [InlineData("""{"register":{"state":"official"}}""", "kịch bản ghi Đảng viên chính thức.")]
    [InlineData("""{"register":{"joinDate":"2026-03-26"}}""", "kịch bản ghi 26/03/2026.")]
    [InlineData("""{"register":{"cell":"other-cell"}}""", "kịch bản ghi Chi bộ")]
    [InlineData("""{"dossier":{"1-KNĐ":"checked"}}""", "kịch bản ghi Đã kiểm tra.")]
    [InlineData("""{"competence":{"on":"2026-01-05","case":"a","decider":"cell"}}""", "kịch bản ghi Chi bộ")]
    [InlineData("""{"competence":{"on":"2026-01-05","case":"a","body":"cell-committee"}}""", "kịch bản ghi Chi ủy")]
    [InlineData(
        """{"moves":[{"of":"cell-vote","from":"2026-02-02","to":"2026-02-03"}]}""",
        "” từ 02/02/2026 sang 03/02/2026."
    )]
    public void A_failure_shows_the_expected_value_by_its_label(string expectation, string words)
    {
        var scenario = Scenario.Read(
            $$"""
            { "specification": 0, "name": "Thử", "procedure": "admission", "cases": [ { "name": "Thử",
              "given": { "clock": "2026-01-05", "subject": { "name": "Người xin vào Đảng 014" } },
              "steps": [ { "do": "open", "expect": {{expectation}} } ] } ] }
            """
        );
        var run = ScenarioRun.Run(scenario, scenario.Cases[0], Shipped.Tables, [Shipped.Definition("admission")]);
        run.Failures[^1].Explanation.Vi.ShouldContain(words);
    }
}
