using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Json.Schema;
using Procedures.Definitions;
using Procedures.Formats;
using Procedures.Steps;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Formats;

/// <summary>The schemas in the folder "workflows" say what the readers read.</summary>
[Trait("group", "slow")]
public sealed partial class FileSchemaTests
{
    private static readonly string OfProcedures = SchemaWriter.Write("Procedure", ProcedureFormat.File);
    private static readonly string OfScenarios = SchemaWriter.Write("Scenario", ScenarioFormat.File);
    private static readonly JsonSchema Procedure = JsonSchema.FromText(OfProcedures);
    private static readonly JsonSchema Scenario = JsonSchema.FromText(OfScenarios);

    private static readonly string[] Files = Directory.GetFiles(Shipped.Folder, "*.json", SearchOption.AllDirectories);

    private static IEnumerable<string> ProcedureFiles =>
        Files.Where(file => Path.GetFileName(file) == "workflow.json" || FolderOf(file) == "patterns");

    [Fact]
    public void The_committed_schemas_are_those_of_the_formats()
    {
        ShouldBeCommitted("procedure.schema.json", OfProcedures);
        ShouldBeCommitted("scenario.schema.json", OfScenarios);

        static void ShouldBeCommitted(string name, string schema)
        {
            var file = Path.Combine(Shipped.Folder, name);
            if (Environment.GetEnvironmentVariable("UPDATE_EXAMPLES") == "1")
                File.WriteAllText(file, schema);
            (File.ReadAllText(file) == schema).ShouldBeTrue($"Renew {name}: UPDATE_EXAMPLES=1 ./test FileSchemaTests");
            MetaSchemas.Draft7.Evaluate(JsonNode.Parse(schema)).IsValid.ShouldBeTrue();
        }
    }

    [Fact]
    public void No_shipped_procedure_has_an_unknown_property()
    {
        ProcedureFiles.ShouldNotBeEmpty();
        ProcedureFiles
            .SelectMany(file => UnknownProperties.List(WorkflowDocument.Parse(File.ReadAllText(file))), Described)
            .ShouldBeEmpty();
    }

    /// <summary>The validator takes half a minute for all of them.</summary>
    [Theory]
    [InlineData("patterns")]
    [InlineData("cell-meeting")]
    [InlineData(null, Traits = ["group", "procedures"])]
    public void Shipped_procedures_are_valid(string? folder)
    {
        var files = ProcedureFiles.Where(file => folder is null || FolderOf(file) == folder).ToArray();
        files.ShouldNotBeEmpty();
        files.Where(file => !Accepts(Procedure, File.ReadAllText(file))).ShouldBeEmpty();
    }

    [Fact]
    public void Every_shipped_scenario_is_valid_and_has_no_unknown_property()
    {
        var files = Files.Where(file => FolderOf(file) == "scenarios").ToArray();
        files.ShouldNotBeEmpty();
        files
            .SelectMany(file => UnknownProperties.CheckScenario(JsonElement.Parse(File.ReadAllText(file))), Described)
            .ShouldBeEmpty();
        files.Where(file => !Accepts(Scenario, File.ReadAllText(file))).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("required", "requierd")]
    [InlineData("prefix", "prefx")]
    [InlineData("effects", "efects")]
    [InlineData("statutory", "statuory")]
    [InlineData("role", "rol")]
    [InlineData("op", "opp")]
    [InlineData("addDays", "addDay")]
    [InlineData("root", "rot")]
    public void A_misspelt_procedure_is_invalid_and_the_right_name_is_suggested(string right, string wrong)
    {
        var misspelt = Misspelt("transfer/workflow.json", right, wrong);

        Accepts(Procedure, misspelt).ShouldBeFalse();
        UnknownProperties
            .List(WorkflowDocument.Parse(misspelt))
            .ShouldHaveSingleItem()
            .Sentence.En.ShouldBe($"Unknown property “{wrong}”. Did you mean “{right}”?");
    }

    [Theory]
    [InlineData("clock", "clok")]
    [InlineData("expect", "expects")]
    [InlineData("waitsAt", "waitAt")]
    [InlineData("due", "deu")]
    public void A_misspelt_scenario_is_invalid_and_the_right_name_is_suggested(string right, string wrong)
    {
        var misspelt = Misspelt("admission/scenarios/01-from-vote-to-recognition.json", right, wrong);

        Accepts(Scenario, misspelt).ShouldBeFalse();
        UnknownProperties
            .CheckScenario(JsonElement.Parse(misspelt))
            .ShouldHaveSingleItem()
            .Sentence.En.ShouldEndWith($"“{right}”?");
    }

    [Fact]
    public void The_format_has_the_properties_that_readers_ask_for_apart_from_the_listed_exceptions()
    {
        // three lists of a campaign share a reader, and each uses only some of what it reads
        var unused = new Regex(@"\.(excluded|results|structure)\[\d+\]\.(of|most|people)$");
        var lacking = new SortedSet<string>();
        foreach (
            var text in ProcedureFiles
                .Select(File.ReadAllText)
                .Append(FullSample.Of(ProcedureFormat.File).ToJsonString())
        )
        {
            var file = new Source(JsonElement.Parse(text), "$", []);
            var objects = ProcedureFormat.File.ObjectsIn(file).ToDictionary(found => found.Source.Path);
            new DefinitionReader(file with { OnAsked = Note }).Read();

            void Note(string path, string name)
            {
                // terms have a reader and a test of their own
                if (!objects.TryGetValue(path, out var found) || found.Shape.IsCaseSensitive)
                    return;
                var isHidden =
                    ConsultationKind.AnswerProperties.Contains(name)
                    && found.Source["type"].Text == ConsultationKind.Kind.TypeName;
                if (found.Shape.Find(name) is null && !isHidden && !unused.IsMatch($"{path}.{name}"))
                    lacking.Add($"{path}.{name}");
            }
        }
        lacking.ShouldBeEmpty();
    }

    [Fact]
    public void The_format_has_every_property_that_the_readers_of_terms_and_conditions_name()
    {
        var computations = TermFormat.Computations.ToDictionary(computation => computation.Name);
        var ofTerms = CodeOf("TermJson.cs");
        var arms = SwitchArm().Matches(ofTerms);
        arms.Count.ShouldBe(computations.Count - 1, "the last computation is the default of the switch");
        foreach (Match arm in arms)
        foreach (var name in NamesIn(arm.Value))
            computations[arm.Groups["name"].Value].Shape.Find(name).ShouldNotBeNull(arm.Value);

        var ofConditions = TermFormat.Conditions.SelectMany(condition => condition.Shape.Properties);
        NamesIn(CodeOf("ConditionJson.cs"))
            .Distinct()
            .ShouldBe(ofConditions.Select(property => property.Name).Distinct(), ignoreOrder: true);

        static string CodeOf(string name) =>
            File.ReadAllText(Path.Combine(Shipped.Folder, "..", "src", "Workflows", "Definitions", name));

        static IEnumerable<string> NamesIn(string code) =>
            ReadName().Matches(code).Select(match => match.Groups["name"].Value);
    }

    private static bool Accepts(JsonSchema schema, string json) => schema.Evaluate(JsonNode.Parse(json)).IsValid;

    private static string Misspelt(string file, string right, string wrong)
    {
        var text = File.ReadAllText(Path.Combine(Shipped.Folder, file));
        text.ShouldContain($"\"{right}\":", Case.Sensitive);
        return new Regex($"\"{right}\":").Replace(text, $"\"{wrong}\":", count: 1);
    }

    private static string? FolderOf(string file) => Path.GetFileName(Path.GetDirectoryName(file));

    private static string Described(string file, DefinitionProblem problem) => $"{file}: {problem}";

    [GeneratedRegex("""^ {12}"(?<name>\w+)" => .*?(?=^ {12}["_])""", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex SwitchArm();

    [GeneratedRegex("""(TryGetProperty\(|\(json, path, )"(?<name>\w+)["]""")]
    private static partial Regex ReadName();
}
