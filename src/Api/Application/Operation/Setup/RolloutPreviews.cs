using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Rules;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>Says what a change of the rollout would do. It writes nothing.</summary>
[Singleton]
public sealed class RolloutPreviews(
    ReferenceDataCache referenceData,
    DailyOpenings openings,
    OpenCaseStore openCases,
    GapQueries gaps,
    Assumptions assumptions,
    CaseClock clock
)
{
    public async Task<Result<RolloutPreviewView>> PreviewAsync(RolloutChange change, Language language)
    {
        var current = referenceData.Current;
        var today = clock.Today;
        if ((change.Check(current.Directory, today) ?? assumptions.Check(change.Accept)) is { } refusal)
            return refusal;
        var plan = new RolloutPlan(change, current, today);
        var starts = await PreviewStartsAsync(plan, current, today, language);
        var stops = await PreviewStopsAsync(plan, current, today);
        return new RolloutPreviewView(Changes: plan.Moves.Count > 0, starts, stops);
    }

    private async Task<RolloutStartView?> PreviewStartsAsync(
        RolloutPlan plan,
        ReferenceData current,
        DateOnly today,
        Language language
    )
    {
        GroupChange[] moves = [.. plan.Moves.Where(move => move.To.IsOn)];
        if (moves.Length == 0)
            return null;
        var directory = current.Directory;
        var firstDay = moves[0].To.From;
        var day = firstDay ?? today;
        var morning = firstDay ?? today.AddDays(1);
        OrganisationId[] units = [.. moves.SelectMany(move => move.Units).Distinct()];
        var byAwaitsOrder = current
            .Definitions.PublishedOrSwitchedOff.Where(definition => moves.Any(move => move.Group == definition.Topic))
            .ToLookup(definition => current.Definitions.IsOff(definition.Id));
        var startingGroupsAndUnits = moves
            .SelectMany(move => move.Units, (move, unit) => (move.Group, unit))
            .ToHashSet();
        var withoutOfficer = units.Where(unit => LacksOfficer(unit, directory, day));
        var assumed = await assumptions.ListAsync(byAwaitsOrder[false].Select(definition => definition.Id), language);
        return new(
            day,
            Procedures: byAwaitsOrder[false].Count(),
            Units: units.Length,
            morning,
            Opens: await ForecastOpeningsAsync(plan, byAwaitsOrder[false], morning, language),
            Officials: CountOfficials(units, directory, day),
            AwaitOrder: [.. byAwaitsOrder[true].Select(definition => definition.Name.In(language))],
            WithoutOfficer: [.. withoutOfficer.Select(unit => RolloutQueries.NameOf(unit, directory, language))],
            Gaps: await gaps.PreviewAsync(IsStarting, day, language),
            Assumptions: [.. assumed.Where(value => value.AcceptedBy is null)]
        );

        bool IsStarting(Definition definition, OrganisationId place) =>
            startingGroupsAndUnits.Contains((definition.Topic, RolloutSwitches.UnitOf(place, directory, day)))
            && !current.Definitions.IsOff(definition.Id);
    }

    private async Task<List<RolloutOpeningView>> ForecastOpeningsAsync(
        RolloutPlan plan,
        IEnumerable<Definition> definitions,
        DateOnly morning,
        Language language
    )
    {
        var found = new List<RolloutOpeningView>();
        foreach (
            var definition in definitions.Where(definition =>
                definition.Start.OpensByItself && !definition.Class.IsNeedToKnow()
            )
        )
        {
            if (!plan.Joining.TryGetValue(definition.Id, out var joining))
                continue;
            var cases = await openings.ForecastAsync(definition, morning, joining);
            if (cases > 0)
                found.Add(new(definition.Id, definition.Name.In(language), cases));
        }
        return found;
    }

    private async Task<RolloutStopView?> PreviewStopsAsync(RolloutPlan plan, ReferenceData current, DateOnly today)
    {
        var before = current.InUse;
        var after = plan.After;
        var units = RolloutSwitches.UnitsOn(today, current.Directory);
        var stopping = (
            from definition in current.Definitions.Published
            from unit in units
            where IsStopping(definition.Id, unit)
            select (Procedure: definition.Id, Unit: unit)
        ).ToArray();
        if (stopping.Length == 0)
            return null;
        var open = await openCases.CountByPlaceAsync();
        return new(
            Procedures: stopping.DistinctBy(stop => stop.Procedure).Count(),
            Units: stopping.DistinctBy(stop => stop.Unit).Count(),
            Running: open.Where(count => IsStopping(count.Procedure, count.Organisation)).Sum(count => count.Cases)
        );

        bool IsStopping(string procedure, OrganisationId place) =>
            before.IsInUse(procedure, place, today) && !after.IsInUse(procedure, place, today);
    }

    private static int CountOfficials(OrganisationId[] units, OrganisationDirectory directory, DateOnly day)
    {
        var places = units.SelectMany(unit => unit == directory.Root ? [unit] : directory.WithinAt(unit, day));
        var posts = places.SelectMany(directory.AllPostsAt).Where(post => post.Covers(day));
        return posts.DistinctBy(post => post.Person).Count();
    }

    private static bool LacksOfficer(OrganisationId unit, OrganisationDirectory directory, DateOnly day) =>
        unit != directory.Root
        && !OrganisationTypes.IsCell(directory.TypeAt(unit, day))
        && !directory.PostAt(unit, Roles.OrganisationOfficer, day).Any();
}
