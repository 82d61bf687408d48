using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Forms;

internal static class FormMembers
{
    /// <summary>Returns the members in the forms who are not in the directory. Their names must be read from the register.</summary>
    public static IReadOnlyCollection<PersonId> WithoutKnownName(
        IEnumerable<(ImmutableArray<Field> Fields, JsonElement Data)> forms,
        ViewContext context
    ) =>
        forms
            .SelectMany(form => ListIds(form.Fields, form.Data))
            .Where(member => context.Organisations.NameOf(member) is null)
            .ToHashSet();

    /// <summary>Returns the members in a form, including those in its rows.</summary>
    public static IEnumerable<PersonId> ListIds(ImmutableArray<Field> fields, JsonElement data)
    {
        foreach (var field in fields)
        {
            if (field.Type == FieldType.Member && FieldViews.GetValue(data, field.Id) is { } value)
                if (Value.From(value).Number is { } id)
                    yield return new PersonId((int)id);
            if (field.Type == FieldType.Repeat)
                foreach (var member in FieldViews.RowsAt(data, field.Id).SelectMany(row => ListIds(field.Fields, row)))
                    yield return member;
        }
    }
}
