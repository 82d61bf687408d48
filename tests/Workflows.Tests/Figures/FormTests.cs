using System.Collections.Immutable;
using Procedures.Figures;
using Procedures.Figures.Forms;
using Procedures.Figures.Locks;
using Procedures.Organisations;
using Procedures.Workflows.Tests.Organisations;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>What the forms of the level above count.</summary>
public sealed class FormTests
{
    private static readonly FigurePeriod First = FigurePeriod.HalfYear(2026, 1),
        Second = FigurePeriod.HalfYear(2026, 2);

    [Fact]
    public void Member_movements_add_up_for_the_province_and_both_communes()
    {
        var report = new AReport()
            .Members(6, 5)
            .Members(12, 3)
            .Admitted(6, new(2026, 3, 3))
            .Becomes(1, MemberStates.Deceased, 6, new(2026, 4, 1))
            .Becomes(2, MemberStates.Official, 12, new(2026, 5, 1))
            .Of(First);
        MovementBalance.Build(report.GetFigures(new(1))).Words.Vi.ShouldBe("8 + 1 − 1 = 8");
        MovementBalance.Build(report.GetFigures(new(2))).Words.Vi.ShouldBe("5 + 1 − 2 = 4");
        MovementBalance.Build(report.GetFigures(new(11))).Words.Vi.ShouldBe("3 + 1 − 0 = 4");
        report
            .At(1, "members.arrived-within")
            .ShouldBe(0, "who goes from commune to commune has neither come to the province nor gone");
        (report.At(2, "members.departed-within"), report.At(11, "members.arrived-within")).ShouldBe((1, 1));
    }

    [Fact]
    public void A_cell_that_comes_under_another_commune_takes_its_members_along()
    {
        var moved = ATree.Units.Single(unit => unit.Id == ATree.Id(12)) with
        {
            Parents = [new(ATree.Id(11), new(2025, 7, 1), new(2026, 3, 31)), new(ATree.Id(2), new(2026, 4, 1))],
        };
        var report = new AReport { Tree = ATree.Directory().Replacing([moved], []) }
            .Members(12, 4)
            .Members(14, 2)
            .Admitted(12, new(2026, 2, 1))
            .Admitted(12, new(2026, 5, 1))
            .Of(First);
        MovementBalance.Build(report.GetFigures(new(11))).Words.Vi.ShouldBe("6 + 1 − 5 = 2");
        MovementBalance.Build(report.GetFigures(new(2))).Words.Vi.ShouldBe("0 + 6 − 0 = 6");
        MovementBalance.Build(report.GetFigures(new(1))).Words.Vi.ShouldBe("6 + 2 − 0 = 8");
    }

    [Fact]
    public void An_organisation_is_counted_by_its_type_on_the_last_day()
    {
        // on 26-7-2026 the communes become the grassroots committees, and what was below them is no longer one
        var report = new AReport().Members(6, 5);
        report.Of(First).At(1, "kind-committees").ShouldBe(3);
        report.Of(Second).At(1, "kind-committees").ShouldBe(2);
        ReportingUnits.Below(new(2), ATree.Directory(), First.Last).ShouldBe([new(10), new(3), new(4)]);
        ReportingUnits.Below(new(2), ATree.Directory(), Second.Last).ShouldBeEmpty();
    }

    [Fact]
    public void An_organisation_that_changes_kind_is_counted_by_its_kind_in_each_half_year()
    {
        var tree = ATree.Directory();
        var police = (tree.Get(new(15)) with { Kind = OrganisationKinds.Army }).WithKind(
            OrganisationKinds.Police,
            Second.First
        );
        var report = new AReport { Tree = tree.Replacing([police], []) }.Members(15, 4);
        foreach (
            var (period, was, otherKind) in new[]
            {
                (First, OrganisationKinds.Army, OrganisationKinds.Police),
                (Second, OrganisationKinds.Police, OrganisationKinds.Army),
            }
        )
        {
            var book = report.Of(period);
            (
                book.At(1, $"kind-cells.{was}"),
                book.At(1, $"kind-members.{was}"),
                book.At(1, $"kind-members.{otherKind}")
            ).ShouldBe((1, 4, 0), period.Name.Vi);
        }
    }

    [Fact]
    public void Figures_from_before_the_register_began_are_unknown()
    {
        var report = new AReport().Members(6, 5);
        var before = report.Of(FigurePeriod.HalfYear(2025, 1));
        foreach (
            var figure in new[]
            {
                Figure.Members,
                MovementForm.Opening,
                Figure.Admitted,
                "members.women",
                "members.age-31",
                "kind-cells",
            }
        )
            before.GetFigures(new(1)).GetValueOrDefault(figure).IsKnown.ShouldBeFalse(figure);
        var began = report.Of(FigurePeriod.HalfYear(2025, 2));
        (began.At(1, Figure.Members), began.At(1, MovementForm.Opening), began.At(1, "members.deceased")).ShouldBe(
            (5L, null, null)
        );
    }

    [Fact]
    public void An_import_on_the_first_day_of_a_period_gives_its_opening_count()
    {
        var report = new AReport()
            .Members(6, 5, First.First)
            .Admitted(6, First.First)
            .Admitted(6, new(2026, 3, 3))
            .Of(First);
        MovementBalance.Build(report.GetFigures(new(1))).Words.Vi.ShouldBe("5 + 2 − 0 = 7");
    }

    [Fact]
    public void A_period_without_members_is_unknown_and_cannot_be_locked()
    {
        var empty = new AReport().Of(First);
        empty.At(1, Figure.Members).ShouldBeNull();
        FigureLocking.Decide(empty, new(1), false, First.Last.AddDays(1)).Refusal.ShouldNotBeNull();
    }

    [Fact]
    public void Figures_outside_the_register_stay_unknown_and_empty_groups_get_no_row()
    {
        var figures = new AReport().Members(6, 5).Of(First).GetFigures(new(1));
        var look = new ReportFormContext(
            AReport.Bands,
            [],
            figures.Where(figure => figure.Value.N > 0).Select(figure => figure.Key).ToHashSet()
        );
        var rows = ReportForm.All.SelectMany(form => form.Rows(look)).ToArray();
        rows.Single(row => row.Figure == "members.work-farmer").GetNumber(figures).IsKnown.ShouldBeFalse();
        rows.ShouldContain(row => row.Figure == "ethnicity.kinh");
        rows.ShouldNotContain(row => row.Figure == "ethnicity.jrai" || row.Figure == MovementForm.Adjusted);
    }

    [Fact]
    public void Groups_of_ages_are_named_as_the_forms_name_them() =>
        AReport
            .Bands.AgeGroups.Select(group => group.Name.Vi)
            .ShouldBe([
                "Từ 18 đến 30 tuổi",
                "Từ 31 đến 35 tuổi",
                "Từ 36 đến 40 tuổi",
                "Từ 41 đến 45 tuổi",
                "Từ 46 đến 50 tuổi",
                "Từ 51 đến 55 tuổi",
                "Từ 56 đến 60 tuổi",
                "Trên 60 tuổi",
            ]);
}
