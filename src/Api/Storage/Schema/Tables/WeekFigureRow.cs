using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>The figures of a unit at the beginning of a week. The next brief compares with them.</summary>
internal sealed class WeekFigureRow
{
    public OrganisationId Organisation { get; init; }

    public DateOnly Day { get; init; }

    /// <summary>A JSON object with a number for each figure.</summary>
    public required string Numbers { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<WeekFigureRow>
    {
        public void Configure(EntityTypeBuilder<WeekFigureRow> builder) =>
            builder.ToTable("week_figures").HasKey(row => new { row.Organisation, row.Day });
    }
}
