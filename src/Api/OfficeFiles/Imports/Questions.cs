using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>The questions about a file that only a person can answer. The first option applies until somebody answers.</summary>
public static class Questions
{
    public const string DayMonth = "day-month-exchanged",
        HiddenRows = "hidden-rows",
        OfficialUnknown = "official-unknown",
        AgeOrYear = "age-or-year",
        CellAmbiguous = "cell-ambiguous/";
    public const string Exchange = "exchange",
        Keep = "keep",
        Take = "take",
        Skip = "skip",
        ByTime = "by-time",
        Leave = "leave",
        Year = "year",
        Age = "age",
        Each = "each";

    public static ImmutableArray<ReadQuestion> List(
        IReadOnlyCollection<ColumnSurvey> surveys,
        IReadOnlyCollection<SheetPlan> plans,
        Findings findings,
        OrganisationNames names,
        IReadOnlyDictionary<string, string> answers,
        bool marksFullMembers
    )
    {
        var questions = ImmutableArray.CreateBuilder<ReadQuestion>();
        if (
            surveys
                .Where(survey => survey.Example is not null)
                .OrderByDescending(survey => survey.Example!.Value.Field <= ImportField.Female)
                .FirstOrDefault()
                ?.Example
            is var (name, day, field)
        )
        {
            var cells = surveys.Sum(survey => survey.ExchangedCells);
            var swapped = DateParser.SwapDayAndMonth(day)!;
            var (vi, en) =
                field <= ImportField.Female ? ("sinh", "born on")
                : field == ImportField.JoinDate ? ("vào Đảng", "admitted on")
                : field == ImportField.OfficialDate ? ("chính thức", "made a full member on")
                : ("có quyết định kết nạp", "approved for admission on");
            Ask(
                DayMonth,
                $"Excel có thể đã đảo ngày và tháng của {cells} ô: {name} {vi} {day} hay {swapped}?",
                $"Excel may have swapped the day and month in {Plural.Format(cells, "date")}. Was {name} {en} {day} or {swapped}?",
                [
                    new(Exchange, new Text("Đảo lại", "Swap them back")),
                    new(Keep, new Text("Giữ nguyên", "Leave unchanged")),
                ]
            );
        }
        if (findings.Hidden.Times > 0)
            Ask(
                HiddenRows,
                $"Tệp có {findings.Hidden.Times} dòng đang ẩn. Lấy cả những dòng này?",
                $"The file has {Plural.Format(findings.Hidden.Times, "hidden row")}. Include hidden rows?",
                [new(Take, new Text("Lấy cả", "Include")), new(Skip, new Text("Bỏ qua", "Skip"))]
            );
        if (plans.Any(plan => plan.TwoDigitColumns.Count > 0))
            Ask(
                AgeOrYear,
                "Cột “Năm sinh” chỉ có hai chữ số: tuổi hay năm sinh?",
                "The year of birth column has two-digit values. Are they ages or years?",
                [new(Year, new Text("Năm sinh", "Years of birth")), new(Age, new Text("Tuổi", "Ages"))]
            );
        foreach (
            var (key, (cell, cells, people)) in findings.Ambiguous.OrderBy(pair => pair.Key, StringComparer.Ordinal)
        )
            Ask(
                CellAmbiguous + key,
                $"Có {cells.Length} chi bộ tên “{cell}”. {people} người thuộc chi bộ nào?",
                $"{cells.Length} cells are called “{cell}”. Which one should be used for {Plural.Format(people, "person", "people")}?",
                [
                    new(Each, new Text("Chọn cho từng người", "Choose for each person")),
                    .. cells.Select(candidate => new ReadChoice(
                        candidate.Value.ToString(CultureInfo.InvariantCulture),
                        names.Describe(candidate)
                    )),
                ]
            );
        if (!marksFullMembers && findings.Lines > 0)
            Ask(
                OfficialUnknown,
                $"Tệp không ghi ai đã chính thức. Coi người vào Đảng trên 12 tháng là chính thức, {findings.Probationers} người còn lại là dự bị?",
                "No one is marked as a full member. Treat those who joined over 12 months ago as full members, "
                    + $"and the other {Plural.Format(findings.Probationers, "person", "people")} as probationary?",
                [new(ByTime, new Text("Đồng ý", "Yes")), new(Leave, new Text("Không, để trống", "No, leave blank"))]
            );
        foreach (var raised in (FrequentQuestions[])[findings.Fonts, findings.Statuses, findings.Titles])
            questions.AddRange(raised.ToAsk(answers));
        return questions.ToImmutable();

        void Ask(string id, string vi, string en, ImmutableArray<ReadChoice> choices) =>
            questions.Add(new ReadQuestion(id, new Text(vi, en), choices));
    }
}
