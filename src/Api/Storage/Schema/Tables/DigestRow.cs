using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>What a leader's digest last reported about a deadline.</summary>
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

/// <summary>Somebody who has switched their digest off.</summary>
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

/// <summary>A task that was assigned to a person or taken from them. The person has not been notified yet.</summary>
internal sealed class MovedWorkRow
{
    public PersonId Person { get; init; }
    public CaseId CaseId { get; init; }
    public int Item { get; init; }

    /// <summary>
    /// Whether the person had the task before it first moved. A task that has moved back needs no notification.
    /// </summary>
    public bool Had { get; init; }

    /// <summary>The case's entry that moved it last.</summary>
    public int Entry { get; init; }

    /// <summary>Null once it is known that the news can wait for the morning.</summary>
    public Instant? MovedAt { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<MovedWorkRow>
    {
        public void Configure(EntityTypeBuilder<MovedWorkRow> builder) =>
            builder
                .ToTable("moved_work")
                .HasKey(row => new
                {
                    row.Person,
                    row.CaseId,
                    row.Item,
                });
    }
}

/// <summary>Open work that an email has announced to a person.</summary>
internal sealed class NotifiedWorkRow
{
    public PersonId Person { get; init; }
    public CaseId CaseId { get; init; }
    public int Item { get; init; }
    public DateOnly ToldOn { get; init; }

    /// <summary>The key of the email. While that email waits in the outbox, the person does not count as notified.</summary>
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
