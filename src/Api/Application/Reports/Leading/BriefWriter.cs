using Procedures.Api.Application.Reports.Leading.Situations;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>Writes a unit's weekly brief from its current figures and those of the week before.</summary>
internal sealed class BriefWriter(CommitteeStatus situation, WeekFigures? lastWeek)
{
    public const int MaxNeeds = 3;

    private readonly Overview overview = situation.Top;
    private readonly ViewContext context = situation.Top.Context;
    private readonly OverdueGroup[] lateUnits = situation.Top.Late.ByResponsibleUnit(new(situation.Top.Unit));
    private readonly RunningCampaignView[] campaigns = situation.Top.Campaigns(situation.Campaigns);

    /// <summary>What next week's brief compares with.</summary>
    public WeekFigures Snapshot()
    {
        var figures = Figures().Select(figure => (WeekKeys.Create(figure), figure.Number.N!.Value));
        var units = lateUnits
            .Where(group => !group.Filter.HeldAbove)
            .Select(group => (WeekKeys.ForOverdueAt(group.Filter.Unit), (long)group.Items.Count));
        return new(context.Today, figures.Concat(units).ToDictionary());
    }

    /// <param name="tasks">the most urgent of the reader's own work</param>
    /// <param name="taskCount">how many tasks the reader has in total</param>
    public Brief Write(PersonId reader, IReadOnlyList<BriefLine> tasks, int taskCount)
    {
        var news = situation.News(reader);
        var notInNews = ProblemsBelow(reader).Where(line => news.All(newsLine => newsLine.Address != line.Address));
        BriefLine[] problemsBelow = [.. notInNews.Take(MaxNeeds)];
        // The reader's own work comes first, but one place is left for a problem in a lower unit.
        BriefLine[] ownLines = [.. tasks.Take(problemsBelow.Length > 0 ? MaxNeeds - 1 : MaxNeeds)];
        ImmutableArray<BriefLine> needs = [.. ownLines.Concat(problemsBelow).Take(MaxNeeds)];
        ImmutableArray<BriefLine> changes =
        [
            .. Changes().OrderByDescending(line => line.IsPressing),
            .. GoodNews().Take(1),
        ];
        var monday = Weeks.MondayOf(context.Today);
        var moment = DisplayFormat.Timestamp(context.Now.InVietnam, context.Language);
        var changesTitle = lastWeek is null
            ? context.Say("Tình hình hiện nay", "Current status")
            : context.Say($"Thay đổi từ ngày {lastWeek.Day:dd/MM}", $"Changes since {lastWeek.Day:dd/MM}");
        return new(
            Unit: context.Organisation(overview.Unit).Name,
            Week: context.Say($"Tuần {monday:dd/MM}", $"Week of {monday:dd/MM}"),
            Headline: HeadlineOf(news, changes),
            AsOf: context.Say($"Số liệu lúc {moment}", $"Figures as of {moment}"),
            Needs: new(
                context.Say($"{needs.Length} việc cần đồng chí", $"Needs your attention ({needs.Length})"),
                needs
            ),
            Changes: new(changesTitle, changes)
        )
        {
            MoreWork =
                taskCount > ownLines.Length
                    ? context.Say(
                        $"Xem cả {taskCount} việc chờ đồng chí",
                        $"View all your tasks ({Numbers.Format(taskCount).En})"
                    )
                    : null,
            News = news,
            Urged = situation.FollowUpTally,
        };
    }

    private string HeadlineOf(IReadOnlyList<NewsLine> news, ImmutableArray<BriefLine> changes)
    {
        if (news.Count > 0)
            return news[0].Lead;
        if (!changes.IsEmpty)
            return $"{changes[0].Title}: {changes[0].State}";
        return overview.LateFigure.Number.N is > 0 and var late
            ? context.Say(
                $"Vẫn còn {late} việc quá hạn",
                $"{Plural.Format(late, "task is", "tasks are")} still overdue"
            )
            : context.Say("Số liệu không đổi", "No change in the figures");
    }

    /// <summary>
    /// The unit with the most overdue tasks, then the campaigns that are not on schedule, then further units. It omits
    /// what the news already reports.
    /// </summary>
    private IEnumerable<BriefLine> ProblemsBelow(PersonId reader)
    {
        // units with the same count keep the order of the headlines
        var byWeakness = situation.Heat.UnitsByWeakness().ToList();
        var ordered = lateUnits
            .OrderByDescending(group => group.Items.Count)
            .ThenBy(group => byWeakness.IndexOf(group.Filter.Unit));
        BriefLine[] units =
        [
            .. ordered
                .Where(group => !group.Items.All(item => item.IsAssignedTo(reader) || item.IsStatutory))
                .Where(group => !situation.Heat.IsInNews(group.Filter.Unit, UnitFigure.Late))
                .Take(MaxNeeds)
                .Select(LineOf),
        ];
        var delayed =
            from campaign in campaigns
            from delay in campaign.Delays.Take(1)
            let note = context.Say($"Đã xong {campaign.Done.Number}", $"{campaign.Done.Number} done")
            select new BriefLine(campaign.Name, note, delay.Words, OpenLabel, delay.Address!, IsPressing: true);
        return units.Take(1).Concat(delayed).Concat(units.Skip(1));
    }

    private BriefLine LineOf(OverdueGroup group)
    {
        var count = Numbers.Format(group.Items.Count).Vi;
        var state = context.Say(
            $"{count} việc quá hạn, lâu nhất {group.Days} ngày làm việc",
            $"{Plural.Format(group.Items.Count, "overdue task")} (longest delay: {Plural.Format(group.Days, "working day")})"
        );
        var followUp = group.Filter.Unit == overview.Unit ? null : situation.FollowUps.NoteOn(group.Filter.Unit);
        return new(
            group.PlaceName(context),
            SituationWords.JoinNonEmpty(OverdueWords.DescribeCause(group, overview.Late, context), followUp),
            state,
            group.Filter.HeldAbove ? OpenLabel : context.Say("Đôn đốc", "Follow up"),
            group.Filter.Address,
            IsPressing: true
        );
    }

    /// <summary>A figure that was not in last week's brief counts as a change, unless it is zero.</summary>
    private IEnumerable<BriefLine> Changes()
    {
        foreach (var figure in Figures())
        {
            var earlier = LastWeekValue(WeekKeys.Create(figure));
            var change = figure.Number.N - (earlier ?? 0);
            if (change == 0)
                continue;
            var now = context.Say(figure.Number.Words);
            if (figure.Id == Figure.Admitted)
                now += context.Say(" người", " admitted");
            var state = earlier is { } number ? $"{context.Number(number)} → {now}" : now;
            var lapsed = figure.Id == UnitFigure.Late ? LapsedSinceLastBrief(overview.Unit) : 0;
            var note = lapsed > 0 ? LapseNote(lapsed) : NoteOf(figure);
            yield return new(
                context.Say(figure.Name),
                note?.In(context.Language) ?? "",
                state,
                OpenLabel,
                figure.Address ?? $"/?unit={overview.Unit}",
                IsPressing: change * figure.Direction < 0 || lapsed > 0
            );
        }
    }

    private Text? NoteOf(UnitFigure figure) =>
        figure.Note ?? (figure.Id == Figure.Admitted ? TargetViews.Verdict(overview) : null);

    /// <summary>A lapsed task is no longer overdue, so the count falls although nobody did the task.</summary>
    private int LapsedSinceLastBrief(OrganisationId unit) =>
        lastWeek is null ? 0 : situation.Duties.Lapses.CountSince(unit, lastWeek.Day);

    private static Text LapseNote(int count) =>
        new(
            $"Chưa kể {Numbers.Format(count).Vi} việc đã bị bỏ lỡ, không phải đã làm xong",
            $"Excludes {Plural.Format(count, "task")} that lapsed without being completed"
        );

    private IEnumerable<BriefLine> GoodNews() =>
        from child in overview.Below
        let earlier = LastWeekValue(WeekKeys.ForOverdueAt(child.Unit))
        where child.Exists && earlier > 0 && child.LateFigure.Number.N == 0 && LapsedSinceLastBrief(child.Unit) == 0
        orderby earlier descending
        select new BriefLine(
            context.Organisation(child.Unit).Name,
            "",
            context.Say("Đã hết việc quá hạn", "All overdue tasks cleared"),
            OpenLabel,
            $"/?unit={child.Unit}",
            IsPressing: false
        );

    private IEnumerable<UnitFigure> Figures()
    {
        var done = campaigns
            .Select(campaign => campaign.Done)
            .Select(view => new UnitFigure(view.Id, new(view.Name), new(view.N, view.Of), view.Address)
            {
                Direction = 1,
            });
        return overview.Figures.Concat(done).Where(figure => figure.Number.IsKnown);
    }

    private string OpenLabel => context.Say("Xem", "View");

    private long? LastWeekValue(string key) =>
        lastWeek is not null && lastWeek.Numbers.TryGetValue(key, out var number) ? number : null;
}
