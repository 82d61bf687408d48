using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Closings;

/// <summary>
/// The cases of one closing or undo, and why some are skipped. The states include restricted data, so show only the
/// views.
/// </summary>
internal sealed class ClosingPlan(IEnumerable<CaseState> states, Func<CaseState, Definition> definitionOf)
{
    private readonly Dictionary<CaseId, CaseState> cases = states.ToDictionary(state => state.Id);
    private readonly Dictionary<CaseId, Refusal> refusals = [];

    /// <summary>The cases that are not left out. A case comes before its sub-cases.</summary>
    public CaseState[] Included => [.. InOrder.Where(state => Includes(state.Id))];

    /// <summary>The refusal to return when every case is skipped.</summary>
    public Refusal? FirstRefusal =>
        InOrder.Select(state => refusals.GetValueOrDefault(state.Id)).FirstOrDefault(refusal => refusal is not null);

    private IEnumerable<CaseState> InOrder =>
        cases
            .Values.OrderBy(state => SelfAndAncestors(state).Count())
            .ThenBy(state => state.OpenedAt)
            .ThenBy(state => state.Number, StringComparer.Ordinal);

    /// <summary>The answer to a request whose key was used before.</summary>
    public static Result<ClosingResult> ResultOfRepeatedRequest((Closing Closing, bool IsSame) earlier) =>
        earlier.IsSame
            ? new ClosingResult(earlier.Closing.Id, earlier.Closing.Cases.Numbers.Length, [])
            : Idempotency.KeyReused;

    public bool Includes(CaseId id) => cases.ContainsKey(id) && !refusals.ContainsKey(id);

    public void LeaveOut(CaseId id, Refusal refusal) => refusals.TryAdd(id, refusal);

    /// <summary>Forgets a case, so that it is not even listed as left out.</summary>
    public void Drop(CaseId id) => cases.Remove(id);

    /// <summary>The case, the case that opened it, and so on, as far as they are in the plan.</summary>
    public IEnumerable<CaseState> SelfAndAncestors(CaseState state)
    {
        yield return state;
        while (state.Parent is { } parent && cases.TryGetValue(parent.Case, out var above))
            yield return state = above;
    }

    public ClosingPreview Preview(ViewContext context, bool isCut = false) =>
        new([.. Included.Select(state => View(state, context))], Skipped(context), isCut);

    public LeftCaseView[] Skipped(ViewContext context) =>
        [
            .. from state in InOrder
            let refusal = refusals.GetValueOrDefault(state.Id)
            where refusal is not null
            select new LeftCaseView(
                state.Id.ToString(),
                View(state, context),
                refusal.Code,
                context.Say(refusal.Sentence)
            ),
        ];

    private ClosingCaseView View(CaseState state, ViewContext context)
    {
        var definition = definitionOf(state);
        return new(
            Id: state.Id.ToString(),
            Number: state.Number,
            Name: context.CaseName(state),
            Procedure: context.Say(definition.Name),
            Organisation: context.Organisation(state.Organisation),
            OpenedOn: state.OpenedAt.Day,
            Mark: CloseInBulk.MarkOf(state, definition),
            IsSubCase: state.Parent is not null
        );
    }
}
