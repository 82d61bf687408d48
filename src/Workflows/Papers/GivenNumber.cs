using Procedures.Running;

namespace Procedures.Papers;

/// <summary>
/// The number and the date that another system has given to a paper. Our book records them, and refuses a number that
/// it already has.
/// </summary>
/// <param name="Number">as it is printed, or only its digits</param>
/// <param name="Date">a step that has a field for the date reads it from its form instead</param>
public sealed record GivenNumber(string Number, DateOnly Date)
{
    private const int MaxLength = 40;

    /// <summary>
    /// True if the signed file is the same as that of the step's lapsed paper. If that paper has a different number,
    /// its number was mistyped.
    /// </summary>
    public bool IsOfLapsedPaper { get; init; }

    /// <summary>Why the book cannot record the number; null if it can.</summary>
    internal Text? FindErrorIn(PaperBook book, Facts facts)
    {
        if (PaperNumbers.SerialOf(Number) == 0 || Number.Length > MaxLength)
        {
            var example = PaperNumbers.Format(12, book.Series);
            return new(
                $"Đề nghị ghi số như trên văn bản, ví dụ {example}.",
                $"Enter the number shown on the paper, e.g. {example}."
            );
        }
        var number = Format(book);
        return facts.StandingOf(book, number) == NumberStanding.Taken
            ? new(
                $"Số {number} đã ghi trong sổ cho văn bản khác. Đề nghị xem lại số trên bản đã ký.",
                $"Number {number} is already registered to another paper. Check the number on the signed copy."
            )
            : null;
    }

    internal string Format(PaperBook book) => PaperNumbers.FormatInFull(Number, book.Series);
}
