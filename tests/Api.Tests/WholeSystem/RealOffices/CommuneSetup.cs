using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Register.Imports;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Tests.Access;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>A commune begins alone with one list. Each page is reached from the one before, and every action is counted.</summary>
internal sealed class CommuneSetup(ProgramFactory program, Effort effort)
{
    public const string Name = "Đảng bộ xã An Bình",
        Secretary = "Vũ Văn Hùng",
        InspectionHead = "Đặng Văn Dũng",
        Officer = "Lê Thị Hương",
        CellSecretary = "Vũ Văn Thắng";

    private Dictionary<string, (string UserName, string Password)> slips = [];

    /// <returns>the page that the cell's secretary has reached: the first task</returns>
    public async Task<Screen> RunAsync()
    {
        var page = await SignInAsync(
            OfficeSetup.AdministratorName,
            await OfficeSetup.CreateAdministratorAsync(program)
        );
        // the key is scanned, the recovery codes are kept, and the app's code is typed and sent
        foreach (var action in (string[])["scan the key", "keep the codes", "code", "send"])
            effort.Count(action);
        await program.Services.ShowSecondFactorAsync(OfficeSetup.AdministratorName);
        await page.OpenAsync("/work");

        await FollowAsync(page, "a.main");
        await FollowAsync(page, "a[href$=committee]");
        await page.SendAsync(("name", "Xã An Bình"), ("province", "Mẫu"));
        await ImportAsync(page);
        await StaffAsync(page);
        await page.SendAsync();
        await page.PressAsync(page.Find("button[name=seen]").ShouldNotBeNull(page.Errors));
        // a running host does this within seconds
        await Get<DailyOpenings>().RunDueAsync(Get<CaseClock>().Now);

        var secretary = await SignInAsync(slips[CellSecretary].UserName, slips[CellSecretary].Password);
        await FollowAsync(secretary, "a[href^='/work-items/']");
        return secretary;
    }

    /// <summary>What the office does later: seats, all other procedures, and everybody's password.</summary>
    public async Task CompleteAsync()
    {
        using var administrator = program.NewClient();
        var signedIn = await administrator
            .PostAsJsonAsync(
                "/api/sign-in",
                new { userName = OfficeSetup.AdministratorName, password = RealOffice.Password }
            )
            .JsonAsync();
        administrator.DefaultRequestHeaders.Authorization = new("Bearer", signedIn.Text("accessToken"));
        await program.Services.ShowSecondFactorAsync(OfficeSetup.AdministratorName);
        var setup = new OfficeSetup(program, administrator);
        await setup.SeatCommitteesAsync();
        foreach (var (userName, password) in slips.Where(slip => slip.Key != CellSecretary).Select(slip => slip.Value))
            (await OfficeSetup.ChoosePasswordAsync(program, userName, password)).Dispose();
        await setup.EnterOrderAsync();
        await setup.RollOutAsync();
    }

    private async Task ImportAsync(Screen page)
    {
        effort.Count("file");
        effort.Count("preview");
        await page.UploadAsync(page.MainButton!, await File.ReadAllBytesAsync(RealOffice.PathOf("commune.csv")));
        await Get<ImportReader>().RunAsync(default);
        await page.OpenAsync(page.Address);
        await page.PressAsync(page.Find("button[value=confirm]").ShouldNotBeNull(Screen.Words(page.Main)));
        await FollowAsync(page, "a.main");
    }

    private async Task StaffAsync(Screen page)
    {
        await page.SendAsync(("from", "01/07/2025"));
        page.Errors.ShouldBeNull();
        slips = page.All(".slip")
            .ToDictionary(
                slip => slip.QuerySelector("strong")!.TextContent,
                slip => (slip.QuerySelector("dd strong")!.TextContent, slip.QuerySelector("code")!.TextContent)
            );
        effort.Count("print");
        await FollowAsync(page, ".acts a.button");
    }

    private async Task<Screen> SignInAsync(string userName, string oneTimePassword)
    {
        var page = new Screen(program.NewClient(), _ => { }) { OnAction = effort.Count };
        effort.Count("open");
        await page.OpenAsync("/sign-in");
        await page.SendAsync(("userName", userName), ("password", oneTimePassword));
        await page.SendAsync(("new", RealOffice.Password), ("again", RealOffice.Password));
        return page;
    }

    private Task FollowAsync(Screen page, string selector)
    {
        var link = page.Find(selector).ShouldNotBeNull($"{page.Address}: {Screen.Words(page.Main)}");
        effort.Count(Screen.Words(link));
        return page.OpenAsync(link.GetAttribute("href")!);
    }

    private T Get<T>()
        where T : notnull => program.Services.GetRequiredService<T>();
}
