using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Api.Storage.Rules;

/// <summary>
/// Answers whether a procedure is in use at an organisation on a date. Starting a case, openings, suggestions, campaigns, emails, overdue work,
/// the menu, the figures and the leaders' pages all ask here.
/// </summary>
public sealed class ProcedureUse(
    RolloutSwitches board,
    ImmutableDictionary<string, FirstDay> firstDays,
    DefinitionCatalogue definitions,
    OrganisationDirectory directory
)
{
    public RolloutSwitches Board => board;

    /// <summary>Whether the switchboard is unchanged, and no procedure that opens cases automatically has a first day yet.</summary>
    public bool IsNewInstallation =>
        board.IsUntouched
        && !firstDays.Keys.Any(procedure => definitions.Latest(procedure) is { Start.OpensByItself: true });

    /// <summary>Whether the procedure is in use for the cases of this organisation itself.</summary>
    /// <remarks>
    /// It stays true for a retired procedure, so a new case also needs a version from DefinitionCatalogue.Latest.
    /// </remarks>
    public bool IsInUse(string procedure, OrganisationId organisation, DateOnly day)
    {
        if (definitions.IsOff(procedure))
            return false;
        if (board.IsUntouched || DefinitionOf(procedure) is not { } definition)
            return true;
        // Requests need no preparation, and a unit must be able to answer whoever asks it.
        if (definition.RequestRole is not null)
            return true;
        // The province must be able to launch a campaign for the units that use its group.
        if (definition.Start.For is [OrganisationTypes.Province] || definition.AdoptsCases)
            return IsInUseWithin(definition.Topic, organisation, day);
        return board.Get(definition.Topic).Get(RolloutSwitches.UnitOf(organisation, directory, day)).IsOnAt(day);
    }

    /// <summary>Whether a group is in use at the organisation, or anywhere below it.</summary>
    public bool IsInUseWithin(Topic group, OrganisationId organisation, DateOnly day)
    {
        var switches = board.Get(group);
        return organisation == directory.Root
            ? directory.ChildrenAt(organisation, day).Prepend(organisation).Any(unit => switches.Get(unit).IsOnAt(day))
            : switches.Get(RolloutSwitches.UnitOf(organisation, directory, day)).IsOnAt(day);
    }

    /// <summary>Whether one of the chosen procedures is in use at the organisation, or anywhere below it.</summary>
    public bool IsAnyInUseWithin(Func<Definition, bool> isChosen, OrganisationId organisation, DateOnly day)
    {
        if (board.IsUntouched)
            return true;
        var groups = definitions.Published.Where(isChosen).Select(definition => definition.Topic).Distinct();
        return groups.Any(group => IsInUseWithin(group, organisation, day));
    }

    public bool IsAnyInUseWithin(OrganisationId organisation, DateOnly day) =>
        IsAnyInUseWithin(_ => true, organisation, day);

    /// <summary>Whether a procedure that feeds the figure is in use at the organisation, or anywhere below it.</summary>
    /// <param name="feed">one of <see cref="Procedures.Figures.FigureFeed.All"/></param>
    public bool IsFeedInUseWithin(string feed, OrganisationId organisation, DateOnly day)
    {
        var feeding = definitions.ProceduresFeeding(feed);
        return IsAnyInUseWithin(definition => feeding.Contains(definition.Id), organisation, day);
    }

    public OrganisationId[] UnitsNotUsing(string procedure, DateOnly day) =>
        [.. RolloutSwitches.UnitsOn(day, directory).Where(unit => !IsInUse(procedure, unit, day))];

    /// <summary>Returns the procedure's first day, limited to the units that use it. Null: it opens cases nowhere.</summary>
    public FirstDay? FirstDayOf(string procedure, DateOnly day) =>
        firstDays.GetValueOrDefault(procedure)?.Without(UnitsNotUsing(procedure, day), directory, day);

    /// <summary>Whether the procedure's first day has come for this organisation itself, whatever the switchboard says.</summary>
    public bool FirstDayHasCome(string procedure, OrganisationId organisation, DateOnly day) =>
        firstDays.TryGetValue(procedure, out var firstDay)
        && firstDay.Opens(organisation, period: null, directory, day);

    /// <summary>
    /// Whether the procedure is in use at the unit or below it, and waits for no first day. Nobody is judged by a duty that has not begun.
    /// </summary>
    public bool HasBegun(string procedure, OrganisationId unit, DateOnly today) =>
        definitions.Latest(procedure) is { } definition
        && IsInUseWithin(definition.Topic, unit, today)
        && (!definition.Start.OpensByItself || FirstDayHasComeWithin(procedure, unit, by: today, today));

    /// <summary>Whether a procedure that feeds the figure has begun.</summary>
    public bool FeedHasBegun(string feed, OrganisationId unit, DateOnly today) =>
        definitions.Feeds(feed).Any(feeding => HasBegun(feeding.Procedure, unit, today));

    /// <summary>Whether the system was opening any recurring cases for the unit by a date. Before that, its calendar was on paper.</summary>
    public bool OpenedRecurringCases(OrganisationId unit, DateOnly by, DateOnly today) =>
        definitions
            .Published.Where(IsRecurring)
            .Any(definition => FirstDayHasComeWithin(definition.Id, unit, by, today));

    /// <summary>Whether the procedure automatically opens cases for each period.</summary>
    public static bool IsRecurring(Definition definition) =>
        definition.Start.Openings.Any(opening => opening is { Every: not null, Suggest: null });

    private bool FirstDayHasComeWithin(string procedure, OrganisationId unit, DateOnly by, DateOnly today)
    {
        if (!firstDays.TryGetValue(procedure, out var firstDay) || firstDay.EarliestDay() > by)
            return false;
        return FirstDayHasCome(procedure, unit, by)
            || directory.WithinAt(unit, today).Any(below => FirstDayHasCome(procedure, below, by));
    }

    /// <summary>A procedure that is embedded in another one belongs to that one's group. A retired one stays in its last group.</summary>
    private Definition? DefinitionOf(string procedure)
    {
        var outer = procedure.Split(ProcedureHead.StepSeparator)[0];
        return definitions.LatestEvenIfOff(outer) ?? definitions.AllOf(outer).MaxBy(definition => definition.Version);
    }
}
