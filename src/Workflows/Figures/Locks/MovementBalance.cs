using Procedures.Figures.Forms;

namespace Procedures.Figures.Locks;

/// <summary>
/// Checks that the members of a period add up: the opening number, plus increases, minus decreases, must equal the closing number.
/// </summary>
/// <param name="Opening">the number of members at the start of the period; null if it is unknown</param>
public sealed record MovementBalance(long? Opening, long Increase, long Decrease, long Members)
{
    /// <summary>
    /// The number of members in the list minus the calculated number. Null if the opening number is unknown.
    /// </summary>
    public long? Off => Opening is { } opening ? Members - (opening + Increase - Decrease) : null;

    /// <summary>The calculation in words: "100 + 8 − 6 = 102; the member list shows 104, a difference of 2".</summary>
    public Text Words
    {
        get
        {
            if (Opening is not { } opening)
                return new(
                    "Chưa có số đảng viên đầu kỳ.",
                    "The number of members at the start of the period is unknown."
                );
            var sum = new Text(FormatSum(opening, Language.Vietnamese), FormatSum(opening, Language.English));
            return Off == 0
                ? sum
                : new(
                    $"{sum.Vi}; danh sách có {Numbers.Format(Members).Vi}: lệch {Numbers.Format(Math.Abs(Off!.Value)).Vi}",
                    $"{sum.En}; the member list shows {Numbers.Format(Members).En}, a difference of "
                        + $"{Numbers.Format(Math.Abs(Off.Value)).En}"
                );
        }
    }

    /// <summary>Builds the balance, counting unknown increases and decreases as zero. The sum shows whether that is right.</summary>
    public static MovementBalance Build(IReadOnlyDictionary<string, FigureNumber> figures)
    {
        var adjusted = figures.GetValueOrDefault(MovementForm.Adjusted).N ?? 0;
        return new(
            figures.GetValueOrDefault(MovementForm.Opening).N,
            MovementForm.Increases.Sum(Count) + Math.Max(0, adjusted),
            MovementForm.Decreases.Sum(Count) + Math.Max(0, -adjusted),
            Count(Figure.Members)
        );

        long Count(string figure) => figures.GetValueOrDefault(figure).N ?? 0;
    }

    private string FormatSum(long opening, Language language) =>
        $"{language.Number(opening)} + {language.Number(Increase)} − {language.Number(Decrease)} = "
        + language.Number(opening + Increase - Decrease);
}
