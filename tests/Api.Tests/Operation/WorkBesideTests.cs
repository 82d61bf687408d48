using Procedures.Api.Application.Shared;

namespace Procedures.Api.Tests.Operation;

public sealed class WorkBesideTests
{
    [Fact]
    public async Task Work_that_is_told_to_stop_ends_without_a_fault_for_which_the_host_would_stop_the_program()
    {
        using var work = new Endless();
        await work.StartAsync(TestContext.Current.CancellationToken);
        await work.Begun;
        await work.StopAsync(TestContext.Current.CancellationToken);
        work.ExecuteTask.ShouldNotBeNull().Status.ShouldBe(TaskStatus.RanToCompletion);
    }

    private sealed class Endless : WorkBeside
    {
        private readonly TaskCompletionSource begun = new();

        public Task Begun => begun.Task;

        protected override Task WorkAsync(CancellationToken stopping)
        {
            begun.SetResult();
            return Task.Delay(Timeout.Infinite, stopping);
        }
    }
}
