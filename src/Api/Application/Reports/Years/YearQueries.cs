using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reports.Years;

/// <summary>The year of a cell or a committee. It is computed on every visit, and nothing of it is stored.</summary>
[Singleton]
public sealed class YearQueries(YearSources sources, MemberReads reads, ViewContexts views)
{
    /// <summary>
    /// How many years before and after this one can be shown. Rules and calendars are not known beyond that.
    /// </summary>
    public const int YearsAround = 5;

    /// <summary>Returns null if the viewer may not see the unit.</summary>
    /// <param name="unit">null: the viewer's highest</param>
    public async Task<YearView?> FindAsync(
        Viewer viewer,
        int? unit,
        int? year,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (ScopeOf(viewer, unit, year, language, cancel) is not { } scope)
            return null;
        var lines = (await sources.LinesAsync(scope, cancel)).OrderBy(line => line.Due()).ToArray();
        var rows = new YearRows(scope);
        var january = new DateOnly(scope.Year, 1, 1);
        var first = scope.IsCurrent ? YearScope.MonthOf(scope.Today) : january;
        var earlier = lines
            .Where(line => scope.IsCurrent && line.Due() < first && line.Entries.Any(IsStillDue))
            .ToArray();
        var byMonth = lines.Except(earlier).ToLookup(line => YearScope.MonthOf(line.Due()));
        var view = new YearView(
            scope.Context.Organisation(scope.Unit),
            scope.Year,
            [.. earlier.SelectMany(line => rows.Build(line, withMonth: true))],
            [.. Months(first, scope.To)],
            [.. Months(january, first.AddDays(-1))],
            [.. GapsOf(scope)]
        );
        await reads.RecordAsync(viewer, rows.Named.Select(person => person.Value));
        return view;

        bool IsStillDue(YearEntry entry) =>
            entry.State == YearState.Open || entry.IsPending && !(entry.Closes < scope.Today);

        IEnumerable<YearMonth> Months(DateOnly from, DateOnly to)
        {
            for (var month = from; month <= to; month = month.AddMonths(1))
            {
                var ofMonth = byMonth[month].SelectMany(line => rows.Build(line, withMonth: false));
                yield return new(month, [.. ofMonth.OrderBy(row => row.Day ?? DateOnly.MaxValue)]);
            }
        }
    }

    /// <summary>Returns null if the viewer may not see the unit, or if its year has no such line.</summary>
    public async Task<YearLineView?> LineAsync(
        Viewer viewer,
        int? unit,
        int? year,
        string key,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (ScopeOf(viewer, unit, year, language, cancel) is not { } scope)
            return null;
        if ((await sources.LinesAsync(scope, cancel)).Find(line => line.Key == key) is not { } found)
            return null;
        var rows = new YearRows(scope);
        var title = rows.TitleOf(found, withMonth: true);
        var view = new YearLineView(scope.Context.Organisation(scope.Unit), title, [.. rows.Inside(found)]);
        await reads.RecordAsync(viewer, rows.Named.Select(person => person.Value));
        return view;
    }

    private YearScope? ScopeOf(Viewer viewer, int? unit, int? year, Language language, CancellationToken cancel)
    {
        var context = views.Context(viewer, language);
        var shown = QueryValues.Year(year, context.Today);
        if (Math.Abs(shown - context.Today.Year) > YearsAround)
            QueryValues.Refuse("year", $"{context.Today.Year - YearsAround}–{context.Today.Year + YearsAround}");
        return FigureQueries.UnitOf(viewer, unit, context) is { } visibleUnit
            ? sources.ScopeOf(visibleUnit, shown, context, cancel)
            : null;
    }

    private static IEnumerable<YearGap> GapsOf(YearScope scope)
    {
        var context = scope.Context;
        var cellsAddress = $"/organisations/cells?unit={scope.Unit}";
        var byIsCell = scope.WithoutTerm.ToLookup(place => OrganisationTypes.IsCell(scope.TypeOf(place)));
        OrganisationId[] committees = [.. byIsCell[false].Order()];
        if (scope.WithoutDay.Count > 0)
        {
            var gap = Gap(
                new("Chưa ghi ngày họp hằng tháng", "No monthly meeting day"),
                [.. scope.WithoutDay],
                cellsAddress
            );
            if (
                gap.Address is null
                && scope.RecordsDay is { } procedure
                && StartPermissions.OrganisationsFor(procedure, context, scope.Unit).Any()
            )
                gap = gap with { Address = $"/cases/start/{procedure.Id}?organisation={scope.Unit}" };
            yield return gap;
        }
        var noTerm = new Text("Chưa ghi nhiệm kỳ", "No term on record");
        if (byIsCell[true].Any())
            yield return Gap(noTerm, [.. byIsCell[true]], cellsAddress);
        if (committees is [var first, ..])
            yield return Gap(noTerm, committees, $"/organisations/{first}/earlier-records");
        foreach (var lacking in scope.Undated.GroupBy(found => found.Day, found => found.Member))
        {
            var day = context.Say(lacking.Key).LowerFirst();
            var count = lacking.Count();
            var words = context.Say(
                $"Chưa biết ngày {day}: {context.Number(count)} đảng viên",
                $"No date for the {day}: {Plural.Format(count, "member")}"
            );
            yield return new(words, $"/members/{lacking.First().Id}");
        }

        YearGap Gap(Text what, OrganisationId[] places, string address)
        {
            var areCells = OrganisationTypes.IsCell(scope.TypeOf(places[0]));
            var who = places is [var only]
                ? context.OrganisationName(only)
                : context.Say(
                    $"{context.Number(places.Length)} {(areCells ? "chi bộ" : "đảng bộ")}",
                    Plural.Format(places.Length, areCells ? "cell" : "committee")
                );
            var mayEnter = RegisterRights.MayEditMembersOf(scope.Unit, context.Viewer.Person, scope.Tree, scope.Today);
            return new($"{context.Say(what)}: {who}", mayEnter ? address : null);
        }
    }
}
