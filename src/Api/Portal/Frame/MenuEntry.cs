namespace Procedures.Api.Portal.Frame;

/// <summary>An entry of the menu. It is shown only if the viewer can use its page.</summary>
/// <param name="OtherPaths">the pages under these paths belong to the entry too</param>
public sealed record MenuEntry(string Address, string Icon, string Vi, string En, params string[] OtherPaths)
{
    public string LabelIn(Language language) => language.Say(Vi, En);

    public string? AriaCurrent(MenuEntry? current) => this == current ? "page" : null;

    /// <summary>Whether the page at this path belongs to the entry.</summary>
    public bool Covers(string path) =>
        OtherPaths
            .Prepend(Address)
            .Any(entryPath => path == entryPath || path.StartsWith($"{entryPath}/", StringComparison.Ordinal));
}
