using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Operation.Demo;

/// <summary>Finds the email in which a committee's secretary learns that an admission has missed a statutory deadline.</summary>
[Singleton]
public sealed class DemoEscalations(
    IEnumerable<DemoShowcase> showcases,
    OpenCaseStore openCases,
    CaseStore cases,
    Outbox outbox,
    OutboxPreview preview,
    ReferenceDataCache referenceData,
    ViewContexts views
)
{
    /// <summary>The page of the newest such email. Null: there is none to read.</summary>
    public async Task<string?> NewestUrlAsync()
    {
        if (!preview.IsAvailable)
            return null;
        var reader = views.ProvinceReader() with { Administrator = true };
        var newestFirst = (await EscalationsAsync()).OrderByDescending(escalation => escalation.On);
        foreach (var escalation in newestFirst)
        foreach (var leader in escalation.To.Where(recipient => IsSecretary(recipient.Person, escalation.On)))
        {
            var ofThatDay = new OutboxSearch(leader.Name, Kind: null, escalation.On);
            var listing = await outbox.ListAsync(reader.ForReads(), search: ofThatDay);
            var email = listing.Items.LastOrDefault(mail =>
                mail.Person == leader.Person && mail.Kind is MailKinds.Morning or MailKinds.Brief
            );
            if (email is not null)
                return $"/administration/outbox/{email.Id}";
        }
        return null;
    }

    private async Task<List<Reminded>> EscalationsAsync()
    {
        var escalations = new List<Reminded>();
        foreach (var admission in await AdmissionsAsync())
        foreach (
            var missed in admission.Deadlines.Values.Where(deadline => deadline is { Statutory: true, Passed: true })
        )
        {
            var stored = await cases.FindAsync(ReadScope.ForSystem, admission.Id);
            var reminders = stored!.Entries.SelectMany(entry => entry.Events).OfType<Reminded>();
            escalations.AddRange(
                reminders.Where(reminder => reminder.Deadline == missed.Id && reminder.On > missed.Due)
            );
        }
        return escalations;
    }

    private async Task<IEnumerable<CaseState>> AdmissionsAsync()
    {
        var procedure = showcases.Single(showcase => showcase.Door == DemoDoor.Admission).Procedure;
        var open = await openCases.ListForProcedureAsync(procedure, CancellationToken.None);
        var running = new List<CaseId>();
        foreach (var cell in open.Select(@case => @case.Organisation).Distinct())
            running.AddRange(await openCases.RunningAtAsync(procedure, cell));
        return (await openCases.StatesAsync(running)).Values;
    }

    private bool IsSecretary(PersonId person, DateOnly day) =>
        referenceData.Current.Directory.PostsOf(person, day).Any(post => post.Role == Roles.CommitteeSecretary);
}
