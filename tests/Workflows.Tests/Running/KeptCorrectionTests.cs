using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Organisations;
using Procedures.Running;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>A correction survives reopening and undoing, or the undo is refused.</summary>
public sealed class KeptCorrectionTests
{
    private static readonly WorkflowBuilder Procedure = new WorkflowBuilder()
        .Task("note", """{"fields":[{"id":"text","type":"text","vi":"Nội dung"}]}""")
        .Task("check")
        .Task("last")
        .Finish("done")
        .Lines("note > check, check > last, last > done");

    private static readonly CorrectStep Correction = new(
        "note",
        JsonSerializer.SerializeToElement(new { text = "đúng" }),
        "Gõ nhầm"
    )
    {
        By = Secretary,
    };

    private static ACase WithMistake()
    {
        var @case = Of(Procedure);
        @case.Completes("note", data: """{"text":"sai"}""");
        return @case;
    }

    private static string? TextOf(ACase @case) => @case.State.Visits["note"].Data.GetProperty("text").GetString();

    [Fact]
    public void A_correction_survives_the_reopening_of_two_later_steps()
    {
        var @case = WithMistake();
        @case.Completes("check");
        @case.Completes("last");
        @case.Does(Correction);

        @case.Does(new ReopenFrom("last", "Làm lại") { By = Officer });
        @case.Does(new ReopenFrom("check", "Làm lại") { By = Officer });

        TextOf(@case).ShouldBe("đúng");
        @case.Refuses(Correction, "nothing-changed");
    }

    [Fact]
    public void A_correction_outlives_the_undoing_of_a_death()
    {
        var @case = WithMistake();
        var follow = new FollowLife { By = Actor.Clock with { Administrator = true } };
        @case.SubjectState = MemberStates.Deceased;
        @case.Does(follow);
        @case.Does(Correction);

        @case.SubjectState = MemberStates.Sympathiser;
        @case.Does(follow);

        @case.OpenSteps.ShouldBe("check");
        TextOf(@case).ShouldBe("đúng");
    }

    [Fact]
    public void A_step_cannot_be_undone_after_a_correction()
    {
        var @case = WithMistake();
        var check = @case.Item("check").Id;
        @case.Completes("check");
        @case.Does(Correction);

        @case.Refuses(new TakeBack(check) { By = Secretary }, "nothing-to-take-back");
    }

    [Fact]
    public void A_migration_cannot_be_undone_after_a_correction()
    {
        var @case = WithMistake();
        var first = @case.Definition;
        var next = Procedure.Read(version: 2);
        var mapping = ImmutableSortedDictionary<string, string>.Empty;
        @case.With(next).Does(new MigrateCase(first, next.VersionId, mapping, "Quy định mới") { By = Administrator });
        @case.Does(Correction);

        @case.With(first).Refuses(new UndoMigration("Nhầm") { By = Administrator }, "acted-since");
    }
}
