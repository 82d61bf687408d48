using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>
/// A question that waits for its answer, or whose answer the asker has not read. Its text is stored in the case.
/// </summary>
internal sealed class WaitingQuestionRow
{
    public CaseId CaseId { get; init; }
    public required string Question { get; init; }
    public PersonId Asker { get; init; }
    public PersonId Colleague { get; init; }
    public string? Step { get; init; }
    public Instant AskedAt { get; init; }
    public bool AfterClosing { get; init; }
    public bool Answered { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<WaitingQuestionRow>
    {
        public void Configure(EntityTypeBuilder<WaitingQuestionRow> builder)
        {
            builder.ToTable("waiting_questions").HasKey(row => new { row.CaseId, row.Question });
            builder.HasIndex(row => row.Asker);
            builder.HasIndex(row => row.Colleague);
        }
    }
}
