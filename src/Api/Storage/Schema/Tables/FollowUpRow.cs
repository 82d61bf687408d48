using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>A leader has followed up with an assignee of overdue work. The key allows it once per person and day.</summary>
internal sealed class FollowUpRow
{
    public PersonId Person { get; init; }

    public DateOnly Day { get; init; }

    public required string LeaderName { get; init; }

    /// <summary>The id of a <see cref="Reports.Leading.FollowUpReply"/>.</summary>
    public required string Asks { get; init; }

    public required string Message { get; init; }

    /// <summary>The figures that it is about, as a JSON list. Null if it is about overdue work only.</summary>
    public string? Figures { get; init; }

    public string? Answer { get; init; }

    public DateOnly? PromisedDay { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<FollowUpRow>
    {
        public void Configure(EntityTypeBuilder<FollowUpRow> builder) =>
            builder.ToTable("urgings").HasKey(row => new { row.Person, row.Day });
    }
}

/// <summary>A late deadline that a follow-up was about.</summary>
internal sealed class FollowedUpWorkRow
{
    public PersonId Person { get; init; }

    public DateOnly Day { get; init; }

    public CaseId CaseId { get; init; }

    public int Deadline { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<FollowedUpWorkRow>
    {
        public void Configure(EntityTypeBuilder<FollowedUpWorkRow> builder)
        {
            builder
                .ToTable("urged_work")
                .HasKey(row => new
                {
                    row.Person,
                    row.Day,
                    row.CaseId,
                    row.Deadline,
                });
            builder.HasIndex(row => row.CaseId);
        }
    }
}
