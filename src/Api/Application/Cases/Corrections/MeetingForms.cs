using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Meetings.Sittings;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Corrections;

/// <summary>Adds the rest of a meeting to the form in which the meeting, or one of its votes, is corrected.</summary>
[Singleton]
public sealed class MeetingForms(MeetingRecords records, CaseStore cases, ViewContexts views)
{
    /// <param name="typed">the current values of the form</param>
    /// <returns>null if the step is neither a meeting with votes nor a vote at one</returns>
    public async Task<SittingFormView?> BuildAsync(
        Viewer viewer,
        CaseId id,
        string step,
        Language language,
        JsonElement? typed = null
    )
    {
        var state = (await cases.StatesAsync(viewer.ForReads(), [id])).GetValueOrDefault(id);
        if (state?.Visits.GetValueOrDefault(step)?.Body is null)
            return null;
        var context = views.Context(viewer, language);
        var correctedStep = new MeetingStep(state, views.Definition(state), step);
        if (await records.MeetingOfAsync(correctedStep, context.Viewer) is { } meeting)
        {
            var rollLabel = context.Say("Điểm danh, số người có mặt", "The attendance, or the number present");
            return new(Body: "", Typed: null) { OtherRecords = [PartOf(meeting, rollLabel, context)] };
        }
        if (correctedStep.AsSitting is not { } sitting)
            return null;

        var votes = await records.VotesOfAsync(sitting, context.Viewer);
        var rows = ItemRows.List(typed);
        var counted =
            from listed in sitting.Items.Index()
            where !listed.Item.WithoutObjection
            join vote in votes on listed.Item.Case equals vote.State.Id
            where vote.Node is Vote && vote.State.Visits.ContainsKey(vote.Step)
            let line = SittingItemView.From(listed.Item, context) with
            {
                Position = listed.Item.PlaceAt(listed.Index),
            }
            select new ItemFormView(line, ItemTreatments.Separate)
            {
                Fields = CountsOf(vote, rows.GetValueOrDefault(line.Id), context),
            };
        var countLabel = context.Say("Số phiếu của một hồ sơ", "The votes on a case");
        return new(sitting.Step.Body.Kind, Typed: null)
        {
            Votes = [.. counted],
            OtherRecords = [.. votes.Select(vote => PartOf(vote, countLabel, context))],
        };
    }

    private static MeetingPartView PartOf(MeetingStep other, string words, ViewContext context) =>
        new(other.State.Id, other.Step, words, $"{other.State.Number} · {context.CaseName(other.State)}");

    private static IReadOnlyList<FieldView> CountsOf(MeetingStep vote, JsonElement typed, ViewContext context)
    {
        var recorded = vote.Visit.Data;
        var counts = vote.Node.Fields.Where(field =>
            SittingFields.Counts.Contains(field.Id) && !Value.GetValue(recorded, field.Id).IsEmpty
        );
        var values = FormSources.None with { Values = FormFields.Overlay(recorded, typed) };
        return FieldViews.Build([.. counts.Select(field => field with { ShownWhen = null })], values, context);
    }
}
