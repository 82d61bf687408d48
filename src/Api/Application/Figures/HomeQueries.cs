using System.Collections.Frozen;
using System.Globalization;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Campaigns;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.WorkItems;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Figures;
using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Organisations;

namespace Procedures.Api.Application.Figures;

/// <summary>One of the few figures of the first page.</summary>
/// <param name="Number">"787", "20/3.494"</param>
/// <param name="Words">what it is, after the number: "kết nạp năm nay, 43,72 % của 1.800"</param>
/// <param name="Beside">what stands below it; null: nothing</param>
/// <param name="Address">the list behind it</param>
public sealed record HomeFigure(string Id, string Number, string Words, string? Beside, string Address);

/// <summary>A unit with late work below it.</summary>
/// <param name="Holder">who has the latest, with his post</param>
/// <param name="Days">working days that the latest is late</param>
public sealed record LateUnitView(OrganisationReference Unit, string Holder, int Days, int Late, string Address);

/// <summary>What is late in an organisation directly below a leader's own.</summary>
internal sealed record LateBelow(OrganisationId Unit, int Count, DateOnly Since);

/// <summary>What a leader sees first: what is asked of him, a few figures that nobody reports, and who holds up what.</summary>
/// <param name="Work">the most urgent of his own</param>
/// <param name="MoreWork">so many more</param>
public sealed record HomeView(
    OrganisationReference Unit,
    DateTimeOffset At,
    IReadOnlyList<HomeFigure> Figures,
    IReadOnlyList<InboxRowView> Work,
    int MoreWork,
    IReadOnlyList<LateUnitView> Late,
    int MoreLate
)
{
    /// <summary>A host that has just begun still reads the register's people: what is counted of them comes in a moment.</summary>
    public bool IsReading { get; init; }
}

/// <summary>Puts the first page of a leader together. Of need-to-know cases he has what is his own work, and nothing else.</summary>
public sealed class HomeQueries(
    InboxQueries inbox,
    CampaignQueries campaigns,
    FigureStore reads,
    MemberBookCache members,
    FigureEntries entries,
    ProvinceSums sums,
    Views views
)
{
    /// <summary>Nobody waits longer for one figure.</summary>
    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(1);

    private const int MostWork = 5,
        MostUnits = 10,
        Looked = 100;

    /// <summary>Whether it is his first page: he answers for an organisation that has others below it.</summary>
    public static bool IsFor(Viewer viewer, OrganisationDirectory tree) => LedBy(viewer, tree) is not null;

    /// <returns>null for who leads nothing that has organisations below it</returns>
    public async Task<HomeView?> OfAsync(Viewer viewer, Language language, CancellationToken cancel = default)
    {
        var context = views.Context(viewer, language);
        if (LedBy(viewer, context.Organisations) is not { } unit)
            return null;
        var work = await WorkAsync(viewer, language);
        var above = context.Organisations.PathAt(unit, context.Today);
        var late = (await reads.LateAsync(context.Organisations.ReachAt(unit, context.Today), context.Today, cancel))
            .GroupBy(one => UnitOf(one.Path, above, unit))
            .Select(below => new LateBelow(below.Key, below.Sum(one => one.Count), below.Min(one => one.Since)))
            .OrderBy(below => below.Since)
            .ThenByDescending(below => below.Count)
            .ToArray();
        List<HomeFigure> figures = work.Total > 0 ? [WorkFigure(work, context)] : [];
        if (late.Length > 0)
            figures.Add(LateFigure(late, unit, context));
        // the reading goes on when the page is left
        var reading = members.CurrentAsync(default);
        var isRead = await Task.WhenAny(reading, Task.Delay(Soon, cancel)) == reading;
        if (isRead && await AdmittedAsync(await reading, unit, context, cancel) is { } admitted)
            figures.Add(admitted);
        if (await CampaignAsync(viewer, language, context, cancel) is { } campaign)
            figures.Add(campaign);
        if (await MeetingsAsync(unit, context, cancel) is { } meetings)
            figures.Add(meetings);
        return new(
            context.Organisation(unit),
            context.Now.InVietnam,
            figures,
            [.. work.Items.Take(MostWork)],
            Math.Max(0, work.Total - MostWork),
            await HeldAsync([.. late.Take(MostUnits)], unit, context, cancel),
            Math.Max(0, late.Length - MostUnits)
        )
        {
            IsReading = !isRead,
        };
    }

    /// <summary>The highest organisation for whose work he answers and that is no cell.</summary>
    private static OrganisationId? LedBy(Viewer viewer, OrganisationDirectory tree) =>
        viewer
            .Posts.Where(post =>
                post.May.Contains(PostRight.Lead)
                && tree.Find(post.Organisation) is not null
                && !OrganisationTypes.IsCell(tree.TypeAt(post.Organisation, viewer.Today))
            )
            .OrderBy(post => post.Path.Length)
            .ThenBy(post => post.Organisation)
            .Select(post => (OrganisationId?)post.Organisation)
            .FirstOrDefault();

    /// <summary>His own work and that of his post, the most urgent first.</summary>
    private async Task<(IReadOnlyList<InboxRowView> Items, int Total)> WorkAsync(Viewer viewer, Language language)
    {
        var mine = await inbox.InboxAsync(
            viewer,
            new InboxQuery(InboxQueries.Mine, Size: Looked) { WithQueue = true },
            language,
            people: false
        );
        return (mine.Items, mine.Total);
    }

    private static HomeFigure WorkFigure((IReadOnlyList<InboxRowView> Items, int Total) work, ViewContext context)
    {
        var today = work.Items.Count(item => item.Deadline is { } deadline && deadline.Due <= context.Today);
        return new(
            "work",
            FigureNumber.Written(work.Total),
            context.Say("việc chờ đồng chí", work.Total == 1 ? "item waits for you" : "items wait for you"),
            today == 0
                ? null
                : context.Say($"{today} việc đến hạn hôm nay hoặc đã quá hạn", $"{today} due today or late"),
            "/work"
        );
    }

    /// <summary>In which organisation directly below a case lies; a case of the organisation itself lies there.</summary>
    /// <param name="above">the way to the unit</param>
    private static OrganisationId UnitOf(string path, string above, OrganisationId unit) =>
        path.Length > above.Length
        && int.TryParse(
            path.AsSpan(above.Length, path.IndexOf('/', above.Length) - above.Length),
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var id
        )
            ? new(id)
            : unit;

    private static HomeFigure LateFigure(LateBelow[] late, OrganisationId unit, ViewContext context)
    {
        var (all, most) = (late.Sum(one => one.Count), late.MaxBy(one => one.Count)!);
        return new(
            "late",
            FigureNumber.Written(all),
            context.Say("việc quá hạn", all == 1 ? "item is late" : "items are late"),
            late.Length == 1 && most.Unit == unit
                ? null
                : context.Say(
                    $"{FigureNumber.Written(most.Count)} việc ở {context.Organisations.NameOf(most.Unit)}",
                    $"{FigureNumber.Written(most.Count)} at {context.Organisations.NameOf(most.Unit, true)}"
                ),
            LateAddress(unit)
        );
    }

    /// <summary>Who has the latest of each.</summary>
    private async Task<IReadOnlyList<LateUnitView>> HeldAsync(
        LateBelow[] late,
        OrganisationId unit,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var holders = await reads.HoldersAsync(
            [
                .. late.Select(below =>
                    (context.Organisations.PathAt(below.Unit, context.Today), below.Unit == unit, below.Since)
                ),
            ],
            cancel
        );
        return
        [
            .. late.Select(
                (below, at) =>
                    new LateUnitView(
                        context.Organisation(below.Unit),
                        Holder(holders[at], below.Unit, context),
                        // late over days off alone is one day late
                        Math.Max(1, context.CalendarOf(below.Unit).WorkingDaysBetween(below.Since, context.Today)),
                        below.Count,
                        LateAddress(below.Unit, itself: below.Unit == unit)
                    )
            ),
        ];
    }

    /// <param name="itself">only its own cases: those below stand in lines of their own</param>
    private static string LateAddress(OrganisationId unit, bool itself = false) =>
        Addresses.With(
            "/deadlines",
            ("state", "late"),
            ("organisation", unit.ToString()),
            ("itself", itself ? "true" : null)
        );

    /// <summary>"Vũ Minh Long, cán bộ tổ chức"; of several the first.</summary>
    private static string Holder(IReadOnlyList<PersonId> holders, OrganisationId unit, ViewContext context)
    {
        if (holders.Count == 0)
            return "";
        var person = holders[0];
        var post = context
            .Organisations.PostsOf(person, context.Today)
            .OrderBy(post => context.Organisations.IsWithin(post.Organisation, unit, context.Today) ? 0 : 1)
            .FirstOrDefault();
        var name = person == context.Viewer.Person ? context.Say("Đồng chí", "You") : context.NameOf(person);
        return (post is null ? name : $"{name}, {context.RoleWithin(post.Role)}")
            + (
                holders.Count > 1
                    ? context.Say($" và {holders.Count - 1} người khác", $" and {holders.Count - 1} more")
                    : ""
            );
    }

    private async Task<HomeFigure?> AdmittedAsync(
        MemberBook people,
        OrganisationId unit,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var (year, book) = (
            FigurePeriod.YearTo(context.Today),
            new RegisterFigures(people, context.Organisations, FrozenDictionary<OrganisationId, CellProfile>.Empty)
        );
        if (!book.IsKnown(unit, year))
            return null;
        var target = (await entries.OfAsync(unit, cancel))
            .FirstOrDefault(entry =>
                entry is { Kind: FigureEntry.Target, Figure: Figure.Admitted } && entry.Period == year.TargetYear
            )
            ?.Number;
        var admitted = new FigureNumber(book.CountsOf(unit, year).Admitted, target);
        var before = book.IsKnown(unit, year.YearBefore) ? book.CountsOf(unit, year.YearBefore).Admitted : (int?)null;
        return new(
            "admitted",
            FigureNumber.Written(admitted.N!.Value),
            admitted.Percent is { } percent
                ? context.Say(
                    $"kết nạp năm nay, {percent} của {FigureNumber.Written(target!.Value)}",
                    $"admitted this year, {percent} of {FigureNumber.Written(target.Value)}"
                )
                : context.Say("kết nạp năm nay", "admitted this year"),
            before is { } then
                ? context.Say(
                    $"cùng ngày năm trước {FigureNumber.Written(then)}",
                    $"{FigureNumber.Written(then)} by this day last year"
                )
                : null,
            FigureQueries.ListAddress(Figure.Admitted, unit, year.TargetYear)
        );
    }

    /// <summary>The campaign that runs; of several the latest.</summary>
    private async Task<HomeFigure?> CampaignAsync(
        Viewer viewer,
        Language language,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var running = (await campaigns.MainAsync(viewer, null, language, cancel)).Items.FirstOrDefault(one =>
            one.State == CampaignStates.Running && one.Scope > 0
        );
        return running is null
            ? null
            : new(
                "campaign",
                new FigureNumber(running.Done, running.Scope).Words.Vi,
                context.Say($"{running.Name}, {running.Share}", $"{running.Name}, {running.Share}"),
                running.Late > 0
                    ? context.Say(
                        $"{FigureNumber.Written(running.Late)} chậm",
                        $"{FigureNumber.Written(running.Late)} late"
                    )
                    : null,
                Addresses.With($"/campaigns/{running.Id}", ("step", running.Step))
            );
    }

    private async Task<HomeFigure?> MeetingsAsync(OrganisationId unit, ViewContext context, CancellationToken cancel)
    {
        var path = context.Organisations.ReachAt(unit, context.Today);
        var year = FigurePeriod.Year(context.Today.Year);
        var counts = await sums.OfUnitAsync(unit, year, () => reads.MeetingsAsync(path, year, context.Today, cancel));
        return counts is not { Month: Period month, Met: { Percent: { } percent } met }
            ? null
            : new(
                "meetings",
                context.Say(met.Words),
                context.Say($"chi bộ đã họp {month.Name.Vi}, {percent}", $"cells met in {month.Name.En}, {percent}"),
                counts.Pausing > 0
                    ? context.Say(
                        $"{FigureNumber.Written(counts.Pausing)} chi bộ nghỉ hai tháng liền",
                        $"{FigureNumber.Written(counts.Pausing)} did not meet for two months"
                    )
                    : null,
                Addresses.With(
                    "/meetings",
                    ("year", context.Today.Year.ToString(CultureInfo.InvariantCulture)),
                    ("show", month.Id),
                    ("organisation", unit.ToString())
                )
            );
    }
}
