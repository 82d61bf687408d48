using System.Collections.Immutable;
using Procedures.Api.Application.Viewing;
using Procedures.Running;

namespace Procedures.Api.Application.Papers;

/// <summary>What lies on the lines of a case's papers, read from its history.</summary>
internal sealed class ScannedPapers
{
    private readonly List<(PaperLine Line, int Entry, ScanView Scan)> scans = [];

    public static ScannedPapers In(IEnumerable<CaseEntry> entries)
    {
        var read = new ScannedPapers();
        foreach (var entry in entries)
        foreach (var @event in entry.Events)
            switch (@event)
            {
                case PaperScanned scanned:
                    read.scans.AddRange(
                        scanned.Files.Select(file =>
                            (scanned.Line, entry.Number, new ScanView(file, entry.On, entry.PersonName))
                        )
                    );
                    break;
                case ScanTakenOff taken:
                    read.scans.RemoveAll(scan => scan.Line == taken.Line && scan.Scan.Id == taken.File);
                    break;
                // the paper of a step that was taken back has not come about; the next one has its name
                case TakenBack back:
                    read.scans.RemoveAll(scan => scan.Line.Step == back.Step && scan.Entry > back.Before.Version);
                    break;
            }
        return read;
    }

    public ImmutableArray<ScanView> On(PaperLine line) =>
        [.. scans.Where(scan => scan.Line == line).Select(scan => scan.Scan)];

    /// <summary>On a line of the dossier lies also what was scanned of the paper of this code that the case has made.</summary>
    public ImmutableArray<ScanView> OnDossier(string code) =>
        [.. scans.Where(scan => scan.Line.Code == code).Select(scan => scan.Scan)];
}
