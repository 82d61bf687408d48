using System.Reflection;
using Procedures.Tests;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(LongClassesFirst))]

namespace Procedures.Tests;

/// <summary>Marks a class or a collection whose tests take minutes, one after the other.</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class StartsFirstAttribute : Attribute;

/// <summary>Starts the long classes first, so that no core is idle while one of them ends a run alone.</summary>
public sealed class LongClassesFirst : ITestCollectionOrderer
{
    private static readonly Type[] LongClasses =
    [
        .. typeof(LongClassesFirst).Assembly.GetTypes().Where(type => type.IsDefined(typeof(StartsFirstAttribute))),
    ];

    public IReadOnlyCollection<TCollection> OrderTestCollections<TCollection>(
        IReadOnlyCollection<TCollection> testCollections
    )
        where TCollection : ITestCollection =>
        [
            .. DefaultTestCollectionOrderer
                .Instance.OrderTestCollections(testCollections)
                .OrderByDescending(collection => IsLong(collection)),
        ];

    // xUnit names the collection of a class "Test collection for CLASS (id: …)"
    private static bool IsLong(ITestCollection collection) =>
        LongClasses.Any(type =>
            collection.TestCollectionDisplayName.Contains($" {type.FullName} ", StringComparison.Ordinal)
        );
}
