using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>An officer who is asked to agree to the correction of a step. The proposal itself is stored in the case.</summary>
internal sealed class WaitingCorrectionRow
{
    public CaseId CaseId { get; init; }
    public required string Step { get; init; }
    public PersonId Person { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<WaitingCorrectionRow>
    {
        public void Configure(EntityTypeBuilder<WaitingCorrectionRow> builder)
        {
            builder
                .ToTable("waiting_corrections")
                .HasKey(row => new
                {
                    row.CaseId,
                    row.Step,
                    row.Person,
                });
            builder.HasIndex(row => row.Person);
        }
    }
}
