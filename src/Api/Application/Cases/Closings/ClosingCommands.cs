using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Closings;

/// <summary>Closes many cases with one reason, in one transaction. A case that cannot be closed stays open, and the others go through.</summary>
[Singleton]
public sealed class ClosingCommands(
    CaseRunner runner,
    ClosingPlanner planner,
    ClosingStore closings,
    CaseStore cases,
    ViewContexts views
)
{
    private static readonly Refusal NoneChosen = Refusal.Invalid(
        "cases",
        "Đề nghị chọn ít nhất một hồ sơ.",
        "Choose at least one case."
    );

    private static readonly Refusal TooManyCases = Refusal.ForField(
        "cases",
        "too-many",
        new(
            $"Mỗi lần đóng nhiều nhất {ClosingPlanner.MaxCases} hồ sơ.",
            $"You can close up to {Plural.Format(ClosingPlanner.MaxCases, "case")} at a time."
        )
    );

    private static readonly Refusal ChangedJustNow = new(
        ClosingRefusals.Changed.Code,
        "Một hồ sơ vừa thay đổi nên chưa hồ sơ nào được đóng. Đề nghị gửi lại.",
        "No cases were closed, because one of them has just changed. Try again."
    );

    /// <returns>a refusal if no case was closed</returns>
    public async Task<Result<ClosingResult>> CloseAsync(
        Viewer viewer,
        ClosingRequest request,
        Language language,
        Idempotency? idempotency = null
    )
    {
        if (RefusalOf(viewer, request) is { } invalid)
            return invalid;
        var answer = await CloseChosenAsync(request, views.Context(viewer, language), idempotency);
        return answer.Refusal is not null && await closings.FindEarlierRequestAsync(idempotency) is { } earlier
            ? ClosingPlan.ResultOfRepeatedRequest(earlier)
            : answer;
    }

    private static Refusal? RefusalOf(Viewer viewer, ClosingRequest request)
    {
        if (!viewer.MayCloseInBulk())
            return Refusal.NotAllowed;
        if (ClosingReasons.NameOf(request.Reason) is null)
            return ClosingReasons.Unknown;
        if (request.Cases is not { Count: > 0 } chosen || chosen.Any(@case => !Guid.TryParse(@case?.Id, out _)))
            return NoneChosen;
        return chosen.Count > ClosingPlanner.MaxCases ? TooManyCases : Remarks.TooLong(request.Note, "note");
    }

    private async Task<Result<ClosingResult>> CloseChosenAsync(
        ClosingRequest request,
        ViewContext context,
        Idempotency? idempotency
    )
    {
        if (await closings.FindEarlierRequestAsync(idempotency) is { } earlier)
            return ClosingPlan.ResultOfRepeatedRequest(earlier);
        var viewer = context.Viewer;
        var marks = new Dictionary<CaseId, string?>();
        foreach (var chosen in request.Cases!)
            marks[new CaseId(Guid.Parse(chosen.Id!))] = chosen.Mark;
        var (visible, _) = await cases.VisibilityAsync(viewer.AsCloser().ForReads(), [.. marks.Keys]);
        var note = request.Note.TrimOrNull();
        var close = new CloseInBulk(Guid.CreateVersion7(), request.Reason!) { By = Actor.Clock, Note = note };
        var plan = await planner.PlanAsync(visible, close, marks, context);
        if (plan.Included is not { Length: > 0 } toClose)
            return plan.FirstRefusal ?? Refusal.NoSuchCase;

        var closed = new ClosedCases(close.Reason, [.. toClose.Select(state => state.Number)]);
        var closing = new Closing(
            close.Closing,
            context.Now,
            viewer.Person,
            viewer.Name,
            viewer.ClosingOrganisation(),
            closed
        )
        {
            Note = note,
        };
        (CaseId, Command)[] commands =
        [
            .. toClose.Select(state =>
                (state.Id, (Command)planner.CommandFor(state, plan, close with { Mark = marks[state.Id] }, context))
            ),
        ];
        var refusal = await runner.RunUnlessAnyRefusedAsync(async transaction =>
            new(
                commands,
                [await ClosingStore.BuildAddCallAsync(transaction, ClosingWords.Closed, closing, idempotency)]
            )
        );
        if (refusal is not null)
            return ChangedJustNow;

        var unknown = marks
            .Keys.Except(visible)
            .Select(id => new LeftCaseView(
                id.ToString(),
                null,
                Refusal.NoSuchCase.Code,
                context.Say(Refusal.NoSuchCase.Sentence)
            ));
        return new ClosingResult(closing.Id, toClose.Length, [.. plan.Skipped(context), .. unknown]);
    }
}
