using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Checks;

namespace Procedures.Workflows.Tests.Simulation;

/// <summary>The title and subject of a case, and the recipients of its notices.</summary>
public sealed class CaseNameTests
{
    private const string Proposal =
        """ "fields": [ { "id": "topic", "type": "text", "vi": "Nội dung", "en": "Topic" }, { "id": "to", "type": "organisation", "vi": "Gửi", "en": "To" } ] """;

    private static AProcedure Proposals() =>
        new AProcedure()
            .Node("start", "Elsa.Start")
            .Step("propose", Proposal, "done", "again<propose")
            .Task("last")
            .Finish("over")
            .Lines("start -> propose", "propose.done -> last", "last.done -> over");

    [Fact]
    public void A_case_about_an_organisation_is_named_after_the_organisation()
    {
        var @case = Proposals().OpenedAboutTheCell();
        @case.State.Subject.Name.ShouldBe("Chi bộ Mẫu 01");
        @case.State.Name.ShouldBe("Chi bộ Mẫu 01");
    }

    [Fact]
    public void A_field_names_the_case_once_it_is_filled_in_and_names_it_again_when_it_is_corrected()
    {
        var @case = Proposals().With("title", "\"propose.topic\"").OpenedAboutTheCell();
        @case.State.Name.ShouldBe("Chi bộ Mẫu 01");
        @case
            .Does("propose", "again", data: """{ "topic": "Sửa đường\n liên thôn" }""")
            .State.Name.ShouldBe("Sửa đường liên thôn");
        @case.Does("propose", data: """{ "topic": "Sửa cầu" }""").State.Name.ShouldBe("Sửa cầu");
        @case.State.Subject.Name.ShouldBe("Chi bộ Mẫu 01");
    }

    [Fact]
    public void An_organisation_field_gives_the_case_its_name_instead_of_its_id() =>
        Proposals()
            .With("title", "\"propose.to\"")
            .OpenedAboutTheCell()
            .Does("propose", data: $$"""{ "to": {{SceneTree.Commune}} }""")
            .State.Name.ShouldBe("Đảng bộ xã Mẫu 01");

    [Theory]
    [InlineData(false, "Sửa cầu, Đào mương")]
    [InlineData(true, "Chi bộ Mẫu 01")]
    public void A_column_names_the_case_with_all_its_rows_unless_its_list_is_private(bool isPrivate, string name)
    {
        var list = $$"""
            "fields": [ { "id": "rows", "type": "repeat", "vi": "Việc", "private": {{(isPrivate ? "true" : "false")}},
              "fields": [ { "id": "topic", "type": "text", "vi": "Nội dung" } ] } ]
            """;
        var @case = new AProcedure()
            .With("title", "\"propose.rows.topic\"")
            .Node("start", "Elsa.Start")
            .Step("propose", list)
            .Finish("over")
            .Lines("start -> propose", "propose.done -> over")
            .OpenedAboutTheCell();

        @case.Does("propose", data: """{ "rows": [ { "topic": "Sửa cầu" }, { "topic": "Đào mương" } ] }""");

        @case.State.Name.ShouldBe(name);
    }

    [Fact]
    public void A_restricted_field_is_not_used_as_the_title_and_fails_the_checks()
    {
        var drawn = new AProcedure()
            .With("title", "\"propose.topic\"")
            .Node("start", "Elsa.Start")
            .Step("propose", Proposal + """, "class": "C", "neutral": { "vi": "Bước nội bộ" } """)
            .Finish("over")
            .Lines("start -> propose", "propose.done -> over");
        drawn
            .OpenedAboutTheCell()
            .Does("propose", data: """{ "topic": "Khiển trách" }""")
            .State.Name.ShouldBe("Chi bộ Mẫu 01");
        CheckExamples
            .All(drawn.Json)
            .ShouldContain(problem => problem.Check == "secret-in-mail" && problem.Path == "title");
    }

    [Fact]
    public void One_subject_has_one_open_case_unless_the_workflow_allows_several()
    {
        var about = new Subject(Subject.OrganisationKind, null, SceneTree.Cell, "");
        var single = Proposals().OpenedAboutTheCell();
        single
            .Province.Open("test", SceneTree.Cell, about, ASimulatedCase.Secretary)
            .Decision.ShouldBeOfType<Refused>()
            .Refusal.Code.ShouldBe("already-open");
        var several = Proposals()
            .With("start", """{ "who": [ { "role": "cell-secretary", "of": "cell" } ], "single": false }""")
            .OpenedAboutTheCell();
        several
            .Province.Open("test", SceneTree.Cell, about, ASimulatedCase.Secretary)
            .Case.ShouldNotBeNull()
            .State.Number.ShouldBe("TT 2026/0002");
    }

    [Fact]
    public void A_committee_may_be_the_subject_and_a_notice_reaches_everybody_who_belongs_to_a_cell()
    {
        var drawn = new AProcedure()
            .With("subject", "\"organisation\"")
            .With("start", """{ "who": [ { "role": "committee-secretary", "of": "province" } ] }""")
            .Node("start", "Elsa.Start")
            .Node(
                "told",
                "Procedures.Notice",
                """{ "to": [ { "members": "cell" } ], "mail": { "subject": { "vi": "Mời họp" }, "text": { "vi": "Kính mời." } } }"""
            )
            .Task("last")
            .Finish("over")
            .Lines("start -> told", "told -> last", "last.done -> over")
            .Build();
        var province = new SimulatedProvince(
            SceneTree.Build(new ScenarioScene(), Scenarios.Shipped.Tables),
            [drawn],
            Instant.StartOf(new(2026, 1, 5))
        );
        var secretary = province.Organisations.Holders(Roles.CommitteeSecretary, SceneTree.Province, province.Today)[0];
        var by = new Actor(secretary.Person, secretary.Name, Roles.CommitteeSecretary, SceneTree.Province);
        province
            .Open("test", SceneTree.Commune, new Subject(Subject.OrganisationKind, null, SceneTree.Commune, ""), by)
            .Case.ShouldNotBeNull()
            .State.Name.ShouldBe("Đảng bộ xã Mẫu 01");
        province
            .Open("test", SceneTree.Cell, new Subject(Subject.OrganisationKind, null, SceneTree.Cell, ""), by)
            .Case.ShouldNotBeNull();
        province.Mails[^1].To.Length.ShouldBe(22);
    }
}
