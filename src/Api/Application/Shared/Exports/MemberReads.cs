using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Application.Shared.Exports;

/// <summary>
/// Counts the distinct members whose data each person reads in a day, on pages or through the API. Every <see cref="MembersPerEntry"/> members add
/// an entry to the audit log, which counts towards the alarm of <see cref="ExportMonitor"/>.
/// </summary>
[Singleton]
public sealed class MemberReads(IDatabase database, CaseClock clock)
{
    private static readonly AuditAct Act = new("members-read", (row, _) =>
        new(
            $"Xem thông tin của {row.Detail} đảng viên trên trang hoặc qua API.",
            $"Viewed member details in the portal or through the API (members: {row.Detail})."
        )
    );

    private const int MembersPerEntry = 500;

    private readonly Dictionary<PersonId, HashSet<int>> membersByReader = [];
    private DateOnly day;

    public async Task RecordAsync(Viewer reader, params IEnumerable<int> members)
    {
        var people = CountNew(reader.Person, members);
        if (people == 0)
            return;
        var entry = new AuditLogEntry(Detail: $"{people}", People: people);
        await AuditLog.CommitAsync(database, clock.Now, reader.Person, reader.Name, Act, entry);
    }

    /// <summary>Returns how many people must be logged now: 0, or a multiple of <see cref="MembersPerEntry"/>.</summary>
    private int CountNew(PersonId reader, IEnumerable<int> members)
    {
        lock (membersByReader)
        {
            if (day != clock.Today)
                membersByReader.Clear();
            day = clock.Today;
            if (!membersByReader.TryGetValue(reader, out var memberIds))
                membersByReader[reader] = memberIds = [];
            var entriesBefore = memberIds.Count / MembersPerEntry;
            memberIds.UnionWith(members);
            return (memberIds.Count / MembersPerEntry - entriesBefore) * MembersPerEntry;
        }
    }
}
