using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>
/// A sanction lapses automatically, except while a restricted case is open about the person. Then the sanction is kept in
/// force on its last day, and the case's handlers are asked about it. Nobody else sees a difference.
/// </summary>
internal sealed class HeldSanctions(Run run) : RunPart(run)
{
    private IEnumerable<RegisterRecord> SanctionsOfSubject =>
        Concerned is { } person ? Run.PendingRegister.Records(RecordKinds.Sanction, person, null) : [];

    /// <summary>When the case is opened, sets a timer for the last day of each sanction in force.</summary>
    internal void WatchSanctions()
    {
        if (!Run.Access.IsReview)
            return;
        foreach (
            var last in SanctionsOfSubject
                .Where(record => record.State is null && Sanctions.IsInForce(record, Today))
                .Select(record => record.To)
                .OfType<DateOnly>()
                .Distinct()
                .Order()
        )
            Run.Reminders.Schedule(last, Deadline.Lapse, null);
    }

    internal void HoldSanctions(DateOnly lastDay)
    {
        RegisterRecord[] ending = [.. SanctionsOfSubject.Where(record => record.State is null && record.To == lastDay)];
        if (ending.Length == 0)
            return;
        SetState(ending, RegisterRecord.UnderReview);
        var sanctions = ending.Select(record => Sanctions.NameOf(Sanctions.GradeOf(record))).ToArray();
        var names = string.Join(", ", sanctions.Select(name => name.Vi.ToLowerInvariant()));
        var englishNames = string.Join(", ", sanctions.Select(name => name.En.ToLowerInvariant()));
        ImmutableArray<Assignee> handlers = [.. State.WorkItems.Values.SelectMany(item => item.Assignees)];
        if (handlers.IsEmpty)
            handlers = [.. Run.Routing.Assignees(Definition.Start.Who)];
        Emit(
            new NoticeSent(
                Deadline.Lapse,
                Recipient.FromAssigneesAsHandlers(handlers),
                new(
                    $"Kỷ luật trước của {State.Subject.Name} hết thời hạn",
                    $"An earlier sanction against {State.Subject.Name} is due to expire"
                ),
                new(
                    $"Ngày {lastDay.Print()} là ngày cuối của kỷ luật trước ({names}). Hồ sơ này còn mở nên kỷ luật đó vẫn còn hiệu lực đến khi hồ sơ kết thúc. Nếu không có vi phạm mới, đồng chí ghi “Kỷ luật trước hết hiệu lực”.",
                    $"An earlier sanction ({englishNames}) is due to expire on {lastDay.Print()}, but remains in "
                        + "force while this case is open. If there is no new violation, record that it has lapsed."
                )
            )
        );
    }

    /// <summary>Ends the sanctions that were kept in force only because of this case.</summary>
    internal void ReleaseSanctions()
    {
        if (!Run.Access.IsReview || Concerned is not { } person)
            return;
        RegisterRecord[] held =
        [
            .. SanctionsOfSubject.Where(record => record.State == RegisterRecord.UnderReview && record.To < Today),
        ];
        if (held.Length > 0 && !Facts.IsUnderReview(new(person, State.Id)))
            SetState(held, null);
    }

    private void SetState(IEnumerable<RegisterRecord> rows, string? state)
    {
        ImmutableArray<RegisterEffect> effects =
        [
            .. rows.Select(row => new RecordChanged(row.Kind, row.From, row.Data, Until: row.To, State: state)
            {
                Of = Concerned,
                Replaced = row.Id,
            }),
        ];
        foreach (var effect in effects.OfType<RecordEffect>())
            Run.PendingRegister.Add(new(Concerned, null, effect.Replaced, effect.Row));
        Emit(new RegisterChanged(Deadline.Lapse, effects));
    }
}
