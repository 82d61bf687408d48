using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Application.Register.Imports;

/// <summary>Something to answer about a file. Until it is answered the first choice counts.</summary>
public sealed record ImportQuestionView(
    string Id,
    string Words,
    IReadOnlyList<ImportChoiceView> Choices,
    string? Answer
);

public sealed record ImportChoiceView(string Id, string Words);

/// <summary>How many members a cell has and would have.</summary>
public sealed record ImportEffectView(string Cell, int Was, int Will);

/// <summary>The current state of an import. <c>State</c>: reading, read, refused, confirmed, undone, or left (abandoned).</summary>
/// <param name="Lines">lines of the file, by what becomes of them in <paramref name="Counts"/></param>
/// <param name="ToWrite">what confirming would write</param>
/// <param name="Refused">why nothing of the file can be used</param>
/// <param name="FirstRows">where no header row was found: the first rows, to choose it by the answer "header-row"</param>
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
}

/// <summary>A value that differs in the file. Only users who may import see card numbers in full.</summary>
public sealed record ImportChangeView(string Field, string Name, string? Old, string? New);

/// <summary>A line and what becomes of it. It is answered by its <c>Place</c>.</summary>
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
                .Select(import => View(import, context)),
        ];
    }

    public async Task<ImportView?> FindAsync(Viewer viewer, int number, Language language)
    {
        if (await commands.FindAsync(viewer, number) is not { } found)
            return null;
        var context = views.Context(viewer, language);
        return View(found, context) with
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
        var (lines, next) = await ImportLineStore.OfAsync(database, number, rowState, after, size);
        var context = views.Context(viewer, language);
        return new(
            [.. lines.Select(line => View(line, import, context))],
            next is { } more ? Cursor.Write(more.ToString(CultureInfo.InvariantCulture)) : null
        );
    }

    /// <summary>Returns the lines for which a choice was made. The choices can be changed until the import is confirmed.</summary>
    public async Task<IReadOnlyList<ImportRowView>> ChosenAsync(Viewer viewer, int number, Language language)
    {
        if (await commands.FindAsync(viewer, number) is not { State: ImportStates.Read } import)
            return [];
        var context = views.Context(viewer, language);
        var chosen = new List<ImportRowView>();
        foreach (
            var place in import
                .Answers.Keys.Where(key => key.Contains('!', StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
        )
            if (await ImportLineStore.FindAsync(database, number, place) is { State: not RowState.Conflict } line)
                chosen.Add(View(line, import, context));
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
        var difference = await imports.NewMembersAsync(number);
        foreach (
            var change in (await ImportLineStore.OfAsync(database, number, RowState.Changed, 0, MaxMoves))
                .Lines.SelectMany(line => line.Remarks.Changes)
                .Where(change => change.Field == Comparison.Cell)
        )
        {
            Add(change.Old, -1);
            Add(change.New, 1);
        }
        var context = views.Context(viewer, language);
        var effects = new List<ImportEffectView>();
        foreach (
            var (cell, delta) in difference
                .Where(pair => pair.Value != 0)
                .OrderBy(pair => context.Organisations.Find(pair.Key)?.Code, StringComparer.Ordinal)
                .Take(MaxCells)
        )
        {
            var members = await imports.MembersOfAsync(cell);
            effects.Add(new(context.OrganisationWithParents(cell), members, members + delta));
        }
        return (effects, difference.Count(pair => pair.Value != 0));

        void Add(string? cell, int delta)
        {
            if (!int.TryParse(cell, CultureInfo.InvariantCulture, out var id))
                return;
            difference[new OrganisationId(id)] = difference.GetValueOrDefault(new OrganisationId(id)) + delta;
        }
    }

    private static ImportView View(Import import, ViewContext context)
    {
        var head = import.Head;
        return new(
            import.Number,
            ImportStore.IdOf(import.Kind),
            import.FileName,
            import.ByName,
            import.At.InVietnam,
            import.State,
            context.Organisation(import.Scope).Name,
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
        );

        ImportQuestionView Question(ReadQuestion question) =>
            new(
                question.Id,
                context.Say(question.Words),
                [.. question.Choices.Select(choice => ChoiceOf(choice.Id, choice.Words, context))],
                import.Answers.GetValueOrDefault(question.Id)
            );
    }

    private static ImportRowView View(ImportLine line, Import import, ViewContext context)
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
            line.Organisation is { } at && context.Organisations.Find(at) is not null ? context.Organisation(at) : null,
            [
                .. OrEmpty<FieldChange>(line.Remarks.Changes)
                    .Select(change => new ImportChangeView(
                        change.Field,
                        context.Say(ImportWords.Field(change.Field, import.Kind)),
                        ImportWords.Value(change.Field, change.Old, context.Organisations, context.Language),
                        ImportWords.Value(change.Field, change.New, context.Organisations, context.Language)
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
