using System.Text.Json.Serialization;
using Procedures.Definitions;

namespace Procedures.Campaigns;

/// <summary>The counts of a campaign. They are the paths of its step, such as "congresses.done".</summary>
public sealed record CampaignCounts
{
    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public int Scope { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public int ScopeAtLaunch { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public int Added { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public int Removed { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public int Excluded { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public int Done { get; init; }

    /// <summary>Sub-cases that are neither done nor ended. The campaign still waits for them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public int Open { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public int Late { get; init; }

    /// <summary>The number of sub-cases with each result.</summary>
    public ImmutableSortedDictionary<string, int> Count { get; init; } = ImmutableSortedDictionary<string, int>.Empty;
    public ImmutableArray<AreaCounts> Areas { get; init; } = [];

    /// <summary>The sums of the numbers in the answers, by field.</summary>
    public ImmutableSortedDictionary<string, decimal> Sum { get; init; } =
        ImmutableSortedDictionary<string, decimal>.Empty;

    /// <summary>The answers themselves. If there are very many, only the first ones are kept.</summary>
    public ImmutableArray<JsonElement> Answers { get; init; } = [];

    /// <summary>The share of the current scope that is done.</summary>
    public string Share => new Share(Done, Scope).Percent;
}

/// <summary>One answer, as its sub-case reports it.</summary>
/// <param name="Who">the person or organisation that was asked</param>
/// <param name="Said">the values by field; <see cref="AnswerKey"/> is the outcome</param>
public sealed record GivenAnswer(string Who, JsonElement Said)
{
    /// <summary>The maximum number of answers that are kept in full in the case that asked.</summary>
    public const int MaxKeptAnswers = 1_000;
    public const string AnswerKey = "answer",
        WhoKey = "who",
        OrganisationKey = "organisation",
        MemberKey = "member";

    /// <summary>The organisation that was asked; null if a member was asked.</summary>
    public OrganisationId? Organisation { get; init; }
    public PersonId? Member { get; init; }

    /// <summary>Adds the answers, their counts and their sums to the counts of the scope.</summary>
    public static CampaignCounts Add(CampaignCounts counts, IReadOnlyCollection<GivenAnswer> answers)
    {
        var withOutcome = answers.Where(answer => Value.TextAt(answer.Said, AnswerKey) is not null).ToArray();
        return counts with
        {
            Count = withOutcome
                .GroupBy(answer => Value.TextAt(answer.Said, AnswerKey)!)
                .ToImmutableSortedDictionary(group => group.Key, group => group.Count()),
            Sum = answers
                .SelectMany(answer => answer.Said.EnumerateObject())
                .Where(field => field.Value.ValueKind == JsonValueKind.Number)
                .GroupBy(field => field.Name)
                .ToImmutableSortedDictionary(group => group.Key, group => group.Sum(field => field.Value.GetDecimal())),
            Answers = [.. withOutcome.Take(MaxKeptAnswers).Select(answer => answer.Row)],
        };
    }

    private JsonElement Row
    {
        get
        {
            var row = new JsonObject { [WhoKey] = Who };
            if (Organisation is { } organisation)
                row[OrganisationKey] = organisation.Value;
            if (Member is { } member)
                row[MemberKey] = member.Value;
            foreach (var property in Said.EnumerateObject())
                row[property.Name] = JsonNode.Parse(property.Value.GetRawText());
            return JsonSerializer.SerializeToElement(row);
        }
    }
}

/// <summary>The counts of one committee directly under the province.</summary>
public sealed record AreaCounts(string Name, int Scope, int Done)
{
    public string Share => new Share(Done, Scope).Percent;
}
