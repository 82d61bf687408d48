using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>Describes what a run has met, for the sentence of a <see cref="ScenarioFailure"/>.</summary>
internal static class FailureSentences
{
    public static string Describe(Refusal refusal)
    {
        static string Joined(IEnumerable<Text> sentences) => string.Join(" ", sentences.Select(text => text.Vi));
        var errors = refusal.Errors.Select(error => $"[{error.Key}: {Joined(error.Value)}]");
        return $"{refusal.Code}: {refusal.Sentence.Vi} {string.Join(" ", errors)}";
    }

    public static string Describe(SimulatedMail mail) =>
        $"{mail.Of} {mail.Rung} on {mail.On:yyyy-MM-dd} to {string.Join(", ", mail.To.Select(to => $"{to.Name} ({to.As})"))}";

    public static string PositionOf(Token token) => token.Fault is null ? token.Node : $"{token.Node} ({token.Fault})";
}
