using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Overrides;
using Procedures.Steps;

namespace Procedures.Api.Application.Rules;

/// <summary>Shows the form of an item in the same way as the forms of steps, for pages and the API.</summary>
public static class OverrideFields
{
    public static IReadOnlyList<FieldView> Build(
        ImmutableArray<Field> fields,
        JsonElement? filled,
        ViewContext context
    ) =>
        FieldViews.Build(
            fields,
            FormSources.None with
            {
                Values = filled,
                Shown = field => StandaloneForm.IsShown(field, fields, filled),
            },
            context
        );
}
