using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Overrides;
using Procedures.Rules.Forms;
using Procedures.Steps;

namespace Procedures.Papers;

/// <summary>
/// The templates of printed papers and their shared parts: <c>{ "html": text, "vi": name, "en"? }</c>.
/// A paper uses the template that is valid on the paper's date.
/// </summary>
public sealed class TemplateKind : OverrideKind
{
    public const string Kind = "template",
        Html = "html";

    /// <summary>The first character of a shared part's name.</summary>
    public const char SharedPartPrefix = '_';

    private const int MaxSummaryLength = 240;

    public override string Id => Kind;
    public override Text Name => new("Mẫu văn bản", "Paper templates");
    public override Text New => new("Thêm mẫu văn bản", "Add a template");
    public override bool HasBasis => false;

    public override IReadOnlyDictionary<string, ImmutableArray<ContentPeriod>> ReadShippedItems(Shipped files)
    {
        var names = NamesIn(files);
        return files.Templates.ToDictionary(
            template => template.Key,
            template =>
                ImmutableArray.Create(
                    new ContentPeriod(
                        null,
                        null,
                        CreateContent(template.Value, names.GetValueOrDefault(template.Key) ?? new(template.Key))
                    )
                )
        );
    }

    /// <summary>Reads the names of the shipped templates from the file beside them.</summary>
    private static Dictionary<string, Text> NamesIn(Shipped files)
    {
        var names = new Dictionary<string, Text>();
        foreach (var (_, json) in files.ReadFolder("templates", ".json"))
            using (var file = JsonDocument.Parse(json))
                foreach (var name in file.RootElement.EnumerateObject())
                    names[name.Name] = NameIn(name.Value)!;
        return names;
    }

    public override Text NameOf(string key, JsonElement content) => NameIn(content) ?? new(key);

    /// <summary>Returns the beginning of the paper's text, with the names of its merge fields.</summary>
    public override Text DescribeContent(string key, JsonElement content, OverrideContext context)
    {
        var words = string.Join(' ', ReaderOf(key, context).ParagraphsOf(TextOf(content)));
        if (words.Length <= MaxSummaryLength)
            return new(words);
        var lastSpace = words.LastIndexOf(' ', MaxSummaryLength);
        return new(words[..(lastSpace < 0 ? MaxSummaryLength : lastSpace)] + " …");
    }

    /// <summary>Quotes the paragraphs that differ, because most versions begin alike.</summary>
    public override IEnumerable<Text> DescribeChanges(
        string key,
        JsonElement before,
        JsonElement after,
        OverrideContext context
    )
    {
        var reader = ReaderOf(key, context);
        var oldText = reader.ParagraphsOf(TextOf(before));
        var newText = reader.ParagraphsOf(TextOf(after));
        return
        [
            .. oldText.Except(newText).Select(words => new Text($"Bỏ đoạn: “{words}”", $"Removed: “{words}”")),
            .. newText.Except(oldText).Select(words => new Text($"Thêm đoạn: “{words}”", $"Added: “{words}”")),
        ];
    }

    private static ReadableText ReaderOf(string key, OverrideContext context)
    {
        foreach (var definition in context.Drawn)
            if (definition.Papers.FirstOrDefault(paper => paper.Template == key) is { } paper)
                return new((definition, paper));
        return new(null);
    }

    public override string LongText(JsonElement content) => TextOf(content);

    public override ImmutableArray<Field> BuildForm(string key, JsonElement? currentContent, OverrideContext context) =>
        [
            .. currentContent is null
                ?
                [
                    new Field("vi", FieldType.Text, new("Tên mẫu", "Name"))
                    {
                        Required = true,
                        Help = new(
                            "Người vẽ quy trình chọn mẫu theo tên này. Tên bắt đầu bằng “Phần chung” thì các mẫu khác chèn được.",
                            "This name appears in the designer. If it starts with “Phần chung”, other "
                                + "templates can include this one."
                        ),
                    },
                ]
                : Array.Empty<Field>(),
            new(Html, FieldType.LongText, new("Nội dung mẫu", "Text")) { Required = true },
        ];

    public override JsonObject BuildInitialValues(string key, JsonElement currentContent, OverrideContext context) =>
        new() { [Html] = TextOf(currentContent) };

    /// <summary>Makes the key from the name. A name with the prefix of shared parts creates a part that other templates can include.</summary>
    public override string KeyOf(JsonElement typed) =>
        Slug.Create(Value.GetValue(typed, "vi").Print(), []) is var id
        && id.StartsWith(SharedPartSlugPrefix, StringComparison.Ordinal)
            ? SharedPartPrefix + id[SharedPartSlugPrefix.Length..]
            : id;

    private const string SharedPartSlugPrefix = "phan-chung-";

    public override OverrideContent Read(
        string key,
        JsonElement typed,
        JsonElement? currentContent,
        OverrideContext context
    )
    {
        var text = NormaliseLines(Value.GetValue(typed, Html).Print());
        var faults = FindFaults(key, text, context);
        if (!faults.IsEmpty)
            return new(null, [.. faults.Take(MaxFaultsShown).Select(fault => new FieldError(Html, fault.Sentence))]);
        var oldName = currentContent is { } known ? NameIn(known) : null;
        return new(CreateContent(text, oldName ?? new(Value.GetValue(typed, "vi").Print())), []);
    }

    /// <summary>Further faults are shown after these are fixed.</summary>
    private const int MaxFaultsShown = 10;

    public override Text? FindContentError(string key, JsonElement content, OverrideContext context) =>
        FindFaults(key, TextOf(content), context) is [var first, ..] ? first.Sentence : null;

    /// <summary>
    /// Returns all faults of a proposed template text: bad marks, bad parts, fields that its papers lack, and content that no paper may
    /// have.
    /// </summary>
    public static ImmutableArray<TemplateFault> FindFaults(string key, string text, OverrideContext context)
    {
        if (string.IsNullOrWhiteSpace(text))
            return [new(1, "mẫu chưa có nội dung.", "the template is empty.")];
        var texts = TemplateTexts.On(context.Shipped, context.Layer, context.Today).With(key, text);
        if (TemplateLimits.FindFault(texts, key) is { } limit)
            return [limit];
        var template = PaperTemplate.Read(text);
        ImmutableArray<TemplateFault> faults =
        [
            .. template
                .Faults.Concat(TemplateHtml.FindFaults(text))
                .Concat(template.Faults.IsEmpty && texts.FindFault(key) is { } fault ? [fault] : [])
                .Concat(FindUnknownFields(key, template, texts, context))
                .DistinctBy(fault => fault.Vi)
                .OrderBy(fault => fault.Line),
        ];
        return faults.IsEmpty && context.CompileTemplate(texts, key) is { } compileFault ? [compileFault] : faults;
    }

    /// <summary>Reports merge fields that a paper which uses the template does not have.</summary>
    private static IEnumerable<TemplateFault> FindUnknownFields(
        string key,
        PaperTemplate template,
        TemplateTexts texts,
        OverrideContext context
    ) =>
        from use in UsesOf(key, texts, context.Drawn)
        from place in template.Places
        where !PaperWords.IsKnownPath(use.Definition, use.Paper, place)
        select new TemplateFault(
            place.Line,
            $"văn bản “{use.Paper.Name.Vi}” ({use.Definition.Name.Vi}) không có trường {{{{{place.Path}}}}}. Chọn trường khác trong danh sách.",
            $"the paper “{use.Paper.Name.En}” ({use.Definition.Name.En}) has no field {{{{{place.Path}}}}}. Choose another from the list."
        );

    /// <summary>Returns the papers of the workflows that use a template, directly or as an included part.</summary>
    public static IEnumerable<(Definition Definition, PrintedPaper Paper)> UsesOf(
        string key,
        TemplateTexts texts,
        IEnumerable<Definition> definitions
    )
    {
        var cache = new Dictionary<string, bool> { [key] = true };
        return definitions.SelectMany(definition =>
            definition
                .Papers.Where(paper => paper.Wording is null && TemplatesOf(paper).Any(IncludesKey))
                .Select(paper => (definition, paper))
        );

        bool IncludesKey(string template)
        {
            if (cache.TryGetValue(template, out var known))
                return known;
            cache[template] = false;
            return cache[template] = texts.Read(template)?.Parts.Any(part => IncludesKey(part.Name)) == true;
        }
    }

    /// <summary>A paper that is reworded in its workflow uses only the shared parts that its text includes.</summary>
    private static IEnumerable<string> TemplatesOf(PrintedPaper paper) =>
        paper.Html is { } html
            ? PaperTemplate.Read(html).Parts.Select(part => part.Name)
            : [paper.Template ?? TemplateTexts.DefaultTemplate];

    /// <summary>Whether a text has only the tags of a paper's layout: no script, picture, link or style.</summary>
    public static bool IsPlainHtml(string text) => TemplateHtml.FindFaults(text).IsEmpty;

    public override IEnumerable<UsedAt> FindUsages(WorkflowGraph graph, string key) =>
        graph
            .Papers.Where(paper => paper.Paper.Template == key && paper.Paper.Html is null)
            .Select(paper => new UsedAt(paper.Node, paper.Paper.Name));

    public override IReadOnlyDictionary<string, ImmutableArray<ContentPeriod>>? ReadFile(string name, string text) =>
        name.EndsWith(".html", StringComparison.OrdinalIgnoreCase)
        && Path.GetFileNameWithoutExtension(name) is { Length: > 0 } key
            ? new Dictionary<string, ImmutableArray<ContentPeriod>>
            {
                [key] =
                [
                    new(
                        null,
                        null,
                        JsonSerializer.SerializeToElement(new JsonObject { [Html] = NormaliseLines(text) })
                    ),
                ],
            }
            : null;

    public static string TextOf(JsonElement content) => Value.TextAt(content, Html) ?? "";

    private static Text? NameIn(JsonElement content) =>
        Value.GetValue(content, "vi").Print() is { Length: > 0 } vi
            ? new(vi, Value.GetValue(content, "en").Print() is { Length: > 0 } en ? en : null)
            : null;

    private static JsonElement CreateContent(string text, Text name)
    {
        var content = new JsonObject { [Html] = text, ["vi"] = name.Vi };
        if (name.English is { } english)
            content["en"] = english;
        return JsonSerializer.SerializeToElement(content);
    }

    /// <summary>Normalises line endings, because browsers send their own.</summary>
    private static string NormaliseLines(string text) => text.ReplaceLineEndings("\n").TrimEnd() + "\n";
}
