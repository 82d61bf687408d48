using Microsoft.AspNetCore.Components;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Cases.WorkItems.Previews;
using Procedures.Api.Application.Cases.WorkItems.RowFiles;
using Procedures.Api.Application.Meetings.Sittings;
using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Application.Shared;
using Procedures.Api.Portal.Cases.WorkItems.Agenda;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Portal.Cases.WorkItems.Steps;

/// <summary>
/// The base of the pages of one task. Most buttons save the input as a draft and then redirect. Errors are computed from
/// the draft when the page opens again. The check-answers page posts only the version of that draft, so exactly what was shown is done.
/// </summary>
[ReadsOnce]
public abstract class StepPageBase : PortalPage
{
    /// <summary>A value of <see cref="Checked"/>: only the rows of one list are checked.</summary>
    private const string OnlyRows = "rows";

    private static readonly string[] SharedMeetingFields =
    [
        VoteSheetFields.MeetingDate,
        VoteSheetFields.Chair,
        VoteSheetFields.MinutesTaker,
        MeetingFields.Roll,
        MeetingFields.Lines,
    ];

    [Parameter]
    public string Id { get; set; } = "";

    /// <summary>Set after an attempt to send the draft. The page then checks the draft for errors.</summary>
    [SupplyParameterFromQuery]
    private protected string? Checked { get; set; }

    [Inject]
    internal WorkItemQueries Work { get; set; } = default!;

    [Inject]
    internal WorkItemCommands Commands { get; set; } = default!;

    [Inject]
    internal CaseCommands Cases { get; set; } = default!;

    [Inject]
    internal AgendaCommands Agenda { get; set; } = default!;

    [Inject]
    internal SittingCommands Sittings { get; set; } = default!;

    [Inject]
    internal CaseClock Clock { get; set; } = default!;

    [Inject]
    internal Uploads Uploads { get; set; } = default!;

    [Inject]
    internal RowUploads RowUploads { get; set; } = default!;

    [Inject]
    internal ApprovalQueries Approvals { get; set; } = default!;

    private protected WorkItemView? View { get; private set; }

    /// <summary>Null if the step issues no paper that its signer must approve.</summary>
    private protected PaperApprovalView? Approval { get; private set; }
    private protected FormErrors Errors { get; set; } = FormErrors.None;
    private protected IReadOnlyDictionary<string, TypedLine> TypedDossier { get; private set; } =
        new Dictionary<string, TypedLine>();
    private protected IReadOnlyList<FieldView> UnsavedFields { get; private set; } = [];
    private protected string? ChosenOutcome { get; private set; }
    private protected string? ChosenReturn { get; private set; }
    private protected string? ChosenComment { get; private set; }
    private protected WorkItemKey Key { get; private set; }

    private string StepPageAddress => $"/work-items/{Key}";

    /// <summary>With a roll, the outcomes come first, so that nobody fills in the roll of a meeting that did not take place.</summary>
    private protected bool HasRoll =>
        View is { ToConfirm: null, Sheet: { } sheet } && SheetRoll.Find(sheet) is not null;

    /// <summary>The form is a count, and shows its result. The results of a sitting or a poll are seen only on the check page.</summary>
    private protected bool ShowsCountResult =>
        View is { IsCount: true, Sitting: null, Lines.Count: 0 } && KindSheet.ShowsResult(View);

    private protected string TitleOnDevice => $"{View!.Step.Name} · {View.Case.Subject.Name}";

    private protected (string, string)[] TrailTo(WorkItemView item) =>
        [
            ("/work", T("Việc của tôi", "My tasks")),
            ($"/cases/{item.Case.Id}", item.Case.Number),
            ($"/work-items/{item.Id}", item.Step.Name),
        ];

    private string EndOfFormAddress => HasRoll ? $"{StepPageAddress}#agenda" : $"{StepPageAddress}#f-outcome";

    protected override async Task LoadAsync()
    {
        if (!WorkItemKey.TryParse(Id, out var key))
        {
            ShowNotFound();
            return;
        }
        Key = key;
        View = await Work.WorkItemAsync(Viewer, key, Language);
        if (View is null)
        {
            ShowNotFound();
            return;
        }
        Approval = View is { Mine: true, Prints: true }
            ? await Approvals.FindAsync(Viewer, WorkItemKey.Parse(View.Id, null), Language)
            : null;
        View = WithoutNationalNumber(View);
        if (PostErrors.Any && Posted.Count > 0)
        {
            await ShowTypedAsync(PostedStep.Read(View, Posted), PostErrors);
            return;
        }
        if (View.Draft is { } draft)
            SetChoices(draft.Outcome, draft.ReturnTo, draft.Comment, draft.Dossier);
        if (PostErrors.Any)
            Errors = PostErrors;
        else if (
            Checked is not null
            && !IsPost
            && View.Mine
            && await Commands.RequestFromDraftAsync(Viewer, key) is { } drafted
        )
            Errors =
                Checked == OnlyRows
                    ? await ValidateRowsAsync(drafted)
                    : await ValidateAsync(drafted, TypedDossier) ?? FormErrors.None;
        if (ChosenOutcome is null && View is { Outcomes.Count: 1, FindsOutcome: false })
            ChosenOutcome = View.Outcomes[0].Id;
    }

    /// <summary>Hides the number field if the national system assigns it. A step with other outcomes may still need the field.</summary>
    private WorkItemView WithoutNationalNumber(WorkItemView item) =>
        Approval?.HiddenField is { } number && item.Outcomes.Count <= 1
            ? item with
            {
                Form = new([.. item.Form.Fields.Where(field => field.Id != number)]),
            }
            : item;

    private void SetChoices(
        string? outcome,
        string? returnTo,
        string? comment,
        IReadOnlyDictionary<string, TypedLine> dossier
    ) => (ChosenOutcome, ChosenReturn, ChosenComment, TypedDossier) = (outcome, returnTo, comment, dossier);

    /// <summary>
    /// Checks whether the answers must be confirmed first. This applies to what cannot be undone (a vote, a paper that takes a number, an
    /// outcome marked as final) and to what ends other people's open work.
    /// </summary>
    private protected bool NeedsCheck(string? outcome) =>
        View is { } item
        && (
            item.StandsAlone
            || (
                outcome is null
                    ? item.Outcomes.Count > 0 && item.Outcomes.All(option => option.Final)
                    : item.Outcomes.FirstOrDefault(option => option.Id == outcome) is { Final: true }
            )
        );

    /// <summary>Prints the step's papers, if it has any. This is costly, so a request should do it once.</summary>
    private protected async Task<StepPreview> PreviewAsync(CompleteRequest request) =>
        View is { Prints: true } ? await Agenda.PreviewAsync(Viewer, Key, request, Language) : StepPreview.Empty;

    private protected async Task Submit()
    {
        if (View is null)
            return;
        var typed = PostedStep.Read(View, Posted);
        var (data, fileErrors) = await Uploads.AddAsync(typed.Data, View.Form.Fields, Posted, Viewer, Language);
        var imported = await RowUploads.ReadAsync(data, View.Form.Fields, Posted, Language);
        typed = typed with { Data = imported.Data };
        if (imported.Errors.Any)
            fileErrors = imported.Errors.MergeWith(fileErrors);
        var act = PostedStep.ActOf(Posted) ?? "recheck";
        if (fileErrors is not null && (await Commands.SaveDraftAsync(Viewer, Key, typed.Draft)).Saved is not null)
        {
            // the valid files are now in the draft
            var formErrors = act == "send" ? await ValidateAsync(typed.Completion, typed.Dossier) : null;
            Refuse(fileErrors.MergeWith(formErrors), form: FormCollection.Empty);
            return;
        }
        // if a file with rows was uploaded, show those rows first, whichever button was clicked
        if (imported is { List: { } list, Rows: { } rows })
        {
            var report = RowUploads.ReportAddress(StepPageAddress, OnlyRows, rows);
            await SaveDraftAsync(typed, RowWindow.Around(list, 0).AddToAddress($"{report}#top"));
            return;
        }
        await HandleButtonAsync(View, typed, act);
    }

    private async Task HandleButtonAsync(WorkItemView item, PostedStep typed, string act)
    {
        var data = typed.Data;
        switch (act.Split(':'))
        {
            case ["send"]:
                await SendAsync(typed);
                return;
            case ["preview", ..]:
                await SaveDraftAsync(typed, StepPageAddress + "/preview");
                return;
            case ["add-row" or "leave-out" or "fill-down" or "show-rows", var path, ..]:
                await EditRowsAsync(typed, act, path);
                return;
            case ["undo-rows", var path] when item.Form.Fields.FirstOrDefault(field => field.Id == path) is { } list:
                var restored = LastRowFile.Find(list)?.Before is { } rows ? FormEdits.Put(data, path, rows) : data;
                await SaveDraftAsync(typed with { Data = restored }, $"{StepPageAddress}#{FieldPath.Id(path)}");
                return;
            case ["day", var path, _]:
                await SaveDraftAsync(
                    typed with
                    {
                        Data = FormEdits.ApplyButton(data, act),
                    },
                    $"{StepPageAddress}#{FieldPath.Id(path)}"
                );
                return;
            case ["fill", var values]:
                var firstFilled = FieldPath.Id(values.Split('=')[0]);
                await SaveDraftAsync(
                    typed with
                    {
                        Data = FormEdits.ApplyButton(data, act),
                    },
                    $"{StepPageAddress}#{firstFilled}"
                );
                return;
            case ["photo", _, ..]:
                var paper = Uri.EscapeDataString(act["photo:".Length..]);
                await SaveDraftAsync(
                    typed,
                    Addresses.WithQuery($"/cases/{item.Case.Id}/scans/{paper}", ("to", StepPageAddress))
                );
                return;
            case ["ask"]:
                await SaveDraftAsync(typed, Addresses.WithQuery($"/cases/{item.Case.Id}/talk", ("step", $"{Key}")));
                return;
            case ["recheck"] when RowWindow.AfterButton(Posted, item.Form.Fields, data).List is { } searched:
                await EditRowsAsync(typed, act, searched);
                return;
            case ["way", var path, var treatment]:
                data = FormEdits.Put(data, FieldPath.Under(path, ItemTreatments.Field), treatment);
                await SaveDraftAsync(typed with { Data = data }, $"{StepPageAddress}#{FieldPath.Id(path)}");
                return;
            case ["pick", var path]:
                await SaveDraftAsync(typed, Addresses.WithQuery($"{StepPageAddress}/pick", ("field", path)));
                return;
            case ["record", var id]:
                await Agenda.PrepareAsync(Viewer, item, id, data, Language);
                await SaveDraftAsync(
                    typed,
                    item.Lines.Any(line => line.Id == id) ? $"/work-items/{id}" : StepPageAddress
                );
                return;
            case ["example"]:
                await FillInExampleAsync(typed);
                return;
            case ["claim"]:
                await RefuseOrFinishAsync(
                    await Commands.ClaimAsync(Viewer, Key),
                    typed,
                    $"{StepPageAddress}?done=claim"
                );
                return;
            case ["release"]:
                await RefuseOrFinishAsync(
                    await Commands.ReleaseAsync(Viewer, Key),
                    typed,
                    $"/cases/{item.Case.Id}?done={(item.GoesBackTo == WorkItemViews.Lender ? "given-back" : "release")}"
                );
                return;
            case ["draft"]:
                await SaveDraftAsync(typed, $"{StepPageAddress}?done=draft");
                return;
            default:
                await SaveDraftAsync(typed, EndOfFormAddress);
                return;
        }
    }

    private async Task SendAsync(PostedStep typed)
    {
        var request = typed.Completion;
        if (await ValidateAsync(request, typed.Dossier) is { } formErrors)
            await SaveAsync(typed, $"{StepPageAddress}?checked=send#{ErrorSummary.Id}", formErrors);
        else if (await NeedsCheckPageAsync(typed))
            // "{draft}" is replaced with the version of the saved draft
            await SaveDraftAsync(typed, StepPageAddress + "/check?draft={draft}", isValid: true);
        else
            await CompleteAsync(typed);
    }

    /// <summary>
    /// A count is reviewed once: by the second person on their own step, or else on the check page. The check page also
    /// shows whatever the form could not.
    /// </summary>
    private async Task<bool> NeedsCheckPageAsync(PostedStep typed)
    {
        if (View!.ToConfirm is not null)
            return Approval is { BlocksSending: true };
        var request = typed.Completion;
        return (NeedsCheck(typed.Outcome) && !await GoesToSecondPersonAsync(typed))
            || (await Commands.TasksEndedByAsync(Viewer, Key, request, Language)).Count > 0
            || (await PreviewAsync(request)).NeedsCheck
            || await IsOutOfOrderAsync(typed);
    }

    /// <summary>Whether a count that has no warning will wait for somebody to confirm it.</summary>
    private async Task<bool> GoesToSecondPersonAsync(PostedStep typed) =>
        ShowsCountResult
        && Approval is not { BlocksSending: true }
        && (await Commands.DryRunAsync(Viewer, Key, typed.Completion)).Value is { Answer.ConfirmWorkItem: not null }
        && await Work.WorkItemAsync(Viewer, Key, Language, typed.Data) is { Warnings.Count: 0 };

    /// <summary>Whether the typed day gets a warning. The check page shows it.</summary>
    private async Task<bool> IsOutOfOrderAsync(PostedStep typed)
    {
        if (View!.EventDate is not { } field || PostedForm.ParseDate(FormJson.TextAt(typed.Data, field)) is not { } day)
            return false;
        // today is never too early, and only a returned step can be too late
        if (day == Clock.Today && View.Returned is null)
            return false;
        return await Work.WorkItemAsync(Viewer, Key, Language, typed.Data) is { IsOutOfOrder: true };
    }

    private async Task FillInExampleAsync(PostedStep typed)
    {
        var papers = View!
            .Dossier.Where(line => line.State != "checked")
            .ToDictionary(
                line => line.Code,
                line => new TypedLine("checked", line.PaperDate is { } date ? date.Print() : null, line.KeptAt)
            );
        // the example of a meeting takes place on its usual day, which the page leaves empty
        var day = View.Form.Fields.FirstOrDefault(field => field.Id == View.EventDate);
        if (day is { Given: { } usual } && !FormJson.HasContent(typed.Data.Property(day.Id)))
            typed = typed with { Data = FormEdits.Put(typed.Data, day.Id, FormJson.ToText(usual)) };
        var example = await Work.FillByExampleAsync(Viewer, Key, typed.Completion) ?? typed.Data;
        await SaveDraftAsync(typed with { Data = example, Dossier = papers }, EndOfFormAddress);
    }

    private Task EditRowsAsync(PostedStep typed, string act, string path)
    {
        var data = FormEdits.ApplyButton(typed.Data, act);
        var window = RowWindow.AfterButton(Posted, View!.Form.Fields, data);
        // after removing a wrong row from a long list, the user continues with the other wrong rows
        var isCorrecting =
            Checked is not null && window.List is not null && act.StartsWith("leave-out", StringComparison.Ordinal);
        var page = isCorrecting ? $"{StepPageAddress}?checked={OnlyRows}" : StepPageAddress;
        return SaveDraftAsync(typed with { Data = data }, window.AddToAddress($"{page}#{FieldPath.Id(path)}"));
    }

    /// <summary>Validates the rows of the list that the address names. The rest of the form may still be empty.</summary>
    private async Task<FormErrors> ValidateRowsAsync(CompleteRequest drafted)
    {
        if (View is { FindsOutcome: false, Outcomes: [var mainOutcome, ..] })
            drafted = drafted with { Outcome = drafted.Outcome ?? mainOutcome.Id };
        var errors = await ValidateAsync(drafted, TypedDossier) ?? FormErrors.None;
        var rowPathPrefix = $"{RowWindow.Read(Http.Request.Query).List}[";
        return new(
            "",
            new OrderedDictionary<string, IReadOnlyList<string>>(
                errors.ByPath.Where(error => error.Key.StartsWith(rowPathPrefix, StringComparison.Ordinal))
            )
        );
    }

    /// <summary>Returns the errors that prevent sending, or null if there are none.</summary>
    private async Task<FormErrors?> ValidateAsync(
        CompleteRequest request,
        IReadOnlyDictionary<string, TypedLine> dossier
    )
    {
        if (View is { Outcomes.Count: > 0, FindsOutcome: false } && request.Outcome is null)
            return FormErrors.ForField(
                "outcome",
                T("Đề nghị chọn kết quả của bước này.", "Choose the outcome of this step.")
            );
        var formErrors = await Commands.CheckAsync(Viewer, Key, request) is { } refusal
            ? FormErrors.From(refusal, Language)
            : FormErrors.None;
        var errors = formErrors.Without(path => VoteCounts.IsDerivedError(path, formErrors.HasAt));
        foreach (var (code, line) in dossier)
            if (line.PaperDate is { } text && PostedForm.ParseDate(text) is null)
                errors = errors.With($"dossier.{code}", $"{code}: {T(TypedDay.ExplainError(text))}");
        // the lines of an agenda take their day and their people from the meeting, so they would repeat those errors
        var isMeetingKnown = !errors.Any || errors.ByPath.Count > 0 && !SharedMeetingFields.Any(errors.HasAt);
        if (
            isMeetingKnown
            && View is { Lines.Count: > 0 } meeting
            && request is { Outcome: null, Data: { } meetingData }
        )
            foreach (var (path, sentence) in await Agenda.ValidateLinesAsync(Viewer, meeting, meetingData, Language))
                errors = errors.With(path, T(sentence));
        if (!errors.Any && View?.Sitting is { Items: not null } or { Waiting: not null } or { Votes: not null })
        {
            var (items, refused) = await Sittings.DryRunAsync(Viewer, Key, request, Language);
            errors = refused is null
                ? PostedItems.ErrorsOf(items, View.Sitting, Language)
                : FormErrors.From(refused, Language);
        }
        return errors.Any ? errors.SortLike(View!.Form.Fields) : null;
    }

    /// <summary>
    /// Ticks the dossier lines, then saves the draft. The lines belong to the case and count at once. A line that cannot be ticked stays in
    /// the draft.
    /// </summary>
    /// <param name="isValid">true if the step would be accepted, so dossier lines that cannot be ticked yet are not
    /// reported</param>
    private protected async Task SaveDraftAsync(PostedStep typed, string next, bool isValid = false)
    {
        if (!View!.Mine)
        {
            var refusal = await Commands.CheckAsync(Viewer, Key, typed.Completion);
            var reason = refusal is { Errors.IsEmpty: true } ? refusal : Refusal.NotYours;
            await RefuseAsync(typed, FormErrors.From(reason, Language));
            return;
        }
        var untickedCodes = typed
            .Dossier.Where(line => line.Value.PaperDate is { } date && PostedForm.ParseDate(date) is null)
            .Select(line => line.Key)
            .ToHashSet();
        untickedCodes.UnionWith(
            await Cases.TickAsync(
                Viewer,
                Key.Case,
                typed
                    .Dossier.Where(line => !untickedCodes.Contains(line.Key))
                    .ToDictionary(line => line.Key, line => line.Value.ToRequest())
            )
        );
        var unticked = typed.Dossier.Where(line => untickedCodes.Contains(line.Key)).ToDictionary();
        var address = unticked.Count == 0 || isValid ? next : $"{StepPageAddress}?checked=papers#{ErrorSummary.Id}";
        await SaveAsync(typed with { Dossier = unticked }, address);
    }

    private protected Task SaveDraftAsync(JsonElement data, string next) =>
        SaveDraftAsync(
            new PostedStep(
                data,
                TypedDossier,
                ChosenOutcome,
                ChosenReturn,
                ChosenComment,
                View!.Version,
                View.DraftVersion ?? 0
            ),
            next
        );

    /// <param name="formErrors">the errors that the next page would show</param>
    private async Task SaveAsync(PostedStep typed, string next, FormErrors? formErrors = null)
    {
        var saving = await Commands.SaveDraftAsync(Viewer, Key, typed.Draft);
        if (saving.Refusal is { } refusal)
            await RefuseAsync(
                typed,
                FormErrors.From(refusal, Language).MergeWith(refusal.Errors.IsEmpty ? null : formErrors)
            );
        else
            Go(next.Replace("{draft}", $"{saving.Saved!.Version}", StringComparison.Ordinal));
    }

    private async Task CompleteAsync(PostedStep typed)
    {
        var completion = await Agenda.CompleteAsync(Viewer, Key, typed.Completion, Language);
        await RefuseOrFinishAsync(completion.Result, typed, await AddressAfterAsync(completion));
    }

    private async Task RefuseOrFinishAsync(CommandResult result, PostedStep typed, string next)
    {
        if (result.Refusal is { } refusal)
            await RefuseAsync(typed, FormErrors.From(refusal, Language));
        else
            Finish(next);
    }

    /// <summary>The user's next step in the case, if they can do it at once. Otherwise the case page.</summary>
    private protected async Task<string> AddressAfterAsync(CompletionResult completion)
    {
        var isComplete =
            completion is
            { Result: { IsDone: true, Answer: not { Outcome: null, ConfirmWorkItem: not null } }, Unrecorded: [] };
        return isComplete && await Work.NextTaskAsync(Viewer, View!, Language) is { } next
            ? $"/work-items/{next}?done=completed"
            : CasePageAfter(completion);
    }

    /// <summary>The page of the case says what was done, and names the lines of an agenda that were not recorded.</summary>
    private string CasePageAfter(CompletionResult completion) =>
        Addresses.WithQuery(
            $"/cases/{View!.Case.Id}",
            (
                "done",
                completion.Result.Answer is { Outcome: null, ConfirmWorkItem: not null } ? "confirm" : "completed"
            ),
            ("unrecorded", PickedItems.Write(completion.Unrecorded.Select(line => line.Work)))
        );

    /// <summary>Shows the input to the user again when it cannot be saved as a draft.</summary>
    private async Task RefuseAsync(PostedStep typed, FormErrors errors)
    {
        Refuse(errors);
        await ShowTypedAsync(typed, errors);
    }

    private async Task ShowTypedAsync(PostedStep typed, FormErrors errors)
    {
        View = WithoutNationalNumber(await Work.WorkItemAsync(Viewer, Key, Language, typed.Data) ?? View!);
        View = View with { Passages = typed.Passages ?? View.Passages };
        Errors = errors.SortLike(View.Form.Fields);
        SetChoices(typed.Outcome, typed.ReturnTo, typed.Comment, typed.Dossier);
        // A closed item shows what was recorded; what this person typed is shown beside it.
        UnsavedFields = View is { State: "done" or "closed" } closed
            ? InputSummary.Build(closed.Form.Fields, typed.Data, Language)
            : [];
    }
}
