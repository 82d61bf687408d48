using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Steps;
using Procedures.Workflows.Tests.Organisations;
using Procedures.Workflows.Tests.Rules;
using Procedures.Workflows.Tests.Running;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>Behaviour of the shipped everyday procedures that a single scenario cannot cover.</summary>
public sealed class EverydayTests
{
    [Fact]
    public void A_proposal_from_a_meeting_is_submitted_automatically()
    {
        var province = ProvinceOn("2027-01-04");
        var meeting = province
            .Open(
                "cell-meeting",
                SceneTree.Cell,
                new Subject(Subject.OrganisationKind, null, SceneTree.Cell, "Chi bộ"),
                Actor.Clock,
                period: "2027-01"
            )
            .Case!;
        province
            .Complete(
                meeting,
                "meeting",
                new ExampleWork
                {
                    Data = new System.Text.Json.Nodes.JsonObject { ["proposal"] = "Xây cầu qua suối Ia Mơ" },
                }
            )
            .ShouldBeOfType<Accepted>();
        var proposal = province.Cases.Single(@case => @case.State.Procedure == "proposal");
        province.AdvanceTo(province.Now + TimeSpan.FromMinutes(1));
        (proposal.State.Title, string.Join(' ', proposal.State.WorkItems.Values.Select(item => item.Step))).ShouldBe(
            ("Xây cầu qua suối Ia Mơ", "handle")
        );
    }

    [Fact]
    public void Circulation_counts_attendees_and_home_visits_and_stays_open_for_the_rest()
    {
        var cell = Asked(
            "dissemination",
            "reach",
            "15-01-2027",
            new()
            {
                ["received.about"] = "Nghị quyết 57",
                ["variants.rural"] = "Bản nông thôn",
                ["variants.minority"] = "Bản vùng đồng bào",
                ["variants.urban"] = "Bản đô thị",
            },
            out var launchedUntil
        );
        launchedUntil.ShouldBe(new DateOnly(2027, 3, 5));
        cell.Roll =
        [
            .. cell.Roll,
            .. cell.Roll.Take(2).Select((member, at) => member with { Person = new PersonId(300 + at) }),
        ];
        Value.GetValue(cell.Preview("answer", "{}").Prefill, "text").Print().ShouldBe("Bản nông thôn");
        cell.On("03-02-2027")
            .Completes(
                "answer",
                data: """{"toldOn":"2027-02-03","roll":[{"member":203,"state":"exempt"},{"member":204,"state":"excused"},{"member":205,"state":"excused"},{"member":206,"state":"absent"}]}"""
            );
        Reached(cell).ShouldBe((18, 21, "85,71 %"));
        cell.Completes(
            "absentees",
            "left",
            data: """{"members":[{"member":204,"how":"at-home"},{"member":205,"how":"at-home"},{"member":206}]}"""
        );
        Reached(cell).ShouldBe((20, 21, "95,23 %"));
        cell.OpenSteps.ShouldBe("absentees");
    }

    [Fact]
    public void A_share_is_printed_without_decimals_if_whole_and_truncated_otherwise() =>
        (new Share(9, 12).Percent, new Share(7, 9).Percent).ShouldBe(("75 %", "77,77 %"));

    [Fact]
    public void The_programme_for_next_year_opens_in_December()
    {
        var province = ProvinceOn("2026-11-30", "work-programme");
        province.AdvanceTo(new DateOnly(2026, 12, 2));
        province
            .Cases.Where(@case => @case.State.Procedure == "work-programme")
            .Select(@case => @case.State.Occasion!.Period!.Id)
            .Distinct()
            .ShouldBe(["2027"]);
    }

    private static (int?, int?, string) Reached(ACase cell)
    {
        var shown = cell.State.Parent!.Progress!.Shown!.Value;
        var reached = Value.GetValue(shown, "reached").Whole;
        var expected = Value.GetValue(shown, "expected").Whole;
        return (reached, expected, new Share(reached ?? 0, expected ?? 1).Percent);
    }

    /// <summary>Opens the sub-case of a cell that a shipped procedure consults.</summary>
    private static ACase Asked(
        string procedure,
        string step,
        string day,
        Dictionary<string, string> given,
        out DateOnly until
    )
    {
        var asking = Shipped.Definition(procedure);
        var drawn = ((Consultation)asking.Nodes[step]).Opened.Opens[0].Drawn!;
        until = ShippedRules.Calendar.AddWorkingDays(
            ShippedRules.Day(day),
            ShippedRules
                .Book.GetValue(((Consultation)asking.Nodes[step]).AnswerWithin, ShippedRules.Day(day))
                .Duration.Duration.Amount
        );
        var @case = ACase.Unopened(drawn);
        @case.ParentDefinition = asking;
        var all = given
            .ToImmutableSortedDictionary(pair => pair.Key, pair => JsonSerializer.SerializeToElement(pair.Value))
            .SetItem(AnswerWorkflow.Until, JsonSerializer.SerializeToElement(until))
            .SetItem(AnswerWorkflow.Number, JsonSerializer.SerializeToElement("QT 2027/0001"));
        @case
            .On(day)
            .Does(
                new OpenCase(
                    new CaseId(new Guid(1, 0, 0, new byte[8])),
                    ATree.Id(6),
                    new Subject(Subject.OrganisationKind, null, ATree.Id(6), "Chi bộ 6"),
                    CaseJson.Empty
                )
                {
                    By = Actor.Clock,
                    Parent = new ParentCase(
                        new CaseId(new Guid(2, 0, 0, new byte[8])),
                        asking.VersionId,
                        step,
                        new ScopeKey(0, 6).Row
                    )
                    {
                        Given = all,
                    },
                }
            );
        return @case;
    }

    private static SimulatedProvince ProvinceOn(string day, string? recurring = null)
    {
        var scene = SceneTree.Build(new ScenarioScene(), Shipped.Tables, new ScenarioSubject());
        return new SimulatedProvince(
            scene,
            recurring is null
                ? Shipped.Definitions
                : Shipped.Definitions.Where(definition => definition.Id == recurring),
            Instant.StartOf(DateOnly.Parse(day, System.Globalization.CultureInfo.InvariantCulture))
                + TimeSpan.FromHours(8)
        );
    }
}
