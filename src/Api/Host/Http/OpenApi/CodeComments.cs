using System.Reflection;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Procedures.Api.Host.Http.OpenApi;

/// <summary>
/// The documentation comments of our code as Markdown, from the XML files that the compiler writes beside the program.
/// The framework's source generator would compile all comments of all layers into the host, in every build.
/// </summary>
internal sealed partial class CodeComments(ILookup<string, XElement> members)
{
    public static CodeComments Load()
    {
        var files = Directory.EnumerateFiles(AppContext.BaseDirectory, "Procedures.*.xml");
        var members = files.SelectMany(file =>
            XDocument.Load(file, LoadOptions.PreserveWhitespace).Descendants("member")
        );
        return new(members.ToLookup(member => WithoutParameters((string)member.Attribute("name")!)));
    }

    /// <summary>The summary and the remarks of a type, a property or a method.</summary>
    public string? FindText(MemberInfo member)
    {
        var comment = Find(member);
        return JoinParagraphs(MarkdownOf(comment?.Element("summary")), MarkdownOf(comment?.Element("remarks")));
    }

    /// <summary>The JSON in the comment's element "example".</summary>
    public JsonNode? ExampleOf(Type type) =>
        Find(type)?.Element("example") is { } example ? JsonNode.Parse(example.Value) : null;

    public string? FindParameterText(MethodInfo method, string name)
    {
        var parameters = Find(method)?.Elements("param");
        return MarkdownOf(parameters?.FirstOrDefault(parameter => (string?)parameter.Attribute("name") == name));
    }

    /// <summary>Joins the texts that are not empty. Returns null if all are empty.</summary>
    public static string? JoinParagraphs(params string?[] texts)
    {
        var joined = string.Join("\n\n", texts.Where(text => !string.IsNullOrEmpty(text)));
        return joined.Length == 0 ? null : joined;
    }

    private XElement? Find(MemberInfo member)
    {
        var id = member switch
        {
            Type type => $"T:{NameOf(type)}",
            PropertyInfo => $"P:{NameOf(member.DeclaringType!)}.{member.Name}",
            _ => $"M:{NameOf(member.DeclaringType!)}.{member.Name}",
        };
        return members[id].FirstOrDefault();
    }

    private static string NameOf(Type type)
    {
        var declared = type.IsGenericType ? type.GetGenericTypeDefinition() : type;
        return declared.FullName!.Replace('+', '.');
    }

    private static string WithoutParameters(string id) => id.Split('(')[0];

    private static string? MarkdownOf(XElement? element)
    {
        if (element is null)
            return null;
        var text = string.Concat(element.Nodes().Select(MarkdownOfNode));
        var lines = text.Trim().Split('\n', StringSplitOptions.TrimEntries);
        return WrappedLine().Replace(string.Join('\n', lines), " ");
    }

    private static string MarkdownOfNode(XNode node) =>
        node switch
        {
            XText text => text.Value,
            XElement { Name.LocalName: "c" } code => $"`{CamelCaseIfProperty(code.Value)}`",
            XElement { Name.LocalName: "paramref" } parameter =>
                $"`{ToCamelCase((string)parameter.Attribute("name")!)}`",
            XElement link when link.Attribute("cref") is { } target => $"`{ShortNameOf(target.Value)}`",
            XElement other => other.Value,
            _ => "",
        };

    private static string ShortNameOf(string id)
    {
        var name = WithoutParameters(id).Split('.')[^1];
        return id.StartsWith("T:", StringComparison.Ordinal) ? name : ToCamelCase(name);
    }

    /// <summary>Converts a C# property name to its JSON name. Other code stays unchanged.</summary>
    private static string CamelCaseIfProperty(string code) => PropertyName().IsMatch(code) ? ToCamelCase(code) : code;

    private static string ToCamelCase(string name) => JsonNamingPolicy.CamelCase.ConvertName(name);

    [GeneratedRegex("^([A-Z][a-z]+)+$")]
    private static partial Regex PropertyName();

    /// <summary>
    /// A line break inside a paragraph. It does not match the breaks of an empty line, or those before a table row or a
    /// list item.
    /// </summary>
    [GeneratedRegex(@"(?<!\n)\n(?![\n|*])")]
    private static partial Regex WrappedLine();
}
