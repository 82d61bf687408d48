using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Running;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Rehearsing;

public sealed class RehearsalTests
{
    private const string OptionalDay = """{"id":"day","type":"date","future":true}""";
    private const string RequiredDay = """{"id":"day","type":"date","future":true,"required":true}""";
    private const string Days = """{"id":"days","type":"number","required":true}""";
    private const string IsLong = """{"field":"ask.days","op":"more-than","value":30}""";

    [Fact]
    public void Every_outcome_of_a_vote_and_both_sides_of_a_limit_are_reached()
    {
        var drawing = Asking(Days, """{"id":"scan","type":"file","required":true}""")
            .Vote("vote")
            .Decision("long", IsLong)
            .Approval("decide")
            .Finish("end")
            .Lines("ask > vote, vote > long, vote.not-reached > end, long.True > decide, long.False > end")
            .Lines("decide > end, decide.refuse > end")
            .Read();

        var rehearsal = Rehearsed.Of(drawing)!;

        rehearsal.Findings.ShouldBeEmpty();
        rehearsal.Reached.ShouldBe(Rehearsal.OutcomesOf(drawing), ignoreOrder: true);
    }

    [Fact]
    public void A_dead_end_on_a_side_path_comes_with_a_scenario_that_shows_it()
    {
        var drawing = Asking(Days, OptionalDay)
            .Decision("long", IsLong)
            .Wait("wait", "\"ask.day\"")
            .Finish("end")
            .Lines("ask > long, long.True > wait, long.False > end, wait > end");

        var finding = ShouldFind(drawing, FindingKind.DeadEnd, "wait");

        Play(drawing.Read(), finding.Steps).Faults.ShouldHaveSingleItem().Node.ShouldBe("wait");
    }

    [Fact]
    public void A_date_that_the_register_lacks_only_warns() =>
        ShouldFind(Waiting(Days, "subject.joinDate"), FindingKind.Stop, "wait");

    [Fact]
    public void An_optional_field_that_the_register_needs_is_a_dead_end()
    {
        var drawing = Asking("""{"id":"helper","type":"member"}""")
            .Register("note", """[{"kind":"helper-assigned","helper":"ask.helper","from":"today"}]""")
            .Finish("end")
            .Lines("ask > note, note > end");

        ShouldFind(drawing, FindingKind.DeadEnd, "note");
    }

    [Theory]
    [InlineData(IsLong, FindingKind.DeadEnd)]
    [InlineData("""{"field":"subject.joinDate","op":"is-not-empty"}""", FindingKind.Stop)]
    public void A_step_without_an_outcome_is_a_dead_end_only_if_earlier_answers_are_the_cause(
        string when,
        FindingKind kind
    )
    {
        var drawing = Asking(Days)
            .Task("check", $$"""{"outcomes":[{"id":"done","when":{{when}}}]}""")
            .Finish("end")
            .Lines("ask > check, check > end");

        ShouldFind(drawing, kind, "check");
    }

    [Fact]
    public void A_value_that_the_rehearsal_cannot_guess_only_warns()
    {
        var form = """
            {"fields":[{"id":"code","type":"text","required":true}],
             "checks":[{"id":"known","path":"code","that":{"field":"code","op":"is","value":"A7"}}]}
            """;

        ShouldFind(new WorkflowBuilder().Task("ask", form).Finish("end").Lines("ask > end"), FindingKind.Stop, "ask");
    }

    [Fact]
    public void A_required_number_between_impossible_limits_is_a_dead_end() =>
        ShouldFind(
            Waiting("""{"id":"days","type":"number","required":true,"min":9,"max":3}""", "today"),
            FindingKind.DeadEnd,
            "ask"
        );

    [Fact]
    public void A_loop_is_a_dead_end_only_if_none_of_its_steps_can_change_the_answer()
    {
        ShouldFind(LoopingTo("check"), FindingKind.DeadEnd, "long");
        Rehearsed.Of(LoopingTo("ask").Read())!.Findings.ShouldBeEmpty();

        static WorkflowBuilder LoopingTo(string step) =>
            Asking(Days)
                .Task("check")
                .Decision("long", IsLong)
                .Finish("end")
                .Lines($"ask > check, check > long, long.True > {step}, long.False > end");
    }

    [Fact]
    public void A_notice_to_an_optional_person_reaches_nobody()
    {
        var drawing = Asking("""{"id":"guide","type":"member"}""")
            .Activity("tell", "Procedures.Notice", """{"to":[{"person":"ask.guide"}]}""")
            .Finish("end")
            .Lines("ask > tell, tell > end");

        ShouldFind(drawing, FindingKind.NoticeToNobody, "tell");
    }

    [Theory]
    [InlineData("{}", FindingKind.DeadEnd)]
    [InlineData("""{"day":"2027-02-01"}""", FindingKind.Stop)]
    public void A_migration_is_a_dead_end_only_if_a_real_case_lacks_the_value(string entered, FindingKind kind)
    {
        var before = Waiting(OptionalDay, "today").Read();
        var after = Waiting(OptionalDay, "ask.day").Read(version: 2);
        var real = Play(
            before,
            [
                new() { Do = "open" },
                new()
                {
                    Do = "complete",
                    Step = "ask",
                    Data = JsonElement.Parse(entered),
                },
            ]
        );
        var move = new MoveRehearsal(before, "check", ImmutableSortedDictionary<string, string>.Empty, [real]);

        var rehearsal = move.Run(new(Rehearsed.Today), Rehearsed.Ground(), [after], Rehearsed.Cancellation)!;

        rehearsal.Findings.ShouldHaveSingleItem().Kind.ShouldBe(kind);
    }

    [Fact]
    public void Another_field_or_day_to_wait_for_changes_the_paths()
    {
        var version = Waiting(RequiredDay, "ask.day").Read();

        Rehearsal.HaveSamePaths(version, Waiting(RequiredDay, "ask.day").Read(version: 2)).ShouldBeTrue();
        Rehearsal.HaveSamePaths(version, Waiting(OptionalDay, "ask.day").Read()).ShouldBeFalse();
        Rehearsal.HaveSamePaths(version, Waiting(RequiredDay, "today").Read()).ShouldBeFalse();
    }

    [Fact]
    public void The_admission_is_rehearsed_without_a_finding()
    {
        var rehearsal = Rehearsed.Of(Shipped.Definition("admission"))!;

        rehearsal.Findings.ShouldBeEmpty();
        rehearsal.IsCutShort.ShouldBeFalse();
        rehearsal.Reached.Count.ShouldBeGreaterThanOrEqualTo(75);
    }

    private static WorkflowBuilder Asking(params string[] fields) =>
        new WorkflowBuilder().Task("ask", $$"""{"fields":[{{string.Join(',', fields)}}]}""");

    private static WorkflowBuilder Waiting(string field, string until) =>
        Asking(field)
            .Task("check")
            .Wait("wait", $"\"{until}\"")
            .Finish("end")
            .Lines("ask > check, check > wait, wait > end");

    private static RehearsalFinding ShouldFind(WorkflowBuilder drawing, FindingKind kind, string node)
    {
        var finding = Rehearsed.Of(drawing.Read())!.Findings.ShouldHaveSingleItem();
        (finding.Kind, finding.Node).ShouldBe((kind, node), finding.Sentence.En);
        return finding;
    }

    private static CaseState Play(Definition drawing, IEnumerable<ScenarioStep> steps)
    {
        var variant = new ScenarioCase("", new(Rehearsed.Today), [.. steps]);
        return ScenarioRun.Run(new(0, "", drawing.Id, [variant]), variant, Shipped.Tables, [drawing]).Case!.State;
    }
}
