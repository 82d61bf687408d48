using Microsoft.Playwright;

namespace Procedures.Journeys.Designer;

/// <summary>Measures what the browser has drawn.</summary>
internal static class Legibility
{
    /// <summary>The labels that overflow their card or chip, in the widest common font or in the tallest.</summary>
    public static async Task<string[]> OverflowingLabelsAsync(this IPage page)
    {
        var inWideFont = await OverflowingAsync(page);
        await page.EvaluateAsync("""() => document.documentElement.style.setProperty('--text', '"Noto Sans"')""");
        var inTallFont = await OverflowingAsync(page);
        await page.EvaluateAsync("() => document.documentElement.style.removeProperty('--text')");
        return [.. inWideFont, .. inTallFont];
    }

    private static Task<string[]> OverflowingAsync(IPage page) =>
        page.Locator(".card-name, .card-caption, .chip-text")
            .EvaluateAllAsync<string[]>(
                """
                boxes => boxes.filter(box => {
                  const range = document.createRange();
                  range.selectNodeContents(box);
                  const words = range.getBoundingClientRect(), edge = box.closest('.card, .path-chip').getBoundingClientRect();
                  return box.textContent !== '' && (words.right > edge.right + 1 || words.bottom > edge.bottom + 1 || words.top < edge.top - 1);
                }).map(box => box.textContent)
                """
            );

    /// <summary>The lines of the canvas that pass through a card.</summary>
    public static Task<string[]> CrossingLinesAsync(this IPage page) =>
        page.Locator("path.line")
            .EvaluateAllAsync<string[]>(
                """
                lines => {
                  const cards = [...document.querySelectorAll('.card')].map(card => card.getBoundingClientRect());
                  const isOnCard = ({ x, y }) => cards.some(c => x > c.left + 3 && x < c.right - 3 && y > c.top + 3 && y < c.bottom - 3);
                  return lines.filter(line => {
                    const toScreen = line.getScreenCTM();
                    const points = Array.from({ length: line.getTotalLength() / 20 }, (_, n) => line.getPointAtLength(n * 20));
                    return points.some(point => isOnCard(point.matrixTransform(toScreen)));
                  }).map(line => line.closest('[data-id]').dataset.id);
                }
                """
            );
}
