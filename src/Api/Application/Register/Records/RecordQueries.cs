using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Figures;
using Procedures.Records;
using Procedures.Rules;

namespace Procedures.Api.Application.Register.Records;

/// <summary>Reads records of the kinds that an office has defined, with their figures.</summary>
[Singleton]
public sealed class RecordQueries(
    ReferenceDataCache referenceData,
    KeptRecordStore store,
    PersonStore people,
    CaseClock clock
)
{
    private const int PageSize = 50;

    /// <summary>The kinds that a unit uses. Null for a unit that the viewer does not see, and for an unknown period.</summary>
    public async Task<IReadOnlyList<RecordBookView>?> ReportsAsync(
        Viewer viewer,
        int unit,
        string? period,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (ScopeOf(viewer, new(unit), period, language) is not { } scope)
            return null;
        var kinds = scope.ReferenceData.Rules.OfficeKinds(viewer.Today);
        var reports = await Task.WhenAll(kinds.Select(kind => OpenAsync(viewer, scope, kind.Id, kind.Rule, cancel)));
        return [.. reports.Where(report => report is { IsInUse: true }).Select(report => report!.ToView())];
    }

    /// <summary>Null if the unit, period or kind does not exist, or the viewer may not see it.</summary>
    public async Task<RecordListView?> ListAsync(
        Viewer viewer,
        RecordListQuery query,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (
            ScopeOf(viewer, new(query.Unit), query.Period, language) is not { } scope
            || scope.ReferenceData.Rules.FindOfficeKind(query.Kind, viewer.Today) is not { } kind
            || await OpenAsync(viewer, scope, query.Kind, kind, cancel) is not { } report
        )
            return null;

        if (query.Figure is { } requested && report.Counts.ElementAtOrDefault(requested) is null)
            QueryValues.Refuse("figure");
        if (query.Cursor < 0)
            throw Cursor.Invalid();
        var figure = query.Figure ?? -1;
        var count = report.Counts.ElementAtOrDefault(figure) ?? new(0) { Records = [.. report.Current] };
        var longest = Math.Max(count.Records.Length, count.Parts.Length);
        var skipped = Math.Min(query.Cursor ?? 0, longest);
        var page = count.Records.Reverse().Skip(skipped).Take(PageSize).ToArray();
        var next = skipped + PageSize < longest ? $"{skipped + PageSize}" : null;
        var names = await people.NamesAsync([.. page.SelectMany(report.PeopleIn).Distinct()], cancel);

        var directory = scope.ReferenceData.Directory;
        var view = report.ToView();
        return new(
            view,
            new(query.Unit, directory.LabelOf(scope.Unit).In(language), directory.TypeAt(scope.Unit, viewer.Today)),
            FormPeriods.IdOf(scope.Period),
            [.. report.Columns()],
            [.. page.Select(record => report.RowOf(record, names))],
            next
        )
        {
            Figure = view.Figures.ElementAtOrDefault(figure),
            Parts = [.. count.Parts.Skip(skipped).Take(PageSize).Select(part => report.ViewOf(part.Name, part.Count))],
            Missing = [.. count.Missing.Select(name => name.In(language))],
        };
    }

    /// <summary>Allows only years and half-years. With a free range, a viewer could find the day on which a sanction ended a record.</summary>
    private RecordScope? ScopeOf(Viewer viewer, OrganisationId unit, string? period, Language language)
    {
        var current = referenceData.Current;
        if (current.Directory.Find(unit) is null || !viewer.Sees(current.Directory.PathAt(unit, viewer.Today)))
            return null;
        if (period?.Contains("..", StringComparison.Ordinal) == true)
            return null;
        var requested = period is null ? FigurePeriod.Year(viewer.Today.Year) : FormPeriods.Parse(period);
        return requested is { } days && days.First <= viewer.Today
            ? new(current, unit, days, viewer.Today, language)
            : null;
    }

    private async Task<RecordReport?> OpenAsync(
        Viewer viewer,
        RecordScope scope,
        string id,
        RecordRule kind,
        CancellationToken cancel
    )
    {
        var day = scope.Counted.Last;
        if (!kind.IsRestricted)
        {
            var path = scope.ReferenceData.Directory.PathPrefixAt(scope.Unit, viewer.Today);
            var since = kind.ListsEvents ? scope.Period.First : default;
            var records = await store.WithinAsync(new(id, path, since, kind.EndedBy), day, clock.Now, cancel);
            return new(scope, id, kind, records);
        }
        if (viewer.HidesRestricted || !kind.Readers.Any(post => viewer.Holds(post, scope.Unit)))
            return null;
        return new(scope, id, kind, await store.KeptAsync(new(id, scope.Unit, kind.EndedBy), day, clock.Now, cancel));
    }
}
