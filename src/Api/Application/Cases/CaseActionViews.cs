using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Definitions;
using Procedures.Requests;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases;

/// <summary>
/// Decides which actions on the whole case a page offers to a viewer. The engine makes the final decision on each action. This class only
/// hides the buttons that would always be refused.
/// </summary>
internal static class CaseActionViews
{
    /// <summary>
    /// Whether the viewer has a part in the case: as an administrator, with open work in it, or through a post that may start such a case
    /// there or above.
    /// </summary>
    public static bool MayManage(CaseState @case, Definition definition, ViewContext context) =>
        @case.Subject.Person != context.Viewer.Person
        && (
            context.Viewer.Administrator
            || ViewerHasTask(@case, context)
            || definition.RequestRole is RequestRole.Asks
                && RequestRights
                    .CommitteesOf(context.Viewer.Person, context.Organisations, context.Today)
                    .Contains(@case.Organisation)
            || StartPermissions.ViewerCouldHaveOpened(@case, definition, context)
        );

    public static bool ViewerHasTask(CaseState @case, ViewContext context) =>
        @case.WorkItems.Values.Any(item => item.Assignees.Any(assignee => assignee.Person == context.Viewer.Person));

    public static CaseActsView Build(CaseState @case, Definition definition, ViewContext context)
    {
        var isOpen = !@case.IsClosed;
        var isRunning = @case.Status == CaseStatus.Running;
        var mayManage = MayManage(@case, definition, context);
        var hasTask = ViewerHasTask(@case, context);
        var isSubject = @case.Subject.Person == context.Viewer.Person;
        var isAttended = @case.WorkItems.Values.Any(item => !definition.Step(item.Step).IsUnattended);
        var interrupts = isRunning ? AvailableFor("event").DistinctBy(interrupt => interrupt.Id) : [];
        return new CaseActsView(
            Withdraw: isOpen && AvailableFor("withdraw").Any(),
            Suspend: isRunning && mayManage,
            Resume: @case.Status == CaseStatus.Suspended && mayManage,
            Reassign: isOpen && !isSubject && (context.Viewer.Administrator || hasTask) && isAttended,
            Comment: !isSubject,
            Move: isOpen && mayManage && definition.RequestRole is null,
            TickDossier: isOpen && !isSubject && (mayManage || hasTask),
            ExtendDeadline: isRunning
                && @case.Deadlines.Values.Any(deadline =>
                    DeadlineViews.Build(deadline, @case, definition, context).MayExtend
                ),
            Repair: context.Viewer.Administrator && !@case.Class.IsNeedToKnow() && @case.Faults.Any(),
            TakeBack: isRunning && @case.Last is { } last && last.By == context.Viewer.Person
                ? new WorkItemKey(@case.Id, last.WorkItem).ToString()
                : null,
            Interrupts: [.. interrupts.Select(interrupt => Interrupt(interrupt, NoOptions, context))]
        )
        {
            Withdrawal =
                isRunning && AvailableFor("withdraw").FirstOrDefault() is { } withdrawal
                    ? Interrupt(withdrawal, NoOptions, context)
                    : null,
            Reopen = @case.Missed is not null && mayManage,
            EnterFromPaper = PaperEntryRights.MayBegin(
                @case,
                definition,
                context.Organisations,
                context.Viewer.Person,
                context.Today
            ),
            ObjectToPaperEntry = PaperEntryRights.MayObject(@case, context.Viewer.Person),
            Scan =
                !isSubject
                && (mayManage || hasTask || @case.Visits.Values.Any(visit => visit.By == context.Viewer.Person)),
            AskRepair = JointRepairs.MayPropose(@case, context.Viewer) && @case.Faults.Any(),
            Moves =
                isRunning && mayManage
                    ? [.. AvailableFor("move").Select(interrupt => Interrupt(interrupt, NoOptions, context))]
                    : [],
        };

        IEnumerable<Interrupt> AvailableFor(string command) =>
            definition
                .Interrupts.Where(interrupt => interrupt.Command == command && IsAvailable(interrupt, @case))
                .Where(MayRaise);

        bool MayRaise(Interrupt interrupt) =>
            definition.RequestRole is RequestRole.Answers
                ? RequestRights.MayReturn(context.Viewer.Person, @case, context.Organisations, context.Today)
                : mayManage || !isSubject && interrupt.Who.Any(MayNameViewer);

        // the engine says later whether the viewer holds the post at the right place
        bool MayNameViewer(Who who) =>
            who.Person is not null
                ? @case.Visits.Values.Any(visit => visit.By == context.Viewer.Person)
                : context.Viewer.Posts.Any(post => post.Role == who.Role);
    }

    private static readonly ImmutableSortedDictionary<string, ImmutableArray<FieldOption>> NoOptions =
        ImmutableSortedDictionary<string, ImmutableArray<FieldOption>>.Empty;

    /// <param name="options">choices of fields whose options come from the register</param>
    public static InterruptView Interrupt(
        Interrupt interrupt,
        ImmutableSortedDictionary<string, ImmutableArray<FieldOption>> options,
        ViewContext context
    ) =>
        new(
            interrupt.Id,
            context.Say(interrupt.Name),
            interrupt.Consequence is { } consequence ? context.Say(consequence) : null,
            FieldViews.Build(
                interrupt.Fields,
                FormSources.None with
                {
                    OptionsOf = path =>
                        options.TryGetValue(path, out var found)
                            ?
                            [
                                .. found
                                    .Select(option =>
                                        OfferedPeople.MarkNamesakes(option, path, interrupt.Fields, context.Names())
                                    )
                                    .Select(option => new OptionView(option.Id, context.Say(option.Label))),
                            ]
                            : [],
                },
                context
            )
        );

    private static bool IsAvailable(Interrupt interrupt, CaseState @case) =>
        (interrupt.At.IsEmpty || @case.Tokens.Values.Any(token => interrupt.At.Contains(token.Node)))
        && (interrupt.After is not { } after || IsDone(after, @case))
        && (interrupt.Before is not { } before || !IsDone(before, @case));

    private static bool IsDone(string step, CaseState @case) =>
        @case.Visits.TryGetValue(step, out var visit) && !visit.Lapsed;
}
