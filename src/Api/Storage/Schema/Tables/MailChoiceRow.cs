using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>How often a person wants email, and where their short messages go.</summary>
internal sealed class MailChoiceRow
{
    public PersonId Person { get; init; }

    public required string Rhythm { get; init; }

    public string? Phone { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<MailChoiceRow>
    {
        public void Configure(EntityTypeBuilder<MailChoiceRow> builder)
        {
            builder.ToTable("mail_choices").HasKey(row => row.Person);
            builder.Property(row => row.Person).ValueGeneratedNever();
        }
    }
}
