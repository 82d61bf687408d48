using System.Collections;
using System.Text;
using Procedures.Papers;

namespace Procedures.Api.Application.Printing;

/// <summary>Collects one printed paper, and ends the printing when it takes too many rounds or grows too large.</summary>
internal sealed class PrintBudget : TextWriter
{
    private const int MostRounds = 100_000;
    private const int MostCharacters = 10_000_000;

    private static readonly TemplateFault TooManyRounds = new(
        1,
        "các chỗ lặp chạy hơn 100.000 lượt. Bớt các chỗ lặp lồng trong nhau.",
        "the repeats take more than 100,000 rounds. Put fewer of them within each other."
    );
    private static readonly TemplateFault TooLarge = new(
        1,
        "văn bản in ra dài hơn 10.000.000 ký tự. Bớt chữ trong các chỗ lặp.",
        "the printed paper has more than 10,000,000 characters. Put less into the repeats."
    );

    private readonly StringBuilder paper = new();
    private int rounds;

    public override Encoding Encoding => Encoding.Unicode;

    /// <summary>Counts the rounds of a repeat against the budget before the repeat starts.</summary>
    public void Repeat(object? rows)
    {
        rounds += rows is IEnumerable list ? list.Cast<object>().Count() : 1;
        if (rounds > MostRounds)
            throw new SpentException(TooManyRounds);
    }

    public override void Write(char value) => Write([value]);

    public override void Write(string? value) => Write(value.AsSpan());

    public override void Write(ReadOnlySpan<char> buffer)
    {
        if (paper.Length + buffer.Length > MostCharacters)
            throw new SpentException(TooLarge);
        paper.Append(buffer);
    }

    public override string ToString() => paper.ToString();

    internal sealed class SpentException(TemplateFault fault) : Exception(fault.En)
    {
        public TemplateFault Fault => fault;
    }
}
