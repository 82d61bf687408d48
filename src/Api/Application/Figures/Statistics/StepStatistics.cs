using System.Text.Json.Serialization;
using Procedures.Api.Application.Flowcharts;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Api.Application.Figures.Statistics;

/// <param name="Id">the id with which the version is requested</param>
public sealed record StatisticsVersion(string Id, int Version, bool InForce, bool Shown);

/// <summary>How long a step took.</summary>
/// <param name="MedianWorkingDays">null: none is done yet</param>
/// <param name="LateShare">of those done and those open; 0 to 1</param>
public sealed record StepTimeView(
    string Step,
    string Name,
    int Done,
    int Open,
    decimal? MedianWorkingDays,
    decimal LateShare
)
{
    /// <summary>The 90th percentile of the working days.</summary>
    public int? NineOfTenWorkingDays { get; init; }

    /// <summary>How often it was or is late.</summary>
    public int Late { get; init; }
}

/// <summary>The steps of one version or of all, over the latest of its cases that the viewer may know of.</summary>
/// <param name="Cases">over how many cases</param>
public sealed record StepStatisticsView(
    string Procedure,
    string Name,
    int Version,
    int Cases,
    IReadOnlyList<StatisticsVersion> Versions,
    IReadOnlyList<StepTimeView> Steps
)
{
    /// <summary>Waiting and working time by "step", "unit" and "month".</summary>
    public required IReadOnlyDictionary<string, TimeBarView[]> Bars { get; init; }

    /// <summary>Where the open tasks have waited most; null if none has waited a working day.</summary>
    [JsonIgnore]
    public Bottleneck? Bottleneck => Bottleneck.Of(Handlings);

    /// <summary>There may be older cases, which are not counted.</summary>
    public bool IsCut => Cases == StepTimeStore.MostCases;

    /// <summary>The handlings from which everything is counted.</summary>
    [JsonIgnore]
    public IReadOnlyList<Handling> Handlings { get; init; } = [];
}

/// <summary>Counts how long the steps of a procedure take and how often they are late, over the cases that the viewer may see.</summary>
public sealed class StepStatistics(
    DefinitionVersionStore versions,
    DefinitionStore definitions,
    StepTimeStore times,
    ReferenceDataCache referenceData,
    ViewContexts views
)
{
    /// <summary>The shares of late handlings from which a step counts as "sometimes" and "often" late.</summary>
    public const decimal Sometimes = 0.1m,
        Often = 0.3m;

    /// <returns>null when there is no such version, or it is a draft</returns>
    public async Task<StepStatisticsView?> OfAsync(
        Viewer viewer,
        StatisticsQuery query,
        Language language,
        CancellationToken cancel
    )
    {
        var procedure = query.Procedure;
        var isOfAllVersions = query.Version == StatisticsQuery.AllVersions;
        var version = isOfAllVersions ? null : query.Version;
        if (referenceData.Current.Definitions.IsOff(procedure))
            return null;
        var released = (await versions.OfAsync(procedure, cancel)).Where(stored => !stored.IsDraft).ToArray();
        var selected = version is null
            ? released.FirstOrDefault(stored => stored.Published) ?? released.FirstOrDefault()
            : released.FirstOrDefault(stored => stored.Id == version);
        if (selected is null || definitions.Find(selected.Id)?.ForOutsiders() is not { } definition)
            return null;
        var context = views.Context(viewer, language);
        var top = FigureQueries.UnitOf(viewer, query.Unit, context);
        if (query.Unit is not null && top is null)
            return null;
        var filter = new StepTimeFilter(
            procedure,
            Version: isOfAllVersions ? null : selected.Id,
            Path: query.Unit is { } unit
                ? context.Organisations.ReachAt(new(unit), context.Today)
                : OrganisationDirectory.Everywhere,
            Opened: query.Period is null ? null : FigureQueries.PeriodOf(query.Period, context.Today)
        );
        var (cases, found) = await times.OfAsync(
            filter,
            viewer.ForReads() with
            {
                HidesRestricted = true,
            },
            context.Today,
            cancel
        );
        var handlings = HandlingsOf(found, definition, top, context);
        string[] groupings = [Handling.ByStep, Handling.ByUnit, Handling.ByMonth];
        var steps = handlings.GroupBy(handling => handling.Time.Step).Select(SummariseStep);
        return new StepStatisticsView(
            procedure,
            context.Say(definition.Name),
            selected.Version,
            cases,
            [
                .. released.Select(stored => new StatisticsVersion(
                    stored.Id,
                    stored.Version,
                    stored.Published,
                    stored.Id == selected.Id
                )),
            ],
            [
                .. steps
                    .OrderBy(step => definition.Layout.Spots.GetValueOrDefault(step.Step).Y)
                    .ThenBy(step => definition.Layout.Spots.GetValueOrDefault(step.Step).X)
                    .ThenBy(step => step.Step, StringComparer.Ordinal),
            ]
        )
        {
            Bars = groupings.ToDictionary(by => by, by => TimeBarView.Of(handlings, by, query)),
            Handlings = handlings,
        };
    }

    private static StepTimeView SummariseStep(IGrouping<string, Handling> group)
    {
        int[] days = [.. group.Select(handling => handling.WaitingDays + handling.WorkingDays).OfType<int>().Order()];
        var late = group.Count(handling => handling.Time.Late);
        return new StepTimeView(
            group.Key,
            group.First().StepName,
            days.Length,
            group.Count() - days.Length,
            days.Length == 0 ? null : (days[(days.Length - 1) / 2] + days[days.Length / 2]) / 2m,
            Math.Round((decimal)late / group.Count(), 3)
        )
        {
            NineOfTenWorkingDays = days.Length == 0 ? null : days[(days.Length * 9 + 9) / 10 - 1],
            Late = late,
        };
    }

    /// <summary>A step is counted only if its own version shows it to outsiders. Its name comes from the version that is shown.</summary>
    private Handling[] HandlingsOf(
        IReadOnlyList<StepTime> found,
        Definition shown,
        OrganisationId? top,
        ViewContext context
    )
    {
        var definitionsByVersion = found
            .Select(time => time.Case.DefinitionVersion)
            .Distinct()
            .ToDictionary(id => id, id => definitions.Find(id)?.ForOutsiders());
        var units = found.Select(time => time.Case.Organisation).Distinct().ToDictionary(id => id, UnitOf);
        var visible = found.Where(time => StepOf(time) is not null).ToArray();
        var names = visible
            .DistinctBy(time => time.Step)
            .ToDictionary(
                time => time.Step,
                time => context.Say((shown.Nodes.GetValueOrDefault(time.Step) as HumanStep ?? StepOf(time))!.Label)
            );
        return [.. visible.Select(HandlingOf)];

        HumanStep? StepOf(StepTime time) =>
            definitionsByVersion[time.Case.DefinitionVersion]?.Nodes.GetValueOrDefault(time.Step) as HumanStep;

        OrganisationReference UnitOf(OrganisationId id)
        {
            var ancestors = context.Organisations.AncestorsAt(id, context.Today).Prepend(id);
            return context.Organisation(
                ancestors.FirstOrDefault(unit => context.Organisations.ParentAt(unit, context.Today) == top, id)
            );
        }

        Handling HandlingOf(StepTime time)
        {
            var handling = new Handling(time, names[time.Step], units[time.Case.Organisation], null, null);
            var calendar = context.Calendars.Province;
            if (time.DoneOn is not { } done)
                return handling with
                {
                    OpenDays = Math.Max(0, calendar.WorkingDaysBetween(time.OpenedOn, context.Today)),
                };
            var days = calendar.WorkingDaysBetween(time.OpenedOn, done);
            var working =
                time.TakenOn is { } startedOn && startedOn < done
                    ? Math.Min(days, calendar.WorkingDaysBetween(startedOn, done))
                    : 0;
            return handling with { WaitingDays = days - working, WorkingDays = working };
        }
    }

    /// <summary>Returns the diagram with the times on its steps.</summary>
    public Flowchart Diagram(StepStatisticsView statistics, StatisticsQuery query, Viewer viewer, Language language)
    {
        var definition = definitions
            .Get(statistics.Procedure, statistics.Versions.Single(version => version.Shown).Id)
            .ForOutsiders();
        var context = views.Context(viewer, language);
        var steps = statistics.Steps.ToDictionary(step => step.Step);
        var longest = statistics.Steps.Max(step => step.MedianWorkingDays) ?? 0;
        return new Flowchart(definition, context, node =>
        {
            if (!steps.TryGetValue(node.Id, out var step))
                return new(
                    "ahead",
                    "",
                    node is HumanStep ? context.Say("chưa hồ sơ nào qua", "no cases yet") : "",
                    context.Say(node.Label)
                );
            var days = step.MedianWorkingDays is { } median
                ? StatisticsWords.Days(median, context.Language)
                : context.Say("chưa xong lần nào", "none completed");
            var line =
                $"{StatisticsWords.Times(step, context.Language)} · {StatisticsWords.Late(step.LateShare, context.Language)}";
            return new(
                step.LateShare >= Often ? "often"
                    : step.LateShare >= Sometimes ? "sometimes"
                    : "seldom",
                days,
                line,
                $"{step.Name}: {days}. {line}"
            )
            {
                Times = step.Done,
                Address = query.AddressOf(Handling.ByStep, step.Step),
                Bar = longest == 0 ? 0 : (double)((step.MedianWorkingDays ?? 0) / longest),
            };
        });
    }
}
