using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Reports.Leading.Situations;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Digests;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>The brief with the dashboard's charts, for its Word and PDF files.</summary>
public sealed record IllustratedBrief(Brief Brief, SituationView Situation);

/// <summary>The weekly brief for leaders of committees. It never mentions restricted tasks.</summary>
[Singleton]
public sealed class Briefs(
    SituationQueries situations,
    WeekFigureStore weeks,
    MorningStore mornings,
    DigestStore cases,
    ViewSummaries savedViews,
    ReferenceDataCache referenceData,
    ViewContexts views
)
{
    /// <summary>Returns the brief with the current figures. Null for somebody who leads no committee.</summary>
    public async Task<IllustratedBrief?> FindAsync(Viewer viewer, Language language)
    {
        var context = views.Context(viewer, language);
        if (Leadership.CommitteeOf(viewer, context.Organisations) is not { } unit)
            return null;
        var situation = await situations.ReadAsync(unit, context);
        var ownTasks = await mornings.TasksOfAsync(viewer.Person);
        var brief = await WriteAsync(
            await CreateWriterAsync(situation),
            viewer.Person,
            ownTasks,
            isForEmail: false,
            language
        );
        return new(brief, situation.View(viewer.Person));
    }

    /// <summary>Counts the province once for all these units, and keeps their figures for the next week.</summary>
    internal async Task<Dictionary<OrganisationId, BriefWriter>> BeginWeekAsync(
        IReadOnlySet<OrganisationId> committees,
        OverdueTasks late
    )
    {
        var writers = new Dictionary<OrganisationId, BriefWriter>();
        if (committees.Count == 0)
            return writers;
        foreach (var situation in await situations.ReadAsync(committees, late))
            writers[situation.Top.Unit] = await CreateWriterAsync(situation);
        await weeks.SaveAsync(writers.Select(writer => (writer.Key, writer.Value.Snapshot())));
        return writers;
    }

    /// <param name="ownTasks">the most urgent first</param>
    internal async Task<Brief> WriteAsync(
        BriefWriter writer,
        PersonId reader,
        IEnumerable<OwnWork> ownTasks,
        bool isForEmail,
        Language language
    )
    {
        var current = referenceData.Current;
        var context = views.Context(views.ProvinceReader(), language);
        OwnWork[] ordinary = [.. ownTasks.Where(work => !work.Restricted)];
        OwnWork[] urgent = [.. ordinary.Take(BriefWriter.MaxNeeds)];
        var summaries = await cases.SummariesAsync(urgent.Select(work => work.Case));
        var viewer = Viewer.Create(account: "", reader, userName: "", name: "", current.Directory, context.Today);
        var reports = await savedViews.InBriefAsync(viewer, isForEmail, language);
        return writer.Write(reader, [.. urgent.Select(LineOf)], ordinary.Length) with
        {
            Reports = reports.IsEmpty ? null : new(context.Say(SituationWords.SavedViews), reports),
        };

        BriefLine LineOf(OwnWork work)
        {
            var summary = summaries[work.Case];
            var definition = current.Definitions.Find(summary.DefinitionVersion)!;
            var deadline = BindingDeadlines.FindForRow(work.Limits.Binding, summary.Organisation, definition, context);
            return new(
                Title: CaseLabels.Step(work.Step, definition, context).Name,
                Note: context.CaseName(summary),
                State: deadline?.Words ?? "",
                Button: context.Say("Mở việc", "Open"),
                Address: $"/work-items/{new WorkItemKey(work.Case, work.Item)}",
                IsPressing: work.Due <= context.Today
            );
        }
    }

    private async Task<BriefWriter> CreateWriterAsync(CommitteeStatus situation) =>
        new(situation, await weeks.BeforeAsync(situation.Top.Unit, Weeks.MondayOf(situation.Top.Context.Today)));
}
