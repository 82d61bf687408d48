using Procedures.Api.OfficeFiles.Excel;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Running;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>An error in a line, or the reason why one of its values was left out.</summary>
/// <param name="Code">no-name, no-such-day, unknown-cell, …</param>
public sealed record LineFault(string Code, string Field, Text Words);

/// <summary>An organisation as read from a file. A null property means that the file does not give it.</summary>
/// <param name="Code">its own code, or a provisional one when the file has none</param>
/// <param name="Parent">the code of another line or of an organisation of the register; null: unknown</param>
public sealed record OrganisationLine(LinePlace At, string Code, bool Provisional, string Name, string? Parent)
{
    public string? NameEn { get; init; }
    public string? Type { get; init; }
    public string? Kind { get; init; }
    public string? Area { get; init; }
    public ImmutableArray<string>? Flags { get; init; }
    public DateOnly? Founded { get; init; }

    /// <summary>The number of members that the file gives. It is only compared, never stored.</summary>
    public int? Members { get; init; }
    public ImmutableArray<LineFault> Faults { get; init; } = [];

    /// <summary>Why the line does not count: row-twice, example, …</summary>
    public string? Skipped { get; init; }
}

/// <summary>A member as read from a file. A null property means that the file does not give it, and it erases no stored value.</summary>
/// <param name="Cells">the cells that match the file's text: one if it is clear, several if the user must choose, none if it is unknown</param>
public sealed record MemberLine(LinePlace At, string Name, KnownDay? BirthDate, ImmutableArray<OrganisationId> Cells)
{
    /// <summary>The member's Party cell, as the file writes it.</summary>
    public string? CellWords { get; init; }

    /// <summary>male or female.</summary>
    public string? Sex { get; init; }
    public string? Ethnicity { get; init; }
    public KnownDay? JoinDate { get; init; }
    public KnownDay? OfficialDate { get; init; }
    public DateOnly? DecisionDate { get; init; }

    /// <summary>One of <see cref="MemberStates"/>: probationary, official, or how membership ended; null: not given.</summary>
    public string? State { get; init; }

    /// <summary>exempt, suspended, temporary-elsewhere, temporary-here, transfer-pending.</summary>
    public ImmutableArray<string> Marks { get; init; } = [];
    public string? PersonalId { get; init; }
    public string? CardNumber { get; init; }
    public string? MemberNumber { get; init; }

    /// <summary>A role of <see cref="Roles"/> and where it is held: in the member's cell or in the committee above it.</summary>
    public string? Post { get; init; }
    public OrganisationId? PostAt { get; init; }
    public string? PostWords { get; init; }
    public string? Email { get; init; }

    /// <summary>The texts of the line's other columns, by the id of a <see cref="MemberDetail"/>. Empty cells are left out.</summary>
    public ImmutableDictionary<string, string> Details { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The line's faults. A fault in name, birthDate, joinDate, cell or status is an error. Any other fault only leaves its value out.</summary>
    public ImmutableArray<LineFault> Faults { get; init; } = [];

    /// <summary>Why the line does not count: row-twice, gone, example.</summary>
    public string? Skipped { get; init; }
}

/// <summary>What is known about a file before its lines are imported.</summary>
/// <param name="Refusal">why nothing of it can be used; then there are no lines</param>
/// <param name="Scope">"Danh sách của …": the organisation that the title names</param>
/// <param name="AsOf">"Số liệu tính đến ngày …"</param>
/// <param name="Columns">the columns that have values</param>
/// <param name="Skipped">the rows that are not data: sums, column numbers, group headings, signatures</param>
/// <param name="FirstRows">if no header was found, the first rows of the file, from which the user chooses it</param>
public sealed record ReadHead(
    ListKind Kind,
    Refusal? Refusal,
    ImmutableArray<ReadSheet> Sheets,
    OrganisationId? Scope,
    DateOnly? AsOf,
    ImmutableArray<ReadNote> Notes,
    ImmutableArray<ReadQuestion> Questions,
    ImmutableArray<ReadColumn> Columns,
    int Skipped,
    ImmutableArray<ImmutableArray<string>> FirstRows
)
{
    /// <summary>The cells that the import will create. Lines already refer to them.</summary>
    public ImmutableArray<Organisation> NewCells { get; init; } = [];

    /// <summary>The titles of the columns that have values and are not stored.</summary>
    public ImmutableArray<string> Unused =>
        [.. Columns.Where(column => column.Meaning == ColumnMeanings.Ignore).Select(column => column.Title)];
}

/// <summary>What is known when a file is read.</summary>
/// <param name="Scope">the importer's own organisation: cells are looked for in it and below</param>
/// <param name="Answers">by the id of the question</param>
/// <param name="HeaderRow">the header row, if the user has chosen one</param>
public sealed record ReadContext(
    OrganisationDirectory Directory,
    DateOnly Today,
    OrganisationId Scope,
    ImmutableDictionary<string, string> Answers,
    int? HeaderRow = null
);

/// <summary>A file whose lines can be imported. They are streamed from the file on every pass, because a province has 147,994 of them.</summary>
public interface IListFile
{
    /// <summary>The part of <see cref="Head"/> that is known before any line is read.</summary>
    ReadHead Outline { get; }

    /// <summary>Adds the notes, questions and refusals that come from the lines. It costs a pass, unless they have been read to their end.</summary>
    ReadHead Head { get; }
    IEnumerable<OrganisationLine> Organisations();
    IEnumerable<MemberLine> Members();

    /// <summary>Returns the original rows, for the user who must correct them.</summary>
    IEnumerable<ListRow> Rows(Func<LinePlace, bool> wanted);
}

/// <summary>An original row of a file, with the titles of its columns.</summary>
public sealed record ListRow(LinePlace At, ImmutableArray<string> Titles, ImmutableArray<SheetValue> Values);
