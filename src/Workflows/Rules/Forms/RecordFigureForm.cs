using Procedures.Definitions;
using Procedures.Records;
using Procedures.Steps;

namespace Procedures.Rules.Forms;

/// <summary>
/// The part of the record type form that defines one figure. The user refers to fields by their names, because new
/// fields have no id yet.
/// </summary>
internal static class RecordFigureForm
{
    public static ImmutableArray<Field> Fields(RuleFormContext context, ImmutableArray<FieldOption> posts) =>
        [
            new("vi", FieldType.Text, new("Tên số liệu", "Name")) { Required = true },
            new("measure", FieldType.Choice, new("Cách tính", "Measure"))
            {
                Required = true,
                Options =
                [
                    .. Enum.GetValues<RecordMeasure>()
                        .Select(measure => new FieldOption($"{measure}", NameOf(measure))),
                ],
            },
            new Field("field", FieldType.Text, new("Tính theo cột", "Field")) { Required = true }.OnlyFor(
                RecordMeasure.Sum,
                RecordMeasure.Vacant,
                RecordMeasure.Due
            ),
            new Field("over", FieldType.Text, new("Chia cho tổng của cột", "Divide by the total of")).OnlyFor(
                RecordMeasure.Sum
            ),
            new Field("by", FieldType.Text, new("Tách theo cột", "Group by")).OnlyFor(
                RecordMeasure.Begun,
                RecordMeasure.Sum,
                RecordMeasure.Holders
            ),
            new Field("post", FieldType.Choice, new("Chức danh được giao định mức", "Post that has the quota"))
            {
                Required = true,
                Options = posts,
            }.OnlyFor(RecordMeasure.Due),
            new Field(
                "rule",
                FieldType.Choice,
                new("Số tuổi, số tháng hoặc định mức năm", "Age, months or annual quota")
            )
            {
                Required = true,
                Options = context.RulesOf<CountRule>(),
            }.OnlyFor(RecordMeasure.Young, RecordMeasure.Ending, RecordMeasure.Due),
            new Field(
                "provinceRule",
                FieldType.Choice,
                new("Định mức năm của tỉnh ủy viên", "Annual quota for provincial committee members")
            )
            {
                Options = context.RulesOf<CountRule>(),
            }.OnlyFor(RecordMeasure.Due),
            new Field("aim", FieldType.Choice, new("Mức phấn đấu", "Target"))
            {
                Options = [.. context.RulesOf<CountRule>(), .. context.RulesOf<ThresholdRule>()],
            }.OnlyFor(RecordMeasure.Women, RecordMeasure.Young, RecordMeasure.Coverage),
            new("where", FieldType.Text, new("Chỉ tính dòng có cột", "Filter field")),
            new("is", FieldType.Text, new("Cột đó ghi", "Filter value"))
            {
                Help = new(
                    "Để trống: chỉ tính dòng chưa ghi cột đó.",
                    "Leave empty to count only records where the field is blank."
                ),
                ShownWhen = new Compare(new PathTerm("where"), Operator.IsNotEmpty, null),
            },
        ];

    public static JsonObject Fill(RecordFigure figure, RecordRule kind) =>
        new()
        {
            ["vi"] = figure.Vi,
            ["measure"] = $"{figure.Measure}",
            ["field"] = kind.Field(figure.Field)?.Vi,
            ["over"] = kind.Field(figure.Over)?.Vi,
            ["by"] = kind.Field(figure.By)?.Vi,
            ["post"] = figure.Post,
            ["rule"] = figure.Rule,
            ["provinceRule"] = figure.ProvinceRule,
            ["aim"] = figure.Aim,
            ["where"] = kind.Field(figure.Where)?.Vi,
            ["is"] = figure.Is,
        };

    public static RecordFigure Read(RuleFormValues row, RecordRule kind, RecordRule? before)
    {
        var name = row.TextOf("vi")!;
        var english = before?.Figures.FirstOrDefault(figure => figure.Vi == name)?.En ?? name;
        var measure = Enum.Parse<RecordMeasure>(row.TextOf("measure")!);
        var fieldsByType = kind.Fields.ToLookup(field => field.Type);
        var measuredType = measure switch
        {
            RecordMeasure.Sum => RecordField.Number,
            RecordMeasure.Due => RecordField.Member,
            _ => RecordField.Choice,
        };
        return new(name, english, measure)
        {
            Field = FieldIdOf(row, "field", fieldsByType[measuredType]),
            Over = FieldIdOf(row, "over", fieldsByType[RecordField.Number]),
            By = FieldIdOf(row, "by", fieldsByType[RecordField.Choice]),
            Post = row.TextOf("post"),
            Rule = row.TextOf("rule"),
            ProvinceRule = row.TextOf("provinceRule"),
            Aim = row.TextOf("aim"),
            Where = FieldIdOf(row, "where", kind.Fields),
            Is = row.TextOf("is"),
        };
    }

    private static string? FieldIdOf(RuleFormValues row, string input, IEnumerable<RecordField> candidates)
    {
        if (row.TextOf(input) is not { } fieldName)
            return null;
        if (
            candidates.FirstOrDefault(field => field.Vi.Equals(fieldName, StringComparison.OrdinalIgnoreCase)) is
            { } found
        )
            return found.Id;
        var names = string.Join(", ", candidates.Select(field => $"“{field.Vi}”"));
        throw names.Length == 0
            ? row.ErrorAt(input, "Sổ chưa có cột nào có kiểu phù hợp.", "There is no field of a suitable type.")
            : row.ErrorAt(
                input,
                $"Đề nghị ghi tên một trong các cột: {names}.",
                $"Enter one of these fields: {names}."
            );
    }

    /// <summary>Limits a field to some measures. The page shows every column of a row, so the help text says when this one applies.</summary>
    private static Field OnlyFor(this Field field, params RecordMeasure[] measures) =>
        field with
        {
            ShownWhen = RuleForm.WhenChosen("measure", [.. measures.Select(measure => $"{measure}")]),
            Help = new(
                $"Chỉ ghi khi tính: {string.Join("; ", measures.Select(NameOf))}.",
                $"Only for: {string.Join("; ", measures.Select(measure => NameOf(measure).En))}."
            ),
        };

    private static Text NameOf(RecordMeasure measure) =>
        measure switch
        {
            RecordMeasure.Begun => new("Số dòng ghi trong kỳ", "Records that begin in the period"),
            RecordMeasure.Sum => new("Tổng một cột trong kỳ", "Field total for the period"),
            RecordMeasure.Holders => new("Số người, tổ chức đang có trong sổ", "Subjects with a current record"),
            RecordMeasure.Women => new("Tỷ lệ nữ", "Percentage of women"),
            RecordMeasure.Young => new("Tỷ lệ dưới một độ tuổi", "Percentage under a given age"),
            RecordMeasure.Vacant => new("Mục trong danh mục chưa có ai", "Options without a record"),
            RecordMeasure.Ending => new("Sắp hết hạn, chưa có dòng nối tiếp", "Expiring soon, not renewed"),
            RecordMeasure.Ended => new("Đã hết hạn, chưa có dòng nối tiếp", "Expired, not renewed"),
            RecordMeasure.Coverage => new(
                "Tỷ lệ đảng bộ trực thuộc có trong sổ",
                "Percentage of subordinate committees with a record"
            ),
            RecordMeasure.Due => new("Thực hiện so với định mức", "Progress against quota"),
        };
}
