using System.Reflection;
using System.Xml.Linq;

namespace Procedures.Workflows.Tests.Formats;

/// <summary>The documentation comments of the engine's properties.</summary>
internal static class CodeComments
{
    private static readonly ILookup<string?, XElement> Members = XDocument
        .Load(Path.ChangeExtension(typeof(Instant).Assembly.Location, "xml"))
        .Descendants("member")
        .ToLookup(member => (string?)member.Attribute("name"));

    /// <summary>The compiler also writes the comment on a record's parameter as the summary of its property.</summary>
    public static string? Of(MemberInfo? property)
    {
        var summary = Members[$"P:{property?.DeclaringType?.FullName}.{property?.Name}"]
            .Elements("summary")
            .FirstOrDefault();
        if (summary is null)
            return null;
        var words = string.Concat(summary.Nodes().Select(TextOf))
            .Split(default(char[]), StringSplitOptions.RemoveEmptyEntries);
        return string.Join(' ', words);
    }

    private static string TextOf(XNode node) =>
        node switch
        {
            XElement link when link.Attribute("cref") is { } target => target.Value.Split('.')[^1],
            XElement element => element.Value,
            _ => (node as XText)?.Value ?? "",
        };
}
