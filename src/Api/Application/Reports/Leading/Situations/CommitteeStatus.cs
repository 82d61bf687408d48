using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Reports.Leading.Duties;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reports.Leading.Situations;

/// <summary>A committee's current status. The dashboard and the weekly brief take their news from here.</summary>
internal sealed class CommitteeStatus
{
    public required Overview Top { get; init; }
    public required DutyStatus Duties { get; init; }
    public required IReadOnlyList<UnlaunchedDuty> Unlaunched { get; init; }
    public required FollowUpResults FollowUps { get; init; }
    public required IReadOnlyList<CampaignListView> Campaigns { get; init; }

    /// <summary>The campaign with most cases behind a milestone; null if none is running.</summary>
    public required CampaignIndicator? Campaign { get; init; }

    /// <summary>The figures of the last brief of each month. Only the trend charts need them.</summary>
    public required IReadOnlyList<WeekFigures> MonthEnds { get; init; }

    public HeatMap Heat =>
        field ??= new(
            Top,
            [.. new Indicator?[] { Meetings, Admissions, Late, Campaign }.OfType<Indicator>()],
            FollowUps
        );

    public FollowUpTally? FollowUpTally => FollowUps.TallyOf(Top.Unit);

    private MeetingIndicator Meetings => new(Top, Duties.Use);
    private AdmissionIndicator Admissions => new(Top, Duties.Use);
    private OverdueIndicator Late => new(Top, Duties.Use, MonthEnds);

    /// <summary>
    /// Everything that is wrong today, whether or not it is new. Statutory deadlines come first, and then the most
    /// serious of the rest.
    /// </summary>
    public IReadOnlyList<NewsLine> News(PersonId reader)
    {
        var lapsed = Duties.Lapses.Latest(Top.Unit, Top.Context.Today.AddDays(-Top.Metrics.Thresholds.LapseDays));
        NewsLine?[] statutory = [StatutoryNews.DescribeMissed(Top), StatutoryNews.DescribeNear(Top, Duties)];
        NewsLine?[] otherNews =
        [
            Meetings.News(Heat.IsInNews),
            Admissions.News(Heat.IsInNews),
            .. Heat.News(),
            Heat.NewsOfAllPoor(),
            .. Unlaunched.Select(duty => DutyNews.Build(duty, Top, reader)),
            .. lapsed.Select(duty => DutyNews.Build(duty, Top)),
            Late.IsReportedElsewhere(Heat.IsInNews) ? null : Late.News(Heat.IsInNews),
            Campaign?.News(Heat.IsInNews),
        ];
        return
        [
            .. statutory.OfType<NewsLine>(),
            .. otherNews.OfType<NewsLine>().OrderByDescending(line => line.Signal),
        ];
    }

    public SituationView View(PersonId reader) => new(News(reader), FollowUpTally, Heat.Weakest(), Heat.Tiles());
}
