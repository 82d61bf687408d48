using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Playwright;
using Procedures.Steps;

namespace Procedures.Journeys.Designer;

/// <summary>
/// Fills in the inspector with the mouse. Controls are found by their validation path, such as <c>fields[2].help</c>.
/// </summary>
internal sealed partial class MouseInspector(IPage page, Blueprint blueprint, IReadOnlySet<string> rules)
{
    private ILocator Panel => page.Locator(".inspector");
    private ILocator Picker => page.Locator("dialog[open] .picker");

    private ILocator Control(string path) => Panel.Locator($"[data-path=\"{path}\"]");

    /// <summary>Fills in the selected step's properties, except its name and id.</summary>
    public async Task FillAsync(BlueprintStep step)
    {
        // outcomes, body and form first: the other properties depend on them
        foreach (
            var input in step
                .Inputs.Where(property => !property.IsInGeneralSection)
                .OrderBy(property =>
                    property.Input.Editor switch
                    {
                        InputEditor.Outcomes or InputEditor.Body => 0,
                        InputEditor.Form => 1,
                        _ => 2,
                    }
                )
        )
        {
            await OpenAsync($"details.section[data-path=\"{input.Input.Property}\"]");
            await EditAsync(input, input.Input.Property, step);
        }
        if (step.UnassignedInput is { } who)
        {
            await OpenAsync($"details.section[data-path=\"{who.Property}\"]");
            await SetCheckedAsync($"{who.Property}.none", true);
        }
        await PhaseAsync(step);
        var plain = step.Inputs.Where(property => property.IsInGeneralSection).ToList();
        if (plain.Count == 0)
            return;
        await OpenAsync(SectionSelector("Chung"));
        foreach (var input in plain)
        {
            await EditAsync(input, input.Input.Property, step);
            if (input.Input.Editor is InputEditor.LongText && step.English[input.Input.Property] is { } english)
                await FillTextAsync($"en.{input.Input.Property}", english);
        }
    }

    /// <summary>Fills in a property of a step, of an object or of a list row.</summary>
    private async Task EditAsync(BlueprintInput property, string path, BlueprintStep step)
    {
        var (input, value) = property;
        switch (input.Editor)
        {
            case InputEditor.Who:
                await AddAssigneesAsync(path, value);
                break;
            case InputEditor.Form:
                await FieldsAsync(path, value);
                break;
            case InputEditor.Outcomes:
                await OutcomesAsync(step, value.AsArray());
                break;
            case InputEditor.Dossier:
                await PapersHandledAsync(value.AsArray());
                break;
            case InputEditor.Checks:
                await ChecksAsync(value.AsArray());
                break;
            case InputEditor.Deadline:
                await DeadlineAsync(value);
                break;
            case InputEditor.Reminders:
                await RemindersAsync(value.AsArray());
                break;
            case InputEditor.Effects:
                await EffectsAsync(path, value.AsArray(), step.Kind.IsHuman);
                break;
            case InputEditor.Body:
                await BodyAsync(value);
                break;
            case InputEditor.Document:
                await DocumentAsync(value);
                break;
            case InputEditor.Condition:
                await ConditionFieldAsync(path, value);
                break;
            case InputEditor.Cases:
                await CasesAsync(step, value.AsArray());
                break;
            case InputEditor.Branches:
                await BranchesAsync(step, value.AsArray());
                break;
            case InputEditor.Mail:
                await MailAsync(path, value);
                break;
            case InputEditor.Term:
                await TermFieldAsync(path, value);
                break;
            case InputEditor.List:
                await ListAsync(property, path, step);
                break;
            case InputEditor.Object:
                await PartsAsync(property, path, value, step);
                break;
            case InputEditor.Given:
                await FillTermMapAsync(path, value);
                break;
            case InputEditor.Fields:
                await TickAllAsync(path, value);
                break;
            case InputEditor.Words:
                await FillTextObjectAsync(path, value);
                break;
            case InputEditor.Path:
                await PathAsync(path, value);
                break;
            case InputEditor.Number:
                await FillTextAsync(path, Number(value));
                break;
            case InputEditor.YesNo:
                await SetCheckedAsync(path, value);
                break;
            case InputEditor.Step when blueprint.Steps.All(candidate => candidate.Id != Text(value)):
                await StepsAsync(path, value);
                break; // of another procedure
            case InputEditor.Step:
                await StepAsync(path, value);
                break;
            case InputEditor.Choice when Text(value) == input.DefaultValue:
                break;
            case InputEditor.Class when value is JsonObject temporary:
                await SelectAsync(path, temporary["is"]);
                await StepAsync($"{path}.until", temporary["until"]);
                break;
            case InputEditor.Class or InputEditor.Choice or InputEditor.Place or InputEditor.Procedure:
                await SelectAsync(path, value);
                break;
            case InputEditor.Text when path == "eventDate":
                await SelectAsync(path, value);
                break;
            case InputEditor.Rule when path == "basis":
                await BasisAsync(path, value);
                break;
            case InputEditor.Rule:
                await RuleAsync(path, value);
                break;
            case InputEditor.Text or InputEditor.LongText:
                await FillTextAsync(path, value);
                break;
            case InputEditor.Json when input.Property is "neutral" or "question":
                await FillTextObjectAsync(path, value);
                break;
            default:
                throw new InvalidOperationException($"{step.Id}: “{path}” has no editor but its JSON.");
        }
    }

    /// <summary>Adds the rows of a list. A named row derives its id from its name until an id is typed.</summary>
    private async Task ListAsync(BlueprintInput list, string path, BlueprintStep step)
    {
        foreach (var (item, row) in Items(path, list.Value))
        {
            await AddAsync(path);
            if (list.Input.IsNamed)
                await FillBothLanguagesAsync(item, row);
            await PartsAsync(list, item, row, step);
            if (list.Input.IsNamed)
                await FillTextAsync($"{item}.id", row["id"]);
            await FoldAsync(item);
        }
    }

    private async Task PartsAsync(BlueprintInput owner, string path, JsonNode item, BlueprintStep step)
    {
        foreach (var part in owner.PartsOf(item))
            await EditAsync(part, $"{path}.{part.Input.Property}", step);
    }

    /// <summary>Fields or columns, each with a term.</summary>
    private Task FillTermMapAsync(string path, JsonNode? terms) => FillMapAsync(path, terms, TermFieldAsync);

    private async Task FillMapAsync(string path, JsonNode? entries, Func<string, JsonNode?, Task> fill)
    {
        foreach (var (key, value) in entries?.AsObject() ?? [])
        {
            await PickPathAsync(Control(path).Locator("> button.pick"), key);
            await fill($"{path}.{key}", value);
        }
    }

    /// <summary>The name of the step in both languages, and its id.</summary>
    public async Task NameAsync(BlueprintStep step)
    {
        await FillTextAsync("name", step.Name);
        await FillTextAsync("en.displayText", step.English["displayText"]);
        await OpenAsync(SectionSelector("Chung"));
        await FillTextAsync("id", step.Id);
        await BlurAsync();
    }

    // the properties of a step

    private async Task AddAssigneesAsync(string path, JsonNode? value)
    {
        // a new step comes with a post
        if (path is "who" or "to" && await Control($"{path}[0]").CountAsync() > 0)
            await Control($"{path}[0]").Locator("> .item-head > button").Last.ClickAsync();
        foreach (var (item, who) in Items(path, value))
        {
            await AddAsync(path);
            if (who["person"] is { } person)
            {
                await Control(item).GetByLabel("Là người được nêu trong hồ sơ").CheckAsync();
                await PathAsync($"{item}.person", person);
                await SelectAsync($"{item}.orElse.role", who["orElse"]?["role"]);
                await SelectAsync($"{item}.orElse.of", who["orElse"]?["of"]);
            }
            if (who.ContainsKey("own") || who.ContainsKey("when"))
                await ExpandMoreAsync(item);
            await SetCheckedAsync($"{item}.own", who["own"]);
            await SelectAsync($"{item}.role", who["role"]);
            await SelectAsync($"{item}.of", who["of"]);
            await ConditionFieldAsync($"{item}.when", who["when"]);
        }
    }

    private async Task FieldsAsync(string path, JsonNode value)
    {
        foreach (var (item, field) in Items(path, value))
        {
            await AddAsync(path);
            await FillBothLanguagesAsync(item, field);
            if (Text(field["type"]) != "text")
                await SelectAsync($"{item}.type", field["type"]);
            await ExpandMoreAsync(item);
            if (field["required"] is null)
                await SetCheckedAsync($"{item}.required", false);
            if (Text(field["type"]) == "date" && field["future"] is null)
                await SetCheckedAsync($"{item}.future", false);
            await FillTextAsync($"{item}.id", field["id"]);
            await FillTextObjectAsync($"{item}.help", field["help"]);
            foreach (var (option, words) in Items($"{item}.options", field["options"]))
            {
                await AddAsync($"{item}.options");
                await FillBothLanguagesAsync(option, words);
                await FillTextAsync($"{option}.id", words["id"]);
            }
            if (field["fields"] is { } columns)
                await FieldsAsync($"{item}.fields", columns);
            foreach (var (name, property) in field)
                switch (name)
                {
                    case "required"
                    or "future"
                    or "private"
                    or "identity"
                    or "key"
                    or "readOnly"
                    or "whole"
                    or "unique":
                        await SetCheckedAsync($"{item}.{name}", property);
                        break;
                    case "for":
                        await TickAllAsync($"{item}.for", property);
                        break;
                    case "optionsFrom":
                        await SelectAsync($"{item}.{name}", property);
                        break;
                    case "min" or "max" or "minItems" or "maxItems":
                        await FillTextAsync($"{item}.{name}", Number(property!));
                        break;
                    case "notBefore" or "notAfter":
                        await TermsAsync($"{item}.{name}", property);
                        break;
                    case "requiredWhen" or "shownWhen":
                        await ConditionFieldAsync($"{item}.{name}", property);
                        break;
                    case "example" when property is JsonObject example && example["rows"] is { } rows:
                        await FillTextAsync($"{item}.example", Number(rows));
                        break;
                    case "prefill" or "example":
                        await TermFieldAsync($"{item}.{name}", property);
                        break;
                    case "id" or "vi" or "en" or "type" or "help" or "options" or "fields":
                        break;
                    default:
                        throw new InvalidOperationException($"{item}.{name} has no editor.");
                }
            await FoldAsync(item);
        }
    }

    private async Task OutcomesAsync(BlueprintStep step, JsonArray value)
    {
        var defaultCount = step.Kind.Outcomes.Length;
        for (var index = defaultCount - 1; step.Kind.DrawsOutcomes && index >= value.Count; index--)
            await Control($"outcomes[{index}]").Locator("> .item-head > button").Last.ClickAsync();
        var fixedIds = step.Kind.Outcomes.Select(outcome => outcome.Id).ToList();
        foreach (var (index, outcome) in value.OfType<JsonObject>().Index())
        {
            var number = step.Kind.DrawsOutcomes ? index : fixedIds.IndexOf(Text(outcome["id"]));
            var item = $"outcomes[{number}]";
            if (number < defaultCount)
            {
                await UnfoldAsync(item);
                await ExpandMoreAsync(item);
                // clear the default outcome's flags that the blueprint lacks
                if (
                    step.Kind.DrawsOutcomes
                    && step.Kind.Outcomes[number].CommentRequired
                    && !outcome.ContainsKey("commentRequired")
                )
                    await SetCheckedAsync($"{item}.commentRequired", false);
                if (
                    step.Kind.DrawsOutcomes
                    && step.Kind.Outcomes[number].Supplement
                    && !outcome.ContainsKey("supplement")
                )
                    await SetCheckedAsync($"{item}.supplement", false);
            }
            else
                await AddAsync("outcomes");
            await FillBothLanguagesAsync(item, outcome);
            await ExpandMoreAsync(item);
            if (step.Kind.DrawsOutcomes)
                await FillTextAsync($"{item}.id", outcome["id"]);
            foreach (var (name, property) in outcome)
                switch (name)
                {
                    case "consequence" or "otherwise" or "neutral":
                        await FillTextObjectAsync($"{item}.{name}", property);
                        break;
                    case "commentRequired" or "supplement" or "unfinished" or "didNotHappen" or "final" or "closesHost":
                        await SetCheckedAsync($"{item}.{name}", property);
                        break;
                    case "returnsTo":
                        await StepsAsync($"{item}.{name}", property);
                        break;
                    case "lapse":
                        await TickAllAsync($"{item}.{name}", property);
                        break;
                    case "when":
                        await ConditionFieldAsync($"{item}.{name}", property);
                        break;
                    case "document":
                        await FillTextAsync($"{item}.{name}", property);
                        break;
                    case "opens":
                        await SequelsAsync($"{item}.opens", property);
                        break;
                    case "movesTo":
                        await PathAsync($"{item}.{name}", property);
                        break;
                    case "suspendsUntil" or "byItself" or "extendsHost":
                        await TermFieldAsync($"{item}.{name}", property);
                        break;
                    case "class":
                        await SelectAsync($"{item}.{name}", property);
                        break;
                    case "id" or "vi" or "en":
                        break;
                    default:
                        throw new InvalidOperationException($"{item}.{name} has no editor.");
                }
            await FoldAsync(item);
        }
    }

    private async Task SequelsAsync(string path, JsonNode? sequels)
    {
        foreach (var (item, sequel) in Items(path, sequels))
        {
            await AddAsync(path);
            await SelectAsync($"{item}.procedure", sequel["procedure"]);
            await PathAsync($"{item}.each", sequel["each"]);
            await ConditionFieldAsync($"{item}.when", sequel["when"]);
            await TermFieldAsync($"{item}.of", sequel["of"]);
            await FillTermMapAsync($"{item}.data", sequel["data"]);
        }
    }

    private async Task PapersHandledAsync(JsonArray value)
    {
        foreach (var (item, line) in Items("dossier", value))
        {
            await AddAsync("dossier");
            await SelectAsync($"{item}.code", line["code"]);
            await TickAllAsync($"{item}.outcomes", line["outcomes"]);
            await FoldAsync(item);
        }
    }

    private async Task ChecksAsync(JsonArray value)
    {
        foreach (var (item, check) in Items("checks", value))
        {
            await AddAsync("checks");
            await FillTextAsync($"{item}.id", check["id"]);
            // a new check has the first outcome ticked
            await Control($"{item}.outcomes").Locator("input").First.UncheckAsync();
            await TickAllAsync($"{item}.outcomes", check["outcomes"]);
            await ConditionFieldAsync($"{item}.that", check["that"]);
            await SetCheckedAsync($"{item}.warns", check["warns"]);
            await FillTextAsync($"{item}.vi", check["vi"]);
            await FillTextAsync($"{item}.en", check["en"]);
            await FillTextAsync($"{item}.path", check["path"]);
            await FoldAsync(item);
        }
    }

    private async Task DeadlineAsync(JsonNode deadline)
    {
        if (deadline["lasts"] is { } lasts)
        {
            await Control("deadline").Locator(".pair > input").FillAsync(Text(lasts["amount"]));
            await Control("deadline.lasts").Locator(".pair > select").SelectOptionAsync(Text(lasts["unit"]));
        }
        else
            await Panel.Locator("details[data-path=deadline] .section-body > button.add").ClickAsync();
        if (deadline["due"] is { } due)
        {
            await Panel.GetByLabel("Cách đặt thời hạn").SelectOptionAsync("due");
            await TermFieldAsync("deadline.due", due);
        }
        await OpenAsync("[data-path=deadline] details.more");
        await RuleAsync("deadline.rule", deadline["rule"]);
        await TermFieldAsync("deadline.from", deadline["from"]);
        foreach (var (item, alternative) in Items("deadline.when", deadline["when"]))
        {
            await AddAsync("deadline.when");
            await ConditionFieldAsync($"{item}.when", alternative["when"]);
            await TermFieldAsync($"{item}.from", alternative["from"]);
        }
        await SetCheckedAsync("deadline.statutory", deadline["statutory"]);
        if (Text(deadline["ladder"]) != "ladder.internal")
            await RuleAsync("deadline.ladder", deadline["ladder"]);
        await SelectAsync("deadline.breachReason", deadline["breachReason"]);
    }

    private async Task RemindersAsync(JsonArray value)
    {
        foreach (var (item, reminder) in Items("reminders", value))
        {
            await AddAsync("reminders");
            await PathAsync($"{item}.rows", reminder["rows"]);
            await FillTextAsync($"{item}.from", reminder["from"]);
            await RuleAsync($"{item}.rule", reminder["rule"]);
            await PathAsync($"{item}.answers", reminder["answers"]);
            await FillTextAsync($"{item}.key", reminder["key"]);
            await FillTextAsync($"{item}.answered", reminder["answered"]);
            await AddAssigneesAsync($"{item}.to", reminder["to"]);
            await MailAsync($"{item}.mail", reminder["mail"]!);
            await FillTextAsync($"{item}.id", reminder["id"]);
        }
    }

    private async Task EffectsAsync(string path, JsonArray value, bool human)
    {
        foreach (var (item, effect) in Items(path, value))
        {
            await AddAsync(path);
            if (human)
                await SelectAsync($"{item}.on", Text(effect["on"]));
            await SelectAsync($"{item}.kind", effect["kind"]);
            await SelectAsync($"{item}.record", effect["record"]?["value"]);
            await PathAsync($"{item}.each", effect["each"]);
            await ConditionFieldAsync($"{item}.when", effect["when"]);
            foreach (var (name, term) in effect["values"]?.AsObject() ?? [])
                await TermFieldAsync($"{item}.values.{name}", term);
            foreach (var (name, term) in effect)
                if (name is not ("on" or "kind" or "record" or "each" or "when" or "values"))
                    await TermFieldAsync($"{item}.{name}", term);
            await FoldAsync(item);
        }
    }

    private async Task BodyAsync(JsonNode value)
    {
        if (value is JsonObject body)
        {
            await SelectAsync("body", body["kind"]);
            await SelectAsync("body.of", body["of"]);
        }
        else
            await SelectAsync("body", value);
    }

    private async Task DocumentAsync(JsonNode document)
    {
        if (document["wording"] is { } wording)
        {
            await SelectAsync("document.wording.pattern", wording["pattern"]);
            foreach (var part in (string[])["about", "text", "to"])
                await FillTextAsync($"document.wording.{part}", wording[part]);
        }
        else
            await SelectAsync("document.wording.pattern", "");
        await FillBothLanguagesAsync("document", document.AsObject());
        await FillTextAsync("document.code", document["code"]);
        await FillTextAsync("document.series", document["series"] ?? "");
        foreach (var name in new[] { "issuer", "rows", "numberField", "dateField" })
            await SelectAsync($"document.{name}", document[name]);
        await FillPrintSettingsAsync("document", document.AsObject());
    }

    private async Task FillPrintSettingsAsync(string path, JsonObject paper)
    {
        await SelectAsync($"{path}.template", paper["template"]);
        await SetCheckedAsync($"{path}.list", paper["list"]);
        await SelectAsync($"{path}.signs", paper["signs"]);
        if (paper["grounds"] is not { } grounds)
            return;
        await Control($"{path}.grounds").Locator("> button.pick").ClickAsync();
        foreach (var id in grounds.AsArray())
            await PickAsync(Text(id)); // rules of the same words are told apart by their ids
        await Picker.GetByRole(AriaRole.Button, new() { Name = "Đóng" }).ClickAsync();
    }

    private async Task CasesAsync(BlueprintStep step, JsonArray value)
    {
        foreach (var (item, switchCase) in Items("cases", value))
        {
            await AddAsync("cases");
            await NameBranchAsync(item, Text(switchCase["label"]), step);
            await ConditionFieldAsync($"{item}.condition", switchCase["condition"]!["value"]);
        }
    }

    private async Task BranchesAsync(BlueprintStep step, JsonArray value)
    {
        for (var index = 0; index < value.Count; index++)
        {
            if (index < 2)
                await UnfoldAsync($"branches[{index}]");
            else
                await AddAsync("branches");
            await NameBranchAsync($"branches[{index}]", Text(value[index]), step);
        }
    }

    /// <summary>Enters the id and the label of a switch's or fork's path.</summary>
    private async Task NameBranchAsync(string item, string id, BlueprintStep step)
    {
        await Control(item).GetByLabel("Mã lối đi").FillAsync(id);
        await BlurAsync();
        foreach (var (language, words) in step.Ports[id]!.AsObject())
            await FillTextAsync($"metadata.ports.{id}.{language}", words);
    }

    private async Task PhaseAsync(BlueprintStep step)
    {
        if (step is { Phase: null, MainPath: null })
            return;
        await OpenAsync(SectionSelector("Giai đoạn"));
        if (step.Phase is not null)
            await FillTextObjectAsync("metadata.phase", step.Phase);
        if (step.MainPath is not null)
            await SelectAsync("metadata.mainWay", step.MainPath);
    }

    private async Task MailAsync(string path, JsonNode mail)
    {
        await FillTextObjectAsync($"{path}.subject", mail["subject"]);
        await FillTextObjectAsync($"{path}.text", mail["text"]);
    }

    // lists and sections

    /// <summary>Clicks outside the field, because an id is applied when its field loses the focus.</summary>
    private Task BlurAsync() => Panel.Locator(".kind-line").ClickAsync();

    private Task AddAsync(string path) =>
        Panel.Locator($".list-editor[data-path=\"{path}\"] > button.add").ClickAsync();

    private Task UnfoldAsync(string item) => Control(item).Locator("> .item-head > .item-open").ClickAsync();

    /// <summary>Collapses a finished row. The same button expands it.</summary>
    private Task FoldAsync(string item) => UnfoldAsync(item);

    private async Task ExpandMoreAsync(string item)
    {
        var more = Control(item).Locator("> .item-body > details.more");
        // an earlier edit may shift the layout during the click, so retry
        for (var clicks = 0; clicks < 5 && !await more.EvaluateAsync<bool>("more => more.open"); clicks++)
        {
            await more.Locator("> summary").ClickAsync();
            await page.EvaluateAsync(
                "() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))"
            );
        }
    }

    private static string SectionSelector(string title) =>
        $"details.section:has(> summary > .section-title:text-matches(\"^{title}\"))";

    /// <summary>Opens a section, and first the one that holds it.</summary>
    private async Task OpenAsync(string section)
    {
        await Panel.Locator(section).WaitForAsync(new() { State = WaitForSelectorState.Attached });
        var closed = Panel.Locator(section).Locator("xpath=ancestor-or-self::details[not(@open)]/summary");
        while (await closed.CountAsync() > 0)
            await closed.First.ClickAsync();
    }

    private static IEnumerable<(string Path, JsonObject Item)> Items(string path, JsonNode? list) =>
        (list?.AsArray() ?? []).Select((item, index) => ($"{path}[{index}]", item!.AsObject()));

    private static string Number(JsonNode value) => value.GetValue<decimal>().ToString(CultureInfo.InvariantCulture);

    private static string Text(JsonNode? value) =>
        value?.GetValueKind() == JsonValueKind.String ? value.GetValue<string>() : value?.ToJsonString() ?? "";
}
