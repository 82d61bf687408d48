using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Campaigns;

/// <summary>
/// Copies what a launch needs from the launching case, so that the scope is fixed and the sub-cases are opened without
/// reading that case again.
/// </summary>
internal static class Launch
{
    /// <summary>The first segments of the paths that a sub-case resolves itself, besides its own steps.</summary>
    private static readonly ImmutableHashSet<string> SubCaseRoots =
    [
        "subject",
        "organisation",
        "case",
        "competence",
        "place",
        "roll",
        "dossier",
        "document",
        "visits",
        "opened",
        "deadline",
        "related",
        "campaign",
        "today",
    ];

    /// <param name="label">the label of the launching step; it names the campaign if the case has no name</param>
    public static CampaignLaunched Create(
        string step,
        Text label,
        Campaign campaign,
        CaseState @case,
        Facts facts,
        IValues values,
        DateOnly today
    )
    {
        var references = campaign
            .Opens.SelectMany(opens => opens.For.References)
            .Concat(campaign.Excluded.SelectMany(named => named.When.References))
            .Concat(campaign.Looks)
            .Concat(campaign.Until?.References ?? []);
        return new CampaignLaunched(
            step,
            NameOf(@case) ?? $"{label.Vi} {@case.Number}",
            campaign.On?.Evaluate(values).Day ?? today,
            GivenValues.Collect(references, path => IsResolvedBySubCase(campaign, path, facts), values),
            [.. campaign.Opens.Select(opens => EvaluateAll(opens.Data, values))],
            [.. campaign.Opens.SelectMany((opens, index) => RowsOf(opens, index, values, facts, today))]
        )
        {
            Period = @case.Occasion?.Period,
            Noted = campaign.Noted is { } noted
                ? new ExclusionNote(noted.Record, EvaluateAll(noted.Values, values), noted.Reason)
                : null,
        };
    }

    /// <summary>Returns, in order, the due dates of the milestones that depend only on the launching case.</summary>
    public static IEnumerable<(Milestone Milestone, DateOnly Due)> DueDates(
        Campaign campaign,
        Facts facts,
        IValues values
    ) =>
        from milestone in campaign.Milestones
        where
            milestone.Due is not null
            && milestone.Due.References.All(reference =>
                reference.IsRule || !IsResolvedBySubCase(campaign, reference.Name, facts)
            )
        let due = milestone.Due!.Evaluate(values).Day
        where due is not null
        select (milestone, due.Value);

    /// <summary>
    /// Returns a refusal if two neighbouring milestones are out of order, else null. Milestones with the same due term
    /// count as one limit.
    /// </summary>
    public static Refusal? CheckOrder(IReadOnlyList<(Milestone Milestone, DateOnly Due)> dueDates) =>
        dueDates
            .Zip(dueDates.Skip(1))
            .FirstOrDefault(pair =>
                pair.First.Due >= pair.Second.Due && pair.First.Milestone.Due != pair.Second.Milestone.Due
            )
            is { First.Milestone: { } earlier, Second.Milestone: { } later }
            ? CampaignRefusals.MilestonesOutOfOrder(earlier.Label, later.Label)
            : null;

    /// <summary>Returns the name that somebody gave the case: the first non-empty field "name" in its forms.</summary>
    private static string? NameOf(CaseState @case) =>
        @case
            .Visits.Values.OrderBy(visit => visit.Number)
            .Select(visit => Value.GetValue(visit.Data, "name").Print())
            .FirstOrDefault(name => name.Length > 0);

    private static bool IsResolvedBySubCase(Campaign campaign, string path, Facts facts)
    {
        var (head, tail) = path.Split('.', 2) is [var first, var second] ? (first, second) : (path, "");
        return SubCaseRoots.Contains(head)
            || campaign.Opens.Any(opens =>
                (opens.Drawn ?? facts.FindLatestVersion?.Invoke(opens.Procedure)) is { } definition
                && (head == "terms" ? definition.Terms.ContainsKey(tail) : definition.Nodes.ContainsKey(head))
            );
    }

    /// <summary>Evaluates the terms and returns their values by name. Empty values are left out.</summary>
    internal static JsonElement EvaluateAll(ImmutableSortedDictionary<string, Term> terms, IValues values) =>
        JsonSerializer.SerializeToElement(
            terms
                .Select(field => (field.Key, Value: field.Value.Evaluate(values).ToJson()))
                .Where(field => field.Value is not null)
                .ToDictionary(field => field.Key, field => field.Value)
        );

    private static IEnumerable<LaunchedRow> RowsOf(Opens opens, int index, IValues values, Facts facts, DateOnly today)
    {
        if (opens.For is not RowsAt rows)
            yield break;
        foreach (var (number, item) in values.GetValue(rows.Path).Items.Index())
        {
            // an item of a multiple choice is a bare id; a row of a repeat holds the id in a field
            var row =
                item as ObjectValue
                ?? new ObjectValue(JsonSerializer.SerializeToElement(new { member = item.ToJson() }));
            var person = (Value.GetValue(row.Json, "member").Number ?? Value.GetValue(row.Json, "person").Number)
                is { } id
                ? new PersonId((int)id)
                : (PersonId?)null;
            var organisation =
                Value.GetValue(row.Json, "organisation").Number is { } organisationId
                    ? new OrganisationId((int)organisationId)
                : person is { } member ? facts.Member(member, today)?.Cell
                : null;
            if (organisation is { } place)
                yield return new LaunchedRow(
                    index,
                    number + 1,
                    place,
                    person,
                    EvaluateAll(opens.Data, values.InRow(row))
                );
        }
    }
}
