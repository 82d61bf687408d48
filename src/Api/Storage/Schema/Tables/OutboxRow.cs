using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Procedures.Definitions;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>An email to one person. It is stored with the step that causes it and sent later. Its key ensures that it is queued only once.</summary>
internal sealed class OutboxRow
{
    public const string Queued = "queued",
        Accepted = "accepted",
        Bounced = "bounced",
        GivenUp = "given-up",
        NoAddress = "no-address",
        NotConfigured = "not-configured";

    /// <summary>
    /// Gathering: waits for the morning email. Gathered: is included in one. Outdated: was no longer true when it could have been sent.
    /// </summary>
    public const string Gathering = "gathering",
        Gathered = "gathered",
        Outdated = "outdated";

    public long Id { get; init; }
    public required string Key { get; init; }
    public required string Kind { get; init; }
    public CaseId? CaseId { get; init; }
    public Confidentiality Class { get; init; }
    public PersonId Person { get; init; }
    public required string Name { get; init; }
    public string? Address { get; init; }

    /// <summary>The entry of the case that caused the email and holds its content.</summary>
    public int? Entry { get; init; }

    /// <summary>The content of the email, if no entry holds it.</summary>
    public string? Model { get; init; }

    /// <summary>Case time, for the text.</summary>
    public Instant QueuedAt { get; init; }

    /// <summary>Real time: when it is tried next.</summary>
    public Instant DueAt { get; init; }
    public int Attempts { get; init; }
    public required string State { get; init; }
    public string? LastAnswer { get; init; }
    public string? MessageId { get; init; }
    public Instant? SentAt { get; init; }

    /// <summary>For a gathered reminder or notice: the key of the morning email that contains it.</summary>
    public string? IncludedIn { get; init; }

    /// <summary>Why a reminder or notice still waits, or was not sent.</summary>
    public string? Reason { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<OutboxRow>
    {
        public void Configure(EntityTypeBuilder<OutboxRow> builder)
        {
            builder.ToTable("outbox").HasKey(row => row.Id);
            builder.Property(row => row.Id).ValueGeneratedOnAdd();
            builder.HasIndex(row => row.Key).IsUnique();
            builder.HasIndex(row => row.DueAt).HasFilter("state = 'queued'");
            builder.HasIndex(row => row.Person).HasFilter("state = 'gathering'");
            builder.HasIndex(row => row.CaseId);
            builder.HasIndex(row => row.IncludedIn).HasFilter("included_in is not null");
            builder.HasIndex(row => new { row.Person, row.QueuedAt }).HasFilter("kind = 'invitation'");
        }
    }
}
