using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>Points by criterion. Their sums and limits are checked later, with the whole form.</summary>
internal sealed class ScoresFieldKind : FieldKind
{
    public override Text Name => new("Chấm điểm", "Scores");

    public override string Print(Field field, JsonElement value, IFieldNames names) =>
        Value.GetValue(value, Scores.Sum).Number?.ToString("#,0.##", names.Numbers) ?? "";

    internal override JsonNode? Convert(SentValue sent) =>
        TypedScores.Read(sent.Field, sent.Json, sent.Path, sent.Errors);

    internal override JsonNode? CreateExample(Field field, ExampleSources sources) => null;
}
