using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Procedures.Definitions;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>A launched step that opens cases for others, with its progress and the data of its launch.</summary>
internal sealed class CampaignRow
{
    /// <summary>The launching case.</summary>
    public CaseId CaseId { get; init; }
    public required string Step { get; init; }
    public required string Name { get; init; }
    public required string DefinitionVersion { get; init; }
    public OrganisationId Organisation { get; init; }
    public Confidentiality Class { get; init; }
    public required string State { get; init; }
    public Instant LaunchedAt { get; init; }

    /// <summary>How many cases there are to open.</summary>
    public int Total { get; init; }

    /// <summary>The event that launched it, as JSON, with the days that were moved since.</summary>
    public required string Launch { get; init; }

    /// <summary>How often a milestone was moved.</summary>
    public int Moves { get; init; }

    /// <summary>How many of these moves the sub-cases have been notified of.</summary>
    public int Told { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<CampaignRow>
    {
        public void Configure(EntityTypeBuilder<CampaignRow> builder)
        {
            builder.ToTable("campaigns").HasKey(row => new { row.CaseId, row.Step });
            builder.HasIndex(row => new { row.LaunchedAt, row.CaseId });
        }
    }
}
