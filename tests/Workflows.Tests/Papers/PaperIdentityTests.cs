using System.Text.RegularExpressions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Workflows.Tests.Organisations;
using Procedures.Workflows.Tests.Running;

namespace Procedures.Workflows.Tests.Papers;

public sealed class PaperIdentityTests
{
    private const string Report = """
        {"document":{"code":"BC","vi":"Báo cáo","series":"BC/ĐU","issuer":"handler","numberField":"number"}}
        """;

    private static WorkflowBuilder Workflow =>
        new WorkflowBuilder()
            .Task("draft")
            .Document("report", Report)
            .Task("send")
            .Finish("done")
            .Lines("draft > report, report > send, send > done");

    [Fact]
    public void An_officer_who_acts_on_behalf_of_a_cell_issues_the_paper_in_the_name_of_the_cell()
    {
        var day = new DateOnly(2026, 3, 3);
        Absence[] away = [new(ATree.Person(101), day, day, null), new(ATree.Person(102), day, day, null)];
        var @case = ACase.Of(Workflow, absences: away).On("03-03-2026");
        @case.Completes("draft");
        var officer = ACase.Officer with { Role = Roles.OrganisationOfficer, Organisation = ATree.Id(3) };

        @case.Completes("report", "issued", officer);

        var paper = @case.State.Papers.ShouldHaveSingleItem();
        paper.Issuer.ShouldBe(ATree.Id(6));
        paper.Number.ShouldBe("01-BC/CB");
    }

    [Theory]
    [InlineData("BB/CB", true)]
    [InlineData("BB/ĐU", false)]
    [InlineData("BB/ĐH", true)]
    [InlineData("BC/CB", false)]
    public void An_office_that_numbers_the_minutes_of_cells_by_hand_gets_no_such_line_on_other_papers(
        string series,
        bool takes
    )
    {
        var shipped = File.ReadAllText(ATree.RulesFile("papers.json"));
        var ofCells = new Regex("""(?<=number-minutes\.cell".*?"on": )false""", RegexOptions.Singleline);
        var rules = RuleBook.Load([ofCells.Replace(shipped, "true", count: 1)]);

        PaperIdentity.HasRoomForNumber(series, rules, new(2026, 3, 2)).ShouldBe(takes);
    }

    [Theory]
    [InlineData("01-BC/CB", "02-BC/CB")]
    [InlineData("02-BC/CB", "02a-BC/CB")]
    [InlineData("2", "02a-BC/CB")]
    public void A_correction_takes_the_next_number_but_never_that_of_its_original(string original, string correction)
    {
        var @case = ACase.Of(Workflow);
        @case.Completes("draft");
        @case.Completes("report", "issued", data: $$"""{"number":"{{original}}"}""");

        @case.Does(new CorrectPaper("BC", original, "20", "21", "Gõ nhầm") { By = ACase.Secretary });

        @case.Events.OfType<PaperIssued>().Last().Paper.Number.ShouldBe(correction);
    }
}
