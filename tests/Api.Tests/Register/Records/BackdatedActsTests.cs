using System.Text.Json;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Register.Records;

/// <summary>Backdated register changes and their corrections, in a seeded random order.</summary>
[Trait("group", "slow")]
public sealed class BackdatedActsTests : IAsyncLifetime
{
    private const int Days = 120,
        CheckEvery = 50;
    private static readonly DateOnly Today = DemoProvince.Start,
        First = Today.AddDays(-Days);

    private readonly AHost host = new();
    private readonly List<int> committees = [DemoProvince.Commune.Value],
        cells = [],
        members = [];
    private Random random = null!;

    public ValueTask InitializeAsync() => host.InitializeAsync();

    public ValueTask DisposeAsync() => host.DisposeAsync();

    [Fact]
    public Task Two_thousand_acts_leave_a_tree_and_every_member_in_a_cell_on_every_day() =>
        PlayAsync(seed: 31, acts: 2_000);

    [Theory, InlineData(1), InlineData(2), Trait("group", "stress")]
    public Task Other_seeds_also_leave_a_tree_and_every_member_in_a_cell(int seed) => PlayAsync(seed, acts: 2_000);

    private async Task PlayAsync(int seed, int acts)
    {
        random = new(seed);
        var officer = await host.AsAsync(Province);
        var acceptedByKind = new Dictionary<string, int>();
        for (var number = 1; number <= acts; number++)
        {
            var (kind, address, body) = Next(number);
            using var answer = await officer.PostAsJsonAsync(address, body);
            var description = $"seed {seed}, act {number}: {address} {JsonSerializer.Serialize(body)}";
            ((int)answer.StatusCode).ShouldBeLessThan(500, description);
            var awaitsApproval = (await answer.Content.ReadAsStringAsync()).Contains("awaits-approval");
            if (awaitsApproval)
                await ApproveAsync();
            var isAccepted = answer.IsSuccessStatusCode || awaitsApproval;
            acceptedByKind[kind] = acceptedByKind.GetValueOrDefault(kind) + (isAccepted ? 1 : 0);
            if (isAccepted && kind is "member")
                members.Add(await FindMemberAsync(body));
            if (isAccepted && kind is ("committee" or "cell"))
                (kind == "cell" ? cells : committees).Add((await answer.JsonAsync()).Id("organisation"));
            if (number % CheckEvery == 0)
                (await FaultsAsync()).ShouldBeEmpty(description);
        }
        acceptedByKind.Where(kind => kind.Value == 0).ShouldBeEmpty("every kind of act is taken at times");
    }

    /// <summary>The list of all requests would grow with every act, so only the waiting one is read.</summary>
    private async Task ApproveAsync()
    {
        var tomorrow = host.Get<CaseClock>().Now + TimeSpan.FromDays(1);
        var waiting = await host.Get<AccessRequestStore>().RecentAsync(since: tomorrow);
        await host.ApproveAsync($"/api/approvals/{waiting.Single().Number}");
    }

    /// <summary>An approval does not answer with the id of the member that it adds.</summary>
    private async Task<int> FindMemberAsync(object added)
    {
        var request = JsonSerializer.SerializeToElement(added);
        var ofCell = await host.GetAsync(Province, $"/api/members?organisation={request.Id("cell")}");
        return ofCell.Items().Single(member => member.Text("name") == request.Text("name")).Id();
    }

    private (string Kind, string Address, object Body) Next(int number)
    {
        // the first actions create organisations and members on the first date
        var from = number <= 30 ? First : First.AddDays(random.Next(Days + 1));
        var roll = number switch
        {
            <= 3 => 0,
            <= 10 => 1,
            <= 30 => 4,
            _ => random.Next(100),
        };
        var member = Any(members);
        var cell = Any(cells);
        var committee = Any(committees);
        var organisation = random.Next(3) == 0 && committees.Count > 1 ? Any(committees[1..]) : cell;
        var reason = "Ghi nhầm";
        var paperNumber = "1-QĐ/ĐU";
        var paperDate = from;
        return roll switch
        {
            < 1 => Founding("committee", "sectional-committee"),
            < 4 => Founding("cell", "cell"),
            < 8 => (
                "member",
                "/api/members",
                new
                {
                    name = $"Đảng Viên Thử {number}",
                    birthDate = "1980",
                    joinDate = "2005",
                    state = "official",
                    cell,
                    from,
                }
            ),
            < 30 => OfMember(
                "move",
                new
                {
                    to = cell,
                    from,
                    paperNumber,
                    paperDate,
                }
            ),
            < 36 => OfMember(
                "end",
                new
                {
                    state = random.Next(2) == 0 ? "deceased" : "left",
                    from,
                    paperNumber,
                    paperDate,
                }
            ),
            < 44 => OfMember("undo-end", new { reason }),
            < 50 => OfMember("redate-end", new { from, reason }),
            < 57 => OfMember("undo-move", new { reason }),
            < 65 => OfMember("redate-move", new { from, reason }),
            < 68 => OfMember("correct", new { cell, reason }),
            < 69 => OfMember("join", new { sameAs = Any(members), reason }),
            < 70 => OfMember("remove", new { reason }),
            < 75 => OfMember("undo-removal", new { reason }),
            < 84 => OfOrganisation("move", new { parent = committee, from }),
            < 90 => OfOrganisation(
                "end",
                new { lastDay = from, into = cells.Contains(organisation) ? Any(cells) : committee }
            ),
            < 91 => (
                "dissolve",
                $"/api/organisations/{cells[^1]}/end",
                new { lastDay = Today.AddDays(-random.Next(10)) }
            ),
            _ => OfOrganisation("restore", new { reason }),
        };

        (string, string, object) Founding(string kind, string type) =>
            (
                kind,
                "/api/organisations",
                new
                {
                    name = $"Tổ chức thử {number}",
                    code = $"T.{number}",
                    type,
                    parent = committee,
                    from,
                }
            );
        (string, string, object) OfMember(string act, object body) =>
            ($"member {act}", $"/api/members/{member}/{act}", body);
        (string, string, object) OfOrganisation(string act, object body) =>
            ($"organisation {act}", $"/api/organisations/{organisation}/{act}", body);
    }

    private int Any(List<int> ids) => ids.Count == 0 ? 0 : ids[random.Next(ids.Count)];

    /// <summary>Looks at each day by itself, without the checks of the product.</summary>
    private async Task<List<string>> FaultsAsync()
    {
        var directory = (await host.Get<ReferenceDataCache>().RefreshAsync()).Directory;
        var now = host.Get<CaseClock>().Now;
        var days = Enumerable.Range(0, Days + 2).Select(First.AddDays).ToArray();
        var faults = new List<string>();
        foreach (var id in committees.Concat(cells))
            faults.AddRange(
                days.Where(day => directory.Get(new(id)).Exists(day) && !IsConnectedToRoot(directory, new(id), day))
                    .Take(1)
                    .Select(day => $"organisation {id} on {day}")
            );
        await host.Get<MemberHistoryStore>()
            .ForEachAsync(
                history =>
                {
                    if (!members.Contains(history[0].Person.Value))
                        return;
                    var known = days.Select(day => (Day: day, Record: MemberHistory.AsOf(history, day, now)))
                        .SkipWhile(on => on.Record is null);
                    var lost = known.Where(on =>
                        on.Record is null || (on.Record.IsMember && !directory.Get(on.Record.Cell).Exists(on.Day))
                    );
                    faults.AddRange(
                        lost.Take(1)
                            .Select(on =>
                                $"member {history[0].Person} on {on.Day} in {on.Record?.Cell}: {string.Join("; ", history.Select(row => $"{row.Cause} {row.Record.State}@{row.Cell} {row.ValidFrom:MM-dd}–{row.ValidTo:MM-dd}"))}"
                            )
                    );
                },
                default
            );
        return faults;
    }

    private static bool IsConnectedToRoot(OrganisationDirectory directory, OrganisationId id, DateOnly day)
    {
        var seen = new HashSet<OrganisationId>();
        while (id != directory.Root)
        {
            var parent = directory.Get(id).Parents.SingleOrDefault(row => row.Covers(day))?.Value;
            if (
                !seen.Add(id)
                || parent is not { } above
                || !directory.Get(above).Exists(day)
                || OrganisationTypes.IsCell(directory.TypeAt(above, day))
            )
                return false;
            id = above;
        }
        return true;
    }
}
