using System.Text.Json.Nodes;
using Procedures.Api.Tests.Rules.Regulations;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Figures;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>Changes to calendars, rules and workflow versions, and a restart, while cases are running.</summary>
internal static class AdministrationActs
{
    public static readonly Act[] All =
    [
        new("announce-day-off", 3, turn => AnnounceDayOffAsync(turn, turn.Today.AddDays(turn.Dice.Between(0, 12)))),
        new("take-day-off-back", 1, TakeAnyDayOffBackAsync),
        new("change-rule", 2, ChangeRuleAsync, @case =>
            @case.Deadlines.Values.Any(deadline => deadline.Rule is not null)
        ),
        new("confirm-rules", 1, ConfirmRulesAsync),
        new("check-regulation", 1, CheckRegulationAsync),
        new("publish", 4, turn => PublishAsync(turn, WorkflowIdOf(turn.Case)), CaseActs.IsOpen),
        new(
            "reword-papers",
            2,
            turn => PublishAsync(turn, WorkflowIdOf(turn.Case), workflow => Reword(turn, workflow)),
            CaseActs.IsOpen
        ),
        new("publish-and-undo", 1, PublishAndUndoAsync, CaseActs.IsOpen),
        new("retire", 1, RetireAsync),
        new("use-again", 2, UseAgainAsync),
        new("enter-figure", 1, turn => OnFiguresAsync(turn, "entries")),
        new("lock-figures", 1, turn => OnFiguresAsync(turn, "forms/lock")),
        new("reopen-figures", 1, turn => OnFiguresAsync(turn, "forms/reopen")),
        new(
            "design-reminders",
            3,
            turn => PublishAsync(turn, WorkflowIdOf(turn.Case), workflow => DesignReminders(turn, workflow)),
            @case => @case.WorkItems.Values.Any(item => item.Deadline is not null)
        ),
        // it happens once in every storm, since a start costs as much as a hundred other acts
        new("restart", 0, turn => turn.Office.RestartAsync()),
    ];

    public static Task<Reply> AnnounceDayOffAsync(Turn turn, DateOnly day) =>
        turn.AdministerAsync(
            "/api/calendars",
            new
            {
                day,
                kind = "off",
                name = "Ngày nghỉ mẫu",
                documentType = "Thông báo",
                issuer = "Tỉnh ủy",
                number = "5-TB/TU",
                documentDate = Office.FirstDay,
                state = "confirmed",
                reason = Turn.Reason,
            }
        );

    public static Task<Reply> TakeDayOffBackAsync(Turn turn, string day) =>
        turn.SendAsync(
            turn.Staff.Administrator,
            HttpMethod.Delete,
            $"/api/calendars/{day}?reason={Uri.EscapeDataString(Turn.Reason)}"
        );

    /// <summary>Publishes a version that differs in its description and by an edit, and moves all open cases to it.</summary>
    public static async Task<Reply> PublishAsync(Turn turn, string procedure, Action<JsonNode>? edit = null)
    {
        var administrator = turn.Staff.Administrator;
        var workflow = JsonNode.Parse(
            (
                await turn.GetAsync(
                    administrator,
                    $"/elsa/api/workflow-definitions/by-definition-id/{procedure}?versionOptions=Latest"
                )
            ).Body
        )!;
        workflow["description"] = $"Mô tả lần {turn.Dice.Between(1, 999)}";
        edit?.Invoke(workflow);
        await turn.PostAsync(
            administrator,
            "/elsa/api/workflow-definitions",
            new { model = workflow, publish = false }
        );

        var path = $"/api/designer/procedures/{procedure}";
        var draft = (await turn.GetAsync(administrator, $"{path}/versions"))
            .Rows()
            .MaxBy(version => version.GetProperty("version").GetInt32());
        var move = (
            from @case in turn.Desk.Cases.Open
            where @case.Procedure == procedure
            from token in @case.Tokens.Values
            from step in new[] { token.Node, token.From, null }
            select new { version = @case.DefinitionVersion, step }
        ).Distinct();
        return await turn.AdministerAsync(
            $"{path}/publications",
            new
            {
                revision = draft.GetProperty("revision").GetInt32(),
                reason = Turn.Reason,
                move,
            }
        );
    }

    /// <summary>Gives the open steps of the case their own reminders, one of them with a sentence to a leader.</summary>
    private static void DesignReminders(Turn turn, JsonNode workflow)
    {
        var open = workflow["root"]!["activities"]!
            .AsArray()
            .Where(step => turn.Case.WorkItems.Values.Any(item => item.Step == (string?)step!["id"]));
        foreach (var deadline in open.Select(step => step!["deadline"]).OfType<JsonObject>())
        {
            deadline.Remove("ladder");
            deadline["schedule"] = JsonNode.Parse(
                $$"""
                [{ "offset": {{-turn.Dice.Between(0, 2)}}, "to": ["handler"] },
                 { "offset": {{turn.Dice.Between(1, 6)}}, "to": ["handler", "committee-secretary@commune"],
                   "note": { "vi": "Lời nhắc riêng số {{turn.Dice.Between(1, 999)}} về {case.number}." } }]
                """
            );
        }
    }

    /// <summary>Adds a paragraph to every paper that a step issues.</summary>
    private static void Reword(Turn turn, JsonNode workflow)
    {
        var shipped = turn.Office.Reference.Shipped.Templates;
        foreach (
            var paper in workflow["root"]!["activities"]!
                .AsArray()
                .Select(step => step!["document"])
                .OfType<JsonObject>()
        )
            paper["html"] =
                $"{shipped[(string?)paper["template"] ?? "paper"]}<p>Lần sửa {turn.Dice.Between(1, 999)}.</p>";
    }

    public static Task<Reply> UndoPublicationAsync(Turn turn, string procedure) =>
        turn.AdministerAsync($"/api/designer/procedures/{procedure}/publications/undo");

    /// <summary>A sub-case such as "consultation~ask" is defined in the workflow "consultation".</summary>
    private static string WorkflowIdOf(CaseState @case) => @case.Procedure.Split('~')[0];

    private static async Task PublishAndUndoAsync(Turn turn)
    {
        await PublishAsync(turn, WorkflowIdOf(turn.Case));
        await UndoPublicationAsync(turn, WorkflowIdOf(turn.Case));
    }

    private static async Task TakeAnyDayOffBackAsync(Turn turn)
    {
        var days = (await turn.GetAsync(turn.Staff.Administrator, $"/api/calendars?year={turn.Today.Year}")).Rows(
            "rows"
        );
        var entered = days.Where(day => day.Text("from") != "file").Select(day => day.Text("day"));
        await TakeDayOffBackAsync(turn, entered.LastOrDefault() ?? $"{turn.Today:O}");
    }

    private static async Task ChangeRuleAsync(Turn turn)
    {
        var rule = turn.Dice.Pick(turn.Case.Deadlines.Values.Select(deadline => deadline.Rule).OfType<string>())
            ?? "sitting.written";
        var path = $"/api/rules/rule/{rule}";
        var form = await turn.GetAsync(turn.Staff.Administrator, $"{path}/form");
        var typed = JsonNode.Parse(form.Json.GetProperty("filled").GetRawText())!;
        typed["amount"] = Math.Max(1, (int)typed["amount"]! + turn.Dice.OneOf(-2, 3));
        var basis = new
        {
            type = "Quy định",
            issuer = "Tỉnh ủy",
            number = "30-QĐ/TU",
            date = Office.FirstDay,
            article = "điểm 5",
        };
        await turn.AdministerAsync(
            path,
            new
            {
                from = turn.RecentDay,
                typed,
                basis,
                state = "confirmed",
                reason = Turn.Reason,
            }
        );
    }

    private static async Task ConfirmRulesAsync(Turn turn)
    {
        var texts = (await turn.GetAsync(turn.Staff.Administrator, "/api/rules/reviews")).ShouldBeDone();
        var values = texts.EnumerateArray().SelectMany(text => text.Items("values")).Where(_ => turn.Dice.Chance(30));
        await turn.AdministerAsync("/api/rules/reviews", new { values = values.ToArray() });
    }

    private static async Task CheckRegulationAsync(Turn turn)
    {
        var administrator = turn.Staff.Administrator;
        var address = SampleRegulation.UploadAddress("901-QĐ/TW", turn.RecentDay.ToIso());
        var file = SampleRegulation.Word(SampleRegulation.Lines(daysToDecide: turn.Dice.Between(20, 60)));
        var upload = await turn.PostAsync(administrator, address, file);
        if (!upload.IsDone)
            return;

        var text = $"/api/regulations/{upload.ShouldBeDone().Text("id")}";
        var decision = new { item = "admission.decide", decision = turn.Dice.OneOf("take", "confirm", "keep") };
        await turn.AdministerAsync($"{text}/decisions", new { decisions = new[] { decision } });
        await turn.SendAsync(administrator, HttpMethod.Put, text, new { firstDay = turn.Today.AddDays(1).ToIso() });
        await turn.GetAsync(turn.Anybody, "/api/rules/affected-cases?rule=admission.decide");
        await turn.SendAsync(administrator, HttpMethod.Delete, text);
    }

    /// <summary>Half of the time a procedure that makes suggestions.</summary>
    private static async Task RetireAsync(Turn turn)
    {
        var suggesting = await turn.Office.ReadAsync("select distinct procedure from suggestions order by 1", row =>
            row.Text(0)
        );
        var procedures = turn.Dice.Chance(50)
            ? suggesting
            : OpeningActs.Definitions(turn).Select(definition => definition.Id);

        await turn.AdministerAsync(
            $"/api/designer/procedures/{turn.Dice.Pick(procedures) ?? "none"}/stop",
            new { reason = Turn.Reason }
        );
    }

    private static Task<Reply> UseAgainAsync(Turn turn)
    {
        var retired = ShippedProcedure.Ids.Where(id => turn.Office.Reference.Definitions.LatestEvenIfOff(id) is null);
        return turn.AdministerAsync($"/api/designer/procedures/{turn.Dice.Pick(retired) ?? "none"}/use-again");
    }

    private static Task<Reply> OnFiguresAsync(Turn turn, string verb)
    {
        var unit = turn.AnyCommittee;
        var period =
            verb == "entries"
                ? $"{turn.Today.Year}"
                : turn.Dice.OneOf($"{turn.Today.Year - 1}", $"{turn.Today.Year}-H1");
        var body = new
        {
            unit = unit.Value,
            period,
            kind = "target",
            figure = Figure.Admitted,
            number = 12,
            source = "Nghị quyết số 1",
            reason = Turn.Reason,
        };
        return turn.PostAsync(turn.Staff.OfficerOf(unit), $"/api/figures/{verb}", body);
    }
}
