using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Books;

/// <summary>The book that a command is about.</summary>
/// <param name="Book">null: the book for papers dated today</param>
public sealed record PaperPlace(OrganisationId Issuer, string Series, int? Book = null);

/// <summary>A note that says how some numbers were used.</summary>
/// <param name="Numbers">as they are typed: "30", "19–21"</param>
/// <param name="State">outside, cancelled, unused, <see cref="Before"/> or <see cref="Last"/></param>
/// <param name="IsSure">confirms that a number far ahead is intended</param>
public sealed record PaperNote(
    string Numbers,
    string State,
    DateOnly? Date,
    string? Kind,
    string? About,
    string? Signer,
    string? Recipients,
    string? KeptAt,
    string? Remark,
    bool IsSure = false
)
{
    /// <summary>The numbers were used before the program started numbering in this book.</summary>
    public const string Before = "before";

    /// <summary>The last number that was issued before a restore; 0 if there was none.</summary>
    public const string Last = "last";

    /// <summary>The state that the numbers get. Null for <see cref="Before"/>, <see cref="Last"/> and an unknown value.</summary>
    public PaperState? NewState => EnumIds.ParseOrNull<PaperState>(State);

    /// <summary>What is missing or too long; null: nothing.</summary>
    public Refusal? Validate(DateOnly today)
    {
        var errors = ImmutableSortedDictionary<string, ImmutableArray<Text>>.Empty;
        if (NewState is not (PaperState.Outside or PaperState.Cancelled or PaperState.Unused))
            errors = errors.Add(
                "state",
                [new("Đề nghị chọn số này đã dùng thế nào.", "Choose how the number was used.")]
            );
        if (NewState == PaperState.Outside)
        {
            if (Date is null)
                errors = errors.Add("date", [new("Đề nghị ghi ngày của văn bản.", "Enter the date of the paper.")]);
            else if (Date > today)
                errors = errors.Add(
                    "date",
                    [
                        new(
                            $"Ngày {Date.Print()} ở sau hôm nay ({today.Print()}).",
                            $"{Date.Print()} is after today ({today.Print()})."
                        ),
                    ]
                );
            if (string.IsNullOrWhiteSpace(Kind))
                errors = errors.Add("kind", [new("Đề nghị ghi loại văn bản.", "Enter the type of paper.")]);
            if (string.IsNullOrWhiteSpace(About))
                errors = errors.Add("about", [new("Đề nghị ghi trích yếu.", "Enter the subject of the paper.")]);
        }
        if (NewState == PaperState.Cancelled && string.IsNullOrWhiteSpace(Remark))
            errors = errors.Add("remark", [Refusal.ReasonMissing.Sentence]);
        return errors.IsEmpty
            ? PaperLineInput.CheckLengths(
                ("kind", Kind),
                ("about", About),
                ("signer", Signer),
                ("recipients", Recipients),
                ("keptAt", KeptAt),
                ("remark", Remark)
            )
            : Refusal.Invalid(errors);
    }
}

/// <summary>
/// The parts of a line that may be corrected. Number, date and signer belong to the paper, so only another paper can correct them.
/// </summary>
public sealed record PaperCorrection(string? About, string? Recipients, string? KeptAt, string? Reason);

/// <summary>Checks and tidies the text that people type into a line of a register.</summary>
internal static class PaperLineInput
{
    private const int MaxTextLength = 500;

    public static Refusal? CheckLengths(params (string Path, string? Text)[] typed) =>
        typed.FirstOrDefault(entry => entry.Text?.Length > MaxTextLength) is { Path: { } path }
            ? Refusal.ForField(
                path,
                "invalid",
                new(
                    $"Dài quá {MaxTextLength} chữ. Đề nghị viết gọn lại.",
                    $"Use {Plural.Format(MaxTextLength, "character")} or fewer."
                )
            )
            : null;

    /// <summary>Removes extra white space. Returns null for blank text.</summary>
    public static string? Tidy(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.CollapseWhitespace();
}
