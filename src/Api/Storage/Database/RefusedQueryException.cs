using Procedures.Running;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// A list, a figure or an export cannot be given as it was asked for. The host answers with the refusal, for the API and
/// for pages alike, so that no caller can go on with a default.
/// </summary>
public sealed class RefusedQueryException(Refusal refusal) : Exception(refusal.Sentence.En)
{
    public Refusal Refusal => refusal;

    /// <summary>The sentence does not repeat the value, which may be a person's name.</summary>
    /// <param name="allowed">the values that the parameter takes, or examples of them</param>
    public static RefusedQueryException WrongValue(string parameter, string? allowed = null)
    {
        var remedy = string.IsNullOrEmpty(allowed)
            ? new Text("Đề nghị kiểm tra lại.", "Check it and try again.")
            : new Text($"Giá trị dùng được: {allowed}.", $"Possible values: {allowed}.");
        return new(
            Refusal.Invalid(
                parameter,
                $"Giá trị của “{parameter}” không đúng. {remedy.Vi}",
                $"The value of “{parameter}” is not valid. {remedy.En}"
            )
        );
    }

    public static RefusedQueryException UnknownParameter(string parameter) =>
        new(
            Refusal.Invalid(
                parameter,
                $"Không có bộ lọc “{parameter}”. Đề nghị sửa tên hoặc bỏ đi.",
                $"There is no parameter “{parameter}”. Correct its name or remove it."
            )
        );
}
