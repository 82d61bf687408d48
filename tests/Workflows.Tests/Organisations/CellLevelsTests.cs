using Procedures.Organisations;
using static Procedures.Organisations.OrganisationTypes;

namespace Procedures.Workflows.Tests.Organisations;

/// <summary>The commune stands above the grassroots until the reform, and is a grassroots committee from then on.</summary>
public sealed class CellLevelsTests
{
    private static readonly DateOnly Start = new(2025, 7, 1);
    private static readonly DateOnly Today = new(2026, 3, 3);
    private static readonly DateOnly Reform = new(2026, 7, 26);
    private static readonly OrganisationId Root = new(1);
    private static readonly OrganisationId Commune = new(2);
    private static readonly OrganisationId Committee = new(3);
    private static readonly OrganisationId Hamlet = new(4);
    private static readonly OrganisationId School = new(5);
    private static readonly OrganisationId Founded = new(6);

    private OrganisationDirectory tree = new(
        1,
        [
            Unit(Root, null, Province, Province),
            Unit(Commune, Root, DirectSuperior, GrassrootsCommittee),
            Unit(Committee, Commune, GrassrootsCommittee, SubGrassrootsCommittee),
            Unit(Hamlet, Committee, Cell, Cell),
            Unit(School, Commune, GrassrootsCell, Cell),
        ],
        [],
        [],
        []
    );

    [Theory]
    [InlineData(1, GrassrootsCell, GrassrootsCell)]
    [InlineData(2, GrassrootsCell, Cell)]
    [InlineData(3, Cell, Cell)]
    public void A_new_cell_gets_the_type_of_its_place(int parent, string today, string afterReform)
    {
        Do(new FoundOrganisation(new("Chi bộ Mẫu", "", "", Cell), new(parent), Today));

        tree.TypeAt(Founded, Today).ShouldBe(today);
        tree.TypeAt(Founded, Reform).ShouldBe(afterReform);
    }

    [Fact]
    public void A_cell_that_leaves_its_grassroots_committee_is_a_grassroots_cell_from_that_day()
    {
        var detail = Do(new MoveOrganisation(Hamlet, Commune, Today));

        TypesOf(Hamlet).ShouldBe([Cell, GrassrootsCell, Cell]);
        detail.ShouldContain("Chi bộ cơ sở");
    }

    [Fact]
    public void A_grassroots_cell_that_joins_a_grassroots_committee_is_a_plain_cell_from_that_day()
    {
        Do(new MoveOrganisation(School, Committee, Today));

        TypesOf(School).ShouldBe([GrassrootsCell, Cell, Cell]);
    }

    [Fact]
    public void A_merger_on_the_last_date_of_the_calendar_is_refused()
    {
        var merger = new EndOrganisation(Committee, DateOnly.MaxValue, Commune);

        var decision = OrganisationActs.Decide(merger, new(tree, Today, Instant.StartOf(Today)));

        decision.Refusal.ShouldNotBeNull().Errors.Keys.ShouldContain("lastDay");
    }

    [Fact]
    public void The_cells_of_a_merged_committee_change_their_type_until_the_merger_is_undone()
    {
        Do(new EndOrganisation(Committee, Today.AddDays(-1), Commune));
        TypesOf(Hamlet).ShouldBe([Cell, GrassrootsCell, Cell]);

        Do(new RestoreOrganisation(Committee, "Ghi nhầm"));
        TypesOf(Hamlet).ShouldBe([Cell, Cell, Cell]);
    }

    private string Do(OrganisationAct act)
    {
        var decision = OrganisationActs.Decide(act, new(tree, Today, Instant.StartOf(Today)));
        decision.Refusal.ShouldBeNull();
        tree = tree.Replacing(decision.Organisations, decision.Posts);
        return decision.Detail.Vi;
    }

    /// <summary>Yesterday, today and after the reform.</summary>
    private string[] TypesOf(OrganisationId cell) =>
        [tree.TypeAt(cell, Today.AddDays(-1)), tree.TypeAt(cell, Today), tree.TypeAt(cell, Reform)];

    private static Organisation Unit(OrganisationId id, OrganisationId? parent, string type, string afterReform) =>
        new(
            id,
            $"52.{id}",
            $"Tổ chức Mẫu {id}",
            $"Sample {id}",
            Dated.Since(parent, Start),
            [new(type, Start, Reform.AddDays(-1)), new(afterReform, Reform)],
            [],
            null,
            Start
        );
}
