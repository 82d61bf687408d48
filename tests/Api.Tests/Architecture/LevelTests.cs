using System.Reflection;
using System.Text.RegularExpressions;
using NetArchTest.Rules;
using Procedures.Api.Application;
using Procedures.Api.Storage.Database;
using Procedures.Tests;

namespace Procedures.Api.Tests.Architecture;

/// <summary>The levels of folders are those in docs/developers/architecture.md.</summary>
public sealed partial class LevelTests
{
    [Fact]
    public void No_folder_of_Storage_uses_a_higher_one() =>
        // the store merges the rows of waiting steps, so it knows what a step writes
        UsersOfHigherLevels(typeof(IDatabase).Assembly).ShouldBe(["PostgresStore"]);

    [Fact]
    public void No_folder_of_Application_uses_a_higher_one() =>
        // a list names whom a campaign leaves out, and the step that launches one shows its scope first
        UsersOfHigherLevels(typeof(ApplicationRegistration).Assembly).ShouldBe(["ListedCases", "WorkGuards"]);

    private static IEnumerable<string> UsersOfHigherLevels(Assembly project)
    {
        var name = project.GetName().Name!;
        var levels = LevelsOf(name.Split('.')[^1]);
        var folders = project.GetTypes().Select(type => FolderOf(type.Namespace)).OfType<string>().Distinct();
        levels.SelectMany(level => level).ShouldBe(folders, ignoreOrder: true, "Give each folder one level.");

        var users = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var (index, level) in levels.SkipLast(1).Index())
        {
            string[] higher =
            [
                .. levels.Skip(index + 1).SelectMany(above => above).Select(folder => $"{name}.{folder}"),
            ];
            var failing = Types.InAssembly(project).ShouldNot().HaveDependencyOnAny(higher).GetResult().FailingTypes;
            users.UnionWith(
                failing
                    .Where(type => level.Contains(FolderOf(type.FullName)))
                    .Select(type => OuterNameOf(type.FullName))
            );
        }
        return users.Where(user => !user.EndsWith("Registration", StringComparison.Ordinal));

        string? FolderOf(string? fullName) =>
            fullName?.StartsWith($"{name}.", StringComparison.Ordinal) == true ? fullName.Split('.')[3] : null;
    }

    private static string OuterNameOf(string fullName) => fullName.Split('.')[^1].Split('/', '+')[0];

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
