using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Records;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a path in a term, condition or email that names no step, field, term or built-in value.</summary>
internal sealed class UnknownPath() : ErrorCheck("unknown-path")
{
    private const int MaxTermDepth = 5;

    private static readonly Dictionary<string, HashSet<string>> PropertiesByRoot = new()
    {
        ["subject"] =
        [
            "name",
            "state",
            "birthDate",
            "joinDate",
            "probationEnd",
            "officialDate",
            "decisionDate",
            "person",
            "cell",
            "formerCell",
            "helper",
            "inCommittee",
            "committees",
            "lastUnsanctioned",
            "heldOffices",
            "heldOffices.name",
            "posts",
            "marks",
            "target",
        ],
        ["competence"] = ["case", "proposer", "decider", "deciderBody", "proposerBody"],
        ["case"] =
        [
            "organisation",
            "organisationName",
            "today",
            "openedOn",
            "number",
            "daysSuspended",
            "datesSuspended",
            "others",
            "alike",
        ],
        ["place"] = ["cell", "sectional", "grassroots", "commune", "above", "decider", "proposer", "province"],
        ["roll"] = ["official"],
        ["register"] = ["nextNumber", "founded"],
        ["move"] = ["sameCommune"],
        ["period"] = ["id", "name", "year", "start", "end", "planned", "closes"],
        ["organisation"] =
        [
            .. SystemPaths
                .All.Where(known => known.Path.StartsWith("organisation.", StringComparison.Ordinal))
                .Select(known => known.Path["organisation.".Length..]),
        ],
    };

    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        graph.Mentions.SelectMany(mention =>
            mention
                .References.Where(reference =>
                    !reference.IsRule
                    && !IsKnown(graph, mention, reference)
                    && SystemPaths.Find(reference.Name, graph.Facts.Known.Roles) is null
                )
                .Select(reference => NamedField.LabelOf(graph.Definition, reference.Name))
                .Select(label =>
                    Error(
                        mention.Node,
                        mention.Path,
                        $"{DescribePlace(graph, mention.Node).Vi}: “{label.Vi}” không chỉ tới trường nào.",
                        $"{DescribePlace(graph, mention.Node).En}: “{label.En}” does not refer to any field."
                    )
                )
        );

    private static bool IsKnown(WorkflowGraph graph, Mention mention, Reference reference)
    {
        var definition = graph.Definition;
        var path = reference.Name;
        if (path is "today" or "outcome" || path == "row" && !reference.Rows.IsEmpty)
            return true;
        var column = path.StartsWith("row.", StringComparison.Ordinal) ? path["row.".Length..] : path;
        if (reference.Rows.Any(rows => IsColumn(graph, mention, rows, column)))
            return true;
        if (HasField(mention.Fields, path))
            return true;

        var dot = path.IndexOf('.', StringComparison.Ordinal);
        if (dot < 0)
            return false;
        var head = path[..dot];
        var tail = path[(dot + 1)..];
        return head switch
        {
            "terms" => definition.Terms.ContainsKey(tail),
            "records" => IsRecord(graph, tail),
            Opening.RecordPath when !IsStepOrInterrupt(definition, head) => definition.Start.Openings.Any(opening =>
                opening.Records is { } kind && HasColumn(graph, kind, tail)
            ),
            "previous" => tail.Split('.', 2) is [var before, var value]
                && (
                    definition.Nodes.GetValueOrDefault(before)?.Campaign is not null
                        && value.Split('.')[0] == SubCases.Left
                    || value is "outcome" or "eventDate"
                        ? IsStepOrInterrupt(definition, before)
                        : HasField(Mentions.FieldsOf(definition, before), value)
                            || IsComputedResult(definition, before, value)
                ),
            "visits" => IsStepOrInterrupt(definition, tail.Split('.')[0]),
            "opened" => definition.Nodes.ContainsKey(tail),
            "from" => definition.Nodes.ContainsKey(tail) || AnyStepHas(definition, tail),
            "deadline" => tail.EndsWith(".due", StringComparison.Ordinal)
                && tail[..^".due".Length] is var named
                && (definition.Nodes.ContainsKey(named) || definition.Spans.Any(span => span.Id == named)),
            "dossier" => tail.LastIndexOf('.') is > 0 and var last
                && tail[(last + 1)..] is "state" or "paperDate" or "validUntil",
            "document" => tail.LastIndexOf('.') is > 0 and var end && tail[(end + 1)..] is "number" or "date",
            // the campaign that launches the case defines the milestones, so any name is accepted
            "campaign" => !tail.Contains('.', StringComparison.Ordinal),
            "related" => tail.Split('.') is [var id, .. var question]
                && definition.Related.Any(related => related.Id == id)
                && Campaigns.Related.SupportsPath(question),
            "place" when tail.Split('.') is [var place, var property] => PropertiesByRoot[head].Contains(place)
                && CaseValues.PropertiesOfPlace.Contains(property),
            _ when PropertiesByRoot.TryGetValue(head, out var properties) => properties.Contains(tail),
            _ when tail is "outcome" or "eventDate" or "handler" => IsStepOrInterrupt(definition, head),
            _ when tail.StartsWith("outcomes.", StringComparison.Ordinal) => IsStepOrInterrupt(definition, head),
            _ => HasField(Mentions.FieldsOf(definition, head), tail) || IsComputedResult(definition, head, tail),
        };
    }

    /// <summary>Whether the rows at a path have the column. Rows come from the register, a form, a term or a step's result.</summary>
    private static bool IsColumn(WorkflowGraph graph, Mention mention, string rows, string column) =>
        (
            rows.StartsWith("records.", StringComparison.Ordinal)
            && IsRecord(graph, $"{rows["records.".Length..]}.{column}")
        )
        || HasField(FieldsAt(graph.Definition, mention, rows), column)
        || IsColumnOfTerm(graph, rows, column)
        || (rows == "organisation.committee" && column == "member")
        // the rows of a related case belong to another workflow, whose columns are not known here
        || (rows.Split('.') is ["related", _, Campaigns.Related.Said, ..] && !column.Contains('.'))
        || (rows == "subject.committees" && column == "organisation")
        || (rows == "subject.heldOffices" && column is "name" or "organisation" or "role" or "body")
        || (
            rows.Split('.', 2) is [var step, var result]
            && IsComputedResult(graph.Definition, step, $"{result}.{column}")
        )
        || IsColumnOfFilteredRows(graph.Definition, rows, column);

    /// <summary>Whether the members or records that a named term lists have the column.</summary>
    private static bool IsColumnOfTerm(WorkflowGraph graph, string rowsPath, string column, int depth = 0) =>
        depth <= MaxTermDepth
        && rowsPath.StartsWith("terms.", StringComparison.Ordinal)
        && graph.Definition.Terms.GetValueOrDefault(rowsPath["terms.".Length..]) switch
        {
            MembersTerm members => members.HasColumn(column),
            RecordsTerm { Give: null } records => HasColumn(graph, records.Kind, column),
            ValuesTerm { Column: null } values => values.With.ContainsKey(column)
                || IsColumnOfTerm(graph, values.Path, column, depth + 1),
            _ => false,
        };

    /// <summary>
    /// Checks whether a record kind has the column.
    /// Without the rules, the fields of an office's own kind are unknown, so any column is accepted.
    /// </summary>
    private static bool HasColumn(WorkflowGraph graph, string kind, string column) =>
        graph.Facts.Rules is null || KeptRecord.Columns.Contains(column) || IsRecord(graph, $"{kind}.{column}");

    private static RecordKind? KindOf(WorkflowGraph graph, string kind) =>
        RecordKinds.Find(kind) ?? (graph.Facts.Rule(OfficeRecords.RuleIdOf(kind))?.Content as RecordRule)?.AsKind(kind);

    /// <summary>A column of a named term that picks rows of a step.</summary>
    private static bool IsColumnOfFilteredRows(Definition definition, string rows, string column) =>
        rows.Split('.') is ["terms", var name]
        && definition.Terms.GetValueOrDefault(name) is ValuesTerm { Column: null } picked
        && picked.Path.Split('.') is [var step, var list]
        && (
            picked.With.ContainsKey(column)
            || IsComputedResult(definition, step, $"{list}.{column}")
            || HasField(Mentions.FieldsOf(definition, step), $"{list}.{column}")
        );

    /// <summary>Checks whether the path names a result that the step's kind computes, or a column of that result's rows.</summary>
    private static bool IsComputedResult(Definition definition, string step, string path) =>
        definition.Nodes.GetValueOrDefault(step) is HumanStep human
        && human.Paths.Any(found =>
            path == found.Path
            || found.Path.EndsWith(".*", StringComparison.Ordinal)
                && path.StartsWith(found.Path[..^1], StringComparison.Ordinal)
            || found.Columns.Any(column => path == $"{found.Path}.{column.Path}")
        );

    private static bool IsRecord(WorkflowGraph graph, string path) =>
        path.Split('.', 2) is var parts
        && KindOf(graph, parts[0]) is { } kind
        && (
            parts.Length == 1
            || parts[1] is "id" or "from" or "to" or "state"
            || kind.Values.Any(value => value.Id == parts[1])
        );

    private static bool IsStepOrInterrupt(Definition definition, string id) =>
        definition.Nodes.ContainsKey(id) || definition.Interrupts.Any(interrupt => interrupt.Id == id);

    private static bool AnyStepHas(Definition definition, string path) =>
        definition.HumanSteps.Any(step => HasField(step.Fields, path));

    /// <summary>Returns the fields of a repeat's rows, in whichever form the repeat is.</summary>
    private static ImmutableArray<Field> FieldsAt(Definition definition, Mention mention, string repeat)
    {
        var names = repeat.Split('.');
        if (names[0] == "previous")
            names = names[1..];
        var localField = mention.Fields.FirstOrDefault(field => field.Id == names[0]);
        var found = localField
            ?? (
                names.Length < 2 ? null
                : names[0] == "from"
                    ? definition
                        .HumanSteps.Select(step => step.Field(names[1]))
                        .FirstOrDefault(field => field is not null)
                : Mentions.FieldsOf(definition, names[0]).FirstOrDefault(field => field.Id == names[1])
            );
        return found?.Fields ?? [];
    }

    private static bool HasField(IEnumerable<Field> fields, string path)
    {
        var dot = path.IndexOf('.', StringComparison.Ordinal);
        var name = dot < 0 ? path : path[..dot];
        return fields.Any(field =>
            field.Id == name
            && (
                dot < 0
                || HasField(field.Fields, path[(dot + 1)..])
                || ColumnTotals.ColumnOf(field.Fields, path[(dot + 1)..]) is not null
                || field.Scores is not null && Scores.HasPath(path[(dot + 1)..])
            )
        );
    }
}
