using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Campaigns;
using Procedures.Running;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Meetings.Campaigns;

/// <summary>Answers a case's questions about other cases: those of its campaign in a unit, or all about the same subject.</summary>
internal static class RelatedCaseLoader
{
    private static readonly Statement ReadWithin = new(
        $"""
        select s.case_id, coalesce(p.name, o.name), s.state, m.definition_version, s.step, s."row", {SubCaseStatements.MilestoneColumns}
        from sub_cases s join campaigns m on m.case_id = s.parent and m.step = s.step join organisations o on o.id = s.organisation left join persons p on p.id = s.person left join {CaseRows.ForSystem} c on c.id = s.case_id
        where s.parent = $1:case and s.unit_path >= $2:text and s.unit_path < $3:text and s.state in ('planned', 'open', 'done', 'ended') and (s.case_id is null or (s.case_id <> $4:case and c.procedure = $5:text and c.{ByClass.Unrestricted}))
        order by s.unit_path, s."row"
        """
    );

    private static Statement BuildSubjectStatement(string subjectCondition, Column type) =>
        new(
            $"""
            select c.id, c.subject_name, coalesce(s.state, case c.status when 'finished' then 'done' when 'withdrawn' then 'ended' else 'open' end), m.definition_version, s.step, coalesce(s."row", 0), {SubCaseStatements.MilestoneColumns}
            from {CaseRows.ForAnybody} c left join sub_cases s on s.case_id = c.id and s.parent = c.parent left join campaigns m on m.case_id = s.parent and m.step = s.step
            where {subjectCondition} and c.procedure = $2 and c.id <> $3 order by c.opened_at, c.number
            """,
            type,
            Str,
            Case
        );

    private static readonly Statement ReadAboutPerson = BuildSubjectStatement("c.subject_person = $1", Int),
        ReadAboutOrganisation = BuildSubjectStatement(
            $"c.organisation = $1 and c.subject_kind = '{Subject.OrganisationKind}'",
            Int
        );

    public static async Task<ImmutableArray<RelatedCase>> ReadAsync(Func<Query[], Task> read, RelatedFact fact) =>
        (await ReadManyAsync(read, [fact]))[0];

    /// <summary>Reads the related cases for many facts, in the same order. A case that several facts need is read once.</summary>
    public static async Task<ImmutableArray<RelatedCase>[]> ReadManyAsync(
        Func<Query[], Task> read,
        IReadOnlyList<RelatedFact> facts
    )
    {
        var found = facts.Select(_ => new List<(CaseId? Id, RelatedCase Related)>()).ToArray();
        await read([
            .. facts.Zip(found, (fact, rows) =>
                new Query(CallOf(fact), row =>
                    rows.Add(
                        (
                            row.CaseOrNull(0),
                            new(
                                fact.Within is null ? row.DecryptedText(1) : row.Text(1),
                                row.TextOrNull(3),
                                row.TextOrNull(4),
                                row.Long(5),
                                row.Text(2),
                                SubCaseStatements.DaysOf(row, 6),
                                null
                            )
                        )
                    )
                )
            ),
        ]);
        CaseId[] idsWithState =
        [
            .. facts
                .Zip(found)
                .Where(pair => pair.First.WithStates)
                .SelectMany(pair => pair.Second)
                .Select(row => row.Id)
                .OfType<CaseId>()
                .Distinct(),
        ];
        var states = idsWithState.Length == 0 ? [] : await StoredCases.ReadAsync(read, idsWithState);
        return
        [
            .. facts.Zip(found, (fact, rows) =>
                rows.Select(row =>
                        fact.WithStates && row.Id is { } id && states.TryGetValue(id, out var state)
                            ? row.Related with
                            {
                                Case = state,
                            }
                            : row.Related
                    )
                    .ToImmutableArray()
            ),
        ];
    }

    private static Call CallOf(RelatedFact fact) =>
        fact.Within is { } path ? ReadWithin.With(fact.Campaign, path, UnitPaths.EndOf(path), fact.Case, fact.Procedure)
        : fact.Person is { } person ? ReadAboutPerson.With(person, fact.Procedure, fact.Case)
        : ReadAboutOrganisation.With(fact.Organisation, fact.Procedure, fact.Case);
}
