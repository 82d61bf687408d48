using Procedures.Api.Application.Shared;

namespace Procedures.Api.Portal.Shared.Citations;

/// <summary>The addresses of the pages about one rule or regulation.</summary>
internal static class RuleAddresses
{
    public static string ForItem(string kind, string key) => $"/rules/{kind}/{Uri.EscapeDataString(key)}";

    public static string ForCasesWithRule(string rule) => Addresses.WithQuery("/rules/affected-cases", ("rule", rule));

    public static string ForCasesWithRegulation(string id) =>
        Addresses.WithQuery("/rules/affected-cases", ("regulation", id));
}
