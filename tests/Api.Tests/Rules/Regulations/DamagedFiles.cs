using static Procedures.Api.Tests.Rules.Regulations.MadeFiles;

namespace Procedures.Api.Tests.Rules.Regulations;

/// <summary>PDF and Word files with the kinds of damage that overflow a stack, fill the memory or confuse a parser.</summary>
internal static class DamagedFiles
{
    private static readonly Func<Random, byte[]>[] Kinds =
    [
        _ => OverflowingTheStack,
        random => Flipped(SampleRegulation.Pdf(SampleRegulation.Lines()), random),
        random => Word(Nested("<w:p><w:r>", "</w:r></w:p>", random)),
        random => Cut(SampleRegulation.Word(SampleRegulation.Lines()), random),
        random => Pdf(Stream(""), $"/Properties {Nested("[", "]", random)}"),
        random => Pdf(Stream(""), $"/Properties {Nested("<</A ", ">>", random)}"),
        random => Pdf(PackedStream($"{Nested("[", "]", random)} TJ")),
        _ => Pdf(Stream("/X Do"), "/XObject<</X 7 0 R>>", Stream("/X Do", "/Subtype/Form/BBox[0 0 9 9]")),
        _ => Pdf("<</Length 6 0 R>>\nstream\nq Q\nendstream"),
        _ => Pdf("7 0 R", "", "6 0 R"),
        random => Pdf(PackedStream(new string(' ', random.Next(40, 80) << 20))),
        random => Cut(SampleRegulation.Pdf(SampleRegulation.Lines()), random),
        random => Word(new string(' ', random.Next(50, 80) << 20)),
        random => Word(Repeat("<w:p/>", random.Next(4, 7) << 20)),
        random => Flipped(SampleRegulation.Word(SampleRegulation.Lines()), random),
    ];

    public static int KindCount => Kinds.Length;

    /// <summary>Two colour spaces name each other as their alternate, and PdfPig follows them without end.</summary>
    public static byte[] OverflowingTheStack =>
        Pdf(
            Stream("/Ink cs 1 sc"),
            "/ColorSpace<</Ink 7 0 R>>",
            "[/Separation/One 8 0 R 9 0 R]",
            "[/Separation/Two 7 0 R 9 0 R]",
            "<</FunctionType 2/N 1/Domain[0 1]>>"
        );

    /// <summary>Consecutive seeds go through all kinds of damage.</summary>
    public static byte[] Of(int seed) => Kinds[seed % Kinds.Length](new Random(seed));

    private static string Nested(string opening, string closing, Random random)
    {
        var depth = random.Next(1_000, 300_000);
        return Repeat(opening, depth) + Repeat(closing, depth);
    }

    private static byte[] Cut(byte[] file, Random random) => file[..random.Next(file.Length / 2, file.Length)];

    private static byte[] Flipped(byte[] file, Random random)
    {
        for (var left = random.Next(1, 40); left > 0; left--)
            file[random.Next(file.Length)] ^= (byte)(1 << random.Next(8));
        return file;
    }
}
