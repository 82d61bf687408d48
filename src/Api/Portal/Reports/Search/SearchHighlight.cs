using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Components;
using Procedures.Api.Application.Shared;

namespace Procedures.Api.Portal.Reports.Search;

/// <summary>Renders a text with the search terms highlighted.</summary>
internal static partial class SearchHighlight
{
    /// <param name="searchTerms">from <see cref="SearchWords.Split"/></param>
    public static RenderFragment Render(string text, string[] searchTerms) =>
        builder =>
        {
            foreach (var piece in Word().Split(text))
            {
                if (SearchWords.Split(piece) is [var word] && searchTerms.Contains(word))
                {
                    builder.OpenElement(0, "mark");
                    builder.AddContent(1, piece);
                    builder.CloseElement();
                }
                else
                {
                    builder.AddContent(2, piece);
                }
            }
        };

    [GeneratedRegex(@"([\p{L}\p{M}]+|[0-9]+)")]
    private static partial Regex Word();
}
