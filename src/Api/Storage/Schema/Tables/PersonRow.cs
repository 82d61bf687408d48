using System.Linq.Expressions;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>A person in the register, with today's values from the newest rows of the history. Lists search and filter these rows.</summary>
internal sealed class PersonRow
{
    public PersonId Id { get; init; }
    public required string Name { get; init; }
    public required string Search { get; init; }

    /// <summary>Lists of people are ordered by it, byte by byte: <see cref="NameOrder"/>.</summary>
    public required string Sorted { get; init; }
    public DateOnly? BirthDate { get; init; }

    /// <summary>How much of the date of birth is known. An unknown day or month is stored as the first.</summary>
    public KnownPart BirthKnown { get; init; }
    public string? Email { get; init; }

    /// <summary>The identity number. It is kept apart from other data and never appears in a list.</summary>
    public string? PrivateId { get; init; }
    public required string State { get; init; }
    public OrganisationId Cell { get; init; }
    public required string UnitPath { get; init; }
    public DateOnly? JoinDate { get; init; }
    public KnownPart JoinKnown { get; init; }
    public DateOnly? ProbationEnd { get; init; }

    /// <summary>
    /// Appending "" stops SQLite from using the index of states. That index does not help, because nearly everybody is
    /// a member.
    /// </summary>
    public static Expression<Func<PersonRow, bool>> IsMember =>
        row => row.State + "" == MemberStates.Official || row.State + "" == MemberStates.Probationary;

    internal sealed class Table : IEntityTypeConfiguration<PersonRow>
    {
        public void Configure(EntityTypeBuilder<PersonRow> builder)
        {
            builder.ToTable("persons").HasKey(row => row.Id);
            builder.Property(row => row.Id).ValueGeneratedNever();
            builder.HasIndex(row => new { row.UnitPath, row.Search });
            builder.HasIndex(row => new { row.Search, row.BirthDate });
            builder.Property(row => row.Sorted).HasDefaultValue("");
            builder.HasIndex(row => new { row.Sorted, row.Id });
            builder.HasIndex(row => new { row.State, row.ProbationEnd });
            builder.HasIndex(row => new { row.Cell, row.State });
            // the few names with a mark that Unicode cannot join with its letter
            builder.HasIndex(row => row.Sorted).HasFilter("length(name) > length(search)");
        }
    }
}

/// <summary>A period of a person's history, as it was known from a given moment. Rows are only added.</summary>
internal sealed class MemberHistoryRow
{
    public long Id { get; init; }
    public PersonId Person { get; init; }
    public OrganisationId Organisation { get; init; }
    public DateOnly ValidFrom { get; init; }
    public DateOnly? ValidTo { get; init; }
    public Instant RecordedAt { get; init; }

    /// <summary>"case/entry", "import", or "act 12". The last names the audit log entry that says who changed what, and why.</summary>
    public required string Cause { get; init; }
    public required string State { get; init; }
    public DateOnly? VotingFrom { get; init; }

    /// <summary>The cell that lists the person as a guest.</summary>
    public OrganisationId? Host { get; init; }

    /// <summary>The whole record as JSON.</summary>
    public required string Record { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<MemberHistoryRow>
    {
        public void Configure(EntityTypeBuilder<MemberHistoryRow> builder)
        {
            builder.ToTable("member_rows").HasKey(row => row.Id);
            builder.Property(row => row.Id).ValueGeneratedOnAdd();
            builder.HasIndex(row => new { row.Organisation, row.ValidFrom });
            builder.HasIndex(row => row.Person);
            builder.HasIndex(row => row.Host).HasFilter("host is not null");
            builder.HasIndex(row => row.Cause).HasFilter("cause <> 'import'");
        }
    }
}
