using Procedures.Steps;

namespace Procedures.Rules.Forms;

/// <summary>
/// Links a row of a form to the earlier row that it continues, if any. Workflows and cases refer to a row by an id that users never type.
/// </summary>
internal static class RowIdentity
{
    public const string PreviousIdField = "was";

    public static Field CreateField(IEnumerable<(string Id, Text Name)> before, string vi, string en) =>
        new(PreviousIdField, FieldType.Choice, new(vi, en))
        {
            Options = [.. before.Select(entry => new FieldOption(entry.Id, entry.Name))],
            Help = new("Để trống nếu là dòng mới.", "Leave empty for a new row."),
        };

    /// <summary>Returns the ids of the rows. A new row gets an id made from its name.</summary>
    public static ImmutableArray<string> AssignIds(
        ImmutableArray<RuleFormValues> rows,
        string name = "vi",
        params IEnumerable<string> reserved
    )
    {
        var ids = ImmutableArray.CreateBuilder<string>();
        foreach (var row in rows)
        {
            if (row.TextOf(PreviousIdField) is { } previousId && ids.Contains(previousId))
                throw row.ErrorAt(
                    PreviousIdField,
                    "Đã có một dòng khác nối tiếp mục này.",
                    "Another row already replaces this item."
                );
            ids.Add(
                row.TextOf(PreviousIdField)
                    ?? Slug.Create(
                        row.TextOf(name)!,
                        ids.Concat(reserved)
                            .Concat(rows.Select(other => other.TextOf(PreviousIdField)).OfType<string>())
                    )
            );
        }
        return ids.ToImmutable();
    }

    /// <summary>
    /// Returns the English name: the old one if the Vietnamese name is unchanged, otherwise the Vietnamese name until somebody translates
    /// it.
    /// </summary>
    public static string EnglishNameOf(string vi, string? viBefore, string? enBefore) =>
        vi == viBefore && enBefore is not null ? enBefore : vi;
}

/// <summary>The form for the grades of a ballot.</summary>
internal sealed class GradesForm : RuleForm<GradesRule>
{
    private static readonly ImmutableArray<Accumulates> Modes =
    [
        Accumulates.Always,
        Accumulates.Deciding,
        Accumulates.Never,
    ];
    private static readonly ImmutableArray<FieldOption> ModeOptions = Options(
        ("always", new("cộng dồn được ở mọi cấp", "at every level")),
        ("deciding", new("chỉ cộng dồn ở cấp quyết định", "only at the deciding level")),
        ("never", new("không; phiếu cộng vào mức kế tiếp", "never; its votes count towards the next grade"))
    );

    public override Text Name => new("Các mức để bỏ phiếu", "Ballot grades");

    protected override ImmutableArray<Field> Fields(GradesRule? current, RuleFormContext context) =>
        [
            new(
                "grades",
                FieldType.Repeat,
                new("Các mức, mức cao nhất (nặng nhất) trước", "Grades, highest or most severe first")
            )
            {
                Required = true,
                MinItems = 1,
                Fields =
                [
                    new("vi", FieldType.Text, new("Tên mức", "Name")) { Required = true },
                    RowIdentity.CreateField(
                        (current?.Grades ?? []).Select(grade => (grade.Id, grade.Name)),
                        "Là mức nào trước đây",
                        "Replaces"
                    ),
                    new("short", FieldType.Text, new("Viết ngắn ở đầu cột", "Column heading")),
                    new("accumulates", FieldType.Choice, new("Cộng dồn phiếu", "Cumulative counting"))
                    {
                        Required = true,
                        Options = ModeOptions,
                    },
                    new(
                        "toPropose",
                        FieldType.Choice,
                        new("Tỷ lệ riêng khi chỉ đề nghị", "Separate threshold for proposals")
                    )
                    {
                        Options = context.RulesOf<ThresholdRule>(),
                    },
                ],
            },
        ];

    protected override JsonObject Fill(GradesRule current) =>
        new()
        {
            ["grades"] = new JsonArray([
                .. current.Grades.Select(grade => new JsonObject
                {
                    ["vi"] = grade.Vi,
                    [RowIdentity.PreviousIdField] = grade.Id,
                    ["short"] = grade.ShortVi,
                    ["accumulates"] = ModeOptions[Modes.IndexOf(grade.Accumulates)].Id,
                    ["toPropose"] = grade.ToPropose,
                }),
            ]),
        };

    protected override GradesRule Read(RuleFormValues typed, GradesRule? current)
    {
        var rows = typed.Rows("grades");
        var ids = RowIdentity.AssignIds(rows);
        ImmutableArray<Grade> grades =
        [
            .. rows.Select(
                (row, index) =>
                {
                    var before = current?.Find(ids[index]);
                    var vi = row.TextOf("vi")!;
                    var shortName = row.TextOf("short");
                    return new Grade(
                        ids[index],
                        vi,
                        RowIdentity.EnglishNameOf(vi, before?.Vi, before?.En),
                        Modes[ModeOptions.Index().First(mode => mode.Item.Id == row.TextOf("accumulates")).Index],
                        row.TextOf("toPropose"),
                        shortName,
                        shortName is null
                            ? null
                            : RowIdentity.EnglishNameOf(shortName, before?.ShortVi, before?.ShortEn)
                    );
                }
            ),
        ];
        return current is null ? new(grades) : current with { Grades = grades };
    }
}

/// <summary>Grades by points.</summary>
internal sealed class BandsForm : RuleForm<BandsRule>
{
    public override Text Name => new("Các mức theo điểm", "Grade bands");

    protected override ImmutableArray<Field> Fields(BandsRule? current, RuleFormContext context) =>
        [
            new("bands", FieldType.Repeat, new("Các mức theo điểm", "Grade bands"))
            {
                Required = true,
                MinItems = 1,
                Fields =
                [
                    new("vi", FieldType.Text, new("Tên mức", "Name")) { Required = true },
                    new("from", FieldType.Number, new("Từ điểm", "Minimum score")) { Required = true, Min = 0 },
                    RowIdentity.CreateField(
                        (current?.Bands ?? []).Select(band => (band.Id, band.Name)),
                        "Là mức nào trước đây",
                        "Replaces"
                    ),
                ],
            },
        ];

    protected override JsonObject Fill(BandsRule current) =>
        new()
        {
            ["bands"] = new JsonArray([
                .. current.Bands.Select(band => new JsonObject
                {
                    ["vi"] = band.Vi,
                    ["from"] = band.From,
                    [RowIdentity.PreviousIdField] = band.Id,
                }),
            ]),
        };

    protected override BandsRule Read(RuleFormValues typed, BandsRule? current)
    {
        var rows = typed.Rows("bands");
        for (var i = 0; i < rows.Length; i++)
            if (rows[..i].Any(before => before.Number("from") == rows[i].Number("from")))
                throw rows[i]
                    .ErrorAt(
                        "from",
                        "Hai mức không thể bắt đầu từ cùng một điểm.",
                        "Two grades cannot have the same minimum score."
                    );
        var ids = RowIdentity.AssignIds(rows);
        return new([
            .. rows.Select(
                (row, index) =>
                {
                    var before = current?.Bands.FirstOrDefault(band => band.Id == ids[index]);
                    var vi = row.TextOf("vi")!;
                    return new Band(
                        ids[index],
                        vi,
                        RowIdentity.EnglishNameOf(vi, before?.Vi, before?.En),
                        row.Number("from")
                    );
                }
            ),
        ]);
    }
}
