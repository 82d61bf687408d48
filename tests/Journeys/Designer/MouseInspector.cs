using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Playwright;
using Procedures.Steps;

namespace Procedures.Journeys.Designer;

/// <summary>The inspector, filled in with the mouse and by typing: each property in the editor it has. A place is named as the checks name it: <c>fields[2].help</c>.</summary>
internal sealed partial class MouseInspector(IPage page, Blueprint blueprint, IReadOnlySet<string> rules)
{
    private ILocator Panel => page.Locator(".inspector");
    private ILocator Picker => page.Locator("dialog[open] .picker");

    private ILocator At(string path) => Panel.Locator($"[data-path=\"{path}\"]");

    /// <summary>Everything that a chosen step holds beside its names and its id.</summary>
    public async Task FillAsync(BlueprintStep step)
    {
        // outcomes, body and form first: the other properties depend on them
        foreach (
            var input in step
                .Inputs.Where(each => !each.IsPlain)
                .OrderBy(each =>
                    each.Input.Editor switch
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
        if (step.ForNobody is { } who)
        {
            await OpenAsync($"details.section[data-path=\"{who.Property}\"]");
            await CheckAsync($"{who.Property}.none", true);
        }
        await PhaseAsync(step);
        var plain = step.Inputs.Where(each => each.IsPlain).ToList();
        if (plain.Count == 0)
            return;
        await OpenAsync(Titled("Chung"));
        foreach (var input in plain)
        {
            await EditAsync(input, input.Input.Property, step);
            if (input.Input.Editor is InputEditor.LongText && step.English[input.Input.Property] is { } english)
                await TextAsync($"en.{input.Input.Property}", english);
        }
    }

    /// <summary>A property in its editor, wherever it stands: at the step, in an object or in a row of a list.</summary>
    private async Task EditAsync(BlueprintInput edited, string path, BlueprintStep step)
    {
        var (input, value) = edited;
        switch (input.Editor)
        {
            case InputEditor.Who:
                await WhoAsync(path, value);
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
                await ListAsync(edited, path, step);
                break;
            case InputEditor.Object:
                await PartsAsync(edited, path, value, step);
                break;
            case InputEditor.Given:
                await GivenAsync(path, value);
                break;
            case InputEditor.Fields:
                await ManyAsync(path, value);
                break;
            case InputEditor.Words:
                await WordsAsync(path, value);
                break;
            case InputEditor.Path:
                await PathAsync(path, value);
                break;
            case InputEditor.Number:
                await TextAsync(path, Number(value));
                break;
            case InputEditor.YesNo:
                await CheckAsync(path, value);
                break;
            case InputEditor.Step when blueprint.Steps.All(other => other.Id != Text(value)):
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
                await TextAsync(path, value);
                break;
            case InputEditor.Json when input.Property is "neutral" or "question":
                await WordsAsync(path, value);
                break;
            default:
                throw new InvalidOperationException($"{step.Id}: “{path}” has no editor but its JSON.");
        }
    }

    /// <summary>Rows that the kind describes. The id of a named one follows its words until it is typed.</summary>
    private async Task ListAsync(BlueprintInput list, string path, BlueprintStep step)
    {
        foreach (var (item, row) in Items(path, list.Value))
        {
            await AddAsync(path);
            if (list.Input.IsNamed)
                await PairAsync(item, row);
            await PartsAsync(list, item, row, step);
            if (list.Input.IsNamed)
                await TextAsync($"{item}.id", row["id"]);
            await FoldAsync(item);
        }
    }

    private async Task PartsAsync(BlueprintInput owner, string path, JsonNode one, BlueprintStep step)
    {
        foreach (var part in owner.PartsOf(one))
            await EditAsync(part, $"{path}.{part.Input.Property}", step);
    }

    /// <summary>Fields or columns, each with a term.</summary>
    private Task GivenAsync(string path, JsonNode? terms) => KeyedAsync(path, terms, TermFieldAsync);

    private async Task KeyedAsync(string path, JsonNode? entries, Func<string, JsonNode?, Task> fill)
    {
        foreach (var (key, value) in entries?.AsObject() ?? [])
        {
            await PickPathAsync(At(path).Locator("> button.pick"), key);
            await fill($"{path}.{key}", value);
        }
    }

    /// <summary>The name of the step in both languages, and its id.</summary>
    public async Task NameAsync(BlueprintStep step)
    {
        await TextAsync("name", step.Name);
        await TextAsync("en.displayText", step.English["displayText"]);
        await OpenAsync(Titled("Chung"));
        await TextAsync("id", step.Id);
        await LeaveAsync();
    }

    // the properties of a step

    private async Task WhoAsync(string path, JsonNode? value)
    {
        // a new step comes with a post
        if (path is "who" or "to" && await At($"{path}[0]").CountAsync() > 0)
            await At($"{path}[0]").Locator("> .item-head > button").Last.ClickAsync();
        foreach (var (item, who) in Items(path, value))
        {
            await AddAsync(path);
            if (who["person"] is { } person)
            {
                await At(item).GetByLabel("Là người được nêu trong hồ sơ").CheckAsync();
                await PathAsync($"{item}.person", person);
                await SelectAsync($"{item}.orElse.role", who["orElse"]?["role"]);
                await SelectAsync($"{item}.orElse.of", who["orElse"]?["of"]);
            }
            if (who.ContainsKey("own") || who.ContainsKey("when"))
                await MoreAsync(item);
            await CheckAsync($"{item}.own", who["own"]);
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
            await PairAsync(item, field);
            if (Text(field["type"]) != "text")
                await SelectAsync($"{item}.type", field["type"]);
            await MoreAsync(item);
            if (field["required"] is null)
                await CheckAsync($"{item}.required", false);
            if (Text(field["type"]) == "date" && field["future"] is null)
                await CheckAsync($"{item}.future", false);
            await TextAsync($"{item}.id", field["id"]);
            await WordsAsync($"{item}.help", field["help"]);
            foreach (var (option, words) in Items($"{item}.options", field["options"]))
            {
                await AddAsync($"{item}.options");
                await PairAsync(option, words);
                await TextAsync($"{option}.id", words["id"]);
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
                        await CheckAsync($"{item}.{name}", property);
                        break;
                    case "for":
                        await ManyAsync($"{item}.for", property);
                        break;
                    case "optionsFrom":
                        await SelectAsync($"{item}.{name}", property);
                        break;
                    case "min" or "max" or "minItems" or "maxItems":
                        await TextAsync($"{item}.{name}", Number(property!));
                        break;
                    case "notBefore" or "notAfter":
                        await TermsAsync($"{item}.{name}", property);
                        break;
                    case "requiredWhen" or "shownWhen":
                        await ConditionFieldAsync($"{item}.{name}", property);
                        break;
                    case "example" when property is JsonObject example && example["rows"] is { } rows:
                        await TextAsync($"{item}.example", Number(rows));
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
        var given = step.Kind.Outcomes.Length;
        for (var index = given - 1; step.Kind.DrawsOutcomes && index >= value.Count; index--)
            await At($"outcomes[{index}]").Locator("> .item-head > button").Last.ClickAsync();
        var fixedIds = step.Kind.Outcomes.Select(outcome => outcome.Id).ToList();
        foreach (var (index, outcome) in value.OfType<JsonObject>().Index())
        {
            var number = step.Kind.DrawsOutcomes ? index : fixedIds.IndexOf(Text(outcome["id"]));
            var item = $"outcomes[{number}]";
            if (number < given)
            {
                await UnfoldAsync(item);
                await MoreAsync(item);
                // what a new step says in its place
                if (
                    step.Kind.DrawsOutcomes
                    && step.Kind.Outcomes[number].CommentRequired
                    && !outcome.ContainsKey("commentRequired")
                )
                    await CheckAsync($"{item}.commentRequired", false);
                if (
                    step.Kind.DrawsOutcomes
                    && step.Kind.Outcomes[number].Supplement
                    && !outcome.ContainsKey("supplement")
                )
                    await CheckAsync($"{item}.supplement", false);
            }
            else
                await AddAsync("outcomes");
            await PairAsync(item, outcome);
            await MoreAsync(item);
            if (step.Kind.DrawsOutcomes)
                await TextAsync($"{item}.id", outcome["id"]);
            foreach (var (name, property) in outcome)
                switch (name)
                {
                    case "consequence" or "otherwise" or "neutral":
                        await WordsAsync($"{item}.{name}", property);
                        break;
                    case "commentRequired" or "supplement" or "unfinished" or "final" or "closesHost":
                        await CheckAsync($"{item}.{name}", property);
                        break;
                    case "returnsTo":
                        await StepsAsync($"{item}.{name}", property);
                        break;
                    case "lapse":
                        await ManyAsync($"{item}.{name}", property);
                        break;
                    case "when":
                        await ConditionFieldAsync($"{item}.{name}", property);
                        break;
                    case "document":
                        await TextAsync($"{item}.{name}", property);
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
            await GivenAsync($"{item}.data", sequel["data"]);
        }
    }

    private async Task PapersHandledAsync(JsonArray value)
    {
        foreach (var (item, line) in Items("dossier", value))
        {
            await AddAsync("dossier");
            await SelectAsync($"{item}.code", line["code"]);
            await ManyAsync($"{item}.outcomes", line["outcomes"]);
            await FoldAsync(item);
        }
    }

    private async Task ChecksAsync(JsonArray value)
    {
        foreach (var (item, check) in Items("checks", value))
        {
            await AddAsync("checks");
            await TextAsync($"{item}.id", check["id"]);
            // a new check stands before the first outcome already
            await At($"{item}.outcomes").Locator("input").First.UncheckAsync();
            await ManyAsync($"{item}.outcomes", check["outcomes"]);
            await ConditionFieldAsync($"{item}.that", check["that"]);
            await CheckAsync($"{item}.warns", check["warns"]);
            await TextAsync($"{item}.vi", check["vi"]);
            await TextAsync($"{item}.en", check["en"]);
            await TextAsync($"{item}.path", check["path"]);
            await FoldAsync(item);
        }
    }

    private async Task DeadlineAsync(JsonNode deadline)
    {
        if (deadline["lasts"] is { } lasts)
        {
            await At("deadline").Locator(".pair > input").FillAsync(Text(lasts["amount"]));
            await At("deadline.lasts").Locator(".pair > select").SelectOptionAsync(Text(lasts["unit"]));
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
        foreach (var (item, each) in Items("deadline.when", deadline["when"]))
        {
            await AddAsync("deadline.when");
            await ConditionFieldAsync($"{item}.when", each["when"]);
            await TermFieldAsync($"{item}.from", each["from"]);
        }
        await CheckAsync("deadline.statutory", deadline["statutory"]);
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
            await TextAsync($"{item}.from", reminder["from"]);
            await RuleAsync($"{item}.rule", reminder["rule"]);
            await PathAsync($"{item}.answers", reminder["answers"]);
            await TextAsync($"{item}.key", reminder["key"]);
            await TextAsync($"{item}.answered", reminder["answered"]);
            await WhoAsync($"{item}.to", reminder["to"]);
            await MailAsync($"{item}.mail", reminder["mail"]!);
            await TextAsync($"{item}.id", reminder["id"]);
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
                await TextAsync($"document.wording.{part}", wording[part]);
        }
        else
            await SelectAsync("document.wording.pattern", "");
        await PairAsync("document", document.AsObject());
        await TextAsync("document.code", document["code"]);
        await TextAsync("document.series", document["series"] ?? "");
        foreach (var name in new[] { "issuer", "rows", "numberField", "dateField" })
            await SelectAsync($"document.{name}", document[name]);
        await PrintedAsync("document", document.AsObject());
    }

    private async Task PrintedAsync(string path, JsonObject paper)
    {
        await SelectAsync($"{path}.template", paper["template"]);
        await CheckAsync($"{path}.list", paper["list"]);
        await SelectAsync($"{path}.signs", paper["signs"]);
        if (paper["grounds"] is not { } grounds)
            return;
        await At($"{path}.grounds").Locator("> button.pick").ClickAsync();
        foreach (var id in grounds.AsArray())
            await PickAsync(Text(id)); // rules of the same words are told apart by their ids
        await Picker.GetByRole(AriaRole.Button, new() { Name = "Đóng" }).ClickAsync();
    }

    private async Task CasesAsync(BlueprintStep step, JsonArray value)
    {
        foreach (var (item, each) in Items("cases", value))
        {
            await AddAsync("cases");
            await WayAsync(item, Text(each["label"]), step);
            await ConditionFieldAsync($"{item}.condition", each["condition"]!["value"]);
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
            await WayAsync($"branches[{index}]", Text(value[index]), step);
        }
    }

    /// <summary>A way of a switch or a fork: its id, and its words on the card.</summary>
    private async Task WayAsync(string item, string id, BlueprintStep step)
    {
        await At(item).GetByLabel("Mã lối đi").FillAsync(id);
        await LeaveAsync();
        foreach (var (language, words) in step.Ports[id]!.AsObject())
            await TextAsync($"metadata.ports.{id}.{language}", words);
    }

    private async Task PhaseAsync(BlueprintStep step)
    {
        if (step is { Phase: null, MainWay: null })
            return;
        await OpenAsync(Titled("Giai đoạn"));
        if (step.Phase is not null)
            await WordsAsync("metadata.phase", step.Phase);
        if (step.MainWay is not null)
            await SelectAsync("metadata.mainWay", step.MainWay);
    }

    private async Task MailAsync(string path, JsonNode mail)
    {
        await WordsAsync($"{path}.subject", mail["subject"]);
        await WordsAsync($"{path}.text", mail["text"]);
    }

    // lists and sections

    /// <summary>Ids are taken when their field is left: a click beside it.</summary>
    private Task LeaveAsync() => Panel.Locator(".kind-line").ClickAsync();

    private Task AddAsync(string path) =>
        Panel.Locator($".list-editor[data-path=\"{path}\"] > button.add").ClickAsync();

    private Task UnfoldAsync(string item) => At(item).Locator("> .item-head > .item-open").ClickAsync();

    /// <summary>What is done is folded away, as one does to see the rest.</summary>
    private Task FoldAsync(string item) => UnfoldAsync(item);

    private async Task MoreAsync(string item)
    {
        var more = At(item).Locator("> .item-body > details.more");
        // what was just chosen above may move it away under the mouse: then one clicks again
        for (var clicks = 0; clicks < 5 && !await more.EvaluateAsync<bool>("more => more.open"); clicks++)
        {
            await more.Locator("> summary").ClickAsync();
            await page.EvaluateAsync(
                "() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))"
            );
        }
    }

    private static string Titled(string title) =>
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
