using System.Net;
using System.Text.Json;
using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.Operation.Setup;

/// <summary>The switchboard over HTTP. Each test begins with everything on.</summary>
public sealed class RolloutTests(AHost host) : IClassFixture<AHost>, IAsyncLifetime
{
    private static readonly int Commune = DemoProvince.Commune.Value;
    private static readonly int OtherCommune = DemoProvince.CommuneWithoutStandingCommittee.Value;
    private static readonly DateOnly Today = DemoProvince.Start;
    private static readonly string[] AllGroups = [.. Topic.All.Select(group => group.Id)];

    private HttpClient administrator = null!;

    private ReferenceData Reference => host.Factory.Services.GetRequiredService<ReferenceDataCache>().Current;

    public async ValueTask InitializeAsync()
    {
        administrator = await host.AsAsync(host.UserWith(Roles.Administrator));
        await SendAsync(new { cells = AllGroups.Select(group => new { group }), to = "on" }).JsonAsync();
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Where_a_group_is_off_nobody_starts_its_cases_and_the_next_commune_still_does()
    {
        await SwitchAsync("off", Commune, "joining");

        await OpenAdmissionAsync(DemoProvince.MainCell).ProblemAsync(409, "not-in-use");
        await OpenAdmissionAsync(DemoProvince.CellOfEight).JsonAsync();
        var start = await PageAsync(host.Secretary, "/cases/start");
        start.Html.ShouldNotContain("/cases/start/admission");
        start.Html.ShouldContain("/cases/start/transfer");
        await start.OpenAsync("/cases/start/admission");
        start.TextOf(".note").ShouldBe("Đơn vị của đồng chí chưa áp dụng quy trình này.");

        await SwitchAsync("on", Commune, "joining");
        await OpenAdmissionAsync(DemoProvince.MainCell).JsonAsync();
    }

    [Fact]
    public async Task A_unit_that_uses_nothing_has_no_menu_entry_and_no_suggestion_for_it()
    {
        string[] entries = ["/cases/start", "/campaigns"];
        var officer = host.UserWith(Roles.OrganisationOfficer, DemoProvince.MainCommittee.Value);
        // a committee's officer keeps both entries, because requests need no rollout
        var secretary = host.UserWith(Roles.CellSecretary, DemoProvince.MainCell.Value);
        var before = await PageAsync(secretary, "/cases");
        entries.ShouldAllBe(entry => before.Html.Contains($"href=\"{entry}\"", StringComparison.Ordinal));

        await SwitchAsync("off", Commune, AllGroups);

        var after = await PageAsync(secretary, "/cases");
        entries.Where(entry => after.Html.Contains($"href=\"{entry}\"", StringComparison.Ordinal)).ShouldBeEmpty();
        (await (await host.AsAsync(officer)).GetAsync("/api/suggestions").JsonAsync()).Items().ShouldBeEmpty();
        var figures = await PageAsync(officer, "/figures?tab=meetings");
        figures.TextOf(".empty").ShouldNotBeNull().ShouldContain("chưa áp dụng");
    }

    [Fact]
    public async Task A_figure_says_not_in_use_instead_of_zero_and_the_province_still_counts()
    {
        async Task<string> DecidedAsync(int unit)
        {
            var board = await administrator.GetAsync($"/api/figures?unit={unit}").JsonAsync();
            return board.Items("lines").Single(line => line.Text("id") == "admitted-decided").Text("number");
        }
        (await DecidedAsync(Commune)).ShouldBe("0");

        await SwitchAsync("off", Commune, "joining");

        (await DecidedAsync(Commune)).ShouldBe("chưa áp dụng");
        (await DecidedAsync(DemoProvince.Province.Value)).ShouldBe("0");
    }

    [Fact]
    public async Task A_campaign_of_the_province_reaches_only_the_units_that_use_its_group()
    {
        await SendAsync(new { cells = new[] { new { group = "membership" } }, to = "off" }).JsonAsync();
        Reference.InUse.IsInUse("screening-campaign", DemoProvince.Province, Today).ShouldBeFalse();

        await SwitchAsync("on", OtherCommune, "membership");

        Reference.InUse.IsInUse("screening-campaign", DemoProvince.Province, Today).ShouldBeTrue();
        (await UnitsReachedAsync("screening-campaign")).ShouldBe([OtherCommune]);
    }

    [Fact]
    public async Task An_embedded_procedure_follows_the_group_of_its_parent()
    {
        var inner = CampaignOf("consultation").Opens.Single().Procedure;

        await SwitchAsync("off", Commune, "tasks");

        Reference.InUse.IsInUse(inner, DemoProvince.MainCell, Today).ShouldBeFalse();
        Reference.InUse.IsInUse(inner, DemoProvince.CellOfEight, Today).ShouldBeTrue();
    }

    [Fact]
    public async Task Units_that_differ_get_a_column_and_the_first_days_say_the_same()
    {
        var board = await SwitchAsync("off", Commune, "meetings");

        var columns = board.Items("columns");
        columns.Select(column => StateOf(column, "meetings")).ShouldBe(["on", "off", "on"]);
        columns[1].Items("units").Select(unit => unit.GetInt32()).ShouldBe([Commune]);
        columns.Select(column => column.GetProperty("laterUnits").GetBoolean()).ShouldBe([false, false, true]);
        var meetings = Reference.FirstDays["cell-meeting"];
        meetings.Opens(DemoProvince.MainCell, period: null, Reference.Directory, Today).ShouldBeFalse();
        meetings.Opens(DemoProvince.CellOfEight, period: null, Reference.Directory, Today).ShouldBeTrue();
    }

    [Fact]
    public async Task A_change_that_comes_twice_is_logged_once()
    {
        async Task<JsonElement[]> LogAsync() =>
            (await administrator.GetAsync("/api/users/protocol?act=rollout-changed").JsonAsync()).Items();
        // the other tests of this host may have filled the first page of the log
        await SwitchAsync("off", Commune, "congress");
        var newest = (await LogAsync())[0].GetRawText();

        await SwitchAsync("off", OtherCommune, "congress");
        await SwitchAsync("off", OtherCommune, "congress");

        (await LogAsync())[1].GetRawText().ShouldBe(newest);
        var log = await PageAsync(host.UserWith(Roles.Administrator), "/administration/protocol?act=rollout-changed");
        Screen
            .Words(log.Main)
            .ShouldContain(
                $"Tắt nhóm quy trình Đại hội: {Reference.Directory.NameOf(new OrganisationId(OtherCommune))}."
            );
    }

    [Fact]
    public async Task A_restricted_procedure_needs_its_order_and_the_rule_of_two_people_outlasts_its_switch()
    {
        await SwitchAsync("off", Commune, "cadres");
        var change = new { cells = new[] { new { group = "cadres" } }, to = "on" };

        var preview = await administrator.PostAsJsonAsync("/api/rollout/preview", change).JsonAsync();
        preview
            .GetProperty("starts")
            .Items("awaitOrder")
            .Select(name => name.GetString())
            .ShouldContain("Bổ nhiệm lại");
        await SendAsync(change).JsonAsync();
        Reference.InUse.IsInUse("reappointment", DemoProvince.MainCell, Today).ShouldBeFalse();

        var page = await PageAsync(host.UserWith(Roles.Administrator), "/administration/rollout/groups/cadres");
        page.Type("procedure", "reappointment");
        page.Type("number", "12-QĐ/TU");
        page.Type("date", "02/01/2026");
        await page.PressAsync(page.Find("form button.main")!);
        Reference.InUse.IsInUse("reappointment", DemoProvince.MainCell, Today).ShouldBeTrue();

        await SendAsync(new { cells = AllGroups.Select(group => new { group }), to = "off" }).JsonAsync();
        (await host.Factory.Services.GetRequiredService<TwoPersonRule>().IsInForceAsync()).ShouldBeTrue();
    }

    [Fact]
    public async Task The_page_applies_only_the_day_whose_preview_was_seen()
    {
        var page = await PageAsync(host.UserWith(Roles.Administrator), $"/administration/rollout?unit={Commune}");
        page.Type("cell", $"transfers.{Commune}").ShouldBeTrue();
        page.Type("to", "from");
        page.Type("day", "01/02/2026");
        page.Find("[name=seen]").ShouldBeNull();
        await page.PressAsync(page.Find(".rollout-panel button")!);

        page.Type("day", "01/03/2026");
        await page.PressAsync(page.Find("[name=seen]")!);
        page.TextOf("[name=seen]").ShouldNotBeNull().ShouldStartWith("Bật từ 01/03/2026 cho 1 đơn vị");
        Reference.InUse.IsInUse("transfer", DemoProvince.MainCell, Today).ShouldBeTrue();

        await page.PressAsync(page.Find("[name=seen]")!);
        page.TextOf(".switch.from").ShouldNotBeNull().ShouldEndWith("Từ 01/03/2026");
        Reference.InUse.IsInUse("transfer", DemoProvince.MainCell, new(2026, 2, 28)).ShouldBeFalse();
        Reference.InUse.IsInUse("transfer", DemoProvince.MainCell, new(2026, 3, 1)).ShouldBeTrue();
    }

    [Theory]
    [InlineData("""{ "to": "on" }""", "missing")]
    [InlineData("""{ "cells": [null], "to": "on" }""", "invalid")]
    [InlineData("""{ "cells": [{ "group": "admission" }], "to": "on" }""", "invalid")]
    [InlineData("""{ "cells": [{ "group": "joining", "units": [] }], "to": "on" }""", "missing")]
    [InlineData("""{ "cells": [{ "group": "joining", "units": [33] }], "to": "on" }""", "invalid")]
    [InlineData("""{ "cells": [{ "group": "joining" }], "to": "soon" }""", "invalid")]
    [InlineData("""{ "cells": [{ "group": "joining" }], "to": "from" }""", "invalid")]
    [InlineData("""{ "cells": [{ "group": "joining" }], "to": "from", "day": "2026-01-04" }""", "invalid")]
    [InlineData("""{ "cells": [{ "group": "joining" }], "to": "from", "day": "9999-12-31" }""", "invalid")]
    public async Task An_invalid_change_is_refused_and_so_is_its_preview(string json, string code)
    {
        await SendAsync(JsonElement.Parse(json)).ProblemAsync(422, code);
        await administrator.PostAsJsonAsync("/api/rollout/preview", JsonElement.Parse(json)).ProblemAsync(422, code);
    }

    [Fact]
    public async Task An_organisation_officer_can_neither_read_nor_change_the_rollout()
    {
        var officer = await host.AsAsync(host.UserWith(Roles.ProvincialOrganisationOfficer));
        var change = new { cells = new[] { new { group = "joining" } }, to = "off" };

        await officer.GetAsync("/api/rollout").ProblemAsync(403, "not-allowed");
        await officer.PostAsJsonAsync("/api/rollout/preview", change).ProblemAsync(403, "not-allowed");
        await officer.PostAsJsonAsync("/api/rollout", change).ProblemAsync(403, "not-allowed");
    }

    private static string StateOf(JsonElement column, string group) =>
        column.Items("cells").Single(cell => cell.Text("group") == group).Text("state");

    private Task<HttpResponseMessage> SendAsync(object change) => administrator.PostAsJsonAsync("/api/rollout", change);

    private Task<JsonElement> SwitchAsync(string to, int unit, params string[] groups) =>
        SendAsync(new { cells = groups.Select(group => new { group, units = new[] { unit } }), to }).JsonAsync();

    private async Task<HttpResponseMessage> OpenAdmissionAsync(OrganisationId cell)
    {
        var secretary = await host.AsAsync(host.UserWith(Roles.CellSecretary, cell.Value));
        var subject = new { name = $"Người Mẫu {cell}", birthDate = "1996-03-10" };
        return await secretary.PostAsJsonAsync(
            "/api/cases",
            new
            {
                procedure = "admission",
                organisation = cell.Value,
                subject,
            }
        );
    }

    private async Task<Screen> PageAsync(string userName, string address)
    {
        var page = new Screen((await PortalSession.SignInAsync(host, userName)).Client, _ => { });
        await page.OpenAsync(address);
        page.Status.ShouldBe(HttpStatusCode.OK);
        return page;
    }

    private Procedures.Campaigns.Campaign CampaignOf(string procedure) =>
        Reference.Definitions.Latest(procedure)!.Nodes.Values.First(node => node.Campaign is not null).Campaign!;

    private async Task<int[]> UnitsReachedAsync(string procedure)
    {
        var launch = new CampaignLaunched(
            Step: "",
            Name: "",
            Today,
            Given: System.Collections.Immutable.ImmutableSortedDictionary<string, JsonElement>.Empty,
            Data: [],
            Rows: []
        );
        var scope = host
            .Factory.Services.GetRequiredService<ScopeFinder>()
            .FindAsync(CampaignOf(procedure), launch, DemoProvince.Province, Reference);
        return await scope
            .Select(subject => RolloutSwitches.UnitOf(subject.Organisation, Reference.Directory, Today).Value)
            .Distinct()
            .ToArrayAsync();
    }
}
