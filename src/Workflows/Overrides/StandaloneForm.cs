using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Overrides;

/// <summary>Reads a form outside any case, such as that of an override, as a step's form is read.</summary>
public static class StandaloneForm
{
    public static FormResult Read(ImmutableArray<Field> fields, JsonElement typed, DateOnly today) =>
        FormReader.Read(
            new TaskStep("own", new("")) { Fields = fields },
            null,
            typed,
            EmptyContext.Instance,
            today,
            EmptyContext.Instance
        );

    /// <summary>Checks whether a field is shown, given the current input.</summary>
    public static bool IsShown(Field field, ImmutableArray<Field> fields, JsonElement? typed) =>
        field.ShownWhen?.Holds(
            new FormValues(new TaskStep("own", new("")) { Fields = fields }, null, EmptyContext.Instance)
            {
                Data = typed is { ValueKind: JsonValueKind.Object } data ? JsonObject.Create(data)! : [],
            }
        ) != false;

    /// <summary>An empty context: these forms have no case and no people or organisations to choose.</summary>
    private sealed class EmptyContext : IValues, IFormDirectory
    {
        public static readonly EmptyContext Instance = new();

        public Value GetValue(string path) => Value.Empty;

        public Value Rule(string id) => Value.Empty;

        public DateOnly AddWorkingDays(DateOnly from, int days) => from.AddDays(days);

        public DateOnly LastWorkingDayOnOrBefore(DateOnly day) => day;

        public IValues InRow(ObjectValue row) => this;

        public bool IsMember(PersonId id) => false;

        public bool IsOrganisation(OrganisationId id) => false;

        public bool IsFile(string id) => false;

        public ImmutableArray<FieldOption> Options(string optionsFrom) => [];
    }
}
