using Procedures.Api.Application.Reports.Figures.Known;
using Procedures.Api.Application.Reports.Requests;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Figures;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Reports.Figures;

/// <summary>The figures that nobody has to be asked for, in the demo's past.</summary>
[Collection<WithLivedInDemo>]
public sealed class KnownFigureTests(LivedInHost host)
{
    private KnownFigureQueries Known => host.Factory.Services.GetRequiredService<KnownFigureQueries>();
    private OrganisationDirectory Tree =>
        host.Factory.Services.GetRequiredService<ReferenceDataCache>().Current.Directory;
    private DateOnly Today => host.Factory.Services.GetRequiredService<CaseClock>().Today;
    private FigurePeriod Year => FigurePeriod.Year(Today.Year);

    private Viewer ViewerWith(string role) =>
        Viewer.Create("", Tree.AllPosts.First(post => post.Role == role).Person, "", "", Tree, Today);

    private async Task<KnownFiguresView> OfProvinceAsync(FigurePeriod period, params IEnumerable<string> ids) =>
        (await Known.FindAsync(ViewerWith(Roles.ProvincialOrganisationOfficer), Tree.Root, period, ids, default))!;

    [Fact]
    public async Task The_units_add_up_to_the_total_of_every_figure_but_transfers()
    {
        var ids = Known.Catalogue(Year).Select(figure => figure.Id);

        var found = await OfProvinceAsync(Year, ids.Except([KnownFigure.TransferredIn, KnownFigure.TransferredOut]));

        foreach (var (index, figure) in found.Figures.Index())
            found.Units.Sum(unit => unit.Values[index].N ?? 0).ShouldBe(figure.Total.N ?? 0, figure.Id);
    }

    [Fact]
    public async Task They_agree_with_the_reports()
    {
        var reader = await host.AsAsync("chuyenvien.tinh");
        var lines = (await reader.GetAsync("/api/figures").JsonAsync()).Items("lines");
        var meetings = await reader.GetAsync("/api/meetings/figures").JsonAsync();
        long? Line(string id) => lines.Single(line => line.Text("id") == id).GetProperty("n").GetInt64();

        var found = await OfProvinceAsync(
            Year,
            "members",
            "cells",
            "attendance",
            "members.full",
            "members.probationary"
        );

        var totals = found.Figures.Select(figure => figure.Total.N).ToArray();
        totals[..2].ShouldBe([Line("members"), Line("cells")]);
        // no meeting has been held this year, so the attendance is not known
        (meetings.GetProperty("attendance").GetProperty("part").GetInt64(), totals[2]).ShouldBe((0, null));
        (totals[3] + totals[4]).ShouldBe(totals[0]);
    }

    [Fact]
    public async Task Nothing_is_known_of_the_years_before_the_register()
    {
        var year = FigurePeriod.Year(2017);

        var found = await OfProvinceAsync(year, Known.Catalogue(year).Select(figure => figure.Id).Except(["cells"]));

        found.Figures.Where(figure => figure.Total.N is not null).Select(figure => figure.Id).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_cell_does_not_get_the_figures_of_its_commune() =>
        (
            await Known.FindAsync(ViewerWith(Roles.CellSecretary), DemoProvince.Commune, Year, ["members"], default)
        ).ShouldBeNull();

    [Theory]
    [InlineData("Tổng số đảng viên của chi bộ?", "members")]
    [InlineData("Số đảng viên kết nạp trong tháng", "admitted")]
    [InlineData("Số chi bộ", "cells")]
    [InlineData("How many women members are there?", "members.women")]
    [InlineData("Số đảng viên nam", null)]
    [InlineData("Số đảng viên hiến máu", null)]
    [InlineData("Tổng số", null)]
    public void A_question_names_a_figure_only_if_it_asks_for_nothing_narrower(string question, string? figure) =>
        (Known.Catalogue(Year).SingleOrDefault(known => known.IsNamedBy(question))?.Id).ShouldBe(figure);

    [Theory]
    [InlineData("last-month", "2026-12-01", "2026-12-31")]
    [InlineData("quarter", "2027-01-01", "2027-03-31")]
    [InlineData("last-quarter", "2026-10-01", "2026-12-31")]
    [InlineData("last-year", "2026-01-01", "2026-12-31")]
    public void A_period_is_counted_from_the_day_of_sending(string id, string first, string last) =>
        RelativePeriod
            .All.Single(period => period.Id == id)
            .From(new(2027, 1, 31))
            .ShouldBe(new(Dates.ParseIso(first), Dates.ParseIso(last)));
}
