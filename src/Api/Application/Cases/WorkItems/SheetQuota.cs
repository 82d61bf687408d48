using Procedures.Api.Application.Cases.Forms;
using Procedures.Steps;
using Procedures.Votes.Grades;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>Compares the rows of a sheet with the number of places that each group has for a grade.</summary>
/// <param name="Refuses">true: the sheet cannot be decided while a row is over the quota; false: the quota is only shown</param>
/// <param name="Grades">ids, best first</param>
/// <param name="Field">the field that holds a row's grade; null if the votes determine the grade</param>
/// <param name="Drawn">the quota as the workflow defines it</param>
public sealed record SheetQuota(
    OfferedQuota Drawn,
    bool Refuses,
    IReadOnlyList<OptionView> Grades,
    string? Field,
    IReadOnlyList<SheetQuotaGroup> Groups
)
{
    /// <summary>Rows of the same list that are not on this sheet. They are counted but cannot be changed here.</summary>
    public IReadOnlyList<QuotaRow> Others { get; init; } = [];
    public OptionView Grade => Grades.First(grade => grade.Id == Drawn.Grade);
    public OptionView Lower => Grades.SkipWhile(grade => grade.Id != Drawn.Grade).Skip(1).FirstOrDefault() ?? Grade;
    public bool IsOver => Groups.Any(group => group.Refusal is not null);

    /// <param name="sheet">the sheet, with the typed values in its fields</param>
    /// <param name="isDecided">whether a row is decided with the sheet; other rows do not use a place in the quota
    /// yet</param>
    /// <param name="others">see <see cref="Others"/></param>
    public static SheetQuota? From(
        BulkCompletionView sheet,
        Func<BulkCompletionRowView, bool> isDecided,
        IReadOnlyList<QuotaRow> others,
        Language language
    )
    {
        BulkCompletionRowView[] rows =
        [
            .. sheet
                .Lines.SelectMany(line => line.Rows)
                .Where(row => row is { IsOpen: true, Item.Together.Quota: not null }),
        ];
        if (rows.FirstOrDefault()?.Item is not { } first)
            return null;
        var offered = first.Together!.Quota!;
        var ballot = first.Form.Fields.Select(field => field.Ballot).FirstOrDefault(candidate => candidate is not null);
        // if there is no vote, the grade is chosen in a field
        var field = first.Form.Fields.FirstOrDefault(candidate =>
            candidate.Type == FieldType.Choice && candidate.Options?.Any(option => option.Id == offered.Grade) == true
        );
        OptionView[] grades = ballot is not null
            ? [.. ballot.Grades.Select(grade => new OptionView(grade.Id, grade.Short))]
            : [.. field?.Options ?? []];
        if (grades.All(grade => grade.Id != offered.Grade))
            return null;
        ImmutableArray<string> order = [.. grades.Select(grade => grade.Id)];
        var counted = rows.Select(row => RowOf(row, field?.Id, isDecided(row)));
        var groups = QuotaCounting.Count(
            offered.Cap,
            order,
            offered.Grade,
            offered.Groups,
            counted.Concat(others),
            ballot?.Needed ?? 0
        );
        var quota = new SheetQuota(offered, offered.Refuses, grades, field?.Id, []);
        var best = new Text(quota.Grade.Label);
        var lower = new Text(quota.Lower.Label);
        return quota with
        {
            Others = others,
            Groups =
            [
                .. groups.Select(group => new SheetQuotaGroup(
                    group.Name,
                    group.Describe(best, lower).In(language),
                    group.Refusal(best)?.In(language),
                    [.. group.Over],
                    [.. group.Tied],
                    group.Move.In(language)
                )
                {
                    IsGraded = group.Base > 0,
                }),
            ],
        };
    }

    /// <summary>Returns the row with the form's current values. It may have been moved down a grade, or have votes from a tie-break.</summary>
    private static QuotaRow RowOf(BulkCompletionRowView row, string? gradeField, bool isDecided)
    {
        var offeredRow = row.Item!.Together!.Quota!.Row;
        return offeredRow with
        {
            Key = row.Key.ToString(),
            Grade = TextOf(gradeField) is { Length: > 0 } typed ? typed : offeredRow.Grade,
            TieFor = TypedNumber.ReadCount(TextOf(GradedFields.TieFor)),
            TakesNoPlace = TextOf(GradedFields.Down) == "true" || !isDecided,
        };

        string? TextOf(string? field)
        {
            var value = row.Item.Form.Fields.FirstOrDefault(candidate => candidate.Id == field)?.Value;
            return value is { ValueKind: JsonValueKind.String } text ? text.GetString() : value?.GetRawText();
        }
    }
}

/// <param name="Words">"Nhóm ngoài hệ thống chính trị: 12/12 chỉ tiêu xuất sắc (63 đồng chí từ Tốt trở lên)"</param>
/// <param name="Refusal">why the list cannot be decided yet; null if no row is over the quota</param>
/// <param name="Over">rows that get none of the places</param>
/// <param name="Tied">rows between which the body has to choose</param>
/// <param name="Move">"Đưa 2 đơn vị xuống mức dưới"</param>
public sealed record SheetQuotaGroup(
    string Name,
    string Words,
    string? Refusal,
    IReadOnlyList<string> Over,
    IReadOnlyList<string> Tied,
    string Move
)
{
    /// <summary>Somebody has a grade that counts.</summary>
    public bool IsGraded { get; init; }
}
