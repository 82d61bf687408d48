using System.Text.RegularExpressions;
using NetArchTest.Rules;
using Procedures.Api.Application;
using Procedures.Api.Storage.Database;
using Procedures.Tests;

namespace Procedures.Api.Tests.Architecture;

/// <summary>A folder may use only folders of a lower level in docs/developers/architecture.md, so no cycle can arise.</summary>
public sealed partial class LevelTests
{
    [Theory]
    [InlineData(typeof(IDatabase))]
    [InlineData(typeof(ApplicationRegistration))]
    public void Each_folder_uses_only_folders_of_a_lower_level(Type inProject)
    {
        var project = inProject.Assembly;
        var root = project.GetName().Name!;
        var levels = LevelsOf(root.Split('.')[^1]);
        var folders = project.GetTypes().Select(type => FolderOf(type.Namespace)).OfType<string>().Distinct();
        levels.SelectMany(level => level).ShouldBe(folders, ignoreOrder: true, "Give each folder one level.");

        var violations = new List<string>();
        foreach (var (index, level) in levels.Index())
        foreach (var folder in level)
        {
            var notLower = levels.Skip(index).SelectMany(names => names).Except([folder]);
            string[] forbidden = [.. notLower.Select(name => $"{root}.{name}")];
            var types = Types.InAssembly(project).That().ResideInNamespaceMatching($@"^{root}\.{folder}\b");
            var failing = types.ShouldNot().HaveDependencyOnAny(forbidden).GetResult().FailingTypes;
            violations.AddRange(failing.Select(type => $"{type.FullName}: {type.Explanation}"));
        }
        violations.ShouldBeEmpty();

        string? FolderOf(string? space) =>
            space?.StartsWith($"{root}.", StringComparison.Ordinal) == true ? space.Split('.')[3] : null;
    }

    private static string[][] LevelsOf(string project) =>
        [
            .. File.ReadLines(Path.Combine(Repository.Root, "docs", "developers", "architecture.md"))
                .SkipWhile(line => line != $"### {project}")
                .Skip(4)
                .TakeWhile(line => line.StartsWith('|'))
                .Select(row => Word().Matches(row.Split('|')[2]).Select(folder => folder.Value).ToArray()),
        ];

    [GeneratedRegex(@"\w+")]
    private static partial Regex Word();
}
