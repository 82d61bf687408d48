using Procedures.Api.OfficeFiles.Signatures;

namespace Procedures.Api.Tests.Papers.Signing;

/// <summary>A small file can draw millions of letters or lines. Its text is then not read.</summary>
public sealed class DensePdfTests
{
    private const long MostAllocated = 100_000_000;

    private static readonly byte[] Paper = PdfUpdate.PdfOf("<p>Trang đầu</p>");

    [Theory]
    [InlineData("letters")]
    [InlineData("letters within the bytes of a page")]
    [InlineData("lines")]
    [InlineData("forms within forms")]
    public void A_page_that_draws_too_much_is_not_laid_out(string what)
    {
        var update = new PdfUpdate(Paper);
        var drawsNext = Times(100, "/Next Do ");
        var file = what switch
        {
            "letters" => update.AddPageOf(Shown(new string('a', 3_000_000))),
            "lines" => update.AddPageOf(Times(100_000, "0 0 m 9 9 l S ")),
            "forms within forms" => update.AddPageOf(drawsNext, drawsNext, Shown(new string('a', 100))),
            _ => update.AddPageOf(Shown(new string('a', 1_000_000))),
        };
        var before = GC.GetAllocatedBytesForCurrentThread();

        var words = PdfWords.Read(file).Words;

        var allocated = GC.GetAllocatedBytesForCurrentThread() - before;
        allocated.ShouldBeLessThan(MostAllocated);
        words.ShouldBeEmpty();
    }

    [Fact]
    public void A_page_of_small_print_within_a_form_is_read()
    {
        var file = new PdfUpdate(Paper).AddPageOf("/Next Do", Shown(Times(4_000, "word ")));

        PdfWords.Read(file).Words.Count(word => word.Text == "word").ShouldBe(4_000);
    }

    private static string Shown(string text) => $"BT /F 1 Tf 9 400 Td ({text}) Tj ET";

    private static string Times(int count, string text) => string.Concat(Enumerable.Repeat(text, count));
}
