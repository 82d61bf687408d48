using System.Text.Json;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Tests.WholeSystem.RealOffices;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Tests.WholeSystem.Walkers;

/// <summary>
/// Processes cases through the HTML pages, as the people who get the work. It reads the stored case only to know whose turn it is,
/// and to judge what the pages say.
/// </summary>
internal sealed class Walker(WalkedOffice office, WalkLog log)
{
    private const int MostMoves = 150;

    /// <summary>
    /// If a campaign has more steps in total, the walker works in one sub-case and lets the others expire.
    /// </summary>
    private const int MostStepsOfSubCases = 150;

    /// <summary>A step that comes again and again is left by another outcome after so many visits.</summary>
    private const int MostRounds = 4;

    private const int MostCorrections = 8;

    private const string Applicant = "Người Mẫu Một";
    private const string Reason = "Vì việc chung";

    /// <summary>Is shown every form before the walker fills it in.</summary>
    public Action<Work, Screen?> OnArrival { get; set; } = (_, _) => { };

    /// <summary>Is shown every form as HTML twice: filled in, and after it was sent with one mistake.</summary>
    public Action<Work, string, string>? OnMistake { get; init; }

    /// <summary>Does a step in place of the example. False: the case cannot go on.</summary>
    public Func<Work, Task<bool>>? OnTurn { get; init; }

    /// <summary>Is shown every page as it loads.</summary>
    public Action<Screen>? OnPage { get; set; }

    /// <summary>Is shown every form as it is sent.</summary>
    public Action<Screen>? OnSending { get; init; }

    /// <summary>Each form is first sent too early, saved as a draft and so on: see <see cref="FormProbes"/>.</summary>
    public bool TriesMistakes { get; init; } = true;

    /// <summary>Types two lines into the comment and into every long text of the example, and reads the papers too.</summary>
    public bool TypesLines { get; init; }

    /// <summary>False: a <see cref="Newcomer"/> fills in the forms, and takes only the main path.</summary>
    public bool HasExamples { get; init; } = true;

    /// <summary>Counts what the walk costs its people.</summary>
    public Effort? Effort { get; init; }

    /// <summary>Is chosen where a start page offers it. Null: the running period.</summary>
    public string? Period { get; set; }

    public Task<CaseId?> StartAsync(Definition procedure, StartingPoint ground, string applicant = Applicant) =>
        StartAsync(procedure, ground.Organisation, ground.Member, applicant);

    /// <summary>Starts a case from the start list, as the first person who is offered it. Null: nobody can.</summary>
    public async Task<CaseId?> StartAsync(
        Definition procedure,
        OrganisationId organisation,
        PersonId? member,
        string applicant = Applicant
    )
    {
        log.Step = "start";

        var address = $"/cases/start/{procedure.Id}";
        foreach (var starter in HoldersOf(procedure.Start.Who, organisation))
        {
            var page = await OpenAsync(starter, "/cases/start");
            if (page.Find($"a[href='{address}']") is null)
                continue;
            await page.OpenAsync(
                address
                    + (procedure.SubjectKind == Subject.Member ? $"?member={member}" : $"?organisation={organisation}")
            );
            if (procedure.RequestRole is not null)
                return await AskUnitsAsync(page);
            if (page.Find($"a[href$='period={Period}']") is { } period)
                await page.OpenAsync(period.GetAttribute("href")!);
            if (
                page.Find("[name=_handler][value=start]")?.Closest("form")?.QuerySelector("button.main")
                is not { } start
            )
                continue;
            if (procedure.SubjectKind != Subject.Member && !page.Type("organisation", $"{organisation}"))
                continue;
            page.Type("name", applicant);
            page.Type("birthDate", "17/05/1990");
            await page.PressAsync(start);
            if (page.Errors is null)
                return CaseAt(page.Address);
            log.Fault("what is offered is refused", page.Errors);
        }
        return null;
    }

    /// <summary>A request is written and sent on a page of its own.</summary>
    private async Task<CaseId?> AskUnitsAsync(Screen page)
    {
        if (!page.Type("questions[0].text", "Số hộ nghèo"))
            return null;
        page.Type("name", "Số liệu cơ sở");
        page.Type("due", office.Today.AddDays(4).Print());
        await page.PressAsync(page.Find(".ask-units button.main")!);
        if (page.Errors is null)
            return CaseAt(page.Address);
        log.Fault("what is offered is refused", page.Errors);
        return null;
    }

    /// <summary>Takes the main path. False: the case got stuck.</summary>
    /// <param name="isEnough">stops the walk before the case has ended</param>
    public async Task<bool> ProcessAsync(CaseId id, Func<CaseState, bool>? isEnough = null)
    {
        for (var move = 0; move < MostMoves; move++)
        {
            var @case = (await office.ReadAsync(id)).State;
            if (@case.IsClosed || isEnough?.Invoke(@case) == true)
                return true;
            if (!await MoveAsync(id))
                return false;
        }
        log.Fault("the case does not end", null);
        return false;
    }

    public async Task<Work[]> WorkInAsync(CaseId id)
    {
        var found = await office.ReadAsync(id);
        return [.. found.State.WorkItems.Values.Select(item => new Work(found.State, found.Definition, item))];
    }

    /// <summary>Does the next thing that a case waits for.</summary>
    public async Task<bool> MoveAsync(CaseId id)
    {
        var @case = (await office.ReadAsync(id)).State;
        if (@case.Faults.FirstOrDefault() is { } parked)
        {
            log.Fault("the case has a fault", parked.Fault);
            return false;
        }
        var open = await WorkInAsync(id);
        if (@case.Status == CaseStatus.Suspended)
            return await ActOnCaseAsync(@case, "resume");
        // a side path comes first: the main work may depend on it
        var work = open.Where(work => !work.WaitsForSubCases)
            .OrderBy(work => @case.Tokens[work.Item.Token].Host is null)
            .FirstOrDefault();
        // answers that are asked for beside it would come too late
        var campaign = open.FirstOrDefault(work => work.WaitsForSubCases);
        if (work is not null && campaign?.Step is not Consultation)
            return await (OnTurn?.Invoke(work) ?? DoAsync(work, FormVariant.Default));
        await office.WaitUntilAsync(office.Today);
        if (campaign is not null && !await DoSubCasesAsync(campaign))
            return false;
        if ((await office.ReadAsync(id)).State.Version == @case.Version)
            await office.WaitUntilAsync(
                @case
                    .Deadlines.Values.Select(deadline => deadline.Due)
                    .Where(day => day > office.Today)
                    .DefaultIfEmpty(office.Today.AddMonths(3))
                    .Min()
            );
        return true;
    }

    private async Task<bool> DoSubCasesAsync(Work campaign)
    {
        OnArrival(campaign, null);
        var busy = await office.BusySubCasesAsync(campaign.Case.Id);
        var endsInTime = campaign.Step.Campaign!.Until is not null;
        var stepsOfEach = busy is [var first, ..]
            ? (await office.ReadAsync(first)).Definition.Nodes.Values.Count(node => node is HumanStep)
            : 0;
        var mayBeLeft = endsInTime && busy.Length * stepsOfEach > MostStepsOfSubCases;
        foreach (var subCase in mayBeLeft ? busy[..1] : busy)
        {
            var goesOn = mayBeLeft
                ? await MoveAsync(subCase)
                : await ProcessAsync(subCase, state =>
                    state.WorkItems.IsEmpty || state.Parent!.Progress?.Done is not null
                );
            if (!goesOn)
                return false;
        }
        await office.WaitUntilAsync(office.Today);
        return true;
    }

    /// <summary>Fills in a step and sends it. False: it was refused.</summary>
    public async Task<bool> DoAsync(Work work, FormVariant turn)
    {
        log.Step = work.Form;
        if (await HolderOfAsync(work) is not { } holder)
        {
            log.Fault("nobody with an account has the work", null);
            return false;
        }
        var page = await OpenAsync(holder, work.Address);
        PageRules.BeforeDeciding(page, work, log);
        OnArrival(work, page);
        if (turn == FormVariant.Default && await ClearObstacleAsync(page) is { } cleared)
            return cleared;
        var wasWarned = page.Find(".obstacle") is not null;
        var errors = HasExamples ? await SendExampleAsync(page, work, turn) : await SendAsNewcomerAsync(page, work);
        if (errors is not null)
        {
            log.Refusals[$"{work.Item.Step}:{turn.Name}"] = errors;
            if (turn == FormVariant.Default && !wasWarned)
                log.Fault("the form is refused", errors);
            return false;
        }
        log.Sent++;
        var after = await office.ReadAsync(work.Case.Id);
        PageRules.AfterSending(page, work, after, log);
        await ReadPapersAsync(after, work.Case.Version);
        return true;
    }

    private async Task ReadPapersAsync(FoundCase found, int since)
    {
        foreach (var (paper, html) in await office.PapersSinceAsync(found, since))
            PaperRules.Check(paper, html, found, log);
    }

    /// <summary>Does what the page says must come first: another case, or a later day. Null: it names neither.</summary>
    private async Task<bool?> ClearObstacleAsync(Screen page)
    {
        if (page.Find(".obstacle a") is { } link)
            return await MoveAsync(CaseAt(link.GetAttribute("href")!));
        var last = PageDates.In(page.TextOf(".obstacle")).DefaultIfEmpty().Max();
        if (last < office.Today)
            return null;
        await office.WaitUntilAsync(last == office.Today ? last.AddDays(1) : last);
        return true;
    }

    private async Task<string?> SendExampleAsync(Screen page, Work work, FormVariant turn)
    {
        if (TriesMistakes && log.Probed.Add(work.Form))
            await ProbeAsync(page, work);
        await FillAsync(page, work, turn);
        if (TypesLines)
            page.TypeAll("textarea:not(:empty), textarea[name=comment]", PageRules.TwoLines);
        return await SendAsync(page, work);
    }

    private async Task<string?> SendAsNewcomerAsync(Screen page, Work work)
    {
        var newcomer = new Newcomer(page, office.Today);
        ChooseOutcome(page, work, FormVariant.Default);
        await newcomer.FillAsync();
        for (var corrections = 0; ; corrections++)
        {
            ChooseOutcome(page, work, FormVariant.Default);
            var errors = await SendAsync(page, work);
            if (errors is null || corrections == MostCorrections)
                return errors;
            await newcomer.CorrectAsync();
        }
    }

    private async Task ProbeAsync(Screen page, Work work)
    {
        using var untouched = office.TakeSnapshot();
        var probes = new FormProbes(page, work, log);
        ChooseOutcome(page, work, FormVariant.Default);
        await probes.TryUnfilledAsync();
        await FillAsync(page, work, FormVariant.Default);
        await probes.TryRowsAndDraftAsync();
        if (OnMistake is { } show && await probes.TryOneMistakeAsync() is var (filled, refused))
            show(work, filled, refused);
        await probes.TryWithoutOptionalAsync();
        await office.ReturnToAsync(untouched);
        await page.OpenAsync(work.Address);
    }

    private static async Task FillAsync(Screen page, Work work, FormVariant turn)
    {
        turn.Answer?.Invoke(page);
        ChooseOutcome(page, work, turn);
        await page.ActAsync("example");
        if (turn.Change is { } change)
            await change(page);
        ChooseOutcome(page, work, turn);
    }

    private static void ChooseOutcome(Screen page, Work work, FormVariant turn)
    {
        var offered = page.Outcomes;
        var rounds = work.Item.Pending is null ? work.Case.Visits.GetValueOrDefault(work.Item.Step)?.Count ?? 0 : 0;
        var usual = offered.ElementAtOrDefault(rounds / (MostRounds + 1)) ?? offered.FirstOrDefault("");
        var outcome = turn.Outcome ?? usual;
        page.Type("chosen", outcome);
        if (page.Find($"[name='returnTo.{outcome}'] option:last-child") is { } step)
            page.Type($"returnTo.{outcome}", turn.ReturnTo ?? step.GetAttribute("value")!);
        foreach (
            var reason in page.All("textarea[name^=comment][aria-required]").Select(box => box.GetAttribute("name")!)
        )
            page.Type(reason, reason == "comment" || reason == $"comment.{outcome}" ? Reason : "");
    }

    /// <returns>the errors; null when it was sent</returns>
    private async Task<string?> SendAsync(Screen page, Work work)
    {
        var didNotHappen = work.Step.Outcome(page.ValueOf("chosen") ?? "") is { DidNotHappen: true };
        var chosen = page.Find($"button[name=outcome][value='{page.ValueOf("chosen")}']")
            ?? page.Find("button[value=send]");
        if (chosen is null)
            return "the page has no button to send";
        OnSending?.Invoke(page);
        var button = Screen.Words(chosen);
        var typed = PageRules.TypedInto(page);
        await page.PressAsync(chosen);
        if (page.Address.Contains("/check?", StringComparison.Ordinal))
        {
            PageRules.OnCheckPage(page, didNotHappen ? [] : typed, log);
            if (didNotHappen && page.TextOf(".summary")?.Contains("Điểm danh", StringComparison.Ordinal) == true)
                log.Fault("the check page shows a roll that is not recorded", null);
            page.FillBlanks();
            await page.PressAsync(page.Find("form button.main")!);
        }
        else if (page.Errors is null && button == "Tiếp tục")
            log.Fault("“Tiếp tục” sends", null);
        return page.Errors;
    }

    /// <summary>Follows a link under "other acts" of the case page, as the first person who has it.</summary>
    public async Task<bool> ActOnCaseAsync(
        CaseState @case,
        string act,
        JsonElement? data = null,
        OrganisationId? destination = null
    )
    {
        log.Step = $"{@case.Procedure}/{act}";
        var definition = (await office.ReadAsync(@case.Id)).Definition;
        var holders = @case.WorkItems.Values.SelectMany(item => item.Assignees).Select(assignee => assignee.Person);
        var named = HoldersOf(
            [.. definition.Interrupts.SelectMany(interrupt => interrupt.Who), .. definition.Start.Who],
            @case.Organisation
        );
        // after a move, the committee that decided is no longer above the case
        var earlier = @case.Visits.Values.Select(visit => visit.By);
        foreach (var person in holders.Concat(named).Concat(earlier).Distinct())
        {
            if (!await office.HasAccountAsync(person))
                continue;
            // this person may have no access to the case
            var glance = new Screen(await office.BrowserOfAsync(person), _ => { });
            await glance.OpenAsync($"/cases/{@case.Id}");
            if (glance.Find($"a[href='/cases/{@case.Id}/{act}']") is not { } link)
                continue;
            var page = await OpenAsync(person, link.GetAttribute("href")!);
            if (destination is { } organisation && page.Type("q", office.Reference.Directory.NameOf(organisation)))
            {
                await page.PressAsync(page.Find("button[name=find]")!);
                page.Type("organisation", $"{organisation}");
            }
            page.Type("reason", Reason);
            await FormVariant.TypeAsync(page, "", data ?? CaseJson.Empty);
            await page.PressAsync(page.Find("form button.main")!);
            if (page.Find("button[value=confirm]") is { } confirm)
                await page.PressAsync(confirm);
            await ReadPapersAsync(await office.ReadAsync(@case.Id), @case.Version);
            return page.Errors is null;
        }
        return false;
    }

    /// <summary>Reads every tab of a case, as the person who did its last step.</summary>
    public async Task ReadCaseAsync(CaseId id)
    {
        var found = await office.ReadAsync(id);
        // also those that the system made by itself
        await ReadPapersAsync(found, since: 0);
        var reader = found.Entries.Last(entry => entry.Person is not null).Person!.Value;
        if ((await OpenAsync(reader, $"/cases/{id}?done=completed")).Find(".said.left") is not null)
            return;
        foreach (var tab in (string[])["content", "dossier", "votes", "papers", "history"])
        {
            log.Step = $"{found.State.Procedure}/tab {tab}";
            var page = await OpenAsync(reader, $"/cases/{id}?tab={tab}");
            if (!TypesLines || tab != "papers")
                continue;
            var papers = page.All($"a[href^='/cases/{id}/papers/']").Select(link => link.GetAttribute("href")!);
            foreach (var paper in papers.Where(address => address.Count(sign => sign == '/') == 4).Distinct())
                await OpenAsync(reader, paper);
        }
    }

    public async Task<PersonId?> HolderOfAsync(Work work)
    {
        foreach (var assignee in work.Item.Assignees)
        {
            if (await office.HasAccountAsync(assignee.Person))
                return assignee.Person;
        }
        return null;
    }

    /// <summary>Whoever holds one of the posts at an organisation or above it.</summary>
    private IEnumerable<PersonId> HoldersOf(IEnumerable<Who> posts, OrganisationId at)
    {
        var tree = office.Reference.Directory;
        return from place in tree.AncestorsAt(at, office.Today).Prepend(at)
            from role in posts.Select(who => who.Role).OfType<string>().Distinct()
            from holder in tree.Holders(role, place, office.Today)
            select holder.Person;
    }

    public async Task<Screen> OpenAsync(PersonId person, string address)
    {
        var page = new Screen(await office.BrowserOfAsync(person), Judge)
        {
            OnAction = Effort is null ? null : Effort.Count,
        };
        Effort?.Open(person, address, page);
        await page.OpenAsync(address);
        return page;

        void Judge(Screen shown)
        {
            PageRules.OfEveryPage(shown, log);
            OnPage?.Invoke(shown);
        }
    }

    /// <summary>The case of a case page or of a step page.</summary>
    private static CaseId CaseAt(string address)
    {
        var id = address.Split('/', '?')[2];
        return WorkItemKey.TryParse(id, out var key) ? key.Case : new CaseId(Guid.Parse(id));
    }
}
