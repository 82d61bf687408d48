namespace Procedures.Organisations.Matching;

/// <summary>
/// The keys by which a person is found. Numbers and names are hashes, so a province needs little memory and no number can be read back. 0
/// means unknown.
/// </summary>
/// <param name="Personal">hash of the national identity number</param>
/// <param name="Card">hash of the member card's number</param>
/// <param name="Number">hash of the member number (số lý lịch)</param>
/// <param name="Name">hash of the name with diacritics, ignoring case</param>
/// <param name="Plain">hash of the name without diacritics</param>
public readonly record struct PersonKeys(long Personal, long Card, long Number, long Name, long Plain, KnownDay? Born);

public enum FoundBy
{
    Nobody,

    /// <summary>By a number that only this person has.</summary>
    Number,

    /// <summary>By name, date of birth and cell.</summary>
    Name,

    /// <summary>
    /// By name and date of birth, but in another cell, with other diacritics or with a typing mistake in the date. A
    /// user must confirm the match.
    /// </summary>
    Guess,

    /// <summary>Several fit equally well.</summary>
    Several,
}

/// <param name="Person">the person found, or the first candidate</param>
/// <param name="EarlierLine">another line of the same list that means the same person; 0: none</param>
public readonly record struct FoundPerson(
    FoundBy By,
    PersonId Person,
    int EarlierLine,
    ImmutableArray<PersonId> Candidates
)
{
    public static readonly FoundPerson Nobody = new(FoundBy.Nobody, default, 0, []);

    /// <summary>An earlier line about somebody of the same cell with the same name and nearly the same date of birth; 0: none.</summary>
    public int SimilarLine { get; init; }
}

/// <summary>
/// Everybody whom a line of a list may refer to: the people in the register and those whom earlier lines add. The first key that matches
/// exactly one person decides: personal number, card number, member number, then name with date of birth and cell. A name alone is never
/// enough.
/// </summary>
public sealed class KnownPeople
{
    private const int Personal = 1,
        Card = 2,
        Number = 3,
        NameAndYear = 4,
        NameAndBirthday = 5;
    private const int MaxTypoInYears = 10;

    // The entries with the same key form a linked list in `links`. This maps each key to the first link of its list.
    private readonly Dictionary<long, int> heads = [];
    private readonly List<ChainLink> links = [];
    private readonly List<Entry> entries = [];
    private readonly HashSet<long> claimedNumbers = [];

    /// <param name="isMember">whether a list of members should contain this person</param>
    public void Add(PersonId person, PersonKeys keys, OrganisationId cell, bool isMember) =>
        Add(new Entry { Person = person.Value, Member = isMember }, keys, cell);

    /// <summary>Adds a new person from a line, so that a later line about the same person is detected.</summary>
    public void AddLine(int line, PersonKeys keys, OrganisationId cell) => Add(new Entry { Line = line }, keys, cell);

    /// <summary>Finds the person whom a line refers to. A certain match is marked as present in the list.</summary>
    /// <param name="cells">the cells that the line may mean</param>
    public FoundPerson Find(int line, PersonKeys keys, ImmutableArray<OrganisationId> cells)
    {
        List<int>? several = null;
        foreach (
            var (kind, key) in ((int, long)[])[(Personal, keys.Personal), (Card, keys.Card), (Number, keys.Number)]
        )
        {
            if (key == 0)
                continue;
            var first = -1;
            var isAmbiguous = false;
            foreach (var index in EntriesWithKey(kind, key))
            {
                // two people may share this number: a different personal number means a different person
                if (kind != Personal && AreKnownAndDifferent(entries[index].Personal, keys.Personal))
                    continue;
                if (first >= 0)
                {
                    isAmbiguous = true;
                    (several ??= [first]).Add(index);
                }
                else
                {
                    first = index;
                }
            }
            if (first >= 0 && !isAmbiguous)
                return CertainMatch(line, first, FoundBy.Number);
        }
        if (several is not null)
            return UncertainMatch(FoundBy.Several, several);
        if (keys.Born is not { } born)
            return FoundPerson.Nobody;

        List<int> exact = [],
            near = [];
        var similarLine = 0;
        // a date that agrees or has a typing mistake shares the year, or else the day and month
        var alike = EntriesWithKey(NameAndYear, YearKey(keys, born))
            .Union(EntriesWithKey(NameAndBirthday, BirthdayKey(keys, born)));
        foreach (var index in alike.OrderDescending())
        {
            var entry = entries[index];
            if (AreKnownAndDifferent(entry.Personal, keys.Personal))
                continue;
            var known = new KnownDay(DateOnly.FromDayNumber(entry.Born), entry.Part);
            var sameName = entry.Name == keys.Name;
            var sameCell = cells.Contains(new OrganisationId(entry.Cell));
            if (!born.Agrees(known))
            {
                if (!sameName || !sameCell || !IsLikelyTypo(born, known))
                    continue;
                if (entry.Line == 0)
                    near.Add(index);
                else
                    similarLine = entry.Line;
                continue;
            }
            if (sameName && sameCell)
                exact.Add(index);
            // two new people with the same name and date of birth in different cells are different people
            else if ((sameName || sameCell) && entry.Line == 0)
                near.Add(index);
        }
        if (exact.Count == 1)
            return CertainMatch(line, exact[0], FoundBy.Name);
        if (exact.Count > 1)
            return UncertainMatch(FoundBy.Several, exact);
        return near.Count > 0
            ? UncertainMatch(near.Count == 1 ? FoundBy.Guess : FoundBy.Several, near)
            : FoundPerson.Nobody with
            {
                SimilarLine = similarLine,
            };
    }

    /// <summary>Whether day and month are swapped, or only one of day, month and year differs. Years must be close.</summary>
    private static bool IsLikelyTypo(KnownDay typed, KnownDay known)
    {
        if (typed.Part != KnownPart.Day || known.Part != KnownPart.Day)
            return false;
        var (a, b) = (typed.First, known.First);
        return a.Year == b.Year
            ? a.Day == b.Day || a.Month == b.Month || (a.Day, a.Month) == (b.Month, b.Day)
            : (a.Day, a.Month) == (b.Day, b.Month) && Math.Abs(a.Year - b.Year) <= MaxTypoInYears;
    }

    /// <summary>
    /// Reserves a line's member number for the person whom the line means. Returns false if another member has it, or an earlier line
    /// gives it to somebody else.
    /// </summary>
    /// <param name="number">the hash of the member number; 0 if the line has none</param>
    /// <param name="found">the person whom the line means</param>
    public bool TryClaimNumber(long number, FoundPerson found)
    {
        // the user chooses between two lines about one person, so they may share a number
        if (number == 0 || found.EarlierLine != 0)
            return true;
        var isHeldByOther = false;
        foreach (var index in EntriesWithKey(Number, number))
        {
            var holder = new PersonId(entries[index].Person);
            if (holder != default && (holder == found.Person || found.Candidates.Contains(holder)))
                return true;
            isHeldByOther |= entries[index].Member;
        }
        return !isHeldByOther && claimedNumbers.Add(number);
    }

    /// <summary>Returns the members of these cells who match no line.</summary>
    public IEnumerable<PersonId> MembersNotInList(Func<OrganisationId, bool> within) =>
        entries
            .Where(entry =>
                entry is { Member: true, Line: 0, Guessed: false } && within(new OrganisationId(entry.Cell))
            )
            .Select(entry => new PersonId(entry.Person));

    /// <summary>How many members these cells have.</summary>
    public int CountMembers(Func<OrganisationId, bool> within) =>
        entries.Count(entry => entry.Member && within(new OrganisationId(entry.Cell)));

    private static bool AreKnownAndDifferent(long a, long b) => a != 0 && b != 0 && a != b;

    private FoundPerson CertainMatch(int line, int index, FoundBy by)
    {
        var entry = entries[index];
        if (entry.Line == 0)
            entries[index] = entry with { Line = line };
        return new(by, new PersonId(entry.Person), entry.Line, []);
    }

    private FoundPerson UncertainMatch(FoundBy by, List<int> indexes)
    {
        foreach (var index in indexes)
            entries[index] = entries[index] with { Guessed = true };
        ImmutableArray<PersonId> people =
        [
            .. indexes
                .Select(index => entries[index])
                .Where(entry => entry.Person != 0)
                .Select(entry => new PersonId(entry.Person))
                .Distinct(),
        ];
        return new(by, people.IsEmpty ? default : people[0], people.IsEmpty ? entries[indexes[0]].Line : 0, people);
    }

    private void Add(Entry entry, PersonKeys keys, OrganisationId cell)
    {
        entries.Add(
            entry with
            {
                Cell = cell.Value,
                Name = keys.Name,
                Personal = keys.Personal,
                Born = keys.Born?.First.DayNumber ?? -1,
                Part = keys.Born?.Part ?? default,
            }
        );
        var index = entries.Count - 1;
        Link(Personal, keys.Personal, index);
        Link(Card, keys.Card, index);
        Link(Number, keys.Number, index);
        if (keys is not { Born: { } born, Plain: not 0 })
            return;
        Link(NameAndYear, YearKey(keys, born), index);
        Link(NameAndBirthday, BirthdayKey(keys, born), index);
    }

    private static long YearKey(PersonKeys keys, KnownDay born) => unchecked(keys.Plain * 10_007 + born.First.Year);

    private static long BirthdayKey(PersonKeys keys, KnownDay born) =>
        unchecked(keys.Plain * 10_007 + born.First.Month * 100 + born.First.Day);

    private void Link(int kind, long key, int index)
    {
        if (key == 0)
            return;
        var salted = Salted(kind, key);
        links.Add(new(index, heads.TryGetValue(salted, out var next) ? next : -1));
        heads[salted] = links.Count - 1;
    }

    private IEnumerable<int> EntriesWithKey(int kind, long key)
    {
        for (
            var index = heads.TryGetValue(Salted(kind, key), out var head) ? head : -1;
            index >= 0;
            index = links[index].Next
        )
            yield return links[index].Entry;
    }

    private static long Salted(int kind, long key) => unchecked(key * 31 + kind);

    private readonly record struct ChainLink(int Entry, int Next);

    private readonly record struct Entry
    {
        public long Name { get; init; }
        public long Personal { get; init; }
        public int Person { get; init; }
        public int Cell { get; init; }

        /// <summary>The day number of the date of birth; -1 if it is unknown.</summary>
        public int Born { get; init; }

        /// <summary>The line that refers to this person; 0 if none does.</summary>
        public int Line { get; init; }
        public KnownPart Part { get; init; }
        public bool Member { get; init; }

        /// <summary>True if a line may refer to this person, but the match is not certain.</summary>
        public bool Guessed { get; init; }
    }
}
