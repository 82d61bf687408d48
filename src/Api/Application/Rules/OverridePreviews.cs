using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Own;
using Procedures.Running;

namespace Procedures.Api.Application.Rules;

/// <summary>
/// Previews an entry: the content before and after, the open cases and deadlines that it affects, and the problems that the checks would
/// find in the procedures that use it.
/// </summary>
public sealed class OverridePreviews(
    ReferenceDataCache referenceData,
    CaseClock clock,
    OverrideCommands acts,
    OverrideUses uses,
    OverrideImpactStore reach
)
{
    private const int Shown = 50,
        MostMoves = 200;

    /// <param name="key">null: something new</param>
    public async Task<(OverridePreview? Preview, Refusal? Refusal)> OfAsync(
        Viewer viewer,
        string kind,
        string? key,
        string variant,
        OverrideRequest request,
        Language language,
        CancellationToken cancel = default
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        if (OwnKinds.Find(kind) is not { } known)
            return (null, Refusals.NotFound);
        var (entry, refusal) = acts.Read(viewer, known, key, variant, request);
        if (entry is null)
            return (null, refusal);

        var context = current.ContextOn(clock.Today);
        var after = current.With(entry);
        var then = after.ContextOn(clock.Today);
        var first = entry.From > clock.Today ? entry.From : clock.Today;
        var thing = context.Find(known, entry.Key);
        var later = then.Find(known, entry.Key);
        var follows = entry.To is { } last
            ? later?.On(last.AddDays(1))
            : later?.Laid.FirstOrDefault(stretch => stretch.From > entry.From);
        var procedures = await uses.OfAsync(known, entry.Key, cancel);
        var (cases, there) = procedures.IsEmpty
            ? ([], 0)
            : await reach.CasesAsync(
                viewer.ForReads(),
                [.. procedures.Select(use => use.Definition.Id)],
                [.. procedures.SelectMany(use => use.Steps.Select(step => $"{use.Definition.Id}/{step}"))],
                Shown,
                cancel
            );
        var running = procedures.IsEmpty
            ? ImmutableDictionary<string, int>.Empty
            : await reach.RunningAsync(viewer.ForReads(), cancel);
        var moves = known.CountsBy(entry.Key) is { } rule
            ? (await reach.MovesAsync(after, [rule], entry.From, clock.Today, cancel))
                .Where(move => !move.IsHidden)
                .ToArray()
            : [];
        var facts = (
            Now: ReferenceDataCache.CheckFacts(current, first),
            After: ReferenceDataCache.CheckFacts(after, first)
        );
        return (
            new OverridePreview(
                Words(thing?.On(entry.From)),
                Words(later?.On(entry.From)),
                entry.From,
                entry.To ?? follows?.From?.AddDays(-1),
                Words(follows),
                entry.From < clock.Today,
                procedures.Sum(use => running.GetValueOrDefault(use.Definition.Id)),
                there,
                [
                    .. cases.Select(reached => new OverrideCaseView(
                        reached.Id.ToString(),
                        reached.Number,
                        reached.SubjectName,
                        current.Directory.LabelOf(reached.Organisation).In(language),
                        NameOf(reached.Procedure),
                        StepOf(reached),
                        known.ChangeFor(reached.Organisation, entry.Key, first, context, then)?.In(language)
                    )),
                ],
                moves.Length,
                [
                    .. moves
                        .OrderByDescending(BecomesOverdue)
                        .ThenBy(move => move.To)
                        .Take(MostMoves)
                        .Select(move => new OverrideMoveView(
                            move.Case.ToString(),
                            move.CaseNumber,
                            move.SubjectName,
                            DeadlineOf(move),
                            move.Statutory,
                            move.From,
                            move.To,
                            BecomesOverdue(move)
                        )),
                ],
                [
                    .. procedures.SelectMany(use =>
                        Found(use, facts.Now, facts.After)
                            .Select(problem => new OverrideProblemView(
                                use.Definition.Name.In(language),
                                problem.Sentence.In(language),
                                problem.Severity == Severity.Error
                            ))
                    ),
                ]
            ),
            null
        );

        string? Words(Stretch? stretch) =>
            stretch is null ? null : known.Words(entry.Key, stretch.Content, context).In(language);
        bool BecomesOverdue(DeadlineMove move) => move.To < clock.Today && move.From >= clock.Today;
        string NameOf(string procedure) =>
            procedures.First(use => use.Definition.Id == procedure).Definition.Name.In(language);
        string? StepOf(ReachedCase reached) =>
            reached.Step is { } step
                ? procedures
                    .First(use => use.Definition.Id == reached.Procedure)
                    .Definition.Nodes.GetValueOrDefault(step)
                    ?.Label.In(language)
                : null;
        string DeadlineOf(DeadlineMove move) =>
            current.Definitions.Find(move.DefinitionVersion) is { } drawn
                ? (
                    drawn.Nodes.GetValueOrDefault(move.Of)?.Label
                    ?? drawn.Spans.FirstOrDefault(span => span.Id == move.Of)?.Name
                    ?? new(move.Of)
                ).In(language)
                : move.Of;
    }

    /// <summary>Returns the problems that the checks find on the entry's first day with the entry, but not without it.</summary>
    private static IEnumerable<DefinitionProblem> Found(UsingProcedure use, CheckFacts now, CheckFacts after)
    {
        var known = DefinitionChecks.Run(use.Drawing.Document, now).ToHashSet();
        return DefinitionChecks.Run(use.Drawing.Document, after).Where(problem => !known.Contains(problem));
    }
}
