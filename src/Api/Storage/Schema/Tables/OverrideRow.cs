using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>
/// The office's replacement for shipped content (a rule value, competence, a post, a template), valid from a date. Rows are only added.
/// </summary>
internal sealed class OverrideRow
{
    /// <summary>In the order in which they were entered.</summary>
    public int Number { get; init; }
    public required string Kind { get; init; }
    public required string Key { get; init; }
    public DateOnly ValidFrom { get; init; }
    public DateOnly? ValidTo { get; init; }

    /// <summary>JSON; null: the shipped content applies again.</summary>
    public string? Content { get; init; }

    /// <summary>The document, as rule files write it; null: none yet.</summary>
    public string? Basis { get; init; }
    public required string State { get; init; }
    public required string Reason { get; init; }

    /// <summary>The shipped content at the time of the override, as JSON; null: there was none.</summary>
    public string? OverShipped { get; init; }
    public PersonId EnteredBy { get; init; }
    public required string EnteredByName { get; init; }

    /// <summary>Case time.</summary>
    public Instant At { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<OverrideRow>
    {
        public void Configure(EntityTypeBuilder<OverrideRow> builder)
        {
            builder.ToTable("own_entries").HasKey(row => row.Number);
            builder.Property(row => row.Number).ValueGeneratedNever();
        }
    }
}
