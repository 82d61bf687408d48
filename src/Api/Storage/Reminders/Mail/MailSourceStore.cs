using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Running;

namespace Procedures.Api.Storage.Reminders.Mail;

/// <summary>The current state of a case, and the entry that caused an email.</summary>
public sealed record MailSource(CaseState? Case, CaseEntry? Entry)
{
    /// <summary>For an invitation: the open work in the meeting's organisation.</summary>
    public IReadOnlyList<WaitingStep> OpenSteps { get; init; } = [];
}

/// <summary>A step at which some case waits. It does not say which case.</summary>
public sealed record WaitingStep(string DefinitionVersion, string Step, bool IsOnSheet);

/// <summary>Reads the data from which emails are written. The reads are not filtered by reader.</summary>
[Singleton]
public sealed class MailSourceStore(IDatabase database)
{
    private static readonly Statement ReadEntry = new(
        $"select {Entries.Columns} from case_events where case_id = $1:case and number = $2:int"
    );

    private static readonly Statement ReadOpenSteps = new(
        $"""
        select distinct c.definition_version, w.step, case when w.sheet_group is null then 0 else 1 end
        from {CaseRows.ForAnybody} c join work_items w on w.case_id = c.id
        where c.organisation = $1:int and c.status = 'running' and w.state = 'open'
        """
    );

    /// <summary>Returns the steps at which the organisation's own cases wait, without restricted cases.</summary>
    public Task<List<WaitingStep>> OpenStepsAsync(OrganisationId organisation) =>
        database.ListAsync(ReadOpenSteps.With(organisation), row => new WaitingStep(
            row.Text(0),
            row.Text(1),
            IsOnSheet: row.Int(2) == 1
        ));

    /// <summary>Returns the source data of these emails, by email id.</summary>
    public async Task<Dictionary<long, MailSource>> SourcesAsync(
        IReadOnlyCollection<OutboxMail> mails,
        CancellationToken cancel = default
    )
    {
        var entries = new Dictionary<(CaseId, int), CaseEntry>();
        var entryQueries = mails
            .Where(mail => mail.Case is not null && mail.Entry is not null)
            .Select(mail => (Case: mail.Case!.Value, Entry: mail.Entry!.Value))
            .Distinct()
            .Select(entry => new Query(ReadEntry.With(entry.Case, entry.Entry), row =>
                entries.Add(entry, Entries.Read(row))
            ));
        var cases = await StoredCases.ReadAsync(
            database.Reader(cancel),
            mails.Select(mail => mail.Case).OfType<CaseId>(),
            [.. entryQueries]
        );
        var openSteps = new Dictionary<CaseId, List<WaitingStep>>();
        foreach (var invitation in mails.Where(mail => mail.Kind == MailKinds.Invitation).DistinctBy(mail => mail.Case))
            if (invitation.Case is { } id && cases.GetValueOrDefault(id) is { } meeting)
                openSteps[id] = await OpenStepsAsync(meeting.Organisation);
        return mails.ToDictionary(
            mail => mail.Id,
            mail => new MailSource(
                mail.Case is { } id ? cases.GetValueOrDefault(id) : null,
                mail is { Case: { } caseId, Entry: { } number } ? entries.GetValueOrDefault((caseId, number)) : null
            )
            {
                OpenSteps = mail.Case is { } meeting ? openSteps.GetValueOrDefault(meeting, []) : [],
            }
        );
    }
}
