namespace Procedures.Figures.Forms;

/// <summary>Form 1: how many members there were, who came, who went, and how many there are. It has to add up.</summary>
public sealed record MovementForm() : ReportForm(1, new("Tăng, giảm đảng viên", "Membership changes"))
{
    public const string Opening = "members.opening",
        Increase = "members.increase",
        Decrease = "members.decrease";

    /// <summary>
    /// The difference caused by entries made after the previous period was locked, or by moves between two units that were locked on
    /// different days.
    /// </summary>
    public const string Adjusted = "members.adjusted";

    private static readonly ImmutableArray<(string Figure, string Kind, Text Name)> IncreaseLines =

        [
            (Figure.Admitted, MemberMoves.Admitted, new("Kết nạp", "Admitted")),
            (
                "members.arrived",
                MemberMoves.Arrived,
                new("Chuyển đến từ tỉnh khác", "Transferred from other provinces")
            ),
            (
                "members.arrived-within",
                UnitMoves.ArrivedWithin,
                new("Chuyển đến từ đảng bộ khác trong tỉnh", "Transferred in within the province")
            ),
            ("members.restored", MemberMoves.Restored, new("Khôi phục đảng tịch", "Reinstated")),
        ],
        DecreaseLines =

        [
            ("members.deceased", MemberMoves.Deceased, new("Từ trần", "Deceased")),
            (Expelled, MemberMoves.Expelled, new("Khai trừ", "Expelled")),
            (Figure.StruckOff, MemberMoves.StruckOff, new("Xóa tên", "Struck off")),
            ("members.left", MemberMoves.Left, new("Xin ra khỏi Đảng", "Resigned")),
            ("members.departed", MemberMoves.Departed, new("Chuyển đi tỉnh khác", "Transferred to other provinces")),
            (
                "members.departed-within",
                UnitMoves.DepartedWithin,
                new("Chuyển đi đảng bộ khác trong tỉnh", "Transferred out within the province")
            ),
            (OtherReasons, MemberMoves.OffList, new("Lý do khác", "Other reasons")),
        ];

    public const string Expelled = "members.expelled";
    private const string OtherReasons = "members.off-list",
        StruckOffProbationers = Figure.StruckOff + ".probationary";

    /// <summary>The figures that are added to the opening figure, and those that are subtracted from it.</summary>
    public static readonly ImmutableArray<string> Increases = [.. IncreaseLines.Select(figure => figure.Figure)],
        Decreases = [.. DecreaseLines.Select(figure => figure.Figure)];

    /// <summary>Checks whether a figure is part of the balance: the opening figure, an increase or a decrease.</summary>
    public static bool IsPartOfBalance(string figure) =>
        figure == Opening || Increases.Contains(figure) || Decreases.Contains(figure);

    /// <summary>
    /// Checks whether a figure counts moves between organisations of the province. For the organisation above both, these are not moves.
    /// </summary>
    public static bool IsMoveWithinProvince(string figure) =>
        IncreaseLines
            .Concat(DecreaseLines)
            .Any(entry => entry.Figure == figure && entry.Kind is UnitMoves.ArrivedWithin or UnitMoves.DepartedWithin);

    public override IEnumerable<FormRow> Rows(ReportFormContext context) =>
        [
            new(Opening, new("Đảng viên đầu kỳ", "Members at start of period")) { Mark = "A" },
            new(Increase, new("Tăng trong kỳ", "Increase in the period")) { Mark = "B", Sum = Increases },
            .. IncreaseLines.Select((figure, at) => new FormRow(figure.Figure, figure.Name, 1) { Mark = $"{at + 1}" }),
            new(Decrease, new("Giảm trong kỳ", "Decrease in the period")) { Mark = "C", Sum = Decreases },
            .. DecreaseLines
                .Where(figure => figure.Figure != OtherReasons || context.Shown.Contains(OtherReasons))
                .SelectMany((figure, at) => DecreaseRows(figure.Figure, figure.Name, at)),
            .. context.Shown.Contains(Adjusted)
                ?
                [
                    new FormRow(Adjusted, new("Điều chỉnh: ghi sau khi đã chốt", "Adjustments entered after locking"))
                    {
                        Mark = "±",
                        IsRare = true,
                    },
                ]
                : Array.Empty<FormRow>(),
            new(Figure.Members, new("Đảng viên cuối kỳ", "Members at end of period")) { Mark = "D" },
        ];

    private static IEnumerable<FormRow> DecreaseRows(string figure, Text name, int at)
    {
        yield return new(figure, name, 1) { Mark = $"{at + 1}", IsRare = figure == OtherReasons };
        if (figure == Figure.StruckOff)
            yield return new(
                StruckOffProbationers,
                new("Trong đó: đảng viên dự bị", "Of whom: probationary members"),
                2
            );
    }

    internal override void Count(UnitFacts unit, FormTally tally)
    {
        tally.Set(Opening, unit.Opening, unit.IsOpeningKnown);
        foreach (var (figure, kind, _) in IncreaseLines.Concat(DecreaseLines))
        {
            var count =
                unit.Moves.Count(unit.Unit, kind)
                + kind switch
                {
                    MemberMoves.StruckOff => unit.Moves.Count(unit.Unit, MemberMoves.StruckOffProbationary),
                    MemberMoves.OffList => unit.Moves.Count(unit.Unit, MemberMoves.AdmissionCancelled),
                    _ => 0,
                };
            // the line for rare reasons appears only when there is such a case
            if (figure != OtherReasons || count > 0)
                tally.Set(figure, count, unit.IsCountKnown(count));
        }
        var probationers = unit.Moves.Count(unit.Unit, MemberMoves.StruckOffProbationary);
        tally.Set(StruckOffProbationers, probationers, unit.IsCountKnown(probationers));
    }
}
