using Procedures.Api.Application.Designing.Flowcharts;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing.Descriptions;

/// <summary>
/// Writes the text of a procedure's description. It names only the steps that the given definition has.
/// </summary>
internal sealed class ProcedureDescriber(Definition definition, ViewContext context)
{
    private readonly Dictionary<string, NumberedStep> steps = definition
        .Layout.Phases.SelectMany(phase => phase.Steps)
        .Where(step => definition.Nodes.ContainsKey(step.Id))
        .ToDictionary(step => step.Id);

    public string Purpose()
    {
        string?[] sentences =
        [
            definition.About?.Vi,
            definition.Start.Who.IsEmpty ? null : $"Người lập hồ sơ: {DescribeAssignees(definition.Start.Who)}.",
            definition.Start.OpensByItself ? "Hệ thống tự mở hồ sơ khi đến kỳ." : null,
            definition.Class.IsNeedToKnow() ? "Hồ sơ thuộc diện hạn chế." : null,
        ];
        return string.Join(' ', sentences.OfType<string>());
    }

    /// <summary>The documents from which its rule values come, the oldest first.</summary>
    public string[] Grounds()
    {
        var rules = definition.Nodes.Values.SelectMany(RulesOf).Concat(definition.Spans.Select(span => span.Rule));
        var documents = BasesOf(rules)
            .OrderBy(basis => basis.Date)
            .ThenBy(basis => basis.Number, StringComparer.Ordinal);
        return [.. documents.Select(basis => (basis with { Article = null }).InFull).Distinct()];
    }

    public DescribedPhase[] Phases() =>
        [
            .. definition
                .Layout.Phases.Select(phase => new DescribedPhase(
                    phase.Title.Vi,
                    [.. phase.Steps.Where(step => steps.ContainsKey(step.Id)).Select(Describe)]
                ))
                .Where(phase => phase.Steps.Count > 0),
        ];

    public DescribedList[] Lists() =>
        [
            new("Thời hạn chung của nhiều bước", [.. definition.Spans.Select(Describe)]),
            new("Giấy tờ trong hồ sơ", [.. definition.Dossier.Select(Describe)]),
            new("Sự việc giữa chừng", [.. definition.Interrupts.Select(Describe)]),
        ];

    private DescribedStep Describe(NumberedStep step)
    {
        var node = definition[step.Id];
        var cited = BasesOf(RulesOf(node))
            .Select(basis => basis.Article is null ? basis.Number : $"{basis.Number}, {basis.Article}");
        if (node is HumanStep { Basis: { } typed } && !context.Rules.IsKnown(typed))
            cited = cited.Prepend(typed);
        var name = node.OnlyWhen is null ? node.Label.Vi : $"{node.Label.Vi} (chỉ làm khi đúng điều kiện)";
        return new(step.Number, name, step.IsMain, PathsOf(step))
        {
            Who = node switch
            {
                HumanStep { AsksSystem: true } systemStep =>
                    $"Hệ thống khác trả lời; theo dõi: {DescribeAssignees(systemStep.Who)}",
                HumanStep { Who.IsEmpty: false } human => DescribeAssignees(human.Who),
                ISendingStep => "Tự động gửi sang hệ thống khác",
                { OnlySends: true } notice => $"Hệ thống gửi {DescribeAssignees(notice.MailsTo)}",
                FlowDecision or FlowSwitch => "Hệ thống tự xét",
                FlowFork => "Các nhánh làm cùng lúc",
                FinishNode or EndNode => "",
                _ => "Hệ thống tự làm",
            },
            Deadline = DescribeDeadline(node),
            Papers = [.. PapersOf(node).Distinct()],
            Grounds = [.. cited.Distinct()],
            EndsCase = node is FinishNode,
        };
    }

    private DescribedPath[] PathsOf(NumberedStep step)
    {
        var node = definition[step.Id];
        var exits = node.Ports.SelectMany(port =>
            TargetsOf(node, port).Where(steps.ContainsKey).Select(to => (Port: port, To: to))
        );
        return
        [
            .. exits
                .GroupBy(exit => exit.To, exit => StepWords.PortName(definition, node, exit.Port, context))
                .Select(path => new DescribedPath(
                    string.Join("; ", path),
                    steps[path.Key].Number,
                    definition[path.Key].Label.Vi,
                    IsStraight: path.Key == step.Next,
                    Branch:
                    [
                        .. steps
                            .Values.Where(side => side.Branch?.From == step.Id && side.Branch.To == path.Key)
                            .Select(side => side.Number),
                    ]
                )),
        ];
    }

    private IEnumerable<string> TargetsOf(Node node, string port) =>
        definition
            .Map.From(node.Id, port)
            .Select(line => line.To)
            .Union((node as HumanStep)?.Outcome(port)?.ReturnsTo ?? []);

    private IEnumerable<string> PapersOf(Node node)
    {
        var printed = definition.Papers.Where(paper => paper.Of.Contains(node.Id)).ToArray();
        var filed = ((node as HumanStep)?.Dossier ?? [])
            .Select(line => line.Code)
            .Except(printed.Select(paper => paper.Code));
        return printed
            .Select(paper => paper.Name.Vi)
            .Concat(filed.Select(definition.DossierLine).OfType<DossierLine>().Select(line => line.Name.Vi));
    }

    private string DescribeDeadline(Node node) =>
        (node as HumanStep)?.Deadline switch
        {
            null => "",
            { Lasts.IsEmpty: false } withLengths => string.Join(
                " hoặc ",
                withLengths.Lasts.Select(length => length.Length.Vi).Distinct()
            ) + DescribeStart(withLengths),
            { Rule: null, Due: { } due } when LengthsIn(due) is { Length: > 0 } lengths => string.Join("; ", lengths),
            var deadline => DescribeLength(deadline.Rule),
        };

    /// <summary>Names the field from whose day a deadline counts, if there is one.</summary>
    private string DescribeStart(StepDeadline deadline)
    {
        if ((deadline.From as PathTerm)?.Path.Split('.') is not [var step, var id] || !steps.ContainsKey(step))
            return "";
        return (definition[step] as HumanStep)?.Field(id) is { } field ? $" kể từ “{field.Label.Vi}”" : "";
    }

    /// <summary>
    /// Returns the durations from which a formula computes its day. They are given in full, because only the full text says when they
    /// start.
    /// </summary>
    private string[] LengthsIn(Term due) =>
        [
            .. due
                .References.Where(reference => reference.IsRule && ValueOf(reference.Name)?.Content is DurationRule)
                .Select(rule => DescribeLength(rule.Name, inFull: true))
                .Distinct(),
        ];

    private string DescribeLength(string? rule, bool inFull = false) =>
        ValueOf(rule) is { } value
            ? (inFull ? value.Vi : value.Short?.Vi ?? value.Vi) + (value.State == Confidence.Assumed ? "*" : "")
            : "theo ngày của từng hồ sơ";

    private string Describe(Span span) => $"{span.Name.Vi}: {DescribeLength(span.Rule)}";

    private static string Describe(DossierLine line) =>
        line is { Required: true, When: null } ? line.Name.Vi : $"{line.Name.Vi} (tùy trường hợp)";

    private string Describe(Interrupt interrupt)
    {
        var target = steps.TryGetValue(interrupt.GoTo ?? "", out var step) ? $" (sang bước {step.Number})" : "";
        return $"{interrupt.Name.Vi}{target}. {interrupt.Consequence?.Vi}";
    }

    /// <summary>
    /// Posts at the same place are listed together, and the place is named once: "Văn thư hoặc bí thư đảng ủy – Tỉnh
    /// ủy".
    /// </summary>
    private string DescribeAssignees(ImmutableArray<Who> who)
    {
        var byPlace = who.GroupBy(
            assignee =>
                assignee.Role is null ? null : Places.All.FirstOrDefault(place => place.Id == assignee.Of).Name?.Vi,
            assignee => assignee.Role is { } role ? context.Role(role) : "Người được nêu trong hồ sơ"
        );
        return string.Join(
            "; ",
            byPlace.Select(posts =>
                string.Join(" hoặc ", posts.Distinct()) + (posts.Key is null ? "" : $" – {posts.Key}")
            )
        );
    }

    private static IEnumerable<string?> RulesOf(Node node) =>
        node.Uses.OfType<RuleUse>().Select(use => use.Id).Prepend((node as HumanStep)?.Basis);

    private IEnumerable<LegalBasis> BasesOf(IEnumerable<string?> rules) =>
        rules.Select(rule => ValueOf(rule)?.Basis).OfType<LegalBasis>();

    private RuleValue? ValueOf(string? rule) =>
        rule is not null && context.Rules.IsKnown(rule) && context.Rules.TryAt(rule, context.Today, out var value)
            ? value
            : null;
}
