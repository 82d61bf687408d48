using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Components;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Portal.Shared.Lists;
using Procedures.Running;

namespace Procedures.Api.Portal;

/// <summary>
/// The base of pages for signed-in users. A page loads one view when it opens. It usually answers a post with a redirect, also when it shows the
/// same page again with errors.
/// </summary>
public abstract class PortalPage : PortalComponent, IHandleEvent
{
    [Inject]
    internal NavigationManager Navigation { get; set; } = default!;

    [Inject]
    internal RefusedFormCookie SavedForms { get; set; } = default!;

    [Inject]
    internal SearchProtector SearchProtector { get; set; } = default!;

    [Inject]
    internal EditLocks EditLocks { get; set; } = default!;

    /// <summary>Where this page of a list begins. See <see cref="Pager"/>.</summary>
    [SupplyParameterFromQuery]
    private protected string? Cursor { get; set; }

    /// <summary>The action that redirected here, for the page's success message.</summary>
    [SupplyParameterFromQuery]
    private protected string? Done { get; set; }

    /// <summary>The encrypted form of <see cref="SearchedText"/>.</summary>
    [SupplyParameterFromQuery(Name = "s")]
    private protected string? SealedSearch { get; set; }

    private protected string? SearchedText => field ??= SearchProtector.Open(SealedSearch);

    /// <summary>Begins the page's title after a refused post.</summary>
    private protected string ErrorPrefix => PostErrors.Any ? T("Có lỗi: ", "Error: ") : "";

    private protected Viewer Viewer { get; private set; } = default!;

    /// <summary>What was wrong with the form that was posted here last.</summary>
    private protected FormErrors PostErrors { get; private set; } = FormErrors.None;

    /// <summary>The query parameter that holds <see cref="Stage"/>.</summary>
    internal const string StageParameter = "again";
    private IFormCollection? refusedForm;
    private bool hasHandledPost;
    private bool hasLoaded;
    private bool isFound = true;

    /// <summary>Loads the page before anything is rendered. Otherwise a slow database would let the page render without its view.</summary>
    public sealed override async Task SetParametersAsync(ParameterView parameters)
    {
        try
        {
            parameters.SetParameterProperties(this);
        }
        catch (InvalidOperationException exception)
        {
            throw new BadHttpRequestException("The address contains an invalid filter.", exception);
        }
        if (!hasLoaded)
        {
            hasLoaded = true;
            await InitialiseAsync();
        }
        // do not render a page that was not found: discarding a half-rendered page would cause another error
        if (isFound)
            await base.SetParametersAsync(ParameterView.Empty);
    }

    private async Task InitialiseAsync()
    {
        if (await Current.GetAsync() is not { } viewer)
        {
            Go("/sign-in");
            return;
        }
        Viewer = viewer;
        if (
            !IsPost
            && Http.Request.Query.ContainsKey(StageParameter)
            && SavedForms.Read(Http, viewer.Account) is { } savedForm
        )
            (refusedForm, PostErrors) = savedForm;
        await LoadAsync();
    }

    protected virtual Task LoadAsync() => Task.CompletedTask;

    /// <summary>
    /// The stored values that the page's form edits. The form sends them back through <see cref="OpenedOn"/>.
    /// </summary>
    private protected virtual IEnumerable<StoredInput> StoredInputs => [];

    /// <summary>Forms with the same value here are saved one at a time. Pages that edit the same records are in the same folder.</summary>
    private protected virtual string EditedRecords => GetType().Namespace!;

    /// <summary>Runs the handler, and renders only after it. Most handlers redirect, and then nothing is rendered again.</summary>
    [SuppressMessage("Design", "CA1033", Justification = "Only the renderer calls it.")]
    async Task IHandleEvent.HandleEventAsync(EventCallbackWorkItem item, object? arg)
    {
        if (Posted.Keys.Any(StoredInput.IsOpenedOnName))
            await EditLocks.RunAsync(EditedRecords, () => MergeAndHandleAsync(item, arg));
        else
            await item.InvokeAsync(arg);
        hasHandledPost = true;
        StateHasChanged();
    }

    /// <summary>Loads the page again, because another form may have been saved before this one got the lock.</summary>
    private async Task MergeAndHandleAsync(EventCallbackWorkItem item, object? arg)
    {
        await LoadAsync();
        if (!isFound)
            return;
        (Http.Request.Form, var conflicts) = StoredInput.Merge(Posted, StoredInputs, Language);
        if (conflicts.Any)
            Refuse(conflicts);
        else
            await item.InvokeAsync(arg);
    }

    /// <summary>
    /// Blazor renders a page once before it handles a post, only to find the form.
    /// Nobody sees that rendering, so a page can leave its costly parts out of it.
    /// </summary>
    private protected bool IsAboutToHandle(string formName) =>
        IsPost && !hasHandledPost && Posted["_handler"] == formName;

    /// <summary>Redirects after a post: reloading a page never sends a form twice.</summary>
    protected void Go(string address)
    {
        if (IsPost)
            SavedForms.Clear(Http);
        Navigation.NavigateTo(address);
    }

    /// <summary>Shows the form again with the refusal. Without a refusal, it redirects to the address.</summary>
    private protected void RefuseOrGo(Refusal? refusal, string address)
    {
        if (refusal is null)
            Go(address);
        else
            Refuse(FormErrors.From(refusal, Language));
    }

    /// <summary>Redirects, and reports to a device's outbox that the task is complete.</summary>
    private protected void Finish(string address)
    {
        OutboxPosts.MarkDone(Http);
        Go(address);
    }

    /// <summary>Answers a post with the same page, showing everything typed and the errors.</summary>
    /// <param name="form">the values to show, if they differ from the posted ones</param>
    private protected void Refuse(FormErrors errors, IFormCollection? form = null)
    {
        PostErrors = errors;
        ShowAgain("1", form, "#" + ErrorSummary.Id);
    }

    /// <summary>
    /// Answers a post with the same page and everything typed, at another stage of it. If the form is too long to keep
    /// across a redirect, it is shown without one.
    /// </summary>
    private protected void ShowAgain(string stage, IFormCollection? form = null, string fragment = "")
    {
        RepeatedForms.AllowAgain(Http);
        OutboxPosts.MarkRefused(Http);
        if (SavedForms.TrySave(Http, form ?? Posted, Viewer.Account, PostErrors))
            Navigation.NavigateTo(Http.WithQuery(StageParameter, stage) + fragment);
    }

    /// <summary>The stage at which the page is shown again after a post. Null if there is no saved form.</summary>
    private protected string? Stage => refusedForm is null ? null : Http.Request.Query[StageParameter].ToString();

    private protected bool IsPost => HttpMethods.IsPost(Http.Request.Method);

    /// <summary>Shows "not found". The page is the same for what does not exist and for what the viewer may not know of.</summary>
    protected void ShowNotFound()
    {
        isFound = false;
        Navigation.NotFound();
    }

    /// <summary>What is in the form: just posted, or refused and shown again.</summary>
    protected IFormCollection Posted =>
        Http.Request.HasFormContentType ? Http.Request.Form : refusedForm ?? FormCollection.Empty;

    protected string? PostedText(string name) => Posted[name].ToString() is { Length: > 0 } value ? value.Trim() : null;
}
