using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Playwright;

namespace Procedures.Journeys.Designer;

// Terms and conditions.
internal sealed partial class MouseInspector
{
    private static readonly string[] ConditionForms = ["all", "any", "not", "each", "some"];

    private async Task TermsAsync(string path, JsonNode? terms)
    {
        foreach (var (index, term) in (terms?.AsArray() ?? []).Index())
        {
            await Control(path).Locator("> button.pick").ClickAsync();
            await TermFieldAsync($"{path}[{index}]", term);
        }
    }

    private async Task TermFieldAsync(string path, JsonNode? term)
    {
        if (term is null)
            return;
        var editor = Control(path).Locator("> .row > .term");
        if (await editor.CountAsync() == 0)
            await Control(path).Locator("> button.pick").ClickAsync();
        await TermAsync(editor, path, term);
    }

    /// <summary>Fills in a term's operator and operands. The operator is the term's first property.</summary>
    private async Task TermAsync(ILocator editor, string path, JsonNode term)
    {
        var (form, operand) = term switch
        {
            JsonObject computed => computed.First(),
            _ when term.GetValueKind() == JsonValueKind.String => new("path", term),
            _ => new("value", term),
        };
        if (form == "value")
        {
            await FillConstantAsync(editor, path, operand!);
            return;
        }
        await editor.Locator("> select").First.SelectOptionAsync(form);
        await OperandAsync(editor, $"{path}.{form}", form, operand!);
        foreach (var (name, part) in (term as JsonObject ?? []).Skip(1))
        {
            Func<string, JsonNode?, Task> fill = (form, name) switch
            {
                (_, "that") => ConditionFieldAsync,
                (_, "with" or "where") => FillTermMapAsync,
                ("values", "of") or ("run", "by") => FillTextAsync,
                ("cases", "ended") => TickAllAsync,
                (_, "give") => SelectAsync,
                _ => TermFieldAsync,
            };
            await fill($"{path}.{name}", part);
        }
    }

    private Task OperandAsync(ILocator editor, string path, string form, JsonNode operand) =>
        form switch
        {
            "path" or "count" or "figures" or "values" or "run" => PickPathAsync(
                editor.Locator("> button.pick"),
                Text(operand)
            ),
            "rule" or "cap" or "needed" or "reached" or "rank" => RuleAsync(path, operand),
            "holds" or "members" => ConditionFieldAsync(path, operand),
            "records" or "cases" => SelectAsync(path, operand),
            "first" => AlternativesAsync(path, operand),
            _ when operand is JsonArray parts => OperandsAsync(editor, path, parts),
            _ => TermAsync(editor.Locator("> .term"), path, operand),
        };

    private async Task OperandsAsync(ILocator editor, string path, JsonArray parts)
    {
        var partEditors = editor.Locator("> .parts > .row > .term");
        var initialCount = await partEditors.CountAsync();
        foreach (var (index, part) in parts.Index())
        {
            if (index >= initialCount)
                await editor.Locator("> .parts > button.pick").ClickAsync();
            await TermAsync(partEditors.Nth(index), $"{path}[{index}]", part!);
        }
    }

    private async Task AlternativesAsync(string path, JsonNode choices)
    {
        foreach (var (item, choice) in Items(path, choices))
        {
            await AddAsync(path);
            await ConditionFieldAsync($"{item}.when", choice["when"]);
            await TermFieldAsync($"{item}.is", choice["is"]);
        }
    }

    private async Task FillConstantAsync(ILocator editor, string path, JsonNode value)
    {
        var form = value switch
        {
            JsonArray and [JsonObject, ..] => "fixedRows",
            JsonArray => "several",
            _ => IsYesOrNo(value) ? "yesNo" : "value",
        };
        await editor.Locator("> select").First.SelectOptionAsync(form);
        if (form != "fixedRows")
        {
            await LiteralAsync(editor, value);
            return;
        }
        foreach (var (index, (item, row)) in Items($"{path}.value", value).Index())
        {
            await (index == 0 ? UnfoldAsync(item) : AddAsync($"{path}.value"));
            foreach (var (column, cell) in row)
                await LiteralAsync(Control($"{item}.{column}"), cell!);
        }
    }

    /// <summary>A fixed value, in whichever control the designer offers for it.</summary>
    private static async Task LiteralAsync(ILocator editor, JsonNode value)
    {
        var input = editor.Locator("> input");
        if (await input.CountAsync() > 0)
            await input.FillAsync(value is JsonArray items ? string.Join(", ", items.Select(Text)) : Text(value));
        else if (value is JsonArray)
            await TickAsync(editor, value);
        else
            await editor.Locator("> select").Last.SelectOptionAsync(Text(value));
    }

    private static bool IsYesOrNo(JsonNode value) => value.GetValueKind() is JsonValueKind.True or JsonValueKind.False;

    private async Task ConditionFieldAsync(string path, JsonNode? condition)
    {
        if (condition is null)
            return;
        var editor = Control(path).Locator("> .condition-box > .condition");
        if (await editor.CountAsync() == 0)
            await Control(path).Locator("> button.pick").ClickAsync();
        await ConditionAsync(editor, path, condition);
    }

    private async Task ConditionAsync(ILocator editor, string path, JsonNode condition)
    {
        var form = ConditionForms.FirstOrDefault(name => condition[name] is not null) ?? "row";
        await editor.Locator("> .condition-head > select").SelectOptionAsync(form);
        switch (form)
        {
            case "all" or "any":
                var partEditors = editor.Locator("> .condition-parts > li > .condition");
                var initialCount = await partEditors.CountAsync();
                foreach (var (index, part) in condition[form]!.AsArray().Index())
                {
                    if (index >= initialCount)
                        await editor.Locator("> button.pick").ClickAsync();
                    await ConditionAsync(partEditors.Nth(index), $"{path}.{form}[{index}]", part!);
                }
                break;
            case "not":
                await ConditionAsync(editor.Locator("> .condition"), $"{path}.not", condition["not"]!);
                break;
            case "each" or "some":
                await PickPathAsync(editor.Locator("> button.pick"), Text(condition[form]));
                await ConditionAsync(editor.Locator("> .condition"), $"{path}.that", condition["that"]!);
                break;
            default:
                await ComparisonAsync(editor.Locator("> .condition-row"), path, condition);
                break;
        }
    }

    private async Task ComparisonAsync(ILocator row, string path, JsonNode condition)
    {
        await TermAsync(row.Locator("> .term"), $"{path}.field", condition["field"]!);
        await row.Locator("> select").SelectOptionAsync(Text(condition["op"]));
        if (condition["value"] is not { } value)
            return;
        var right = row.Locator("> .row");
        if (value is JsonObject computed)
        {
            await right.Locator("> button.quiet").ClickAsync();
            await TermAsync(right.Locator("> .term"), $"{path}.value", computed["field"] ?? computed);
            return;
        }
        // a field that is not drawn yet has no type, so the designer offers a text
        if (IsYesOrNo(value) && await right.Locator("> input").CountAsync() > 0)
        {
            await right.Locator("> button.quiet").ClickAsync();
            await TermAsync(
                right.Locator("> .term"),
                $"{path}.value",
                new JsonObject { ["value"] = value.DeepClone() }
            );
        }
        else
            await LiteralAsync(right, value);
    }
}
