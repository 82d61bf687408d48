using System.Text.Json;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Storms.Acts;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Tests.WholeSystem.Storms.Checks;

/// <summary>A few random reports each night. Each equals a plain count over the cases that its reader can open.</summary>
internal sealed class ReportChecks(Turn turn)
{
    private const int ViewsEachNight = 4;

    private sealed record Column(string Id, string Type, bool HasSum);

    public async Task RunAsync()
    {
        for (var i = 0; i < ViewsEachNight; i++)
        {
            // most cases are monthly meetings, so the procedure is drawn before the case
            var sample = turn.Dice.Pick(turn.Dice.Pick(turn.Desk.Cases.All.GroupBy(@case => @case.Procedure))!)!;
            var procedure = i == 0 ? ReportActs.MoneyRequest : sample.Procedure;
            var reader = turn.Dice.OneOf(turn.Staff.ProvincialOfficer, turn.Anybody, turn.Staff.HandlerOf(sample));
            await CheckAsync(procedure, reader);
        }
    }

    private async Task CheckAsync(string procedure, PersonId reader)
    {
        await turn.Office.Get<ReportIndexer>().CatchUpAsync();
        var offered = await turn.GetAsync(reader, $"/api/statistics/columns?procedure={procedure}");
        if (!offered.IsDone)
            return;
        Column[] fields =
        [
            .. offered
                .Rows()
                .Select(row => new Column(row.Text("id"), row.Text("type"), row.GetProperty("hasSum").GetBoolean()))
                .Where(column => column.Id.Contains('.')),
        ];
        var cases = await ReadableAsync(procedure, reader);
        Column[] used = [.. fields.Where(column => cases.Any(@case => !ValueOf(@case, column.Id).IsEmpty))];
        string[] sums = [.. turn.Dice.Shuffle(used.Where(column => column.HasSum)).Take(2).Select(column => column.Id)];
        var choices = used.Where(column => column.Type == "choice").Select(column => column.Id);
        var group = turn.Dice.OneOf("month", "result", "status", turn.Dice.Pick(choices) ?? "month");
        var (filter, passes) = AnyFilter(used, cases);

        var address =
            $"/api/statistics/cases?procedure={procedure}&columns=none,{string.Join(',', sums)}&filters={filter}";
        CaseState[] selected = [.. cases.Where(passes)];
        var expected = selected.GroupBy(@case => KeyOf(@case, group)).Select(same => Line(same.Key, [.. same], sums));
        var report = await turn.GetAsync(reader, $"{address}&group={group}");
        Compare(address, expected, report.Rows("groups").Select(row => Line(row, sums)));

        var byUnit = await turn.GetAsync(reader, address);
        Compare(address, [Line(null, selected, sums)], [Line(byUnit.Json.GetProperty("total"), sums)]);
        var inUnits = byUnit.Rows("groups").Sum(row => row.GetProperty("cases").GetInt32());
        Compare(address, [$"{selected.Length}"], [$"{inUnits}"]);
        await CheckOpenTasksAsync(procedure, reader, cases);
    }

    private async Task CheckOpenTasksAsync(string procedure, PersonId reader, List<CaseState> cases)
    {
        var address = $"/api/statistics/steps?procedure={procedure}&version=all";
        var open =
            from @case in cases
            where @case.Status == CaseStatus.Running
            from item in @case.WorkItems.Values
            where !IsRestricted(@case, item.Step)
            select item.Step;
        var steps = (await turn.GetAsync(reader, address))
            .Rows("steps")
            .Where(row => row.GetProperty("open").GetInt32() > 0);
        Compare(
            address,
            open.CountBy(step => step).Select(step => $"{step.Key} {step.Value}"),
            steps.Select(row => $"{row.Text("step")} {row.GetProperty("open")}")
        );
    }

    private async Task<List<CaseState>> ReadableAsync(string procedure, PersonId reader)
    {
        var scope = turn.Staff.ViewerOf(reader).ForReads() with { HidesRestricted = true };
        var counted = turn.Desk.Cases.All.Where(@case =>
            @case.Procedure == procedure
            && @case is { Circle: null, Outcome: not (CaseEnds.Discarded or ClosingReasons.OpenedByMistake) }
            && !@case.Class.IsNeedToKnow()
        );
        var readable = new List<CaseState>();
        foreach (var @case in counted)
            if (await turn.Office.Get<CaseStore>().FindAsync(scope, @case.Id) is not null)
                readable.Add(@case);
        return readable;
    }

    private (string Filter, Func<CaseState, bool> Passes) AnyFilter(Column[] used, List<CaseState> cases)
    {
        if (
            turn.Dice.Chance(25)
            || turn.Dice.Pick(used.Where(field => field.Type is "number" or "date")) is not { } column
        )
            return ("", _ => true);
        var limit = turn.Dice.Pick(cases.Select(@case => ValueOf(@case, column.Id)).Where(value => !value.IsEmpty))!;
        if (turn.Dice.Chance(25))
            return ($"{column.Id}:empty", @case => ValueOf(@case, column.Id).IsEmpty);
        return column.Type == "date"
            ? ($"{column.Id}:ge:{limit.Day:O}", @case => ValueOf(@case, column.Id).Day >= limit.Day)
            : ($"{column.Id}:le:{limit.ToJson()}", @case => ValueOf(@case, column.Id).Number <= limit.Number);
    }

    private string? KeyOf(CaseState @case, string group) =>
        group switch
        {
            "month" => $"{@case.OpenedAt.Day:yyyy-MM}",
            "result" => @case.Outcome,
            "status" => @case.Status.ToString().ToLowerInvariant(),
            _ => ValueOf(@case, group).ToJson()?.ToString(),
        };

    private Value ValueOf(CaseState @case, string path)
    {
        var parts = path.Split('.', 2);
        if (@case.Written.GetValueOrDefault(parts[0]) is not { } visit || IsRestricted(@case, parts[0], visit.Outcome))
            return Value.Empty;
        return Value.GetValue(visit.Data, parts[1]);
    }

    private bool IsRestricted(CaseState @case, string step, string outcome = "") =>
        (@case.RanOn ?? [])
            .Append(@case.DefinitionVersion)
            .Select(version => turn.Office.Reference.Definitions.Find(version)?.Nodes.GetValueOrDefault(step))
            .OfType<HumanStep>()
            .Any(human => human.Class.IsNeedToKnow() || (human.Outcome(outcome)?.Class).IsNeedToKnow());

    private string Line(string? key, CaseState[] cases, string[] sums)
    {
        var totals = sums.Select(path => cases.Sum(@case => ValueOf(@case, path).Number ?? 0));
        return Line(key, cases.Length, totals);
    }

    private static string Line(JsonElement row, string[] sums)
    {
        var totals = sums.Select(path => Value.From(row.GetProperty("sums").GetProperty(path)).Number ?? 0);
        return Line(row.GetProperty("key").GetString(), row.GetProperty("cases").GetInt32(), totals);
    }

    private static string Line(string? key, int count, IEnumerable<decimal> sums) =>
        $"{key} {count} {string.Join(' ', sums.Select(sum => $"{sum:0.####}"))}";

    private void Compare(string address, IEnumerable<string> counted, IEnumerable<string> shown)
    {
        var expected = string.Join("; ", counted.Order(StringComparer.Ordinal));
        var actual = string.Join("; ", shown.Order(StringComparer.Ordinal));
        turn.Office.Findings.AddUnless(expected == actual, "a report differs from the cases", () =>
            $"{address} shows {actual} against {expected}"
        );
    }
}
