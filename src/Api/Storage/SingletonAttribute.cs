namespace Procedures.Api.Storage;

/// <summary>Registers a class of Storage or Application for dependency injection, with one instance for the host.</summary>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class SingletonAttribute : Attribute
{
    /// <summary>Lists the classes with this attribute in the project of a given type.</summary>
    public static IEnumerable<Type> ListClasses(Type inProject) =>
        inProject.Assembly.GetTypes().Where(type => type.IsDefined(typeof(SingletonAttribute), inherit: false));
}
