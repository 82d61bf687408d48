using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Workflows.Tests.Organisations;
using Procedures.Workflows.Tests.Rules;
using static Procedures.Workflows.Tests.Running.ACase;
using Delegate = Procedures.Running.Delegate;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Who has access to a restricted case at each moment.</summary>
public sealed class RestrictedAccessTests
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

    /// <summary>The cell's secretary opens it; the inspection commission screens, names a team and decides; an officer updates the register.</summary>
    private static WorkflowBuilder Review(string @class = "\"C\"") =>
        new WorkflowBuilder()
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

    [Theory]
    [InlineData("C", false, new[] { 130 })]
    [InlineData("C", true, new[] { 130, 133 })]
    [InlineData("B", false, new[] { 130, 107 })]
    public void Restricted_work_that_has_an_assignee_gets_no_stand_in_for_a_vacant_post(
        string @class,
        bool hasTeller,
        int[] assignees
    )
    {
        var workflow = new WorkflowBuilder()
            .With("class", $"\"{@class}\"")
            .Task("open")
            .Task(
                "count",
                """{"who":[{"role":"inspection-head","of":"grassroots"},{"role":"teller","of":"grassroots"}]}"""
            )
            .Finish("done")
            .Lines("open > count, count > done");
        var @case = Of(workflow, hasTeller ? [.. Posts, ATree.Post(33, 133, 3, Roles.Teller)] : Posts);

        @case.Completes("open");

        @case.Item("count").Assignees.Select(assignee => assignee.Person.Value).ShouldBe(assignees);
    }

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
    public void The_assignee_has_access_and_keeps_it_for_an_hour_after_completing_the_task()
    {
        var @case = Opened();
        PeopleWithAccess(@case).ShouldBe("101");
        @case.Completes("open");
        PeopleWithAccess(@case).ShouldBe("101 131");
        PeopleWithAccess(@case, after: TimeSpan.FromHours(1)).ShouldBe("131");
    }

    [Fact]
    public void Undoing_a_step_restores_access_for_its_assignee()
    {
        var @case = Opened();
        @case.Completes("open");
        @case.Does(new TakeBack(@case.Events.OfType<WorkItemCompleted>().Single().WorkItem) { By = Secretary });
        PeopleWithAccess(@case, after: TimeSpan.FromHours(2)).ShouldBe("101");
    }

    [Fact]
    public void People_without_access_get_not_found()
    {
        var @case = Opened();
        foreach (var outsider in new[] { Administrator, CommitteeSecretary, Officer, Stranger })
            @case
                .Refuses(new AddComment("?") { By = outsider }, "not-found")
                .Sentence.Vi.ShouldBe("Không tìm thấy hồ sơ.");
        @case.Refuses(new Withdraw("?", @case.Today) { By = Administrator }, "not-found");
    }

    [Fact]
    public void The_subject_gets_no_access_even_as_holder_of_the_assigned_post()
    {
        var @case = Opened(subject: 131);
        @case.Completes("open");
        AssigneesOf(@case, "screen").ShouldBe("130");
        PeopleWithAccess(@case).ShouldBe("101 130");
        @case.Refuses(new AddComment("?") { By = Inspector }, "not-found");
        @case.Refuses(new AskToKnow("Tôi cần biết") { By = Inspector }, "not-found");
    }

    [Fact]
    public void The_task_of_an_involved_person_goes_to_the_next_post_and_then_to_the_level_above()
    {
        AssigneesOf(Screened(), "team").ShouldBe("130");
        AssigneesOf(Screened("""[{"member":130}]"""), "team").ShouldBe("131");
        AssigneesOf(Screened("""[{"member":130},{"member":131}]"""), "team").ShouldBe("104");
        AssigneesOf(Screened("""[{"member":130},{"member":131},{"member":104},{"member":105}]"""), "team")
            .ShouldBe("132");
    }

    [Fact]
    public void A_person_marked_as_involved_loses_access_at_once()
    {
        var @case = Screened("""[{"member":131}]""");
        PeopleWithAccess(@case).ShouldBe("101 130");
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
    public void A_team_has_access_only_while_its_step_is_open()
    {
        var @case = Verifying();
        PeopleWithAccess(@case, after: TimeSpan.FromHours(1)).ShouldBe("140 141 142");
        @case.Completes("verify", by: Person(140));
        PeopleWithAccess(@case, after: TimeSpan.FromHours(1)).ShouldBe("130");
    }

    [Fact]
    public void The_head_of_the_responsible_body_gets_ten_working_days_of_access_with_a_reason()
    {
        var @case = Opened();
        @case.Completes("open");
        @case
            .Refuses(new AskToKnow(" ") { By = Head }, "reason-missing")
            .Sentence.Vi.ShouldBe("Đồng chí nêu lý do cần biết hồ sơ này.");
        @case.Does(new AskToKnow("Phân công lại cán bộ") { By = Head });
        var row = @case.State.Circle!.Values.Single(row => row.As == AccessGrant.Asked);
        (row.Person, row.Why, row.Until).ShouldBe(
            (Head.Person, "Phân công lại cán bộ", Instant.StartOf(ShippedRules.Day("17-03-2026")))
        );
        @case.Does(new AddComment("Đã xem") { By = Head });
        @case.Does(new TakeBack(@case.Events.OfType<WorkItemCompleted>().Single().WorkItem) { By = Secretary });
    }

    [Fact]
    public void Nobody_else_can_request_access()
    {
        var @case = Opened();
        @case.Completes("open");
        foreach (var outsider in new[] { CommitteeSecretary, HeadAbove, Administrator })
            @case.Refuses(new AskToKnow("Tôi cần biết") { By = outsider }, "not-found");
        var open = Of(new WorkflowBuilder().Task("a").Finish("done").Lines("a > done"));
        open.Refuses(new AskToKnow("Tôi cần biết") { By = Secretary }, "not-found");
    }

    [Fact]
    public void Access_passes_to_the_successor_in_a_post()
    {
        var @case = Opened([
            .. Posts.Where(post => post.Id != 31),
            ATree.Post(31, 131, 3, Roles.InspectionOfficer, to: new(2026, 3, 2)),
            ATree.Post(33, 133, 3, Roles.InspectionOfficer, from: new(2026, 3, 3)),
        ]);
        @case.Completes("open");
        @case.On("03-03-2026").Does(new RerouteWork("Thay người") { By = Actor.Clock });
        PeopleWithAccess(@case).ShouldBe("133");
    }

    [Fact]
    public void The_last_assignees_keep_access_while_no_task_is_open()
    {
        var @case = Of(
            new WorkflowBuilder()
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
        PeopleWithAccess(@case, after: TimeSpan.FromDays(20)).ShouldBe("101");
        @case.On("02-04-2026").FireDueTimers();
        PeopleWithAccess(@case).ShouldBe("131");
    }

    [Fact]
    public void Reminders_go_only_to_the_assignee()
    {
        var @case = Opened();
        @case.Completes("open");
        @case.On("30-03-2026").FireDueTimers();
        @case.Events.OfType<Reminded>().ShouldNotBeEmpty();
        @case
            .Events.OfType<Reminded>()
            .SelectMany(reminded => reminded.To)
            .Select(to => to.Person)
            .Distinct()
            .ShouldBe([Inspector.Person!.Value]);
    }

    [Fact]
    public void After_closing_access_expires_for_all_but_the_inspection_commission()
    {
        var @case = Verifying();
        @case.Completes("verify", by: Person(140));
        @case.Completes("decide", by: Head);
        @case.Completes("register", by: Officer);
        @case.State.IsClosed.ShouldBeTrue();
        PeopleWithAccess(@case, after: TimeSpan.FromDays(29)).ShouldBe("106");
        PeopleWithAccess(@case, after: TimeSpan.FromDays(31)).ShouldBe("commission of 3");
    }

    [Fact]
    public void A_case_restricted_until_a_step_is_unrestricted_after_it()
    {
        var @case = Opened(@class: """{"is":"C","until":"screen","then":"B"}""");
        @case.Completes("open");
        (@case.State.Class, @case.State.Circle is null).ShouldBe((Confidentiality.C, false));
        @case.Completes("screen", by: Inspector, data: """{"involved":[]}""");
        (@case.State.Class, @case.State.Circle is null).ShouldBe((Confidentiality.B, true));
    }

    [Fact]
    public void The_officer_who_updates_the_register_sees_only_the_decision()
    {
        var drawn = Review().Read();
        drawn
            .WithOnlyVisibleSteps([.. drawn.Circle!.Sees["register"], "register"])
            .ForOutsiders()
            .Nodes.Keys.ShouldBe(["start", "decide", "register", "done"], ignoreOrder: true);
    }

    [Fact]
    public void If_everyone_is_absent_the_task_stays_with_the_nearest_eligible_person()
    {
        var away = Posts
            .Select(post => post.Person)
            .Distinct()
            .Where(person => person != Secretary.Person)
            .Select(person => new Absence(person, new(2026, 3, 1), new(2026, 3, 31)));
        var @case = Opened(absences: away);
        @case.Completes("open");
        AssigneesOf(@case, "screen").ShouldBe("131");
    }

    private static string AssigneesOf(ACase @case, string step) =>
        string.Join(" ", @case.Item(step).Assignees.Select(assignee => assignee.Person));

    private static string PeopleWithAccess(ACase @case, TimeSpan after = default) =>
        string.Join(
            " ",
            @case
                .State.Circle!.Values.Where(row => row.GrantsAccessAt(@case.Now + after))
                .Select(row => row.Person is { } person ? person.ToString() : $"commission of {row.Organisation}")
                .Distinct()
                .Order(StringComparer.Ordinal)
        );

    [Fact]
    public void Whoever_entered_a_count_keeps_access_for_an_hour_from_its_confirmation()
    {
        const string Count = """
            {"meetingDate":"2026-03-01","chair":203,"minutesTaker":204,"form":"member-card","present":20,
             "for":20,"against":0,"noOpinion":0,"secondPerson":102}
            """;
        var workflow = new WorkflowBuilder()
            .With("class", "\"C\"")
            .With("circle", "{}")
            .Vote("vote")
            .Task("decide", $"{{ {ByHead} }}")
            .Finish("done")
            .Lines("vote.reached > decide, vote.not-reached > done, decide > done");
        var @case = Of(workflow, Posts);
        @case.Completes("vote", data: Count);

        @case.On("04-03-2026").Completes("vote", "confirm", Deputy);

        AccessOf(@case, Secretary).Until.ShouldBe(@case.Now + TimeSpan.FromHours(1));
    }

    [Fact]
    public void Whoever_submitted_a_step_keeps_the_hour_when_somebody_else_does_their_next_task()
    {
        var workflow = new WorkflowBuilder()
            .With("class", "\"C\"")
            .With("circle", "{}")
            .Task("open")
            .Task(
                "check",
                """{"who":[{"role":"cell-secretary","of":"cell"},{"role":"inspection-head","of":"grassroots"}]}"""
            )
            .Task("decide", $"{{ {ByHead} }}")
            .Finish("done")
            .Lines("open > check, check > decide, decide > done");
        var @case = Of(workflow, Posts);
        @case.Completes("open");

        @case.Completes("check", by: Head);

        AccessOf(@case, Secretary).Until.ShouldBe(@case.Now + TimeSpan.FromHours(1));
    }

    private static AccessGrant AccessOf(ACase @case, Actor actor) =>
        @case.State.Circle!.Values.Where(row => row.Person == actor.Person).ShouldHaveSingleItem();
}
