using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>The row of a <see cref="Access.Session"/>. Signing out deletes it.</summary>
internal sealed class SessionRow
{
    public required string Id { get; init; }
    public required string UserName { get; init; }
    public required string Stamp { get; init; }
    public int Kind { get; init; }
    public Instant BeganAt { get; init; }
    public Instant SeenAt { get; init; }
    public Instant EndsAt { get; init; }
    public required string Device { get; init; }
    public required string Address { get; init; }
    public int AuditEntry { get; init; }

    /// <summary>The identity provider wants it back when the user signs out. It is too long for a cookie.</summary>
    public string? IdToken { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<SessionRow>
    {
        public void Configure(EntityTypeBuilder<SessionRow> builder)
        {
            builder.ToTable("sessions").HasKey(row => row.Id);
            builder.HasIndex(row => row.UserName);
            builder.HasIndex(row => row.EndsAt);
        }
    }
}
