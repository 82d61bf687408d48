using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// Keeps the table of numbers that only one person may have: member numbers, cards and badges. Whatever changes such a number commits these
/// calls with the change. Commands check first, so that they can refuse with a clear message. The table's key decides a
/// race.
/// </summary>
internal static class HeldNumbers
{
    public const string MemberKind = "member";

    private const string Insert = "insert into held_numbers (kind, number, sharer, person)";

    // The records whose numbers are held. A later card takes the place of an earlier one.
    // Appending '' makes the database look them up by person, not by kind.
    private static readonly string HeldRecords = $"""
        select distinct r.kind, r.number, r.person from records r
        where r.kind || '' in ('{RecordKinds.Card}', '{RecordKinds.Badge}') and r.number <> '' and r.person is not null and {IsValidSql(
            "r"
        )}
        and not exists (select 1 from records l where r.kind = '{RecordKinds.Card}' and l.person = r.person and l.kind = r.kind
            and l.id > r.id and l.number <> '' and {IsValidSql("l")})
        """;

    private const string IsNotHeldYet =
        "not exists (select 1 from held_numbers h where h.person = c.person and h.kind = c.kind and h.number = c.number)";

    private static readonly Statement Add = new($"{Insert} values ($1:text, $2:text, $3:int, $4:int)");
    private static readonly Statement Drop = new("delete from held_numbers where person = $1:int and kind = $2:text");
    private static readonly ManyStatement ReadHolders = new(
        "select number, person from held_numbers where kind = $1:text and number in ($keys:text)"
    );

    private static readonly ManyStatement Release = new(
        $"""
        delete from held_numbers where person in ($keys:int) and kind <> '{MemberKind}' and not exists (
            select 1 from ({HeldRecords} and r.person in ($keys)) c
            where c.person = held_numbers.person and c.kind = held_numbers.kind and c.number = held_numbers.number)
        """
    );
    private static readonly ManyStatement Claim = new(
        $"{Insert} select c.kind, c.number, 0, c.person from ({HeldRecords} and r.recorded_at = $1:long and r.person in ($keys:int)) c where {IsNotHeldYet}"
    );
    private static readonly ManyStatement Share = new(ShareSql($"{HeldRecords} and r.person in ($keys:int)"));

    /// <summary>Fills the table from the records that an earlier release or a seed has written. It keeps duplicates.</summary>
    public static Call FillFromAllRecordsCall => new Statement(ShareSql(HeldRecords)) { IsLong = true }.With();

    /// <summary>The form in which member numbers are compared and stored; null if there is no number.</summary>
    public static string? KeyOf(MemberRecord? member) => SameWords.Normalize(member?.MemberNumber).NullIfEmpty();

    /// <summary>The calls for a change of a member's record. An old duplicate stays as long as the number does.</summary>
    /// <param name="before">null for a person who is new to the register</param>
    public static IEnumerable<Call> BuildMemberChangeCalls(MemberRecord? before, MemberRecord after)
    {
        if (KeyOf(before) == KeyOf(after) && before?.IsMember == after.IsMember)
            yield break;
        if (KeyOf(before) is not null)
            yield return Drop.With(after.Id, MemberKind);
        if (KeyOf(after) is { } key)
            yield return BuildAddCall(key, after.Id, claims: after.IsMember);
    }

    public static Call BuildAddCall(string key, PersonId person, bool claims) =>
        Add.With(MemberKind, Concealed.Repeatable(key), claims ? 0 : person.Value, person);

    /// <summary>The calls to write after new cards or badges of these people. Only the new ones can lose a race.</summary>
    public static IEnumerable<Call> BuildNewRecordCalls(IReadOnlyCollection<PersonId> people, Instant recordedAt) =>
        Release.Calls(people).Concat(Claim.Calls(people, recordedAt)).Concat(Share.Calls(people));

    /// <summary>
    /// The calls to write after an undo or a merge of entries. If a number has gone to somebody else since, both keep it, and an officer
    /// sees the duplicate.
    /// </summary>
    public static IEnumerable<Call> BuildRestoredRecordCalls(IReadOnlyCollection<PersonId> people) =>
        Release.Calls(people).Concat(Share.Calls(people));

    /// <summary>Returns who has each of these numbers. For <see cref="MemberKind"/> they are keys, and former members are included.</summary>
    public static async Task<ILookup<string, PersonId>> HoldersAsync(
        Func<Query[], Task> read,
        string kind,
        IEnumerable<string> numbers
    )
    {
        var stored = numbers
            .Distinct()
            .Select(number => kind == MemberKind ? Concealed.Repeatable(number) : (object)number);
        var holders = new List<(string Number, PersonId Person)>();
        Query[] queries =
        [
            .. ReadHolders.BuildQueries(stored, row => holders.Add((row.DecryptedText(0), row.Person(1))), kind),
        ];
        if (queries.Length > 0)
            await read(queries);
        return holders.ToLookup(held => held.Number, held => held.Person);
    }

    private static string IsValidSql(string record) =>
        $"{record}.state is null and not exists (select 1 from records n where n.replaces = {record}.id)";

    /// <summary>The person with the lowest id claims a number that is free. The others share it.</summary>
    private static string ShareSql(string records) =>
        $"""
            {Insert} select c.kind, c.number,
                case when c.person = min(c.person) over (partition by c.kind, c.number)
                    and not exists (select 1 from held_numbers h where h.kind = c.kind and h.number = c.number and h.sharer = 0)
                then 0 else c.person end, c.person
            from ({records}) c where {IsNotHeldYet}
            """;
}
