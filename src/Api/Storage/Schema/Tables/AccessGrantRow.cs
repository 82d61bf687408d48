using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Procedures.Running;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>A row of a restricted case's access list (a <see cref="AccessGrant"/>). It stays after the access has ended.</summary>
internal sealed record AccessGrantRow
{
    public CaseId CaseId { get; init; }
    public int Number { get; init; }

    /// <summary>Null: whoever holds an inspection post of the organisation or, if the part is "keeps", a personnel post.</summary>
    public PersonId? Person { get; init; }
    public required string Name { get; init; }
    public required string Role { get; init; }
    public OrganisationId Organisation { get; init; }
    public required string Part { get; init; }
    public string? Step { get; init; }
    public Instant Since { get; init; }
    public Instant? Until { get; init; }
    public string? Why { get; init; }
    public required string By { get; init; }

    public static AccessGrantRow From(CaseId @case, AccessGrant grant, Instant? until) =>
        new()
        {
            CaseId = @case,
            Number = grant.Id,
            Person = grant.Person,
            Name = grant.Name,
            Role = grant.Role,
            Organisation = grant.Organisation,
            Part = grant.As,
            Step = grant.Step,
            Since = grant.Since,
            Until = until,
            Why = grant.Why,
            By = grant.By,
        };

    internal sealed class Table : IEntityTypeConfiguration<AccessGrantRow>
    {
        public void Configure(EntityTypeBuilder<AccessGrantRow> builder)
        {
            builder.ToTable("circle").HasKey(row => new { row.CaseId, row.Number });
            // every list asks which cases the viewer may know
            builder.HasIndex(row => new { row.Person, row.Until });
            builder.HasIndex(row => row.Organisation).HasFilter("person is null");
        }
    }
}

/// <summary>Records that somebody opened a restricted case. A row from an earlier release sums up one hour.</summary>
internal sealed record AccessLogRow
{
    public int Number { get; init; }

    public CaseId CaseId { get; init; }

    /// <summary>When the hour began.</summary>
    public Instant Hour { get; init; }
    public PersonId Person { get; init; }
    public Instant FirstAt { get; init; }
    public Instant LastAt { get; init; }
    public int Times { get; init; }
    public byte[]? Hash { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<AccessLogRow>
    {
        public void Configure(EntityTypeBuilder<AccessLogRow> builder)
        {
            builder.ToTable("looks").HasKey(row => row.Number);
            builder.Property(row => row.Number).ValueGeneratedNever();
            builder.HasIndex(row => new { row.CaseId, row.Hour });
        }
    }
}
