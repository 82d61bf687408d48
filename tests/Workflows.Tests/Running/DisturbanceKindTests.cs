using Procedures.Running;

namespace Procedures.Workflows.Tests.Running;

public sealed class DisturbanceKindTests
{
    [Fact]
    public void Every_implementation_of_IWaiting_is_registered_for_disturbances()
    {
        var run = new Run(null, null!, null!, Actor.Clock, default);
        var kinds = typeof(Run)
            .Assembly.GetTypes()
            .Where(type => type.IsClass && type.IsAssignableTo(typeof(IWaiting)));

        run.Disturbances.Kinds.Select(kind => kind.GetType()).ShouldBe(kinds, ignoreOrder: true);
    }
}
