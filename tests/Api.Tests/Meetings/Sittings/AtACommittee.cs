using System.Text.Json;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Tests;

namespace Procedures.Api.Tests.Meetings.Sittings;

/// <summary>
/// A commune in April 2027. Its standing committee is A to I, and its full committee has six more.
/// A chairs, B holds the sitting, C confirms, D takes the minutes, and E is the clerk.
/// </summary>
public abstract class AtACommittee(WalkedOffice office) : IClassFixture<WalkedOffice>
{
    protected const int A = 2201,
        B = 2202,
        C = 2203,
        D = 2204,
        E = 2205,
        F = 2206,
        G = 2207,
        H = 2208,
        I = 2209;

    protected static readonly VoteProcedure Praise = new("praise");

    private Officials officials = null!;

    protected WalkedOffice Office => office;
    private protected Preparation Prepare { get; } = new(office.Factory.Services);

    protected static DateOnly April(int day) => new(2027, 4, day);

    protected async Task BeginAsync(int day = 20, ScenarioSubject? subject = null, ScenarioRecord[]? records = null)
    {
        var reference = office.Reference;
        var tables = new SimulationTables(
            reference.Competence,
            reference.Rules,
            reference.Calendars.Province,
            reference.Directory.Known
        );
        // a removal is then decided at a sitting of the standing committee
        var answers = new Dictionary<string, bool> { ["discipline.standing-expels"] = true };
        await office.BeginAsync(
            StartingPoint.OfScene("", new(April(day), Subject: subject, Records: [.. records ?? []]), tables) with
            {
                Answers = answers,
            },
            reference.Definitions.LatestEvenIfOff("member-discipline")!
        );
        officials = new(office.Anonymous);
    }

    /// <summary>Cases of an office's own workflow, which wait for their vote.</summary>
    protected async Task<WorkItemKey[]> VotesAsync(int count, VoteProcedure? procedure = null, int about = 10)
    {
        procedure ??= Praise;
        if (office.Reference.Definitions.Latest(procedure.Id) is null)
            await Prepare.PublishAsync(procedure);
        var votes = new List<WorkItemKey>();
        while (votes.Count < count)
            votes.Add(
                await Prepare.OpenAboutAsync(
                    procedure.Id,
                    Prepare.Holder(procedure.Holder, SceneTree.Commune),
                    about < A ? SceneTree.Cell : SceneTree.Offices,
                    about
                )
            );
        return [.. votes];
    }

    protected Task<WorkItemKey> SittingAsync(params WorkItemKey[] votes) =>
        Prepare.SittingAsync(SceneTree.Commune, votes);

    protected Task<JsonElement> GetAsync(int person, string address) =>
        officials.GetAsync(StartingPoint.UserName(new(person)), address);

    protected Task<HttpResponseMessage> PostAsync(int person, string address, object body, string? key = null) =>
        officials.SendAsync(
            HttpMethod.Post,
            StartingPoint.UserName(new(person)),
            address,
            JsonSerializer.Serialize(body),
            key
        );

    protected Task<HttpResponseMessage> SendAsync(int person, WorkItemKey work, params object?[] form) =>
        PostAsync(person, $"/api/work-items/{work}/complete", new { data = Preparation.Merged(form) });

    protected Task<JsonElement> ConfirmAsync(WorkItemKey work, int second = C) =>
        PostAsync(second, $"/api/work-items/{work}/complete", new { outcome = "confirm" }).JsonAsync();

    protected object Head =>
        new
        {
            meetingDate = office.Today,
            chair = A,
            minutesTaker = D,
            secondPerson = C,
        };

    /// <summary>The first members are present.</summary>
    protected static object Roll(int present, int of = 9) =>
        new
        {
            roll = Enumerable
                .Range(0, of)
                .Select(index => new { member = A + index, state = index < present ? "present" : "absent" }),
        };

    protected static object Items(params IEnumerable<object> items) => new { items, noObjection = true };

    protected static object InBlock(WorkItemKey item) => new { item, way = "block" };

    protected static object Counted(WorkItemKey item, int @for, int against = 0) =>
        new
        {
            item,
            @for,
            against,
        };

    protected static object ByHands(int present, int @for, int against = 0) =>
        new
        {
            form = "member-card",
            present,
            @for,
            against,
            noOpinion = 0,
        };

    /// <summary>B enters a sitting or a single vote, and C confirms it.</summary>
    protected async Task<JsonElement> RecordAsync(WorkItemKey work, params object?[] form)
    {
        await SendAsync(B, work, [Head, .. form]).JsonAsync();
        return await ConfirmAsync(work);
    }

    /// <summary>Records the votes one by one, returns to the moment before, and records them together. Both must leave the same.</summary>
    protected async Task ShouldEqualAsync(WorkItemKey[] votes, Func<Task> alone, Func<Task> together)
    {
        var expected = await RunAndRollBackAsync(async () =>
        {
            await alone();
            return await RecordsAsync(votes);
        });
        await together();
        foreach (var (found, wanted) in (await RecordsAsync(votes)).Zip(expected))
            found.ShouldBe(wanted);
        await office.ShouldVerifyAsync();
    }

    /// <summary>Does something and then returns to the moment before it.</summary>
    protected async Task<T> RunAndRollBackAsync<T>(Func<Task<T>> act)
    {
        using var before = office.TakeSnapshot();
        var result = await act();
        await office.ReturnToAsync(before);
        officials = new(office.Anonymous);
        return result;
    }

    protected async Task<Visit> VoteOfAsync(WorkItemKey vote) =>
        (await office.ReadAsync(vote.Case))
            .State.Visits.Values.Where(visit => visit.Body is not null)
            .MaxBy(visit => visit.Number)!;

    protected async Task ShouldCountAsync(
        WorkItemKey vote,
        string outcome,
        int @base,
        int present,
        int @for,
        int needed = 5
    )
    {
        var visit = await VoteOfAsync(vote);
        (visit.Outcome, visit.Vote!.Base, visit.Data.Id("present"), visit.Vote.For, visit.Vote.Needed).ShouldBe(
            (outcome, @base, present, @for, needed)
        );
    }

    protected async Task<string[]> ItemResultsAsync(WorkItemKey sitting) =>
        [.. (await GetAsync(E, $"/api/cases/{sitting.Case}/agenda")).Items().Select(item => item.Text("fate"))];

    protected static string ReasonNotRecorded(JsonElement answer) =>
        answer.Items("unrecorded").ShouldHaveSingleItem().Text("reason");

    /// <summary>Who did what in each case, with every event, and the state that results.</summary>
    private async Task<List<string>> RecordsAsync(WorkItemKey[] votes)
    {
        var records = new List<string>();
        foreach (var vote in votes)
        {
            var found = await office.ReadAsync(vote.Case);
            var acts = found.Entries.Select(entry => new
            {
                entry.Person,
                entry.On,
                entry.Events,
            });
            records.Add(WithoutLink(JsonSerializer.SerializeToElement(new { acts, found.State }, CaseJson.Options)));
        }
        return records;
    }

    /// <summary>Leaves out the link to the sitting, and sorts the names. The clock runs, so instants are cut to the hour.</summary>
    protected static string WithoutLink(JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => string.Join(
                '\n',
                json.EnumerateObject()
                    .Where(part => part.Name != "sitting")
                    .Select(part => $"{part.Name}: {WithoutLink(part.Value)}")
                    .Order(StringComparer.Ordinal)
            ),
            JsonValueKind.Array => string.Join('\n', json.EnumerateArray().Select(WithoutLink)),
            JsonValueKind.Number when json.TryGetInt64(out var instant) && instant > int.MaxValue =>
                $"{new Instant(instant).InVietnam:yyyy-MM-dd HH}",
            _ => json.ToString(),
        };
}
