using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>An act that needs a second person, with the answer once there is one.</summary>
internal sealed class AccessRequestRow
{
    /// <summary>The number of the audit log's entry about the request.</summary>
    public int Number { get; init; }
    public Instant At { get; init; }
    public PersonId AskedBy { get; init; }
    public required string AskedByName { get; init; }

    /// <summary>What is to be done, as JSON.</summary>
    public required string Act { get; init; }

    /// <summary>What the second person reads, as JSON.</summary>
    public required string Summary { get; init; }
    public required string State { get; init; }
    public Instant? AnsweredAt { get; init; }
    public string? AnsweredByName { get; init; }
    public string? Reason { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<AccessRequestRow>
    {
        public void Configure(EntityTypeBuilder<AccessRequestRow> builder)
        {
            builder.ToTable("access_requests").HasKey(row => row.Number);
            builder.Property(row => row.Number).ValueGeneratedNever();
            builder.HasIndex(row => row.AnsweredAt);
        }
    }
}
