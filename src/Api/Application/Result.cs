using System.Diagnostics.CodeAnalysis;
using Procedures.Running;

namespace Procedures.Api;

/// <summary>A value, or the refusal that says why there is none. A method simply returns either.</summary>
public readonly record struct Result<T>
{
    private Result(T value) => Value = value;

    private Result(Refusal refusal) => Refusal = refusal;

    public T? Value { get; }

    public Refusal? Refusal { get; }

    [MemberNotNullWhen(true, nameof(Refusal)), MemberNotNullWhen(false, nameof(Value))]
    public bool IsRefused => Refusal is not null;

    public static implicit operator Result<T>(T value) => new(value);

    public static implicit operator Result<T>(Refusal refusal) => new(refusal);

    /// <summary>Converts the value, and passes a refusal on.</summary>
    public Result<TOther> Map<TOther>(Func<T, TOther> convert) =>
        IsRefused ? new Result<TOther>(Refusal) : new Result<TOther>(convert(Value));

    /// <summary>Lets a page keep both the value and the refusal, and show the one that is set.</summary>
    public void Deconstruct(out T? value, out Refusal? refusal) => (value, refusal) = (Value, Refusal);
}
