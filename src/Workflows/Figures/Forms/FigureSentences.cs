namespace Procedures.Figures.Forms;

/// <summary>Writes the lines of the board as Vietnamese sentences for a report. Unknown numbers and shares of zero are left out.</summary>
public static class FigureSentences
{
    private static readonly ImmutableArray<(string Name, ImmutableArray<string> Figures)> Parts =
    [
        (
            "1. Tổ chức đảng",
            [
                Figure.Committees,
                Figure.Grassroots,
                Figure.Cells,
                Figure.VillageCommittees,
                Figure.VillageHeads,
                Figure.VillageSecretaries,
                Figure.VacantSeats,
                Figure.Congresses,
            ]
        ),
        ("2. Đảng viên", [Figure.Members, Figure.Admitted, Figure.StruckOff, Figure.Disciplined]),
        ("3. Sinh hoạt", [Figure.Rhythm, Figure.Informed]),
        ("4. Kiến nghị của cơ sở", [Figure.Proposals]),
        ("5. Chương trình công tác", [Figure.Tasks, Figure.TasksInTime]),
    ];

    /// <summary>Returns the sentences by part of the report. A part without known numbers is left out.</summary>
    public static IEnumerable<(string Name, ImmutableArray<string> Sentences)> Describe(
        IReadOnlyCollection<FigureLine> lines
    ) =>
        Parts
            .Select(part =>
                (
                    part.Name,
                    Sentences: part.Figures.Select(figure => lines.FirstOrDefault(line => line.Figure.Id == figure))
                        .Where(line => line is { Now: { IsKnown: true, Of: not 0 } })
                        .Select(line => Describe(line!))
                        .ToImmutableArray()
                )
            )
            .Where(part => !part.Sentences.IsEmpty);

    /// <summary>
    /// Returns one sentence with the figure's name, its number and percentage, and the change since the year before.
    /// </summary>
    public static string Describe(FigureLine line)
    {
        var now = line.Now;
        var count = (now.N, now.Percent) switch
        {
            (0, _) or (_, null) => now.Words.Vi,
            ({ } n, var percent) when line.Figure.HasTarget =>
                $"{FigureNumber.FormatVietnamese(n)}, đạt {percent} chỉ tiêu năm ({now.Words.Vi})",
            var (_, percent) => $"{now.Words.Vi}, đạt {percent}",
        };
        // the change of a share is not given, because its counts alone are not comparable
        var change = line.Figure.HasTarget || now.Of is null ? line.Change?.Vi : null;
        if (line.PartialNote is { } note)
            count += $" ({note.Vi})";
        return $"{line.Figure.Name.Vi}: {count}{(change is null ? "" : $"; {change} so với cùng kỳ năm trước")}.";
    }
}
