using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Checks;

/// <summary>What an administrator reads of a drawing are words that stand on his screen, never names of the file's format.</summary>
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
    [InlineData("workflows/member-discipline/workflow.json", Traits = ["part", "ways"])]
    public void Whatever_is_missing_is_called_as_the_screen_calls_it(string file)
    {
        var document = WorkflowDocument.Parse(File.ReadAllText(Path.Combine(Shipped.Folder, "..", file)));
        var names = new HashSet<string>();
        var tried = new HashSet<string>();
        var said = new SortedSet<string>(StringComparer.Ordinal);
        Take(document.Json, "");
        said.ShouldNotBeEmpty();
        // a step or a way out that is missing has no other name than its own in the file
        names.ExceptWith(Named().Matches(document.Json.ToJsonString()).Select(match => match.Groups["id"].Value));
        said.Where(sentence =>
                Engine().IsMatch(sentence)
                || sentence.Contains(PropertyNames.Unnamed.Vi, StringComparison.Ordinal)
                || Quoted().Matches(sentence).Any(match => names.Contains(match.Groups["name"].Value))
            )
            .ShouldBeEmpty();

        // the same property of the same kind of thing is taken away once
        void Take(JsonNode? node, string place)
        {
            if (node is JsonArray list)
                foreach (var item in list.ToArray())
                    Take(item, place);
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
                        said.Add(problem.Sentence.Vi);
                    owner[name] = value;
                }
                Take(value, here);
            }
        }
    }

    [Fact]
    public void What_the_checks_find_names_nothing_of_the_format() =>
        CheckExamples
            .Files.Select(Path.GetFileNameWithoutExtension)
            .SelectMany(check => CheckExamples.All(CheckExamples.Read(check!).GetProperty("bad").GetRawText()))
            .Select(problem => problem.Sentence.Vi)
            .Where(sentence => Engine().IsMatch(sentence))
            .ShouldBeEmpty();
}
