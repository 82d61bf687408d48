using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Procedures.Definitions;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Checks;

/// <summary>Messages about a workflow use the designer's labels, never the property names of the file.</summary>
[Trait("group", "slow")]
public sealed partial class SentenceTests
{
    [GeneratedRegex(@"[“(](?<name>[A-Za-z]+)[”):,]")]
    private static partial Regex Quoted();

    [GeneratedRegex(@"Elsa|Procedures|JSON|true|false")]
    private static partial Regex Engine();

    [GeneratedRegex("\"(id|port|activity)\":\"(?<id>[^\"]+)\"", RegexOptions.ExplicitCapture)]
    private static partial Regex Named();

    public static TheoryData<string> Drawings() =>
        [
            "tests/Examples/drawings/every-kind.json",
            "tests/Examples/drawings/small-election.json",
            "workflows/congress-campaign/workflow.json",
            "workflows/cell-meeting/workflow.json",
        ];

    [Theory, MemberData(nameof(Drawings))]
    [InlineData("workflows/member-discipline/workflow.json", Traits = ["group", "procedures"])]
    public void A_missing_property_is_reported_by_its_label_in_the_designer(string file)
    {
        var document = WorkflowDocument.Parse(File.ReadAllText(Path.Combine(Shipped.Folder, "..", file)));
        var names = new HashSet<string>();
        var tried = new HashSet<string>();
        var messages = new SortedSet<string>(StringComparer.Ordinal);
        RemoveEachProperty(document.Json, "");
        messages.ShouldNotBeEmpty();
        // a missing step or outcome has no label, only its id
        names.ExceptWith(Named().Matches(document.Json.ToJsonString()).Select(match => match.Groups["id"].Value));
        messages
            .Where(sentence =>
                Engine().IsMatch(sentence)
                || sentence.Contains(PropertyNames.Unnamed.Vi, StringComparison.Ordinal)
                || Quoted().Matches(sentence).Any(match => names.Contains(match.Groups["name"].Value))
            )
            .ShouldBeEmpty();

        // remove each property only once for each kind of object
        void RemoveEachProperty(JsonNode? node, string place)
        {
            if (node is JsonArray list)
                foreach (var item in list.ToArray())
                    RemoveEachProperty(item, place);
            if (node is not JsonObject owner)
                return;
            foreach (var (name, value) in owner.ToArray())
            {
                names.Add(name);
                var here = $"{place}/{(name == "type" ? "" : owner["type"])}.{name}";
                if (tried.Add(here))
                {
                    owner.Remove(name);
                    document.ToDefinition();
                    foreach (var problem in document.Problems)
                        messages.Add(problem.Sentence.Vi);
                    owner[name] = value;
                }
                RemoveEachProperty(value, here);
            }
        }
    }

    [Fact]
    public void Check_messages_contain_no_technical_names() =>
        CheckExamples
            .Files.Select(Path.GetFileNameWithoutExtension)
            .SelectMany(check => CheckExamples.All(CheckExamples.Read(check!).GetProperty("bad").GetRawText()))
            .Select(problem => problem.Sentence.Vi)
            .Where(sentence => Engine().IsMatch(sentence))
            .ShouldBeEmpty();
}
