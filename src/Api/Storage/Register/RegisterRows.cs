using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Register;

/// <summary>Turns a change of the register into rows, both for single edits by hand and for imported lists.</summary>
public static class RegisterRows
{
    private static readonly Statement PutParent = new(
        "insert into organisation_parents (organisation, valid_from, valid_to, parent) values ($1:int, $2:day, $3:day, $4:int) on conflict (organisation, valid_from) do update set valid_to = $3, parent = $4"
    );
    private static readonly Statement PutType = new(
        "insert into organisation_types (organisation, valid_from, valid_to, type) values ($1:int, $2:day, $3:day, $4:text) on conflict (organisation, valid_from) do update set valid_to = $3, type = $4"
    );
    private static readonly Statement PutFlag = new(
        "insert into organisation_flags (organisation, flag, valid_from, valid_to) values ($1:int, $2:text, $3:day, $4:day) on conflict (organisation, flag, valid_from) do update set valid_to = $4"
    );
    private static readonly Statement PutPosition = new(
        """
        insert into positions (id, person, name, organisation, role, valid_from, valid_to) values ($1:int, $2:int, $3:text, $4:int, $5:text, $6:day, $7:day)
        on conflict (id) do update set valid_to = $7
        """
    );
    private static readonly Statement RenameHolder = new("update positions set name = $2:text where person = $1:int");
    private static readonly Statement RenameSeat = new("update body_members set name = $2:text where person = $1:int");

    private const string Below = "unit_path >= $1 and unit_path < $2";
    private const string InCasesBelow = $"{Below} and case_id in (select id from {CaseRows.ForSystem} where {Below})";

    // Work and deadlines have no index on paths. They are found through their cases, before the cases move.
    private static readonly Statement[] MovePaths =
    [
        .. from rows in new (string Table, string Which)[]
        {
            ("work_items", InCasesBelow),
            ("deadlines", InCasesBelow),
            ("cases", Below),
            ("persons", Below),
        }
        select new Statement(
            $"update {rows.Table} set unit_path = $3 || substr(unit_path, $4) where {rows.Which}",
            Str,
            Str,
            Str,
            Int
        ),
    ];

    public static IEnumerable<Call> BuildCalls(Organisation organisation) =>
        [
            .. OrganisationRows.BuildUndatedCalls(organisation),
            .. organisation.Parents.Select(row => PutParent.With(organisation.Id, row.From, row.To, row.Value)),
            .. organisation.Types.Select(row => PutType.With(organisation.Id, row.From, row.To, row.Value)),
            .. organisation.Flags.Select(row => PutFlag.With(organisation.Id, row.Value, row.From, row.To)),
        ];

    public static Call BuildCalls(Position post) =>
        PutPosition.With(post.Id, post.Person, post.Name, post.Organisation, post.Role, post.From, post.To);

    public static Call BuildCalls(BodyMember seat) =>
        StepStatements.PutSeat.With(seat.Organisation, seat.Body, seat.Person, seat.Name, seat.From, seat.To);

    /// <summary>
    /// Returns the calls that add rows to a person's history, and that update every copy of the person's details.
    /// </summary>
    public static IEnumerable<Call> BuildCalls(
        IEnumerable<MemberRow> history,
        IReadOnlyCollection<MemberRow> added,
        OrganisationDirectory directory,
        Instant now
    )
    {
        if (added.Count == 0)
            return [];
        MemberRow[] all = [.. history, .. added];
        var currentRecord = MemberHistory.AsOf(all, now.Day, now) ?? all[^1].Record;
        List<Call> calls = [.. added.Select(MemberCall), PersonCall(currentRecord, directory, now.Day)];
        var before = MemberHistory.AsOf(history, now.Day, now);
        calls.AddRange(MemberConsequences.BuildCalls(before, currentRecord, directory, now.Day));
        calls.AddRange(
            HeldNumbers.BuildMemberChangeCalls(MemberHistory.Final(history), MemberHistory.Final(all) ?? currentRecord)
        );
        if (added.Any(row => row.Record.Details.OwnIds.Any()))
            calls.Add(OwnDetailsMark.BuildSetCall());
        if (before is not null && HaveDetailsChanged(before, currentRecord))
            calls.Add(
                ReroutingStore.BuildAddCall(new(RoutingChangeKind.Details, null, [currentRecord.Id], new(before.Name)))
            );
        if (directory.NameOf(currentRecord.Id) is { } storedName && storedName != currentRecord.Name)
            calls.AddRange([
                RenameHolder.With(currentRecord.Id, currentRecord.Name),
                RenameSeat.With(currentRecord.Id, currentRecord.Name),
                ReferenceDataCache.BuildInvalidateCall(),
            ]);
        return calls;
    }

    /// <summary>
    /// Whether a detail that cases copy has changed. Dates that change together with the state are new events, not
    /// corrections.
    /// </summary>
    private static bool HaveDetailsChanged(MemberRecord before, MemberRecord after) =>
        before.Name != after.Name
        || before.Born != after.Born
        || (before.IsMember && before.State == after.State && DatesOf(before) != DatesOf(after));

    private static (KnownDay?, DateOnly?, DateOnly?, DateOnly?) DatesOf(MemberRecord member) =>
        (member.Joined, member.DecisionDate, member.ProbationEnd, member.OfficialDate);

    /// <summary>Moves the people who remain on the lists of an ending organisation to its successor.</summary>
    public static async Task<IReadOnlyList<Call>> BuildMoveToSuccessorCallsAsync(
        FactLoader loader,
        OrganisationId from,
        DateOnly? on,
        OrganisationDirectory after,
        Instant now,
        string cause
    )
    {
        var calls = new List<Call>();
        foreach (var person in await loader.PeopleAtAsync(from, on))
        {
            var history = await loader.HistoryAsync(person);
            calls.AddRange(BuildCalls(history, MemberHistory.FollowMergers(history, after, now, cause), after, now));
        }
        return calls;
    }

    /// <summary>Moves people back from the successor of an organisation that was ended by mistake.</summary>
    public static async Task<IReadOnlyList<Call>> BuildMoveBackCallsAsync(
        FactLoader loader,
        Organisation ended,
        OrganisationDirectory after,
        Instant now,
        string cause
    )
    {
        var calls = new List<Call>();
        foreach (var person in await loader.PeopleAtAsync(ended.Id, ended.Dissolved))
        {
            var history = await loader.HistoryAsync(person);
            calls.AddRange(BuildCalls(history, MemberHistory.LeaveSuccessor(history, ended, now, cause), after, now));
        }
        return calls;
    }

    /// <summary>Updates the paths below a moved organisation. Cases, work, deadlines and people follow in the same commit.</summary>
    public static IEnumerable<Call> BuildMovePathCalls(string from, string to) =>
        from == to ? [] : MovePaths.Select(move => move.With(from, UnitPaths.EndOf(from), to, from.Length + 1));

    /// <summary>Returns the cause for rows that are added by hand, from the number of the audit log entry.</summary>
    public static string CauseOf(int act) => string.Create(CultureInfo.InvariantCulture, $"{MemberRow.ActPrefix}{act}");

    /// <summary>Returns the audit log entry that caused a row, or null if the row has another cause.</summary>
    public static int? ActOf(string cause) =>
        cause.StartsWith(MemberRow.ActPrefix, StringComparison.Ordinal)
        && int.TryParse(
            cause.AsSpan(MemberRow.ActPrefix.Length),
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var number
        )
            ? number
            : null;

    /// <summary>Returns the case whose step wrote a row, or null if no case did.</summary>
    public static CaseId? CaseOf(string cause) =>
        cause.Split('/') is [var @case, _] && Guid.TryParse(@case, out var id) ? new CaseId(id) : null;

    public static Call MemberCall(MemberRow row) =>
        StepStatements.AddMemberRow.With(
            row.Person,
            row.Cell,
            row.ValidFrom,
            row.ValidTo,
            row.RecordedAt,
            Concealed.Cause(row.Cause),
            Concealed.State(row.Record.State),
            row.Record.VotingFrom,
            MemberJson.ToConcealed(row.Record),
            row.Record.Host
        );

    internal static Call PersonCall(MemberRecord record, OrganisationDirectory directory, DateOnly today) =>
        StepStatements.PutPerson.With(
            record.Id,
            record.Name,
            TextFolding.Fold(record.Name),
            NameOrder.GetKey(record.Name),
            record.BirthDate,
            Concealed.State(record.State),
            record.Cell,
            directory.Find(record.Cell) is null ? "/" : directory.PathAt(record.Cell, today),
            record.JoinDate,
            record.ProbationEnd,
            record.BirthKnown,
            record.JoinKnown
        );
}
