using System.Collections.Frozen;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Papers;

/// <summary>
/// The paths that a template may use: <c>paper.*</c>, <c>case.*</c>, <c>subject.*</c>, <c>grounds</c>, <c>fields</c> (the label and text of
/// everything entered), <c>from.&lt;step&gt;</c> (true if the case came from that step), <c>step.*</c> (the step that the paper is printed
/// from), <c>row.*</c> (if one paper is printed per row) and <c>&lt;step&gt;.*</c>. A paper with a row for each case also has <c>list</c>
/// (<c>no</c>, <c>name</c>, <c>cell</c>, <c>grade</c> and every path of the case), <c>totals</c> (the count of each grade), <c>ballots</c>, <c>missing</c>
/// (who gets no case in the campaign, and why) and <c>quotas</c> (a sentence for each group). A step has its fields,
/// <c>&lt;choice&gt;-&lt;option&gt;</c> and <c>&lt;yesNo&gt;-yes</c> (true if so chosen), <c>&lt;repeat&gt;-byName</c>,
/// <c>&lt;money&gt;-words</c>, <c>&lt;repeat&gt;-&lt;column&gt;-total</c>, <c>outcome</c>,
/// <c>outcome-&lt;id&gt;</c>, <c>eventDate</c>, <c>comment</c>, <c>times</c> and the results of its kind
/// (<see cref="HumanStep.MergeFields"/>). An interrupt has <c>reason</c>, <c>on</c>, <c>organisation</c> and its fields.
/// </summary>
public static class PaperWords
{
    private static readonly FrozenSet<string> CommonPaths = CommonFields.All.Select(field => field.Path).ToFrozenSet();

    /// <summary>A suffix for a repeat that names members. It sorts the rows by name, as in lists and ballots.</summary>
    public const string ByNameSuffix = "-byName";

    /// <summary>A suffix for a field that names an organisation. It gives the organisation's committee, to which letters are addressed.</summary>
    public const string CommitteeSuffix = "-committee";

    /// <summary>A suffix for money. It gives the amount in Vietnamese words.</summary>
    public const string InWordsSuffix = "-words";

    /// <summary>A flag of a step that counts as not done, because the case was returned to an earlier one.</summary>
    public const string LapsedFlag = "is-lapsed";

    /// <summary>A suffix for a repeat in the wording of a paper. It prints the rows as a table.</summary>
    internal const string AsTableSuffix = "-table";

    private static readonly ImmutableArray<Field> BlockedGradeColumns =
    [
        new(Scores.Grade, FieldType.Text, new("Mức", "Grade")),
        new("why", FieldType.Text, new("Lý do", "Reason")),
    ];
    private static readonly FrozenSet<string> StepPaths = ["outcome", "eventDate", "comment", "times"];
    private static readonly FrozenSet<string> ListColumns = ["no", "name", "cell", "grade", "grades", "votes"],
        BallotColumns = ["date", "present", "base"],
        TotalColumns = ["grade", "count", "share"],
        MissingColumns = ["name", "reason"];

    /// <summary>The merge field of a column's total: <c>items-amount-total</c>.</summary>
    public static string TotalOf(string table, Field column) => $"{table}-{column.Id}{ColumnTotals.Suffix}";

    /// <summary>Checks whether a placeholder is valid in the template of this paper.</summary>
    public static bool IsKnownPath(Definition definition, PrintedPaper paper, TemplatePlace place)
    {
        var rows = place.Rows;
        var path = place.Path;
        if (path.StartsWith("@root.", StringComparison.Ordinal))
            (path, rows) = (path["@root.".Length..], []);
        if (path is "this" or "@index" or "@first" or "@last")
            return !rows.IsEmpty;
        return paper.Of.All(sourceId =>
            IsKnownPath(definition, paper, sourceId, path, rows)
            && (!place.Each || IsList(definition, paper, sourceId, path, rows))
        );
    }

    private static bool IsList(
        Definition definition,
        PrintedPaper paper,
        string sourceId,
        string path,
        ImmutableArray<string> rows
    ) =>
        path is "grounds" or "fields" or "list" or "totals" or "ballots" or "missing" or "quotas"
        || !RowFieldsAt(definition, paper, sourceId, rows.Add(path)).IsEmpty;

    private static bool IsKnownPath(
        Definition definition,
        PrintedPaper paper,
        string sourceId,
        string path,
        ImmutableArray<string> rows
    )
    {
        if (rows is ["totals"])
            return TotalColumns.Contains(path);
        if (rows is ["ballots"])
            return BallotColumns.Contains(path);
        if (rows is ["missing"])
            return MissingColumns.Contains(path);
        if (rows is ["list", ..])
            return rows.Length == 1 && ListColumns.Contains(path)
                || IsKnownPath(definition, paper, sourceId, path, rows[1..]);
        if (!rows.IsEmpty)
        {
            if (rows[^1] is "grounds" or "quotas")
                return false;
            if (rows[^1] is "fields")
                return path is "label" or "words";
            return RowFieldsAt(definition, paper, sourceId, rows) is { IsEmpty: false } inside
                && (path == "no" || HasPath(definition, inside, path));
        }
        if (path is "grounds" or "fields")
            return true;
        if (path is "list" or "totals" or "ballots" or "missing" or "quotas")
            return paper.List;
        if (path == GrantedRequest.Path)
            return paper.Wording is not null;
        var (head, tail) = SplitHead(path);
        if (tail.Length == 0)
            return false;
        return head switch
        {
            "from" => definition.Nodes.GetValueOrDefault(tail) is HumanStep,
            "step" => IsStepPath(definition, paper, sourceId, tail),
            "row" => paper.Rows is { } rowsField
                && Mentions.FieldsOf(definition, sourceId).FirstOrDefault(field => field.Id == rowsField) is { } repeat
                && HasPath(definition, repeat.Fields, tail),
            "paper" or "case" or "subject" => CommonPaths.Contains(path),
            _ => IsStepPath(definition, paper, head, tail),
        };
    }

    private static bool IsStepPath(Definition definition, PrintedPaper paper, string step, string tail)
    {
        var node = definition.Nodes.GetValueOrDefault(step) as HumanStep;
        // data of a restricted step may be printed only on restricted papers
        if (
            node?.Class.IsNeedToKnow() == true
            && !definition.Class.IsNeedToKnow()
            && !paper.Of.All(sourceId =>
                definition.Nodes.GetValueOrDefault(sourceId) is HumanStep printed && printed.Class.IsNeedToKnow()
            )
        )
            return false;
        if (HasPath(definition, Mentions.FieldsOf(definition, step), tail))
            return true;
        if (node is null)
            return definition.Interrupts.Any(interrupt => interrupt.Id == step) && tail is "eventDate" or "times";
        // a path below a repeat of the form can name only the repeat's own fields
        return node.MergeFields.Any(mergeField =>
                mergeField.Path == tail && node.Field(SplitHead(tail).Head)?.Type != FieldType.Repeat
            )
            || StepPaths.Contains(tail)
            || node.Outcomes.Any(outcome => tail == $"outcome-{outcome.Id}");
    }

    /// <summary>Returns the fields of the rows that enclose a place in the template. Empty if there are none.</summary>
    private static ImmutableArray<Field> RowFieldsAt(
        Definition definition,
        PrintedPaper paper,
        string sourceId,
        ImmutableArray<string> rows
    )
    {
        var (head, tail) = SplitHead(
            rows[^1].EndsWith(ByNameSuffix, StringComparison.Ordinal) ? rows[^1][..^ByNameSuffix.Length] : rows[^1]
        );
        var fields = rows.Length > 1 ? RowFieldsAt(definition, paper, sourceId, rows[..^1]) : [];
        if (fields.FirstOrDefault(field => field.Id == rows[^1]) is { Type: FieldType.Repeat } nested)
            return nested.Fields;
        var step = head == "step" ? sourceId : head;
        // the grades that the points rule out, each with its reason
        if (
            SplitHead(tail) is var (points, scorePart)
            && scorePart == Scores.Blocked
            && Mentions.FieldsOf(definition, step).Any(field => field.Id == points && field.Scores is not null)
        )
            return BlockedGradeColumns;
        if (
            definition.Nodes.GetValueOrDefault(step) is HumanStep node
            && node.MergeFields.FirstOrDefault(path => path.Path == tail) is { Columns.IsEmpty: false } found
        )
            return IsStepPath(definition, paper, step, tail)
                ? [.. found.Columns.Select(column => new Field(column.Path, FieldType.Text, column.Label))]
                : [];
        return
            IsStepPath(definition, paper, step, tail)
            && Mentions.FieldsOf(definition, step).FirstOrDefault(field => field.Id == tail)
                is { Type: FieldType.Repeat } repeat
            ? repeat.Fields
            : [];
    }

    private static bool HasPath(Definition definition, ImmutableArray<Field> fields, string path) =>
        fields.Any(field => HasPath(definition, field, path));

    private static bool HasPath(Definition definition, Field field, string path)
    {
        if (!path.StartsWith(field.Id, StringComparison.Ordinal))
            return false;
        var (head, tail) = SplitHead(path);
        if (field.Scores is not null)
            return head == field.Id && Scores.HasPath(tail);
        if (path == field.Id || IsSuffixedPath(field, path))
            return true;
        if (head != field.Id || field.OptionsFrom is null)
            return false;
        // a choice from the rows of an earlier step has the fields of those rows
        var (step, repeatId) = SplitHead(field.OptionsFrom);
        var repeat = Mentions.FieldsOf(definition, step).FirstOrDefault(candidate => candidate.Id == repeatId);
        return repeat is not null && HasPath(definition, repeat.Fields, tail);
    }

    private static bool IsSuffixedPath(Field field, string path) =>
        (RuleChoices.RuleOf(field.OptionsFrom) is not null && path.StartsWith($"{field.Id}-", StringComparison.Ordinal))
        || (field.Type == FieldType.YesNo && path == $"{field.Id}-yes")
        || (field.Type.Kind.IsMoney && path == field.Id + InWordsSuffix)
        || (field.Type == FieldType.Repeat && path == field.Id + AsTableSuffix)
        || field.Fields.Any(column => IsTotalPath(field, column, path))
        || (field.Type == FieldType.Organisation && path == field.Id + CommitteeSuffix)
        || (
            field.Type == FieldType.Repeat
            && path == field.Id + ByNameSuffix
            && field.Fields.Any(column => column.Type == FieldType.Member)
        )
        || field.Options.Any(option => path == $"{field.Id}-{option.Id}");

    private static bool IsTotalPath(Field table, Field column, string path)
    {
        var total = TotalOf(table.Id, column);
        return column.HasTotal && (path == total || (column.Type.Kind.IsMoney && path == total + InWordsSuffix));
    }

    private static (string Head, string Tail) SplitHead(string path) =>
        path.IndexOf('.', StringComparison.Ordinal) is > 0 and var dot ? (path[..dot], path[(dot + 1)..]) : (path, "");
}
