using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>The row of a <see cref="Access.Session"/>. Signing out deletes it.</summary>
internal sealed class SessionRow
{
    public required string Id { get; init; }
    public required string UserName { get; init; }

    /// <summary>The account's security stamp. The session ends when the account gets a new one.</summary>
    public required string Stamp { get; init; }

    /// <summary>A <see cref="Access.SessionKind"/>.</summary>
    public int Kind { get; init; }
    public Instant BeganAt { get; init; }
    public Instant SeenAt { get; init; }
    public Instant EndsAt { get; init; }
    public required string Device { get; init; }

    /// <summary>The IP address of the sign-in.</summary>
    public required string Address { get; init; }

    /// <summary>The number of the sign-in in the audit log.</summary>
    public int AuditEntry { get; init; }

    /// <summary>The owner has marked the device as their own, so the session lasts longer.</summary>
    public bool OwnDevice { get; init; }

    /// <summary>The user has verified a second factor in this session.</summary>
    public bool SecondFactor { get; init; }

    /// <summary>The id of the passkey that was used or added in this session.</summary>
    public string? Passkey { get; init; }

    /// <summary>The identity provider needs this token when the user signs out. It is too long for a cookie.</summary>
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
