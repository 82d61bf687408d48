using System.Reflection;
using Procedures.Tests;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestFramework(typeof(TestRun))]

namespace Procedures.Tests;

/// <summary>
/// Runs only the quickest kind among the selected tests: the ordinary ones, else the group "slow", else the long groups.
/// So a group runs when it is asked for, from the command line and from an IDE alike. With ALL_GROUPS=1, every selected test runs.
/// </summary>
public sealed class TestRun : XunitTestFramework
{
    protected override ITestFrameworkExecutor CreateExecutor(Assembly assembly) =>
        new Executor(new XunitTestAssembly(assembly, configFilePath: null));

    private sealed class Executor(IXunitTestAssembly assembly) : XunitTestFrameworkExecutor(assembly)
    {
        public override ValueTask RunTestCases(
            IReadOnlyCollection<IXunitTestCase> testCases,
            IMessageSink executionMessageSink,
            ITestFrameworkExecutionOptions executionOptions,
            CancellationToken cancellationToken
        )
        {
            // they would be reported as skipped
            if (executionOptions.ExplicitOptionOrDefault() == ExplicitOption.Off)
                testCases = [.. testCases.Where(test => !test.Explicit)];
            if (testCases.Count > 0 && Environment.GetEnvironmentVariable("ALL_GROUPS") != "1")
                testCases = [.. testCases.GroupBy(LengthOf).MinBy(tests => tests.Key)!];
            return base.RunTestCases(testCases, executionMessageSink, executionOptions, cancellationToken);
        }

        private static Length LengthOf(IXunitTestCase test) =>
            !test.Traits.TryGetValue("group", out var groups) ? Length.Ordinary
            : groups.All(group => group == "slow") ? Length.Slow
            : Length.Long;
    }

    private enum Length
    {
        Ordinary,
        Slow,
        Long,
    }
}
