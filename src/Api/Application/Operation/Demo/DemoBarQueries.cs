using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Running;

namespace Procedures.Api.Application.Operation.Demo;

/// <summary>What a case is waiting for, as the demo bar shows it.</summary>
public enum DemoWait
{
    Viewer,
    Colleague,

    /// <summary>The step is restricted, so the bar names nobody.</summary>
    Circle,
    LaterDay,
    Ended,
}

/// <param name="Seat">the account with which the visitor can continue the case</param>
public sealed record DemoBarView(CaseId Case, DemoWait Wait, DemoLogin? Seat = null);

/// <summary>Shows a visitor of the demo who acts next in a case. It names only work that the visitor may see.</summary>
[Singleton]
public sealed class DemoBarQueries(CaseStore cases, OpenCaseStore openCases, DemoLogins logins)
{
    /// <param name="isFollowed">the demo signed the viewer in for this case, so the viewer may continue even where no work is visible</param>
    /// <returns>null if there is nothing to show this viewer</returns>
    public async Task<DemoBarView?> FindAsync(Viewer viewer, CaseId id, bool isFollowed, Language language)
    {
        var visibleState = (await cases.StatesAsync(viewer.ForReads(), [id])).GetValueOrDefault(id);
        if (visibleState is not null && await FindInVisibleWorkAsync(viewer, visibleState, language) is { } visible)
            return visible;
        if (!isFollowed || (await openCases.StatesAsync([id])).GetValueOrDefault(id) is not { } fullState)
            return null;
        if (await logins.FindForNextWorkAsync(fullState, language) is var (_, login))
            return new(id, DemoWait.Circle, login);
        return visibleState is { Status: CaseStatus.Running } ? new(id, DemoWait.LaterDay) : null;
    }

    private async Task<DemoBarView?> FindInVisibleWorkAsync(Viewer viewer, CaseState visibleState, Language language)
    {
        if (visibleState.IsClosed)
            return new(visibleState.Id, DemoWait.Ended);
        if (await logins.FindForNextWorkAsync(visibleState, language, preferred: viewer.Person) is not var (_, login))
            return null;
        return new(visibleState.Id, login.UserName == viewer.UserName ? DemoWait.Viewer : DemoWait.Colleague, login);
    }
}
