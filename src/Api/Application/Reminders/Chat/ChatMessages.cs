using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Reminders.Chat;

/// <summary>
/// Writes every text that a page offers for a chat. Anybody may read a chat, so a text has no case's title, subject or
/// result, and nothing restricted. A text names only the people to whom it is addressed.
/// </summary>
[Singleton]
public sealed class ChatMessages(
    CaseStore cases,
    MailSourceStore sources,
    ReferenceDataCache referenceData,
    ViewContexts views,
    MailLinks links
)
{
    /// <summary>Returns the invitation to the case's coming meeting; null if there is none, or it is restricted.</summary>
    public async Task<(ChatMessage Message, DateOnly On)?> InvitationAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found || found.State.Class.IsNeedToKnow())
            return null;
        var upcoming = found
            .State.WorkItems.Values.Select(item => found.Definition.Nodes.GetValueOrDefault(item.Step))
            .OfType<Meeting>()
            .Where(meeting => !meeting.Class.IsNeedToKnow())
            .Select(meeting => meeting.InvitationIn(found.State))
            .FirstOrDefault(invitation => invitation?.On >= viewer.Today);
        if (upcoming is null)
            return null;

        var openSteps = await sources.OpenStepsAsync(found.State.Organisation);
        var agenda = PublicAgenda.Build(upcoming, found.State, openSteps, referenceData.Current.Definitions, language);
        var organisation = views.Context(viewer, language).OrganisationName(found.State.Organisation);
        var name = found.Definition.Name.In(language).LowerFirst();
        var day = upcoming.On.Describe(language);
        var when = upcoming.Time is { } time ? $"{time}, {day}" : day;
        var message = Write(
            ChatMessageKind.Invitation,
            language,
            [
                language.Say(
                    $"{organisation} mời các đồng chí dự {name}.",
                    $"{organisation} invites you to the {name}."
                ),
                language.Say($"Thời gian: {when}", $"When: {when}"),
                upcoming.Place is { } place ? language.Say($"Địa điểm: {place}", $"Where: {place}") : null,
                agenda.Length > 0 ? language.Say("Nội dung:", "Agenda:") : null,
                .. agenda.Select(Bulleted),
                language.Say("Đồng chí nào không dự được, xin báo lại trước nhé.", "Let us know if you cannot come."),
            ]
        );
        return (message, upcoming.On);
    }

    /// <summary>
    /// Omits the leader's message and the topic of the follow-up. The reader must sign in to see them.
    /// </summary>
    public ChatMessage FollowUp(Language language) =>
        Write(
            ChatMessageKind.FollowUp,
            language,
            [
                language.Say(
                    "Chào đồng chí, tôi vừa nhắc việc trên hệ thống. Nhờ đồng chí vào xem và trả lời sớm giúp tôi nhé.",
                    "Hello, I have just sent you a follow-up in the portal. Could you have a look and reply soon?"
                ),
            ]
        );

    /// <summary>It says nothing of the work, so it also fits restricted work.</summary>
    public ChatMessage HandOver(Language language) =>
        Write(
            ChatMessageKind.HandOver,
            language,
            [
                language.Say(
                    "Chào đồng chí, tôi vừa chuyển việc sang đồng chí trên hệ thống. Nhờ đồng chí vào xem giúp nhé.",
                    "Hello, I have just passed some work to you in the portal. Could you have a look?"
                ),
            ]
        );

    /// <summary>Names the units on a board that have not finished; null if there are none.</summary>
    /// <param name="subCases">the board's list, if it has no units. Only their organisations are named</param>
    public ChatMessage? AwaitedUnits(BoardView board, Page<SubCaseView>? subCases, Language language)
    {
        if (board is not { State: CampaignStates.Running, PublicName: { } name })
            return null;
        var openUnits = board.Units.Where(row => row.Counts.Open > 0).Select(row => row.Unit);
        var unitsOfOpenCases = (subCases?.Items ?? [])
            .Where(row => row.State == SubCaseRow.Open)
            .Select(row => row.Organisation);
        var units = openUnits
            .Concat(unitsOfOpenCases)
            .Where(unit => unit.Id != board.Unit.Id)
            .DistinctBy(unit => unit.Id)
            .ToArray();
        var isPartial = board.Next is not null || subCases?.Next is not null;
        return AwaitedUnits(name, units.Select(unit => unit.Name), isPartial, language);
    }

    /// <summary>Names the units that have not answered a request, but not its title or questions; null if there are none.</summary>
    /// <param name="count">how many there are, named or not</param>
    public ChatMessage? AwaitedAnswers(
        IReadOnlyList<OrganisationReference> units,
        int count,
        DateOnly due,
        Language language
    ) =>
        AwaitedUnits(
            new($"Yêu cầu báo cáo, hạn {due.Print()}", $"Request due on {due.Print()}"),
            units.Select(unit => unit.Label),
            isPartial: count > units.Count,
            language
        );

    private ChatMessage? AwaitedUnits(Text name, IEnumerable<string> units, bool isPartial, Language language)
    {
        string[] lines = [.. units.Select(Bulleted)];
        if (lines.Length == 0)
            return null;
        return Write(
            ChatMessageKind.AwaitedUnits,
            language,
            [
                language.Say(
                    $"Các đồng chí ơi, việc “{name.Vi}” còn chờ các đơn vị sau:",
                    $"Hello everyone, “{name.In(language)}” is still waiting for these units:"
                ),
                .. lines,
                isPartial ? language.Say("(Danh sách chưa hết.)", "(This is part of the list.)") : null,
                language.Say("Nhờ các đồng chí hoàn thành sớm giúp nhé.", "Please finish it soon."),
            ]
        );
    }

    /// <summary>Names who has not answered a written vote, but not its question. Only whoever manages the vote gets it.</summary>
    public ChatMessage? AwaitedMembers(WorkItemView vote, Language language)
    {
        if (vote is not { IsRestricted: false, InWriting: { Keeps: true } round })
            return null;
        var awaited = round.Members.Where(member => !member.HasAnswered).ToArray();
        if (awaited.Length == 0)
            return null;
        var day = round.Until.Describe(language);
        return Write(
            ChatMessageKind.AwaitedMembers,
            language,
            [
                language.Say(
                    "Các đồng chí ơi, phiếu xin ý kiến còn chờ các đồng chí sau:",
                    "Hello everyone, a written vote is still waiting for:"
                ),
                .. awaited.Select(member => Bulleted(member.Name)),
                language.Say($"Nhờ các đồng chí trả lời chậm nhất {day} nhé.", $"Please answer by {day}."),
            ]
        );
    }

    /// <summary>
    /// Every text ends with the same link. It asks for a sign-in and then shows the reader's own tasks, so it reveals nothing.
    /// </summary>
    private ChatMessage Write(ChatMessageKind kind, Language language, IEnumerable<string?> lines)
    {
        var label = language.Say("Xem thêm (cần tài khoản)", "Details (you need an account)");
        var link = links.HasAddress ? $"{label}: {links.OfWork}" : null;
        return new(kind, string.Join('\n', lines.Append(link).OfType<string>()));
    }

    /// <summary>A typed line may already have its own number or dash.</summary>
    private static string Bulleted(string line) => char.IsLetter(line[0]) ? $"- {line}" : line;
}
