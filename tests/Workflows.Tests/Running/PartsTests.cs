using Procedures.Definitions;
using Procedures.Running;
using Procedures.Workflows.Tests.Steps;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>A step that is done in parts: a reading is announced, then held. Twenty in the base, fourteen must listen.</summary>
public sealed class PartsTests
{
    private const string Planned = """{"plannedOn":"2026-03-05"}""";

    private static ACase Opened(string json = "{}")
    {
        var drawn = new WorkflowBuilder()
            .Task("reading", """{"outcomes":["heard","no-meeting"]}""")
            .Decision("enough", """{"field":"reading.needed","op":"is","value":14}""")
            .Task("last")
            .Finish("done")
            .Lines("reading.heard > enough, enough.True > last, enough.False > done, last > done");
        var @case = Unopened(drawn.Read().WithReading("reading", json));
        @case.Open();
        return @case;
    }

    private static string Listened(int listeners, string on = "2026-03-05") =>
        $$"""{"readOn":"{{on}}","listeners":{{listeners}}}""";

    [Fact]
    public void Each_part_asks_for_its_own_fields_and_leads_to_the_next_at_the_same_step()
    {
        var @case = Opened();
        @case.Preview("reading", "{}").Step!.Fields.Select(field => field.Id).ShouldBe(["plannedOn"]);
        var announced = @case.Completes("reading", data: Planned);
        announced.Answer.Outcome.ShouldBe("announce");
        (@case.OpenSteps, @case.Item("reading").Part).ShouldBe(("reading", "read"));
        @case.State.Visits.ShouldNotContainKey("reading");
        @case.Preview("reading", "{}").Step!.Fields.Select(field => field.Id).ShouldBe(["readOn", "listeners"]);
        @case
            .RefusesAt("listeners", @case.On("05-03-2026").Completing("reading", data: Listened(21)))
            .ShouldBe("More listeners than members.");
    }

    [Fact]
    public void Values_of_an_earlier_part_are_available_at_once_and_stored_with_the_step()
    {
        var @case = Opened();
        @case.Completes("reading", data: Planned);
        var offer = @case.Preview("reading", "{}");
        offer.Prefill.GetProperty("readOn").GetString().ShouldBe("2026-03-05");
        offer.Sheet!.Numbers.ShouldHaveSingleItem().Value.ShouldBe(14);
        @case
            .On("05-03-2026")
            .Completes("reading", data: Listened(15))
            .Answer.ShouldBe(new Answer("heard", new("Có mặt 15, cần 14", "15 came, 14 needed")));
        var visit = @case.State.Visits["reading"];
        (
            visit.Count,
            visit.EventDate,
            Value.GetValue(visit.Data, "plannedOn").Day,
            Value.GetValue(visit.Data, "listeners").Whole
        ).ShouldBe((1, new DateOnly(2026, 3, 5), new DateOnly(2026, 3, 5), 15));
        @case.State.Parts.ShouldBeNull();
        // the decision looked at what the step found
        @case.OpenSteps.ShouldBe("last");
    }

    [Fact]
    public void A_result_that_leads_back_begins_with_the_first_part_again()
    {
        var @case = Opened();
        @case.Completes("reading", data: Planned);
        @case.On("05-03-2026").Completes("reading", data: Listened(13)).Answer.Outcome.ShouldBe("no-meeting");
        (@case.OpenSteps, @case.Item("reading").Part, @case.State.Visits["reading"].Outcomes["no-meeting"]).ShouldBe(
            ("reading", "announce", 1)
        );
    }

    [Fact]
    public void The_deadline_of_the_step_runs_on_from_part_to_part()
    {
        var @case = Opened("""{"deadline":{"rule":"sla.admission.opinions","ladder":"ladder.internal"}}""");
        var before = @case.DeadlineOf("reading");
        @case.On("03-03-2026").Completes("reading", data: Planned);
        var after = @case.DeadlineOf("reading");
        (after.Id, after.Due, after.WorkItem).ShouldBe((before.Id, before.Due, @case.Item("reading").Id));
    }

    [Fact]
    public void A_finished_part_can_be_undone_by_its_author()
    {
        var @case = Opened();
        var item = @case.Item("reading").Id;
        @case.Completes("reading", data: Planned);
        @case.Does(new TakeBack(item) { By = Secretary });
        (@case.Item("reading").Id, @case.Item("reading").Part).ShouldBe((item, "announce"));
    }

    [Fact]
    public void Voiding_a_part_needs_a_reason_and_reopens_it_with_its_values()
    {
        var @case = Opened();
        @case.Completes("reading", data: Planned);
        var finished = @case.State.Parts!["reading"].Finished.Single();
        @case.Refuses(
            new VoidPart(@case.Item("reading").Id, finished.Number, " ") { By = Secretary },
            "reason-missing"
        );
        @case.Refuses(
            new VoidPart(@case.Item("reading").Id, finished.Number, "Nhầm ngày") { By = Stranger },
            "not-yours"
        );
        @case.Refuses(new VoidPart(@case.Item("reading").Id, 99, "Nhầm ngày") { By = Secretary }, "no-such-part");
        @case.Does(new VoidPart(@case.Item("reading").Id, finished.Number, "Nhầm ngày") { By = Secretary });
        @case.Item("reading").Part.ShouldBe("announce");
        @case.Preview("reading", "{}").Prefill.GetProperty("plannedOn").GetString().ShouldBe("2026-03-05");
        @case.Completes("reading", data: """{"plannedOn":"2026-03-06"}""");
        @case.State.Parts!["reading"].Finished.Select(part => part.Voided).ShouldBe(["Nhầm ngày", null]);
        @case.On("06-03-2026").Completes("reading", data: Listened(14, "2026-03-06"));
        Value.GetValue(@case.State.Visits["reading"].Data, "plannedOn").Day.ShouldBe(new DateOnly(2026, 3, 6));
    }
}
