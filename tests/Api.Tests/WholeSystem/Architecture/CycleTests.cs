using Mono.Cecil;
using Procedures.Api.Application;
using Procedures.Api.Portal;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Tests.WholeSystem.Architecture;

/// <summary>Areas use each other, but no area's folder or subfolder depends on itself through others.</summary>
public sealed class CycleTests
{
    /// <summary>Their subfolders use each other, so each counts as one folder.</summary>
    private static readonly string[] Undivided = ["Application.Designing", "Portal.Shared"];

    [Theory]
    [InlineData(typeof(IDatabase))]
    [InlineData(typeof(ApplicationRegistration))]
    [InlineData(typeof(PortalPage))]
    public void The_folders_of_a_project_form_no_cycle(Type inProject)
    {
        using var project = ModuleDefinition.ReadModule(inProject.Assembly.Location);
        var uses = (
            from type in project.GetTypes()
            from used in TypesUsedBy(type)
            let use = (From: FolderOf(type), To: FolderOf(used))
            where use is { From: not null, To: not null } && use.From != use.To
            select (use.From, use.To, Example: $"{use.From} → {use.To}: {type.Name} uses {used.Name}")
        )
            .DistinctBy(use => (use.From, use.To))
            .ToList();
        uses.ShouldNotBeEmpty();

        // a use can be in a cycle only if another leads to it, and another leads on from it
        for (var removed = 1; removed > 0; )
        {
            var inner = uses.Select(use => use.From).Intersect(uses.Select(use => use.To)).ToHashSet();
            removed = uses.RemoveAll(use => !inner.Contains(use.From) || !inner.Contains(use.To));
        }

        uses.Select(use => use.Example).ShouldBeEmpty();
    }

    /// <summary>Such as "Application.Cases.Forms". Null for a type in the root of its project, which all folders may use.</summary>
    private static string? FolderOf(TypeDefinition type)
    {
        if (type.IsNested)
            return FolderOf(type.DeclaringType);
        if (type.Namespace.Split('.') is not ["Procedures", "Api", var project, var area, .. var below])
            return null;
        var folder = $"{project}.{area}";
        return below is [var subfolder, ..] && !Undivided.Contains(folder) ? $"{folder}.{subfolder}" : folder;
    }

    /// <summary>The types of the same project in its signatures and its code.</summary>
    private static IEnumerable<TypeDefinition> TypesUsedBy(TypeDefinition type)
    {
        var code = type.Methods.Where(method => method.HasBody).SelectMany(method => method.Body.Instructions);
        IEnumerable<object?> mentions =
        [
            type.BaseType,
            .. type.Interfaces.Select(implemented => implemented.InterfaceType),
            .. type.Fields.Select(field => field.FieldType),
            .. type.Methods.Select(method => method.ReturnType),
            .. type.Methods.SelectMany(method => method.Parameters).Select(parameter => parameter.ParameterType),
            .. code.Select(instruction => instruction.Operand),
        ];
        return mentions.SelectMany(TypesIn);
    }

    private static IEnumerable<TypeDefinition> TypesIn(object? mention) =>
        mention switch
        {
            TypeDefinition type => [type],
            GenericInstanceType generic => generic.GenericArguments.Append(generic.ElementType).SelectMany(TypesIn),
            TypeSpecification array => TypesIn(array.ElementType),
            GenericInstanceMethod generic => generic.GenericArguments.Append(generic.DeclaringType).SelectMany(TypesIn),
            MethodReference or FieldReference => TypesIn(((MemberReference)mention).DeclaringType),
            _ => [],
        };
}
