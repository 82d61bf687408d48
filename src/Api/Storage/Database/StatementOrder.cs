namespace Procedures.Api.Storage.Database;

/// <summary>Steps that write only these statements, in this order, can be merged and written table by table.</summary>
internal sealed class StatementOrder(Statement[] statements)
{
    private readonly Dictionary<Statement, int> positions = statements
        .Index()
        .ToDictionary(place => place.Item, place => place.Index);

    public bool CanMerge(IReadOnlyList<Call> step)
    {
        var lastPosition = 0;
        foreach (var call in step)
        {
            if (!positions.TryGetValue(call.Statement, out var position) || position < lastPosition)
                return false;
            lastPosition = position;
        }
        return step.Count > 0;
    }

    /// <summary>The calls of each step keep their order. The steps must be of different cases, or the commit fails on its first key.</summary>
    public IEnumerable<Call> Merge(IEnumerable<IReadOnlyList<Call>> steps) =>
        steps.SelectMany(calls => calls).OrderBy(call => positions[call.Statement]);
}
