using System.Collections.Frozen;
using Procedures.Api.Application.Designing.Rehearsing;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Definitions;

namespace Procedures.Api.Tests.Designing;

internal static class ShippedRehearsals
{
    /// <summary>Each procedure gets one unused term, because a draft with the paths of the version in force is never refused.</summary>
    public static async Task ShouldPassAsync(AHost host)
    {
        var rehearsals = host.Factory.Services.GetRequiredService<Rehearsals>();
        var inForce = host.Factory.Services.GetRequiredService<ReferenceDataCache>().Current.Definitions;
        foreach (var shipped in ShippedProcedure.Ids.Select(id => inForce.AllOf(id).First()))
        {
            var terms = shipped.Terms.Append(new("unused", new PathTerm("today")));
            var refusal = await rehearsals.RefuseIfDeadEndAsync(shipped with { Terms = terms.ToFrozenDictionary() });
            (refusal?.Errors.Values.First()[0].En).ShouldBeNull(shipped.Id);
        }
    }
}
