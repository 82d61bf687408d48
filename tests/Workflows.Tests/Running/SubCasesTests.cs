using Procedures.Campaigns;
using Procedures.Running;
using Procedures.Workflows.Tests.Organisations;

namespace Procedures.Workflows.Tests.Running;

/// <summary>How a step opens, waits for and counts its sub-cases.</summary>
public sealed class SubCasesTests
{
    private static readonly Actor Clock = Actor.Clock;

    private static ACase Launched(string waits)
    {
        var @case = ACase.Of(
            new WorkflowBuilder()
                .Activity(
                    "tasks",
                    "Procedures.SubCases",
                    """
                    {"who":[{"role":"cell-secretary","of":"cell"}],"opens":[{"procedure":"task","for":{"organisations":{"field":"organisation.type","op":"is","value":"cell"}}}],
                     "waits":"WAITS","until":{"value":"2026-03-31"}}
                    """.Replace("WAITS", waits, StringComparison.Ordinal)
                )
                .Finish("done")
                .Lines("tasks.complete > done, tasks.incomplete > done")
        );
        @case.Completes("tasks");
        return @case;
    }

    private static EndCampaign Counted(int done, int open) =>
        new(
            "tasks",
            new CampaignCounts
            {
                Scope = done + open,
                ScopeAtLaunch = done + open,
                Done = done,
                Open = open,
            }
        )
        {
            By = Clock,
        };

    [Fact]
    public void The_step_ends_only_when_the_required_share_of_sub_cases_is_done()
    {
        var @case = Launched("quorum.cell");
        @case.Does(Counted(19, 11)).Events.ShouldBeEmpty();
        @case.Does(Counted(20, 10)).Answer.Outcome.ShouldBe("complete");
    }

    [Fact]
    public void A_step_that_waits_for_no_sub_case_ends_on_its_last_day()
    {
        var @case = Launched("none");
        @case.Does(Counted(30, 0)).Events.ShouldBeEmpty();
        @case.On("31-03-2026").Does(Counted(3, 27)).Answer.Outcome.ShouldBe("incomplete");
    }

    [Fact]
    public void A_step_without_an_assignee_opens_a_sub_case_for_each_row_at_once()
    {
        var @case = ACase.Of(
            new WorkflowBuilder()
                .Task(
                    "plan",
                    """{"fields":[{"id":"jobs","type":"repeat","vi":"Việc","fields":[{"id":"organisation","type":"organisation","vi":"Đơn vị"},{"id":"what","type":"text","vi":"Việc gì"}]}]}"""
                )
                .Activity(
                    "tasks",
                    "Procedures.SubCases",
                    """{"opens":[{"procedure":"task","for":{"rows":"plan.jobs"},"data":{"what":"what"}}],"until":{"value":"2026-03-31"}}"""
                )
                .Finish("done")
                .Lines("plan > tasks, tasks.complete > done")
        );
        var launched = @case
            .Completes(
                "plan",
                data: """{"jobs":[{"organisation":6,"what":"Làm đường"},{"organisation":7,"what":"Dọn kênh"}]}"""
            )
            .Events.OfType<CampaignLaunched>()
            .Single();
        launched
            .Rows.Select(row => (row.Row, row.Organisation.Value, row.Data.GetProperty("what").GetString()))
            .ShouldBe([(1, 6, "Làm đường"), (2, 7, "Dọn kênh")]);
        @case.Does(Counted(2, 0)).Answer.Outcome.ShouldBe("complete");
    }

    [Fact]
    public void An_automatic_step_cannot_be_reassigned()
    {
        var @case = ACase.Of(
            new WorkflowBuilder()
                .Activity(
                    "tasks",
                    "Procedures.SubCases",
                    """{"opens":[{"procedure":"task","for":{"organisations":{"field":"organisation.type","op":"is","value":"cell"}}}],"until":{"value":"2026-03-31"}}"""
                )
                .Finish("done")
                .Lines("tasks.complete > done")
        );

        var reassign = new Reassign(@case.Item("tasks").Id, ATree.Person(102), "Bận họp") { By = ACase.Administrator };

        @case.Refuses(reassign, "runs-by-itself");
    }

    [Fact]
    public void A_sub_case_reports_its_result_and_the_step_that_annulled_it()
    {
        var drawn = new WorkflowBuilder()
            .Task(
                "report",
                """{"fields":[{"id":"elected","type":"number","vi":"Trúng cử"},{"id":"pilot","type":"yesNo","vi":"Điểm"}]}"""
            )
            .Task("annul")
            .Task("end")
            .Activity(
                "tasks",
                "Procedures.SubCases",
                """
                {"who":[{"role":"cell-secretary","of":"cell"}],"opens":[{"procedure":"task","for":{"organisations":{"field":"organisation.type","op":"is","value":"cell"}}}],"until":{"value":"2026-03-31"},
                 "done":{"all":[{"field":"visits.report","op":"at-least","value":1},{"field":"annul.eventDate","op":"is-empty"}]},
                 "structure":[{"id":"none","vi":"Không ai","en":"Nobody","when":{"field":"report.elected","op":"is","value":0}},{"id":"three","vi":"Từ ba người","en":"Three or more","when":{"field":"report.elected","op":"at-least","value":3}}],
                 "table":{"columns":[{"id":"elected","vi":"Trúng cử","en":"Elected","of":"report.elected"},{"id":"pilot","vi":"Điểm","en":"Pilot","of":"report.pilot"},{"id":"officials","vi":"Chính thức","en":"Official","of":"organisation.officials"}]}}
                """
            )
            .Finish("done")
            .Lines("report > annul, annul > end, end > tasks, tasks.complete > done")
            .Read();
        var @case = ACase.Unopened(drawn);
        var parent = new ParentCase(
            new CaseId(new Guid("00000000-0000-0000-0000-000000000002")),
            drawn.VersionId,
            "tasks",
            new ScopeKey(0, 6).Row
        )
        {
            Name = "Đợt bầu",
        };
        @case.Does(
            new OpenCase(
                new CaseId(new Guid("00000000-0000-0000-0000-000000000001")),
                ATree.Id(6),
                @case.Subject,
                CaseJson.Empty
            )
            {
                By = ACase.Secretary,
                Parent = parent,
            }
        );
        @case.State.Parent!.Progress.ShouldBeNull();

        @case.Completes("report", data: """{"elected":3,"pilot":false}""");
        var progress = @case.State.Parent!.Progress!;
        (progress.Done, progress.Structure, progress.UndoneBy, progress.Shown!.Value.GetRawText()).ShouldBe(
            (new DateOnly(2026, 3, 2), 0b10, null, """{"elected":3}""")
        );

        @case.Completes("annul");
        progress = @case.State.Parent!.Progress!;
        (progress.Done, progress.Structure, progress.UndoneBy).ShouldBe((null, 0, "annul"));
        // later steps do not change the reason
        @case.Completes("end").Events.OfType<ProgressChanged>().ShouldBeEmpty();
    }

    [Theory, InlineData(0, 0, 0), InlineData(3, 1, 3), InlineData(200, 1, 127)]
    public void A_sub_case_reports_its_number_of_people_up_to_127(int women, int isCounted, int people)
    {
        var drawn = new WorkflowBuilder()
            .Task("report", """{"fields":[{"id":"women","type":"number","vi":"Nữ trúng cử"}]}""")
            .Activity(
                "tasks",
                "Procedures.SubCases",
                """
                {"who":[{"role":"cell-secretary","of":"cell"}],"opens":[{"procedure":"task","for":{"organisations":{"field":"organisation.type","op":"is","value":"cell"}}}],"until":{"value":"2026-03-31"},
                 "done":{"field":"visits.report","op":"at-least","value":1},
                 "structure":[{"id":"women","vi":"Nữ","when":{"field":"report.women","op":"more-than","value":0},"people":"report.women"},{"id":"some","vi":"Có nữ","when":{"field":"report.women","op":"more-than","value":0}}]}
                """
            )
            .Finish("done")
            .Lines("report > tasks, tasks.complete > done")
            .Read();
        var @case = ACase.Unopened(drawn);
        var parent = new ParentCase(
            new CaseId(new Guid("00000000-0000-0000-0000-000000000002")),
            drawn.VersionId,
            "tasks",
            new ScopeKey(0, 6).Row
        );
        @case.Does(
            new OpenCase(
                new CaseId(new Guid("00000000-0000-0000-0000-000000000001")),
                ATree.Id(6),
                @case.Subject,
                CaseJson.Empty
            )
            {
                By = ACase.Secretary,
                Parent = parent,
            }
        );
        @case.Completes("report", data: $$"""{"women":{{women}}}""");
        StructureMark
            .Read(@case.State.Parent!.Progress!.Structure, drawn.Nodes["tasks"].Campaign!.Structure)
            .ShouldBe([people, isCounted]);
    }
}
