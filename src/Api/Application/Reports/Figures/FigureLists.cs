using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Figures;

/// <summary>Lists what a number of the board counts: the people, organisations, villages or cases of a unit that the viewer sees.</summary>
[Singleton]
public sealed class FigureLists(
    BoardFigures board,
    FigureStore store,
    FigureCaseLists cases,
    FigureLockStore locks,
    MemberStore members,
    ViewContexts views
)
{
    public const int DefaultPageSize = 50;

    /// <param name="missing">list those that could be counted but are not, such as village cells without a committee or unanswered
    /// proposals</param>
    /// <returns>null where there is no such list, or none for this viewer</returns>
    public async Task<FigureListView?> FindAsync(
        Viewer viewer,
        string figure,
        int? unitId,
        string? period,
        bool missing,
        string? cursor,
        Language language,
        int size = DefaultPageSize,
        CancellationToken cancel = default
    )
    {
        var context = views.Context(viewer, language);
        if (
            Figure.Find(figure) is not { IsTyped: false } found
            || FigureQueries.UnitOf(viewer, unitId, context) is not { } unit
        )
            return null;
        var wholePeriod = FigureQueries.PeriodOf(period, context.Today);
        var elapsed = wholePeriod.Until(context.Today);
        var view = new FigureListView(
            figure,
            context.Say(found.Name),
            context.Organisation(unit),
            context.Say(wholePeriod.Name),
            0,
            null,
            missing,
            [],
            null
        )
        {
            Head = new(context.Say("Tổ chức", "Organisation"), context.Say("Trực thuộc", "Parent organisation")),
        };
        if (FigureCaseStore.CountsCases(figure))
            return await cases.FindAsync(view, unit, elapsed, cursor, size, context, cancel);
        var paging = new PageRequest(cursor, size);
        if (figure == Figure.Rhythm)
        {
            var path = context.Organisations.PathPrefixAt(unit, context.Today);
            var cellsDueToMeet = (await store.MeetingsAsync(path, wholePeriod, context.Today, cancel)).Owing;
            return ListOrganisations(
                view,
                cellsDueToMeet.Where(cell => cell.Keeps).Select(cell => cell.Cell),
                cellsDueToMeet.Where(cell => !cell.Keeps).Select(cell => cell.Cell),
                paging,
                context
            );
        }
        var register = await board.RegisterAsync(unit, wholePeriod, cancel);
        if (found.IsOfPeople)
        {
            var people = await ListPeopleAsync(view, register, unit, elapsed, paging, context, cancel);
            var figureLock = await locks.FindAsync(unit, wholePeriod, cancel);
            var locked = figureLock?.Figures.GetValueOrDefault(figure).N;
            return people with { Locked = locked == people.Count ? null : (int?)locked };
        }
        return ListForOrganisationFigure(view, register, unit, elapsed, paging, context);
    }

    private static FigureListView ListForOrganisationFigure(
        FigureListView view,
        RegisterFigures register,
        OrganisationId unit,
        FigurePeriod period,
        PageRequest paging,
        ViewContext context
    ) =>
        view.Figure switch
        {
            Figure.VillageHeads or Figure.VillageSecretaries => ListVillages(
                view,
                [.. register.Villages(unit, period.Last)],
                paging,
                context
            ),
            Figure.VillageCommittees => ListOrganisations(
                view,
                register.Organisations(view.Figure, unit, period),
                register
                    .Organisations(Figure.VillageCells, unit, period)
                    .Except(register.Organisations(view.Figure, unit, period)),
                paging,
                context
            ),
            Figure.VacantSeats => ListVacancies(
                view,
                register
                    .Vacancies(unit, period.Last)
                    .ToDictionary(vacancy => vacancy.Organisation, vacancy => (vacancy.Vacant, vacancy.Seats)),
                paging,
                context
            ),
            _ => ListOrganisations(view, register.Organisations(view.Figure, unit, period), null, paging, context),
        };

    /// <summary>Sorts by day, then by person id, so that a page continues where the last one ended even if people were added.</summary>
    private async Task<FigureListView> ListPeopleAsync(
        FigureListView view,
        RegisterFigures register,
        OrganisationId unit,
        FigurePeriod period,
        PageRequest paging,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var (cursor, size) = paging;
        var people = register
            .People(view.Figure, unit, period)
            .Select(entry => (entry.Day, entry.Who.Person, entry.Who.Cell));
        var all = people.Order().ToArray();
        var rows = all.AsEnumerable();
        if (
            Cursor.Read(cursor, 2) is [var day, var person]
            && int.TryParse(day, CultureInfo.InvariantCulture, out var afterDay)
            && int.TryParse(person, CultureInfo.InvariantCulture, out var afterPerson)
        )
            rows = rows.SkipWhile(row => (row.Day.DayNumber, row.Person.Value).CompareTo((afterDay, afterPerson)) <= 0);
        var page = rows.Take(size + 1).ToArray();
        var names = await members.NamesAsync([.. page.Select(entry => entry.Person)], cancel: cancel);
        var hasDay = view.Figure != Figure.Members;
        return view with
        {
            Head = new(
                context.Say("Họ và tên", "Name"),
                context.Say("Chi bộ", "Cell"),
                On: hasDay ? context.Say("Ngày", "Date") : null
            ),
            Count = all.Length,
            Next = page.Length > size ? Cursor.Write(page[size - 1].Day.DayNumber, page[size - 1].Person) : null,
            Items =
            [
                .. page.Take(size)
                    .Select(entry => new FigureRowView(
                        entry.Person.Value,
                        names.GetValueOrDefault(entry.Person) ?? "",
                        context.Organisation(entry.Cell),
                        context.OrganisationWithParents(entry.Cell),
                        hasDay ? entry.Day : null
                    )
                    {
                        Address = $"/members/{entry.Person}",
                    }),
            ],
        };
    }

    /// <param name="others">those that could be counted but are not; null if this does not apply</param>
    private static FigureListView ListOrganisations(
        FigureListView view,
        IEnumerable<OrganisationId> counted,
        IEnumerable<OrganisationId>? others,
        PageRequest paging,
        ViewContext context
    )
    {
        OrganisationId[] all = [.. counted];
        OrganisationId[]? missing = others is null ? null : [.. others];
        var (page, next) = TakePage(view.ShowsMissing && missing is not null ? missing : all, paging, context);
        return view with
        {
            Count = all.Length,
            Missing = missing?.Length,
            Next = next,
            Items = [.. page.Select(id => ToRowView(id, context))],
        };
    }

    private static FigureListView ListVacancies(
        FigureListView view,
        Dictionary<OrganisationId, (int Vacant, int Seats)> vacant,
        PageRequest paging,
        ViewContext context
    )
    {
        var (page, next) = TakePage(vacant.Keys, paging, context);
        return view with
        {
            Head = view.Head with { Said = context.Say("Khuyết", "Vacant") },
            Count = vacant.Count,
            Next = next,
            Items =
            [
                .. page.Select(id => ToRowView(id, context) with { Said = $"{vacant[id].Vacant}/{vacant[id].Seats}" }),
            ],
        };
    }

    /// <summary>Pages by cell, so that the villages of one cell stay on the same page.</summary>
    private static FigureListView ListVillages(
        FigureListView view,
        IReadOnlyCollection<(OrganisationId Cell, Village Village)> all,
        PageRequest paging,
        ViewContext context
    )
    {
        var shown = all.Where(entry => entry.Village.IsCountedIn(view.Figure) != view.ShowsMissing)
            .ToLookup(entry => entry.Cell, entry => entry.Village);
        var (page, next) = TakePage(shown.Select(cell => cell.Key), paging, context);
        var counted = all.Count(entry => entry.Village.IsCountedIn(view.Figure));
        return view with
        {
            Head = new(
                context.Say("Thôn, tổ dân phố", "Village"),
                context.Say("Chi bộ", "Cell"),
                context.Say("Trưởng thôn, tổ trưởng", "Village head")
            ),
            Count = counted,
            Missing = all.Count - counted,
            Next = next,
            Items =
            [
                .. page.SelectMany(cell =>
                    shown[cell]
                        .Select(village =>
                            ToRowView(cell, context) with
                            {
                                Name = village.Name ?? context.OrganisationName(cell),
                                Place = context.OrganisationWithParents(cell),
                                Said = village.Head,
                            }
                        )
                ),
            ],
        };
    }

    private static (IReadOnlyList<OrganisationId> Items, string? Next) TakePage(
        IEnumerable<OrganisationId> all,
        PageRequest paging,
        ViewContext context
    ) =>
        OrganisationQueries.PageAfter(
            all.Order(TreePosition.OrderIn(context.Organisations, context.Today)),
            paging.Cursor,
            paging.Size,
            context.Organisations,
            context.Today
        );

    private static FigureRowView ToRowView(OrganisationId id, ViewContext context) =>
        new(
            null,
            context.OrganisationName(id),
            context.Organisation(id),
            string.Join(", ", context.NamesAbove(id)),
            null
        )
        {
            Address = $"/organisations/{id}",
        };

    private sealed record PageRequest(string? Cursor, int Size);
}
