using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Prints a case's values in emails, reminders, titles and messages. Pages and papers use the same <see cref="FieldKind.Print"/>.</summary>
internal sealed class FieldPrinter(Run run, IValues values, Field printed, bool english) : IFieldNames
{
    public bool English => english;

    public static Text Print(Run run, IValues values, Field field, Value value) =>
        new(
            new FieldPrinter(run, values, field, english: false).Print(value),
            new FieldPrinter(run, values, field, english: true).Print(value)
        );

    public string Day(DateOnly day) => day.Print();

    public string Option(string id)
    {
        var options = FormReader.Options(printed, values, new RunDirectory(run, run.Today));
        return options.FirstOrDefault(option => option.Id == id) is { } found ? Localize(found.Label) : id;
    }

    public string Member(PersonId member) => run.Names.NameOf(member);

    public string Organisation(OrganisationId organisation) =>
        run.Facts.Organisations.Find(organisation) is null
            ? ""
            : Localize(run.Facts.Organisations.LabelOf(organisation));

    /// <summary>A message about a whole table leaves out its private columns.</summary>
    public string Row(JsonElement row)
    {
        var cells = printed
            .Fields.Where(column => !column.HoldsPrivate())
            .Select(column => new FieldPrinter(run, values, column, english).Print(Value.GetValue(row, column.Id)));
        return string.Join(", ", cells.Where(cell => cell.Length > 0));
    }

    private string Print(Value value)
    {
        if (value.IsEmpty)
            return "";
        var isWholeColumn =
            value.IsList && printed.Type is not (FieldType.Repeat or FieldType.MultiChoice or FieldType.File);
        if (isWholeColumn)
            return string.Join(", ", value.Items.Select(Print));
        return printed.Type.Kind.Print(printed, JsonSerializer.SerializeToElement(value.ToJson()), this);
    }

    private string Localize(Text text) => english ? text.En : text.Vi;
}
