using Procedures.Definitions;

namespace Procedures.Running;

/// <summary>This case hands its content over to another case, which takes it over in the same commit.</summary>
/// <param name="Words">what was typed here so far</param>
public sealed record PapersHandedOver(CaseId To, string Number, string Words) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };
}

/// <summary>Another case joins this one. Its papers are copied here, unless this case already has them.</summary>
/// <param name="From">the number of the other case</param>
public sealed record TakeOverPapers(string From, string Words, ImmutableSortedDictionary<string, DossierState> Lines)
    : CaseCommand
{
    /// <summary>The other case, if it continues and gets the answer of this one; null: it has ended.</summary>
    public CaseId? Joined { get; init; }

    /// <summary>Builds the command that the other case's event causes in this case.</summary>
    /// <param name="from">the other case after the event; if it continues, it keeps its papers</param>
    public static TakeOverPapers Create(CaseState from, PapersHandedOver handed, Actor by) =>
        new(
            from.Number,
            handed.Words,
            from.IsClosed ? from.Dossier : ImmutableSortedDictionary<string, DossierState>.Empty
        )
        {
            By = by,
            Joined = from.IsClosed ? null : from.Id,
        };
}

/// <summary>Another case gets the answer of this one.</summary>
public sealed record CaseJoined(CaseId Case) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Joined = (@case.Joined ?? []).Add(Case) };
}

/// <summary>Gives a case the answer of the case that it has joined: the same answer, at the same step, by the same person.</summary>
/// <param name="With">number of the case that was answered</param>
public sealed record AnswerAlike(string With, string Step, string Outcome, JsonElement Data, string? Comment)
    : CaseCommand
{
    /// <summary>Returns the commands for the cases that have joined a case, after that case has finished a step.</summary>
    public static ImmutableArray<(CaseId Case, AnswerAlike Command)> After(
        Accepted accepted,
        Definition definition,
        Actor actor
    ) =>
        accepted.State.Joined is not { } joined
            ? []
            :
            [
                .. from done in accepted.Events.OfType<WorkItemCompleted>()
                where definition.Step(done.Step).Outcome(done.Outcome) is { ForJoined: true }
                from joinedCase in joined
                select (
                    joinedCase,
                    new AnswerAlike(accepted.State.Number, done.Step, done.Outcome, done.Data, done.Comment)
                    {
                        By = actor,
                    }
                ),
            ];
}
