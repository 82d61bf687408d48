using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>The texts of boards and their lists.</summary>
internal static class CampaignWords
{
    public static string DescribeState(string state, ViewContext context) =>
        state switch
        {
            CampaignStates.Preparing => context.Say("Đang lập danh sách", "Preparing the list"),
            CampaignStates.Opening => context.Say("Đang mở hồ sơ", "Opening cases"),
            CampaignStates.Stopped => context.Say("Đã dừng mở hồ sơ", "Launch stopped"),
            CampaignStates.Running => context.Say("Đang thực hiện", "In progress"),
            _ => context.Say("Đã kết thúc", "Ended"),
        };

    /// <summary>
    /// "Đến 17 giờ ngày 15/04/2027: 20/3.494 chi bộ hoàn thành đại hội, đạt 0,57 %". A time with minutes is written "17 giờ 05".
    /// </summary>
    public static string Headline(Campaign campaign, Tally total, ViewContext context)
    {
        var counted = Counted(campaign);
        var moment = MomentOf(context);
        var fraction = total.Share.FractionIn(context.Language);
        var percent = total.Share.PercentIn(context.Language);
        return context.Say(
            $"Đến {moment.Vi}: {fraction} {counted.Vi}, đạt {percent}",
            $"As of {moment.En}: {fraction} {counted.En}, {percent}"
        );
    }

    /// <summary>The headline without its figure: "chi bộ hoàn thành đại hội đến 17 giờ ngày 15/04/2027".</summary>
    public static string Counted(Campaign campaign, ViewContext context)
    {
        var counted = Counted(campaign);
        var moment = MomentOf(context);
        return context.Say($"{counted.Vi} đến {moment.Vi}", $"{counted.En} as of {moment.En}");
    }

    private static Text Counted(Campaign campaign) =>
        campaign.Counted ?? new Text("hồ sơ hoàn thành", "cases completed");

    private static Text MomentOf(ViewContext context)
    {
        var at = context.Now.InVietnam;
        var day = context.Now.Day.Print();
        return new(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{at.Hour} giờ{(at.Minute == 0 ? "" : $" {at:mm}")} ngày {day}"
            ),
            $"{at:HH:mm} on {day}"
        );
    }

    public static string? DescribeScopeChanges(Tally total, ViewContext context)
    {
        if (total.Added == 0 && total.Removed == 0)
            return null;
        var launched = context.Number(total.ScopeAtLaunch);
        var now = context.Number(total.Scope);
        var changes = new List<string>();
        if (total.Added > 0)
            changes.Add(context.Say($"thêm {context.Number(total.Added)}", $"{context.Number(total.Added)} added"));
        if (total.Removed > 0)
            changes.Add(
                context.Say($"bớt {context.Number(total.Removed)}", $"{context.Number(total.Removed)} removed")
            );
        var listed = string.Join(", ", changes);
        return context.Say(
            $"Phạm vi lúc phát động {launched}, {listed}, nay {now}",
            $"Scope at launch: {launched}, {listed}, now {now}"
        );
    }

    /// <summary>A due date that is the same for all sub-cases is shown in the column's header.</summary>
    public static IReadOnlyList<ColumnView> Milestones(Campaign campaign, StoredCampaign stored, ViewContext context) =>
        [
            .. campaign.Milestones.Select(milestone => new ColumnView(
                milestone.Id,
                context.Say(milestone.Label),
                milestone.Due is null ? null : context.Say(milestone.LateWords),
                DueOf(milestone.Due, stored),
                campaign
                    .Milestones.TakeWhile(earlier => earlier != milestone)
                    .FirstOrDefault(earlier =>
                        earlier.When is null
                        && milestone.When is null
                        && earlier.Of == milestone.Of
                        && earlier.Reached.SequenceEqual(milestone.Reached)
                    )
                    ?.Id
            )
            {
                IsOfSome = milestone.When is not null,
                IsDone = milestone == DoneMilestone(campaign),
            }),
        ];

    /// <summary>Returns the milestone of the step on which the "done" condition depends. The board shows the done count in its place.</summary>
    private static Milestone? DoneMilestone(Campaign campaign)
    {
        string[] steps =
        [
            .. (campaign.Done?.References ?? [])
                .Where(reference => reference.Name.StartsWith("visits.", StringComparison.Ordinal))
                .Select(reference => reference.Name["visits.".Length..]),
        ];
        return campaign.Milestones.FirstOrDefault(milestone =>
            milestone.When is null && milestone.Reached.Any(steps.Contains)
        );
    }

    /// <summary>Lists why sub-cases are no longer done, by the step that caused it.</summary>
    public static IReadOnlyList<ReasonView> UndoneReasons(
        Campaign campaign,
        Tally total,
        DefinitionCatalogue definitions,
        ViewContext context
    ) =>
        [
            .. total
                .Undone.Where(pair => pair.Value > 0)
                .Select(pair => new ReasonView(
                    pair.Key,
                    context.Say(
                        campaign
                            .Opens.Select(opens =>
                                definitions.Latest(opens.Procedure)?.Nodes.GetValueOrDefault(pair.Key)?.Label
                            )
                            .FirstOrDefault(label => label is not null)
                            ?? new Text(pair.Key)
                    ),
                    pair.Value
                )),
        ];

    /// <summary>Returns the due date if it depends only on the launching case.</summary>
    public static DateOnly? DueOf(Term? due, StoredCampaign stored) =>
        stored.Launch.PathOf(due) is { } path ? Value.From(stored.Launch.Given[path]).Day : null;

    /// <summary>
    /// Returns the results that the workflow defines. If there are none, returns the results with which cases have
    /// ended, as their procedure names them.
    /// </summary>
    public static IReadOnlyList<ColumnView> Results(
        Campaign campaign,
        Tally total,
        DefinitionCatalogue definitions,
        ViewContext context
    )
    {
        var closings = ClosingReasons
            .All.Where(reason => total.Results.GetValueOrDefault(reason) > 0)
            .Select(reason => new ColumnView(reason, context.Say(ClosingReasons.NameOf(reason)!)));
        return [.. DefinedResults(campaign, total, definitions, context).UnionBy(closings, column => column.Id)];
    }

    private static IReadOnlyList<ColumnView> DefinedResults(
        Campaign campaign,
        Tally total,
        DefinitionCatalogue definitions,
        ViewContext context
    )
    {
        if (!campaign.Results.IsEmpty)
            return [.. campaign.Results.Select(result => new ColumnView(result.Id, context.Say(result.Label)))];
        var ends = campaign
            .Opens.SelectMany(opens => definitions.Latest(opens.Procedure)?.Nodes.Values.OfType<FinishNode>() ?? [])
            .DistinctBy(finish => finish.Result)
            .ToDictionary(finish => finish.Result, finish => finish.Label);
        return ends.Count <= 1
            ? []
            :
            [
                .. total
                    .Results.Keys.Where(result => ends.ContainsKey(result) || !ClosingReasons.All.Contains(result))
                    .Select(result => new ColumnView(
                        result,
                        ends.TryGetValue(result, out var label) ? context.Say(label) : result
                    )),
            ];
    }

    /// <summary>
    /// Lists why rows have no case, the most frequent reason first. Reasons that differ from row to row are shown only in the list.
    /// </summary>
    public static IReadOnlyList<ReasonView> ExclusionReasonsOf(Campaign campaign, Tally total, ViewContext context)
    {
        var known = campaign
            .Excluded.Where(exclusion => total.Reasons.GetValueOrDefault(exclusion.Id) > 0)
            .Select(exclusion => new ReasonView(
                exclusion.Id,
                context.SayWithRuleValues(exclusion.Label),
                total.Reasons[exclusion.Id]
            ))
            .ToList();
        var others = total.Excluded - known.Sum(reason => reason.Count);
        if (others > 0)
            known.Add(new("", context.Say("Không mở được hồ sơ", "Case could not be opened"), others));
        return [.. known.OrderByDescending(reason => reason.Count)];
    }

    public static SubCaseView Build(
        ListedSubCase item,
        Campaign campaign,
        IReadOnlyDictionary<CaseId, OpenWork> work,
        IReadOnlyList<Definition?> definitions,
        ViewContext context
    )
    {
        var row = item.Row;
        var open = row.CaseId is { } id ? work.GetValueOrDefault(id) : null;
        var definition = definitions.ElementAtOrDefault(ScopeKey.From(row.Row).Opens);
        var (words, tone) = StatusOf(row, campaign, context);
        var name = item.Name
            ?? (row.Person is { } person ? context.BareNameOf(person) : context.Organisations.NameOf(row.Organisation));
        return new(
            row.CaseId?.ToString(),
            item.Number,
            context.CaseName(name, row.Organisation, row.Person),
            context.Organisation(row.Organisation),
            row.State,
            words,
            tone,
            open is null || definition is null ? null : StepOf(open, definition, context),
            open is { IsMasked: false, Assignee: { } assignee } ? context.NameOf(assignee) : null,
            [
                .. campaign.Milestones.Select(
                    (milestone, at) =>
                        new MilestoneStateView(milestone.Id, row.Milestones[at].Due, row.Milestones[at].Reached)
                ),
            ]
        )
        {
            IsBehind =
                row.State is SubCaseRow.Open or SubCaseRow.Done or SubCaseRow.Ended
                && campaign
                    .Milestones.Index()
                    .Any(indexed =>
                        row.Milestones[indexed.Index] is { Reached: null, Due: { } day }
                        && day < context.Today
                        && (
                            indexed.Item.IsOfCell
                            || !OrganisationTypes.IsCell(context.Organisation(row.Organisation).Type)
                        )
                    ),
            Work = open is { IsOwn: true } ? open.Key.ToString() : null,
            Sheet = open is { IsOwn: true } ? open.Sheet : null,
            DaysLeft =
                row.State == SubCaseRow.Open && row.NextDue is { } due && due >= context.Today
                    ? context.CalendarOf(row.Organisation).WorkingDaysBetween(context.Today, due)
                    : null,
        };
    }

    /// <summary>
    /// Returns the name of the case's step. A viewer who may not know a restricted step gets its neutral name, if it
    /// has one.
    /// </summary>
    private static string? StepOf(OpenWork open, Definition definition, ViewContext context) =>
        !open.IsMasked ? CaseLabels.Step(open.Step, definition, context).Name
        : (definition.Nodes.GetValueOrDefault(open.Step) as HumanStep)?.Neutral is { } neutral ? context.Say(neutral)
        : null;

    /// <summary>Returns the status in one sentence: what is late and by how long, or when something is due, or the result.</summary>
    private static (string Words, string Tone) StatusOf(SubCaseRow row, Campaign campaign, ViewContext context)
    {
        switch (row.State)
        {
            case SubCaseRow.Planned:
                return (context.Say("Chưa mở hồ sơ", "No case yet"), "");
            case SubCaseRow.Removed:
                var ground = context.Say(ScopeGrounds.NameOf(row.Reason ?? "")).ToLowerInvariant();
                return (context.Say($"Đã đưa ra: {ground}", $"Removed: {ground}"), "paused");
            case SubCaseRow.Excluded:
                return (
                    campaign.Excluded.FirstOrDefault(exclusion => exclusion.Id == row.Reason) is { } reason
                        ? context.SayWithRuleValues(reason.Label)
                        : row.Reason ?? "",
                    "paused"
                );
        }
        if (row.State == SubCaseRow.Ended && ClosingReasons.NameOf(row.Result) is { } closing)
            return (context.Say(closing), row.Result == ClosingReasons.Lapsed ? "late" : "paused");
        return StatusByMilestones(row, campaign, context);
    }

    private static (string Words, string Tone) StatusByMilestones(
        SubCaseRow row,
        Campaign campaign,
        ViewContext context
    )
    {
        var calendar = context.CalendarOf(row.Organisation);
        // A milestone of the committee above is shown as late for that committee, not for the cell.
        var late = campaign
            .Milestones.Select((milestone, at) => (milestone, day: row.Milestones[at]))
            .Where(entry =>
                !entry.milestone.IsAbove
                && entry.day is { Due: not null }
                && (entry.day.Reached ?? context.Today) > entry.day.Due
            )
            .Select(entry =>
                (
                    Words: context.Say(entry.milestone.LateWords),
                    Days: Math.Max(
                        1,
                        calendar.WorkingDaysBetween(entry.day.Due!.Value, entry.day.Reached ?? context.Today)
                    ),
                    Open: entry.day.Reached is null
                )
            )
            .ToArray();
        if (late.FirstOrDefault(entry => entry.Open) is { Words: not null } overdue)
            return (
                context.Say(
                    $"{overdue.Words}, quá hạn {overdue.Days} ngày làm việc",
                    $"{overdue.Words}, {Plural.Format(overdue.Days, "working day")} overdue"
                ),
                "late"
            );
        if (row.State == SubCaseRow.Done)
            return (
                row.DoneOn is { } on
                    ? context.Say($"Hoàn thành {on:dd/MM}", $"Done {on:dd/MM}")
                    : context.Say("Hoàn thành", "Done"),
                "done"
            );
        if (late.Length > 0)
            return (late[^1].Words, "late");
        if (row.State == SubCaseRow.Ended)
            return (
                campaign.Results.FirstOrDefault(defined => defined.Id == ResultKey.Read(row.Result ?? "").Result)?.Label
                    is { } result
                    ? context.Say(result)
                    : context.Say("Đã kết thúc", "Ended"),
                "paused"
            );
        if (row.NextDue is not { } due)
            return (context.Say("Đang thực hiện", "In progress"), "");
        var daysLeft = calendar.WorkingDaysBetween(context.Today, due);
        return (
            daysLeft == 0
                ? context.Say("Hạn hôm nay", "Due today")
                : context.Say($"Còn {daysLeft} ngày làm việc", $"{Plural.Format(daysLeft, "working day")} left"),
            daysLeft <= 2 ? "soon" : ""
        );
    }
}
