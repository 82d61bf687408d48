using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Storms;
using Procedures.Deadlines;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reports.Leading;

/// <summary>A year of admissions with slow officials, who take no notice of any email.</summary>
[Trait("group", "slow")]
public sealed class SlowYearTests(AHost host) : IClassFixture<AHost>
{
    private const int Seed = 121;
    private const int Admissions = 60;
    private const int DaysBetweenAdmissions = 3;
    private const int DaysOfNotice = 3;

    /// <summary>The part of its allowed time that a task takes. Three in eight overrun it.</summary>
    private static readonly double[] Paces = [0.2, 0.4, 0.6, 0.8, 1.0, 1.3, 1.7, 2.5];

    private static readonly Statement ReadMails = new(
        "select person, kind, model, queued_at from outbox where kind in ('morning', 'brief') order by id"
    );

    private readonly Dice dice = new(Seed);
    private readonly Dictionary<(CaseId, int), DateOnly> doneOn = [];
    private readonly Dictionary<(CaseId Case, int Deadline), Limit> limits = [];

    private ReferenceData Current => host.Get<ReferenceDataCache>().Current;

    [Fact]
    public async Task Every_missed_statutory_limit_was_named_to_its_leader_three_working_days_before()
    {
        await host.Factory.Services.SwitchOffAllButAsync(DemoAdmission.Procedure);

        var end = await WorkForAYearAsync();

        var mails = await host.Get<IDatabase>().ListAsync(ReadMails.With(), MailOf);
        var warnings = mails
            .SelectMany(mail => mail.Content.Warnings, (mail, warning) => (mail.To, mail.Content.Day, warning))
            .ToLookup(named => (named.warning.Case, named.warning.Deadline));
        var decided = limits.Where(limit => limit.Value.IsMissed || limit.Value.LastSeen < end).ToDictionary();
        var missed = decided.Where(limit => limit.Value.IsMissed).ToArray();
        var named = decided.Where(limit => warnings.Contains(limit.Key)).ToArray();
        var needless = named.Count(limit => !limit.Value.IsMissed);
        string[] figures =
        [
            $"{decided.Count} statutory limits, {missed.Length} missed, {named.Length} named to a leader",
            $"needless: {needless} of {named.Length} ({100 * needless / named.Length}%)",
            .. decided
                .GroupBy(limit => limit.Value.Of)
                .Select(kind =>
                    $"{kind.Key}: {kind.Count()} limits, {kind.Count(limit => warnings.Contains(limit.Key))} named, "
                    + $"{kind.Count(limit => limit.Value.IsMissed)} missed"
                ),
        ];
        await SentMails.ReportAsync("slow-year.txt", figures);
        TestContext.Current.TestOutputHelper!.WriteLine(string.Join('\n', figures));

        missed.Length.ShouldBeGreaterThan(20);
        missed
            .Where(limit =>
                !warnings[limit.Key]
                    .Any(named => named.Day <= limit.Value.LastDayOfNotice && limit.Value.Leaders.Contains(named.To))
            )
            .Select(limit => $"{limit.Value.Of}, due {limit.Value.Due:O}, in {limit.Key.Case}")
            .ShouldBeEmpty();
        var head = host.Get<DemoActor>().Holder(Roles.CommitteeSecretary, DemoProvince.Province).Person;
        mails
            .Where(mail => mail.To == head)
            .CountBy(mail => $"{mail.Content.Day:yyyy-MM}")
            .ShouldAllBe(month => month.Value <= 6);
    }

    private static (PersonId To, MorningMail Content) MailOf(Row row) =>
        (row.Person(0), (MorningMail)MailJson.Read(row.Text(1), row.DecryptedText(2))!);

    /// <returns>the last working day</returns>
    private async Task<DateOnly> WorkForAYearAsync()
    {
        var cells = DemoAdmission.All.Select(planned => planned.Cell).Distinct().ToArray();
        var days = Enumerable
            .Range(1, 365)
            .Select(DemoProvince.Start.AddDays)
            .Where(Current.Calendars.Province.IsWorkingDay)
            .ToArray();
        foreach (var (index, day) in days.Index())
        {
            await host.MoveClockAsync($"{day:O}");
            if (Math.DivRem(index, DaysBetweenAdmissions) is (< Admissions and var number, 0))
            {
                var request = new DemoAdmission(number + 1, cells[number % cells.Length], 0).Request(day);
                (await host.Get<DemoActor>().OpenAsync(Roles.CellSecretary, request)).ShouldBeTrue();
            }
            foreach (var @case in await RunningCasesAsync())
            {
                NoteLimits(@case, day);
                foreach (var item in @case.WorkItems.Values.Where(item => DayOfCompletion(@case, item) <= day))
                    await host.Get<DemoActor>().CompleteAsync(@case, item, detour: null);
            }
        }
        return days[^1];
    }

    private async Task<IEnumerable<CaseState>> RunningCasesAsync()
    {
        var store = host.Get<OpenCaseStore>();
        var ids = await store.WithinAsync(OrganisationDirectory.Everywhere);
        return (await store.StatesAsync(ids, default)).Values.OrderBy(
            @case => @case.Subject.Name,
            StringComparer.Ordinal
        );
    }

    /// <summary>Work that no statutory limit covers takes a day, so that more cases reach their limits within the year.</summary>
    private DateOnly DayOfCompletion(CaseState @case, WorkItem item)
    {
        if (doneOn.TryGetValue((@case.Id, item.Id), out var known))
            return known;
        var calendar = Current.CalendarOf(@case.Organisation, item.OpenedOn);
        var over = WorkLimits.Compute(item, @case, Current.Definitions.Find(@case.DefinitionVersion)!).All;
        var own = over.FirstOrDefault(limit => limit.Kind == LimitKind.Step);
        var allowed = own is not null && over.Any(limit => limit.Statutory) ? own.DaysLeft(item.OpenedOn, calendar) : 0;
        var days = Math.Max(1, (int)Math.Round(allowed * dice.OneOf(Paces)));
        return doneOn[(@case.Id, item.Id)] = calendar.AddWorkingDays(item.OpenedOn, days);
    }

    private void NoteLimits(CaseState @case, DateOnly day)
    {
        var calendar = Current.CalendarOf(@case.Organisation, day);
        foreach (var deadline in @case.Deadlines.Values.Where(deadline => deadline.Statutory))
        {
            var limit = limits.GetValueOrDefault((@case.Id, deadline.Id)) ?? new(deadline.Of, deadline.Due);
            if (calendar.WorkingDaysBetween(day, deadline.Due) >= DaysOfNotice)
                limit = limit with { LastDayOfNotice = day, Leaders = LeadersOver(@case, day) };
            limits[(@case.Id, deadline.Id)] = limit with { LastSeen = day };
        }
    }

    /// <summary>The other leaders of the assignees' units, and those of the units directly above.</summary>
    private PersonId[] LeadersOver(CaseState @case, DateOnly day)
    {
        var tree = Current.Directory;
        var assignees = @case.WorkItems.Values.SelectMany(item => item.Assignees).ToArray();
        var leaders =
            from assignee in assignees
            from unit in tree.AncestorsAt(assignee.Organisation, day).Take(1).Prepend(assignee.Organisation)
            from role in tree.Roles.Leading
            from holder in tree.Holders(role, unit, day)
            select holder.Person;
        return [.. leaders.Except(assignees.Select(assignee => assignee.Person))];
    }

    private sealed record Limit(string Of, DateOnly Due)
    {
        public DateOnly LastSeen { get; init; }
        public DateOnly? LastDayOfNotice { get; init; }

        /// <summary>Who answered for the work on the last day of notice.</summary>
        public PersonId[] Leaders { get; init; } = [];

        public bool IsMissed => LastSeen > Due;
    }
}
