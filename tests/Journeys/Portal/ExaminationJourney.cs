using System.Text;
using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>Sixty people apply for one place. A re-marking changes who gets it.</summary>
[Trait("needs", "chromium"), Trait("group", "browser")]
public sealed class ExaminationJourney(Browser browser)
{
    private const string Officer = "chuyenvien.tinh";
    private static readonly int[] Numbers = [.. Enumerable.Range(1, 60)];

    [Theory, InlineData(360), InlineData(1280)]
    public async Task A_re_marked_paper_wins_the_place(int width)
    {
        await using var app = await DemoApp.StartAsync();
        using var api = new DemoApi(app.Url, Officer);
        var official = await Official.CreateAsync(browser, app.Url, width);
        official.CaseReader = Officer;
        var page = official.Page;
        await official.SignInAsync(Officer);
        await page.GotoAsync("/cases/start/recruitment");
        await official.PressAsync("Lập hồ sơ");
        var id = await page.StartedCaseAsync();
        await official.ProcessCaseAsync(id, until: "applications");
        await api.MoveClockAsync("2026-02-05");

        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        await ImportCsvAsync(
            official,
            "Số báo danh;Họ và tên;Ngày sinh;Số định danh;Vị trí dự tuyển;Ngày nộp phiếu;Điểm ưu tiên",
            Numbers
                .Append(7)
                .Select(number =>
                    $"TS{number};Nguyễn Thị Mẫu {number};10/3/1998;0641980000{number:00};Chuyên viên Văn phòng;20/1/2026;{(number == 42 ? "5" : "")}"
                )
        );
        await ShouldShowAsync("duplicate", "Dòng 61 (dòng 62 của tệp) – Số báo danh: trùng với dòng 7.");
        await page.RunAndWaitForLoadAsync(() =>
            page.GetByRole(AriaRole.Button, new() { Name = "Bỏ dòng này" }).ClickAsync()
        );
        await official.SubmitAsync();
        await official.ProcessCaseAsync(id, until: "round-two");

        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        await ImportCsvAsync(
            official,
            "Số báo danh;Điểm viết",
            Numbers.Select(number => $"TS{number};{(number == 3 ? "77,5" : "72,5")}")
        );
        await ShouldShowAsync("points", "Đã đọc 60 dòng");
        await OpenFileBoxAsync(page);
        var download = await page.RunAndWaitForDownloadAsync(() => page.GetByText("Tải bảng về để điền").ClickAsync());
        download.SuggestedFilename.ShouldStartWith("diem-vong-2");
        await official.SubmitAsync();
        await api.MoveClockAsync("2026-02-23");

        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        await page.GetByLabel("Tìm trong danh sách").FillAsync("mau 42");
        await page.RunAndWaitForLoadAsync(() => page.Keyboard.PressAsync("Enter"));
        await page.GetByLabel("Ngày nhận đơn").FillAsync("21/02/2026");
        await page.GetByLabel("Điểm viết chấm lại").FillAsync("73");
        await official.SubmitOutcomeAsync("changed");
        await ShouldShowAsync("remark", "Chỉ nhận đơn phúc khảo đến hết ngày 20/02/2026.");
        await page.GetByLabel("Ngày nhận đơn").FillAsync("20/02/2026");
        await official.SubmitOutcomeAsync("changed");

        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        await page.GetByText("Người được chọn: 1").ClickAsync();
        await ShouldShowAsync("ranking", "73 + 5 = 78");
        await official.ProcessCaseAsync(id, until: "hiring");
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        await ShouldShowAsync("hiring", "Họ và tên: Nguyễn Thị Mẫu 42");
        await official.ProcessCaseAsync(id);
        await ShouldShowAsync("end", "Đã tuyển xong");

        async Task ShouldShowAsync(string picture, string words)
        {
            await Assertions.Expect(page.Locator("main")).ToContainTextAsync(words);
            await page.ScreenshotAsync(
                new()
                {
                    FullPage = true,
                    Path = Path.Combine(
                        Repository.Root,
                        "artifacts",
                        "screenshots",
                        $"examination-{picture}-{width}.png"
                    ),
                }
            );
            await page.ShouldFitItsWidthAsync();
            await page.ShouldBeAccessibleAsync();
        }
    }

    private static async Task OpenFileBoxAsync(IPage page)
    {
        if (!await page.GetByLabel("Tệp Excel hoặc CSV").IsVisibleAsync())
            await page.GetByText("Nhập từ tệp Excel").ClickAsync();
    }

    private static async Task ImportCsvAsync(Official official, string header, IEnumerable<string> rows)
    {
        var page = official.Page;
        await official.GoToLastScreenAsync();
        await OpenFileBoxAsync(page);
        var file = new FilePayload
        {
            Name = "danh-sach.csv",
            MimeType = "text/csv",
            Buffer = Encoding.UTF8.GetBytes(string.Join('\n', rows.Prepend(header))),
        };
        await page.GetByLabel("Tệp Excel hoặc CSV").SetInputFilesAsync(file);
        await page.RunAndWaitForLoadAsync(() => page.GetByText("Đọc tệp").ClickAsync());
    }
}
