using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;

namespace Procedures.Running;

/// <summary>What this case has goes to another one, which takes it over in the same commit.</summary>
/// <param name="Words">what was typed here so far</param>
public sealed record PapersHandedOver(CaseId To, string Number, string Words) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };
}

/// <summary>Another case joins this one, and its papers come here: those that this one has not yet.</summary>
/// <param name="From">its number</param>
public sealed record TakeOverPapers(string From, string Words, ImmutableSortedDictionary<string, DossierState> Lines)
    : CaseCommand
{
    /// <summary>The other case where it goes on, and gets the answer of this one; null: it has ended.</summary>
    public CaseId? Joined { get; init; }

    /// <summary>What the other case's event asks of this one.</summary>
    /// <param name="from">the other case as it stands after it; one that goes on keeps its papers</param>
    public static TakeOverPapers Of(CaseState from, PapersHandedOver handed, Actor by) =>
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

/// <summary>What a case does when the one that it has joined is answered: the same, at the same step, by the same person.</summary>
/// <param name="With">number of the case that was answered</param>
public sealed record AnswerAlike(string With, string Step, string Outcome, JsonElement Data, string? Comment)
    : CaseCommand
{
    /// <summary>What the cases that have joined one do after it has finished a step.</summary>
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
                from one in joined
                select (
                    one,
                    new AnswerAlike(accepted.State.Number, done.Step, done.Outcome, done.Data, done.Comment)
                    {
                        By = actor,
                    }
                ),
            ];
}
