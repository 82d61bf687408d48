using Procedures.Definitions;

namespace Procedures.Publishing;

/// <summary>Puts a change into one sentence, with its old and its new value.</summary>
internal sealed class ChangeWords(ChangeContext context, Language language)
{
    /// <summary>Of two long values, only the differing words and this many characters around them are shown.</summary>
    private const int ContextLength = 60;

    private readonly PartWords words = new(context, language);

    public static Text InBothLanguages(ChangeContext context, Func<ChangeWords, string> say) =>
        new(say(new(context, Language.Vietnamese)), say(new(context, Language.English)));

    public string DescribeAsSentence(PartChange change)
    {
        var part = change.Part;
        if (part.IsStep && (change.Before is null || change.After is null))
            return change.After is null ? DescribeRemovedStep(part) : DescribeAddedStep(part);
        return part.Step is { } step
            ? $"{TitleOf(step)}: {DescribeAsPhrase(change)}."
            : $"{DescribeAsPhrase(change).UpperFirst()}.";
    }

    /// <summary>Says where a change is, without its values: "Bước 3 “Thẩm định”: hạn".</summary>
    public string DescribeLocation(PartChange change)
    {
        var part = change.Part;
        if (part.IsStep)
            return TitleOf(part);
        var name = part.Parent?.Key == Outline.LeadsTo ? ExitName(part) : BreadcrumbTo(part) + words.NameOf(part);
        if (change.IsOrder)
            name = language.Say($"thứ tự của {name}", $"order of {name}");
        return part.Step is { } step ? $"{TitleOf(step)}: {name}" : name.UpperFirst();
    }

    /// <summary>Says what happened inside a step or the procedure, without naming the step.</summary>
    public string DescribeAsPhrase(PartChange change)
    {
        var (before, after, isOrder) = change;
        var part = change.Part;
        if (part.IsStep)
            return DescribeTypeChange(before!, after!);
        if (part.Parent?.Key == Outline.LeadsTo)
            return DescribeExitChange(before, after);
        var name = words.NameOf(part);
        var phrase = (before, after) switch
        {
            _ when isOrder => DescribeReplacement(
                language.Say($"thứ tự của {name}", $"order of {name}"),
                before,
                after
            ),
            _ when part.Parent?.Form == PartForm.Items && (before is null || after is null) => DescribeItemChange(
                before,
                after
            ),
            _ when part.Form == PartForm.Texts && DescribeTextListChange(before, after) is { } texts =>
                $"{name}: {texts}",
            _ when part.Key == PartReader.ReminderPlan && DescribeReminderChanges(before, after) is { } reminders =>
                reminders,
            ({ }, { }) when part.Key == PartReader.Duration && DescribeDurationChange(before, after) is { } duration =>
                duration,
            (null, { Key: "deadline" }) when after[PartReader.Duration] is { } length => DescribeNewDeadline(
                after,
                length
            ),
            ({ Key: "deadline" }, null) when before[PartReader.Duration] is { } length => language.Say(
                $"không còn hạn (trước là {words.ValueOf(length)})",
                $"no longer has a deadline (it was {words.ValueOf(length)})"
            ),
            _ => DescribeReplacement(name, before, after),
        };
        return BreadcrumbTo(part) + phrase;
    }

    /// <summary>Describes the versions of one part, so that each differs from the other.</summary>
    public (string First, string Second) DescribeValues(WorkflowPart? first, WorkflowPart? second)
    {
        var values = (First: ValueOf(words, first, second), Second: ValueOf(words, second, first));
        if (values.First == values.Second)
        {
            var translated = new PartWords(
                context,
                language == Language.English ? Language.Vietnamese : Language.English
            );
            values = (ValueOf(translated, first, second), ValueOf(translated, second, first));
        }
        if (values.First == values.Second)
            values = (AsWritten(first), AsWritten(second));
        return ShortenAroundDifference(values.First, values.Second);
    }

    public string StepNames(Definition workflow, IEnumerable<string> steps) => words.StepNames(workflow, steps);

    private string ValueOf(PartWords partWords, WorkflowPart? part, WorkflowPart? other)
    {
        if (part is not null)
            return partWords.ValueOf(part);
        return other?.Value.ValueKind switch
        {
            JsonValueKind.True when other.Form == PartForm.Value => language.Say("không", "no"),
            JsonValueKind.False when other.Form == PartForm.Value => language.Say("có", "yes"),
            _ when other?.Default is { } defaultValue => partWords.TextOf(other, defaultValue),
            _ => language.Say("không có", "none"),
        };
    }

    private static string AsWritten(WorkflowPart? part) =>
        part switch
        {
            null => "–",
            { Children.Count: > 0 } => string.Join(
                ", ",
                part.Children.Select(child => $"{child.Key} {AsWritten(child.Value)}")
            ),
            _ => part.Text ?? Outline.CopyOf(part.Value)?.ToJsonString() ?? "–",
        };

    private static (string, string) ShortenAroundDifference(string first, string second)
    {
        var commonStart = first.AsSpan().CommonPrefixLength(second);
        var commonEnd = 0;
        while (
            commonEnd < Math.Min(first.Length, second.Length) - commonStart
            && first[^(commonEnd + 1)] == second[^(commonEnd + 1)]
        )
            commonEnd++;
        return (Cut(first), Cut(second));

        string Cut(string text)
        {
            var start = commonStart < 2 * ContextLength ? 0 : text.LastIndexOf(' ', commonStart - ContextLength) + 1;
            var end = commonEnd < 2 * ContextLength ? -1 : text.IndexOf(' ', text.Length - commonEnd + ContextLength);
            return (start > 0 ? "… " : "") + (end < 0 ? text[start..] : text[start..end] + " …");
        }
    }

    private string DescribeReplacement(string name, WorkflowPart? before, WorkflowPart? after)
    {
        var (old, current) = DescribeValues(before, after);
        // a named value is an entry of a map
        if ((after ?? before)!.Parent?.Form == PartForm.Map && (before is null || after is null))
            return after is null
                ? language.Say($"bỏ {name}", $"removed the {name}")
                : language.Say($"thêm {name}: {current}", $"added the {name}: {current}");
        var isFlag =
            (after ?? before)! is { Form: PartForm.Value, Value.ValueKind: JsonValueKind.True or JsonValueKind.False };
        if (after is null && !isFlag && before!.Default is null)
            return language.Say($"{name}: nay không có (trước là {old})", $"{name}: now none (it was {old})");
        if (before is null && old == language.Say("không có", "none"))
            return language.Say($"{name}: {current} (trước không có)", $"{name}: {current} (it had none)");
        return language.Say($"{name}: {current} thay vì {old}", $"{name}: {current} instead of {old}");
    }

    private string DescribeItemChange(WorkflowPart? before, WorkflowPart? after)
    {
        if (after is null)
            return language.Say($"bỏ {words.NameOf(before!)}", $"removed the {words.NameOf(before!)}");
        var item = words.WithDetails(words.NameOf(after), after);
        return language.Say($"thêm {item}", $"added the {item}");
    }

    /// <returns>null if only the order has changed</returns>
    private string? DescribeTextListChange(WorkflowPart? before, WorkflowPart? after)
    {
        var added = Missing(after, before);
        var removed = Missing(before, after);
        string[] phrases =
        [
            .. added is "" ? [] : new[] { language.Say($"thêm {added}", $"added {added}") },
            .. removed is "" ? [] : new[] { language.Say($"bỏ {removed}", $"removed {removed}") },
        ];
        return phrases is [] || added == removed ? null : string.Join("; ", phrases);

        string Missing(WorkflowPart? list, WorkflowPart? other) =>
            string.Join(
                ", ",
                list?.Children.Values.Where(text => other?[text.Key] is null).Select(words.ValueOf) ?? []
            );
    }

    private string? DescribeReminderChanges(WorkflowPart? before, WorkflowPart? after)
    {
        var changes = words
            .ReminderWordsFor((after ?? before)!)
            .DescribeChanges(words.RemindersOf(before), words.RemindersOf(after));
        return string.Join("; ", changes.Select(change => change.In(language))) is { Length: > 0 } rows ? rows : null;
    }

    private string? DescribeDurationChange(WorkflowPart before, WorkflowPart after)
    {
        if (words.DurationOf(before) is not { } old || words.DurationOf(after) is not { } current)
            return null;
        if (old == current)
        {
            var source = after["rule"] is { } rule
                ? language.Say($"theo quy định {words.ValueOf(rule)}", $"now under the rule {words.ValueOf(rule)}")
                : language.Say("nay đặt ngay trong bước", "now set in the step itself");
            return language.Say($"hạn vẫn {current.Vi}, {source}", $"due in {current.En} as before, {source}");
        }
        var length = old.Unit == current.Unit ? $"{Math.Abs(current.Amount)}" : words.Describe(current);
        return language.Say($"hạn {length} thay vì {old.Vi}", $"due in {length} instead of {old.En}");
    }

    private string DescribeNewDeadline(WorkflowPart deadline, WorkflowPart length)
    {
        var value = words.ValueOf(length);
        return words.WithDetails(
            language.Say($"có hạn {value}", $"now has a deadline of {value}"),
            deadline,
            length.Key
        );
    }

    private string DescribeExitChange(WorkflowPart? before, WorkflowPart? after)
    {
        var port = words.LabelOf((after ?? before)!);
        var (old, current) = DescribeValues(before, after);
        if (after is null)
            return language.Say($"{port} không còn nối tới {old}", $"{port} no longer leads to {old}");
        return before is null
            ? language.Say($"{port} nay dẫn tới {current}", $"{port} now leads to {current}")
            : language.Say(
                $"{port} nay dẫn tới {current} thay vì {old}",
                $"{port} now leads to {current} instead of {old}"
            );
    }

    private string ExitName(WorkflowPart exit) =>
        language.Say($"bước tiếp theo sau {words.LabelOf(exit)}", $"next step after {words.LabelOf(exit)}");

    private string DescribeTypeChange(WorkflowPart before, WorkflowPart after)
    {
        var (old, current) = DescribeValues(before["type"], after["type"]);
        var type = language.Say($"nay là bước {current} thay vì {old}", $"changed type from {old} to {current}");
        return words.WithDetails(type, after, "type");
    }

    private string DescribeAddedStep(WorkflowPart step)
    {
        var details = words.Summarize(step);
        return language.Say(
            $"Thêm {TitleOf(step).LowerFirst()} ({details}).",
            $"{TitleOf(step)} was added ({details})."
        );
    }

    private string DescribeRemovedStep(WorkflowPart step) =>
        language.Say($"Bỏ bước {words.LabelOf(step)}.", $"The step {words.LabelOf(step)} was removed.");

    private string TitleOf(WorkflowPart step)
    {
        var workflow = step.Workflow;
        var numbered = workflow
            .Layout.Phases.SelectMany(phase => phase.Steps)
            .FirstOrDefault(row => row.Id == step.Key);
        var label = words.LabelOf(step);
        return numbered is not null && workflow[step.Key].Holds
            ? language.Say($"Bước {numbered.Number} {label}", $"Step {numbered.Number} {label}")
            : label;
    }

    /// <summary>Names the parts between the step, or the procedure, and this part: "mục “Người thân” › ".</summary>
    private string BreadcrumbTo(WorkflowPart part)
    {
        var between = part.Upwards.Skip(1).TakeWhile(above => above.Parent is not null && !above.IsStep).Reverse();
        return string.Concat(between.Where(IsNamed).Select(above => $"{words.NameOf(above)} › "));

        bool IsNamed(WorkflowPart above) =>
            above.Form == PartForm.Object
            && above.Key switch
            {
                _ when above.Parent!.Form != PartForm.Object => true,
                "en" or "metadata" or Outline.Procedure => false,
                "deadline" => part.Key is not (PartReader.Duration or PartReader.ReminderPlan),
                _ => true,
            };
    }
}
