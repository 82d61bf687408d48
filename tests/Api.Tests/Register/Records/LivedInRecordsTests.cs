using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Register.Records;

/// <summary>The demo with the cases of some months.</summary>
[Collection<WithLivedInDemo>]
[Trait("group", "slow")]
public sealed class LivedInRecordsTests(LivedInHost host)
{
    [Fact, Trait("group", "stress")]
    public async Task No_paper_of_the_demo_changes_with_templates_names_and_rules_of_a_past_day()
    {
        await using var own = new LivedInHost();
        await own.InitializeAsync();
        var before = await own.PrintAllAsync(stored: false);
        before.Count.ShouldBeGreaterThan(50);
        var directory = own.Get<ReferenceDataCache>().Current.Directory;

        await own.ChangeEverythingAsync(await own.AsAsync(Administrator));
        // the demo has frozen its papers at its start, so they are frozen once more after the changes
        var thawed = await own.Get<IDatabase>()
            .WriteAsync([
                new Statement(
                    "insert into papers_to_freeze select distinct case_id, 0 from papers where case_id is not null"
                ).With(),
                new Statement("delete from frozen_papers where at >= (select max(until) from anchors)").With(),
            ]);
        thawed[^1].ShouldBeGreaterThan(50);
        await own.Get<FrozenPapers>().FreezeWaitingAsync();

        (await own.CountAsync("select count(*) from papers_to_freeze")).ShouldBe(0);
        var after = await own.PrintAllAsync(stored: true);
        // the minutes of a count on many cases take corrected names, and nothing else
        foreach (var (found, paper) in await own.PapersAsync())
            if (ListMinutes.IsListMinutes(paper, found.Definition) && $"{found.State.Number} {paper.Id}" is var key)
                after[key] = Regex.Replace(after[key], @"Tên Mới (\d+)", name =>
                    directory.NameOf(new PersonId(int.Parse(name.Groups[1].Value, CultureInfo.InvariantCulture)))!
                );
        after.ShouldHaveSameTextsAs(before);
        await own.ShouldVerifyAsync();
    }

    [Fact]
    public void A_substitute_from_another_cell_does_not_sign_as_the_secretary()
    {
        var today = new DateOnly(2026, 1, 5);
        var directory = host.Get<ReferenceDataCache>().Current.Directory;
        var substitute = directory
            .All.SelectMany(cell => directory.Holders(Roles.CellSecretary, cell.Id, today))
            .First(holder => holder.How == Holder.AsSubstitute);

        var signer = directory.Signer(Roles.CellSecretary, substitute.Organisation, today).ShouldNotBeNull();

        signer.Role.ShouldBe(Roles.CellDeputy);
        signer.Person.ShouldNotBe(substitute.Person);
    }

    /// <summary>Detects a kind of step whose stored form cannot be read or shown again.</summary>
    [Fact]
    public async Task Every_step_that_is_offered_for_correction_or_reopening_has_a_working_preview()
    {
        var pages = await PortalSession.SignInAsync(host, Province);
        var seen = new HashSet<string>();
        await foreach (var row in AllCasesAsync())
        {
            var @case = await host.CaseAsync(row.Text("id"));
            var home = $"/cases/{row.Text("id")}";
            var procedure = @case.GetProperty("procedure").Text("id");
            var may = @case.GetProperty("may");
            foreach (
                var step in may.Items("correct")
                    .Select(step => step.Text("id"))
                    .Where(step => seen.Add($"correct {procedure} {step}"))
            )
            {
                await host.TryAsync(
                        Province,
                        $"/api{home}/correct/{step}/preview",
                        new { data = new { }, reason = "Thử" }
                    )
                    .ProblemAsync(422, "nothing-changed");
                (await pages.GetAsync($"{home}/correct/{step}")).ShouldContain(
                    "name=\"field\"",
                    customMessage: $"{procedure} {step}"
                );
            }
            foreach (
                var step in may.Items("reopenFrom")
                    .Select(step => step.Text("id"))
                    .Where(step => seen.Add($"reopen {procedure} {step}"))
            )
                (await host.GetAsync(Province, $"/api{home}/reopen-from/{step}")).Texts("steps").ShouldNotBeEmpty();
        }
        seen.Count.ShouldBeGreaterThan(50);
    }

    /// <summary>
    /// The author changes the fields that "Sửa" (Edit) offers, except lists. Unless validation refuses the new value,
    /// there must be a way to apply it.
    /// </summary>
    [Theory]
    [InlineData("admission")]
    [InlineData("branch-congress")]
    [InlineData("member-rating")]
    [InlineData("member-discipline")]
    [InlineData("cell-meeting")]
    public async Task No_field_that_the_demo_cases_offer_for_correction_leads_to_a_dead_end(string procedure)
    {
        var offered = new OfferedFields(host);

        await offered.TryAllAsync(procedure);

        offered.Faults.ShouldBeEmpty();
        offered.Accepted.ShouldBeGreaterThan(10);
    }

    [Fact]
    public async Task A_closed_discipline_case_names_somebody_to_whom_a_mistake_is_reported()
    {
        var helps = await new OfferedFields(host).HelpInClosedCasesAsync("member-discipline");

        helps.ShouldNotBeEmpty();
        helps.Where(help => help is { Colleagues: [], Others: [] }).Select(help => help.Why).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_miscount_that_elects_the_same_people_is_corrected_without_a_new_election()
    {
        var congresses = await host.GetAsync(Province, "/api/cases?procedure=branch-congress&state=finished");
        var id = congresses.Items()[0].Text("id");
        var ballot = (await host.CaseAsync(id)).GetProperty("data").GetProperty("elect-committee");
        var counts = JsonNode.Parse(ballot.GetProperty("counts").GetRawText())!.AsArray();
        var leader = counts.MaxBy(row => (int)row!["for"]!)!;
        leader["for"] = (int)leader["for"]! - 1;

        var page = await host.ScreenAsync(Province, $"/cases/{id}/correct/elect-committee?field=counts");
        page.Type($"f.counts[{leader.GetElementIndex()}].for", $"{leader["for"]}").ShouldBeTrue();
        await page.PressMainAsync();

        page.ValueOf("way").ShouldBe("Correct");
    }

    private async IAsyncEnumerable<JsonElement> AllCasesAsync()
    {
        for (var cursor = ""; cursor is not null; )
        {
            var page = await host.GetAsync(Province, $"/api/cases?cursor={Uri.EscapeDataString(cursor)}");
            foreach (var row in page.Items())
                yield return row;
            cursor = page.GetProperty("next").GetString();
        }
    }
}
