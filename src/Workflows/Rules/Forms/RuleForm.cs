using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Rules.Forms;

/// <summary>Builds the form for a rule's content and reads the content from its input. Every <see cref="RuleContent"/> has one.</summary>
internal abstract class RuleForm
{
    /// <summary>The name of this kind of content, shown when a new rule is created.</summary>
    public abstract Text Name { get; }

    /// <param name="current">what the rule holds; null: it is new</param>
    public abstract ImmutableArray<Field> Fields(RuleContent? current, RuleFormContext context);

    public abstract JsonObject Fill(RuleContent current);

    /// <exception cref="RuleInputException">The input is inconsistent.</exception>
    public abstract RuleContent Read(RuleFormValues typed, RuleContent? current);

    /// <summary>Builds a condition that holds when another field has one of the given choices.</summary>
    internal static Condition WhenChosen(string field, params string[] chosen) =>
        new Compare(new PathTerm(field), Operator.In, new LiteralTerm(JsonSerializer.SerializeToElement(chosen)));

    private protected static Field WholeNumberField(string id, Text label, int min = 1) =>
        new(id, FieldType.Number, label)
        {
            Required = true,
            Whole = true,
            Min = min,
        };

    private protected static ImmutableArray<FieldOption> Options(params IEnumerable<(string Id, Text Name)> options) =>
        [.. options.Select(option => new FieldOption(option.Id, option.Name))];
}

/// <summary>A rule form for one kind of content.</summary>
internal abstract class RuleForm<T> : RuleForm
    where T : RuleContent
{
    public sealed override ImmutableArray<Field> Fields(RuleContent? current, RuleFormContext context) =>
        Fields((T?)current, context);

    public sealed override JsonObject Fill(RuleContent current) => Fill((T)current);

    public sealed override RuleContent Read(RuleFormValues typed, RuleContent? current) => Read(typed, (T?)current);

    protected abstract ImmutableArray<Field> Fields(T? current, RuleFormContext context);
    protected abstract JsonObject Fill(T current);
    protected abstract T Read(RuleFormValues typed, T? current);
}

/// <summary>The data from which a form builds its options.</summary>
internal sealed record RuleFormContext(RuleBook Rules, DateOnly Today, Roles Roles)
{
    /// <summary>Returns the rules with this kind of content that are in force today, with their sentences.</summary>
    public ImmutableArray<FieldOption> RulesOf<T>()
        where T : RuleContent =>
        [
            .. Rules
                .All.Where(value => value.Content is T && value.CoversDay(Today))
                .DistinctBy(value => value.Id)
                .Select(value => new FieldOption(value.Id, new(value.Vi, value.En)) { Short = value.Short }),
        ];
}

/// <summary>The input is inconsistent. The message is shown at its field.</summary>
internal sealed class RuleInputException(string path, string vi, string en) : Exception(en)
{
    public FieldError Error { get; } = new(path, new(vi, en));
}

/// <summary>A form that was read: every value has its field's type.</summary>
internal readonly record struct RuleFormValues(JsonElement Data, string Path = "")
{
    private Value GetValue(string field) => Value.GetValue(Data, field);

    public bool Has(string field) => !GetValue(field).IsEmpty;

    public decimal Number(string field, decimal otherwise = 0) => GetValue(field).Number ?? otherwise;

    public int WholeNumber(string field, int otherwise = 0) => (int)Number(field, otherwise);

    public bool IsYes(string field) => GetValue(field).IsSameAs(Value.Of(true));

    public string? TextOf(string field) => Value.TextAt(Data, field);

    public ImmutableArray<string> TextsOf(string field) => [.. Data.ItemsOf(field).Select(item => item.GetString()!)];

    public ImmutableArray<RuleFormValues> Rows(string field)
    {
        var parentPath = Path;
        return
        [
            .. Data.ItemsOf(field).Select((row, index) => new RuleFormValues(row, $"{parentPath}{field}[{index}].")),
        ];
    }

    public RuleInputException ErrorAt(string field, string vi, string en) => new(Path + field, vi, en);
}
