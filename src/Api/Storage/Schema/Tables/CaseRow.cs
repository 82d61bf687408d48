using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>A case. What lists filter and sort by is in columns, and the rest is in the state.</summary>
internal sealed class CaseRow
{
    public CaseId Id { get; init; }
    public required string Number { get; init; }
    public required string Procedure { get; init; }
    public required string DefinitionVersion { get; init; }
    public OrganisationId Organisation { get; init; }

    /// <summary>The path from the province to the organisation. "My unit and below" is a search by prefix.</summary>
    public required string UnitPath { get; init; }
    public required string SubjectKind { get; init; }
    public PersonId? SubjectPerson { get; init; }
    public required string SubjectName { get; init; }

    /// <summary>Number, title and subject, without accents and capitals.</summary>
    public required string Search { get; init; }
    public Confidentiality Class { get; init; }
    public CaseStatus Status { get; init; }
    public string? Outcome { get; init; }
    public Instant OpenedAt { get; init; }
    public Instant? ClosedAt { get; init; }

    /// <summary>The period of the case, such as 2027-01 or 2027-Q1. Null if the case does not recur.</summary>
    public string? Period { get; init; }

    /// <summary>The case whose step opened this one.</summary>
    public CaseId? Parent { get; init; }

    /// <summary>Whom the parent opened this case for, as a <c>ScopeKey</c>.</summary>
    public long? ParentRow { get; init; }
    public int Version { get; init; }
    public int Faults { get; init; }

    /// <summary>Hash of the latest entry: the end of the chain.</summary>
    public required byte[] Head { get; init; }

    /// <summary>
    /// The engine's state, packed. Null for a case that is closed or has only been opened: its state is rebuilt from its entries.
    /// </summary>
    public byte[]? State { get; init; }

    /// <summary>For a closed case: the digest of the state's text.</summary>
    public byte[]? StateDigest { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<CaseRow>
    {
        public void Configure(EntityTypeBuilder<CaseRow> builder)
        {
            builder.ToTable("cases").HasKey(row => row.Id);
            builder.HasIndex(row => row.Number).IsUnique();
            // lists: newest first, within a unit, within a procedure, of a person
            builder.HasIndex(row => new { row.OpenedAt, row.Number });
            builder.HasIndex(row => new
            {
                row.UnitPath,
                row.OpenedAt,
                row.Number,
            });
            builder.HasIndex(row => new
            {
                row.Procedure,
                row.Status,
                row.OpenedAt,
                row.Number,
                // so that open cases are counted from the index alone
                row.Class,
            });
            builder.HasIndex(row => row.SubjectPerson);
            builder.HasIndex(row => row.Organisation);
            // a search of the whole province reads the words of the cases that do not recur
            builder.HasIndex(row => new { row.Search, row.Id }).HasFilter("period is null");
            builder.HasIndex(row => new { row.Status, row.OpenedAt }).HasFilter("status <> 'running'");
            // for counting the cases of a period by outcome, also within a unit and below
            builder
                .HasIndex(row => new
                {
                    row.Procedure,
                    row.Period,
                    row.UnitPath,
                    row.Outcome,
                    row.Class,
                })
                .HasFilter("period is not null");
            builder.HasIndex(row => row.Parent).HasFilter("parent is not null");
            // for the cases of a version: whether it may be deleted, which cases migrate, how long its steps take
            builder.HasIndex(row => new
            {
                row.DefinitionVersion,
                row.Status,
                row.OpenedAt,
            });
            builder.HasIndex(row => row.Faults).HasFilter("faults > 0");
        }
    }
}
