using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Occasions;

/// <summary>A suggestion: a case that is due, but opens only if somebody decides so.</summary>
/// <param name="Procedure">name of the procedure whose case would be opened</param>
/// <param name="Words">why: "Đồng chí A: 5 năm liền hoàn thành xuất sắc nhiệm vụ"</param>
public sealed record SuggestionView(
    long Id,
    string Procedure,
    string Words,
    OrganisationReference Organisation,
    DateOnly Since
);

/// <summary>
/// The suggestions for the holders of a post. A holder opens the case with one tap, or dismisses the suggestion with a reason.
/// </summary>
[Singleton]
public sealed class SuggestedWork(
    SuggestionStore suggestions,
    SuggestionFinder suggestionFinder,
    CaseRunner runner,
    ReferenceDataCache referenceData,
    CaseClock clock,
    ViewContexts views
)
{
    /// <summary>The page size.</summary>
    public const int PageSize = 50;

    private static readonly Refusal NoLongerSuggested = new(
        "already-done",
        "Việc này đã có hồ sơ, đã được bỏ qua hoặc không còn phù hợp.",
        "This suggestion already has a case, has been dismissed or no longer applies."
    );

    /// <summary>Lists the viewer's open suggestions, oldest first.</summary>
    public async Task<Page<SuggestionView>> ListAsync(
        Viewer viewer,
        string? cursor,
        Language language,
        int size = PageSize,
        CancellationToken cancel = default
    )
    {
        if (viewer.Posts.IsEmpty)
            return new([], null);
        var context = views.Context(viewer, language);
        var after =
            Cursor.Read(cursor, 1) is [var last] && long.TryParse(last, CultureInfo.InvariantCulture, out var id)
                ? id
                : 0;
        var reader = ReaderOf(viewer);
        var found = await suggestions.ListAsync(reader, after, size + 1, cancel);
        while (await suggestionFinder.DropOutdatedAsync(found, clock.Now))
            found = await suggestions.ListAsync(reader, after, size + 1, cancel);
        var definitions = referenceData.Current.Definitions;
        return new(
            [
                .. found
                    .Take(size)
                    .Select(suggestion => new SuggestionView(
                        suggestion.Id,
                        definitions.Latest(suggestion.Procedure) is { } definition
                            ? context.Say(definition.Name)
                            : suggestion.Procedure,
                        context.Say(suggestion.Words),
                        context.Organisation(suggestion.Place),
                        suggestion.Since
                    )),
            ],
            found.Length > size ? Cursor.Write(found[size - 1].Id) : null
        );
    }

    public Task<int> CountAsync(Viewer viewer, CancellationToken cancel = default) =>
        viewer.Posts.IsEmpty ? Task.FromResult(0) : suggestions.CountAsync(ReaderOf(viewer), cancel);

    /// <summary>Opens the suggested case.</summary>
    public async Task<CommandResult> OpenAsync(
        Viewer viewer,
        long id,
        Idempotency? idempotency = null,
        CancellationToken cancel = default
    )
    {
        if (await FindAsync(viewer, id, cancel) is not { } found)
            return CommandResult.Refused(NoLongerSuggested);
        var context = views.Context(viewer, Language.Vietnamese);
        var subject = found.Person is { } person
            ? new Subject(Subject.Member, person, null, "")
            : new Subject(Subject.OrganisationKind, null, found.Place, "");
        var command = new OpenCase(CaseIds.New(), found.Place, subject, found.Data)
        {
            By = Actors.FromViewer(viewer, found.Place, context),
            Occasion = found.Occasion,
        };
        return CaseCommands.Result(await runner.OpenAsync(found.Procedure, command, idempotency, cancel: cancel));
    }

    /// <summary>Dismisses a suggestion. It is not made again for the same occasion.</summary>
    /// <returns>the refusal, or null on success</returns>
    public async Task<Refusal?> DismissAsync(Viewer viewer, long id, string? reason, CancellationToken cancel = default)
    {
        if (Remarks.CheckReason(reason) is { } invalidReason)
            return invalidReason;
        return
            await FindAsync(viewer, id, cancel) is not null
            && await suggestions.DismissAsync(id, clock.Now, viewer.Person, reason!.Trim(), cancel)
            ? null
            : NoLongerSuggested;
    }

    /// <summary>Finds a suggestion. Returns null if the viewer does not hold its post or is the person concerned.</summary>
    private async Task<StoredSuggestion?> FindAsync(Viewer viewer, long id, CancellationToken cancel)
    {
        if (await suggestions.FindAsync(id, cancel) is not { } found || found.Person == viewer.Person)
            return null;
        var reader = ReaderOf(viewer);
        var isShown =
            reader.Posts.Contains((found.Organisation, found.Role)) && !reader.Hidden.Contains(found.Procedure);
        return isShown ? found : null;
    }

    /// <summary>
    /// An unconfirmed account gets no suggestion of a restricted case. It also gets none that are addressed to an
    /// inspection post, because they may name a sanction.
    /// </summary>
    private SuggestionReader ReaderOf(Viewer viewer)
    {
        var posts = viewer.Posts.Select(post => (post.Organisation, post.Role)).Distinct();
        if (!viewer.IsUnconfirmed)
            return new(viewer.Person, [.. posts], Hidden: []);
        var current = referenceData.Current;
        var restricted = current.Definitions.PublishedOrSwitchedOff.Where(definition =>
            definition.Class.IsNeedToKnow()
        );
        return new(
            viewer.Person,
            [.. posts.Where(post => !current.Directory.Roles.IsInspection(post.Role))],
            [.. restricted.Select(definition => definition.Id)]
        );
    }
}
