using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Workflows.Tests.Organisations;
using Procedures.Workflows.Tests.Rules;
using static Procedures.Workflows.Tests.Running.ACase;
using Delegate = Procedures.Running.Delegate;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Who may know a need-to-know case, moment by moment.</summary>
public sealed class CircleTests
{
    private static readonly Actor Head = Person(130),
        Inspector = Person(131),
        HeadAbove = Person(132);
    private static readonly Position[] Posts =
    [
        .. ATree.Posts,
        ATree.Post(30, 130, 3, Roles.InspectionHead),
        ATree.Post(31, 131, 3, Roles.InspectionOfficer),
        ATree.Post(32, 132, 2, Roles.InspectionHead),
    ];

    private const string ByOfficer = """ "who":[{"role":"inspection-officer","of":"grassroots"}] """,
        ByHead = """ "who":[{"role":"inspection-head","of":"grassroots"}] """;
    private const string Circle =
        """{"never":["screen.involved"],"afterClose":"circle.after-close","knows":{"verify":["team.members"]},"sees":{"register":["decide"]}}""";

    /// <summary>The cell's secretary opens it; the inspection commission screens, names a team and decides; who keeps the register notes it.</summary>
    private static Drawn Review(string @class = "\"C\"") =>
        new Drawn()
            .With("class", @class)
            .With("circle", Circle)
            .Task("open")
            .Task(
                "screen",
                $$"""{ {{ByOfficer}}, "deadline":{"rule":"sla.admission.plan-verification","ladder":"ladder.internal"}, "fields":[{"id":"involved","type":"repeat","vi":"Người liên quan","fields":[{"id":"member","type":"member","vi":"Đảng viên"}]}] }"""
            )
            .Task(
                "team",
                $$"""{ {{ByHead}}, "fields":[{"id":"head","type":"member","vi":"Tổ trưởng","required":true},{"id":"members","type":"repeat","vi":"Tổ viên","fields":[{"id":"member","type":"member","vi":"Đảng viên"}]}] }"""
            )
            .Task("verify", """{"who":[{"person":"team.head"}]}""")
            .Task("decide", $"{{ {ByHead} }}")
            .Task("register", """{"who":[{"role":"organisation-officer","of":"grassroots"}]}""")
            .Finish("done")
            .Lines("open > screen, screen > team, team > verify, verify > decide, decide > register, register > done");

    private static ACase Opened(
        IEnumerable<Position>? posts = null,
        IEnumerable<Absence>? absences = null,
        int subject = Applicant,
        string @class = "\"C\""
    ) => Of(Review(@class), posts ?? Posts, absences, subject);

    private static ACase Screened(string involved = "[]")
    {
        var @case = Opened();
        @case.Completes("open");
        @case.Completes("screen", by: Inspector, data: $$"""{"involved":{{involved}}}""");
        return @case;
    }

    private static ACase Verifying()
    {
        var @case = Screened();
        @case.Completes("team", by: Head, data: """{"head":140,"members":[{"member":141},{"member":142}]}""");
        return @case;
    }

    [Fact]
    public void Who_has_the_work_knows_the_case_and_who_handed_it_on_has_an_hour_to_look_at_what_he_sent()
    {
        var @case = Opened();
        Known(@case).ShouldBe("101");
        @case.Completes("open");
        Known(@case).ShouldBe("101 131");
        Known(@case, after: TimeSpan.FromHours(1)).ShouldBe("131");
    }

    [Fact]
    public void Work_that_is_taken_back_brings_back_who_did_it()
    {
        var @case = Opened();
        @case.Completes("open");
        @case.Does(new TakeBack(@case.Events.OfType<WorkItemCompleted>().Single().WorkItem) { By = Secretary });
        Known(@case, after: TimeSpan.FromHours(2)).ShouldBe("101");
    }

    [Fact]
    public void To_everybody_else_the_case_is_a_number_that_nobody_has_given()
    {
        var @case = Opened();
        foreach (var outsider in new[] { Administrator, CommitteeSecretary, Officer, Stranger })
            @case
                .Refuses(new AddComment("?") { By = outsider }, "not-found")
                .Sentence.Vi.ShouldBe("Không tìm thấy hồ sơ.");
        @case.Refuses(new Withdraw("?", @case.Today) { By = Administrator }, "not-found");
    }

    [Fact]
    public void The_person_concerned_learns_nothing_even_by_the_post_that_would_get_the_work()
    {
        var @case = Opened(subject: 131);
        @case.Completes("open");
        Who(@case, "screen").ShouldBe("130");
        Known(@case).ShouldBe("101 130");
        @case.Refuses(new AddComment("?") { By = Inspector }, "not-found");
        @case.Refuses(new AskToKnow("Tôi cần biết") { By = Inspector }, "not-found");
    }

    [Fact]
    public void The_work_of_who_is_involved_goes_to_the_next_in_the_chain_then_to_the_same_post_above()
    {
        Who(Screened(), "team").ShouldBe("130");
        Who(Screened("""[{"member":130}]"""), "team").ShouldBe("131");
        Who(Screened("""[{"member":130},{"member":131}]"""), "team").ShouldBe("104");
        Who(Screened("""[{"member":130},{"member":131},{"member":104},{"member":105}]"""), "team").ShouldBe("132");
    }

    [Fact]
    public void Who_turns_out_to_be_involved_is_out_at_once_whatever_he_has_just_done()
    {
        var @case = Screened("""[{"member":131}]""");
        Known(@case).ShouldBe("101 130");
        @case.Refuses(new AddComment("?") { By = Inspector }, "not-found");
    }

    [Fact]
    public void Nobody_who_is_involved_is_given_work()
    {
        var @case = Screened("""[{"member":140}]""");
        var refusal = @case.Refuses(
            @case.Completing("team", by: Head, data: """{"head":140,"members":[{"member":141},{"member":140}]}"""),
            "invalid"
        );
        refusal.Errors.Keys.ShouldBe(["head", "members[1].member"]);
        refusal
            .Errors["head"]
            .Single()
            .Vi.ShouldBe("Đồng chí Đảng viên 140 có liên quan đến vụ việc nên không được giao việc này.");
        @case.Refuses(new Delegate(@case.Item("team").Id, new(140), "Nhờ") { By = Head }, "involved");
    }

    [Fact]
    public void A_team_knows_the_case_while_the_step_waits_for_which_it_was_named()
    {
        var @case = Verifying();
        Known(@case, after: TimeSpan.FromHours(1)).ShouldBe("140 141 142");
        @case.Completes("verify", by: Person(140));
        Known(@case, after: TimeSpan.FromHours(1)).ShouldBe("130");
    }

    [Fact]
    public void The_head_of_the_body_that_handles_it_is_let_in_for_ten_working_days_when_he_says_why()
    {
        var @case = Opened();
        @case.Completes("open");
        @case
            .Refuses(new AskToKnow(" ") { By = Head }, "reason-missing")
            .Sentence.Vi.ShouldBe("Đồng chí nêu lý do cần biết hồ sơ này.");
        @case.Does(new AskToKnow("Phân công lại cán bộ") { By = Head });
        var row = @case.State.Circle!.Values.Single(row => row.As == Knower.Asked);
        (row.Person, row.Why, row.Until).ShouldBe(
            (Head.Person, "Phân công lại cán bộ", Instant.StartOf(Shelf.Day("17-03-2026")))
        );
        @case.Does(new AddComment("Đã xem") { By = Head });
        @case.Does(new TakeBack(@case.Events.OfType<WorkItemCompleted>().Single().WorkItem) { By = Secretary });
    }

    [Fact]
    public void Nobody_else_can_ask_to_be_let_in()
    {
        var @case = Opened();
        @case.Completes("open");
        foreach (var outsider in new[] { CommitteeSecretary, HeadAbove, Administrator })
            @case.Refuses(new AskToKnow("Tôi cần biết") { By = outsider }, "not-found");
        var open = Of(new Drawn().Task("a").Finish("done").Lines("a > done"));
        open.Refuses(new AskToKnow("Tôi cần biết") { By = Secretary }, "not-found");
    }

    [Fact]
    public void With_his_post_somebody_is_out_and_who_follows_him_is_in()
    {
        var @case = Opened([
            .. Posts.Where(post => post.Id != 31),
            ATree.Post(31, 131, 3, Roles.InspectionOfficer, to: new(2026, 3, 2)),
            ATree.Post(33, 133, 3, Roles.InspectionOfficer, from: new(2026, 3, 3)),
        ]);
        @case.Completes("open");
        @case.On("03-03-2026").Does(new RerouteWork("Thay người") { By = Actor.Clock });
        Known(@case).ShouldBe("133");
    }

    [Fact]
    public void A_case_without_open_work_stays_with_those_who_had_it_last()
    {
        var @case = Of(
            new Drawn()
                .With("class", "\"C\"")
                .With("circle", "{}")
                .Task("open")
                .Wait("later", """{"addDays":["today",{"value":30}]}""")
                .Task("on", $"{{ {ByOfficer} }}")
                .Finish("done")
                .Lines("open > later, later > on, on > done"),
            Posts
        );
        @case.Completes("open");
        Known(@case, after: TimeSpan.FromDays(20)).ShouldBe("101");
        @case.On("02-04-2026").TimePasses();
        Known(@case).ShouldBe("131");
    }

    [Fact]
    public void A_reminder_goes_to_who_handles_the_step_and_to_nobody_above_him()
    {
        var @case = Opened();
        @case.Completes("open");
        @case.On("30-03-2026").TimePasses();
        @case.Events.OfType<Reminded>().ShouldNotBeEmpty();
        @case
            .Events.OfType<Reminded>()
            .SelectMany(reminded => reminded.To)
            .Select(to => to.Person)
            .Distinct()
            .ShouldBe([Inspector.Person!.Value]);
    }

    [Fact]
    public void After_its_end_those_who_knew_it_read_it_for_a_time_and_then_the_inspection_commission_alone()
    {
        var @case = Verifying();
        @case.Completes("verify", by: Person(140));
        @case.Completes("decide", by: Head);
        @case.Completes("register", by: Officer);
        @case.State.IsClosed.ShouldBeTrue();
        Known(@case, after: TimeSpan.FromDays(29)).ShouldBe("106");
        Known(@case, after: TimeSpan.FromDays(31)).ShouldBe("commission of 3");
    }

    [Fact]
    public void What_was_secret_until_a_step_is_open_once_it_is_done()
    {
        var @case = Opened(@class: """{"is":"C","until":"screen","then":"B"}""");
        @case.Completes("open");
        (@case.State.Class, @case.State.Circle is null).ShouldBe((Confidentiality.C, false));
        @case.Completes("screen", by: Inspector, data: """{"involved":[]}""");
        (@case.State.Class, @case.State.Circle is null).ShouldBe((Confidentiality.B, true));
    }

    [Fact]
    public void Who_keeps_the_register_reads_the_decision_alone()
    {
        var drawn = Review().Read();
        drawn
            .Showing([.. drawn.Circle!.Sees["register"], "register"])
            .ForOutsiders()
            .Nodes.Keys.ShouldBe(["start", "decide", "register", "done"], ignoreOrder: true);
    }

    [Fact]
    public void A_circle_emptied_by_absences_leaves_the_work_with_the_nearest_who_may_know_of_it()
    {
        var away = Posts
            .Select(post => post.Person)
            .Distinct()
            .Where(person => person != Secretary.Person)
            .Select(person => new Absence(person, new(2026, 3, 1), new(2026, 3, 31)));
        var @case = Opened(absences: away);
        @case.Completes("open");
        Who(@case, "screen").ShouldBe("131");
    }

    private static string Who(ACase @case, string step) =>
        string.Join(" ", @case.Item(step).Assignees.Select(one => one.Person));

    private static string Known(ACase @case, TimeSpan after = default) =>
        string.Join(
            " ",
            @case
                .State.Circle!.Values.Where(row => row.KnowsAt(@case.Now + after))
                .Select(row => row.Person is { } person ? person.ToString() : $"commission of {row.Organisation}")
                .Distinct()
                .Order(StringComparer.Ordinal)
        );
}
