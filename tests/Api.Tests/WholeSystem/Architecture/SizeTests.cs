using System.Reflection;
using System.Text.RegularExpressions;
using Procedures.Api.Application;
using Procedures.Api.Portal;
using Procedures.Api.Storage.Database;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.Architecture;

/// <summary>A class that outgrows these limits has more than one job. Split it.</summary>
public sealed partial class SizeTests
{
    private const int MaxServices = 8;
    private const int MaxLines = 1_200;
    private const int MaxKernelLines = 1_000;

    /// <summary>This list may only get shorter.</summary>
    private static readonly string[] WithMoreServices =
    [
        "ImportCommands",
        "PaperRegisterQueries",
        "PublishingCommands",
        "WorkItemQueries",
    ];

    [Fact]
    public void No_class_takes_more_than_eight_services()
    {
        Type[] ofEachLayer = [typeof(IDatabase), typeof(ApplicationRegistration), typeof(PortalPage), typeof(Program)];

        var large = ofEachLayer
            .SelectMany(type => type.Assembly.GetTypes())
            .Where(type => !IsRecord(type) && type.GetConstructors().Any(TakesTooMany));

        large.Select(type => type.Name).ShouldBe(WithMoreServices, ignoreOrder: true);
    }

    [Fact]
    public void No_class_is_longer_than_its_limit_over_all_its_files()
    {
        var lines = Directory
            .EnumerateFiles(Path.Combine(Repository.Root, "src"), "*.cs", SearchOption.AllDirectories)
            .Where(file => !NotHandWritten().IsMatch(file))
            .Select(file => (Class: ClassOf(file), Lines: File.ReadLines(file).Count()))
            .AggregateBy(file => file.Class, 0, (sum, file) => sum + file.Lines)
            .ToDictionary();

        lines.Where(sum => sum.Value > MaxLines).ShouldBeEmpty();
        lines["Run"].ShouldBeLessThan(MaxKernelLines);
    }

    private static bool TakesTooMany(ConstructorInfo constructor) =>
        constructor.GetParameters().Count(parameter => IsService(parameter.ParameterType)) > MaxServices;

    private static bool IsService(Type type) =>
        !type.IsValueType && !type.IsGenericParameter && type != typeof(string) && !IsRecord(type);

    private static bool IsRecord(Type type) => type.GetMethod("<Clone>$") is not null;

    /// <summary>The partial type that the file belongs to, or else the file itself.</summary>
    private static string ClassOf(string file) =>
        PartialType().Match(File.ReadAllText(file)) is { Success: true } found ? found.Groups[1].Value : file;

    [GeneratedRegex(@"partial (?:class|record) (\w+)")]
    private static partial Regex PartialType();

    [GeneratedRegex(@"[/\\](obj|bin|Migrations|node_modules)[/\\]")]
    private static partial Regex NotHandWritten();
}
