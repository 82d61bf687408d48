using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>One version of a procedure: a draft until it was published once, and never changed after that.</summary>
internal sealed class DefinitionRow
{
    public required string VersionId { get; init; }
    public required string Procedure { get; init; }
    public int Version { get; init; }

    /// <summary>New cases begin with it.</summary>
    public bool Published { get; init; }
    public required string Name { get; init; }
    public required string Json { get; init; }
    public Instant CreatedAt { get; init; }

    /// <summary>Grows with every save, also across versions. It identifies the state that an editor has seen.</summary>
    public int Revision { get; init; }
    public Instant SavedAt { get; init; }
    public PersonId? Author { get; init; }
    public required string AuthorName { get; init; }

    /// <summary>Null: a draft.</summary>
    public Instant? PublishedAt { get; init; }
    public string? Reason { get; init; }

    /// <summary>The shipped version from which it came. Null in a procedure of the office's own.</summary>
    public string? Origin { get; init; }

    /// <summary>For a draft into which an update was merged: the version that held the office's changes.</summary>
    public string? MergedFrom { get; init; }

    /// <summary>For such a draft: its content before the merge, so that the administrator can choose again.</summary>
    public string? BeforeMerge { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<DefinitionRow>
    {
        public void Configure(EntityTypeBuilder<DefinitionRow> builder)
        {
            builder.ToTable("definitions").HasKey(row => row.VersionId);
            builder.HasIndex(row => new { row.Procedure, row.Version }).IsUnique();
            // defaults for rows that are older than the designer
            builder.Property(row => row.Name).HasDefaultValue("");
            builder.Property(row => row.Revision).HasDefaultValue(1);
            builder.Property(row => row.SavedAt).HasDefaultValue(default(Instant));
            builder.Property(row => row.AuthorName).HasDefaultValue("");
        }
    }
}

/// <summary>A workflow as a release shipped it, whether or not it came into force. Its number is the release's own.</summary>
internal sealed class ShippedVersionRow
{
    public required string VersionId { get; init; }
    public required string Procedure { get; init; }
    public int Version { get; init; }
    public required byte[] PackedJson { get; init; }
    public Instant ArrivedAt { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<ShippedVersionRow>
    {
        public void Configure(EntityTypeBuilder<ShippedVersionRow> builder) =>
            builder.ToTable("shipped_versions").HasKey(row => row.VersionId);
    }
}

/// <summary>Records who has a procedure open for editing. It warns the next editor, but blocks nobody.</summary>
internal sealed class DefinitionLockRow
{
    public required string Procedure { get; init; }
    public PersonId Person { get; init; }
    public required string Name { get; init; }
    public Instant Until { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<DefinitionLockRow>
    {
        public void Configure(EntityTypeBuilder<DefinitionLockRow> builder) =>
            builder.ToTable("definition_locks").HasKey(row => row.Procedure);
    }
}

/// <summary>A publication: which version replaced which, and which running cases migrate to it.</summary>
internal sealed class PublicationRow
{
    public required string VersionId { get; init; }
    public required string Procedure { get; init; }

    /// <summary>The version that was published before; null for the first.</summary>
    public string? Previous { get; init; }
    public Instant At { get; init; }
    public PersonId Person { get; init; }

    /// <summary>The request, as JSON: which groups of cases migrate, and which steps replace the removed ones.</summary>
    public required string Asked { get; init; }
    public int Moved { get; init; }

    /// <summary>The cases that could not be migrated, each with its reason, as JSON.</summary>
    public required string Failed { get; init; }
    public Instant? UndoneAt { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<PublicationRow>
    {
        public void Configure(EntityTypeBuilder<PublicationRow> builder)
        {
            builder.ToTable("publications").HasKey(row => row.VersionId);
            builder.HasIndex(row => new { row.Procedure, row.At });
        }
    }
}
