using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>Something that the register notes of a person or an organisation beside the record: a card, later a rating, a sanction, an award. Rows are only ever added; a state says that one no longer counts.</summary>
internal sealed class RecordRow
{
    /// <summary>The condition of the index by kind and day. SQLite uses that index only for a query that repeats it.</summary>
    internal const string IsIndexedByDay = "kind <> 'card'";

    /// <summary>Thẻ đảng viên: {number}.</summary>
    public const string Card = "card";
    public const string Annulled = "annulled";

    public long Id { get; init; }
    public required string Kind { get; init; }
    public PersonId? Person { get; init; }
    public OrganisationId? Organisation { get; init; }
    public required string UnitPath { get; init; }
    public DateOnly ValidFrom { get; init; }
    public DateOnly? ValidTo { get; init; }
    public Instant RecordedAt { get; init; }

    /// <summary>"act 12": the entry of the protocol, or "case/entry".</summary>
    public required string Cause { get; init; }

    /// <summary>Null: it counts.</summary>
    public string? State { get; init; }
    public long? Replaces { get; init; }

    /// <summary>What a record of its kind holds, as JSON.</summary>
    public required string Data { get; init; }

    /// <summary>Of a card: the first 64 bits of the HMAC of the holder's personal number. It finds him; the number itself is kept nowhere.</summary>
    public long? PersonalKey { get; init; }

    /// <summary>The same of the card's number.</summary>
    public long? CardKey { get; init; }

    // what lists and counts look for, out of the data; the database computes it
    /// <summary>Of a card or a badge. Nobody gets one that somebody has.</summary>
    public string? Number { get; init; }

    /// <summary>Of a rating or an award.</summary>
    public int? Year { get; init; }

    /// <summary>Of a rating: member, leader, collective or organisation.</summary>
    public string? Object { get; init; }

    /// <summary>Of a rating; where there is none, why not.</summary>
    public string? Grade { get; init; }

    internal static void Compute(EntityTypeBuilder<RecordRow> builder, bool postgres)
    {
        string Of(string value) => postgres ? $"data::json ->> '{value}'" : $"json_extract(data, '$.{value}')";
        // PostgreSQL keeps what it computes, SQLite computes it when it is asked
        builder.Property(row => row.Number).HasComputedColumnSql($"({Of("number")})", postgres);
        builder
            .Property(row => row.Year)
            .HasComputedColumnSql(postgres ? $"({Of("year")})::numeric::integer" : Of("year"), postgres);
        builder.Property(row => row.Object).HasComputedColumnSql($"({Of("object")})", postgres);
        builder.Property(row => row.Grade).HasComputedColumnSql($"coalesce({Of("grade")}, {Of("notRated")})", postgres);
    }

    internal sealed class Table : IEntityTypeConfiguration<RecordRow>
    {
        public void Configure(EntityTypeBuilder<RecordRow> builder)
        {
            builder.ToTable("records").HasKey(row => row.Id);
            builder.Property(row => row.Id).ValueGeneratedOnAdd();
            builder.HasIndex(row => new { row.Person, row.Kind });
            builder.HasIndex(row => new { row.Organisation, row.Kind }).HasFilter("organisation is not null");
            // nobody lists the cards of a unit, and everybody has one
            builder
                .HasIndex(row => new
                {
                    row.Kind,
                    row.ValidFrom,
                    row.UnitPath,
                })
                .HasFilter(IsIndexedByDay);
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
            builder.HasIndex(row => row.Replaces).HasFilter("replaces is not null");
        }
    }
}
