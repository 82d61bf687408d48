using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Procedures.Definitions;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>An open deadline of a case. Only this table says what is due; no timer is kept in memory.</summary>
internal sealed record DeadlineRow
{
    public CaseId CaseId { get; init; }
    public int Deadline { get; init; }

    /// <summary>Step or span.</summary>
    public required string Of { get; init; }
    public Confidentiality Class { get; init; }
    public bool IsSpan { get; init; }
    public bool IsWait { get; init; }

    /// <summary>It is not a real deadline, only an email to be sent on that day.</summary>
    public bool IsReminder { get; init; }
    public int? WorkItem { get; init; }
    public bool Statutory { get; init; }
    public DateOnly Start { get; init; }
    public DateOnly Due { get; init; }

    /// <summary>The number of working days from the start. Null for another unit or the day of a formula.</summary>
    public int? WorkingDays { get; init; }

    /// <summary>Working days added by extensions and pauses.</summary>
    public int ExtendedBy { get; init; }
    public bool Passed { get; init; }

    /// <summary>Until this day it counts against nobody, because only a corrected rule has made it overdue.</summary>
    public DateOnly? ExcusedUntil { get; init; }

    /// <summary>The deadline is paused.</summary>
    public bool Resting { get; init; }

    /// <summary>When the engine must check it next.</summary>
    public Instant? NextAt { get; init; }

    /// <summary>One host has claimed it until then, and the others skip it. Real time.</summary>
    public Instant? ClaimedUntil { get; init; }
    public required string UnitPath { get; init; }

    /// <summary>Returns the SQL condition that the deadline "d" is not excused on the day in this parameter.</summary>
    public static string IsNotExcusedOn(string day) => $"(d.excused_until is null or d.excused_until < {day})";

    internal sealed class Table : IEntityTypeConfiguration<DeadlineRow>
    {
        public void Configure(EntityTypeBuilder<DeadlineRow> builder)
        {
            builder.ToTable("deadlines").HasKey(row => new { row.CaseId, row.Deadline });
            builder.HasIndex(row => row.NextAt).HasFilter("next_at is not null");
            builder.HasIndex(row => new { row.Due, row.CaseId });
            // a calendar change moves the deadlines that count working days across the changed day
            builder.HasIndex(row => new { row.Due, row.Start }).HasFilter("working_days is not null");
        }
    }
}
