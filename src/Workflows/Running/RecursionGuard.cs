namespace Procedures.Running;

/// <summary>Lets a computation see that it has been reached from inside itself. A drawing's terms can lead back to it.</summary>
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
