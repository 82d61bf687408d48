using Procedures.Papers;

namespace Procedures.Organisations;

/// <summary>What a committee calls its organisation board: "Ban Xây dựng Đảng", with BXDĐ in the numbers of its papers.</summary>
public sealed record BoardName(string Name, string Symbol)
{
    /// <summary>The name of a board whose committee has entered none.</summary>
    public const string DefaultName = "Ban Tổ chức";

    /// <summary>Board names are stored among an organisation's flags, with their dates.</summary>
    private const string Prefix = "board:";
    private const int MaxNameLength = 80;
    private const int MaxSymbolLength = 12;

    internal string AsFlag => $"{Prefix}{Symbol}:{Name}";

    /// <summary>
    /// The symbol if it differs from the initials of the name. Otherwise null, so that the symbol changes with the
    /// name.
    /// </summary>
    internal string? CustomSymbol => Symbol == InitialsOf(Name) ? null : Symbol;

    /// <summary>Returns the board of a profile; null if it has the usual one. Without a symbol, the initials of the name are taken.</summary>
    internal static BoardName? Find(OrganisationProfile profile)
    {
        var name = profile.Board ?? DefaultName;
        var board = new BoardName(name, profile.BoardSymbol ?? InitialsOf(name));
        return board is { Name: DefaultName, Symbol: PaperSeries.Board } ? null : board;
    }

    internal static BoardName? FromFlag(string flag) =>
        flag.StartsWith(Prefix, StringComparison.Ordinal) && flag.Split(':', 3) is [_, var symbol, var name]
            ? new(name, symbol)
            : null;

    /// <summary>Returns the field that is wrong, and why. Null if the board can be stored.</summary>
    /// <param name="committeeSymbol">the symbol of the committee's own papers, if it has entered one</param>
    internal (string Field, Text Sentence)? Validate(string? committeeSymbol)
    {
        if (Name.Length > MaxNameLength)
            return ("board", new("Tên ban quá dài.", "The name of the board is too long."));
        if (Symbol.Length is 0 or > MaxSymbolLength || !Symbol.All(char.IsLetter))
            return (
                "boardSymbol",
                new("Ký hiệu của ban chỉ gồm chữ cái, ví dụ BXDĐ.", "Use only letters for the code, such as BXDĐ.")
            );
        if (Symbol == committeeSymbol || PaperSeries.IsOfAnotherBody(Symbol))
            return (
                "boardSymbol",
                new($"{Symbol} là ký hiệu của cơ quan khác.", $"{Symbol} is the code of another body.")
            );
        return null;
    }

    private static string InitialsOf(string name) =>
        string.Concat(name.Split(' ').Select(word => word.FirstOrDefault()).Where(char.IsLetter)).ToUpperInvariant();
}
