using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Overrides;
using Procedures.Papers;
using Procedures.Records;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Guarding;

/// <summary>Finds the changes of rules, competence, posts and templates that can show restricted content to more people.</summary>
/// <param name="before">the office's rules as they are</param>
/// <param name="after">the same with the new entries</param>
/// <param name="workflows">every version on which a case may run</param>
public sealed class GuardedOverrides(
    OverrideContext before,
    OverrideContext after,
    IReadOnlyCollection<Definition> workflows
)
{
    /// <summary>The rule value below which a count of restricted cases is not shown.</summary>
    public const string SmallGroupRule = "stats.small-group";

    public bool CanWidenAccess(OverrideEntry entry) =>
        entry.Kind switch
        {
            RuleOverride.Kind => LimitsAccess(entry.Key) || RuleReadsSecret(entry.Key) || WidensRecords(entry.Key),
            CompetenceOverride.Kind => workflows.Any(definition =>
                definition.Matter == entry.Key && RoutesSecretsByCompetence(definition)
            ),
            PostBook.PostKindId => !new GuardedPosts(before.Known.Roles, workflows).IsSameAs(
                new(after.Known.Roles, workflows)
            ),
            TemplateKind.Kind => TemplatePrintsSecret(entry),
            _ => false,
        };

    private bool LimitsAccess(string rule) =>
        rule is SmallGroupRule or Involvement.HeadAccessRule
        || workflows.Any(definition => definition.Circle?.AfterClose == rule);

    /// <summary>The rule changes a restricted kind of record, restricts an existing one, reads one, or lets sanctions end a record.</summary>
    private bool WidensRecords(string rule) =>
        IsRestrictedKind(rule, before)
        || (IsRestrictedKind(rule, after) && before.Rules.All.Any(value => value.Id == rule))
        || after
            .Rules.All.Where(value => value.Id == rule)
            .Any(value =>
                value.Content is RecordRule { EndedBy: RecordKinds.Sanction }
                || GuardedRecords.AreReferencedBy(value.Content.References, after.Rules)
            );

    private static bool IsRestrictedKind(string rule, OverrideContext context) =>
        context.Rules.RestrictedKinds().Any(kind => OfficeRecords.RuleIdOf(kind) == rule);

    private bool RuleReadsSecret(string rule)
    {
        var secrets = SecretsOf(workflows);
        return after.Rules.All.Any(value => value.Id == rule && secrets.AppearIn(value.Content.References));
    }

    private static bool RoutesSecretsByCompetence(Definition definition) =>
        definition.Class.IsNeedToKnow()
        || definition
            .SecretSteps()
            .SelectMany(step => definition.Step(step).Who)
            .Any(who => who.Of is Places.Decider or Places.Proposer);

    private bool TemplatePrintsSecret(OverrideEntry entry)
    {
        var texts = TemplateTexts.On(after.Shipped, after.Layer, entry.From);
        Definition[] workflowsUsingTemplate =
        [
            .. TemplateKind.UsesOf(entry.Key, texts, workflows).Select(use => use.Definition),
        ];
        // a template that no workflow uses yet may later be used by any workflow
        var secrets = SecretsOf(workflowsUsingTemplate.Length > 0 ? workflowsUsingTemplate : workflows);
        var textsBefore = TemplateTexts.On(before.Shipped, before.Layer, entry.From);
        var newMergeFields = MergeFieldsOf(texts[entry.Key]).Except(MergeFieldsOf(textsBefore[entry.Key]));
        return workflowsUsingTemplate.Any(definition => definition.Class.IsNeedToKnow())
            || newMergeFields.Any(secrets.AppearIn);
    }

    /// <summary>The text between the braces of a template.</summary>
    private static IEnumerable<string> MergeFieldsOf(string? template) =>
        (template ?? "").Split("{{").Skip(1).Select(rest => rest.Split("}}")[0]);

    private static SecretNames SecretsOf(IEnumerable<Definition> definitions) =>
        new([.. definitions.Where(definition => !definition.Class.IsNeedToKnow())]);
}
