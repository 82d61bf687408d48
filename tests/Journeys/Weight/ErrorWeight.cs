using Microsoft.Playwright;

namespace Procedures.Journeys.Weight;

/// <summary>The whole height of a page, with its rows of people: before it is sent, and after one error.</summary>
internal sealed record ErrorWeight(string Name, int Before, int After)
{
    public const double MostGrowth = 1.3;

    /// <summary>The two screens of a meeting are measured together, because an error may lead from one to the other.</summary>
    private const string Measure = """
        () => {
          document.querySelector('form[data-screen]')?.removeAttribute('data-screen');
          return document.documentElement.scrollHeight;
        }
        """;

    public double Growth => (double)After / Before;

    public static Task<int> HeightOfAsync(IPage page) => page.EvaluateAsync<int>(Measure);
}
