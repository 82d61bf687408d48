using Microsoft.Playwright;
using Procedures.Api.Host.Demo;
using Procedures.Journeys.Designer;

namespace Procedures.Journeys.Portal;

/// <summary>
/// Starts cases from the list of situations ("What happened?"). Each click and each filled field counts as a tap.
/// </summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithShortInboxes>]
public sealed class WhatHappenedJourney(Browser browser, DemoApp app, ITestOutputHelper log)
{
    private const string Officer = "tochuc.xa01";
    private readonly Effort effort = new();

    /// <summary>38-HD/BTCTW, II.2.2c: every lost card needs a self-review and a photo.</summary>
    [Fact]
    public async Task A_lost_card_is_reported_on_a_phone_in_five_taps()
    {
        var user = await OpenHomePageAsync();

        await user.PressAsync("Mất thẻ");
        await user.AnswerAsync("Nguyễn Hữu Bảo");
        await user.CheckPageAsync();
        await user.PressAsync("Lập hồ sơ", user.Content());
        await user.PressAsync(user.Page.GetByLabel("Mất trong trường hợp nào"));
        await user.Page.Keyboard.TypeAsync("Nước lũ cuốn trôi");
        await user.SendAsync();

        ShouldHaveTappedAtMost(5);
        await user.Page.GotoAsync("/members/36");
        await Assertions.Expect(user.Page.Locator(".member-cases")).ToContainTextAsync("Báo mất, hỏng thẻ");
    }

    [Fact]
    public async Task A_transfer_to_a_cell_nearby_is_sent_from_a_phone_in_ten_taps()
    {
        var user = await OpenHomePageAsync();

        await user.PressAsync("Chuyển đi nơi khác");
        await user.AnswerAsync("Lê Ngọc Dung");
        await user.PressAsync("Lập hồ sơ", user.Content());
        await user.AnswerAsync("^Đổi nơi cư trú");
        await PickAsync(user, "toCell", "Chi bộ thôn Suối Đá");
        await user.FillAsync("Đã đóng đảng phí đến hết tháng", "12/2025");
        await user.SendAsync();

        ShouldHaveTappedAtMost(10);
        await user.GoToAsync("Chi bộ");
        await Assertions.Expect(user.Content()).ToContainTextAsync("Đang làm: Chuyển sinh hoạt đảng");
    }

    [Fact]
    public async Task The_officer_of_a_commune_dissolves_a_cell()
    {
        await using var demo = await DemoApp.StartAsync();
        using var api = new DemoApi(demo.Url, Officer);
        var official = await (await Official.CreateAsync(browser, demo.Url)).SignInAsync(Officer);
        official.CaseReader = Officer;
        var user = new CountingUser(official.Page, effort);
        var cell = DemoProvince.GrassrootsCell.Value;
        var totalMembers = await CountMembersAsync(cell) + await CountMembersAsync(cell + 1);

        await user.GoToAsync("Lập hồ sơ");
        await user.PressAsync("Một chi bộ thôi hoạt động");
        await user.AnswerAsync("^Chi bộ thôn Cây Gạo ");
        await user.PressAsync("Lập hồ sơ", user.Content());
        var id = await user.Page.StartedCaseAsync();
        await PlanAsync(user);
        await AgreeAsync(official, "bithu.thon6");
        // the replies are counted in the background
        await Eventually.TrueAsync(async () => await api.NextTaskAsync(id) is not null);
        await official.ProcessCaseAsync(id);
        await api.MoveClockAsync("2026-01-06");

        (await api.CaseAsync(id)).GetProperty("state").GetString().ShouldBe("finished");
        (await api.ReadAsync($"/api/organisations/{cell}")).GetProperty("dissolved").GetString().ShouldNotBeNull();
        (await CountMembersAsync(cell + 1)).ShouldBe(totalMembers);

        async Task<int> CountMembersAsync(int organisation) =>
            (await api.ReadAsync($"/api/organisations/{organisation}")).GetProperty("members").GetInt32();
    }

    private static async Task PlanAsync(CountingUser user)
    {
        await PickAsync(user, "cells[0].organisation", "Chi bộ thôn Cây Gạo");
        await PickAsync(user, "members[0].toCell", "Chi bộ thôn Bến Đò", forAllRows: true);
        await PickAsync(user, "successor", "Chi bộ thôn Bến Đò");
        // 294-QĐ/TW, 10.5.1: the plan gives one of two reasons
        await user.AnswerAsync("^Không còn phù hợp");
        await user.AnswerAsync("^Có$");
        await user.FillAsync("Hồ sơ, sổ sách giao về", "Văn phòng Đảng ủy xã");
        await user.SendAsync();
    }

    private static async Task AgreeAsync(Official official, string secretary)
    {
        await official.SignInAsync(secretary);
        var taskLink = official.Page.Locator(".task", new() { HasText = "GT 2026/" }).GetByRole(AriaRole.Link);
        await Eventually.TrueAsync(async () =>
        {
            await official.Page.GotoAsync("/work");
            return await taskLink.IsVisibleAsync();
        });
        await official.CompleteAsync((await taskLink.GetAttributeAsync("href"))!.Split('/')[^1]);
    }

    private static async Task PickAsync(CountingUser user, string field, string cell, bool forAllRows = false)
    {
        await user.PressAsync(user.Page.Locator($"button[value='pick:{field}']"));
        if (forAllRows)
            await user.TickAsync("dòng khác còn trống");
        await user.AnswerAsync($"^{cell} ");
        await user.Page.RunAndWaitForLoadAsync(() => user.PressAsync("Chọn"));
    }

    private async Task<CountingUser> OpenHomePageAsync()
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync(), width: 360);
        await official.SignInAsync("bithu.thon3");
        return new CountingUser(official.Page, effort);
    }

    private void ShouldHaveTappedAtMost(int most)
    {
        var taps = effort.Clicks + effort.Entries;
        log.WriteLine($"{taps} taps");
        taps.ShouldBeLessThanOrEqualTo(most);
    }
}
