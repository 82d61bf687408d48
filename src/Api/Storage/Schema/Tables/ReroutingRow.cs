using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>A change after which open work must be reassigned. The row is deleted when that is done.</summary>
internal sealed class ReroutingRow
{
    public long Id { get; init; }

    /// <summary>A <c>RoutingChangeKind</c>, in lower case.</summary>
    public required string Kind { get; init; }
    public OrganisationId? Organisation { get; init; }

    /// <summary>The people who had the work before, as ids separated by commas.</summary>
    public required string People { get; init; }
    public required string Reason { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<ReroutingRow>
    {
        public void Configure(EntityTypeBuilder<ReroutingRow> builder)
        {
            builder.ToTable("reroutings").HasKey(row => row.Id);
            builder.Property(row => row.Id).ValueGeneratedOnAdd();
        }
    }
}
