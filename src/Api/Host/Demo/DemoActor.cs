using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Host.Demo;

/// <summary>Acts as an official of the demo. It uses the same commands as the pages and the API, and enters the workflow's example values.</summary>
internal sealed class DemoActor(
    CaseDryRun dryRuns,
    CaseCommands cases,
    WorkItemCommands items,
    ViewContexts views,
    ReferenceDataCache referenceData,
    CaseClock clock,
    ILogger<DemoActor> log
)
{
    private const string OverdueReason = "Tháng 12 họp tổng kết năm, cuộc họp phải lùi lại.";

    public Viewer Viewer(PersonId person)
    {
        var directory = referenceData.Current.Directory;
        return Application.Shared.Viewing.Viewer.Create(
            "",
            person,
            "",
            DemoPeople.NameOf(person.Value),
            directory,
            clock.Today
        );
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
        // nobody opens a case about themselves
        if (opener.Person.Value == request.Subject?.Id)
            opener = Holder(Roles.OrganisationOfficer, organisation);
        var result = await cases.OpenAsync(opener, request);
        LogIfRefused(result.Refusal, $"{request.Procedure} in {request.Organisation}");
        return result.IsDone;
    }

    /// <summary>Completes a task as the assignee whom the workflow names first. If that is refused, tries the next assignee.</summary>
    /// <param name="detour">the outcome to take instead of the usual one</param>
    /// <param name="answers">typed in place of the examples</param>
    /// <returns>whether it was done</returns>
    public async Task<bool> CompleteAsync(
        CaseState @case,
        WorkItem item,
        DemoDetour? detour,
        JsonObject? answers = null
    )
    {
        var step = views.Definition(@case).Step(item.Step);
        var result = CommandResult.Refused(Refusal.NotYours);
        foreach (
            var assignee in item.Assignees.OrderBy(candidate =>
                step.Who.TakeWhile(who => who.Role != candidate.Role).Count()
            )
        )
            if (!result.IsDone)
                result = await CompleteAsync(@case, item, Viewer(assignee.Person), detour, answers ?? []);
        LogIfRefused(result.Refusal, $"{@case.Number} {item.Step}");
        return result.IsDone;
    }

    /// <summary>A refusal means that the demo no longer fits a workflow.</summary>
    public void LogIfRefused(Refusal? refusal, string what)
    {
        if (refusal is null)
            return;
        var errors = refusal.Errors.Select(error => $"{error.Key}: {error.Value[0].En}");
        log.LogWarning("{What} was refused: {Reason}", what, string.Join(" ", errors.Prepend(refusal.Sentence.En)));
    }

    private async Task<CommandResult> CompleteAsync(
        CaseState @case,
        WorkItem item,
        Viewer viewer,
        DemoDetour? detour,
        JsonObject answers
    )
    {
        var offer = await dryRuns.OfferAsync(
            @case,
            item.Id,
            Actors.For(viewer, @case, item, views.Context(viewer, Language.Vietnamese))
        );
        var usualOutcome = offer.FindsOutcome ? null : offer.Outcomes.FirstOrDefault();
        var outcome = detour is null
            ? usualOutcome
            : offer.Outcomes.FirstOrDefault(offered => offered.Outcome.Id == detour.Outcome);
        var hasForm = item.Pending is null;
        var step = offer.Step ?? views.Definition(@case).Step(item.Step);
        var dossier = hasForm
            ? step.Dossier.ToDictionary(
                line => line.Code,
                _ => new DossierTickRequest(DossierState.Checked, clock.Today)
            )
            : [];
        var request = new CompleteRequest(
            outcome?.Outcome.Id,
            hasForm ? WithAnswers(ExampleValues(step, offer, @case, detour is not null)) : null,
            dossier,
            detour?.Reason,
            outcome?.ReturnsTo.FirstOrDefault(),
            null
        );
        var key = new WorkItemKey(@case.Id, item.Id);
        var result = await items.CompleteAsync(viewer, key, request);
        if (result.IsDone || !hasForm)
            return result;
        // an optional field that was left empty may be required after all, so retry with all example values
        var allExamples = JsonNode.Parse(offer.Examples.GetRawText())!.AsObject();
        return await items.CompleteAsync(viewer, key, request with { Data = WithAnswers(allExamples) });

        JsonElement WithAnswers(JsonObject data)
        {
            DemoBallots.Adjust(data, @case);
            DemoPlaceholders.Replace(data, @case);
            if (item.Part == Meeting.Convene)
            {
                data[MeetingFields.Time] = DemoTexts.Hour;
                data[MeetingFields.Place] = DemoTexts.Hall;
            }
            foreach (var (field, answer) in answers)
                data[field] = answer?.DeepClone();
            return JsonSerializer.SerializeToElement(data);
        }
    }

    /// <summary>Returns the example values that an official would enter. Most optional fields stay empty.</summary>
    private static JsonObject ExampleValues(HumanStep step, Offer offer, CaseState @case, bool isDetour)
    {
        var data = JsonNode.Parse(offer.Examples.GetRawText())!.AsObject();
        foreach (var field in step.Fields)
        {
            var mayStayEmpty =
                step is { IsConfirmed: false } or Meeting { TakesVotes: true }
                || field.Type is FieldType.Text or FieldType.LongText;
            var isNeeded =
                field.Required
                || field.Example is not null
                || field.Id == MeetingFields.AllInFavour
                || (isDetour && field.RequiredWhen is not null);
            if (field.ReadOnly || (mayStayEmpty && !isNeeded))
                data.Remove(field.Id);
            if (field.Id == step.Deadline?.BreachReason && offer.Late is not null)
                data[field.Id] = OverdueReason;
            if (DemoTexts.Find(field, @case) is { } demoText && (data.ContainsKey(field.Id) || field.Id == "workplace"))
                data[field.Id] = demoText;
            if (field.Id == "birthDate" && @case.Subject.Facts.BirthDate is { } born)
                data[field.Id] = born.ToIso();
            if (field.Id == "sex" && data.ContainsKey(field.Id))
                data[field.Id] = DemoPeople.SexOfApplicant(@case.Subject.Name);
            if (data[field.Id] is JsonArray rows)
                DemoTexts.FillRows(rows, field, @case);
        }
        return data;
    }
}
