using Procedures.Api.Application.Cases.Content;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Application.WorkItems;
using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Correcting;

/// <summary>One thing that a correction changes, in words.</summary>
public sealed record FormChange(string Label, string Was, string Now);

/// <summary>Describes a correction as old → new. Rows about members, such as a roll, are compared member by member.</summary>
internal static class FormChanges
{
    /// <param name="context">knows the names of the members in both forms</param>
    public static IReadOnlyList<FormChange> Of(
        StepCorrected correction,
        Definition definition,
        bool seesPrivate,
        ViewContext context
    )
    {
        var changed = FormFields.Differing(correction.Before, correction.Data);
        var fields = PrivateFields.Visible(PrivateFields.FieldsOf(correction.Step, definition), seesPrivate);
        return
        [
            .. fields
                .Where(field => changed.Contains(field.Id))
                .Select(field => SanctionWords.Neutral(field, definition))
                .SelectMany(field => Of(field, correction.Before, correction.Data, context))
                .Where(change => change.Was != change.Now),
        ];
    }

    /// <summary>Returns the members who appear in a correction and are not in the directory.</summary>
    public static IReadOnlyCollection<PersonId> Strangers(
        StepCorrected correction,
        Definition definition,
        ViewContext context
    )
    {
        var fields = PrivateFields.FieldsOf(correction.Step, definition);
        return FieldWords.Strangers([(fields, correction.Before), (fields, correction.Data)], context);
    }

    private static IEnumerable<FormChange> Of(Field field, JsonElement before, JsonElement after, ViewContext context)
    {
        var label = context.Say(field.Label);
        if (field.Fields is not [{ Type: FieldType.Member } who, ..])
            return [new(label, Words([field], before, context), Words([field], after, context))];

        var (was, now) = (RowsByMember(field, who, before), RowsByMember(field, who, after));
        var members = was.Concat(now).Select(rows => rows.Key).Distinct();
        return members.Select(member => new FormChange(
            $"{label}: {context.NameOf(member)}",
            Row(was[member]),
            Row(now[member])
        ));

        string Row(IEnumerable<JsonElement> rows)
        {
            if (!rows.Any())
                return context.Say("Không có tên", "Not listed");
            return field.Fields.Length == 1
                ? context.Say("Có tên", "Listed")
                : string.Join("; ", rows.Select(row => Words(field.Fields[1..], row, context)));
        }
    }

    private static ILookup<PersonId, JsonElement> RowsByMember(Field field, Field who, JsonElement form) =>
        Value
            .At(form, field.Id)
            .Items.OfType<ObjectValue>()
            .ToLookup(row => new PersonId(Value.At(row.Json, who.Id).Whole ?? 0), row => row.Json);

    private static string Words(ImmutableArray<Field> fields, JsonElement values, ViewContext context)
    {
        var views = FieldViews.Of(fields, FormSources.None with { Values = values }, context);
        var words = string.Join(", ", views.Select(view => view.ValueWords).Where(text => !string.IsNullOrEmpty(text)));
        return words.Length > 0 ? words : context.Say("(để trống)", "(empty)");
    }
}
