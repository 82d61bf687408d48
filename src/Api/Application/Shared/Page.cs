namespace Procedures.Api.Application.Shared;

/// <summary>A list with the cursor of its next page.</summary>
/// <param name="Next">send it as <c>cursor</c> to get the following page; null on the last page</param>
public sealed record Page<T>(IReadOnlyList<T> Items, string? Next);
