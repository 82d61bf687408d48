using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Guarding;

/// <summary>
/// The posts that can give access to restricted content. They are derived from the workflows, never from the cases.
/// </summary>
public sealed class GuardedPosts
{
    private readonly Roles roles;
    private readonly HashSet<string> guarded;

    /// <param name="workflows">every version on which a case may run</param>
    public GuardedPosts(Roles roles, IEnumerable<Definition> workflows)
    {
        this.roles = roles;
        // secretaries read sanctions, and organisation officers get the work that nobody else can do
        string[] always =
        [
            Roles.CellSecretary,
            Roles.CommitteeSecretary,
            Roles.StandingDeputySecretary,
            Roles.OrganisationOfficer,
        ];
        guarded =
        [
            .. always,
            .. roles.All.Where(roles.IsInspection),
            .. workflows.SelectMany(AssigneesOfRestrictedWork).SelectMany(RolesOf),
        ];
        guarded.UnionWith([.. guarded.Select(roles.MatchingPostAbove)]);
        guarded.UnionWith([.. guarded.SelectMany(role => roles.StandInChainOf(role))]);
    }

    /// <summary>Also includes the posts that read restricted kinds of records.</summary>
    public GuardedPosts(Roles roles, IEnumerable<Definition> workflows, RuleBook rules)
        : this(roles, workflows) =>
        guarded.UnionWith(
            rules.All.Select(value => value.Content).OfType<RecordRule>().SelectMany(kind => kind.Readers)
        );

    /// <summary>Checks whether the post can be the second person who approves a guarded action.</summary>
    public static bool CanApprove(string role) => role is Roles.InspectionHead or Roles.CommitteeSecretary;

    public bool Contains(string role) => guarded.Contains(role);

    /// <summary>Whether the post reads restricted cases without having work in them.</summary>
    public bool Oversees(string role) => CanApprove(role) || roles.IsInspection(role);

    /// <summary>The guarded posts that are new after a change, or that last longer.</summary>
    public IEnumerable<Position> FindGainedPosts(
        OrganisationDirectory before,
        OrganisationDirectory after,
        DateOnly today
    )
    {
        var lastDays = before.AllPosts.ToDictionary(post => post.Id, LastDay);
        return after
            .AllPosts.Where(post =>
                Contains(post.Role) && LastDay(post) >= today && LastDay(post) > lastDays.GetValueOrDefault(post.Id)
            )
            .OrderBy(post => post.Id);

        static DateOnly LastDay(Position post) => post.To ?? DateOnly.MaxValue;
    }

    /// <summary>Whether the same posts are guarded, with the same rights and the same stand-ins.</summary>
    internal bool IsSameAs(GuardedPosts other) =>
        guarded.SetEquals(other.guarded)
        && guarded.All(role =>
            roles.IsInspection(role) == other.roles.IsInspection(role)
            && roles.MatchingPostAbove(role) == other.roles.MatchingPostAbove(role)
            && roles.StandInChainOf(role).SequenceEqual(other.roles.StandInChainOf(role))
        );

    private static IEnumerable<Who> AssigneesOfRestrictedWork(Definition definition)
    {
        var steps = definition.HumanSteps;
        if (!definition.Class.IsNeedToKnow())
            return steps.Where(SecretNames.HoldsSecret).SelectMany(step => step.Who);
        return
        [
            .. definition.Start.Who,
            .. steps.SelectMany(step => step.Who),
            .. definition.Interrupts.SelectMany(interrupt => interrupt.Who),
        ];
    }

    private static IEnumerable<string> RolesOf(Who first)
    {
        for (var who = first; who is not null; who = who.OrElse)
            if (who.Role is { } role)
                yield return role;
    }
}
