using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Papers;

/// <summary>
/// The merge field with which a decision says what it grants: the subject, the first form, and the amounts that were set
/// by whoever decided. It follows the workflow, so a field that is added later is printed too.
/// </summary>
internal static class GrantedRequest
{
    public const string Path = "case.granted";

    public static PaperField FieldOf(Definition definition, PrintedPaper paper)
    {
        var subject = definition.SubjectKind == Subject.OrganisationKind ? "Tổ chức" : "Họ và tên";
        var requestStep = definition.FirstHumanStep();
        var forms = definition
            .HumanSteps.OrderBy(step => step.Id != requestStep?.Id)
            .Select(step => FormMarkup(step, PrintedFieldsOf(step)));
        return new(Path, new("Nội dung được đồng ý", "What is granted"), CommonFields.Case)
        {
            Table = Line(subject, "subject.name") + string.Concat(forms),
        };

        IEnumerable<Field> PrintedFieldsOf(HumanStep step)
        {
            var typed = step
                .Fields.ExceptBy(step.BuiltInFields.Select(builtIn => builtIn.Id), field => field.Id)
                .Where(field => IsPrinted(field, definition))
                .Where(field => PaperWords.IsKnownPath(definition, paper, new($"{step.Id}.{field.Id}", [])));
            if (step.Id == requestStep?.Id)
                return typed;
            var setsAmounts = step.Decides || step is Vote || paper.Of.Contains(step.Id);
            return setsAmounts ? typed.Where(field => field.HoldsMoney()) : [];
        }

        // After a return, the values of a step count as granted only if the case has passed that step again.
        string FormMarkup(HumanStep step, IEnumerable<Field> fields) =>
            Block(
                "unless",
                $"{step.Id}.{PaperWords.LapsedFlag}",
                string.Concat(fields.Select(field => FieldMarkup(step, field)))
            );

        string FieldMarkup(HumanStep step, Field field)
        {
            var path = $"{step.Id}.{field.Id}";
            if (field.Type != FieldType.Repeat)
                return Block("if", path, Line(field.Label.Vi, path));
            var table = field with { Fields = [.. field.Fields.Where(column => IsPrinted(column, definition))] };
            var title = $"<p>- {PaperWording.Escape(field.Label.Vi)}:</p>";
            return Block("if", path, title + PaperTables.MarkupOf(path, table));
        }
    }

    private static bool IsPrinted(Field field, Definition definition)
    {
        var isRowOfAStep = field.OptionsFrom?.Split('.') is [var step, _] && definition.Nodes.ContainsKey(step);
        return field is { Private: false, Identity: false, Type: not (FieldType.File or FieldType.Scores) }
            && !isRowOfAStep;
    }

    private static string Line(string label, string path) =>
        $"<p>- {PaperWording.Escape(label)}: <span class=\"words\">{PaperTables.HandlebarsTag(path)}</span></p>";

    private static string Block(string kind, string path, string content) =>
        content.Length == 0
            ? ""
            : PaperTables.HandlebarsTag($"#{kind} {path}") + content + PaperTables.HandlebarsTag($"/{kind}");
}
