using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Says what may be entered from paper, and by whom. The engine and the pages ask the same questions here.</summary>
public static class PaperEntryRights
{
    /// <summary>The refusal for a step that nobody may enter from paper.</summary>
    public static readonly Refusal NotFromPaper = new(
        "not-from-paper",
        "Bước này không nhập từ giấy được. Việc quyết định và việc hạn chế phải làm trên trang của bước đó.",
        "This step cannot be entered from paper. Decisions and restricted steps are done on their own pages."
    );

    /// <summary>The refusal for a step that only others may enter from paper.</summary>
    public static readonly Refusal NotYours = new(
        NotFromPaper.Code,
        "Bước đang chờ không phải việc của đồng chí. Người được giao bước đó hoặc cán bộ tổ chức của cấp đó mới nhập từ giấy được.",
        "The waiting step is not yours. Only its assignee or an organisation officer of that level can enter it from paper."
    );

    /// <summary>Whether the case has an open step that the person may enter from paper.</summary>
    public static bool MayBegin(
        CaseState @case,
        Definition definition,
        OrganisationDirectory directory,
        PersonId person,
        DateOnly today
    ) => RefusalToBegin(@case, definition, directory, person, today) is null;

    /// <summary>Returns why the person cannot begin an entry from paper. Null: they can.</summary>
    public static Refusal? RefusalToBegin(
        CaseState @case,
        Definition definition,
        OrganisationDirectory directory,
        PersonId person,
        DateOnly today
    )
    {
        var items = @case.WorkItems.Values.Where(item => Allows(@case, definition, item)).ToArray();
        if (items.Length == 0)
            return NotFromPaper;
        var mayEnter =
            items.Any(item => IsAssignee(item, person))
            || IsOfficer(@case, directory, person, @case.Organisation, today);
        return mayEnter ? null : NotYours;
    }

    /// <summary>Whoever may do a step now may enter it from paper, too.</summary>
    internal static bool IsAssignee(WorkItem item, PersonId person) =>
        item.Assignees.Any(assignee => assignee.Person == person) && (item.ClaimedBy ?? person) == person;

    /// <summary>Whether the case says that this person did a step on paper, and somebody else entered it.</summary>
    public static bool MayObject(CaseState @case, PersonId person) => StepsOf(@case, person).Any();

    internal static IEnumerable<KeyValuePair<string, Visit>> StepsOf(CaseState @case, PersonId person) =>
        @case.Visits.Where(visit => visit.Value.DoneOnPaperBy == person && visit.Value.By != person);

    /// <summary>Whether the person is an officer who is responsible for the case and for the organisation that handles a step.</summary>
    public static bool IsOfficer(
        CaseState @case,
        OrganisationDirectory directory,
        PersonId person,
        OrganisationId handler,
        DateOnly today
    ) =>
        person != @case.Subject.Person
        && new Oversight(@case, directory, today).IsResponsible(person, [handler], fromAbove: false);

    internal static bool Allows(CaseState @case, Definition definition, WorkItem item)
    {
        var step = definition.Step(item.Step);
        var isRestricted = @case.Circle is not null || @case.Class.IsNeedToKnow() || step.Class.IsNeedToKnow();
        var isPlain = step is { Parts.IsEmpty: true, Campaign: null, IsUnattended: false, HasQuota: false };
        var decisions = DecisionsOf(definition);
        var isDecided = @case.Visits.Any(visit =>
            decisions.Contains(visit.Key) && visit.Value is { Lapsed: false, Outcome: not Outcome.NoMeeting }
        );
        return @case.Status == CaseStatus.Running
            && item is { Pending: null, InWriting: null }
            && isPlain
            && !isRestricted
            && !isDecided
            && !decisions.Contains(step.Id);
    }

    /// <summary>
    /// Only an outcome that advances the case may be entered from paper, not one that returns, suspends, moves or stops
    /// it.
    /// </summary>
    internal static bool Allows(Outcome outcome) =>
        outcome
            is { ReturnsTo.IsEmpty: true, Supplement: false, Final: false, CommentRequired: false, DidNotHappen: false }
        && outcome is { SuspendsUntil: null, Joins: null, MovesTo: null }
        && !outcome.Class.IsNeedToKnow();

    /// <summary>If the competence table names no deciding step, every step at which somebody judges counts as the decision.</summary>
    private static HashSet<string> DecisionsOf(Definition definition)
    {
        var steps = definition.HumanSteps;
        var hasDecider = steps.Any(step => step.DecidesWith is not null);
        return [.. steps.Where(IsDecision).Select(step => step.Id)];

        bool IsDecision(HumanStep step) =>
            step.DecidesWith is not null
            || step.RuleOfGrades is not null
            || step.Elects
            || (!hasDecider && (step.Decides || step.IsConfirmed || step.IsMeeting));
    }
}
