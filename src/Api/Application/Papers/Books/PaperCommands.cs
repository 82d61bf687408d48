using System.Text.RegularExpressions;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Deadlines;
using Procedures.Papers;
using Procedures.Rules;
using Procedures.Running;
using static Procedures.Api.Application.Papers.Books.PaperLineInput;

namespace Procedures.Api.Application.Papers.Books;

/// <summary>
/// Runs commands on registers of papers, one at a time across all hosts. If a case takes the same number at the same moment, one of the two
/// gets it and the other tries again. A line and its audit log entry are written in one commit.
/// </summary>
/// <remarks>
/// A paper cannot be cancelled once it has changed the register, or somebody has been notified of it or has acted
/// on it. A step can replace a reserved number only if the user has typed that number. Verification compares only the
/// columns that come from the cases' histories; the audit log covers the others.
/// </remarks>
[Singleton]
public sealed partial class PaperCommands(
    IDatabase database,
    ReferenceDataCache referenceData,
    CaseCommands cases,
    PaperSummaries summaries,
    PaperRegisterQueries queries,
    FileCommands files,
    SigningStore signing,
    CaseClock clock
)
{
    /// <summary>The id of the rule value that says for how long a number is held.</summary>
    public const string HoldRule = "papers.hold";

    private const int MaxTries = 12;

    /// <summary>
    /// The most numbers that can have been issued since a backup. A larger jump is treated as a typing mistake.
    /// </summary>
    private const int MaxLostNumbers = 2000;

    private static readonly Refusal NumberedNationally = new(
        "issued-nationally",
        "Tổ chức này cho số trên hệ thống Điều hành tác nghiệp. Đề nghị giữ số ở đó.",
        "This organisation numbers its papers in the national system. Reserve the number there."
    );

    private static readonly Refusal NoSuchNumber = new(
        "not-found",
        "Không có số này trong sổ.",
        "This number is not in the register."
    );

    public async Task<Result<PaperActAnswer>> NoteAsync(
        Viewer viewer,
        PaperPlace place,
        PaperNote note,
        Idempotency? idempotency = null
    )
    {
        if (!viewer.ManagesPapersOf(place.Issuer, referenceData.Current.Directory))
            return Refusals.NotFound;
        // a series starts with its first paper; an existing series is matched ignoring case, so it is not started twice
        if (
            (await queries.SeriesAsync(place.Issuer)).FirstOrDefault(known =>
                string.Equals(known, place.Series, StringComparison.OrdinalIgnoreCase)
            ) is
            { } existingSeries
        )
            place = place with { Series = existingSeries };
        else if (!SeriesPattern().IsMatch(place.Series))
            return Refusal.Invalid(
                "series",
                "Đề nghị ghi ký hiệu của sổ, ví dụ CV/ĐU.",
                "Enter the series, such as CV/ĐU."
            );
        return await WriteAsync(viewer, place, note.Numbers, idempotency, book => AddNoteAsync(book, place, note));
    }

    private static async Task<Refusal?> AddNoteAsync(PaperBookEdit book, PaperPlace place, PaperNote note)
    {
        if (note.State == PaperNote.Last)
            return await ConfirmLastAsync(book, place, note.Numbers);
        var numbers = BookNumber.Read(note.Numbers, place.Series);
        if (note.State == PaperNote.Before)
            return SetStartingNumber(book, numbers);
        if (note.Validate(book.Today) is { } invalid)
            return invalid;
        var state = note.NewState!.Value;
        if (book.Ledger.CheckCanRecord(numbers, state, note.IsSure) is { } refusal)
            return refusal;
        var day = state == PaperState.Outside ? note.Date!.Value : book.Today;
        if (state == PaperState.Outside && await book.BookOnAsync(book.Ledger.Book.Series, day) != book.Ledger.Book)
            return Refusal.Invalid(
                "date",
                $"Văn bản ngày {day.Print()} thuộc sổ khác của {place.Series}.",
                $"A paper dated {day.Print()} belongs in a different {place.Series} book."
            );
        foreach (var number in numbers)
        {
            var row = NewRow(book, place, number) with
            {
                PaperDate = day,
                State = state,
                Kind = Tidy(note.Kind),
                About = Tidy(note.About),
                Signer = Tidy(note.Signer),
                Recipients = Tidy(note.Recipients),
                KeptAt = Tidy(note.KeptAt),
                Remark = Tidy(note.Remark),
            };
            book.Add(PaperLedgerStore.BuildRecordCalls(row));
            var booked = new BookedNumber(row.Number, row.Serial, state, day, new(""));
            if (book.Ledger.FindDateOrderWarning(booked) is { } warning)
                book.Warnings.Add(warning);
        }
        book.Audit(
            PaperAuditActs.Noted,
            numbers,
            $"{PaperStates.NameOf(state).Vi}{(note.About is { Length: > 0 } about ? $": {Tidy(about)}" : "")}",
            note.Remark
        );
        return null;
    }

    /// <summary>Reserves the next number for a future paper.</summary>
    public Task<Result<PaperActAnswer>> ReserveAsync(
        Viewer viewer,
        PaperPlace place,
        string? reason,
        Idempotency? idempotency = null
    ) => WriteAsync(viewer, place, null, idempotency, async book =>
        {
            if (await signing.IssuesNationallyAsync(place.Issuer))
                return NumberedNationally;
            if (Remarks.CheckReason(reason) is { } invalid)
                return invalid;
            if (book.Ledger.Shut is { } bookClosed)
                return bookClosed;
            if (await book.CheckLastNumberConfirmedAsync() is { } unconfirmed)
                return unconfirmed;
            var current = referenceData.Current;
            var number = new BookNumber(book.Ledger.Next);
            var until = DeadlineArithmetic.Due(
                book.Today,
                ((DurationRule)current.Rules.GetValue(HoldRule, book.Today, current.Province).Content).Duration,
                current.CalendarOf(place.Issuer, book.Today)
            );
            var row = NewRow(book, place, number) with
            {
                PaperDate = book.Today,
                State = PaperState.Held,
                Remark = Tidy(reason),
                HeldUntil = until,
            };
            book.Add(PaperLedgerStore.BuildRecordCalls(row));
            book.Audit(PaperAuditActs.Held, [number], $"Đến hết ngày {until.Print()}", reason);
            return null;
        });

    /// <summary>Cancels a paper that has not been sent out. In its case, the step that issued it is due again.</summary>
    public async Task<Result<PaperActAnswer>> CancelAsync(
        Viewer viewer,
        PaperPlace place,
        string number,
        string? reason,
        Idempotency? idempotency = null
    )
    {
        if (!viewer.ManagesPapersOf(place.Issuer, referenceData.Current.Directory))
            return Refusals.NotFound;
        if (Remarks.CheckReason(reason) is { } invalid)
            return invalid;
        var query = new PaperQuery(place.Issuer.Value, place.Series, place.Book);
        if (
            await queries.FindLineAsync(viewer, query, number, Language.Vietnamese) is not var (line, _)
            || line.IsRestricted
        )
            return NoSuchNumber;
        if (
            line is { State: PaperState.Issued }
            && await queries.FindBookAsync(viewer, query) is { } chosen
            && await PaperLedgerStore.FindAsync(ReadAsync, chosen, number) is { CaseId: { } @case } issued
        )
        {
            var result = await cases.RunAsync(
                viewer,
                @case,
                by => new CancelPaper(issued.Code, issued.Number, reason!) { By = by, Date = issued.PaperDate },
                _ => true
            );
            if (result.Refusal is { } refusal && refusal.Code != Refusal.AlreadyDone.Code)
                return refusal;
        }
        return await ChangeAsync(viewer, place, number, null, idempotency, (book, row) =>
        {
            if (row.State is PaperState.Cancelled or PaperState.Unused or PaperState.Held || row.RevokedBy is not null)
                return Refusal.AlreadyDone;
            book.Audit(PaperAuditActs.Cancelled, row.Number, row.About, reason);
            return row with { State = PaperState.Cancelled, Remark = Tidy(reason) };
        });
    }

    /// <summary>Whether the paper's case would let the viewer cancel it. True if no case issued that number.</summary>
    public async Task<bool> MayCancelAsync(Viewer viewer, PaperPlace place, string number) =>
        await PaperLedgerStore.FindAsync(ReadAsync, new(place.Issuer, place.Series, place.Book ?? 0), number)
            is not { CaseId: { } @case } issued
        || await cases.CheckAsync(
            viewer,
            @case,
            by => new CancelPaper(issued.Code, issued.Number, "–") { By = by, Date = issued.PaperDate },
            _ => true
        )
            is null;

    /// <param name="version">the version of the line that was shown; null skips the check</param>
    public Task<Result<PaperActAnswer>> CorrectAsync(
        Viewer viewer,
        PaperPlace place,
        string number,
        PaperCorrection correction,
        int? version = null,
        Idempotency? idempotency = null
    ) => ChangeAsync(viewer, place, number, version, idempotency, (book, row) =>
        {
            if (string.IsNullOrWhiteSpace(correction.Reason))
                return Remarks.NoReason;
            if (
                CheckLengths(
                    ("about", correction.About),
                    ("recipients", correction.Recipients),
                    ("keptAt", correction.KeptAt),
                    ("reason", correction.Reason)
                ) is
                { } tooLong
            )
                return tooLong;
            var corrected = row with
            {
                About = Tidy(correction.About),
                Recipients = Tidy(correction.Recipients),
                KeptAt = Tidy(correction.KeptAt),
            };
            if (corrected.About is null && row.About is not null)
                return Refusal.ForField(
                    "about",
                    "required",
                    new("Đề nghị ghi trích yếu.", "Enter the subject of the paper.")
                );
            var changes = new (string Label, string? Old, string? New)[]
            {
                ("Trích yếu", row.About, corrected.About),
                ("Nơi nhận", row.Recipients, corrected.Recipients),
                ("Nơi lưu", row.KeptAt, corrected.KeptAt),
            }
                .Where(entry => entry.Old != entry.New)
                .Select(entry => $"{entry.Label}: {entry.Old ?? "–"} → {entry.New ?? "–"}")
                .ToArray();
            if (changes.Length == 0)
                return new Refusal("nothing-changed", "Chưa có gì thay đổi.", "Nothing was changed.");
            book.Audit(PaperAuditActs.Corrected, row.Number, string.Join("; ", changes), correction.Reason);
            return corrected;
        });

    /// <summary>Records that another paper revokes this one. Each of the two lines then refers to the other.</summary>
    /// <param name="revokingNumber">number of the other paper, as it is printed</param>
    public Task<Result<PaperActAnswer>> RevokeAsync(
        Viewer viewer,
        PaperPlace place,
        string number,
        string? revokingNumber,
        Idempotency? idempotency = null
    ) => WriteAsync(viewer, place, number, idempotency, async book =>
        {
            if (await book.FindAsync(number) is not { } row)
                return NoSuchNumber;
            if (
                PaperLedgerStore.StateOf(row.State, row.Lapsed, row.RevokedBy)
                is not (PaperState.Issued or PaperState.Outside)
            )
                return Refusal.AlreadyDone;
            if (await book.FindByFullNumberAsync(revokingNumber?.Trim() ?? "") is not { } other || other == row)
                return Refusal.Invalid(
                    "by",
                    "Đề nghị ghi đủ số, ký hiệu của văn bản bãi bỏ đã có trong sổ, ví dụ 31-QĐ/ĐU.",
                    "Enter the full number of the revoking paper as it appears in the register, such as 31-QĐ/ĐU."
                );
            var revoked = PaperNumbers.FormatInFull(row.Number, row.Series);
            var revoking = PaperNumbers.FormatInFull(other.Number, other.Series);
            book.Add([
                PaperLedgerStore.BuildUpdateCall(row with { RevokedBy = revoking, Entry = book.Entry }),
                PaperLedgerStore.BuildUpdateCall(other with { Revokes = revoked, Entry = book.Entry }),
            ]);
            book.Audit(PaperAuditActs.Revoked, row.Number, $"Bãi bỏ bằng {revoking}", null);
            return null;
        });

    /// <summary>Deletes a line that was written by mistake, as if its number had never been entered.</summary>
    public Task<Result<PaperActAnswer>> DropAsync(
        Viewer viewer,
        PaperPlace place,
        string number,
        string? reason,
        Idempotency? idempotency = null
    ) => WriteAsync(viewer, place, number, idempotency, async book =>
        {
            if (Remarks.CheckReason(reason) is { } invalid)
                return invalid;
            if (await book.FindAsync(number) is not { } row)
                return NoSuchNumber;
            if (
                row.CaseId is not null
                || row.State == PaperState.Cancelled
                || row.RevokedBy is not null
                || row.Revokes is not null
            )
                return new Refusal(
                    "line-stays",
                    "Dòng này phải giữ trong sổ. Đề nghị sửa hoặc hủy số.",
                    "This entry cannot be removed from the register. Correct it, or cancel the number."
                );
            book.Add([PaperLedgerStore.BuildDropCall(row)]);
            book.Audit(
                PaperAuditActs.Dropped,
                row.Number,
                string.Join(' ', new[] { PaperStates.NameOf(row.State!.Value).Vi, row.About }.OfType<string>()),
                reason
            );
            return null;
        });

    /// <summary>
    /// Attaches the scan of a signed paper that was issued outside the program. Scans of a case's papers are kept in the case.
    /// </summary>
    /// <param name="file">id of a file that the same person uploaded</param>
    public Task<Result<PaperActAnswer>> AttachAsync(
        Viewer viewer,
        PaperPlace place,
        string number,
        string? file,
        Idempotency? idempotency = null
    ) => WriteAsync(viewer, place, number, idempotency, async book =>
        {
            if (await book.FindAsync(number) is not { } row)
                return NoSuchNumber;
            if (row.CaseId is not null || row.State != PaperState.Outside || row.File is not null)
                return new Refusal(
                    "scan-stays",
                    "Bản chụp của số này đã có, hoặc nằm trong hồ sơ. Bản đã ký không thay được.",
                    "A scan already exists here or in the case. A signed copy cannot be replaced."
                );
            if (file is null || await files.FindAsync(viewer, file) is not { } scan)
                return Refusal.Invalid("file", "Đề nghị chọn tệp bản chụp.", "Choose the scanned file.");
            book.Add([PaperLedgerStore.BuildAttachCall(row, scan.Id, book.Entry)]);
            book.Audit(PaperAuditActs.Scanned, row.Number, $"SHA-256 {scan.Sha256}", null);
            return null;
        });

    public Task<Result<PaperActAnswer>> CloseAsync(Viewer viewer, PaperPlace place, Idempotency? idempotency = null) =>
        WriteAsync(viewer, place, null, idempotency, async book =>
        {
            if (book.Ledger.CheckCanClose(book.Today, book.IsOpen) is { } refusal)
                return refusal;
            book.Add([PaperLedgerStore.BuildCloseCall(book.Ledger.Book, clock.Now, viewer.Name)]);
            var name = await queries.NameAsync(book.Ledger.Book, Language.Vietnamese);
            book.Audit(PaperAuditActs.BookClosed, name, book.Ledger.Summarize().Vi, null);
            return null;
        });

    private static PaperRow NewRow(PaperBookEdit book, PaperPlace place, BookNumber number) =>
        new()
        {
            Issuer = place.Issuer,
            Series = place.Series,
            Book = book.Ledger.Book.Begins,
            Number = number.Format(place.Series),
            Serial = number.Serial,
            Code = "",
            Step = "",
            Entry = book.Entry,
        };

    /// <summary>Reserves the numbers that the restored book lacks, so that no new paper gets them.</summary>
    private static async Task<Refusal?> ConfirmLastAsync(PaperBookEdit book, PaperPlace place, string typed)
    {
        if (await book.CheckLastNumberConfirmedAsync() is null)
            return Refusal.AlreadyDone;
        var lastInBook = book.Ledger.Last;
        var last = typed.Trim() is "0" or "00" ? 0 : SerialIn(typed);
        if (last < lastInBook || last > lastInBook + MaxLostNumbers)
            return Refusal.Invalid(
                "numbers",
                $"Đề nghị ghi số cuối đã cấp, từ {lastInBook} đến {lastInBook + MaxLostNumbers}.",
                $"Enter the last number that was issued, between {lastInBook} and {lastInBook + MaxLostNumbers}."
            );
        for (var serial = lastInBook + 1; serial <= last; serial++)
        {
            var row = NewRow(book, place, new(serial)) with
            {
                PaperDate = book.Today,
                State = PaperState.Held,
                Remark = UnconfirmedBooks.Remark,
                HeldUntil = book.Today,
            };
            book.Add(PaperLedgerStore.BuildRecordCalls(row));
        }
        book.Add([UnconfirmedBooks.BuildConfirmCall(book.Ledger.Book)]);
        book.Audit(PaperAuditActs.LastConfirmed, PaperNumbers.Format(last, place.Series), null, null);
        return null;

        int SerialIn(string number) =>
            BookNumber.Read(number, place.Series) is { IsDefault: false } and [var only] ? only.Serial : -1;
    }

    private static Refusal? SetStartingNumber(PaperBookEdit book, ImmutableArray<BookNumber> numbers)
    {
        if (numbers.IsDefaultOrEmpty)
            return book.Ledger.CheckCanRecord(numbers, PaperState.Unused, isConfirmed: true);
        var last = numbers.Max(number => number.Serial);
        if (book.Ledger.CheckCanBeginAfter(last) is { } refusal)
            return refusal;
        book.Add([PaperBookStore.BuildSetLastNumberCall(book.Ledger.Book, last)]);
        book.Audit(PaperAuditActs.BookBegun, numbers, null, null);
        return null;
    }

    private async Task<Result<PaperActAnswer>> ChangeAsync(
        Viewer viewer,
        PaperPlace place,
        string number,
        int? version,
        Idempotency? idempotency,
        Func<PaperBookEdit, PaperRow, Result<PaperRow>> change
    ) => await WriteAsync(viewer, place, number, idempotency, async book =>
        {
            if (await book.FindAsync(number) is not { } row)
                return NoSuchNumber;
            if (version is { } shown && shown != (row.Entry ?? 0))
                return Refusal.StaleVersion;
            if (book.Ledger.Shut is { } bookClosed)
                return bookClosed;
            var changed = change(book, row);
            if (!changed.IsRefused)
                book.Add([PaperLedgerStore.BuildUpdateCall(changed.Value with { Entry = book.Entry })]);
            return changed.Refusal;
        });

    /// <param name="number">the number that the command is about; null: the whole book</param>
    private async Task<Result<PaperActAnswer>> WriteAsync(
        Viewer viewer,
        PaperPlace place,
        string? number,
        Idempotency? idempotency,
        Func<PaperBookEdit, Task<Refusal?>> act
    )
    {
        if (!viewer.ManagesPapersOf(place.Issuer, referenceData.Current.Directory))
            return Refusals.NotFound;
        // write the summary first, so that the refusal for a taken number can name the paper that has it
        if (number is not null)
            await summaries.WriteAsync(
                place.Book is { } begins
                    ? new(place.Issuer, place.Series, begins)
                    : await queries.CurrentBookAsync(place.Issuer, place.Series),
                number
            );
        for (var tries = 1; ; tries++)
            try
            {
                return await database.RunAsync(
                    session => WriteOnceAsync(session, viewer, place, idempotency, act),
                    alone: true
                );
            }
            catch (LostRaceException) when (tries < MaxTries)
            {
                // a case has taken the number meanwhile: the book is read again
            }
    }

    private async Task<Result<PaperActAnswer>> WriteOnceAsync(
        ITransaction session,
        Viewer viewer,
        PaperPlace place,
        Idempotency? idempotency,
        Func<PaperBookEdit, Task<Refusal?>> act
    )
    {
        var entry = await AuditLog.LockAsync(session);
        if (idempotency is not null)
        {
            bool? hasSameBody = null;
            await session.ReadAsync(
                AuditLog.BuildEarlierRequestQuery(idempotency, (hash, _, _) =>
                    hasSameBody = hash == idempotency.BodyHash
                )
            );
            if (hasSameBody is { } repeats)
                return repeats ? new PaperActAnswer([], [], Repeated: true) : Idempotency.KeyReused;
        }
        var book = await PaperBookEdit.ReadAsync(
            session,
            place,
            referenceData.Current.Directory.Find(place.Issuer)?.Term?.From,
            clock.Today,
            entry
        );
        if (await act(book) is { } refusal)
            return refusal;
        await session.CommitAsync(await book.BuildCallsAsync(clock.Now, viewer, idempotency));
        return new PaperActAnswer([.. book.AffectedNumbers], [.. book.Warnings.Select(warning => warning.Vi)]);
    }

    private Task ReadAsync(Query[] reads) => database.ReadAsync(default, reads);

    [GeneratedRegex(@"^\p{L}{1,6}(/[\p{L}\d.-]{1,12})?$", RegexOptions.CultureInvariant)]
    private static partial Regex SeriesPattern();
}
