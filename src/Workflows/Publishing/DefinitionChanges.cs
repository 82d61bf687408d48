using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Publishing;

/// <summary>One difference between two versions, as a sentence for whoever publishes.</summary>
/// <param name="Node">the step it is about; null: the procedure itself</param>
public sealed record DefinitionChange(string? Node, Text Sentence);

/// <summary>
/// Describes the changes of a new version in words: "Bước 3 “Thẩm định hồ sơ”: hạn 10 thay vì 15 ngày làm việc".
/// The position of a step on the canvas and the order in which things are stored do not count as changes.
/// </summary>
public static class DefinitionChanges
{
    /// <param name="on">the day whose rule values the sentences name</param>
    /// <param name="roles">the posts that the sentences name; null for the shipped posts</param>
    public static ImmutableArray<DefinitionChange> Between(
        WorkflowDocument before,
        WorkflowDocument after,
        RuleBook rules,
        DateOnly on,
        string? province = null,
        Roles? roles = null
    ) => new Comparison(before, after, rules, on, province, roles ?? Roles.Shipped).Find();

    private sealed class Comparison(
        WorkflowDocument beforeFile,
        WorkflowDocument afterFile,
        RuleBook rules,
        DateOnly on,
        string? province,
        Roles roles
    )
    {
        /// <summary>Properties that have their own sentences, or that do not affect the procedure.</summary>
        private static readonly HashSet<string> Ignored =
        [
            "who",
            "fields",
            "outcomes",
            "deadline",
            "class",
            "condition",
            "cases",
            "branches",
        ];

        private readonly Definition before = beforeFile.ToDefinition(),
            after = afterFile.ToDefinition();
        private readonly ImmutableArray<DefinitionChange>.Builder changes =
            ImmutableArray.CreateBuilder<DefinitionChange>();
        private readonly OrderedDictionary<string, string> numbers = [];

        public ImmutableArray<DefinitionChange> Find()
        {
            foreach (var step in after.Layout.Phases.SelectMany(phase => phase.Steps))
                numbers[step.Id] = step.Number;
            CompareProcedure();
            foreach (var node in InOrder())
                if (!before.Nodes.TryGetValue(node.Id, out var previous))
                    Add(node.Id, $"Thêm {TitleOf(node).Vi.LowerFirst()}.", $"{TitleOf(node).En} was added.");
                else if (previous.GetType() != node.GetType())
                    Add(
                        node.Id,
                        $"{TitleOf(node).Vi}: nay là bước “{KindOf(afterFile, node.Id).Vi}” thay vì “{KindOf(beforeFile, node.Id).Vi}”.",
                        $"{TitleOf(node).En} changed type from “{KindOf(beforeFile, node.Id).En}” to "
                            + $"“{KindOf(afterFile, node.Id).En}”."
                    );
                else
                    CompareNode(previous, node);
            foreach (
                var removed in before
                    .Nodes.Values.Where(node => !after.Nodes.ContainsKey(node.Id))
                    .OrderBy(node => node.Id, StringComparer.Ordinal)
            )
                Add(removed.Id, $"Bỏ bước “{removed.Label.Vi}”.", $"The step “{removed.Label.En}” was removed.");
            CompareLines();
            return changes.ToImmutable();
        }

        private void CompareProcedure()
        {
            if (before.Name.Vi != after.Name.Vi)
                Add(
                    $"Tên quy trình: “{after.Name.Vi}” thay vì “{before.Name.Vi}”.",
                    $"The procedure was {Renamed(before.Name, after.Name)}."
                );
            if (before.Class != after.Class)
                Add(
                    $"Mức bảo mật của hồ sơ: {after.Class} thay vì {before.Class}.",
                    $"Confidentiality: {after.Class} instead of {before.Class}."
                );
            if (before.Passing != after.Passing)
                Add("Hồ sơ hạn chế đến bước nào thay đổi.", "The step at which cases stop being restricted changed.");
            if (Differs(file => Procedure(file)["circle"]))
                Add("Người được biết hồ sơ thay đổi.", "Access to cases changed.");
            if (before.Matter != after.Matter)
                Add(
                    "Việc theo bảng thẩm quyền thay đổi: cấp đề nghị và cấp quyết định có thể khác trước.",
                    "The matter in the competence table changed, so the proposing and deciding bodies may be "
                        + "different."
                );
            if (!PhaseStarts(before).SequenceEqual(PhaseStarts(after)))
                Add("Cách chia giai đoạn thay đổi.", "The phases changed.");
            if (before.Feeds != after.Feeds)
                Add("Số liệu mà hồ sơ được tính vào thay đổi.", "The figure that cases count towards changed.");
            if (before.Topic != after.Topic)
                Add($"Quy trình nay thuộc nhóm “{after.Topic.Name.Vi}”.", $"Its topic is now “{after.Topic.Name.En}”.");
            CompareStart();
            CompareList("dossier", "code", "giấy tờ", "paper");
            CompareList("papers", "code", "văn bản in ra", "printed paper");
            CompareSpans();
            CompareList("interrupts", "id", "sự việc giữa chừng", "interrupt");
            CompareList("related", "id", "hồ sơ liên quan", "related case list");
            foreach (var name in after.Terms.Keys.Union(before.Terms.Keys).Order(StringComparer.Ordinal))
                CompareTerm(name);
            foreach (
                var (name, vi, en) in new[]
                {
                    ("prefix", "Chữ đầu của số hồ sơ", "Case number prefix"),
                    ("subject", "Đối tượng của hồ sơ", "Case subject"),
                }
            )
                if (Differs(file => Procedure(file)[name]))
                    Add(
                        $"{vi}: “{Procedure(afterFile)[name]}” thay vì “{Procedure(beforeFile)[name]}”.",
                        $"{en}: “{Procedure(afterFile)[name]}” instead of “{Procedure(beforeFile)[name]}”."
                    );
        }

        private void CompareStart()
        {
            if (Differs(file => Procedure(file)["situations"]))
                Add("Các tình huống lập hồ sơ thay đổi.", "The situations that start it changed.");
            if (!before.Start.For.SequenceEqual(after.Start.For))
                Add("Đối tượng được chọn khi lập hồ sơ thay đổi.", "The available case subjects changed.");
            if (before.Start.Single != after.Start.Single)
                Add(
                    after.Start.Single
                        ? "Một đối tượng nay chỉ có một hồ sơ đang mở."
                        : "Một đối tượng nay có thể có nhiều hồ sơ cùng lúc.",
                    after.Start.Single
                        ? "A subject can now have only one open case."
                        : "A subject may now have several open cases."
                );
            if (StartChanged("openings") || StartChanged("daily") || StartChanged("every"))
                Add("Lịch mở hồ sơ thay đổi.", "The schedule for opening cases changed.");
            if (StartChanged("byOrder"))
                Add(
                    "Yêu cầu có văn bản cho áp dụng quy trình thay đổi.",
                    "The need for an order to switch it on changed."
                );
            if (StartChanged("asks"))
                Add("Lời hỏi tên khi lập hồ sơ thay đổi.", "The prompt for the subject's name changed.");
            if (StartChanged("who"))
                Add(
                    $"Người được mở hồ sơ: {AssigneesInWords(after.Start.Who).Vi} thay vì {AssigneesInWords(before.Start.Who).Vi}.".Replace(
                        "  ",
                        " ",
                        StringComparison.Ordinal
                    ),
                    $"Who may open a case: {AssigneesInWords(after.Start.Who).En} instead of {AssigneesInWords(before.Start.Who).En}."
                );
        }

        private bool StartChanged(string property) =>
            Differs(file => (Procedure(file)["start"] as JsonObject)?[property]);

        /// <summary>Checks whether a part of the file differs between the two versions.</summary>
        private bool Differs(Func<WorkflowDocument, JsonNode?> partOf) =>
            !AreEqual(partOf(beforeFile), partOf(afterFile));

        /// <summary>Describes a new name in English. If the English name is unchanged, it quotes the Vietnamese.</summary>
        private static string Renamed(Text previous, Text current) =>
            previous.En == current.En
                ? $"renamed in Vietnamese from “{previous.Vi}” to “{current.Vi}”"
                : $"renamed from “{previous.En}” to “{current.En}”";

        private void CompareSpans()
        {
            foreach (var span in after.Spans)
            {
                var previous = before.Spans.FirstOrDefault(candidate => candidate.Id == span.Id);
                if (previous is null)
                    Add(
                        $"Thêm thời hạn “{span.Name.Vi}”{Length(span.Rule, ": {0}").Vi}.",
                        $"The deadline “{span.Name.En}” was added{Length(span.Rule, ": {0}").En}."
                    );
                else if (previous.Rule != span.Rule && DescribeReplacement(previous.Rule, span.Rule) is { } instead)
                    Add($"Thời hạn “{span.Name.Vi}”: {instead.Vi}.", $"The deadline “{span.Name.En}”: {instead.En}.");
                else if (Differs(file => SpanWithoutReminders(file, span.Id)))
                    Add($"Thời hạn “{span.Name.Vi}” thay đổi.", $"The deadline “{span.Name.En}” changed.");
                foreach (var change in previous is null ? [] : ReminderChanges(previous.Plan, span.Plan))
                    Add($"Thời hạn “{span.Name.Vi}”: {change.Vi}.", $"The deadline “{span.Name.En}”: {change.En}.");
            }
            foreach (var removed in before.Spans.Where(span => after.Spans.All(candidate => candidate.Id != span.Id)))
                Add($"Bỏ thời hạn “{removed.Name.Vi}”.", $"The deadline “{removed.Name.En}” was removed.");
        }

        private static IEnumerable<(string Step, string Name)> PhaseStarts(Definition definition) =>
            definition.Layout.HasPhases
                ? definition.Layout.Phases.Select(phase => (phase.Steps[0].Id, phase.Name.Vi))
                : [];

        private void CompareTerm(string key)
        {
            var oldName = before.TermNames.GetValueOrDefault(key) ?? new(key);
            var name = after.TermNames.GetValueOrDefault(key) ?? oldName;
            if (Differs(file => Procedure(file)["terms"]?[key]))
                Add($"Cách tính “{name.Vi}” thay đổi.", $"The named value “{name.En}” changed.");
            else if (name.Vi != oldName.Vi)
                Add(
                    $"Cách tính “{oldName.Vi}” nay có tên “{name.Vi}”.",
                    $"A named value was {Renamed(oldName, name)}."
                );
        }

        private void CompareNode(Node previous, Node node)
        {
            if (previous.Label.Vi != node.Label.Vi)
                AddForNode(
                    node,
                    $"tên “{node.Label.Vi}” thay vì “{previous.Label.Vi}”",
                    Renamed(previous.Label, node.Label)
                );
            if (previous is HumanStep first && node is HumanStep step)
                CompareStep(first, step);
            if (
                previous is FlowDecision
                && node is FlowDecision
                && Differs(file => NodeJson(file, node.Id)["condition"])
            )
                AddForNode(node, "điều kiện rẽ nhánh thay đổi", "its condition changed");
            if (previous is FlowSwitch switchBefore && node is FlowSwitch switchAfter)
                ComparePorts(
                    node,
                    switchBefore.Cases.Select(branch => branch.Port),
                    switchAfter.Cases.Select(branch => branch.Port),
                    "cases"
                );
            if (previous is FlowFork forkBefore && node is FlowFork forkAfter)
                ComparePorts(node, forkBefore.Branches, forkAfter.Branches, "branches");
            var kind = StepKinds.Of(TypeOf(afterFile, node.Id));
            foreach (var input in kind?.Inputs ?? [])
                if (
                    !Ignored.Contains(input.Property)
                    && (NodeJson(beforeFile, node.Id)[input.Property], NodeJson(afterFile, node.Id)[input.Property])
                        is var (old, current)
                    && !AreEqual(old, current)
                )
                {
                    if (input.Editor == InputEditor.Rule && !StepKind.HumanInputs.Contains(input))
                        AddForNode(
                            node,
                            $"{input.Label.Vi.LowerFirst()}: {RuleWords(current?.ToString()).Vi} thay vì {RuleWords(old?.ToString()).Vi}",
                            $"{input.Label.En.LowerFirst()}: {RuleWords(current?.ToString()).En} instead of {RuleWords(old?.ToString()).En}"
                        );
                    else if (input.IsNamed && DescribeItemChanges(old, current) is { } items)
                        AddForNode(
                            node,
                            $"{input.Label.Vi.LowerFirst()}: {items.Vi}",
                            $"{input.Label.En.LowerFirst()}: {items.En}"
                        );
                    else
                        AddForNode(
                            node,
                            $"{input.Label.Vi.LowerFirst()} thay đổi",
                            $"{input.Label.En.LowerFirst()} changed"
                        );
                }
        }

        /// <summary>Describes added and removed items: "thêm “Dự toán năm”, bỏ “Tham luận”". Null if only the order changed.</summary>
        private static Text? DescribeItemChanges(JsonNode? previous, JsonNode? current)
        {
            var old = ItemsByKey(previous, "id");
            var next = ItemsByKey(current, "id");
            Text[] diff =
            [
                .. next.Where(pair => !old.ContainsKey(pair.Key))
                    .Select(pair => Label(pair.Value, pair.Key))
                    .Select(label => new Text($"thêm “{label.Vi}”", $"“{label.En}” was added")),
                .. next.Where(pair => old.TryGetValue(pair.Key, out var before) && !AreEqual(before, pair.Value))
                    .Select(pair => Label(pair.Value, pair.Key))
                    .Select(label => new Text($"“{label.Vi}” thay đổi", $"“{label.En}” changed")),
                .. old.Where(pair => !next.ContainsKey(pair.Key))
                    .Select(pair => Label(pair.Value, pair.Key))
                    .Select(label => new Text($"bỏ “{label.Vi}”", $"“{label.En}” was removed")),
            ];
            return diff.Length == 0
                ? null
                : new(string.Join(", ", diff.Select(text => text.Vi)), string.Join(", ", diff.Select(text => text.En)));
        }

        private void CompareStep(HumanStep previous, HumanStep step)
        {
            CompareDeadline(previous, step);
            if (Differs(file => NodeJson(file, step.Id)["who"]))
            {
                var vi = AssigneesInWords(step.Who).Vi;
                var en = AssigneesInWords(step.Who).En;
                if (vi != AssigneesInWords(previous.Who).Vi)
                    AddForNode(
                        step,
                        $"do {vi} xử lý thay vì {AssigneesInWords(previous.Who).Vi}",
                        $"assigned to {en} instead of {AssigneesInWords(previous.Who).En}"
                    );
                else
                    AddForNode(step, "điều kiện chọn người xử lý thay đổi", "the assignment conditions changed");
            }
            if (previous.Class != step.Class)
                AddForNode(
                    step,
                    $"mức bảo mật {ClassOf(step)} thay vì {ClassOf(previous)}",
                    $"confidentiality {ClassOf(step)} instead of {ClassOf(previous)}"
                );
            CompareOutcomes(previous, step);
            CompareFields(previous, step);
        }

        private void CompareOutcomes(HumanStep previous, HumanStep step)
        {
            foreach (var outcome in step.Outcomes)
            {
                if (previous.Outcome(outcome.Id) is not { } old)
                    AddForNode(
                        step,
                        $"thêm kết quả “{outcome.Label.Vi}”",
                        $"the outcome “{outcome.Label.En}” was added"
                    );
                else if (old.Label.Vi != outcome.Label.Vi)
                    AddForNode(
                        step,
                        $"kết quả “{outcome.Label.Vi}” thay vì “{old.Label.Vi}”",
                        $"an outcome was {Renamed(old.Label, outcome.Label)}"
                    );
                else if (Differs(file => InStep(file, step.Id, "outcomes", outcome.Id)))
                    AddForNode(
                        step,
                        $"kết quả “{outcome.Label.Vi}” thay đổi",
                        $"the outcome “{outcome.Label.En}” changed"
                    );
            }
            foreach (var removed in previous.Outcomes.Where(outcome => step.Outcome(outcome.Id) is null))
                AddForNode(step, $"bỏ kết quả “{removed.Label.Vi}”", $"the outcome “{removed.Label.En}” was removed");
        }

        private void CompareFields(HumanStep previous, HumanStep step)
        {
            foreach (var field in step.Fields)
            {
                if (previous.Field(field.Id) is not { } old)
                    AddForNode(
                        step,
                        $"thêm mục “{field.Label.Vi}”{(field.Required ? " (bắt buộc)" : "")}",
                        $"the field “{field.Label.En}” was added{(field.Required ? " (required)" : "")}"
                    );
                else if (old.Required != field.Required)
                    AddForNode(
                        step,
                        $"mục “{field.Label.Vi}” {(field.Required ? "nay bắt buộc" : "không còn bắt buộc")}",
                        $"the field “{field.Label.En}” is {(field.Required ? "now" : "no longer")} required"
                    );
                else if (Differs(file => InStep(file, step.Id, "fields", field.Id)))
                    AddForNode(step, $"mục “{field.Label.Vi}” thay đổi", $"the field “{field.Label.En}” changed");
            }
            foreach (var removed in previous.Fields.Where(field => step.Field(field.Id) is null))
                AddForNode(step, $"bỏ mục “{removed.Label.Vi}”", $"the field “{removed.Label.En}” was removed");
        }

        private void CompareDeadline(HumanStep previous, HumanStep step)
        {
            var old = previous.Deadline;
            var current = step.Deadline;
            if (old is null && current is null)
                return;
            if (old is null)
                AddForNode(
                    step,
                    $"có hạn{Length(current!, " {0}").Vi}",
                    $"now has a deadline{Length(current!, " of {0}").En}"
                );
            else if (current is null)
                AddForNode(
                    step,
                    $"không còn hạn{Length(old, " (trước là {0})").Vi}",
                    $"no longer has a deadline{Length(old, " (it was {0})").En}"
                );
            else
            {
                if (
                    old.Rule is not null
                    && current.Rule is not null
                    && old.Rule != current.Rule
                    && DescribeReplacement(old.Rule, current.Rule) is { } instead
                )
                    AddForNode(step, $"hạn {instead.Vi}", $"due in {instead.En}");
                else if (
                    (old.Rule is null || current.Rule is null)
                    && DurationOf(old) is { } oldDuration
                    && DurationOf(current) is { } newDuration
                    && oldDuration != newDuration
                )
                    AddForNode(
                        step,
                        $"hạn {DescribeReplacement(oldDuration, newDuration).Vi}",
                        $"due in {DescribeReplacement(oldDuration, newDuration).En}"
                    );
                else if ((old.Rule is null) != (current.Rule is null) || HasChanged("lasts"))
                    AddForNode(step, "cách đặt thời hạn thay đổi", "its deadline type changed");
                if (old.Statutory != current.Statutory)
                    AddForNode(
                        step,
                        current.Statutory ? "hạn nay là pháp định" : "hạn nay là nội bộ",
                        current.Statutory ? "its deadline is now statutory" : "its deadline is now internal"
                    );
                foreach (var change in ReminderChanges(old.Plan, current.Plan))
                    AddForNode(step, change.Vi, change.En);
                if (HasChanged("from") || HasChanged("when") || HasChanged("due"))
                    AddForNode(step, "ngày bắt đầu tính hạn thay đổi", "its deadline has a different start date");
            }

            bool HasChanged(string property) => Differs(file => NodeJson(file, step.Id)["deadline"]?[property]);
        }

        private IEnumerable<Text> ReminderChanges(Deadlines.ReminderPlan previous, Deadlines.ReminderPlan current)
        {
            if (previous.IsSameAs(current))
                return [];
            var changed = new Text("mốc nhắc thay đổi", "its reminders changed");
            if (previous.Designed is null && current.Designed is null)
                return [changed];
            var oldRows = previous.Find(rules, on, province)?.Rungs ?? [];
            var newRows = current.Find(rules, on, province)?.Rungs ?? [];
            return new ReminderWords(roles, after).Changes(oldRows, newRows).DefaultIfEmpty(changed);
        }

        private static JsonNode? SpanWithoutReminders(WorkflowDocument file, string id) =>
            Without(InProcedure(file, "spans", id), "ladder", "schedule");

        private void CompareLines()
        {
            foreach (
                var from in after
                    .Nodes.Values.Where(node => before.Nodes.ContainsKey(node.Id))
                    .OrderBy(node => numbers.IndexOf(node.Id))
                    .ThenBy(node => node.Id, StringComparer.Ordinal)
            )
            foreach (
                var port in after
                    .Lines.Concat(before.Lines)
                    .Where(line => line.From == from.Id)
                    .Select(line => line.Port)
                    .Distinct()
            )
            {
                var previous = Targets(before, from.Id, port);
                var current = Targets(after, from.Id, port);
                if (previous.SetEquals(current))
                    continue;
                var label = PortLabel(from, port);
                if (current.Count == 0)
                    AddForNode(
                        from,
                        $"“{label.Vi}” không còn nối tới “{Names(before, previous).Vi}”",
                        $"“{label.En}” no longer leads to “{Names(before, previous).En}”"
                    );
                else if (previous.Count == 0)
                    AddForNode(
                        from,
                        $"“{label.Vi}” nay dẫn tới “{Names(after, current).Vi}”",
                        $"“{label.En}” now leads to “{Names(after, current).En}”"
                    );
                else
                    AddForNode(
                        from,
                        $"“{label.Vi}” nay dẫn tới “{Names(after, current).Vi}” thay vì “{Names(before, previous).Vi}”",
                        $"“{label.En}” now leads to “{Names(after, current).En}” instead of “{Names(before, previous).En}”"
                    );
            }
        }

        private void ComparePorts(Node node, IEnumerable<string> previous, IEnumerable<string> current, string property)
        {
            var old = previous.ToArray();
            var next = current.ToArray();
            foreach (var port in next.Except(old))
                AddForNode(node, $"thêm nhánh “{port}”", $"the branch “{port}” was added");
            foreach (var port in old.Except(next))
                AddForNode(node, $"bỏ nhánh “{port}”", $"the branch “{port}” was removed");
            if (old.ToHashSet().SetEquals(next) && Differs(file => NodeJson(file, node.Id)[property]))
                AddForNode(node, "điều kiện của các nhánh thay đổi", "the conditions of its branches changed");
        }

        /// <summary>Compares one of the procedure's own lists, whose items have an id and a label.</summary>
        private void CompareList(string list, string key, string vi, string en)
        {
            var previous = ItemsByKey(Procedure(beforeFile)[list], key);
            var current = ItemsByKey(Procedure(afterFile)[list], key);
            foreach (var (id, item) in current)
                if (!previous.TryGetValue(id, out var old))
                    Add($"Thêm {vi} “{Label(item, id).Vi}”.", $"The {en} “{Label(item, id).En}” was added.");
                else if (!AreEqual(old, item))
                    Add(
                        $"{vi.UpperFirst()} “{Label(item, id).Vi}” thay đổi.",
                        $"The {en} “{Label(item, id).En}” changed."
                    );
            foreach (var (id, node) in previous.Where(pair => !current.ContainsKey(pair.Key)))
                Add($"Bỏ {vi} “{Label(node, id).Vi}”.", $"The {en} “{Label(node, id).En}” was removed.");
        }

        private void AddForNode(Node node, string vi, string en) =>
            Add(node.Id, $"{TitleOf(node).Vi}: {vi}.", $"{TitleOf(node).En}: {en}.");

        private void Add(string vi, string en) => Add(node: null, vi, en);

        private void Add(string? node, string vi, string en) =>
            changes.Add(new DefinitionChange(node, new Text(vi, en)));

        private Text TitleOf(Node node) =>
            node.Holds && numbers.TryGetValue(node.Id, out var number)
                ? new($"Bước {number} “{node.Label.Vi}”", $"Step {number} “{node.Label.En}”")
                : new($"“{node.Label.Vi}”", $"“{node.Label.En}”");

        /// <summary>Returns "10 thay vì 15 ngày làm việc". If the units differ, both durations are written in full.</summary>
        private Text? DescribeReplacement(string? previous, string? current)
        {
            var old = Duration(previous);
            var next = Duration(current);
            if (old is null || next is null)
                return new Text(
                    $"{RuleWords(current).Vi} thay vì {RuleWords(previous).Vi}",
                    $"{RuleWords(current).En} instead of {RuleWords(previous).En}"
                );
            if (old == next)
                return new Text(
                    $"vẫn {next.Vi}, theo quy định khác ({RuleWords(current).Vi})",
                    $"{next.En} as before, under a different rule ({RuleWords(current).En})"
                );
            return DescribeReplacement(old, next);
        }

        private static Text DescribeReplacement(Deadlines.Duration previous, Deadlines.Duration current) =>
            previous.Unit == current.Unit
                ? new Text(
                    $"{Math.Abs(current.Amount)} thay vì {previous.Vi}",
                    $"{Math.Abs(current.Amount)} instead of {previous.En}"
                )
                : new Text($"{current.Vi} thay vì {previous.Vi}", $"{current.En} instead of {previous.En}");

        /// <summary>Returns the step's usual duration: that of its rule, or else the workflow's length that has no condition.</summary>
        private Deadlines.Duration? DurationOf(StepDeadline deadline) =>
            Duration(deadline.Rule) ?? deadline.Lasts.FirstOrDefault(length => length.When is null)?.Length;

        private Text Length(StepDeadline deadline, string format) => InWords(DurationOf(deadline), format);

        private Text Length(string? rule, string format) => InWords(Duration(rule), format);

        private static Text InWords(Deadlines.Duration? length, string format) =>
            length is { } duration
                ? new Text(
                    format.Replace("{0}", duration.Vi, StringComparison.Ordinal),
                    format.Replace("{0}", duration.En, StringComparison.Ordinal)
                )
                : new Text("");

        private Deadlines.Duration? Duration(string? rule) =>
            rule is not null && rules.TryAt(rule, on, out var value, province) && value.Content is DurationRule duration
                ? duration.Duration
                : null;

        private Text RuleWords(string? rule) =>
            string.IsNullOrEmpty(rule) ? new("không có", "none")
            : rule == VotingBody.OfCompetence ? new("theo bảng thẩm quyền", "from the competence table")
            : rules.TryAt(rule, on, out var value, province) ? new($"“{value.Vi}”", $"“{value.En}”")
            : new($"“{rule}”");

        private Text AssigneesInWords(ImmutableArray<Who> who)
        {
            if (who.IsEmpty)
                return new("chưa chọn ai", "nobody");
            var labels = who.Select(LabelOf).ToArray();
            return new(
                string.Join(" hoặc ", labels.Select(label => label.Vi).Distinct()),
                string.Join(" or ", labels.Select(label => label.En).Distinct())
            );
        }

        private Text LabelOf(Who who)
        {
            if (who.Role is not { } role)
                return new($"người ở mục “{who.Person}”", $"the person named in “{who.Person}”");
            var post = roles.LabelOf(role);
            var place = PlaceName(who.Of ?? Places.Cell);
            return new($"{post.Vi} ({place.Vi})", $"{post.En} ({place.En})");
        }

        private static Text PlaceName(string of) =>
            Places.All.FirstOrDefault(place => place.Id == of).Name is { } name
                ? new(name.Vi.LowerFirst(), name.En.LowerFirst())
                : new(of);

        private static string ClassOf(HumanStep step) => step.Class?.ToString() ?? "–";

        private static Text PortLabel(Node node, string port) =>
            node switch
            {
                HumanStep when port == HumanStep.Overdue => new("Quá hạn", "Overdue"),
                HumanStep step when step.Outcome(port) is { } outcome => outcome.Label,
                FlowDecision => port == "True" ? new("Có", "Yes") : new("Không", "No"),
                FlowSwitch when port == FlowSwitch.Default => new("Còn lại", "Otherwise"),
                _ => port == "Done" ? new("Xong", "Done")
                : port == WaitStep.Due ? new("Đến hạn", "Due")
                : new(port),
            };

        private static HashSet<string> Targets(Definition definition, string from, string port) =>
            [.. definition.Lines.Where(line => line.From == from && line.Port == port).Select(line => line.To)];

        private static Text Names(Definition definition, HashSet<string> nodes)
        {
            var labels = nodes.Order(StringComparer.Ordinal).Select(node => definition[node].Label).ToArray();
            return new(
                string.Join("”, “", labels.Select(label => label.Vi)),
                string.Join("”, “", labels.Select(label => label.En))
            );
        }

        private IEnumerable<Node> InOrder() => numbers.Keys.Union(after.Nodes.Keys).Select(id => after[id]);

        private static Text KindOf(WorkflowDocument file, string id) =>
            StepKinds.Of(TypeOf(file, id))?.Name ?? new Text(TypeOf(file, id));

        private static string TypeOf(WorkflowDocument file, string id) => (string?)NodeJson(file, id)["type"] ?? "";

        private static JsonObject NodeJson(WorkflowDocument file, string id) =>
            (file.Json["root"]?["activities"] as JsonArray)
                ?.OfType<JsonObject>()
                .FirstOrDefault(activity => (string?)activity["id"] == id)
            ?? [];

        private static JsonObject Procedure(WorkflowDocument file) =>
            file.Json["customProperties"]?["procedure"] as JsonObject ?? [];

        private static JsonObject? InProcedure(WorkflowDocument file, string list, string id) =>
            ItemsByKey(Procedure(file)[list], "id").GetValueOrDefault(id);

        private static JsonObject? InStep(WorkflowDocument file, string step, string list, string id) =>
            ItemsByKey(NodeJson(file, step)[list], "id").GetValueOrDefault(id);

        private static Dictionary<string, JsonObject> ItemsByKey(JsonNode? list, string key)
        {
            var found = new Dictionary<string, JsonObject>();
            foreach (var node in (list as JsonArray ?? []).OfType<JsonObject>())
                if (node[key] is JsonValue id)
                    found.TryAdd(id.ToString(), node);
            return found;
        }

        private static Text Label(JsonObject node, string id) =>
            new(node["vi"]?.ToString() ?? id, node["en"]?.ToString());

        private static JsonNode? Without(JsonNode? node, params string[] properties)
        {
            if (node is not JsonObject whole || !properties.Any(whole.ContainsKey))
                return node;
            var rest = whole.DeepClone().AsObject();
            foreach (var property in properties)
                rest.Remove(property);
            return rest;
        }

        /// <summary>Compares two values. An empty value equals a missing one.</summary>
        private static bool AreEqual(JsonNode? a, JsonNode? b) => JsonNode.DeepEquals(NullIfEmpty(a), NullIfEmpty(b));

        private static JsonNode? NullIfEmpty(JsonNode? node) =>
            node is JsonArray { Count: 0 } or JsonObject { Count: 0 }
            || node is JsonValue value && value.TryGetValue<string>(out var text) && text.Length == 0
            || node is JsonValue flag && flag.TryGetValue<bool>(out var on) && !on
                ? null
                : node;
    }
}
