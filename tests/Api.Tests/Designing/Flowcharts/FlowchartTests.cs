using Procedures.Api.Application.Designing.Flowcharts;
using Procedures.Api.Application.Designing.Flowcharts.Diagrams;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Portal.Shared.Icons;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Definitions;
using Procedures.Steps;
using Procedures.Tests;

namespace Procedures.Api.Tests.Designing.Flowcharts;

[Collection<WithOwnCases>]
public sealed class FlowchartTests(AHost host)
{
    private ViewContext Context =>
        host
            .Factory.Services.GetRequiredService<ViewContexts>()
            .Context(host.Factory.Services.GetRequiredService<DemoActor>().Viewer(new(1)), Language.Vietnamese);

    private static readonly Definition[] Shipped =
    [
        .. Directory
            .GetDirectories(Repository.Workflows)
            .Select(folder => Path.Combine(folder, "workflow.json"))
            .Where(File.Exists)
            .Select(file => WorkflowDocument.Parse(File.ReadAllText(file)).ToDefinition()),
    ];

    private static Definition Admission => Shipped.Single(definition => definition.Id == "admission");

    /// <summary>Each procedure whole, for outsiders, and for somebody who may know every second step.</summary>
    private static IEnumerable<Definition> ForEveryReader =>
        Shipped.SelectMany(whole =>
        {
            var half = whole.Nodes.Keys.Order(StringComparer.Ordinal).Where((_, index) => index % 2 == 0);
            return new[] { whole, whole.ForOutsiders(), whole.WithOnlyVisibleSteps([.. half]).ForOutsiders() };
        });

    [Fact]
    public void Steps_have_the_numbers_and_phases_that_the_designer_shows()
    {
        var phases = Shipped.SelectMany(definition =>
            definition.Layout.Phases.Select(phase =>
                $"{definition.Id} {phase.Title.Vi}: {string.Join(", ", phase.Steps.Select(step => $"{step.Number} {step.Id}"))}"
            )
        );
        phases.ShouldBe(
            File.ReadAllLines(Path.Combine(Repository.Root, "tests", "Examples", "drawings", "phases.txt")),
            ignoreOrder: true
        );
    }

    /// <summary>The designer's diagram.test.ts writes the file.</summary>
    [Fact]
    public void Steps_have_the_rows_and_arrows_that_the_designer_shows()
    {
        var expected = File.ReadAllLines(Path.Combine(Repository.Root, "tests", "Examples", "drawings", "rows.txt"))
            .ToLookup(line => line.Split(' ')[0]);
        foreach (var definition in Shipped)
        {
            var grid = new StepGrid(new(definition), columns: 5, _ => true);
            grid.Rows.Select(row => $"{definition.Id} {Describe(row, grid)}").ShouldBe(expected[definition.Id]);
        }

        static string Describe(GridRow row, StepGrid grid)
        {
            var steps = string.Join(' ', row.Cells.Select(cell => cell.Step.Id));
            var bent = grid.Links.Where(link => link.Kind != LinkKind.Next && link.From.Row == row);
            var arrows = bent.Select(link =>
                $"; {link.Kind.ToString().ToLowerInvariant()} {link.Line.From}:{link.Line.Port}>{link.Line.To}"
            );
            return $"{row.Band} {row.Depth} {row.Cells[0].Column}: {steps}{string.Concat(arrows)}";
        }
    }

    [Theory]
    [InlineData(Flowchart.NarrowWidth, "all")]
    [InlineData(Flowchart.NarrowWidth, "none")]
    [InlineData(Flowchart.WideWidth, "all")]
    [InlineData(Flowchart.WideWidth, "none")]
    public void Nothing_overlaps_or_is_cut_and_no_arrow_crosses_a_card_or_a_chip(int width, string unfolded)
    {
        foreach (var definition in ForEveryReader)
            DiagramFaults
                .Of(Flowchart.Build(definition, Context).Draw(width, new(unfolded)))
                .ShouldBeEmpty(definition.Id);
    }

    [Fact]
    public void The_api_gets_every_step_and_every_line_with_a_route_past_the_cards()
    {
        foreach (var definition in ForEveryReader)
        {
            var view = Flowchart.Build(definition, Context).ToView();
            view.Nodes.Select(node => node.Id).ShouldBe(definition.Nodes.Keys, ignoreOrder: true);
            view.Lines.Select(line => new Line(line.From, line.Port, line.To)).ShouldBe(definition.Lines);
            view.Lines.Where(line => line.Points.Count < 2).ShouldBeEmpty();
            foreach (var node in view.Nodes)
            {
                var box = new Bounds((int)node.X, (int)node.Y, (int)node.Width, (int)node.Height);
                view.Lines.Where(line => DiagramFaults.Crosses(line.Points, box)).ShouldBeEmpty(definition.Id);
            }
        }
    }

    [Fact]
    public void No_chip_names_or_counts_a_secret_step()
    {
        var secret = Admission["political-review"];
        var outside = Flowchart.Build(Admission.ForOutsiders(), Context);
        outside.Draw(Flowchart.WideWidth, Unfolding.All).Chips.ShouldNotContain(chip => chip.Target == secret.Id);
        ChipUnderResults(Flowchart.Build(Admission, Context)).ShouldBe("↳ 2 lối khác");
        ChipUnderResults(outside).ShouldStartWith("↩ Chưa rõ");

        static string ChipUnderResults(Flowchart chart)
        {
            var diagram = chart.Draw(Flowchart.WideWidth, Unfolding.None);
            var box = diagram.Cards.Single(card => card.Id == "verification-results").Box;
            return diagram.Chips.First(chip => chip.Box.X == box.X && chip.Box.Y > box.Y).Text;
        }
    }

    [Fact]
    public void The_paths_that_a_case_took_are_unfolded_and_marked()
    {
        var branch = new Line("cell-vote", "not-reached", "missed-threshold-report");
        var jump = new Line("dossier-appraisal", "meet-again", "cell-committee-check");
        var chart = new Flowchart(Admission, Context, NoteOf, branch, jump);

        var diagram = chart.Draw(Flowchart.WideWidth, Unfolding.None);

        diagram.Arrows.Where(arrow => arrow.IsTaken).Select(arrow => arrow.Line).ShouldBe([branch]);
        diagram.Chips.Where(chip => chip.IsTaken).Select(chip => chip.Target).ShouldBe([jump.To, branch.To]);
        diagram.Cards.ShouldNotContain(card => card.Id == "readmission-check");

        FlowchartNote NoteOf(Node node) => new(node.Id == branch.To ? "waiting" : "ahead", "", "", "");
    }

    [Fact]
    public void A_folded_parallel_branch_shows_where_it_goes_on()
    {
        var chips = Flowchart.Build(Admission, Context).Draw(Flowchart.WideWidth, Unfolding.None).Chips;
        chips.Select(chip => chip.Text).ShouldContain("↳ Đã đủ ý kiến: Hồ sơ đã đủ (11)");
    }

    [Fact]
    public void Every_chip_leads_to_a_diagram_that_shows_its_target()
    {
        var chart = Flowchart.Build(Admission, Context);
        var unfolding = new Unfolding("13-nonsense");
        var chips = chart.Draw(Flowchart.WideWidth, unfolding).Chips;
        chips.Single(chip => chip.Text == "− Thu gọn").Unfolding.ShouldBe(Unfolding.None);
        foreach (var chip in chips)
            chart
                .Draw(Flowchart.WideWidth, chip.Unfolding ?? unfolding)
                .Cards.ShouldContain(card => card.Id == chip.Target);
    }

    [Fact]
    public async Task A_link_on_the_case_page_unfolds_side_paths_without_the_restricted_step()
    {
        var address = $"/cases/{(await host.OpenAdmissionAsync()).Text("id")}?tab=diagram";
        var page = await Visitor.AtAsync(host, host.Secretary, address);
        page.Page.QuerySelector("#on-phone-readmission-check").ShouldBeNull();

        await page.OpenAsync(page.Values(".chart > p > a", "href").Single());

        page.Page.QuerySelector("#on-phone-readmission-check").ShouldNotBeNull();
        page.Page.DocumentElement.OuterHtml.ShouldNotContain("political-review");
    }

    [Fact]
    public void A_word_that_is_wider_than_a_card_is_broken()
    {
        var word = new string('a', 50);
        var lines = TextMetrics.Name.Wrap(word, width: 100);
        string.Concat(lines).ShouldBe(word);
        lines.Max(TextMetrics.Name.WidthOf).ShouldBeLessThanOrEqualTo(100);
    }

    [Fact]
    public void Every_kind_of_step_has_its_icon()
    {
        foreach (var kind in StepKinds.All)
            IconFiles.ShapesOf(kind.Icon).ShouldNotBeNullOrEmpty(kind.TypeName);
    }
}
