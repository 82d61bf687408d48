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
        "A condition over each organisation"
    );
    public static readonly StepInput Members = StepInput.Json(
        "Members",
        InputEditor.Condition,
        "Các đảng viên",
        "Members",
        "Điều kiện của từng đảng viên",
        "A condition over each member"
    );
    public static readonly StepInput Rows = StepInput.Text(
        "Rows",
        InputEditor.Path,
        "Danh sách của hồ sơ này",
        "Rows of this case",
        "Mục lặp có đảng viên hoặc tổ chức",
        "A repeat that names members or organisations"
    );
    public static readonly StepInput Under = StepInput.Text(
        "Under",
        InputEditor.Place,
        "Trong",
        "Below",
        "Để trống: tổ chức của hồ sơ này và cấp dưới",
        "Empty: this case's organisation and below"
    );
}
