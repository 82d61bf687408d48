using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Forms;

/// <summary>The data that fills a form, in addition to the definitions of its fields.</summary>
/// <param name="Values">an object by field id: what the fields show</param>
/// <param name="Examples">an object by field id; null outside the demo</param>
/// <param name="OptionsOf">the choices of a field whose options come from the register or an earlier form, by its path ("sponsors.member")</param>
/// <param name="Shown">whether the form, with its current values, shows a field; called only for conditional fields</param>
internal sealed record FormSources(
    JsonElement? Values,
    JsonElement? Examples,
    Func<string, IReadOnlyList<OptionView>> OptionsOf,
    Func<Field, bool> Shown,
    string Path = ""
)
{
    public static readonly FormSources None = new(null, null, _ => [], _ => true);

    /// <summary>Whether the form's current values make an otherwise optional field required.</summary>
    public Func<Field, bool> Demanded { get; init; } = _ => false;

    /// <summary>Whether a check can demand the field at a path.</summary>
    public Func<string, bool> MayBeDemanded { get; init; } = _ => false;

    /// <summary>The values of read-only fields, which typed input cannot change. If null, they are taken from the other values.</summary>
    public JsonElement? Given { get; init; }

    /// <summary>Describes where a field's value came from, if it was copied and not typed.</summary>
    public Func<string, JsonElement?, string?> OriginOf { get; init; } = (_, _) => null;
}

/// <summary>Shows the fields of a form in the viewer's language.</summary>
internal static class FieldViews
{
    public static IReadOnlyList<FieldView> Build(ImmutableArray<Field> fields, FormSources sources, ViewContext context)
    {
        if (fields.All(field => field is { ShownWhen: null, RequiredWhen: null }))
            return [.. fields.Select(field => Build(field, sources, context))];
        return
        [
            .. fields.Select(field =>
                Build(field, sources, context) with
                {
                    Follows = ReadsAnswers(field.ShownWhen, fields) || ReadsAnswers(field.RequiredWhen, fields),
                }
            ),
        ];
    }

    /// <summary>
    /// Whether a condition's result may change while somebody fills in these fields. A named term may read any of them.
    /// </summary>
    public static bool ReadsAnswers(Condition? condition, ImmutableArray<Field> fields)
    {
        var names = condition
            ?.References.Where(reference => !reference.IsRule)
            .SelectMany(path => path.Name.Split('.'));
        return names?.Any(name => name == "terms" || fields.Any(field => field.Id == name && !field.ReadOnly)) == true;
    }

    private static FieldView Build(Field field, FormSources sources, ViewContext context)
    {
        var value = GetValue(field.ReadOnly ? sources.Given ?? sources.Values : sources.Values, field.Id);
        var options = Options(field, sources, context);
        var columns =
            field.Type == FieldType.Repeat
                ? Build(
                    field.Fields,
                    sources with
                    {
                        Values = null,
                        Given = null,
                        Examples = RowAt(sources.Examples, field.Id, 0),
                        Shown = _ => true,
                        Demanded = _ => false,
                        Path = field.Id + ".",
                    },
                    context
                )
                : null;
        if (columns is not null && value is { ValueKind: JsonValueKind.Array } rows)
            columns =
            [
                .. field.Fields.Zip(columns, (column, view) =>
                    column.Type is FieldType.Member or FieldType.Organisation
                        ? view with
                        {
                            Named = NamesInColumn(rows, column, view, sources, context),
                        }
                        : view
                ),
            ];
        return new FieldView
        {
            Id = field.Id,
            Type = field.Type,
            Label = context.Say(field.Label),
            Required = field.Required || field.RequiredWhen is not null && sources.Demanded(field),
            MayBeDemanded = field.RequiredWhen is not null || sources.MayBeDemanded(sources.Path + field.Id),
            Conditional = field.ShownWhen is not null,
            Shown = field.ShownWhen is null || sources.Shown(field),
            Help = field.Help is { } help ? context.Say(help) : null,
            Options = options,
            For = field.For,
            OptionsFrom = field.OptionsFrom,
            Min = field.Min,
            Max = field.Max,
            Whole = field.Whole,
            Language = context.Language,
            HasTotal = field.HasTotal,
            MinItems = field.MinItems,
            MaxItems = field.MaxItems,
            Fields = columns,
            Future = field.Future,
            ReadOnly = field.ReadOnly,
            Private = field.Private,
            Unique = field.Unique,
            IsComputed = field is { ReadOnly: true, Prefill: not null },
            Origin = sources.Path.Length == 0 ? sources.OriginOf(field.Id, value) : null,
            Value = value,
            Given = GetValue(sources.Given, field.Id),
            ValueWords = value is { } given ? Print(field, given, options, sources, context) : null,
            Example = GetValue(sources.Examples, field.Id),
        };
    }

    private static IReadOnlyList<OptionView>? Options(Field field, FormSources sources, ViewContext context) =>
        field switch
        {
            { Options.IsEmpty: false } => [.. field.Options.Select(option => OptionView.From(option, context))],
            { OptionsFrom: { } from } when RuleChoices.RuleOf(from) is { } rule =>
            [
                .. RuleChoices
                    .List(context.Rules.TryAt(rule, context.Today, out var value) ? value : null)
                    .Select(option => OptionView.From(option, context)),
            ],
            { OptionsFrom: not null } => sources.OptionsOf(sources.Path + field.Id),
            { Type: FieldType.Choice or FieldType.MultiChoice } => [],
            _ => null,
        };

    internal static JsonElement? GetValue(JsonElement? from, string id) =>
        from.Property(id) is { ValueKind: not JsonValueKind.Null } value ? value : null;

    /// <summary>Returns the rows of a repeat, or the items of another list. Empty if the field holds no list.</summary>
    internal static JsonElement[] RowsAt(JsonElement? form, string id) =>
        GetValue(form, id) is { ValueKind: JsonValueKind.Array } rows ? [.. rows.EnumerateArray()] : [];

    internal static JsonElement? RowAt(JsonElement? form, string id, int index) =>
        GetValue(form, id) is { ValueKind: JsonValueKind.Array } rows && index >= 0 && index < rows.GetArrayLength()
            ? rows[index]
            : null;

    private static Dictionary<string, string> NamesInColumn(
        JsonElement rows,
        Field column,
        FieldView view,
        FormSources sources,
        ViewContext context
    ) =>
        rows.EnumerateArray()
            .Select(row => GetValue(row, column.Id))
            .OfType<JsonElement>()
            .DistinctBy(RawText)
            .ToDictionary(RawText, id => Print(column, id, view.Options, sources, context));

    /// <summary>Formats a value as text for a sentence.</summary>
    private static string Print(
        Field field,
        JsonElement value,
        IReadOnlyList<OptionView>? options,
        FormSources sources,
        ViewContext context
    ) => field.Type.Kind.Print(field, value, new Names(field, options, sources, context));

    private static string RawText(JsonElement value) =>
        value.ValueKind == JsonValueKind.String ? value.GetString() ?? "" : value.ToString();

    private sealed class Names(
        Field repeat,
        IReadOnlyList<OptionView>? options,
        FormSources sources,
        ViewContext context
    ) : IFieldNames
    {
        public bool English => context.English;

        public string Day(DateOnly day) => day.Print();

        public string Option(string id) => LabelOf(id) ?? id;

        public string Member(PersonId member) =>
            LabelOf(member.Value.ToString(CultureInfo.InvariantCulture)) ?? context.NameOf(member);

        public string Organisation(OrganisationId organisation) => context.OrganisationName(organisation);

        public string Row(JsonElement row)
        {
            var inRow = sources with { Values = row, Given = null, Examples = null, Path = repeat.Id + "." };
            var words = repeat.Fields.Select(column =>
                GetValue(row, column.Id) is { } cell
                    ? Print(column, cell, Options(column, inRow, context), inRow, context)
                    : null
            );
            return string.Join(", ", words.Where(word => !string.IsNullOrEmpty(word)));
        }

        private string? LabelOf(string id) => options?.FirstOrDefault(option => option.Id == id)?.Label;
    }
}
