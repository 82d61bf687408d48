using System.Security.Cryptography;
using System.Text;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Storms;

/// <summary>The files that a storm leaves in <c>artifacts/storms</c>.</summary>
internal sealed class StormReport(int seed, Storm storm, Desk desk)
{
    private static readonly string Folder = Path.Combine(Repository.Root, "artifacts", "storms");

    /// <summary>How quick it was, how far it came, and a hash of all its events.</summary>
    public async Task WriteAsync(TimeSpan took)
    {
        var acts = storm.Script.Count(move => move != Move.Night);
        var events = await storm.EventsAsync();
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', events))));
        string[] lines =
        [
            $"{acts} acts until {desk.Office.Today:O}, {took.TotalSeconds:0} s, {acts / took.TotalSeconds:0} acts a second",
            $"{events.Count} entries in {desk.Cases.All.Count()} cases, hash {hash[..16]}",
            "",
            "accepted\tsent\troute\trefused as",
            .. RouteLines(),
            "",
            "finished\topened\tsteps done\tprocedure",
            .. ProcedureLines(),
        ];
        Directory.CreateDirectory(Folder);
        await File.WriteAllLinesAsync(Path.Combine(Folder, $"{seed}.txt"), lines);
        if (Environment.GetEnvironmentVariable("EVENTS") == "write")
            await File.WriteAllLinesAsync(Path.Combine(Folder, $"{seed}.events"), events);
    }

    /// <returns>the path of the file</returns>
    public async Task<string> KeepAsync(Move[] script)
    {
        var file = Path.Combine(Folder, $"{seed}.moves");
        await File.WriteAllLinesAsync(file, script.Select(move => $"{move}"));
        return file;
    }

    private IEnumerable<string> RouteLines()
    {
        var writing = desk.Office.Routes.Where(route => !route.IsPage && !route.IsRead).ToArray();
        return from sent in desk.Sent
            group sent by writing.FirstOrDefault(route => route.Takes(sent.Path))?.Pattern into route
            orderby route.Key
            let refusals = route.Select(sent => sent.Refusal).OfType<string>().Distinct()
            select $"{route.Count(sent => sent.Refusal is null)}\t{route.Count()}\t{route.Key}\t{string.Join(' ', refusals)}";
    }

    private IEnumerable<string> ProcedureLines() =>
        from @case in desk.Cases.All
        group @case by @case.Procedure into cases
        let steps = cases.SelectMany(@case => @case.Visits.Keys).Distinct().Count()
        select $"{cases.Count(@case => @case.Status == CaseStatus.Finished)}\t{cases.Count()}\t{steps}\t{cases.Key}";
}
