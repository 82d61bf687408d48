using Procedures.Organisations;
using Procedures.Running;
using Procedures.Workflows.Tests.Organisations;
using static Procedures.Workflows.Tests.Running.ACase;
using Delegate = Procedures.Running.Delegate;

namespace Procedures.Workflows.Tests.Running;

/// <summary>An open task goes to the current holder of the post, their substitute, or the person whom the case names.</summary>
public sealed class ReroutingTests
{
    private const string Reason = "Đồng chí Đảng viên 101 vắng mặt.";
    private static readonly Actor Substitute = Person(103),
        Newcomer = Person(120);
    private static readonly DateOnly Start = new(2026, 3, 3),
        End = new(2026, 3, 6);

    private static WorkflowBuilder Procedure => new WorkflowBuilder().Task("a").Finish("done").Lines("a > done");

    private static readonly Absence[] AwayWithSubstitute =
    [
        new(Secretary.Person!.Value, Start, End, Substitute.Person),
    ];

    // the secretary's post goes to 120 on 3-3-2026
    private static readonly Position[] Changed =
    [
        .. ATree.Posts.Where(post => post.Id != 1),
        ATree.Post(1, 101, 6, Roles.CellSecretary, to: new(2026, 3, 2)),
        ATree.Post(20, 120, 6, Roles.CellSecretary, Start),
    ];

    [Fact]
    public void Work_goes_to_the_substitute_and_comes_back_after_the_absence()
    {
        var @case = Of(Procedure, absences: AwayWithSubstitute);
        AssigneesOf(@case).ShouldBe("101 holder");
        Reroutes(@case.On("03-03-2026")).ShouldBeTrue();
        AssigneesOf(@case).ShouldBe("103 substitute");
        @case.Refuses(@case.Completing("a", by: Secretary), "not-yours");
        Reroutes(@case.On("07-03-2026")).ShouldBeTrue();
        AssigneesOf(@case).ShouldBe("101 holder");
        @case.Completes("a", by: Secretary);
    }

    [Fact]
    public void Rerouting_without_a_change_adds_no_history_entry()
    {
        var @case = Of(Procedure, absences: AwayWithSubstitute);
        Reroutes(@case).ShouldBeFalse();
        Reroutes(@case.On("03-03-2026")).ShouldBeTrue();
        Reroutes(@case).ShouldBeFalse();
        @case.Entries.Count.ShouldBe(2);
    }

    [Fact]
    public void The_reason_is_recorded_in_the_history()
    {
        var @case = Of(Procedure, absences: AwayWithSubstitute);
        Reroutes(@case.On("03-03-2026"));
        @case.Events.OfType<WorkItemAssigned>().ShouldHaveSingleItem().Reason.ShouldBe(Reason);
    }

    [Fact]
    public void A_claimed_task_stays_with_its_assignee_during_an_absence()
    {
        var @case = Of(Procedure, absences: AwayWithSubstitute);
        @case.Does(new Claim(@case.Item("a").Id) { By = Secretary });
        Reroutes(@case.On("03-03-2026")).ShouldBeFalse();
        @case.Item("a").ClaimedBy.ShouldBe(Secretary.Person);
    }

    [Fact]
    public void A_claimed_task_is_released_when_the_post_ends()
    {
        var @case = Of(Procedure, Changed);
        @case.Does(new Claim(@case.Item("a").Id) { By = Secretary });
        Reroutes(@case.On("03-03-2026")).ShouldBeTrue();
        (@case.Item("a").ClaimedBy, AssigneesOf(@case)).ShouldBe((null, "120 holder"));
        @case.Completes("a", by: Newcomer);
    }

    [Fact]
    public void A_claimed_task_keeps_its_claim_and_drops_an_assignee_who_has_left()
    {
        var withoutAccount = ATree.Post(20, 250, 6, Roles.CellSecretary, to: new(2026, 3, 2));
        var @case = Of(Procedure, [.. ATree.Posts, withoutAccount]);
        @case.Does(new Claim(@case.Item("a").Id) { By = Secretary });
        AssigneesOf(@case).ShouldBe("101 holder, 250 holder");

        Reroutes(@case.On("03-03-2026")).ShouldBeTrue();

        (@case.Item("a").ClaimedBy, AssigneesOf(@case)).ShouldBe((Secretary.Person, "101 holder"));
    }

    [Theory]
    [InlineData(new[] { 101 }, "101 holder, 102 deputy")]
    [InlineData(new[] { 101, 102 }, "101 holder, 106 on-behalf")]
    public void Work_of_a_holder_without_an_account_also_goes_to_the_next_in_line_until_there_is_one(
        int[] withoutAccount,
        string assignees
    )
    {
        var @case = Of(Procedure);
        @case.Does(new Claim(@case.Item("a").Id) { By = Secretary });

        @case.WithoutAccount = [.. withoutAccount.Select(id => new PersonId(id))];
        Reroutes(@case);
        (@case.Item("a").ClaimedBy, AssigneesOf(@case)).ShouldBe((null, assignees));

        @case.WithoutAccount = [];
        Reroutes(@case);
        AssigneesOf(@case).ShouldBe("101 holder");
    }

    [Fact]
    public void The_administrator_does_not_get_the_work_of_an_office_without_accounts()
    {
        var @case = Of(Procedure);
        @case.WithoutAccount =
        [
            .. ATree.Posts.Where(post => post.Role != Roles.Administrator).Select(post => post.Person),
        ];
        Reroutes(@case).ShouldBeFalse();
    }

    [Theory]
    [InlineData(false, "102 deputy")]
    [InlineData(true, "120 substitute")]
    public void A_substitution_ends_with_the_substitutes_post_unless_that_is_renewed(bool isRenewed, string assignees)
    {
        var ended = ATree.Post(20, 120, 6, Roles.Teller, to: new(2026, 3, 2));
        Position[] renewed = isRenewed ? [ATree.Post(21, 120, 6, Roles.Teller, Start)] : [];
        var absence = new Absence(Secretary.Person!.Value, Start, End, Newcomer.Person)
        {
            SubstitutePosts = [ended.Id],
        };
        var @case = Of(Procedure, [.. ATree.Posts, ended, .. renewed], [absence]);
        Reroutes(@case.On("03-03-2026"));
        AssigneesOf(@case).ShouldBe(assignees);
    }

    [Fact]
    public void A_task_claimed_by_a_substitute_returns_after_the_absence()
    {
        var @case = Of(Procedure, absences: AwayWithSubstitute);
        Reroutes(@case.On("03-03-2026"));
        @case.Does(new Claim(@case.Item("a").Id) { By = Substitute });
        Reroutes(@case.On("05-03-2026")).ShouldBeFalse();
        Reroutes(@case.On("07-03-2026")).ShouldBeTrue();
        (@case.Item("a").ClaimedBy, AssigneesOf(@case)).ShouldBe((null, "101 holder"));
    }

    [Fact]
    public void A_task_reassigned_to_a_named_colleague_is_not_rerouted()
    {
        var @case = Of(Procedure, Changed);
        @case.Does(new Reassign(@case.Item("a").Id, Clerk.Person!.Value, "Nhờ văn thư") { By = Administrator });
        Reroutes(@case.On("03-03-2026")).ShouldBeFalse();
        AssigneesOf(@case).ShouldBe("107 colleague");
        @case.Completes("a", by: Clerk);
    }

    [Fact]
    public void A_former_holder_can_substitute_under_the_title_and_head_of_the_post()
    {
        var @case = Of(Procedure, Changed, absences: [new(Newcomer.Person!.Value, Start, End, Secretary.Person)]);

        Reroutes(@case.On("03-03-2026")).ShouldBeTrue();

        AssigneesOf(@case).ShouldBe("101 substitute");
        var role = @case.Item("a").Assignees[0].Role;
        role.ShouldBe("for:cell-secretary");
        Roles.Shipped.LabelOfHolder(role).Vi.ShouldBe("Bí thư chi bộ");
        Roles.Shipped.IsHeadOf(Roles.CellSecretary, role).ShouldBeTrue();
        Roles.Shipped.IsHeadOf(Roles.InspectionHead, role).ShouldBeFalse();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_task_given_to_a_fellow_holder_returns_when_their_post_ends(bool isLent)
    {
        var fellow = ATree.Post(20, 120, 6, Roles.CellSecretary, to: new(2026, 3, 2));
        var @case = Of(Procedure, [.. ATree.Posts, fellow]);
        var item = @case.Item("a").Id;
        if (isLent)
            @case.Does(new Delegate(item, fellow.Person, "Nghỉ phép") { By = Secretary });
        else
            @case.Does(new Reassign(item, fellow.Person, "Nghỉ phép") { By = Secretary });

        Reroutes(@case.On("03-03-2026")).ShouldBeTrue();

        (@case.Item("a").ClaimedBy, AssigneesOf(@case)).ShouldBe((null, "101 holder"));
    }

    [Fact]
    public void A_deputy_who_becomes_secretary_keeps_their_claimed_work_under_the_new_post()
    {
        Position[] promoted =
        [
            .. ATree.Posts.Where(post => post.Id > 2),
            ATree.Post(1, 101, 6, Roles.CellSecretary, to: new(2026, 3, 2)),
            ATree.Post(20, 120, 6, Roles.CellDeputy, to: Start),
            ATree.Post(21, 120, 6, Roles.CellSecretary, Start.AddDays(1)),
        ];
        var @case = Of(Procedure, promoted);
        Reroutes(@case.On("03-03-2026"));
        @case.Does(new Claim(@case.Item("a").Id) { By = Newcomer });
        AssigneesOf(@case).ShouldBe("120 deputy");

        Reroutes(@case.On("04-03-2026")).ShouldBeTrue();

        (@case.Item("a").ClaimedBy, AssigneesOf(@case)).ShouldBe((Newcomer.Person, "120 holder"));
    }

    [Fact]
    public void A_delegated_task_is_rerouted_when_the_delegator_leaves_the_post()
    {
        var @case = Of(Procedure, Changed);
        @case.Does(new Delegate(@case.Item("a").Id, Clerk.Person!.Value, "Nghỉ phép") { By = Secretary });
        Reroutes(@case).ShouldBeFalse();
        Reroutes(@case.On("03-03-2026")).ShouldBeTrue();
        (@case.Item("a").ClaimedBy, @case.Item("a").DelegatedBy, AssigneesOf(@case)).ShouldBe(
            (null, null, "120 holder")
        );
    }

    [Fact]
    public void A_released_task_does_not_return_to_a_delegator_who_left_the_post()
    {
        var @case = Of(Procedure, Changed);
        var item = @case.Item("a").Id;
        @case.Does(new Delegate(item, Clerk.Person!.Value, "Nghỉ phép") { By = Secretary });

        @case.On("03-03-2026").Does(new Release(item) { By = Clerk });

        @case.Item("a").ClaimedBy.ShouldBeNull();
        @case.Completes("a", by: Newcomer);
    }

    [Fact]
    public void A_released_task_goes_to_the_current_holders()
    {
        var @case = Of(
            new WorkflowBuilder()
                .Task("a", """{"who":[{"role":"cell-secretary","of":"cell"},{"role":"cell-deputy","of":"cell"}]}""")
                .Finish("done")
                .Lines("a > done"),
            Changed
        );
        @case.Does(new Claim(@case.Item("a").Id) { By = Deputy });
        @case.On("03-03-2026").Does(new Release(@case.Item("a").Id) { By = Deputy });
        AssigneesOf(@case).ShouldBe("120 holder, 102 holder");
    }

    [Fact]
    public void Rerouting_skips_a_substitute_or_successor_who_is_the_subject()
    {
        // the case is about 103, who stands in for the secretary; and later about the secretary's successor
        var substituteIsConcerned = Of(Procedure, absences: AwayWithSubstitute, subject: 103);
        Reroutes(substituteIsConcerned.On("03-03-2026")).ShouldBeTrue();
        AssigneesOf(substituteIsConcerned).ShouldBe("102 deputy");
        var newcomerIsConcerned = Of(Procedure, Changed, subject: 120);
        Reroutes(newcomerIsConcerned.On("03-03-2026")).ShouldBeTrue();
        AssigneesOf(newcomerIsConcerned).ShouldBe("102 deputy");
    }

    [Fact]
    public void The_task_of_a_named_person_goes_to_their_substitute_during_an_absence()
    {
        var drawn = new WorkflowBuilder()
            .Task("name", """{"fields":[{"id":"helper","type":"member","vi":"Người giúp đỡ","required":true}]}""")
            .Task("help", """{"who":[{"person":"name.helper","orElse":{"role":"cell-secretary","of":"cell"}}]}""")
            .Finish("done")
            .Lines("name > help, help > done");
        var @case = Of(drawn, absences: [new(new PersonId(150), Start, End, new PersonId(151), "Đảng viên 151")]);
        @case.Completes("name", data: """{"helper":150}""");
        AssigneesOf(@case, "help").ShouldBe("150 person");
        Reroutes(@case.On("03-03-2026")).ShouldBeTrue();
        AssigneesOf(@case, "help").ShouldBe("151 substitute");
        Reroutes(@case.On("07-03-2026")).ShouldBeTrue();
        AssigneesOf(@case, "help").ShouldBe("150 person");
    }

    [Theory]
    [InlineData("""{"role":"cell-secretary","of":"cell"}""", 101)]
    [InlineData("""{"person":"name.helper","orElse":{"role":"cell-secretary","of":"cell"}}""", 150)]
    public void A_substitute_who_cannot_sign_in_gets_no_work(string who, int absent)
    {
        var withoutAccount = new PersonId(250);
        var drawn = new WorkflowBuilder()
            .Task("name", """{"fields":[{"id":"helper","type":"member","vi":"Người giúp đỡ","required":true}]}""")
            .Task("help", $$"""{"who":[{{who}}]}""")
            .Finish("done")
            .Lines("name > help, help > done");
        var @case = Of(drawn, absences: [new(new PersonId(absent), Start, End, withoutAccount, "Đảng viên 250")]);
        @case.Completes("name", data: """{"helper":150}""");

        Reroutes(@case.On("03-03-2026")).ShouldBeTrue();

        @case.Item("help").Assignees.ShouldHaveSingleItem().Person.ShouldNotBe(withoutAccount);
    }

    [Fact]
    public void A_suspended_case_is_rerouted_too()
    {
        var @case = Of(Procedure, absences: AwayWithSubstitute);
        @case.Does(new Suspend("Chờ xác minh", new(2026, 3, 2)) { By = Administrator });
        Reroutes(@case.On("03-03-2026")).ShouldBeTrue();
        AssigneesOf(@case).ShouldBe("103 substitute");
    }

    private static bool Reroutes(ACase @case) =>
        !@case.Does(new RerouteWork(Reason) { By = Actor.Clock }).Events.IsEmpty;

    private static string AssigneesOf(ACase @case, string step = "a") =>
        string.Join(", ", @case.Item(step).Assignees.Select(assignee => $"{assignee.Person} {assignee.How}"));
}
