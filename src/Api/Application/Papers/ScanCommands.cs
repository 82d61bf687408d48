using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Running;
using Procedures.Running;

namespace Procedures.Api.Application.Papers;

/// <summary>The line of a paper as a page shows it.</summary>
public sealed record ScannedLine(PaperLine Line, string Name, IReadOnlyList<ScanView> Scans);

/// <summary>Puts photos and scans on the line of a paper, for pages and the API alike.</summary>
public sealed class ScanCommands(CaseQueries cases, CaseCommands acts)
{
    /// <param name="of">the paper's id in URLs, or the code of a line of the dossier</param>
    public static ScannedLine? Find(CaseView @case, string of) =>
        @case.Papers.FirstOrDefault(paper => paper.Id == of) is { } made
            ? new(
                new(made.Code, made.Id),
                made.Number is { } number ? $"{made.Name} {number}" : made.Name,
                made.Scans ?? []
            )
        : @case.Dossier.FirstOrDefault(line => line.Code == of) is { } asked
            ? new(new(asked.Code), asked.Name, asked.Scans ?? [])
        : null;

    public Task<ActResult> AddAsync(
        Viewer viewer,
        CaseId? id,
        string of,
        IEnumerable<string> files,
        Idempotency? idempotency = null
    ) => DoAsync(viewer, id, of, (line, by) => new AddScans(line.Line, [.. files]) { By = by }, idempotency);

    /// <summary>Removes a scan from its line.</summary>
    public Task<ActResult> TakeOffAsync(
        Viewer viewer,
        CaseId? id,
        string of,
        string file,
        string reason,
        Idempotency? idempotency = null
    ) =>
        DoAsync(
            viewer,
            id,
            of,
            (line, by) =>
                new TakeOffScan(line.Line, line.Scans.Any(scan => scan.Id == file) ? file : "", reason) { By = by },
            idempotency
        );

    private async Task<ActResult> DoAsync(
        Viewer viewer,
        CaseId? id,
        string of,
        Func<ScannedLine, Actor, Command> command,
        Idempotency? idempotency
    ) =>
        id is not { } known || await cases.CaseAsync(viewer, known, Language.Vietnamese) is not { } found
            ? ActResult.No(Refusal.NoSuchCase)
        : Find(found, of) is not { } line ? ActResult.No(Refusals.NotFound)
        // checked here, because the engine checks no right once the case has ended
        : !found.May.Scan ? ActResult.No(Refusal.NotAllowed)
        : await acts.DoAsync(viewer, known, by => command(line, by), _ => true, idempotency);
}
