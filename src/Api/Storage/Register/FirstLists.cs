using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <summary>The days of the cells' first lists. A vote on an earlier day counts the people of that list.</summary>
public sealed class FirstLists
{
    private static readonly Statement Read = new(DaysBeforeRegister.FirstListDay, Column.Int);

    private readonly Dictionary<OrganisationId, DateOnly> days = [];

    private FirstLists() { }

    public static async Task<FirstLists> ReadAsync(ITransaction transaction, IEnumerable<OrganisationId> cells)
    {
        var lists = new FirstLists();
        foreach (var block in cells.Distinct().Chunk(ManyStatement.MaxKeys))
            await transaction.ReadAsync([
                .. block.Select(cell => new Query(Read.With(cell), row => lists.days[cell] = row.Day(0))),
            ]);
        return lists;
    }

    /// <summary>
    /// Returns the record that <see cref="DaysBeforeRegister.BuildRollQuery"/> takes for a day before the person's history.
    /// </summary>
    internal MemberRecord? RecordOf(List<MemberRow> history, DateOnly day, OrganisationDirectory directory, Instant now)
    {
        if (DaysBeforeRegister.KnownOn(history, day, now) is not { } record)
            return null;
        var isListed = days.TryGetValue(record.Cell, out var first) && history.Min(row => row.ValidFrom) <= first;
        return isListed && directory.Find(record.Cell)?.Founded <= day ? record : null;
    }
}
