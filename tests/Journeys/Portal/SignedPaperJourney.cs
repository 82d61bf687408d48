using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>A paper is downloaded as a Word file, and a photo of the signed copy is uploaded from a phone.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnCases>]
public sealed class SignedPaperJourney(Browser browser, DemoApp app)
{
    /// <summary>A PNG of one pixel.</summary>
    private static readonly byte[] Photo = Convert.FromBase64String(
        "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg=="
    );

    [Fact]
    public async Task Minutes_download_as_a_Word_file_and_their_QR_link_accepts_a_photo_of_the_signed_copy()
    {
        var url = await app.UrlAsync();
        var desk = await (await Official.CreateAsync(browser, url, 1280)).SignInAsync(Accounts.CellSecretary);
        var id = await desk.StartAdmissionAsync("Người xin vào Đảng 151");
        await desk.AdvanceToAsync(id, until: "cell-resolution");
        await desk.SwitchUserAsync(Accounts.CellSecretary);
        await desk.Page.GotoAsync($"/cases/{id}/papers/cell-vote-1");
        var file = await desk.Page.RunAndWaitForDownloadAsync(() =>
            desk.Page.GetByRole(AriaRole.Link, new() { Name = "Tải về Word" }).ClickAsync()
        );
        file.SuggestedFilename.ShouldBe("bien-ban-hop-kiem-phieu-cua-chi-bo.docx");

        // open the address in the paper's QR code
        var phone = (await Official.CreateAsync(browser, url, 360)).Page;
        await phone.GotoAsync($"/q/{id}/cell-vote-1");
        await phone.GetByLabel("Tên đăng nhập").FillAsync(Accounts.CellSecretary);
        await phone.GetByLabel("Mật khẩu").FillAsync("demo");
        await phone.GetByRole(AriaRole.Button, new() { Name = "Đăng nhập", Exact = true }).ClickAsync();
        await Assertions.Expect(phone).ToHaveURLAsync(new Regex("tab=content#told-cell-vote$"));
        await phone.Locator("#told-cell-vote").GetByRole(AriaRole.Link, new() { Name = "thêm ảnh" }).First.ClickAsync();
        await phone
            .GetByLabel("Chụp ảnh hoặc chọn tệp")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "trang-1.png",
                    MimeType = "image/png",
                    Buffer = Photo,
                }
            );
        await phone.GetByRole(AriaRole.Button, new() { Name = "Đưa vào hồ sơ" }).ClickAsync();
        await Assertions.Expect(phone.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã cập nhật ảnh");
        var line = phone.GetByRole(AriaRole.Row).Filter(new() { HasText = "Biên bản họp, kiểm phiếu của chi bộ" });
        await Assertions.Expect(line.GetByRole(AriaRole.Link, new() { Name = "1", Exact = true })).ToBeVisibleAsync();
    }
}
