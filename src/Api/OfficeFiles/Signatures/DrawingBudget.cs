using UglyToad.PdfPig;
using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Filters;
using UglyToad.PdfPig.Geometry;
using UglyToad.PdfPig.Graphics.Operations;
using UglyToad.PdfPig.Logging;
using UglyToad.PdfPig.Outline.Destinations;
using UglyToad.PdfPig.Parser;
using UglyToad.PdfPig.Tokenization.Scanner;
using UglyToad.PdfPig.Tokens;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>
/// Measures what the pages of a PDF draw, without laying them out. Laying out takes hundreds of bytes for each letter
/// and line, and a few compressed bytes can expand to millions of them. So a file is measured first.
/// </summary>
internal static class DrawingBudget
{
    /// <summary>A mark is one operation, or one byte of an operation that shows text.</summary>
    private const int MaxMarksOnPage = 200_000;
    private const int MaxMarksInFile = 4_000_000;
    private const int MaxBytesOfPage = 2 * 1024 * 1024;
    private const int MaxFormDepth = 16;

    /// <exception cref="InvalidDataException">The file draws too much.</exception>
    public static void Check(PdfDocument pdf)
    {
        pdf.AddPageFactory<MeasuredPage, PageMeter>();
        var marks = 0;
        foreach (var page in pdf.GetPages<MeasuredPage>())
            Require((marks += page.Marks) <= MaxMarksInFile);
    }

    /// <summary>Lays out each page after it has been measured. The caller limits the number of pages.</summary>
    /// <exception cref="InvalidDataException">A page draws too much.</exception>
    public static IEnumerable<Page> CheckedPages(PdfDocument pdf)
    {
        pdf.AddPageFactory<MeasuredPage, PageMeter>();
        for (var number = 1; number <= pdf.NumberOfPages; number++)
        {
            Require(pdf.GetPage<MeasuredPage>(number).Marks <= MaxMarksOnPage);
            yield return pdf.GetPage(number);
        }
    }

    private static void Require(bool fits)
    {
        if (!fits)
            throw new InvalidDataException("The file has too many drawing operations.");
    }

    private sealed record MeasuredPage(int Marks);

    /// <summary>PdfPig creates this class by reflection, and requires these constructor parameters.</summary>
    private sealed class PageMeter(
        IPdfTokenScanner scanner,
        IResourceStore resources,
        ILookupFilterProvider filters,
        IPageContentParser parser,
        ParsingOptions options
    ) : BasePageFactory<MeasuredPage>(scanner, resources, filters, new LimitedParser(parser), options)
    {
        private int marks;

        protected override MeasuredPage ProcessPage(
            int pageNumber,
            DictionaryToken dictionary,
            NamedDestinations namedDestinations,
            MediaBox mediaBox,
            CropBox cropBox,
            UserSpaceUnit userSpaceUnit,
            PageRotationDegrees rotation,
            TransformationMatrix initialMatrix,
            IReadOnlyList<IGraphicsStateOperation> operations
        )
        {
            marks = 0;
            Count(operations, pageNumber, depth: 0);
            return new(marks);
        }

        private static int MarksOf(IGraphicsStateOperation operation)
        {
            if (operation.Operator is not ("Tj" or "TJ" or "'" or "\""))
                return 1;
            using var written = new MemoryStream();
            operation.Write(written);
            return (int)written.Length;
        }

        private void Count(IReadOnlyList<IGraphicsStateOperation> operations, int page, int depth)
        {
            Require(depth <= MaxFormDepth);
            foreach (var operation in operations)
            {
                Require((marks += MarksOf(operation)) <= MaxMarksOnPage);
                if (
                    operation is InvokeNamedXObject invocation
                    && ResourceStore.TryGetXObject(invocation.Name, out var form)
                )
                    CountForm(form, page, depth + 1);
            }
        }

        /// <summary>A form is a part of a page that can be drawn many times. It counts each time.</summary>
        private void CountForm(StreamToken form, int page, int depth)
        {
            var entries = form.StreamDictionary;
            if (entries.TryGet(NameToken.Subtype, PdfScanner, out NameToken? kind) && kind.Data != "Form")
                return;
            if (entries.TryGet(NameToken.Resources, PdfScanner, out DictionaryToken? formResources))
                ResourceStore.LoadResourceDictionary(formResources);
            var content = new MemoryInputBytes(form.Decode(FilterProvider, PdfScanner));
            Count(PageContentParser.Parse(page, content, ParsingOptions.Logger), page, depth);
            if (formResources is not null)
                ResourceStore.UnloadResourceDictionary();
        }
    }

    /// <summary>Throws before it parses too many bytes for one page, including the bytes of its forms.</summary>
    private sealed class LimitedParser(IPageContentParser parser) : IPageContentParser
    {
        private int page;
        private long parsed;

        public IReadOnlyList<IGraphicsStateOperation> Parse(int pageNumber, IInputBytes inputBytes, ILog log)
        {
            parsed = inputBytes.Length + (pageNumber == page ? parsed : 0);
            page = pageNumber;
            Require(parsed <= MaxBytesOfPage);
            return parser.Parse(pageNumber, inputBytes, log);
        }
    }
}
