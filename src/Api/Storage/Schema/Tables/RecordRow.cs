using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>
/// A record about a person or an organisation, besides its main row: a card, a rating, a sanction, an award. Rows are only added. A state
/// marks a row that no longer counts.
/// </summary>
internal sealed class RecordRow
{
    /// <summary>The condition of the index by kind and day. SQLite uses that index only for a query that repeats it.</summary>
    internal const string DayIndexFilter = "kind <> 'card'";

    /// <summary>Thẻ đảng viên: {number}.</summary>
    public const string Card = "card";

    public long Id { get; init; }
    public required string Kind { get; init; }
    public PersonId? Person { get; init; }
    public OrganisationId? Organisation { get; init; }
    public required string UnitPath { get; init; }
    public DateOnly ValidFrom { get; init; }
    public DateOnly? ValidTo { get; init; }
    public Instant RecordedAt { get; init; }

    /// <summary>"act 12" (an audit log entry) or "case/entry".</summary>
    public required string Cause { get; init; }

    /// <summary>Null: it counts.</summary>
    public string? State { get; init; }
    public long? Replaces { get; init; }

    /// <summary>What a record of its kind holds, as JSON.</summary>
    public required string Data { get; init; }

    /// <summary>
    /// For a card: the first 64 bits of the HMAC of the holder's personal number. It is used to find the holder. The number itself is not
    /// stored.
    /// </summary>
    public long? PersonalKey { get; init; }

    /// <summary>The same kind of hash, of the card's number.</summary>
    public long? CardKey { get; init; }

    // The database computes the next columns from the data, for lists and counts.
    /// <summary>The number of a card or a badge. Two people cannot have the same one.</summary>
    public string? Number { get; init; }

    /// <summary>The year of a rating or an award.</summary>
    public int? Year { get; init; }

    /// <summary>What a rating is about: member, leader, collective or organisation.</summary>
    public string? Object { get; init; }

    /// <summary>The grade of a rating, or the reason why there is none.</summary>
    public string? Grade { get; init; }

    internal static void ConfigureComputedColumns(EntityTypeBuilder<RecordRow> builder, bool isPostgres)
    {
        string JsonValueSql(string value) =>
            isPostgres ? $"data::json ->> '{value}'" : $"json_extract(data, '$.{value}')";
        // PostgreSQL stores computed columns; SQLite computes them on each read
        builder.Property(row => row.Number).HasComputedColumnSql($"({JsonValueSql("number")})", isPostgres);
        builder
            .Property(row => row.Year)
            .HasComputedColumnSql(
                isPostgres ? $"({JsonValueSql("year")})::numeric::integer" : JsonValueSql("year"),
                isPostgres
            );
        builder.Property(row => row.Object).HasComputedColumnSql($"({JsonValueSql("object")})", isPostgres);
        builder
            .Property(row => row.Grade)
            .HasComputedColumnSql($"coalesce({JsonValueSql("grade")}, {JsonValueSql("notRated")})", isPostgres);
    }

    internal sealed class Table : IEntityTypeConfiguration<RecordRow>
    {
        public void Configure(EntityTypeBuilder<RecordRow> builder)
        {
            builder.ToTable("records").HasKey(row => row.Id);
            builder.Property(row => row.Id).ValueGeneratedOnAdd();
            builder.HasIndex(row => new { row.Person, row.Kind });
            builder.HasIndex(row => new { row.Organisation, row.Kind }).HasFilter("organisation is not null");
            // cards are left out of this index: everybody has one, and no list shows the cards of a unit
            builder
                .HasIndex(row => new
                {
                    row.Kind,
                    row.ValidFrom,
                    row.UnitPath,
                })
                .HasFilter(DayIndexFilter);
            builder.HasIndex(row => row.PersonalKey).HasFilter("personal_key is not null");
            builder.HasIndex(row => row.CardKey).HasFilter("card_key is not null");
            builder.HasIndex(row => new { row.Kind, row.Number }).HasFilter("number is not null");
            builder
                .HasIndex(row => new
                {
                    row.Kind,
                    row.Year,
                    row.UnitPath,
                })
                .HasFilter("year is not null");
            // The ratings of a year are counted from this index alone. Other kinds may have texts that are too long for an index.
            builder
                .HasIndex(row => new
                {
                    row.Kind,
                    row.Year,
                    row.UnitPath,
                    row.Object,
                    row.Grade,
                    row.State,
                })
                .HasFilter("kind = 'rating'");
            builder.HasIndex(row => row.Replaces).HasFilter("replaces is not null");
        }
    }
}
