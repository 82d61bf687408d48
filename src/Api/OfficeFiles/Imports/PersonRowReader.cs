using Procedures.Api.OfficeFiles.Excel;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Reads one person out of a row.</summary>
internal sealed class PersonRowReader(
    SheetPlan plan,
    ReadContext context,
    OrganisationNames names,
    HeadingTracker headings,
    DateOnly asOf,
    bool marksFullMembers,
    Findings findings
)
{
    private readonly Header header = plan.Header;
    private readonly bool swapsDayAndMonth = context.Answers.GetValueOrDefault(Questions.DayMonth) != Questions.Keep;
    private readonly bool areAges = context.Answers.GetValueOrDefault(Questions.AgeOrYear) == Questions.Age;
    private readonly bool leavesStateBlank =
        context.Answers.GetValueOrDefault(Questions.OfficialUnknown) == Questions.Leave;
    private readonly ImmutableArray<OrganisationId> cellsOfSheet = plan.TitleCells.IsEmpty
        ? names.FindWithin(plan.Scope, plan.Name, cellsOnly: true)
        : plan.TitleCells;
    private readonly ImmutableArray<LineFault>.Builder faults = ImmutableArray.CreateBuilder<LineFault>();
    private readonly TitleReader titles = new(context.Directory, context.Today, context.Answers);
    private readonly StatusReader statuses = new(context.Answers, findings.Statuses);
    private TableFileRow row = new();
    private FontEncoding font;

    public MemberLine Read(TableFileRow nextRow)
    {
        row = nextRow;
        faults.Clear();
        foreach (var column in header.Columns.Values)
            if (row[column].Kind == CellKind.Error)
                findings.FormulaErrors.Add($"{plan.Name}!{XlsxFile.ColumnLetters(column)}{row.Number}");
        font = ChooseFont();
        var name = ReadName();
        if (name.Length == 0)
            AddFault("no-name", "name", "Thiếu họ và tên.", "The name is missing.");
        if (name.AsSpan().ContainsAny('?', '\uFFFD'))
            AddFault(
                "lost-letters",
                "name",
                $"Tên “{name}” đã mất dấu khi lưu tệp. Đề nghị mở bản gốc trong Excel, lưu dạng .xlsx hoặc “CSV UTF-8” rồi tải lại.",
                $"The name “{name}” lost its accents when the file was saved. "
                    + "Open the original in Excel, save it as .xlsx or “CSV UTF-8”, and upload it again."
            );
        var (birth, sex) = ReadBirth();
        var (cells, words) = FindCells();
        var joined = DatesOf(ImportField.JoinDate, "joinDate");
        var official =
            DatesOf(ImportField.OfficialDate, "officialDate") is { Length: > 0 } officialDays ? officialDays[^1]
            : joined.Length > 1 ? joined[^1]
            : (KnownDay?)null;
        KnownDay? join = joined.Length > 0 ? joined[0] : null;
        if (join is { Part: not KnownPart.Day })
            findings.PartialJoin.Add(name);
        var details = ReadDetails();
        var (state, marks, isGone) = ReadState(join, official, details);
        var post = ReadPost(cells);
        var line = new MemberLine(new LinePlace(plan.Name, row.Number), name, birth, cells)
        {
            CellWords = words,
            Sex = sex,
            JoinDate = join,
            OfficialDate = official,
            State = state,
            Marks = marks,
            DecisionDate = DatesOf(ImportField.DecisionDate, "decisionDate") is [{ Part: KnownPart.Day } decided, ..]
                ? decided.First
                : null,
            Ethnicity = Text(ImportField.Ethnicity) is { } ethnicity ? MemberWords.ParseEthnicity(ethnicity) : null,
            PersonalId = ReadIdNumber(
                ImportField.PersonalId,
                "personalId",
                MemberNumbers.ReadPersonalId,
                findings.PersonalZeros,
                birth,
                sex
            ),
            CardNumber = ReadIdNumber(
                ImportField.CardNumber,
                "cardNumber",
                MemberNumbers.ReadCardNumber,
                findings.CardZeros
            ),
            MemberNumber = Text(ImportField.MemberNumber),
            Email = ReadEmail(),
            Details = details,
            Post = post?.Role,
            PostAt = post?.At,
            PostWords = Text(ImportField.Post),
            Skipped =
                Examples.IsPerson(name) ? "example"
                : isGone ? "gone"
                : null,
        };
        return line with { Faults = faults.ToImmutable() };
    }

    /// <summary>
    /// Returns the row's font. Records a fault if no font gives a Vietnamese name, or if several do and the user has
    /// not chosen one.
    /// </summary>
    private FontEncoding ChooseFont()
    {
        var fonts = RowFont.Find(row, plan);
        if (fonts.Length > 1)
        {
            var question = RowQuestions.WhichName(new(plan.Name, row.Number), plan.TypedName(row), fonts);
            findings.Fonts.Add(question);
            fonts = [.. fonts.Where(candidate => context.Answers.GetValueOrDefault(question.Id) == $"{candidate}")];
        }
        if (fonts is [var only])
            return only;
        AddFault(
            "unclear-font",
            "name",
            "Không đọc chắc được tên, vì không rõ phông chữ. Đề nghị trả lời câu hỏi về dòng này, hoặc gõ lại tên.",
            "The name cannot be read for certain, because its font is unclear. Answer the question about this row, or type the name again."
        );
        return plan.Encoding;
    }

    private ImmutableDictionary<string, string> ReadDetails()
    {
        var details = ImmutableDictionary<string, string>.Empty;
        foreach (var (column, id) in plan.Details)
        {
            var cell = row[column];
            if (cell.Kind == CellKind.Error || plan.DisplayText(cell, font) is not { Length: > 0 } text)
                continue;
            // Excel drops the leading zero of a phone number
            details = details.Add(
                id,
                id == MemberDetails.Phone && cell.Kind == CellKind.Number && text.Length == 9 ? $"0{text}" : text
            );
        }
        return details;
    }

    private string ReadName()
    {
        var name = Text(ImportField.Name) ?? $"{Text(ImportField.FamilyName)} {Text(ImportField.GivenName)}".Trim();
        if (font != FontEncoding.Unicode && name.Any(letter => letter > '~'))
            findings.AddOldFont(font, CellText.FromCapitals(name, font) ?? name);
        if (CellText.FromCapitals(name, font) is not { } written)
            return name.Any(char.IsUpper) ? name : PersonNames.Capitalised(name);
        findings.Capitals.Add(written);
        return written;
    }

    private string? ReadSex()
    {
        if (Text(ImportField.Sex) is not { } text)
            return null;
        var sex = MemberWords.ParseSex(text);
        if (sex is null)
            AddFault("unknown-sex", "sex", $"Không hiểu giới tính “{text}”.", $"The sex “{text}” was not recognised.");
        return sex;
    }

    private (KnownDay?, string? Sex) ReadBirth()
    {
        var sex = ReadSex();
        var days = ImmutableArray<KnownDay>.Empty;
        foreach (
            var (field, impliedSex) in ((ImportField, string)[])
                [(ImportField.Female, "female"), (ImportField.Male, "male")]
        )
        {
            if (Text(field) is not { } text)
                continue;
            sex ??= impliedSex;
            if (Cell(field).Kind == CellKind.Day || !MemberWords.IsMark(text))
                days = DatesOf(field, "birthDate");
        }
        if (sex is null && plan.MarksWomen)
            sex = "male";
        if (days.IsEmpty)
            days = DatesOf(ImportField.BirthDate, "birthDate");
        if (days.IsEmpty)
        {
            if (!faults.Any(fault => fault.Field == "birthDate"))
                AddFault("no-birth-date", "birthDate", "Thiếu ngày sinh.", "The date of birth is missing.");
            return (null, sex);
        }
        if (days[0].First > context.Today)
        {
            AddFault(
                "no-such-day",
                "birthDate",
                $"Ngày sinh {days[0]} chưa đến.",
                $"The date of birth {days[0]} is in the future."
            );
            return (null, sex);
        }
        if (days[0].Part != KnownPart.Day)
            findings.PartialBirth.Add();
        return (days[0], sex);
    }

    private (ImmutableArray<OrganisationId>, string? Words) FindCells()
    {
        var code = Text(ImportField.CellCode);
        var cellName = Text(ImportField.Cell);
        if (
            code is not null
            && names.ByCode(code, Cell(ImportField.CellCode).Kind == CellKind.Number) is { } known
            && names.IsCell(known)
        )
            return ([known], cellName ?? code);
        // some lists have the cell's code in the column for its name
        if (cellName is not null && names.ByCode(cellName) is { } coded && names.IsCell(coded))
            return ([coded], cellName);
        var words = cellName ?? (code is null ? headings.Words ?? plan.TitleWords : null);
        var found =
            cellName is not null ? headings.Find(cellName)
            : code is not null ? []
            : headings.Words is not null ? headings.Cells
            : cellsOfSheet.IsEmpty && names.IsCell(plan.Scope) ? [plan.Scope]
            : cellsOfSheet;
        if (found.IsEmpty)
        {
            var missing = cellName ?? headings.Words ?? (OrganisationNames.IsName(plan.Name) ? plan.Name : null);
            if (missing is not null && headings.Committee is { } committee && names.IsWithin(committee, context.Scope))
                findings.MissingCells.Add(committee, missing, code);
            var typed = string.Join(" ", new[] { code, words }.OfType<string>());
            if (typed.Length == 0)
                AddFault("unknown-cell", "cell", "Không rõ thuộc chi bộ nào.", "The Party cell is missing.");
            else
                AddFault(
                    "unknown-cell",
                    "cell",
                    $"Không tìm thấy chi bộ “{typed}”.",
                    $"The cell “{typed}” was not found."
                );
        }
        if (found.Length < 2)
            return (found, words ?? code);
        var key = OrganisationNames.Key(words ?? plan.Name);
        if (
            context.Answers.TryGetValue(Questions.CellAmbiguous + key, out var answer)
            && found.Where(candidate => candidate.ToString() == answer).ToArray() is [var chosen]
        )
            found = [chosen];
        findings.AddAmbiguous(key, words ?? plan.Name, found);
        return (found, words);
    }

    private (string? State, ImmutableArray<string> Marks, bool Gone) ReadState(
        KnownDay? joined,
        KnownDay? official,
        ImmutableDictionary<string, string> details
    )
    {
        var ((state, marks, isGone), unclear) = statuses.Read(Text(ImportField.State), details);
        if (unclear is not null)
            AddFault(
                "unclear-status",
                "status",
                $"Chưa rõ “{unclear}” nghĩa là gì. Đề nghị trả lời câu hỏi ở đầu trang.",
                $"It is not clear what “{unclear}” means. Answer the question at the top of the page."
            );
        state ??= headings.State ?? (official is not null && !isGone ? MemberStates.Official : null);
        if (state is not null || isGone || joined is not { } join)
            return (state, marks, isGone);
        var isPastProbation = join.Last <= asOf.AddMonths(-12);
        if (!marksFullMembers)
        {
            if (!isPastProbation)
                findings.Probationers++;
            return (
                leavesStateBlank ? null
                : isPastProbation ? MemberStates.Official
                : MemberStates.Probationary,
                marks,
                false
            );
        }
        // a missing date of full membership means a probationary member only if the member joined recently enough
        if (join.Last > asOf.AddMonths(-24))
            return (MemberStates.Probationary, marks, false);
        AddFault(
            "unknown-state",
            "state",
            "Không ghi ngày chính thức, cũng không ghi là dự bị.",
            "There is no full membership date, and the member is not marked as probationary."
        );
        return (null, marks, false);
    }

    private (string Role, OrganisationId At)? ReadPost(ImmutableArray<OrganisationId> cells)
    {
        if (Text(ImportField.Post) is not { } text || cells.IsEmpty)
            return null;
        var meanings = titles.Read(text, cells[0]);
        foreach (var question in meanings.Select(meaning => meaning.Question).OfType<ReadQuestion>())
            findings.Titles.Add(question);
        foreach (var words in meanings.Where(meaning => meaning.IsUnknown).Select(meaning => meaning.Title.Words))
            AddFault(
                "unknown-post",
                "post",
                $"Không hiểu chức vụ “{words}”.",
                $"The post “{words}” was not recognised."
            );
        var post = meanings.FirstOrDefault(meaning => meaning.Post is not null)?.Post;
        // while the cell is unclear, only a post at the province is certain
        return cells.Length == 1 || post?.At == context.Directory.Root ? post : null;
    }

    private delegate (string? Value, NumberState State) ReadNumber(in Cell cell, string text);

    private string? ReadIdNumber(
        ImportField field,
        string id,
        ReadNumber read,
        Occurrences zeros,
        KnownDay? birth = null,
        string? sex = null
    )
    {
        if (Text(field) is not { } text)
            return null;
        var (value, state) = read(Cell(field), text);
        if (state == NumberState.ZerosRestored)
            zeros.Add(value!);
        else if (state == NumberState.Cut)
            findings.CutNumbers.Add(text);
        else if (state == NumberState.OldIdentityCard)
            findings.OldCards.Add(text);
        else if (state == NumberState.Wrong)
            AddFault("wrong-number", id, $"“{text}” không đủ số.", $"“{text}” has the wrong number of digits.");
        if (field == ImportField.PersonalId && value is not null && birth is { } born)
        {
            findings.NumberChecked++;
            if (!MemberNumbers.MatchesBirthAndSex(value, born, sex))
            {
                var place = new LinePlace(plan.Name, row.Number).ToString();
                findings.NumberWrong.Add(place);
                findings.NumberWrongRows.Add(place);
            }
        }
        return value;
    }

    private string? ReadEmail()
    {
        if (
            Text(ImportField.Email) is not { } text
            || (
                text.IndexOf('@', StringComparison.Ordinal) is > 0 and var at
                && at == text.LastIndexOf('@')
                && at < text.Length - 1
                && !text.Contains(' ', StringComparison.Ordinal)
            )
        )
            return Text(ImportField.Email);
        AddFault(
            "wrong-address",
            "email",
            $"“{text}” không phải là địa chỉ thư.",
            $"“{text}” is not a valid email address."
        );
        return null;
    }

    /// <summary>Returns the dates in a cell, the earliest first. Records a fault if the cell contains something else.</summary>
    private ImmutableArray<KnownDay> DatesOf(ImportField field, string id)
    {
        if (Text(field) is not { } text)
            return [];
        var cell = Cell(field);
        if (cell.Kind == CellKind.Day)
        {
            if (DateParser.ParseNumber(cell.Number, cell.Shown) is { } day)
                return
                [
                    swapsDayAndMonth && plan.SwappedColumns.Contains(header[field])
                        ? DateParser.SwapDayAndMonth(day) ?? day
                        : day,
                ];
        }
        else if (areAges && plan.TwoDigitColumns.Contains(header[field]))
            return
            [
                new KnownDay(
                    new DateOnly(asOf.Year - int.Parse(text, CultureInfo.InvariantCulture), 1, 1),
                    KnownPart.Year
                ),
            ];
        else if (
            swapsDayAndMonth
            && plan.MonthFirst.Contains(header[field])
            && DateParser.ParseMonthFirst(text, context.Today) is { } exchanged
        )
            return exchanged.Sort((a, b) => a.First.CompareTo(b.First));
        else if (DateParser.Parse(text, context.Today) is { } days)
            return days.Sort((a, b) => a.First.CompareTo(b.First));
        AddFault("no-such-day", id, $"{text} không phải là ngày.", $"{text} is not a valid date.");
        return [];
    }

    private Cell Cell(ImportField field) => header[field] is >= 0 and var column ? row[column] : default;

    /// <summary>Returns null if the cell is empty, has only "-", or has a formula error.</summary>
    private string? Text(ImportField field)
    {
        var cell = Cell(field);
        return cell.Kind is CellKind.Empty or CellKind.Error ? null
            : plan.Text(cell, font) is { Length: > 0 } text and not "-" ? text
            : null;
    }

    private void AddFault(string code, string field, string vi, string en) =>
        faults.Add(new LineFault(code, field, new Text(vi, en)));
}
