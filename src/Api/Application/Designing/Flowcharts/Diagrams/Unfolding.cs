namespace Procedures.Api.Application.Designing.Flowcharts.Diagrams;

/// <summary>The side paths that the reader has opened.</summary>
/// <param name="Value">as in the address: "all", "none", or the numbers of steps, such as "2-13"</param>
public sealed record Unfolding(string Value)
{
    public const string Parameter = "unfold";
    private const char Separator = '-';

    public static readonly Unfolding All = new("all");
    public static readonly Unfolding None = new("none");

    private string[] Numbers => this == None ? [] : Value.Split(Separator);

    internal bool Includes(PathStep step) => Numbers.Contains(step.Number);

    internal Unfolding With(PathStep step) => From([.. Numbers, step.Number]);

    internal Unfolding Without(PathStep step) => From([.. Numbers.Where(number => number != step.Number)]);

    /// <summary>Drops whatever is not the number of a step, so that links do not repeat it.</summary>
    internal Unfolding Within(PathTree tree) =>
        this == All ? All : From([.. tree.Steps.Values.Select(step => step.Number).Intersect(Numbers).Except([""])]);

    private static Unfolding From(string[] numbers) =>
        numbers.Length == 0 ? None : new(string.Join(Separator, numbers));
}
