using Procedures.Checks;
using Procedures.Overrides;
using Procedures.Rules.Forms;
using Procedures.Steps;

namespace Procedures.Rules;

/// <summary>Rule values: numbers with units, shares, lists, grades, criteria, gates, reminder schedules, each by its own <see cref="RuleForm"/>.</summary>
internal sealed class RuleKind : OverrideKind
{
    private const string Vi = "sentence",
        En = "sentenceEn",
        Brief = "short",
        Note = "note";

    public override string Id => RuleOverride.Kind;
    public override Text Name => new("Giá trị quy định", "Rule values");
    public override Text? New => new("Thêm quy định", "Add a rule");
    public override ImmutableArray<FieldOption> Variants =>
        [.. RuleForms.Creatable.Select(form => new FieldOption(form.Id, form.Form.Name))];

    public override IReadOnlyDictionary<string, ImmutableArray<ContentPeriod>> ReadShippedItems(Shipped files) =>
        PeriodsByKey(files.Rules.All);

    private static Dictionary<string, ImmutableArray<ContentPeriod>> PeriodsByKey(IEnumerable<RuleValue> values) =>
        values
            .GroupBy(value => RuleOverride.Key(value.Id, value.Scope))
            .ToDictionary(
                group => group.Key,
                group =>
                    group
                        .OrderBy(value => value.From)
                        .Select(value => new ContentPeriod(value.From, value.To, RuleOverride.From(value).ToJson())
                        {
                            Basis = value.Basis,
                            State = value.State,
                        })
                        .ToImmutableArray()
            );

    public override Text NameOf(string key, JsonElement content)
    {
        var rule = RuleOverride.Read(content);
        return new(rule.Vi, rule.En);
    }

    public override Text DescribeContent(string key, JsonElement content, OverrideContext context) =>
        NameOf(key, content);

    public override Text? DescribeBriefly(string key, JsonElement content) =>
        RuleOverride.Read(content) is { ShortVi: { } shortVi } rule
            ? new(shortVi, rule.ShortEn)
            : RuleValue.DescribeBriefly(RuleOverride.Read(content).Content);

    public override bool TellsRows => true;

    public override string? NoteOf(JsonElement content) => RuleOverride.Read(content).Note;

    public override ImmutableArray<Field> BuildForm(string key, JsonElement? currentContent, OverrideContext context)
    {
        var rule = currentContent is { } content ? RuleOverride.Read(content) : null;
        var form = rule?.Content.Form ?? FormOf(key);
        return
        [
            .. form.Fields(rule?.Content, new(context.Rules, context.Today, context.Known.Roles)),
            new(Vi, FieldType.LongText, new("Quy định này nói gì", "Rule text"))
            {
                Required = true,
                Help = rule is null
                    ? new("Một câu, như trong văn bản.", "One sentence, as worded in the regulation.")
                    : new(
                        "Để nguyên thì con số trong câu tự đổi theo giá trị mới.",
                        "If you leave the text unchanged, the number in it is updated automatically."
                    ),
            },
            .. rule?.ShortVi is null
                ? []
                : new[]
                {
                    new Field(
                        Brief,
                        FieldType.Text,
                        new("Viết ngắn, đứng trong câu", "Short form for use in sentences")
                    )
                    {
                        Required = true,
                    },
                },
            new(Note, FieldType.LongText, new("Điều còn chưa chắc chắn", "Points to confirm")),
            new(En, FieldType.LongText, new("Câu tiếng Anh", "Rule text in English")),
        ];
    }

    public override JsonObject BuildInitialValues(string key, JsonElement currentContent, OverrideContext context)
    {
        var rule = RuleOverride.Read(currentContent);
        var form = rule.Content.Form.Fill(rule.Content);
        form[Vi] = rule.Vi;
        form[En] = rule.En;
        form[Brief] = rule.ShortVi;
        form[Note] = rule.Note;
        return form;
    }

    public override OverrideContent Read(
        string key,
        JsonElement typed,
        JsonElement? currentContent,
        OverrideContext context
    )
    {
        var input = new RuleFormValues(typed);
        var before = currentContent is { } content ? RuleOverride.Read(content) : null;
        var errors = ImmutableArray.CreateBuilder<FieldError>();
        RuleContent newContent;
        try
        {
            newContent = (before?.Content.Form ?? FormOf(key)).Read(input, before?.Content);
        }
        catch (RuleInputException exception)
        {
            return new(null, [exception.Error]);
        }
        var vi = UpdatedText(Vi, before?.Vi);
        var brief = UpdatedText(Brief, before?.ShortVi);
        if (errors.Count > 0)
            return new(null, errors.ToImmutable());
        // if the user did not edit the English sentence, it gets the new value, or else the Vietnamese sentence replaces it
        var en =
            input.TextOf(En) is { } english && english != before?.En ? english
            : before is not null && input.TextOf(Vi) == before.Vi
                ? RuleSentence.WithNewValue(before.En, before.Content, newContent, Language.English) ?? vi!
            : vi!;
        var briefEn =
            before?.ShortEn is { } shortEn && input.TextOf(Brief) == before.ShortVi
                ? RuleSentence.WithNewValue(shortEn, before.Content, newContent, Language.English)
                : null;
        return new(new RuleOverride(newContent, vi!, en, input.TextOf(Note), brief, briefEn).ToJson(), []);

        // puts the new value into a text that the user did not edit, or asks the user to rewrite it
        string? UpdatedText(string field, string? words)
        {
            if (before is null || words is null || input.TextOf(field) != words)
                return input.TextOf(field);
            if (RuleSentence.WithNewValue(words, before.Content, newContent, Language.Vietnamese) is { } updated)
                return updated;
            errors.Add(
                new(field, new("Đề nghị viết lại cho khớp giá trị mới.", "Update the text to match the new value."))
            );
            return null;
        }
    }

    private static RuleForm FormOf(string variant) =>
        RuleForms.Creatable.FirstOrDefault(form => form.Id == variant).Form ?? RuleForms.Duration;

    public override string KeyOf(JsonElement typed)
    {
        var form = new RuleFormValues(typed);
        return RecordForm.KeyOf(form) ?? $"own.{Slug.Create(form.TextOf(Vi) ?? "", [])}";
    }

    public override Text? FindContentError(string key, JsonElement content, OverrideContext context)
    {
        try
        {
            var rule = RuleOverride.Read(content);
            // workflows expect a certain kind of content, so a share can never become a number of days
            return
                context.Rules.All.FirstOrDefault(value => value.Id == RuleOverride.ParseKey(key).Id) is { } known
                && known.Content.GetType() != rule.Content.GetType()
                ? new(
                    $"Quy định này là “{known.Content.Form.Name.Vi}”, không phải “{rule.Content.Form.Name.Vi}”.",
                    $"This rule is “{known.Content.Form.Name.En}”, not “{rule.Content.Form.Name.En}”."
                )
                : null;
        }
        catch (FormatException exception)
        {
            return new(
                $"Không đọc được nội dung: {exception.Message}",
                $"The content cannot be read: {exception.Message}"
            );
        }
    }

    /// <summary>
    /// Also finds indirect uses through another rule or the competence table, such as the base of a vote or the competent body's threshold.
    /// </summary>
    public override IEnumerable<UsedAt> FindUsages(WorkflowGraph graph, string key)
    {
        var id = RuleOverride.ParseKey(key).Id;
        var ruleIds = graph.Facts.Rules?.WithDependents(id) ?? [id];
        foreach (var use in graph.NamedRules.Where(use => ruleIds.Contains(use.Rule)))
            yield return new(
                use.Node,
                use.Path.EndsWith(".grounds", StringComparison.Ordinal)
                    ? graph
                        .Papers.FirstOrDefault(paper => paper.Node == use.Node && use.Path == $"{paper.Path}.grounds")
                        .Paper?.Name
                    : null
            );
        if (graph.Facts.Competence?.RulesOf(graph.Definition.Matter).Any(ruleIds.Contains) != true)
            yield break;
        foreach (var (node, _) in graph.Uses.Where(use => use.Use is MatterUse))
            yield return new(node.Id);
    }

    public override string? DeadlineRuleOf(string key) => RuleOverride.ParseKey(key).Id;

    public override IReadOnlyDictionary<string, ImmutableArray<ContentPeriod>>? ReadFile(string name, string text) =>
        name.EndsWith(".json", StringComparison.OrdinalIgnoreCase)
        && JsonElement.Parse(text) is { ValueKind: JsonValueKind.Object } file
        && file.TryGetProperty("rules", out _)
            ? PeriodsByKey(RuleBook.Read(text))
            : null;
}
