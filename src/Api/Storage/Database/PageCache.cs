namespace Procedures.Api.Storage.Database;

/// <summary>Keeps one kind of value for the current <see cref="PageReads"/>. Anywhere else it stays empty.</summary>
public sealed class PageCache<TKey, TValue>
    where TKey : notnull
{
    public IEnumerable<KeyValuePair<TKey, TValue>> All =>
        PageReads.ValuesOf(this) ?? Enumerable.Empty<KeyValuePair<TKey, TValue>>();

    public async Task<TValue> GetAsync(TKey key, Func<Task<TValue>> read)
    {
        if (PageReads.ValuesOf(this) is { } values && values.TryGetValue(key, out var cached))
            return cached;
        var value = await read();
        Put(key, value);
        return value;
    }

    public TValue? Find(TKey key) => PageReads.ValuesOf(this) is { } values ? values.GetValueOrDefault(key) : default;

    public void Put(TKey key, TValue value) => PageReads.ValuesOf(this)?[key] = value;

    public void Remove(TKey key) => PageReads.ValuesOf(this)?.TryRemove(key, out _);
}
