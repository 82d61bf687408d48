using System.Collections.Concurrent;
using Microsoft.AspNetCore.SignalR;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;

namespace Procedures.Api.Host.Elsa;

/// <summary>The hub on which each open Studio page registers the case that it watches.</summary>
internal sealed class InstanceHub(InstanceWatch watch, InstanceFinder finder, CurrentViewer current) : Hub
{
    public async Task ObserveInstanceAsync(string instanceId)
    {
        if (
            await current.FindAsync(Context.User!) is not { Administrator: true } viewer
            || await finder.FindAsync(instanceId, viewer.ForReads()) is null
        )
            return;
        await Groups.AddToGroupAsync(Context.ConnectionId, instanceId);
        watch.Add(Context.ConnectionId, viewer.Person, new CaseId(Guid.Parse(instanceId)));
    }

    public override Task OnDisconnectedAsync(Exception? exception)
    {
        watch.Remove(Context.ConnectionId);
        return base.OnDisconnectedAsync(exception);
    }
}

/// <summary>
/// Notifies the pages that watch a case when a change is committed.
/// Any host can commit a step, so each host polls the case's version once a second while somebody watches.
/// </summary>
internal sealed class InstanceWatch(
    InstanceQueries queries,
    InstanceFinder finder,
    ReferenceDataCache referenceData,
    CaseClock clock,
    IHubContext<InstanceHub> hub,
    ILogger<InstanceWatch> log
) : BackgroundWork
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The scope of a person without access to restricted cases. Notifications go to all watchers, so they must show no
    /// secret step.
    /// </summary>
    private static readonly ReadScope Outsider = new(default, ["/"], Administrator: false);

    private readonly ConcurrentDictionary<string, (PersonId Person, CaseId Case)> watchers = [];
    private readonly ConcurrentDictionary<CaseId, int> knownVersions = [];

    /// <summary>How many entries of each case the watchers were notified of. Entries that an outsider cannot see do not count.</summary>
    private readonly ConcurrentDictionary<CaseId, int> notifiedEntryCounts = [];

    /// <summary>Adds a watcher and notifies it once, because a step may be committed between the page's read and its connection.</summary>
    public void Add(string connection, PersonId person, CaseId @case)
    {
        watchers[connection] = (person, @case);
        notifiedEntryCounts[@case] = 0;
        knownVersions[@case] = 0;
    }

    public void Remove(string connection)
    {
        if (
            !watchers.TryRemove(connection, out var removed)
            || watchers.Values.Any(watcher => watcher.Case == removed.Case)
        )
            return;
        knownVersions.TryRemove(removed.Case, out _);
        notifiedEntryCounts.TryRemove(removed.Case, out _);
    }

    protected override async Task WorkAsync(CancellationToken stopping)
    {
        using var timer = new PeriodicTimer(PollInterval);
        while (await timer.WaitForNextTickAsync(stopping))
            if (!watchers.IsEmpty)
                await PollAsync(stopping);
    }

    private async Task PollAsync(CancellationToken cancel)
    {
        try
        {
            foreach (var (id, version) in await queries.VersionsAsync(knownVersions.Keys, cancel))
                if (
                    knownVersions.TryGetValue(id, out var before)
                    && before != version
                    && knownVersions.TryUpdate(id, version, before)
                )
                    await NotifyAsync(id, cancel);
        }
        catch (Exception outage) when (DatabaseFaults.IsUnavailable(outage))
        {
            log.LogWarning("The database is unavailable. Watched cases will be checked again shortly.");
        }
    }

    private async Task NotifyAsync(CaseId id, CancellationToken cancel)
    {
        if (
            await finder.FindAsync(id.ToString(), Outsider) is not { } instance
            || notifiedEntryCounts.GetValueOrDefault(id) == instance.Entries
        )
            return;
        notifiedEntryCounts[id] = instance.Entries;
        // remove the watchers whose administrator post has ended
        var directory = (await referenceData.RefreshAsync(cancel)).Directory;
        foreach (var (connection, entry) in watchers)
            if (
                entry.Case == id
                && !directory.PostsOf(entry.Person, clock.Today).Any(post => post.Role == Roles.Administrator)
            )
            {
                await hub.Groups.RemoveFromGroupAsync(connection, id.ToString(), cancel);
                Remove(connection);
            }
        var group = hub.Clients.Group(id.ToString());
        await group.SendAsync("WorkflowInstanceUpdatedAsync", new { workflowInstanceId = id.ToString() }, cancel);
        await group.SendAsync("WorkflowExecutionLogUpdatedAsync", new { }, cancel);
        await group.SendAsync(
            "ActivityExecutionLogUpdatedAsync",
            new JsonObject { ["stats"] = new JsonArray([.. instance.Stats(null)]) },
            cancel
        );
    }
}
