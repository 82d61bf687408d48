using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Cases.FactLoading;

/// <summary>
/// A dossier may have begun on paper before the office imported its members. For such an earlier day, a case uses the
/// cell's first list, limited to the people who were already members then. Changes that a case made on the day of that
/// list do not apply to earlier days.
/// For figures, those days stay unknown.
/// </summary>
internal static class DaysBeforeRegister
{
    /// <summary>The day of the first list of the cell <c>$1</c>.</summary>
    public const string FirstListDay =
        $"select f.valid_from from member_rows f where f.organisation = $1 and f.state = '{MemberStates.Official}' order by f.recorded_at, f.valid_from limit 1";

    private const string Columns = $"""
        record,
        case when exists (select 1 from persons p where p.id = r.person and p.email is not null) then 1 else 0 end,
        valid_from, case when cause like '{MemberRow.ActPrefix}%' then 1 else 0 end, person, id
        """;

    private const string StillHolds = """
        (valid_to is null or valid_to >= $2)
          and not exists (select 1 from member_rows n where n.person = r.person and n.id > r.id and n.valid_from <= $2 and (n.valid_to is null or n.valid_to >= $2))
        """;

    /// <summary>
    /// The rows of the cell and its guests on a day, and the first day's rows of the people on its first list whose
    /// history begins later.
    /// </summary>
    private static readonly Statement ReadRoll = new(
        $"""
        select {Columns} from member_rows r
        where organisation = $1:int and valid_from <= $2:day and {StillHolds}
        union all
        select {Columns} from member_rows r
        where host = $1 and organisation <> $1 and valid_from <= $2 and {StillHolds}
        union all
        select {Columns} from member_rows r
        where person in (select m.person from member_rows m
            where m.organisation = $1 and m.valid_from > $2 and m.valid_from <= ({FirstListDay}))
          and valid_from > $2
          and exists (select 1 from organisations o where o.id = $1 and o.founded <= $2)
          and not exists (select 1 from member_rows n where n.person = r.person and n.valid_from < r.valid_from)
        order by person, id
        """
    )
    {
        KeepsPlan = true,
    };

    /// <summary>
    /// Returns the query for a cell's members on a day, and a function that gives them once it has run.
    /// </summary>
    public static (Query Query, Func<IEnumerable<(MemberRecord Record, bool HasMail)>> Members) BuildRollQuery(
        OrganisationId cell,
        DateOnly day
    )
    {
        var rows = new List<RollRow>();
        return (new(ReadRoll.With(cell, day), row => rows.Add(Read(row))), Members);

        static RollRow Read(Row row) =>
            new(MemberJson.Read(row.DecryptedText(0)), row.Int(1) > 0, row.Day(2), row.Int(3) > 0);

        IEnumerable<(MemberRecord, bool)> Members()
        {
            foreach (var personRows in rows.GroupBy(row => row.Record.Id))
            {
                var first = personRows.First();
                var record =
                    first.From <= day
                        ? first.Record
                        : Backdated(AsListed([.. personRows.Select(row => (row.Record, row.IsAct))]), day);
                if (record?.ListedIn(cell) is { } member)
                    yield return (member, first.HasMail);
            }
        }
    }

    private sealed record RollRow(MemberRecord Record, bool HasMail, DateOnly From, bool IsAct);

    /// <summary>A person's record on any day. Null if it is before their history, and they were not yet a member.</summary>
    public static MemberRecord? KnownOn(List<MemberRow> history, DateOnly day, Instant now)
    {
        if (MemberHistory.AsOf(history, day, now) is { } known)
            return known;
        if (history.MinBy(row => row.ValidFrom) is not { } first || first.ValidFrom <= day || first.RecordedAt > now)
            return null;
        var ofFirstDay = history
            .Where(row => row.ValidFrom == first.ValidFrom && row.RecordedAt <= now)
            .Select(row => (row.Record, row.Cause.StartsWith(MemberRow.ActPrefix, StringComparison.Ordinal)));
        return Backdated(AsListed([.. ofFirstDay]), day);
    }

    /// <summary>
    /// Returns the first record plus its manual edits. An edited row also contains everything that cases wrote before
    /// it, so only the fields that the edit changed are taken.
    /// </summary>
    /// <param name="rows">the rows of the person's first day, in the order in which they were written</param>
    private static MemberRecord AsListed((MemberRecord Record, bool IsAct)[] rows)
    {
        var listed = rows[0].Record;
        foreach (var ((before, _), (edited, _)) in rows.Zip(rows.Skip(1)).Where(pair => pair.Second.IsAct))
            listed =
                listed == before
                    ? edited
                    : MemberField
                        .DifferingFields(before, edited)
                        .Aggregate(listed, (record, field) => field.Take(record, edited));
        return listed;
    }

    private static MemberRecord? Backdated(MemberRecord record, DateOnly day)
    {
        if (!record.IsMember || record.JoinDate > day)
            return null;
        return record.OfficialDate > day ? record with { State = MemberStates.Probationary } : record;
    }
}
