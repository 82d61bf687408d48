using Procedures.Definitions;
using Procedures.Figures;

namespace Procedures.Workflows.Tests.Figures;

public sealed class FigureFeedTests
{
    private static readonly string Folder = Path.Combine(AppContext.BaseDirectory, "workflows");

    public static TheoryData<string> FedBeforeDrawingsSaidSo =>
        [
            "admission",
            "branch-congress",
            "cell-meeting",
            "dissemination",
            "proposal",
            "thematic-meeting",
            "transfer",
            "transfer-batch",
            "transfer-in",
            "work-programme",
        ];

    [Theory, MemberData(nameof(FedBeforeDrawingsSaidSo))]
    public void An_older_workflow_without_a_feed_keeps_its_default_feed(string procedure)
    {
        var shipped = Read(procedure);

        FigureFeed.Find([shipped with { Feeds = null }]).ShouldNotBeNull().ShouldBe(shipped.Feeds);
    }

    [Fact]
    public void The_newest_version_decides_the_feed()
    {
        var shipped = Read("admission");
        var transfers = new FigureFeed(FigureFeed.Transfers);

        FigureFeed.Find([shipped with { Feeds = transfers }, shipped]).ShouldBe(transfers);
        FigureFeed.Find([shipped with { Feeds = null }, shipped]).ShouldBeNull();
    }

    [Fact]
    public void A_copied_procedure_has_no_default_feed()
    {
        var copy = Read("admission") with { Id = "our-admission" };

        FigureFeed.Find([copy]).ShouldBe(new FigureFeed(FigureFeed.Admissions));
        FigureFeed.Find([copy with { Feeds = null }]).ShouldBeNull();
    }

    private static Definition Read(string procedure) =>
        WorkflowDocument.Parse(File.ReadAllText(Path.Combine(Folder, procedure, "workflow.json"))).ToDefinition();
}
