namespace Procedures.Organisations;

/// <summary>The properties of an organisation on a day, apart from its place in the tree.</summary>
/// <param name="Flags">values of <see cref="OrganisationFlags"/>, in their order, separated by commas</param>
public sealed record OrganisationProfile(
    string Name,
    string NameEn,
    string Code,
    string Type,
    string? Kind = null,
    string? Area = null,
    string Flags = "",
    string? Place = null,
    string? Symbol = null,
    CommitteeTerm? Term = null
)
{
    /// <summary>What the committee calls its organisation board; null: the usual name.</summary>
    public string? Board { get; init; }

    /// <summary>The board's symbol in the numbers of its papers; null: the initials of its name.</summary>
    public string? BoardSymbol { get; init; }

    public static OrganisationProfile From(Organisation organisation, DateOnly on) =>
        new(
            organisation.Name,
            organisation.NameEn,
            organisation.Code,
            organisation.TypeAt(on),
            organisation.KindAt(on),
            organisation.Area,
            JoinFlags(organisation.FlagsAt(on)),
            organisation.Place,
            organisation.Symbol,
            organisation.Term
        )
        {
            Board = organisation.BoardAt(on)?.Name,
            BoardSymbol = organisation.BoardAt(on)?.CustomSymbol,
        };

    public static string JoinFlags(IEnumerable<string> flags)
    {
        var all = flags.ToHashSet();
        return string.Join(
            ',',
            OrganisationFlags
                .All.Where(all.Contains)
                .Concat(all.Except(OrganisationFlags.All).Order(StringComparer.Ordinal))
        );
    }

    public static ImmutableArray<string> SplitFlags(string flags) =>
        [.. flags.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)];
}

/// <summary>A value of an organisation that may be edited.</summary>
public sealed record OrganisationProperty(
    string Id,
    Text Name,
    Func<OrganisationProfile, object?> Read,
    Func<OrganisationProfile, OrganisationProfile, OrganisationProfile> Take
)
{
    public static readonly ImmutableArray<OrganisationProperty> All =
    [
        new("name", new("Tên", "Name"), profile => profile.Name, (profile, from) => profile with { Name = from.Name }),
        new(
            "nameEn",
            new("Tên tiếng Anh", "English name"),
            profile => profile.NameEn,
            (profile, from) => profile with { NameEn = from.NameEn }
        ),
        new("code", new("Mã", "Code"), profile => profile.Code, (profile, from) => profile with { Code = from.Code }),
        new(
            "type",
            new("Loại tổ chức", "Type"),
            profile => profile.Type,
            (profile, from) => profile with { Type = from.Type }
        ),
        new(
            "kind",
            new("Loại hình", "Sector"),
            profile => profile.Kind,
            (profile, from) => profile with { Kind = from.Kind }
        ),
        new(
            "area",
            new("Khu vực", "Area"),
            profile => profile.Area,
            (profile, from) => profile with { Area = from.Area }
        ),
        new(
            "flags",
            new("Đặc điểm", "Attributes"),
            profile => profile.Flags,
            (profile, from) => profile with { Flags = from.Flags }
        ),
        new(
            "place",
            new("Nơi ghi trên văn bản", "Place of issue"),
            profile => profile.Place,
            (profile, from) => profile with { Place = from.Place }
        ),
        new(
            "symbol",
            new("Ký hiệu văn bản", "Reference code on papers"),
            profile => profile.Symbol,
            (profile, from) => profile with { Symbol = from.Symbol }
        ),
        new(
            "board",
            new("Tên ban làm công tác tổ chức", "Name of the organisation board"),
            profile => profile.Board,
            (profile, from) => profile with { Board = from.Board }
        ),
        new(
            "boardSymbol",
            new("Ký hiệu văn bản của ban", "Reference code of the board"),
            profile => profile.BoardSymbol,
            (profile, from) => profile with { BoardSymbol = from.BoardSymbol }
        ),
        new(
            "term",
            new("Nhiệm kỳ", "Term"),
            profile => profile.Term,
            (profile, from) => profile with { Term = from.Term }
        ),
    ];

    public static ImmutableArray<OrganisationProperty> DifferingProperties(
        OrganisationProfile one,
        OrganisationProfile other
    ) => [.. All.Where(field => !Equals(field.Read(one), field.Read(other)))];

    /// <summary>The value in words; empty when there is none.</summary>
    public Text Print(OrganisationProfile profile) =>
        Read(profile) switch
        {
            null => new(""),
            CommitteeTerm term => new($"{term.Name} ({term.From.Print()})"),
            string word => Id switch
            {
                "type" => OrganisationTypes.LabelOf(word),
                "kind" => OrganisationKinds.LabelOf(word),
                "area" => OrganisationAreas.LabelOf(word),
                "flags" => new(
                    string.Join(
                        ", ",
                        OrganisationProfile.SplitFlags(word).Select(flag => OrganisationFlags.NameOf(flag))
                    ),
                    string.Join(
                        ", ",
                        OrganisationProfile.SplitFlags(word).Select(flag => OrganisationFlags.LabelOf(flag).En)
                    )
                ),
                _ => new(word),
            },
            var other => new(other.ToString() ?? ""),
        };

    public Text DescribeChange(OrganisationProfile from, OrganisationProfile to) =>
        Changes.Describe(Name, Print(from), Print(to));
}

/// <summary>The kinds of area (khu vực) in which an organisation can be.</summary>
public static class OrganisationAreas
{
    public static readonly ImmutableArray<(string Id, Text Name)> All =
    [
        ("urban", new("Đô thị", "Urban")),
        ("rural", new("Nông thôn", "Rural")),
        ("mountain", new("Miền núi", "Mountainous")),
    ];

    public static bool IsKnown(string area) => All.Any(entry => entry.Id == area);

    public static Text LabelOf(string area) => All.FirstOrDefault(entry => entry.Id == area).Name ?? new(area, area);

    public static string NameOf(string area) => LabelOf(area).Vi;
}
