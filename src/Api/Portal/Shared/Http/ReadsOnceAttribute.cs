namespace Procedures.Api.Portal.Shared.Http;

/// <summary>
/// Marks a page whose parts share their reads and round trips. It is for short requests of signed-in people.
/// See docs/developers/architecture.md#caching-reads.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class ReadsOnceAttribute : Attribute;
