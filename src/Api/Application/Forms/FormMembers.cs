using Procedures.Api.Application.Viewing;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Forms;

internal static class FormMembers
{
    /// <summary>Returns the members in the forms who are not in the directory. Their names must be read from the register.</summary>
    public static IReadOnlyCollection<PersonId> WithoutKnownName(
        IEnumerable<(ImmutableArray<Field> Fields, JsonElement Data)> forms,
        ViewContext context
    )
    {
        var found = new HashSet<PersonId>();
        foreach (var (fields, data) in forms)
            Gather(fields, data);
        return found;

        void Gather(ImmutableArray<Field> fields, JsonElement data)
        {
            if (data.ValueKind != JsonValueKind.Object)
                return;
            foreach (var field in fields)
                if (field.Type is FieldType.Member or FieldType.Repeat && data.TryGetProperty(field.Id, out var value))
                {
                    if (
                        field.Type == FieldType.Member
                        && Value.From(value).Number is { } id
                        && context.Organisations.NameOf(new PersonId((int)id)) is null
                    )
                        found.Add(new PersonId((int)id));
                    if (field.Type == FieldType.Repeat && value.ValueKind == JsonValueKind.Array)
                        foreach (var row in value.EnumerateArray())
                            Gather(field.Fields, row);
                }
        }
    }
}
