using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Procedures.Api.Application.Flowcharts;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Portal.Shared.Icons;
using Procedures.Api.Tests.Endpoints;
using Procedures.Definitions;
using Procedures.Steps;
using Procedures.Tests;

namespace Procedures.Api.Tests.Drawings;

public sealed class FlowchartTests(AHost host) : IClassFixture<AHost>
{
    private ViewContext Context =>
        host
            .Factory.Services.GetRequiredService<Views>()
            .Context(host.Factory.Services.GetRequiredService<DemoHand>().Viewer(new(1)), Language.Vietnamese);

    private static IEnumerable<Definition> Shipped =>
        Directory
            .GetDirectories(Repository.Workflows)
            .Select(folder => Path.Combine(folder, "workflow.json"))
            .Where(File.Exists)
            .Select(file => WorkflowDocument.Parse(File.ReadAllText(file)).ToDefinition());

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

    [Fact]
    public void In_no_shipped_drawing_a_line_crosses_a_card_or_a_caption_is_cut()
    {
        var faults = new List<string>();
        foreach (var definition in Shipped.SelectMany(whole => new[] { whole, whole.ForOutsiders() }))
        {
            var chart = Flowchart.Of(definition, Context);
            foreach (var card in chart.Nodes)
            {
                if (string.Join(' ', CardText.CaptionOn(card)) != card.Told.Line)
                    faults.Add($"{definition.Id}: {card.Id} is cut");
                foreach (
                    var line in chart.Lines.Where(line =>
                        line.Points.Zip(line.Points.Skip(1)).Any(part => Crosses(part.First, part.Second, card))
                    )
                )
                    faults.Add($"{definition.Id}: {line.From}.{line.Port} crosses {card.Id}");
            }
        }
        faults.ShouldBeEmpty();

        static bool Crosses(Spot a, Spot b, FlowchartNode card) =>
            Math.Min(a.X, b.X) < card.X + card.Width
            && Math.Max(a.X, b.X) > card.X
            && Math.Min(a.Y, b.Y) < card.Y + card.Height
            && Math.Max(a.Y, b.Y) > card.Y;
    }

    /// <summary>The designer is held to the same files (canvas/geometry.test.ts), which its test writes.</summary>
    [Theory]
    [InlineData("admission")]
    [InlineData("recognition")]
    public void A_procedure_is_drawn_on_a_case_as_in_the_designer(string procedure)
    {
        var definition = WorkflowDocument
            .Parse(File.ReadAllText(Path.Combine(Repository.Root, "workflows", procedure, "workflow.json")))
            .ToDefinition();
        var chart = Flowchart.Draw(definition, Context, node => new("ahead", "", Line: "", ""));
        var cards = chart.Nodes.Select(card =>
            string.Create(CultureInfo.InvariantCulture, $"{card.Id} {card.X} {card.Y} {card.Width} {card.Height}")
        );
        var drawn = chart.Lines.Select(line => $"{line.From}:{line.Port}>{line.To} {LineRoute.Path(line.Points)}");
        var expected = File.ReadAllLines(
            Path.Combine(Repository.Root, "tests", "Examples", "drawings", procedure + ".txt")
        );
        cards.Concat(drawn).Order(StringComparer.Ordinal).ShouldBe(expected.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Every_kind_of_step_is_drawn_with_its_icon()
    {
        foreach (var kind in StepKinds.All)
            IconFiles.Drawing(kind.Icon).ShouldNotBeNullOrEmpty(kind.TypeName);
    }
}
