using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>An organisation that has switched signing on.</summary>
internal sealed class SigningIssuerRow
{
    public OrganisationId Organisation { get; init; }

    /// <summary>Its papers are signed and numbered in the national system.</summary>
    public bool IsNational { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<SigningIssuerRow>
    {
        public void Configure(EntityTypeBuilder<SigningIssuerRow> builder)
        {
            builder.ToTable("signing_issuers").HasKey(row => row.Organisation);
            builder.Property(row => row.Organisation).ValueGeneratedNever();
            builder.Property(row => row.IsNational).HasDefaultValue(false);
        }
    }
}

/// <summary>A draft that was submitted to its signer. A changed draft gets a new row.</summary>
internal sealed class SigningRequestRow
{
    public required string Id { get; init; }

    /// <summary>For a paper that lists many cases, the first of them.</summary>
    public CaseId CaseId { get; init; }

    public int Item { get; init; }

    public OrganisationId Issuer { get; init; }

    public PersonId Signer { get; init; }

    /// <summary>The id of an <see cref="Papers.Signing.ApprovalState"/>.</summary>
    public required string State { get; init; }

    /// <summary>JSON.</summary>
    public required string Content { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<SigningRequestRow>
    {
        public void Configure(EntityTypeBuilder<SigningRequestRow> builder)
        {
            builder.ToTable("signing_requests").HasKey(row => row.Id);
            builder.HasIndex(row => new { row.Signer, row.State });
        }
    }
}

/// <summary>The latest request of a task.</summary>
internal sealed class SigningItemRow
{
    public CaseId CaseId { get; init; }

    public int Item { get; init; }

    public required string Request { get; init; }

    /// <summary>The keyed hash of what the draft says about this case.</summary>
    public required string Digest { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<SigningItemRow>
    {
        public void Configure(EntityTypeBuilder<SigningItemRow> builder)
        {
            builder.ToTable("signing_items").HasKey(row => new { row.CaseId, row.Item });
            builder.HasIndex(row => row.Request);
        }
    }
}
