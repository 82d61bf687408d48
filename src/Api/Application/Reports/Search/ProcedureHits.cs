using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;

namespace Procedures.Api.Application.Reports.Search;

/// <summary>Finds procedures by their names and by the situations in their workflows.</summary>
internal static class ProcedureHits
{
    /// <summary>Those that have the words in their own name come first, and among them those that the viewer may start.</summary>
    public static IEnumerable<(string Procedure, SearchHit Hit)> Find(
        IEnumerable<Definition> procedures,
        Reading reading,
        ViewContext context
    ) =>
        from procedure in procedures
        from situation in MatchingSituations(procedure, reading)
        where context.Uses(definition => definition.Id == procedure.Id)
        let hit = HitOf(procedure, situation, reading, context)
        orderby reading.IsIn(hit.Title) descending, hit.IsAct descending, hit.Title.Length
        select (procedure.Id, hit);

    /// <summary>Returns the matching situations. A null item means the procedure itself.</summary>
    private static Situation?[] MatchingSituations(Definition procedure, Reading reading)
    {
        Situation[] situations =
        [
            .. procedure.Situations.Where(situation =>
                reading.IsIn($"{situation.Name.Vi} {situation.Name.En} {situation.Words}")
            ),
        ];
        if (situations.Length > 0)
            return situations;
        return reading.IsIn($"{procedure.Name.Vi} {procedure.Name.En}") ? [null] : [];
    }

    private static SearchHit HitOf(Definition procedure, Situation? situation, Reading reading, ViewContext context)
    {
        OrganisationId? place =
            reading.Places is [var only] && StartPermissions.OrganisationsFor(procedure, context, only).Any()
                ? only
                : null;
        var address = Addresses.WithQuery(
            $"/cases/start/{Uri.EscapeDataString(procedure.Id)}",
            ("situation", situation?.Id),
            ("organisation", $"{place}")
        );
        return new(context.Say(situation?.Name ?? procedure.Name), address, situation?.Follows?.In(context.Language))
        {
            IsAct = StartPermissions.OrganisationsFor(procedure, context).Any(),
        };
    }
}
