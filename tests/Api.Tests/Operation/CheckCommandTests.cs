using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Application.Designing.Checking;
using Procedures.Api.Host.Operation;
using Procedures.Api.Storage.Database;
using Procedures.Api.Tests.WholeSystem.Manual;
using Procedures.Definitions;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

[Trait("group", "slow")]
public sealed class CheckCommandTests : IDisposable
{
    private const string Workflow = "room-request/workflow.json",
        Scenario = "room-request/scenarios/granted.json";

    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData("")]
    [InlineData("room-request")]
    [InlineData("room-request/")]
    [InlineData("room-request/scenarios")]
    [InlineData(Workflow)]
    [InlineData(Scenario)]
    public void The_example_of_the_page_passes_whichever_way_it_is_named(string path)
    {
        FilesPage.Save(folder);

        var (code, lines) = Check(path, strict: true);

        lines.ShouldBe([FilesPage.Blocks("console").Single().Split('\n')[1]]);
        code.ShouldBe(0);
    }

    [Fact]
    public void A_warning_reads_as_on_the_page_and_fails_only_a_strict_check()
    {
        FilesPage.Save(folder, FilesPage.Procedure.Replace("\"required\"", "\"requierd\""));

        var (code, lines) = Check("room-request");

        lines[0].ShouldBe(FilesPage.Blocks("text").Single().Trim());
        code.ShouldBe(0);
        Check("room-request", strict: true).Code.ShouldBe(1);
    }

    [Theory]
    [InlineData(Workflow, "\"prefix\": \"MP\"", "\"prefix\" \"MP\"", "not valid JSON")]
    [InlineData(Workflow, "\"prefix\": \"MP\"", "\"prefix\": \"MP\", \"prefix\": \"M\"", "appears twice")]
    [InlineData(Workflow, "\"MP\"", "\"\\ud800\"", "Unicode")]
    [InlineData(Workflow, "committee-secretary", "comittee-secretary", "[unknown-role-or-place]")]
    [InlineData(Workflow, "\"activity\": \"refused\"", "\"activity\": \"nowhere\"", "“nowhere”")]
    [InlineData(Workflow, "\"amount\": 3", "\"amount\": 0", "whole number")]
    [InlineData(Scenario, "\"result\": \"granted\"", "\"result\": \"refused\"", "[scenario]")]
    [InlineData(Scenario, "\"waitsAt\"", "\"waitAt\"", "Did you mean “waitsAt”?")]
    [InlineData(Scenario, "2027-03-01", "1 March", "cannot be read")]
    [InlineData(Scenario, "\"do\": \"open\"", "\"do\": \"opne\"", "“opne”")]
    [InlineData(Scenario, "\"room-request\"", "\"room\"", "There is no procedure “room”")]
    public void An_error_names_its_file_and_line(string file, string right, string wrong, string expected)
    {
        FilesPage.Save(folder);
        var text = File.ReadAllText(folder.File(file));
        var line = text.AsSpan(0, text.IndexOf(right, StringComparison.Ordinal)).Count('\n') + 1;
        File.WriteAllText(folder.File(file), text.Replace(right, wrong));

        var (code, lines) = Check("room-request");

        lines.ShouldContain(
            outputLine => outputLine.StartsWith($"{file}:{line}: error: ") && outputLine.Contains(expected),
            string.Join('\n', lines)
        );
        code.ShouldBe(1);
    }

    [Theory]
    [InlineData(Workflow, "\"text\"", "\"txt\"", "21: warning: Unknown field type “txt”.")]
    [InlineData(
        Scenario,
        "\"purpose\"",
        "\"purpse\"",
        "14: warning: Unknown property “purpse”. Did you mean “purpose”?"
    )]
    public void A_typo_in_a_field_gets_a_warning(string file, string right, string wrong, string expected)
    {
        FilesPage.Save(folder);
        File.WriteAllText(folder.File(file), File.ReadAllText(folder.File(file)).Replace(right, wrong));

        Check("room-request").Lines[0].ShouldStartWith($"{file}:{expected}");
    }

    [Fact]
    public void A_refusal_that_stops_a_scenario_is_reported_in_English()
    {
        FilesPage.Save(folder, scenario: FilesPage.Scenario.Replace("\"Họp chi bộ\"", "null"));

        Check("room-request").Lines.Single(line => line.Contains("was refused")).ShouldContain("Purpose");
    }

    [Fact]
    public void The_rehearsal_finds_a_step_that_cannot_be_completed()
    {
        const string Never = """
            "checks": [{ "id": "never", "vi": "Không được", "en": "Never", "that": { "any": [] } }], "deadline":
            """;
        FilesPage.Save(folder, FilesPage.Procedure.Replace("\"deadline\":", Never));

        Check(Workflow).Lines.ShouldContain(line => line.StartsWith(Workflow) && line.EndsWith("[rehearsal]"));
    }

    [Fact]
    public void A_copy_of_a_shipped_procedure_uses_the_shipped_rules_templates_and_procedures()
    {
        File.Copy(Path.Combine(Repository.Workflows, "screening-campaign", "workflow.json"), folder.File("copy.json"));

        Check("copy.json").Lines.ShouldBe(["Checked 1 procedure and ran 0 scenarios: 0 errors, 0 warnings."]);
    }

    [Fact]
    [Trait("group", "procedures")]
    public void The_shipped_folder_passes()
    {
        var (code, lines) = Check(Repository.Workflows);

        code.ShouldBe(0, string.Join('\n', lines));
        lines.SkipLast(1).ShouldAllBe(line => line.EndsWith("[rehearsal]"));
    }

    [Fact]
    public void A_file_of_Elsa_2_is_named()
    {
        File.WriteAllText(folder.File("old.json"), """{ "name": "a", "activities": [], "connections": [] }""");

        Check("").Lines[0].ShouldStartWith("old.json:1: error: This is an Elsa 2 file.");
    }

    [Fact]
    public void A_path_with_nothing_to_check_does_not_pass()
    {
        Check("").Code.ShouldBe(2);
        Check("missing").Code.ShouldBe(2);
    }

    [Fact]
    public void A_misspelt_option_is_refused() =>
        Should.Throw<ConfigurationFaultException>(() => CommandLine.Read(["check", ".", "--strcit"]));

    [Fact]
    public void Values_are_found_on_their_lines_in_UTF_8_and_UTF_16_with_either_line_ending()
    {
        var random = new Random(80);
        for (var round = 0; round < 100; round++)
        {
            var leaves = new List<JsonNode>();
            var json = new JsonObject { ["top"] = Tree(depth: 4) };
            var options = new JsonSerializerOptions { WriteIndented = true, NewLine = round % 2 == 0 ? "\n" : "\r\n" };
            var text = json.ToJsonString(options).Replace("MARK", "Đảng");
            File.WriteAllText(folder.File("any.json"), text, round % 3 == 0 ? Encoding.Unicode : Encoding.UTF8);

            var file = new JsonFile(folder.File("any.json"));

            file.Fault.ShouldBeNull();
            foreach (var (index, leaf) in leaves.Index())
            {
                var line = file.ReportProblem($"{leaf.GetPath()}.missing[3]", Severity.Error, "").Line;
                text.Split('\n')[line - 1].ShouldContain($"Đảng {index}.");
            }

            JsonNode Tree(int depth)
            {
                var children = Enumerable.Range(0, random.Next(4));
                switch (depth == 0 ? 0 : random.Next(3))
                {
                    case 0:
                        leaves.Add(JsonValue.Create($"MARK {leaves.Count}."));
                        return leaves[^1];
                    case 1:
                        return new JsonArray([.. children.Select(_ => Tree(depth - 1))]);
                    default:
                        return new JsonObject(
                            children.Select(child => KeyValuePair.Create($"p{child}", (JsonNode?)Tree(depth - 1)))
                        );
                }
            }
        }
    }

    private (int Code, string[] Lines) Check(string path, bool strict = false)
    {
        using var output = new StringWriter { NewLine = "\n" };
        string[] options = strict ? ["--strict"] : [];
        using var line = CommandLine.Read(["check", .. options, folder.File(path), "--day", "2027-01-05"]);
        var code = CheckCommand.Parse(line).Run(output);
        return (code, output.ToString().Replace($"{folder.Path}/", "").TrimEnd().Split('\n'));
    }
}
