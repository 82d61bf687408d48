using System.Runtime.CompilerServices;
using Procedures.Rules;

namespace Procedures.Running;

/// <summary>
/// Limits the depth and the work of one value of a case. A stored definition may have terms that name each other.
/// Without a limit they overflow the stack, which ends the whole process.
/// </summary>
internal sealed class LookupBudget
{
    /// <summary>How many lookups may be open inside each other.</summary>
    public const int MaxDepth = 64;

    /// <summary>How many lookups one value may need: some thirty for each member of a large province.</summary>
    private const int MaxLookups = 5_000_000;

    private string outermost = "";
    private int depth;
    private int lookups;

    /// <summary>Begins the lookup of a path. The caller disposes of the result once it has the value.</summary>
    /// <exception cref="EndlessValueException">The value needs too many others.</exception>
    public Lookup Begin(string path)
    {
        if (depth == 0)
        {
            outermost = path;
            lookups = 0;
        }
        lookups++;
        if (depth >= MaxDepth || lookups > MaxLookups || !RuntimeHelpers.TryEnsureSufficientExecutionStack())
            throw new EndlessValueException(outermost);
        depth++;
        return new Lookup(this);
    }

    public readonly struct Lookup(LookupBudget budget) : IDisposable
    {
        public void Dispose() => budget.depth--;
    }
}

/// <summary>A value that is computed from itself, or from too many others.</summary>
internal sealed class EndlessValueException(string path)
    : RuleFaultException(
        new(
            $"Không tính được giá trị “{path}”: cách tính dựa vào chính nó hoặc quá dài. Đề nghị báo quản trị sửa quy trình.",
            $"The value “{path}” cannot be calculated, because it depends on itself or on too many other "
                + "values. Ask an administrator to fix the procedure."
        )
    );
