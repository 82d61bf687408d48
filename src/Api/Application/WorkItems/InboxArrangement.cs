using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.WorkItems;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.WorkItems;

/// <summary>
/// Selects the rows of an inbox box for one page, and computes the counts beside them. Pure: the input is all open rows of one person.
/// </summary>
internal sealed class InboxArrangement
{
    private InboxArrangement(
        IReadOnlyList<InboxEntry> rows,
        string? next,
        int total,
        InboxOnlyView only,
        IReadOnlyList<InboxGroupView> groups,
        IReadOnlyList<InboxEntry[]> sheets
    ) => (Rows, Next, Total, Only, Groups, Sheets) = (rows, next, total, only, groups, sheets);

    public IReadOnlyList<InboxEntry> Rows { get; }
    public string? Next { get; }
    public int Total { get; }
    public InboxOnlyView Only { get; }
    public IReadOnlyList<InboxGroupView> Groups { get; }

    /// <summary>The rows of each shared sheet, which are shown as one line. The most urgent sheet comes first.</summary>
    public IReadOnlyList<InboxEntry[]> Sheets { get; }

    /// <param name="definitionOf">the version on which a row's case runs</param>
    /// <param name="after">the position of the last row of the previous page</param>
    public static InboxArrangement Of(
        IReadOnlyCollection<InboxEntry> all,
        InboxQuery query,
        InboxPlace? after,
        Func<InboxEntry, Definition> definitionOf,
        ViewContext context
    )
    {
        var steps = new Dictionary<(string, string), string>();
        var organisations = new Dictionary<OrganisationId, string>();
        var words = Folded.Of(query.Q).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        // a sheet with only one row is shown as an ordinary row
        var sheets = !query.Sheets
            ? []
            : all.Where(row => row.Sheet is not null)
                .GroupBy(row => SittingOf(row.Sheet!.Value))
                .Select(sheet => sheet.OrderBy(row => InboxPlace.Of(row, null)).ToArray())
                .Where(rows => rows.Length > 1)
                .OrderBy(rows => InboxPlace.Of(rows[0], null))
                .ToArray();
        var shown = sheets.SelectMany(rows => rows).Select(row => row.Sheet!.Value).ToHashSet();
        var found = all.Where(row =>
                !(row.Sheet is { } sheet && shown.Contains(sheet))
                && (query.Step is null || StepKey(row) == query.Step)
                && (query.Organisation is null || row.Organisation.Value == query.Organisation)
                && (words.Length == 0 || Fits(row))
            )
            .ToArray();

        // late rows are not counted again as due this week
        var sunday = context.Today.AddDays((7 - (int)context.Today.DayOfWeek) % 7);
        bool IsLate(InboxEntry row) => row.Binding?.Due < context.Today;
        bool IsThisWeek(InboxEntry row) => row.Binding?.Due >= context.Today && row.Binding?.Due <= sunday;
        var only = new InboxOnlyView(
            found.Count(IsLate),
            found.Count(IsThisWeek),
            found.Count(row => row.Returned),
            found.Count(row => row.DraftAt is not null)
        );
        Func<InboxEntry, bool>? narrowed = query.Only switch
        {
            "late" => IsLate,
            "week" => IsThisWeek,
            "returned" => row => row.Returned,
            "draft" => row => row.DraftAt is not null,
            _ => null,
        };
        var ordered = (narrowed is null ? found : found.Where(narrowed))
            .Select(row => (Place: InboxPlace.Of(row, query.Sort), Row: row))
            .OrderBy(each => each.Place)
            .ToArray();
        IReadOnlyList<InboxGroupView> groups = query.Group switch
        {
            "step" => GroupViews([
                .. ordered
                    .GroupBy(each => StepKey(each.Row))
                    .Select(group => (group.Key, group.First().Row, group.Count())),
            ]),
            "organisation" =>
            [
                .. ordered
                    .GroupBy(each => each.Row.Organisation)
                    .Select(group => new InboxGroupView(
                        group.Key.Value.ToString(CultureInfo.InvariantCulture),
                        OrganisationName(group.Key),
                        group.Count()
                    )),
            ],
            _ => [],
        };
        var size = Cursor.Size(query.Size);
        var page = ordered.Where(each => after is not { } last || each.Place > last).Take(size + 1).ToArray();
        return new(
            [.. page.Take(size).Select(each => each.Row)],
            page.Length > size ? page[size - 1].Place.Write() : null,
            ordered.Length,
            only,
            groups,
            sheets
        );

        bool Fits(InboxEntry row)
        {
            var text =
                $"{row.Search} {Folded.Of(OrganisationName(row.Organisation))} {Folded.Of(StepName(row))} {(row.Part is null ? "" : Folded.Of(Words.Part(row.Step, row.Part, definitionOf(row), context)))}";
            return words.All(word => text.Contains(word, StringComparison.Ordinal));
        }

        // two procedures may have a step of the same name
        InboxGroupView[] GroupViews((string Key, InboxEntry First, int Count)[] ofSteps)
        {
            var twice = ofSteps
                .GroupBy(each => StepName(each.First))
                .Where(same => same.Skip(1).Any())
                .Select(same => same.Key)
                .ToHashSet();
            return
            [
                .. ofSteps.Select(each => new InboxGroupView(
                    each.Key,
                    StepName(each.First) is var name && twice.Contains(name)
                        ? $"{name} · {context.Say(definitionOf(each.First).Name)}"
                        : name,
                    each.Count
                )),
            ];
        }

        // the sheets of one organisation in a campaign are parts of one page
        static SheetKey SittingOf(SheetKey sheet) =>
            sheet is { Campaign: not null, On: null } ? sheet with { Sheet = "" } : sheet;

        string OrganisationName(OrganisationId id) =>
            organisations.TryGetValue(id, out var name) ? name : organisations[id] = context.OrganisationName(id);

        string StepName(InboxEntry row) =>
            steps.TryGetValue((row.DefinitionVersion, row.Step), out var name)
                ? name
                : steps[(row.DefinitionVersion, row.Step)] = Words.Step(row.Step, definitionOf(row), context).Name;
    }

    /// <summary>Identifies a step of a procedure across all versions.</summary>
    public static string StepKey(InboxEntry row) => $"{row.Procedure}/{row.Step}";
}
