using Procedures.Api.Application.Cases.Starting;
using Procedures.Api.Application.Reports.Home;
using Procedures.Api.Application.Reports.Leading.Situations;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Reports.Figures;

namespace Procedures.Api.Application.Reminders.Timers;

/// <summary>In a large province, fills the caches at startup, and refreshes them while leaders use their dashboards.</summary>
public sealed class WarmUp(
    ProvinceSums sums,
    SituationQueries situations,
    HomeQueries home,
    StartQueries starts,
    DefinitionStore definitions,
    ViewContexts views,
    ILogger<WarmUp> log
) : BackgroundWork
{
    /// <summary>Shorter than the time in which <see cref="ProvinceSums"/> renews a sum.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan AfterLastLeader = TimeSpan.FromMinutes(30);

    private ViewContext Province => views.Context(views.ProvinceReader(), Language.Vietnamese);

    /// <summary>Runs before the host listens.</summary>
    public Task PrepareAsync() =>
        sums.AreCached ? Task.WhenAll(TryAsync(CountAsync), TryAsync(BuildStartPagesAsync)) : Task.CompletedTask;

    protected override async Task WorkAsync(CancellationToken stopping)
    {
        using var timer = new PeriodicTimer(Pause);
        while (await timer.WaitForNextTickAsync(stopping))
            if (sums.AreCached && home.LastOpened + AfterLastLeader > Province.Now)
                await TryAsync(CountAsync).WaitAsync(stopping);
    }

    private async Task CountAsync()
    {
        var situation = await situations.CachedAsync(Province.Organisations.Root, Province);
        // the figures of the units are counted when they are first shown
        _ = situation.View(reader: default);
    }

    /// <summary>Builds the start page of each procedure for the highest person who may start it.</summary>
    private async Task BuildStartPagesAsync()
    {
        var province = Province;
        var tree = province.Organisations;
        Viewer[] oneOfEachPost =
        [
            .. tree
                .AllPosts.Where(post => post.Covers(province.Today))
                .OrderBy(post => tree.AncestorsAt(post.Organisation, province.Today).Count)
                .DistinctBy(post => post.Role)
                .Select(post =>
                    Viewer.Of("", post.Person, "", post.Name, tree, province.Today) with
                    {
                        IsWarmUp = true,
                    }
                ),
        ];
        foreach (var procedure in definitions.Published)
        {
            foreach (var viewer in oneOfEachPost)
            {
                var form = await starts.FormAsync(
                    viewer,
                    procedure.Id,
                    situation: null,
                    GivenSubject.None,
                    words: null,
                    Language.Vietnamese
                );
                if (form is { MayStart: true })
                    break;
            }
        }
    }

    private async Task TryAsync(Func<Task> work)
    {
        try
        {
            await Task.Run(work);
        }
#pragma warning disable CA1031 // every page also works without it, so it must not stop the host
        catch (Exception exception)
#pragma warning restore CA1031
        {
            log.LogWarning(exception, "Could not warm up a page.");
        }
    }
}
