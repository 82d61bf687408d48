namespace Procedures.Running;

/// <summary>Detects that a computation was called from inside itself. A workflow's terms can cause that.</summary>
internal sealed class RecursionGuard
{
    public bool IsEntered { get; private set; }

    public T Enter<T>(Func<T> compute)
    {
        IsEntered = true;
        try
        {
            return compute();
        }
        finally
        {
            IsEntered = false;
        }
    }
}
