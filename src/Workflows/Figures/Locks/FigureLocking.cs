using Procedures.Running;

namespace Procedures.Figures.Locks;

/// <summary>The result of a request to lock the figures of a period.</summary>
/// <param name="Units">the organisations to lock, lowest first, with the figures to freeze</param>
public sealed record LockDecision(
    Refusal? Refusal,
    ImmutableArray<(OrganisationId Unit, IReadOnlyDictionary<string, FigureNumber> Figures)> Units
);

/// <summary>
/// Decides the locking of figures. They are locked from below upwards, once the period is over and the numbers of members add up.
/// </summary>
public static class FigureLocking
{
    /// <param name="includeUnitsBelow">also locks the organisations below that have not locked yet</param>
    public static LockDecision Decide(ReportBook book, OrganisationId unit, bool includeUnitsBelow, DateOnly today)
    {
        var tree = book.Register.Tree;
        var period = book.Register.Period;
        if (today <= period.Last)
            return Refuse(
                "period-runs",
                $"Kỳ này đến hết ngày {period.Last.Print()} mới chốt được.",
                $"This period can be locked after {period.Last.Print()}."
            );
        if (!ReportingUnits.IsReportingUnit(unit, tree, period.Last))
            return Refuse(
                "does-not-report",
                $"{tree.NameOf(unit)} không lập biểu riêng của kỳ này.",
                $"{tree.LabelOf(unit).En} does not submit its own forms for this period."
            );
        if (book.IsLocked(unit))
            return Refuse("locked", "Số liệu kỳ này đã chốt.", "The figures for this period are already locked.");
        OrganisationId[] open = [.. UnlockedBelow(book, unit)];
        if (open.Length > 0 && !includeUnitsBelow)
        {
            var direct = book.Below(unit).ToArray();
            var unlockedCount = direct.Count(organisation => !book.IsLocked(organisation));
            var total = direct.Length;
            return Refuse(
                Refusal.ForField(
                    "below",
                    "open-below",
                    new(
                        $"Còn {unlockedCount}/{total} đơn vị cấp dưới chưa chốt. Chờ các đơn vị này, hoặc chọn chốt thay.",
                        $"Figures are still unlocked in {Numbers.Format(unlockedCount).En} of "
                            + $"{Plural.Format(total, "subordinate unit")}. Wait, or lock them on their behalf."
                    )
                )
            );
        }
        foreach (var organisation in open.Append(unit))
            if (FindLockProblem(book, organisation) is { } fault)
                return Refuse(
                    "does-not-add-up",
                    $"{tree.NameOf(organisation)}: {fault.Vi}",
                    $"{tree.LabelOf(organisation).En}: {fault.En}"
                );
        return new(null, [.. open.Append(unit).Select(organisation => (organisation, book.GetFigures(organisation)))]);
    }

    /// <summary>Returns the organisations below that have not locked their figures, the lowest first.</summary>
    public static IEnumerable<OrganisationId> UnlockedBelow(ReportBook book, OrganisationId unit) =>
        book.Below(unit)
            .Where(organisation => !book.IsLocked(organisation))
            .SelectMany(organisation => UnlockedBelow(book, organisation).Append(organisation));

    /// <summary>Why an organisation's figures cannot be locked; null: they can.</summary>
    public static Text? FindLockProblem(ReportBook book, OrganisationId unit)
    {
        var figures = book.GetFigures(unit);
        if (!figures.GetValueOrDefault(Figure.Members).IsKnown)
            return new("chưa có danh sách đảng viên của kỳ này.", "there is no member list for this period.");
        var balance = MovementBalance.Build(figures);
        return balance.Off == 0 ? null : balance.Words;
    }

    private static LockDecision Refuse(string code, string vi, string en) => Refuse(new(code, vi, en));

    private static LockDecision Refuse(Refusal refusal) => new(refusal, []);
}
