using Procedures.Organisations;

namespace Procedures.Simulation;

/// <summary>One thing that a scenario expects.</summary>
/// <param name="Path">its location inside <c>expect</c></param>
internal sealed record ExpectationLabel(ImmutableArray<object> Path, string English, string Vietnamese)
{
    /// <summary>The file has another notation, so the value that was found cannot be written there.</summary>
    public bool IsConverted { get; init; }

    /// <summary>Gives the name of a value that is an id.</summary>
    public Func<string, string> NameOf { get; init; } = ScenarioNames.Value;

    public string Describe(object? value, OrganisationDirectory organisations) =>
        value switch
        {
            OrganisationId id => organisations.NameOf(id),
            string id => NameOf(id),
            string[] ids => ScenarioNames.Value(string.Join(", ", ids.Select(NameOf))),
            _ => ScenarioNames.Value(value),
        };
}

/// <summary>Compares one expected value with what was found, and describes the difference.</summary>
/// <param name="fail">takes the English and the Vietnamese sentence of a difference</param>
internal sealed class ScenarioComparison(SimulatedProvince province, Action<string, string, ExpectationChange?> fail)
{
    public void ExpectEqual<T>(ExpectationLabel topic, T expected, T found)
    {
        if (!EqualityComparer<T>.Default.Equals(expected, found))
            ReportDifference(topic, expected, found);
    }

    public void ExpectSameSet(ExpectationLabel topic, IEnumerable<string> expected, IEnumerable<string> found)
    {
        string[] expectedIds = [.. expected.Order(StringComparer.Ordinal)];
        string[] foundIds = [.. found.Order(StringComparer.Ordinal)];
        if (Print(expectedIds) != Print(foundIds))
            ReportDifference(topic, expectedIds, foundIds);
    }

    public void ReportDifference(ExpectationLabel topic, object? expected, object? found)
    {
        var organisations = province.Organisations;
        JsonElement? written = found is null || topic.IsConverted ? null : JsonSerializer.SerializeToElement(found);
        fail(
            $"{topic.English} is {Print(found)}, not {Print(expected)}",
            $"{topic.Vietnamese}: {topic.Describe(found, organisations)}; kịch bản ghi {topic.Describe(expected, organisations)}.",
            new(topic.Path, written)
        );
    }

    public static string Print(object? value) =>
        value switch
        {
            null => "nothing",
            DateOnly day => day.ToIso(),
            string[] ids => string.Join(", ", ids),
            _ => value.ToString() ?? "",
        };
}
