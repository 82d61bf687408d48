namespace Procedures.Api.Portal.Cases.Content;

/// <summary>The correction links of a step, and of those fields that have one.</summary>
public sealed record FixOffer(string Case, string Step, IEnumerable<string> Fields)
{
    public string Address => $"/cases/{Case}/correct/{Step}";

    /// <summary>Returns null if the viewer cannot correct this field separately.</summary>
    public string? AddressOf(string field) => Fields.Contains(field) ? $"{Address}?field={field}" : null;
}
