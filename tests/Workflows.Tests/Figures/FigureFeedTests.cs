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
    public void A_stored_drawing_that_names_no_figure_keeps_feeding_its_own(string procedure)
    {
        var shipped = Read(procedure);

        FigureFeed.Of([shipped with { Feeds = null }]).ShouldNotBeNull().ShouldBe(shipped.Feeds);
    }

    [Fact]
    public void The_newest_version_decides()
    {
        var shipped = Read("admission");
        var other = new FigureFeed(FigureFeed.Transfers);

        FigureFeed.Of([shipped with { Feeds = other }, shipped]).ShouldBe(other);
        FigureFeed.Of([shipped with { Feeds = null }, shipped]).ShouldBeNull();
    }

    [Fact]
    public void Another_procedure_feeds_only_what_it_names()
    {
        var copy = Read("admission") with { Id = "our-admission" };

        FigureFeed.Of([copy]).ShouldBe(new FigureFeed(FigureFeed.Admissions));
        FigureFeed.Of([copy with { Feeds = null }]).ShouldBeNull();
    }

    private static Definition Read(string procedure) =>
        WorkflowDocument.Parse(File.ReadAllText(Path.Combine(Folder, procedure, "workflow.json"))).ToDefinition();
}
