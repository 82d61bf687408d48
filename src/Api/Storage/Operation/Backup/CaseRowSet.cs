using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>The rows of one case by key, either as stored or as replayed from its entries.</summary>
internal sealed class CaseRowSet
{
    private readonly Dictionary<int, WorkItemRow> items = [];
    private readonly Dictionary<(int, PersonId), WorkItemAssigneeRow> assignees = [];
    private readonly Dictionary<int, DeadlineRow> deadlines = [];
    private readonly Dictionary<int, AccessGrantRow> grants = [];
    private readonly Dictionary<(OrganisationId, string, int, string), PaperRow> papers = [];

    private readonly Dictionary<(int, OrganisationId, string), MeetingRow> meetings = [];

    /// <summary>An email of the outbox, without its delivery status.</summary>
    public sealed record Envelope(string Kind, Confidentiality Class, PersonId Person, string Name, int? Entry);

    public Dictionary<string, Envelope> Mails { get; } = [];

    public void Put(WorkItemRow row) => items[row.Item] = row;

    public void Put(WorkItemAssigneeRow row) => assignees[(row.Item, row.Person)] = row;

    public void Put(AccessGrantRow row) => grants[row.Number] = row;

    public void Put(DeadlineRow row) => deadlines[row.Deadline] = row;

    public void Put(MeetingRow row) => meetings[(row.Entry, row.Organisation, row.Body)] = row;

    public void Put(PaperRow row) => papers[(row.Issuer, row.Series, row.Book, row.Number)] = row;

    public void Apply(int entry, ProjectedRows rows)
    {
        foreach (var row in rows.WorkItems)
            Put(row);
        foreach (var row in rows.Assignees)
            Put(row);
        foreach (var formerAssignee in rows.FormerAssignees)
            assignees.Remove(formerAssignee);
        foreach (var row in rows.AccessGrants)
            Put(row);
        if (rows.CreatesAccessList)
        {
            foreach (var past in assignees.Where(pair => pair.Value.Box == WorkItemAssigneeRow.Past).ToArray())
                assignees.Remove(past.Key);
            foreach (var done in items.Values.Where(item => item.DoneBy is not null).ToArray())
                Put(done with { DoneBy = null });
        }
        foreach (var ended in rows.EndedDeadlines)
            deadlines.Remove(ended);
        foreach (var row in rows.Deadlines)
            Put(row);
        foreach (var row in rows.Mails)
            Mails.TryAdd(row.Key, new(row.Kind, row.Class, row.Person, row.Name, entry));
        foreach (var issued in rows.PapersEnteredAgain)
            Remove(issued.Replaces!);
        foreach (var row in rows.Papers)
            Put(row);
        foreach (var row in rows.Meetings)
            Put(row);
        foreach (var voided in meetings.Keys.Where(key => key.Item1 >= rows.VoidMeetingsFrom).ToArray())
            meetings.Remove(voided);
        foreach (var code in rows.LapsedPapers)
        foreach (var row in papers.Values.Where(row => row.Code == code).ToArray())
            Put(row with { Lapsed = true });
    }

    private void Remove(IssuedPaper paper)
    {
        foreach (var (key, row) in papers.ToArray())
            if (row.Code == paper.Code && row.Number == paper.Number && row.PaperDate == paper.Date)
                papers.Remove(key);
    }

    public void Compare(CaseRowSet replayed, CaseId id, VerifyTally tally)
    {
        tally.WorkItems += items.Count;
        tally.Deadlines += deadlines.Count;
        tally.Mails += Mails.Count;
        tally.Papers += papers.Count;
        tally.Meetings += meetings.Count;
        Compare(items, replayed.items, "work item", id, tally);
        Compare(assignees, replayed.assignees, "assignee", id, tally);
        Compare(grants, replayed.grants, "access list row", id, tally);
        Compare(deadlines, replayed.deadlines, "deadline", id, tally);
        // Emails from earlier releases name no entry.
        foreach (var (key, stored) in Mails)
            if (stored.Entry is null && replayed.Mails.TryGetValue(key, out var expected))
                replayed.Mails[key] = expected with { Entry = null };
        Compare(Mails, replayed.Mails, "mail", id, tally);
        Compare(papers, replayed.papers, "paper", id, tally);
        // Meetings from earlier releases list no covered duties.
        foreach (var (key, stored) in meetings)
            if (replayed.meetings.TryGetValue(key, out var expected) && stored.Sheet != expected.Sheet)
                replayed.meetings[key] = expected with
                {
                    Sheet = CoveredDuties.WithoutCoveredList(JsonElement.Parse(expected.Sheet)).GetRawText(),
                };
        Compare(meetings, replayed.meetings, "meeting", id, tally);
    }

    private static void Compare<TKey, TRow>(
        Dictionary<TKey, TRow> stored,
        Dictionary<TKey, TRow> replayed,
        string rowKind,
        CaseId id,
        VerifyTally tally
    )
        where TKey : notnull
    {
        foreach (var (key, row) in replayed)
            if (!stored.TryGetValue(key, out var storedRow))
                tally.Add(id, $"{rowKind} {key} is missing");
            else if (!EqualityComparer<TRow>.Default.Equals(storedRow, row))
                tally.Add(id, $"{rowKind} {key} does not match the entries");
        foreach (var key in stored.Keys)
            if (!replayed.ContainsKey(key))
                tally.Add(id, $"{rowKind} {key} is not in any entry");
    }
}
