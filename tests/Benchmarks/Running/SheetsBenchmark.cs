using System.Diagnostics;
using System.Text.Json;
using System.Text.RegularExpressions;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Running;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Tests;

namespace Procedures.Benchmarks.Running;

/// <summary>
/// Shared sheets as people use them, in the published build: 200 rows with fifteen fields each; the ballot of a cell with 200 members; the committee's list of thousands, decided with its quota.
/// The ratings are those that are shipped.
/// </summary>
internal static partial class SheetsBenchmark
{
    private const int Rows = 200,
        Fields = 15,
        Warm = 5,
        Measured = 30;
    private const int MostToSend = 1_000,
        MostToOpen = 500,
        MostToDecide = 5_000;

    public static async Task RunAsync(Databases databases, int listed)
    {
        PublishedProgram.PublishOnce();
        var database = await databases.NewAsync();
        var (committee, cells) = RatedMembers.LargestCommittee;
        var cell = Host
            .Province.Organisations.First(one =>
                one.Types[0].Value == OrganisationTypes.Cell && !cells.Contains(one.Id) && one.Id.Value > 100
            )
            .Id;
        var secretary = AccountOf(Roles.CellSecretary, cell);
        var second = AccountOf(Roles.Teller, cell);
        var deputy = AccountOf(Roles.StandingDeputySecretary, committee);
        var head = AccountOf(Roles.CommitteeSecretary, committee);
        Dictionary<string, JsonElement> ballot,
            list;
        await using (var host = await Host.StartAsync(database))
        {
            MemberRow[] voters = [.. RatedMembers.Moved(Rows, [cell])],
                others = [.. RatedMembers.Moved(listed, cells, after: Rows)];
            // who sits in the committee counts its votes
            var seated = Host
                .Province.BodyMembers.Where(seat => seat.Organisation == committee)
                .Select(seat => seat.Person)
                .ToHashSet();
            await host.SeedAsync(
                beside:
                [
                    .. voters,
                    .. others,
                    .. Host
                        .Province.Members()
                        .Where(member =>
                            seated.Contains(member.Person)
                            && Host.Province.Positions.All(post => post.Person != member.Person)
                        ),
                ]
            );
            await host.Get<DefinitionStore>()
                .ImportAsync(
                    await File.ReadAllTextAsync(
                        Path.Combine(Repository.Root, "workflows", "member-rating", "workflow.json")
                    ),
                    publish: true
                );
            await host.Get<DefinitionStore>().ImportAsync(Wide, publish: true);
            var by = new Actor(secretary.Person, secretary.Name, secretary.Role, secretary.Organisation);
            await host.Runner.OpenManyAsync(
                "wide-sheet",
                [
                    .. Enumerable
                        .Range(1, Rows)
                        .Select(number => new OpenCase(
                            CaseIds.New(),
                            cell,
                            new Subject(Subject.Applicant, null, null, $"Người thứ {number:000}"),
                            CaseJson.Empty
                        )
                        {
                            By = by,
                        }),
                ]
            );
            var members = new RatedMembers(host);
            ballot = await members.HeadAsync((await members.CarryToAsync("cell-vote", voters))[0], second.Person);
            list = await members.HeadAsync((await members.CarryToAsync("decision-vote", others))[0], head.Person);
        }
        // who leads the meeting has no row of his own on the sheet
        ballot[VoteSheetFields.Chair] = JsonSerializer.SerializeToElement(secretary.Person.Value);
        ballot[VoteSheetFields.MinutesTaker] = JsonSerializer.SerializeToElement(
            AccountOf(Roles.CellDeputy, cell).Person.Value
        );
        ballot[GradedFields.Tellers] = JsonSerializer.SerializeToElement(
            new[] { new { member = second.Person.Value } }
        );
        await databases.SettleAsync(database);
        await using var program = await PublishedProgram.StartAsync(database);

        await SheetAsync(
            secretary,
            $"wide-sheet.{cell}",
            $"{Rows} rows, {Fields} fields each",
            Rows,
            MostToSend,
            _ => Enumerable.Range(1, Fields).Select(number => ($"n{number}", $"{number}")),
            [("f.heldOn", "02/03/2026")]
        );
        var came = ballot[VoteSheetFields.Present].GetRawText();
        await SheetAsync(
            secretary,
            $"cell-sitting.{cell}",
            $"a cell's ballot on {Rows} members",
            Rows,
            MostToSend,
            at => [("votes.excellent", at % 5 == 0 ? came : "0"), ("votes.good", at % 5 == 0 ? "0" : came)],
            [.. ballot.SelectMany(field => Typed(field.Key, field.Value))]
        );
        await SheetAsync(
            second,
            $"cell-sitting.{cell}",
            "the same, confirmed",
            Rows,
            MostToSend,
            _ => [],
            [("outcome", "confirm")]
        );
        await SheetAsync(
            deputy,
            $"decision.{committee}",
            $"a list of {Table.Count(listed)}, decided with one count",
            listed,
            MostToDecide,
            _ => [],
            [.. list.SelectMany(field => Typed(field.Key, field.Value))]
        );
        await SheetAsync(
            head,
            $"decision.{committee}",
            "the same, confirmed",
            listed,
            MostToDecide,
            _ => [],
            [("outcome", "confirm")]
        );

        async Task SheetAsync(
            DemoAccount account,
            string sheet,
            string what,
            int rows,
            double most,
            Func<int, IEnumerable<(string Field, string Value)>> own,
            (string, string)[] shared
        )
        {
            using var browser = await program.BrowserAsync(account.UserName);
            var sample = new Sample();
            var page = "";
            var address = new Uri($"/work/sheets/{sheet}", UriKind.Relative);
            for (var i = 0; i < Warm + Measured; i++)
            {
                var asked = Stopwatch.GetTimestamp();
                page = await browser.GetStringAsync(address);
                if (i >= Warm)
                    sample.Add(asked);
            }
            var items = Version()
                .Matches(page)
                .Select(match => (Item: match.Groups[1].Value, Version: match.Groups[2].Value))
                .ToArray();
            if (items.Length != rows)
                throw new InvalidOperationException($"{what}: {items.Length} rows in place of {rows}.");
            using var form = new FormUrlEncodedContent(
                new[]
                {
                    ("_handler", "together"),
                    ("__RequestVerificationToken", Token().Match(page).Groups[1].Value),
                    ("act", "send"),
                }
                    .Concat(shared)
                    .Concat(
                        items.SelectMany(
                            (row, at) =>
                                own(at)
                                    .Select(field => ($"f.{row.Item}.{field.Field}", field.Value))
                                    .Append(($"version.{row.Item}", row.Version))
                                    .Append(($"take.{row.Item}", "true"))
                        )
                    )
                    .Select(pair => KeyValuePair.Create(pair.Item1, pair.Item2))
            );
            var sent = Stopwatch.GetTimestamp();
            using var answer = await browser.PostAsync(address, form);
            var after = await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
            var took = Stopwatch.GetElapsedTime(sent).TotalMilliseconds;
            Limits.Row(
                $"{what}: opened",
                databases,
                sample.Percentile(0.5),
                MostToOpen,
                "ms",
                $"p95 {Table.Ms(sample.Percentile(0.95))} ms, {Table.Size(page.Length)}"
            );
            Limits.Row($"{what}: sent", databases, took, most, "ms");
            if (Version().Count(after) is > 0 and var left)
                throw new InvalidOperationException(
                    $"{what}: {left} rows were not written. {string.Join(' ', Wrong().Matches(after).Take(3).Select(match => System.Net.WebUtility.HtmlDecode(match.Groups[1].Value)))}"
                );
        }
    }

    private static DemoAccount AccountOf(string role, OrganisationId organisation) =>
        Host.Province.Accounts.First(account => account.Role == role && account.Organisation == organisation);

    /// <summary>A value as a form posts it.</summary>
    private static IEnumerable<(string, string)> Typed(string path, JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Array => value
                .EnumerateArray()
                .SelectMany(
                    (row, at) =>
                        row.EnumerateObject().SelectMany(field => Typed($"{path}[{at}].{field.Name}", field.Value))
                )
                .Prepend(($"rows.{path}", $"{value.GetArrayLength()}")),
            JsonValueKind.String => [($"f.{path}", value.GetString()!)],
            _ => [($"f.{path}", value.GetRawText())],
        };

    private static string Wide =>
        $$"""
            { "id": "wide-sheet-1", "definitionId": "wide-sheet", "name": "Phiếu rộng", "version": 1, "isLatest": true, "isPublished": true,
              "customProperties": { "procedure": { "en": { "name": "Wide sheet" }, "prefix": "PR", "subject": "applicant", "class": "B", "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ] } } },
              "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
                { "id": "start", "type": "Elsa.Start" },
                { "id": "work", "type": "Procedures.Task", "metadata": { "displayText": "Ghi số liệu" }, "who": [ { "role": "cell-secretary", "of": "cell" } ], "eventDate": "heldOn",
                  "fields": [ { "id": "heldOn", "type": "date", "vi": "Ngày", "en": "Day", "required": true }, {{string.Join(
                ", ",
                Enumerable.Range(1, Fields).Select(number =>
                    $$"""{ "id": "n{{number}}", "type": "number", "vi": "Số {{number}}", "en": "Number {{number}}", "required": true }"""
                )
            )}} ],
                  "together": { "sheet": "wide-sheet", "header": [ "heldOn" ], "columns": [ {{string.Join(
                ", ",
                Enumerable.Range(1, Fields).Select(number => $"\"n{number}\"")
            )}} ] }, "outcomes": [ { "id": "done", "vi": "Xong", "en": "Done" } ] },
                { "id": "end", "type": "Elsa.Finish", "metadata": { "displayText": "Xong" } } ],
              "connections": [ { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "work", "port": "In" } }, { "source": { "activity": "work", "port": "done" }, "target": { "activity": "end", "port": "In" } } ] } }
            """;

    [GeneratedRegex("name=\"version\\.([^\"]+)\" value=\"(\\d+)\"")]
    private static partial Regex Version();

    [GeneratedRegex("<a href=\"#f-[^\"]*\">([^<]+)</a>")]
    private static partial Regex Wrong();

    [GeneratedRegex("name=\"__RequestVerificationToken\" value=\"([^\"]+)\"")]
    private static partial Regex Token();
}
