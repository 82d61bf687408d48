using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Checks;
using Procedures.Definitions;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>Lists missing prerequisites ("gaps" in the API) before they stop a case. It reads no case, so it reveals none.</summary>
[Singleton]
public sealed class GapQueries(ReferenceDataCache referenceData, AccountStore accounts, CaseClock clock)
{
    private static readonly DirectoryCache<ReferenceData, UnitNeeds> NeedsInUse = new(
        (_, day, current) =>
        {
            var inUse = current.InUse;
            return NeedsOf((definition, place) => inUse.IsInUse(definition.Id, place, day), current, day);
        }
    );

    private static readonly PageCache<DateOnly, Gap[]> GapsOfPage = new();

    /// <summary>The gaps of the procedures that are in use today.</summary>
    public async Task<GapView[]> ListAsync(Language language) => ViewsOf(await FindForTodayAsync(), language);

    internal Task<Gap[]> FindForTodayAsync()
    {
        var current = referenceData.Current;
        var today = clock.Today;
        return GapsOfPage.GetAsync(today, () =>
            FindAsync(NeedsInUse.Get(current.Directory, today, current), current, today)
        );
    }

    /// <summary>The gaps that the chosen procedures would meet at the chosen organisations.</summary>
    internal async Task<GapView[]> PreviewAsync(
        Func<Definition, OrganisationId, bool> isChosen,
        DateOnly day,
        Language language
    )
    {
        var current = referenceData.Current;
        return ViewsOf(await FindAsync(NeedsOf(isChosen, current, day), current, day), language);
    }

    /// <summary>
    /// Leaves out the procedures for requests. They are in use everywhere, even in units that have not started yet, so
    /// they cause no gap.
    /// </summary>
    private static UnitNeeds NeedsOf(
        Func<Definition, OrganisationId, bool> isChosen,
        ReferenceData current,
        DateOnly day
    )
    {
        var procedures = current.Definitions.Published.Where(definition => definition.RequestRole is null);
        return new(procedures, isChosen, current.Directory, current.Competence, day);
    }

    private async Task<Gap[]> FindAsync(UnitNeeds needs, ReferenceData current, DateOnly day)
    {
        var unconfirmed = (await accounts.UnconfirmedAsync()).Select(account => account.Person).ToHashSet();
        return new GapFinder(needs, current, await accounts.WhoHasEmailAsync(), unconfirmed, day).FindAll();
    }

    private GapView[] ViewsOf(Gap[] gaps, Language language) =>
        Array.ConvertAll(gaps, gap => new GapView(
            gap.Kind.Id,
            gap.Kind.Blocks,
            gap.Unit.Value,
            RolloutQueries.NameOf(gap.Unit, referenceData.Current.Directory, language),
            gap.Sentence.In(language),
            gap.Kind.Action.In(language),
            gap.Page
        ));
}
