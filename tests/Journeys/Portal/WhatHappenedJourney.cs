using Microsoft.Playwright;
using Procedures.Api.Host.Demo;
using Procedures.Journeys.Designer;

namespace Procedures.Journeys.Portal;

/// <summary>From the first page to the form that is sent. Each press counts as a tap, and so does each field that is typed into.</summary>
[Trait("needs", "browser")]
[Collection<WithShortInboxes>]
public sealed class WhatHappenedJourney(Browser browser, DemoApp app, ITestOutputHelper log)
{
    private const string Officer = "tochuc.xa01";
    private readonly Effort effort = new();

    [Fact]
    public async Task A_lost_card_is_reported_on_a_phone_in_six_taps()
    {
        var hand = await OnFirstPageAsync();

        await hand.PressAsync("Mất thẻ");
        await hand.AnswerAsync("Mẫu 0036");
        await hand.CheckAsync();
        await hand.PressAsync("Lập hồ sơ");
        await hand.PressAsync(hand.Page.GetByLabel("Mất trong trường hợp nào"));
        await hand.Page.Keyboard.TypeAsync("Nước lũ cuốn trôi");
        await hand.AnswerAsync("^Có$", hand.Page.GetByRole(AriaRole.Group, new() { Name = "Mất có lý do chính đáng" }));
        await hand.SendAsync();

        ShouldHaveTappedAtMost(6);
        await hand.Page.GotoAsync("/members/36");
        await Assertions.Expect(hand.Page.Locator(".member-cases")).ToContainTextAsync("Báo mất, hỏng thẻ");
    }

    [Fact]
    public async Task A_transfer_to_a_cell_nearby_is_sent_from_a_phone_in_ten_taps()
    {
        var hand = await OnFirstPageAsync();

        await hand.PressAsync("Chuyển đi nơi khác");
        await hand.AnswerAsync("Mẫu 0035");
        await hand.PressAsync("Lập hồ sơ");
        await hand.AnswerAsync("^Đổi nơi cư trú");
        await PickAsync(hand, "toCell", "Chi bộ thôn 5");
        await hand.FillAsync("Đã đóng đảng phí đến hết tháng", "12/2025");
        await hand.SendAsync();

        ShouldHaveTappedAtMost(10);
        await hand.GoToAsync("Chi bộ");
        await Assertions.Expect(hand.Content()).ToContainTextAsync("Đang làm: Chuyển sinh hoạt đảng");
    }

    [Fact]
    public async Task The_officer_of_a_commune_dissolves_a_cell()
    {
        await using var demo = await DemoApp.StartAsync();
        using var onlooker = new Onlooker(demo.Url, Officer);
        var official = await (await Official.AtAsync(browser, demo.Url)).SignInAsync(Officer);
        official.Watcher = Officer;
        var hand = new Newcomer(official.Page, effort);
        var cell = DemoProvince.GrassrootsCell.Value;
        var together = await SizeAsync(cell) + await SizeAsync(cell + 1);

        await hand.GoToAsync("Báo việc");
        await hand.PressAsync("Một chi bộ thôi hoạt động");
        await hand.AnswerAsync("^Chi bộ thôn 6 ");
        await hand.PressAsync("Lập hồ sơ");
        var id = await hand.Page.StartedCaseAsync();
        await PlanAsync(hand);
        await AgreeAsync(official, "bithu.thon6");
        // the answers are counted beside the request
        await Eventually.TrueAsync(async () => await onlooker.NextAsync(id) is not null);
        await official.CarryAsync(id);
        await onlooker.MoveToAsync("2026-01-06");

        (await onlooker.CaseAsync(id)).GetProperty("state").GetString().ShouldBe("finished");
        (await onlooker.ReadAsync($"/api/organisations/{cell}")).GetProperty("dissolved").GetString().ShouldNotBeNull();
        (await SizeAsync(cell + 1)).ShouldBe(together);

        async Task<int> SizeAsync(int of) =>
            (await onlooker.ReadAsync($"/api/organisations/{of}")).GetProperty("members").GetInt32();
    }

    private static async Task PlanAsync(Newcomer hand)
    {
        await PickAsync(hand, "cells[0].organisation", "Chi bộ thôn 6");
        await PickAsync(hand, "members[0].toCell", "Chi bộ thôn 7", forAllRows: true);
        await PickAsync(hand, "successor", "Chi bộ thôn 7");
        await hand.AnswerAsync("^Có$");
        await hand.FillAsync("Hồ sơ, sổ sách giao về", "Văn phòng Đảng ủy xã");
        await hand.PressAsync(hand.Page.Locator(".lacking label"));
        await hand.SendAsync();
    }

    private static async Task AgreeAsync(Official official, string secretary)
    {
        await official.SignInAsync(secretary);
        var asked = official.Page.Locator(".task", new() { HasText = "GT 2026/" }).GetByRole(AriaRole.Link);
        await Eventually.TrueAsync(async () =>
        {
            await official.Page.GotoAsync("/work");
            return await asked.IsVisibleAsync();
        });
        await official.DoAsync((await asked.GetAttributeAsync("href"))!.Split('/')[^1]);
    }

    private static async Task PickAsync(Newcomer hand, string field, string cell, bool forAllRows = false)
    {
        await hand.PressAsync(hand.Page.Locator($"button[value='pick:{field}']"));
        if (forAllRows)
            await hand.TickAsync("dòng khác còn trống");
        await hand.AnswerAsync($"^{cell} ");
        await hand.Page.LeaveAsync(() => hand.PressAsync("Chọn"));
    }

    private async Task<Newcomer> OnFirstPageAsync()
    {
        var official = await Official.AtAsync(browser, await app.UrlAsync(), width: 360);
        await official.SignInAsync("bithu.thon3");
        return new Newcomer(official.Page, effort);
    }

    private void ShouldHaveTappedAtMost(int most)
    {
        var taps = effort.Clicks + effort.Entries;
        log.WriteLine($"{taps} taps");
        taps.ShouldBeLessThanOrEqualTo(most);
    }
}
