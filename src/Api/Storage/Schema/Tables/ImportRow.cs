using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>A list from a file on its way into the register. It is read, previewed, then confirmed or abandoned, and it can be undone.</summary>
internal sealed class ImportRow
{
    /// <summary>Counted from 1: "đợt nhập 3".</summary>
    public int Number { get; init; }

    /// <summary>organisations or members.</summary>
    public required string Kind { get; init; }
    public required string FileName { get; init; }
    public required string Sha256 { get; init; }

    /// <summary>The staged file; null after it was removed.</summary>
    public string? File { get; init; }
    public PersonId ImportedBy { get; init; }
    public required string ImportedByName { get; init; }

    /// <summary>Real time.</summary>
    public Instant At { get; init; }

    /// <summary>reading, read, refused, confirmed, undone, left.</summary>
    public required string State { get; init; }

    /// <summary>The import may change people and organisations in this organisation and below. It is the importer's own.</summary>
    public OrganisationId Reach { get; init; }

    /// <summary>The organisation that the list belongs to.</summary>
    public OrganisationId Scope { get; init; }

    /// <summary>The day that the list's data refers to. Its changes apply from that day.</summary>
    public DateOnly AsOf { get; init; }

    /// <summary>What was answered and chosen, as JSON.</summary>
    public required string Answers { get; init; }

    /// <summary>Rows by state, as JSON.</summary>
    public required string Counts { get; init; }

    /// <summary>What was found out about the file, or why nothing of it can be used, as JSON.</summary>
    public string? Head { get; init; }

    /// <summary>Lines read so far.</summary>
    public int Progress { get; init; }

    /// <summary>Increases whenever the file is read again or a choice is made.</summary>
    public int Version { get; init; }

    /// <summary>The last row of members' histories that the preview has seen.</summary>
    public long Seen { get; init; }

    /// <summary>The host that is reading the file, and until when it has claimed it. Real time.</summary>
    public string? ReadBy { get; init; }
    public Instant? ReadUntil { get; init; }

    /// <summary>The audit log entries that say who confirmed the import and who undid it.</summary>
    public int? ConfirmedAct { get; init; }
    public int? UndoneAct { get; init; }

    /// <summary>The result of confirming or undoing it, as JSON.</summary>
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

/// <summary>
/// A line of an imported list, with its planned result. A new person is stored here in the register's format, so that confirming only
/// copies rows.
/// </summary>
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

    /// <summary>The person that the line refers to. A new person already has an id.</summary>
    public PersonId? Person { get; init; }

    /// <summary>The last row of the person's history that the preview has seen; null: no person was found.</summary>
    public long? Seen { get; init; }

    /// <summary>What the line says, as JSON, without the personal number.</summary>
    public string? Line { get; init; }

    /// <summary>Differences, reason and choices, as JSON.</summary>
    public string? Told { get; init; }

    /// <summary>The post that the file gives the person: a role and where it is held, or only its text.</summary>
    public string? Post { get; init; }
    public OrganisationId? PostAt { get; init; }
    public string? PostWords { get; init; }

    /// <summary>The line was not undone with the import, because later data depends on it.</summary>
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

    /// <summary>The record as it will be. For a changed organisation, the record as it was before.</summary>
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
