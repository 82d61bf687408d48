using System.Collections.Frozen;
using Procedures.Checks;
using Procedures.Overrides;
using Procedures.Rules;
using Procedures.Rules.Forms;
using Procedures.Steps;

namespace Procedures.Organisations;

/// <summary>
/// Overrides of who proposes and who decides. One item is a matter with all its rows, because the first matching row applies. An override
/// therefore replaces the whole list from a given day.
/// </summary>
internal sealed class CompetenceKind : OverrideKind
{
    public override string Id => CompetenceOverride.Kind;
    public override Text Name => new("Thẩm quyền", "Competence");
    public override Text? New => new("Thêm việc", "Add a matter");

    /// <summary>False, because each row has its own legal basis.</summary>
    public override bool HasBasis => false;

    public override IReadOnlyDictionary<string, ImmutableArray<ContentPeriod>> ReadShippedItems(Shipped files) =>
        PeriodsOf(files.Competence);

    public override Text NameOf(string key, JsonElement content) =>
        CompetenceOverride.Read(content) is { Vi: { } name } competence ? new(name, competence.En) : new(key);

    public override Text DescribeContent(string key, JsonElement content, OverrideContext context)
    {
        var words = WordsOf(key, context);
        Text[] rows = [.. CompetenceOverride.Read(content).Rows.Select(words.Describe)];
        return rows is [var only]
            ? only
            : new(ToNumberedList(rows.Select(row => row.Vi)), ToNumberedList(rows.Select(row => row.En)));
    }

    public override Text? DescribeBriefly(string key, JsonElement content)
    {
        var rows = CompetenceOverride.Read(content).Rows.Length;
        return new($"{rows} dòng", Plural.Format(rows, "row"));
    }

    public override ImmutableArray<Field> BuildForm(string key, JsonElement? currentContent, OverrideContext context) =>
        new CompetenceForm(
            key,
            currentContent is { } content ? CompetenceOverride.Read(content) : null,
            context
        ).Fields();

    public override JsonObject BuildInitialValues(string key, JsonElement currentContent, OverrideContext context) =>
        new CompetenceForm(key, CompetenceOverride.Read(currentContent), context).Fill();

    public override OverrideContent Read(
        string key,
        JsonElement typed,
        JsonElement? currentContent,
        OverrideContext context
    )
    {
        try
        {
            var current = currentContent is { } content ? CompetenceOverride.Read(content) : null;
            var form = new CompetenceForm(currentContent is null ? KeyOf(typed) : key, current, context);
            return new(form.Read(new RuleFormValues(typed)).ToJson(), []);
        }
        catch (RuleInputException exception)
        {
            return new(null, [exception.Error]);
        }
    }

    public override string KeyOf(JsonElement typed) => Slug.Create(new RuleFormValues(typed).TextOf("vi") ?? "", []);

    public override Text? FindContentError(string key, JsonElement content, OverrideContext context)
    {
        CompetenceOverride competence;
        try
        {
            competence = CompetenceOverride.Read(content);
        }
        catch (FormatException exception)
        {
            return new(
                "Nội dung này không phải là thẩm quyền của một việc.",
                $"This is not a valid competence entry: {exception.Message}"
            );
        }
        foreach (var (index, row) in competence.Rows.Index())
        {
            if (
                row.Bodies is { } bodies
                && bodies.All(body => body.May is not null)
                && CompetenceRow.GradeWithoutDecider(bodies) is { } undecidedGrade
            )
            {
                if (undecidedGrade.Length == 0)
                    return new(
                        $"Dòng {index + 1}: chưa có tập thể nào được quyết định.",
                        $"Row {index + 1}: no body is authorised to decide."
                    );
                var grade = WordsOf(key, context).GradeName(undecidedGrade);
                return new(
                    $"Dòng {index + 1}: chưa có tập thể nào được quyết định {grade.Vi.ToLowerInvariant()}.",
                    $"Row {index + 1}: no body is authorised to decide on {grade.En.ToLowerInvariant()}."
                );
            }
            if (row.Fault([new Matter(key, key, key)], context.Known.Bodies) is { } fault)
                return new(
                    $"Dòng {index + 1} có nội dung mà bảng thẩm quyền không nhận.",
                    $"Row {index + 1}: {fault}."
                );
            if (
                row.Named.FirstOrDefault(party =>
                    !context.Rules.All.Any(rule => rule.Id == party.Rule && rule.Content is ThresholdRule)
                ) is
                { } partyWithoutRule
            )
                return new(
                    $"Dòng {index + 1}: không có tỷ lệ biểu quyết “{partyWithoutRule.Rule}”.",
                    $"Row {index + 1}: there is no voting threshold “{partyWithoutRule.Rule}”."
                );
        }
        return null;
    }

    /// <summary>
    /// Returns the steps that look up the competent body, if the procedure is about the matter. Without such steps, returns the procedure
    /// itself.
    /// </summary>
    public override IEnumerable<UsedAt> FindUsages(WorkflowGraph graph, string key) =>
        graph.Definition.Matter != key
            ? []
            : graph
                .UsesOf<MatterUse>()
                .Select(use => use.Node.Id)
                .Distinct()
                .Select(node => new UsedAt(node))
                .DefaultIfEmpty(new UsedAt(null));

    /// <summary>Describes how the deciding body would change for a member who holds no office.</summary>
    public override Text? DescribeChangeFor(
        OrganisationId organisation,
        string key,
        DateOnly on,
        OverrideContext before,
        OverrideContext after
    )
    {
        if (before.Directory is not { } directory || after.Directory is not { } newDirectory)
            return null;
        var oldDecider = DescribeDecider(before.Competence, directory);
        var newDecider = DescribeDecider(after.Competence, newDirectory);
        return oldDecider.Vi == newDecider.Vi
            ? null
            : new(
                $"{newDecider.Vi} quyết định, thay vì {oldDecider.Vi.LowerFirst()}",
                $"{newDecider.En} decides instead of {oldDecider.En.LowerFirst()}"
            );

        Text DescribeDecider(CompetenceTable table, OrganisationDirectory tree) =>
            table.Find(key, organisation, on, tree, CompetenceTargets.IsDefault) is { } found
                ? new(
                    $"{tree.Bodies.NameOf(found.DeciderBody)} {tree.NameOf(found.Decider)}",
                    $"{tree.Bodies.LabelOf(found.DeciderBody).En} of {tree.LabelOf(found.Decider).En}"
                )
                : new("Không tập thể nào", "Nobody");
    }

    public override IReadOnlyDictionary<string, ImmutableArray<ContentPeriod>>? ReadFile(string name, string text) =>
        name.EndsWith("competence.json", StringComparison.Ordinal) ? PeriodsOf(CompetenceTable.Load(text)) : null;

    private static FrozenDictionary<string, ImmutableArray<ContentPeriod>> PeriodsOf(CompetenceTable table) =>
        table.Matters.ToFrozenDictionary(
            matter => matter.Id,
            matter =>
                table
                    .ShippedPeriodsOf(matter.Id)
                    .Select(period => new ContentPeriod(
                        period.From == DateOnly.MinValue ? null : period.From,
                        period.To,
                        new CompetenceOverride(period.Rows, matter.Vi, matter.En).ToJson()
                    )
                    {
                        State = period.Rows.Max(row => StateOf(row.State)),
                    })
                    .ToImmutableArray()
        );

    /// <summary>Converts a row's state. A list of rows takes the state of its least certain row.</summary>
    private static Confidence StateOf(string state) =>
        state switch
        {
            "confirmed" => Confidence.Confirmed,
            "reported" => Confidence.Reported,
            _ => Confidence.Assumed,
        };

    private static CompetenceWords WordsOf(string key, OverrideContext context) =>
        new(context.Known.Bodies, context.Rules, context.Competence.ConditionsOf(key), context.Today);

    private static string ToNumberedList(IEnumerable<string> rows) =>
        string.Join("\n", rows.Select((row, at) => $"{at + 1}. {row}"));
}
