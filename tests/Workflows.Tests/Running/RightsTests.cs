using System.Text.Json;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Workflows.Tests.Organisations;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>The edges of a right: somebody who differs in one respect from a person who has it.</summary>
public sealed class RightsTests
{
    private static WorkflowBuilder Procedure =>
        new WorkflowBuilder()
            .Task("note", """{"fields":[{"id":"text","type":"text","vi":"Nội dung"}]}""")
            .Approval("decide")
            .Finish("done")
            .Lines("note > decide, decide > done");

    [Fact]
    public void An_officer_who_can_open_a_restricted_case_cannot_act_in_it_for_the_cell()
    {
        var restricted = new WorkflowBuilder()
            .With("class", "\"C\"")
            .With("circle", "{}")
            .Task("open")
            .Task("check", """{"who":[{"role":"organisation-officer","of":"grassroots"}]}""")
            .Task("note")
            .Finish("done")
            .Lines("open > check, check > note, note > done");
        var @case = Of(restricted);
        @case.Completes("open");
        @case.Completes("check", by: Officer);

        @case.Refuses(@case.Completing("note", by: Officer), "not-yours");
    }

    [Theory]
    [InlineData(6, true)]
    [InlineData(9, false)]
    public void An_officer_edits_only_the_members_of_cells_below_their_committee(int cell, bool mayEdit) =>
        RegisterRights
            .MayEditMembersOf(new(cell), Officer.Person!.Value, ATree.Directory(), new(2026, 3, 2))
            .ShouldBe(mayEdit);

    [Theory]
    [InlineData(Applicant, true)]
    [InlineData(106, false)]
    public void An_officer_cannot_discard_a_case_about_themselves(int subject, bool mayDiscard)
    {
        var @case = Of(Procedure, subject: subject);

        new UndoRights(
            @case.State,
            @case.Entries,
            @case.Definition,
            ATree.Directory(),
            Officer.Person!.Value,
            @case.Today
        ).MayDiscard.ShouldBe(mayDiscard);
    }

    [Fact]
    public void The_secretary_of_another_cell_cannot_correct_a_secretarys_step()
    {
        var @case = Of(Procedure);
        @case.Completes(
            "note",
            by: Secretary with
            {
                Role = Roles.CellSecretary,
                Organisation = new(6),
            },
            data: """{"text":"sai"}"""
        );
        var correction = new CorrectStep("note", JsonSerializer.SerializeToElement(new { text = "đúng" }), "Gõ nhầm")
        {
            By = Secretary,
        };

        @case.Refuses(correction with { By = Person(103) }, Refusal.NotAllowed.Code);
        @case.Does(correction);
    }

    [Fact]
    public void An_officer_enters_steps_from_paper_only_before_the_decision()
    {
        var @case = Of(Procedure);
        MayEnterFromPaper().ShouldBeTrue();

        @case.Completes("note");

        MayEnterFromPaper().ShouldBeFalse();

        bool MayEnterFromPaper() =>
            PaperEntryRights.MayBegin(
                @case.State,
                @case.Definition,
                ATree.Directory(),
                Officer.Person!.Value,
                @case.Today
            );
    }

    [Fact]
    public void Whoever_has_a_step_may_enter_it_from_paper_and_others_are_told_that_it_is_not_theirs()
    {
        var @case = Of(Procedure);
        var entry = @case.Completing("note", data: """{"doneOn":"2026-02-20"}""") with
        {
            FromPaper = new("note", Secretary.Person),
        };

        @case.Refuses(entry with { By = Clerk }, PaperEntryRights.NotYours.Code).ShouldBe(PaperEntryRights.NotYours);
        @case.Does(entry);

        @case.State.Visits["note"].EventDate.ShouldBe(new DateOnly(2026, 2, 20));
    }
}
