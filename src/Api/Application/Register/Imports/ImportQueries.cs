using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Application.Register.Imports;

/// <summary>A question about a file. Until it is answered, the first choice applies.</summary>
public sealed record ImportQuestionView(
    string Id,
    string Words,
    IReadOnlyList<ImportChoiceView> Choices,
    string? Answer
);

public sealed record ImportChoiceView(string Id, string Words);

/// <summary>A column of the file that has values. An answer with its id and one of the import's <c>meanings</c> says what it is.</summary>
public sealed record ImportColumnView(string Id, string Title, IReadOnlyList<string> Examples, string Meaning);

/// <summary>How many members a cell has and would have.</summary>
public sealed record ImportEffectView(string Cell, int Was, int Will);

/// <summary>The current state of an import. <c>State</c>: reading, read, refused, confirmed, undone, or left (abandoned).</summary>
/// <param name="Lines">the number of lines in the file; <paramref name="Counts"/> splits it by result</param>
/// <param name="ToWrite">what confirming would write</param>
/// <param name="Refused">why nothing of the file can be used</param>
/// <param name="FirstRows">if no header row was found: the first rows, so that the user can choose one with the answer
/// "header-row"</param>
/// <param name="Posts">questions about people who leave a cell in which they hold a post</param>
public sealed record ImportView(
    int Number,
    string Kind,
    string FileName,
    string By,
    DateTimeOffset At,
    string State,
    string Scope,
    DateOnly AsOf,
    int Version,
    int Progress,
    int Lines,
    int ToWrite,
    ImportCounts Counts,
    string? Refused,
    string? RefusedCode,
    IReadOnlyList<string> Notes,
    IReadOnlyList<ImportQuestionView> Questions,
    IReadOnlyList<ImportQuestionView> Posts,
    IReadOnlyList<string> Unused,
    IReadOnlyList<string> UnusedSheets,
    IReadOnlyList<IReadOnlyList<string>> FirstRows,
    ImportOutcome? Outcome
)
{
    /// <summary>How the numbers of members in the list of organisations agree with the register; null where there is nothing to compare.</summary>
    public string? Sums { get; init; }

    public IReadOnlyList<ImportColumnView> Columns { get; init; } = [];

    /// <summary>What a column can be.</summary>
    public IReadOnlyList<ImportChoiceView> Meanings { get; init; } = [];

    /// <summary>The names of the cells that the import creates.</summary>
    public IReadOnlyList<string> NewCells { get; init; } = [];
}

/// <summary>A value that differs in the file. Only users who may import see card numbers in full.</summary>
public sealed record ImportChangeView(string Field, string Name, string? Old, string? New);

/// <summary>
/// A line and what the import does with it. To make a choice for it, send an answer whose id is its <c>Place</c>.
/// </summary>
public sealed record ImportRowView(
    int Number,
    string Place,
    string Sheet,
    int Row,
    string State,
    string Name,
    string? Code,
    string? BirthDate,
    int? Person,
    OrganisationReference? Organisation,
    IReadOnlyList<ImportChangeView> Changes,
    string? Reason,
    IReadOnlyList<ImportChoiceView> Choices,
    string? Chosen,
    IReadOnlyList<string> Notes,
    string? Post
);

/// <summary>Reads imports for one viewer.</summary>
[Singleton]
public sealed class ImportQueries(IDatabase database, ImportStore imports, ImportCommands commands, ViewContexts views)
{
    private const int MaxCells = 6,
        MaxMoves = 500;

    /// <summary>The newest first.</summary>
    public async Task<IReadOnlyList<ImportView>> ListAsync(Viewer viewer, ListKind kind, Language language)
    {
        var context = views.Context(viewer, language);
        return
        [
            .. (await imports.ListAsync(kind))
                .Where(import => ImportPermissions.Covers(viewer, import, context.Organisations))
                .Select(import => ViewOf(import, context)),
        ];
    }

    public async Task<ImportView?> FindAsync(Viewer viewer, int number, Language language)
    {
        if (await commands.FindAsync(viewer, number) is not { } found)
            return null;
        var context = views.Context(viewer, language);
        return ViewOf(found, context) with
        {
            Sums = await ControlTotals.CompareAsync(imports, found, context.Organisations, context.Today) is { } sums
                ? context.Say(sums)
                : null,
        };
    }

    public async Task<Page<ImportRowView>?> RowsAsync(
        Viewer viewer,
        int number,
        string? state,
        string? cursor,
        Language language,
        int size = 50
    )
    {
        if (await commands.FindAsync(viewer, number) is not { } import)
            return null;
        var position = Cursor.Read(cursor, 1) is [var text] ? text : null;
        var after = int.TryParse(position, NumberStyles.None, CultureInfo.InvariantCulture, out var last) ? last : 0;
        var rowState = RowStates.Find(QueryValues.OneOf("state", state, RowStates.All.Select(RowStates.Id)))
            ?? RowState.New;
        var (lines, next) = await ImportLineStore.ListAsync(database, number, rowState, after, size);
        var context = views.Context(viewer, language);
        var directory = TreeOf(import, context);
        return new(
            [.. lines.Select(line => ViewOf(line, import, directory, context))],
            next is { } more ? Cursor.Write(more.ToString(CultureInfo.InvariantCulture)) : null
        );
    }

    /// <summary>Returns the lines for which a choice was made. The choices can be changed until the import is confirmed.</summary>
    public async Task<IReadOnlyList<ImportRowView>> ChosenAsync(Viewer viewer, int number, Language language)
    {
        if (await commands.FindAsync(viewer, number) is not { State: ImportStates.Read } import)
            return [];
        var context = views.Context(viewer, language);
        var directory = TreeOf(import, context);
        var chosen = new List<ImportRowView>();
        foreach (
            var place in import
                .Answers.Keys.Where(key => key.Contains('!', StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
        )
            if (await ImportLineStore.FindAsync(database, number, place) is { State: not RowState.Conflict } line)
                chosen.Add(ViewOf(line, import, directory, context));
        return chosen;
    }

    /// <summary>What confirming does to the cells: the first few, and how many there are.</summary>
    public async Task<(IReadOnlyList<ImportEffectView> Cells, int All)> EffectsAsync(
        Viewer viewer,
        int number,
        Language language
    )
    {
        if (await commands.FindAsync(viewer, number) is not { Kind: ListKind.Members, State: ImportStates.Read } import)
            return ([], 0);
        var deltaByCell = await imports.NewMembersAsync(number);
        foreach (
            var change in (await ImportLineStore.ListAsync(database, number, RowState.Changed, 0, MaxMoves))
                .Lines.SelectMany(line => line.Remarks.Changes)
                .Where(change => change.Field == LineComparison.Cell)
        )
        {
            Add(change.Old, -1);
            Add(change.New, 1);
        }
        var context = views.Context(viewer, language);
        var effects = new List<ImportEffectView>();
        foreach (
            var (cell, delta) in deltaByCell
                .Where(pair => pair.Value != 0)
                .OrderBy(pair => context.Organisations.Find(pair.Key)?.Code, StringComparer.Ordinal)
                .Take(MaxCells)
        )
        {
            var created = NewCell(import, cell);
            var members = created is null ? await imports.CountMembersAsync(cell) : 0;
            effects.Add(new(created?.Name ?? context.OrganisationWithParents(cell), members, members + delta));
        }
        return (effects, deltaByCell.Count(pair => pair.Value != 0));

        void Add(string? cell, int delta)
        {
            if (!int.TryParse(cell, CultureInfo.InvariantCulture, out var id))
                return;
            deltaByCell[new OrganisationId(id)] = deltaByCell.GetValueOrDefault(new OrganisationId(id)) + delta;
        }
    }

    private static ImportView ViewOf(Import import, ViewContext context)
    {
        var head = import.Head;
        var columns = import.State is ImportStates.Read or ImportStates.Refused ? OrEmpty(head?.Columns) : [];
        return new(
            import.Number,
            ImportStore.IdOf(import.Kind),
            import.FileName,
            import.ByName,
            import.At.InVietnam,
            import.State,
            NewCell(import, import.Scope)?.Name ?? context.Organisation(import.Scope).Name,
            import.AsOf,
            import.Version,
            import.Progress,
            import.Counts.Lines,
            import.Counts.ToWrite,
            import.Counts,
            head?.Refused is { } refused ? context.Say(refused.Words) : null,
            head?.Refused?.Id,
            [.. OrEmpty(head?.Notes).Select(note => context.Say(note.Words))],
            [.. OrEmpty(head?.Questions).Select(Question)],
            [.. OrEmpty(head?.Posts).Select(Question)],
            OrEmpty(head?.Unused),
            [.. OrEmpty(head?.Sheets).Where(sheet => sheet.HeaderRow is null).Select(sheet => sheet.Name)],
            [.. OrEmpty(head?.FirstRows).Select(row => (IReadOnlyList<string>)row)],
            import.Outcome
        )
        {
            Columns =
            [
                .. columns.Select(column => new ImportColumnView(
                    column.Id,
                    column.Title,
                    column.Examples,
                    column.Meaning
                )),
            ],
            Meanings = columns.IsEmpty
                ? []
                :
                [
                    .. ColumnMeanings
                        .ChoicesFor(import.Kind)
                        .Select(choice => ChoiceOf(choice.Id, choice.Words, context)),
                ],
            NewCells = [.. OrEmpty(head?.NewCells).Select(cell => cell.Name)],
        };

        ImportQuestionView Question(ReadQuestion question) =>
            new(
                question.Id,
                context.Say(question.Words),
                [.. question.Choices.Select(choice => ChoiceOf(choice.Id, choice.Words, context))],
                import.Answers.GetValueOrDefault(question.Id)
            );
    }

    /// <summary>A cell that exists only in the preview so far.</summary>
    private static Organisation? NewCell(Import import, OrganisationId id) =>
        import.State == ImportStates.Read ? import.Head?.NewCells.FirstOrDefault(cell => cell.Id == id) : null;

    private static OrganisationDirectory TreeOf(Import import, ViewContext context) =>
        import is { State: ImportStates.Read, Head.NewCells: { IsEmpty: false } cells }
            ? context.Organisations.Replacing(cells, [])
            : context.Organisations;

    private static OrganisationReference? OrganisationOf(ImportLine line, Import import, ViewContext context)
    {
        if (line.Organisation is not { } at)
            return null;
        if (NewCell(import, at) is { } cell)
            return new(at.Value, cell.Name, cell.Types[^1].Value);
        return context.Organisations.Find(at) is null ? null : context.Organisation(at);
    }

    private static ImportRowView ViewOf(
        ImportLine line,
        Import import,
        OrganisationDirectory directory,
        ViewContext context
    )
    {
        var place = line.At.ToString();
        return new(
            line.Number,
            place,
            line.At.Sheet,
            line.At.Row,
            line.State.Id(),
            line.Name,
            line.Code,
            line.Line?.BirthDate?.ToString(),
            line.State is RowState.New ? null : line.Person?.Value,
            OrganisationOf(line, import, context),
            [
                .. OrEmpty<FieldChange>(line.Remarks.Changes)
                    .Select(change => new ImportChangeView(
                        change.Field,
                        context.Say(ImportWords.FieldLabel(change.Field, import.Kind)),
                        ImportWords.FormatValue(change.Field, change.Old, directory, context.Language),
                        ImportWords.FormatValue(change.Field, change.New, directory, context.Language)
                    )),
            ],
            line.Remarks.Reason is { } reason ? context.Say(reason) : null,
            [.. OrEmpty<RowChoice>(line.Remarks.Choices).Select(choice => ChoiceOf(choice.Id, choice.Words, context))],
            import.Answers.GetValueOrDefault(place),
            [.. OrEmpty<Text>(line.Remarks.Notes).Select(context.Say)],
            line.PostWords
        );
    }

    private static ImportChoiceView ChoiceOf(string id, Text words, ViewContext context) => new(id, context.Say(words));

    private static ImmutableArray<T> OrEmpty<T>(ImmutableArray<T>? array) =>
        array is { IsDefault: false } items ? items : [];
}
