using System.Text.Json;
using System.Text.RegularExpressions;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Tests.WholeSystem.Storms.Checks;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>A seeded run: people of all units act in one office, and its sums are checked after every act and every night.</summary>
internal sealed partial class Storm(Desk desk)
{
    private const int WorkingDaysOfYear = 250;
    private const int FewestActsADay = 25;
    private const int TimesAsOften = 8;

    private static readonly Dictionary<string, Act> Acts = Act.All.ToDictionary(act => act.Name);

    private readonly Instant beginning = desk.Office.Now;

    /// <summary>The case of the last act. Most acts stay with it, so that features meet in one case.</summary>
    private CaseId? focus;

    /// <summary>Cases whose task has just failed, each with the date of the next attempt.</summary>
    private readonly Dictionary<CaseId, DateOnly> stuck = [];

    public List<Move> Script { get; } = [];

    /// <summary>Is called right after a move that has led to findings.</summary>
    public Func<Finding[], Move, Task>? OnFindings { get; init; }

    /// <summary>The names of the acts that come more often than their weight says.</summary>
    public string[] Often { get; init; } = [];

    /// <summary>Every act happens at least once. A long storm lasts a year.</summary>
    public async Task RunAsync(int seed, int acts)
    {
        var dice = new Dice(seed);
        Act[] byWeight = [.. Act.All.SelectMany(act => Enumerable.Repeat(act, WeightOf(act)))];
        var randomActs = Enumerable.Range(0, Math.Max(0, acts - Act.All.Length)).Select(_ => dice.OneOf(byWeight));
        var actsADay = Math.Max(FewestActsADay, acts / WorkingDaysOfYear);
        foreach (var (index, act) in dice.Shuffle(randomActs.Concat(Act.All)).Index())
        {
            var about = CaseFor(act, dice);
            await PlayAsync(
                new(act.Name, dice.Between(1, 99_999), about is null ? null : desk.Cases.LabelOf(about.Id))
            );
            if (act.Name == WorkActs.Work && desk.Cases[about!.Id].Version == about.Version)
                stuck[about.Id] = desk.Office.Today.AddDays(dice.Between(3, 40));
            if ((index + 1) % actsADay == 0)
                await PlayAsync(Move.Night);
        }
        await EndAsync();
    }

    public async Task ReplayAsync(IEnumerable<Move> script)
    {
        foreach (var move in script)
            await PlayAsync(move);
        await EndAsync();
    }

    /// <summary>Every entry that was written, with labels in place of ids. Two runs of one seed give the same lines.</summary>
    public async Task<List<string>> EventsAsync()
    {
        var lines = new List<string>();
        foreach (var @case in desk.Cases.All)
        {
            var entries = (await desk.Cases.ReadAsync(@case.Id)).Entries.Where(entry => entry.At >= beginning);
            var written = entries.Select(entry => JsonSerializer.Serialize(entry, CaseJson.Options));
            lines.AddRange(written.Select(json => $"{desk.Cases.LabelOf(@case.Id)} {Normalise(json)}"));
        }
        return lines;
    }

    /// <summary>The versions on which a case has run are sorted by their random ids, so they are sorted again without them.</summary>
    private string Normalise(string json) =>
        Versions()
            .Replace(VolatileValue().Replace(json, StableValue), list =>
                string.Join(',', list.Value.Split(',').Order(StringComparer.Ordinal))
            );

    [GeneratedRegex(@"(?<=""ranOn"":\[)[^\]]*")]
    private static partial Regex Versions();

    /// <summary>The id of a case or of a version or file, or an instant.</summary>
    [GeneratedRegex(@"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\b[0-9a-f]{15,64}\b|\b1\d{12}\b")]
    private static partial Regex VolatileValue();

    private string StableValue(Match found) =>
        long.TryParse(found.Value, out var instant) ? $"{Math.Max(instant, beginning.Milliseconds)}"
        : Guid.TryParse(found.Value, out var id) ? desk.Cases.LabelOf(new(id))
        : "?";

    private int WeightOf(Act act) => Often.Contains(act.Name) ? act.Weight * TimesAsOften : act.Weight;

    private CaseState? CaseFor(Act act, Dice dice)
    {
        if (act.Fits is null)
            return null;
        var today = desk.Office.Today;
        var definitions = desk.Office.Reference.Definitions;
        if (focus is not { } last || !Fits(desk.Cases[last]) || dice.Chance(12))
        {
            // the procedure comes first: hundreds of ratings must not crowd out one congress
            var fitting = desk.Cases.All.Where(Fits).ToLookup(@case => @case.Procedure);
            var isMistake = fitting.Count == 0 || dice.Chance(3);
            focus = dice.Pick(isMistake ? desk.Cases.All : dice.Pick(fitting)!)!.Id;
        }
        return desk.Cases[focus!.Value];

        bool Fits(CaseState @case) =>
            act.Fits(@case)
            && stuck.GetValueOrDefault(@case.Id) <= today
            && (
                act.AtStep is null
                || @case.WorkItems.Values.Any(item =>
                    act.AtStep(definitions.Find(@case.DefinitionVersion)!.Step(item.Step))
                )
            );
    }

    private async Task PlayAsync(Move move)
    {
        Script.Add(move);
        desk.Office.Findings.Move = Script.Count;
        await (move == Move.Night ? PassNightAsync() : ActAsync(move));
        var found = Array.FindAll(desk.Office.Findings.All, finding => finding.Move == Script.Count);
        if (found.Length > 0 && OnFindings is not null)
            await OnFindings(found, move);
    }

    private async Task ActAsync(Move move)
    {
        var about = move.Case is null ? null : desk.Cases.Find(move.Case);
        // a shortened script may never have opened the case
        if (move.Case is not null && about is null)
            return;

        var dice = new Dice(move.Seed);
        desk.Delivery = dice.Between(1, 20) switch
        {
            1 => Delivery.TwiceWithKey,
            2 when desk.Office.Line is not null => Delivery.LostCommit,
            _ => Delivery.Once,
        };
        try
        {
            await Acts[move.Act].RunAsync(new Turn(desk, dice, about?.Id));
        }
#pragma warning disable CA1031 // it is reported, and the storm goes on to find more
        catch (Exception thrown)
#pragma warning restore CA1031
        {
            desk.Office.Findings.Add(
                $"{move.Act} throws {thrown.GetType().Name}",
                $"after {desk.LastRefusal}: {thrown}"
            );
        }
        desk.Delivery = Delivery.Once;
    }

    private async Task PassNightAsync()
    {
        // leases and remembered sums run out
        await desk.Office.PassAsync(TimeSpan.FromMinutes(2));
        var morning =
            Instant.StartOf(desk.Office.Reference.Calendars.Province.AddWorkingDays(desk.Office.Today, 1))
            + TimeSpan.FromHours(8);
        await desk.Office.Get<IClockAdvance>().MoveToAsync(morning);
        await desk.Office.Get<SearchIndexer>().CatchUpAsync();
        await CheckDayAsync();
    }

    private async Task CheckDayAsync()
    {
        await desk.CheckAsync(await desk.Cases.RefreshAsync());
        var turn = new Turn(desk, new Dice(desk.Office.Today.DayNumber));
        await new PeopleChecks(turn).RunAsync();
        new TimerChecks(turn).Run();
        await new CampaignChecks(turn).RunAsync();
        await desk.Mails.RunAsync();
        await new FigureChecks(turn).RunAsync();
        await new OutsiderChecks(turn).RunAsync();
        await new ReportChecks(turn).RunAsync();
        await new RequestChecks(turn).RunAsync();
        await desk.Papers.CompareAsync(turn.Dice, count: 1);
    }

    private async Task EndAsync()
    {
        await PassNightAsync();
        await desk.Papers.CompareAsync(new Dice(0), count: int.MaxValue);
        var report = await desk.Office.Get<Verification>().RunAsync();
        desk.Office.Findings.AddUnless(report.IsWhole, "verify disagrees", () =>
            VolatileValue().Replace(string.Join('\n', report.Faults), StableValue)
        );
    }
}
