using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>Copies the province, to continue on another path or under another version.</summary>
public sealed partial class SimulatedProvince
{
    /// <summary>Returns a province that continues on its own. The emails sent so far are left behind.</summary>
    internal SimulatedProvince Copy()
    {
        var copy = (SimulatedProvince)MemberwiseClone();
        copy.Register = Register.Copy();
        copy.cases = [.. cases.Select(@case => @case.Copy())];
        copy.mails = [];
        copy.caseNumbers = new(caseNumbers);
        copy.paperNumbers = [.. paperNumbers];
        copy.drafts = new(drafts);
        copy.identities = identities.ToDictionary(pair => pair.Key, pair => copy.cases[cases.IndexOf(pair.Value)]);
        copy.openedOnce = [.. openedOnce];
        return copy;
    }

    /// <summary>Puts a version into force and moves a case to it, as an administrator does when publishing.</summary>
    internal Decision Migrate(SimulatedCase @case, Definition next, ImmutableSortedDictionary<string, string> mapping)
    {
        var before = @case.Definition;
        var administrator = Actor.Clock with { Administrator = true };
        definitions = new(definitions) { [next.Id] = next };
        @case.Definition = next;
        var decision = Handle(
            @case,
            new MigrateCase(before, next.VersionId, mapping, ExampleWork.SampleReason) { By = administrator }
        );
        if (decision is not Accepted)
            @case.Definition = before;
        return decision;
    }
}
