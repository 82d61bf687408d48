using System.Text.Json;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Tests.WholeSystem.Walkers;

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

    /// <summary>An officer enters the first steps from paper, ten days after they happened.</summary>
    FromPaper,
}

/// <summary>Walks a case in an awkward way. It keeps a ledger of what it enters, and holds the records against it.</summary>
internal sealed class AwkwardWalker
{
    private const int DaysLate = 10;
    private const int DaysPostponed = 14;
    private const string DraftWords = "Nháp chưa gửi";

    private readonly WalkedOffice office;
    private readonly WalkLog log;
    private readonly AwkwardWay way;
    private readonly Walker walker;
    private readonly Ledger ledger;
    private readonly HashSet<string> troubledSteps = [];
    private DateOnly latestDay;

    public AwkwardWalker(WalkedOffice office, WalkLog log, AwkwardWay way, Ledger ledger)
    {
        this.office = office;
        this.log = log;
        this.way = way;
        this.ledger = ledger;
        walker = new Walker(office, log)
        {
            TriesMistakes = false,
            OnTurn = TakeTurnAsync,
            OnSending = ledger.Note,
        };
    }

    /// <summary>How often the case gave the walker a chance to be awkward.</summary>
    public int AwkwardTurns { get; private set; }

    public async Task WalkAsync(Definition procedure, StartingPoint start)
    {
        if (await walker.StartAsync(procedure, start) is not { } id)
            return;
        if (way == AwkwardWay.FromPaper)
            await EnterFromPaperAsync(id);
        await walker.ProcessAsync(id);
        var found = await office.ReadAsync(id);
        log.Step = procedure.Id;
        CheckConfirmations(found);
        var papers = await office.PapersSinceAsync(found, version: 0);
        foreach (var (paper, html) in papers)
        {
            log.Step = $"{procedure.Id}/{paper.Id}";
            if (html.Contains(DraftWords, StringComparison.Ordinal))
                log.Fault("a draft is printed", null);
            foreach (var invented in ledger.InventedIn(paper, html, found))
                log.Fault($"a paper states {invented}", PaperRules.WithoutHandwriting(html));
            // the secretary signs the list of a whole cell, although it has a row for the secretary too
            var listsEverybody = paper.Definition.List && found.State.Occasion?.Period is not null;
            if (way == AwkwardWay.SignerConcerned && !listsEverybody)
                CheckSigner(html, found.State.Subject.Name);
        }
        CheckOrder(papers.Select(printed => printed.Paper), found);
        await CheckTabsAsync(found);
        if (way == AwkwardWay.Late)
            CheckRegister(found);
    }

    /// <summary>Enters as many steps as somebody can who knows nothing of the case, and holds the register against them.</summary>
    private async Task EnterFromPaperAsync(CaseId id)
    {
        var found = await office.ReadAsync(id);
        var tree = office.Reference.Directory;
        var officers = tree
            .AllPosts.Select(post => post.Person)
            .Where(person =>
                PaperEntryRights.IsOfficer(found.State, tree, person, found.State.Organisation, office.Today)
            )
            .Where(person => PaperEntryRights.MayBegin(found.State, found.Definition, tree, person, office.Today));
        if (officers.ToArray() is not [var officer, ..] || !await office.HasAccountAsync(officer))
            return;
        log.Step = $"{found.State.Procedure}/from paper";
        var form = new PaperDossier(
            await walker.OpenAsync(officer, $"/cases/{id}/from-paper"),
            office.Today.AddDays(-DaysLate)
        );
        if (!await form.FillAsFarAsPossibleAsync())
            return;
        ledger.Note(form.Page);
        await form.RecordAsync();
        AwkwardTurns++;

        var entered = await office.ReadAsync(id);
        CheckRegister(entered);
        foreach (
            var (step, _) in entered.State.Visits.Where(visit =>
                visit.Value.By == officer && visit.Value.DoneOnPaperBy is null
            )
        )
            log.Fault("a step from paper does not say who did it", step);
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

    /// <summary>Whether a record has the day on which a person made the entry, although nobody gave that day.</summary>
    private bool IsGuessed(DateOnly day, CaseEntry entry) =>
        entry.Person is not null && day == entry.At.Day && !ledger.Has(day);

    /// <summary>The walker enters its days in order, so a paper that is dated before an earlier one has got another day.</summary>
    private void CheckOrder(IEnumerable<CasePaper> printed, FoundCase found)
    {
        // a form that is printed with an invitation has the day of the meeting
        var papers = printed.Where(paper => paper.Date <= found.Entries[paper.Entry - 1].At.Day).ToArray();
        foreach (var (earlier, later) in papers.Zip(papers.Skip(1)).Where(pair => pair.Second.Date < pair.First.Date))
        {
            log.Step = $"{found.State.Procedure}/{later.Id}";
            log.Fault("a paper is dated before an earlier one", $"{later.Date}, and {earlier.Id} {earlier.Date}");
        }
    }

    private void CheckRegister(FoundCase found)
    {
        foreach (var entry in found.Entries.Where(entry => IsGuessed(entry.At.Day, entry)))
        foreach (var changed in entry.Events.OfType<RegisterChanged>())
        {
            log.Step = $"{found.State.Procedure}/{changed.Step}";
            var effects = JsonSerializer.Serialize(changed.Effects, CaseJson.Options);
            if (effects.Contains($"\"{entry.At.Day:O}\"", StringComparison.Ordinal))
                log.Fault("the register has the day of entry", effects);
        }
    }

    /// <summary>The two tabs give each step the same day. A day that nobody entered is named as the day of entry.</summary>
    private async Task CheckTabsAsync(FoundCase found)
    {
        log.Step = $"{found.State.Procedure}/tabs";
        var reader = await office.BrowserOfAsync(found.Entries.Last(entry => entry.Person is not null).Person!.Value);
        var progress = await LinesAsync("progress", ".is-done", ".step", ".line");
        var content = await LinesAsync("content", ".told", "h3", ".soft .lines");
        foreach (var (step, line) in progress.Where(shown => content.ContainsKey(shown.Key)))
        {
            if (PageDates.In(line).FirstOrDefault() != PageDates.In(content[step]).FirstOrDefault())
                log.Fault($"the tabs date “{step}” differently", $"{line} and {content[step]}");
        }
        // a reader must not learn that a restricted step was entered late
        var known = found.State.Visits.RemoveRange(found.Definition.SecretStepsIn(found.State)).Values;
        if (!known.Any(visit => visit.EventDate < visit.At.Day))
            return;
        var guessed = found.Entries.Where(entry => IsGuessed(entry.At.Day, entry)).Select(entry => entry.At.Day);
        var beginnings = guessed.Distinct().Select(day => $"{PageDates.Write(day)} · ").ToArray();
        foreach (var line in progress.Values.Concat(content.Values))
        {
            if (beginnings.Any(day => line.StartsWith(day, StringComparison.Ordinal)))
                log.Fault("the day of entry is shown as the day of a step", line);
        }

        // returns the line with each step's day, by the step's name; a repeated step is left out
        async Task<Dictionary<string, string>> LinesAsync(string tab, string step, string name, string line)
        {
            var page = new Screen(reader, _ => { });
            await page.OpenAsync($"/cases/{found.State.Id}?tab={tab}");
            return page.All($"{step}:has({line})")
                .GroupBy(shown => Screen.Words(shown.QuerySelector(name)!), shown => shown.QuerySelector(line)!)
                .Where(lines => lines.Count() == 1)
                .ToDictionary(lines => lines.Key, lines => Screen.Words(lines.Single()));
        }
    }

    private async Task<bool> SufferSetbackAsync(Work work)
    {
        if (work.Step is Vote && troubledSteps.Add("a vote"))
            return await TryAsync(work, new(Vote.NotReached) { Change = FormVariant.VoteAgainstAsync });
        if (work.Step is not Meeting || work.Item.Part == Meeting.Convene || !troubledSteps.Add(work.Item.Step))
            return false;
        if (
            !await TryAsync(
                work,
                new(Meeting.Postpone) { Outcome = Meeting.Postpone, Change = page => PostponeAsync(page, work) }
            )
        )
            return false;
        var after = (await office.ReadAsync(work.Case.Id)).State;
        string[] ofMeeting =
        [
            MeetingFields.Roll,
            MeetingFields.Chair,
            MeetingFields.Motions,
            MeetingFields.MeetingDate,
        ];
        foreach (
            var field in ofMeeting.Where(field => !Value.GetValue(after.Visits[work.Item.Step].Data, field).IsEmpty)
        )
            log.Fault("a postponed meeting has a record of what happened", field);
        if (after.WorkItems.Values.Any(item => item.Step == work.Item.Step && item.Returned is not null))
            log.Fault("a postponed meeting is called returned", null);
        return true;
    }

    /// <summary>The form was filled in for a meeting that is then put off.</summary>
    private Task PostponeAsync(Screen page, Work work)
    {
        var finished = work.Case.Parts?.GetValueOrDefault(work.Item.Step)?.Finished ?? [];
        var planned = finished.Max(part => Value.GetValue(part.Data, MeetingFields.PlannedOn).Day);
        var from = planned > office.Today ? planned.Value : office.Today;
        page.Type("f.newDate", PageDates.Write(from.AddDays(DaysPostponed)));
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
            var second = Value.GetValue(done.Data, VoteSheetFields.SecondPerson).Whole;
            if (second is not null && second != done.By.Value && Value.GetValue(done.Data, "confirmation").IsEmpty)
                log.Fault("a count names a confirmer who did nothing", done.Step);
        }
    }
}
