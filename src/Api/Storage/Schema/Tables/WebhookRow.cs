using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>The envelope of a message to another system. Its content is stored only in the entry of the case.</summary>
internal sealed class WebhookRow
{
    public CaseId CaseId { get; init; }
    public int Number { get; init; }
    public int Entry { get; init; }
    public required string Connection { get; init; }
    public required string State { get; init; }
    public int Attempts { get; init; }
    public string? LastAnswer { get; init; }

    /// <summary>Case time.</summary>
    public Instant QueuedAt { get; init; }

    /// <summary>Real time: when it is tried next.</summary>
    public Instant DueAt { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<WebhookRow>
    {
        public void Configure(EntityTypeBuilder<WebhookRow> builder)
        {
            builder.ToTable("webhook_outbox").HasKey(row => new { row.CaseId, row.Number });
            builder.HasIndex(row => new
            {
                row.State,
                row.Connection,
                row.DueAt,
            });
        }
    }
}
