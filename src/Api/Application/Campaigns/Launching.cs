using System.Collections.Immutable;
using System.Diagnostics;
using System.Text.Json;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Campaigns;
using Procedures.Running;

namespace Procedures.Api.Application.Campaigns;

/// <summary>
/// Carries out what somebody has launched: lays down the scope, once, then opens the cases in blocks, each committed with its rows. It may be stopped, die in the
/// middle, and run on several hosts at once: whoever has a row that is still planned gets one case.
/// </summary>
public sealed class Launching(
    IDatabase database,
    CampaignStore campaigns,
    ScopeFinder scopes,
    CaseRunner runner,
    MilestoneMoves moves,
    ReferenceDataCache referenceData,
    CaseClock clock,
    ILogger<Launching> log
) : IDisposable
{
    private const int LaidAtOnce = 2_000;

    // while others write
    private const int FewLaid = 250;

    // an official who has to wait for so many does not notice it
    private const int Few = 25;

    // between small commits it rests so many times as long as it has worked: its pages and its garbage hold up whoever comes next
    private const int Rests = 2;

    // milliseconds: a commit that had to wait itself has not worked all that time
    private const int LongestRest = 100;

    // so many small commits without anybody waiting, about a second, and nobody is taken to be at work
    private const int Quiet = 50;

    // so many cases change which way a database reads its tables, and ten times as many do so again
    private const int Many = 2_000;

    private readonly SemaphoreSlim oneAtATime = new(1);

    /// <summary>So many cases are decided and written together; fewer while somebody else has to wait for it.</summary>
    internal int Block { get; set; } = 200;

    /// <summary>Goes on with everything that was launched and is not complete; answers how many cases were opened.</summary>
    public async Task<int> RunAsync(CancellationToken cancel = default)
    {
        await oneAtATime.WaitAsync(cancel);
        try
        {
            var opened = 0;
            foreach (var campaign in await campaigns.UnfinishedAsync(cancel))
                opened += await CarryOutAsync(campaign, cancel);
            return opened;
        }
        finally
        {
            oneAtATime.Release();
        }
    }

    public void Dispose() => oneAtATime.Dispose();

    private async Task<int> CarryOutAsync(StoredCampaign campaign, CancellationToken cancel)
    {
        var current = await referenceData.RefreshAsync(cancel);
        if (
            current.Definitions.Find(campaign.Version)?.Nodes.GetValueOrDefault(campaign.Step)?.Campaign
            is not { } drawn
        )
            throw new KeyNotFoundException($"{campaign.Version} opens nothing at {campaign.Step}.");
        if (campaign.Moves > campaign.NotifiedMoves)
            await moves.NotifyAsync(campaign, drawn, Block, cancel);
        if (campaign.State == CampaignStates.Preparing)
            await LayAsync(campaign, drawn, current, cancel);
        var opened = 0;
        do
        {
            for (var index = 0; index < drawn.Opens.Length; index++)
            {
                var (more, isOver) = await OpenAsync(campaign, drawn, index, cancel);
                opened += more;
                if (!isOver)
                    return opened;
            }
            await CloseLeavingAsync(campaign, drawn, cancel);
        } while (
            !await campaigns.OpenedAsync(campaign, cancel)
            && await campaigns.StateAsync(campaign, cancel) == CampaignStates.Opening
        );
        if (opened >= Many)
            await database.MeasureGrownAsync(cancel);
        return opened;
    }

    private async Task LayAsync(
        StoredCampaign campaign,
        Campaign drawn,
        ReferenceData current,
        CancellationToken cancel
    )
    {
        await campaigns.ClearAsync(campaign, cancel);
        var (block, written, waited, most) = (
            new List<InScope>(LaidAtOnce),
            Task.CompletedTask,
            database.Waited,
            LaidAtOnce
        );
        await foreach (var subject in scopes.FindAsync(drawn, campaign.Launch, campaign.Organisation, current, cancel))
        {
            block.Add(subject);
            if (block.Count >= most)
                await WriteAsync();
        }
        if (block.Count > 0)
            await WriteAsync();
        await written;
        await campaigns.LaidAsync(campaign, cancel);

        // while some are being written the next are looked for
        async Task WriteAsync()
        {
            await written;
            var found = block;
            written = Task.Run(
                () => campaigns.LayAsync(campaign, found, current.Directory, clock.Today, cancel),
                cancel
            );
            most = database.Waited > waited ? FewLaid : LaidAtOnce;
            waited = database.Waited;
            block = new List<InScope>(most);
        }
    }

    /// <summary>Opens the cases of one procedure: how many, and whether it came to their end. It does not when somebody stops the campaign.</summary>
    private async Task<(int Opened, bool IsOver)> OpenAsync(
        StoredCampaign campaign,
        Campaign drawn,
        int index,
        CancellationToken cancel
    )
    {
        var (opened, measured, waited, quiet) = (0, Many, database.Waited, Quiet);
        var given = MilestoneMoves.GivenFor(campaign, drawn);
        await using var line = new OpeningLine<PlannedBlock>(
            runner,
            database,
            drawn.Opens[index].Begins,
            async (read, last, within) =>
            {
                quiet = database.Waited > waited ? 0 : quiet + 1;
                waited = database.Waited;
                var rows = await campaigns.PlannedAsync(
                    read,
                    campaign,
                    index,
                    last?.Last ?? -1,
                    quiet < Quiet ? Math.Min(Block, Few) : Block,
                    hold: within
                );
                return new PlannedBlock(
                    campaigns,
                    referenceData,
                    clock,
                    campaign,
                    index,
                    rows,
                    [.. rows.Select(row => Opening(row, campaign, index, given))]
                )
                {
                    LeavesRoom = quiet < Quiet,
                };
            },
            cancel
        );
        while (
            !cancel.IsCancellationRequested && await campaigns.StateAsync(campaign, cancel) == CampaignStates.Opening
        )
        {
            var began = Stopwatch.GetTimestamp();
            if (await line.OpenAsync() is not var (count, plan))
                return (opened, true);
            opened += count;
            if (plan.LeavesRoom)
                await Task.Delay(
                    TimeSpan.FromMilliseconds(
                        Math.Min(Stopwatch.GetElapsedTime(began).TotalMilliseconds * Rests, LongestRest)
                    ),
                    CancellationToken.None
                );
            if (opened < measured)
                continue;
            await database.MeasureGrownAsync(cancel);
            measured *= 10;
        }
        return (opened, false);
    }

    private OpenCase Opening(
        PlannedRow row,
        StoredCampaign campaign,
        int index,
        ImmutableSortedDictionary<string, JsonElement> given
    )
    {
        var directory = referenceData.Current.Directory;
        // a member whose cell has ended goes on where its members went; an organisation that has ended gets no case
        var place = row.Person is null
            ? row.Organisation
            : directory.SuccessorAt(row.Organisation, clock.Today) ?? row.Organisation;
        var subject = row.Person is { } person
            ? new Subject(Subject.Member, person, null, "")
            : new Subject(Subject.OrganisationKind, null, row.Organisation, directory.NameOf(row.Organisation));
        var data = campaign
            .Launch.Rows.FirstOrDefault(otherRow => new ScopeKey(otherRow.Opens, otherRow.Row).Row == row.Row)
            ?.Data
            ?? campaign.Launch.Data.ElementAtOrDefault(index);
        return new OpenCase(
            CaseIds.New(),
            place,
            subject,
            data.ValueKind == JsonValueKind.Undefined ? CaseJson.Empty : data
        )
        {
            By = Actor.Clock,
            Occasion = campaign.Launch.Period is { } period ? new Occasion(period) : null,
            Parent = new ParentCase(campaign.Id, campaign.Version, campaign.Step, row.Row)
            {
                Name = campaign.Name,
                Given = given.IsEmpty ? null : given,
            },
        };
    }

    /// <summary>Cases whose subjects were taken out of the scope end, whoever has work in them.</summary>
    private async Task CloseLeavingAsync(StoredCampaign campaign, Campaign drawn, CancellationToken cancel)
    {
        foreach (var (@case, ground) in await campaigns.LeavingAsync(campaign, cancel))
        {
            var reason = $"{campaign.Name}: đưa ra khỏi phạm vi, {ScopeGrounds.NameOf(ground).Vi.ToLowerInvariant()}.";
            if (
                await runner.HandleAsync(@case, new LeaveScope(reason) { By = Actor.Clock }, cancel: cancel)
                is RunResult.Refused refused
            )
                log.LogWarning(
                    "Case {Case} is no longer meant by its campaign and could not be ended: {Reason}",
                    @case,
                    refused.Refusal.Sentence.En
                );
        }
    }
}
