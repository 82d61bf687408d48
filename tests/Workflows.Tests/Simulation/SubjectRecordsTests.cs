using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Workflows.Tests.Simulation;

/// <summary>What a form asks about the subject's own rows of the register.</summary>
public sealed class SubjectRecordsTests
{
    [Fact]
    public void Only_valid_sanctions_are_offered_and_the_chosen_one_fills_the_form()
    {
        var @case = new AProcedure()
            .Node("start", "Elsa.Start")
            .Step(
                "appeal",
                """
                "fields": [ { "id": "sanction", "type": "choice", "vi": "Quyết định khiếu nại", "optionsFrom": "records.sanction", "required": true },
                  { "id": "signedOn", "type": "date", "vi": "Ngày ký", "readOnly": true, "prefill": { "max": [ { "values": "records.sanction", "of": "signedOn", "that": { "field": "id", "op": "is", "value": { "field": "appeal.sanction" } } } ] } } ]
                """
            )
            .Finish("over")
            .Lines("start -> appeal", "appeal.done -> over")
            .OpenedAbout();
        Note("warning", "12-QĐ/ĐU", "2026-01-02", null);
        Note("reprimand", "3-QĐ/CB", "2025-03-04", RegisterRecord.Annulled);
        Note("removal", "40-QĐ/TU", "2026-01-03", null);
        var options = @case.Province.PreviewTask(@case.Case, @case.Item("appeal"), ASimulatedCase.Secretary).Options[
            "sanction"
        ];
        options
            .Select(option => option.Label.Vi)
            .ShouldBe(["Cảnh cáo, 12-QĐ/ĐU, từ ngày 02/01/2026", "Cách chức, 40-QĐ/TU, từ ngày 03/01/2026"]);
        @case
            .Tries("appeal", data: """{ "sanction": "2" }""")
            .ShouldBeOfType<Refused>()
            .Refusal.Errors.Keys.ShouldBe(["sanction"]);
        Value
            .GetValue(
                @case.Does("appeal", data: $$"""{ "sanction": "{{options[0].Id}}" }""").State.Visits["appeal"].Data,
                "signedOn"
            )
            .Print()
            .ShouldBe("02/01/2026");

        void Note(string grade, string decisionNo, string signedOn, string? state) =>
            @case.Province.Register.AddRecord(
                SceneTree.Official(5),
                null,
                new RegisterRecord(
                    0,
                    RecordKinds.Sanction,
                    DateOnly.Parse(signedOn, System.Globalization.CultureInfo.InvariantCulture),
                    null,
                    JsonSerializer.SerializeToElement(
                        new
                        {
                            grade,
                            decisionNo,
                            signedOn,
                        }
                    ),
                    state
                )
            );
    }

    [Fact]
    public void The_committees_of_the_subject_are_prefilled_as_recipients()
    {
        var @case = new AProcedure()
            .Node("start", "Elsa.Start")
            .Step(
                "report",
                """
                "fields": [ { "id": "to", "type": "repeat", "vi": "Báo cáo", "prefill": "subject.committees", "fields": [ { "id": "organisation", "type": "organisation", "vi": "Cấp ủy" } ] } ]
                """
            )
            .Finish("over")
            .Lines("start -> report", "report.done -> over");
        var secretary = @case
            .OpenedAbout()
            .Province.Organisations.PostAt(SceneTree.Grassroots, Roles.CommitteeSecretary, new(2026, 1, 5))
            .First()
            .Person;
        var about = @case.OpenedAbout(secretary);
        Value
            .GetValue(
                about.Province.PreviewTask(about.Case, about.Item("report"), ASimulatedCase.Secretary).Prefill,
                "to.organisation"
            )
            .Items.Select(at => at.Whole)
            .ShouldBe([SceneTree.Grassroots.Value]);
    }
}
