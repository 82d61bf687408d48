using Procedures.Definitions;

namespace Procedures.Figures;

/// <summary>A village, a hamlet or a street group of a cell.</summary>
public readonly record struct Village(bool HeadIsMember, bool HeadIsSecretary)
{
    /// <summary>The name of the village; null if not entered.</summary>
    public string? Name { get; init; }

    /// <summary>The head of the village; null if not entered.</summary>
    public string? Head { get; init; }

    public bool IsCountedIn(string figure) =>
        figure switch
        {
            Figure.VillageHeads => HeadIsMember,
            Figure.VillageSecretaries => HeadIsSecretary,
            _ => false,
        };
}

/// <summary>The profile that a cell entered: whether it is a village cell, and who heads its villages.</summary>
public sealed record CellProfile(string? Kind, ImmutableArray<Village> Villages)
{
    /// <summary>The kind of cell that is based on where its members live, not on where they work.</summary>
    public const string Residential = "residential";

    private static readonly string[] SettlementPrefixes =
    [
        "thôn",
        "làng",
        "bản",
        "buôn",
        "bon",
        "plei",
        "tổ dân phố",
        "khu phố",
        "khu dân cư",
        "xóm",
        "ấp",
        "khóm",
    ];

    public static CellProfile Read(JsonElement data) =>
        new(
            Value.GetValue(data, "cellKind").Print() is { Length: > 0 } kind ? kind : null,
            [.. data.ItemsOf("villages").Select(ReadVillage)]
        );

    private static Village ReadVillage(JsonElement village) =>
        new(IsTrue(village, "headIsMember"), IsTrue(village, "headIsSecretary"))
        {
            Name = Value.TextAt(village, "name"),
            Head = Value.TextAt(village, "head"),
        };

    /// <summary>Checks whether a cell belongs to a village or a street group. Uses the cell's profile, or else its name.</summary>
    public static bool IsResidential(CellProfile? profile, string name)
    {
        if (profile?.Kind is { } kind)
            return kind == Residential;
        var shortName = name.StartsWith("Chi bộ ", StringComparison.OrdinalIgnoreCase)
            ? name.AsSpan("Chi bộ ".Length)
            : name;
        foreach (var word in SettlementPrefixes)
            if (
                shortName.StartsWith(word, StringComparison.OrdinalIgnoreCase)
                && (shortName.Length == word.Length || shortName[word.Length] == ' ')
            )
                return true;
        return false;
    }

    private static bool IsTrue(JsonElement village, string name) =>
        village.Property(name) is { ValueKind: JsonValueKind.True };
}
