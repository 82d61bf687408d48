using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Publishing;

/// <summary>Says in one language what a part of a workflow is called, and what it holds.</summary>
internal sealed class PartWords(ChangeContext context, Language language)
{
    /// <summary>These hold what a person typed. Any other text is the id of something.</summary>
    private static readonly string[] FreeTextSettings =
    [
        "vi",
        "en",
        "name",
        "displayText",
        "description",
        "instructions",
        "text",
        "about",
        "words",
        "series",
        "prefix",
        "code",
    ];

    private static readonly string[] StepSettings =
    [
        "at",
        "after",
        "goTo",
        "startsAt",
        "until",
        "without",
        "returnsTo",
    ];

    /// <summary>A summary leaves these out, because the item's name says enough.</summary>
    private static readonly string[] NamingSettings =
    [
        "id",
        "label",
        "vi",
        "en",
        "metadata",
        "example",
        "help",
        "instructions",
        "consequence",
    ];

    /// <summary>Returns "mục “Ngày họp”" for an item, and "bắt buộc" for a setting.</summary>
    public string NameOf(WorkflowPart part)
    {
        if (part.Parent is { Form: PartForm.Items or PartForm.Map } list)
            return $"{SettingNames.DescribeItem(list.Key)?.In(language) ?? NameOf(list)} {LabelOf(part)}";
        var owner = part.Parent is { Parent.Form: PartForm.Items or PartForm.Rows } item ? item.Parent : part.Parent;
        var name = part.Input?.Label ?? SettingNames.Find(owner?.Key ?? "", part.Key);
        if (name is null)
            return $"“{part.Key}”";
        var words = name.In(language);
        var startsWithLanguage = words.Split(' ')[0] is "English" or "Vietnamese" or "ID";
        return startsWithLanguage ? words : words.LowerFirst();
    }

    /// <summary>The name of an item, in quotation marks.</summary>
    public string LabelOf(WorkflowPart item)
    {
        var workflow = item.Workflow;
        var node = workflow.Nodes.GetValueOrDefault(item.Step?.Key ?? "");
        var label = item.Parent!.Key switch
        {
            _ when item.IsStep => node?.Label,
            "terms" or "termNames" => workflow.TermNames.GetValueOrDefault(item.Key),
            "knows" or "sees" => workflow.Nodes.GetValueOrDefault(item.Key)?.Label,
            _ when item["vi"]?.Text is { } vi => new(vi, item["en"]?.Text),
            "dossier" => workflow.DossierLine(item.Key)?.Name,
            "fields" => (node as HumanStep)?.Field(item.Key)?.Label,
            "outcomes" or "cases" or Outline.LeadsTo when node is not null => PortLabel(node, item),
            _ => null,
        };
        return $"“{label?.In(language) ?? item.Key}”";
    }

    public string ValueOf(WorkflowPart part) =>
        part switch
        {
            { Parent.Key: Outline.LeadsTo, Form: PartForm.Value } => StepNames(part.Workflow, Exits.TargetsOf(part)),
            { Form: PartForm.Formula } => FormulaWordsFor(part).Describe(part.Value),
            { Form: PartForm.Value, Text: { } text } => TextOf(part, text),
            { Form: PartForm.Value } => FormulaWordsFor(part).DescribeLiteral(part.Value),
            { Form: PartForm.Items } => JoinChildren(part, ", ", LabelOf),
            { Form: PartForm.Texts } => JoinChildren(part, ", ", ValueOf),
            { ShapeName: "assignees" } => JoinChildren(part, language.Say(" hoặc ", " or "), ValueOf),
            { Form: PartForm.Rows } => JoinChildren(part, "; ", ValueOf),
            { Form: PartForm.Map } => JoinChildren(part, "; ", entry => $"{LabelOf(entry)}: {ValueOf(entry)}"),
            { ShapeName: "words" } => $"“{WithFieldNames(part, WordsOf(part))}”",
            { ShapeName: "assignee" } => DescribeAssignee(part),
            { ShapeName: "effect" } => WithDetails(
                EffectNames.DescribeKind(part.Kind ?? "").In(language),
                part,
                "kind"
            ),
            { Key: PartReader.Duration } when DurationOf(part) is { } duration => Describe(duration),
            { Key: PartReader.ReminderPlan } when RemindersOf(part) is [_, ..] rows => string.Join(
                "; ",
                rows.Select(row => ReminderWordsFor(part).DescribeRow(row).In(language))
            ),
            // a paper with its own text no longer prints its template
            { Key: PartReader.PaperText, Children.Count: > 1 } => Summarize(part, "template"),
            { IsWhole: true, Children.Count: 1, Key: not PartReader.PaperText } => ValueOf(
                part.Children.GetAt(0).Value
            ),
            _ => Summarize(part),
        };

    /// <summary>Lists the settings of an object: "kiểu: số; bắt buộc".</summary>
    public string Summarize(WorkflowPart part, params string[] except)
    {
        var settings = part.Children.Values.Where(child => !except.Contains(child.Key));
        var isItem = part.Parent?.Form == PartForm.Items;
        return string.Join("; ", settings.Where(child => !isItem || !IsNaming(child)).Select(DescribeSetting));

        bool IsNaming(WorkflowPart child) => NamingSettings.Contains(child.Key) || child.Text == part.Key;
    }

    public string WithDetails(string name, WorkflowPart part, params string[] except) =>
        Summarize(part, except) is { Length: > 0 } details ? $"{name} ({details})" : name;

    /// <summary>Returns the length of a deadline; null if it has a fixed date or several lengths.</summary>
    public Duration? DurationOf(WorkflowPart group)
    {
        if (group.Children.Count > 1)
            return null;
        if (context.FindRule(group["rule"]?.Text)?.Content is DurationRule rule)
            return rule.Duration;
        var step = group.Workflow.Nodes.GetValueOrDefault(group.Step?.Key ?? "") as HumanStep;
        return group["lasts"] is not null && step?.Deadline?.Lasts is [{ When: null } only] ? only.Length : null;
    }

    public string Describe(Duration duration) => language.Say(duration.Vi, duration.En);

    public ImmutableArray<ScheduledReminder> RemindersOf(WorkflowPart? group)
    {
        if (group is null)
            return [];
        var plan = group.Step is { } step
            ? (group.Workflow.Nodes.GetValueOrDefault(step.Key) as HumanStep)?.Deadline?.Plan
            : group.Workflow.Spans.FirstOrDefault(span => span.Id == group.Parent!.Key)?.Plan;
        return plan?.Find(context.Rules, context.On, context.Province)?.Rungs ?? [];
    }

    public ReminderWords ReminderWordsFor(WorkflowPart part) => new(context.Roles, part.Workflow);

    public string StepNames(Definition workflow, IEnumerable<string> steps) =>
        string.Join(
            ", ",
            steps.Select(step => $"“{workflow.Nodes.GetValueOrDefault(step)?.Label.In(language) ?? step}”")
        );

    private string DescribeSetting(WorkflowPart setting) =>
        setting switch
        {
            { Value.ValueKind: JsonValueKind.True, Form: PartForm.Value } => NameOf(setting),
            { Key: Outline.LeadsTo } => JoinChildren(setting, "; ", exit =>
                language.Say($"{LabelOf(exit)} dẫn tới {ValueOf(exit)}", $"{LabelOf(exit)} leads to {ValueOf(exit)}")
            ),
            { Key: "deadline" } when setting[PartReader.Duration] is { } duration => DescribeSetting(duration),
            { Form: PartForm.Object, IsWhole: false } => WithDetails(NameOf(setting), setting),
            _ => $"{NameOf(setting)}: {ValueOf(setting)}",
        };

    private string DescribeAssignee(WorkflowPart who)
    {
        if (who["role"]?.Text is not { } role)
            return Summarize(who);
        var place = who["of"] is { } of ? ValueOf(of) : PlaceName(Places.Cell);
        var post = $"{context.Roles.LabelOf(role).In(language)} ({place})";
        return Summarize(who, "role", "of") is { Length: > 0 } details ? $"{post}, {details}" : post;
    }

    public string TextOf(WorkflowPart part, string text)
    {
        var setting = part.Parent is { Form: PartForm.Texts } list ? list : part;
        if (setting.Key == "html")
            return $"“{string.Join(' ', new ReadableText(PaperOf(part)).ParagraphsOf(text))}”";
        if (FreeTextSettings.Contains(setting.Key) || setting is { Key: "to", Parent.Key: "wording" })
            return $"“{WithFieldNames(part, text)}”";
        if (setting.ShapeName == "place" && PlaceName(text) is { } place)
            return place;
        if (setting.Key is "is" or "then" or "class")
            return text;
        return NameOfValue(setting, text) is { } name
            ? $"“{name.In(language)}”"
            : FormulaWordsFor(part).DescribeReference(text);
    }

    private string WordsOf(WorkflowPart part) => new Text(part["vi"]?.Text ?? "", part["en"]?.Text).In(language);

    /// <summary>Shows the merge fields of a paper or an email as the designer does.</summary>
    private string WithFieldNames(WorkflowPart part, string text)
    {
        var paper = part.Parent?.Key == "wording" ? new ReadableText(PaperOf(part)) : null;
        var paths = new PathNames(part, context, rows: null);
        return PaperWording
            .FieldMark()
            .Replace(text, mark =>
                NameAt(mark.Groups["path"].Value) is { } name ? $"[{name.In(language)}]" : mark.Value
            );

        Text? NameAt(string path) => paper?.LabelOf(path) ?? paths.NameOf(path);
    }

    /// <summary>Returns the paper whose text a part holds.</summary>
    private static (Definition, PrintedPaper)? PaperOf(WorkflowPart part)
    {
        var paper = part.Workflow.Papers.FirstOrDefault(candidate =>
            part.Step is { } step ? candidate.Of.Contains(step.Key) : candidate.Html == part.Text
        );
        return paper is null ? null : (part.Workflow, paper);
    }

    private Text? NameOfValue(WorkflowPart setting, string id)
    {
        var workflow = setting.Workflow;
        var enclosingStep = workflow.Nodes.GetValueOrDefault(setting.Step?.Key ?? "") as HumanStep;
        var steps = enclosingStep is null ? workflow.HumanSteps : [enclosingStep];
        var name = setting.Key switch
        {
            "type" when setting.Parent!.IsStep => StepKinds.Find(id)?.Name,
            "type" => Enum.TryParse<FieldType>(id, ignoreCase: true, out var type) && Enum.IsDefined(type)
                ? type.Kind.Name
                : null,
            "topic" => Topic.Find(id).Name,
            "role" or "signs" => context.Roles.LabelOf(id),
            "kind" => PostBook.Shipped.Bodies.Kinds.FirstOrDefault(body => body.Id == id)?.Name,
            "outcomes" when setting.Path == "outcomes" => workflow.Nodes.GetValueOrDefault(id)?.Label,
            "outcomes" or "on" or "mainWay" => steps
                .Select(step => step.Outcome(id)?.Label)
                .FirstOrDefault(label => label is not null),
            "lapse" or "document" => workflow.DossierLine(id)?.Name,
            _ when id == VotingBody.OfCompetence => new("theo bảng thẩm quyền", "from the competence table"),
            _ => null,
        };
        var namesStep =
            StepSettings.Contains(setting.Key)
            || setting.Input?.Editor == InputEditor.Step
            || setting is { Key: "of" or "before", Step: null }
            || setting.Parent?.Key == "sees";
        return name
            ?? (namesStep ? new PathNames(setting, context, rows: null).LabelOf(id) : null)
            ?? setting.Input?.Options.FirstOrDefault(option => option.Id == id)?.Label
            ?? SettingNames.DescribeValue(setting.Key, id);
    }

    private string? PlaceName(string id) =>
        Places.All.FirstOrDefault(place => place.Id == id).Name?.In(language).LowerFirst();

    private static Text? PortLabel(Node node, WorkflowPart port) =>
        node switch
        {
            HumanStep when port.Key == HumanStep.Overdue => new("Quá hạn", "Overdue"),
            HumanStep step when step.Outcome(port.Key) is { } outcome => outcome.Label,
            FlowDecision => port.Key == "True" ? new("Có", "Yes") : new("Không", "No"),
            FlowSwitch when port.Key == FlowSwitch.Default => new("Còn lại", "Otherwise"),
            _ when port.Key == "Done" => new("Xong", "Done"),
            _ when port.Key == WaitStep.Due => new("Đến hạn", "Due"),
            _ when port.Step?["metadata"]?["ports"]?[port.Key] is { } label => new(
                label["vi"]?.Text ?? port.Key,
                label["en"]?.Text
            ),
            _ => null,
        };

    private FormulaWords FormulaWordsFor(WorkflowPart part) => new(part, context, language);

    private static string JoinChildren(WorkflowPart part, string separator, Func<WorkflowPart, string> describe) =>
        string.Join(separator, part.Children.Values.Select(describe));
}
