using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>The secret address of a person's calendar.</summary>
internal sealed class CalendarFeedRow
{
    public PersonId Person { get; init; }

    public required string TokenHash { get; init; }

    /// <summary>The account's stamp when the feed was created. Whatever ends all sessions of the account also ends the feed.</summary>
    public required string Stamp { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<CalendarFeedRow>
    {
        public void Configure(EntityTypeBuilder<CalendarFeedRow> builder)
        {
            builder.ToTable("calendar_feeds").HasKey(row => row.Person);
            builder.Property(row => row.Person).ValueGeneratedNever();
            builder.HasIndex(row => row.TokenHash).IsUnique();
        }
    }
}
