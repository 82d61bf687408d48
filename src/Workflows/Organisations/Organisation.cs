namespace Procedures.Organisations;

/// <summary>
/// A Party organisation. Parents, types and flags are effective-dated (last day included). The hierarchy was reorganised twice in eighteen
/// months, so every query about it takes a day. The root has one parent row with no value.
/// </summary>
/// <param name="Code">Province . direct committee . grassroots . sectional or sub-grassroots (000 when none) . cell.</param>
/// <param name="Area">urban, rural or mountain.</param>
public sealed record Organisation(
    OrganisationId Id,
    string Code,
    string Name,
    string NameEn,
    ImmutableArray<Dated<OrganisationId?>> Parents,
    ImmutableArray<Dated<string>> Types,
    ImmutableArray<Dated<string>> Flags,
    string? Area,
    DateOnly Founded,
    DateOnly? Dissolved = null
)
{
    private const string FormerKindPrefix = "kind:";

    /// <summary>
    /// Its sector: one of <see cref="OrganisationKinds"/>, or null if not entered. Former kinds are stored among the flags, with their
    /// dates.
    /// </summary>
    public string? Kind { get; init; }

    /// <summary>The place name in the date line of its papers: "Mẫu 201, ngày 05 tháng 02 năm 2026".</summary>
    public string? Place { get; init; }

    /// <summary>The symbol after the document type in the numbers of its papers: ĐU, TU.</summary>
    public string? Symbol { get; init; }

    /// <summary>The term of its committee; numbers of papers begin anew with it.</summary>
    public CommitteeTerm? Term { get; init; }

    /// <summary>The organisation that takes over its people, open cases and papers after <see cref="Dissolved"/>.</summary>
    public OrganisationId? Successor { get; init; }

    /// <summary>True if the code was generated because the organisation came without one. Any other code may replace it.</summary>
    public bool ProvisionalCode { get; init; }

    /// <summary>Its former names, each with the moment at which it was changed.</summary>
    public ImmutableArray<FormerName> FormerNames { get; init; } = [];

    /// <summary>Returns the organisation with the name that it had at a moment. A paper keeps the name under which it was signed.</summary>
    public Organisation WithNameAt(Instant at) =>
        FormerNames.Where(name => at < name.Until).MinBy(name => name.Until) is { } former
            ? this with
            {
                Name = former.Name,
                NameEn = former.NameEn,
                Place = former.Place,
            }
            : this;

    /// <summary>The first day of its current kind.</summary>
    internal DateOnly KindSince => FormerKinds.Select(row => row.To!.Value.AddDays(1)).Append(Founded).Max();

    private IEnumerable<Dated<string>> FormerKinds => Flags.Where(IsFormerKind);

    private static bool IsFormerKind(Dated<string> flag) =>
        flag.Value.StartsWith(FormerKindPrefix, StringComparison.Ordinal);

    internal string TypeAt(DateOnly on) => Types.RowAt(on)?.Value ?? OrganisationTypes.Cell;

    public string? KindAt(DateOnly on) =>
        FormerKinds.Where(row => on <= row.To).MinBy(row => row.To) is { } former
            ? former.Value[FormerKindPrefix.Length..]
            : Kind;

    /// <summary>Returns the organisation with another kind from a day on. The first kind that is ever entered applies to all its days.</summary>
    public Organisation WithKind(string? kind, DateOnly from) =>
        this with
        {
            Kind = kind,
            Flags =
                Kind is { } oldKind && oldKind != kind && KindSince is var since && since < from
                    ? Flags.Add(new(FormerKindPrefix + oldKind, since, from.AddDays(-1)))
                    : Flags,
        };

    /// <summary>Returns its flags on a day.</summary>
    public IEnumerable<string> FlagsAt(DateOnly on) =>
        Flags.Where(flag => flag.Covers(on) && IsOrdinaryFlag(flag)).Select(flag => flag.Value);

    /// <summary>Returns false for former kinds and board names, which are stored among the flags too.</summary>
    internal static bool IsOrdinaryFlag(Dated<string> flag) => !IsFormerKind(flag) && !IsBoard(flag);

    private static bool IsBoard(Dated<string> flag) => BoardName.FromFlag(flag.Value) is not null;

    /// <summary>Every name that its organisation board has had, apart from the usual one.</summary>
    public IEnumerable<BoardName> Boards => Flags.Select(flag => BoardName.FromFlag(flag.Value)).OfType<BoardName>();

    /// <summary>Returns what its organisation board is called on a day; null if it has the usual name.</summary>
    public BoardName? BoardAt(DateOnly on) =>
        Flags.FirstOrDefault(flag => flag.Covers(on) && IsBoard(flag)) is { } row
            ? BoardName.FromFlag(row.Value)
            : null;

    /// <summary>Returns the organisation with another board name from a day on. Earlier days keep theirs.</summary>
    internal Organisation WithBoard(BoardName? board, DateOnly from)
    {
        // a name that is replaced on its first day stays as an empty period, because a paper may have its symbol
        var earlier = Flags
            .Select(flag => IsBoard(flag) && !(flag.To < from) ? flag with { To = from.AddDays(-1) } : flag)
            .Where(flag => (flag.Value, flag.From) != (board?.AsFlag, from));
        return this with { Flags = board is null ? [.. earlier] : [.. earlier, new(board.AsFlag, from)] };
    }

    public bool HasFlag(string flag, DateOnly on) => Flags.Any(row => row.Value == flag && row.Covers(on));

    public bool Exists(DateOnly on) => Founded <= on && (Dissolved is null || on <= Dissolved);
}

/// <summary>The term of a committee: "2025–2030", from its first day.</summary>
public sealed record CommitteeTerm(DateOnly From, string Name);

/// <summary>The name and place that an organisation had until new ones were recorded.</summary>
public sealed record FormerName(Instant Until, string Name, string NameEn, string? Place = null);

/// <summary>A person holding a post of an organisation, from a day to a day, both included.</summary>
public sealed record Position(
    int Id,
    PersonId Person,
    string Name,
    OrganisationId Organisation,
    string Role,
    DateOnly From,
    DateOnly? To = null
)
{
    /// <summary>The holder has no account. Their tasks go to others, who enter them from the signed paper.</summary>
    public bool OnPaper { get; init; }

    /// <summary>Whether it is held on that day or will be later.</summary>
    public bool IsOpenAt(DateOnly day) => To is not { } end || end >= day && end >= From;

    /// <summary>Returns the post ended on the day before. A post that has not begun by then is cancelled.</summary>
    public Position EndedBefore(DateOnly day) => this with { To = (day > From ? day : From).AddDays(-1) };

    public bool Covers(DateOnly on) => From <= on && (To is null || on <= To);
}

/// <summary>A person is away from the first to the last day, both included; the substitute, when named, gets the work of every post the person holds.</summary>
/// <param name="SubstituteName">the substitute's name, needed because a substitute may hold no post</param>
public sealed record Absence(
    PersonId Person,
    DateOnly From,
    DateOnly To,
    PersonId? Substitute = null,
    string? SubstituteName = null
)
{
    /// <summary>The ids of the posts that the substitute held when named; null: not recorded.</summary>
    public IReadOnlyList<int>? SubstitutePosts { get; init; }

    public bool Covers(DateOnly on) => From <= on && on <= To;
}

/// <summary>A member of a committee's body (<see cref="Bodies"/>): the base of that body's votes. A cell's meeting is not listed here, it is the register's roll.</summary>
public sealed record BodyMember(
    OrganisationId Organisation,
    string Body,
    PersonId Person,
    string Name,
    DateOnly From,
    DateOnly? To = null
)
{
    /// <summary>Whether somebody sits there on that day or will later.</summary>
    public bool IsOpenAt(DateOnly day) => To is not { } end || end >= day && end >= From;

    /// <summary>Returns the seat ended on the day before. A seat that has not begun by then is cancelled.</summary>
    public BodyMember EndedBefore(DateOnly day) => this with { To = (day > From ? day : From).AddDays(-1) };

    public bool Covers(DateOnly on) => From <= on && (To is null || on <= To);
}

/// <summary>
/// An assignee of a task, with the reason: they hold the post, cover for its absent holder, or act on the holder's
/// behalf.
/// </summary>
/// <param name="Role">The post through which the person gets it (a substitute gets it through the post of the absent one).</param>
/// <param name="How"><see cref="AsHolder"/>, <see cref="AsSubstitute"/>, <see cref="AsDeputy"/>, <see cref="OnBehalf"/> or <see cref="Colleague"/>.</param>
/// <param name="For">The person whom they replace, if any. That person is absent, or is concerned by the case.</param>
public sealed record Holder(
    PersonId Person,
    string Name,
    string Role,
    OrganisationId Organisation,
    string How,
    PersonId? For = null
)
{
    public const string AsHolder = "holder";
    public const string AsSubstitute = "substitute";
    public const string AsDeputy = "deputy";
    public const string OnBehalf = "on-behalf";

    /// <summary>The work was lent to the person, or assigned to them by name.</summary>
    public const string Colleague = "colleague";
}
