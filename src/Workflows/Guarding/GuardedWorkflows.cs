using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Guarding;

/// <summary>
/// Checks whether publishing a workflow could change who reads its cases: show a secret to more people, or hide what they
/// read now. It reads no cases.
/// </summary>
public static class GuardedWorkflows
{
    private const string PostGivenEffect = "post-given";

    /// <summary>These properties of a step cannot change who reads it.</summary>
    private static readonly string[] HarmlessProperties =
    [
        "id",
        "nodeId",
        "name",
        "version",
        "metadata",
        "customProperties",
    ];

    /// <param name="published">every version of the procedure that was ever published; its cases keep their secrets</param>
    /// <param name="before">the version in force; null for a new procedure</param>
    public static bool CanChangeAccess(
        IReadOnlyCollection<Definition> published,
        WorkflowDocument? before,
        WorkflowDocument after
    )
    {
        var next = after.ToDefinition();
        if (published.Append(next).Any(version => version.Class.IsNeedToKnow()))
            return true;
        if (before is null)
            return new Outline(after, published).CollectParts().Count > 0;

        Definition[] versions = [.. published, next];
        var oldParts = new Outline(before, versions).CollectParts();
        var newParts = new Outline(after, versions).CollectParts();
        return oldParts.Count != newParts.Count
            || oldParts.Any(part => !JsonNode.DeepEquals(part.Value, newParts.GetValueOrDefault(part.Key)))
            || ChangesPrivacy(before.ToDefinition(), next, published);
    }

    /// <summary>A private field that is removed counts too, because nothing then marks its stored values as private.</summary>
    private static bool ChangesPrivacy(Definition before, Definition after, IEnumerable<Definition> published)
    {
        var changed = FieldsOf(before).Where(field => field.IsPrivate).Select(field => field.Path).ToHashSet();
        changed.SymmetricExceptWith(FieldsOf(after).Where(field => field.IsPrivate).Select(field => field.Path));
        return published.SelectMany(FieldsOf).Any(field => changed.Contains(field.Path));
    }

    private static IEnumerable<(string Path, bool IsPrivate)> FieldsOf(Definition definition) =>
        definition.HumanSteps.SelectMany(step => FieldsUnder(step.Id, step.Fields));

    private static IEnumerable<(string Path, bool IsPrivate)> FieldsUnder(string parent, IEnumerable<Field> fields) =>
        from field in fields
        let path = $"{parent}.{field.Id}"
        from found in FieldsUnder(path, field.Fields).Prepend((path, field.Private))
        select found;

    /// <summary>The parts of a workflow that keep a secret, read one, or decide who gets a post.</summary>
    private sealed class Outline(WorkflowDocument document, IReadOnlyCollection<Definition> versions)
    {
        private readonly Definition definition = document.ToDefinition();
        private readonly SecretNames secrets = new(versions);
        private readonly bool givesPosts = AllStringsIn(document.Json).Contains(PostGivenEffect);
        private readonly Dictionary<string, JsonNode> parts = [];

        private readonly ILookup<string, HumanStep> secretSteps = versions
            .SelectMany(version => version.Nodes.Values)
            .OfType<HumanStep>()
            .Where(SecretNames.HoldsSecret)
            .ToLookup(step => step.Id);

        public Dictionary<string, JsonNode> CollectParts()
        {
            AddProcedureProperties();
            var activities = document.Json["root"]?["activities"] as JsonArray ?? [];
            foreach (var activity in activities.OfType<JsonObject>())
                AddNode(activity);
            return parts;
        }

        private void AddProcedureProperties()
        {
            foreach (var (name, value) in document.Json["customProperties"]?["procedure"] as JsonObject ?? [])
                if (givesPosts || NamesSecret(value) || (name is "matter" or "matterAt" && secretSteps.Count > 0))
                    Add(name, value);
            var secretLines = versions.SelectMany(version => version.Dossier).Where(line => line.Class.IsNeedToKnow());
            foreach (var line in secretLines)
                Add($"dossier {line.Code}", definition.DossierLine(line.Code)?.Class.ToString());
        }

        private void AddNode(JsonObject activity)
        {
            var id = activity["id"]?.ToString() ?? "";
            var isGuarded = givesPosts || secretSteps.Contains(id) || ChoosesAssigneeOfSecretStep(id);
            foreach (var (name, value) in activity.Where(property => !HarmlessProperties.Contains(property.Key)))
                if (NamesSecret(value) || (isGuarded && name != "deadline"))
                    Add($"{id}.{name}", value);
            // a reminder tells its recipients that the secret step is open
            if (secretSteps.Contains(id) && definition.Nodes.GetValueOrDefault(id) is HumanStep step)
                foreach (var recipient in (step.Deadline?.Schedule ?? []).SelectMany(row => row.To))
                    if (recipient != ScheduledReminder.Handler)
                        Add($"{id} reminds {recipient}", true);

            // the path that a case takes from here reveals what was decided here
            var branchesOnSecret = definition.Nodes.GetValueOrDefault(id) is not HumanStep && NamesSecret(activity);
            if (isGuarded || branchesOnSecret)
                foreach (var line in definition.Lines.Where(line => line.From == id))
                    Add(line.ToString(), true);
        }

        private bool ChoosesAssigneeOfSecretStep(string id) =>
            secretSteps
                .SelectMany(steps => steps)
                .SelectMany(step => step.Who)
                .Any(who => (who.Person ?? who.Of)?.StartsWith($"{id}.", StringComparison.Ordinal) == true);

        private bool NamesSecret(JsonNode? value) => AllStringsIn(value).Any(secrets.AppearIn);

        private void Add(string name, JsonNode? value)
        {
            if (value is not (null or JsonArray { Count: 0 }))
                parts[name] = value;
        }

        private static IEnumerable<string> AllStringsIn(JsonNode? node) =>
            node switch
            {
                JsonObject properties => properties.SelectMany(property => AllStringsIn(property.Value)),
                JsonArray items => items.SelectMany(AllStringsIn),
                null => [],
                _ => [node.ToString()],
            };
    }
}
