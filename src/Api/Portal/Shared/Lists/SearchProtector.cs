using Microsoft.AspNetCore.DataProtection;
using Procedures.Api.Portal.Shared.Http;

namespace Procedures.Api.Portal.Shared.Lists;

/// <summary>
/// Encrypts search words for use in addresses. They may be a person's name, and addresses end up in logs and browser history. A search is
/// posted, and the result page carries the encrypted words. So Back, paging and reloading work without exposing a name.
/// </summary>
public sealed class SearchProtector(IDataProtectionProvider protection)
{
    private readonly IDataProtector protector = protection.CreateProtector("portal.search-words");

    public string? Seal(string? words) => string.IsNullOrWhiteSpace(words) ? null : protector.Protect(words.Trim());

    /// <summary>Returns null for empty input, and for a value that this host did not seal.</summary>
    public string? Open(string? seal) => string.IsNullOrEmpty(seal) ? null : protector.UnprotectOrNull(seal);
}
