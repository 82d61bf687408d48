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
            OfProcedure();
            foreach (var node in InOrder())
                if (!before.Nodes.TryGetValue(node.Id, out var was))
                    Say(node.Id, $"Thêm {Place(node).Vi.LowerFirst()}.", $"{Place(node).En} is new.");
                else if (was.GetType() != node.GetType())
                    Say(
                        node.Id,
                        $"{Place(node).Vi}: nay là bước “{KindOf(afterFile, node.Id).Vi}” thay vì “{KindOf(beforeFile, node.Id).Vi}”.",
                        $"{Place(node).En} is now a “{KindOf(afterFile, node.Id).En}” instead of a “{KindOf(beforeFile, node.Id).En}”."
                    );
                else
                    OfNode(was, node);
            foreach (
                var gone in before
                    .Nodes.Values.Where(node => !after.Nodes.ContainsKey(node.Id))
                    .OrderBy(node => node.Id, StringComparer.Ordinal)
            )
                Say(gone.Id, $"Bỏ bước “{gone.Label.Vi}”.", $"The step “{gone.Label.En}” is gone.");
            OfLines();
            return changes.ToImmutable();
        }

        private void OfProcedure()
        {
            if (before.Name.Vi != after.Name.Vi)
                Say(
                    null,
                    $"Tên quy trình: “{after.Name.Vi}” thay vì “{before.Name.Vi}”.",
                    $"Name: “{after.Name.En}” instead of “{before.Name.En}”."
                );
            if (before.Class != after.Class)
                Say(
                    null,
                    $"Mức bảo mật của hồ sơ: {after.Class} thay vì {before.Class}.",
                    $"Class of the cases: {after.Class} instead of {before.Class}."
                );
            if (before.Passing != after.Passing)
                Say(
                    null,
                    "Hồ sơ hạn chế đến bước nào thay đổi.",
                    "Until which step the cases are need-to-know changed."
                );
            if (!Same(Procedure(beforeFile)["circle"], Procedure(afterFile)["circle"]))
                Say(null, "Người được biết hồ sơ thay đổi.", "Who may know the cases changed.");
            if (before.Matter != after.Matter)
                Say(
                    null,
                    "Việc theo bảng thẩm quyền thay đổi: cấp đề nghị và cấp quyết định có thể khác trước.",
                    "The matter of the competence table changed: others may propose and decide."
                );
            if (!PhaseStarts(before).SequenceEqual(PhaseStarts(after)))
                Say(null, "Cách chia giai đoạn thay đổi.", "The phases changed.");
            if (before.Feeds != after.Feeds)
                Say(null, "Số liệu mà hồ sơ được tính vào thay đổi.", "The figure that the cases feed changed.");
            if (before.Topic != after.Topic)
                Say(
                    null,
                    $"Quy trình nay thuộc nhóm “{after.Topic.Name.Vi}”.",
                    $"Its topic is now “{after.Topic.Name.En}”."
                );
            if (!Same(Procedure(beforeFile)["situations"], Procedure(afterFile)["situations"]))
                Say(null, "Các tình huống lập hồ sơ thay đổi.", "The situations that start it changed.");
            if (!before.Start.For.SequenceEqual(after.Start.For))
                Say(null, "Đối tượng được chọn khi lập hồ sơ thay đổi.", "The subjects that are offered changed.");
            if (before.Start.Single != after.Start.Single)
                Say(
                    null,
                    after.Start.Single
                        ? "Một đối tượng nay chỉ có một hồ sơ đang mở."
                        : "Một đối tượng nay có thể có nhiều hồ sơ cùng lúc.",
                    after.Start.Single
                        ? "A subject may now have one open case only."
                        : "A subject may now have several open cases."
                );
            if (
                !Same(
                    Without(Procedure(beforeFile)["start"], "single", "for"),
                    Without(Procedure(afterFile)["start"], "single", "for")
                )
            )
                Say(
                    null,
                    $"Người được mở hồ sơ: {People(after.Start.Who).Vi} thay vì {People(before.Start.Who).Vi}.".Replace(
                        "  ",
                        " ",
                        StringComparison.Ordinal
                    ),
                    $"Who may open a case: {People(after.Start.Who).En} instead of {People(before.Start.Who).En}."
                );
            Members("dossier", "code", "giấy tờ", "paper");
            Members("papers", "code", "văn bản in ra", "printed paper");
            foreach (var span in after.Spans)
            {
                var was = before.Spans.FirstOrDefault(each => each.Id == span.Id);
                if (was is null)
                    Say(
                        null,
                        $"Thêm thời hạn “{span.Name.Vi}”{Length(span.Rule, ": {0}").Vi}.",
                        $"The deadline “{span.Name.En}” is new{Length(span.Rule, ": {0}").En}."
                    );
                else if (was.Rule != span.Rule && Instead(was.Rule, span.Rule) is { } instead)
                    Say(
                        null,
                        $"Thời hạn “{span.Name.Vi}”: {instead.Vi}.",
                        $"The deadline “{span.Name.En}”: {instead.En}."
                    );
                else if (!Same(SpanWithoutReminders(beforeFile, span.Id), SpanWithoutReminders(afterFile, span.Id)))
                    Say(null, $"Thời hạn “{span.Name.Vi}” thay đổi.", $"The deadline “{span.Name.En}” changed.");
                foreach (var change in was is null ? [] : ReminderChanges(was.Plan, span.Plan))
                    Say(
                        null,
                        $"Thời hạn “{span.Name.Vi}”: {change.Vi}.",
                        $"The deadline “{span.Name.En}”: {change.En}."
                    );
            }
            foreach (var gone in before.Spans.Where(span => after.Spans.All(each => each.Id != span.Id)))
                Say(null, $"Bỏ thời hạn “{gone.Name.Vi}”.", $"The deadline “{gone.Name.En}” is gone.");
            Members("interrupts", "id", "sự việc giữa chừng", "interrupt");
            Members("related", "id", "hồ sơ liên quan", "related cases");
            foreach (var name in after.Terms.Keys.Union(before.Terms.Keys).Order(StringComparer.Ordinal))
                OfTerm(name);
            foreach (
                var (name, vi, en) in new[]
                {
                    ("prefix", "Chữ đầu của số hồ sơ", "The letters of the case number"),
                    ("subject", "Đối tượng của hồ sơ", "Whom the case is about"),
                }
            )
                if (!Same(Procedure(beforeFile)[name], Procedure(afterFile)[name]))
                    Say(
                        null,
                        $"{vi}: “{Procedure(afterFile)[name]}” thay vì “{Procedure(beforeFile)[name]}”.",
                        $"{en}: “{Procedure(afterFile)[name]}” instead of “{Procedure(beforeFile)[name]}”."
                    );
        }

        private static IEnumerable<(string Step, string Name)> PhaseStarts(Definition definition) =>
            definition.Layout.HasPhases
                ? definition.Layout.Phases.Select(phase => (phase.Steps[0].Id, phase.Name.Vi))
                : [];

        private void OfTerm(string key)
        {
            var oldName = before.TermNames.GetValueOrDefault(key) ?? new(key);
            var name = after.TermNames.GetValueOrDefault(key) ?? oldName;
            if (!Same(Procedure(beforeFile)["terms"]?[key], Procedure(afterFile)["terms"]?[key]))
                Say(null, $"Cách tính “{name.Vi}” thay đổi.", $"The term “{name.En}” changed.");
            else if (name.Vi != oldName.Vi)
                Say(
                    null,
                    $"Cách tính “{oldName.Vi}” nay có tên “{name.Vi}”.",
                    $"The term “{oldName.En}” is now called “{name.En}”."
                );
        }

        private void OfNode(Node was, Node node)
        {
            if (was.Label.Vi != node.Label.Vi)
                About(
                    node,
                    $"tên “{node.Label.Vi}” thay vì “{was.Label.Vi}”",
                    $"is called “{node.Label.En}” instead of “{was.Label.En}”"
                );
            if (was is HumanStep first && node is HumanStep step)
                OfStep(first, step);
            if (
                was is FlowDecision
                && node is FlowDecision
                && !Same(Raw(beforeFile, node.Id)["condition"], Raw(afterFile, node.Id)["condition"])
            )
                About(node, "điều kiện rẽ nhánh thay đổi", "its condition changed");
            if (was is FlowSwitch switchBefore && node is FlowSwitch switchAfter)
                Ports(
                    node,
                    switchBefore.Cases.Select(branch => branch.Port),
                    switchAfter.Cases.Select(branch => branch.Port),
                    "cases"
                );
            if (was is FlowFork forkBefore && node is FlowFork forkAfter)
                Ports(node, forkBefore.Branches, forkAfter.Branches, "branches");
            var kind = StepKinds.Of(TypeOf(afterFile, node.Id));
            foreach (var input in kind?.Inputs ?? [])
                if (
                    !Ignored.Contains(input.Property)
                    && (Raw(beforeFile, node.Id)[input.Property], Raw(afterFile, node.Id)[input.Property])
                        is var (old, now)
                    && !Same(old, now)
                )
                {
                    if (input.Editor == InputEditor.Rule && !StepKind.Human.Contains(input))
                        About(
                            node,
                            $"{input.Label.Vi.LowerFirst()}: {RuleWords(now?.ToString()).Vi} thay vì {RuleWords(old?.ToString()).Vi}",
                            $"{input.Label.En.LowerFirst()}: {RuleWords(now?.ToString()).En} instead of {RuleWords(old?.ToString()).En}"
                        );
                    else if (input.IsNamed && Items(old, now) is { } items)
                        About(
                            node,
                            $"{input.Label.Vi.LowerFirst()}: {items.Vi}",
                            $"{input.Label.En.LowerFirst()}: {items.En}"
                        );
                    else
                        About(
                            node,
                            $"{input.Label.Vi.LowerFirst()} thay đổi",
                            $"{input.Label.En.LowerFirst()} changed"
                        );
                }
        }

        /// <summary>Describes added and removed items: "thêm “Dự toán năm”, bỏ “Tham luận”". Null if only the order changed.</summary>
        private static Text? Items(JsonNode? was, JsonNode? now)
        {
            var old = List(was, "id");
            var next = List(now, "id");
            Text[] diff =
            [
                .. next.Where(pair => !old.ContainsKey(pair.Key))
                    .Select(pair => Label(pair.Value, pair.Key))
                    .Select(label => new Text($"thêm “{label.Vi}”", $"“{label.En}” is new")),
                .. next.Where(pair => old.TryGetValue(pair.Key, out var before) && !Same(before, pair.Value))
                    .Select(pair => Label(pair.Value, pair.Key))
                    .Select(label => new Text($"“{label.Vi}” thay đổi", $"“{label.En}” changed")),
                .. old.Where(pair => !next.ContainsKey(pair.Key))
                    .Select(pair => Label(pair.Value, pair.Key))
                    .Select(label => new Text($"bỏ “{label.Vi}”", $"“{label.En}” is gone")),
            ];
            return diff.Length == 0
                ? null
                : new(string.Join(", ", diff.Select(text => text.Vi)), string.Join(", ", diff.Select(text => text.En)));
        }

        private void OfStep(HumanStep was, HumanStep step)
        {
            OfDeadline(was, step);
            if (!Same(Raw(beforeFile, step.Id)["who"], Raw(afterFile, step.Id)["who"]))
            {
                var vi = People(step.Who).Vi;
                var en = People(step.Who).En;
                if (vi != People(was.Who).Vi)
                    About(
                        step,
                        $"do {vi} xử lý thay vì {People(was.Who).Vi}",
                        $"is handled by {en} instead of {People(was.Who).En}"
                    );
                else
                    About(step, "điều kiện chọn người xử lý thay đổi", "who handles it is chosen another way");
            }
            if (was.Class != step.Class)
                About(
                    step,
                    $"mức bảo mật {ClassOf(step)} thay vì {ClassOf(was)}",
                    $"class {ClassOf(step)} instead of {ClassOf(was)}"
                );
            foreach (var outcome in step.Outcomes)
            {
                if (was.Outcome(outcome.Id) is not { } old)
                    About(step, $"thêm kết quả “{outcome.Label.Vi}”", $"the outcome “{outcome.Label.En}” is new");
                else if (old.Label.Vi != outcome.Label.Vi)
                    About(
                        step,
                        $"kết quả “{outcome.Label.Vi}” thay vì “{old.Label.Vi}”",
                        $"the outcome “{outcome.Label.En}” instead of “{old.Label.En}”"
                    );
                else if (
                    !Same(
                        InStep(beforeFile, step.Id, "outcomes", outcome.Id),
                        InStep(afterFile, step.Id, "outcomes", outcome.Id)
                    )
                )
                    About(step, $"kết quả “{outcome.Label.Vi}” thay đổi", $"the outcome “{outcome.Label.En}” changed");
            }
            foreach (var gone in was.Outcomes.Where(outcome => step.Outcome(outcome.Id) is null))
                About(step, $"bỏ kết quả “{gone.Label.Vi}”", $"the outcome “{gone.Label.En}” is gone");
            foreach (var field in step.Fields)
            {
                if (was.Field(field.Id) is not { } old)
                    About(
                        step,
                        $"thêm mục “{field.Label.Vi}”{(field.Required ? " (bắt buộc)" : "")}",
                        $"the field “{field.Label.En}” is new{(field.Required ? " (required)" : "")}"
                    );
                else if (old.Required != field.Required)
                    About(
                        step,
                        $"mục “{field.Label.Vi}” {(field.Required ? "nay bắt buộc" : "không còn bắt buộc")}",
                        $"the field “{field.Label.En}” is {(field.Required ? "now" : "no longer")} required"
                    );
                else if (
                    !Same(
                        InStep(beforeFile, step.Id, "fields", field.Id),
                        InStep(afterFile, step.Id, "fields", field.Id)
                    )
                )
                    About(step, $"mục “{field.Label.Vi}” thay đổi", $"the field “{field.Label.En}” changed");
            }
            foreach (var gone in was.Fields.Where(field => step.Field(field.Id) is null))
                About(step, $"bỏ mục “{gone.Label.Vi}”", $"the field “{gone.Label.En}” is gone");
        }

        private void OfDeadline(HumanStep was, HumanStep step)
        {
            var old = was.Deadline;
            var now = step.Deadline;
            if (old is null && now is null)
                return;
            if (old is null)
                About(step, $"có hạn{Length(now!, " {0}").Vi}", $"has a deadline{Length(now!, " of {0}").En}");
            else if (now is null)
                About(
                    step,
                    $"không còn hạn{Length(old, " (trước là {0})").Vi}",
                    $"has no deadline any more{Length(old, " (it was {0})").En}"
                );
            else
            {
                if (
                    old.Rule is not null
                    && now.Rule is not null
                    && old.Rule != now.Rule
                    && Instead(old.Rule, now.Rule) is { } instead
                )
                    About(step, $"hạn {instead.Vi}", $"due in {instead.En}");
                else if (
                    (old.Rule is null || now.Rule is null)
                    && DurationOf(old) is { } had
                    && DurationOf(now) is { } has
                    && had != has
                )
                    About(step, $"hạn {Instead(had, has).Vi}", $"due in {Instead(had, has).En}");
                else if (
                    (old.Rule is null) != (now.Rule is null)
                    || !Same(
                        Raw(beforeFile, step.Id)["deadline"]?["lasts"],
                        Raw(afterFile, step.Id)["deadline"]?["lasts"]
                    )
                )
                    About(step, "cách đặt thời hạn thay đổi", "its deadline is set another way");
                if (old.Statutory != now.Statutory)
                    About(
                        step,
                        now.Statutory ? "hạn nay là pháp định" : "hạn nay là nội bộ",
                        now.Statutory ? "its deadline is now statutory" : "its deadline is now internal"
                    );
                foreach (var change in ReminderChanges(old.Plan, now.Plan))
                    About(step, change.Vi, change.En);
                if (
                    !Same(Raw(beforeFile, step.Id)["deadline"]?["from"], Raw(afterFile, step.Id)["deadline"]?["from"])
                    || !Same(
                        Raw(beforeFile, step.Id)["deadline"]?["when"],
                        Raw(afterFile, step.Id)["deadline"]?["when"]
                    )
                    || !Same(Raw(beforeFile, step.Id)["deadline"]?["due"], Raw(afterFile, step.Id)["deadline"]?["due"])
                )
                    About(step, "ngày bắt đầu tính hạn thay đổi", "its deadline counts from another day");
            }
        }

        private IEnumerable<Text> ReminderChanges(Deadlines.ReminderPlan was, Deadlines.ReminderPlan now)
        {
            if (was.IsSameAs(now))
                return [];
            var changed = new Text("mốc nhắc thay đổi", "its reminders changed");
            if (was.Designed is null && now.Designed is null)
                return [changed];
            var oldRows = was.Find(rules, on, province)?.Rungs ?? [];
            var newRows = now.Find(rules, on, province)?.Rungs ?? [];
            return new ReminderWords(roles, after).Changes(oldRows, newRows).DefaultIfEmpty(changed);
        }

        private static JsonNode? SpanWithoutReminders(WorkflowDocument file, string id) =>
            Without(Member(file, "spans", id), "ladder", "schedule");

        private void OfLines()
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
                var was = Targets(before, from.Id, port);
                var now = Targets(after, from.Id, port);
                if (was.SetEquals(now))
                    continue;
                var label = PortLabel(from, port);
                if (now.Count == 0)
                    About(
                        from,
                        $"“{label.Vi}” không còn nối tới “{Names(before, was).Vi}”",
                        $"“{label.En}” no longer leads to “{Names(before, was).En}”"
                    );
                else if (was.Count == 0)
                    About(
                        from,
                        $"“{label.Vi}” nay dẫn tới “{Names(after, now).Vi}”",
                        $"“{label.En}” now leads to “{Names(after, now).En}”"
                    );
                else
                    About(
                        from,
                        $"“{label.Vi}” nay dẫn tới “{Names(after, now).Vi}” thay vì “{Names(before, was).Vi}”",
                        $"“{label.En}” now leads to “{Names(after, now).En}” instead of “{Names(before, was).En}”"
                    );
            }
        }

        private void Ports(Node node, IEnumerable<string> was, IEnumerable<string> now, string property)
        {
            var old = was.ToArray();
            var next = now.ToArray();
            foreach (var port in next.Except(old))
                About(node, $"thêm nhánh “{port}”", $"the branch “{port}” is new");
            foreach (var port in old.Except(next))
                About(node, $"bỏ nhánh “{port}”", $"the branch “{port}” is gone");
            if (
                old.ToHashSet().SetEquals(next)
                && !Same(Raw(beforeFile, node.Id)[property], Raw(afterFile, node.Id)[property])
            )
                About(node, "điều kiện của các nhánh thay đổi", "the conditions of its branches changed");
        }

        /// <summary>Compares one of the procedure's own lists, whose items have an id and a label.</summary>
        private void Members(string list, string key, string vi, string en)
        {
            var was = List(Procedure(beforeFile)[list], key);
            var now = List(Procedure(afterFile)[list], key);
            foreach (var (id, otherNode) in now)
                if (!was.TryGetValue(id, out var old))
                    Say(
                        null,
                        $"Thêm {vi} “{Label(otherNode, id).Vi}”.",
                        $"The {en} “{Label(otherNode, id).En}” is new."
                    );
                else if (!Same(old, otherNode))
                    Say(
                        null,
                        $"{vi.UpperFirst()} “{Label(otherNode, id).Vi}” thay đổi.",
                        $"The {en} “{Label(otherNode, id).En}” changed."
                    );
            foreach (var (id, node) in was.Where(pair => !now.ContainsKey(pair.Key)))
                Say(null, $"Bỏ {vi} “{Label(node, id).Vi}”.", $"The {en} “{Label(node, id).En}” is gone.");
        }

        private void About(Node node, string vi, string en) =>
            Say(node.Id, $"{Place(node).Vi}: {vi}.", $"{Place(node).En}: {en}.");

        private void Say(string? node, string vi, string en) =>
            changes.Add(new DefinitionChange(node, new Text(vi, en)));

        private Text Place(Node node) =>
            node.Holds && numbers.TryGetValue(node.Id, out var number)
                ? new($"Bước {number} “{node.Label.Vi}”", $"Step {number} “{node.Label.En}”")
                : new($"“{node.Label.Vi}”", $"“{node.Label.En}”");

        /// <summary>Returns "10 thay vì 15 ngày làm việc". If the units differ, both durations are written in full.</summary>
        private Text? Instead(string? was, string? now)
        {
            var old = Duration(was);
            var next = Duration(now);
            if (old is null || next is null)
                return new Text(
                    $"{RuleWords(now).Vi} thay vì {RuleWords(was).Vi}",
                    $"{RuleWords(now).En} instead of {RuleWords(was).En}"
                );
            if (old == next)
                return new Text(
                    $"vẫn {next.Vi}, theo quy định khác ({RuleWords(now).Vi})",
                    $"{next.En} as before, by another rule ({RuleWords(now).En})"
                );
            return Instead(old, next);
        }

        private static Text Instead(Deadlines.Duration was, Deadlines.Duration now) =>
            was.Unit == now.Unit
                ? new Text($"{Math.Abs(now.Amount)} thay vì {was.Vi}", $"{Math.Abs(now.Amount)} instead of {was.En}")
                : new Text($"{now.Vi} thay vì {was.Vi}", $"{now.En} instead of {was.En}");

        /// <summary>Returns the step's usual duration: that of its rule, or else the drawing's length that has no condition.</summary>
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
            : rule == VotingBody.OfCompetence ? new("theo bảng thẩm quyền", "by the competence table")
            : rules.TryAt(rule, on, out var value, province) ? new($"“{value.Vi}”", $"“{value.En}”")
            : new($"“{rule}”");

        private Text People(ImmutableArray<Who> who)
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
                return new($"người ở mục “{who.Person}”", $"the person of “{who.Person}”");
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

        private static string TypeOf(WorkflowDocument file, string id) => (string?)Raw(file, id)["type"] ?? "";

        private static JsonObject Raw(WorkflowDocument file, string id) =>
            (file.Json["root"]?["activities"] as JsonArray)
                ?.OfType<JsonObject>()
                .FirstOrDefault(activity => (string?)activity["id"] == id)
            ?? [];

        private static JsonObject Procedure(WorkflowDocument file) =>
            file.Json["customProperties"]?["procedure"] as JsonObject ?? [];

        private static JsonObject? Member(WorkflowDocument file, string list, string id) =>
            List(Procedure(file)[list], "id").GetValueOrDefault(id);

        private static JsonObject? InStep(WorkflowDocument file, string step, string list, string id) =>
            List(Raw(file, step)[list], "id").GetValueOrDefault(id);

        private static Dictionary<string, JsonObject> List(JsonNode? list, string key)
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
        private static bool Same(JsonNode? a, JsonNode? b) => JsonNode.DeepEquals(Filled(a), Filled(b));

        private static JsonNode? Filled(JsonNode? node) =>
            node is JsonArray { Count: 0 } or JsonObject { Count: 0 }
            || node is JsonValue value && value.TryGetValue<string>(out var text) && text.Length == 0
            || node is JsonValue flag && flag.TryGetValue<bool>(out var on) && !on
                ? null
                : node;
    }
}
