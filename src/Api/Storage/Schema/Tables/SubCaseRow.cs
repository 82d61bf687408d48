using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Procedures.Campaigns;

namespace Procedures.Api.Storage.Schema.Tables;

/// <summary>
/// A subject in the scope of a campaign, with the progress of its case. The campaign's board and lists read these rows and never the cases.
/// The row is written in the commits of the launching case and of the sub-case.
/// </summary>
public sealed record SubCaseRow
{
    /// <summary>
    /// In this order: has no case yet; has an open case; counts as done; ended without being done; gets no case; was removed from the
    /// scope.
    /// </summary>
    public const string Planned = "planned",
        Open = "open",
        Done = "done",
        Ended = "ended",
        Excluded = "excluded",
        Removed = "removed";

    public CaseId Parent { get; init; }
    public required string Step { get; init; }

    /// <summary>A <c>ScopeKey</c>.</summary>
    public long Row { get; init; }
    public CaseId? CaseId { get; init; }
    public OrganisationId Organisation { get; init; }
    public PersonId? Person { get; init; }
    public required string UnitPath { get; init; }

    /// <summary>Under which grassroots organisation it is counted.</summary>
    public OrganisationId Grassroots { get; init; }
    public required string State { get; init; }

    /// <summary>Came into the scope after the launch.</summary>
    public bool Added { get; init; }

    /// <summary>Why the subject has no case or was removed: an id from the workflow, or a sentence.</summary>
    public string? Reason { get; init; }
    public string? Result { get; init; }
    public DateOnly? DoneOn { get; init; }

    /// <summary>The step after which it stopped being done.</summary>
    public string? UndoneBy { get; init; }

    /// <summary>Which conditions of the campaign's structure hold, a bit for each; null: none.</summary>
    public int? Structure { get; init; }

    /// <summary>The values shown beside it in its unit's table, as JSON by column.</summary>
    public string? Shown { get; init; }

    /// <summary>A milestone was reached after its day.</summary>
    public bool Late { get; init; }

    /// <summary>The first day on which something will be late.</summary>
    public DateOnly? NextDue { get; init; }

    /// <summary>Columns due_1 … and reached_1 …, in the order of the workflow.</summary>
    public ImmutableArray<MilestoneDay> Milestones { get; init; } = [];

    internal sealed class Table : IEntityTypeConfiguration<SubCaseRow>
    {
        public void Configure(EntityTypeBuilder<SubCaseRow> builder)
        {
            builder
                .ToTable("sub_cases")
                .HasKey(row => new
                {
                    row.Parent,
                    row.Step,
                    row.Row,
                });
            builder.Ignore(row => row.Milestones);
            for (var number = 1; number <= Campaign.MaxMilestones; number++)
            {
                builder.Property<DateOnly?>($"Due_{number}");
                builder.Property<DateOnly?>($"Reached_{number}");
            }
            // a case has a row in each campaign that opened or adopted it
            builder.HasIndex(row => row.CaseId);
            // for one unit of a campaign, and for what is late in it
            builder.HasIndex(row => new
            {
                row.Parent,
                row.UnitPath,
                row.Row,
            });
            builder
                .HasIndex(row => new
                {
                    row.Parent,
                    row.Step,
                    row.UnitPath,
                    row.Row,
                })
                .HasFilter("state = 'done'");
            builder.HasIndex(row => new { row.Parent, row.NextDue }).HasFilter("next_due is not null");
        }
    }
}

/// <summary>
/// The count of a campaign's sub-cases in one column, for one grassroots organisation. It is updated with each sub-case. Each commune has
/// its own rows, so communes never wait for each other.
/// </summary>
internal sealed class SubCaseCountRow
{
    public CaseId Parent { get; init; }
    public required string Step { get; init; }

    /// <summary>The grassroots organisation.</summary>
    public OrganisationId Organisation { get; init; }

    /// <summary>See <c>SubCaseStatements</c>.</summary>
    public required string Counted { get; init; }
    public int N { get; init; }

    internal sealed class Table : IEntityTypeConfiguration<SubCaseCountRow>
    {
        public void Configure(EntityTypeBuilder<SubCaseCountRow> builder) =>
            builder
                .ToTable("sub_case_counts")
                .HasKey(row => new
                {
                    row.Parent,
                    row.Step,
                    row.Organisation,
                    row.Counted,
                });
    }
}
