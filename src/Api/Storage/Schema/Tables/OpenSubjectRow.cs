using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>
/// The subject of an open case of a procedure, as a keyed hash. It prevents two open cases about one person. For a case that has an
/// <see cref="OpeningRow"/>, that row does this instead.
/// </summary>
internal sealed class OpenSubjectRow
{
    public required string Procedure { get; init; }
    public required byte[] SubjectKey { get; init; }

    /// <summary>Numbers the people who were declared to be different persons with the same name and birthday.</summary>
    public int Another { get; init; }
    public CaseId CaseId { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<OpenSubjectRow>
    {
        public void Configure(EntityTypeBuilder<OpenSubjectRow> builder)
        {
            builder
                .ToTable("open_subjects")
                .HasKey(row => new
                {
                    row.Procedure,
                    row.SubjectKey,
                    row.Another,
                });
            builder.Property(row => row.Another).HasDefaultValue(0);
            builder.HasIndex(row => row.CaseId);
        }
    }
}

/// <summary>
/// What a case was opened for, as a keyed hash of its subject, its period and the values that its procedure names. The row stays after the
/// case is closed, so neither a job nor a user can open the same case twice.
/// </summary>
internal sealed class OpeningRow
{
    public required string Procedure { get; init; }
    public required byte[] SubjectKey { get; init; }
    public CaseId CaseId { get; init; }
    public string? Period { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<OpeningRow>
    {
        public void Configure(EntityTypeBuilder<OpeningRow> builder)
        {
            builder.ToTable("openings").HasKey(row => new { row.Procedure, row.SubjectKey });
            builder.HasIndex(row => row.CaseId);
        }
    }
}

/// <summary>An answered request, written with its step: the same request again gets the same answer.</summary>
/// <remarks>A row without a case is a form of the portal: see <see cref="Cases.Running.SentFormStore"/>.</remarks>
internal sealed class IdempotencyRow
{
    /// <summary>Hash of person, route and key.</summary>
    public required byte[] Request { get; init; }

    /// <summary>Hash of the request's content.</summary>
    public required byte[] Body { get; init; }
    public CaseId CaseId { get; init; }
    public int Entry { get; init; }
    public required string Answer { get; init; }

    /// <summary>Real time.</summary>
    public Instant At { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<IdempotencyRow>
    {
        public void Configure(EntityTypeBuilder<IdempotencyRow> builder) =>
            builder.ToTable("idempotency").HasKey(row => row.Request);
    }
}
