using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <summary>A row about somebody's discipline as it was written.</summary>
/// <param name="Replaces">the row that this one replaces</param>
public sealed record SanctionHistoryRow(RegisterRecord Record, long? Replaces);

/// <summary>Reads every record of a person's discipline. <see cref="SanctionRights"/> decides who may read which.</summary>
[Singleton]
public sealed class SanctionStore(IDatabase database)
{
    private static readonly Statement ReadSanctions = new(
        $"""
        select r.valid_from, r.data from records r where r.kind = '{RecordKinds.Sanction}' and r.{RecordRow.DayIndexFilter} and r.valid_from >= $1:day and r.valid_from < $2:day and r.person is not null
        and (r.state is null or r.state = '{RegisterRecord.UnderReview}') and not exists (select 1 from records n where n.replaces = r.id)
        """
    );
    private static readonly Statement ReadStruckOff = new(
        $"""
        select min(r.valid_from) from persons p cross join member_rows r
        where r.person = p.id and r.state = p.state and p.state in ('{MemberStates.StruckOff}', '{MemberStates.StruckOffProbationary}') and r.valid_from >= $1:day and r.valid_from < $2:day group by p.id
        """
    );
    private static readonly Statement Read = new(
        $"select id, valid_from, valid_to, data, state, replaces from records where person = $1:int and kind = '{RecordKinds.Sanction}' order by id"
    );

    public async Task<List<SanctionHistoryRow>> ListForPersonAsync(
        PersonId person,
        CancellationToken cancel = default
    ) =>
        await database.ListAsync(
            Read.With(Concealed.Alias(person)),
            row => new SanctionHistoryRow(FactQueries.RecordOf(row, RecordKinds.Sanction), row.LongOrNull(5)),
            cancel
        );

    /// <summary>How many sanctions of each grade took effect on each day, from the first day up to but not including the end.</summary>
    public async Task<List<(DateOnly On, string Grade, int Count)>> CountAsync(
        DateOnly first,
        DateOnly end,
        CancellationToken cancel
    )
    {
        var sanctions = await database.ListAsync(
            ReadSanctions.With(first, end),
            row => (On: row.Day(0), Grade: Value.GetValue(row.DecryptedJson(1), "grade").Print()),
            cancel
        );
        return [.. sanctions.CountBy(sanction => sanction).Select(same => (same.Key.On, same.Key.Grade, same.Value))];
    }

    /// <summary>Returns one date for each member who was struck off between the first day and the end.</summary>
    public Task<List<DateOnly>> StruckOffAsync(DateOnly first, DateOnly end, CancellationToken cancel) =>
        database.ListAsync(ReadStruckOff.With(first, end), row => row.Day(0), cancel);
}
