using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Steps;
using Procedures.Workflows.Tests.Simulation;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>
/// For each shipped step that gives a post or a seat, replays a scenario that reaches it, with a bar on the person who
/// gets the office.
/// </summary>
public sealed class EligibilityTests
{
    private const string Review = "under review",
        Removed = "removed from office";

    private static readonly string[] Bars = [Review, Removed, "suspended", "committee-suspended"];

    /// <summary>A restricted procedure with the default id, "test".</summary>
    private static readonly Definition Restricted = new AProcedure()
        .Node("start", "Elsa.Start")
        .Task("review")
        .Finish("over")
        .Lines("start -> review", "review.done -> over")
        .With("class", "\"C\"")
        .With("subject", "\"member\"")
        .Build();

    /// <summary>A review is left out, because nothing bars what it restores.</summary>
    public static TheoryData<string> ProceduresThatGiveOffices() =>
        [
            .. Shipped
                .Definitions.Where(definition => StepsThatGiveOffices(definition).Any())
                .Where(definition => !definition.Class.IsNeedToKnow() || definition.Circle is { IsPersonnel: true })
                .Select(definition => definition.Id),
        ];

    [Theory, MemberData(nameof(ProceduresThatGiveOffices)), Trait("group", "slow")]
    public void A_barred_person_is_refused_where_first_named_and_a_later_bar_leaves_a_way_on(string procedure)
    {
        var faults =
            from appointment in AppointmentsOf(procedure)
            from bar in Bars
            from fault in new[] { FaultOfEarlyBar(appointment, bar), FaultOfLateBar(appointment, bar) }
            where fault is not null
            select $"{appointment.Step}, {bar} ({appointment.Scenario.Name}): {fault}";
        string.Join('\n', faults).ShouldBeEmpty();
    }

    [Theory]
    [InlineData(Review, 1)]
    [InlineData(Removed, 0)]
    public void An_annulment_gives_the_former_secretary_the_post_back_unless_removed_meanwhile(string bar, int holders)
    {
        var scenario = Shipped.ScenarioNamed("21-who-leads-afterwards");
        var steps = scenario.Cases[0].Steps;
        var annulment = steps.Index().First(step => step.Item.Step == "annulment").Index;
        var run = Play(scenario, scenario.Cases[0] with { Steps = steps[..annulment] });
        Impose(bar, SceneTree.Secretary, run.Province);

        var province = run.After(steps[annulment] with { Expect = null }).Province;

        var secretaries = province.Organisations.PostAt(SceneTree.Cell, Roles.CellSecretary, province.Today);
        secretaries.Select(post => post.Person).ShouldBe(Enumerable.Repeat(SceneTree.Secretary, holders));
    }

    [Fact]
    public void A_score_can_be_raised_to_excellent_once_the_self_review_is_corrected()
    {
        var province = new AProvince("2026-11-02", null, "member-rating");
        var rating = province.About("member-rating", SceneTree.Official(5));
        var withoutCounts = new
        {
            points = 80,
            selfGrade = "good",
            assigned = (int?)null,
            above = (int?)null,
        };
        province.Does(rating, "self-review", data: withoutCounts);
        var raised = new { points = 92, proposed = "excellent" };
        province.Tries(rating, "cell-proposal", data: raised).ShouldBeOfType<Refused>();

        var visit = rating.State.Visits["self-review"];
        var counted = FormFields.Overlay(
            visit.Data,
            JsonSerializer.SerializeToElement(new { assigned = 10, above = 3 })
        );
        var officer = province.Holder("organisation-officer", SceneTree.Commune);
        var correction = new CorrectStep("self-review", counted, "Bổ sung") { By = officer };
        AProvince.RefusalText(province.Simulated.Handle(rating, correction)).ShouldBeEmpty();

        province.Tries(rating, "cell-proposal", data: raised).ShouldBeOfType<Accepted>();
    }

    /// <param name="Steps">the scenario's steps, up to the one at which the person gets the office</param>
    private sealed record Appointment(
        string Step,
        PersonId Person,
        Scenario Scenario,
        ScenarioRun Start,
        ScenarioStep[] Steps,
        ScenarioRun BeforeLastStep
    )
    {
        public bool IsRedoneForSubject =>
            BeforeLastStep.Case?.State is { } state && state.Subject.Person == Person && state.Visits.ContainsKey(Step);
    }

    private static string? FaultOfEarlyBar(Appointment appointment, string bar)
    {
        // a case's first form cannot know that a redone step will give the subject's office back
        if (appointment.IsRedoneForSubject)
            return null;
        var run = With(bar, appointment.Person, appointment.Start);
        var withoutBar = appointment.Start;
        foreach (var step in appointment.Steps)
        {
            run = run.After(step);
            withoutBar = withoutBar.After(step);
            if (run.Failures.Count == 0)
                continue;
            if (IsRefusedWhereNamed(run))
                return null;
            if (
                bar is Review or Removed
                || run.Refusal?.Code != "invalid"
                || run.Case!.State.Subject.Person is not null
            )
                return $"refused too late: {run.Cause!.Sentence}";
            // a suspension spoils the scenario's attendance and counts, so it begins after them
            run = With(bar, appointment.Person, withoutBar);
        }
        var isElected = run.Case!.Definition.Nodes.Values.OfType<Election>().Any();
        return bar == Review && isElected ? null : "the person gets the office";
    }

    /// <summary>
    /// The refusal is at a field that names a member, or at the first form of a case about the person.
    /// </summary>
    private static bool IsRefusedWhereNamed(ScenarioRun run)
    {
        var @case = run.Case!;
        if (run.Refusal is not { } refusal)
            return false;
        if (@case.State.Subject.Person is not null)
            return @case.State.Visits.IsEmpty;
        var fields = @case.State.WorkItems.Values.SelectMany(item => @case.Definition.Step(item.Step).Fields);
        return refusal.Errors.Any(error =>
            fields.Any(field => field.Id == Errors.FieldOf(error.Key) && NamesMember(field))
            && error.Value.Any(sentence => sentence.En.EndsWith("before continuing.", StringComparison.Ordinal))
        );
    }

    private static bool NamesMember(Field field) => field.Type == FieldType.Member || field.Fields.Any(NamesMember);

    private static string? FaultOfLateBar(Appointment appointment, string bar)
    {
        // a suspension changes the number of ballots, so the examples give the counts
        var lastStep = appointment.Steps[^1] with { OfKind = null };
        var run = With(bar, appointment.Person, appointment.BeforeLastStep).After(lastStep);
        var @case = run.Case!;
        if (@case.State.Faults.Any())
            return "the case has a fault";
        var mayWithdraw = run.Province.Interrupts(@case).Any(interrupt => interrupt.Command == "withdraw");
        var goesOn = run.Failures.Count == 0 && OfficesGiven(@case).Any(given => given.Step == appointment.Step);
        return goesOn || mayWithdraw || IsRefusedWhereNamed(run) || CanBeReopenedToNameAnother(run)
            ? null
            : $"no way on: {run.Cause?.Sentence}";
    }

    private static bool CanBeReopenedToNameAnother(ScenarioRun run)
    {
        var province = run.Province;
        var @case = run.Case!;
        var naming = @case.State.Visits.Where(visit =>
            @case.Definition.Nodes.GetValueOrDefault(visit.Key) is HumanStep step
            && Nominations.List(@case.Definition, step, visit.Value.Data).Any()
        );
        var attempts =
            from visit in naming
            from post in province.Organisations.AllPosts
            let officer = new Actor(post.Person, post.Name, post.Role, post.Organisation)
            select province.Handle(@case, new ReopenFrom(visit.Key, "Chọn người khác") { By = officer });
        return attempts.OfType<Accepted>().Any();
    }

    private static ScenarioRun With(string bar, PersonId person, ScenarioRun run)
    {
        var copy = run.After(new());
        Impose(bar, person, copy.Province);
        return copy;
    }

    private static void Impose(string bar, PersonId person, SimulatedProvince province)
    {
        var today = province.Today;
        var member = province.Register.Member(person, today, province.Now)!;
        if (bar == Review)
        {
            var about = new Subject(Subject.Member, person, null, "");
            province.Open(Restricted.Id, member.Cell, about, Actor.Clock).Case.ShouldNotBeNull();
        }
        else if (bar == Removed)
        {
            var grade = JsonSerializer.SerializeToElement(new { grade = Sanctions.Removal });
            province.Register.AddRecord(person, null, new(0, RecordKinds.Sanction, today, null, grade));
        }
        else
            province.Record(MemberMark.Find(bar)!.Set(member, true), today);
    }

    private static IEnumerable<string> StepsThatGiveOffices(Definition definition) =>
        from node in definition.Nodes.Values
        let effects = (node as HumanStep)?.Effects ?? (node as RegisterChange)?.Effects ?? []
        where effects.Any(effect => effect.Kind is "post-given" or "seats-set" && !GivesBack(effect))
        select node.Id;

    private static bool GivesBack(Effect effect) =>
        effect.Values.Values.OfType<LiteralTerm>().Any(term => term.Value.Print() == SeatsSet.Former);

    /// <summary>
    /// Finds a scenario for each such step. Steps that give offices only on a side path may have none.
    /// </summary>
    private static List<Appointment> AppointmentsOf(string procedure)
    {
        var wanted = StepsThatGiveOffices(Shipped.Definitions.Single(definition => definition.Id == procedure))
            .ToList();
        var found = new List<Appointment>();
        var variants =
            from file in Shipped.Scenarios()
            where file.Scenario.Procedure == procedure
            from variant in file.Scenario.Cases
            // an example would choose somebody else in place of the barred person
            orderby variant.Steps.Any(step => $"{step.Data}".Contains("@official", StringComparison.Ordinal)) descending
            select (file.Scenario, variant);
        foreach (var (scenario, variant) in variants.TakeWhile(_ => wanted.Count > 0))
        {
            ScenarioStep[] steps =
            [
                .. variant.Steps.Select(step =>
                    step.Expect?.Refused is null ? step with { Expect = null } : new() { At = step.At }
                ),
            ];
            var start = Play(scenario, variant with { Steps = [] });
            var run = start;
            foreach (var (index, step) in steps.Index())
            {
                var before = run;
                run = run.After(step);
                foreach (var (giving, person) in OfficesGiven(run.Case))
                    if (wanted.Remove(giving))
                        found.Add(new(giving, person, scenario, start, steps[..(index + 1)], before));
            }
        }
        found.ShouldNotBeEmpty($"No scenario of {procedure} gives an office.");
        return found;
    }

    private static IEnumerable<(string Step, PersonId Person)> OfficesGiven(SimulatedCase? @case) =>
        from change in @case?.Events.OfType<RegisterChanged>() ?? []
        from effect in change.Effects
        let person = (effect as PostGiven)?.Of ?? (effect as SeatsSet)?.Rows.FirstOrDefault()?.Member
        where person is not null
        select (change.Step, person.Value);

    private static ScenarioRun Play(Scenario scenario, ScenarioCase variant) =>
        ScenarioRun.Run(
            scenario,
            variant,
            ScenarioSetting.Create(variant.Given.Scene ?? new(), variant.Given.Subject ?? new(), Shipped.Tables),
            Shipped.Definitions.Add(Restricted),
            checksReplay: false
        );
}
