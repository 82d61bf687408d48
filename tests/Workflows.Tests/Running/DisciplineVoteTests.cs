using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Workflows.Tests.Organisations;
using Procedures.Workflows.Tests.Rules;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>
/// Votes on sanctions, following the competence table. The cell has twenty members, including the subject;
/// the commune's standing committee and its inspection commission have nine each. From 26-7-2026 the commune is the grassroots organisation,
/// and the office lets its standing committee expel.
/// </summary>
public sealed class DisciplineVoteTests
{
    private const int Member = 210;
    private const string Ballot =
        """ "grades":"grades.member","gates":"discipline.gates","threshold":"vote.discipline" """;
    private static readonly OrganisationId Cell = ATree.Id(6),
        Commune = ATree.Id(2),
        Province = ATree.Id(1);

    private static BodyMember[] SeatsIn(int organisation, string body, int first, int count) =>
        [
            .. Enumerable
                .Range(first, count)
                .Select(id => new BodyMember(
                    ATree.Id(organisation),
                    body,
                    new PersonId(id),
                    $"Ủy viên {id}",
                    new DateOnly(2025, 7, 1)
                )),
        ];

    private static readonly BodyMember[] Seats =
    [
        .. SeatsIn(2, Bodies.StandingCommittee, 301, 9),
        .. SeatsIn(2, Bodies.InspectionCommission, 321, 9),
        .. SeatsIn(3, Bodies.FullCommittee, 341, 15),
        .. SeatsIn(1, Bodies.InspectionCommission, 361, 9),
        .. SeatsIn(1, Bodies.StandingCommittee, 381, 15),
    ];

    /// <summary>The cell votes, an intermediate committee may propose, and the competent body decides.</summary>
    private static ACase Opened(
        string day = "05-10-2026",
        string duty = "own",
        bool holdsPost = true,
        RuleBook? rules = null,
        params BodyMember[] seats
    )
    {
        var drawn = new WorkflowBuilder()
            .GradedVote(
                "cell-vote",
                $$"""{"body":{"kind":"cell-meeting","of":"cell"},"quorum":"quorum.cell",{{Ballot}}}"""
            )
            .Decision("between", """{"field":"competence.proposer","op":"is-not-empty"}""")
            .GradedVote(
                "propose-vote",
                $$"""{"body":"proposer","quorum":"quorum.committee","reroute":"hearing",{{Ballot}}}"""
            )
            .Task("hearing")
            .GradedVote("decision-vote", $$"""{"body":"decider","quorum":"quorum.committee",{{Ballot}}}""")
            .Finish("disciplined")
            .Finish("not-disciplined")
            .Lines(
                "cell-vote.decided > disciplined, cell-vote.proposed > between, cell-vote.none-reached > between, cell-vote.none > not-disciplined, between.True > propose-vote, between.False > hearing"
            )
            .Lines(
                "propose-vote.proposed > hearing, propose-vote.none-reached > hearing, propose-vote.none > hearing, hearing > decision-vote"
            )
            .Lines(
                "decision-vote.decided > disciplined, decision-vote.proposed > hearing, decision-vote.none-reached > hearing, decision-vote.none > not-disciplined"
            )
            .With("matter", "\"member-discipline\"")
            .With(
                "terms",
                $$"""{"duty":{"value":"{{duty}}"},"holdsPost":{"value":{{(holdsPost ? "true" : "false")}}},"expulsionOpen":{"value":true},"standingExpels":{"value":true} }"""
            )
            .With(
                "interrupts",
                """[{"id":"taken-over","command":"event","vi":"Cấp trên trực tiếp xem xét","en":"Taken over","who":[{"role":"committee-secretary","of":"above"}],"takesOver":true,"goTo":"hearing"}]"""
            );
        var @case = Unopened(drawn.Read(), subject: Member);
        @case.Rules = rules ?? ShippedRules.Book;
        @case.SubjectState = MemberStates.Official;
        @case.Seats = Seats.Concat(seats);
        @case.On(day).Open();
        return @case;
    }

    private static string Sheet(ACase @case, string votes, int present = 20, string? on = null, int first = 201) =>
        $$"""{"meetingDate":"{{on ?? $"{@case.Today:yyyy-MM-dd}"}}","chair":{{first + 3}},"minutesTaker":{{first + 4}},"present":{{present}},"votes":{{votes}},"tellers":[{"member":{{first + 5}}},{"member":{{first + 6}}}],"secondPerson":{{first + 7}}}""";

    private static Value Found(ACase @case, string step, string path) =>
        Value.GetValue(@case.State.Visits[step].Record!.Value, path);

    private static string? Grade(ACase @case, string step) =>
        Found(@case, step, "grade") is { IsEmpty: false } grade ? grade.Print() : null;

    private static (OrganisationId, string) DeciderAt(ACase @case, string step) =>
        @case.Item(step).Bodies is { } bodies ? (bodies.Decider, bodies.DeciderBody) : default;

    [Fact]
    public void Without_a_majority_the_votes_accumulate_to_a_warning_that_the_cell_decides()
    {
        var @case = Opened();
        var answer = @case
            .Completes(
                "cell-vote",
                data: Sheet(@case, """{"expulsion":1,"removal":3,"warning":7,"reprimand":7,"none":2}""")
            )
            .Answer;
        (
            answer.Outcome,
            Grade(@case, "cell-vote"),
            Found(@case, "cell-vote", "how").Print(),
            Found(@case, "cell-vote", "sum").Number,
            Found(@case, "cell-vote", "needed").Number
        ).ShouldBe(("decided", "warning", "accumulated", 11, 11));
        answer.Explanation!.Vi.ShouldContain(
            "Không hình thức nào đủ 11/20 phiếu. Cộng dồn từ hình thức cao nhất: khai trừ 1, cách chức 4, cảnh cáo 11: cảnh cáo"
        );
        Found(@case, "cell-vote", "added.sum")
            .Items.Select(sum => sum.Number)
            .ShouldBe([1, 4, 11], "for the minutes, line by line");
        @case.State.Visits["cell-vote"].EventDate.ShouldBe(new(2026, 10, 5));
        @case.State.IsClosed.ShouldBeTrue();
    }

    [Theory]
    [InlineData("""{"warning":10,"reprimand":10}""", "decided", "reprimand", 20)] // ten are not more than half
    [InlineData("""{"warning":6,"reprimand":4,"none":10}""", "none-reached", null, 20)]
    [InlineData("""{"warning":6,"reprimand":3,"none":11}""", "none", "none", 11)]
    public void Exactly_half_is_not_enough(string votes, string outcome, string? grade, int sum)
    {
        var @case = Opened();
        @case.Completes("cell-vote", data: Sheet(@case, votes)).Answer.Outcome.ShouldBe(outcome);
        (Grade(@case, "cell-vote"), Found(@case, "cell-vote", "sum").Number).ShouldBe((grade, sum));
    }

    [Fact]
    public void A_cell_may_only_propose_to_remove_a_member_of_its_committee()
    {
        var ofCommittee = SeatsIn(6, Bodies.CellCommittee, Member, 1);
        var @case = Opened(seats: ofCommittee);
        const string removal = """{"removal":12,"warning":8}""";
        @case
            .Refuses(@case.Completing("cell-vote", "decided", data: Sheet(@case, removal)), "not-competent")
            .Sentence.Vi.ShouldBe("Hội nghị chi bộ chỉ được đề nghị, không được quyết định cách chức trong hồ sơ này.");
        @case.Completes("cell-vote", data: Sheet(@case, removal)).Answer.Outcome.ShouldBe("proposed");

        var tally = Opened(seats: ofCommittee);
        tally
            .Completes("cell-vote", data: Sheet(tally, """{"expulsion":3,"removal":9,"warning":6,"reprimand":2}"""))
            .Answer.Outcome.ShouldBe("none-reached");
        (Grade(tally, "cell-vote"), Found(tally, "cell-vote", "sum").Number, tally.OpenSteps).ShouldBe(
            (null, 12, "hearing"),
            "the tally goes up and names no form"
        );

        var task = Opened(duty: "assigned-above");
        task.Completes("cell-vote", data: Sheet(task, """{"warning":15,"reprimand":5}"""))
            .Answer.Outcome.ShouldBe("proposed");
        task.Completes("hearing");
        DeciderAt(task, "decision-vote").ShouldBe((Commune, Bodies.InspectionCommission));
    }

    [Fact]
    public void The_removal_of_a_member_of_the_communes_committee_is_decided_by_the_province()
    {
        // the full committee proposes, not its standing committee: 22-QĐ/TW, art. 11.1.3 and 11.1.4
        var @case = Opened(
            seats: [.. SeatsIn(2, Bodies.FullCommittee, Member, 1), .. SeatsIn(2, Bodies.FullCommittee, 301, 9)]
        );
        @case
            .Completes("cell-vote", data: Sheet(@case, """{"removal":11,"warning":9}"""))
            .Answer.Outcome.ShouldBe("proposed");
        @case.OpenSteps.ShouldBe("propose-vote", "the member's own committee only passes it on");
        @case
            .Completes("propose-vote", data: Sheet(@case, """{"removal":9}""", 9, first: 301))
            .Answer.Outcome.ShouldBe("proposed");
        @case.Completes("hearing");
        DeciderAt(@case, "decision-vote").ShouldBe((Province, Bodies.InspectionCommission));

        var warned = Opened(seats: SeatsIn(2, Bodies.FullCommittee, Member, 1));
        warned
            .Completes("cell-vote", data: Sheet(warned, """{"warning":13,"reprimand":7}"""))
            .Answer.Outcome.ShouldBe("decided");
    }

    [Theory]
    [InlineData("""{"expulsion":5,"warning":4}""", "expulsion", "majority")]
    [InlineData("""{"expulsion":4,"warning":3,"reprimand":2}""", "warning", "accumulated")]
    public void Two_thirds_of_the_cell_propose_to_expel_and_a_majority_of_the_standing_committee_decides(
        string votes,
        string grade,
        string how
    )
    {
        var @case = Opened("19-10-2026", holdsPost: false);
        @case
            .Completes("cell-vote", data: Sheet(@case, """{"expulsion":14,"warning":6}"""))
            .Answer.Outcome.ShouldBe("proposed");
        @case.On("09-11-2026").Completes("hearing");
        DeciderAt(@case, "decision-vote").ShouldBe((Commune, Bodies.StandingCommittee));
        @case
            .On("12-11-2026")
            .Completes("decision-vote", data: Sheet(@case, votes, 9, first: 301))
            .Answer.Outcome.ShouldBe("decided");
        (
            Grade(@case, "decision-vote"),
            Found(@case, "decision-vote", "how").Print(),
            Found(@case, "decision-vote", "needed").Number,
            Found(@case, "decision-vote", "base").Number
        ).ShouldBe((grade, how, 5, 9));
    }

    [Fact]
    public void Thirteen_votes_to_expel_are_not_enough_and_become_a_warning()
    {
        const string votes = """{"expulsion":13,"warning":4,"reprimand":3}""";
        var @case = Opened(holdsPost: false);
        @case.Completes("cell-vote", data: Sheet(@case, votes)).Answer.Outcome.ShouldBe("decided");
        (Grade(@case, "cell-vote"), Found(@case, "cell-vote", "sum").Number).ShouldBe(("warning", 17));

        // if the subject had no vote, thirteen of nineteen would be enough
        var without = RuleBook.Create(
            ShippedRules.Book.All.Select(value =>
                value.Id == "vote.base.discipline"
                    ? value with
                    {
                        Content = new ListRule([.. value.Items.Remove("with-person-concerned")]),
                    }
                    : value
            )
        );
        var expelled = Opened(holdsPost: false, rules: without);
        expelled
            .Completes("cell-vote", data: Sheet(expelled, """{"expulsion":13,"warning":4,"reprimand":2}""", 19))
            .Answer.Outcome.ShouldBe("proposed");
        (Grade(expelled, "cell-vote"), Found(expelled, "cell-vote", "base").Number).ShouldBe(("expulsion", 19));
    }

    [Fact]
    public void A_body_that_lost_competence_on_26_July_2026_cannot_propose_afterwards()
    {
        var @case = Opened("20-07-2026", holdsPost: false);
        @case
            .Completes("cell-vote", data: Sheet(@case, """{"expulsion":14,"warning":6}"""))
            .Answer.Outcome.ShouldBe("proposed");
        @case.OpenSteps.ShouldBe("propose-vote");
        var proposal = Sheet(@case, """{"expulsion":15}""", 15, on: "2026-07-28", first: 341);
        var answer = @case.On("28-07-2026").Completes("propose-vote", data: proposal).Answer;
        (answer.Outcome, @case.OpenSteps).ShouldBe(
            (Answer.Rerouted, "hearing"),
            "the commune's representative hears anew"
        );
        answer.Explanation!.Vi.ShouldContain("Ngày 28/07/2026 thẩm quyền thuộc ban thường vụ Tổ chức 2");
        @case.Completes("hearing");
        DeciderAt(@case, "decision-vote").ShouldBe((Commune, Bodies.StandingCommittee));

        var inTime = Opened("20-07-2026", holdsPost: false);
        inTime.Completes("cell-vote", data: Sheet(inTime, """{"expulsion":14,"warning":6}"""));
        inTime
            .On("28-07-2026")
            .Completes("propose-vote", data: Sheet(inTime, """{"expulsion":15}""", 15, on: "2026-07-24", first: 341))
            .Answer.Outcome.ShouldBe("proposed", "what was done in time stands");
    }

    [Fact]
    public void A_body_that_reaches_no_decision_hands_the_matter_to_the_next_one_above()
    {
        var @case = Opened(duty: "assigned-above");
        @case.Completes("cell-vote", data: Sheet(@case, """{"warning":15,"reprimand":5}"""));
        @case.Completes("hearing");
        // the commission may not decide a removal
        @case
            .Completes("decision-vote", data: Sheet(@case, """{"removal":5}""", 5, first: 321))
            .Answer.Outcome.ShouldBe("proposed");
        @case.Completes("hearing");
        DeciderAt(@case, "decision-vote").ShouldBe((Commune, Bodies.StandingCommittee));
        // a meeting without a quorum changes nothing
        @case
            .Completes("decision-vote", data: Sheet(@case, "[]", 4, first: 301))
            .Answer.Outcome.ShouldBe("no-meeting");
        DeciderAt(@case, "decision-vote").ShouldBe((Commune, Bodies.StandingCommittee));
        @case
            .Completes(
                "decision-vote",
                data: Sheet(@case, """{"reprimand":4,"none":4}""", 9, first: 301)
                    .Replace(
                        "\"present\":9",
                        "\"present\":9,\"issued\":9,\"collected\":9,\"valid\":8",
                        StringComparison.Ordinal
                    )
            )
            .Answer.Outcome.ShouldBe("none-reached");
        @case.Completes("hearing");
        DeciderAt(@case, "decision-vote").ShouldBe((Province, Bodies.InspectionCommission));
    }

    [Fact]
    public void The_committee_that_takes_over_a_case_decides_it()
    {
        var @case = Opened(duty: "assigned-above", holdsPost: false);
        @case.Does(new RaiseInterrupt("taken-over", "Đảng ủy trực tiếp xem xét", @case.Today) { By = Person(108) });
        @case.Completes("hearing");
        DeciderAt(@case, "decision-vote")
            .ShouldBe(
                (Commune, Bodies.StandingCommittee),
                "of the commune's bodies the one that may decide every form"
            );
    }

    [Fact]
    public void A_probationary_member_is_only_reprimanded_or_warned()
    {
        var @case = Opened();
        @case.SubjectState = MemberStates.Probationary;
        @case
            .Preview("cell-vote", "{}")
            .Sheet!.Ballot!.Grades.Select(grade => grade.Id)
            .ShouldBe(["warning", "reprimand", "none"]);
        @case
            .Refuses(@case.Completing("cell-vote", data: Sheet(@case, """{"removal":12,"warning":8}""")), "invalid")
            .Errors["votes[0].count"]
            .Single()
            .Vi.ShouldBe("Phiếu của hội nghị chi bộ không có cách chức.");
    }

    [Fact]
    public void The_page_says_what_the_body_may_only_propose()
    {
        var ballot = Opened().Preview("cell-vote", "{}").Sheet!.Ballot!;
        ballot.Decides.ShouldBeFalse();
        ballot
            .Grades.Select(grade => $"{grade.Id} {grade.Decides} {grade.Needed}")
            .ShouldBe([
                "expulsion False 14",
                "removal False 11",
                "warning True 11",
                "reprimand True 11",
                "none True 11",
            ]);
    }

    [Fact]
    public void A_case_about_a_member_of_the_provincial_committee_is_refused()
    {
        var @case = Unopened(
            new WorkflowBuilder()
                .Task("open")
                .Finish("done")
                .Lines("open > done")
                .With("matter", "\"member-discipline\"")
                .Read(),
            subject: Member
        );
        @case.SubjectState = MemberStates.Official;
        @case.Seats = SeatsIn(1, Bodies.FullCommittee, Member, 1);
        @case
            .Refuses(
                new OpenCase(new CaseId(Guid.Empty), Cell, @case.Subject, CaseJson.Empty) { By = Secretary },
                "kept-elsewhere"
            )
            .Sentence.Vi.ShouldBe("Hồ sơ này lập trên giấy theo chế độ bảo mật.");
    }
}
