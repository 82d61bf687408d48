using System.Text.Json.Serialization;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Rehearsing;

/// <summary>One part of the rehearsal of a draft: a new case in one place, or one group of running cases that moves.</summary>
/// <param name="Places">in how many places new cases are rehearsed</param>
/// <param name="Place">where this part ran; null if it could not be run</param>
/// <param name="Outcomes">how many outcomes and branches the draft has</param>
/// <param name="Unreached">those that this part did not take, as "step:outcome"</param>
/// <param name="CutShort">the draft has more paths than one rehearsal tries</param>
/// <param name="UnreachedChanges">the ids of the new and changed steps that this part did not come to</param>
public sealed record RehearsalView(
    int Places,
    TextView? Place,
    IReadOnlyList<FindingView> Findings,
    int Outcomes,
    IReadOnlyList<string> Unreached,
    bool CutShort,
    IReadOnlyList<string> UnreachedChanges
);

/// <param name="Kind">dead-end, which blocks publishing; stop, notice-to-nobody or gap-in-paper</param>
/// <param name="Scenario">a scenario that reproduces it in the simulator</param>
public sealed record FindingView(string Kind, string Node, TextView Text, JsonElement Scenario)
{
    private static readonly JsonSerializerOptions OmitDefaults = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
    };

    internal static FindingView From(RehearsalFinding finding, ScenarioGiven given) =>
        new(
            finding.Kind.ToId(),
            finding.Node,
            TextView.From(finding.Sentence),
            JsonSerializer.SerializeToElement(new { given, finding.Steps }, OmitDefaults)
        );
}
