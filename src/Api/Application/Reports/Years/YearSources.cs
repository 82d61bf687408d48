using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Api.Application.Reports.Figures.Locks;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Timers;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Figures.Locks;
using Procedures.Organisations;
using Procedures.Requests;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Reports.Years;

/// <summary>
/// Reads the data for a unit's year: the workflows, the register and the cases. Restricted procedures are left out.
/// </summary>
[Singleton]
public sealed class YearSources(
    IDatabase database,
    ReferenceDataCache referenceData,
    YearCaseStore yearCases,
    CaseStore cases,
    OpeningStore records,
    DueWorkStore members,
    FigureLockStore locks
)
{
    internal YearScope ScopeOf(OrganisationId unit, int year, ViewContext context, CancellationToken cancel)
    {
        var loader = new FactLoader(queries => database.ReadAsync(cancel, queries), context.Now);
        return new(unit, year, context, referenceData.Current.Facts(), loader);
    }

    internal async Task<List<YearLine>> LinesAsync(YearScope scope, CancellationToken cancel)
    {
        Definition[] all =
        [
            .. referenceData.Current.Definitions.Published.Where(definition => !definition.Class.IsNeedToKnow()),
        ];
        var recurring = all.Select(definition => RecurringLines.Build(definition, all, scope))
            .OfType<RecurringLines>()
            .ToArray();
        var daily = all.Where(definition => definition.Start.Daily is not null).ToArray();
        var congresses = all.Where(Outlook.BeginsTerm).ToArray();
        scope.Cases = await CasesAsync(
            scope,
            recurring,
            [.. daily, .. congresses, .. all.Where(DatedLines.IsSitting)],
            cancel
        );
        var states = await StatesAsync(scope, all, cancel);
        var announced = AnnouncedDays(states);

        var lines = new List<YearLine>();
        foreach (var procedure in recurring)
        {
            var lacksDay = await FindUnitsWithoutDayAsync(procedure, scope, cancel);
            lines.AddRange((await procedure.LinesAsync(lacksDay)).Select(line => WithAnnouncedDays(line, announced)));
        }
        foreach (var definition in daily)
        {
            var start = definition.Start.Daily!;
            var candidates = await MembersAsync(start, scope, cancel);
            lines.AddRange(DatedLines.ListForMembers(definition, start, candidates, referenceData.Current, scope));
        }
        var terms = await records.RecordsAsync(RecordKinds.Congress, scope.Within, cancel);
        lines.AddRange(congresses.SelectMany(definition => DatedLines.ListForTerms(definition, terms, scope)));
        var shown = recurring.Select(procedure => procedure.Definition).Concat(daily).Concat(congresses);
        foreach (
            var procedureCases in scope.Cases.ExceptBy(shown.Select(definition => definition.Id), group => group.Key)
        )
        {
            // The workflow of an answer is nested in another workflow, so find it through one of its cases.
            if (referenceData.Current.Definitions.Find(procedureCases.Last().Version) is not { } definition)
                continue;
            lines.AddRange(
                definition.RequestRole == RequestRole.Asks
                    ? DatedLines.ListForRequests(definition, states, scope)
                    : DatedLines.ListForCases(definition, announced, scope)
            );
        }
        lines.AddRange(await FormsAsync(scope, cancel));
        return lines;
    }

    private async Task<ILookup<string, YearCase>> CasesAsync(
        YearScope scope,
        RecurringLines[] recurring,
        Definition[] dated,
        CancellationToken cancel
    )
    {
        var reader = scope.Context.Viewer.ForReads();
        var path = scope.Tree.PathAt(scope.Unit, scope.Today);
        string[] recurringIds = [.. recurring.Select(procedure => procedure.Definition.Id)];
        string[] datedIds = [.. dated.Select(definition => definition.Id)];
        // a case can open long before its period
        var since = scope.From.AddYears(-1);
        var found = await yearCases.ListAsync(
            reader,
            path,
            !scope.IsWide,
            [.. recurringIds, .. datedIds],
            since,
            cancel
        );
        if (scope.IsWide)
        {
            var periods = recurring.SelectMany(procedure => procedure.Periods).Select(period => period.Id).Distinct();
            found.AddRange(await yearCases.CountBelowAsync(reader, path, recurringIds, [.. periods], cancel));
            found.AddRange(await yearCases.OpenBelowAsync(reader, path, datedIds, cancel));
        }
        return found.ToLookup(row => row.Procedure);
    }

    /// <summary>Reads the open meetings and requests, whose days are in their forms.</summary>
    private Task<IReadOnlyDictionary<CaseId, CaseState>> StatesAsync(
        YearScope scope,
        Definition[] all,
        CancellationToken cancel
    )
    {
        var ids =
            from definition in all
            let isMeeting = definition.Start.OpensByItself && definition.HumanSteps.Any(step => step is Meeting)
            where isMeeting || DatedLines.IsSitting(definition) || definition.RequestRole == RequestRole.Asks
            from row in scope.Cases[definition.Id]
            where row.IsOpen && (!scope.IsWide || row.Organisation == scope.Unit)
            select row.Id;
        var reader = scope.Context.Viewer.ForReads() with { HidesRestricted = true };
        return cases.StatesAsync(reader, [.. ids.OfType<CaseId>()], cancel);
    }

    private Dictionary<CaseId, DateOnly> AnnouncedDays(IReadOnlyDictionary<CaseId, CaseState> states)
    {
        var days = new Dictionary<CaseId, DateOnly>();
        foreach (var (id, state) in states)
            if (
                referenceData.Current.Definitions.Find(state.DefinitionVersion) is { } definition
                && MeetingDays.AnnouncedDay(state, definition) is { } day
            )
                days.Add(id, day);
        return days;
    }

    private static YearLine WithAnnouncedDays(YearLine line, Dictionary<CaseId, DateOnly> announced)
    {
        YearEntry WithAnnouncedDay(YearEntry entry) =>
            entry.Cases is [{ Id: { } id }] && announced.TryGetValue(id, out var day)
                ? entry with
                {
                    Due = day,
                    HasDay = true,
                }
                : entry;
        return line with { Entries = [.. line.Entries.Select(WithAnnouncedDay)] };
    }

    /// <summary>
    /// Finds the organisations that have not recorded their day. The engine plans with the rule's usual day for them,
    /// but the year does not show that guess.
    /// </summary>
    private async Task<Func<OrganisationId, bool>> FindUnitsWithoutDayAsync(
        RecurringLines procedure,
        YearScope scope,
        CancellationToken cancel
    )
    {
        var lacking = new HashSet<OrganisationId>();
        foreach (var (kind, value) in procedure.Planning)
        {
            scope.RecordsDay ??= referenceData.Current.Definitions.Published.FirstOrDefault(definition =>
                Outlook.WritesRecordValue(definition, kind, value)
                && definition.Start.For.Contains(scope.TypeOf(scope.Unit))
            );
            var found = await records.RecordsAsync(kind, scope.Within, cancel);
            foreach (var place in scope.Within)
            {
                ImmutableArray<RegisterRecord> unitRecords = [.. found[place]];
                scope.Facts.Add(new RecordsFact(kind, null, place), unitRecords);
                if (unitRecords is not [.., var latest] || Value.GetValue(latest.Data, value).IsEmpty)
                    lacking.Add(place);
            }
        }
        return lacking.Contains;
    }

    /// <summary>
    /// For a wide scope, reads only the members in the state that the start condition requires. Reads nobody if the
    /// condition requires no state.
    /// </summary>
    private async Task<IEnumerable<MemberRecord>> MembersAsync(
        DailyStart daily,
        YearScope scope,
        CancellationToken cancel
    )
    {
        if (!scope.IsWide)
            return await scope.AskAsync(() => Outlook.MembersOf(scope.Facts, scope.Within, scope.Today));
        if (DailyOpening.StateRequiredBy(daily.Members) is not { } state)
            return [];
        return await members
            .MembersAsync(state, scope.Today, cancel)
            .Where(member => scope.Within.Contains(member.Cell))
            .ToListAsync(cancel);
    }

    /// <summary>The report forms that the unit locks after each half-year.</summary>
    private async Task<List<YearLine>> FormsAsync(YearScope scope, CancellationToken cancel)
    {
        var lines = new List<YearLine>();
        FigurePeriod[] periods =
        [
            FigurePeriod.Year(scope.Year - 1),
            FigurePeriod.HalfYear(scope.Year, 1),
            FigurePeriod.Year(scope.Year),
        ];
        foreach (
            var period in periods.Where(period => ReportingUnits.IsReportingUnit(scope.Unit, scope.Tree, period.Last))
        )
        {
            if (period.Last < scope.From.AddDays(-1) || period.Last > scope.To)
                continue;
            var day = DueLocks.DueDateOf(scope.Unit, period, scope.Context);
            var isLocked = period.Last <= scope.Today && await locks.FindAsync(scope.Unit, period, cancel) is not null;
            var isMissed = !isLocked && day < scope.Today && FormPeriods.Due(scope.Today) != period;
            if (isMissed || !scope.Shows(day, isPending: false))
                continue;
            var id = FormPeriods.IdOf(period);
            var entry = new YearEntry(scope.Unit, day, isLocked ? YearState.Done : YearState.Ahead)
            {
                HasDay = true,
                Address = $"/figures?tab=forms&unit={scope.Unit}&period={id}",
            };
            var name = new Text($"Chốt biểu thống kê {period.Name.Vi}", $"Lock the report forms for {period.Name.En}");
            lines.Add(new($"forms.{id}", name, null, [entry]));
        }
        return lines;
    }
}
