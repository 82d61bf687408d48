using System.Collections.Immutable;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Workflows.Tests.Rules;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Migrating a running case to another version. Fifteen working days from Monday 2-3-2026 end on 23-3-2026; five on 9-3-2026.</summary>
public sealed class MigrationTests
{
    private const string FifteenDays = """ "deadline":{"rule":"sla.admission.opinions","ladder":"ladder.internal"} """,
        FiveDays = """ "deadline":{"rule":"sla.admission.cell-comment","ladder":"ladder.internal"} """;

    private static WorkflowBuilder TwoSteps(string first = FifteenDays, string step = "check") =>
        new WorkflowBuilder()
            .Task(step, $$"""{ {{first}} }""")
            .Task("next")
            .Finish("done")
            .Lines($"{step} > next, next > done");

    private static MigrateCase To(Definition next, ACase @case, params (string From, string To)[] mapping) =>
        new(
            @case.Definition,
            next.VersionId,
            mapping.ToImmutableSortedDictionary(pair => pair.From, pair => pair.To, StringComparer.Ordinal),
            "Quy định mới"
        )
        {
            By = Administrator,
        };

    private static Accepted Migrate(ACase @case, Definition next, params (string From, string To)[] mapping)
    {
        var command = To(next, @case, mapping);
        return @case.With(next).Does(command);
    }

    [Fact]
    public void An_unchanged_step_keeps_its_task_and_deadline()
    {
        var @case = Of(TwoSteps());
        var item = @case.Item("check");
        var deadline = @case.DeadlineOf("check");
        Migrate(@case, TwoSteps().Read(version: 2)).Events.OfType<DeadlineChanged>().ShouldBeEmpty();
        @case.State.DefinitionVersion.ShouldBe("admission-2");
        @case.Item("check").Id.ShouldBe(item.Id);
        @case.DeadlineOf("check").Due.ShouldBe(deadline.Due);
        @case.Completes("check");
        @case.Completes("next");
        @case.State.Outcome.ShouldBe("done");
    }

    [Fact]
    public void A_shorter_deadline_counts_from_the_same_start_and_the_assignees_are_notified()
    {
        var @case = Of(TwoSteps()).On("04-03-2026");
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day("23-03-2026"));
        var events = Migrate(@case, TwoSteps(FiveDays).Read(version: 2)).Events;
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day("09-03-2026"));
        @case.DeadlineOf("check").Start.ShouldBe(ShippedRules.Day("02-03-2026"));
        var notice = events.OfType<NoticeSent>().ShouldHaveSingleItem();
        notice.To.Select(to => to.Person).ShouldBe(@case.Item("check").Assignees.Select(assignee => assignee.Person));
        notice.Body.Vi.ShouldContain("09/03/2026 thay vì 23/03/2026");
    }

    [Fact]
    public void A_deadline_that_is_overdue_by_the_new_version_passes_with_the_next_tick_of_the_clock()
    {
        var @case = Of(TwoSteps()).On("16-03-2026").FireDueTimers();
        Migrate(@case, TwoSteps(FiveDays).Read(version: 2));
        @case.DeadlineOf("check").Passed.ShouldBeFalse();
        @case.FireDueTimers().DeadlineOf("check").Passed.ShouldBeTrue();
    }

    [Theory]
    [InlineData(FiveDays, FifteenDays, "23-03-2026", false)]
    [InlineData(FifteenDays, FiveDays, "09-03-2026", true)]
    public void A_passed_deadline_runs_again_when_the_new_version_gives_more_time(
        string before,
        string after,
        string due,
        bool late
    )
    {
        var @case = Of(TwoSteps(before)).On("24-03-2026").FireDueTimers();
        Migrate(@case.On(late ? "24-03-2026" : "20-03-2026"), TwoSteps(after).Read(version: 2));
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day(due));
        @case.DeadlineOf("check").Passed.ShouldBe(late);
    }

    [Fact]
    public void A_paused_deadline_changes_only_by_the_difference_in_duration()
    {
        var @case = Of(TwoSteps()).On("04-03-2026");
        @case.Does(new Suspend("Chờ", ShippedRules.Day("04-03-2026")) { By = Secretary });
        @case.DeadlineOf("check").RestingWith.ShouldBe(13);
        Migrate(@case, TwoSteps(FiveDays).Read(version: 2));
        @case.State.Status.ShouldBe(CaseStatus.Suspended);
        @case.DeadlineOf("check").RestingWith.ShouldBe(3);
        @case.On("09-03-2026").Does(new Resume("Tiếp", ShippedRules.Day("09-03-2026")) { By = Secretary });
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day("12-03-2026"));
        // and back to the longer one: ten more than the three that were left
        Migrate(@case, TwoSteps().Read(version: 3));
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day("26-03-2026"));
    }

    [Fact]
    public void Migration_keeps_overdue_and_fixed_due_dates()
    {
        static WorkflowBuilder Again(string more = "") =>
            new WorkflowBuilder()
                .Task("check", $$"""{ {{FifteenDays}},"outcomes":["done","again"]{{more}} }""")
                .Finish("done")
                .Lines("check.done > done, check.again > check");
        var late = Of(Again()).On("31-03-2026");
        late.Completes("check", "again");
        Migrate(late, Again(",\"basis\":\"x\"").Read(version: 2));
        late.DeadlineOf("check")
            .Due.ShouldBe(ShippedRules.Day("23-03-2026"), "the step was opened again, its time was not");

        const string fixedDay = """ "deadline":{"due":{"value":"2026-03-25"},"ladder":"ladder.internal"} """;
        var suspended = Of(TwoSteps(fixedDay)).On("10-03-2026");
        suspended.Does(new Suspend("Chờ", suspended.Today) { By = Secretary });
        Migrate(
            suspended,
            TwoSteps(fixedDay.Replace("internal", "statutory", StringComparison.Ordinal)).Read(version: 2)
        );
        suspended.On("07-04-2026").Does(new Resume("Tiếp", suspended.Today) { By = Secretary });
        suspended.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day("25-03-2026"));
    }

    [Fact]
    public void A_deadline_added_to_a_suspended_case_starts_paused()
    {
        var @case = Of(TwoSteps("\"basis\":\"x\"")).On("04-03-2026");
        @case.Does(new Suspend("Chờ", @case.Today) { By = Secretary });
        Migrate(@case.On("06-03-2026"), TwoSteps().Read(version: 2));
        @case.DeadlineOf("check").RestingWith.ShouldBe(13);
        @case.On("11-03-2026").Does(new Resume("Tiếp", @case.Today) { By = Secretary });
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day("30-03-2026"));
    }

    [Fact]
    public void A_deadline_paused_for_a_supplement_resumes_under_the_new_version()
    {
        static WorkflowBuilder Asking(string asker, string deadline) =>
            new WorkflowBuilder()
                .Approval(asker, $$"""{ {{deadline}},"outcomes":["approve",{"id":"supplement","supplement":true}]}""")
                .Task("bring")
                .Finish("done")
                .Lines($"{asker} > done, {asker}.supplement > bring, bring > {asker}");
        var @case = Of(Asking("check", FifteenDays)).On("31-03-2026");
        @case.Completes("check", "supplement");
        Migrate(@case, Asking("check", FifteenDays + ",\"basis\":\"x\"").Read(version: 2));
        @case.On("07-04-2026").Completes("bring");
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day("30-03-2026"));
    }

    [Fact]
    public void A_removed_deadline_ends_and_an_added_one_counts_from_the_start_of_the_step()
    {
        var without = Of(TwoSteps()).On("04-03-2026");
        Migrate(without, TwoSteps("\"basis\":\"x\"").Read(version: 2));
        without.State.Deadlines.ShouldBeEmpty();
        Migrate(without, TwoSteps(FiveDays).Read(version: 3));
        without.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day("09-03-2026"));
    }

    [Fact]
    public void A_removed_step_must_be_mapped_to_another()
    {
        var @case = Of(TwoSteps());
        var next = TwoSteps(step: "examine").Read(version: 2);
        var command = To(next, @case);
        var refusal = @case.With(next).Refuses(command, "step-vanished");
        refusal.Sentence.Vi.ShouldContain("Bước check");
        refusal.Errors.Keys.ShouldBe(["mapping.check"]);
        @case
            .Refuses(command with { Mapping = command.Mapping.Add("check", "nowhere") }, "step-vanished")
            .Sentence.Vi.ShouldContain("nowhere");

        var item = @case.Item("check");
        var deadline = @case.DeadlineOf("check");
        @case.Does(command with { Mapping = command.Mapping.Add("check", "examine") });
        @case.OpenSteps.ShouldBe("examine");
        @case.Item("examine").Id.ShouldBe(item.Id);
        @case.Item("examine").Version.ShouldBeGreaterThan(item.Version);
        @case.DeadlineOf("examine").Id.ShouldBe(deadline.Id);
        @case.DeadlineOf("examine").Due.ShouldBe(deadline.Due);
        @case.Completes("examine");
        @case.OpenSteps.ShouldBe("next");
    }

    [Fact]
    public void Work_may_be_replaced_by_a_wait_and_a_wait_by_work()
    {
        var drawn = new WorkflowBuilder()
            .Wait("pause", """{"value":"2026-04-01"}""")
            .Task("next")
            .Finish("done")
            .Lines("pause > next, next > done")
            .Read(version: 2);
        var @case = Of(TwoSteps());
        Migrate(@case, drawn, ("check", "pause"));
        @case.State.WorkItems.ShouldBeEmpty();
        @case.State.Deadlines.Values.ShouldHaveSingleItem().IsWait.ShouldBeTrue();
        Migrate(@case, TwoSteps().Read(version: 3), ("pause", "check"));
        @case.OpenSteps.ShouldBe("check");
        @case.State.Deadlines.Values.ShouldHaveSingleItem().IsWait.ShouldBeFalse();
    }

    [Fact]
    public void A_wait_uses_the_date_of_the_new_version()
    {
        WorkflowBuilder Until(string day) =>
            new WorkflowBuilder()
                .Wait("pause", $$"""{"value":"{{day}}"}""")
                .Task("next")
                .Finish("done")
                .Lines("pause > next, next > done");
        var @case = Of(Until("2026-04-01"));
        Migrate(@case, Until("2026-03-10").Read(version: 2));
        @case.On("10-03-2026").FireDueTimers().OpenSteps.ShouldBe("next");
    }

    [Fact]
    public void Branches_stay_open_and_meet_at_the_join_of_the_new_version()
    {
        WorkflowBuilder Forked(string fork) =>
            new WorkflowBuilder()
                .Fork(fork, "a", "b")
                .Task("left")
                .Task("right")
                .Join("meet")
                .Finish("done")
                .Lines($"{fork}.a > left, {fork}.b > right, left > meet, right > meet, meet > done");
        var @case = Of(Forked("both"));
        @case.Completes("left");
        var next = Forked("two").Read(version: 2);
        var command = To(next, @case);
        @case.With(next).Refuses(command, "step-vanished").Sentence.Vi.ShouldContain("Bước both");
        @case.Does(command with { Mapping = command.Mapping.Add("both", "two") });
        @case.Completes("right");
        @case.State.Outcome.ShouldBe("done");
    }

    [Fact]
    public void Migration_recounts_removes_and_adds_spans()
    {
        WorkflowBuilder Spanning(string spans) =>
            TwoSteps("\"eventDate\":\"on\",\"fields\":[{\"id\":\"on\",\"type\":\"date\",\"required\":true}]")
                .With("spans", spans);
        const string long15 =
            """[{"id":"all","vi":"Cả quy trình","rule":"sla.admission.opinions","from":"check.on","startsAt":"check","until":"next","who":[{"role":"cell-secretary","of":"cell"}]}]""";
        var @case = Of(Spanning(long15));
        @case.Completes("check", data: """{"on":"2026-03-02"}""");
        @case.DeadlineOf("all").Due.ShouldBe(ShippedRules.Day("23-03-2026"));
        Migrate(@case, Spanning(long15.Replace("opinions", "cell-comment", StringComparison.Ordinal)).Read(version: 2))
            .Events.OfType<NoticeSent>()
            .ShouldHaveSingleItem();
        @case.DeadlineOf("all").Due.ShouldBe(ShippedRules.Day("09-03-2026"));
        Migrate(@case, Spanning("[]").Read(version: 3));
        @case.State.Deadlines.ShouldBeEmpty();
        Migrate(@case, Spanning(long15).Read(version: 4));
        @case.DeadlineOf("all").Due.ShouldBe(ShippedRules.Day("23-03-2026"));
    }

    [Fact]
    public void The_dossier_gains_new_papers_and_drops_removed_ones_unless_received()
    {
        static WorkflowBuilder Asking(string codes) =>
            new WorkflowBuilder()
                .Task(
                    "check",
                    $$"""{"dossier":[{{string.Join(",", codes.Split(' ').Select(code => $$"""{"code":"{{code}}"}"""))}}]}"""
                )
                .Task("next")
                .Finish("done")
                .Lines("check > next, next > done")
                .With(
                    "dossier",
                    $"[{string.Join(",", codes.Split(' ').Select(code => $$"""{"code":"{{code}}","vi":"Giấy {{code}}"}"""))}]"
                );
        var @case = Of(Asking("A B"));
        @case.Does(
            new TickDossier("A", new DossierTick(DossierState.Checked, null, null, null, null)) { By = Secretary }
        );
        Migrate(@case, Asking("C").Read(version: 2));
        @case.State.Dossier.Keys.ShouldBe(["A", "C"]);
    }

    [Fact]
    public void Migration_reassigns_the_task_and_releases_an_outdated_claim()
    {
        var @case = Of(TwoSteps());
        @case.Does(new Claim(@case.Item("check").Id) { By = Secretary });
        Migrate(
            @case,
            TwoSteps(FifteenDays + ",\"who\":[{\"role\":\"organisation-officer\",\"of\":\"grassroots\"}]")
                .Read(version: 2)
        );
        @case.Item("check").ClaimedBy.ShouldBeNull();
        @case.Refuses(@case.Completing("check"), "not-yours");
        @case.Completes("check", by: Officer);
    }

    [Fact]
    public void Undoing_a_migration_restores_the_tasks_and_deadlines()
    {
        var first = TwoSteps().Read();
        var @case = Of(TwoSteps());
        var before = @case.State;
        Migrate(@case.On("03-03-2026"), TwoSteps(FiveDays, "examine").Read(version: 2), ("check", "examine"));
        @case.On("06-03-2026").FireDueTimers();
        @case.State.Migration.ShouldNotBeNull();
        @case.With(first).Does(new UndoMigration("Nhầm") { By = Administrator });
        @case.State.DefinitionVersion.ShouldBe("admission-1");
        @case.State.WorkItems.Keys.ShouldBe(before.WorkItems.Keys);
        @case.DeadlineOf("check").Due.ShouldBe(before.Deadlines.Values.Single().Due);
        @case.Completes("check");
        @case.OpenSteps.ShouldBe("next");
    }

    [Fact]
    public void Undoing_a_migration_notifies_only_those_who_read_about_the_new_due_date()
    {
        var first = TwoSteps().Read();
        var unread = Of(TwoSteps());
        var read = Of(TwoSteps());
        foreach (var @case in new[] { unread, read })
            Migrate(@case, TwoSteps(FiveDays).Read(version: 2));
        unread
            .With(first)
            .Does(new UndoMigration("Nhầm") { By = Administrator })
            .Events.OfType<NoticeSent>()
            .ShouldBeEmpty();

        read.NoticeReaders = [Secretary.Person!.Value];
        var notice = read.With(first)
            .Does(new UndoMigration("Nhầm") { By = Administrator })
            .Events.OfType<NoticeSent>()
            .ShouldHaveSingleItem();
        notice.To.Select(to => to.Person).ShouldBe([Secretary.Person!.Value]);
        notice.Subject.Vi.ShouldEndWith("hạn vẫn là 23/03/2026");
        notice.Body.Vi.ShouldBe(
            "Phiên bản mới của quy trình đã được thu hồi. Hạn của “Bước check” vẫn là 23/03/2026, không phải 09/03/2026."
        );
    }

    [Fact]
    public void A_migration_cannot_be_undone_after_somebody_has_acted()
    {
        var first = TwoSteps().Read();
        var next = TwoSteps(FiveDays).Read(version: 2);
        var @case = Of(TwoSteps());
        Migrate(@case, next);
        @case.Completes("check");
        @case.With(first).Refuses(new UndoMigration("Nhầm") { By = Administrator }, "acted-since");
    }

    [Fact]
    public void A_step_cannot_be_undone_after_a_migration_that_changed_its_form()
    {
        var @case = Of(TwoSteps());
        var item = @case.Item("check").Id;
        @case.Completes("check");

        Migrate(
            @case,
            TwoSteps(FifteenDays + ""","fields":[{"id":"note","type":"text","vi":"Ghi chú"}]""").Read(version: 2)
        );

        @case.Refuses(new TakeBack(item) { By = Secretary }, "nothing-to-take-back");
    }

    [Fact]
    public void A_step_can_be_undone_after_a_migration_that_kept_its_form()
    {
        var @case = Of(TwoSteps());
        var item = @case.Item("check").Id;
        @case.Completes("check");
        var second = TwoSteps().Read(version: 2);
        Migrate(@case, second);

        @case.Does(new TakeBack(item) { By = Secretary });

        @case.Item("check").Id.ShouldBe(item);
        @case.State.DefinitionVersion.ShouldBe(second.VersionId);
    }

    [Fact]
    public void Migration_needs_an_administrator_and_a_reason_and_is_idempotent()
    {
        var @case = Of(TwoSteps());
        var next = TwoSteps().Read(version: 2);
        var command = To(next, @case);
        @case.With(next).Refuses(command with { By = Secretary }, "not-allowed");
        @case.Refuses(command with { Reason = " " }, "reason-missing");
        @case.Does(command);
        @case.Does(command).Events.ShouldBeEmpty();
    }

    [Fact]
    public void A_migration_that_would_disclose_a_restricted_step_is_refused()
    {
        var @case = Of(TwoSteps("\"class\":\"C\""));
        var next = TwoSteps().Read(version: 2);
        var command = To(next, @case);
        @case.With(next).Refuses(command, "case-does-not-fit").Sentence.En.ShouldContain("restricted");
    }
}
