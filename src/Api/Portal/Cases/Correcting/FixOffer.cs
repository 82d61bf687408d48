namespace Procedures.Api.Portal.Cases.Correcting;

/// <summary>Where the "Sửa" of a step leads, and which of its values have one.</summary>
public sealed record FixOffer(string Case, string Step, IEnumerable<string> Fields)
{
    public string Address => $"/cases/{Case}/correct/{Step}";

    /// <summary>Null if the viewer cannot correct the field by itself.</summary>
    public string? AddressOf(string field) => Fields.Contains(field) ? $"{Address}?field={field}" : null;
}
