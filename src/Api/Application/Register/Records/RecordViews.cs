using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Register.Records;

/// <summary>An office's kind of record, with its figures for one unit.</summary>
/// <param name="Address">the page with its records</param>
public sealed record RecordBookView(string Kind, string Name, string Address, IReadOnlyList<RecordFigureView> Figures);

/// <param name="Whole">for a share: the total</param>
/// <param name="Words">"4/21 (19,04 %)"</param>
public sealed record RecordFigureView(string Name, decimal Number, decimal? Whole, string Words)
{
    public string? Aim { get; init; }

    /// <summary>The page with the records behind the number.</summary>
    public string? Address { get; init; }
}

/// <summary>The records of a kind, or those behind one of its figures.</summary>
/// <param name="Columns">the headers of the columns after the subject</param>
public sealed record RecordListView(
    RecordBookView Book,
    OrganisationReference Unit,
    string Period,
    IReadOnlyList<string> Columns,
    IReadOnlyList<RecordRowView> Items,
    string? Next
)
{
    /// <summary>The figure that was asked for.</summary>
    public RecordFigureView? Figure { get; init; }

    /// <summary>That figure for each option, or for each holder of a post.</summary>
    public IReadOnlyList<RecordFigureView> Parts { get; init; } = [];

    /// <summary>The options or committees that have no record.</summary>
    public IReadOnlyList<string> Missing { get; init; } = [];
}

public sealed record RecordRowView(string Subject, IReadOnlyList<string> Values);

/// <param name="Period">"2027" or "2027-H1"; null: this year</param>
/// <param name="Figure">the index of a figure in its kind, from 0</param>
/// <param name="Cursor">the number of rows on earlier pages</param>
public sealed record RecordListQuery(int Unit, string Kind, string? Period, int? Figure, int? Cursor);
