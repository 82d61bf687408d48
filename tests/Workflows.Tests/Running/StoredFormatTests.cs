using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using Procedures.Campaigns;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Simulation;
using Procedures.Workflows.Tests.Steps;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>What was written once stays readable: Fixtures/format-N holds a case as the release of that format wrote it, and is never written again.</summary>
public sealed class StoredFormatTests
{
    private static readonly JsonSerializerOptions Readable = new(CaseJson.Options)
    {
        WriteIndented = true,
        NewLine = "\n",
    };

    private sealed record Stored(List<CaseEntry> Entries, JsonElement State);

    [
        Theory,
        InlineData("format-1"),
        InlineData("format-1-migration"),
        InlineData("format-1-parts"),
        InlineData("format-1-sitting"),
        InlineData("format-1-item"),
        InlineData("format-1-period"),
        InlineData("format-1-sheet"),
        InlineData("format-1-disclosed"),
        InlineData("format-1-meeting"),
        InlineData("format-1-campaign"),
        InlineData("format-1-adopted"),
        InlineData("format-1-beside"),
        InlineData("format-1-circle"),
        InlineData("format-1-eased"),
        InlineData("format-1-scans"),
        InlineData("format-1-asking"),
        InlineData("format-1-joined"),
        InlineData("format-1-corrected"),
        InlineData("format-1-sent"),
        InlineData("format-1-discarded"),
        InlineData("format-1-kept"),
        InlineData("format-1-closed"),
        InlineData("format-1-talk")
    ]
    public void A_case_that_an_earlier_release_wrote_still_folds_to_its_state(string format)
    {
        var stored = JsonSerializer.Deserialize<Stored>(File.ReadAllText(Fixture(format)), CaseJson.Options)!;
        var state = CaseJson.ReadState(stored.State.GetRawText());
        CaseJson.Write(CaseEntry.Replay(stored.Entries)).ShouldBe(CaseJson.Write(state));
        var end = format switch
        {
            "format-1-discarded" => (CaseStatus.Withdrawn, CaseEnds.Discarded),
            "format-1-sitting" => (CaseStatus.Finished, "held"),
            _ => (CaseStatus.Finished, "done"),
        };
        ((state.Status, state.Outcome), state.Version).ShouldBe((end, stored.Entries.Count));
    }

    [Fact]
    public void The_fixtures_have_every_kind_of_event()
    {
        var stored = new[]
        {
            "format-1",
            "format-1-migration",
            "format-1-parts",
            "format-1-sitting",
            "format-1-item",
            "format-1-period",
            "format-1-sheet",
            "format-1-disclosed",
            "format-1-meeting",
            "format-1-campaign",
            "format-1-adopted",
            "format-1-beside",
            "format-1-circle",
            "format-1-eased",
            "format-1-scans",
            "format-1-asking",
            "format-1-joined",
            "format-1-corrected",
            "format-1-sent",
            "format-1-discarded",
            "format-1-kept",
            "format-1-closed",
            "format-1-talk",
        }.SelectMany(format =>
            JsonSerializer.Deserialize<Stored>(File.ReadAllText(Fixture(format)), CaseJson.Options)!.Entries
        );
        var kinds = typeof(CaseEvent)
            .GetCustomAttributes(typeof(System.Text.Json.Serialization.JsonDerivedTypeAttribute), false)
            .Cast<System.Text.Json.Serialization.JsonDerivedTypeAttribute>()
            .Select(kind => kind.DerivedType);
        kinds
            .Except(stored.SelectMany(entry => entry.Events).Select(@event => @event.GetType()))
            .Select(kind => kind.Name)
            .ShouldBe([]);
    }

    [Fact]
    public void Cached_and_uncached_serialisation_give_the_same_JSON()
    {
        foreach (var entry in FixtureCase().Entries.Concat(FixtureCase().Entries))
            Encoding.UTF8.GetString(CaseJson.WriteUtf8(entry.Events)).ShouldBe(CaseJson.Write(entry.Events));
    }

    /// <summary>The current engine can still process the cases from which the fixtures were written.</summary>
    [Fact]
    public void The_main_fixture_case_still_completes() => FixtureCase().State.Outcome.ShouldBe("done");

    [Fact]
    public void The_recurring_case_still_completes() =>
        Period().State.GetProperty("outcome").GetString().ShouldBe("done");

    [Fact]
    public void The_case_that_joins_another_still_completes() =>
        MergedIntoAnother().State.GetProperty("outcome").GetString().ShouldBe("done");

    [Fact]
    public void The_case_that_others_have_joined_still_completes() =>
        Joined().State.GetProperty("outcome").GetString().ShouldBe("done");

    [Fact]
    public void The_migrated_case_still_completes() => Migration().State.Outcome.ShouldBe("done");

    [Fact]
    public void The_case_with_a_step_in_parts_still_completes() => Parts().State.Outcome.ShouldBe("done");

    [Fact]
    public void The_case_on_a_shared_sheet_still_completes() => OnASheet().State.Outcome.ShouldBe("done");

    [Fact]
    public void The_case_with_a_disclosed_step_still_completes() => Disclosing().State.Outcome.ShouldBe("done");

    [Fact]
    public void The_meeting_case_still_completes() => Meeting().State.Outcome.ShouldBe("done");

    [Fact]
    public void The_campaign_case_still_completes() => Campaign().State.Outcome.ShouldBe("done");

    [Fact]
    public void The_restricted_cases_still_complete() =>
        (Restricted().State.Outcome, RestrictionLifted().State.Outcome).ShouldBe(("done", "done"));

    [Fact]
    public void The_consultation_case_still_completes() => Asking().State.Outcome.ShouldBe("done");

    [Fact]
    public void The_case_with_scans_still_completes() => Scanned().State.Outcome.ShouldBe("done");

    [Fact]
    public void The_corrected_and_discarded_cases_still_end_as_expected() =>
        (Corrected().State.Outcome, Discarded().State.Outcome).ShouldBe(("done", CaseEnds.Discarded));

    /// <summary>Only for a new format or for kinds of events that came later, into a new folder.</summary>
    [
        Theory(Explicit = true),
        InlineData("format-1-period"),
        InlineData("format-1-sheet"),
        InlineData("format-1-disclosed"),
        InlineData("format-1-meeting"),
        InlineData("format-1-campaign"),
        InlineData("format-1-adopted"),
        InlineData("format-1-beside"),
        InlineData("format-1-circle"),
        InlineData("format-1-eased"),
        InlineData("format-1-scans"),
        InlineData("format-1-asking"),
        InlineData("format-1-joined"),
        InlineData("format-1-corrected"),
        InlineData("format-1-sent"),
        InlineData("format-1-discarded"),
        InlineData("format-1-kept"),
        InlineData("format-1-closed"),
        InlineData("format-1-talk")
    ]
    public void Write_a_fixture(string format)
    {
        var stored = format switch
        {
            "format-1-period" => Period(),
            "format-1-beside" => MergedIntoAnother(),
            "format-1-joined" => Joined(),
            "format-1-migration" => Of(Migration()),
            "format-1-parts" => Of(Parts()),
            "format-1-sheet" => Of(OnASheet()),
            "format-1-disclosed" => Of(Disclosing()),
            "format-1-meeting" => Of(Meeting()),
            "format-1-campaign" => Of(Campaign()),
            "format-1-adopted" => Of(Adopted()),
            "format-1-circle" => Of(Restricted()),
            "format-1-eased" => Of(RestrictionLifted()),
            "format-1-asking" => Of(Asking()),
            "format-1-scans" => Of(Scanned()),
            "format-1-corrected" => Of(Corrected()),
            "format-1-discarded" => Of(Discarded()),
            "format-1-kept" => Of(UndoneAfterMigration()),
            "format-1-closed" => Of(BulkClosingTests.FixtureCase()),
            "format-1-talk" => Of(ColleagueQuestionTests.FixtureCase()),
            "format-1-sent" => Of(Sent()),
            _ => Of(FixtureCase()),
        };
        var path = Fixture(format);
        File.Exists(path).ShouldBeFalse("a fixture is never written again");
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, JsonSerializer.Serialize(stored, Readable) + "\n");

        static Stored Of(ACase @case) => new(@case.Entries, JsonElement.Parse(CaseJson.Write(@case.State)));
    }

    /// <summary>One campaign adopts a running case and leaves it. Another adopts it when it has finished.</summary>
    private static ACase Adopted()
    {
        var @case = Of(new WorkflowBuilder().Task("work").Finish("done").Lines("work > done"));
        var first = new ParentCase(new(new Guid("00000000-0000-0000-0000-000000000002")), "first-1", "launch", 6)
        {
            Name = "Đợt của xã",
            Unit = @case.State.Organisation,
        };
        var second = first with { Case = new(new Guid("00000000-0000-0000-0000-000000000003")), Unit = null };
        @case.Does(new AdoptCase(first) { By = Actor.Clock });
        @case.Does(new LeaveScope("Mở nhầm") { By = Actor.Clock, Campaign = first.Case });
        @case.Completes("work");
        @case.Does(new AdoptCase(second) { By = Actor.Clock });
        return @case;
    }

    private static ACase Corrected()
    {
        var @case = Of(
            new WorkflowBuilder()
                .Task("note", """{"fields":[{"id":"text","type":"text","vi":"Nội dung"}]}""")
                .Register(
                    "applicant",
                    """[{"kind":"person-became-applicant","from":"today","cell":"case.organisation"}]"""
                )
                .Document("issue", """{"document":{"code":"NQ","vi":"Nghị quyết","series":"NQ/CB","issuer":"cell"}}""")
                .Finish("done")
                .Lines("note > applicant, applicant > issue, issue > done")
        );
        CorrectStep Correction(string text) =>
            new("note", JsonSerializer.SerializeToElement(new { text }), "Gõ nhầm") { By = Secretary };

        @case.Completes("note", data: """{"text":"một"}""");
        @case.Does(new ReopenFrom("note", "Làm lại") { By = Officer });
        @case.Completes("note", data: """{"text":"hai"}""");
        @case.Does(Correction("ba"));
        @case.On("04-05-2026").Does(Correction("bốn"));
        @case.Does(new AnswerCorrection("note", Agrees: false, "Không đúng") { By = Officer });
        @case.Completes("issue");
        @case.Does(new CorrectPaper("NQ", @case.State.Papers[0].Number, "ba", "bốn", "Gõ nhầm") { By = Secretary });
        return @case;
    }

    private static ACase Discarded()
    {
        var @case = Of(new WorkflowBuilder().Task("note").Finish("done").Lines("note > done"));
        var register = Actor.Clock with { Administrator = true };
        foreach (
            var state in new[]
            {
                Procedures.Organisations.MemberStates.Deceased,
                Procedures.Organisations.MemberStates.Sympathiser,
            }
        )
        {
            @case.SubjectState = state;
            @case.Does(new FollowLife { By = register });
        }
        @case.Does(new JoinSubject(new(501)) { By = register });
        @case.Does(new Discard(null) { By = Secretary });
        return @case;
    }

    private static ACase Scanned()
    {
        var @case = Of(
            new WorkflowBuilder()
                .With("dossier", """[{"code":"1-KNĐ","vi":"Đơn xin vào Đảng","en":"Application"}]""")
                .Task("meet")
                .Finish("done")
                .Lines("meet > done")
        );
        @case.Does(new AddScans(new("1-KNĐ"), ["01a2a5fb26327fe7ba4f1429a58e8075"]) { By = Secretary });
        @case.Completes("meet");
        @case.Does(
            new AddScans(new("BB", "meet-1"), ["01a2a5fb262a783d98a8d37d8be2cc44", "01a2a5fb26297bb38e44b54cf98ddbf7"])
            {
                By = Deputy,
            }
        );
        @case.Does(
            new TakeOffScan(new("BB", "meet-1"), "01a2a5fb26297bb38e44b54cf98ddbf7", "Chụp nhầm") { By = Deputy }
        );
        return @case;
    }

    private static ACase FixtureCase()
    {
        var @case = Of(
            new WorkflowBuilder()
                .With("dossier", """[{"code":"1-KNĐ","vi":"Đơn xin vào Đảng","en":"Application"}]""")
                .With(
                    "interrupts",
                    """[{"id":"stale","command":"event","vi":"Hồ sơ quá hạn","goTo":"ask","lapse":["1-KNĐ"],"who":[{"role":"cell-secretary","of":"cell"}]}]"""
                )
                .Task("ask", """{"fields":[{"id":"n","type":"number","vi":"Số"}]}""")
                .Vote(
                    "vote",
                    """{"body":"proposer","threshold":"competence","quorum":"quorum.committee","reroute":"ask"}"""
                )
                .Decision("many", """{"field":"ask.n","op":"at-least","value":2}""")
                .Fork("fork", "x", "y")
                .Task("collect", """{"deadline":{"rule":"sla.admission.opinions","ladder":"ladder.internal"}}""")
                .Task("escalate", """{"outcomes":["back"]}""")
                .Vote("cell-vote")
                .Document(
                    "resolution",
                    """{"document":{"code":"1-KNĐ","vi":"Nghị quyết","series":"NQ/CB","issuer":"cell"}}"""
                )
                .Register(
                    "applicant",
                    """[{"kind":"person-became-applicant","from":"today","cell":"case.organisation"}]"""
                )
                .Activity(
                    "tell",
                    "Procedures.Notice",
                    """{"to":[{"role":"cell-secretary","of":"cell"}],"mail":{"subject":{"vi":"Hồ sơ {case.number}"},"text":{"vi":"Đã cập nhật danh sách."}}}"""
                )
                .Join("join", Procedures.Steps.JoinMode.WaitAny)
                .Task("last")
                .Task("end-here")
                .Finish("done")
                .Lines(
                    "ask > many, many.True > fork, many.False > vote, vote > fork, fork.x > collect, collect.overdue > escalate, escalate.back > collect, collect > join, fork.y > cell-vote, cell-vote > resolution, resolution > applicant, applicant > tell, tell > join, join > last, end-here > done"
                )
        );
        @case.Does(
            new TickDossier(
                "1-KNĐ",
                new DossierTick(
                    DossierState.Checked,
                    new DateOnly(2026, 2, 27),
                    new DateOnly(2026, 8, 27),
                    "Tủ 3",
                    null
                )
            )
            {
                By = Secretary,
            }
        );
        @case.Does(new Claim(@case.Item("ask").Id) { By = Secretary });
        var ask = @case.Item("ask").Id;
        @case.Completes("ask", data: """{"n":2}""");
        @case.Does(new TakeBack(ask) { By = Secretary });
        @case.Completes("ask", data: """{"n":3}""");
        @case.On("09-03-2026").Does(new Suspend("Chờ kết luận", @case.Today) { By = Secretary });
        @case.On("16-03-2026").Does(new Resume("Đã có kết luận", @case.Today) { By = Secretary });
        @case.On("31-03-2026").FireDueTimers();
        @case.Completes("escalate", "back");
        @case.Does(new AddComment("Đã nhắc") { By = Deputy });
        @case.Does(new RaiseInterrupt("stale", "Giấy tờ hết hạn", @case.Today) { By = Secretary });
        @case.On("20-07-2026").Completes("ask", data: """{"n":1}""");
        @case.On("28-07-2026").Completes("vote", data: VoteTests.Sheet(14, 6, on: "2026-07-27"));
        @case.Completes("ask", data: """{"n":2}""");
        // Since 26-7-2026 the commune is the grassroots organisation.
        var communeOfficer = Person(110);
        @case.Does(new MoveCase(Organisations.ATree.Id(7), "Chuyển nơi ở", @case.Today) { By = Administrator });
        @case.Completes("cell-vote", by: communeOfficer, data: VoteTests.Sheet(14, 6, secondPerson: 102));
        @case.Completes("cell-vote", "dispute", Deputy, comment: "Tôi đếm được 15");
        @case.Completes("cell-vote", by: communeOfficer, data: VoteTests.Sheet(15, 5, secondPerson: 102));
        @case.Completes("cell-vote", "confirm", Deputy);
        @case.Completes("resolution", by: communeOfficer);
        @case.Completes("last", by: communeOfficer);
        @case.Does(
            new Repair(@case.State.Faults.Single().Id, RepairAct.Move, "end-here", "Bước cuối chưa được nối")
            {
                By = Administrator,
            }
        );
        @case.Completes("end-here", by: communeOfficer);
        return @case;
    }

    /// <summary>Migrated to a version with another step id and a shorter deadline. The migration is undone and repeated.</summary>
    private static ACase Migration()
    {
        WorkflowBuilder Version(string step, string rule, string codes) =>
            new WorkflowBuilder()
                .With("dossier", $"[{codes}]")
                .Fork("both", "x", "y")
                .Task(step, $$"""{ "deadline":{ "rule":"{{rule}}", "ladder":"ladder.internal" } }""")
                .Task("other")
                .Join("join")
                .Finish("done")
                .Lines($"both.x > {step}, both.y > other, {step} > join, other > join, join > done");
        var first = Version(
            "check",
            "sla.admission.opinions",
            """{"code":"A","vi":"Giấy A"},{"code":"B","vi":"Giấy B"}"""
        );
        var second = Version(
                "examine",
                "sla.admission.cell-comment",
                """{"code":"B","vi":"Giấy B"},{"code":"C","vi":"Giấy C"}"""
            )
            .Read(version: 2);
        var @case = Of(first);
        @case.Does(
            new TickDossier("B", new DossierTick(DossierState.Checked, new DateOnly(2026, 2, 27), null, null, null))
            {
                By = Secretary,
            }
        );
        var carried = new MigrateCase(
            @case.Definition,
            second.VersionId,
            System.Collections.Immutable.ImmutableSortedDictionary<string, string>.Empty.Add("check", "examine"),
            "Quy định mới"
        )
        {
            By = Administrator,
        };
        @case.On("03-03-2026").With(second).Does(carried);
        @case.With(first.Read()).Does(new UndoMigration("Chọn nhầm nhóm") { By = Administrator });
        @case.On("04-03-2026").With(second).Does(carried);
        @case.Completes("examine");
        @case.Completes("other");
        return @case;
    }

    /// <summary>Migrated to a version with the same forms. Then its last step is undone and claimed.</summary>
    private static ACase UndoneAfterMigration()
    {
        var drawn = new WorkflowBuilder().Task("ask").Task("tell").Finish("done").Lines("ask > tell, tell > done");
        var @case = Of(drawn);
        var item = @case.Item("ask").Id;
        @case.Completes("ask");
        var second = drawn.Read(version: 2);
        var move = new MigrateCase(
            @case.Definition,
            second.VersionId,
            ImmutableSortedDictionary<string, string>.Empty,
            "Sửa mô tả"
        )
        {
            By = Administrator,
        };
        @case.With(second).Does(move);
        @case.Does(new TakeBack(item) { By = Secretary });
        @case.Does(new Claim(item) { By = Secretary });
        @case.Completes("ask");
        @case.Completes("tell");
        return @case;
    }

    /// <summary>Announced, voided, announced anew, and held.</summary>
    private static ACase Parts()
    {
        var @case = Unopened(
            new WorkflowBuilder()
                .Task("reading", """{"outcomes":["heard","no-meeting"]}""")
                .Finish("done")
                .Lines("reading.heard > done")
                .Read()
                .WithReading("reading")
        );
        @case.Open();
        @case.Completes("reading", data: """{"plannedOn":"2026-03-04"}""");
        @case.Does(new VoidPart(@case.Item("reading").Id, 2, "Nhầm ngày") { By = Secretary });
        @case.Completes("reading", data: """{"plannedOn":"2026-03-05"}""");
        @case.On("05-03-2026").Completes("reading", data: """{"readOn":"2026-03-05","listeners":16}""");
        return @case;
    }

    /// <summary>Secret until the meeting was held.</summary>
    private static ACase Disclosing()
    {
        var @case = Of(
            new WorkflowBuilder()
                .Task("names", """{"class":{"is":"C","until":"meet","then":"B"}}""")
                .Task("meet")
                .Finish("done")
                .Lines("names > meet, meet > done")
        );
        @case.Completes("names");
        @case.Completes("meet");
        return @case;
    }

    /// <summary>The assignee has access, and their head requests it. In the end, only the inspection commission has access.</summary>
    private static ACase Restricted()
    {
        var @case = Of(
            new WorkflowBuilder()
                .With("class", "\"C\"")
                .With("circle", """{"never":["look.involved"],"afterClose":"circle.after-close"}""")
                .Task("look", """{"fields":[{"id":"involved","type":"member","vi":"Người liên quan"}]}""")
                .Task("end", """{"who":[{"role":"organisation-officer","of":"grassroots"}]}""")
                .Finish("done")
                .Lines("look > end, end > done")
        );
        @case.Completes("look", data: """{"involved":140}""");
        @case.Does(new AskToKnow("Phân công lại cán bộ") { By = CommitteeSecretary });
        @case.Completes("end", by: Officer);
        return @case;
    }

    /// <summary>Restricted until the decision.</summary>
    private static ACase RestrictionLifted()
    {
        var @case = Of(
            new WorkflowBuilder()
                .With("class", """{"is":"C","until":"decide","then":"B"}""")
                .With("circle", "{}")
                .Task("decide")
                .Task("tell")
                .Finish("done")
                .Lines("decide > tell, tell > done")
        );
        @case.Completes("decide");
        @case.Completes("tell");
        return @case;
    }

    /// <summary>A consultation that is itself a sub-case of another consultation.</summary>
    private static ACase Asking()
    {
        var drawn = new WorkflowBuilder()
            .Activity(
                "ask",
                "Procedures.Consultation",
                """{"for":{"organisations":{"field":"organisation.type","op":"is","value":"cell"}},"deadline":"consultation.answer"}"""
            )
            .Task("answer")
            .Task("tell")
            .Finish("done")
            .Lines("ask.complete > answer, answer > tell, tell > done")
            .Read();
        var @case = Unopened(drawn);
        var parent = new ParentCase(
            new CaseId(new Guid("00000000-0000-0000-0000-000000000002")),
            drawn.VersionId,
            "ask",
            new ScopeKey(0, 6).Row
        )
        {
            Name = "Góp ý",
        };
        @case.Does(
            new OpenCase(
                new CaseId(new Guid("00000000-0000-0000-0000-000000000001")),
                Organisations.ATree.Id(6),
                @case.Subject,
                CaseJson.Empty
            )
            {
                By = Secretary,
                Parent = parent,
            }
        );
        @case.Does(
            new EndCampaign(
                "ask",
                new CampaignCounts
                {
                    Scope = 2,
                    ScopeAtLaunch = 2,
                    Done = 2,
                }
            )
            {
                By = Actor.Clock,
            }
        );
        @case.Completes("answer");
        @case.Does(new EndAsking(false) { By = Actor.Clock });
        return @case;
    }

    /// <summary>A meeting is convened, put off, and held without two of its members.</summary>
    private static ACase Meeting()
    {
        var @case = Of(
            new WorkflowBuilder()
                .Activity(
                    "meeting",
                    "Procedures.Meeting",
                    """
                    {"who":[{"role":"cell-secretary","of":"cell"}],"body":{"kind":"cell-meeting","of":"cell"},"quorum":"quorum.meeting","convening":{"planned":{"value":"2026-03-12"},"byItself":"meeting.notice"},
                     "motions":[{"id":"resolution","vi":"Thông qua nghị quyết","en":"Resolution","threshold":"vote.cell.ordinary"}]}
                    """
                )
                .Finish("done")
                .Lines("meeting.held > done")
        );
        @case.Completes(
            "meeting",
            data: """{"plannedOn":"2026-03-12","time":"19 giờ 30","place":"Nhà văn hóa","agenda":"Làm đường thôn"}"""
        );
        @case
            .On("11-03-2026")
            .Completes("meeting", "postpone", data: """{"newDate":"2026-03-13"}""", comment: "Mưa lũ");
        @case.Completes("meeting", data: """{"plannedOn":"2026-03-13"}""");
        @case
            .On("13-03-2026")
            .Completes(
                "meeting",
                data: """{"meetingDate":"2026-03-13","chair":101,"minutesTaker":102,"rest":"present","allInFavour":true,"roll":[{"member":203,"state":"excused","reason":"ill"},{"member":204,"state":"absent"}]}"""
            );
        return @case;
    }

    /// <summary>A case that a campaign has opened, whose day is moved, and that opens cases for others itself.</summary>
    private static ACase Campaign()
    {
        var drawn = new WorkflowBuilder()
            .Task(
                "plan",
                """{"fields":[{"id":"name","type":"text","vi":"Tên"},{"id":"heldBy","type":"date","vi":"Hạn","future":true}]}"""
            )
            .Activity(
                "tasks",
                "Procedures.SubCases",
                """
                {"who":[{"role":"cell-secretary","of":"cell"}],"opens":[{"procedure":"task","for":{"organisations":{"field":"organisation.type","op":"is","value":"cell"}}}],
                 "milestones":[{"id":"held","vi":"Đã họp","en":"Held","due":"plan.heldBy","reached":"plan"}]}
                """
            )
            .Finish("done")
            .Lines("plan > tasks, tasks.complete > done")
            .Read();
        var @case = Unopened(drawn);
        var parent = new ParentCase(
            new CaseId(new Guid("00000000-0000-0000-0000-000000000002")),
            drawn.VersionId,
            "tasks",
            new ScopeKey(0, 6).Row
        )
        {
            Name = "Đợt họp",
        };
        @case.Does(
            new OpenCase(
                new CaseId(new Guid("00000000-0000-0000-0000-000000000001")),
                Organisations.ATree.Id(6),
                @case.Subject,
                CaseJson.Empty
            )
            {
                By = Secretary,
                Parent = parent,
            }
        );
        @case.Completes("plan", data: """{"name":"Đợt giao việc","heldBy":"2026-03-31"}""");
        @case.Does(
            new ChangeCampaign(
                "Đợt họp",
                ImmutableSortedDictionary<string, JsonElement>.Empty.Add(
                    "plan.heldBy",
                    JsonElement.Parse("\"2026-04-10\"")
                ),
                "Mưa lũ"
            )
            {
                By = Actor.Clock,
            }
        );
        @case.Completes("tasks");
        @case.Completes(
            "tasks",
            data: """{"rows":[{"organisation":7,"change":"add","ground":"founded","on":"2026-03-02","documentNo":"12-QĐ/TU"}]}"""
        );
        @case.Does(new MoveMilestone("tasks", "held", new DateOnly(2026, 4, 15), "Mưa lũ") { By = Secretary });
        @case.Does(
            new EndCampaign(
                "tasks",
                new CampaignCounts
                {
                    Scope = 2,
                    ScopeAtLaunch = 1,
                    Added = 1,
                    Done = 2,
                }
            )
            {
                By = Actor.Clock,
            }
        );
        return @case;
    }

    /// <summary>Nothing was entered for February; in April somebody enters it later, and names the case.</summary>
    private static Stored Period()
    {
        var drawn = new AProcedure()
            .With("subject", "\"organisation\"")
            .With("title", "\"meeting.topic\"")
            .With(
                "start",
                """{ "openings": [ { "organisations": { "field": "organisation.type", "op": "is", "value": "cell" }, "every": "month", "on": "period.start", "closes": { "addDays": [ "period.end", 5 ] } } ] }"""
            )
            .Step("meeting", """ "fields": [ { "id": "topic", "type": "text", "vi": "Nội dung" } ] """, "held")
            .Finish("done")
            .Lines("meeting.held -> done")
            .Build();
        var province = new SimulatedProvince(
            SceneTree.Build(new ScenarioScene(), Scenarios.Shipped.Tables),
            [drawn],
            Instant.StartOf(new(2026, 2, 2))
        );
        province.AdvanceTo(new DateOnly(2026, 4, 1));
        var @case = province.Cases.First(opened => opened.State.Subject.Organisation == SceneTree.Cell);
        province.Handle(@case, new Reopen { By = ASimulatedCase.Secretary }).ShouldBeOfType<Accepted>();
        province
            .Complete(
                @case,
                "meeting",
                new ExampleWork { Data = new System.Text.Json.Nodes.JsonObject { ["topic"] = "Chuyển đổi số" } }
            )
            .ShouldBeOfType<Accepted>();
        return new([.. @case.Entries], JsonElement.Parse(CaseJson.Write(@case.State)));
    }

    /// <summary>A case was deferred, then its papers go to another one about the same person, and one of another procedure opens with that.</summary>
    private static Stored MergedIntoAnother()
    {
        var drawn = new AProcedure()
            .With("subject", "\"member\"")
            .With("start", """{ "single": false }""")
            .With("dossier", """[ { "code": "DT", "vi": "Đơn thư" } ]""")
            .Step(
                "screen",
                """
                "fields": [ { "id": "into", "type": "choice", "vi": "Gộp vào", "optionsFrom": "case.others" }, { "id": "until", "type": "date", "vi": "Đến ngày", "future": true } ],
                "outcomes": [ { "id": "merge", "vi": "Gộp", "joins": "into", "opens": [ { "procedure": "other", "data": { "ground": { "value": "Khởi tố" } } } ] }, { "id": "defer", "vi": "Chưa xem xét", "suspendsUntil": "until" } ]
                """
            )
            .Finish("done")
            .Lines("screen.merge -> done")
            .Build();
        var province = new SimulatedProvince(
            SceneTree.Build(new ScenarioScene(), Scenarios.Shipped.Tables),
            [drawn],
            Instant.StartOf(new(2026, 3, 2))
        );
        var first = Open();
        var second = Open();
        province
            .Complete(
                second,
                "screen",
                new ExampleWork
                {
                    Outcome = "defer",
                    Data = new System.Text.Json.Nodes.JsonObject { ["until"] = "2026-03-09", ["into"] = null },
                }
            )
            .ShouldBeOfType<Accepted>();
        province.AdvanceTo(new DateOnly(2026, 3, 9));
        province
            .Handle(second, new Resume("Đã ra viện", new(2026, 3, 9)) { By = ASimulatedCase.Secretary })
            .ShouldBeOfType<Accepted>();
        province
            .Complete(
                second,
                "screen",
                new ExampleWork
                {
                    Outcome = "merge",
                    Data = new System.Text.Json.Nodes.JsonObject { ["into"] = first.State.Number },
                }
            )
            .ShouldBeOfType<Accepted>();
        return new([.. second.Entries], JsonElement.Parse(CaseJson.Write(second.State)));

        SimulatedCase Open() =>
            province
                .Open(
                    "test",
                    SceneTree.Cell,
                    new Subject(Subject.Member, SceneTree.Official(5), null, ""),
                    ASimulatedCase.Secretary
                )
                .Case!;
    }

    /// <summary>A case about somebody else waits for the answer of this one.</summary>
    private static Stored Joined()
    {
        var drawn = new AProcedure()
            .With("subject", "\"member\"")
            .With("start", """{ "single": false }""")
            .Node("start", "Elsa.Start")
            .Step(
                "handle",
                """
                "fields": [ { "id": "into", "type": "choice", "vi": "Gộp vào", "optionsFrom": "case.alike" } ],
                "outcomes": [ { "id": "answer", "vi": "Trả lời", "forJoined": true }, { "id": "merge", "vi": "Gộp", "joins": "into" } ]
                """
            )
            .Finish("done")
            .Lines("start -> handle", "handle.answer -> done", "handle.merge -> handle")
            .Build();
        var province = new SimulatedProvince(
            SceneTree.Build(new ScenarioScene(), Scenarios.Shipped.Tables),
            [drawn],
            Instant.StartOf(new(2026, 3, 2))
        );
        var first = Open(5);
        var second = Open(6);
        province
            .Complete(
                second,
                "handle",
                new ExampleWork
                {
                    Outcome = "merge",
                    Data = new System.Text.Json.Nodes.JsonObject { ["into"] = first.State.Number },
                }
            )
            .ShouldBeOfType<Accepted>();
        province
            .Complete(first, "handle", new ExampleWork { Outcome = "answer", Data = [] })
            .ShouldBeOfType<Accepted>();
        second.State.Outcome.ShouldBe("done");
        return new([.. first.Entries], JsonElement.Parse(CaseJson.Write(first.State)));

        SimulatedCase Open(int about) =>
            province
                .Open(
                    "test",
                    SceneTree.Cell,
                    new Subject(Subject.Member, SceneTree.Official(about), null, ""),
                    ASimulatedCase.Secretary
                )
                .Case!;
    }

    private static ACase OnASheet()
    {
        var @case = Of(
            new WorkflowBuilder()
                .Task(
                    "hand-out",
                    """{"together":{"sheet":"cards","order":"subject.name","group":"case.organisation"}}"""
                )
                .Finish("done")
                .Lines("hand-out > done")
        );
        @case.Does(new PutOff(@case.Item("hand-out").Id, 1, "Đi công tác", @case.Today.AddDays(3)) { By = Secretary });
        @case.Does(@case.Completing("hand-out") with { OnSheet = true });
        return @case;
    }

    private static string Fixture(string format)
    {
        var at = new DirectoryInfo(AppContext.BaseDirectory);
        while (at is not null && !File.Exists(Path.Combine(at.FullName, "Procedures.sln")))
            at = at.Parent;
        return Path.Combine(at!.FullName, "tests", "Workflows.Tests", "Fixtures", format, "case.json");
    }

    private static ACase Sent()
    {
        const string Message = """{ "connection": "archive", "sends": [{ "id": "who", "value": "subject.name" }] }""";
        return ACase.Of(
            new WorkflowBuilder().Activity("send", "Procedures.Send", Message).Finish("done").Lines("send.Done > done")
        );
    }
}
