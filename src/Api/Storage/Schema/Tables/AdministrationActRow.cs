using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>
/// An entry of the audit log: who did what to whose account, posts or absences, or to the register, and when. Rows are only added.
/// </summary>
internal sealed class AdministrationActRow
{
    /// <summary>Counted without gaps.</summary>
    public int Number { get; init; }
    public Instant At { get; init; }

    /// <summary>Null: from the command line of the server.</summary>
    public PersonId? ActedBy { get; init; }
    public required string ActedByName { get; init; }
    public required string Act { get; init; }

    /// <summary>0: it is about no single person.</summary>
    public PersonId Person { get; init; }
    public required string PersonName { get; init; }
    public string? UserName { get; init; }
    public string? Role { get; init; }
    public OrganisationId? Organisation { get; init; }
    public DateOnly? FirstDay { get; init; }
    public DateOnly? LastDay { get; init; }
    public string? OtherName { get; init; }

    /// <summary>What the act changed, in words: "Ngày sinh: 1961 → 25/09/1961".</summary>
    public string? Detail { get; init; }
    public string? Reason { get; init; }

    /// <summary>For an exported list: how many people it names.</summary>
    public int? People { get; init; }
    public string? Route { get; init; }

    /// <summary>The Idempotency-Key of the request, if it had one.</summary>
    public string? Key { get; init; }
    public string? BodyHash { get; init; }

    /// <summary>Links the entry to the one before it.</summary>
    public byte[]? Hash { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<AdministrationActRow>
    {
        public void Configure(EntityTypeBuilder<AdministrationActRow> builder)
        {
            builder.ToTable("administration_acts").HasKey(row => row.Number);
            builder.Property(row => row.Number).ValueGeneratedNever();
            builder.HasIndex(row => new { row.Person, row.Number });
            builder.HasIndex(row => new { row.Organisation, row.Number }).HasFilter("person = 0");
            // for the audit log of one kind of act, and for counting how many people a user has exported in a day
            builder.HasIndex(row => new { row.Act, row.Number });
            builder.HasIndex(row => row.At).HasFilter("people is not null");
            builder
                .HasIndex(row => new
                {
                    row.ActedBy,
                    row.Route,
                    row.Key,
                })
                .IsUnique()
                .HasFilter("key is not null");
        }
    }
}
