using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// One job within a decision. A part reads the case and changes it only by events.
/// It reaches tokens and other parts through <see cref="Run"/>.
/// </summary>
internal abstract class RunPart(Run run)
{
    protected static Answer Nothing { get; } = new(null, null);

    protected Run Run => run;
    protected CaseState State => run.State;
    protected Definition Definition => run.Definition;
    protected Facts Facts => run.Facts;
    protected Actor By => run.By;
    protected Instant Now => run.Now;
    protected DateOnly Today => run.Today;
    protected WorkingCalendar Calendar => run.Calendar;
    protected PersonId? Concerned => run.Concerned;

    protected void Emit(CaseEvent @event) => run.Emit(@event);

    protected Accepted Accept(Answer answer) => run.Accept(answer);

    protected RuleValue Rule(string id, DateOnly on) => run.Rule(id, on);

    protected IValues Values() => run.Values();

    protected IValues Values(HumanStep step, JsonElement data, string? outcome = null) =>
        run.Values(step, data, outcome);

    protected static void RefuseUnless(bool allowed, Refusal refusal)
    {
        if (!allowed)
            throw new RefusedException(refusal);
    }

    protected static void RequireReason(string? reason)
    {
        RefuseUnless(!string.IsNullOrWhiteSpace(reason), Remarks.NoReason);
        if (Remarks.TooLong(reason) is { } tooLong)
            throw new RefusedException(tooLong);
    }

    /// <summary>Refuses a date that was typed with a command if it is in the future.</summary>
    protected void RequirePast(DateOnly on) =>
        RefuseUnless(
            on <= Today,
            Refusal.Invalid(
                "on",
                $"Ngày {on.Print()} ở sau hôm nay ({Today.Print()}).",
                $"{on.Print()} is in the future (today is {Today.Print()})."
            )
        );

    protected static void RefuseOn(Errors errors)
    {
        if (!errors.IsEmpty)
            throw new RefusedException(errors.ToRefusal()) { Barred = errors.Barred };
    }
}
