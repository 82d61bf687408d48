namespace Procedures.Organisations;

/// <summary>Undoes what the given causes wrote into a person's history. Later changes by other causes are kept.</summary>
public static class MemberUndo
{
    private static readonly Text Unnamed = new("");

    /// <summary>Every value of a record: those that people edit, and those that only decisions set.</summary>
    private static readonly ImmutableArray<MemberField> Fields =
    [
        .. MemberField.All,
        new("helper", Unnamed, record => record.Helper, (record, from) => record with { Helper = from.Helper }),
        new("host", Unnamed, record => record.Host, (record, from) => record with { Host = from.Host }),
        new("place", Unnamed, record => record.Place, (record, from) => record with { Place = from.Place }),
        new(
            "exitDecisionNo",
            Unnamed,
            record => record.ExitDecisionNo,
            (record, from) => record with { ExitDecisionNo = from.ExitDecisionNo }
        ),
        new(
            "committeeSuspended",
            Unnamed,
            record => record.CommitteeSuspended,
            (record, from) => record with { CommitteeSuspended = from.CommitteeSuspended }
        ),
    ];

    /// <summary>The rows to add, or why it cannot be done.</summary>
    /// <param name="cause">the cause to store in the new rows</param>
    public static (ImmutableArray<MemberRow> Rows, Text? Fault) BuildRows(
        IReadOnlyList<MemberRow> history,
        IReadOnlySet<string> causesToUndo,
        OrganisationDirectory directory,
        Instant now,
        string cause
    )
    {
        var current = MemberTimeline.From(history, now);
        var timeline = current;
        var groups = history
            .Index()
            .Where(row => causesToUndo.Contains(row.Item.Cause))
            .GroupBy(row => row.Item.Cause, row => row.Index);
        foreach (var written in groups.Reverse())
        {
            var before = MemberTimeline.From([.. history.Take(written.Min())], now);
            var after = MemberTimeline.From([.. history.Take(written.Max() + 1)], now);
            if (Revert(timeline, before, after) is not { } reverted)
                return ([], BlockedByLaterChange(history[^1].Record.Name));
            timeline = reverted;
        }
        return timeline.FaultSince(current, directory) is { } fault
            ? ([], fault)
            : (timeline.RowsSince(current, now, cause), null);
    }

    /// <summary>Reverts one cause's changes. Returns null if a later act has changed the same state or cell again.</summary>
    private static MemberTimeline? Revert(MemberTimeline timeline, MemberTimeline before, MemberTimeline after)
    {
        var borders = before.Stretches.Concat(after.Stretches).Select(period => period.From);
        var reverted = ImmutableArray.CreateBuilder<MemberStretch>();
        foreach (var period in timeline.SplitAt(borders).Stretches)
        {
            var written = after.On(period.From) ?? period.Record;
            // a person whom the register did not know on that day is on no list
            var earlier = before.On(period.From)
                ?? (after.On(period.From) is null ? written : written with { State = MemberStates.Out });
            var record = period.Record;
            var details = earlier.Details.DifferingIds(written.Details).Select(MemberField.OfDetail);
            foreach (var field in Fields.Concat(details).Where(field => !HasSameValue(field, earlier, written)))
            {
                if (HasSameValue(field, period.Record, written))
                    record = field.Take(record, earlier);
                else if (field.Id is "state" or "cell" && !HasSameValue(field, period.Record, earlier))
                    return null;
            }
            reverted.Add(period with { Record = record });
        }
        return new(reverted.ToImmutable());
    }

    private static bool HasSameValue(MemberField field, MemberRecord first, MemberRecord second) =>
        Equals(field.Read(first), field.Read(second));

    private static Text BlockedByLaterChange(string name) =>
        new(
            $"Sau việc này, sổ đảng viên đã ghi thay đổi khác về {name}. Đề nghị hủy thay đổi đó trước.",
            $"A later change to the record of {name} depends on this one. Undo that change first."
        );
}
