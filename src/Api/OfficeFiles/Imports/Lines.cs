using System.Collections.Immutable;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Running;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>What is wrong with a line, or what kept a value of it out.</summary>
/// <param name="Code">no-name, no-such-day, unknown-cell, …</param>
public sealed record LineFault(string Code, string Field, Text Words);

/// <summary>An organisation as a file has it. Null: the file says nothing of it.</summary>
/// <param name="Code">its own code, or a provisional one when the file has none</param>
/// <param name="Parent">the code of another line or of an organisation of the register; null: unknown</param>
/// <param name="Members">a sum to compare with, never stored</param>
/// <param name="Skipped">why the line does not count: row-twice, example, …</param>
public sealed record OrganisationLine(LinePlace At, string Code, bool Provisional, string Name, string? Parent)
{
    public string? NameEn { get; init; }
    public string? Type { get; init; }
    public string? Kind { get; init; }
    public string? Area { get; init; }
    public ImmutableArray<string>? Flags { get; init; }
    public DateOnly? Founded { get; init; }
    public int? Members { get; init; }
    public ImmutableArray<LineFault> Faults { get; init; } = [];
    public string? Skipped { get; init; }
}

/// <summary>A member as a file has him. Null: the file says nothing of it, and nothing is wiped by that.</summary>
/// <param name="Cells">the cells that fit what the file says; one when it is clear, several when somebody has to choose, none when it is unknown</param>
public sealed record MemberLine(LinePlace At, string Name, KnownDay? BirthDate, ImmutableArray<OrganisationId> Cells)
{
    /// <summary>The cell in the words of the file.</summary>
    public string? CellWords { get; init; }

    /// <summary>male or female.</summary>
    public string? Sex { get; init; }
    public string? Ethnicity { get; init; }
    public KnownDay? JoinDate { get; init; }
    public KnownDay? OfficialDate { get; init; }
    public DateOnly? DecisionDate { get; init; }

    /// <summary>One of <see cref="MemberStates"/>: probationary, official, or how membership ended; null: not said.</summary>
    public string? State { get; init; }

    /// <summary>exempt, suspended, temporary-elsewhere, temporary-here, transfer-pending.</summary>
    public ImmutableArray<string> Marks { get; init; } = [];
    public string? PersonalId { get; init; }
    public string? CardNumber { get; init; }
    public string? MemberNumber { get; init; }

    /// <summary>A role of <see cref="Roles"/>, and where it is held: his cell, or the committee above it.</summary>
    public string? Post { get; init; }
    public OrganisationId? PostAt { get; init; }
    public string? PostWords { get; init; }
    public string? Email { get; init; }

    /// <summary>An error when one of them has the field name, birthDate, joinDate or cell; else the value was left out.</summary>
    public ImmutableArray<LineFault> Faults { get; init; } = [];

    /// <summary>Why the line does not count: row-twice, gone, example.</summary>
    public string? Skipped { get; init; }
}

/// <summary>What was found out about a file before its lines are taken.</summary>
/// <param name="Refusal">why nothing of it can be used; then there are no lines</param>
/// <param name="Scope">"Danh sách của …": the organisation that the title names</param>
/// <param name="AsOf">"Số liệu tính đến ngày …"</param>
/// <param name="Unused">titles of columns that are not stored</param>
/// <param name="Skipped">rows that are no lines: sums, numbers of columns, groups, signatures</param>
/// <param name="FirstRows">where no header was found: the first rows as they stand, to choose it</param>
public sealed record ReadHead(
    ListKind Kind,
    Refusal? Refusal,
    ImmutableArray<ReadSheet> Sheets,
    OrganisationId? Scope,
    DateOnly? AsOf,
    ImmutableArray<ReadNote> Notes,
    ImmutableArray<ReadQuestion> Questions,
    ImmutableArray<string> Unused,
    int Skipped,
    ImmutableArray<ImmutableArray<string>> FirstRows
);

/// <summary>What is known when a file is read.</summary>
/// <param name="Scope">the importer's own organisation: cells are looked for in it and below</param>
/// <param name="Answers">by the id of the question</param>
/// <param name="HeaderRow">where somebody has chosen it</param>
public sealed record ReadContext(
    OrganisationDirectory Directory,
    DateOnly Today,
    OrganisationId Scope,
    ImmutableDictionary<string, string> Answers,
    int? HeaderRow = null
);

/// <summary>
/// A file whose lines can be taken. They come as a stream, each time anew from the file: a province has 147,994 of them. Notes, questions and counts of
/// <see cref="Head"/> are those of the whole file.
/// </summary>
public interface IListFile
{
    ReadHead Head { get; }
    IEnumerable<OrganisationLine> Organisations();
    IEnumerable<MemberLine> Members();

    /// <summary>Rows as they came, for who has to mend them.</summary>
    IEnumerable<ListRow> Rows(Func<LinePlace, bool> wanted);
}

/// <summary>A row as it stands in its file, under the titles of its columns.</summary>
public sealed record ListRow(LinePlace At, ImmutableArray<string> Titles, ImmutableArray<SheetValue> Values);
