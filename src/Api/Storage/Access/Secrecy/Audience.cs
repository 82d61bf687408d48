using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Access.Secrecy;

/// <summary>Says who may see one case at one moment. It shows nothing of the case, so its use is not recorded in the access log.</summary>
public sealed class Audience
{
    private readonly HashSet<PersonId> withWork = [];
    private readonly HashSet<PersonId> withSecretWork = [];
    private readonly ReferenceData reference;
    private readonly Instant now;
    private readonly CaseState state;
    private readonly string unitPath;

    /// <param name="work">the present and past work in the case that still gives access</param>
    internal Audience(
        CaseState state,
        string unitPath,
        IEnumerable<(PersonId Person, Confidentiality Class)> work,
        ReferenceData reference,
        Instant now
    )
    {
        this.state = state;
        this.unitPath = unitPath;
        this.reference = reference;
        this.now = now;
        foreach (var (person, @class) in work)
        {
            withWork.Add(person);
            if (@class.IsNeedToKnow())
                withSecretWork.Add(person);
        }
    }

    /// <summary>
    /// The people who are named in the access list or have secret work. Show them only to a reader who may see the
    /// whole case.
    /// </summary>
    public IEnumerable<PersonId> Insiders =>
        (state.Circle?.Values ?? []).Select(row => row.Person).OfType<PersonId>().Union(withSecretWork.Order());

    /// <summary>Whether the person may see the case, and the step if one is named.</summary>
    /// <param name="isUnconfirmed">such an account sees nothing restricted</param>
    public bool Includes(PersonId person, string? step, bool isUnconfirmed)
    {
        if (isUnconfirmed && (state.Circle is not null || state.Class.IsNeedToKnow()))
            return false;
        var scope = ReadScope.Create(person, reference.Directory, now.Day) with { Now = now };
        if (state.Circle is not null)
        {
            var steps = CaseVisibility.VisibleStepsOf(state, scope, reference.Definitions);
            return steps is not null && (steps.Count == 0 || step is null || steps.Contains(step));
        }
        var secrets = Secrets.Find(state, Redaction.VersionsOf(state, reference.Definitions));
        if (secrets?.HasStep(step) == true)
            return !isUnconfirmed && withSecretWork.Contains(person);
        return withWork.Contains(person) || (!state.Class.IsNeedToKnow() && scope.Covers(unitPath));
    }
}
