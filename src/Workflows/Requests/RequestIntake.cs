using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Requests;

/// <summary>
/// The form of a request. It makes the checks that a single field cannot make, and records the
/// <see cref="RequestSeries"/>.
/// </summary>
internal sealed record RequestIntake : Intake
{
    /// <summary>The property of a repetition's opening data that holds its <see cref="RequestSeries"/>.</summary>
    internal const string Series = "series";

    private const int MaxOptions = 20,
        MaxColumns = 12,
        MaxNameLength = 200;

    internal RequestIntake(Intake configured)
        : base(configured) { }

    // nothing can be corrected, because the units already have the request as it was sent
    internal override ImmutableArray<string> Uncorrectable => [.. Fields.Select(formField => formField.Id)];

    public override ImmutableArray<RecordPath> Paths =>
        [
            new("officer", RecordPath.Member, new("Người gửi", "Sent by")),
            new("nextOn", RecordPath.Date, new("Ngày gửi kỳ sau", "Next sent on")),
        ];

    internal override Settled? Settle(StepContext context, JsonElement data, Errors errors)
    {
        ReportMissing(context, data, errors);
        if (!errors.IsEmpty || base.Settle(context, data, errors) is not { } settled)
            return null;
        var request = UnitRequest.From(data);
        var series = SeriesOfRepetition(context) ?? new(context.By.Person, context.Today, request.Due);
        return settled with
        {
            Record = Settled.SerializeRecord(series with { NextOn = series.NextAfter(context.Today, request.Rhythm) }),
        };
    }

    private static RequestSeries? SeriesOfRepetition(StepContext context) =>
        context.By.Person is null
            ? context.Item?.Prefill?.Property(Series)?.Deserialize<RequestSeries>(CaseJson.Options)
            : null;

    internal override void ReportMissing(StepContext context, JsonElement data, Errors errors)
    {
        var request = UnitRequest.From(data);
        foreach (var (index, question) in request.Questions.Index())
            if (ErrorIn(question) is { } error)
                errors.Add($"{RequestFields.Questions}[{index}].{RequestFields.Items}", error);
        if (!errors.Has(RequestFields.Units) && ErrorInUnits(request, context) is { } unitsError)
            errors.Add(request.Scope == RequestScope.Chosen ? RequestFields.Units : RequestFields.Scope, unitsError);
    }

    private static Text? ErrorIn(Question question)
    {
        string[] names =
        [
            .. question.Options.Select(option => option.Name),
            .. question.Columns.Select(column => column.Name),
        ];
        return question.Kind switch
        {
            QuestionKind.Choice when names.Length is < 2 or > MaxOptions => new(
                $"Đề nghị ghi từ 2 đến {MaxOptions} phương án, mỗi dòng một phương án.",
                $"Enter 2 to {MaxOptions} options, one on each line."
            ),
            QuestionKind.Table when names.Length is < 1 or > MaxColumns => new(
                $"Đề nghị ghi từ 1 đến {MaxColumns} cột, mỗi dòng tên một cột.",
                $"Name 1 to {MaxColumns} columns, one on each line."
            ),
            _ when names.Any(name => name.Length > MaxNameLength) => new(
                $"Mỗi dòng dài nhất {MaxNameLength} ký tự.",
                $"A line can have up to {MaxNameLength} characters."
            ),
            _ when names.Distinct(StringComparer.OrdinalIgnoreCase).Count() < names.Length => new(
                "Có hai dòng trùng nhau.",
                "Two lines are the same."
            ),
            _ => null,
        };
    }

    private static Text? ErrorInUnits(UnitRequest request, StepContext context)
    {
        var tree = context.Facts.Organisations;
        var asker = context.Case.Organisation;
        var units = request.UnitsOf(asker, tree, context.Today).ToHashSet();
        if (request.Scope != RequestScope.Chosen)
            return units.Count == 0 ? NoUnitBelow : null;
        if (units.Count == 0)
            return new("Đề nghị chọn ít nhất một đơn vị.", "Choose at least one unit.");
        if (units.Contains(asker) || !units.IsSubsetOf(tree.WithinAt(asker, context.Today)))
            return new("Chỉ hỏi được các đơn vị cấp dưới.", "You can ask only the units below your committee.");
        foreach (var unit in units)
            if (tree.AncestorsAt(unit, context.Today).Where(units.Contains).ToArray() is [var above, ..])
                return new(
                    $"{tree.NameOf(unit)} thuộc {tree.NameOf(above)}. Đề nghị chọn một trong hai, để không cộng trùng.",
                    $"{tree.NameOf(unit)} belongs to {tree.NameOf(above)}. Choose one of them, so that nothing counts twice."
                );
        return null;
    }

    internal static readonly Text NoUnitBelow = new(
        "Chưa có đơn vị cấp dưới nào như vậy trong danh sách tổ chức.",
        "The register has no such unit below your committee."
    );
}
