using Procedures.Steps;

namespace Procedures.Rules.Forms;

/// <summary>The form for a list. Items that the program knows are chosen from options. Other items are typed, one per row.</summary>
internal sealed class ListForm : RuleForm<ListRule>
{
    public override Text Name => new("Danh sách", "List");

    protected override ImmutableArray<Field> Fields(ListRule? current, RuleFormContext context) =>
        current is not null && RuleWords.FamilyOf(current.Items) is { IsEmpty: false } family
            ? [new("chosen", FieldType.MultiChoice, new("Gồm", "Items")) { Required = true, Options = family }]
            :
            [
                new("items", FieldType.Repeat, new("Gồm", "Items"))
                {
                    Required = true,
                    MinItems = 1,
                    Fields = [new("item", FieldType.Text, new("Mục", "Item")) { Required = true }],
                },
            ];

    protected override JsonObject Fill(ListRule current) =>
        RuleWords.FamilyOf(current.Items).IsEmpty
            ? new() { ["items"] = new JsonArray([.. current.Items.Select(item => new JsonObject { ["item"] = item })]) }
            : new() { ["chosen"] = new JsonArray([.. current.Items.Select(item => JsonValue.Create(item))]) };

    protected override ListRule Read(RuleFormValues typed, ListRule? current)
    {
        // kept items keep their order, because the order matters in some lists
        var chosen = typed.TextsOf("chosen");
        if (!chosen.IsEmpty)
            return new([
                .. (current?.Items ?? []).Where(chosen.Contains),
                .. chosen.Where(item => current?.Items.Contains(item) != true),
            ]);
        var rows = typed.Rows("items");
        for (var i = 0; i < rows.Length; i++)
            if (rows[..i].Any(before => before.TextOf("item") == rows[i].TextOf("item")))
                throw rows[i].ErrorAt("item", "Mục này đã có ở trên.", "This item is already in the list.");
        return new([.. rows.Select(row => row.TextOf("item")!)]);
    }
}
