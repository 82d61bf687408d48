using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>
/// Selects the rows of an inbox tab for one page, and computes the counts beside them. Pure: the input is all open rows of one person.
/// </summary>
/// <param name="Sheets">the rows of each shared sheet, shown as one line; the most urgent sheet comes first</param>
internal sealed record InboxArrangement(
    IReadOnlyList<InboxEntry> Rows,
    string? Next,
    int Total,
    InboxOnlyView Only,
    IReadOnlyList<InboxGroupView> Groups,
    IReadOnlyList<InboxEntry[]> Sheets
)
{
    public static void Check(InboxQuery query, ViewContext context)
    {
        QueryValues.OneOf("only", query.Only, "late", "week", "returned", "draft");
        QueryValues.OneOf("sort", query.Sort, InboxPosition.ByDue, InboxPosition.ByNew, InboxPosition.ByName);
        QueryValues.OneOf("group", query.Group, "step", "organisation", "none");
        QueryValues.Organisation("organisation", query.Organisation, context.Organisations);
        if (query.Step is { Length: > 0 } step && step.Split('/') is not [_, _])
            QueryValues.Refuse("step", "procedure/step");
    }

    /// <param name="definitionOf">the version on which a row's case runs</param>
    /// <param name="after">the position of the last row of the previous page</param>
    public static InboxArrangement Build(
        IReadOnlyCollection<InboxEntry> all,
        InboxQuery query,
        InboxPosition? after,
        Func<InboxEntry, Definition> definitionOf,
        ViewContext context
    )
    {
        var stepNames = new Dictionary<(string, string), string>();
        var organisationNames = new Dictionary<OrganisationId, string>();
        var words = TextFolding.Fold(query.Q).Split(' ', StringSplitOptions.RemoveEmptyEntries);

        var sheets = query.Sheets ? GroupBySheet(all) : [];
        var groupedSheets = sheets.SelectMany(rows => rows).Select(row => row.Sheet!.Value).ToHashSet();
        var found = all.Where(row =>
                !(row.Sheet is { } sheet && groupedSheets.Contains(sheet))
                && (query.Step is null || StepKey(row) == query.Step)
                && (query.Organisation is null || row.Organisation.Value == query.Organisation)
                && (words.Length == 0 || MatchesSearch(row))
            )
            .ToArray();

        // overdue rows are not counted again as due this week
        var sunday = InboxQuery.EndOfWeek(context.Today);
        bool IsLate(InboxEntry row) => row.Binding?.Due < context.Today;
        bool IsThisWeek(InboxEntry row) => row.Binding?.Due >= context.Today && row.Binding?.Due <= sunday;
        var quickFilterCounts = new InboxOnlyView(
            found.Count(IsLate),
            found.Count(IsThisWeek),
            found.Count(row => row.Returned),
            found.Count(row => row.DraftAt is not null)
        );
        Func<InboxEntry, bool>? filter = query.Only switch
        {
            "late" => IsLate,
            "week" => IsThisWeek,
            "returned" => row => row.Returned,
            "draft" => row => row.DraftAt is not null,
            _ => null,
        };
        var ordered = (filter is null ? found : found.Where(filter))
            .Select(row => (Place: InboxPosition.From(row, query.Sort), Row: row))
            .OrderBy(entry => entry.Place)
            .ToArray();
        IReadOnlyList<InboxGroupView> groups = query.Group switch
        {
            "step" => GroupByStep(ordered.Select(entry => entry.Row), StepName, row =>
                context.Say(definitionOf(row).Name)
            ),
            "organisation" =>
            [
                .. ordered
                    .GroupBy(entry => entry.Row.Organisation)
                    .Select(group => new InboxGroupView(
                        group.Key.Value.ToString(CultureInfo.InvariantCulture),
                        OrganisationName(group.Key),
                        group.Count()
                    )),
            ],
            _ => [],
        };
        var size = Cursor.ClampSize(query.Size);
        var page = ordered
            .Where(entry => after is not { } last || entry.Place.CompareTo(last) > 0)
            .Take(size + 1)
            .ToArray();
        return new(
            [.. page.Take(size).Select(entry => entry.Row)],
            page.Length > size ? page[size - 1].Place.Write() : null,
            ordered.Length,
            quickFilterCounts,
            groups,
            sheets
        );

        bool MatchesSearch(InboxEntry row)
        {
            var organisation = OrganisationName(row.Organisation);
            var part = row.Part is null ? "" : CaseLabels.Part(row.Step, row.Part, definitionOf(row), context);
            var text =
                $"{row.Search} {TextFolding.Fold(organisation)} {TextFolding.Fold(StepName(row))} {TextFolding.Fold(part)}";
            return words.All(word => text.Contains(word, StringComparison.Ordinal));
        }

        string OrganisationName(OrganisationId id) =>
            organisationNames.TryGetValue(id, out var name)
                ? name
                : organisationNames[id] = context.OrganisationName(id);

        string StepName(InboxEntry row) =>
            stepNames.TryGetValue((row.DefinitionVersion, row.Step), out var name)
                ? name
                : stepNames[(row.DefinitionVersion, row.Step)] = CaseLabels
                    .Step(row.Step, definitionOf(row), context)
                    .Name;
    }

    // a sheet with only one row is shown as an ordinary row
    private static InboxEntry[][] GroupBySheet(IEnumerable<InboxEntry> all) =>
        all.Where(row => row.Sheet is not null)
            .GroupBy(row => PageKeyOf(row.Sheet!.Value))
            .Select(sheet => sheet.OrderBy(row => InboxPosition.From(row, null)).ToArray())
            .Where(rows => rows.Length > 1)
            .OrderBy(rows => InboxPosition.From(rows[0], null))
            .ToArray();

    // the sheets of one organisation in a campaign are parts of one page
    private static SheetKey PageKeyOf(SheetKey sheet) =>
        sheet is { Campaign: not null, On: null } ? sheet with { Sheet = "" } : sheet;

    private static List<InboxGroupView> GroupByStep(
        IEnumerable<InboxEntry> rows,
        Func<InboxEntry, string> stepName,
        Func<InboxEntry, string> procedureName
    )
    {
        var groups = rows.GroupBy(StepKey).ToList();
        // two procedures may have a step of the same name
        var nameCounts = groups.CountBy(group => stepName(group.First())).ToDictionary();
        return groups.ConvertAll(group =>
        {
            var name = stepName(group.First());
            var label = nameCounts[name] > 1 ? $"{name} · {procedureName(group.First())}" : name;
            return new InboxGroupView(group.Key, label, group.Count());
        });
    }

    /// <summary>Identifies a step of a procedure across all versions.</summary>
    public static string StepKey(InboxEntry row) => $"{row.Procedure}/{row.Step}";
}
