using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Questions;

/// <summary>Shows a person's questions and answers, in a case and in the inbox. Access to the case is checked on every read.</summary>
[Singleton]
public sealed class QuestionQueries(
    CaseStore cases,
    WaitingQuestionStore waiting,
    AccountStore accounts,
    ViewContexts views
)
{
    /// <summary>Returns null if the viewer may not see the case.</summary>
    public async Task<TalkView?> FindAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return null;
        var context = views.Context(viewer, language);
        var @case = found.State;
        var exchanges = Exchange.List(found.Entries);
        var audience = await cases.AudienceAsync(id);
        var candidates = Colleagues.Candidates(found, exchanges, audience, context);
        var readers = new Readers(audience, await accounts.ListByPeopleAsync(candidates));

        var work = WorkOf(found, viewer);
        var step = work.FirstOrDefault()?.Step;
        var colleagues =
            from person in candidates
            where person != viewer.Person && person != @case.Subject.Person && readers.Include(person, step)
            select Colleagues.ViewOf(readers.Accounts[person], @case, context);
        return new(
            CaseViews.Reference(@case, found.Definition, context),
            [.. exchanges.Select(exchange => ViewOf(exchange, @case, readers, viewer))],
            [.. colleagues],
            [.. work.Select(item => ViewOf(item, found, context))],
            IsRestricted(step, found)
        );
    }

    /// <summary>
    /// Returns the open questions to or from the viewer, and the answers that the viewer has not read.
    /// </summary>
    public async Task<IReadOnlyList<InboxQuestionView>> InboxAsync(Viewer viewer, Language language)
    {
        var questions = await waiting.ListAsync(viewer.Person);
        if (questions.Count == 0)
            return [];
        var context = views.Context(viewer, language);
        var states = await cases.StatesAsync(viewer.ForReads(), [.. questions.Select(question => question.Case)]);
        var people = await accounts.ListByPeopleAsync([.. questions.Select(PartnerIn)]);

        var shown = new List<InboxQuestionView>();
        foreach (var caseQuestions in questions.GroupBy(question => question.Case))
        {
            if (!states.TryGetValue(caseQuestions.Key, out var @case))
                continue;
            var readers = new Readers(await cases.AudienceAsync(@case.Id), people);
            var reference = CaseViews.Reference(@case, views.Definition(@case), context);
            foreach (
                var question in caseQuestions.Where(question =>
                    readers.Audience.Includes(viewer.Person, question.Step, viewer.IsUnconfirmed)
                )
            )
            {
                var isMine = question.Asker == viewer.Person;
                var partner = PartnerIn(question);
                var state = question.IsAnswered
                    ? QuestionStates.Answered
                    : StateWhileOpen(isMine, readers.Include(partner, question.Step));
                var name = people.GetValueOrDefault(partner)?.Name ?? context.NameOf(partner);
                if (state != QuestionStates.AskerGone)
                    shown.Add(new(question.Id, reference, isMine, name, question.AskedAt.InVietnam, state));
            }
        }
        return shown;

        PersonId PartnerIn(WaitingQuestion question) =>
            question.Asker == viewer.Person ? question.Colleague : question.Asker;
    }

    /// <summary>Returns the viewer's open tasks. Restricted ones come first, so that a question about them stays restricted.</summary>
    private static WorkItem[] WorkOf(FoundCase found, Viewer viewer) =>
        [
            .. found
                .State.WorkItems.Values.Where(item => item.Assignees.Any(assignee => assignee.Person == viewer.Person))
                .OrderByDescending(item => IsRestricted(item.Step, found)),
        ];

    private static bool IsRestricted(string? step, FoundCase found) =>
        Projection.ClassOf(step ?? "", found.State.Class, found.Definition).IsNeedToKnow();

    private static TalkWorkView ViewOf(WorkItem item, FoundCase found, ViewContext context) =>
        new(new WorkItemKey(found.State.Id, item.Id).ToString(), CaseLabels.Step(item.Step, found.Definition, context));

    private static QuestionView ViewOf(Exchange exchange, CaseState @case, Readers readers, Viewer viewer)
    {
        var question = exchange.Question;
        var isMine = question.Asker == viewer.Person;
        var partnerHasAccess = readers.Include(Colleagues.PartnerIn(question, viewer), question.Step);
        var hasClosedSince = @case.IsClosed && !exchange.Asked.AfterClosing;
        var state = exchange switch
        {
            { Answer: not null } => QuestionStates.Answered,
            { IsWithdrawn: true } => QuestionStates.Withdrawn,
            _ when hasClosedSince && partnerHasAccess => QuestionStates.CaseClosed,
            _ => StateWhileOpen(isMine, partnerHasAccess),
        };
        return new(
            question.Id,
            isMine,
            question.AskerName,
            question.ColleagueName,
            exchange.Asked.Text,
            exchange.AskedAt.InVietnam,
            state
        )
        {
            Answer = exchange.Answer,
            AnsweredAt = exchange.AnsweredAt?.InVietnam,
            AnsweredBy = exchange.AnsweredBy == question.ColleagueName ? null : exchange.AnsweredBy,
            Paper = exchange.Asked.Request?.Paper,
            MayAnswer = exchange.IsOpen && !isMine && partnerHasAccess,
            MayWithdraw = exchange.IsOpen && isMine,
        };
    }

    private static string StateWhileOpen(bool isMine, bool partnerHasAccess)
    {
        if (partnerHasAccess)
            return QuestionStates.Waiting;
        return isMine ? QuestionStates.ColleagueGone : QuestionStates.AskerGone;
    }

    /// <summary>The people who can sign in and see a case.</summary>
    private sealed record Readers(Audience Audience, IReadOnlyDictionary<PersonId, Account> Accounts)
    {
        public bool Include(PersonId person, string? step) =>
            Accounts.GetValueOrDefault(person) is { Enabled: true } account
            && Audience.Includes(person, step, account.Unconfirmed is not null);
    }
}
