using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Forms;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Application.WorkItems;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.WorkItems;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Host.Demo;

/// <summary>Acts as an official of the demo. It uses the same commands as the pages and the API, and enters the drawing's example values.</summary>
internal sealed class DemoHand(
    CaseDryRun dryRuns,
    CaseCommands cases,
    WorkItemCommands items,
    Views views,
    ReferenceDataCache referenceData,
    CaseClock clock,
    ILogger<DemoHand> log
)
{
    private const string WhyLate = "Tháng 12 họp tổng kết năm, cuộc họp phải lùi lại.";

    public Viewer Viewer(PersonId person)
    {
        var directory = referenceData.Current.Directory;
        return Application.Viewing.Viewer.Of("", person, "", DemoPeople.NameOf(person.Value), directory, clock.Today);
    }

    /// <summary>Returns the holder of a post at an organisation, or at the nearest one above it.</summary>
    public Viewer Holder(string role, OrganisationId organisation)
    {
        var directory = referenceData.Current.Directory;
        var upwards = directory.AncestorsAt(organisation, clock.Today).Prepend(organisation);
        return Viewer(upwards.SelectMany(place => directory.Holders(role, place, clock.Today)).First().Person);
    }

    /// <returns>whether it was opened</returns>
    public async Task<bool> OpenAsync(string role, OpenCaseRequest request)
    {
        var organisation = new OrganisationId(request.Organisation!.Value);
        var opener = Holder(role, organisation);
        // nobody opens a case about himself
        if (opener.Person.Value == request.Subject?.Id)
            opener = Holder(Roles.OrganisationOfficer, organisation);
        var result = await cases.OpenAsync(opener, request);
        Report(result.Refusal, $"{request.Procedure} in {request.Organisation}");
        return result.IsDone;
    }

    /// <summary>Completes a work item as the assignee whom the drawing names first. If that is refused, tries the next assignee.</summary>
    /// <param name="turn">the outcome to take instead of the usual one</param>
    /// <param name="answers">typed in place of the examples</param>
    /// <returns>whether it was done</returns>
    public async Task<bool> DoAsync(CaseState @case, WorkItem item, DemoTurn? turn, JsonObject? answers = null)
    {
        var step = views.Definition(@case).Step(item.Step);
        var result = ActResult.No(Refusal.NotYours);
        foreach (
            var assignee in item.Assignees.OrderBy(otherAssignee =>
                step.Who.TakeWhile(who => who.Role != otherAssignee.Role).Count()
            )
        )
            if (!result.IsDone)
                result = await DoAsync(@case, item, Viewer(assignee.Person), turn, answers ?? []);
        Report(result.Refusal, $"{@case.Number} {item.Step}");
        return result.IsDone;
    }

    /// <summary>A refusal means that the demo no longer fits a drawing.</summary>
    public void Report(Refusal? refusal, string what)
    {
        if (refusal is null)
            return;
        var errors = refusal.Errors.Select(error => $"{error.Key}: {error.Value[0].En}");
        log.LogWarning("{What} was refused: {Reason}", what, string.Join(" ", errors.Prepend(refusal.Sentence.En)));
    }

    private async Task<ActResult> DoAsync(
        CaseState @case,
        WorkItem item,
        Viewer viewer,
        DemoTurn? turn,
        JsonObject answers
    )
    {
        var offer = await dryRuns.OfferAsync(
            @case,
            item.Id,
            Actors.For(viewer, @case, item, views.Context(viewer, Language.Vietnamese))
        );
        var outcome = turn is null
            ? offer.FindsOutcome
                ? null
                : offer.Outcomes.FirstOrDefault()
            : offer.Outcomes.FirstOrDefault(otherOutcome => otherOutcome.Outcome.Id == turn.Outcome);
        var sheet = item.Pending is null;
        var step = offer.Step ?? views.Definition(@case).Step(item.Step);
        var dossier = sheet
            ? step.Dossier.ToDictionary(
                line => line.Code,
                _ => new DossierTickRequest(DossierState.Checked, clock.Today)
            )
            : [];
        var request = new CompleteRequest(
            outcome?.Outcome.Id,
            sheet ? Finished(Typed(step, offer, @case, turn is not null)) : null,
            dossier,
            turn?.Reason,
            outcome?.ReturnsTo.FirstOrDefault(),
            null
        );
        var result = await items.CompleteAsync(viewer, new WorkItemKey(@case.Id, item.Id), request);
        // an optional field that was left empty may be required after all, so retry with all example values
        return result.IsDone || !sheet
            ? result
            : await items.CompleteAsync(
                viewer,
                new WorkItemKey(@case.Id, item.Id),
                request with
                {
                    Data = Finished(JsonNode.Parse(offer.Examples.GetRawText())!.AsObject()),
                }
            );

        JsonElement Finished(JsonObject data)
        {
            DemoBallots.Adjust(data, @case);
            if (item.Part == Meeting.Convene)
            {
                data[MeetingFields.Time] = DemoWords.Hour;
                data[MeetingFields.Place] = DemoWords.Hall;
            }
            foreach (var (field, answer) in answers)
                data[field] = answer?.DeepClone();
            return JsonSerializer.SerializeToElement(data);
        }
    }

    /// <summary>Returns the example values that an official would enter. Most optional fields stay empty.</summary>
    private static JsonObject Typed(HumanStep step, Offer offer, CaseState @case, bool turns)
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
        return data;
    }
}
