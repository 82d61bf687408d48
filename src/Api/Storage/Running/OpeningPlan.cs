using Procedures.Api.Storage.Database;
using Procedures.Running;

namespace Procedures.Api.Storage.Running;

/// <summary>For whom cases of one procedure are opened together. It is decided once.</summary>
public abstract class OpeningPlan(IReadOnlyList<OpenCase> openings)
{
    /// <summary>Until they are decided about.</summary>
    public IReadOnlyList<OpenCase> Openings { get; private set; } = openings;

    /// <summary>For how many; 0: nobody is left.</summary>
    public int Size { get; } = openings.Count;

    /// <summary>What whoever found them has read of the register for all of them.</summary>
    public IReadOnlyDictionary<FactKey, object?>? Noted { get; init; }

    /// <summary>Others are at work and need the processor: nothing is decided while these are written.</summary>
    public bool LeavesRoom { get; init; }

    /// <summary>What else is written before the cases, once it is known what came of each.</summary>
    public virtual IEnumerable<Call> Before => [];

    /// <summary>The same after them.</summary>
    public virtual IEnumerable<Call> After => [];

    /// <summary>Whether it is still they, asked within the commit.</summary>
    public virtual Task<bool> StandsAsync(Func<Query[], Task> read) => Task.FromResult(true);

    /// <summary>What came of one of the openings; they are told in their order.</summary>
    public abstract Task NoteAsync(Func<Query[], Task> read, int index, RunResult result);

    /// <summary>All of them are decided about.</summary>
    public void Forget() => Openings = [];
}

/// <summary>A plan that keeps what came of each opening.</summary>
internal sealed class RememberedPlan(IReadOnlyList<OpenCase> openings) : OpeningPlan(openings)
{
    public List<RunResult> Results { get; } = [];

    public override Task NoteAsync(Func<Query[], Task> read, int index, RunResult result)
    {
        Results.Add(result);
        return Task.CompletedTask;
    }
}
