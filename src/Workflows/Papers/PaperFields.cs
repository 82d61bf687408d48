using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Papers;

/// <summary>
/// Lists the merge fields that the author of a template can choose, with the labels from the workflows. <see cref="PaperWords"/> accepts
/// every field in this list.
/// </summary>
public sealed class PaperFields
{
    private readonly Definition definition;
    private readonly RuleBook? rules;

    private PaperFields(Definition definition, RuleBook? rules) => (this.definition, this.rules) = (definition, rules);

    /// <param name="uses">the papers that use the template; only fields that all of them have are listed. If empty, the common fields are listed</param>
    /// <param name="rules">the rules that define the options of choices and the parts of scores</param>
    public static ImmutableArray<PaperField> Build(
        IReadOnlyCollection<(Definition Definition, PrintedPaper Paper)> uses,
        RuleBook? rules
    )
    {
        IEnumerable<PaperField> offered =
            uses.Count == 0
                ? CommonFields.All
                : uses.SelectMany(use => new PaperFields(use.Definition, rules).Build(use.Paper));
        return
        [
            .. offered
                .Where(field =>
                    uses.All(use =>
                        PaperWords.IsKnownPath(
                            use.Definition,
                            use.Paper,
                            new TemplatePlace(field.Path, [], !field.Columns.IsEmpty)
                        )
                    )
                )
                .DistinctBy(field => field.Path),
        ];
    }

    /// <summary>Returns the labels of a paper's merge fields and of their columns, by path.</summary>
    /// <param name="use">null: only the fields that every paper has</param>
    internal static Dictionary<string, Text> Labels((Definition Definition, PrintedPaper Paper)? use)
    {
        var fields = use is var (workflow, paper) ? new PaperFields(workflow, null).Build(paper) : CommonFields.All;
        return fields
            .Append(CommonFields.RowNumber)
            .Concat(fields.SelectMany(field => field.Columns))
            .DistinctBy(field => field.Path)
            .ToDictionary(field => field.Path, field => field.Label);
    }

    private ImmutableArray<PaperField> Build(PrintedPaper paper)
    {
        var issuingStepGroup = new Text("Bước lập văn bản này", "Issuing step");
        var steps = definition
            .HumanSteps.OrderBy(step => definition.Layout.Spots.GetValueOrDefault(step.Id).Y)
            .ToArray();
        return
        [
            .. CommonFields.All,
            .. paper.Wording is null ? [] : new[] { GrantedRequest.FieldOf(definition, paper) },
            .. paper.List ? CommonFields.OfList : [],
            .. ListForFormAndStep(
                "step.",
                FormOf(paper.Of[0]),
                definition.Nodes.GetValueOrDefault(paper.Of[0]) as HumanStep,
                issuingStepGroup
            ),
            .. paper.Rows is { } rows && FormOf(paper.Of[0]).FirstOrDefault(field => field.Id == rows) is { } repeat
                ? ListForForm("row.", repeat.Fields, new("Dòng của văn bản này", "Row for this paper"))
                : [],
            .. steps
                .Where(step => !paper.Of.Contains(step.Id))
                .SelectMany(step => ListForFormAndStep($"{step.Id}.", step.Fields, step, step.Label)),
            .. definition
                .Interrupts.Where(interrupt => interrupt.Id != paper.Of[0])
                .SelectMany(interrupt =>
                    ListForForm($"{interrupt.Id}.", Checks.Mentions.FieldsOf(interrupt), NameOf(interrupt))
                ),
            .. steps.Select(step =>
                PaperField.CreateFlag(
                    $"from.{step.Id}",
                    new($"hồ sơ được chuyển đến từ “{step.Label.Vi}”", $"the case came from “{step.Label.En}”"),
                    issuingStepGroup
                )
            ),
        ];
    }

    /// <summary>Returns the interrupt's name. If another interrupt has the same name, adds the step at which it can happen.</summary>
    private Text NameOf(Interrupt interrupt) =>
        definition.Interrupts.Any(other => other.Id != interrupt.Id && other.Name.Vi == interrupt.Name.Vi)
        && interrupt.At is [var first, ..]
        && definition.Nodes.GetValueOrDefault(first) is { } step
            ? new(
                $"{interrupt.Name.Vi} (từ bước “{step.Label.Vi}”)",
                $"{interrupt.Name.En} (from the step “{step.Label.En}”)"
            )
            : interrupt.Name;

    private ImmutableArray<Field> FormOf(string step) => Checks.NamedField.FormOf(definition, step);

    /// <summary>Lists the fields of a step's form and result. Fields with the same label are distinguished by the part they are typed in.</summary>
    private IEnumerable<PaperField> ListForFormAndStep(
        string prefix,
        ImmutableArray<Field> form,
        HumanStep? step,
        Text group
    )
    {
        PaperField[] all = [.. ListForForm(prefix, form, group), .. ListForStep(prefix, step, group)];
        var ambiguous = all.GroupBy(field => field.Label.Vi)
            .Where(fields => fields.Count() > 1)
            .SelectMany(fields => fields)
            .ToHashSet();
        return all.Select(field =>
            ambiguous.Contains(field)
            && step?.Parts.FirstOrDefault(part => part.Fields.Any(partField => field.Path == prefix + partField.Id))
                is { } part
                ? field with
                {
                    Label = new(
                        $"{field.Label.Vi} ({MidSentence(part.Label.Vi)})",
                        $"{field.Label.En} ({MidSentence(part.Label.En)})"
                    ),
                }
                : field
        );
    }

    private IEnumerable<PaperField> ListForForm(string prefix, ImmutableArray<Field> fields, Text group) =>
        fields
            .Where(field => field.Type != FieldType.File)
            .SelectMany(field => ListForField(prefix + field.Id, field, group));

    /// <summary>Lists the merge fields of a form field. A choice or a yes/no field also gives flags for conditions.</summary>
    private IEnumerable<PaperField> ListForField(string path, Field field, Text group)
    {
        switch (field.Type)
        {
            case FieldType.Scores:
                return ListForScores(path, field, group);
            case FieldType.Repeat:
                return ListForRepeat(path, field, group);
            case { Kind.IsMoney: true }:
                return ListForMoney(path, field.Label, group);
            case FieldType.YesNo:
                return [new(path, field.Label, group), FlagField($"{path}-yes", field.Label, new("có", "yes"), group)];
            case FieldType.Organisation when field.OptionsFrom?.Split('.') is not [_, _]:
                var committee = NestedLabel(field.Label, new("tên cấp ủy", "its committee"));
                return [new(path, field.Label, group), new(path + PaperWords.CommitteeSuffix, committee, group)];
            default:
                // if the user chooses one of an earlier step's rows, the fields of that row are offered too
                var rowFields = field.OptionsFrom?.Split('.') is [var step, var repeat]
                    ? FormOf(step).FirstOrDefault(other => other.Id == repeat)?.Fields ?? []
                    : [];
                rowFields =
                [
                    .. rowFields
                        .Where(rowField => rowField.Type != FieldType.Repeat)
                        .Select(rowField => rowField with { OptionsFrom = null }),
                ];
                var options = RuleChoices.RuleOf(field.OptionsFrom) is { } rule
                    ? RuleChoices.List(LatestRuleValue(rule))
                    : field.Options;
                return
                [
                    new(path, field.Label, group),
                    .. options.Select(option => FlagField($"{path}-{option.Id}", field.Label, option.Label, group)),
                    .. ListForForm($"{path}.", rowFields, group)
                        .Select(rowField => rowField with { Label = NestedLabel(field.Label, rowField.Label) }),
                ];
        }
    }

    private IEnumerable<PaperField> ListForRepeat(string path, Field field, Text group)
    {
        var tableLabel = NestedLabel(field.Label, new("in thành bảng", "as a table"));
        yield return new(path + PaperWords.AsTableSuffix, tableLabel, group)
        {
            Table = PaperTables.MarkupOf(path, field),
        };
        var rows = new PaperField(path, field.Label, group) { Columns = [.. ListForForm("", field.Fields, group)] };
        yield return rows;
        if (field.Fields.Any(column => column.Type == FieldType.Member))
        {
            Text sortedLabel = new($"{field.Label.Vi}, theo thứ tự tên", $"{field.Label.En}, sorted by name");
            yield return rows with
            {
                Path = path + PaperWords.ByNameSuffix,
                Label = sortedLabel,
            };
        }
        foreach (var column in field.Fields.Where(column => column.HasTotal))
        {
            var total = column with { Label = ColumnTotals.LabelOf(field, column) };
            foreach (var offered in ListForField(PaperWords.TotalOf(path, column), total, group))
                yield return offered;
        }
    }

    private static PaperField[] ListForMoney(string path, Text label, Text group)
    {
        var figures = new PaperField(path, label, group) { IsMoney = true };
        return
        [
            figures,
            figures with
            {
                Path = path + PaperWords.InWordsSuffix,
                Label = new($"{label.Vi}, bằng chữ", $"{label.En}, in words"),
            },
        ];
    }

    private IEnumerable<PaperField> ListForScores(string path, Field field, Text group)
    {
        var grade = new Text("mức", "grade");
        var criteria = LatestRuleValue(field.Scores!.Criteria)?.Content as CriteriaRule;
        var bands = field.Scores.Bands is { } rule ? LatestRuleValue(rule)?.Content as BandsRule : null;
        yield return Part(Scores.Sum, new("tổng điểm", "total score"));
        foreach (var criteriaGroup in criteria?.InOrder ?? [])
            yield return Part($"{Scores.Group}.{criteriaGroup.Id}", criteriaGroup.Name);
        yield return Part(Scores.Band, new("mức theo điểm", "grade by score"));
        yield return Part(Scores.Ceiling, new("mức cao nhất được xếp", "highest eligible grade"));
        yield return Part(Scores.Grade, grade);
        yield return Flag(Scores.Differs, new("khác lần chấm trước", "differs from the previous column"));
        yield return Part(Scores.Blocked, new("các mức không được xếp", "ineligible grades")) with
        {
            Columns = [new(Scores.Grade, grade, group), new("why", new("Lý do", "Reason"), group)],
        };
        foreach (var band in bands?.Bands ?? [])
            yield return Flag(
                $"{Scores.BarredPath}.{band.Id}",
                new($"không được xếp {band.Vi}", $"not eligible: {band.En}")
            );

        PaperField Part(string name, Text label) => new($"{path}.{name}", NestedLabel(field.Label, label), group);
        PaperField Flag(string name, Text label) => Part(name, label) with { IsAsked = true };
    }

    /// <summary>Lists the merge fields for the step's outcome and for the results of its kind.</summary>
    private static IEnumerable<PaperField> ListForStep(string prefix, HumanStep? step, Text group) =>
        step is null
            ? []
            :
            [
                .. step
                    .MergeFields.Where(mergeField => !mergeField.Path.Contains('*', StringComparison.Ordinal))
                    .Select(mergeField => new PaperField(prefix + mergeField.Path, mergeField.Label, group)
                    {
                        IsAsked = mergeField.Type == RecordPath.YesNo,
                        Condition = mergeField.Type == RecordPath.YesNo ? DayNames.InSentence(mergeField.Label) : null,
                        Columns = [.. mergeField.Columns.Select(column => FieldForColumn(column, group))],
                    }),
                new(prefix + "comment", new("Ý kiến ghi kèm kết quả", "Comment on the outcome"), group),
                new(prefix + "outcome", new("Kết quả của bước", "Step outcome"), group),
                new(prefix + "eventDate", new("Ngày thực hiện bước", "Step date"), group),
                new(prefix + "times", new("Số lần thực hiện bước", "Times completed"), group),
                .. step.Outcomes.Select(outcome =>
                    FlagField(
                        $"{prefix}outcome-{outcome.Id}",
                        new("Kết quả của bước", "Step outcome"),
                        outcome.Label,
                        group
                    )
                ),
            ];

    private static PaperField FieldForColumn(RecordPath column, Text group) =>
        new(column.Path, column.Label, group) { IsAsked = column.Type == RecordPath.YesNo };

    private RuleValue? LatestRuleValue(string rule) => rules?.All.LastOrDefault(value => value.Id == rule);

    private static Text NestedLabel(Text field, Text part) =>
        new($"{field.Vi}: {MidSentence(part.Vi)}", $"{field.En}: {MidSentence(part.En)}");

    private static PaperField FlagField(string path, Text what, Text answer, Text group) =>
        PaperField.CreateFlag(
            path,
            new($"{MidSentence(what.Vi)} là “{answer.Vi}”", $"{MidSentence(what.En)} is “{answer.En}”"),
            group
        );

    private static string MidSentence(string label) =>
        label.Length > 1 && char.IsUpper(label[0]) && !char.IsUpper(label[1]) ? label.LowerFirst() : label;
}
