using Procedures.Steps;
using static Procedures.Formats.Shapes;
using static Procedures.Formats.TermFormat;

namespace Procedures.Formats;

/// <summary>The shapes of a form's fields and checks. See docs/reference/format/form-fields.md.</summary>
internal static class FormFormat
{
    public static Shape Fields => field ??= ListOf(new NamedShape("field", () => AField));

    public static Shape FormChecks => field ??= ListOf(new NamedShape("check", () => ACheck));

    private static ObjectShape AField =>
        Closed([
            .. IdAndLabel,
            new("type", OneOf(Enum.GetValues<FieldType>().Select(FieldKind.IdOf)), "The field type."),
            new("help", LocalizedText, "Help text."),
            new("required", AFlag, "The field must be filled in."),
            new("requiredWhen", ACondition, "The field must be filled in while this holds."),
            new("shownWhen", ACondition, "The field is shown only while this holds."),
            new("readOnly", AFlag, "The user cannot change the value."),
            new("prefill", ATerm, "The initial value."),
            new("options", ListOf(TextOr(IdAndLabel)), "The fixed options of a choice."),
            new("optionsFrom", AText, "A source of options, such as cell-members or rule:<id>."),
            new(
                "for",
                Texts,
                "The types of organisations that the search offers. With “deceased”, it finds dead members too."
            ),
            new("min", ANumber, "The minimum value."),
            new("max", ANumber, "The maximum value."),
            new("whole", AFlag, "Allows whole numbers only."),
            new("total", AFlag, "For a column of numbers or money: shows their total. Default: true for money."),
            new("totalEquals", ATerm, "For a column: what its total must equal."),
            new("notBefore", ListOf(ATerm), "Lower limits of a date or a number."),
            new("notAfter", ListOf(ATerm), "Upper limits of a date or a number."),
            new("future", AFlag, "The date may be in the future."),
            new("fields", Fields, "The columns of a repeating group."),
            new("minItems", ANumber, "The minimum number of rows."),
            new("maxItems", ANumber, "The maximum number of rows or files."),
            new("private", AFlag, "The value never appears in lists, emails or logs."),
            new("identity", AFlag, "A second open case with the same value is refused."),
            new("unique", AFlag, "No two rows have the same value in this column."),
            new("key", AFlag, "The value is shown first to whoever decides later."),
            new("part", AText, "The part of the step that asks for the field. Default: the last."),
            new("example", AnExample, "The value that the demo and scenarios enter."),
            new("criteria", AText, "For scores: the rule with the criteria."),
            new("by", AText, "For scores: the level of detail (criteria, groups or total)."),
            new("column", AText, "For scores: who awards the points (self, user, cell, decider or review)."),
            new("before", Texts, "For scores: earlier columns to show beside this one."),
            new("bands", AText, "For scores: the rule that maps points to a grade."),
            new("gates", AText, "For scores: the rule that restricts grades regardless of points."),
            new("grade", AText, "For scores: the choice field for the grade."),
            new("reason", AText, "For scores: the text field that explains a changed grade."),
        ]);

    private static ObjectShape ACheck =>
        Closed([
            .. IdAndLabel,
            Required("that", ACondition, "The condition to check. The label is shown if it is not met."),
            new("outcomes", Texts, "Checked only for these outcomes."),
            new("path", AText, "The field at which the message is shown."),
            new("warns", AFlag, "Shows a warning, but lets the user submit the form."),
        ]);
}
