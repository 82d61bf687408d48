using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>The paper that a step issues, with a number from the paper register.</summary>
/// <param name="Issuer">A place word, or "handler": the organisation for which the step is done.</param>
/// <param name="NumberField">Null: the next number of the register is taken.</param>
/// <param name="DateField">Null: the day it was entered.</param>
/// <param name="Rows">A repeat of the step. Each row is one paper, and the number and date are fields of the row.</param>
public sealed record IssuedDocument(
    string Code,
    Text Name,
    string Series,
    string Issuer,
    string? NumberField,
    string? DateField,
    string? Template,
    string? Rows = null
)
{
    public const string Handler = "handler";

    /// <summary>The post that signs by order (T/L); null: the secretary, for the body.</summary>
    public string? Signs { get; init; }

    /// <summary>
    /// One paper covers many cases, like a report with its list. They all name the same number and day, and the first case takes the number
    /// from the register.
    /// </summary>
    public bool List { get; init; }

    /// <summary>Rule ids whose legal basis the paper cites, or "competence".</summary>
    public ImmutableArray<string> Grounds { get; init; } = [];

    /// <summary>Words that are written in the workflow, in place of a template.</summary>
    public PaperWording? Wording { get; init; }

    /// <summary>
    /// The text of its template, as reworded in the workflow. It replaces the text of <see cref="Template"/> for this paper.
    /// </summary>
    public string? Html { get; init; }

    internal PrintedPaper PrintedAt(string step) =>
        new(Code, Name, [step], Template)
        {
            Outcomes = [DocumentStep.Issued],
            Issuer = Issuer,
            Series = Series,
            DateField = DateField,
            Rows = Rows,
            Signs = Signs,
            Grounds = Grounds,
            List = List,
            Wording = Wording,
            Html = Html,
        };

    /// <summary>The fields for the number and the date, if the form asks for them. For rows, the workflow defines these fields.</summary>
    internal ImmutableArray<Field> Fields =>
        Rows is not null
            ? []
            :
            [
                .. NumberField is { } number
                    ? [new Field(number, FieldType.Text, new("Số văn bản", "Document number")) { Required = true }]
                    : Array.Empty<Field>(),
                .. DateField is { } date
                    ? [new Field(date, FieldType.Date, new("Ngày ban hành", "Date of issue")) { Required = true }]
                    : Array.Empty<Field>(),
            ];

    private PaperBook BookOf(StepContext context, DateOnly on)
    {
        var issuer = IssuerIn(context);
        var series = PaperIdentity.SeriesOf(Series, BodyIn(context, issuer), issuer, context.Facts.Organisations, on);
        return context.Facts.BookOn(issuer, series, on);
    }

    private OrganisationId IssuerIn(StepContext context)
    {
        var named = Issuer.Length == 0 ? Handler : Issuer;
        var handler = named == Handler ? context.StandsInAt ?? context.By.Organisation : null;
        return PaperIdentity.IssuerOf(named, handler, votingBody: null, context.Place) ?? context.Case.Organisation;
    }

    private string? BodyIn(StepContext context, OrganisationId issuer)
    {
        var competence = Issuer == Places.Decider ? context.CompetenceBefore : null;
        return PaperIdentity.BodyOf(Issuer, issuer, context.Case, competence);
    }

    /// <summary>
    /// Returns the next number of the book. Earlier releases kept every issuer's numbers under the configured series, so the numbers go on
    /// from the last one there.
    /// </summary>
    private int NextSerialIn(StepContext context, PaperBook book, DateOnly on)
    {
        var next = context.Facts.NextPaperNumber(book);
        var formerSeries = PaperIdentity.SeriesOfBody(Series, BodyIn(context, book.Issuer));
        return formerSeries == book.Series
            ? next
            : Math.Max(next, context.Facts.NextPaperNumber(context.Facts.BookOn(book.Issuer, formerSeries, on)));
    }

    /// <summary>
    /// Returns the number that the paper gets unless somebody types another: its own if the case was reopened since it was
    /// issued, or else the next one of its book.
    /// </summary>
    internal string NextNumber(StepContext context, DateOnly on)
    {
        var book = BookOf(context, on);
        var voidedPaper = Rows is null && !List ? VoidedIn(context, book).LastOrDefault() : null;
        return voidedPaper?.Number ?? FreeNumber(context, book, on);
    }

    /// <summary>The next number of a book as it is written: 05-QĐ/ĐU.</summary>
    private string FreeNumber(StepContext context, PaperBook book, DateOnly on) =>
        PaperNumbers.Format(NextSerialIn(context, book, on), book.Series);

    /// <summary>
    /// Fills each empty number with the next one of its book, so that two papers of one form, or of two officers, never get the same
    /// number.
    /// </summary>
    internal JsonElement FillNumbers(StepContext context)
    {
        var data = context.Typed;
        if (NumberField is not { } field || data.ValueKind != JsonValueKind.Object)
            return data;
        if (context.Given is { } fromOutside)
            return WithField(data, field, JsonValue.Create(fromOutside.Format(BookOf(context, context.On))));
        if (Rows is not { } rows)
            return HasNumber(data) ? data : WithField(data, field, JsonValue.Create(NextNumber(context, context.On)));
        if (
            !data.TryGetProperty(rows, out var list)
            || list.ValueKind != JsonValueKind.Array
            || list.EnumerateArray().All(HasNumber)
        )
            return data;
        var lastSerialByBook = new Dictionary<PaperBook, int>();
        var numbered = new JsonArray();
        foreach (var row in list.EnumerateArray())
        {
            var day = DateOf(row) ?? context.On;
            var book = BookOf(context, day);
            var before = lastSerialByBook.TryGetValue(book, out var given)
                ? given
                : NextSerialIn(context, book, day) - 1;
            var paper = HasNumber(row)
                ? row
                : WithField(row, field, JsonValue.Create(PaperNumbers.Format(before + 1, book.Series)));
            lastSerialByBook[book] = Math.Max(
                before,
                Value.TextAt(paper, field) is { } number ? PaperNumbers.SerialOf(number) : 0
            );
            numbered.Add(JsonNode.Parse(paper.GetRawText()));
        }
        return WithField(data, rows, numbered);

        // a value that is not text is left to the form's own checks
        bool HasNumber(JsonElement paper) =>
            paper.ValueKind != JsonValueKind.Object
            || paper.TryGetProperty(field, out var number)
                && number.ValueKind != JsonValueKind.Null
                && (number.ValueKind != JsonValueKind.String || !string.IsNullOrWhiteSpace(number.GetString()));
    }

    /// <summary>Returns the dated papers of a form that have no number, each with the path of its number.</summary>
    internal IEnumerable<(string Path, DateOnly Date)> ListUnnumbered(JsonElement form)
    {
        if (NumberField is not { } number || DateField is not { } date)
            return [];
        var papers = Rows is null
            ? [(Path: number, Json: form)]
            : Value
                .GetValue(form, Rows)
                .Items.OfType<ObjectValue>()
                .Select((row, at) => (Path: $"{Rows}[{at}].{number}", row.Json));
        return from paper in papers
            where string.IsNullOrWhiteSpace(Value.GetValue(paper.Json, number).Print())
            let day = TypedDay.Read(Value.TextAt(paper.Json, date))
            where day is not null
            select (paper.Path, day.Value);
    }

    /// <summary>Refuses numbers that are already used, in the register or higher up in the form.</summary>
    internal void Check(StepContext context, JsonElement data, Errors errors)
    {
        if (
            DateField is null
            && context.Given?.Date is { } day
            && (day > context.Today || day < context.Case.EventDate)
        )
            errors.Add(
                "date",
                new(
                    $"Ngày của văn bản phải từ {context.Case.EventDate.Print()} đến hôm nay.",
                    $"The date of the paper must be between {context.Case.EventDate.Print()} and today."
                )
            );
        var papers = PapersIn(context, data).ToArray();
        foreach (var ((path, number, date), at) in papers.Select((paper, at) => (paper, at)))
        {
            var book = BookOf(context, date ?? context.On);
            if (
                (date ?? context.On) < context.Today
                && book != BookOf(context, context.Today)
                && context.Facts.ClosedOn(book) is { } closed
            )
                errors.Add(
                    path,
                    new(
                        $"Sổ {book.Series} của ngày đó đã khóa ngày {closed.Print()}.",
                        $"The {book.Series} register for that date was closed on {closed.Print()}."
                    )
                );
            else if (
                context.Given?.FindErrorIn(book, context.Facts) is { } error
                && !IsSamePaper(context, book, number, date ?? context.On)
                && FindReenteredPaper(context, book, number) is null
            )
                errors.Add(path, error);
            else if (
                papers[..at]
                    .Any(before =>
                        BookOf(context, before.Date ?? context.On) == book
                        && PaperNumbers.AreSame(before.Number, number, book.Series)
                    )
            )
                errors.Add(
                    path,
                    new(
                        $"Số {number} đã ghi cho một văn bản ở trên.",
                        $"Number {number} is already used for a paper above."
                    )
                );
            else if (
                HasStatus(context, book, number, NumberStanding.Taken)
                && !IsSamePaper(context, book, number, date ?? context.On)
                && FindReenteredPaper(context, book, number) is null
            )
                errors.Add(path, WhyTaken(context, book, number, date ?? context.On));
        }
    }

    private Text WhyTaken(StepContext context, PaperBook book, string number, DateOnly on)
    {
        if (List && FindVoidedByNumber(context, book, number) is { } list)
            return new(
                $"Văn bản số {number} ghi ngày {list.Date.Print()} và dùng chung cho nhiều hồ sơ. Đề nghị giữ ngày ấy; "
                    + "nếu ngày sai thì sửa bằng văn bản đính chính.",
                $"Paper {number} is dated {list.Date.Print()}, and other cases may share it. Keep that date. If it is "
                    + "wrong, issue a correcting paper."
            );
        var next = FreeNumber(context, book, on);
        return new(
            $"Số {number} đã cấp cho văn bản khác. Số kế tiếp là {next}.",
            $"Number {number} is already used by another paper. The next one is {next}."
        );
    }

    /// <summary>Warns of a paper that is dated before one with a lower number. An office may have a reason, so it is not refused.</summary>
    internal IEnumerable<Text> ListDateOrderWarnings(StepContext context)
    {
        // no book has a paper that is dated after today
        var hasPastDay = Rows is not null || context.On < context.Today;
        if (!hasPastDay)
            yield break;
        var papers = NumberField is null
            ? [("", NextNumber(context, context.On), null)]
            : PapersIn(context, FillNumbers(context));
        foreach (var (_, number, date) in papers)
        {
            var day = date ?? context.On;
            if (day >= context.Today)
                continue;
            var book = BookOf(context, day);
            if (context.Facts.LastDayBefore(book, PaperNumbers.SerialOf(number)) is not { } last || last <= day)
                continue;
            var written = PaperNumbers.FormatInFull(number, book.Series);
            yield return new(
                $"Số {written} ghi ngày {day.Print()}, nhưng sổ đã có số nhỏ hơn ghi ngày {last.Print()}. Đề nghị xem lại số và ngày.",
                $"Number {written} is dated {day.Print()}, but a lower number is dated {last.Print()}. Check the number and the date."
            );
        }
    }

    internal ImmutableArray<CaseEvent> Issue(StepContext context, JsonElement data) =>
        NumberField is null && context.Given is null
            ? [Issue(context, NextNumber(context, context.On), context.On)]
            : [.. PapersIn(context, data).Select(paper => Issue(context, paper.Number, paper.Date ?? context.On))];

    private PaperIssued Issue(StepContext context, string number, DateOnly on)
    {
        var book = BookOf(context, on);
        var wasMistyped = context.Given is { IsOfLapsedPaper: true };
        return new PaperIssued(new IssuedPaper(Code, number, on, book.Issuer, context.Step.Id), book.Series, on.Year)
        {
            Term = book.IsOfTerm ? book.Begins : 0,
            Again = IsSamePaper(context, book, number, on),
            Held =
                (NumberField is not null || context.Given is not null)
                && HasStatus(context, book, number, NumberStanding.Held),
            Replaces = FindReenteredPaper(context, book, number) ?? (wasMistyped ? LapsedPaper(context, book) : null),
        };
    }

    /// <summary>The paper that this step issued last, if it has lapsed. A list never lapses in the book, because other cases share it.</summary>
    private IssuedPaper? LapsedPaper(StepContext context, PaperBook book)
    {
        var last = context.Case.Papers.LastOrDefault(paper => paper.Code == Code && paper.Step == context.Step.Id);
        return !List && last is { Lapsed: true } && last.Issuer == book.Issuer ? last : null;
    }

    /// <summary>
    /// Returns the step's void paper that has this number and is now entered again; null if there is none. Another system
    /// never gives a number twice, so there it does not matter why the paper lapsed.
    /// </summary>
    private IssuedPaper? FindReenteredPaper(StepContext context, PaperBook book, string number)
    {
        if (
            context.Given is not null
            && LapsedPaper(context, book) is { } lapsed
            && PaperNumbers.AreSame(lapsed.Number, number, book.Series)
            && BookOf(context, lapsed.Date) == book
        )
            return lapsed;
        return List ? null : FindVoidedByNumber(context, book, number);
    }

    private IssuedPaper? FindVoidedByNumber(StepContext context, PaperBook book, string number) =>
        VoidedIn(context, book).LastOrDefault(paper => PaperNumbers.AreSame(paper.Number, number, book.Series));

    /// <summary>Returns the step's papers in a book that a reopening has voided.</summary>
    private IEnumerable<IssuedPaper> VoidedIn(StepContext context, PaperBook book)
    {
        if (!context.Case.Papers.Any(paper => paper.Lapsed && IsOfStep(paper)))
            return [];
        var history = context.Facts.History().Where(entry => entry.Number <= context.Case.Version);
        return VoidedPapers
            .ByReopening(history)
            .Where(paper => IsOfStep(paper) && paper.Issuer == book.Issuer && BookOf(context, paper.Date) == book);

        bool IsOfStep(IssuedPaper paper) => paper.Code == Code && paper.Step == context.Step.Id;
    }

    /// <summary>
    /// Checks whether the number has this status in the register. A number that was issued after this step read the
    /// next number is
    /// ignored here. The store then finds two papers with one number, and the step is decided again.
    /// </summary>
    private static bool HasStatus(StepContext context, PaperBook book, string number, NumberStanding status) =>
        context.Facts.StandingOf(book, number) == status
        && PaperNumbers.SerialOf(number) < context.Facts.NextPaperNumber(book);

    /// <summary>Whether another case of the list has issued this very paper already.</summary>
    private bool IsSamePaper(StepContext context, PaperBook book, string number, DateOnly on) =>
        List && context.Facts.IsSamePaper(new(book, number, Code, on));

    /// <summary>The papers a form stands for: one, or one for each row.</summary>
    private IEnumerable<(string Path, string Number, DateOnly? Date)> PapersIn(StepContext context, JsonElement data)
    {
        if (context.Given is { } given)
        {
            var day = DateField is null ? given.Date : context.On;
            yield return (NumberField ?? "number", given.Format(BookOf(context, day)), day);
            yield break;
        }
        if (NumberField is not { } field)
            yield break;
        if (Rows is not { } rows)
        {
            if (Value.TextAt(data, field) is { } number)
                yield return (field, number, null);
            yield break;
        }
        if (!data.TryGetProperty(rows, out var items) || items.ValueKind != JsonValueKind.Array)
            yield break;
        foreach (var (index, row) in items.EnumerateArray().Index())
            if (Value.TextAt(row, field) is { } number)
                yield return ($"{rows}[{index}].{field}", number, DateOf(row));
    }

    private DateOnly? DateOf(JsonElement row) =>
        DateField is { } date && row.Property(date) is { } day ? Value.From(day).Day : null;

    private static JsonElement WithField(JsonElement data, string field, JsonNode? value)
    {
        var copy = new JsonObject();
        foreach (var property in data.EnumerateObject())
            copy[property.Name] = JsonNode.Parse(property.Value.GetRawText());
        copy[field] = value;
        return JsonSerializer.SerializeToElement(copy);
    }
}
