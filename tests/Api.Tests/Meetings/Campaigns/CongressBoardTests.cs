using System.IO.Compression;
using Microsoft.Extensions.Primitives;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Host.Demo;
using Procedures.Api.Portal.Cases.WorkItems.Inbox;
using Procedures.Api.Portal.Meetings.Campaigns;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Meetings.Campaigns;

/// <summary>What the board of the congresses shows beside its figures, with the shipped procedures.</summary>
public sealed class CongressBoardTests(SharedScenes scenes) : IClassFixture<SharedScenes>
{
    private static Task<TimersHost> StartAsync() => TimersHost.StartAsync("2027-03-01T08:00", congresses: true);

    [Fact]
    public async Task A_commune_enters_the_dates_of_its_cells_in_one_table_and_sees_the_refused_rows()
    {
        var (host, year) = await SharedYearAsync();
        var officer = year.Campaign.As(Roles.OrganisationOfficer, DemoProvince.Commune);
        var board = await year.Campaign.BoardAsync(officer);
        board
            .Table.Select(column => column.Name)
            .ShouldBe(["Đảng viên chính thức", "Hạn nhiệm kỳ", "Ngày dự kiến", "Điểm", "Phụ trách"]);
        board.Save.ShouldBe("Lưu lịch");
        (await ShownAsync(DemoProvince.MainCell))[..2]
            .ShouldBe([$"{ACongressYear.FullMembersOf(DemoProvince.MainCell).Length}", "20/06/2027"]);

        var sheet = (
            await CampaignTableInput.FindSheetAsync(
                await year.Campaign.ListAsync("all", officer),
                host.Get<BulkCompletionQueries>(),
                officer,
                Language.Vietnamese
            )
        ).ShouldNotBeNull();
        // one cell's date is before the commune's pilot; the other rows stay unchanged
        var form = FormOf(
            sheet,
            (DemoProvince.OneAccountCell, "10/04/2027", null),
            (DemoProvince.MainCell, "17/04/2027", "true")
        );
        var (saved, errors) = await CampaignTableInput.SaveAsync(
            sheet,
            form,
            host.Get<WorkItemCommands>(),
            officer,
            Language.Vietnamese
        );

        saved.ShouldBe(1);
        var name = sheet
            .Rows.Select(row => row.Item!.Case)
            .Single(@case => @case.Organisation.Id == DemoProvince.OneAccountCell.Value)
            .Subject.Name;
        errors
            .ByPath.Values.ShouldHaveSingleItem()
            .ShouldBe([
                $"{name}: Ngày 10/04/2027 trước đại hội điểm của Đảng bộ xã An Lạc (17/04/2027). Đồng chí chọn ngày sau đó.",
            ]);
        (await ShownAsync(DemoProvince.MainCell))[2..4].ShouldBe(["17/04/2027", "Có"]);
        (await year.ReachedAsync("scheduled")).ShouldBe(1);

        async Task<string[]> ShownAsync(OrganisationId cell) =>
            [
                .. (await year.Campaign.ListAsync("all", officer))
                    .Single(subCase => subCase.Organisation.Id == cell.Value)
                    .Shown,
            ];
    }

    [Fact]
    public async Task The_board_filters_pilots_and_compares_held_congresses_with_the_plan()
    {
        await using var host = await StartAsync();
        var year = await ACongressYear.LaunchedAsync(host);
        (await year.Campaign.BoardAsync()).Plan.ShouldBeNull("nothing is planned yet");
        await year.ScheduleAsync(DemoProvince.MainCell, "2027-04-17", pilot: true);
        await year.ScheduleAsync(DemoProvince.OneAccountCell, "2027-05-15");
        await host.Clock.MoveToAsync(CaseClock.Parse("2027-04-20T08:00")!.Value, host.Get<SettingStore>());

        var board = await year.Campaign.BoardAsync();
        var plan = board.Plan.ShouldNotBeNull();
        (plan.Name, plan.Behind).ShouldBe(("Đã đại hội", 1));
        plan.Points.ShouldBe([
            new(new(2027, 3, 29), 0, 0),
            new(new(2027, 4, 5), 0, 0),
            new(new(2027, 4, 12), 0, 0),
            new(new(2027, 4, 19), 1, 0),
            new(new(2027, 4, 20), 1, 0),
        ]);

        board
            .Choices.Single(choice => choice.Name == "only")
            .Options.ShouldHaveSingleItem()
            .Label.ShouldBe("Đại hội điểm");
        var pilots = new UnitFilter { Only = "pilot" };
        var queries = host.Get<CampaignQueries>();
        (
            await queries.BoardAsync(
                year.Campaign.Province,
                year.Campaign.Id,
                null,
                null,
                null,
                Language.Vietnamese,
                pilots
            )
        )!.Total.Scope.ShouldBe(1);
        (
            await queries.SubCasesAsync(
                year.Campaign.Province,
                year.Campaign.Id,
                null,
                null,
                new("all", Units: pilots),
                Language.Vietnamese
            )
        )!
            .Items.ShouldHaveSingleItem()
            .Organisation.Id.ShouldBe(DemoProvince.MainCell.Value);
    }

    [Fact]
    public async Task The_columns_follow_the_order_of_the_procedure_on_the_page_and_in_the_workbook()
    {
        var (host, year) = await SharedYearAsync();
        var board = await year.Campaign.BoardAsync();
        string[] columns =
        [
            "Có lịch",
            "Đã duyệt",
            "Đã đại hội",
            "Hoàn thành",
            "Tỷ lệ",
            "Đã chuẩn y",
            "Hoãn, không hợp lệ",
            "Bị trả lại",
        ];
        BoardColumn.List(board, Language.Vietnamese).Select(column => column.Name).ShouldBe(columns);

        // this host lacks what the exports of other lists need
        var export = ActivatorUtilities.CreateInstance<BoardExport>(host.Get<IServiceProvider>());
        var exporter = new ListExporter([export], host.Get<IDatabase>(), host.Clock);
        await using var file = new MemoryStream();
        var (name, refusal) = await exporter.WriteAsync(
            year.Campaign.Province,
            BoardExport.Campaign,
            new([new(BoardExport.Campaign, $"{year.Campaign.Id}")]),
            null,
            Language.Vietnamese,
            file
        );
        (name, refusal).ShouldBe(("dai-hoi-chi-bo-2027_dang-bo-tinh-lam-giang_2027-03-01.xlsx", null));
        var sheet = await SheetOf(file);
        foreach (var word in columns.Concat(board.Units.Select(unit => unit.Unit.Name)).Append(board.Headline))
            sheet.ShouldContain(word);

        await using var communeFile = new MemoryStream();
        await exporter.WriteAsync(
            year.Campaign.As(Roles.OrganisationOfficer, DemoProvince.Commune),
            BoardExport.Campaign,
            new([new(BoardExport.Campaign, $"{year.Campaign.Id}")]),
            null,
            Language.Vietnamese,
            communeFile
        );
        (await SheetOf(communeFile)).ShouldContain("Hạn nhiệm kỳ");
    }

    /// <summary>For the tests that stay on the day of the launch. Only one of them may enter days.</summary>
    private async Task<(TimersHost Host, ACongressYear Year)> SharedYearAsync()
    {
        var host = await scenes.OnceAsync(StartAsync);
        return (host, await scenes.OnceAsync(() => ACongressYear.LaunchedAsync(host)));
    }

    private static async Task<string> SheetOf(Stream file)
    {
        file.Position = 0;
        await using var zip = new ZipArchive(file);
        using var reader = new StreamReader(await zip.GetEntry("xl/worksheets/sheet1.xml")!.OpenAsync());
        return await reader.ReadToEndAsync();
    }

    /// <summary>The form that a browser posts: the table's current values, overridden by the typed ones.</summary>
    private static FormCollection FormOf(
        BulkCompletionView sheet,
        params (OrganisationId Cell, string PlannedOn, string? Pilot)[] typed
    )
    {
        var form = new Dictionary<string, StringValues>();
        foreach (var line in sheet.Lines)
        {
            form[SheetForm.InputName("version", line.Key)] = $"{line.Item!.Version}";
            form[SheetForm.InputName("take", line.Key)] = "true";
            foreach (var field in sheet.Own)
                if (line.Field(field.Id)?.Value is { } value)
                    form[FieldPath.Name(SheetForm.Path(line, field.Id))] = FormJson.ToText(value);
            if (
                typed.FirstOrDefault(input => input.Cell.Value == line.Item.Case.Organisation.Id)
                is not { PlannedOn: { } day } row
            )
                continue;
            form[FieldPath.Name(SheetForm.Path(line, "plannedOn"))] = day;
            if (row.Pilot is { } pilot)
                form[FieldPath.Name(SheetForm.Path(line, "pilot"))] = pilot;
        }
        return new FormCollection(form);
    }
}
