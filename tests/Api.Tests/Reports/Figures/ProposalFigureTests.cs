using System.Text.Json.Nodes;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Tests.Register.Imports;
using Procedures.Figures;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reports.Figures;

/// <summary>How many proposals of the grass roots have an answer.</summary>
public sealed class ProposalFigureTests(Installations installations) : IClassFixture<Installations>
{
    [Fact]
    public async Task Proposals_are_counted_by_their_answers_in_the_period_in_which_they_were_raised()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var year = new ABusyYear(office);
        var cell = year.Cells[0];
        await year.OpenAsync("proposal", cell, "answered");
        await year.OpenAsync("proposal", cell, "merged");
        await year.OpenAsync("proposal", cell);
        await year.OpenAsync("proposal", cell, status: CaseStatus.Withdrawn);
        (await CountAsync(office, 2026)).ShouldBe(new(2, 3));
        (await CountAsync(office, 2025)).IsKnown.ShouldBeFalse("nobody raised any");

        // one answer is still to be announced at a meeting; an accusation went to the inspection commission
        await year.DoneAsync(await year.OpenAsync("proposal", cell), "handle", "answer");
        await year.OpenAsync("proposal", cell, "passed-on");
        (await CountAsync(office, 2026)).ShouldBe(new(3, 4));
    }

    [Fact]
    public async Task A_copy_of_the_procedure_feeds_the_figure_by_its_own_outcomes()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var copy = Shipped("our-proposal", 1)
            .ToJsonString()
            .Replace("\"passed-on\"", "\"accusation\"", StringComparison.Ordinal);
        await office.Get<DefinitionStore>().ImportAsync(copy, publish: true);
        var year = new ABusyYear(office);

        await year.OpenAsync("proposal", year.Cells[0]);
        await year.OpenAsync("our-proposal", year.Cells[0], "answered");
        await year.OpenAsync("our-proposal", year.Cells[0], "accusation");

        (await CountAsync(office, 2026)).ShouldBe(new(1, 2));
    }

    [Fact]
    public async Task A_procedure_no_longer_feeds_a_figure_that_is_removed_from_its_definition()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var year = new ABusyYear(office);
        await year.OpenAsync("proposal", year.Cells[0], "answered");
        var edited = Shipped("proposal", 100);
        edited["customProperties"]!["procedure"]!.AsObject().Remove("feeds");

        await office.Get<DefinitionStore>().ImportAsync(edited.ToJsonString(), publish: true);

        (await CountAsync(office, 2026)).IsKnown.ShouldBeFalse();
    }

    private static JsonNode Shipped(string procedure, int version)
    {
        var definition = JsonNode.Parse(
            File.ReadAllText(Path.Combine(Repository.Root, "workflows", "proposal", "workflow.json"))
        )!;
        definition["definitionId"] = procedure;
        definition["id"] = $"{procedure}-{version}";
        definition["version"] = version;
        return definition;
    }

    private static async Task<FigureNumber> CountAsync(Installation office, int year) =>
        FigureCaseStore.NumberOf(
            Figure.Proposals,
            (
                await office
                    .Get<FigureCaseStore>()
                    .ListAsync("/", FigurePeriod.Year(year), office.Get<CaseClock>().Today, Figure.Proposals)
            )[Figure.Proposals]
        );
}
