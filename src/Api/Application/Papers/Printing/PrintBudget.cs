using System.Collections;
using System.Text;
using Procedures.Papers;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>Collects one printed paper. It stops the printing after too many iterations or characters.</summary>
internal sealed class PrintBudget : TextWriter
{
    private const int MaxIterations = 100_000;
    private const int MaxCharacters = 10_000_000;

    private static readonly TemplateFault TooManyIterations = new(
        1,
        "các chỗ lặp chạy hơn 100.000 lượt. Bớt các chỗ lặp lồng trong nhau.",
        "the repeating sections run more than 100,000 times. Use fewer nested sections."
    );
    private static readonly TemplateFault TooLarge = new(
        1,
        "văn bản in ra dài hơn 10.000.000 ký tự. Bớt chữ trong các chỗ lặp.",
        "the printed paper has more than 10,000,000 characters. Shorten the repeating sections."
    );

    private readonly StringBuilder paper = new();
    private int iterations;

    public override Encoding Encoding => Encoding.Unicode;

    /// <summary>Counts the iterations of a repeat against the budget before the repeat starts.</summary>
    public void CountIterations(object? rows)
    {
        iterations += rows is IEnumerable list ? list.Cast<object>().Count() : 1;
        if (iterations > MaxIterations)
            throw new SpentException(TooManyIterations);
    }

    public override void Write(char value) => Write([value]);

    public override void Write(string? value) => Write(value.AsSpan());

    public override void Write(ReadOnlySpan<char> buffer)
    {
        if (paper.Length + buffer.Length > MaxCharacters)
            throw new SpentException(TooLarge);
        paper.Append(buffer);
    }

    public override string ToString() => paper.ToString();

    internal sealed class SpentException(TemplateFault fault) : Exception(fault.En)
    {
        public TemplateFault Fault => fault;
    }
}
