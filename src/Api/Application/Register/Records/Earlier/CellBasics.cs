using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Register.Records.Earlier;

/// <summary>A cell with the values of <see cref="CellBasics.Fields"/> that are on record.</summary>
/// <param name="Fixed">the fields that a case has recorded, and that cannot be changed here</param>
public sealed record CellBasicsRow(
    int Id,
    string Name,
    IReadOnlyDictionary<string, string> Values,
    IReadOnlySet<string> Fixed
);

/// <param name="Cells">empty if the unit has too many for one page</param>
/// <param name="Units">the units to choose from instead</param>
public sealed record CellBasicsView(
    string Name,
    IReadOnlyList<CellBasicsRow> Cells,
    IReadOnlyList<OrganisationReference> Units
);

/// <summary>
/// Enters each cell's meeting day and term as earlier records. An office needs both in its first month.
/// </summary>
[Singleton]
public sealed class CellBasics(EarlierRecords records, ReferenceDataCache referenceData, ViewContexts views)
{
    private const int MaxCells = 150;

    private static readonly EarlierKind[] Kinds = [EarlierKinds.MeetingDay, EarlierKinds.Congress];

    public static ImmutableArray<Field> Fields { get; } = [.. Kinds.SelectMany(RequiredFieldsOf)];

    /// <summary>The path of one cell's field, in a form and in its errors.</summary>
    public static string PathOf(int cell, string field) => $"cell{cell}.{field}";

    /// <summary>Returns null if the viewer may not edit the unit's cells.</summary>
    /// <param name="chosen">null: the province, or else the unit whose members the viewer keeps</param>
    public async Task<CellBasicsView?> FindAsync(Viewer viewer, OrganisationId? chosen, Language language)
    {
        var tree = referenceData.Current.Directory;
        var places = chosen is { } only ? [only] : viewer.Posts.Select(post => post.Organisation).Prepend(tree.Root);
        if (places.Where(MayEdit).ToArray() is not [var unit, ..])
            return null;
        var context = views.Context(viewer, language);
        var cells = tree.WithinAt(unit, viewer.Today)
            .Where(id => OrganisationTypes.IsCell(tree.TypeAt(id, viewer.Today)))
            .ToArray();
        var order = TreePosition.OrderIn(tree, viewer.Today);
        var name = context.OrganisationName(unit);
        var children = tree.ChildrenAt(unit, viewer.Today).Order(order).ToArray();
        if (cells.Length > MaxCells && !children.All(cells.Contains))
            return new(name, [], [.. children.Select(child => context.Organisation(child))]);
        var plans = await PlansAsync(viewer, cells.Select(cell => cell.Value));
        return new(
            name,
            [.. cells.Order(order).Select(cell => RowOf(cell.Value, context.OrganisationWithParents(cell), plans))],
            []
        );

        bool MayEdit(OrganisationId place) =>
            tree.Find(place) is not null && RegisterRights.MayEditMembersOf(place, viewer.Person, tree, viewer.Today);
    }

    /// <summary>Stores all typed values, or none. A record whose fields are all empty stays as it is.</summary>
    /// <param name="typed">the values of each cell, by field</param>
    public async Task<Refusal?> EnterAsync(Viewer by, IReadOnlyList<EarlierRow> typed)
    {
        var errors = ImmutableSortedDictionary.CreateBuilder<string, ImmutableArray<Text>>();
        var lists = new List<(EarlierKind, EarlierRow[])>();
        foreach (var (kind, plan) in await PlansAsync(by, typed.Select(row => row.Subject)))
        {
            var changed = typed
                .Where(row => IsChanged(row, kind, plan))
                .Select(row => WithStoredOptionalValues(row, kind, plan))
                .ToArray();
            foreach (var row in changed)
            {
                if (plan.Enter(row) is not { } refusal)
                    continue;
                var fieldErrors = refusal.Errors.IsEmpty
                    ? refusal.Errors.Add(kind.Fields[0].Id, [refusal.Sentence])
                    : refusal.Errors;
                foreach (var (field, sentences) in fieldErrors)
                    errors[PathOf(row.Subject, field)] = sentences;
            }
            lists.Add((kind, changed));
        }
        return errors.Count > 0 ? Refusal.Invalid(errors.ToImmutable()) : await records.EnterAsync(by, [.. lists]);
    }

    private static IEnumerable<Field> RequiredFieldsOf(EarlierKind kind) => kind.Fields.Where(field => field.Required);

    private async Task<(EarlierKind Kind, EarlierPlan Plan)[]> PlansAsync(Viewer viewer, IEnumerable<int> cells)
    {
        var plans = new List<(EarlierKind, EarlierPlan)>();
        foreach (var kind in Kinds)
            plans.Add((kind, await records.PlanAsync(viewer, kind, cells)));
        return [.. plans];
    }

    private static CellBasicsRow RowOf(int cell, string name, (EarlierKind Kind, EarlierPlan Plan)[] plans)
    {
        var values = plans.SelectMany(list => StoredValues(cell, list.Kind, list.Plan)).ToDictionary();
        var fieldsFromCases = plans
            .Where(list => LatestOf(cell, list.Plan) is { IsOfCase: true })
            .SelectMany(list => list.Kind.Fields);
        return new(cell, name, values, fieldsFromCases.Select(field => field.Id).ToHashSet());
    }

    private static bool IsChanged(EarlierRow row, EarlierKind kind, EarlierPlan plan)
    {
        var stored = StoredValues(row.Subject, kind, plan);
        var typed = RequiredFieldsOf(kind)
            .ToDictionary(field => field.Id, field => row.Values?.GetValueOrDefault(field.Id) ?? "");
        return typed.Values.Any(value => value.Length > 0)
            && typed.Any(value => value.Value != stored.GetValueOrDefault(value.Key));
    }

    /// <summary>The page does not show a record's optional values, so they are kept.</summary>
    private static EarlierRow WithStoredOptionalValues(EarlierRow row, EarlierKind kind, EarlierPlan plan)
    {
        var stored = StoredValues(row.Subject, kind, plan);
        var values = kind.Fields.ToDictionary(
            field => field.Id,
            field => field.Required ? row.Values?.GetValueOrDefault(field.Id) : stored.GetValueOrDefault(field.Id)
        );
        return row with { Values = values };
    }

    private static Dictionary<string, string> StoredValues(int cell, EarlierKind kind, EarlierPlan plan) =>
        LatestOf(cell, plan) is { } latest
            ? kind.Fields.ToDictionary(field => field.Id, field => EarlierKind.ValueOf(latest.Record, field.Id))
            : [];

    private static StoredRecord? LatestOf(int cell, EarlierPlan plan) =>
        plan.RecordsOf(cell).OrderBy(row => row.Record.From).LastOrDefault();
}
