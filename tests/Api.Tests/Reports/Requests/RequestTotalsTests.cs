using Procedures.Api.Application.Cases.Requests;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Application.Reports.Requests;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Database;
using Procedures.Api.Tests.Access.Secrecy;
using Procedures.Api.Tests.Cases.Requests;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Figures;
using Procedures.Requests;
using Procedures.Running;
using Procedures.Tests;
using static Procedures.Api.Tests.Cases.Requests.ARequest;

namespace Procedures.Api.Tests.Reports.Requests;

/// <summary>What the answers to a request add up to.</summary>
public sealed class RequestTotalsTests(RequestTests.Office office) : IClassFixture<RequestTests.Office>
{
    private static readonly NewRequest OfEachKind = Usual with
    {
        Questions =
        [
            new("Số tiền"),
            new("Đã họp chưa?") { Kind = QuestionKind.Choice, Items = ["Rồi", "Chưa"] },
            new("Hộ cần giúp")
            {
                Kind = QuestionKind.Table,
                Items = ["Chủ hộ"],
                NumberColumns = ["Số khẩu"],
            },
            new("Khó khăn") { Kind = QuestionKind.Text },
        ],
    };

    private TimersHost Host => office.Host;

    private static async Task<RequestBoardView> BoardAsync(
        TimersHost host,
        CaseId id,
        Actor? of = null,
        string? question = null,
        string? cursor = null
    )
    {
        var viewer = host.ViewerOf(of ?? CommuneOfficer);
        return (await host.Get<RequestBoards>().BoardAsync(viewer, id, question, cursor, Language.Vietnamese))!;
    }

    private async Task<decimal?> SumAsync(CaseId id, Actor? of = null) =>
        (await BoardAsync(Host, id, of)).Totals.Questions[0].Total.Number;

    [Fact]
    public async Task Each_kind_of_question_is_added_up()
    {
        var request = await SentAsync(Host, OfEachKind);
        var rows = new[] { new { c1 = "Hộ A", c2 = 4 }, new { c1 = "Hộ B", c2 = 3 } };
        await request.AnswerAsync(
            Cell,
            new
            {
                q1 = 900_000_000_000.1m,
                q2 = "o1",
                q3 = rows,
                q4 = "Mưa lũ",
            }
        );
        await request.AnswerAsync(
            OtherCell,
            new
            {
                q1 = -0.35m,
                q2 = "o1",
                q3 = rows[..1],
                q4 = "Không",
            }
        );

        var board = await BoardAsync(Host, request.Id);

        board
            .Totals.Questions.Select(question => question.Total.Words)
            .ShouldBe(["899.999.999.999,75", "Rồi: 2", "3 dòng; Số khẩu: 11", "2 trả lời"]);
        board.Lists[0].Rows.Select(row => row.Unit.Id).ShouldBe([Cell.Value, Cell.Value, OtherCell.Value]);
        board.Lists[1].Rows.Select(row => row.Cells.Single()).ShouldBe(["Mưa lũ", "Không"]);
    }

    [Fact]
    public async Task A_total_is_unknown_until_somebody_answers_and_names_who_is_missing()
    {
        var request = await SentAsync(Host);
        (await SumAsync(request.Id)).ShouldBeNull();

        await request.AnswerAsync(OtherCell, new { q1 = 0 });

        var board = await BoardAsync(Host, request.Id);
        board.Totals.Questions[0].Total.Number.ShouldBe(0);
        board.Totals.Coverage!.Words.ShouldBe("1/2 đơn vị đã trả lời. Còn thiếu: Chi bộ thôn Bình Minh");
    }

    [Fact]
    public async Task A_returned_answer_leaves_the_totals_at_once()
    {
        var request = await SentAsync(Host);
        await request.AnswerAsync(Cell, new { q1 = 5 });
        await request.AnswerAsync(OtherCell, new { q1 = 1 });

        await request.ReturnAsync(Cell, CommuneOfficer);

        var board = await BoardAsync(Host, request.Id);
        board.Totals.Questions[0].Total.Number.ShouldBe(1);
        board
            .Units.Select(row => (row.Status!.Value, row.MayReturn))
            .ShouldBe([(AnswerStatus.Returned, false), (AnswerStatus.Answered, true)]);
    }

    [Fact]
    public async Task The_cells_of_a_committee_count_once_after_it_has_sent_its_totals()
    {
        var request = await SentAsync(Host, Usual with { Units = [DemoProvince.Commune.Value] }, ProvincialOfficer);
        await request.AnswerAsync(
            DemoProvince.Commune,
            new { passTo = "cells", passDue = "2027-01-07" },
            RequestSteps.PassOn
        );
        await request.AnswerAsync(Cell, new { q1 = 5 });
        (await SumAsync(request.Id, ProvincialOfficer)).ShouldBeNull();

        await request.AnswerAsync(DemoProvince.Commune, new { });
        await request.AnswerAsync(OtherCell, new { q1 = 2 });

        var board = await BoardAsync(Host, request.Id, ProvincialOfficer);
        board.Totals.Questions[0].Total.Number.ShouldBe(7);
        board.Totals.Coverage!.Missing.ShouldBe(board.Units.Single().PassedOn!.Asked - 2);
        var commune = (await request.CaseOfAsync(DemoProvince.Commune)).Id;
        (await SumAsync(commune)).ShouldBe(7);
        (await SumAsync(commune, TimersHost.Secretary)).ShouldBe(5);
    }

    [Fact]
    public async Task A_long_list_is_paged()
    {
        var request = await SentAsync(Host);
        await request.AnswerAsync(
            Cell,
            new { q1 = 1, q2 = Enumerable.Range(1, 51).Select(row => new { c1 = $"Hộ {row}" }) }
        );

        var first = (await BoardAsync(Host, request.Id, question: "q2")).Lists.Single();
        var last = (await BoardAsync(Host, request.Id, question: "q2", cursor: first.Next)).Lists.Single();

        last.Rows.Single().Cells.ShouldBe(["Hộ 51"]);
        last.Next.ShouldBeNull();
    }

    [Fact]
    public async Task A_known_figure_of_chosen_units_adds_up_only_those_units()
    {
        var request = await SentAsync(Host, Usual with { Questions = [new(Text: null) { Figure = "members" }] });

        var board = await BoardAsync(Host, request.Id);

        var members = board.Totals.Questions.Single();
        (members.Text, members.Source).ShouldBe(("Tổng số đảng viên", "theo hệ thống, ngày 04/01/2027"));
        members.Total.Number.ShouldBe(board.Units.Sum(row => row.Answers[0]!.Number!.Value));
        board.Units.Count.ShouldBe(2);
    }

    [Fact]
    public async Task A_figure_that_the_system_does_not_have_is_refused()
    {
        var result = await TrySendAsync(Host, Usual with { Questions = [new("Kỷ luật") { Figure = "disciplined" }] });

        result.Refusal.ShouldNotBeNull().Errors.Keys.ShouldBe(["questions[0].figure"]);
    }

    [Fact]
    public async Task With_a_key_no_table_shows_an_answer_and_the_totals_still_add_up()
    {
        var settings = new Dictionary<string, string?> { ["Database:Key"] = "the key of this test's database" };
        // a prepared database was written without a key
        using var folder = new TemporaryFolder();
        File.WriteAllBytes(folder.File("new.db"), []);
        await using var host = await TimersHost.StartAsync(Monday, settings, sqlite: folder.File("new.db"));
        var request = await SentAsync(host);

        await request.AnswerAsync(Cell, new { q1 = 5, q2 = new[] { new { c1 = "Khuc Mau" } } });

        (await host.Get<IStore>().ColumnsWithAsync("Khuc Mau")).ShouldBeEmpty();
        (await BoardAsync(host, request.Id)).Lists.Single().Rows.Single().Cells.ShouldBe(["Khuc Mau"]);
    }

    [Fact]
    public async Task A_late_cell_can_be_reminded_and_its_requests_are_counted_by_month_and_year()
    {
        await using var host = await TimersHost.StartAsync("2027-01-28T08:00");
        var own = await SentAsync(host, Usual with { Due = "2027-01-29" });
        await own.AnswerAsync(OtherCell, new { q1 = 1 });
        await host.MoveToAsync("2027-02-01T08:00");
        var passed = await SentAsync(
            host,
            Usual with
            {
                Due = "2027-02-03",
                Units = [DemoProvince.Commune.Value],
            },
            ProvincialOfficer
        );
        await passed.AnswerAsync(
            DemoProvince.Commune,
            new { passTo = "cells", passDue = "2027-02-02" },
            RequestSteps.PassOn
        );
        var officer = host.ViewerOf(CommuneOfficer);

        var late = (await BoardAsync(host, own.Id)).ToRemind;
        var letters = await host.Get<CampaignReminders>().PreviewAsync(officer, own.Id, null, late, default);
        var table = await host.Get<UnitQueries>().TableAsync(officer, Cell.Value, RequestLoad.YearFigureId, default);
        var ofYear = await host.Get<RequestBoards>()
            .TotalsAsync(officer, DemoProvince.Commune, FigurePeriod.Year(2027), default);

        letters!.Single().Unit.Id.ShouldBe(Cell.Value);
        table![0].Figures.TakeLast(2).Select(figure => figure.Number).ShouldBe(["1", "2"]);
        ofYear.Select(totals => totals.Coverage!.Answered).ShouldBe([1, 0]);
    }
}
