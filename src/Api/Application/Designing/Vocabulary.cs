using System.Security.Cryptography;
using System.Text.Encodings.Web;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using System.Text.Unicode;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Records;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing;

public sealed record WordView(string Id, Text Label);

public sealed record RecordKindView(string Id, Text Label, ImmutableArray<EffectValueView> Values);

/// <param name="Kind">fraction, count, duration, flag, list, date, extension, ladder, cap, grades, bands, gates, criteria or record</param>
public sealed record RuleView(string Id, Text Label, string Kind, ImmutableArray<RuleValueView> Values)
{
    /// <summary>For a rule that lists grades: their names.</summary>
    public ImmutableArray<WordView> Grades { get; init; } = [];
}

/// <param name="Short">the value in a few words: "60 ngày làm việc"; null if it has only its full sentence</param>
public sealed record RuleValueView(
    Text Words,
    Text? Short,
    DateOnly From,
    DateOnly? To,
    string State,
    string? Basis,
    string Scope
)
{
    /// <summary>Null unless the value is a length of time.</summary>
    public Duration? Length { get; init; }

    /// <summary>Null unless the value is a preset of reminders.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<ScheduledReminder>? Rungs { get; init; }
}

/// <summary>
/// Everything that a designer may choose from: posts, places, classes, rule values with their source, effects, paths.
/// The designer caches it under its ETag.
/// </summary>
public sealed record Vocabulary(
    ImmutableArray<WordView> Roles,
    ImmutableArray<WordView> Places,
    ImmutableArray<WordView> Bodies,
    ImmutableArray<WordView> Classes,
    ImmutableArray<WordView> Matters,
    ImmutableArray<WordView> Published,
    ImmutableArray<RuleView> Rules,
    ImmutableArray<EffectView> Effects,
    ImmutableArray<RecordKindView> Records,
    ImmutableArray<SystemPath> Paths,
    ImmutableArray<WordView> FieldTypes,
    ImmutableArray<WordView> Operators,
    ImmutableArray<WordView> Templates,
    DateOnly Today
)
{
    /// <summary>The other systems to which a step may send.</summary>
    public ImmutableArray<WordView> Connections { get; init; } = [];

    /// <summary>The figures that a procedure may feed.</summary>
    public ImmutableArray<WordView> Feeds { get; } =
    [.. Procedures.Figures.FigureFeed.All.Select(figure => new WordView(figure.Id, figure.Name))];

    public ImmutableArray<WordView> Topics { get; } =
    [.. Topic.All.Select(topic => new WordView(topic.Id, topic.Name))];

    public ImmutableArray<WordView> Types { get; } =
    [.. OrganisationTypes.All.Select(type => new WordView(type, OrganisationTypes.LabelOf(type)))];

    public BuiltInNames? BuiltIn { get; init; }

    /// <summary>A text goes to the designer in both languages: <c>{vi, en}</c>.</summary>
    public static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.Create(UnicodeRanges.All),
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
        Converters = { new BothLanguages() },
    };

    /// <param name="published">the procedures that a step may open as sub-cases</param>
    /// <param name="templates">the templates with which papers may be printed</param>
    public static Vocabulary Build(
        PostBook catalogue,
        RuleBook rules,
        CompetenceTable competence,
        IEnumerable<Definition> published,
        IEnumerable<WordView> templates,
        DateOnly today
    ) =>
        new(
            [
                .. catalogue
                    .Roles.Kinds.Where(post => !post.May.Contains(PostRight.Administer))
                    .Select(post => WordOf(post.Id, post.Name, post.Retired)),
            ],
            [.. Procedures.Organisations.Places.All.Select(place => new WordView(place.Id, place.Name))],
            [
                .. catalogue
                    .Bodies.Kinds.Where(body => body.Drawn)
                    .Select(body => WordOf(body.Id, body.Name, body.Retired)),
                new(
                    VotingBody.Proposer,
                    new("Tập thể đề nghị theo bảng thẩm quyền", "Proposing body in the competence table")
                ),
                new(
                    VotingBody.Decider,
                    new("Tập thể quyết định theo bảng thẩm quyền", "Deciding body in the competence table")
                ),
            ],
            [
                new("A", new("Công khai", "Public")),
                new("B", new("Nội bộ", "Internal")),
                new("C", new("Cần biết mới được xem", "Restricted")),
            ],
            [.. competence.Matters.Select(matter => new WordView(matter.Id, new(matter.Vi, matter.En)))],
            [.. published.Select(procedure => new WordView(procedure.Id, procedure.Name))],
            [
                .. rules
                    .All.GroupBy(value => value.Id)
                    .OrderBy(group => group.Key, StringComparer.Ordinal)
                    .Select(group => Rule([.. group.OrderByDescending(value => value.From)], today)),
            ],
            EffectWords.All,
            [
                .. RecordKinds.All.Select(kind => RecordView(kind)),
                .. rules.OfficeKinds(today).Select(kind => RecordView(kind.Rule.AsKind(kind.Id), kind.Rule)),
            ],
            SystemPaths.AllIncludingPosts(catalogue.Roles),
            [.. Enum.GetValues<FieldType>().Select(type => new WordView(FieldKind.IdOf(type), type.Kind.Name))],
            Comparisons,
            [.. templates],
            today
        )
        {
            BuiltIn = BuiltInNames.From(published),
        };

    private static RecordKindView RecordView(RecordKind kind, RecordRule? rule = null)
    {
        var values = kind.Values.Select(value => new EffectValueView(value.Id, value.Type, value.Name, false)
        {
            Options = rule?.Field(value.Id)?.Options,
        });
        return new(kind.Id, kind.Name, [.. values]);
    }

    /// <summary>A retired post or body stays in the list with a mark, so that workflows that use it remain readable.</summary>
    private static WordView WordOf(string id, Text name, bool retired) =>
        new(id, retired ? new($"{name.Vi} (thôi dùng)", $"{name.En} (retired)") : name);

    /// <summary>The vocabulary as it is sent, with its ETag.</summary>
    public (byte[] Bytes, string ETag) Write()
    {
        var bytes = JsonSerializer.SerializeToUtf8Bytes(this, Json);
        return (bytes, $"\"{Convert.ToHexStringLower(SHA256.HashData(bytes))[..16]}\"");
    }

    private static RuleView Rule(ImmutableArray<RuleValue> newestFirst, DateOnly today)
    {
        var shown = newestFirst.FirstOrDefault(value => value.CoversDay(today)) ?? newestFirst[0];
        var grades = (shown.Content as GradesRule)?.Grades ?? [];
        return new RuleView(
            shown.Id,
            new(shown.Vi, shown.En),
            KindOf(shown.Content),
            [
                .. newestFirst.Select(value => new RuleValueView(
                    new(value.Vi, value.En),
                    value.Short,
                    value.From,
                    value.To,
                    JsonNamingPolicy.CamelCase.ConvertName(value.State.ToString()),
                    value.Basis?.Citation,
                    value.Scope
                )
                {
                    Length = (value.Content as DurationRule)?.Duration,
                    Rungs = (value.Content as ReminderScheduleRule)?.Ladder.Rungs,
                }),
            ]
        )
        {
            Grades = [.. grades.Select(grade => new WordView(grade.Id, new(grade.Vi, grade.En)))],
        };
    }

    private static string KindOf(RuleContent content) =>
        content switch
        {
            ThresholdRule => "fraction",
            DurationRule => "duration",
            CountRule => "count",
            FlagRule => "flag",
            ListRule => "list",
            DateRule => "date",
            ExtensionRule => "extension",
            ReminderScheduleRule => "ladder",
            CapRule => "cap",
            GradesRule => "grades",
            BandsRule => "bands",
            GatesRule => "gates",
            CriteriaRule => "criteria",
            RecordRule => "record",
            _ => throw new InvalidOperationException($"{content.GetType().Name} has no label."),
        };

    private static readonly ImmutableArray<WordView> Comparisons =
    [
        new("is", new("là", "is")),
        new("is-not", new("không là", "is not")),
        new("at-least", new("từ … trở lên", "at least")),
        new("at-most", new("đến … trở xuống", "at most")),
        new("more-than", new("lớn hơn", "more than")),
        new("less-than", new("nhỏ hơn", "less than")),
        new("in", new("thuộc", "is one of")),
        new("not-in", new("không thuộc", "is none of")),
        new("is-empty", new("để trống", "is empty")),
        new("is-not-empty", new("có giá trị", "is not empty")),
    ];
}

/// <summary>Writes a text as <c>{vi, en}</c>, the English falling back to the Vietnamese.</summary>
internal sealed class BothLanguages : JsonConverter<Text>
{
    public override Text Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        throw new NotSupportedException("Reading texts is not supported.");

    public override void Write(Utf8JsonWriter writer, Text value, JsonSerializerOptions options)
    {
        writer.WriteStartObject();
        writer.WriteString("vi", value.Vi);
        writer.WriteString("en", value.En);
        writer.WriteEndObject();
    }
}
