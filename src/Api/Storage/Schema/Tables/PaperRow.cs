using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Procedures.Papers;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>A number in a register of papers. It is never reused, and a lapsed paper keeps it.</summary>
public sealed record PaperRow
{
    public OrganisationId Issuer { get; init; }
    public required string Series { get; init; }

    /// <summary><see cref="PaperBook.Begins"/></summary>
    public int Book { get; init; }
    public required string Number { get; init; }

    /// <summary>The digits with which the number begins; the next paper of the series gets the next one.</summary>
    public int Serial { get; init; }

    /// <summary>Null: no case issued the paper. The office entered it directly in the register.</summary>
    public CaseId? CaseId { get; init; }
    public required string Code { get; init; }
    public required string Step { get; init; }
    public DateOnly PaperDate { get; init; }
    public bool Lapsed { get; init; }

    // The columns below belong to the register of papers. None of them is in the entries of a case.

    /// <summary>Null if a case has issued the paper, and nobody has changed its row.</summary>
    public PaperState? State { get; init; }

    /// <summary>The paper's name in the URLs of the case; null: its details have not been copied to this row yet.</summary>
    public string? Paper { get; init; }

    /// <summary>The kind of paper. The series does not say it: QĐ means both quyết định and quy định.</summary>
    public string? Kind { get; init; }
    public string? About { get; init; }
    public string? Signer { get; init; }
    public string? Recipients { get; init; }

    /// <summary>Where the signed paper is kept.</summary>
    public string? KeptAt { get; init; }
    public string? Remark { get; init; }

    /// <summary>The last day of a number that is held.</summary>
    public DateOnly? HeldUntil { get; init; }

    /// <summary>The paper that revoked this one, as it is printed.</summary>
    public string? RevokedBy { get; init; }

    /// <summary>The paper that this one revoked.</summary>
    public string? Revokes { get; init; }

    /// <summary>The scan of the signed paper. Never replaced.</summary>
    public string? File { get; init; }

    /// <summary>Its text for searches, without accents and capitals.</summary>
    public string? Search { get; init; }

    /// <summary>The last audit log entry about the paper. It is used to detect a concurrent change.</summary>
    public int? Entry { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<PaperRow>
    {
        public void Configure(EntityTypeBuilder<PaperRow> builder)
        {
            builder
                .ToTable("papers")
                .HasKey(row => new
                {
                    row.Issuer,
                    row.Series,
                    row.Book,
                    row.Number,
                });
            builder.HasIndex(row => row.CaseId);
            builder.HasIndex(row => row.Serial);
            builder.HasIndex(row => row.File).HasFilter("file is not null");
            // a book is read in order of its numbers, and every new paper needs the last number
            builder.HasIndex(row => new
            {
                row.Issuer,
                row.Series,
                row.Book,
                row.Serial,
            });
        }
    }
}

/// <summary>The data of a book, apart from its papers.</summary>
internal sealed class PaperBookRow
{
    public OrganisationId Issuer { get; init; }
    public required string Series { get; init; }

    /// <summary><see cref="PaperBook.Begins"/></summary>
    public int Book { get; init; }

    /// <summary>The last number that was used before the program began to number this book.</summary>
    public int Last { get; init; }

    /// <summary>Nothing is written into it from then on.</summary>
    public Instant? ClosedAt { get; init; }
    public string? ClosedBy { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<PaperBookRow>
    {
        public void Configure(EntityTypeBuilder<PaperBookRow> builder) =>
            builder
                .ToTable("paper_books")
                .HasKey(row => new
                {
                    row.Issuer,
                    row.Series,
                    row.Book,
                });
    }
}

/// <summary>The last number given to cases of a prefix in a year.</summary>
internal sealed class CaseNumberRow
{
    public required string Prefix { get; init; }
    public int Year { get; init; }
    public int Last { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<CaseNumberRow>
    {
        public void Configure(EntityTypeBuilder<CaseNumberRow> builder) =>
            builder.ToTable("case_numbers").HasKey(row => new { row.Prefix, row.Year });
    }
}
