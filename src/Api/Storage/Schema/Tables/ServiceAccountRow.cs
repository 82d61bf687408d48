using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>The access of another system, with one token.</summary>
internal sealed class ServiceAccountRow
{
    public required string Id { get; init; }
    public required string Name { get; init; }
    public OrganisationId Organisation { get; init; }

    /// <summary>Separated by commas.</summary>
    public required string Rights { get; init; }
    public DateOnly LastDay { get; init; }

    /// <summary>Null: it is revoked.</summary>
    public string? TokenHash { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<ServiceAccountRow>
    {
        public void Configure(EntityTypeBuilder<ServiceAccountRow> builder)
        {
            builder.ToTable("service_accounts").HasKey(row => row.Id);
            builder.HasIndex(row => row.TokenHash).IsUnique();
        }
    }
}
