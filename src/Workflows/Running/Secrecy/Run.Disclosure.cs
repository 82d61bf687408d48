using System.Collections.Immutable;
using Procedures.Steps;

namespace Procedures.Running;

internal sealed partial class Run
{
    /// <summary>Opens what was drawn as secret until this step was done, or done with this outcome.</summary>
    private void Disclose(string step, string outcome)
    {
        ImmutableArray<string> open =
        [
            .. definition
                .Nodes.Values.OfType<HumanStep>()
                .Where(one =>
                    one.SecretUntil is { } until
                    && (until == step || until == $"{step}.{outcome}")
                    && State.Disclosed?.Contains(one.Id) != true
                )
                .Select(one => one.Id),
        ];
        if (!open.IsEmpty)
            Emit(new Disclosed(open));
        if (definition.Passing is { } passing && passing.EndsWith(step, outcome) && State.Class > passing.Then)
            Emit(new ClassEased(passing.Then));
    }
}
