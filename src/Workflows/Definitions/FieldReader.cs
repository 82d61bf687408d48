using Procedures.Steps;

namespace Procedures.Definitions;

/// <summary>Reads the fields of a form from a definition.</summary>
internal static class FieldReader
{
    public static ImmutableArray<Field> ReadFields(Source source) => ReadFields(source, []);

    /// <summary>
    /// Reads the custom fields. A field with the id of a built-in field need not repeat its type and label.
    /// </summary>
    public static ImmutableArray<Field> ReadFields(Source source, ImmutableArray<Field> builtIn) =>
        [.. source.Items.Select(item => Read(item, builtIn))];

    /// <summary>
    /// Returns the built-in fields, then the custom ones. A custom field with the id of a built-in field is merged into
    /// that field.
    /// </summary>
    public static ImmutableArray<Field> WithBuiltIn(ImmutableArray<Field> builtIn, ImmutableArray<Field> custom) =>
        [
            .. builtIn.Select(field =>
                custom.FirstOrDefault(candidate => candidate.Id == field.Id) is { } overrides
                    ? MergeFields(field, overrides)
                    : field
            ),
            .. custom.Where(candidate => builtIn.All(field => field.Id != candidate.Id)),
        ];

    /// <summary>
    /// Adds the custom fields to the kind's parts. A field with the id of a part's own field goes to that part. Any other field goes to the
    /// part that it names, or else to the last part.
    /// </summary>
    public static ImmutableArray<Part> AddToParts(ImmutableArray<Part> builtIn, ImmutableArray<Field> custom)
    {
        return [.. builtIn.Select(part => part with { Fields = WithBuiltIn(part.Fields, CustomFieldsOf(part)) })];

        ImmutableArray<Field> CustomFieldsOf(Part part) => [.. custom.Where(field => BelongsTo(part, field))];
        bool BelongsTo(Part part, Field field) =>
            builtIn.Any(other => HasField(other, field))
                ? HasField(part, field)
                : (field.Part ?? builtIn[^1].Id) == part.Id;
    }

    private static bool HasField(Part part, Field field) => part.Fields.Any(builtIn => builtIn.Id == field.Id);

    private static Field MergeFields(Field builtIn, Field custom) =>
        custom with
        {
            Type = builtIn.Type,
            Required = builtIn.Required || custom.Required,
            Help = custom.Help ?? builtIn.Help,
            Options = custom.Options.IsEmpty ? builtIn.Options : custom.Options,
            OptionsFrom = custom.OptionsFrom ?? builtIn.OptionsFrom,
            Min = custom.Min ?? builtIn.Min,
            Max = custom.Max ?? builtIn.Max,
            Whole = builtIn.Whole || custom.Whole,
            MinItems = custom.MinItems ?? builtIn.MinItems,
            MaxItems = custom.MaxItems ?? builtIn.MaxItems,
            Fields = custom.Fields.IsEmpty ? builtIn.Fields : custom.Fields,
            Scores = custom.Scores ?? builtIn.Scores,
            NotBefore = [.. builtIn.NotBefore, .. custom.NotBefore],
            NotAfter = [.. builtIn.NotAfter, .. custom.NotAfter],
            Future = builtIn.Future || custom.Future,
            RequiredWhen = custom.RequiredWhen ?? builtIn.RequiredWhen,
            ShownWhen = custom.ShownWhen ?? builtIn.ShownWhen,
            Prefill = custom.Prefill ?? builtIn.Prefill,
            Example = custom.Example ?? builtIn.Example,
            ReadOnly = builtIn.ReadOnly || custom.ReadOnly,
            Private = builtIn.Private || custom.Private,
        };

    private static Field Read(Source source, ImmutableArray<Field> builtIn)
    {
        var id = source["id"].RequiredText("id");
        var builtInField = builtIn.FirstOrDefault(field => field.Id == id);
        var type = builtInField is not null && source["type"].IsNothing ? builtInField.Type : ReadType(source["type"]);
        var label = builtInField is not null && source["vi"].IsNothing ? builtInField.Label : source.Label(id);
        return new Field(id, type, label)
        {
            Required = source["required"].Flag,
            Help = source["help"].ReadLocalizedText(),
            Options = [.. source["options"].Items.Select(ReadOption)],
            OptionsFrom = source["optionsFrom"].Text,
            Min = source["min"].Number,
            Max = source["max"].Number,
            Whole = source["whole"].Flag || type.Kind.IsMoney,
            HasTotal = source["total"].IsNothing ? type.Kind.IsMoney : source["total"].Flag && type.Kind.IsNumeric,
            TotalEquals = source["totalEquals"].Term,
            MinItems = source["minItems"].Whole,
            MaxItems = source["maxItems"].Whole,
            Fields = ReadFields(source["fields"]),
            Scores = type == FieldType.Scores ? Scores.Read(source) : null,
            NotBefore = source["notBefore"].TermList,
            NotAfter = source["notAfter"].TermList,
            Future = source["future"].Flag,
            RequiredWhen = source["requiredWhen"].Condition,
            ShownWhen = source["shownWhen"].Condition,
            Prefill = source["prefill"].Term,
            For = source["for"].Texts,
            Example = ReadExample(source["example"], type),
            ReadOnly = source["readOnly"].Flag,
            Private = source["private"].Flag,
            Identity = source["identity"].Flag,
            Unique = source["unique"].Flag,
            Key = source["key"].Flag,
            Part = source["part"].Text,
        };
    }

    /// <summary>Reads a field's example. For a repeat, <c>{"rows": 2}</c> gives the number of rows.</summary>
    private static Term? ReadExample(Source source, FieldType type) =>
        type == FieldType.Repeat && source["rows"].Json is { ValueKind: JsonValueKind.Number } rows
            ? new LiteralTerm(rows.Clone())
            : source.Term;

    private static FieldOption ReadOption(Source source)
    {
        var id = source.IsObject ? source["id"].RequiredText("id") : source.Text ?? "";
        return new FieldOption(id, source.IsObject ? source.Label(id) : new Text(id));
    }

    private static FieldType ReadType(Source source)
    {
        var text = source.RequiredText("type");
        foreach (var type in Enum.GetValues<FieldType>())
            if (FieldKind.IdOf(type) == text)
                return type;
        var known = string.Join(", ", Enum.GetValues<FieldType>().Select(FieldKind.IdOf));
        if (text.Length > 0)
            source.ReportError(
                $"Không có loại trường “{text}”. Có các loại: {known}.",
                $"Unknown field type “{text}”. Use one of: {known}."
            );
        return FieldType.Text;
    }
}
