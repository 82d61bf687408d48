using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>A file of earlier records that was saved.</summary>
internal sealed class RecordImportRow
{
    /// <summary>Its first entry in the audit log. The cause of its records names this number.</summary>
    public int Number { get; init; }
    public required string Kind { get; init; }
    public PersonId ImportedBy { get; init; }
    public Instant ImportedAt { get; init; }
    public int Records { get; init; }

    /// <summary>How many of its records were undone; null: it was not undone.</summary>
    public int? Undone { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<RecordImportRow>
    {
        public void Configure(EntityTypeBuilder<RecordImportRow> builder)
        {
            builder.ToTable("record_imports").HasKey(row => row.Number);
            builder.Property(row => row.Number).ValueGeneratedNever();
        }
    }
}
