using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>A PDF of an issued paper: the one that is handed out for signing, or a signed one. Only a file that waits for its signer is ever removed.</summary>
internal sealed class SignedFileRow
{
    /// <summary>
    /// The keyed hash of the paper's issuer, number and text. All cases of a list share it. A file that waits for its
    /// signer has the key of its task instead.
    /// </summary>
    public required string Paper { get; init; }

    /// <summary>The SHA-256 of a signed file, or "original".</summary>
    public required string Id { get; init; }

    public CaseId CaseId { get; init; }

    /// <summary>JSON: who uploaded it, and what the check found. The original has none.</summary>
    public string? Report { get; init; }

    public required byte[] Content { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<SignedFileRow>
    {
        public void Configure(EntityTypeBuilder<SignedFileRow> builder) =>
            builder.ToTable("signed_files").HasKey(row => new { row.Paper, row.Id });
    }
}
