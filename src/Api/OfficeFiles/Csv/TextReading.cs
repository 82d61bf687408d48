using System.Text;
using Procedures.Api.OfficeFiles.Imports;

namespace Procedures.Api.OfficeFiles.Csv;

/// <summary>A way to read the bytes of a text file. A byte order mark in the file overrides its encoding.</summary>
internal sealed record TextReading(string Id, Encoding Encoding, FontEncoding Font = FontEncoding.Unicode)
{
    public static readonly TextReading Unicode = new("utf-8", new UTF8Encoding(true, throwOnInvalidBytes: true));
    public static readonly TextReading Western = new("windows-1252", CodePage(1252));

    /// <summary>The encodings that a person chooses from when a file is not Unicode.</summary>
    public static readonly ImmutableArray<TextReading> Legacy =
    [
        new("windows-1258", CodePage(1258)),
        new("tcvn3", Western.Encoding, FontEncoding.Tcvn3),
        new("vni", Western.Encoding, FontEncoding.Vni),
        Western,
    ];

    public static TextReading? Find(string? id) => Legacy.Add(Unicode).FirstOrDefault(reading => reading.Id == id);

    public StreamReader Open(string path) => new(path, Encoding);

    /// <summary>The first lines of a file.</summary>
    public string ReadStart(string path)
    {
        using var text = Open(path);
        var start = new char[16_384];
        return new string(start, 0, text.ReadBlock(start));
    }

    public Cell CellOf(string typed)
    {
        var text = OldFonts.Decode(typed, Font);
        // TCVN3 has no capital letters with tone marks. They are stored as small letters, and an all-capitals font
        // displays them.
        var isInCapitals =
            Font == FontEncoding.Tcvn3
            && typed.Count(char.IsAsciiLetterUpper) > 2
            && !typed.Any(char.IsAsciiLetterLower);
        return TextCell.Create(isInCapitals ? text.ToUpperInvariant() : text);
    }

    private static Encoding CodePage(int number) => CodePagesEncodingProvider.Instance.GetEncoding(number)!;
}
