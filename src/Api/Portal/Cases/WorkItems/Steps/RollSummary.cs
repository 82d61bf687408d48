using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Api.Portal.Cases.WorkItems.Steps;

/// <summary>
/// Summarises a meeting for the check before sending. A roll lists only the absent, and an unopposed motion says that all were in favour.
/// </summary>
internal static class RollSummary
{
    public static IReadOnlyList<FieldView> Build(WorkItemView item, Language language) =>
        Build([.. item.Form.Fields.Select(WithTypedVotes).Select(WithTypedPoints)], item.Sheet, language);

    /// <summary>A draft holds the points of each line, and not yet their sum.</summary>
    private static FieldView WithTypedPoints(FieldView field)
    {
        if (field is not { Scores: { } scores, Value: { } points, ValueWords: null or "" })
            return field;
        var typed = scores.Lines.Select(line => (line.Label, Points: ScoreWords.InputText(points, line)));
        var lines = typed
            .Where(line => !string.IsNullOrEmpty(line.Points))
            .Select(line => $"{line.Label}: {line.Points}");
        return field with { ValueWords = string.Join("; ", lines) };
    }

    /// <summary>A draft holds the votes of a ballot by grade, and not yet as rows.</summary>
    private static FieldView WithTypedVotes(FieldView field)
    {
        if (field is not { Ballot: { } ballot, Value: { ValueKind: JsonValueKind.Object } votes })
            return field;
        var counted = ballot.Grades.Where(grade => FormJson.TextAt(votes, grade.Id).Length > 0);
        return field with
        {
            ValueWords = string.Join(
                "; ",
                counted.Select(grade => $"{grade.Name}: {FormJson.TextAt(votes, grade.Id)}")
            ),
        };
    }

    public static IReadOnlyList<FieldView> Build(IReadOnlyList<FieldView> fields, SheetView? sheet, Language language)
    {
        if (sheet?.Rows.FirstOrDefault(rows => rows.Id == MeetingFields.Roll) is not { } roll)
            return fields;
        var names = roll
            .Rows.Where(row => row.Person is not null)
            .ToDictionary(row => $"{row.Person}", row => row.Name);
        var areAllInFavour = fields.Any(field =>
            field is { Id: MeetingFields.AllInFavour, Value.ValueKind: JsonValueKind.True }
        );
        return
        [
            .. fields
                .Where(field => field.Id != MeetingFields.AllInFavour)
                .Select(field =>
                    field switch
                    {
                        { Id: MeetingFields.Roll, Value: { ValueKind: JsonValueKind.Array } rows } => field with
                        {
                            ValueWords = DescribeAbsences(field, rows, names, language),
                        },
                        { Id: MeetingFields.Motions, ValueWords.Length: > 0 } => field with
                        {
                            ValueWords = MotionCounts.DescribeResults(field, areAllInFavour, language),
                        },
                        _ => field,
                    }
                ),
        ];
    }

    private static string DescribeAbsences(
        FieldView field,
        JsonElement rows,
        Dictionary<string, string> names,
        Language language
    )
    {
        var absences = rows.EnumerateArray()
            .Where(row =>
                FormJson.TextAt(row, MeetingFields.State) is { Length: > 0 } state && state != RollStates.Present
            )
            .Select(row =>
                $"{names.GetValueOrDefault(FormJson.TextAt(row, MeetingFields.Member))}: {StateAndReason(field, row)}"
            )
            .ToArray();
        return absences.Length > 0
            ? string.Join("; ", absences)
            : new Text("Có mặt đủ", "Everyone is present").In(language);
    }

    private static string StateAndReason(FieldView roll, JsonElement row)
    {
        string[] columns = [MeetingFields.State, MeetingFields.Reason];
        var labels = columns.Select(column => Label(roll, column, FormJson.TextAt(row, column)));
        return string.Join(", ", labels.Where(label => label.Length > 0));
    }

    private static string Label(FieldView field, string column, string id) =>
        field
            .Fields?.FirstOrDefault(candidate => candidate.Id == column)
            ?.Options?.FirstOrDefault(option => option.Id == id)
            ?.Label
        ?? "";
}
