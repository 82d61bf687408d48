using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Steps;

namespace Procedures.Journeys.Designer;

/// <summary>Enters a blueprint in the designer using only the keyboard.</summary>
internal sealed class KeyboardBuilder(KeyboardUser keyboard, Blueprint blueprint)
{
    private BlueprintStep? _step;

    private static readonly string[] ConditionForms = ["all", "any", "not", "each", "some"];

    /// <summary>Fills in the procedure's properties that do not refer to steps.</summary>
    public async Task BeginProcedureAsync()
    {
        var procedure = blueprint.Procedure;
        await RunCommandAsync("Thuộc tính của quy trình");
        await keyboard.JumpToAsync("Hiện chữ tiếng Anh");
        await keyboard.TickAsync(true);
        await FillAsync("Tên quy trình – tiếng Anh", procedure["en"]?["name"]);
        await FillAsync("Mô tả", blueprint.Description);
        await FillAsync("Mô tả – tiếng Anh", procedure["en"]?["description"]);
        await FillAsync("Ký hiệu hồ sơ", procedure["prefix"]);
        await SelectAsync("Hồ sơ về", procedure["subject"]);
        await SelectAsync("Mức bảo mật", procedure["class"]);
        await SelectAsync("Việc theo bảng thẩm quyền", procedure["matter"]);
        await SelectAsync("Tính vào số liệu", procedure["feeds"]?["figure"]);
        await SelectAsync("Nhóm quy trình", procedure["topic"]);
        if (procedure["situations"] is { } situations)
            await SectionAsync("Tình huống", () => AddRowsAsync(situations, SituationAsync));
        await SectionAsync("Ai bắt đầu", async () =>
        {
            await AddAssigneesAsync(procedure["start"]!["who"]);
            await TickAsync(
                "Một đối tượng có thể có nhiều hồ sơ cùng lúc",
                procedure["start"]!["single"]?.GetValue<bool>() == false
            );
        });
        await SectionAsync("Danh mục giấy tờ", () => AddRowsAsync(procedure["dossier"]!, async line =>
            {
                await FillBothLanguagesAsync("Tên giấy tờ", line);
                await FillAsync("Mẫu số", line["code"]);
                await TickAsync("Phải có", line["required"]);
                await BasisAsync("Căn cứ", line["basis"]);
                await SelectAsync("Mức bảo mật", line["class"]);
            }));
        await SectionAsync("Giá trị tính sẵn", async () =>
        {
            foreach (var (name, term) in procedure["terms"]!.AsObject())
            {
                await keyboard.FocusAsync("Tên giá trị mới");
                await keyboard.TypeAsync(SplitCamelCase(name));
                await keyboard.PressAsync("Enter");
                await TermAsync(term!, SplitCamelCase(name));
                await TextAsync("Tên gọi", procedure["termNames"]![name]);
            }
        });
        await keyboard.PressAsync("Escape");
    }

    /// <summary>Fills in the procedure's properties that refer to steps: spans, interrupts and papers.</summary>
    public async Task FinishProcedureAsync()
    {
        var procedure = blueprint.Procedure;
        _step = null;
        await RunCommandAsync("Thuộc tính của quy trình");
        // these conditions refer to the steps' fields, which exist now
        await SectionAsync("Danh mục giấy tờ", async () =>
        {
            foreach (var line in procedure["dossier"]!.AsArray().Where(line => line!["when"] is not null))
            {
                await keyboard.FocusAsync($"{line!["code"]} – {line["vi"]}");
                await keyboard.PressAsync("Enter");
                await ConditionAsync("Chỉ đòi khi", line["when"]);
                await CloseRowAsync();
            }
        });
        await SectionAsync("Thời hạn nhiều bước", () => AddRowsAsync(procedure["spans"]!, async span =>
            {
                await FillBothLanguagesAsync("Tên thời hạn", span);
                await RuleAsync("Thời gian", span["rule"]);
                await keyboard.FocusAsync("Tính từ: cách tính");
                await TermAsync(span["from"]!, "Tính từ");
                await TermFieldAsync("Hoặc đến ngày đã định", span["due"]);
                await PickManyAsync("Bắt đầu khi xong bước", span["startsAt"]);
                await PickManyAsync("Kết thúc khi xong bước", span["until"]);
                await PickManyAsync("Không tính các bước", span["without"]);
                await AddAssigneesAsync(span["who"]);
                await TickAsync("Thời hạn pháp định", span["statutory"]);
                await TickAsync("Chỉ để nhắc, không tính quá hạn", span["watch"]);
                await RuleAsync("Mốc nhắc", span["ladder"]);
                await RuleAsync("Gia hạn theo", span["extension"]);
                await AddAssigneesAsync(span["extendedBy"]);
                await FillAsync("Trường ghi lý do quá hạn", span["breachReason"]);
                await FillAsync("Mã", span["id"]);
            }));
        await SectionAsync("Sự việc giữa chừng", async () =>
        {
            // delete the withdrawal that every new workflow has
            await keyboard.FocusAsync("Rút hồ sơ");
            await keyboard.PressAsync("Delete");
            await AddRowsAsync(procedure["interrupts"]!, InterruptAsync);
        });
        // papers refer to steps and interrupts, so they come last
        await SectionAsync("Văn bản in ra", () => AddRowsAsync(procedure["papers"]!, async paper =>
            {
                await FillBothLanguagesAsync("Tên văn bản", paper);
                await FillAsync("Mẫu số", paper["code"]);
                await PickManyAsync("In từ bước, sự việc", paper["of"]);
                await TickAllAsync(Strings(paper["outcomes"]).Select(outcome => OutcomeName(paper, outcome)));
                await FillAsync("Ký hiệu", paper["series"]);
                await SelectAsync("Nơi ban hành", paper["issuer"]);
                await FillAsync("Số lấy từ trường", paper["numberField"]);
                await FillAsync("Ngày lấy từ trường", paper["dateField"]);
                await FillPrintSettingsAsync(paper);
            }));
        await keyboard.PressAsync("Escape");
    }

    private string PaperName(string code)
    {
        var dossier = blueprint.Procedure["dossier"]!.AsArray();
        return $"{code} – {dossier.Single(line => line!["code"]!.GetValue<string>() == code)!["vi"]}";
    }

    /// <summary>What the steps from which a paper is printed call an outcome.</summary>
    private string OutcomeName(JsonObject paper, string outcome)
    {
        var names = Strings(paper["of"])
            .SelectMany(id => blueprint.Steps.Where(step => step.Id == id))
            .Select(step => step.PortLabel(outcome))
            .Where(name => name != outcome);
        return string.Join(" / ", names.Distinct());
    }

    private async Task SituationAsync(JsonObject situation)
    {
        await FillBothLanguagesAsync("Việc xảy ra", situation);
        await TextAsync("Điều tiếp theo", situation["follows"]);
        await TextAsync("Cần có sẵn", situation["needs"]);
        await FillAsync("Từ để tìm", situation["words"]);
        await FillAsync("Thứ tự", situation["order"]?.ToString());
        await SelectAsync("Biểu tượng", situation["icon"]);
        await FillAsync("Mã", situation["id"]);
    }

    private async Task InterruptAsync(JsonObject interrupt)
    {
        await FillBothLanguagesAsync("Tên sự việc", interrupt);
        await SelectAsync("Loại", interrupt["command"]);
        await TextAsync("Hệ quả, nói với người chọn", interrupt["consequence"]);
        await AddAssigneesAsync(interrupt["who"]);
        await PickManyAsync("Chỉ khi đang ở bước", interrupt["at"]);
        await PickManyAsync("Sau khi xong bước", interrupt["after"]);
        await PickManyAsync("Trước khi xong bước", interrupt["before"]);
        await PickManyAsync("Chuyển đến bước", interrupt["goTo"]);
        await SelectAsync("Đóng lại", interrupt["scope"]);
        await TickAllAsync(Strings(interrupt["lapse"]).Select(PaperName));
        await FillAsync("Mã mẫu văn bản gửi kèm", interrupt["document"]);
        await AddNestedRowsAsync("Thêm trường", interrupt["fields"], FieldAsync);
        await AddNestedRowsAsync("Thêm thay đổi", interrupt["effects"], EffectAsync);
        await FillAsync("Mã", interrupt["id"]);
        // the condition may refer to the interrupt's own form
        await ConditionAsync("Chỉ khi", interrupt["when"]);
    }

    /// <summary>
    /// Fills in a step whose name field has the focus. It skips properties that refer to later steps.
    /// </summary>
    public async Task FillStepAsync(BlueprintStep step, IReadOnlySet<string> laterSteps)
    {
        _step = step;
        await keyboard.TypeAsync(step.Name);
        await FillAsync("Tên bước – tiếng Anh", step.English["displayText"]);
        await keyboard.JumpToAsync("Mã bước");
        await keyboard.TypeAsync(step.Id);
        await keyboard.PressAsync("Escape");
        if (step.UnassignedInput is { } who)
            await SectionAsync(who.Label.Vi, () => TickAsync(step.Kind.Unattended!.Vi, true));
        await PropertiesAsync(step, step.Inputs.Where(input => !RefersToAny(input.Value, laterSteps)));
        if (step is { Phase: null, MainPath: null })
            return;
        await SectionAsync("Giai đoạn, lối chính", async () =>
        {
            await TextAsync("Mở đầu giai đoạn", step.Phase);
            await SelectAsync("Lối chính", step.MainPath);
        });
    }

    /// <summary>Fills in the properties that were skipped because they refer to later steps.</summary>
    public async Task FillDeferredInputsAsync(BlueprintStep step, IReadOnlySet<string> laterSteps)
    {
        var deferredInputs = step.Inputs.Where(input => RefersToAny(input.Value, laterSteps)).ToList();
        if (deferredInputs.Count == 0)
            return;
        await FocusStepAsync(step);
        await keyboard.PressAsync("Enter");
        _step = step;
        await PropertiesAsync(step, deferredInputs);
        await ReturnToOutlineAsync();
    }

    private async Task PropertiesAsync(BlueprintStep step, IEnumerable<BlueprintInput> inputs)
    {
        var plain = inputs.Where(input => input.IsInGeneralSection).ToList();
        var sectionInputs = inputs.Where(input => !input.IsInGeneralSection);
        // the outcomes and the form come first because others refer to them; the rest follow in screen order
        foreach (
            var input in sectionInputs
                .OrderBy(input =>
                    input.Input.Editor is InputEditor.Outcomes ? 0
                    : input.Input.Editor is InputEditor.Form ? 1
                    : 2
                )
                .ThenBy(input => step.Kind.Inputs.IndexOf(input.Input))
        )
            await SectionAsync(input.Input.Label.Vi, () => InputAsync(input, step));
        if (plain.Count == 0)
            return;
        await SectionAsync("Chung", async () =>
        {
            foreach (var input in plain.OrderBy(input => step.Kind.Inputs.IndexOf(input.Input)))
                await InputAsync(input, step);
            await FillAsync("Hướng dẫn – tiếng Anh", step.English["instructions"]);
        });
    }

    /// <summary>
    /// Whether a condition in the value refers to one of these steps. Only existing steps can be chosen.
    /// </summary>
    private static bool RefersToAny(JsonNode? value, IReadOnlySet<string> steps) =>
        value switch
        {
            JsonObject condition when condition.ContainsKey("op") => condition["value"] is JsonValue stepId
                && steps.Contains(stepId.ToString()),
            JsonObject items => items.Any(property => RefersToAny(property.Value, steps)),
            JsonArray items => items.Any(item => RefersToAny(item, steps)),
            _ => false,
        };

    /// <summary>
    /// Connects the selected step to a target. The designer asks for the outcome if there are several.
    /// </summary>
    public async Task ConnectAsync(BlueprintLine line, string to)
    {
        await keyboard.PressAsync("c");
        if ((await keyboard.ReadFocusAsync()).Name != "Nối đến bước")
            await keyboard.PickAsync(line.PortLabel);
        await keyboard.PickAsync(to);
    }

    /// <summary>Selects a step by searching for its id.</summary>
    public async Task FocusStepAsync(BlueprintStep step)
    {
        await keyboard.PressAsync("Control+f");
        await keyboard.PickAsync(step.Id);
        (await keyboard.ReadFocusAsync()).Row.ShouldBe(step.Id);
    }

    public async Task RunCommandAsync(string command)
    {
        await keyboard.PressAsync("Control+k");
        await keyboard.PickAsync(command);
    }

    /// <summary>Presses Escape until the focus is back in the outline.</summary>
    public async Task ReturnToOutlineAsync()
    {
        for (var presses = 0; presses < 8; presses++)
        {
            if ((await keyboard.ReadFocusAsync()).Kind == "treeitem")
                return;
            await keyboard.PressAsync("Escape");
        }
        throw new InvalidOperationException(
            $"Escape does not lead to the drawing, but to “{(await keyboard.ReadFocusAsync()).Name}”."
        );
    }

    private async Task InputAsync(BlueprintInput input, BlueprintStep step)
    {
        var label = input.Input.Label.Vi;
        var value = input.Value;
        if (input.Input.Editor is InputEditor.Rule or InputEditor.Step or InputEditor.Path && !input.IsInGeneralSection)
            await FocusPropertyAsync(label);
        switch (input.Input.Editor)
        {
            case InputEditor.Who:
                // a new step comes with a post
                var nextControls = (await keyboard.ReadFocusAsync()).Ahead.TakeWhile(name => name != "Thêm chức danh");
                if (
                    input.Input.Property is "who" or "to"
                    && nextControls.FirstOrDefault(name => name.StartsWith("Bỏ “", StringComparison.Ordinal))
                        is { } remove
                )
                {
                    await keyboard.FocusAsync(remove);
                    await keyboard.PressAsync("Enter");
                }
                await AddAssigneesAsync(value);
                break;
            case InputEditor.Form:
                await AddRowsAsync(value, FieldAsync);
                break;
            case InputEditor.Dossier:
                await AddRowsAsync(value, async line =>
                {
                    await SelectAsync("Giấy tờ", line["code"]);
                    await TickAllAsync(Strings(line["outcomes"]).Select(step.PortLabel));
                });
                break;
            case InputEditor.Outcomes:
                await OutcomesAsync(value.AsArray(), step);
                break;
            case InputEditor.Checks:
                await AddRowsAsync(value, check => FillCheckAsync(check, step));
                break;
            case InputEditor.Deadline:
                await DeadlineAsync(value.AsObject());
                break;
            case InputEditor.Reminders:
                await AddRowsAsync(value, ReminderAsync);
                break;
            case InputEditor.Effects:
                await AddRowsAsync(value, EffectAsync);
                break;
            case InputEditor.Body:
                await keyboard.FocusNextAsync(label);
                await keyboard.SelectAsync((value is JsonObject ? value["kind"] : value)!.ToString());
                if (value is JsonObject)
                    await SelectAsync("Ở", value["of"]);
                break;
            case InputEditor.Document:
                await DocumentAsync(value.AsObject());
                break;
            case InputEditor.Term:
                // some steps begin with a value
                if ((await FocusPropertyAsync(label)).Kind == "button")
                    await keyboard.PressAsync("Enter");
                await TermAsync(value, label);
                break;
            case InputEditor.Condition:
                // a decision begins with a condition
                if ((await keyboard.ReadFocusAsync()).Ahead.FirstOrDefault() == "Dạng điều kiện")
                    await keyboard.FocusAsync("Dạng điều kiện");
                else
                {
                    await FocusPropertyAsync(label);
                    await keyboard.PressAsync("Enter");
                }
                await ConditionAsync(value.AsObject());
                break;
            case InputEditor.List:
                await ListAsync(input, step);
                break;
            case InputEditor.Object:
                await PartsAsync(input, value, step);
                break;
            case InputEditor.Cases:
                await CasesAsync(value.AsArray(), step);
                break;
            case InputEditor.Branches:
                await BranchesAsync(value.AsArray(), step);
                break;
            case InputEditor.Mail:
                await MailAsync(value.AsObject());
                break;
            case InputEditor.LongText or InputEditor.Text when input.Input.Property == "eventDate":
                await SelectAsync(label, value);
                break;
            case InputEditor.LongText or InputEditor.Text or InputEditor.Number:
                await FillAsync(label, value);
                break;
            case InputEditor.YesNo:
                await TickAsync(label, value);
                break;
            case InputEditor.Choice when !input.IsInGeneralSection:
                await keyboard.SelectAsync(value.ToString(), await FocusPropertyAsync(label));
                break;
            case InputEditor.Class or InputEditor.Choice or InputEditor.Place or InputEditor.Procedure:
                await SelectAsync(label, value);
                break;
            case InputEditor.Rule when input.Input.Property == "basis":
                await BasisAsync(label, value);
                break;
            case InputEditor.Rule:
                await RuleAsync(label, value);
                break;
            case InputEditor.Step:
                await PickManyAsync(label, value);
                break;
            case InputEditor.Path:
                await PathAsync(label, value);
                break;
            case InputEditor.Words:
                await TextAsync(label, value);
                break;
            case InputEditor.Fields:
                await TickAllAsync(Strings(value.AsArray()).Select(step.FieldName));
                break;
            case InputEditor.Given:
                foreach (var (field, term) in value.AsObject())
                {
                    await keyboard.FocusAsync(label);
                    await keyboard.ChooseFromListAsync(field);
                    await TermAsync(term!, (await keyboard.ReadFocusAsync()).Name.Split(": cách tính")[0]);
                }
                break;
            case InputEditor.Json when input.Input.Property is "neutral" or "question":
                await TextAsync(label, value);
                break;
            case InputEditor.Json:
                throw new InvalidOperationException($"“{label}” has no editor");
            default:
                throw new InvalidOperationException($"{input.Input.Editor}");
        }
    }

    /// <summary>Adds the rows of a list. A named row derives its id from its name until an id is typed.</summary>
    private async Task ListAsync(BlueprintInput list, BlueprintStep step)
    {
        await keyboard.FocusAsync("Thêm dòng");
        foreach (var row in list.Value.AsArray())
        {
            await keyboard.PressAsync("Control+Enter");
            if (list.Input.IsNamed)
                await FillBothLanguagesAsync("Tên", row!.AsObject());
            await PartsAsync(list, row!, step);
            if (list.Input.IsNamed)
                await FillAsync("Mã", row!["id"]);
            await CloseRowAsync();
        }
    }

    private async Task PartsAsync(BlueprintInput owner, JsonNode item, BlueprintStep step)
    {
        foreach (var part in owner.PartsOf(item))
            await InputAsync(part, step);
    }

    /// <summary>Focuses a property, skipping a section header that has the same name.</summary>
    private async Task<FocusedControl> FocusPropertyAsync(string label) =>
        (await keyboard.ReadFocusAsync()).Kind == "summary"
            ? await keyboard.FocusNextAsync(label)
            : await keyboard.FocusAsync(label);

    private Task AddAssigneesAsync(JsonNode? who) => AddNestedRowsAsync("Thêm chức danh", who, FillAssigneeAsync);

    private async Task FillAssigneeAsync(JsonObject who)
    {
        if (who["person"] is { } person)
        {
            await TickAsync("Là người được nêu trong hồ sơ", true);
            await PathAsync("Người ở trường", person);
            who = who["orElse"]!.AsObject();
        }
        await SelectAsync("Chức danh", who["role"]);
        await SelectAsync("Ở", who["of"]);
        if (who["when"] is not null)
            await ExpandAsync("Thêm cho chức danh này");
        await ConditionAsync("Chỉ khi", who["when"]);
    }

    private async Task FieldAsync(JsonObject field)
    {
        await FillBothLanguagesAsync("Tên trường", field);
        await SelectAsync("Kiểu", field["type"]);
        await TickAsync("Bắt buộc", field["required"] ?? false);
        await AddNestedRowsAsync("Thêm lựa chọn", field["options"], async option =>
        {
            await FillBothLanguagesAsync("Tên lựa chọn", option);
            await FillAsync("Mã", option["id"]);
        });
        await SelectAsync("Lấy danh sách từ", field["optionsFrom"]);
        await FillAsync("Từ", field["min"]);
        await FillAsync("Đến", field["max"]);
        await TickAsync("Số nguyên (đếm người, phiếu)", field["whole"]);
        await FillAsync(
            field["type"]!.GetValue<string>() == "file" ? "Ít nhất (tệp)" : "Ít nhất (dòng)",
            field["minItems"]
        );
        await FillAsync("Nhiều nhất", field["maxItems"]);
        await AddNestedRowsAsync("Thêm cột", field["fields"], FieldAsync);
        await ExpandAsync("Thêm cho trường này");
        await TickAsync("Điều chính: hiện đầu tiên cho người quyết định", field["key"]);
        await TextAsync("Giải thích dưới tên trường", field["help"]);
        await TickAsync(
            "Được chọn ngày trong tương lai",
            field["future"] ?? ((string?)field["type"] == "date" ? false : null)
        );
        var number = field["type"]!.GetValue<string>() == "number";
        await BoundsAsync(number ? "Không nhỏ hơn" : "Không trước", field["notBefore"]);
        await BoundsAsync(number ? "Không lớn hơn" : "Không sau", field["notAfter"]);

        await TermFieldAsync("Điền sẵn", field["prefill"]);
        await ConditionAsync("Bắt buộc khi", field["requiredWhen"]);
        await ConditionAsync("Chỉ hiện khi", field["shownWhen"]);
        await TickAsync("Chỉ để xem", field["readOnly"]);
        await TickAsync("Riêng tư: không hiện ở danh sách, thư, nhật ký", field["private"]);
        await TickAsync("Nhận dạng: không có hai hồ sơ đang mở cùng giá trị", field["identity"]);
        if ((field["example"] as JsonObject)?["rows"] is { } rows)
            await FillAsync("Ví dụ (bản dùng thử): số dòng", rows);
        else
            await TermFieldAsync("Ví dụ (bản dùng thử)", field["example"]);
        await FillAsync("Mã trường", field["id"]);
    }

    private async Task BoundsAsync(string label, JsonNode? bounds)
    {
        if (bounds is null)
            return;
        var all = bounds as JsonArray ?? [bounds.DeepClone()];
        for (var index = 0; index < all.Count; index++)
        {
            await keyboard.FocusAsync($"{label}: thêm giới hạn");
            await keyboard.PressAsync("Enter");
            await TermAsync(all[index]!, $"{label} ({index + 1})");
        }
    }

    private async Task OutcomesAsync(JsonArray outcomes, BlueprintStep step)
    {
        for (var index = 0; index < outcomes.Count; index++)
        {
            var outcome = outcomes[index]!.AsObject();
            // a new step has default outcomes, which the blueprint's outcomes replace
            var defaultOutcome = step.Kind.DrawsOutcomes
                ? step.Kind.Outcomes.ElementAtOrDefault(index)
                : step.Kind.Outcomes.Single(kindOutcome => kindOutcome.Id == outcome["id"]!.GetValue<string>());
            if (defaultOutcome is null)
                await keyboard.PressAsync("Control+Enter");
            else
            {
                await keyboard.FocusNextAsync(defaultOutcome.Label.Vi);
                await keyboard.PressAsync("Enter");
            }
            await OutcomeAsync(outcome, step, defaultOutcome);
            await CloseRowAsync();
        }
        if (!step.Kind.DrawsOutcomes || outcomes.Count >= step.Kind.Outcomes.Length)
            return;
        await keyboard.PressAsync("ArrowDown");
        for (var index = outcomes.Count; index < step.Kind.Outcomes.Length; index++)
            await keyboard.PressAsync("Delete");
    }

    /// <param name="defaultOutcome">the outcome being replaced; flags that the blueprint lacks are cleared</param>
    private async Task OutcomeAsync(JsonObject outcome, BlueprintStep step, Outcome? defaultOutcome)
    {
        await keyboard.FocusAsync("Tên kết quả");
        await FillBothLanguagesAsync("Tên kết quả", outcome);
        await TextAsync("Hệ quả, nói với người chọn", outcome["consequence"]);
        await PickManyAsync("Trả về bước", outcome["returnsTo"]);
        await TickAsync("Phải ghi ý kiến", FlagValue("commentRequired", defaultOutcome?.CommentRequired));
        await ExpandAsync("Thêm cho kết quả này");
        await TickAsync("Yêu cầu bổ sung, xong quay thẳng về đây", FlagValue("supplement", defaultOutcome?.Supplement));
        await TickAsync("Không cần điền hết biểu mẫu", outcome["unfinished"]);
        await TickAsync("Hỏi lại một lần trước khi thực hiện", outcome["final"]);
        await TickAllAsync(Strings(outcome["lapse"]).Select(PaperName));
        await ConditionAsync("Chỉ cho chọn khi", outcome["when"]);
        await TextAsync("Câu nói khi chưa chọn được", outcome["otherwise"]);
        await FillAsync("Mã mẫu văn bản gửi kèm", outcome["document"]);
        await PathAsync("Chuyển hồ sơ đến tổ chức ở trường", outcome["movesTo"]);
        await TermFieldAsync("Tạm dừng hồ sơ đến ngày", outcome["suspendsUntil"]);
        await TermFieldAsync("Tự kết thúc như vậy vào ngày", outcome["byItself"]);
        await TickAsync("Trên đường quá hạn: đóng bước chính", outcome["closesHost"]);
        await TermFieldAsync("Trên đường quá hạn: gia hạn bước chính đến", outcome["extendsHost"]);
        await SelectAsync("Mức bảo mật", outcome["class"]);
        await TextAsync("Người khác thấy", outcome["neutral"]);
        if (step.Kind.DrawsOutcomes)
            await FillAsync("Mã kết quả", outcome["id"]);

        JsonNode? FlagValue(string name, bool? isOnByDefault) =>
            outcome[name] ?? (step.Kind.DrawsOutcomes && isOnByDefault == true ? JsonValue.Create(false) : null);
    }

    private async Task FillCheckAsync(JsonObject check, BlueprintStep step)
    {
        var wanted = Strings(check["outcomes"]).ToList();
        // a new check has the first outcome ticked
        foreach (
            var outcome in step["outcomes"]?.AsArray().Select(option => option!["id"]!.GetValue<string>())
                ?? step.Kind.Outcomes.Select(option => option.Id)
        )
            if (
                wanted.Contains(outcome)
                || outcome == (step["outcomes"]?[0]!["id"]!.GetValue<string>() ?? step.Kind.Outcomes[0].Id)
            )
                await TickAsync(step.PortLabel(outcome), wanted.Contains(outcome));
        await keyboard.FocusAsync("Dạng điều kiện");
        await ConditionAsync(check["that"]!.AsObject());
        await FillBothLanguagesAsync("Câu nói khi không đạt", check);
        await FillAsync("Hiện ở trường", check["path"]);
        await FillAsync("Mã", check["id"]);
    }

    private async Task EffectAsync(JsonObject effect)
    {
        await SelectAsync("Khi kết quả là", effect["on"]);
        await SelectAsync("Thay đổi", effect["kind"]);
        var kind = (await Vocabulary.Value)["effects"]!
            .AsArray()
            .Single(effectKind => effectKind!["kind"]!.GetValue<string>() == effect["kind"]!.GetValue<string>())!;
        foreach (var value in kind["values"]!.AsArray())
            await TermFieldAsync(value!["label"]!["vi"]!.GetValue<string>(), effect[value["name"]!.GetValue<string>()]);
        await ConditionAsync("Chỉ khi", effect["when"]);
    }

    private async Task DeadlineAsync(JsonObject deadline)
    {
        await keyboard.FocusAsync("Theo quy định hoặc đến một ngày");
        await keyboard.PressAsync("Enter");
        if (deadline["due"] is { } due)
        {
            await keyboard.SelectAsync("due");
            await keyboard.FocusAsync("Ngày đến hạn: cách tính");
            await TermAsync(due, "Ngày đến hạn");
        }
        else
        {
            await RuleAsync("Thời gian", deadline["rule"]);
            await TermFieldAsync("Tính từ", deadline["from"]);
            await AddNestedRowsAsync("Thêm trường hợp", deadline["when"], async alternative =>
            {
                await keyboard.FocusAsync("Dạng điều kiện");
                await ConditionAsync(alternative["when"]!.AsObject());
                await keyboard.FocusAsync("Tính từ: cách tính");
                await TermAsync(alternative["from"]!, "Tính từ");
            });
        }
        await TickAsync("Thời hạn pháp định", deadline["statutory"]);
        if (deadline["ladder"]?.GetValue<string>() != "ladder.internal")
            await RuleAsync("Mốc nhắc", deadline["ladder"]);
        await SelectAsync("Trường ghi lý do quá hạn", deadline["breachReason"]);
    }

    private async Task ReminderAsync(JsonObject reminder)
    {
        await PathAsync("Các dòng được hỏi", reminder["rows"]);
        await FillAsync("Ngày gửi: trường của dòng", reminder["from"]);
        await RuleAsync("Nhắc sau", reminder["rule"]);
        await PathAsync("Các dòng trả lời của bước này", reminder["answers"]);
        await FillAsync("Trường chỉ dòng được hỏi", reminder["key"]);
        await FillAsync("Đã trả lời khi có trường", reminder["answered"]);
        await AddAssigneesAsync(reminder["to"]);
        await MailAsync(reminder["mail"]!.AsObject());
        await FillAsync("Mã", reminder["id"]);
    }

    private async Task MailAsync(JsonObject mail)
    {
        await TextAsync("Tiêu đề thư", mail["subject"]);
        await TextAsync("Nội dung thư", mail["text"]);
    }

    private async Task DocumentAsync(JsonObject document)
    {
        await SelectAsync("Soạn văn bản tại đây", "");
        await FillBothLanguagesAsync("Tên văn bản", document);
        await FillAsync("Mẫu số", document["code"]);
        await FillAsync("Ký hiệu", document["series"] ?? "");
        await SelectAsync("Nơi ban hành", document["issuer"]);
        await SelectAsync("Mỗi dòng một văn bản", document["rows"]);
        await SelectAsync("Số lấy từ trường", document["numberField"]);
        await SelectAsync("Ngày lấy từ trường", document["dateField"]);
        await FillPrintSettingsAsync(document);
    }

    private async Task FillPrintSettingsAsync(JsonObject paper)
    {
        await SelectAsync("Mẫu trình bày", paper["template"]);
        await SelectAsync("Ký thừa lệnh (T/L)", paper["signs"]);
        await PickManyAsync("Căn cứ nêu trong văn bản", paper["grounds"]);
    }

    private Task CasesAsync(JsonArray cases, BlueprintStep step) => AddRowsAsync(cases, async switchCase =>
        {
            await NameBranchAsync(switchCase["label"]!.GetValue<string>(), step);
            await keyboard.FocusAsync("Dạng điều kiện");
            await ConditionAsync(switchCase["condition"]!["value"]!.AsObject());
        });

    private async Task BranchesAsync(JsonArray branches, BlueprintStep step)
    {
        // a new fork has two branches, named a and b
        string[] first = ["a", "b"];
        for (var index = 0; index < branches.Count; index++)
        {
            if (index < first.Length)
            {
                await keyboard.FocusAsync(first[index]);
                await keyboard.PressAsync("Enter");
            }
            else
                await keyboard.PressAsync("Control+Enter");
            await NameBranchAsync(branches[index]!.GetValue<string>(), step);
            await CloseRowAsync();
        }
    }

    /// <summary>Enters the id and the label of a path.</summary>
    private async Task NameBranchAsync(string id, BlueprintStep step)
    {
        await keyboard.FocusAsync("Mã lối đi");
        await keyboard.TypeAsync(id);
        await keyboard.TabBackToAsync("Tên trên sơ đồ – tiếng Anh");
        await keyboard.TypeAsync(step.Ports[id]?["en"]?.GetValue<string>() ?? "");
        await keyboard.TabBackToAsync("Tên trên sơ đồ");
        await keyboard.TypeAsync(step.Ports[id]?["vi"]?.GetValue<string>() ?? "");
    }

    // conditions and terms

    private async Task ConditionAsync(string label, JsonNode? condition)
    {
        if (condition is null)
            return;
        await keyboard.FocusAsync(label);
        await keyboard.PressAsync("Enter");
        await ConditionAsync(condition.AsObject());
    }

    /// <summary>Fills in an empty condition whose type selector has the focus.</summary>
    private async Task ConditionAsync(JsonObject condition)
    {
        (await keyboard.ReadFocusAsync()).Name.ShouldBe("Dạng điều kiện");
        var form = ConditionForms.FirstOrDefault(condition.ContainsKey);
        // reset the condition to a single row
        await keyboard.SelectAsync("row");
        if (form is not null)
            await keyboard.SelectAsync(form);
        switch (form)
        {
            case "all" or "any":
                var parts = condition[form]!.AsArray();
                for (var index = 0; index < parts.Count; index++)
                {
                    if (index > 0)
                        await keyboard.PressAsync("Enter");
                    else
                        await keyboard.FocusNextAsync("Dạng điều kiện");
                    await ConditionAsync(parts[index]!.AsObject());
                    await keyboard.FocusNextAsync("Thêm dòng");
                }
                break;
            case "not":
                await keyboard.FocusNextAsync("Dạng điều kiện");
                await ConditionAsync(condition["not"]!.AsObject());
                break;
            case "each" or "some":
                await PathAsync("Danh sách", condition[form]);
                await keyboard.FocusNextAsync("Dạng điều kiện");
                await ConditionAsync(condition["that"]!.AsObject());
                break;
            default:
                await RowAsync(condition);
                break;
        }
    }

    private async Task RowAsync(JsonObject row)
    {
        await keyboard.FocusAsync("Trường: cách tính");
        await TermAsync(row["field"]!, "Trường");
        await SelectAsync("So sánh", row["op"]);
        switch (row["value"])
        {
            case null:
                break;
            case JsonObject computed:
                await keyboard.FocusAsync("So với quy định hoặc trường khác");
                await keyboard.PressAsync("Enter");
                await keyboard.TabBackToAsync("Giá trị: cách tính");
                await TermAsync(computed["field"] ?? computed, "Giá trị");
                break;
            case JsonArray items:
                await PickManyAsync(row["field"]!.ToString(), items);
                break;
            case var value:
                await keyboard.FocusAsync("Giá trị");
                await LiteralAsync(value);
                break;
        }
    }

    private async Task PickManyAsync(string path, JsonArray values)
    {
        const string ListLabel = "Giá trị, cách nhau bằng dấu phẩy";
        if ((await keyboard.ReadFocusAsync()).Ahead.Take(2).Contains(ListLabel))
            await FillAsync(ListLabel, CommaSeparated(values));
        else
            await TickAllAsync(Strings(values).Select(value => OptionLabel(path, value)));
    }

    /// <summary>The label that a condition shows for a field's option or for an outcome.</summary>
    private string OptionLabel(string path, string option)
    {
        var (step, field) = path.Split('.') is [var id, var named] ? (blueprint.Step(id), named) : (_step!, path);
        if (field == "outcome")
            return step.PortLabel(option);
        var options = step["fields"]!.AsArray().Single(formField => formField!["id"]!.GetValue<string>() == field)![
            "options"
        ]!.AsArray();
        return options.Single(choice => choice!["id"]!.GetValue<string>() == option)!["vi"]!.GetValue<string>();
    }

    private async Task TermFieldAsync(string label, JsonNode? term)
    {
        if (term is null)
            return;
        await keyboard.FocusAsync(label);
        await keyboard.PressAsync("Enter");
        await TermAsync(term, label);
    }

    /// <summary>Fills in a term whose operator selector has the focus.</summary>
    private async Task TermAsync(JsonNode term, string label)
    {
        (await keyboard.ReadFocusAsync()).Name.ShouldBe($"{label}: cách tính");
        var form = (term as JsonObject)?.Select(property => property.Key).Single();
        var value = form is null ? term : term[form]!;
        var isYesOrNo = value.GetValueKind() is JsonValueKind.True or JsonValueKind.False;
        await keyboard.SelectAsync(isYesOrNo ? "yesNo" : form ?? "path");
        switch (form)
        {
            case null:
                await PathAsync(label, term);
                break;
            case "value":
                await keyboard.PressAsync("Tab");
                await LiteralAsync(value);
                break;
            case "rule":
                await RuleAsync("Quy định", value);
                break;
            case "count" or "figures":
                await PathAsync(label, value);
                break;
            case "first":
                await AddNestedRowsAsync("Thêm trường hợp", value, AlternativeAsync);
                break;
            case "minus" or "lastWorkingDayOnOrBefore":
                await keyboard.PressAsync("Tab");
                await TermAsync(value, label);
                break;
            default:
                var parts = value.AsArray();
                var initialCount =
                    form.StartsWith("add", StringComparison.Ordinal) || form is "monthsBetween" or "within" ? 2 : 1;
                for (var index = 0; index < parts.Count; index++)
                {
                    if (index < initialCount)
                        await keyboard.FocusAsync($"{label}, phần {index + 1}: cách tính");
                    else
                    {
                        await keyboard.FocusAsync("Thêm phần");
                        await keyboard.PressAsync("Enter");
                    }
                    await TermAsync(parts[index]!, $"{label}, phần {index + 1}");
                }
                break;
        }
    }

    private async Task AlternativeAsync(JsonObject alternative)
    {
        await ConditionAsync("Nếu", alternative["when"]);
        await keyboard.FocusAsync("Thì lấy: cách tính");
        await TermAsync(alternative["is"]!, "Thì lấy");
    }

    private async Task LiteralAsync(JsonNode value)
    {
        if ((await keyboard.ReadFocusAsync()).Kind == "select")
            await keyboard.SelectAsync(value.ToString());
        else
            await keyboard.TypeAsync(value.ToString());
    }

    // single controls

    private async Task FillAsync(string label, JsonNode? value)
    {
        if (value is null)
            return;
        await keyboard.TypeAsync(value.ToString(), await keyboard.FocusAsync(label));
    }

    private async Task FillBothLanguagesAsync(string label, JsonObject words)
    {
        await FillAsync(label, words["vi"]);
        await FillAsync($"{label} – tiếng Anh", words["en"]);
    }

    private async Task TextAsync(string label, JsonNode? words)
    {
        if (words is not null)
            await FillBothLanguagesAsync(label, words.AsObject());
    }

    private async Task SelectAsync(string label, JsonNode? value)
    {
        if (value is null)
            return;
        await keyboard.SelectAsync(value.ToString(), await keyboard.FocusAsync(label));
    }

    private async Task TickAsync(string label, JsonNode? value)
    {
        if (value is null)
            return;
        await keyboard.TickAsync(value.GetValue<bool>(), await keyboard.FocusAsync(label));
    }

    private async Task TickAllAsync(IEnumerable<string> labels)
    {
        foreach (var label in labels)
            await TickAsync(label, true);
    }

    private async Task PathAsync(string label, JsonNode? path)
    {
        if (path is null)
            return;
        await keyboard.FocusAsync(label);
        await keyboard.ChooseFromListAsync(path.ToString());
    }

    private Task RuleAsync(string label, JsonNode? rule) => PathAsync(label, rule);

    private async Task BasisAsync(string label, JsonNode? basis)
    {
        if (basis is null)
            return;
        var isRule = (await Vocabulary.Value)["rules"]!
            .AsArray()
            .Any(rule => rule!["id"]!.GetValue<string>() == basis.ToString());
        if (!isRule)
        {
            await FillAsync(label, basis);
            return;
        }
        await keyboard.FocusAsync("Chọn từ các quy định");
        await keyboard.PressAsync("Enter");
        await keyboard.TabBackToAsync(label);
        await keyboard.ChooseFromListAsync(basis.ToString());
    }

    /// <summary>Picks one or more ids, then closes the list if it is still open.</summary>
    private async Task PickManyAsync(string label, JsonNode? ids)
    {
        if (ids is null)
            return;
        await keyboard.FocusAsync(label);
        await keyboard.PressAsync("Enter");
        foreach (var id in ids is JsonArray items ? Strings(items) : [ids.ToString()])
            await keyboard.PickAsync(id);
        if ((await keyboard.ReadFocusAsync()).Kind == "input")
            await keyboard.PressAsync("Escape");
    }

    // sections and lists

    private async Task SectionAsync(string title, Func<Task> fill)
    {
        var section = await keyboard.FocusAsync(title);
        // an open section may hold a field of the same name
        if (section.Kind != "summary")
        {
            await keyboard.PressAsync("Escape");
            section = await keyboard.ReadFocusAsync();
        }
        if (!section.Open)
            await keyboard.PressAsync("Enter");
        await fill();
        for (
            var presses = 0;
            (await keyboard.ReadFocusAsync()) is var focus && (focus.Kind != "summary" || focus.Name != title);
            presses++
        )
        {
            presses.ShouldBeLessThan(8, $"Escape does not lead to “{title}”, but to “{focus.Name}”");
            await keyboard.PressAsync("Escape");
        }
    }

    private async Task ExpandAsync(string title)
    {
        if (!(await keyboard.FocusAsync(title)).Open)
            await keyboard.PressAsync("Enter");
    }

    /// <summary>Adds rows to the list in the current section.</summary>
    private async Task AddRowsAsync(JsonNode rows, Func<JsonObject, Task> fill)
    {
        foreach (var row in rows.AsArray())
        {
            await keyboard.PressAsync("Control+Enter");
            await fill(row!.AsObject());
        }
    }

    /// <summary>Adds rows to a list inside another list's row.</summary>
    private async Task AddNestedRowsAsync(string add, JsonNode? rows, Func<JsonObject, Task> fill)
    {
        if (rows is null || rows.AsArray().Count == 0)
            return;
        await keyboard.FocusAsync(add);
        await keyboard.PressAsync("Enter");
        var first = true;
        foreach (var row in rows.AsArray())
        {
            if (!first)
                await keyboard.PressAsync("Control+Enter");
            first = false;
            await fill(row!.AsObject());
        }
        await CloseRowAsync();
    }

    /// <summary>Presses Escape until the row's header has the focus.</summary>
    private async Task CloseRowAsync()
    {
        do await keyboard.PressAsync("Escape");
        while (!(await keyboard.ReadFocusAsync()).Head);
    }

    private Lazy<Task<JsonNode>> Vocabulary { get; } =
        new(async () =>
            JsonNode.Parse(
                await (await keyboard.Page.Context.APIRequest.GetAsync("/api/designer/vocabulary")).TextAsync()
            )!
        );

    private static IEnumerable<string> Strings(JsonNode? value) =>
        value is null ? [] : value.AsArray().Select(item => item!.GetValue<string>());

    private static JsonNode? CommaSeparated(JsonNode? value) =>
        value is null ? null : JsonValue.Create(string.Join(", ", Strings(value)));

    private static string SplitCamelCase(string camel) =>
        string.Concat(camel.Select(letter => char.IsUpper(letter) ? $" {char.ToLowerInvariant(letter)}" : $"{letter}"));
}
