using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>
/// The field that says how a count was confirmed if its second person did not confirm it in the system. Otherwise the field is empty.
/// </summary>
public static class PaperConfirmation
{
    /// <summary>The id of the field.</summary>
    public const string Id = "confirmation";

    /// <summary>The person who entered the count says that the second person has signed it.</summary>
    public const string OnPaper = "on-paper";

    /// <summary>The second person has no account, and nobody has said that they signed.</summary>
    internal const string NotGiven = "not-given";

    /// <summary>The confirmation was handed over, and somebody else gave it. Nobody can choose this.</summary>
    internal const string ByOther = "by-other";

    internal static readonly Field Field = new(
        Id,
        FieldType.Choice,
        new("Việc xác nhận của người thứ hai", "Second person's confirmation")
    )
    {
        Help = new(
            "Người xác nhận hoặc người thay chưa có tài khoản thì kết quả có hiệu lực ngay. Hồ sơ ghi đúng như đồng chí chọn.",
            "If the second person or their stand-in has no account, the result takes effect at once. The case records your choice."
        ),
        Options =
        [
            new(OnPaper, new("Đã ký xác nhận trên giấy", "Signed on paper")),
            new(NotGiven, new("Chưa xác nhận", "Not confirmed")),
            new(ByOther, new("Người khác đã xác nhận thay", "Confirmed by someone else")),
        ],
        ShownWhen = new Compare(new PathTerm(VoteSheetFields.SecondPerson), Operator.IsNotEmpty, null),
        Example = new LiteralTerm(JsonSerializer.SerializeToElement(OnPaper)),
    };

    /// <summary>The field as an entry from paper asks for it, whether or not the second person has an account.</summary>
    internal static readonly Field PaperEntryField = Field with
    {
        Required = true,
        Help = null,
        ShownWhen = null,
        Options = Field.Options.RemoveAll(option => option.Id == ByOther),
    };

    /// <summary>The field as a form asks for it.</summary>
    internal static readonly Field FormField = Field with
    {
        Required = true,
        Options = Field.Options.RemoveAll(option => option.Id == ByOther),
    };
}
