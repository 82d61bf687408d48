namespace Procedures.Api.Application.Shared;

/// <summary>A list with the cursor of its next page.</summary>
public sealed record Page<T>(IReadOnlyList<T> Items, string? Next);
