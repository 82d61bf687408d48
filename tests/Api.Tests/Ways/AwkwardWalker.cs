using System.Text.Json;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Procedures.Api.Storage.Secrecy;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Tests.Ways;

/// <summary>The ways in which real cases differ from the examples.</summary>
public enum AwkwardWay
{
    /// <summary>Every step is entered ten days after it happened.</summary>
    Late,

    /// <summary>The case is about the cell's secretary, who usually signs.</summary>
    SignerConcerned,

    /// <summary>Each meeting is first postponed with its form filled in, and the first vote is lost.</summary>
    Setback,

    /// <summary>A draft is left behind at each step that ends automatically.</summary>
    DraftLeft,
}

/// <summary>Walks a case in an awkward way. It keeps a ledger of the days that it enters, and holds the records against what it did.</summary>
internal sealed class AwkwardWalker
{
    private const int DaysLate = 10;
    private const int DaysPostponed = 14;
    private const string DraftWords = "Nháp chưa gửi";

    private readonly WalkedOffice office;
    private readonly WalkLog log;
    private readonly AwkwardWay way;
    private readonly Walker walker;
    private readonly HashSet<DateOnly> enteredDays = [];
    private readonly HashSet<string> troubledSteps = [];
    private DateOnly latestDay;

    public AwkwardWalker(WalkedOffice office, WalkLog log, AwkwardWay way)
    {
        this.office = office;
        this.log = log;
        this.way = way;
        walker = new Walker(office, log)
        {
            TriesMistakes = false,
            OnTurn = TakeTurnAsync,
            OnSending = NoteDays,
        };
    }

    /// <summary>How often the case gave the walker a chance to be awkward.</summary>
    public int AwkwardTurns { get; private set; }

    public async Task WalkAsync(Definition procedure, StartingPoint start)
    {
        if (await walker.StartAsync(procedure, start) is not { } id)
            return;
        await walker.ProcessAsync(id);
        var found = await office.ReadAsync(id);
        log.Step = procedure.Id;
        CheckConfirmations(found);
        foreach (var (paper, html) in await office.PapersSinceAsync(found, version: 0))
        {
            log.Step = $"{procedure.Id}/{paper.Id}";
            var entry = found.Entries.Single(made => made.Number == paper.Entry);
            if (html.Contains(DraftWords, StringComparison.Ordinal))
                log.Fault("a draft is printed", null);
            if (way == AwkwardWay.Late && IsGuessed(paper.Date, entry))
                log.Fault("a paper has the day of entry", $"{paper.Date}");
            // the secretary signs the list of a whole cell, although it has a row for the secretary too
            var listsEverybody = paper.Definition.List && found.State.Occasion?.Period is not null;
            if (way == AwkwardWay.SignerConcerned && !listsEverybody)
                CheckSigner(html, found.State.Subject.Name);
        }
        if (way == AwkwardWay.Late)
            await CheckDaysAsync(found);
    }

    private async Task<bool> TakeTurnAsync(Work work)
    {
        var isTaken =
            work.Item.Pending is null
            && way switch
            {
                AwkwardWay.Late => await TryAsync(work, new("late") { Change = BackdateAsync }),
                AwkwardWay.Setback => await SufferSetbackAsync(work),
                AwkwardWay.DraftLeft => await LeaveDraftAsync(work),
                _ => false,
            };
        return isTaken || await walker.DoAsync(work, FormVariant.Default);
    }

    /// <summary>A form may rightly refuse the awkward input, such as a day before its earliest one. The usual input then follows.</summary>
    private async Task<bool> TryAsync(Work work, FormVariant variant)
    {
        using var before = office.TakeSnapshot();
        if (await walker.DoAsync(work, variant))
        {
            AwkwardTurns++;
            return true;
        }
        await office.ReturnToAsync(before);
        latestDay = office.Today;
        return false;
    }

    private Task BackdateAsync(Screen page)
    {
        var tenDaysAgo = office.Today.AddDays(-DaysLate);
        var day = latestDay > tenDaysAgo ? latestDay : tenDaysAgo;
        var today = PageDates.Write(office.Today);
        foreach (var (name, _) in page.Filled().Where(input => input.Value == today).ToArray())
            page.Type(name, PageDates.Write(day));
        return Task.CompletedTask;
    }

    private void NoteDays(Screen page) =>
        enteredDays.UnionWith(page.Filled().SelectMany(input => PageDates.In(input.Value)));

    /// <summary>Whether a record has the day on which a person made the entry, although nobody gave that day.</summary>
    private bool IsGuessed(DateOnly day, CaseEntry entry) =>
        entry.Person is not null && day == entry.At.Day && !enteredDays.Contains(day);

    private async Task CheckDaysAsync(FoundCase found)
    {
        foreach (var entry in found.Entries.Where(entry => IsGuessed(entry.At.Day, entry)))
        foreach (var changed in entry.Events.OfType<RegisterChanged>())
        {
            log.Step = $"{found.State.Procedure}/{changed.Step}";
            var effects = JsonSerializer.Serialize(changed.Effects, CaseJson.Options);
            if (effects.Contains($"\"{entry.At.Day:O}\"", StringComparison.Ordinal))
                log.Fault("the register has the day of entry", effects);
        }

        var entryDays = found.Entries.Where(entry => IsGuessed(entry.At.Day, entry)).Select(entry => entry.At.Day);
        var unnamed = entryDays.Distinct().Select(day => $"{PageDates.Write(day)} · ").ToArray();
        if (!found.State.Visits.Values.Any(visit => visit.EventDate < visit.At.Day))
            return;
        var reader = await office.BrowserOfAsync(found.Entries.Last(entry => entry.Person is not null).Person!.Value);
        foreach (var tab in (string[])["progress", "content"])
        {
            log.Step = $"{found.State.Procedure}/tab {tab}";
            var page = new Screen(reader, _ => { });
            await page.OpenAsync($"/cases/{found.State.Id}?tab={tab}");
            var lines = page.All(".is-done .line, .soft .lines").Select(Screen.Words);
            if (
                lines.FirstOrDefault(line => unnamed.Any(day => line.StartsWith(day, StringComparison.Ordinal))) is
                { } wrong
            )
                log.Fault("the day of entry is shown as the day of a step", wrong);
        }
    }

    private async Task<bool> SufferSetbackAsync(Work work)
    {
        if (work.Step is Vote && troubledSteps.Add("a vote"))
            return await TryAsync(work, new(Vote.NotReached) { Change = FormVariant.VoteAgainstAsync });
        if (work.Step is not Meeting || work.Item.Part == Meeting.Convene || !troubledSteps.Add(work.Item.Step))
            return false;
        if (!await TryAsync(work, new(Meeting.Postpone) { Outcome = Meeting.Postpone, Change = PostponeAsync }))
            return false;
        var after = (await office.ReadAsync(work.Case.Id)).State;
        string[] ofMeeting =
        [
            MeetingFields.Roll,
            MeetingFields.Chair,
            MeetingFields.Motions,
            MeetingFields.MeetingDate,
        ];
        foreach (var field in ofMeeting.Where(field => !Value.At(after.Visits[work.Item.Step].Data, field).IsEmpty))
            log.Fault("a postponed meeting has a record of what happened", field);
        if (after.WorkItems.Values.Any(item => item.Step == work.Item.Step && item.Returned is not null))
            log.Fault("a postponed meeting is called returned", null);
        return true;
    }

    /// <summary>The form was filled in for a meeting that is then put off.</summary>
    private Task PostponeAsync(Screen page)
    {
        page.Type("f.newDate", PageDates.Write(office.Today.AddDays(DaysPostponed)));
        return Task.CompletedTask;
    }

    private async Task<bool> LeaveDraftAsync(Work work)
    {
        var timer = work.Case.Deadlines.Values.FirstOrDefault(deadline =>
            deadline.WorkItem == work.Item.Id && deadline.Reminder == Deadline.ByItself
        );
        if (timer is null || !troubledSteps.Add(work.Form))
            return false;
        log.Step = work.Form;
        var page = new Screen(await office.BrowserOfAsync(work.Item.Assignees[0].Person), _ => { });
        await page.OpenAsync(work.Address);
        page.TypeAll("textarea[name^='f.']", DraftWords);
        await page.ActAsync("draft");
        await office.WaitUntilAsync(timer.Due);

        AwkwardTurns++;
        var events = (await office.ReadAsync(work.Case.Id)).Entries.SelectMany(entry => entry.Events);
        foreach (var done in events.OfType<WorkItemCompleted>().Where(done => done.WorkItem == work.Item.Id))
        {
            if (done.Data.EnumerateObject().Any(field => Value.From(field.Value).Print() == DraftWords))
                log.Fault("a draft is recorded", $"{done.Data}");
        }
        return true;
    }

    private void CheckSigner(string html, string concerned)
    {
        AwkwardTurns++;
        var blocks = new HtmlParser().ParseDocument(html).QuerySelectorAll(".sign");
        var signed = blocks.Select(block => string.Join(' ', block.Descendants<IText>().Select(Screen.Words)));
        foreach (var block in signed.Where(block => block.Contains("T/M", StringComparison.Ordinal)))
        {
            if ($"{block} ".Contains($"{concerned} ", StringComparison.Ordinal))
                log.Fault("the person concerned signs for a body", block);
        }
    }

    /// <summary>A count that its second person did not confirm in the system must say so.</summary>
    private void CheckConfirmations(FoundCase found)
    {
        foreach (var done in found.Entries.SelectMany(entry => entry.Events).OfType<WorkItemCompleted>())
        {
            var second = Value.At(done.Data, VoteSheetFields.SecondPerson).Whole;
            if (second is not null && second != done.By.Value && Value.At(done.Data, "confirmation").IsEmpty)
                log.Fault("a count names a confirmer who did nothing", done.Step);
        }
    }
}
