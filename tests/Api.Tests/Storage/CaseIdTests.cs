using Procedures.Api.Storage.Running;

namespace Procedures.Api.Tests.Storage;

public sealed class CaseIdTests
{
    [Fact]
    public void Cases_that_open_together_stand_in_the_order_in_which_they_opened()
    {
        var ids = Enumerable.Range(0, 10_000).Select(_ => $"{CaseIds.New()}").ToArray();
        ids.ShouldBeUnique();
        ids.ShouldBe(ids.Order(StringComparer.Ordinal));
    }
}
