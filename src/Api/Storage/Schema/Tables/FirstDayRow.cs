using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>The date from which a procedure opens cases automatically. Without a row it opens none.</summary>
internal sealed class FirstDayRow
{
    public required string Procedure { get; init; }
    public DateOnly FirstDay { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<FirstDayRow>
    {
        public void Configure(EntityTypeBuilder<FirstDayRow> builder) =>
            builder.ToTable("first_days").HasKey(row => row.Procedure);
    }
}
