using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.Guards;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Cases.WorkItems.Previews;
using Procedures.Api.Application.Shared;
using Procedures.Api.Portal.Papers;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Portal.Shared.Lists;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Portal.Cases.WorkItems.Inbox;

/// <summary>
/// Completes steps of many cases: identical steps that were ticked, or the steps of a shared sheet. Valid rows are written, each in its own
/// case. For the other rows, the page keeps the input and shows the errors. It always shows the current state of the cases, so reloading it
/// or sending it twice does no harm.
/// </summary>
[ReadsOnce]
public abstract class BulkCompletionPageBase : PortalPage
{
    /// <summary>
    /// A value of <see cref="Left"/>: every row that was to be written and still waits. A URL is too short to list them
    /// all.
    /// </summary>
    private const string AllUnrecorded = "all";

    /// <summary>The most rows whose errors are shown at once.</summary>
    private const int MaxRowsWithErrors = 50;

    /// <summary>If more rows have the same result, the review shows their number instead of their names.</summary>
    private const int MaxNamesInReview = 30;

    /// <summary>The key of the shared sheet. Null if the tasks were ticked in the inbox.</summary>
    [Parameter]
    public string? Key { get; set; }

    [SupplyParameterFromQuery]
    private protected string? Items { get; set; }

    [SupplyParameterFromQuery]
    private protected string? From { get; set; }

    /// <summary>The rows that were sent and not written.</summary>
    [SupplyParameterFromQuery]
    private protected string? Left { get; set; }

    /// <summary>Filters a long list: only the rows with this mark, over the quota, or tied.</summary>
    [SupplyParameterFromQuery]
    private protected string? Only { get; set; }

    /// <summary>How many rows were written, where <see cref="Items"/> cannot name them.</summary>
    [SupplyParameterFromQuery]
    private protected int? Sent { get; set; }

    [Inject]
    internal BulkCompletionQueries Queries { get; set; } = default!;

    [Inject]
    internal WorkItemCommands Commands { get; set; } = default!;

    [Inject]
    internal WorkItemQueries Work { get; set; } = default!;

    [Inject]
    internal SheetCommands SheetCommands { get; set; } = default!;

    [Inject]
    internal CaseCommands Cases { get; set; } = default!;

    [Inject]
    internal SheetDrafts Drafts { get; set; } = default!;

    [Inject]
    internal SheetTypists Typists { get; set; } = default!;

    [Inject]
    internal RowPreviews Previews { get; set; } = default!;

    private protected StepPreview Preview { get; private set; } = StepPreview.Empty;
    private protected IReadOnlyList<BulkStepView> Steps { get; private set; } = [];
    private protected BulkCompletionView? Sheet { get; private set; }
    private protected Draft? SavedDraft { get; private set; }
    private protected FormErrors Errors { get; private set; } = FormErrors.None;

    /// <summary>Null if no row was refused.</summary>
    private protected SheetErrors? RefusedRows { get; private set; }

    /// <summary>The errors for the top of the page.</summary>
    private protected FormErrors SummaryErrors => RefusedRows?.Summary ?? Errors;

    /// <summary>The warnings to show before recording, by line. None of them blocks the line.</summary>
    private protected Dictionary<WorkItemKey, IReadOnlyList<string>> Warnings { get; private set; } = [];

    /// <summary>The results to review before they are recorded.</summary>
    private protected IReadOnlyList<(string Name, string Result)> Counts { get; private set; } = [];
    private protected SheetForm? Typed { get; private set; }

    /// <summary>Compares the rows with their groups' quota for a grade. Null if there is no quota.</summary>
    private protected SheetQuota? Quota { get; private set; }

    /// <summary>Who else has typed into the same sheet, or null if nobody has.</summary>
    private protected string? OtherEditors { get; private set; }

    private protected string? DraftAuthor =>
        Drafts.AuthorOf(SavedDraft)
        ?? Sheet?.Rows.Select(row => row.Item?.Draft?.LeftBy).OfType<string>().FirstOrDefault();

    /// <summary>The part with which the sitting continues when all rows are written.</summary>
    private protected SheetPartView? NextPart { get; private set; }
    private protected string BackAddress => From is null ? LastInbox.AddressOf(Http) : Addresses.Local(From);
    private protected int OpenCount => CountCases(Sheet!.Rows.Where(row => row.IsOpen));

    /// <summary>Whether any row has a result or an error to show.</summary>
    private protected bool HasResults =>
        Sheet!.Rows.Any(row => DescribeState(row).Length > 0) || RefusedRows is { MarksLines: true };
    private protected int RecordedCount => Sent ?? CountCases(Sheet!.Rows.Where(row => row.DoneBy == Viewer.Person));
    private protected IReadOnlyList<FieldView> RowColumns => Sheet!.Trouble is null ? Sheet.Own : [];
    private protected bool AsksPapers =>
        Sheet!.Trouble is null
        && Sheet.Rows.Any(row => row.IsOpen && row.Papers.Any(paper => Sheet.Sheet is null || paper.Required));

    /// <summary>Every page counts cases, and a case may have several rows.</summary>
    private protected static int CountCases(IEnumerable<BulkCompletionRowView> rows) =>
        rows.DistinctBy(row => row.Key.Case).Count();

    protected override async Task LoadAsync()
    {
        var items = PickedItems.Read(Items);
        if (Key is null)
            (Steps, Sheet) = await Queries.ReadAsync(Viewer, items, Language);
        else if (SheetKey.Read(Key) is { } sheet)
            Sheet = await Queries.ReadAsync(Viewer, sheet, items, Language);
        else
        {
            ShowNotFound();
            return;
        }
        if (Sheet?.Sheet is { } sheetKey)
        {
            var otherEditorsTask = Typists.DescribeAsync(Viewer.Person, sheetKey, Language);
            if ((SavedDraft = await Drafts.FindAsync(Viewer, sheetKey)) is { } draft)
                Typed = SheetForm.FromDraft(Sheet, draft.Data).WithFilledBlanks();
            OtherEditors = await otherEditorsTask;
        }
        if (Sheet is null || IsPost)
            return;
        if (Sheet.Rows.Count > 0 && OpenCount == 0)
            NextPart = await Queries.NextPartAsync(Viewer, Sheet);
        // the user has just finished this sheet, and is also assigned the next part of the sitting
        if (NextPart is { } next && RecordedCount > 0 && Sheet.Rows.All(row => row.Item is not { State: "confirm" }))
        {
            Go(
                Addresses.WithQuery(
                    $"/work/sheets/{next.Key}",
                    ("sent", $"{RecordedCount}"),
                    ("done", "completed"),
                    ("from", From)
                )
            );
            return;
        }
        Warnings = await WarningsAsync(Typed);
        // the results are shown together with the question whether a second person without an account has signed
        if (Left is not null && Typed is not null)
            Counts = await UnreviewedCountsAsync(Typed.WithConfirmationAnswered());
        ShowErrors(await CheckRowsAsync(UnrecordedRows(), Typed), FormErrors.None);
        if (Sheet.Trouble is null && (SheetPreview.IssuesNumbers(Sheet) || Typed is { HasBlanks: true }))
            Preview = await SheetPreview.BuildAsync(Previews, Viewer, Sheet, Typed, Language);
        if (Typed is { } draftForm)
            Sheet = await WithScoresAsync(Sheet, draftForm);
        Quota = await CountQuotaAsync(Sheet);
    }

    /// <summary>Returns the filled sheet, with the grades that its typed points allow.</summary>
    private async Task<BulkCompletionView> WithScoresAsync(BulkCompletionView sheet, SheetForm typed)
    {
        var filled = typed.ApplyTypedValues();
        if (sheet.Sheet is not { } sheetKey)
            return filled;
        var rows = sheet
            .Lines.Where(line => line is { IsOpen: true, IsAlone: false, Item.Together.List: false })
            .SelectMany(line =>
                line.Rows.Where(row => row.IsOpen && row.Item!.Form.Fields.Any(field => field.Scores is not null))
                    .Select(row => (row.Key, typed.BuildCompletion(line, row).Data))
            );
        var scores = await Work.ScoresAsync(
            Viewer,
            sheetKey,
            rows.ToDictionary(row => row.Key, row => row.Data),
            Language
        );
        if (scores.Count == 0)
            return filled;
        FieldView WithScores(FieldView field, WorkItemKey row) =>
            scores.GetValueOrDefault(row)?.GetValueOrDefault(field.Id) is { } found
                ? field with
                {
                    Scores = found,
                }
                : field;
        return filled with
        {
            Lines =
            [
                .. filled.Lines.Select(line =>
                    line with
                    {
                        More = [.. line.More.Select(field => WithScores(field, line.Key))],
                        Rows =
                        [
                            .. line.Rows.Select(row =>
                                row.Item is { } item
                                    ? row with
                                    {
                                        Item = item with
                                        {
                                            Form = new FormView([
                                                .. item.Form.Fields.Select(field => WithScores(field, row.Key)),
                                            ]),
                                        },
                                    }
                                    : row
                            ),
                        ],
                    }
                ),
            ],
        };
    }

    /// <summary>Returns the warnings for the lines that would be recorded, based on what is typed.</summary>
    private async Task<Dictionary<WorkItemKey, IReadOnlyList<string>>> WarningsAsync(SheetForm? typed)
    {
        if (Sheet!.Sheet is not { } sheet)
            return [];
        var lines = Sheet
            .Lines.Where(line =>
                line is { IsOpen: true, IsAlone: false, Item.MayWarn: true } && SheetForm.IsTicked(line, typed)
            )
            .Select(line => (line.Key, Row: line.Rows.First(row => row.IsOpen), Line: line))
            .ToArray();
        var warnings = typed is null
            ? lines.ToDictionary(line => line.Row.Key, line => line.Row.Item!.Warnings)
            : await Work.WarningsAsync(
                Viewer,
                sheet,
                lines.ToDictionary(line => line.Row.Key, line => typed.BuildCompletion(line.Line, line.Row).Data),
                Language
            );
        return lines
            .Where(line => warnings.GetValueOrDefault(line.Row.Key) is { Count: > 0 })
            .ToDictionary(line => line.Key, line => warnings[line.Row.Key]);
    }

    /// <summary>Returns the typed counts that no second person will review. A vote on a whole list has one result for all its rows.</summary>
    private async Task<(string Name, string Result)[]> UnreviewedCountsAsync(SheetForm typed)
    {
        if (Sheet!.Sheet is not { } sheet || typed.SharedValueOf(PaperConfirmation.Id) is null)
            return [];
        var rows = Sheet
            .Lines.Where(line => line is { IsOpen: true, IsAlone: false } && typed.IsCompleted(line))
            .Select(line => (Line: line, Row: line.Rows.First(row => row.IsOpen)))
            .ToArray();
        var forms = rows.ToDictionary(open => open.Row.Key, open => typed.BuildCompletion(open.Line, open.Row).Data);
        var results = await Work.UnreviewedCountsAsync(Viewer, sheet, forms, Language);
        return
        [
            .. from open in rows
            where results.ContainsKey(open.Row.Key)
            group Sheet.NameOf(open.Line) by results[open.Row.Key] into names
            select (NamesOf([.. names]), names.Key),
        ];

        string NamesOf(string[] names) =>
            names.Length > MaxNamesInReview
                ? T($"{Number(names.Length)} hồ sơ", Plural.Format(names.Length, "case"))
                : string.Join(", ", names);
    }

    private Task<SheetQuota?> CountQuotaAsync(BulkCompletionView filled) =>
        Queries.QuotaAsync(
            Viewer,
            filled,
            row => Typed?.IsCompleted(filled.LineOf(row)) ?? !filled.LineOf(row).MustWait,
            Language
        );

    /// <summary>Rows that were sent and still wait.</summary>
    private int[] UnrecordedRows() =>
        Left == AllUnrecorded
            ?
            [
                .. Sheet!
                    .RowsInOrder.Where(row => row.Item.IsOpen && Typed?.IsIncluded(Sheet.LineOf(row.Item)) == true)
                    .Select(row => row.Index)
                    .Take(MaxRowsWithErrors),
            ]
            :
            [
                .. (Left ?? "")
                    .Split('.')
                    .Select(text => int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : -1)
                    .Where(index => index >= 0 && index < Sheet!.Rows.Count && Sheet.Rows[index].IsOpen)
                    .Distinct(),
            ];

    /// <summary>Checks what was typed for these rows against the current state.</summary>
    /// <param name="typed">null to check each row's own draft</param>
    private async Task<Dictionary<int, Refusal>> CheckRowsAsync(int[] rows, SheetForm? typed)
    {
        var refusals = new Dictionary<int, Refusal>();
        if (Sheet!.Sheet is { } sheet && typed is not null)
        {
            var rowRequests = Sheet
                .RowsInOrder.Select(row => row.Index)
                .Intersect(rows)
                .Select(index =>
                    (At: index, Request: typed.BuildRequest(Sheet.LineOf(Sheet.Rows[index]), Sheet.Rows[index]))
                )
                .Where(pair => pair.Request.PutOff is not null || !Sheet.LineOf(Sheet.Rows[pair.At]).IsAlone)
                .ToArray();
            var answers = await SheetCommands.CheckAsync(Viewer, sheet, [.. rowRequests.Select(row => row.Request)]);
            foreach (var (row, refusal) in rowRequests.Zip(answers))
                if (refusal is not null)
                    refusals[row.At] = refusal;
            return refusals;
        }
        foreach (var index in rows)
        {
            var row = Sheet.Rows[index];
            var request = typed?.BuildCompletion(Sheet.LineOf(row), row)
                ?? await Commands.RequestFromDraftAsync(Viewer, row.Key);
            if (request is not null && await Commands.CheckAsync(Viewer, row.Key, request) is { } refusal)
                refusals[index] = refusal;
        }
        return refusals;
    }

    private void ShowErrors(Dictionary<int, Refusal> rowRefusals, FormErrors sheetErrors)
    {
        RefusedRows = rowRefusals.Count > 0 ? new SheetErrors(Sheet!, rowRefusals, sheetErrors, Language) : null;
        Errors = RefusedRows?.AtFields ?? sheetErrors;
    }

    /// <summary>The errors that stop all rows: a list over its quota, a missing outcome, and a paper with open blanks.</summary>
    private async Task<FormErrors> ErrorsOfSheetAsync(SheetForm typed)
    {
        var errors =
            Preview.OpenBlanks > 0 ? BlankFields.OpenBlanksError(Preview.OpenBlanks, Language) : FormErrors.None;
        var hasQuota = Sheet!.Rows.Any(row => row.Item?.Together?.Quota is not null);
        if (hasQuota && await CountQuotaAsync(typed.ApplyTypedValues()) is { Refuses: true, IsOver: true } over)
        {
            foreach (var refusal in over.Groups.Select(group => group.Refusal).OfType<string>())
                errors = errors.With("quota", refusal);
        }
        return LacksOutcome(typed)
            ? errors.With("outcome", T("Đồng chí chọn kết quả.", "Choose the outcome."))
            : errors;
    }

    private bool LacksOutcome(SheetForm typed) =>
        Sheet!.Outcomes.Count > 0
        && typed.Outcome is null
        && Sheet.Lines.Any(line =>
            line is { IsOpen: true, Item.FindsOutcome: false }
            && typed.IsIncluded(line)
            && typed.GetValue("outcome", line) is null
        );

    /// <summary>
    /// Writes nothing, but still checks the rows, so that the user has to correct the sheet only once.
    /// </summary>
    private async Task RefuseSheetAsync(SheetForm typed, IEnumerable<int> rows, FormErrors sheetErrors)
    {
        var withOutcome = LacksOutcome(typed) ? typed.WithOutcome(Sheet!.Outcomes[0].Id) : typed;
        var refusals = await CheckRowsAsync([.. rows.Take(MaxRowsWithErrors)], withOutcome);
        ShowErrors(refusals.Where(row => row.Value.Code != QuotaGuard.OverQuotaCode).ToDictionary(), sheetErrors);
        await ShowAsTypedAsync(typed);
    }

    private protected string AddressOf(IEnumerable<WorkItemKey> items, string? unrecorded = null) =>
        Addresses.WithQuery(PageAddress, ("items", PickedItems.Write(items)), ("left", unrecorded), ("from", From));

    private protected string PageAddress => Sheet?.Sheet is { } sheet ? $"/work/sheets/{sheet}" : "/work/together";

    private protected string DescribeState(BulkCompletionRowView row)
    {
        if (row.Item is null)
            return T("Không còn của đồng chí", "No longer assigned to you");
        if (row.DoneBy == Viewer.Person)
            return T("Đã ghi", "Recorded");
        if (row.PutOff is { } day)
            return T($"Hoãn đến {Date(day)}", $"Postponed to {Date(day)}");
        if (row.Item is { State: "confirm", Mine: false })
            return T("Chờ xác nhận", "Awaiting confirmation");
        if (row.IsOpen)
            return row.Item.DraftVersion is not null && Sheet!.Sheet is null ? T("Nháp", "Draft") : "";
        if (row.Item.State is "open" or "claimed")
        {
            var assignees = string.Join(", ", row.Item.Assignees.Select(assignee => assignee.Name));
            return row.Item.Returned is null
                ? T($"Chờ đồng chí {assignees}", $"Waiting for {assignees}")
                : T($"Đã trả lại đồng chí {assignees}", $"Returned to {assignees}");
        }
        if (row.DoneByName is { } name)
            return T($"Đồng chí {name} đã ghi", $"Recorded by {name}");
        return row.Item.State == "done"
            ? T("Người khác đã làm", "Completed by someone else")
            : T("Việc đã đóng", "Task closed");
    }

    private protected async Task Send()
    {
        if (Sheet is null || Sheet.Trouble is not null)
            return;
        var act = PostedText("act")?.Split(':') ?? [];
        var posted = new SheetForm(Sheet, Posted).WithFilledBlanks();
        if (act is ["outcome", var outcome])
            posted = posted.WithOutcome(outcome);
        if (await RefuseOverLimitAsync(posted))
            return;
        var typed = Typed = await WithUsualAnswersAsync(posted, act);
        if (Sheet.Sheet is { } sheet && await HandleButtonAsync(sheet, typed, act))
            return;
        Preview = await SheetPreview.BuildAsync(Previews, Viewer, Sheet, typed, Language);
        if (act is ["preview"])
        {
            await ShowAsTypedAsync(typed);
            return;
        }
        var rows = Sheet
            .RowsInOrder.Where(row => row.Item.IsOpen && typed.IsSent(Sheet.LineOf(row.Item), row.Item))
            .ToArray();
        if (await ErrorsOfSheetAsync(typed) is { Any: true } sheetErrors)
        {
            await RefuseSheetAsync(typed, rows.Select(row => row.Index), sheetErrors);
            return;
        }
        // a warning must come before recording: the page is shown once more, with its errors, and its warnings then count as seen
        if ((await WarningsAsync(typed)).Keys.Any(line => PostedText(SheetForm.InputName("warned", line)) is null))
        {
            Go(Addresses.WithQuery(PageAddress, ("left", AllUnrecorded), ("from", From)));
            return;
        }
        var counts = await UnreviewedCountsAsync(typed);
        if (counts.Length > 0 && PostedText(CountReview.Id) != CountReview.Fingerprint(counts))
        {
            Go($"{Addresses.WithQuery(PageAddress, ("left", AllUnrecorded), ("from", From))}#{CountReview.Id}");
            return;
        }
        var unrecorded = (
            Sheet.Sheet is { } sheetKey ? await WriteAsync(sheetKey, typed, rows) : await WriteEachAsync(typed, rows)
        )
            .Order()
            .ToArray();
        if (Sheet.Sheet is { } finishedSheet && unrecorded.Length == 0)
            await Drafts.DropAsync(Viewer, finishedSheet);
        var fitsInAddress = Sheet.Sheet is null || Sheet.Rows.Count <= PickedItems.MaxCount;
        var next = fitsInAddress
            ? AddressOf(Sheet.Rows.Select(row => row.Key), unrecorded.Length > 0 ? string.Join('.', unrecorded) : null)
            : Addresses.WithQuery(
                PageAddress,
                ("sent", $"{CountCases(rows.ExceptBy(unrecorded, row => row.Index).Select(row => row.Item))}"),
                ("left", unrecorded.Length > 0 ? AllUnrecorded : null),
                ("from", From)
            );
        GoAfterWriting(next, typed, isComplete: unrecorded.Length == 0);
    }

    /// <summary>
    /// Redirects after saving. If the form came from a device's outbox and somebody else has meanwhile completed some
    /// of its rows, the device keeps what was typed for them and shows it to its author.
    /// </summary>
    private void GoAfterWriting(string next, SheetForm typed, bool isComplete)
    {
        var missed = OutboxPosts.KeyOf(Http) is null ? [] : typed.MissedRows().Take(MaxRowsWithErrors).ToArray();
        if (missed.Length > 0)
        {
            OutboxPosts.MarkRefused(Http);
            Go(QueryHelpers.AddQueryString(next, "missed", string.Join('.', missed)));
        }
        else if (isComplete)
            Finish(next);
        else
            Go(next);
    }

    /// <summary>If the form is too large for a draft, shows it again unsaved and returns true.</summary>
    private async Task<bool> RefuseOverLimitAsync(SheetForm typed)
    {
        var sheetErrors = typed.CheckLengthLimits();
        var rowRefusals = new Dictionary<int, Refusal>();
        // ticked work items share no draft, so each must fit into its own
        var withOwnDrafts = sheetErrors is null && Sheet!.Sheet is null ? Sheet.Rows : [];
        foreach (var (index, row) in withOwnDrafts.Index().Where(numbered => numbered.Item.IsOpen))
        {
            var draft = DraftOf(typed.BuildCompletion(Sheet!.LineOf(row), row));
            if (await Commands.CheckLimitsAsync(Viewer, row.Key, draft) is { } refusal)
                rowRefusals[index] = refusal;
        }
        if (sheetErrors is null && rowRefusals.Count == 0)
            return false;
        Typed = typed;
        if (typed.HasBlanks)
            Preview = await SheetPreview.BuildAsync(Previews, Viewer, Sheet!, typed, Language);
        ShowErrors(rowRefusals, sheetErrors is null ? FormErrors.None : FormErrors.From(sheetErrors, Language));
        await ShowAsTypedAsync(typed);
        return true;
    }

    /// <summary>Answers a post with the sheet as it was typed.</summary>
    private async Task ShowAsTypedAsync(SheetForm typed)
    {
        Warnings = await WarningsAsync(typed);
        Sheet = await WithScoresAsync(Sheet!, typed);
        Quota = await CountQuotaAsync(Sheet);
    }

    /// <summary>Applies the shortcut buttons: a suggested date, or the usual answer of the empty rows.</summary>
    private async Task<SheetForm> WithUsualAnswersAsync(SheetForm typed, string[] act)
    {
        var points = UsualRows.GetPointsToFill(Sheet!, typed).ToArray();
        typed = typed.With(points.Select(row => (SheetForm.Path(row.Line, row.Column.Id), row.Points)));
        typed = typed.With([.. UsualRows.GetChoicesToFill(Sheet!, typed)]);
        if (
            act is ["same", var index]
            && int.TryParse(index, CultureInfo.InvariantCulture, out var number)
            && Sheet!.Same.ElementAtOrDefault(number) is { } same
        )
            typed = typed.WithAnswer(same);
        if (act is ["day", var field, var day])
            typed = typed.With([(field, day)]);
        if (act is ["usual-votes", ..] && UsualRows.FindInvalidCount(Sheet!, typed) is null)
            typed = typed.With(UsualRows.GetVotesToFill(Sheet!, typed, only: act.ElementAtOrDefault(1)));
        if (points.Length == 0)
            return typed;
        // the grade of these rows follows from their points, as it does when the points are typed
        var scoredLines = (await WithScoresAsync(Sheet!, typed)).Lines.ToDictionary(line => line.Key);
        var grades =
            from row in points
            let scores = scoredLines[row.Line.Key].Field(row.Column.Id)?.Scores
            where
                scores is { Sum: not null, Field: not null, Ceiling: not null }
                && typed.ValueOf(row.Line, scores.Field) is null
            select (SheetForm.Path(row.Line, scores.Field!), scores.Ceiling!);
        return typed.With(grades);
    }

    /// <summary>Handles the buttons of a shared sheet other than "send". The draft is saved first.</summary>
    private async Task<bool> HandleButtonAsync(SheetKey sheet, SheetForm typed, string[] act)
    {
        if (
            act is ["down", var groupNumber]
            && int.TryParse(groupNumber, CultureInfo.InvariantCulture, out var group)
            && await CountQuotaAsync(typed.ApplyTypedValues()) is { } quota
            && quota.Groups.ElementAtOrDefault(group) is { } quotaGroup
        )
            typed = typed.WithRowsMovedDown(quota, quotaGroup.Over);
        // a refusal shows the form again, which must carry the version of this draft
        SavedDraft = await Drafts.SaveAsync(Viewer, sheet, typed.ToDraft(), null);
        if (
            act is ["open", var id]
            && Sheet!.Rows.FirstOrDefault(row => row.IsOpen && row.Key.ToString() == id) is { } rowToOpen
        )
        {
            if (Sheet.LineOf(rowToOpen) is var line && (!line.IsAlone || Sheet.Shared.Count > 0))
                await SaveRowDraftAsync(rowToOpen, typed.BuildCompletion(line, rowToOpen));
            Go($"/work-items/{id}");
            return true;
        }
        if (act is ["usual-votes", ..] && UsualRows.FindInvalidCount(Sheet!, typed) is var (count, reason))
        {
            Errors = FormErrors.ForField(count, reason.In(Language));
            Sheet = typed.ApplyTypedValues();
            return true;
        }
        if (act is not ["draft" or "day" or "same" or "usual" or "usual-votes" or "down" or "only", ..])
            return false;
        Go(
            Addresses.WithQuery(PageAddress, ("only", act is ["only", var mark] ? mark : Only), ("from", From))
                + (act[0] is "draft" or "day" ? "" : "#rows")
        );
        return true;
    }

    /// <summary>Writes the rows of a shared sheet together.</summary>
    /// <returns>the indexes of the refused rows</returns>
    private async Task<List<int>> WriteAsync(
        SheetKey sheet,
        SheetForm typed,
        (int Index, BulkCompletionRowView Item)[] rows
    )
    {
        SheetRowRequest[] requests = [.. rows.Select(row => typed.BuildRequest(Sheet!.LineOf(row.Item), row.Item))];
        var unrecorded = new List<int>();
        foreach (
            var ((row, request), refusal) in rows.Zip(requests)
                .Zip(await SheetCommands.WriteAsync(Viewer, sheet, requests))
        )
        {
            if (refusal is null)
                continue;
            unrecorded.Add(row.Index);
            // save the ticked papers even if the row is refused, because the dossier belongs to the case
            if (request.Completion?.Dossier is { Count: > 0 } papers)
                await Cases.TickAsync(Viewer, row.Item.Key.Case, papers);
        }
        return unrecorded;
    }

    /// <summary>Writes ticked work items one by one. A refused item keeps what was typed as its own draft.</summary>
    private async Task<List<int>> WriteEachAsync(SheetForm typed, (int Index, BulkCompletionRowView Item)[] rows)
    {
        var unrecorded = new List<int>();
        foreach (var (index, row) in rows)
        {
            var request = typed.BuildCompletion(Sheet!.LineOf(row), row);
            if ((await Commands.CompleteAsync(Viewer, row.Key, request)).IsDone)
                continue;
            await Cases.TickAsync(Viewer, row.Key.Case, request.Dossier!);
            await SaveRowDraftAsync(row, request);
            unrecorded.Add(index);
        }
        return unrecorded;
    }

    private Task<DraftSaving> SaveRowDraftAsync(BulkCompletionRowView row, CompleteRequest request) =>
        Commands.SaveDraftAsync(Viewer, row.Key, DraftOf(request));

    private static DraftRequest DraftOf(CompleteRequest request) =>
        new(request.Data, null, request.Outcome, null, request.Comment)
        {
            Passages = request.Passages is { Count: > 0 } words ? words : null,
        };
}
