using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Application.WorkItems;
using Procedures.Own;
using Procedures.Steps;

namespace Procedures.Api.Application.Rules;

/// <summary>The form of a thing as pages and the API show the forms of steps.</summary>
public static class OverrideFields
{
    public static IReadOnlyList<FieldView> Of(ImmutableArray<Field> fields, JsonElement? filled, ViewContext context) =>
        FieldViews.Of(
            fields,
            FormSources.None with
            {
                Values = filled,
                Shown = field => OwnForm.Shows(field, fields, filled),
            },
            context
        );
}
