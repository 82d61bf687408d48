namespace Procedures.Organisations.Matching;

/// <summary>The data about an organisation in a list. Null means that the list has no value, and erases nothing.</summary>
/// <param name="Provisional">the code was made up, because the list has none</param>
/// <param name="Members">the number of members according to the list; it is compared, but never stored</param>
/// <param name="Parent">the code of the parent organisation, which is in another line or in the register</param>
public sealed record ListedOrganisation(
    string Code,
    bool Provisional,
    string Name,
    string? Parent,
    string? NameEn = null,
    string? Type = null,
    string? Kind = null,
    string? Area = null,
    ImmutableArray<string>? Flags = null,
    DateOnly? Founded = null,
    int? Members = null
)
{
    /// <summary>The flags that a list can set. Only the office sets the others.</summary>
    private static readonly string[] ImportableFlags = [OrganisationFlags.EthnicMinority, OrganisationFlags.Border];

    /// <summary>Creates a new organisation under a parent. Without a founding date, it exists from the register's first day.</summary>
    public Organisation CreateOrganisation(OrganisationId id, OrganisationId parent, DateOnly registerStart)
    {
        var founded = Founded ?? registerStart;
        return new(
            id,
            Code,
            Name,
            NameEn ?? Name,
            Dated.Since<OrganisationId?>(parent, founded),
            Dated.Since(Type ?? OrganisationTypes.Cell, founded),
            [.. (Flags ?? []).Distinct().Select(flag => new Dated<string>(flag, founded))],
            Area,
            founded
        )
        {
            Kind = Kind,
            ProvisionalCode = Provisional,
        };
    }

    /// <summary>Returns the organisation updated from the list. Its parent, type, kind and flags change from the given day.</summary>
    public Organisation ApplyTo(Organisation known, OrganisationId? parent, DateOnly from, Instant now)
    {
        var renamed =
            !SameWords.AreEqual(known.Name, Name) || (NameEn is not null && !SameWords.AreEqual(known.NameEn, NameEn));
        var flags = known.Flags;
        if (Flags is { IsEmpty: false } named)
        {
            foreach (
                var removedFlag in ImportableFlags.Where(flag => known.HasFlag(flag, from) && !named.Contains(flag))
            )
                flags =
                [
                    .. flags
                        .Select(row =>
                            row.Value == removedFlag && row.Covers(from) ? row with { To = from.AddDays(-1) } : row
                        )
                        .Where(row => row.To is not { } to || row.From <= to),
                ];
            foreach (var addedFlag in named.Where(flag => !known.HasFlag(flag, from)))
                flags = flags.Add(new(addedFlag, from));
        }
        return (
            known with
            {
                Name = SameWords.AreEqual(known.Name, Name) ? known.Name : Name,
                NameEn = NameEn is null || SameWords.AreEqual(known.NameEn, NameEn) ? known.NameEn : NameEn,
                FormerNames = renamed
                    ? known.FormerNames.Add(new(now, known.Name, known.NameEn, known.Place))
                    : known.FormerNames,
                Code = Provisional ? known.Code : Code,
                ProvisionalCode = Provisional && known.ProvisionalCode,
                Area = Area ?? known.Area,
                Founded = Founded ?? known.Founded,
                Types =
                    Type is null || known.Types.RowAt(from)?.Value == Type
                        ? known.Types
                        : WithValueFrom(known.Types, Type, from),
                Parents =
                    parent is null || known.Parents.RowAt(from)?.Value == parent
                        ? known.Parents
                        : WithValueFrom(known.Parents, parent, from),
                Flags = flags,
            }
        ).WithKind(Kind ?? known.Kind, from);
    }

    /// <summary>Sets a new value from a day on. The previous value ends the day before.</summary>
    private static ImmutableArray<Dated<T>> WithValueFrom<T>(ImmutableArray<Dated<T>> rows, T value, DateOnly from) =>
        [
            .. rows.Where(row => row.From < from)
                .Select(row => row.To is { } to && to < from ? row : row with { To = from.AddDays(-1) }),
            new(value, from),
        ];
}
