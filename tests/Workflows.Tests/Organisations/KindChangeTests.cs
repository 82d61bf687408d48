using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Workflows.Tests.Organisations;

/// <summary>An organisation changes its kind: an army cell becomes a police cell in July.</summary>
public sealed class KindChangeTests
{
    private static readonly DateOnly Changed = new(2026, 7, 1),
        Today = new(2026, 12, 17);
    private static readonly Organisation Army = ATree.Directory().Get(new(15)) with { Kind = OrganisationKinds.Army };

    private static OrganisationDecision Edit(Organisation organisation, string? kind, DateOnly? from)
    {
        var seen = OrganisationProfile.From(organisation, Today);
        return OrganisationActs.Decide(
            new EditOrganisation(organisation.Id, seen, seen with { Kind = kind }, from, Reason: "Ghi nhầm"),
            new(ATree.Directory().Replacing([organisation], []), Today, Instant.StartOf(Today))
        );
    }

    [Fact]
    public void A_change_of_kind_leaves_earlier_dates_unchanged()
    {
        var police = Edit(Army, OrganisationKinds.Police, Changed).Organisations.Single();
        (police.KindAt(Changed.AddDays(-1)), police.KindAt(Changed), police.Kind).ShouldBe(
            (OrganisationKinds.Army, OrganisationKinds.Police, OrganisationKinds.Police)
        );
        police.FlagsAt(Changed.AddDays(-1)).ShouldBeEmpty("what it was is no mark");

        var later = Edit(police, null, Today).Organisations.Single();
        (later.KindAt(Changed.AddDays(-1)), later.KindAt(Changed), later.KindAt(Today)).ShouldBe(
            (OrganisationKinds.Army, OrganisationKinds.Police, null)
        );
        Edit(police, OrganisationKinds.Other, Changed.AddDays(-1))
            .Refusal!.Errors["from"][0]
            .Vi.ShouldBe("Đã ghi một thay đổi từ 01/07/2026; đề nghị chọn ngày từ đó trở đi.");
    }

    [Fact]
    public void A_corrected_or_first_kind_also_applies_to_earlier_dates()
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
    public void An_import_changes_the_kind_from_the_date_of_the_list()
    {
        var followed = new ListedOrganisation(
            Army.Code,
            false,
            Army.Name,
            null,
            Kind: OrganisationKinds.Police
        ).ApplyTo(Army, null, Changed, Instant.StartOf(Today));
        (followed.KindAt(Changed.AddDays(-1)), followed.KindAt(Changed)).ShouldBe(
            (OrganisationKinds.Army, OrganisationKinds.Police)
        );
    }
}
