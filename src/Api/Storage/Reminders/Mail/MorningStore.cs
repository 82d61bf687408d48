using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Definitions;
using Procedures.Digests;

namespace Procedures.Api.Storage.Reminders.Mail;

/// <summary>An email that a step caused and that waits for the morning.</summary>
public sealed record WaitingMail(OutboxMail Mail, MailSource Source);

/// <summary>The data of morning emails: who has work, what was already emailed to them, and what waits in the outbox.</summary>
[Singleton]
public sealed class MorningStore(
    IDatabase database,
    TimeProvider time,
    MailSourceStore mailSources,
    ReferenceDataCache referenceData,
    Quarantine quarantine
)
{
    private const int MaxTasks = 500;
    private const int SourcesAtOnce = 500;

    // people who can be contacted and can open the email's links
    private static readonly Statement ReadReaders = new(
        """
        select p.id, p.name from persons p
        where p.id in (select person from accounts where enabled)
            and (p.email is not null or p.id in (select person from mail_choices where phone is not null))
        """
    );

    private const string WasGained =
        "exists (select 1 from moved_work m where m.person = a.person and m.case_id = a.case_id and m.item = a.item and not m.had)";

    // Work counts as emailed once the email has left the queue, not while it waits for an unavailable server. A person whose own step opened
    // the work already knows of it. "+ 0" keeps PostgreSQL from reading the index of all times once for each task.
    private const string WasMailed = $"""
        (not {WasGained} and (exists (select 1 from told_work t left join outbox o on o.key = t.mail where t.person = a.person and t.case_id = a.case_id and t.item = a.item and (o.state is null or o.state <> 'queued'))
        or exists (select 1 from case_events e where e.case_id = a.case_id and e.at + 0 = w.opened_at and e.person = a.person)))
        """;

    // work that the calendar opened for a period and that nobody has touched yet
    private const string IsUntouchedRecurring =
        $"(c.period is not null and w.opened_at = c.opened_at and not {WasGained})";
    private const string FromAssignedWork =
        $"from work_item_assignees a join work_items w on w.case_id = a.case_id and w.item = a.item join {CaseRows.ForViewer} c on c.id = a.case_id where a.box in ('mine', 'queue') and c.status = 'running'";

    private const string ListedColumns = "a.case_id, c.definition_version, a.item, w.step, w.due, w.statutory";
    private const string Unsent = "state = 'queued' and kind in ('morning', 'brief', 'restricted')";

    private static readonly Statement ReadUnmailed = new(
        $"select {ListedColumns}, a.person, a.organisation {FromAssignedWork} and not {IsUntouchedRecurring} and not {WasMailed}"
    );
    private static readonly Statement ReadTasksOfPerson = new(
        $"""
        select {ListedColumns}, w.returned, w.class, case when {WasMailed} then 1 else 0 end,
            case when w.version = 1 then w.opened_at end, case when {IsUntouchedRecurring} then 1 else 0 end, w.sheet_group
        {FromAssignedWork} and a.person = $1:int order by w.opened_at
        """
    );

    // an email that no server has taken is replaced, so what it contains waits again
    private static readonly Statement ReadWaiting = new(
        $"""
        select {Outbox.Columns} from outbox where state = 'gathering'
        union all
        select {Outbox.Columns} from outbox where included_in in (select key from outbox where {Unsent})
        order by 1
        """
    );
    private static readonly Statement ReadIncluded = new(
        $"""
        select {Outbox.Columns} from outbox where included_in >= $1:text and included_in < $2:text
        order by included_in desc, id limit $3:int
        """
    );
    private static readonly Statement ReadUnsent = new(
        $"select {Outbox.Columns} from outbox where {Unsent} order by id"
    );
    private static readonly Statement ReadWritten = new(
        "select 1 from outbox where key in ($1:text, $2:text, $3:text) limit 1"
    );
    private static readonly ManyStatement ReadAssigned = new(
        "select person, case_id, item from work_item_assignees where case_id in ($keys:case) and box in ('mine', 'queue')"
    );

    // no "on conflict": the second writer must fail, so that none of its rows is written
    private static readonly Statement Queue = new(
        """
        insert into outbox (key, kind, case_id, class, person, name, address, model, queued_at, due_at, attempts, state)
        select $1:text, $2:text, null, $3:int, $4:int, $5:text, p.email, $6:text, $7:long, $8:long, 0, case when p.email is null then 'no-address' else 'queued' end
        from persons p where p.id = $4
        """
    );
    private static readonly Statement InsertMailedWork = new(
        "insert into told_work (person, case_id, item, told_on, mail) values ($1:int, $2:case, $3:int, $4:day, $5:text) on conflict (person, case_id, item) do update set told_on = $4, mail = $5"
    );
    private static readonly Statement ForgetWork = new(
        "delete from told_work where not exists (select 1 from work_item_assignees a where a.case_id = told_work.case_id and a.item = told_work.item and a.person = told_work.person and a.box in ('mine', 'queue'))"
    );
    private static readonly Statement ForgetLines = new(
        "delete from digest_lines where not exists (select 1 from deadlines d where d.case_id = digest_lines.case_id and d.deadline = digest_lines.deadline)"
    );
    private static readonly Statement Gather = new(
        """
        update outbox set state = 'gathered', included_in = $2:text, reason = null
        where id = $1:long and state in ('gathering', 'gathered')
        """
    );
    private static readonly Statement Postpone = new(
        "update outbox set reason = $2:text where id = $1:long and state = 'gathering'"
    );
    private static readonly Statement Outdate = new(
        """
        update outbox set state = 'outdated', included_in = null, reason = $2:text
        where id = $1:long and state in ('queued', 'gathering', 'gathered')
        """
    );

    /// <summary>People with an account, and with an address or a phone.</summary>
    public async Task<Dictionary<PersonId, string>> ReadersAsync(CancellationToken cancel = default) =>
        (await database.ListAsync(ReadReaders.With(), row => (row.Person(0), row.Text(1)), cancel)).ToDictionary();

    /// <summary>Returns each person's work that no email has mentioned yet, with its organisation and due date.</summary>
    public async Task<ILookup<PersonId, (OrganisationId Place, DateOnly? Due)>> UnmailedAsync(
        CancellationToken cancel = default
    )
    {
        var unmailed = await database.ListAsync(
            ReadUnmailed.With(),
            row => (Listed: ListedOf(row), Person: row.Person(6), Place: row.Organisation(7)),
            cancel
        );
        var limits = await LimitsAsync(unmailed.Select(line => line.Listed), cancel);
        return unmailed.ToLookup(line => line.Person, line => (line.Place, limits.Compute(line.Listed).Binding?.Due));
    }

    /// <summary>The people who have gained or lost a task, and have not been notified.</summary>
    public async Task<HashSet<PersonId>> PeopleWithMovedWorkAsync(CancellationToken cancel = default) =>
        [.. await database.ListAsync(MovedWorkStore.ReadPeople.With(), row => row.Person(0), cancel)];

    /// <summary>A person's open work, the most urgent first; restricted work is marked and never named.</summary>
    public async Task<List<OwnWork>> TasksOfAsync(PersonId person, CancellationToken cancel = default)
    {
        var rows = await database.ListAsync(
            ReadTasksOfPerson.With(person),
            row => (Listed: ListedOf(row), Work: TaskOf(row)),
            cancel
        );
        var limits = await LimitsAsync(rows.Select(row => row.Listed), cancel);
        var ordered =
            from row in rows
            let taskLimits = limits.Compute(row.Listed)
            orderby taskLimits.Binding?.Due ?? DateOnly.MaxValue
            select row.Work with
            {
                Due = taskLimits.Binding?.Due,
                Limits = taskLimits,
            };
        // restricted work must not push ordinary work out
        return [.. ordered.GroupBy(work => work.Restricted).SelectMany(group => group.Take(MaxTasks))];
    }

    private Task<ListedLimits> LimitsAsync(IEnumerable<ListedWork> listed, CancellationToken cancel) =>
        ListedLimits.ReadAsync(database, referenceData.Current, listed, cancel);

    internal static ListedWork ListedOf(Row row) =>
        new(row.Case(0), row.Text(1), row.Int(2), row.Text(3), row.DayOrNull(4), row.Flag(5));

    private static OwnWork TaskOf(Row row) =>
        new(
            Case: row.Case(0),
            Item: row.Int(2),
            Step: row.Text(3),
            Due: row.DayOrNull(4),
            Returned: row.Flag(6),
            Restricted: ((Confidentiality)row.Int(7)).IsNeedToKnow(),
            Told: row.Int(8) == 1,
            Came: row.InstantOrNull(9)
        )
        {
            ComesRound = row.Int(10) == 1,
            Sheet = row.TextOrNull(11),
        };

    /// <summary>Returns the reminders and notices that wait for a morning email, with their source data. Those of a damaged case keep waiting.</summary>
    public async Task<ILookup<PersonId, WaitingMail>> WaitingAsync(CancellationToken cancel = default)
    {
        var waiting = new List<WaitingMail>();
        var reading = new Batches<OutboxMail>(
            WorkKind.MorningEmails,
            mail => $"email {mail.Id}",
            async batch => waiting.AddRange(await WithSourcesAsync([.. batch], cancel))
        )
        {
            Size = SourcesAtOnce,
        };
        await quarantine.RunAsync(reading, await database.ListAsync(ReadWaiting.With(), Outbox.Read, cancel), cancel);
        return waiting.ToLookup(found => found.Mail.Person);
    }

    /// <summary>Returns the reminders and notices in the emails of a range of keys, the latest email first.</summary>
    public async Task<List<WaitingMail>> IncludedAsync(string fromKey, string beforeKey, int limit) =>
        await WithSourcesAsync(
            await database.ListAsync(ReadIncluded.With(fromKey, beforeKey, limit), Outbox.Read),
            default
        );

    private async Task<List<WaitingMail>> WithSourcesAsync(List<OutboxMail> mails, CancellationToken cancel)
    {
        var sources = await mailSources.SourcesAsync(mails, cancel);
        return mails.ConvertAll(mail => new WaitingMail(mail, sources[mail.Id]));
    }

    /// <summary>Returns the emails of earlier mornings that no server has accepted. Their content is out of date.</summary>
    public async Task<ILookup<PersonId, OutboxMail>> UnsentAsync(CancellationToken cancel = default)
    {
        var mails = await database.ListAsync(ReadUnsent.With(), Outbox.Read, cancel);
        return mails.ToLookup(mail => mail.Person);
    }

    /// <summary>Returns those of these people who already have an email with one of three keys.</summary>
    public async Task<HashSet<PersonId>> PeopleWithEmailAsync(
        IEnumerable<PersonId> people,
        Func<PersonId, string[]> keys,
        CancellationToken cancel = default
    )
    {
        var written = new HashSet<PersonId>();
        await database.ReadAsync(
            cancel,
            [.. people.Select(person => new Query(ReadWritten.With([.. keys(person)]), _ => written.Add(person)))]
        );
        return written;
    }

    /// <summary>Returns the tasks named in emails that their receivers still have.</summary>
    public async Task<HashSet<(PersonId, CaseId, int)>> StillOpenAsync(
        IEnumerable<(PersonId Person, CaseId Case, int Item)> tasks,
        CancellationToken cancel = default
    )
    {
        var open = new HashSet<(PersonId, CaseId, int)>();
        var named = tasks.ToHashSet();
        var cases = named.Select(task => task.Case);
        var queries = ReadAssigned.BuildQueries(cases, row => open.Add((row.Person(0), row.Case(1), row.Int(2))));
        await database.ReadAllAsync(queries, cancel);
        open.IntersectWith(named);
        return open;
    }

    /// <summary>Deletes the mailing records of work that nobody has any more, and of deadlines that have ended.</summary>
    public Task ForgetAsync(CancellationToken cancel = default) =>
        database.WriteAsync([ForgetWork.With(), ForgetLines.With(), MovedWorkStore.ForgetOutdated.With()], cancel);

    /// <summary>Writes a batch in one transaction. For the same keys, only the first writer succeeds.</summary>
    /// <returns>false if the email already existed; then nothing was written</returns>
    public async Task<bool> WriteAsync(MorningBatch batch, Instant now, CancellationToken cancel = default)
    {
        Call[] calls = [.. CallsOf(batch, now)];
        try
        {
            if (calls.Length > 0)
                await database.WriteAsync(calls, cancel);
            return true;
        }
        catch (LostRaceException)
        {
            return false;
        }
    }

    private IEnumerable<Call> CallsOf(MorningBatch batch, Instant now)
    {
        var person = batch.Person;
        var realNow = Instant.From(time.GetUtcNow());
        foreach (var mail in batch.Mails)
        {
            var model = MailJson.Write(mail.Content);
            yield return Queue.With(
                mail.Key,
                mail.Kind,
                mail.Class,
                person,
                batch.Name,
                mail.Kind == MailKinds.Brief ? Concealed.Text(model) : model,
                now,
                realNow
            );
            foreach (var task in mail.Tasks)
                yield return InsertMailedWork.With(person, task.Case, task.Item, now.Day, mail.Key);
            foreach (var id in mail.Included)
                yield return Gather.With(id, mail.Key);
        }
        foreach (var work in batch.Moves)
            yield return MovedWorkStore.BuildDropCall(person, work);
        foreach (var message in batch.Messages)
            yield return message;
        foreach (var line in batch.Lines)
            yield return DigestStore.BuildRememberMailedCall(person, line);
        foreach (var (id, reason) in batch.Postponed)
            yield return Postpone.With(id, reason);
        foreach (var (id, reason) in batch.Dropped)
            yield return Outdate.With(id, reason);
    }
}
