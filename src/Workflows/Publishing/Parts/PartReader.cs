using Procedures.Definitions;
using Procedures.Formats;

namespace Procedures.Publishing;

/// <summary>Reads a workflow into parts, following the shapes of its format.</summary>
internal sealed class PartReader
{
    public const string Duration = "duration",
        ReminderPlan = "reminderPlan",
        CountedFrom = "countedFrom",
        PaperText = "paperText";

    /// <summary>Properties that replace one another. A group applies where the format has its first two properties.</summary>
    public static readonly ImmutableDictionary<string, string[]> Groups = new Dictionary<string, string[]>
    {
        [Duration] = ["rule", "due", "lasts"],
        [ReminderPlan] = ["ladder", "schedule", "remind"],
        [CountedFrom] = ["from", "when"],
        [PaperText] = ["template", "html", "wording"],
    }.ToImmutableDictionary();

    /// <summary>The engine does not read these properties, but they are compared because a person wrote them.</summary>
    private static readonly string[] NoteProperties = ["comments", "description"];
    private static readonly string[] ContainerProperties = ["", "en", "metadata", "start", Outline.Procedure];
    private static readonly string[] IdProperties = ["id", "code", "label"];
    private static readonly Property ExitsProperty = new(Outline.LeadsTo, Shapes.MapOf(Shapes.Anything));

    private readonly Definition workflow;

    /// <summary>The settings whose default is not empty.</summary>
    private readonly Dictionary<string, string> defaults;

    private PartReader(Definition workflow)
    {
        this.workflow = workflow;
        defaults = new()
        {
            ["$.procedure.class"] = nameof(Confidentiality.B),
            ["$.procedure.subject"] = "organisation",
            ["$.procedure.matter"] = workflow.Id,
            ["$.procedure.topic"] = Topic.Other.Id,
            ["$.procedure.discard"] = $"{!workflow.Class.IsNeedToKnow()}",
            ["$.procedure.start.single"] = bool.TrueString,
        };
    }

    public static WorkflowPart? Read(WorkflowDocument document)
    {
        var outline = new Source(Outline.Build(document), "$", Problems: []);
        return new PartReader(document.ToDefinition()).Read(outline, new("", Outline.Shape), isItem: false);
    }

    /// <returns>null if it is empty, or has its default value</returns>
    private WorkflowPart? Read(Source written, Property property, bool isItem)
    {
        var (shape, shapeName, source, kind) = Resolve(property.Shape, written);
        var defaultValue = property.Input?.DefaultValue ?? defaults.GetValueOrDefault(source.Path);
        if (IsDefault(source, shape, defaultValue) && !isItem)
            return null;
        var form = FormOf(shape, source);
        var hasShortForm = shape is ObjectShape { HasShortForm: true };
        var part = new WorkflowPart(property.Name, form, written.Json, workflow)
        {
            Value = source.Json,
            ShapeName = shapeName,
            Kind = kind,
            Input = property.Input,
            Default = defaultValue,
            IsWhole = form is PartForm.Value or PartForm.Formula or PartForm.Rows || hasShortForm && !isItem,
            IsContainer =
                form is PartForm.Map or PartForm.Items or PartForm.Texts
                || !isItem && ContainerProperties.Contains(property.Name),
        };
        if (form is PartForm.Value or PartForm.Formula)
            return part;
        if (shape is ObjectShape objectShape)
            AddProperties(part, source, objectShape);
        else if (shape is ListShape list)
            AddItems(part, source, list.Item);
        else if (shape is MapShape map)
            foreach (var (name, value) in source.Properties)
                Add(part, Read(value, new(name, map.Value), isItem: false));
        // some steps have an empty object that switches a behaviour on
        var isEmpty = part.Children.Count == 0 && (part.IsContainer || part.IsWhole);
        return isEmpty && !isItem ? null : part;
    }

    private static (Shape Shape, string? Name, Source Source, string? Kind) Resolve(Shape shape, Source source)
    {
        switch (shape)
        {
            case NamedShape named:
                var inner = Resolve(named.Content, source);
                return inner with { Name = inner.Name ?? named.Name };
            case InputShape input:
                var problemCountBefore = source.Problems.Count;
                var value = source.Input;
                var isScript = source.Problems.Count > problemCountBefore;
                return isScript ? (Shapes.Anything, null, source, null) : Resolve(input.Value, value);
            case KindShape kinds:
                var kind = source[kinds.Discriminator].Text;
                var variant = kinds.Kinds.FirstOrDefault(candidate => candidate.Name == kind);
                return (variant?.Shape ?? CommonTo(kinds), null, source, kind);
            default:
                return (shape, null, source, null);
        }
    }

    private static ObjectShape CommonTo(KindShape kinds) =>
        new([
            .. kinds
                .Kinds[0]
                .Shape.Properties.Where(property =>
                    kinds.Kinds.All(kind => kind.Shape.Find(property.Name) is not null)
                ),
        ]);

    private static bool IsDefault(Source source, Shape shape, string? defaultValue)
    {
        if (source.IsNothing || source.Json.ValueKind == JsonValueKind.String && source.Text == "")
            return true;
        if (defaultValue is not null)
            return source.Json.ToString() == defaultValue;
        return source.Json.ValueKind switch
        {
            JsonValueKind.False => shape is not OperatorShape,
            JsonValueKind.Array => source.Json.GetArrayLength() == 0,
            JsonValueKind.Object => shape is ValueShape && source.Json.GetPropertyCount() == 0,
            _ => false,
        };
    }

    private static PartForm FormOf(Shape shape, Source source) =>
        shape switch
        {
            OperatorShape => PartForm.Formula,
            ObjectShape { HasShortForm: true } when source.Json.ValueKind == JsonValueKind.String => PartForm.Object,
            ObjectShape when source.IsObject => PartForm.Object,
            MapShape when source.IsObject => PartForm.Map,
            ListShape list when source.Items.Any(item => IdOf(item, list.Item) is null) => PartForm.Rows,
            ListShape { Item: ValueShape } => PartForm.Texts,
            ListShape => PartForm.Items,
            _ => PartForm.Value,
        };

    private static string? IdOf(Source item, Shape shape)
    {
        var isText = item.Json.ValueKind == JsonValueKind.String;
        if (Resolve(shape, item).Shape is not ObjectShape described)
            return shape is ValueShape && isText ? item.Text : null;
        if (isText)
            return described.HasShortForm ? item.Text : null;
        var idProperty = IdProperties.FirstOrDefault(name => described.Properties[0].Name == name);
        return idProperty is null ? null : item[idProperty].Text;
    }

    private void AddItems(WorkflowPart list, Source source, Shape itemShape)
    {
        foreach (var (index, item) in source.Items.Index())
        {
            var id = list.Form == PartForm.Rows ? $"{index + 1}" : IdOf(item, itemShape)!;
            // two papers may share a form number
            while (list.Children.ContainsKey(id))
                id += "'";
            Add(list, Read(item, new(id, itemShape), isItem: true));
        }
    }

    private void AddProperties(WorkflowPart owner, Source source, ObjectShape shape)
    {
        if (!source.IsObject)
        {
            Add(owner, Read(source with { Path = "" }, shape.Properties[0], isItem: false));
            return;
        }
        var isStep = owner.ShapeName == "step";
        foreach (var (name, value) in source.Properties)
        {
            var property =
                isStep && name == Outline.LeadsTo ? ExitsProperty : shape.Find(name) ?? new(name, Shapes.Anything);
            var isTechnical = property.IsUnread && !NoteProperties.Contains(property.Name) || name.StartsWith('$');
            // A step's name is skipped, because the outline has copied it to metadata.displayText if that was empty.
            if (isTechnical || isStep && property.Name == "name")
                continue;
            if (Read(value, property, isItem: false) is { } child)
                (GroupOf(property.Name, shape, owner) ?? owner).Add(child);
        }
    }

    private WorkflowPart? GroupOf(string property, ObjectShape shape, WorkflowPart owner)
    {
        var (name, members) = Groups.FirstOrDefault(group => group.Value.Contains(property));
        if (
            name is null
            || owner.ShapeName is "step" or "effect"
            || members[..2].Any(member => shape.Find(member) is null)
        )
            return null;
        if (owner[name] is null)
            owner.Add(new(name, PartForm.Object, owner.Json, workflow) { IsGroup = true, IsWhole = true });
        return owner[name];
    }

    private static void Add(WorkflowPart owner, WorkflowPart? child)
    {
        if (child is not null)
            owner.Add(child);
    }
}
