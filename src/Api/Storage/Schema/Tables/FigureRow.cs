using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>The locked figures of an organisation for a period. Rows are only added. A lock that was undone is marked.</summary>
internal sealed class FigureLockRow
{
    public long Id { get; init; }
    public OrganisationId Organisation { get; init; }
    public DateOnly FirstDay { get; init; }
    public DateOnly LastDay { get; init; }
    public Instant At { get; init; }
    public PersonId By { get; init; }

    /// <summary>JSON: the id of a figure, or of a form's cell, → <c>{"n":787,"of":1800}</c>.</summary>
    public required string Figures { get; init; }
    public Instant? UndoneAt { get; init; }
    public PersonId? UndoneBy { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<FigureLockRow>
    {
        public void Configure(EntityTypeBuilder<FigureLockRow> builder)
        {
            builder.ToTable("figure_locks").HasKey(row => row.Id);
            builder.HasIndex(row => new
            {
                row.FirstDay,
                row.LastDay,
                row.Organisation,
            });
        }
    }
}

/// <summary>
/// A number that does not come from cases: a target, or a value typed in with its source. Rows are only added. The latest row of a figure
/// and period is valid.
/// </summary>
internal sealed class FigureEntryRow
{
    public long Id { get; init; }
    public OrganisationId Organisation { get; init; }
    public required string Kind { get; init; }
    public required string Figure { get; init; }
    public DateOnly FirstDay { get; init; }
    public DateOnly LastDay { get; init; }

    /// <summary>Null: the earlier value was withdrawn.</summary>
    public long? Number { get; init; }
    public required string Source { get; init; }
    public Instant At { get; init; }
    public PersonId By { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<FigureEntryRow>
    {
        public void Configure(EntityTypeBuilder<FigureEntryRow> builder)
        {
            builder.ToTable("figure_entries").HasKey(row => row.Id);
            builder.HasIndex(row => new
            {
                row.Organisation,
                row.Figure,
                row.FirstDay,
            });
        }
    }
}
