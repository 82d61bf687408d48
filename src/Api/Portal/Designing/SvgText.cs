using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
using Procedures.Api.Application.Designing.Flowcharts.Diagrams;

namespace Procedures.Api.Portal.Designing;

/// <summary>Lines of text in SVG. It is written in C#, because Razor reserves the tag "text".</summary>
public sealed class SvgText : ComponentBase
{
    private const int Baseline = 11;

    [Parameter, EditorRequired]
    public IReadOnlyList<string> Lines { get; set; } = [];

    [Parameter]
    public int X { get; set; }

    /// <summary>The top of the first line.</summary>
    [Parameter]
    public int Y { get; set; }

    [Parameter]
    public string? CssClass { get; set; }

    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        foreach (var (index, line) in Lines.Index())
        {
            builder.OpenElement(0, "text");
            builder.AddAttribute(1, "class", CssClass);
            builder.AddAttribute(2, "x", X);
            builder.AddAttribute(3, "y", Y + Baseline + index * Diagram.LineHeight);
            // the space keeps the words apart when they are copied or read aloud
            builder.AddContent(4, line + " ");
            builder.CloseElement();
        }
    }
}
