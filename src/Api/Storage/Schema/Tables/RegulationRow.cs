using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>A regulation that the office has uploaded.</summary>
internal sealed class RegulationRow
{
    /// <summary>The id of its file.</summary>
    public required string Id { get; init; }
    public required string Type { get; init; }
    public required string Issuer { get; init; }
    public required string Number { get; init; }
    public DateOnly IssuedOn { get; init; }
    public DateOnly FirstDay { get; init; }
    public string? ReplacesNumber { get; init; }
    public DateOnly? ReplacesDate { get; init; }

    /// <summary>reading, ready, checked, unreadable or secret.</summary>
    public required string State { get; init; }
    public int PagesRead { get; init; }
    public int? Pages { get; init; }
    public int BlankPages { get; init; }

    /// <summary>As JSON; null until it is ready.</summary>
    public string? Clauses { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<RegulationRow>
    {
        public void Configure(EntityTypeBuilder<RegulationRow> builder) =>
            builder.ToTable("regulations").HasKey(row => row.Id);
    }
}

/// <summary>A value that a person has compared with a regulation and left as it was.</summary>
internal sealed class KeptValueRow
{
    public required string Regulation { get; init; }

    /// <summary>The key of the rule.</summary>
    public required string Item { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<KeptValueRow>
    {
        public void Configure(EntityTypeBuilder<KeptValueRow> builder) =>
            builder.ToTable("kept_values").HasKey(row => new { row.Regulation, row.Item });
    }
}
