using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Designing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Register;

/// <summary>A case on a member's page.</summary>
/// <param name="Id">null when the viewer may read only this row</param>
/// <param name="Status">its result, or its current step, with the assignee and the date</param>
public sealed record MemberCase(CaseId? Id, string Number, string Procedure, DateOnly OpenedOn, string Status);

/// <summary>The cases about a member, and those of the member's organisations that list them, such as the report of a lost card.</summary>
[Singleton]
public sealed class MemberCaseQueries(SubjectCaseStore cases, DefinitionStore definitions, ViewContexts views)
{
    public async Task<IReadOnlyList<MemberCase>> ListAsync(Viewer viewer, MemberView member, Language language)
    {
        var context = views.Context(viewer, language);
        var proceduresWithMemberLists = definitions.Published.Where(definition =>
            definition.SubjectKind == Subject.OrganisationKind && MemberColumns(definition).Any()
        );
        var readable = await FindAsync(viewer.ForReads(), member, proceduresWithMemberLists, context);
        var rows = readable.Select(state => RowOf(state, context));
        if (member.Id == viewer.Person.Value)
        {
            // A member sees the status of their own ordinary cases, but cannot open them: their pages contain what others wrote.
            var ordinary = new ReadScope(viewer.Person, [OrganisationDirectory.Everywhere], Administrator: false)
            {
                HidesRestricted = true,
            };
            var reports = proceduresWithMemberLists.Where(definition =>
                definition.Situations.Any(situation => situation.NamesMember)
            );
            var own = await FindAsync(ordinary, member, reports, context);
            rows = rows.UnionBy(own.Select(state => RowOf(state, context) with { Id = null }), row => row.Number);
        }
        return [.. rows.OrderByDescending(row => row.OpenedOn)];
    }

    private async Task<CaseState[]> FindAsync(
        ReadScope scope,
        MemberView member,
        IEnumerable<Definition> procedures,
        ViewContext context
    )
    {
        var cell = new OrganisationId(member.Cell.Id);
        var directory = context.Organisations;
        var paths = directory
            .AncestorsAt(cell, context.Today)
            .Append(cell)
            .Select(id => directory.PathAt(id, context.Today));
        var aboutMember = await cases.AboutAsync(scope, new PersonId(member.Id));
        var ofOrganisations = await cases.ListAsync(
            scope,
            [.. paths],
            [.. procedures.Select(definition => definition.Id)],
            context.Today.AddYears(-1)
        );
        return [.. aboutMember, .. ofOrganisations.Where(state => ListsMember(state, member.Id))];
    }

    /// <summary>The first column of each list of members in an intake.</summary>
    private static IEnumerable<(string Step, string List, string Column)> MemberColumns(Definition definition) =>
        from step in definition.HumanSteps
        where step.Opens
        from list in step.Fields
        where list is { Private: false, Fields: [{ Type: FieldType.Member, Private: false }, ..] }
        select (step.Id, list.Id, list.Fields[0].Id);

    private bool ListsMember(CaseState state, int member) =>
        MemberColumns(views.Definition(state))
            .Any(column =>
                state.Visits.TryGetValue(column.Step, out var visit)
                && Value
                    .GetValue(visit.Data, column.List)
                    .Items.OfType<ObjectValue>()
                    .Any(row => Value.GetValue(row.Json, column.Column).Whole == member)
            );

    private MemberCase RowOf(CaseState state, ViewContext context)
    {
        var definition = views.Definition(state);
        return new(
            state.Id,
            state.Number,
            context.Say(definition.Name),
            state.OpenedAt.Day,
            StatusOf(state, definition, context)
        );
    }

    private static string StatusOf(CaseState state, Definition definition, ViewContext context)
    {
        if (state.Outcome is { } result)
            return context.Say(CaseQueries.NameOfResult(result, definition));
        if (
            state.Status != CaseStatus.Running
            || state.WorkItems.Values.FirstOrDefault() is not { Assignees: [var first, ..] } item
        )
            return CaseLabels.State(state.Status, context);
        var current = item.Assignees.FirstOrDefault(assignee => assignee.Person == item.ClaimedBy, first);
        var step = context.Say(definition[item.Step].Label);
        var who = $"{context.RoleInSentence(current.Role)} {current.Name}";
        var since = item.OpenedOn.Print();
        return context.Say($"{step}: chờ {who} từ {since}", $"{step}: with {who} since {since}");
    }
}
