using Procedures.Api.Portal.Shared.Forms;
using Procedures.Steps;
using Procedures.Tests;

namespace Procedures.Api.Tests.Architecture;

/// <summary>The compiler demands the engine's class for a new field type. These tests demand the other two parts.</summary>
public sealed class FieldTypeTests
{
    private static readonly string[] Types = [.. Enum.GetValues<FieldType>().Select(FieldKind.IdOf)];

    [Fact]
    public void Every_field_type_has_its_component_in_the_portal() =>
        FieldInput.KnownTypes.ShouldBe(Types, ignoreOrder: true);

    [Fact]
    public void Every_field_type_has_its_row_in_the_designer()
    {
        var table = File.ReadAllText(Path.Combine(Repository.Root, "src", "Designer", "model", "fieldTypes.ts"));

        Types.Where(type => !table.Contains($"\n  {type}: {{")).ShouldBeEmpty();
    }
}
