using Microsoft.Extensions.Primitives;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Api.Portal.Papers;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Portal.Cases.WorkItems.Inbox;

/// <summary>
/// The values in the form of a sheet. Inputs are named after their work item, so a line that was added or removed meanwhile does not affect
/// the others.
/// </summary>
public sealed class SheetForm(BulkCompletionView sheet, IFormCollection form)
{
    /// <summary>
    /// The name of a line's hidden input. It holds the label of the preset answer that fills the line's lists.
    /// </summary>
    public const string ListAnswer = "listAnswer";

    /// <summary>The prefixes of the names of text inputs.</summary>
    private static readonly string[] TextPrefixes =
    [
        FieldPath.Name(""),
        PostedPassages.TextPrefix,
        PostedPassages.FieldPrefix,
        "all.",
        "comment",
        "reason",
    ];

    private Dictionary<string, string>? passages;
    private FormCollection? shortened;

    /// <summary>A cache: the preview, the warnings and the save all need each row's request.</summary>
    private readonly Dictionary<BulkCompletionRowView, CompleteRequest> completions = new(
        ReferenceEqualityComparer.Instance
    );

    /// <summary>Everything as it was typed.</summary>
    public IFormCollection Inputs => form;

    public string? Outcome => TextOf("outcome");
    public string? Comment => TextOf("comment");
    public int DraftVersion => int.TryParse(TextOf("draft"), out var version) ? version : 0;

    /// <summary>The page had fields for blanks, so it must show them again.</summary>
    public bool HasBlanks => form.ContainsKey(PostedPassages.ShownBlanks) || Passages.Count > 0;

    private Dictionary<string, string> Passages =>
        passages ??= PostedPassages.Read(ImmutableDictionary<string, string>.Empty, Shortened);

    /// <summary>
    /// The form with over-long texts cut. Shared values are copied for each row, so a text that would be refused anyway
    /// is cut first.
    /// </summary>
    private FormCollection Shortened =>
        shortened ??= new(
            form.ToDictionary(
                input => input.Key,
                input => IsText(input.Key) ? new StringValues([.. input.Value.Select(Shorten)]) : input.Value
            )
        );

    /// <summary>Returns a refusal for the first text that is too long, or null if all fit.</summary>
    public Refusal? CheckLengthLimits()
    {
        var refusals =
            from input in Shortened
            where IsText(input.Key)
            from text in input.Value
            select Remarks.TooLong(text, PathOf(input.Key));
        return refusals.FirstOrDefault(refusal => refusal is not null);

        static string PathOf(string name)
        {
            var ofField = FieldPath.Name("");
            if (name.StartsWith(ofField, StringComparison.Ordinal))
                return name[ofField.Length..];
            return name.StartsWith(PostedPassages.TextPrefix, StringComparison.Ordinal) ? BlankFields.Path : name;
        }
    }

    private static bool IsText(string name) =>
        TextPrefixes.Any(start => name.StartsWith(start, StringComparison.Ordinal));

    private static string Shorten(string? text) => FormLimits.Shorten(text ?? "");

    public static string Path(BulkLineView line, string field) => FieldPath.Under(line.Key.ToString(), field);

    public static string InputName(string prefix, WorkItemKey key) => $"{prefix}.{key}";

    /// <summary>
    /// True if the row was on the submitted page and must be written. A row that was added later, or left out, stays
    /// unchanged.
    /// </summary>
    public bool IsSent(BulkLineView line, BulkCompletionRowView row) =>
        TextOf(InputName("version", row.Key)) is not null && (sheet.Sheet is null || IsIncluded(line));

    /// <summary>A line is written unless it was unticked. A line that has a page of its own can only be put off here.</summary>
    public bool IsIncluded(BulkLineView line) =>
        line.IsAlone
            ? IsPutOff(line)
            : form.ContainsKey(InputName("take", line.Key))
                || !(line.MustWait || form.ContainsKey(InputName("version", line.Key)));

    /// <param name="typed">null if nothing was typed yet</param>
    public static bool IsTicked(BulkLineView line, SheetForm? typed) => typed?.IsIncluded(line) ?? !line.MustWait;

    /// <summary>The keys of the ticked rows that no longer wait for this user.</summary>
    public IEnumerable<string> MissedRows()
    {
        const string tickPrefix = "take.";
        var keys = form
            .Keys.Where(name => name.StartsWith(tickPrefix, StringComparison.Ordinal))
            .Select(name => name[tickPrefix.Length..]);
        return keys.Except(sheet.Rows.Where(row => row.IsOpen).Select(row => row.Key.ToString()));
    }

    /// <summary>True if the line is included and not postponed.</summary>
    public bool IsCompleted(BulkLineView line) => IsIncluded(line) && !IsPutOff(line);

    /// <summary>Checks whether the line's columns differ from what the page showed.</summary>
    public bool IsFilled(BulkLineView line)
    {
        var typed = PostedForm.ReadAt(sheet.Own, form, line.Key.ToString());
        return sheet.Own.Any(field =>
            line.Field(field.Id) is { } shownField
            && ToPlainText(typed.Property(field.Id)) != ToPlainText(shownField.Value)
        );

        static string ToPlainText(JsonElement? value) => value is { } known ? FormJson.ToText(known) : "";
    }

    public string? GetValue(string prefix, BulkLineView line) => TextOf(InputName(prefix, line.Key));

    /// <summary>Builds the request that completes a row: the shared values, overridden by the row's own.</summary>
    public CompleteRequest BuildCompletion(BulkLineView line, BulkCompletionRowView row) =>
        completions.GetValueOrDefault(row) ?? (completions[row] = ReadCompletion(line, row));

    private CompleteRequest ReadCompletion(BulkLineView line, BulkCompletionRowView row)
    {
        var item = row.Item!;
        bool IsAsked(FieldView field) => item.Form.Fields.Any(same => same.Id == field.Id);
        var rowValues = PostedForm.ReadAt(InputsOf(line).Where(IsAsked), form, line.Key.ToString());
        var ticks =
            GetValue("papers", line) == "true"
                ? row.Papers.ToDictionary(paper => paper.Code, _ => new DossierTickRequest("checked"))
                : [];
        // if there is only one possible outcome, the user is not asked
        var outcome = GetValue("outcome", line)
            ?? (
                item.Outcomes.Any(option => option.Id == Outcome) ? Outcome
                : item.Outcomes.Count == 1 && !item.FindsOutcome ? item.Outcomes[0].Id
                : line.DefaultOutcome?.Id
            );
        // values of the item's form that the sheet does not show (rows, files) are sent unchanged
        HashSet<string> shownFields = line.IsAlone
            ? []
            : [.. sheet.Shared.Concat(sheet.Own).Concat(line.More).Select(field => field.Id)];
        shownFields.RemoveWhere(id => IsLeftOut(line, id));
        var hiddenValues = item
            .Form.Fields.Where(field =>
                field is { ReadOnly: false, Value: not null } && !shownFields.Contains(field.Id)
            )
            .ToDictionary(field => field.Id, field => field.Value);
        var preset = item.Together?.Same.FirstOrDefault(same => same.Label == GetValue(ListAnswer, line));
        foreach (var list in hiddenValues.Keys.Where(line.LacksRows).ToArray())
            hiddenValues[list] = preset?.Set.Property(list) ?? hiddenValues[list];
        var shared = new CompleteManyRequest(
            null,
            null,
            BulkCommands.Merge(
                JsonSerializer.SerializeToElement(hiddenValues),
                PostedForm.Read(sheet.Shared.Where(IsAsked), Shortened)
            ),
            Comment
        );
        var request = BulkCommands.ToRequest(
            shared,
            new BulkCompletionItem(
                null,
                int.TryParse(TextOf(InputName("version", row.Key)), out var shownVersion) ? shownVersion : item.Version,
                rowValues,
                ticks,
                outcome,
                GetValue("comment", line)
            )
        );
        return request with { Passages = RowTexts.ForSheetRow(row.Key, Passages), IsFromPage = true };
    }

    /// <summary>Builds the request for a row: either put it off to another day, or complete it.</summary>
    public SheetRowRequest BuildRequest(BulkLineView line, BulkCompletionRowView row) =>
        !IsPutOff(line)
            ? new(row.Key, BuildCompletion(line, row))
            : new(
                row.Key,
                null,
                new PutOffRequest(
                    GetValue("reason", line),
                    PostedForm.ParseDate(GetValue("newDate", line)),
                    int.TryParse(TextOf(InputName("version", row.Key)), out var shownVersion) ? shownVersion : null
                )
            );

    /// <summary>Returns the form with one answer filled into all rows that have none. Typed values stay.</summary>
    /// <param name="answerLabel">the label of that answer on the sheet</param>
    public SheetForm WithAnswer(string answerLabel)
    {
        var typed = form.ToDictionary(pair => pair.Key, pair => pair.Value);
        foreach (var line in sheet.Lines.Where(line => line is { IsOpen: true, IsAlone: false }))
        {
            if (line.Item!.Together?.Same.FirstOrDefault(preset => preset.Label == answerLabel) is not { } answers)
                continue;
            if (answers.Set.EnumerateObject().Any(answer => line.LacksRows(answer.Name)))
                typed[InputName(ListAnswer, line.Key)] = answerLabel;
            foreach (var answer in answers.Set.EnumerateObject())
                if (sheet.HasInput(line, answer.Name) && line.Field(answer.Name) is { } field)
                    foreach (var (path, words) in InputsOf(field, Path(line, field.Id), answer.Value))
                        if (string.IsNullOrWhiteSpace(typed.GetValueOrDefault(FieldPath.Name(path)).ToString()))
                            typed[FieldPath.Name(path)] = words;
        }
        return new(sheet, new FormCollection(typed));
    }

    /// <summary>Converts a value to form inputs. Points have one input for each criterion.</summary>
    private static IEnumerable<(string Path, StringValues Typed)> InputsOf(
        FieldView field,
        string path,
        JsonElement value
    ) =>
        field.Scores switch
        {
            { By: "total" } scores => [(path, ScoreWords.InputText(value, scores.Lines[0]))],
            { } scores => scores.Lines.Select(line =>
                (FieldPath.Under(path, line.Id), new StringValues(ScoreWords.InputText(value, line)))
            ),
            null =>
            [
                (
                    path,
                    value.ValueKind == JsonValueKind.Array
                        ? new StringValues([.. value.EnumerateArray().Select(FormJson.ToText)])
                        : FormJson.ToText(value)
                ),
            ],
        };

    private bool IsPutOff(BulkLineView line) =>
        GetValue("newDate", line) is not null || GetValue("reason", line) is not null;

    /// <summary>The sheet with what was typed in its fields.</summary>
    public BulkCompletionView ApplyTypedValues()
    {
        var shared = PostedForm.Read(sheet.Shared, form);
        return sheet with
        {
            Shared = [.. sheet.Shared.Select(field => field with { Value = shared.Property(field.Id) })],
            Lines = [.. sheet.Lines.Select(ApplyTypedValues)],
        };
    }

    /// <summary>Steps that share a column may ask for it differently, such as points in total or by criteria.</summary>
    private IEnumerable<FieldView> InputsOf(BulkLineView line) =>
        sheet.Own.Select(column => line.Field(column.Id) is { Scores: not null } own ? own : column).Concat(line.More);

    private BulkLineView ApplyTypedValues(BulkLineView line)
    {
        // a line that was not there when it was typed keeps its own values
        if (!line.IsOpen || !form.ContainsKey(InputName("version", line.Key)))
            return line;
        var typed = PostedForm.ReadAt(InputsOf(line), form, line.Key.ToString());
        FieldView Fill(FieldView field) =>
            sheet.Own.Concat(line.More).Any(own => own.Id == field.Id) && !IsLeftOut(line, field.Id)
                ? field with
                {
                    Value = typed.Property(field.Id),
                }
                : field;
        return line with
        {
            More = [.. line.More.Select(Fill)],
            Rows =
            [
                .. line.Rows.Select(row =>
                    row.Item is { } item
                        ? row with
                        {
                            Item = item with { Form = new FormView([.. item.Form.Fields.Select(Fill)]) },
                        }
                        : row
                ),
            ],
        };
    }

    /// <summary>Checks for a list row's own field that the page did not ask for. Its value stays unchanged.</summary>
    private bool IsLeftOut(BulkLineView line, string field) =>
        line.Item?.Together is { List: true } row
        && (row.Own.Contains(field) || row.Columns.Contains(field))
        && !form.ContainsKey(FieldPath.Name(Path(line, field)));

    /// <summary>What was typed into a field of a row, or null.</summary>
    public string? ValueOf(BulkLineView line, string field) => TextOf(FieldPath.Name(Path(line, field)));

    /// <summary>What was typed into a field that all rows share, or null.</summary>
    public string? SharedValueOf(string field) => TextOf(FieldPath.Name(field));

    /// <summary>What was typed as a column's value for all empty rows, or null.</summary>
    public string? ValueForAllRows(FieldView column) => TextOf(UsualRows.InputNameOf(column));

    /// <summary>Returns the form with these values in the fields at their paths.</summary>
    public SheetForm With(IEnumerable<(string Path, string Value)> values)
    {
        var typed = form.ToDictionary(pair => pair.Key, pair => pair.Value);
        foreach (var (path, value) in values)
            typed[FieldPath.Name(path)] = value;
        return new(sheet, new FormCollection(typed));
    }

    public SheetForm WithOutcome(string outcome) =>
        new(sheet, new FormCollection(new Dictionary<string, StringValues>(form) { ["outcome"] = outcome }));

    /// <summary>
    /// Fills in an unanswered paper confirmation. Use this only to compute results, which do not depend on the answer.
    /// </summary>
    public SheetForm WithConfirmationAnswered() =>
        SharedValueOf(PaperConfirmation.Id) is null && sheet.Shared.Any(field => field.Id == PaperConfirmation.Id)
            ? With([(PaperConfirmation.Id, PaperConfirmation.OnPaper)])
            : this;

    /// <summary>
    /// Returns the form with each empty shared field filled from the paper's blank that stands for it.
    /// </summary>
    public SheetForm WithFilledBlanks() =>
        With(
            from blank in PostedPassages.ReadFilledFields(form, sheet.Shared)
            where blank.Words is not null && SharedValueOf(blank.Field) is null
            select (blank.Field, blank.Words)
        );

    /// <summary>
    /// Returns the form with rows moved to the next lower grade. It sets the "down" field of a vote, or selects the lower grade if grades
    /// are chosen directly.
    /// </summary>
    public SheetForm WithRowsMovedDown(SheetQuota quota, IEnumerable<string> rows)
    {
        var (field, value) =
            sheet.Own.Any(own => own.Id == GradedFields.Down) || quota.Field is null
                ? (GradedFields.Down, "true")
                : (quota.Field, quota.Lower.Id);
        return With(rows.Select(row => (FieldPath.Under(row, field), value)));
    }

    /// <summary>Everything typed, as a draft keeps it.</summary>
    public JsonElement ToDraft() =>
        JsonSerializer.SerializeToElement(
            form.Where(pair => !pair.Key.StartsWith('_') && pair.Key is not ("draft" or "act"))
                .ToDictionary(pair => pair.Key, pair => pair.Value.ToArray())
        );

    public static SheetForm FromDraft(BulkCompletionView sheet, JsonElement draft) =>
        new(
            sheet,
            new FormCollection(
                draft
                    .Deserialize<Dictionary<string, string?[]>>()!
                    .ToDictionary(pair => pair.Key, pair => new StringValues(pair.Value))
            )
        );

    private string? TextOf(string name) => form[name].ToString().Trim() is { Length: > 0 } word ? word : null;
}
