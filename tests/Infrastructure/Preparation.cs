using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Tests;

/// <summary>Brings cases to the step at which a test begins, through the program's own commands and with the examples of the forms.</summary>
internal sealed class Preparation(IServiceProvider services)
{
    private OrganisationDirectory Tree => Get<ReferenceDataCache>().Current.Directory;
    private DateOnly Today => Get<CaseClock>().Today;

    public Viewer Viewer(PersonId person) =>
        Api.Application.Shared.Viewing.Viewer.Create("", person, "", Tree.NameOf(person) ?? "", Tree, Today);

    public PersonId Holder(string role, OrganisationId at) => Tree.Holders(role, at, Today)[0].Person;

    public Task PublishAsync(VoteProcedure procedure) =>
        Get<DefinitionStore>().ImportAsync(procedure.Json, publish: true);

    public async Task<FoundCase> ReadAsync(CaseId id) => (await Get<CaseStore>().FindAsync(ReadScope.ForSystem, id))!;

    public async Task<WorkItemKey> FirstTaskAsync(CaseId id) =>
        new(id, (await ReadAsync(id)).State.WorkItems.Keys.First());

    public async Task<WorkItemKey> OpenAsync(
        string procedure,
        PersonId by,
        OrganisationId at,
        SubjectRequest? about = null,
        JsonElement? data = null
    )
    {
        // cases of the same millisecond are listed by number, so their order would differ from run to run
        Thread.Sleep(1);
        var opened = await Get<CaseCommands>().OpenAsync(Viewer(by), new(procedure, at.Value, about, data));
        // the calendar may have opened it already
        if (opened.ExistingCase is { } existing)
            return await FirstTaskAsync(existing);
        ShouldBeDone(opened);
        return await FirstTaskAsync(opened.Case!.Value);
    }

    public Task<WorkItemKey> OpenAboutAsync(string procedure, PersonId by, OrganisationId cell, int member) =>
        OpenAsync(procedure, by, cell, new(Subject.Member, member, null, null));

    /// <summary>Admissions of a cell, each at the vote of the body that decides.</summary>
    public async Task<WorkItemKey[]> AdmissionsAsync(int count, OrganisationId cell, string step = "decision-vote")
    {
        var votes = new List<WorkItemKey>();
        for (var number = 1; number <= count; number++)
        {
            var applicant = new SubjectRequest(Subject.Applicant, null, $"Quần chúng Mẫu {number:00}", "1998-05-17");
            var opened = await OpenAsync("admission", Holder(Roles.CellSecretary, cell), cell, applicant);
            votes.Add(await AdvanceToAsync(opened.Case, step));
        }
        return [.. votes];
    }

    public async Task<WorkItemKey> AdvanceToAsync(CaseId id, string step)
    {
        for (var moves = 0; moves < 60; moves++)
        {
            if ((await ReadAsync(id)).State.WorkItems.Values.FirstOrDefault(item => item.Step == step) is { } task)
                return new(id, task.Id);
            await CompleteNextAsync(id);
        }
        throw new InvalidOperationException($"The case does not come to {step}.");
    }

    /// <summary>A sitting whose agenda is approved.</summary>
    public async Task<WorkItemKey> SittingAsync(
        OrganisationId committee,
        IEnumerable<WorkItemKey> votes,
        string body = Bodies.StandingCommittee,
        DateOnly? day = null
    )
    {
        var agenda = await OpenAsync("committee-sitting", Holder(Roles.Clerk, committee), committee);
        await CompleteNextAsync(
            agenda.Case,
            new
            {
                body,
                plannedOn = day ?? Today,
                items = votes.Select(item => new { item }),
            }
        );
        return await AdvanceToAsync(agenda.Case, "sit");
    }

    /// <summary>The first assignee completes the first open task, with these values over the examples.</summary>
    public async Task CompleteNextAsync(CaseId id, object? typed = null, string? outcome = null)
    {
        var state = (await ReadAsync(id)).State;
        var item = state.WorkItems.Values.First();
        var assignee = item.Assignees[0];
        var offer = await Get<CaseDryRun>()
            .OfferAsync(state, item.Id, new(assignee.Person, assignee.Name, assignee.Role, assignee.Organisation));
        var papers = offer.Step!.Dossier.ToDictionary(
            line => line.Code,
            _ => new DossierTickRequest(DossierState.Checked, Today)
        );
        outcome ??= offer.FindsOutcome ? null : offer.Outcomes[0].Outcome.Id;
        var request = new CompleteRequest(outcome, Merged(offer.Examples, typed), papers, null, null, null);
        ShouldBeDone(await Get<WorkItemCommands>().CompleteAsync(Viewer(assignee.Person), new(id, item.Id), request));
    }

    /// <summary>One form of several objects. Later values win.</summary>
    public static JsonElement Merged(params object?[] parts)
    {
        var form = new JsonObject();
        foreach (
            var (name, value) in parts
                .OfType<object>()
                .SelectMany(part => JsonSerializer.SerializeToNode(part)!.AsObject())
        )
            form[name] = value?.DeepClone();
        return JsonSerializer.SerializeToElement(form);
    }

    private static void ShouldBeDone(CommandResult result) =>
        result.Refusal.ShouldBeNull(result.Refusal is { } refusal ? ItemResult.From(refusal).Note?.En : null);

    private T Get<T>()
        where T : notnull => services.GetRequiredService<T>();
}
