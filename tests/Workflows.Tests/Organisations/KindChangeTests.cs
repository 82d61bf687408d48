using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Workflows.Tests.Organisations;

/// <summary>An organisation that becomes one of another kind: the army's cell that is the police's from July on.</summary>
public sealed class KindChangeTests
{
    private static readonly DateOnly Changed = new(2026, 7, 1),
        Today = new(2026, 12, 17);
    private static readonly Organisation Army = ATree.Directory().Get(new(15)) with { Kind = OrganisationKinds.Army };

    private static OrganisationDecision Edit(Organisation one, string? kind, DateOnly? from)
    {
        var seen = OrganisationProfile.Of(one, Today);
        return OrganisationActs.Decide(
            new EditOrganisation(one.Id, seen, seen with { Kind = kind }, from, Reason: "Ghi nhầm"),
            new(ATree.Directory().Replacing([one], []), Today, Instant.StartOf(Today))
        );
    }

    [Fact]
    public void It_keeps_the_kind_that_it_had_for_the_days_before()
    {
        var police = Edit(Army, OrganisationKinds.Police, Changed).Organisations.Single();
        (police.KindAt(Changed.AddDays(-1)), police.KindAt(Changed), police.Kind).ShouldBe(
            (OrganisationKinds.Army, OrganisationKinds.Police, OrganisationKinds.Police)
        );
        police.MarksAt(Changed.AddDays(-1)).ShouldBeEmpty("what it was is no mark");

        var later = Edit(police, null, Today).Organisations.Single();
        (later.KindAt(Changed.AddDays(-1)), later.KindAt(Changed), later.KindAt(Today)).ShouldBe(
            (OrganisationKinds.Army, OrganisationKinds.Police, null)
        );
        Edit(police, OrganisationKinds.Other, Changed.AddDays(-1))
            .Refusal!.Errors["from"][0]
            .Vi.ShouldBe("Đã ghi một thay đổi từ 01/07/2026; đề nghị chọn ngày từ đó trở đi.");
    }

    [Fact]
    public void A_kind_that_was_wrong_or_had_not_been_said_holds_for_all_days()
    {
        Edit(Army, OrganisationKinds.Police, null)
            .Organisations.Single()
            .KindAt(new(2026, 1, 1))
            .ShouldBe(OrganisationKinds.Police);
        Edit(Army with { Kind = null }, OrganisationKinds.Police, Changed)
            .Organisations.Single()
            .KindAt(new(2026, 1, 1))
            .ShouldBe(OrganisationKinds.Police);
    }

    [Fact]
    public void A_list_changes_it_from_the_day_of_the_list_on()
    {
        var followed = new ListedOrganisation(Army.Code, false, Army.Name, null, Kind: OrganisationKinds.Police).Follow(
            Army,
            null,
            Changed,
            Instant.StartOf(Today)
        );
        (followed.KindAt(Changed.AddDays(-1)), followed.KindAt(Changed)).ShouldBe(
            (OrganisationKinds.Army, OrganisationKinds.Police)
        );
    }
}
