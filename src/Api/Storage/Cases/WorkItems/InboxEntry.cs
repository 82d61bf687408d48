using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.WorkItems;

/// <summary>
/// The tabs of an inbox: the person's own work, work shared with others, cases they worked on that wait for others, returned work, and done
/// work.
/// </summary>
public enum InboxBox
{
    Mine,
    Queue,
    Waiting,
    Returned,
    Done,
}

/// <param name="Returned">the items of Mine and Queue that were returned</param>
public sealed record InboxCounts(int Mine, int Queue, int Waiting, int Returned, int Done);

/// <param name="Search">the number and subject of the case, normalised for search</param>
/// <param name="Role">the post through which the person has the item; null if the person does not have it</param>
/// <param name="DraftAt">when the person last saved a draft, in real time; null if there is no draft</param>
public sealed record InboxEntry(
    CaseId Case,
    string Number,
    string Procedure,
    string DefinitionVersion,
    string SubjectName,
    string Search,
    OrganisationId Organisation,
    int WorkItem,
    int Version,
    string Step,
    string? Role,
    string? How,
    DateOnly? Due,
    bool Statutory,
    bool Returned,
    PersonId? ClaimedBy,
    Instant OpenedAt,
    Instant? DoneAt,
    string? Outcome,
    Instant? DraftAt
)
{
    /// <summary>The earliest time limit that applies to it; <see cref="Due"/> is only the step's own day. Null for done or suspended work.</summary>
    public TimeLimit? Binding { get; init; }

    /// <summary>The person whom the case is about, if the register has them.</summary>
    public PersonId? Subject { get; init; }

    public bool IsSuspended { get; init; }

    /// <summary>How secret the item is, taking its case into account.</summary>
    public Confidentiality Class { get; init; }

    /// <summary>The shared sheet that the item is on; null if it has its own page.</summary>
    public SheetKey? Sheet { get; init; }

    /// <summary>Id of the part that is due or was done; null: its step is done in one go.</summary>
    public string? Part { get; init; }
}

/// <summary>Somebody who has an item, through which post and by which right.</summary>
public sealed record InboxAssignee(
    PersonId Person,
    string Name,
    string Role,
    OrganisationId Organisation,
    string How,
    string? UserName
);

/// <param name="Next">cursor of the next page; null on the last, and where all is read at once</param>
public sealed record InboxListing(ImmutableArray<InboxEntry> Items, InboxCounts Counts, string? Next);
