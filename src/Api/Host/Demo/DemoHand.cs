using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.WorkItems;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.WorkItems;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Host.Demo;

/// <summary>Does what an official of the demo does, through the same acts as a page or the API, and types what the drawing gives as an example.</summary>
internal sealed class DemoHand(
    CaseDryRun looks,
    CaseCommands cases,
    WorkItemCommands items,
    Views views,
    ReferenceDataCache register,
    CaseClock clock
)
{
    private const string WhyLate = "Tháng 12 họp tổng kết năm, cuộc họp phải lùi lại.";

    public Viewer Viewer(PersonId person)
    {
        var directory = register.Current.Directory;
        return Procedures.Api.Application.Access.Viewer.Of(
            "",
            person,
            "",
            DemoPeople.NameOf(person.Value),
            directory,
            clock.Today
        );
    }

    /// <summary>The cell's secretary opens an admission.</summary>
    public async Task<ActResult> OpenAsync(DemoCase one, DateOnly firstDay)
    {
        var secretary = register.Current.Directory.Holders(Roles.CellSecretary, one.Cell, clock.Today).First();
        var applicant = new SubjectRequest(
            Subject.Applicant,
            null,
            one.Applicant,
            one.BornBefore(firstDay).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)
        );
        return await cases.OpenAsync(
            Viewer(secretary.Person),
            new OpenCaseRequest("admission", one.Cell.Value, applicant, null)
        );
    }

    /// <summary>Whoever the drawing names first opens a case about the whole province.</summary>
    public Task<ActResult> OpenForProvinceAsync(string procedure)
    {
        var directory = register.Current.Directory;
        var role = register.Current.Definitions.Latest(procedure)!.Start.Who[0].Role!;
        var starter = directory.Holders(role, directory.Root, clock.Today)[0];
        return cases.OpenAsync(Viewer(starter.Person), new(procedure, directory.Root.Value, null, null));
    }

    /// <summary>Whoever the drawing names first does a work item; where he may not, the next who has it.</summary>
    /// <param name="turn">the way to take instead of the straight one</param>
    public async Task<ActResult> DoAsync(CaseState @case, WorkItem item, DemoTurn? turn)
    {
        var step = views.Definition(@case).Step(item.Step);
        var result = ActResult.No(Refusal.NotYours);
        foreach (var one in item.Assignees.OrderBy(one => step.Who.TakeWhile(who => who.Role != one.Role).Count()))
            if (!result.IsDone)
                result = await DoAsync(@case, item, step, Viewer(one.Person), turn);
        return result;
    }

    private async Task<ActResult> DoAsync(CaseState @case, WorkItem item, HumanStep step, Viewer viewer, DemoTurn? turn)
    {
        var offer = await looks.OfferAsync(
            @case,
            item.Id,
            WorkItemCommands.Actor(viewer, @case, item, views.Context(viewer, Language.Vietnamese))
        );
        var outcome = turn is null
            ? offer.FindsOutcome
                ? null
                : offer.Outcomes.FirstOrDefault()
            : offer.Outcomes.FirstOrDefault(one => one.Outcome.Id == turn.Outcome);
        var sheet = item.Pending is null;
        step = offer.Step ?? step;
        var dossier = sheet
            ? step.Dossier.ToDictionary(
                line => line.Code,
                _ => new DossierTickRequest(DossierState.Checked, clock.Today)
            )
            : [];
        var request = new CompleteRequest(
            outcome?.Outcome.Id,
            sheet ? Typed(step, offer, @case, turn is not null) : null,
            dossier,
            turn?.Reason,
            outcome?.ReturnsTo.FirstOrDefault(),
            null
        );
        var result = await items.CompleteAsync(viewer, new WorkItemKey(@case.Id, item.Id), request);
        // a field that nobody fills in without need may be asked for after all
        return result.IsDone || !sheet
            ? result
            : await items.CompleteAsync(
                viewer,
                new WorkItemKey(@case.Id, item.Id),
                request with
                {
                    Data = offer.Examples,
                }
            );
    }

    /// <summary>The examples of what is asked; nobody types into a field that he may leave empty.</summary>
    private static JsonElement Typed(HumanStep step, Offer offer, CaseState @case, bool turns)
    {
        var data = JsonNode.Parse(offer.Examples.GetRawText())!.AsObject();
        foreach (var field in step.Fields)
        {
            if (
                field.ReadOnly
                || (!step.IsConfirmed || field.Type is FieldType.Text or FieldType.LongText)
                    && !field.Required
                    && field.Example is null
                    && !(turns && field.RequiredWhen is not null)
            )
                data.Remove(field.Id);
            if (field.Id == step.Deadline?.BreachReason && offer.Late is not null)
                data[field.Id] = WhyLate;
            if (DemoWords.Of(field, @case) is { } words && (data.ContainsKey(field.Id) || field.Id == "workplace"))
                data[field.Id] = words;
        }
        return JsonSerializer.SerializeToElement(data);
    }
}
