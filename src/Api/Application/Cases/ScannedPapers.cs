using Procedures.Api.Application.Shared.Viewing;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>The scans on the lines of a case's papers, read from its history.</summary>
internal sealed class ScannedPapers
{
    private readonly List<(PaperLine Line, int Entry, ScanView Scan)> scans = [];

    public static ScannedPapers From(IEnumerable<CaseEntry> entries)
    {
        var papers = new ScannedPapers();
        foreach (var entry in entries)
        foreach (var @event in entry.Events)
            switch (@event)
            {
                case PaperScanned scanned:
                    papers.scans.AddRange(
                        scanned.Files.Select(file =>
                            (scanned.Line, entry.Number, new ScanView(file, entry.On, entry.PersonName))
                        )
                    );
                    break;
                case ScanTakenOff removal:
                    papers.scans.RemoveAll(scan => scan.Line == removal.Line && scan.Scan.Id == removal.File);
                    break;
                // the paper of a step that was taken back does not exist; the next paper gets its id, so the scans are removed
                case TakenBack back:
                    papers.scans.RemoveAll(scan => scan.Line.Step == back.Step && scan.Entry > back.Before.Version);
                    break;
            }
        return papers;
    }

    public ImmutableArray<ScanView> On(PaperLine line) =>
        [.. scans.Where(scan => scan.Line == line).Select(scan => scan.Scan)];

    /// <summary>Returns the scans of a dossier line, including those of the case's own papers with the same code.</summary>
    public ImmutableArray<ScanView> OnDossier(string code) =>
        [.. scans.Where(scan => scan.Line.Code == code).Select(scan => scan.Scan)];
}
