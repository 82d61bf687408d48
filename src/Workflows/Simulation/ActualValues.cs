using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>Reads values of a simulation in the form in which a scenario states them.</summary>
internal static class ActualValues
{
    public static string? RegisterValue(MemberRecord row, string property) =>
        property switch
        {
            "state" => row.State,
            "joinDate" => row.JoinDate.ToIso(),
            "probationEnd" => row.ProbationEnd.ToIso(),
            "officialDate" => row.OfficialDate.ToIso(),
            "votingFrom" => row.VotingFrom.ToIso(),
            "decisionDate" => row.DecisionDate.ToIso(),
            "decisionNo" => row.RecognitionDecisionNo ?? row.AdmissionDecisionNo,
            "memberNumber" => row.MemberNumber,
            "cell" => row.Cell.ToString(),
            "host" => row.Host?.ToString(),
            "helper" => row.Helper?.ToString(),
            _ => throw new InvalidOperationException($"The register has no {property}."),
        };

    public static string RegisteredName(string property, string value, OrganisationDirectory organisations) =>
        property switch
        {
            "state" => MemberStates.NameOf(value),
            "cell" or "host" when Value.Of(value).Whole is { } cell => organisations.NameOf(new OrganisationId(cell)),
            _ => ScenarioNames.Value(value),
        };

    public static bool IsLateEntry(SimulatedCase @case)
    {
        var entry = @case.Entries.LastOrDefault(candidate => candidate.Events.OfType<WorkItemCompleted>().Any());
        return entry is not null
            && entry.On < entry.At.Day
            && entry.Events.OfType<DeadlineEnded>().All(ended => ended.LateDays == 0);
    }

    /// <summary>The Vietnamese sentences that a scenario's "history" is matched against.</summary>
    public static IEnumerable<string> History(SimulatedCase @case, OrganisationDirectory organisations) =>
        @case
            .Events.Select(@event =>
                @event switch
                {
                    DeadlineChanged changed =>
                        $"Thời hạn {changed.Deadline.Of}: {changed.Deadline.Due.Print()} ({changed.Deadline.Explanation.Vi}). {changed.Reason}",
                    CaseMoved moved =>
                        $"Chuyển từ {organisations.NameOf(moved.From)} đến {organisations.NameOf(moved.To)}: {moved.Reason}",
                    Rerouted rerouted => rerouted.Reason.Vi,
                    InterruptRaised raised => $"{raised.Name.Vi}: {raised.Reason}",
                    WorkItemCompleted completed =>
                        $"{@case.Definition[completed.Step].Label.Vi}: {completed.Outcome}. {completed.Comment}",
                    CommentAdded comment => comment.Text,
                    _ => "",
                }
            )
            .Where(sentence => sentence.Length > 0);
}
