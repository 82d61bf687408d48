using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>What a leader was last told of a deadline in his digest.</summary>
internal sealed class DigestLineRow
{
    public PersonId Person { get; init; }
    public CaseId CaseId { get; init; }
    public int Deadline { get; init; }
    public required string Consequence { get; init; }
    public DateOnly Due { get; init; }
    public DateOnly ToldOn { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<DigestLineRow>
    {
        public void Configure(EntityTypeBuilder<DigestLineRow> builder) =>
            builder
                .ToTable("digest_lines")
                .HasKey(row => new
                {
                    row.Person,
                    row.CaseId,
                    row.Deadline,
                });
    }
}

/// <summary>Somebody who has switched his digest off.</summary>
internal sealed class DigestOffRow
{
    public PersonId Person { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<DigestOffRow>
    {
        public void Configure(EntityTypeBuilder<DigestOffRow> builder)
        {
            builder.ToTable("digests_off").HasKey(row => row.Person);
            builder.Property(row => row.Person).ValueGeneratedNever();
        }
    }
}

/// <summary>Open work of which somebody has been told by a mail.</summary>
internal sealed class NotifiedWorkRow
{
    public PersonId Person { get; init; }
    public CaseId CaseId { get; init; }
    public int Item { get; init; }
    public DateOnly ToldOn { get; init; }

    /// <summary>The key of the mail; as long as it waits in the outbox nobody has been told.</summary>
    public required string Mail { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<NotifiedWorkRow>
    {
        public void Configure(EntityTypeBuilder<NotifiedWorkRow> builder) =>
            builder
                .ToTable("told_work")
                .HasKey(row => new
                {
                    row.Person,
                    row.CaseId,
                    row.Item,
                });
    }
}
