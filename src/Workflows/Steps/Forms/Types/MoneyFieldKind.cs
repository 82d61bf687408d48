namespace Procedures.Steps;

internal sealed class MoneyFieldKind : NumberFieldKind
{
    private const decimal ExampleAmount = 500_000;

    public override Text Name => new("Số tiền", "Money");

    public override bool IsMoney => true;

    internal override FieldType? StoredLike => FieldType.Number;

    public override string Print(Field field, JsonElement value, IFieldNames names) =>
        Read(field, value) is { } amount
            ? $"{amount.ToString("#,0", names.Numbers)} {(names.English ? "VND" : "đồng")}"
            : Plain(value);

    internal override void Check(JsonNode value, CheckedField input) =>
        base.Check(value, input with { Field = input.Field with { Min = input.Field.Min ?? 0 } });

    internal override JsonNode CreateExample(Field field, ExampleSources sources) =>
        Math.Min(Math.Max(ExampleAmount, field.Min ?? 0), field.Max ?? decimal.MaxValue);

    protected override decimal LimitOf(Field field) => FieldConversion.MaxNumber;
}
