using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>A list from a file on its way into the register: read, looked at, confirmed or left, perhaps undone.</summary>
internal sealed class ImportRow
{
    /// <summary>Counted from 1: "đợt nhập 3".</summary>
    public int Number { get; init; }

    /// <summary>organisations or members.</summary>
    public required string Kind { get; init; }
    public required string FileName { get; init; }
    public required string Sha256 { get; init; }

    /// <summary>The staged file; null when it has gone.</summary>
    public string? File { get; init; }
    public PersonId ImportedBy { get; init; }
    public required string ImportedByName { get; init; }

    /// <summary>Real time.</summary>
    public Instant At { get; init; }

    /// <summary>reading, read, refused, confirmed, undone, left.</summary>
    public required string State { get; init; }

    /// <summary>Whose people or organisations it may change: his who imports, and below.</summary>
    public OrganisationId Reach { get; init; }

    /// <summary>Whose list it is.</summary>
    public OrganisationId Scope { get; init; }

    /// <summary>The day of its figures; what it changes holds from then on.</summary>
    public DateOnly AsOf { get; init; }

    /// <summary>What was answered and chosen, as JSON.</summary>
    public required string Answers { get; init; }

    /// <summary>Rows by state, as JSON.</summary>
    public required string Counts { get; init; }

    /// <summary>What was found out about the file, or why nothing of it can be used, as JSON.</summary>
    public string? Head { get; init; }

    /// <summary>Lines read so far.</summary>
    public int Progress { get; init; }

    /// <summary>Moves whenever it is read anew or something is chosen.</summary>
    public int Version { get; init; }

    /// <summary>The last row of members' histories that the preview has seen.</summary>
    public long Seen { get; init; }

    /// <summary>The host that reads it, and until when it has it in hand. Real time.</summary>
    public string? ReadBy { get; init; }
    public Instant? ReadUntil { get; init; }

    /// <summary>The entries of the protocol that say who confirmed and who undid it.</summary>
    public int? ConfirmedAct { get; init; }
    public int? UndoneAct { get; init; }

    /// <summary>What came of confirming or undoing it, as JSON.</summary>
    public string? Outcome { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<ImportRow>
    {
        public void Configure(EntityTypeBuilder<ImportRow> builder)
        {
            builder.ToTable("imports").HasKey(row => row.Number);
            builder.Property(row => row.Number).ValueGeneratedNever();
            builder.HasIndex(row => row.State).HasFilter("state in ('reading', 'read')");
            builder.HasIndex(row => row.File).HasFilter("file is not null");
        }
    }
}

/// <summary>A line of a list with what becomes of it. Whoever is new stands here as he will stand in the register, so that confirming copies rows.</summary>
internal sealed class ImportLineRow
{
    public int Import { get; init; }
    public int Number { get; init; }
    public required string Sheet { get; init; }
    public int Row { get; init; }
    public required string State { get; init; }
    public required string Name { get; init; }

    /// <summary>The cell, or the organisation itself.</summary>
    public OrganisationId? Organisation { get; init; }

    /// <summary>Whom it means; somebody new has his number already.</summary>
    public PersonId? Person { get; init; }

    /// <summary>The last row of his history that the preview has seen; null: nobody was found.</summary>
    public long? Seen { get; init; }

    /// <summary>What the line says, as JSON, without the personal number.</summary>
    public string? Line { get; init; }

    /// <summary>Differences, reason and choices, as JSON.</summary>
    public string? Told { get; init; }

    /// <summary>The post that the file gives him: a role and where it is held, or only the words.</summary>
    public string? Post { get; init; }
    public OrganisationId? PostAt { get; init; }
    public string? PostWords { get; init; }

    /// <summary>Something had come of it when the import was undone, so it stayed.</summary>
    public bool Kept { get; init; }

    public string? Search { get; init; }
    public string? Sorted { get; init; }
    public DateOnly? BirthDate { get; init; }
    public KnownPart? BirthKnown { get; init; }
    public string? MemberState { get; init; }
    public string? UnitPath { get; init; }
    public DateOnly? JoinDate { get; init; }
    public KnownPart? JoinKnown { get; init; }
    public DateOnly? ProbationEnd { get; init; }
    public DateOnly? VotingFrom { get; init; }
    public DateOnly? ValidFrom { get; init; }
    public string? Email { get; init; }

    /// <summary>The record as it will be; of an organisation that was changed: as it was.</summary>
    public string? Record { get; init; }
    public string? Card { get; init; }
    public long? PersonalKey { get; init; }
    public long? CardKey { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<ImportLineRow>
    {
        public void Configure(EntityTypeBuilder<ImportLineRow> builder)
        {
            builder.ToTable("import_rows").HasKey(row => new { row.Import, row.Number });
            builder.HasIndex(row => new
            {
                row.Import,
                row.State,
                row.Number,
            });
            builder.HasIndex(row => row.PostAt).HasFilter("post is not null");
        }
    }
}
