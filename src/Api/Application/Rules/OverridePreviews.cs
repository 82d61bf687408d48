using System.Collections.Immutable;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Overrides;
using Procedures.Running;

namespace Procedures.Api.Application.Rules;

/// <summary>
/// Previews an entry: the content before and after, the open cases and deadlines that it affects, and the problems that the checks would
/// find in the procedures that use it.
/// </summary>
[Singleton]
public sealed class OverridePreviews(
    ReferenceDataCache referenceData,
    CaseClock clock,
    OverrideCommands commands,
    OverrideUses uses,
    OverrideImpactStore impact
)
{
    private const int MaxCases = 50,
        MaxMoves = 200;

    /// <param name="key">null for a new item</param>
    public async Task<Result<OverridePreview>> PreviewAsync(
        Viewer viewer,
        string kind,
        string? key,
        string variant,
        OverrideRequest request,
        Language language,
        CancellationToken cancel = default
    )
    {
        await referenceData.RefreshAsync(cancel);
        if (OverrideKinds.Find(kind) is not { } itemKind)
            return Refusals.NotFound;
        var entry = commands.Read(viewer, itemKind, key, variant, request);
        return entry.IsRefused ? entry.Refusal : await PreviewAsync(viewer, entry.Value, language, cancel);
    }

    internal async Task<OverridePreview> PreviewAsync(
        Viewer viewer,
        OverrideEntry entry,
        Language language,
        CancellationToken cancel
    )
    {
        var current = referenceData.Current;
        var itemKind = OverrideKinds.Find(entry.Kind)!;

        var context = current.ContextOn(clock.Today);
        var after = current.With(entry);
        var contextAfter = after.ContextOn(clock.Today);
        var effectiveDate = entry.From > clock.Today ? entry.From : clock.Today;
        var item = context.Find(itemKind, entry.Key);
        var itemAfter = contextAfter.Find(itemKind, entry.Key);
        var nextPeriod = entry.To is { } last
            ? itemAfter?.On(last.AddDays(1))
            : itemAfter?.Laid.FirstOrDefault(period => period.From > entry.From);
        var procedures = await uses.ListAsync(itemKind, entry.Key, cancel);
        string[] procedureIds = [.. procedures.Select(use => use.Definition.Id)];
        var (cases, casesAtStep) = procedures.IsEmpty
            ? ([], 0)
            : await impact.CasesAsync(
                viewer.ForReads(),
                procedureIds,
                [.. procedures.SelectMany(use => use.Steps.Select(step => $"{use.Definition.Id}/{step}"))],
                MaxCases,
                cancel
            );
        var running = await impact.CountRunningAsync(viewer.ForReads(), procedureIds, cancel);
        var moves = itemKind.DeadlineRuleOf(entry.Key) is { } rule
            ? (await impact.MovesAsync(after, [rule], entry.From, clock.Today, cancel))
                .Where(move => !move.IsHidden)
                .ToArray()
            : [];
        return new(
            Describe(item?.On(entry.From)),
            Describe(itemAfter?.On(entry.From)),
            entry.From,
            entry.To ?? nextPeriod?.From?.AddDays(-1),
            Describe(nextPeriod),
            entry.From < clock.Today,
            procedures.Sum(use => running.GetValueOrDefault(use.Definition.Id)),
            casesAtStep,
            [.. cases.Select(CaseViewOf)],
            moves.Length,
            MoveViews(moves, current, language),
            [.. NewProblems(procedures, current, after, effectiveDate, language)]
        );

        string? Describe(ContentPeriod? period) =>
            period is null ? null : itemKind.DescribeContent(entry.Key, period.Content, context).In(language);

        OverrideCaseView CaseViewOf(AffectedCase affected)
        {
            var definition = procedures.First(use => use.Definition.Id == affected.Procedure).Definition;
            return new(
                affected.Id.ToString(),
                affected.Number,
                affected.SubjectName,
                current.Directory.LabelOf(affected.Organisation).In(language),
                definition.Name.In(language),
                affected.Step is { } step ? definition.Nodes.GetValueOrDefault(step)?.Label.In(language) : null,
                itemKind
                    .DescribeChangeFor(affected.Organisation, entry.Key, effectiveDate, context, contextAfter)
                    ?.In(language)
            );
        }
    }

    private OverrideMoveView[] MoveViews(DeadlineMove[] moves, ReferenceData current, Language language)
    {
        return
        [
            .. moves
                .OrderByDescending(BecomesOverdue)
                .ThenBy(move => move.To)
                .Take(MaxMoves)
                .Select(move => new OverrideMoveView(
                    move.Case.ToString(),
                    move.CaseNumber,
                    move.SubjectName,
                    DeadlineNameOf(move),
                    move.Statutory,
                    move.From,
                    move.To,
                    BecomesOverdue(move)
                )),
        ];

        bool BecomesOverdue(DeadlineMove move) => move.To < clock.Today && move.From >= clock.Today;
        string DeadlineNameOf(DeadlineMove move) => CalendarCommands.StepOrSpanName(move, current).In(language);
    }

    /// <summary>Returns the problems that the checks find on the entry's first day with the entry, but not without it.</summary>
    private static IEnumerable<OverrideProblemView> NewProblems(
        ImmutableArray<UsingProcedure> procedures,
        ReferenceData before,
        ReferenceData after,
        DateOnly date,
        Language language
    )
    {
        var factsBefore = ReferenceDataCache.CheckFacts(before, date);
        var factsAfter = ReferenceDataCache.CheckFacts(after, date);
        return from use in procedures
            let existing = DefinitionChecks.Run(use.Drawing.Document, factsBefore).ToHashSet()
            from problem in DefinitionChecks.Run(use.Drawing.Document, factsAfter)
            where !existing.Contains(problem)
            select new OverrideProblemView(
                use.Definition.Name.In(language),
                problem.Sentence.In(language),
                problem.Severity == Severity.Error
            );
    }
}
