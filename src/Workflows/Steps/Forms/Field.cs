using Procedures.Definitions;

namespace Procedures.Steps;

public enum FieldType
{
    Text,
    LongText,
    Number,
    Date,
    Choice,
    MultiChoice,
    YesNo,
    Member,
    Organisation,
    File,
    Repeat,
    Scores,

    /// <summary>An amount in whole đồng.</summary>
    Money,
}

public sealed record FieldOption(string Id, Text Label)
{
    /// <summary>A shorter name for tight spaces; null: there is none.</summary>
    public Text? Short { get; init; }
}

/// <summary>A field of a form.</summary>
public sealed record Field(string Id, FieldType Type, Text Label)
{
    public bool Required { get; init; }
    public Text? Help { get; init; }
    public ImmutableArray<FieldOption> Options { get; init; } = [];
    public string? OptionsFrom { get; init; }
    public decimal? Min { get; init; }
    public decimal? Max { get; init; }

    /// <summary>For a number: only whole numbers are allowed, as for people or ballots.</summary>
    public bool Whole { get; init; }

    /// <summary>For a column of numbers or money: its table shows their total.</summary>
    public bool HasTotal { get; init; }

    /// <summary>For a column with a total: what the total must equal. Null: it is not compared.</summary>
    public Term? TotalEquals { get; init; }

    public int? MinItems { get; init; }
    public int? MaxItems { get; init; }
    public ImmutableArray<Field> Fields { get; init; } = [];

    /// <summary>For <see cref="FieldType.Scores"/>: how the points are given.</summary>
    public Scores? Scores { get; init; }
    public ImmutableArray<Term> NotBefore { get; init; } = [];
    public ImmutableArray<Term> NotAfter { get; init; } = [];

    /// <summary>May be in the future (a planned meeting).</summary>
    public bool Future { get; init; }
    public Condition? RequiredWhen { get; init; }
    public Condition? ShownWhen { get; init; }
    public Term? Prefill { get; init; }

    /// <summary>
    /// For an organisation field: the types that its search offers. Empty: all. For a member field: "deceased" adds those who have died.
    /// </summary>
    public ImmutableArray<string> For { get; init; } = [];
    public Term? Example { get; init; }
    public bool ReadOnly { get; init; }
    public bool Private { get; init; }

    /// <summary>The step kind supplies this field's value or options while the case runs.</summary>
    internal bool IsFedByKind { get; init; }

    /// <summary>The field is a key fact: it is shown first to the person who decides.</summary>
    public bool Key { get; init; }

    /// <summary>
    /// The part of the step that asks for the field; null: the part of the kind's own field with this id, or else the last part.
    /// </summary>
    public string? Part { get; init; }

    /// <summary>A second open case of the procedure with the same value is refused.</summary>
    public bool Identity { get; init; }

    /// <summary>For a column: no two rows may have the same value.</summary>
    public bool Unique { get; init; }

    /// <summary>Whether the field or one of its columns is <see cref="Private"/> or an <see cref="Identity"/>.</summary>
    public bool HoldsPrivate() => Private || Identity || Fields.Any(column => column.HoldsPrivate());

    /// <summary>Whether the field or one of its columns is money.</summary>
    public bool HoldsMoney() => Type.Kind.IsMoney || Fields.Any(column => column.HoldsMoney());

    /// <summary>Whether the field starts with a yes, a no or a count that is the same in every case.</summary>
    public bool GuessesAnswer() =>
        this is { Type: FieldType.YesNo or { Kind.IsNumeric: true }, ReadOnly: false, Prefill: LiteralTerm };

    internal static Field Count(string id, string vi, string en) =>
        new(id, FieldType.Number, new(vi, en)) { Min = 0, Whole = true };

    internal static Field RequiredCount(string id, string vi, string en) => Count(id, vi, en) with { Required = true };

    internal static Field Member(string id, string vi, string en, string? optionsFrom) =>
        new(id, FieldType.Member, new(vi, en)) { OptionsFrom = optionsFrom };

    internal static Field RequiredMember(string id, string vi, string en, string? optionsFrom) =>
        new(id, FieldType.Member, new(vi, en)) { OptionsFrom = optionsFrom, Required = true };
}
