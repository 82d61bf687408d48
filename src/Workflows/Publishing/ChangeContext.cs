using Procedures.Organisations;
using Procedures.Rules;

namespace Procedures.Publishing;

/// <summary>What the sentences about a change need in order to name rules and posts.</summary>
/// <param name="On">the day whose rule values the sentences name</param>
public sealed record ChangeContext(RuleBook Rules, DateOnly On, string? Province, Roles Roles)
{
    internal RuleValue? FindRule(string? id) =>
        id is not null && Rules.TryAt(id, On, out var value, Province) ? value : null;

    internal Text? NameOfRule(string id) => FindRule(id) is { } rule ? new(rule.Vi, rule.En) : null;
}
