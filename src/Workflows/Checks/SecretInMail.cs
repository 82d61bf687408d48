using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds an email or a case title that contains an identity number, or something that only people with access to a step may know.
/// Emails leave the system, and emails and lists show the title.
/// </summary>
internal sealed class SecretInMail() : ErrorCheck("secret-in-mail")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        foreach (var problem in graph.Schedules.SelectMany(schedule => CheckReminders(graph.Definition, schedule)))
            yield return problem;
        // The emails of a case that is itself restricted name its number and nothing else.
        if (graph.Definition.Class.IsNeedToKnow())
            yield break;
        if (graph.Definition.Title is { } title && SecrecyReason(graph.Definition, null, title, []) is { } titleReason)
            yield return Error(
                null,
                "title",
                $"Tên gọi của hồ sơ nêu “{title}”, {titleReason.Vi}.",
                $"The case title reveals “{title}”, {titleReason.En}."
            );
        foreach (var (node, path, text) in MailTextsOf(graph))
        foreach (var mergeField in Merge.References(text).Where(reference => !reference.IsRule))
            if (SecrecyReason(graph.Definition, node, mergeField.Name, []) is { } why)
                yield return Error(
                    node.Id,
                    path,
                    $"{DescribePlace(node).Vi}: thư nêu “{mergeField.Name}”, {why.Vi}.",
                    $"{DescribePlace(node).En}: the email reveals “{mergeField.Name}”, {why.En}."
                );
    }

    private IEnumerable<DefinitionProblem> CheckReminders(Definition definition, InlineSchedule schedule)
    {
        // the history names the recipients, so an unrestricted reminder must not take them from a restricted field
        var mentions = schedule.Mentions.Where(mention =>
            !schedule.IsRestricted || schedule.Notes.Any(note => note.Path == mention.Path)
        );
        foreach (var mention in mentions)
        foreach (var mergeField in mention.References.Where(reference => !reference.IsRule))
            if (SecrecyReason(definition, null, mergeField.Name, []) is { } why)
                yield return Error(
                    schedule.Node,
                    mention.Path,
                    $"{schedule.Name.Vi}: thư nhắc nêu “{mergeField.Name}”, {why.Vi}.",
                    $"{schedule.Name.En}: the reminder reveals “{mergeField.Name}”, {why.En}."
                );
    }

    private static IEnumerable<(Node Node, string Path, Text Text)> MailTextsOf(WorkflowGraph graph) =>
        [
            .. graph.Definition.Nodes.Values.SelectMany(node =>
                node.Texts.Where(text => text.Words is not null).Select(text => (node, text.Path, text.Words!))
            ),
            .. graph
                .Mails.Where(mail => mail.Node is HumanStep)
                .SelectMany(mail =>
                    new[]
                    {
                        (mail.Node, $"{mail.Mail.Path}.subject", mail.Mail.Subject!),
                        (mail.Node, $"{mail.Mail.Path}.text", mail.Mail.Words!),
                    }
                )
                .Where(text => text.Item3 is not null),
        ];

    /// <summary>Returns why a value must not be in an email, or null if it may. A term is as secret as its inputs.</summary>
    private static Text? SecrecyReason(Definition definition, Node? node, string path, ImmutableHashSet<string> visited)
    {
        var names = path.Split('.');
        if (names[0] == "terms" && names.Length > 1)
            return !visited.Contains(path) && definition.Terms.TryGetValue(path["terms.".Length..], out var term)
                ? term
                    .References.Where(reference => !reference.IsRule)
                    .Select(reference => SecrecyReason(definition, node, reference.Name, visited.Add(path)))
                    .FirstOrDefault(why => why is not null)
                : null;
        if (
            names[0] == "dossier"
            && definition
                .Dossier.FirstOrDefault(line => path.StartsWith($"dossier.{line.Code}.", StringComparison.Ordinal))
                ?.Class.IsNeedToKnow() == true
        )
            return new("là giấy tờ chỉ người có trách nhiệm được biết", "which is a restricted paper");
        var step = definition.Nodes.GetValueOrDefault(names[0]) as HumanStep ?? node as HumanStep;
        if (step is null)
            return null;
        if (step.Id == names[0] && step.Class.IsNeedToKnow())
            return new(
                $"thuộc bước “{step.Label.Vi}” chỉ người có trách nhiệm được biết",
                $"which belongs to the restricted step “{step.Label.En}”"
            );
        IEnumerable<Field> fields = step.Fields;
        foreach (var name in step.Id == names[0] ? names.Skip(1) : names)
        {
            if (NamedField.FindIn([.. fields], [name]) is not { } field)
                return null;
            if (field.Private || field.Identity)
                return new("là thông tin riêng của cá nhân", "which is personal information");
            fields = field.Fields;
        }
        return null;
    }
}
