using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>A paper as it was issued. Rows are only added.</summary>
internal sealed class FrozenPaperRow
{
    /// <summary>The case that issued the paper. For a paper that lists the cases of a campaign, it is the campaign.</summary>
    public CaseId CaseId { get; init; }
    public required string Paper { get; init; }

    /// <summary>How many cases it lists; 0: it is no list. A list gets another row when more cases join its number.</summary>
    public int Listed { get; init; }
    public Instant At { get; init; }

    /// <summary>True if the paper contains nothing from restricted steps.</summary>
    public bool IsOpen { get; init; }

    /// <summary>Packed JSON.</summary>
    public required byte[] Content { get; init; }

    /// <summary>The hash of all other columns. The anchor of its day covers it.</summary>
    public required byte[] Seal { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<FrozenPaperRow>
    {
        public void Configure(EntityTypeBuilder<FrozenPaperRow> builder)
        {
            builder
                .ToTable("frozen_papers")
                .HasKey(row => new
                {
                    row.CaseId,
                    row.Paper,
                    row.Listed,
                });
            builder.HasIndex(row => row.At);
        }
    }
}

/// <summary>An entry whose issued papers are possibly not frozen yet. Entry 0 means all entries from an earlier release.</summary>
internal sealed class PaperToFreezeRow
{
    public CaseId CaseId { get; init; }
    public int Entry { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<PaperToFreezeRow>
    {
        public void Configure(EntityTypeBuilder<PaperToFreezeRow> builder) =>
            builder.ToTable("papers_to_freeze").HasKey(row => new { row.CaseId, row.Entry });
    }
}

/// <summary>What a committee's term is called. The books of papers keep that name when the next term begins.</summary>
internal sealed class TermNameRow
{
    public OrganisationId Organisation { get; init; }
    public DateOnly FirstDay { get; init; }
    public required string Name { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<TermNameRow>
    {
        public void Configure(EntityTypeBuilder<TermNameRow> builder) =>
            builder.ToTable("term_names").HasKey(row => new { row.Organisation, row.FirstDay });
    }
}
