using Microsoft.Extensions.Options;
using Procedures.Api.Application.Leading;
using Procedures.Api.Application.Mail;
using Procedures.Api.Application.Mail.Gateway;
using Procedures.Api.Storage.Leading;
using Procedures.Api.Storage.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Digests;
using Procedures.Running;

namespace Procedures.Api.Application.Mailing;

/// <summary>The data shared by all mails of one round.</summary>
/// <param name="KeyEnd">distinguishes the mails of this round from the other mails of the day</param>
internal sealed record MorningRound(ReferenceData Register, Instant Now, string KeyEnd)
{
    /// <summary>Null after the morning, because later mails report only the reader's own work.</summary>
    public LateWork? Late { get; init; }

    public Dictionary<OrganisationId, BriefWriter> Briefs { get; init; } = [];
}

/// <summary>Writes one person's mails and short messages in one transaction.</summary>
public sealed class MorningWriter(
    MorningStore store,
    Briefs briefs,
    MailWriter writer,
    IOptions<GatewayOptions> gateway
)
{
    /// <returns>whether a mail was written</returns>
    internal async Task<bool> WriteAsync(MorningReader reader, MorningRound round, CancellationToken cancel)
    {
        var own = await store.OwnAsync(reader.Person, cancel);
        var writing = Replacing(reader);
        reader = reader with { News = SortOut(reader, own, round.Now, writing) };
        var key = MorningMails.KeyOf(reader.Person, reader.Today) + round.KeyEnd;

        var brief = reader.IsBriefDue ? await BriefAsync(reader, own, round) : null;
        if (brief is not null || reader.WantsMail(own, restricted: false))
        {
            writing.Lines.AddRange(reader.MailedLines());
            if (Compose(reader, own, brief, round) is { } says)
                Add(key, brief is null ? MailKinds.Morning : MailKinds.Brief, says);
        }
        if (reader.WantsMail(own, restricted: true) && CountRestricted(reader, own) is { } counts)
            Add($"{key}/restricted", MailKinds.Restricted, counts);

        ExplainTheRest(reader, writing);
        return await store.WriteAsync(writing, round.Now, cancel) && writing.Mails.Count > 0;

        void Add(string mailKey, string kind, MailModel says)
        {
            var restricted = says is RestrictedMail;
            var tasks = own.FindAll(work => work.Restricted == restricted);
            var included = reader.News.Where(news => news.IsRestricted == restricted).Select(news => news.Id);
            var mail = new WrittenMail(mailKey, kind, says, tasks, [.. included]);
            writing.Mails.Add(mail);
            if (!gateway.Value.IsConfigured || tasks.Count == 0)
                return;
            var due = restricted ? null : tasks.Min(task => task.Due);
            writing.Messages.AddRange(ShortMessages.Beside(mailKey, reader.Person, mail.Class, tasks.Count, due));
        }
    }

    /// <summary>Drops what waits for somebody who cannot open the pages that a mail leads to.</summary>
    internal Task DropAsync(MorningReader reader, Instant now, CancellationToken cancel)
    {
        var writing = Replacing(reader);
        foreach (var waiting in reader.Waiting)
            writing.Dropped[waiting.Mail.Id] = MailReasons.Unreachable;
        return store.WriteAsync(writing, now, cancel);
    }

    /// <summary>Each round replaces the emails that no server has taken.</summary>
    private static MorningWriting Replacing(MorningReader reader)
    {
        var writing = new MorningWriting(reader.Person, reader.Leader.Name);
        foreach (var unsent in reader.Unsent)
            writing.Dropped[unsent.Id] = null;
        return writing;
    }

    /// <summary>Returns the reminders and notices that can be sent, and drops the others with their reasons.</summary>
    private ImmutableArray<CaseNews> SortOut(
        MorningReader reader,
        List<OwnWork> own,
        Instant now,
        MorningWriting writing
    )
    {
        var sendable = ImmutableArray.CreateBuilder<CaseNews>();
        foreach (var waiting in reader.Waiting)
        {
            if (writer.NewsOf(waiting, reader.Today) is not { } news)
                writing.Dropped[waiting.Mail.Id] = MailReasons.Ended;
            else if (news.WhyOutdated is { } reason)
                writing.Dropped[news.Id] = reason;
            else if (news.IsRestricted && !HasRestrictedTask(news, own) && !IsInCircle(news, now))
                writing.Dropped[news.Id] = MailReasons.Restricted;
            else
                sendable.Add(news);
        }
        return sendable.ToImmutable();
    }

    /// <summary>Whatever is in no email of this round gets a reason, which its case shows.</summary>
    private static void ExplainTheRest(MorningReader reader, MorningWriting writing)
    {
        var included = writing.Mails.SelectMany(mail => mail.Included);
        foreach (var id in reader.News.Select(news => news.Id).Except(included))
        {
            if (reader.Rhythm == MailChoice.UrgentOnly)
                writing.Dropped[id] = MailReasons.UrgentOnly;
            else
                writing.Postponed[id] = reader.Rhythm == MailChoice.Weekly ? MailReasons.Weekly : MailReasons.Brief;
        }
    }

    private static RestrictedMail? CountRestricted(MorningReader reader, List<OwnWork> own)
    {
        var tasks = own.Count(work => work.Restricted);
        var notices = reader.News.Count(news => news.IsRestricted && !HasRestrictedTask(news, own));
        return tasks + notices == 0 ? null : new(reader.Today, tasks) { Notices = notices };
    }

    private static bool HasRestrictedTask(CaseNews news, List<OwnWork> own) =>
        own.Exists(work => work.Restricted && work.Case == news.Case.Id);

    private static bool IsInCircle(CaseNews news, Instant now)
    {
        var person = news.About.Person;
        var posts = news.About.Register.Directory.PostsOf(person, now.Day);
        Knower[] circle = [.. news.Case.Circle?.Values ?? []];
        var isInvolved = circle.Any(row => row.Person == person && row.As == Knower.Involved);
        return !isInvolved && circle.Any(row => row.KnowsAt(now) && (row.Person == person || IsOwnPost(row)));

        bool IsOwnPost(Knower row) =>
            row.Person is null && posts.Any(post => post.Role == row.Role && post.Organisation == row.Organisation);
    }

    /// <summary>Null when nothing is wrong, nothing has changed and nothing needs the reader.</summary>
    private async Task<Brief?> BriefAsync(MorningReader reader, List<OwnWork> own, MorningRound round)
    {
        var brief = await briefs.WriteAsync(
            round.Briefs[reader.BriefUnit!.Value],
            reader.Person,
            own,
            Language.Vietnamese
        );
        return brief.News.Count == 0 && brief.Needs.Lines.IsEmpty && brief.Changes.Lines.IsEmpty ? null : brief;
    }

    /// <summary>Null when there is nothing to say.</summary>
    private static MorningMail? Compose(MorningReader reader, List<OwnWork> own, Brief? brief, MorningRound round)
    {
        var tree = round.Register.Directory;
        var plan = Morning.Of(reader.Leader, own, reader.Lines, reminded: false, tree, reader.Today);
        CaseNews[] news = [.. reader.News.Where(entry => !entry.IsRestricted)];
        OwnWork[] listed = brief is null ? [.. plan.Tasks] : [];
        ImmutableArray<MorningNotice> notices =
        [
            .. MorningNotices.Beside(listed, news),
            .. reader.Unsent.SelectMany(Lasting),
        ];
        if (brief is not null)
            return new(reader.Today, Tasks: [], MoreTasks: 0, Units: [], notices, plan.Parked)
            {
                Brief = brief,
                Cause = news.FirstOrDefault(entry => entry.IsUrgent)?.Cause,
            };

        var leads = reader.Leader.Leads;
        var highest = leads.Where(unit => !tree.AncestorsAt(unit, reader.Today).Any(leads.Contains));
        LateGroup[] late =
            plan.Units.IsEmpty || round.Late is null
                ? []
                : [.. highest.SelectMany(unit => round.Late.ByHoldingUnit(new(unit)))];
        if (plan.Tasks.Length + late.Length + plan.Parked.Length + notices.Length == 0)
            return null;
        return new(
            reader.Today,
            [.. listed.Select(work => MorningNotices.TaskOf(work, news))],
            plan.MoreTasks,
            [.. late.Take(Morning.MostUnits).Select(UnitOf)],
            notices,
            plan.Parked
        )
        {
            Cause = reader.Causes(own).FirstOrDefault(),
            LateInAll = late.Sum(group => group.Items.Count),
        };
    }

    private static MorningUnit UnitOf(LateGroup group)
    {
        var most = group.MostHeld;
        return new(group.Filter.Unit, group.Items.Count, group.Days, most is null ? [] : [most.Person])
        {
            Held = most?.Items.Count,
            Itself = group.Filter.Itself,
            WhereHeld = group.Filter.WhereHeld,
            HeldAbove = group.Filter.HeldAbove,
        };
    }

    /// <summary>Returns the notices in an unsent email of an earlier release, which did not record where its notices came from.</summary>
    private static IEnumerable<MorningNotice> Lasting(OutboxMail unsent) =>
        unsent.Model is { } json && MailJson.Read(unsent.Kind, json) is MorningMail mail
            ? mail.Notices.Where(notice => notice is { Passing: false, At: null })
            : [];
}
