using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Formats;
using Procedures.Organisations;
using Procedures.Publishing;
using Procedures.Workflows.Tests.Formats;
using Procedures.Workflows.Tests.Rules;
using Procedures.Workflows.Tests.Scenarios;
using static Procedures.Workflows.Tests.Publishing.RandomEdits;

namespace Procedures.Workflows.Tests.Publishing;

/// <summary>The laws of the comparison and the merge, over seeded edits of every shipped procedure.</summary>
[Trait("group", "slow")]
public sealed class MergePropertyTests
{
    internal static readonly ChangeContext Context = new(
        ShippedRules.Book,
        ShippedRules.Day("02-03-2026"),
        null,
        Roles.Shipped
    );

    /// <summary>These say where a step is drawn, or repeat its id.</summary>
    private static readonly string[] WithoutMeaning = ["designer", "name", "version", "customProperties", "typeName"];

    private static IEnumerable<int> Seeds => Enumerable.Range(0, Shipped.Definitions.Length);

    private static WorkflowMerge Merge(JsonObject origin, JsonObject office, JsonObject update) =>
        new(Document(origin), Document(office), Document(update), Context);

    [Fact]
    public void Merging_with_an_unchanged_side_gives_the_other_side()
    {
        foreach (var seed in Seeds)
        {
            var origin = ShippedFile(seed);
            var edits = new RandomEdits(seed, "edit");
            var edited = edits.Apply(origin, HumanSteps(origin), 5);
            foreach (var merge in (WorkflowMerge[])[Merge(origin, edited, origin), Merge(origin, origin, edited)])
            {
                merge.Conflicts.ShouldBeEmpty($"seed {seed}");
                var result = merge.Merge(_ => MergeSide.Update);
                DefinitionChanges.PathsBetween(Document(edited), result).ShouldBeEmpty($"seed {seed}");
                edits.Made.ShouldAllBe(edit => edit.IsIn(result.Json), $"seed {seed}");
            }
        }
    }

    [Fact]
    public void Edits_to_different_steps_both_survive()
    {
        foreach (var seed in Seeds)
        {
            var origin = ShippedFile(seed);
            var steps = HumanSteps(origin).Index().ToLookup(step => step.Index % 2, step => step.Item);
            var office = new RandomEdits(seed, "office");
            var update = new RandomEdits(seed + 1000, "update");

            var merge = Merge(origin, office.Apply(origin, [.. steps[0]], 4), update.Apply(origin, [.. steps[1]], 4));

            merge.Conflicts.ShouldBeEmpty($"seed {seed}");
            var result = merge.Merge(_ => MergeSide.Update).Json;
            office.Made.Concat(update.Made).ShouldAllBe(edit => edit.IsIn(result), $"seed {seed}");
        }
    }

    [Fact]
    public void No_edit_is_lost_without_a_conflict_and_the_chosen_side_loses_none()
    {
        var conflicts = 0;
        foreach (var seed in Enumerable.Range(0, 2 * Shipped.Definitions.Length))
        {
            var origin = ShippedFile(seed);
            var steps = HumanSteps(origin).Take(4).ToArray();
            var office = new RandomEdits(seed, "office");
            var update = new RandomEdits(seed + 1000, "update");
            var merge = Merge(origin, office.Apply(origin, steps, 8), update.Apply(origin, steps, 8));
            var disputed = merge.Conflicts.Select(conflict => conflict.Path.Split('/')[1]).ToArray();
            conflicts += disputed.Length;

            var side = seed % 2 == 0 ? MergeSide.Office : MergeSide.Update;
            var result = merge.Merge(_ => side).Json;

            var (chosen, other) = side == MergeSide.Office ? (office, update) : (update, office);
            chosen.Made.ShouldAllBe(edit => edit.IsIn(result), $"seed {seed}");
            other.Made.ShouldAllBe(edit => edit.IsIn(result) || disputed.Contains(edit.Step), $"seed {seed}");
            merge.Conflicts.ShouldAllBe(conflict => conflict.Update.Vi != conflict.Office.Vi, $"seed {seed}");
        }
        conflicts.ShouldBeGreaterThan(10, "the edits must meet, or the test proves nothing");
    }

    [Fact]
    public void The_comparison_is_empty_only_for_equal_workflows()
    {
        foreach (var seed in Seeds)
        {
            var origin = ShippedFile(seed);
            DefinitionChanges.PathsBetween(Document(origin), Document(origin)).ShouldBeEmpty();
            var random = new Random(seed);
            for (var round = 0; round < 4; round++)
            {
                var edited = origin.DeepClone().AsObject();
                var values = ValuesIn(edited["root"]!["activities"]!)
                    .Concat(ValuesIn(edited["customProperties"]!))
                    .ToArray();
                var value = values[random.Next(values.Length)];
                var path = value.GetPath();
                value.ReplaceWith(Other(value));

                var changes = DefinitionChanges.Between(Document(origin), Document(edited), Context);

                changes.ShouldNotBeEmpty($"seed {seed}, {path}");
                changes.ShouldAllBe(change => !SaysSameTwice(change.Sentence.En), $"seed {seed}, {path}");
            }
        }
    }

    [Fact]
    public void Every_property_of_the_format_has_a_name()
    {
        var everything = PartReader.Read(Document(FullSample.Of(ProcedureFormat.File).AsObject()))!;
        var words = new PartWords(Context, Language.Vietnamese);

        var unnamed = PartsIn(everything)
            .Where(part => part.Parent?.Form == PartForm.Object && words.NameOf(part) == $"“{part.Key}”")
            .Select(part => part.Key);

        unnamed.Distinct().ShouldBeEmpty();
        TermFormat
            .Computations.Select(term => term.Name)
            .Except(FormulaWords.Operators.Keys)
            .ShouldBe(["value", "first"]);
    }

    [Fact]
    public void Every_release_note_names_a_shipped_version_and_cites_a_regulation_that_was_read()
    {
        var regulations = Directory
            .GetDirectories(Path.Combine(Shipped.Folder, "regulations", "clauses"))
            .Select(folder => Path.GetFileName(folder)[..2]);
        foreach (var file in Directory.GetFiles(Shipped.Folder, ReleaseNote.FileName, SearchOption.AllDirectories))
        {
            var procedure = Shipped.Definition(Path.GetFileName(Path.GetDirectoryName(file))!);
            var notes = ReleaseNote.ReadAll(File.ReadAllText(file));
            notes.ShouldAllBe(note => note.Version <= procedure.Version && !note.Paths.IsEmpty, file);
            notes.ShouldAllBe(note => note.Clause == null || regulations.Any(note.Clause.StartsWith), file);
        }
    }

    private static bool SaysSameTwice(string sentence) =>
        sentence.TrimEnd('.').Split(" instead of ") is [var first, var second]
        && first.EndsWith($": {second}", StringComparison.Ordinal);

    private static IEnumerable<WorkflowPart> PartsIn(WorkflowPart part) =>
        part.Children.Values.SelectMany(PartsIn).Prepend(part);

    private static IEnumerable<JsonValue> ValuesIn(JsonNode node) =>
        node switch
        {
            JsonValue value => [value],
            JsonArray list => list.OfType<JsonNode>().SelectMany(ValuesIn),
            _ => node.AsObject()
                .Where(pair => pair.Value is not null && !WithoutMeaning.Contains(pair.Key))
                .SelectMany(pair => ValuesIn(pair.Value!)),
        };

    private static JsonNode Other(JsonValue value) =>
        value.GetValueKind() switch
        {
            JsonValueKind.String => $"{value}x",
            JsonValueKind.Number => (JsonNode)((decimal)value + 1),
            _ => (JsonNode)!(bool)value,
        };
}
