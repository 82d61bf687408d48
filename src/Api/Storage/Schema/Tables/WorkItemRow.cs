using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>A task, open or past.</summary>
internal sealed record WorkItemRow
{
    public const string Open = "open",
        Done = "done",
        Closed = "closed";

    public CaseId CaseId { get; init; }
    public int Item { get; init; }
    public required string Step { get; init; }
    public Confidentiality Class { get; init; }
    public required string State { get; init; }
    public int Version { get; init; }
    public PersonId? ClaimedBy { get; init; }
    public bool Returned { get; init; }
    public Instant OpenedAt { get; init; }
    public Instant? DoneAt { get; init; }
    public PersonId? DoneBy { get; init; }
    public string? Outcome { get; init; }
    public DateOnly? Due { get; init; }
    public bool Statutory { get; init; }
    public required string UnitPath { get; init; }

    /// <summary>The shared sheet that it is on, as the text of a <see cref="SheetKey"/>; null: it has a page of its own.</summary>
    public string? SheetGroup { get; init; }

    /// <summary>Id of the part that is due or was done; null: its step is done in one go.</summary>
    public string? Part { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<WorkItemRow>
    {
        public void Configure(EntityTypeBuilder<WorkItemRow> builder)
        {
            builder.ToTable("work_items").HasKey(row => new { row.CaseId, row.Item });
            builder.HasIndex(row => new { row.DoneBy, row.DoneAt }).HasFilter("done_by is not null");
            // for the agenda of a meeting: the open work on its sheet
            builder.HasIndex(row => row.SheetGroup).HasFilter("sheet_group is not null and state = 'open'");
        }
    }
}

/// <summary>
/// A person who may do a task, and the box of the inbox that shows it. Past rows stay, because they say who has access
/// to a confidential step.
/// </summary>
internal sealed record WorkItemAssigneeRow
{
    /// <summary>In this order: the only assignee; one of several; claimed by somebody else; no longer assigned, or done.</summary>
    public const string Mine = "mine",
        Queue = "queue",
        Taken = "taken",
        Past = "past";

    /// <summary>A value of <see cref="How"/>: the case names the person, so the work does not depend on a post.</summary>
    public const string ByName = "person";

    public CaseId CaseId { get; init; }
    public int Item { get; init; }
    public PersonId Person { get; init; }
    public required string Role { get; init; }
    public OrganisationId Organisation { get; init; }

    /// <summary>Through which right: holder, substitute, deputy, on-behalf, person, colleague.</summary>
    public required string How { get; init; }
    public required string Box { get; init; }
    public bool Returned { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<WorkItemAssigneeRow>
    {
        public void Configure(EntityTypeBuilder<WorkItemAssigneeRow> builder)
        {
            builder
                .ToTable("work_item_assignees")
                .HasKey(row => new
                {
                    row.CaseId,
                    row.Item,
                    row.Person,
                });
            builder.HasIndex(row => new { row.Person, row.Box });
        }
    }
}
