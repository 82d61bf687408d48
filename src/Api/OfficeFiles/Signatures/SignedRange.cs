using System.Text;
using System.Text.RegularExpressions;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>The bytes that a signature covers: the file up to <paramref name="End"/>, without the gap that holds the signature.</summary>
internal sealed partial record SignedRange(int GapStart, int GapEnd, int End)
{
    /// <summary>The ranges in the order of signing. A signature is never compressed, so no parser is needed to find it.</summary>
    public static List<SignedRange> Read(byte[] file) =>
        [.. ByteRange().Matches(Encoding.Latin1.GetString(file)).Select(From).Distinct().OrderBy(range => range.End)];

    public bool Fits(byte[] file) =>
        GapStart < GapEnd && End <= file.Length && file[GapStart] == '<' && file[GapEnd - 1] == '>';

    public byte[] SignedBytes(byte[] file) => [.. file.AsSpan(..GapStart), .. file.AsSpan(GapEnd..End)];

    /// <summary>Null: the gap holds more than a hexadecimal string.</summary>
    public byte[]? Signature(byte[] file)
    {
        var digits = string.Concat(Encoding.Latin1.GetString(file[(GapStart + 1)..(GapEnd - 1)]).Split());
        // PDF lets a writer leave out a last zero
        var pairs = digits.Length % 2 == 0 ? digits : digits + '0';
        return pairs.All(char.IsAsciiHexDigit) ? Convert.FromHexString(pairs) : null;
    }

    private static SignedRange From(Match match)
    {
        return new(NumberAt(1), NumberAt(2), NumberAt(2) + NumberAt(3));

        int NumberAt(int group) => int.Parse(match.Groups[group].ValueSpan, CultureInfo.InvariantCulture);
    }

    [GeneratedRegex(@"/ByteRange\s*\[\s*0+\s+0*([1-9][0-9]{0,8})\s+0*([0-9]{1,9})\s+0*([0-9]{1,9})\s*\]")]
    private static partial Regex ByteRange();
}
