using Microsoft.Extensions.Logging.Abstractions;
using Procedures.Api.Application.Shared;

namespace Procedures.Api.Tests.Operation;

public sealed class BackgroundWorkTests
{
    [Fact]
    public async Task Background_work_ends_without_an_exception_when_it_is_stopped()
    {
        using var work = new Endless();
        await work.StartAsync(TestContext.Current.CancellationToken);
        await work.Begun;
        await work.StopAsync(TestContext.Current.CancellationToken);
        work.ExecuteTask.ShouldNotBeNull().Status.ShouldBe(TaskStatus.RanToCompletion);
    }

    [Fact]
    public async Task A_round_that_fails_is_tried_again_without_being_woken()
    {
        using var work = new FailingOnce();
        await work.StartAsync(TestContext.Current.CancellationToken);
        work.Wake();

        await work.Done.WaitAsync(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);

        await work.StopAsync(TestContext.Current.CancellationToken);
        work.ExecuteTask.ShouldNotBeNull().Status.ShouldBe(TaskStatus.RanToCompletion);
    }

    private sealed class FailingOnce() : RepeatedWork("Trying", Timeout.InfiniteTimeSpan, NullLogger.Instance)
    {
        private readonly TaskCompletionSource done = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private int rounds;

        public Task Done => done.Task;

        protected override Task RunRoundAsync(CancellationToken stopping)
        {
            // as a time-out of the database does
            if (++rounds == 1)
                throw new OperationCanceledException();
            done.SetResult();
            return Task.CompletedTask;
        }
    }

    private sealed class Endless : BackgroundWork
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
