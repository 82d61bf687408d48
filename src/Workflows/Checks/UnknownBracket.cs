using System.Text.RegularExpressions;
using Procedures.Definitions;
using Procedures.Papers;

namespace Procedures.Checks;

/// <summary>
/// Finds a name in square brackets in a paper or an email. The designer shows fields in brackets and stores them as paths,
/// so a name that is still in brackets matches no field.
/// </summary>
internal sealed partial class UnknownBracket() : ErrorCheck("unknown-bracket")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        from text in TextsOf(graph)
        from name in Bracket().Matches(text.Words).Select(found => found.Value)
        where name.Any(char.IsLetter)
        select Error(
            text.Node,
            text.Path,
            $"{DescribePlace(graph, text.Node).Vi}: không có trường {name}. Đề nghị chọn lại bằng “Chèn trường”; chữ thường thì đặt trong ngoặc tròn.",
            $"{DescribePlace(graph, text.Node).En}: there is no field {name}. Use “Insert a field”, or put ordinary "
                + "text in round brackets."
        );

    private static IEnumerable<(string? Node, string Path, string Words)> TextsOf(WorkflowGraph graph)
    {
        foreach (var (node, path, paper) in graph.Papers)
        {
            if (paper.Wording is { } wording)
            {
                yield return (node, $"{path}.wording.about", wording.About);
                yield return (node, $"{path}.wording.text", wording.Body);
                yield return (node, $"{path}.wording.to", wording.Recipients);
            }
            if (paper.Html is { } html)
                yield return (node, $"{path}.html", PaperTemplate.Mark().Replace(html, ""));
        }
        foreach (var schedule in graph.Schedules)
        foreach (var (path, note) in schedule.Notes)
            yield return (schedule.Node, path, $"{note.Vi}\n{note.English}");
        foreach (var (node, mail) in graph.Mails)
        {
            yield return (node.Id, $"{mail.Path}.subject", $"{mail.Subject?.Vi}\n{mail.Subject?.English}");
            yield return (node.Id, $"{mail.Path}.text", $"{mail.Words?.Vi}\n{mail.Words?.English}");
        }
    }

    [GeneratedRegex(@"\[[^\[\]{}\n]+\]")]
    private static partial Regex Bracket();
}
