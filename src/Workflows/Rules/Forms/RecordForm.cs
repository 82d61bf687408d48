using Procedures.Organisations;
using Procedures.Records;
using Procedures.Steps;

namespace Procedures.Rules.Forms;

/// <summary>The form for a kind of record: its fields, its readers and its figures.</summary>
internal sealed class RecordForm : RuleForm<RecordRule>
{
    private const string KindName = "recordName";
    private const string LastDayOnly = "last-day";

    public override Text Name => new("Sổ theo dõi", "Record type");

    /// <summary>The id of the new rule. Null if the form is not for a kind of record.</summary>
    public static string? KeyOf(RuleFormValues typed) =>
        typed.TextOf(KindName) is { } name
            ? OfficeRecords.RuleIdOf(Slug.Create(name, RecordKinds.All.Select(kind => kind.Id)))
            : null;

    protected override ImmutableArray<Field> Fields(RecordRule? current, RuleFormContext context) =>
        [
            new(KindName, FieldType.Text, new("Tên sổ", "Name")) { Required = true },
            // a later change would leave the existing records without a subject
            .. current is null ? [SubjectField] : Array.Empty<Field>(),
            new("fields", FieldType.Repeat, new("Các cột", "Fields"))
            {
                Help = new(
                    "Sổ nào cũng có sẵn tên, ngày bắt đầu và ngày cuối.",
                    "Every record has a subject, a start date and an end date."
                ),
                Fields = Columns(current, context),
            },
            new("readers", FieldType.MultiChoice, new("Chỉ các chức danh này được xem", "Visible only to these posts"))
            {
                Help = new(
                    "Tại nơi giữ sổ. Để trống thì cán bộ của đơn vị và cấp trên đều xem được.",
                    "Posts in the organisation that keeps the records. Leave empty for all officials in the "
                        + "unit and above."
                ),
                Options = PostOptions(context),
            },
            new("endedBy", FieldType.Choice, new("Dòng trong sổ tự hết hiệu lực khi", "Records expire after"))
            {
                Options = Options(
                    (LastDayOnly, new("chỉ khi hết ngày cuối", "the end date only")),
                    (RecordKinds.Sanction, new("bị kỷ luật", "a sanction")),
                    (RecordKinds.Congress, new("tổ chức đã đại hội", "a congress"))
                ),
            },
            new("figures", FieldType.Repeat, new("Số liệu", "Figures"))
            {
                Fields = RecordFigureForm.Fields(context, PostOptions(context)),
            },
        ];

    private static Field SubjectField =>
        new("about", FieldType.Choice, new("Sổ ghi về", "Record subject"))
        {
            Required = true,
            Options = Options(
                (RecordField.Member, new("đảng viên", "members")),
                (RecordField.Organisation, new("tổ chức đảng", "organisations"))
            ),
        };

    private static ImmutableArray<FieldOption> PostOptions(RuleFormContext context) =>
        Options(context.Roles.Kinds.Where(post => !post.At.IsEmpty).Select(post => (post.Id, post.Name)));

    private static ImmutableArray<Field> Columns(RecordRule? current, RuleFormContext context) =>
        [
            new("vi", FieldType.Text, new("Tên cột", "Name")) { Required = true },
            new("type", FieldType.Choice, new("Kiểu", "Type"))
            {
                Required = true,
                Options = Options(RecordField.Types),
            },
            new("options", FieldType.Choice, new("Danh mục", "List"))
            {
                ShownWhen = WhenChosen("type", RecordField.Choice),
                Help = new("Chỉ ghi với kiểu “Chọn trong danh mục”.", "Only for “Single choice” fields."),
                Required = true,
                Options = [.. context.RulesOf<GradesRule>(), .. context.RulesOf<ListRule>()],
            },
            new(
                "key",
                FieldType.YesNo,
                new("Dòng mới chỉ nối tiếp dòng cũ khi trùng cột này", "Must match for a record to count as a renewal")
            ),
            .. current is null or { Fields.IsEmpty: true }
                ? Array.Empty<Field>()
                :
                [
                    RowIdentity.CreateField(
                        current.Fields.Select(field => (field.Id, field.Name)),
                        "Là cột nào trước đây",
                        "Replaces"
                    ),
                ],
        ];

    protected override JsonObject Fill(RecordRule current) =>
        new()
        {
            [KindName] = current.Vi,
            ["fields"] = new JsonArray([.. current.Fields.Select(RowOf)]),
            ["readers"] = new JsonArray([.. current.Readers.Select(post => JsonValue.Create(post))]),
            ["endedBy"] = current.EndedBy ?? LastDayOnly,
            ["figures"] = new JsonArray([.. current.Figures.Select(figure => RecordFigureForm.Fill(figure, current))]),
        };

    private static JsonObject RowOf(RecordField field) =>
        new()
        {
            ["vi"] = field.Vi,
            ["type"] = field.Type,
            ["options"] = field.Options,
            ["key"] = field.Key,
            [RowIdentity.PreviousIdField] = field.Id,
        };

    protected override RecordRule Read(RuleFormValues typed, RecordRule? current)
    {
        var name = typed.TextOf(KindName)!;
        var rows = typed.Rows("fields");
        var ids = RowIdentity.AssignIds(rows, "vi", RecordField.Reserved);
        var kind = new RecordRule(name, RowIdentity.EnglishNameOf(name, current?.Vi, current?.En))
        {
            OfOrganisations = current?.OfOrganisations ?? typed.TextOf("about") == RecordField.Organisation,
            EndedBy = typed.TextOf("endedBy") is not LastDayOnly and var ending ? ending : null,
            Fields = [.. rows.Zip(ids, (row, id) => FieldOf(row, id, current?.Field(id)))],
            Readers = typed.TextsOf("readers"),
        };
        if (kind is { EndedBy: RecordKinds.Sanction, IsRestricted: false })
            throw typed.ErrorAt(
                "readers",
                "Sổ này phụ thuộc vào kỷ luật, nên cần chọn các chức danh được xem.",
                "These records depend on sanctions, so choose who may read them."
            );
        return kind with
        {
            Figures = [.. typed.Rows("figures").Select(row => RecordFigureForm.Read(row, kind, current))],
        };
    }

    private static RecordField FieldOf(RuleFormValues row, string id, RecordField? before)
    {
        var name = row.TextOf("vi")!;
        var english = RowIdentity.EnglishNameOf(name, before?.Vi, before?.En);
        return new(id, row.TextOf("type")!, name, english, row.TextOf("options"), row.IsYes("key"));
    }
}
