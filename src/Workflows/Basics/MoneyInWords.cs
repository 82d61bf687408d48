namespace Procedures;

/// <summary>An amount in Vietnamese words, as a decision or a receipt writes it after the figures.</summary>
public static class MoneyInWords
{
    /// <summary>A pattern for the unit that an author may type after a field. An amount already prints with it.</summary>
    internal const string TypedUnit = @"(?<unit> ?(?:đồng|đ|VND|VNĐ)\b(?! (?:chí|ý|thời)\b))?";

    private const long Billion = 1_000_000_000;

    private static readonly string[] Digits = ["không", "một", "hai", "ba", "bốn", "năm", "sáu", "bảy", "tám", "chín"];

    private static readonly (int Size, string Name)[] Groups = [(1_000_000, "triệu"), (1_000, "nghìn"), (1, "")];

    /// <summary>2,105,000 is "Hai triệu một trăm linh năm nghìn đồng".</summary>
    public static string Format(long amount)
    {
        var words = amount == 0 ? [Digits[0]] : WordsOf(Math.Abs(amount));
        var sign = amount < 0 ? "âm " : "";
        return $"{sign}{string.Join(' ', words.Where(word => word.Length > 0))} đồng".UpperFirst();
    }

    private static List<string> WordsOf(long number)
    {
        List<string> words = number >= Billion ? [.. WordsOf(number / Billion), "tỷ"] : [];
        foreach (var (size, name) in Groups)
        {
            var group = (int)(number / size % 1_000);
            if (group > 0)
                words.AddRange([.. WordsOfGroup(group, isFirst: words.Count == 0), name]);
        }
        return words;
    }

    /// <summary>After the first group, missing hundreds are spoken too: "không trăm".</summary>
    private static IEnumerable<string> WordsOfGroup(int group, bool isFirst)
    {
        var hasHundreds = group >= 100 || !isFirst;
        var tens = group / 10 % 10;
        var units = group % 10;
        if (hasHundreds)
            yield return $"{Digits[group / 100]} trăm";
        yield return tens switch
        {
            0 => hasHundreds && units > 0 ? "linh" : "",
            1 => "mười",
            _ => $"{Digits[tens]} mươi",
        };
        yield return units switch
        {
            0 => "",
            1 when tens > 1 => "mốt",
            5 when tens > 0 => "lăm",
            _ => Digits[units],
        };
    }
}
