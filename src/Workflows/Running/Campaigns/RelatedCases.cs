using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Resolves paths about other cases, such as <c>related.&lt;id&gt;.count</c>.</summary>
internal sealed class RelatedCases(Run run) : RunPart(run)
{
    internal Value ValueAt(string path)
    {
        if (
            path.Split('.') is not [var id, .. var query]
            || !Campaigns.Related.SupportsPath(query)
            || Definition.Related.FirstOrDefault(relation => relation.Id == id) is not { } related
        )
            return Value.Empty;
        var cases = Facts.Related(FactOf(related)).Where(relatedCase => Matches(related, relatedCase)).ToArray();
        return query[0] switch
        {
            Campaigns.Related.Count => Value.Of(cases.Length),
            Campaigns.Related.Open => Value.Of(cases.Count(@case => @case.IsOpen)),
            Campaigns.Related.Names => Value.Of([.. cases.Select(@case => Value.Of(@case.Name))]),
            Campaigns.Related.Without => Value.Of(CountNotReached(related, cases, query[1])),
            Campaigns.Related.On => LastDayOf(cases, query[1]),
            Campaigns.Related.Said => cases
                .Select(@case => ValueIn(@case, query[1], string.Join('.', query[2..])))
                .LastOrDefault(value => !value.IsEmpty)
                ?? Value.Empty,
            _ => Value.Of(cases.Max(@case => MilestoneDayOf(@case, query[1]).Due)),
        };
    }

    internal RelatedFact FactOf(Related related) =>
        related.Of == Campaigns.Related.Subject
            ? new(
                State.Id,
                null,
                null,
                State.Subject.Person,
                State.Organisation,
                related.Procedure,
                related.When is not null
            )
            : new(
                State.Id,
                Run.Campaigns.HighestCampaign?.Case,
                Run.Routing.PlaceOf(related.Of) is { } place ? Facts.Organisations.PathAt(place, Today) : null,
                null,
                null,
                related.Procedure,
                related.When is not null
            );

    internal bool Matches(Related related, RelatedCase relatedCase)
    {
        // if the case is not available, only the campaign says which procedure it belongs to
        if (
            relatedCase.Case is null
            && CampaignOf(relatedCase) is { } campaign
            && campaign.Opens.ElementAtOrDefault(ScopeKey.From(relatedCase.Row).Opens)?.Procedure != related.Procedure
        )
            return false;
        return related.When is not { } when
            || relatedCase.Case is { } other
                && Facts.FindVersion?.Invoke(other.DefinitionVersion) is { } definition
                && ReadsNoSecret(definition, when)
                && when.Holds(new Run(other, definition, Facts, By, Now).Values());
    }

    /// <summary>
    /// Checks that the condition reads no secret step. The other case's restricted content must not influence this
    /// case.
    /// </summary>
    private static bool ReadsNoSecret(Definition definition, Condition when) =>
        definition.SecretSteps() is var secret
        && !when.References.Any(reference => secret.Contains(reference.Name.Split('.')[0]));

    /// <summary>Returns the other case's completed visit of a step; null if the step is not done or is secret.</summary>
    private Visit? CompletedVisit(RelatedCase related, string step) =>
        related.Case is { } other
        && other.Visits.GetValueOrDefault(step) is { Lapsed: false } visit
        && other.WorkItems.Values.All(item => item.Step != step)
        && Facts.FindVersion?.Invoke(other.DefinitionVersion)?.SecretSteps().Contains(step) != true
            ? visit
            : null;

    /// <summary>Returns the day by which all cases had done a step. A case that ended without the step is not waited for.</summary>
    private Value LastDayOf(RelatedCase[] cases, string step)
    {
        var days = cases.Select(@case => (@case.IsOpen, Day: DoneOn(@case, step))).ToArray();
        return days.Any(done => done is { IsOpen: true, Day: null })
            ? Value.Empty
            : Value.Of(days.Max(done => done.Day));
    }

    private DateOnly? DoneOn(RelatedCase related, string step) =>
        EnteredOn(related, step) ?? CompletedVisit(related, step)?.EventDate;

    /// <summary>
    /// Returns the day of a meeting whose counts are entered and only wait for another person. Later work on the
    /// same sheet does not wait for that confirmation.
    /// </summary>
    private DateOnly? EnteredOn(RelatedCase related, string step) =>
        related.Case is { } other
        && other.WorkItems.Values.FirstOrDefault(item => item.Step == step && item.WaitingCount is not null)
            is { WaitingCount: { } count }
        && Facts.FindVersion?.Invoke(other.DefinitionVersion) is { } definition
        && !definition.SecretSteps().Contains(step)
        && definition.Nodes.GetValueOrDefault(step) is HumanStep { EventDate: { } day }
            ? Value.GetValue(count, day).Day
            : null;

    /// <summary>
    /// Counts the cases that have not reached a milestone. A cell rates everybody in one table, so there a case has
    /// reached it as soon as its counts are entered.
    /// </summary>
    private int CountNotReached(Related related, RelatedCase[] cases, string milestone)
    {
        HashSet<long> unfinished =
        [
            .. cases
                .Where(@case => @case.State != "ended" && MilestoneDayOf(@case, milestone).Reached is null)
                .Select(@case => @case.Row),
        ];
        if (
            unfinished.Count == 0
            || related.Of == Campaigns.Related.Subject
            || Run.Routing.PlaceOf(related.Of) is not { } place
            || !OrganisationTypes.IsCell(Facts.Organisations.TypeAt(place, Today))
        )
            return unfinished.Count;
        return Facts
            .Related(FactOf(related) with { WithStates = true })
            .Count(relatedCase =>
                unfinished.Contains(relatedCase.Row)
                && !(
                    CampaignOf(relatedCase)?.Milestones.FirstOrDefault(candidate => candidate.Id == milestone)?.Reached
                    ?? []
                ).Any(step => (EnteredOn(relatedCase, step.Split('.')[0]) ?? DoneOn(relatedCase, step)) is not null)
            );
    }

    private Value ValueIn(RelatedCase related, string step, string path)
    {
        if (CompletedVisit(related, step) is not { } visit)
            return Value.Empty;
        var definition = Facts.FindVersion?.Invoke(related.Case!.DefinitionVersion);
        return visit.ValueAt(path, definition?.Nodes.GetValueOrDefault(step));
    }

    private Campaign? CampaignOf(RelatedCase related) =>
        related is { Version: { } version, Step: { } step }
            ? Facts.FindVersion?.Invoke(version)?.Nodes.GetValueOrDefault(step)?.Campaign
            : null;

    internal MilestoneDay MilestoneDayOf(RelatedCase related, string milestone) =>
        CampaignOf(related)
            ?.Milestones.Select((candidate, index) => (candidate.Id, At: index))
            .FirstOrDefault(candidate => candidate.Id == milestone)
            is { Id: not null } found
            ? related.Milestones.ElementAtOrDefault(found.At)
            : default;
}
