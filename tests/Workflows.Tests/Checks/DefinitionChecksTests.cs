using System.Text.Json.Nodes;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Workflows.Tests.Running;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Checks;

public sealed class DefinitionChecksTests
{
    public static TheoryData<string> Ids() => [.. DefinitionChecks.All.Select(check => check.Id)];

    [Fact]
    public void Every_check_has_a_good_and_a_bad_example_and_every_example_a_check() =>
        CheckExamples
            .Files.Select(Path.GetFileNameWithoutExtension)
            .ShouldBe(DefinitionChecks.All.Select(check => check.Id), ignoreOrder: true);

    [Theory, MemberData(nameof(Ids))]
    public void A_check_finds_nothing_in_its_good_example(string check) =>
        CheckExamples.Found(check, "good").ShouldBeEmpty();

    [Theory, MemberData(nameof(Ids))]
    public void A_check_finds_exactly_the_named_problems_in_its_bad_example(string check)
    {
        var expected = CheckExamples
            .Read(check)
            .GetProperty("problems")
            .EnumerateArray()
            .Select(problem => $"{problem.GetProperty("node").GetString()} {problem.GetProperty("path").GetString()}")
            .ToArray();
        expected.ShouldNotBeEmpty();
        CheckExamples.Found(check, "bad").ShouldBe(expected, ignoreOrder: true);
    }

    [Theory, MemberData(nameof(Ids))]
    public void The_errors_only_check_finds_the_same_errors_as_the_full_check(string check)
    {
        var bad = CheckExamples.Read(check).GetProperty("bad").GetRawText();
        var errors = CheckExamples.All(bad).Where(problem => problem.Severity == Severity.Error);
        DefinitionChecks.Errors(WorkflowDocument.Parse(bad), CheckExamples.Facts).ShouldBe(errors);
    }

    /// <summary>Anyone who copies a good example must be able to publish it.</summary>
    [Theory, MemberData(nameof(Ids))]
    public void A_good_example_may_be_published(string check) =>
        CheckExamples
            .All(CheckExamples.Read(check).GetProperty("good").GetRawText())
            .Where(problem => problem.Severity == Severity.Error)
            .Select(problem => $"{problem.Check} {problem.Node} {problem.Path}: {problem.Sentence.En}")
            .ShouldBeEmpty();

    [Fact]
    public void A_rule_of_the_wrong_kind_for_its_step_is_an_error()
    {
        var json = File.ReadAllText(Path.Combine(Shipped.Folder, "admission", "workflow.json"));
        var wrong = System.Text.RegularExpressions.Regex.Replace(
            json,
            "\"quorum\":\\s*\"quorum.cell\"",
            "\"quorum\": \"sla.admission.opinions\""
        );
        CheckExamples
            .All(wrong)
            .Where(problem => problem.Check == "unknown-rule")
            .Select(problem => $"{problem.Path} {problem.Severity}")
            .Distinct()
            .ShouldBe(["quorum Error"]);
    }

    [Fact]
    public void An_election_must_refer_to_a_meeting_step_and_choose_among_the_winners_of_an_election()
    {
        var json = File.ReadAllText(Path.Combine(Shipped.Folder, "branch-congress", "workflow.json"));
        var wrong = json.Replace("\"meeting\": \"congress\"", "\"meeting\": \"personnel\"", StringComparison.Ordinal)
            .Replace(
                "\"among\": \"elect-committee.elected\"",
                "\"among\": \"personnel.nominees\"",
                StringComparison.Ordinal
            );
        CheckExamples
            .All(wrong)
            .Where(problem => problem.Check == "unknown-target")
            .Select(problem => $"{problem.Path} {problem.Severity}")
            .Distinct()
            .ShouldBe(["meeting Error", "among Error"], ignoreOrder: true);
    }

    [Fact]
    public void A_sub_cases_step_needs_no_assignee()
    {
        var good = JsonNode.Parse(CheckExamples.Read("opened-procedure").GetProperty("good").GetRawText())!;
        good["root"]!["activities"]!
            .AsArray()
            .Single(step => step!["type"]!.GetValue<string>() == "Procedures.SubCases")!
            .AsObject()
            .Remove("who")
            .ShouldBeTrue();
        CheckExamples.All(good.ToJsonString()).Where(problem => problem.Check == "step-without-who").ShouldBeEmpty();
    }

    [Fact]
    public void A_workflow_that_uses_the_competence_table_must_name_a_known_matter()
    {
        var good = CheckExamples.Read("body-not-competent").GetProperty("good").GetRawText();
        MatterProblems(good).ShouldBe(0, "the procedure's own id is a matter of the table");
        var withUnknownMatter = good.Replace(
            "\"definitionId\": \"admission\"",
            "\"definitionId\": \"admission-of-officers\"",
            StringComparison.Ordinal
        );
        MatterProblems(withUnknownMatter).ShouldBe(1);
        MatterProblems(
                withUnknownMatter.Replace(
                    "\"prefix\": \"M\"",
                    "\"prefix\": \"M\", \"matter\": \"admission\"",
                    StringComparison.Ordinal
                )
            )
            .ShouldBe(0);
        MatterProblems(CheckExamples.Read("assumed-rule").GetProperty("good").GetRawText())
            .ShouldBe(0, "it asks the table nothing");
    }

    [Theory, InlineData("decider", 1), InlineData("cell", 0)]
    public void A_quota_counted_at_the_deciding_body_needs_a_known_matter(string within, int problems) =>
        MatterProblems(
                new WorkflowBuilder()
                    .Approval(
                        "check",
                        $$"""{"quota":{"rule":"sample.quota","grade":"excellent","group":{"value":"thôn"},"within":"{{within}}"} }"""
                    )
                    .Finish("done")
                    .Lines("check > done")
                    .With("matter", "\"prizes\"")
                    .Json
            )
            .ShouldBe(problems);

    [Fact]
    public void A_grade_that_nobody_may_decide_is_found()
    {
        const string table = """
            {"formatVersion":1,"matters":[{"id":"prizes","vi":"Giải","en":"Prizes"}],"rows":[{"case":"x","matters":["prizes"],"from":"2020-01-01","when":[],"state":"assumed","basis":"x",
            "bodies":[{"of":"cell","body":"cell-meeting","rule":"sample.majority","may":{"excellent":"propose","good":"decide"}},{"of":"grassroots","body":"full-committee","rule":"sample.majority","may":{"excellent":"decide","completed":"decide"}}]}]}
            """;
        var drawn = new WorkflowBuilder()
            .GradedVote(
                "vote",
                """{"body":{"kind":"cell-meeting","of":"cell"},"grades":"sample.grades","threshold":"sample.majority","quorum":"quorum.cell"}"""
            )
            .Finish("done")
            .Lines("vote.proposed > done, vote.decided > done")
            .With("matter", "\"prizes\"");
        DefinitionChecks
            .Run(
                WorkflowDocument.Parse(drawn.Json),
                CheckExamples.Facts with
                {
                    Competence = Procedures.Organisations.CompetenceTable.Load(table),
                }
            )
            .Where(problem => problem.Check == "unfit-grades")
            .Select(problem => problem.Sentence.Vi)
            .ShouldBe([
                "Bước “Bước vote”: theo bảng thẩm quyền, không tập thể nào được quyết định “Không hoàn thành nhiệm vụ”.",
            ]);
    }

    private static int MatterProblems(string json) =>
        CheckExamples
            .All(json)
            .Count(problem => problem is { Check: "body-not-competent", Path: "matter", Severity: Severity.Error });

    [Fact]
    public void The_span_check_counts_a_shared_rule_once_and_skips_excluded_steps()
    {
        var bad = CheckExamples.Read("span-too-short").GetProperty("bad").GetRawText();
        SpanProblems(bad).ShouldBe(1);
        SpanProblems(
                bad.Replace(
                    "\"startsAt\": \"open\"",
                    "\"startsAt\": \"open\", \"without\": [\"review\"]",
                    StringComparison.Ordinal
                )
            )
            .ShouldBe(0);
        SpanProblems(
                bad.Replace("sla.admission.certify-cv", "sla.admission.verification-results", StringComparison.Ordinal)
            )
            .ShouldBe(0);
    }

    private static int SpanProblems(string json) =>
        CheckExamples.All(json).Count(problem => problem.Check == "span-too-short");

    /// <summary>Each of the two joins waits for the tokens that stand at the other one.</summary>
    private static WorkflowBuilder Crossed()
    {
        var drawn = new WorkflowBuilder()
            .Fork("fork", "a", "b", "c", "d", "e")
            .Join("one")
            .Join("two")
            .Join("last")
            .Task("again", Outcomes("on", "back"))
            .Finish("done");
        foreach (var step in (string[])["a", "b", "c", "d", "e"])
            drawn.Task(step, Outcomes("on")).Line("fork", step, step);
        return drawn
            .Line("a", "on", "one")
            .Line("b", "on", "one")
            .Line("c", "on", "two")
            .Line("d", "on", "two")
            .Line("e", "on", "last")
            .Line("one", "Done", "two")
            .Line("two", "Done", "again")
            .Line("again", "back", "one")
            .Line("again", "on", "last")
            .Line("last", "Done", "done");
    }

    [Fact]
    public void Joins_that_wait_for_each_other_and_the_steps_after_them_are_errors()
    {
        SoundnessProblems(Crossed())
            .ShouldBe(["Error last ", "Error one ", "Error two ", "Error again ", "Error done "], ignoreOrder: true);
    }

    [Fact]
    public void Joins_that_wait_for_each_other_also_deadlock_in_the_engine()
    {
        var @case = ACase.Of(Crossed());
        foreach (var step in (string[])["a", "b", "c", "d", "e"])
            @case.Completes(step, "on");
        @case.OpenSteps.ShouldBeEmpty();
        @case.State.IsClosed.ShouldBeFalse();
    }

    [Fact]
    public void A_join_that_waits_for_an_ended_branch_is_reported_as_starved()
    {
        var bad = WorkflowDocument.Parse(CheckExamples.Read("join-of-dying-branch").GetProperty("bad").GetRawText());
        Soundness.Walk(new WorkflowGraph(bad, CheckFacts.None)).Starved.ShouldBe(["meet"]);
    }

    [Fact]
    public void A_return_into_a_branch_that_ends_is_refused_before_a_join_that_waits_for_all()
    {
        var drawn = new WorkflowBuilder()
            .Fork("outer", "left", "right")
            .Fork("inner", "x", "y", "z")
            .Task("x")
            .Task("y")
            .Task("z")
            .End("end")
            .Join("gather")
            .Task("check", """{"outcomes":[{"id":"done"},{"id":"back","returnsTo":["z"]}]}""")
            .Task("last")
            .Task("right")
            .Join("all", Procedures.Steps.JoinMode.WaitAll)
            .Finish("done")
            .Lines("outer.left > inner, inner.x > x, inner.y > y, inner.z > z, z > end, x > gather, y > gather")
            .Lines("gather > check, check.done > last, last > all, outer.right > right, right > all, all > done");

        var errors = DefinitionChecks.Errors(WorkflowDocument.Parse(drawn.Json), CheckFacts.None);

        errors.ShouldContain(error => error.Check == "join-of-dying-branch");
    }

    private static string Outcomes(params string[] ids) =>
        $$"""{"outcomes":[{{string.Join(",", ids.Select(id => $"{{\"id\":\"{id}\",\"vi\":\"{id}\"}}"))}}]}""";

    private static IEnumerable<string> SoundnessProblems(WorkflowBuilder drawn) =>
        CheckExamples
            .All(drawn.Json)
            .Where(problem => problem.Check == "soundness")
            .Select(problem => $"{problem.Severity} {problem.Node} {problem.Path}");

    [Fact]
    public void Five_thousand_steps_are_checked_and_too_many_states_give_a_warning()
    {
        var drawn = new WorkflowBuilder();
        for (var step = 0; step < 5000; step++)
            drawn.Task(
                $"s{step}",
                """{"outcomes":[{"id":"on","vi":"Tiếp"},{"id":"skip","vi":"Bỏ qua"},{"id":"back","vi":"Trả lại","returnsTo":["s0"]}]}"""
            );
        drawn.Finish("done");
        for (var step = 0; step < 5000; step++)
        {
            drawn.Line($"s{step}", "on", step == 4999 ? "done" : $"s{step + 1}");
            drawn.Line($"s{step}", "skip", step >= 4998 ? "done" : $"s{step + 2}");
        }
        CheckExamples
            .All(drawn.Json)
            .Where(problem => problem.Severity == Severity.Error)
            .Select(problem => $"{problem.Check} {problem.Node}")
            .Distinct()
            .Take(5)
            .ShouldBeEmpty();

        // Fifteen parallel loops have more states than the check explores.
        var wide = new WorkflowBuilder()
            .Fork("fork", [.. Enumerable.Range(0, 15).Select(n => $"b{n}")])
            .Join("join", Procedures.Steps.JoinMode.WaitAny)
            .Finish("done");
        for (var branch = 0; branch < 15; branch++)
        {
            foreach (var step in (string[])["x", "y", "z"])
                wide.Task($"{step}{branch}", Outcomes("on", "end"));
            wide.Line("fork", $"b{branch}", $"x{branch}");
            foreach (var (from, to) in new[] { ("x", "y"), ("y", "z") })
                wide.Line($"{from}{branch}", "on", $"{to}{branch}").Line($"{from}{branch}", "end", "join");
            wide.Line($"z{branch}", "on", "join").Line($"z{branch}", "end", "join");
        }
        wide.Line("join", "Done", "done");
        SoundnessProblems(wide).ShouldContain("Warning  ");
    }
}
