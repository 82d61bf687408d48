using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>A correction of the register, proposed by somebody who may not make it directly.</summary>
internal sealed class ProposalRow
{
    public long Id { get; init; }
    public Instant At { get; init; }
    public PersonId ProposedBy { get; init; }
    public required string ProposedByName { get; init; }

    /// <summary>Whom it is about; null: the organisation itself.</summary>
    public PersonId? Person { get; init; }
    public OrganisationId Organisation { get; init; }

    /// <summary>What would be done, as JSON.</summary>
    public required string Act { get; init; }

    /// <summary>The proposed act in words.</summary>
    public required string Words { get; init; }
    public required string State { get; init; }
    public Instant? AnsweredAt { get; init; }
    public PersonId? AnsweredBy { get; init; }
    public string? AnsweredByName { get; init; }

    /// <summary>Only the reason for declining. The verdict is in <see cref="State"/>.</summary>
    public string? Answer { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<ProposalRow>
    {
        public void Configure(EntityTypeBuilder<ProposalRow> builder)
        {
            builder.ToTable("proposals").HasKey(row => row.Id);
            builder.Property(row => row.Id).ValueGeneratedOnAdd();
            builder.HasIndex(row => row.Organisation).HasFilter("state = 'open'");
            builder.HasIndex(row => new { row.ProposedBy, row.At });
        }
    }
}
