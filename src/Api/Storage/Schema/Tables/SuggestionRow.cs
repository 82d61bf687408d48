using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>
/// A case that is due, but opens only if somebody decides so. Suggestions are found again every morning. The row is deleted when the case
/// is opened or no longer needed. Dismissed rows stay.
/// </summary>
internal sealed class SuggestionRow
{
    public long Id { get; init; }
    public required string Procedure { get; init; }

    /// <summary>The key that its opening would have. See <see cref="OpeningRow"/>.</summary>
    public required byte[] SubjectKey { get; init; }
    public PersonId? Person { get; init; }

    /// <summary>Where the case would be opened.</summary>
    public OrganisationId Place { get; init; }

    /// <summary>Who has to decide: the holders of a post.</summary>
    public OrganisationId Organisation { get; init; }
    public required string Role { get; init; }
    public required string Vi { get; init; }
    public string? En { get; init; }

    /// <summary>The occasion that the case would be opened for, as JSON.</summary>
    public required string Occasion { get; init; }

    /// <summary>What its first form starts with, as JSON.</summary>
    public required string Data { get; init; }
    public DateOnly Since { get; init; }

    /// <summary>The last morning on which it was found.</summary>
    public DateOnly Seen { get; init; }
    public Instant? DismissedAt { get; init; }
    public PersonId? DismissedBy { get; init; }
    public string? Why { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<SuggestionRow>
    {
        public void Configure(EntityTypeBuilder<SuggestionRow> builder)
        {
            builder.ToTable("suggestions").HasKey(row => row.Id);
            builder.Property(row => row.Id).ValueGeneratedOnAdd();
            builder.HasIndex(row => new { row.Procedure, row.SubjectKey }).IsUnique();
            builder
                .HasIndex(row => new
                {
                    row.Organisation,
                    row.Role,
                    row.Id,
                })
                .HasFilter("dismissed_at is null");
        }
    }
}
