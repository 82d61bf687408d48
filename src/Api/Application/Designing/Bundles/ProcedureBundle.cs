namespace Procedures.Api.Application.Designing.Bundles;

/// <summary>What an exported procedure carries beside its workflow.</summary>
/// <param name="Overrides">the office's own content that the workflow uses, as a file of overrides</param>
/// <param name="Scenarios">the saved scenarios by name</param>
public sealed record ProcedureBundle(
    int FormatVersion,
    JsonElement Overrides,
    IReadOnlyDictionary<string, JsonElement> Scenarios
)
{
    public const int Format = 1;

    /// <summary>The property of the exported workflow that holds the bundle.</summary>
    public const string Property = "procedureBundle";
}

/// <summary>A template, rule, post or scenario of a bundle, compared with what this installation has.</summary>
/// <param name="Revision">changes when somebody changes the item in this installation</param>
public sealed record BundleItemView(string Id, string Kind, string Name, string Revision)
{
    /// <summary>This installation has an item of that name.</summary>
    public bool Exists { get; init; }

    /// <summary>Importing it would change nothing.</summary>
    public bool Same { get; init; }

    /// <summary>The content that this installation has today.</summary>
    public string? Here { get; init; }

    /// <summary>What the import would enter, a line for each period.</summary>
    public IReadOnlyList<string> InFile { get; init; } = [];

    public string? Warning { get; init; }

    /// <summary>Why it cannot be imported.</summary>
    public string? Fault { get; init; }
}

/// <param name="AwaitsApproval">the overrides take effect when a second person has approved them</param>
/// <param name="Revision">the revision of the draft; send it to publish the draft</param>
public sealed record BundleImported(string DefinitionId, bool AwaitsApproval, int Revision);
