namespace Procedures.Definitions;

/// <summary>
/// A path or a rule id that a term or condition reads. <c>Rows</c> lists the repeat groups around it, outermost first. A path may name a
/// field of their rows.
/// </summary>
public readonly record struct Reference(string Name, bool IsRule, ImmutableArray<string> Rows)
{
    internal static Reference Path(string path) => new(path, false, []);

    internal static Reference Rule(string id) => new(id, true, []);

    internal Reference Inside(string repeat) => this with { Rows = Rows.Insert(0, repeat) };
}
