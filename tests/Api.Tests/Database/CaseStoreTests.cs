using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging.Abstractions;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Upgrades;
using Procedures.Organisations;
using Procedures.Running;
using static Procedures.Api.Tests.Database.StoreUnderTest;

namespace Procedures.Api.Tests.Database;

/// <summary>What every store must do. One suite for both databases.</summary>
public abstract class CaseStoreTests(StoreUnderTest store)
{
    [Fact]
    public async Task A_case_runs_from_its_opening_to_its_end_and_every_table_agrees_with_its_entries()
    {
        var @case = await store.GrantedAsync("01-run");

        @case.Status.ShouldBe(CaseStatus.Finished);
        @case.Outcome.ShouldBe("granted");
        var found = (await store.Get<CaseStore>().FindAsync(ReadScope.ForSystem, @case.Id))!;
        CaseJson.Write(CaseEntry.Replay(found.Entries)).ShouldBe(CaseJson.Write(found.State));
        CaseJson.Write(found.State).ShouldBe(CaseJson.Write(@case));
        var report = await store.Get<Verification>().RunAsync();
        report.Faults.ShouldBeEmpty();
        report.Papers.ShouldBeGreaterThan(0);
        report.Mails.ShouldBeGreaterThan(0);
        report.MemberRows.ShouldBeGreaterThan(0);
    }

    [Fact]
    public async Task The_same_step_twice_is_done_once()
    {
        var @case = await store.OpenAsync();
        var accept = CompleteCommand(@case, "request", "accept", Secretary, new { reason = "Việc nhà" });

        Done(await store.Runner.RunAsync(@case.Id, accept));
        Refused(await store.Runner.RunAsync(@case.Id, accept)).Code.ShouldBe("already-done");
    }

    [Fact]
    public async Task One_of_two_concurrent_completions_is_refused_as_already_done()
    {
        for (var round = 0; round < 5; round++)
        {
            var @case = await store.AcceptedAsync();
            var deputy = As(Roles.StandingDeputySecretary, DemoProvince.MainCommittee);
            var results = await Task.WhenAll(
                Task.Run(() =>
                    store.Runner.RunAsync(@case.Id, CompleteCommand(@case, "decide", "agree", CommitteeSecretary))
                ),
                Task.Run(() =>
                    store.Runner.RunAsync(
                        @case.Id,
                        CompleteCommand(@case, "decide", "return", deputy, comment: "Thiếu", returnTo: "request")
                    )
                )
            );

            results.Count(result => result is RunResult.Done).ShouldBe(1);
            Refused(results.Single(result => result is not RunResult.Done)).Code.ShouldBe("already-done");
        }
    }

    [Fact]
    public async Task Two_branches_completed_at_once_are_both_done()
    {
        for (var round = 0; round < 5; round++)
        {
            var @case = await store.AcceptedAsync();
            var results = await Task.WhenAll(
                Task.Run(() =>
                    store.Runner.RunAsync(@case.Id, CompleteCommand(@case, "decide", "agree", CommitteeSecretary))
                ),
                Task.Run(() =>
                    store.Runner.RunAsync(
                        @case.Id,
                        CompleteCommand(@case, "background", "done", Officer, new { finding = "Rõ" })
                    )
                ),
                Task.Run(() => store.Runner.RunAsync(@case.Id, new AddComment("Cùng lúc") { By = Secretary }))
            );

            results.ShouldAllBe(result => result is RunResult.Done);
            results.Select(result => Done(result).Entry).Order().ShouldBe([3, 4, 5]);
            (await store.Get<CaseStore>().VerifyChainAsync(ReadScope.ForSystem, @case.Id))!.Whole.ShouldBeTrue();
        }
    }

    [Fact]
    public async Task A_repeated_request_gets_the_same_response()
    {
        var @case = await store.OpenAsync();
        var accept = CompleteCommand(@case, "request", "accept", Secretary, new { reason = "Việc nhà" });
        var key = Idempotency.Create(Secretary.Person!.Value, "/complete", @case.Id + "k", "body"u8);

        var first = Done(await store.Runner.RunAsync(@case.Id, accept, key));
        var second = Done(await store.Runner.RunAsync(@case.Id, accept, key));

        second.Repeated.ShouldBeTrue();
        second.Entry.ShouldBe(first.Entry);
        second.Answer.Outcome.ShouldBe(first.Answer.Outcome);
        Refused(await store.Runner.RunAsync(@case.Id, accept, key with { BodyHash = "other" }))
            .Code.ShouldBe("idempotency-key-reused");
    }

    [Fact]
    public async Task The_same_opening_sent_eight_times_at_once_opens_one_case()
    {
        var name = "Người xin vào Đảng song song " + Guid.NewGuid();
        var key = Idempotency.Create(Secretary.Person!.Value, "/api/cases", name, "body"u8);

        var results = await Task.WhenAll(
            Enumerable
                .Range(0, 8)
                .Select(_ => Task.Run(() => store.Runner.OpenAsync(LeaveProcedure.Id, store.OpenCommand(name), key)))
        );

        results.Select(result => Done(result).Case.Id).Distinct().Count().ShouldBe(1);
        results.Count(result => !Done(result).Repeated).ShouldBe(1);
    }

    [Fact]
    public async Task A_person_has_one_open_case_of_a_procedure()
    {
        var name = "Nguyễn Văn Một " + Guid.NewGuid();
        var first = await store.OpenAsync(name);

        var again = (RunResult.Refused)
            await store.Runner.OpenAsync(LeaveProcedure.Id, store.OpenCommand(name.ToUpperInvariant()));
        again.Refusal.Code.ShouldBe("already-open");
        again.Other.ShouldBe(first.Id);

        await store.CompleteAsync(
            first,
            "request",
            "refuse",
            Secretary,
            new { reason = "Việc nhà" },
            comment: "Chưa đủ"
        );
        Done(await store.Runner.OpenAsync(LeaveProcedure.Id, store.OpenCommand(name)));
    }

    [Fact]
    public async Task Names_with_different_accents_are_different_people()
    {
        var family = "Nguyễn " + Guid.NewGuid().ToString("N")[..8];
        foreach (var given in (string[])["Hùng", "Hưng", "Hung"])
            Done(await store.Runner.OpenAsync(LeaveProcedure.Id, store.OpenCommand($"{family} {given}")));
        Refused(await store.Runner.OpenAsync(LeaveProcedure.Id, store.OpenCommand($"{family} Hu\u0300ng")))
            .Code.ShouldBe("already-open", "the same name, typed in decomposed letters");
    }

    [Fact]
    public async Task Another_person_of_the_same_name_and_birthday_gets_a_case_when_somebody_says_so()
    {
        var name = "Trần Văn Trùng " + Guid.NewGuid();
        var first = await store.OpenAsync(name);
        Refused(await store.Runner.OpenAsync(LeaveProcedure.Id, store.OpenCommand(name), samePerson: true))
            .Code.ShouldBe("already-open");
        var twin = Done(
            await store.Runner.OpenAsync(LeaveProcedure.Id, store.OpenCommand(name), samePerson: false)
        ).Case;
        twin.Subject.Person.ShouldNotBe(first.Subject.Person);

        // as long as one of them has an open case, the next one is asked about
        await store.CompleteAsync(
            first,
            "request",
            "refuse",
            Secretary,
            new { reason = "Việc nhà" },
            comment: "Chưa đủ"
        );
        var again = (RunResult.Refused)await store.Runner.OpenAsync(LeaveProcedure.Id, store.OpenCommand(name));
        again.Other.ShouldBe(twin.Id);
        Done(await store.Runner.OpenAsync(LeaveProcedure.Id, store.OpenCommand(name), samePerson: false));
    }

    [Fact]
    public async Task A_null_character_in_a_query_parameter_is_ignored()
    {
        var name = Holder(Roles.CellSecretary, Cell).Name;
        var found = 0;
        await store.Store.ReadAsync(
            default,
            new Query(new Statement("select id from persons where name = $1", Column.Str).With(name + '\0'), _ =>
                found++
            )
        );
        found.ShouldBeGreaterThan(0);
        await using var db = store.Store.Open();
        var typed = "nobody\0";
        (await db.Accounts.AnyAsync(account => account.UserName == typed)).ShouldBeFalse();
    }

    [Fact]
    public async Task New_work_is_counted_at_its_step_on_the_day_that_it_arrived()
    {
        var item = (await store.OpenAsync("Người Được Đếm")).WorkItems.Values.Single();

        var totals = await store.Get<StepTotalStore>().ListAsync(LeaveProcedure.Id, item.OpenedOn, default);

        totals.ShouldContain(total =>
            total.Step == item.Step && total.OpenedOn == item.OpenedOn && total.DoneOn == null
        );
    }

    [Fact]
    public async Task An_upgrade_folds_a_highland_name_anew_and_keeps_the_words_that_follow_it()
    {
        var @case = await store.OpenAsync("Siu H’Ƀrơi");
        var number = TextFolding.Fold(@case.Number);
        var put = new Statement("update cases set search = $2:text where id = $1:case");
        await store.Store.WriteAsync([put.With(@case.Id, $"{number} siu h’ƀroi chi bo")]);

        await store.Get<SettingStore>().SetAsync("spelling", "4");
        await new StoredSpelling(store.Store, store.Get<SettingStore>()).RecomputeAsync(default);

        var read = new Statement("select search from cases where id = $1:case").With(@case.Id);
        (await store.Store.SingleAsync(read, row => row.Text(0), default)).ShouldBe($"{number} siu h broi chi bo");
    }

    [Fact]
    public async Task An_upgrade_of_the_spelling_rebuilds_the_subject_keys_of_two_namesakes()
    {
        var name = "Đặng Văn Cũ " + Guid.NewGuid();
        var first = await store.OpenAsync(name);
        var second = Done(
            await store.Runner.OpenAsync(LeaveProcedure.Id, store.OpenCommand(name), samePerson: false)
        ).Case;
        await store.Store.WriteAsync([
            StepStatements.CloseSubject.With(first.Id),
            StepStatements.CloseSubject.With(second.Id),
        ]);

        await store.Get<SettingStore>().SetAsync("spelling", "1");
        await new StoredSpelling(store.Store, store.Get<SettingStore>()).RecomputeAsync(default);

        await store.CompleteAsync(
            first,
            "request",
            "refuse",
            Secretary,
            new { reason = "Việc nhà" },
            comment: "Chưa đủ"
        );
        (await store.Runner.OpenAsync(LeaveProcedure.Id, store.OpenCommand(name)))
            .ShouldBeOfType<RunResult.Refused>()
            .Other.ShouldBe(second.Id);
    }

    [Fact]
    public async Task A_namesake_with_the_same_birth_date_in_another_cell_needs_confirmation()
    {
        var known = new MemberRecord(
            new PersonId(850_000),
            $"Lê Thị Quen {Guid.NewGuid()}",
            new DateOnly(1999, 3, 4),
            "",
            "",
            MemberStates.Sympathiser,
            StoreUnderTest.Cell
        );
        await store.Store.WriteAsync([
            RegisterRows.PersonCall(known, store.Get<ReferenceDataCache>().Current.Directory, DemoProvince.Start),
        ]);
        OpenCase Elsewhere() =>
            store.OpenCommand(known.Name) with
            {
                Organisation = DemoProvince.DelegatedCell,
                By = As(Roles.CellSecretary, DemoProvince.DelegatedCell),
            };
        var refused = (
            await store.Runner.OpenAsync(LeaveProcedure.Id, Elsewhere())
        ).ShouldBeOfType<RunResult.Refused>();
        (refused.Refusal.Code, refused.Known).ShouldBe(("known-person", known.Id));

        (await store.OpenAsync(known.Name)).Subject.Person.ShouldBe(
            known.Id,
            "in the member's own cell, the name identifies them"
        );
        Done(await store.Runner.OpenAsync(LeaveProcedure.Id, Elsewhere(), samePerson: false))
            .Case.Subject.Person.ShouldNotBe(known.Id);
    }

    [Fact]
    public async Task An_identity_number_can_be_in_only_one_open_case_of_a_procedure()
    {
        var number = Guid.NewGuid().ToString("N");
        var first = await store.CompleteAsync(
            await store.OpenAsync(),
            "request",
            "accept",
            Secretary,
            new { reason = "Việc nhà", idNumber = number }
        );
        var second = await store.OpenAsync();

        var again = (RunResult.Refused)
            await store.Runner.RunAsync(
                second.Id,
                CompleteCommand(
                    second,
                    "request",
                    "accept",
                    Secretary,
                    new { reason = "Việc nhà", idNumber = $" {number[..5]} {number[5..]}".ToUpperInvariant() }
                )
            );
        again.Refusal.Errors.ShouldContainKey("idNumber");
        again.Other.ShouldBe(first.Id);

        // the case keeps its number when it is returned and accepted again
        first = await store.CompleteAsync(
            first,
            "decide",
            "return",
            CommitteeSecretary,
            comment: "Ghi rõ",
            returnTo: "request"
        );
        await store.CompleteAsync(
            first,
            "request",
            "accept",
            Secretary,
            new { reason = "Việc nhà", idNumber = number }
        );
    }

    [Fact]
    public async Task Unit_paths_are_rewritten_after_a_reorganisation()
    {
        var @case = await store.AcceptedAsync();
        await store.Store.WriteAsync([
            new Statement("update cases set unit_path = '/9/9/' where id = $1", Column.Case).With(@case.Id),
        ]);
        (
            await store
                .Get<CaseStore>()
                .ListAsync(
                    store.ScopeOf(As(Roles.OrganisationOfficer, DemoProvince.Commune)),
                    new CaseFilter(Query: @case.Number)
                )
        ).Items.ShouldBeEmpty();

        (await store.Get<UnitPathStore>().RewriteAsync(DemoProvince.Start)).ShouldBe(1);

        (
            await store
                .Get<CaseStore>()
                .ListAsync(
                    store.ScopeOf(As(Roles.OrganisationOfficer, DemoProvince.Commune)),
                    new CaseFilter(Query: @case.Number)
                )
        ).Items.ShouldHaveSingleItem();
        (await store.Get<UnitPathStore>().RewriteAsync(DemoProvince.Start)).ShouldBe(0);
    }

    [Fact]
    public void An_organisation_keeps_its_kind_and_the_term_of_its_committee()
    {
        var commune = store.Directory.Get(DemoProvince.Commune);

        (commune.Kind, commune.Term, commune.ProvisionalCode).ShouldBe(
            (OrganisationKinds.Commune, new CommitteeTerm(new(2025, 7, 1), "2025–2030"), false)
        );
        store.Directory.Get(DemoProvince.MainCell).Term.ShouldBeNull();
    }

    [Fact]
    public async Task Cases_opened_at_once_are_numbered_without_gap_and_without_double()
    {
        var before = await store.OpenAsync();
        var opened = await Task.WhenAll(Enumerable.Range(0, 12).Select(_ => Task.Run(() => store.OpenAsync())));

        var first = int.Parse(before.Number.Split('/')[1]);
        opened.Select(@case => int.Parse(@case.Number.Split('/')[1])).Order().ShouldBe(Enumerable.Range(first + 1, 12));
    }

    [Fact]
    public async Task Many_cases_are_opened_in_one_commit_and_a_refusal_leaves_the_others_alone()
    {
        var twice = "Người xin vào Đảng hai lần " + Guid.NewGuid();
        var before = await store.OpenAsync(twice);
        var within = "Người xin vào Đảng trong đợt " + Guid.NewGuid();
        OpenCase[] openings =
        [
            store.OpenCommand(),
            store.OpenCommand(twice),
            store.OpenCommand() with
            {
                Organisation = DemoProvince.MainCommittee,
            },
            store.OpenCommand(within),
            store.OpenCommand(within),
            store.OpenCommand(),
        ];

        var results = await store.Runner.OpenManyAsync(LeaveProcedure.Id, openings);

        results
            .Select(result => result is RunResult.Done ? "opened" : Refused(result).Code)
            .ShouldBe(["opened", "already-open", "not-a-cell", "opened", "already-open", "opened"]);
        var first = int.Parse(before.Number.Split('/')[1]);
        results
            .OfType<RunResult.Done>()
            .Select(done => int.Parse(done.Case.Number.Split('/')[1]))
            .ShouldBe([first + 1, first + 2, first + 3]);
        int.Parse((await store.OpenAsync()).Number.Split('/')[1]).ShouldBe(first + 4);
        foreach (var done in results.OfType<RunResult.Done>())
            (await store.Get<CaseStore>().FindAsync(ReadScope.ForSystem, done.Case.Id)).ShouldNotBeNull();
    }

    [Fact]
    public async Task The_opening_pipeline_releases_blocks_that_it_has_written()
    {
        var plans = new List<WeakReference>();
        await using var pipeline = new OpeningPipeline<APlan>(
            store.Runner,
            store.Store,
            LeaveProcedure.Id,
            async (_, _, _) =>
            {
                var plan = new APlan(
                    (await Subjects.PrepareAsync(store.Store, store.OpenCommand(), samePerson: true, default)).Command
                );
                lock (plans)
                    plans.Add(new WeakReference(plan));
                return plan;
            },
            NullLogger.Instance,
            default
        );

        for (var opened = 0; opened < 60; )
            opened += (await pipeline.OpenAsync()).ShouldNotBeNull().Count;

        GC.Collect();
        lock (plans)
            plans[5..20].ShouldAllBe(plan => !plan.IsAlive);
    }

    private sealed class APlan(OpenCase opening) : OpeningPlan([opening])
    {
        public override Task RecordResultAsync(Func<Query[], Task> read, int index, RunResult result) =>
            Task.CompletedTask;
    }

    [Fact]
    public async Task A_step_that_cannot_be_written_leaves_nothing_behind()
    {
        var @case = await store.AcceptedAsync();
        var rows = await store.CountAsync(
            "select (select count(*) from case_events) + (select count(*) from work_items) + (select count(*) from idempotency)"
        );
        var writes = new[]
        {
            StepStatements.CloseSubject.With(@case.Id),
            StepStatements.DropDrafts.With(@case.Id, 1),
            StepStatements.InsertEvent.With(
                @case.Id,
                @case.Version,
                new Instant(0),
                null,
                "Ai đó",
                null,
                null,
                new DateOnly(2026, 1, 5),
                1,
                new byte[32],
                new byte[32],
                "[]"u8.ToArray()
            ),
        };

        await Should.ThrowAsync<LostRaceException>(() =>
            store.Store.RunAsync(async session =>
            {
                await session.CommitAsync(writes);
                return 0;
            })
        );

        (
            await store.CountAsync(
                "select (select count(*) from case_events) + (select count(*) from work_items) + (select count(*) from idempotency)"
            )
        ).ShouldBe(rows);
        Refused(await store.Runner.OpenAsync(LeaveProcedure.Id, store.OpenCommand(@case.Subject.Name)))
            .Code.ShouldBe("already-open");
    }

    [Fact]
    public async Task A_refused_opening_gives_its_number_back()
    {
        var before = await store.OpenAsync();
        Refused(
            await store.Runner.OpenAsync(
                LeaveProcedure.Id,
                store.OpenCommand() with
                {
                    Organisation = DemoProvince.MainCommittee,
                }
            )
        )
            .Code.ShouldBe("not-a-cell");
        var after = await store.OpenAsync();

        int.Parse(after.Number.Split('/')[1]).ShouldBe(int.Parse(before.Number.Split('/')[1]) + 1);
    }

    [Fact]
    public async Task A_paper_number_is_used_once()
    {
        await store.GrantedAsync("77-once");
        var @case = await store.AcceptedAsync();
        @case = await store.CompleteAsync(@case, "background", "done", Officer, new { finding = "Rõ" });
        @case = await store.CompleteAsync(@case, "decide", "agree", CommitteeSecretary);

        Refused(
            await store.Runner.RunAsync(
                @case.Id,
                CompleteCommand(@case, "paper", "issued", Clerk, new { number = "77-once", signedOn = "2026-01-05" })
            )
        )
            .Errors.ShouldContainKey("number");
    }

    [Fact]
    public async Task Verification_detects_an_altered_history()
    {
        var @case = await store.AcceptedAsync();
        (await store.Get<CaseStore>().VerifyChainAsync(ReadScope.ForSystem, @case.Id))!.Whole.ShouldBeTrue();

        var rename = new Statement(
            "update case_events set person_name = 'Người khác' where case_id = $1 and number = 2",
            Column.Case
        );
        await store.Store.WriteAsync([rename.With(@case.Id)]);

        var report = (await store.Get<CaseStore>().VerifyChainAsync(ReadScope.ForSystem, @case.Id))!;
        report.Whole.ShouldBeFalse();
        report.BrokenAt.ShouldBe(2);
        (await store.Get<Verification>().RunAsync()).Faults.ShouldContain(fault =>
            fault.StartsWith(@case.Id.ToString())
        );
        await store.Store.WriteAsync([
            new Statement(
                "update case_events set person_name = $2 where case_id = $1 and number = 2",
                Column.Case,
                Column.Str
            ).With(@case.Id, Secretary.Name),
        ]);
    }

    [Theory]
    [InlineData("\u0002not what the packer writes", "ZstdException")]
    [InlineData("[{\"cut off", "JsonReaderException")]
    [InlineData("[null]", "NullReferenceException")]
    public async Task A_damaged_entry_is_reported_and_the_other_cases_are_still_verified(string damaged, string cause)
    {
        var @case = await store.AcceptedAsync();
        await store.AcceptedAsync();
        var before = await store.Get<Verification>().RunAsync();
        var read = new Statement("select payload from case_events where case_id = $1:case and number = 1");
        var write = new Statement("update case_events set payload = $2:bytes where case_id = $1:case and number = 1");
        var intact = await store.Store.SingleAsync(read.With(@case.Id), row => row.Bytes(0));

        await store.Store.WriteAsync([write.With(@case.Id, System.Text.Encoding.UTF8.GetBytes(damaged))]);
        var report = await store.Get<Verification>().RunAsync();
        await store.Store.WriteAsync([write.With(@case.Id, intact)]);

        report.Faults.ShouldBe([$"{@case.Id}: its content cannot be read ({cause})"]);
        report.Cases.ShouldBe(before.Cases - 1);
    }

    [Fact]
    public async Task A_date_gets_one_anchor_which_is_chained_to_the_previous_one()
    {
        var anchors = store.Get<AnchorStore>();
        var @case = await store.AcceptedAsync();
        var until = Instant.StartOf(DemoProvince.Start.AddDays(1));
        var taken = await Task.WhenAll(anchors.SealAsync(until), anchors.SealAsync(until), anchors.SealAsync(until));
        var first = taken.Single(anchor => anchor is not null)!;
        first.Entries.ShouldBe(await store.CountAsync("select count(*) from case_events"));
        first.Cases.ShouldBe(await store.CountAsync("select count(*) from cases"));
        var next = (await anchors.SealAsync(until + TimeSpan.FromDays(1)))!;
        next.Entries.ShouldBe(0);
        next.Hash.ShouldNotBe(first.Hash);
        (await anchors.ListAsync(null, 1)).Items.ShouldBe([next], AnchorsAlike);
        (await anchors.ListAsync((await anchors.ListAsync(null, 1)).Next)).Items.ShouldBe([first], AnchorsAlike);
        (await anchors.CheckAsync()).ShouldSatisfyAllConditions(
            report => report.IsWhole.ShouldBeTrue(),
            report => report.Anchors.ShouldBe(2),
            report => report.Entries.ShouldBe(first.Entries)
        );

        // a deleted case leaves no broken chain, so only the anchor detects it
        foreach (
            var table in (string[])
                ["work_item_assignees", "work_items", "deadlines", "outbox", "open_subjects", "case_events"]
        )
            await store.Store.WriteAsync([
                new Statement($"delete from {table} where case_id = $1", Column.Case).With(@case.Id),
            ]);
        await store.Store.WriteAsync([new Statement("delete from cases where id = $1", Column.Case).With(@case.Id)]);
        (await anchors.CheckAsync()).Broken.ShouldBe([first], AnchorsAlike);
        (await store.Get<Verification>().RunAsync())
            .Faults.ShouldHaveSingleItem()
            .ShouldStartWith($"the anchor of {first.Day:yyyy-MM-dd}");

        // rewriting one anchor breaks the next
        var reseal = new Statement("update anchors set hash = $1 where until = $2", Column.Bytes, Column.Long);
        await store.Store.WriteAsync([reseal.With(EventChain.Start, first.Until)]);
        (await anchors.CheckAsync()).Broken.Select(anchor => anchor.Until).ShouldBe([first.Until, next.Until]);
        await store.Store.WriteAsync([new Statement("delete from anchors").With()]);
    }

    private static readonly IEqualityComparer<Anchor> AnchorsAlike = EqualityComparer<Anchor>.Create(
        (a, b) => a!.Until == b!.Until && a.Code == b.Code && a.Entries == b.Entries,
        anchor => anchor.Until.GetHashCode()
    );

    [Fact]
    public async Task Verification_detects_a_task_row_that_was_changed_directly()
    {
        var @case = await store.AcceptedAsync();
        await store.Store.WriteAsync([
            new Statement(
                "update work_items set step = 'elsewhere' where case_id = $1 and state = 'done'",
                Column.Case
            ).With(@case.Id),
        ]);
        (await store.Get<Verification>().RunAsync()).Faults.ShouldContain(fault =>
            fault.StartsWith(@case.Id.ToString())
        );
        await store.Store.WriteAsync([
            new Statement(
                "update work_items set step = 'request' where case_id = $1 and state = 'done'",
                Column.Case
            ).With(@case.Id),
        ]);
    }

    [Fact]
    public async Task A_closed_case_keeps_no_state_and_is_rebuilt_from_its_entries()
    {
        var @case = await store.GrantedAsync("02-closed");
        (
            await store.CountAsync($"select count(*) from cases where number = '{@case.Number}' and state is null")
        ).ShouldBe(1);

        @case = Done(
            await store.Runner.RunAsync(@case.Id, new AddComment("Đã lưu hồ sơ giấy") { By = Secretary })
        ).Case;
        CaseJson
            .Write((await store.Get<CaseStore>().FindAsync(ReadScope.ForSystem, @case.Id))!.State)
            .ShouldBe(CaseJson.Write(@case));
        (await store.Get<Verification>().RunAsync()).Faults.ShouldBeEmpty();

        var digest = System.Security.Cryptography.SHA256.HashData(CaseJson.WriteUtf8(@case));
        var put = new Statement("update cases set state_digest = $2 where id = $1", Column.Case, Column.Bytes);
        await store.Store.WriteAsync([put.With(@case.Id, digest.Reverse().ToArray())]);
        (await store.Get<Verification>().RunAsync())
            .Faults.ShouldHaveSingleItem()
            .ShouldContain("the state does not match the entries");
        await store.Store.WriteAsync([put.With(@case.Id, digest)]);
    }

    [Fact]
    public async Task A_payload_can_be_destroyed_and_the_chain_still_holds()
    {
        var @case = await store.GrantedAsync("03-destroyed");
        await store.Store.WriteAsync([
            new Statement("update case_events set payload = null where case_id = $1 and number = 2", Column.Case).With(
                @case.Id
            ),
        ]);

        (await store.Get<CaseStore>().VerifyChainAsync(ReadScope.ForSystem, @case.Id))!.Whole.ShouldBeTrue();
        (await store.Get<Verification>().RunAsync()).Faults.ShouldBeEmpty();
        var remainingState = (await store.Get<CaseStore>().FindAsync(ReadScope.ForSystem, @case.Id))!.State;
        (remainingState.Number, remainingState.Status, remainingState.Outcome, remainingState.ClosedAt).ShouldBe(
            (@case.Number, CaseStatus.Finished, "granted", @case.ClosedAt)
        );
    }

    [Fact]
    public async Task A_database_of_the_first_release_is_upgraded_and_stays_usable()
    {
        var @case = await store.AcceptedAsync();
        var entries = (await store.Get<CaseStore>().FindAsync(ReadScope.ForSystem, @case.Id))!.Entries;
        await using var host = await store.StartEmptyAsync();
        var old = host.GetRequiredService<IStore>();
        await using (var db = old.Open())
        {
            await db.Database.OpenConnectionAsync();
            var migrations = old is SqliteStore ? SqlMigrations.Sqlite : SqlMigrations.Postgres;
            await migrations.ApplyAsync(db.Database.GetDbConnection(), count: 1);
        }
        // as that release wrote them: plain texts
        var insertEntry = new Statement(
            StepStatements.InsertEvent.Sql,
            [.. StepStatements.InsertEvent.Columns[..^1], Column.Str]
        );
        var insertCase = new Statement(
            """
            insert into cases (id, number, procedure, definition_version, organisation, unit_path, subject_kind, subject_name, search, class, status, opened_at, version, faults, head, state)
            values ($1, $2, $3, $4, $5, '/', $6, $7, '', 1, 'running', $8, $9, 0, $10, $11)
            """,
            Column.Case,
            Column.Str,
            Column.Str,
            Column.Str,
            Column.Int,
            Column.Str,
            Column.Str,
            Column.Long,
            Column.Int,
            Column.Bytes,
            Column.Str
        );
        var calls = new List<Call>();
        var head = EventChain.Start;
        foreach (var entry in entries)
        {
            var digest = EventChain.DigestOf(CaseJson.WriteUtf8(entry.Events));
            head = EventChain.HashOf(@case.Id, entry, 1, digest, head);
            calls.Add(
                insertEntry.With(
                    @case.Id,
                    entry.Number,
                    entry.At,
                    entry.Person,
                    entry.PersonName,
                    entry.Role,
                    entry.Organisation,
                    entry.On,
                    1,
                    digest,
                    head,
                    CaseJson.Write(entry.Events)
                )
            );
        }
        calls.Add(
            insertCase.With(
                @case.Id,
                @case.Number,
                @case.Procedure,
                @case.DefinitionVersion,
                @case.Organisation,
                @case.Subject.Kind,
                @case.Subject.Name,
                @case.OpenedAt,
                @case.Version,
                head,
                CaseJson.Write(@case)
            )
        );
        await old.WriteAsync(calls);

        await host.PrepareStorageAsync();
        await host.GetRequiredService<DefinitionStore>().ImportAsync(LeaveProcedure.Json, publish: true);

        var found = (await host.GetRequiredService<CaseStore>().FindAsync(ReadScope.ForSystem, @case.Id))!;
        CaseJson.Write(found.State).ShouldBe(CaseJson.Write(@case));
        CaseJson.Write(CaseEntry.Replay(found.Entries)).ShouldBe(CaseJson.Write(@case));
        (
            await host.GetRequiredService<CaseStore>().VerifyChainAsync(ReadScope.ForSystem, @case.Id)
        )!.Whole.ShouldBeTrue();
        Done(
            await host.GetRequiredService<CaseRunner>()
                .RunAsync(@case.Id, new AddComment("Sau khi nâng cấp") { By = Secretary })
        )
            .Case.Version.ShouldBe(@case.Version + 1);
    }

    [Fact]
    public async Task Of_equal_forms_only_the_first_begins_unless_its_page_was_opened_later()
    {
        var forms = store.Get<SentFormStore>();
        var first = new FormSubmission(Guid.NewGuid().ToByteArray(), "first tab", OpenedAt: new(0));
        var secondTab = first with { Page = "second tab" };
        var openedLater = first with { Page = "later", OpenedAt = new(long.MaxValue) };

        var begun = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => forms.TryBeginAsync(first)));

        begun.Count(hasBegun => hasBegun).ShouldBe(1);
        (await forms.FindAsync(secondTab)).ShouldBe(new FirstSubmission(HasEnded: false, Address: null));
        await forms.EndAsync(first, "/papers");
        (await forms.TryBeginAsync(secondTab)).ShouldBeFalse();
        (await forms.FindAsync(secondTab)).ShouldBe(new FirstSubmission(HasEnded: true, "/papers"));
        (await forms.TryBeginAsync(openedLater)).ShouldBeTrue();
        (await forms.TryBeginAsync(openedLater)).ShouldBeFalse();
        await forms.ForgetAsync(openedLater);
        (await forms.FindAsync(first)).ShouldBeNull();
    }

    [Fact]
    public async Task An_idempotent_response_is_kept_for_a_week()
    {
        var opening = store.OpenCommand();
        var key = new Idempotency(Secretary.Person!.Value, "/api/cases", Guid.NewGuid().ToString(), "body");
        Done(await store.Runner.OpenAsync(LeaveProcedure.Id, opening, key));
        var answers = store.Get<IdempotencyStore>();
        await answers.DropOldAsync();
        Done(await store.Runner.OpenAsync(LeaveProcedure.Id, opening, key)).Repeated.ShouldBeTrue();

        await store.Store.WriteAsync([
            new Statement("update idempotency set at = at - $2 where request = $1", Column.Bytes, Column.Long).With(
                key.Request,
                (long)TimeSpan.FromDays(8).TotalMilliseconds
            ),
        ]);
        (await answers.DropOldAsync()).ShouldBe(1);
    }

    [Theory]
    [InlineData("nguyen duc")]
    [InlineData("NGUYỄN ĐỨC")]
    [InlineData("đưc nguyê\u0303n")]
    public async Task A_case_is_found_whatever_accents_are_typed(string typed)
    {
        var unique = Guid.NewGuid().ToString("N")[..8];
        var @case = await store.OpenAsync($"Nguyễn Đức Tài {unique}");

        var page = await store
            .Get<CaseStore>()
            .ListAsync(store.ScopeOf(Secretary), new CaseFilter(Query: $"{typed} {unique}"));
        page.Items.ShouldHaveSingleItem().Id.ShouldBe(@case.Id);
        (
            await store.Get<CaseStore>().ListAsync(store.ScopeOf(Secretary), new CaseFilter(Query: $"tran {unique}"))
        ).Items.ShouldBeEmpty();
        (
            await store.Get<CaseStore>().ListAsync(store.ScopeOf(Secretary), new CaseFilter(Query: "100%_"))
        ).Items.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_list_goes_on_where_its_last_page_ended()
    {
        for (var i = 0; i < 5; i++)
            await store.OpenAsync();
        var scope = store.ScopeOf(Secretary);
        var all = (await store.Get<CaseStore>().ListAsync(scope, new CaseFilter(LeaveProcedure.Id, Size: 200)))
            .Items.Select(row => row.Id)
            .ToArray();

        var paged = new List<CaseId>();
        for (string? cursor = null; ; )
        {
            var page = await store
                .Get<CaseStore>()
                .ListAsync(scope, new CaseFilter(LeaveProcedure.Id, Cursor: cursor, Size: 3));
            paged.AddRange(page.Items.Select(row => row.Id));
            if ((cursor = page.Next) is null)
                break;
        }
        paged.ShouldBe(all);
    }

    [Fact]
    public async Task Somebody_of_another_commune_sees_nothing()
    {
        var @case = await store.AcceptedAsync();
        var stranger = store.ScopeOf(As(Roles.CommitteeSecretary, DemoProvince.DelegatedCommittee));

        (await store.Get<CaseStore>().FindAsync(stranger, @case.Id)).ShouldBeNull();
        (await store.Get<CaseStore>().ListAsync(stranger, new CaseFilter(Query: @case.Number))).Items.ShouldBeEmpty();
        (
            await store
                .Get<CaseStore>()
                .FindAsync(store.ScopeOf(As(Roles.OrganisationOfficer, DemoProvince.Commune)), @case.Id)
        ).ShouldNotBeNull();
    }

    [Fact]
    public async Task A_restricted_step_is_hidden_from_people_without_access()
    {
        var @case = await store.AcceptedAsync();
        var administrator = store.ScopeOf(As(Roles.Administrator, DemoProvince.Province));
        administrator.Administrator.ShouldBeTrue();

        foreach (var scope in new[] { store.ScopeOf(Secretary), administrator })
        {
            var found = (await store.Get<CaseStore>().FindAsync(scope, @case.Id))!;
            found.State.WorkItems.Values.ShouldNotContain(item => item.Step == "background");
            found.State.Deadlines.Values.ShouldNotContain(deadline => deadline.Of == "background");
            found.State.Tokens.Values.ShouldNotContain(token => token.Node == "background");
            CaseJson.Write(found.State).ShouldNotContain("background");
            foreach (var entry in found.Entries)
                CaseJson.Write(entry.Events).ShouldNotContain("background");
            found.Definition.Nodes.ShouldNotContainKey("background");
            (await store.Get<DeadlineStore>().ListAsync(scope, new DeadlineFilter(Size: 200))).Items.ShouldNotContain(
                row => row.Case == @case.Id && row.Of == "background"
            );
            (await store.Get<InboxStore>().ReadAsync(scope, InboxBox.Waiting)).Items.ShouldNotContain(row =>
                row.Case == @case.Id && row.Step == "background"
            );
        }
        var officer = (await store.Get<CaseStore>().FindAsync(store.ScopeOf(Officer), @case.Id))!;
        officer.State.WorkItems.Values.ShouldContain(item => item.Step == "background");
        (
            await store.Get<DeadlineStore>().ListAsync(store.ScopeOf(Officer), new DeadlineFilter(Size: 200))
        ).Items.ShouldContain(row => row.Case == @case.Id && row.Of == "background");
    }

    [Fact]
    public async Task People_with_access_still_see_a_completed_restricted_step()
    {
        var @case = await store.CompleteAsync(
            await store.AcceptedAsync(),
            "background",
            "done",
            Officer,
            new { finding = "Rõ" }
        );

        (await store.Get<CaseStore>().FindAsync(store.ScopeOf(Officer), @case.Id))!.State.Visits.ShouldContainKey(
            "background"
        );
        (await store.Get<CaseStore>().FindAsync(store.ScopeOf(Secretary), @case.Id))!.State.Visits.ShouldNotContainKey(
            "background"
        );
    }

    [Fact]
    public async Task The_boxes_of_an_inbox_follow_the_work()
    {
        var inbox = store.Get<InboxStore>();
        var secretary = store.ScopeOf(Secretary);
        var before = (await inbox.ReadAsync(secretary, InboxBox.Mine)).Counts;
        var @case = await store.OpenAsync();
        var page = await inbox.ReadAsync(secretary, InboxBox.Mine);
        page.Counts.Mine.ShouldBe(before.Mine + 1);
        page.Items.ShouldContain(row => row.Case == @case.Id && row.Step == "request");

        @case = await store.CompleteAsync(@case, "request", "accept", Secretary, new { reason = "Việc nhà" });
        page = await inbox.ReadAsync(secretary, InboxBox.Waiting);
        (page.Counts.Mine, page.Counts.Waiting, page.Counts.Done).ShouldBe(
            (before.Mine, before.Waiting + 1, before.Done + 1)
        );
        page.Items.ShouldContain(row => row.Case == @case.Id && row.Step == "decide");

        var chief = store.ScopeOf(CommitteeSecretary);
        (await inbox.ReadAsync(chief, InboxBox.Queue)).Items.ShouldContain(row => row.Case == @case.Id);
        var item = @case.WorkItems.Values.Single(task => task.Step == "decide");
        @case = Done(await store.Runner.RunAsync(@case.Id, new Claim(item.Id) { By = CommitteeSecretary })).Case;
        (await inbox.ReadAsync(chief, InboxBox.Mine)).Items.ShouldContain(row =>
            row.Case == @case.Id && row.ClaimedBy == CommitteeSecretary.Person
        );
        (
            await inbox.ReadAsync(
                store.ScopeOf(As(Roles.StandingDeputySecretary, DemoProvince.MainCommittee)),
                InboxBox.Queue
            )
        ).Items.ShouldNotContain(row => row.Case == @case.Id);

        await store.CompleteAsync(
            @case,
            "decide",
            "return",
            CommitteeSecretary,
            comment: "Ghi rõ lý do",
            returnTo: "request"
        );
        (await inbox.ReadAsync(secretary, InboxBox.Returned)).Items.ShouldContain(row =>
            row.Case == @case.Id && row.Returned
        );
        (await store.Get<Verification>().RunAsync()).Faults.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_deadline_is_claimed_by_one_and_reminds_once()
    {
        var @case = await store.AcceptedAsync();
        var due = @case.Deadlines.Values.First(deadline => deadline.Of == "decide");
        var at = due.Next!.Value;
        var claimed = await Task.WhenAll(
            Enumerable.Range(0, 4).Select(_ => Task.Run(() => store.Get<DueDeadlineStore>().ClaimAsync(at, 500)))
        );
        claimed.SelectMany(rows => rows).Count(row => row.Case == @case.Id && row.Deadline == due.Id).ShouldBe(1);
    }

    [Fact]
    public async Task A_notice_waits_for_the_morning_and_a_mail_is_taken_by_one_sender()
    {
        var @case = await store.GrantedAsync("88-mail");
        var outbox = store.Get<Outbox>();
        var waiting = (await store.Get<MorningStore>().WaitingAsync())
            .SelectMany(person => person)
            .Single(queued => queued.Mail.Case == @case.Id);
        (waiting.Mail.State, waiting.Mail.Model).ShouldBe(("gathering", null), "the entry says what the mail says");
        Projection
            .Mails(waiting.Source.Case!, waiting.Source.Entry!, null)
            .Single(row => row.Key == waiting.Mail.Key)
            .Content.ShouldBeOfType<NoticeMail>()
            .Body.Vi.ShouldContain(@case.Subject.Name);

        // one that belongs to no entry of a case
        var key = $"alone/{@case.Id}";
        (
            await outbox.QueueAsync(
                key,
                MailKinds.Notice,
                null,
                Procedures.Definitions.Confidentiality.B,
                waiting.Mail.Person,
                waiting.Mail.Name,
                "{}",
                @case.OpenedAt
            )
        ).ShouldBeTrue();
        var taken = (await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Run(() => outbox.ClaimAsync(500)))))
            .SelectMany(mails => mails)
            .Where(mail => mail.Key == key)
            .ToArray();

        var mail = taken.ShouldHaveSingleItem();
        mail.Address.ShouldNotBeNull();
        await outbox.MarkAcceptedAsync(mail.Id, "id@example", "250 ok");
        var administrator = store.ScopeOf(As(Roles.Administrator, DemoProvince.Province));
        (await outbox.ListAsync(administrator, size: 200))
            .Items.Single(row => row.Id == mail.Id)
            .State.ShouldBe("accepted");
        (await outbox.ListAsync(store.ScopeOf(Secretary))).Items.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_name_that_is_corrected_later_changes_no_paper_of_before()
    {
        var members = store.Get<MemberStore>();
        var row = DemoProvince.Small().Members().Last();
        var corrected = row with
        {
            Record = row.Record with { Name = "Tên đã sửa" },
            RecordedAt = row.RecordedAt + TimeSpan.FromDays(400),
            Cause = "correction",
        };
        await store.Store.WriteAsync([RegisterRows.MemberCall(corrected)]);
        (await members.NamesAsync([row.Person], row.RecordedAt + TimeSpan.FromDays(1)))[row.Person]
            .ShouldBe(row.Record.Name);
        (await members.NamesAsync([row.Person], corrected.RecordedAt))[row.Person].ShouldBe("Tên đã sửa");
    }

    [Fact]
    public async Task A_draft_is_kept_until_the_work_is_done()
    {
        var @case = await store.OpenAsync();
        var drafts = store.Get<TaskDraftStore>();
        var item = @case.WorkItems.Keys.Single();
        var person = Secretary.Person!.Value;

        var tooLarge = JsonSerializer.SerializeToElement(new { text = new string('x', Draft.MaxBytes) });
        await Should.ThrowAsync<DraftTooLargeException>(() => drafts.SaveAsync(@case.Id, item, person, tooLarge, 0));
        var first = (await drafts.SaveAsync(@case.Id, item, person, CaseJson.Empty, 0)).ShouldNotBeNull().Version;
        (await drafts.SaveAsync(@case.Id, item, person, CaseJson.Empty, 0)).ShouldBeNull();
        (await drafts.SaveAsync(@case.Id, item, person, CaseJson.Empty, first))
            .ShouldNotBeNull()
            .Version.ShouldBe(first + 1);
        (await drafts.SaveAsync(@case.Id, item, person, CaseJson.Empty, first)).ShouldBeNull();
        await store.CompleteAsync(@case, "request", "accept", Secretary, new { reason = "Việc nhà" });
        (await drafts.FindAsync(@case.Id, item, person)).ShouldBeNull();
    }

    [Fact]
    public async Task A_file_belongs_to_its_case_once_a_step_links_it()
    {
        var files = store.Get<FileStore>();
        var content = "%PDF-1.7 "u8.ToArray().Concat(new byte[600_000]).ToArray();
        var file = (
            await files.SaveAsync(new MemoryStream(content), "..\\đơn <xin>.pdf", Secretary.Person!.Value, 1_000_000)
        )
            .ShouldBeOfType<UploadResult.Saved>()
            .File;
        file.Name.ShouldBe("đơn xin.pdf");
        (await files.FindAsync(store.ScopeOf(CommitteeSecretary), file.Id)).ShouldBeNull();

        await store.CompleteAsync(
            await store.OpenAsync(),
            "request",
            "accept",
            Secretary,
            new { reason = "Việc nhà", scan = new[] { file.Id } }
        );

        var found = (await files.FindAsync(store.ScopeOf(CommitteeSecretary), file.Id))!;
        using var back = new MemoryStream();
        await files.CopyToAsync(found, back);
        back.ToArray().ShouldBe(content);
        (
            await files.SaveAsync(new MemoryStream(content), "x.pdf", Secretary.Person!.Value, 1000)
        ).ShouldBeOfType<UploadResult.TooLarge>();
        (
            await files.SaveAsync(new MemoryStream("<html>"u8.ToArray()), "x.pdf", Secretary.Person!.Value, 1000)
        ).ShouldBeOfType<UploadResult.WrongType>();
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public async Task Deleting_an_upload_removes_its_content_unless_a_step_has_linked_it(bool isLinked, int partsLeft)
    {
        using var content = new MemoryStream("%PDF-1.7 "u8.ToArray());
        var saved = await store.Get<FileStore>().SaveAsync(content, "đơn.pdf", Secretary.Person!.Value, 1000);
        var id = saved.ShouldBeOfType<UploadResult.Saved>().File.Id;
        var form = new { reason = "Việc nhà", scan = new[] { id } };
        if (isLinked)
            await store.CompleteAsync(await store.OpenAsync(), "request", "accept", Secretary, form);

        await store.Get<IDatabase>().WriteAsync(FileStore.BuildDeleteCalls(id));

        var parts = new Statement("select 1 from file_parts where file_id = $1:text").With(id);
        (await store.Get<IStore>().ListAsync(parts, row => row.Int(0))).Count.ShouldBe(partsLeft);
    }

    [Fact]
    public async Task Another_host_sees_what_changed_from_the_next_step_on()
    {
        await using var other = await store.StartAsync();
        var @case = await store.AcceptedAsync();
        var otherRunner = (CaseRunner)other.GetService(typeof(CaseRunner))!;

        Done(await otherRunner.RunAsync(@case.Id, CompleteCommand(@case, "decide", "agree", CommitteeSecretary)));
        Refused(await store.Runner.RunAsync(@case.Id, CompleteCommand(@case, "decide", "agree", CommitteeSecretary)))
            .Code.ShouldBe("already-done");
    }

    [Fact]
    public async Task Members_are_found_in_the_units_below_and_counted_on_their_day()
    {
        var members = store.Get<MemberStore>();
        var page = await members.ListAsync(store.ScopeOf(Secretary), new MemberFilter(Cell, Size: 200));
        page.Items.Length.ShouldBe(22);
        var name = page.Items[3].Name;
        (
            await members.ListAsync(store.ScopeOf(Secretary), new MemberFilter(Query: TextFolding.Fold(name)))
        ).Items.ShouldContain(row => row.Name == name);
        (
            await members.ListAsync(
                store.ScopeOf(As(Roles.CommitteeSecretary, DemoProvince.DelegatedCommittee)),
                new MemberFilter(Cell)
            )
        ).Items.ShouldBeEmpty();
        (await members.CountAsync(Cell)).ShouldBe(22);
        var paged = new List<PersonId>();
        for (string? cursor = null; ; )
        {
            var part = await members.ListAsync(
                store.ScopeOf(Secretary),
                new MemberFilter(Cell, Cursor: cursor, Size: 5)
            );
            paged.AddRange(part.Items.Select(row => row.Person));
            if ((cursor = part.Next) is null)
                break;
        }
        paged.ShouldBe(page.Items.Select(row => row.Person));
    }

    [Fact]
    public async Task A_register_import_updates_the_table_statistics()
    {
        var known = 0L;
        var sizes =
            store.Store is SqliteStore
                ? "select max(cast(stat as integer)) from sqlite_stat1 where tbl = 'persons'"
                : "select reltuples::bigint from pg_class where oid = 'persons'::regclass";
        await store.Store.ReadAsync(default, new Query(new Statement(sizes).With(), row => known = row.Long(0)));
        known.ShouldBeGreaterThan(100);
    }

    [Fact]
    public async Task Statistics_are_updated_for_tables_that_have_grown_large()
    {
        const int Many = 3_000;
        await store.Store.ImportAsync(
            [
                new(
                    "case_numbers",
                    ["prefix", "year", "last"],
                    [Column.Str, Column.Int, Column.Int],
                    Enumerable.Range(1, Many).Select(year => new object?[] { "ĐO", year, 1 })
                ),
                new(
                    "waiting_corrections",
                    ["case_id", "step", "person"],
                    [Column.Case, Column.Str, Column.Int],
                    Enumerable.Range(1, Many).Select(person => new object?[] { new CaseId(Guid.Empty), "step", person })
                ),
            ],
            default
        );
        await store.Store.UpdateStaleStatisticsAsync(default);

        var known = new Dictionary<string, long>();
        var sizes =
            store.Store is SqliteStore
                ? "select m.name, coalesce((select max(cast(s.stat as integer)) from sqlite_stat1 s where s.tbl = m.name), 0) from sqlite_master m where m.type = 'table' and m.name not like 'sqlite%' and m.name not like 'search_terms%'"
                : "select relname::text, reltuples::bigint from pg_class where relnamespace = current_schema()::regnamespace and relkind = 'r'";
        await store.Store.ReadAsync(
            default,
            new Query(new Statement(sizes).With(), row => known.Add(row.Text(0), row.Long(1)))
        );
        known.ShouldContainKey("waiting_corrections");
        foreach (var (table, size) in known)
            if (await store.CountAsync($"select count(*) from \"{table}\"") is >= Many / 2 and var count)
                size.ShouldBeGreaterThan(count / 2, table);
    }

    [Fact]
    public async Task Accounts_are_found_without_regard_to_capitals_and_by_their_provider()
    {
        var accounts = store.Get<AccountStore>();
        var demo = (await accounts.DemoAsync())[0];
        (await accounts.FindAsync(demo.UserName.ToUpperInvariant()))!.Person.ShouldBe(demo.Person);
        await accounts.SaveAsync(
            demo with
            {
                UserName = "ngoai." + Guid.NewGuid(),
                Issuer = "https://issuer",
                Sub = "abc" + demo.UserName,
                Place = 0,
            }
        );
        (await accounts.FindAsync("https://issuer", "abc" + demo.UserName))!.Person.ShouldBe(demo.Person);
        (await accounts.UserNamesAsync([demo.Person]))[demo.Person].ShouldNotBeEmpty();
    }
}

public sealed class SqliteCaseStoreTests(SqliteUnderTest store) : CaseStoreTests(store), IClassFixture<SqliteUnderTest>;

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresCaseStoreTests(PostgresUnderTest store)
    : CaseStoreTests(store),
        IClassFixture<PostgresUnderTest>;
