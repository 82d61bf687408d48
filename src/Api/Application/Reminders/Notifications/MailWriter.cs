using Procedures.Api.Application.Access;
using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Mails;
using Procedures.Running;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>Writes the email of an outbox row from the entry that caused it and the current state of the case.</summary>
[Singleton]
public sealed class MailWriter(MailLinks links, ReferenceDataCache referenceData, AccountStore accounts)
{
    /// <summary>Returns the cases that are named by emails about several cases.</summary>
    public static IEnumerable<CaseId> CasesOf(IEnumerable<OutboxMail> mails) =>
        mails
            .Select(StandaloneModelOf)
            .SelectMany(model =>
                model switch
                {
                    DigestMail digest => digest.Lines.Select(line => line.Case),
                    MorningMail morning => morning
                        .Tasks.Select(task => task.Case)
                        .Concat(morning.Lost?.Named.Select(task => task.Case) ?? [])
                        .Concat(morning.Parked)
                        .Concat(morning.Warnings.Select(warning => warning.Case))
                        .Concat(morning.Cause is { } cause ? [cause.Case] : [])
                        .Concat(morning.Notices.Select(notice => notice.Case)),
                    _ => [],
                }
            );

    /// <summary>Returns the tasks that morning emails name.</summary>
    public static IEnumerable<(PersonId Person, CaseId Case, int Item)> TasksOf(IEnumerable<OutboxMail> mails) =>
        mails.SelectMany(mail =>
            StandaloneModelOf(mail) is MorningMail morning
                ? morning.Tasks.Select(task => (mail.Person, task.Case, task.Item))
                : []
        );

    /// <summary>Returns the stored model of an email that does not belong to a single case; otherwise null.</summary>
    private static MailModel? StandaloneModelOf(OutboxMail mail) =>
        mail
            is {
                Kind: MailKinds.Digest
                    or MailKinds.Morning
                    or MailKinds.Brief
                    or MailKinds.MovedWork
                    or MailKinds.FollowUp
                    or MailKinds.Restricted
                    or MailKinds.AccessRequest
                    or MailKinds.VoteBase
                    or MailKinds.Password
                    or MailKinds.Account
                    or MailKinds.Health
                    or MailKinds.Campaign
                    or MailKinds.CampaignWeek,
                Model: { } json
            }
            ? MailJson.Read(mail.Kind, json)
            : null;

    /// <summary>Writes the content. Returns null if what the row refers to no longer exists.</summary>
    /// <param name="stillOpen">the named tasks that are not done yet; null: show the email as it was written</param>
    public MailContent? Write(
        OutboxMail mail,
        MailSource source,
        IReadOnlyDictionary<CaseId, CaseSummary> summaries,
        Language language,
        IReadOnlySet<(PersonId, CaseId, int)>? stillOpen = null
    )
    {
        switch (StandaloneModelOf(mail))
        {
            case MorningMail moved when mail.Kind == MailKinds.MovedWork:
                return MovedWorkMails.WithFooter(WriteMorning(WithoutDoneTasks(moved, IsDone), summaries, language));
            case MorningMail morning:
                return WriteMorning(WithoutDoneTasks(morning, IsDone), summaries, language);
            case FollowUpMail followUp:
                return FollowUpWords.ComposeMail(followUp, mail.Name, links, language);
            case RestrictedMail restricted:
                return RestrictedContent.Compose(restricted, links, language);
            case AccessRequestMail request:
                return RequestWords.Mail(request, mail.Name, links, language);
            case VoteBaseMail voteBase:
                return VoteBaseNotices.Mail(voteBase, mail.Name, links, language);
            case PasswordMail password:
                return PasswordContent.Compose(password, mail.Name, PasswordContent.MaskedPassword, links);
            case AccountMail account:
                return AccountContent.Compose(account, mail.Name, links, language);
            case HealthMail health:
                return HealthContent.Compose(health, mail.Name, links, language);
            case CampaignMail campaign:
                return CampaignContent.Compose(campaign, mail.Name, TextsOf(MailKinds.Campaign), links, language);
            case CampaignWeekMail week:
                return CampaignContent.Compose(week, mail.Name, TextsOf(MailKinds.CampaignWeek), links, language);
            case DigestMail digest:
                return DigestContent.Compose(digest, mail.Name, summaries, referenceData.Current, links, language);
        }
        if (source.Case is not { } @case)
            return null;
        return ModelOf(mail, source) switch
        {
            ReminderMail reminder => WriteForCase(reminder.Of, reminder.Due, context =>
                ReminderContent.Compose(reminder, context)
            ),
            NoticeMail notice => WriteForCase(notice.Step, null, context => NoticeContent.Compose(notice, context)),
            QuestionMail question => WriteForCase(question.Step ?? "", null, context =>
                QuestionContent.Compose(question, context)
            ),
            InvitationMail late when mail.HasWaitedForAddress && late.Called.On < mail.QueuedAt.Day => null,
            InvitationMail invitation => WriteForCase(invitation.Called.Step, invitation.Called.On, context =>
                InvitationContent.Compose(invitation, context, source.OpenSteps)
            ),
            _ => null,
        };

        MailWords TextsOf(string kind) => referenceData.Current.Words(kind, mail.QueuedAt.Day, language);

        bool IsDone(MorningTask task) =>
            !summaries.ContainsKey(task.Case) || stillOpen?.Contains((mail.Person, task.Case, task.Item)) == false;

        MailContent WriteForCase(string step, DateOnly? day, Func<MailContext, MailContent> write)
        {
            var context = ContextOf(mail, @case, step, language);
            // The email may give the case number if only the step is restricted, but not if the whole case is.
            return @case.Class.IsNeedToKnow() ? RestrictedContent.Compose(context, day) : write(context);
        }
    }

    /// <summary>Reads a reminder or notice for the email of a day. Returns null if its case no longer exists.</summary>
    internal CaseNews? NewsOf(WaitingMail waiting, DateOnly today)
    {
        var (mail, source) = waiting;
        if (source.Case is not { } @case || ModelOf(mail, source) is not { } model)
            return null;
        var step = model is ReminderMail reminder ? reminder.Of : ((NoticeMail)model).Step;
        var context = ContextOf(mail, @case, step, Language.Vietnamese) with { AsOf = today };
        return new(mail.Id, mail.QueuedAt, model, context);
    }

    private static MailModel? ModelOf(OutboxMail mail, MailSource source)
    {
        if (mail.Model is { } json)
            return MailJson.Read(mail.Kind, json);
        return source is { Case: { } @case, Entry: { } entry }
            ? Projection.Mails(@case, entry, definition: null).FirstOrDefault(row => row.Key == mail.Key)?.Content
            : null;
    }

    private MailContext ContextOf(OutboxMail mail, CaseState @case, string step, Language language)
    {
        var current = referenceData.Current;
        var definition = current.Definitions.Find(@case.DefinitionVersion);
        var stepClass = Projection.ClassOf(step, @case.Class, definition);
        var @class = mail.Class > stepClass ? mail.Class : stepClass;
        return new(@case, definition, current, @class, mail.Person, mail.Name, mail.QueuedAt.Day, links, language);
    }

    private MailContent? WriteMorning(
        MorningMail mail,
        IReadOnlyDictionary<CaseId, CaseSummary> summaries,
        Language language
    )
    {
        var items = new MorningItems(mail.Day, summaries, referenceData.Current, links, language);
        var content = new MorningContent(mail, items, [.. mail.Units.Select(new OverdueUnitItems(items).Build)]);
        if (mail.Brief is null)
            return content.Build();
        var brief = BriefContent.Compose(mail.Brief, content.Sections(), links, language);
        return content.MainReminder is { } urgent
            ? brief with
            {
                Subject = $"{mail.Brief.Week}: {urgent.Title.In(language)}",
            }
            : brief;
    }

    /// <summary>A task that was finished while the email waited is left out, from the subject too.</summary>
    private static MorningMail WithoutDoneTasks(MorningMail mail, Predicate<MorningTask> isDone) =>
        mail with
        {
            Tasks = mail.Tasks.RemoveAll(isDone),
            Cause = mail.Tasks.Any(task => task.Case == mail.Cause?.Case && isDone(task)) ? null : mail.Cause,
        };

    /// <summary>
    /// Makes a one-time password at the moment when its email is sent. Each try makes a new one, and only its hash is
    /// stored. Returns null if the account has changed since the email was queued.
    /// </summary>
    internal async Task<MailContent?> WritePasswordAsync(OutboxMail mail)
    {
        var model = (PasswordMail)StandaloneModelOf(mail)!;
        var password = OneTimePasswords.New();
        return await accounts.TrySetOneTimeHashAsync(mail.Person, model.Stamp, OneTimePasswords.Hash(password))
            ? PasswordContent.Compose(model, mail.Name, password, links)
            : null;
    }
}
