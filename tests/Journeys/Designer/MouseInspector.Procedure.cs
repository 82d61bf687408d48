using System.Text.Json.Nodes;
using Microsoft.Playwright;

namespace Procedures.Journeys.Designer;

// The procedure's own properties.
internal sealed partial class MouseInspector
{
    public async Task BeginProcedureAsync()
    {
        var procedure = blueprint.Procedure;
        await FillTextAsync("description", blueprint.Description);
        foreach (var (name, words) in procedure["en"]!.AsObject())
            await FillTextAsync($"en.{name}", words);
        await FillTextAsync("prefix", procedure["prefix"]);
        await SelectAsync("subject", procedure["subject"]);
        await SelectAsync("class", procedure["class"]);
        await SelectAsync("matter", procedure["matter"]);
        if (procedure["feeds"] is { } feed)
            await SelectAsync("feeds.figure", feed["figure"]);
        await SelectAsync("topic", procedure["topic"]);
        await OpenAsync("details.section[data-path=\"start\"]");
        var start = procedure["start"]!;
        await SetCheckedAsync("start.single", start["single"]?.GetValue<bool>() == false);
        await AddAssigneesAsync("start.who", start["who"]);
        await TickAllAsync("start.for", start["for"]);
        await SetCheckedAsync("start.byOrder", start["byOrder"]);
        await SelectAsync("start.every", start["every"]);
        foreach (var (path, opening) in Items("start.openings", start["openings"]))
            await OpeningAsync(path, opening);
        await OpenAsync("details.section[data-path=\"dossier\"]");
        foreach (var (path, line) in Items("dossier", procedure["dossier"]))
        {
            await AddAsync("dossier");
            await FillBothLanguagesAsync(path, line);
            await FillTextAsync($"{path}.code", line["code"]);
            await SetCheckedAsync($"{path}.required", line["required"]);
            if (line["basis"] is { } basis)
                await BasisAsync($"{path}.basis", basis);
            await SelectAsync($"{path}.class", line["class"]);
            await FoldAsync(path);
        }
        // a field can take its choices from a named value, so the names come before the steps
        await OpenAsync("details.section[data-path=\"terms\"]");
        foreach (var (name, _) in procedure["terms"]?.AsObject() ?? [])
        {
            await Panel.GetByLabel("Tên giá trị mới").FillAsync(name);
            await Panel.GetByRole(AriaRole.Button, new() { Name = "Thêm", Exact = true }).ClickAsync();
        }
    }

    /// <summary>Fills in the procedure's properties that refer to steps.</summary>
    public async Task FinishProcedureAsync()
    {
        var procedure = blueprint.Procedure;
        // a new workflow has a default case title and a withdrawal, which are removed here
        if (procedure["title"] is null && await Control("title").Locator("button.quiet").CountAsync() > 0)
            await Control("title").Locator("button.quiet").ClickAsync();
        await PathAsync("matterAt", procedure["matterAt"]);
        await PathAsync("title", procedure["title"]);
        await OpenAsync("details.section[data-path=\"situations\"]");
        foreach (var (path, situation) in Items("situations", procedure["situations"]))
            await SituationAsync(path, situation);
        await FillAccessAsync(procedure["circle"]);
        await OpenAsync("details.section[data-path=\"related\"]");
        foreach (var (path, related) in Items("related", procedure["related"]))
            await RelatedAsync(path, related);
        await OpenAsync("details.section[data-path=\"dossier\"]");
        foreach (var (path, line) in Items("dossier", procedure["dossier"]))
            if (line["when"] is { } when)
            {
                await UnfoldAsync(path);
                await ConditionFieldAsync($"{path}.when", when);
                await FoldAsync(path);
            }
        await OpenAsync("details.section[data-path=\"spans\"]");
        foreach (var (path, span) in Items("spans", procedure["spans"]))
            await SpanAsync(path, span);
        await OpenAsync("details.section[data-path=\"interrupts\"]");
        await Panel.GetByRole(AriaRole.Button, new() { Name = "Bỏ “Rút hồ sơ”", Exact = true }).ClickAsync();
        foreach (var (path, interrupt) in Items("interrupts", procedure["interrupts"]))
            await InterruptAsync(path, interrupt);
        await OpenAsync("details.section[data-path=\"papers\"]");
        foreach (var (path, paper) in Items("papers", procedure["papers"]))
            await PaperAsync(path, paper);
        // a paper is printed from an interrupt, or lapses by one, so this comes after both
        foreach (var (path, interrupt) in Items("interrupts", procedure["interrupts"]))
            if (interrupt["lapse"] is { } lapse)
            {
                await UnfoldAsync(path);
                await TickAllAsync($"{path}.lapse", lapse);
                await FoldAsync(path);
            }
        await OpenAsync("details.section[data-path=\"terms\"]");
        foreach (var (name, term) in procedure["terms"]?.AsObject() ?? [])
        {
            var section = Control($"terms.{name}");
            if (!await section.EvaluateAsync<bool>("term => term.open"))
                await section.Locator("summary").ClickAsync();
            await TermAsync(section.Locator("> .term"), $"terms.{name}", term!);
            await FillTextObjectAsync($"termNames.{name}", procedure["termNames"]![name]);
            await section.Locator("> summary").ClickAsync();
        }
    }

    private async Task OpeningAsync(string path, JsonObject opening)
    {
        await AddAsync("start.openings");
        string[] scopes = ["records", "members", "organisations"];
        var scope = scopes.First(opening.ContainsKey);
        await SelectAsync($"{path}.scope", scope);
        await SelectAsync($"{path}.records", opening["records"]);
        if (scope != "records")
        {
            // a new opening is a monthly one for cells
            await Control($"{path}.{scope}").GetByLabel("Bỏ điều kiện này").ClickAsync();
            await Control($"{path}.closes").Locator("> .row > button.quiet").ClickAsync();
            var rounds = opening["every"] as JsonObject;
            await SelectAsync($"{path}.every", rounds is null ? Text(opening["every"]) : "rounds");
            await RuleAsync($"{path}.every.rule", rounds?["rule"]);
        }
        await ConditionFieldAsync($"{path}.members", opening["members"]);
        await ConditionFieldAsync($"{path}.organisations", opening["organisations"]);
        foreach (var dateProperty in (string[])["planned", "on", "closes"])
            await TermFieldAsync($"{path}.{dateProperty}", opening[dateProperty]);
        await TermsAsync($"{path}.once", opening["once"]);
        await RuleAsync($"{path}.minDays", opening["minDays"]);
        if (opening["suggest"] is JsonObject suggestion)
        {
            await SetCheckedAsync($"{path}.suggest", true);
            await FillBothLanguagesAsync($"{path}.suggest", suggestion);
            await AddAssigneesAsync($"{path}.suggest.to", suggestion["to"]);
            await FillTermMapAsync($"{path}.suggest.data", suggestion["data"]);
        }
        await FoldAsync(path);
    }

    private async Task FillAccessAsync(JsonNode? circle)
    {
        if (circle is null)
            return;
        await OpenAsync("details.section[data-path=\"circle\"]");
        await SetCheckedAsync("circle.personnel", circle["personnel"]);
        await PathsAsync("circle.never", circle["never"]);
        await FillMapAsync("circle.knows", circle["knows"], PathsAsync);
        await FillMapAsync("circle.sees", circle["sees"], StepsAsync);
        await RuleAsync("circle.afterClose", circle["afterClose"]);
    }

    private async Task RelatedAsync(string path, JsonObject related)
    {
        await AddAsync("related");
        await SelectAsync($"{path}.procedure", related["procedure"]);
        await SelectAsync($"{path}.of", related["of"]);
        await Assertions.Expect(Panel.Locator("[aria-busy=true]")).ToHaveCountAsync(0);
        await ConditionFieldAsync($"{path}.when", related["when"]);
        await FillTextAsync($"{path}.id", related["id"]);
        await FoldAsync(path);
    }

    private async Task SituationAsync(string path, JsonObject situation)
    {
        await AddAsync("situations");
        await FillBothLanguagesAsync(path, situation);
        await FillTextObjectAsync($"{path}.follows", situation["follows"]);
        await FillTextObjectAsync($"{path}.needs", situation["needs"]);
        foreach (var name in (string[])["words", "order", "id"])
            await FillTextAsync($"{path}.{name}", situation[name]);
        await SelectAsync($"{path}.icon", situation["icon"]);
        foreach (var (field, answer) in situation["data"]?.AsObject() ?? [])
            await SelectAsync($"{path}.data.{field}", answer);
        await FoldAsync(path);
    }

    private async Task PaperAsync(string path, JsonObject paper)
    {
        await AddAsync("papers");
        await FillBothLanguagesAsync(path, paper);
        await FillTextAsync($"{path}.code", paper["code"]);
        await StepsAsync($"{path}.of", paper["of"]);
        await TickAllAsync($"{path}.outcomes", paper["outcomes"]);
        await FillTextAsync($"{path}.series", paper["series"]);
        await SelectAsync($"{path}.issuer", paper["issuer"]);
        await FillTextAsync($"{path}.numberField", paper["numberField"]);
        await FillTextAsync($"{path}.dateField", paper["dateField"]);
        await FillPrintSettingsAsync(path, paper);
        await FoldAsync(path);
    }

    private async Task SpanAsync(string path, JsonObject span)
    {
        await AddAsync("spans");
        await FillBothLanguagesAsync(path, span);
        await RuleAsync($"{path}.rule", span["rule"]);
        await TermFieldAsync($"{path}.from", span["from"]);
        await TermFieldAsync($"{path}.due", span["due"]);
        await SetCheckedAsync($"{path}.watch", span["watch"]);
        await StepAsync($"{path}.startsAt", span["startsAt"]);
        await StepsAsync($"{path}.until", span["until"]);
        await StepsAsync($"{path}.without", span["without"]);
        await AddAssigneesAsync($"{path}.who", span["who"]);
        await SetCheckedAsync($"{path}.statutory", span["statutory"]);
        if (Text(span["ladder"]) != "ladder.statutory")
            await RuleAsync($"{path}.ladder", span["ladder"]);
        await RuleAsync($"{path}.extension", span["extension"]);
        await AddAssigneesAsync($"{path}.extendedBy", span["extendedBy"]);
        await FillTextAsync($"{path}.breachReason", span["breachReason"]);
        await FillTextAsync($"{path}.id", span["id"]);
    }

    private async Task InterruptAsync(string path, JsonObject interrupt)
    {
        await AddAsync("interrupts");
        await FillBothLanguagesAsync(path, interrupt);
        await FillTextAsync($"{path}.id", interrupt["id"]);
        await SelectAsync($"{path}.command", interrupt["command"]);
        await FillTextObjectAsync($"{path}.consequence", interrupt["consequence"]);
        await AddAssigneesAsync($"{path}.who", interrupt["who"]);
        await StepsAsync($"{path}.at", interrupt["at"]);
        await StepAsync($"{path}.after", interrupt["after"]);
        await StepAsync($"{path}.before", interrupt["before"]);
        await ConditionFieldAsync($"{path}.when", interrupt["when"]);
        await StepAsync($"{path}.goTo", interrupt["goTo"]);
        await SelectAsync($"{path}.scope", interrupt["scope"]);
        await FillTextAsync($"{path}.document", interrupt["document"]);
        if (interrupt["fields"] is { } fields)
            await FieldsAsync($"{path}.fields", fields);
        if (interrupt["effects"] is { } effects)
            await EffectsAsync($"{path}.effects", effects.AsArray(), human: false);
        await FoldAsync(path);
    }
}
