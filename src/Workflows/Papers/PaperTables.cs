using Procedures.Steps;

namespace Procedures.Papers;

/// <summary>The markup that prints a repeat as a table, with numbered rows and its totals.</summary>
internal static class PaperTables
{
    /// <param name="path">the merge field of the rows</param>
    public static string MarkupOf(string path, Field table)
    {
        Field[] columns =
        [
            .. table.Fields.Where(column =>
                column.Type is not (FieldType.File or FieldType.Repeat or FieldType.Scores)
            ),
        ];
        var titles = string.Concat(
            columns.Select(column => $"<th scope=\"col\">{PaperWording.Escape(column.Label.Vi)}</th>")
        );
        var cells = string.Concat(columns.Select(column => $"<td>{IfGiven(column.Id)}</td>"));
        var totals = string.Concat(columns.Select(column => $"<td>{TotalOf(column)}</td>"));
        var totalRow = columns.Any(column => column.HasTotal) ? $"<tr><td><strong>Cộng</strong></td>{totals}</tr>" : "";
        var rows =
            HandlebarsTag($"#each {path}") + $"<tr><td>{HandlebarsTag("no")}</td>{cells}</tr>" + HandlebarsTag("/each");
        return $"<table><thead><tr><th scope=\"col\">TT</th>{titles}</tr></thead><tbody>{rows}{totalRow}</tbody></table>";

        string TotalOf(Field column) =>
            column.HasTotal ? $"<strong>{IfGiven(PaperWords.TotalOf(path, column))}</strong>" : "";
    }

    /// <summary>An empty cell stays empty, without the dotted line of a missing value.</summary>
    private static string IfGiven(string path) =>
        HandlebarsTag($"#if {path}") + HandlebarsTag(path) + HandlebarsTag("/if");

    public static string HandlebarsTag(string content) => "{{" + content + "}}";
}
