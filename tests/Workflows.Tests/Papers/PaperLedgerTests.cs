using Procedures.Papers;

namespace Procedures.Workflows.Tests.Papers;

public class PaperLedgerTests
{
    private static readonly DateOnly Today = new(2026, 12, 17);
    private static readonly PaperBook Book = new(new OrganisationId(5), "QĐ/ĐU", 20250815);

    [Fact]
    public void A_gap_stays_until_it_is_explained_and_a_cancelled_number_is_never_reused()
    {
        var book = Of(before: 27, (28, PaperState.Issued), (30, PaperState.Outside));
        book.Next.ShouldBe(31);
        Gaps(book).ShouldBe("29");
        book = Of(before: 27, (28, PaperState.Cancelled), (29, PaperState.Unused), (30, PaperState.Outside));
        (book.Next, Gaps(book)).ShouldBe((31, ""));
        new PaperLedger(Book, 0, null, []).Next.ShouldBe(1);
    }

    [Fact]
    public void Missing_numbers_are_listed_as_ranges()
    {
        Gaps(
                Of(
                    before: 12,
                    (13, PaperState.Issued),
                    (15, PaperState.Issued),
                    (18, PaperState.Outside),
                    (22, PaperState.Issued)
                )
            )
            .ShouldBe("14, 16–17, 19–21");
    }

    [Fact]
    public void An_expired_reservation_becomes_a_gap()
    {
        Gaps(Of(before: 0, Held(1, until: Today))).ShouldBe("");
        Gaps(Of(before: 0, Held(1, until: Today.AddDays(-1)))).ShouldBe("01");
    }

    [Fact]
    public void A_used_or_implausible_number_is_refused_with_the_reason()
    {
        var book = Of(
            before: 27,
            Booked(28, PaperState.Issued, "quyết định kết nạp đảng viên: Trần Thị Mẫu"),
            Booked(29, PaperState.Issued, null)
        );
        Refuses(book, "28")
            .ShouldBe("Số 28-QĐ/ĐU đã cấp cho quyết định kết nạp đảng viên: Trần Thị Mẫu ngày 17/12/2026.");
        Refuses(book, "029").ShouldBe("Số 29-QĐ/ĐU đã cấp cho văn bản khác.");
        Refuses(book, "28a").ShouldBe("");
        Refuses(book, "12").ShouldBe("Đến số 27 đã ghi ở sổ trước khi dùng chương trình.");
        Refuses(book, "300")
            .ShouldBe("Số 300 cách số tiếp theo (30) 270 số. Nếu đúng, đề nghị đánh dấu “Đúng số này”.");
        Refuses(book, "thirty").ShouldBe("Đề nghị ghi số, ví dụ 30 hoặc 19–21. Mỗi lần tối đa 500 số.");
    }

    [Fact]
    public void A_book_can_start_after_the_numbers_issued_on_paper()
    {
        var book = Of(before: 0, (28, PaperState.Issued));
        Gaps(book).ShouldBe("01–27");
        book.CheckCanBeginAfter(27).ShouldBeNull();
        book.CheckCanBeginAfter(28).ShouldNotBeNull();
    }

    [Fact]
    public void A_book_closes_only_without_gaps_and_after_the_next_one_opens()
    {
        Of(before: 0, (1, PaperState.Issued)).CheckCanClose(Today, isInUse: true)!.Code.ShouldBe("book-in-use");
        Of(before: 0, (1, PaperState.Issued), (3, PaperState.Issued))
            .CheckCanClose(Today, isInUse: false)!
            .Sentence.Vi.ShouldBe("Còn số chưa rõ: 02. Đề nghị ghi rõ từng số rồi khóa sổ.");
        Of(before: 0, Held(1, Today))
            .CheckCanClose(Today, isInUse: false)!
            .Sentence.Vi.ShouldBe("Còn số đang giữ chỗ: 01.");
        Of(before: 0, (1, PaperState.Issued)).CheckCanClose(Today, isInUse: false).ShouldBeNull();
        new PaperLedger(Book, 0, Today, [])
            .CheckCanRecord([new(1)], PaperState.Outside, isConfirmed: false)!
            .Sentence.Vi.ShouldBe("Sổ này đã khóa ngày 17/12/2026, không ghi thêm được.");
    }

    [Fact]
    public void The_summary_counts_all_numbers_and_lists_cancelled_ones()
    {
        var numbers = Enumerable
            .Range(1, 37)
            .Select(serial => Booked(serial, serial is 14 or 19 ? PaperState.Cancelled : PaperState.Issued));
        new PaperLedger(Book, 0, null, [.. numbers])
            .Summarize()
            .Vi.ShouldBe("Sổ này có 37 số, từ 01 đến 37; hủy 2 số: 14, 19.");
    }

    [Fact]
    public void A_date_earlier_than_that_of_the_previous_number_gives_a_warning()
    {
        var book = new PaperLedger(
            Book,
            27,
            null,
            [
                Booked(28, PaperState.Issued) with
                {
                    Date = new(2026, 3, 15),
                },
                Booked(29, PaperState.Outside) with
                {
                    Date = new(2026, 3, 12),
                },
            ]
        );
        book.FindDateOrderWarning(book.Find(new(29))!)!.Vi.ShouldBe("Số 29 ghi ngày 12-3, trước số 28 (15-3).");
        book.FindDateOrderWarning(book.Find(new(28))!).ShouldBeNull();
    }

    [Theory]
    [InlineData("29", "29-QĐ/ĐU")]
    [InlineData("5", "05-QĐ/ĐU")]
    [InlineData("05-qđ/đu", "05-QĐ/ĐU")]
    [InlineData("28a", "28a-QĐ/ĐU")]
    [InlineData("14, 19–21", "14-QĐ/ĐU 19-QĐ/ĐU 20-QĐ/ĐU 21-QĐ/ĐU")]
    [InlineData("19 đến 20", "19-QĐ/ĐU 20-QĐ/ĐU")]
    [InlineData("21-19", "")]
    [InlineData("0", "")]
    [InlineData("1-99999", "")]
    [InlineData("QĐ", "")]
    public void Numbers_are_read_as_clerks_write_them(string typed, string numbers) =>
        string.Join(' ', BookNumber.Read(typed, Book.Series).Select(number => number.Format(Book.Series)))
            .ShouldBe(numbers);

    private static string Gaps(PaperLedger book) => NumberRange.Written(book.Gaps(Today));

    private static string Refuses(PaperLedger book, string typed) =>
        book.CheckCanRecord(BookNumber.Read(typed, Book.Series), PaperState.Outside, isConfirmed: false)?.Sentence.Vi
        ?? "";

    private static PaperLedger Of(int before, params (int Serial, PaperState State)[] numbers) =>
        Of(before, [.. numbers.Select(number => Booked(number.Serial, number.State))]);

    private static PaperLedger Of(int before, params BookedNumber[] numbers) => new(Book, before, null, [.. numbers]);

    private static BookedNumber Booked(int serial, PaperState state, string? of = "quyết định") =>
        new(PaperNumbers.Format(serial, Book.Series), serial, state, Today, of is null ? null : new(of));

    private static BookedNumber Held(int serial, DateOnly until) =>
        Booked(serial, PaperState.Held) with
        {
            HeldUntil = until,
        };
}
