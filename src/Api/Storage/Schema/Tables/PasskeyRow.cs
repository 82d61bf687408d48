using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>The row of an <see cref="Access.Passkey"/>. It holds no secret.</summary>
internal sealed class PasskeyRow
{
    public required string Id { get; init; }
    public required string UserName { get; init; }
    public required string Stamp { get; init; }
    public required string PublicKey { get; init; }
    public long SignCount { get; init; }
    public required string Device { get; init; }
    public Instant AddedAt { get; init; }
    public Instant ChallengedAt { get; init; }

    /// <summary>Null for a passkey whose user handle is the person's number.</summary>
    public string? UserHandle { get; init; }

    public bool Lost { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<PasskeyRow>
    {
        public void Configure(EntityTypeBuilder<PasskeyRow> builder)
        {
            builder.ToTable("passkeys").HasKey(row => row.Id);
            builder.HasIndex(row => row.UserName);
        }
    }
}
