using Procedures.Running;

namespace Procedures.Papers;

/// <summary>One line of a book: a number and its state.</summary>
/// <param name="Of">the description of the paper; null if only people with access may know the paper and its date</param>
public sealed record BookedNumber(
    string Number,
    int Serial,
    PaperState State,
    DateOnly Date,
    Text? Of,
    DateOnly? HeldUntil = null
)
{
    /// <summary>True if the number belongs to a paper that was written on the line's date.</summary>
    internal bool IsDated => State is PaperState.Issued or PaperState.Outside or PaperState.Lapsed;
}

/// <summary>
/// A book with all its numbers. It computes the next number and the missing ones, and checks new entries.
/// Every number from the first to the last must be accounted for. For a number without a paper, the office records a reason.
/// </summary>
/// <param name="lastNumberBeforeSystem">the last number that was used before this program took over the book; 0 if none</param>
/// <param name="closedOn">the day on which the book was closed to new entries</param>
public sealed class PaperLedger(
    PaperBook book,
    int lastNumberBeforeSystem,
    DateOnly? closedOn,
    ImmutableArray<BookedNumber> numbers
)
{
    /// <summary>A number that is more than this far ahead is usually a typing mistake.</summary>
    private const int FarAhead = 20;

    private readonly ImmutableArray<BookedNumber> ordered =
    [
        .. numbers.OrderBy(booked => booked.Serial).ThenBy(booked => booked.Number, StringComparer.Ordinal),
    ];

    public PaperBook Book => book;
    public DateOnly? ClosedOn => closedOn;

    /// <summary>The refusal for a closed book. Null if the book is open.</summary>
    public Refusal? Shut =>
        closedOn is null
            ? null
            : new(
                "book-closed",
                $"Sổ này đã khóa ngày {closedOn.Print()}, không ghi thêm được.",
                $"This register was closed on {closedOn.Print()}. No more entries can be added."
            );
    public int Last => Math.Max(lastNumberBeforeSystem, ordered is [.., var last] ? last.Serial : 0);
    public int Next => Last + 1;

    /// <summary>Returns the numbers that nobody has accounted for: those never recorded, and those held for too long.</summary>
    public ImmutableArray<NumberRange> Gaps(DateOnly today)
    {
        var known = ordered
            .Where(booked => booked.State != PaperState.Held || booked.HeldUntil >= today)
            .Select(booked => booked.Serial)
            .ToHashSet();
        return NumberRange.FromSerials(
            Enumerable
                .Range(lastNumberBeforeSystem + 1, Last - lastNumberBeforeSystem)
                .Where(serial => !known.Contains(serial))
        );
    }

    public BookedNumber? Find(BookNumber number) =>
        ordered.FirstOrDefault(booked => PaperNumbers.AreSame(booked.Number, number.Format(book.Series), book.Series));

    /// <summary>Returns the line with this number, which must be spelled as in the book.</summary>
    public BookedNumber? FindExact(string number) => ordered.FirstOrDefault(booked => booked.Number == number);

    /// <summary>Checks whether the numbers may be recorded with this state. Returns null if they may. A held number may be recorded too.</summary>
    /// <param name="state">outside, cancelled or unused</param>
    /// <param name="isConfirmed">true if the user has confirmed a number that is far ahead</param>
    public Refusal? CheckCanRecord(ImmutableArray<BookNumber> wanted, PaperState state, bool isConfirmed)
    {
        if (Shut is { } refusal)
            return refusal;
        if (wanted.IsDefaultOrEmpty)
            return Invalid(
                $"Đề nghị ghi số, ví dụ 30 hoặc 19–21. Mỗi lần tối đa {BookNumber.MaxTypedAtOnce} số.",
                $"Enter a number or a range, e.g. 30 or 19–21, up to {BookNumber.MaxTypedAtOnce} numbers at a time."
            );
        foreach (var number in wanted)
        {
            if (Find(number) is { } existing && existing.State != PaperState.Held)
                return RefuseAsTaken(existing);
            if (number.Serial <= lastNumberBeforeSystem)
                return Invalid(
                    $"Đến số {lastNumberBeforeSystem:00} đã ghi ở sổ trước khi dùng chương trình.",
                    $"Numbers up to {lastNumberBeforeSystem:00} were registered before this system was introduced."
                );
            if (state == PaperState.Unused && number.Serial > Last)
                return Invalid(
                    $"Chưa đến số {number.Serial:00}: số tiếp theo là {Next:00}.",
                    $"Number {number.Serial:00} has not been reached yet. The next number is {Next:00}."
                );
        }
        var highest = wanted.Max(number => number.Serial);
        var jump = wanted.Min(number => number.Serial) - Next;
        return jump > FarAhead && !isConfirmed
            ? Refusal.ForField(
                "numbers",
                "far-ahead",
                new(
                    $"Số {highest:00} cách số tiếp theo ({Next:00}) {jump} số. Nếu đúng, đề nghị đánh dấu “Đúng số này”.",
                    $"{highest:00} is {Plural.Format(jump, "number")} ahead of the next one ({Next:00}). If this "
                        + "is correct, tick the box to confirm it."
                )
            )
            : null;
    }

    /// <summary>
    /// Returns why the numbers up to this one cannot be marked as used before this system, or null if they can.
    /// </summary>
    public Refusal? CheckCanBeginAfter(int last) =>
        Shut is { } refusal ? refusal
        : last <= lastNumberBeforeSystem || ordered.FirstOrDefault(booked => booked.Serial <= last) is not null
            ? Invalid(
                "Chỉ các số đầu sổ, trước số đầu tiên đã ghi, mới dùng trước khi có chương trình.",
                "Only numbers before the register’s first entry can be marked as used before this system."
            )
        : null;

    /// <summary>Checks whether the book may be closed. Returns null if it may.</summary>
    /// <param name="isInUse">true if today's papers are numbered in this book</param>
    public Refusal? CheckCanClose(DateOnly today, bool isInUse)
    {
        if (Shut is { } refusal)
            return refusal;
        if (isInUse)
            return new Refusal(
                "book-in-use",
                "Văn bản mới đang lấy số ở sổ này. Khóa được khi sổ của nhiệm kỳ mới đã mở.",
                "This register is still in use. You can close it once the register for the next term is open."
            );
        if (Gaps(today) is { IsEmpty: false } gaps)
            return new Refusal(
                "book-has-gaps",
                $"Còn số chưa rõ: {NumberRange.Written(gaps)}. Đề nghị ghi rõ từng số rồi khóa sổ.",
                $"Numbers unaccounted for: {NumberRange.Written(gaps)}. Record what happened to each, then "
                    + "close the register."
            );
        return
            ordered.Where(booked => booked.State == PaperState.Held).Select(booked => booked.Serial).ToArray()
                is { Length: > 0 } held
            ? new Refusal(
                "book-has-gaps",
                $"Còn số đang giữ chỗ: {NumberRange.Written(NumberRange.FromSerials(held))}.",
                $"Numbers still reserved: {NumberRange.Written(NumberRange.FromSerials(held))}."
            )
            : null;
    }

    /// <summary>Returns the summary for the book's last page: "Sổ này có 37 số, từ 01 đến 37; hủy 2 số: 14, 19".</summary>
    public Text Summarize()
    {
        if (Last == lastNumberBeforeSystem)
            return new("Sổ này chưa có số nào.", "This book has no entries yet.");
        var count = Last - lastNumberBeforeSystem;
        var first = lastNumberBeforeSystem + 1;
        var vi = $"Sổ này có {count} số, từ {first:00} đến {Last:00}";
        var en = $"This register contains {Plural.Format(count, "number")}, from {first:00} to {Last:00}";
        foreach (
            var (state, stateVi, stateEn) in new[]
            {
                (PaperState.Cancelled, "hủy", "cancelled"),
                (PaperState.Unused, "không dùng", "not used"),
            }
        )
            if (
                NumberRange.FromSerials(
                    ordered.Where(booked => booked.State == state).Select(booked => booked.Serial)
                ) is
                { IsEmpty: false } ranges
            )
                (vi, en) = (
                    $"{vi}; {stateVi} {ranges.Sum(range => range.Count)} số: {NumberRange.Written(ranges)}",
                    $"{en}; {stateEn}: {NumberRange.Written(ranges)}"
                );
        return new(vi + ".", en + ".");
    }

    /// <summary>
    /// Returns a warning if the number's date is earlier than the previous number's date, or else null. It never blocks an entry.
    /// </summary>
    public Text? FindDateOrderWarning(BookedNumber booked)
    {
        var earlier = ordered.LastOrDefault(other =>
            other.Serial < booked.Serial && other is { IsDated: true, Of: not null }
        );
        return booked is { IsDated: true, Of: not null } && earlier is not null && earlier.Date > booked.Date
            ? new(
                $"Số {booked.Serial:00} ghi ngày {FormatDay(booked.Date)}, trước số {earlier.Serial:00} ({FormatDay(earlier.Date)}).",
                $"Number {booked.Serial:00} is dated {FormatDay(booked.Date)}, before number {earlier.Serial:00} ({FormatDay(earlier.Date)})."
            )
            : null;
    }

    private static Refusal Invalid(string vi, string en) => Refusal.ForField("numbers", "invalid", new(vi, en));

    private Refusal RefuseAsTaken(BookedNumber existing)
    {
        var number = PaperNumbers.FormatInFull(existing.Number, book.Series);
        return Refusal.ForField(
            "numbers",
            "number-taken",
            existing switch
            {
                { Of: null } => new(
                    $"Số {number} đã cấp cho văn bản khác.",
                    $"Number {number} is already assigned to another paper."
                ),
                { State: PaperState.Cancelled or PaperState.Unused } => new(
                    $"Số {number} đã ghi là {PaperStates.NameOf(existing.State).Vi.ToLowerInvariant()}.",
                    $"Number {number} is already recorded as {PaperStates.NameOf(existing.State).En.ToLowerInvariant()}."
                ),
                _ => new(
                    $"Số {number} đã cấp cho {existing.Of.Vi} ngày {existing.Date.Print()}.",
                    $"Number {number} was assigned to {existing.Of.En} on {existing.Date.Print()}."
                ),
            }
        );
    }

    private static string FormatDay(DateOnly day) => day.ToString("d-M", CultureInfo.InvariantCulture);
}
