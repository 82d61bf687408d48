using System.Globalization;
using Procedures.Organisations;

namespace Procedures.Workflows.Tests.Organisations;

/// <summary>
/// A year of seeded random changes to the register, made by hand and by cases, and entered on time or weeks late.
/// The product's own rules accept or refuse each change.
/// </summary>
internal sealed class AYearOfActs
{
    private static readonly DateOnly Founded = new(2011, 1, 19),
        First = new(2027, 1, 1);
    private static readonly string[] Ends =
    [
        MemberStates.Deceased,
        MemberStates.StruckOff,
        MemberStates.Left,
        MemberStates.Expelled,
    ];

    private readonly Random random;
    private readonly List<MemberRow>[] histories;
    private readonly int communes;
    private readonly int perDay;
    private Instant now;

    public AYearOfActs(int seed, int communes, int cells, int members, int acts)
    {
        random = new Random(seed);
        this.communes = communes;
        perDay = acts / 365 + 1;
        var organisations = new List<Organisation> { Of(1, null, OrganisationTypes.Province) };
        for (var commune = 0; commune < communes; commune++)
            organisations.Add(Of(2 + commune, 1, OrganisationTypes.GrassrootsCommittee));
        for (var cell = 0; cell < communes * cells; cell++)
            organisations.Add(Of(2 + communes + cell, 2 + cell % communes, OrganisationTypes.Cell));
        Directory = new OrganisationDirectory(1, organisations, [], [], []);
        now = Instant.StartOf(First);
        histories =
        [
            .. Enumerable
                .Range(1, members)
                .Select(person => new List<MemberRow>
                {
                    new(
                        new MemberRecord(
                            new(person),
                            $"Đảng viên {person}",
                            new DateOnly(1980, 1, 1),
                            "male",
                            "kinh",
                            MemberStates.Official,
                            new(2 + communes + person % (communes * cells)),
                            Founded,
                            Founded,
                            Founded.AddYears(1),
                            Founded.AddYears(1),
                            Founded.AddYears(1)
                        ),
                        Founded,
                        null,
                        Instant.StartOf(Founded),
                        "import"
                    ),
                }),
        ];
    }

    public OrganisationDirectory Directory { get; private set; }
    public Instant Now => now;
    public int Done { get; private set; }
    public int Refused { get; private set; }

    private static Organisation Of(int id, int? parent, string type) =>
        new(
            new(id),
            id.ToString("00000", CultureInfo.InvariantCulture),
            $"Tổ chức {id}",
            $"Organisation {id}",
            Dated.Since(parent is { } at ? new OrganisationId(at) : (OrganisationId?)null, Founded),
            Dated.Since(type, Founded),
            [],
            "rural",
            Founded
        );

    /// <summary>The members who are not counted by exactly one cell on some date.</summary>
    public IEnumerable<string> Uncounted() =>
        from history in histories
        let day = Counted.FirstDayWithoutCell(history, Directory, now)
        where day is not null
        select $"{history[0].Person} on {day:yyyy-MM-dd}: {string.Join("; ", history.Select(row => $"{row.Cause} {row.Record.State}@{row.Cell} {row.ValidFrom:MM-dd}–{row.ValidTo:MM-dd}"))}";

    public AYearOfActs Passes()
    {
        for (var day = First; day < First.AddYears(1); day = day.AddDays(1))
        for (var act = 0; act < perDay; act++)
        {
            now = Instant.StartOf(day) + TimeSpan.FromSeconds(28_800 + act);
            if (Act(day))
                Done++;
            else
                Refused++;
        }
        return this;
    }

    private bool Act(DateOnly today)
    {
        var history = histories[random.Next(histories.Length)];
        var from = today.AddDays(-random.Next(0, 45));
        return random.Next(1000) switch
        {
            < 450 => Case(history, person => new MovedToCell(AnyCell(), from) { Of = person }),
            < 600 => ByHand(history, person => new MoveMember(person, AnyCell(), from, new("01-QĐ/ĐU", from))),
            < 660 => Case(history, person => new MovedOut(from, "Tỉnh khác") { Of = person }),
            < 760 => Case(history, person => new MovedIn(AnyCell(), from) { Of = person }),
            < 800 => Case(history, person => new Marked("temporary-elsewhere", from, from.AddDays(120))
            {
                Of = person,
            }),
            < 830 => Case(history, person => new MembershipEnded(Ends[random.Next(Ends.Length)], from, "02-QĐ/ĐU")
            {
                Of = person,
            }),
            < 860 => Case(history, person => new MembershipRestored(from) { Of = person }),
            < 900 => ByHand(history, person => new EndMember(person, MemberStates.Deceased, from)),
            < 990 => Corrected(history, today),
            < 993 => Tree(
                new FoundOrganisation(
                    new OrganisationProfile(
                        $"Chi bộ mới {today:MMdd}",
                        $"New cell {today:MMdd}",
                        "",
                        OrganisationTypes.Cell,
                        Area: "rural"
                    ),
                    new(2 + random.Next(communes)),
                    today
                )
            ),
            < 998 => Tree(new EndOrganisation(AnyCell(), today.AddDays(-1), AnyCell())),
            _ => Tree(new MoveOrganisation(AnyCell(), new(2 + random.Next(communes)), today)),
        };
    }

    private OrganisationId AnyCell() =>
        Directory.All.ElementAt(1 + communes + random.Next(Directory.All.Count() - communes - 1)).Id;

    /// <summary>Applies a change as the effect of a case.</summary>
    private bool Case(List<MemberRow> history, Func<PersonId, MemberEffect> drawn)
    {
        var effect = drawn(history[0].Person);
        if (
            MemberHistory.AsOf(history, now.Day, now) is not { } record
            || effect.FindRefusal(record) is not null
            || MemberActs.FaultOfCellChange(effect, record, effect.Apply(record), Directory, now.Day) is not null
        )
            return false;
        if (MemberHistory.AsOf(history, effect.From, now) is not { } then || effect.FindRefusal(then) is not null)
            return false;
        history.AddRange(MemberHistory.BuildEffectRows(history, effect, now, effect.GetType().Name));
        return true;
    }

    private bool ByHand(List<MemberRow> history, Func<PersonId, MemberAct> act)
    {
        var decision = MemberActs.Decide(
            act(history[0].Person),
            new(Directory, new(Rules.ShippedRules.Book, null, now.Day), now.Day, now, [.. history], null, "by hand")
        );
        history.AddRange(decision.Added);
        return decision.Refusal is null;
    }

    /// <summary>The cell was wrong for some weeks, or all along.</summary>
    private bool Corrected(List<MemberRow> history, DateOnly today)
    {
        if (MemberHistory.AsOf(history, today, now) is not { } record)
            return false;
        var edit = new EditMember(
            record,
            record with
            {
                Cell = AnyCell(),
            },
            random.Next(2) == 0 ? null : today.AddDays(-random.Next(20)),
            Reason: "Ghi nhầm"
        );
        return ByHand(history, _ => edit);
    }

    private bool Tree(OrganisationAct act)
    {
        var decision = OrganisationActs.Decide(act, new(Directory, now.Day, now));
        if (decision.Refusal is not null)
            return false;
        Directory = Directory.Replacing(decision.Organisations, decision.Posts);
        if (decision.PeopleGoTo is not { } to)
            return true;
        foreach (var history in histories)
            if (
                MemberHistory.AsOf(history, now.Day, now) is { } record
                && record.Cell == act.Organisation
                && !MemberStates.HasEnded(record.State)
            )
                history.AddRange(
                    MemberHistory.BuildEditRows(history, record, record with { Cell = to }, act.Since, now, "merged")
                );
        return true;
    }
}
