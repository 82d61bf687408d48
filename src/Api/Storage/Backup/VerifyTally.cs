namespace Procedures.Api.Storage.Backup;

/// <summary>What a verification has counted and found wrong, in one case or in all.</summary>
internal sealed class VerifyTally
{
    private const int Most = 100;
    private readonly List<string> faults = [];
    private int wrong;

    public int Cases,
        Entries,
        WorkItems,
        Deadlines,
        Mails,
        Papers,
        Meetings,
        MemberRows,
        Anchors;

    public bool IsWrong => wrong > 0;

    public void Add(CaseId id, string fault) => Add($"{id}: {fault}");

    public void Add(string fault)
    {
        wrong++;
        if (faults.Count < Most)
            faults.Add(fault);
    }

    /// <param name="mark">the mark of a need-to-know case; null: the case is reported in full</param>
    public void Add(VerifyTally count, string? mark)
    {
        if (mark is not null)
        {
            if (count.wrong > 0)
                Add($"restricted case {mark}: does not agree with its entries");
            return;
        }
        (Cases, Entries, WorkItems, Deadlines) = (
            Cases + count.Cases,
            Entries + count.Entries,
            WorkItems + count.WorkItems,
            Deadlines + count.Deadlines
        );
        (Mails, Papers, Meetings, MemberRows) = (
            Mails + count.Mails,
            Papers + count.Papers,
            Meetings + count.Meetings,
            MemberRows + count.MemberRows
        );
        Anchors += count.Anchors;
        wrong += count.wrong;
        faults.AddRange(count.faults.Take(Math.Max(0, Most - faults.Count)));
    }

    public VerifyReport Report() =>
        new(Cases, Entries, WorkItems, Deadlines, Mails, Papers, Meetings, MemberRows, Anchors, wrong, [.. faults]);
}
