namespace Procedures.Steps;

/// <summary>The inputs that say for whom a step opens sub-cases, or whom it asks.</summary>
internal static class ScopeInputs
{
    public static readonly StepInput Organisations = StepInput.Json(
        "Organisations",
        InputEditor.Condition,
        "Các tổ chức",
        "Organisations",
        "Điều kiện của từng tổ chức",
        "A condition that each organisation must meet"
    );
    public static readonly StepInput Members = StepInput.Json(
        "Members",
        InputEditor.Condition,
        "Các đảng viên",
        "Members",
        "Điều kiện của từng đảng viên",
        "A condition that each member must meet"
    );
    public static readonly StepInput Rows = StepInput.Text(
        "Rows",
        InputEditor.Path,
        "Danh sách của hồ sơ này",
        "A list in this case",
        "Mục lặp có đảng viên hoặc tổ chức",
        "A repeating group of members or organisations"
    );

    public static StepInput For(string vi, string en) =>
        StepInput.Object("For", vi, en, "Chọn đúng một cách", "Choose exactly one", Organisations, Members, Rows);

    public static readonly StepInput Under = StepInput.Text(
        "Under",
        InputEditor.Place,
        "Trong",
        "Below",
        "Để trống: tổ chức của hồ sơ này và cấp dưới",
        "Default: this case’s organisation and its units"
    );
}
