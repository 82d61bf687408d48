using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Running;

namespace Procedures.Api.Application.Papers;

/// <summary>The line of a paper as a page shows it.</summary>
public sealed record ScannedLine(PaperLine Line, string Name, IReadOnlyList<ScanView> Scans);

/// <summary>Attaches photos and scans to the line of a paper. Both the pages and the API use it.</summary>
[Singleton]
public sealed class ScanCommands(CaseQueries cases, PaperQueries papers, CaseCommands commands)
{
    /// <summary>Returns a case with every line that takes scans.</summary>
    public async Task<CaseView?> CaseAsync(Viewer viewer, CaseId id, Language language) =>
        await cases.CaseAsync(viewer, id, language) is { } found
            ? await papers.WithRegisterSheetsAsync(found, viewer, language)
            : null;

    /// <param name="lineId">the paper's id in URLs, or the code of a line of the dossier</param>
    public static ScannedLine? Find(CaseView @case, string lineId)
    {
        if (@case.Papers.FirstOrDefault(candidate => candidate.Id == lineId) is { } paper)
        {
            var name = paper.Number is { } number ? $"{paper.Name} {number}" : paper.Name;
            return new(new(paper.Code, paper.Id), name, paper.Scans ?? []);
        }
        var line = @case.Dossier.FirstOrDefault(candidate => candidate.Code == lineId);
        return line is null ? null : new(new(line.Code), line.Name, line.Scans ?? []);
    }

    public Task<CommandResult> AddAsync(
        Viewer viewer,
        CaseId? id,
        string lineId,
        IEnumerable<string> files,
        Idempotency? idempotency = null
    ) => RunOnLineAsync(viewer, id, lineId, (line, by) => new AddScans(line.Line, [.. files]) { By = by }, idempotency);

    /// <summary>Removes a scan from its line.</summary>
    public Task<CommandResult> RemoveAsync(
        Viewer viewer,
        CaseId? id,
        string lineId,
        string file,
        string reason,
        Idempotency? idempotency = null
    ) =>
        RunOnLineAsync(
            viewer,
            id,
            lineId,
            (line, by) =>
                new TakeOffScan(line.Line, line.Scans.Any(scan => scan.Id == file) ? file : "", reason) { By = by },
            idempotency
        );

    private async Task<CommandResult> RunOnLineAsync(
        Viewer viewer,
        CaseId? id,
        string lineId,
        Func<ScannedLine, Actor, Command> createCommand,
        Idempotency? idempotency
    )
    {
        if (id is not { } caseId || await CaseAsync(viewer, caseId, Language.Vietnamese) is not { } found)
            return CommandResult.Refused(Refusal.NoSuchCase);
        if (Find(found, lineId) is not { } line)
            return CommandResult.Refused(Refusals.NotFound);
        // checked here, because the engine checks no permission once the case has ended
        if (!found.May.Scan)
            return CommandResult.Refused(Refusal.NotAllowed);
        return await commands.RunAsync(viewer, caseId, by => createCommand(line, by), _ => true, idempotency);
    }
}
