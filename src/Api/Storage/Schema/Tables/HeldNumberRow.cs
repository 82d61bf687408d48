using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>
/// A number that only one person may have. If two writers assign it at the same moment, the second fails on the key.
/// </summary>
internal sealed class HeldNumberRow
{
    /// <summary>"member" for a member number, or the kind of a record that has a unique number.</summary>
    public required string Kind { get; init; }
    public required string Number { get; init; }

    /// <summary>
    /// 0 for the person who owns the number. For a former member, or the second holder of an old duplicate, it is that
    /// person's id.
    /// </summary>
    public int Sharer { get; init; }
    public PersonId Person { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<HeldNumberRow>
    {
        public void Configure(EntityTypeBuilder<HeldNumberRow> builder)
        {
            builder
                .ToTable("held_numbers")
                .HasKey(row => new
                {
                    row.Kind,
                    row.Number,
                    row.Sharer,
                });
            builder.HasIndex(row => new { row.Person, row.Kind });
            builder.HasIndex(row => row.Sharer).HasFilter("sharer <> 0");
        }
    }
}
