using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>
/// The version of a meeting's agenda that is safe to send by email or in a chat: what the convener typed, and the kinds
/// of
/// business that wait for the meeting. It reads no other case, so it cannot name one.
/// </summary>
internal static class PublicAgenda
{
    /// <summary>The printed invitation to a regular meeting has the same items if none were typed.</summary>
    private static readonly Text[] DefaultItems =
    [
        new("Thông tin thời sự, phổ biến văn bản của cấp trên", "News, and documents from the level above"),
        new("Đánh giá kết quả thực hiện nhiệm vụ tháng trước", "Review of last month's tasks"),
        new("Thảo luận, thông qua nhiệm vụ tháng tới", "Next month's tasks"),
    ];

    /// <summary>In a small cell, even the name of a procedure would tell whom it is about.</summary>
    private static readonly Text MembershipMatters = new("Công tác đảng viên", "Membership matters");

    private static readonly Text ItemsOfSitting = new("Xem xét các hồ sơ trình hội nghị", "Cases before the sitting");

    /// <param name="openSteps">the open work in the meeting's organisation</param>
    public static string[] Build(
        MeetingCalled called,
        CaseState @case,
        IEnumerable<WaitingStep> openSteps,
        DefinitionCatalogue definitions,
        Language language
    )
    {
        var typed = (called.Agenda ?? "").Split(
            '\n',
            StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries
        );
        if (definitions.Find(@case.DefinitionVersion)?.Nodes.GetValueOrDefault(called.Step) is not Meeting meeting)
            return typed;

        var isRegular = meeting is { Body.IsCell: true, Convening.ByItself: not null };
        var opening = typed.Length == 0 && isRegular ? DefaultItems : [];
        Text[] items = meeting.IsSitting && @case.Agenda is { IsEmpty: false } ? [ItemsOfSitting] : [];
        var waiting = openSteps
            .Select(open => BusinessOf(open, meeting, definitions))
            .OfType<Text>()
            .OrderBy(business => business.Vi, StringComparer.Ordinal);
        return [.. typed.Concat(opening.Concat(items).Concat(waiting).Select(line => line.In(language))).Distinct()];
    }

    /// <summary>Returns null if the work is restricted, or does not wait for this meeting.</summary>
    private static Text? BusinessOf(WaitingStep open, Meeting meeting, DefinitionCatalogue definitions)
    {
        var definition = definitions.Find(open.DefinitionVersion);
        if (definition?.Nodes.GetValueOrDefault(open.Step) is not HumanStep step)
            return null;
        var procedure = definitions.OuterOf(definition);
        if (procedure.Class.IsNeedToKnow() || step.Class.IsNeedToKnow())
            return null;
        var isOnMeetingSheet = open.IsOnSheet && meeting.Lines is { } sheet && step.Together?.Sheet == sheet;
        var isVote = meeting.TakesVotes && step is Vote { Body.IsCell: true };
        if (!isOnMeetingSheet && !isVote)
            return null;
        return procedure.SubjectKind == Subject.OrganisationKind ? procedure.Name : MembershipMatters;
    }
}
