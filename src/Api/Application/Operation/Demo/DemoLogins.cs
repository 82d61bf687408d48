using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Operation.Demo;

/// <summary>An account with which a visitor of the demo continues, and the page that opens.</summary>
/// <param name="Post">the name of the post in lower case, for use in a sentence: "cell secretary"</param>
public sealed record DemoLogin(string UserName, string Name, string Post, string Address)
{
    /// <summary>The case that the demo bar follows from here on.</summary>
    public CaseId? Case { get; init; }
}

/// <summary>Finds the account of whoever holds a post or is assigned a task.</summary>
[Singleton]
public sealed class DemoLogins(AccountStore accounts, ReferenceDataCache referenceData, CaseClock clock)
{
    internal DateOnly Today => clock.Today;

    internal async Task<DemoLogin?> FindForPostAsync(
        string role,
        OrganisationId place,
        string address,
        Language language
    )
    {
        foreach (var holder in referenceData.Current.Directory.Holders(role, place, Today))
            if (await accounts.FindByPersonAsync(holder.Person) is { Enabled: true } account)
                return new(account.UserName, account.Name, PostLabel(role, language), address);
        return null;
    }

    /// <summary>The oldest open task of a case whose assignee has an account. The preferred person's own work comes first.</summary>
    internal async Task<(WorkItem Item, DemoLogin Seat)?> FindForNextWorkAsync(
        CaseState state,
        Language language,
        PersonId? preferred = null
    )
    {
        var candidates =
            from item in state.WorkItems.Values
            from assignee in item.Assignees
            where item.ClaimedBy is null || item.ClaimedBy == assignee.Person
            orderby assignee.Person == preferred descending, item.Id, RankOf(assignee, item, state)
            select (item, assignee);
        foreach (var (item, assignee) in candidates)
        {
            if (await accounts.FindByPersonAsync(assignee.Person) is not { Enabled: true } account)
                continue;
            var post = PostLabel(assignee.Role, language);
            return (item, new(account.UserName, account.Name, post, AddressOf(state, item)) { Case = state.Id });
        }
        return null;
    }

    /// <summary>Ranks assignees by the order of their posts in the workflow, because the first post usually does the step.</summary>
    private int RankOf(Assignee assignee, WorkItem item, CaseState state)
    {
        var step = referenceData.Current.Definitions.Find(state.DefinitionVersion)!.Step(item.Step);
        return step.Who.TakeWhile(who => who.Role != assignee.Role).Count();
    }

    private static string AddressOf(CaseState state, WorkItem item) =>
        item.Together is { } row ? $"/work/sheets/{row.Key}" : $"/work-items/{new WorkItemKey(state.Id, item.Id)}";

    private string PostLabel(string role, Language language) =>
        referenceData.Current.Directory.Roles.LabelOfHolder(role).In(language).ToLowerInvariant();
}
