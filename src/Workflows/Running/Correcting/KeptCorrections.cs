namespace Procedures.Running;

/// <summary>The corrections that stay valid when a case is reopened from an entry: later corrections of earlier steps and papers.</summary>
public sealed class KeptCorrections
{
    private readonly List<CaseEntry> entries = [];
    private readonly List<(CaseEntry Entry, PaperIssued Issued)> papers = [];

    /// <param name="since">the first entry that becomes void</param>
    public KeptCorrections(IReadOnlyList<CaseEntry> history, int since)
    {
        var earlierPapers = history
            .Where(entry => entry.Number < since)
            .SelectMany(entry => entry.Events.OfType<PaperIssued>())
            .Select(issued => issued.Paper)
            .ToList();
        foreach (var entry in history.Where(entry => entry.Number >= since))
        foreach (var @event in entry.Events)
            if (@event is StepCorrected corrected && corrected.Entry < since)
            {
                entries.Add(entry);
            }
            else if (@event is PaperIssued issued && earlierPapers.Exists(issued.Corrects))
            {
                papers.Add((entry, issued));
                // a correcting paper may be corrected in turn
                earlierPapers.Add(issued.Paper);
            }
            else if (@event is CaseRewound { KeepsCorrections: false } rewound)
            {
                entries.RemoveAll(voided => voided.Number >= rewound.Entry);
                papers.RemoveAll(voided => voided.Entry.Number >= rewound.Entry);
            }
    }

    /// <summary>The ids of the steps whose corrections stay.</summary>
    public IEnumerable<string> Steps => entries.Select(entry => CorrectionIn(entry).Step).Distinct();

    /// <summary>Whether an entry holds a correction that stays.</summary>
    public bool Contains(int entry) =>
        entries.Exists(kept => kept.Number == entry) || papers.Exists(kept => kept.Entry.Number == entry);

    internal bool Contains(IssuedPaper paper) =>
        papers.Exists(kept => kept.Issued.Paper == paper with { Lapsed = false });

    /// <summary>Returns an earlier state with the corrections of its steps.</summary>
    internal CaseState ApplyTo(CaseState earlier)
    {
        foreach (var entry in entries)
        {
            var correction = CorrectionIn(entry);
            if (earlier.Visits.GetValueOrDefault(correction.Step)?.Number != correction.Entry)
                continue;
            var effects = entry.Events.OfType<RegisterChanged>().SelectMany(change => change.Effects);
            earlier = correction.ApplyTo(earlier) with
            {
                Subject = SubjectCorrections.Apply(earlier.Subject, effects),
                Title = entry.Events.OfType<CaseNamed>().LastOrDefault()?.Title ?? earlier.Title,
            };
        }
        return earlier;
    }

    private static StepCorrected CorrectionIn(CaseEntry entry) => entry.Events.OfType<StepCorrected>().First();
}
