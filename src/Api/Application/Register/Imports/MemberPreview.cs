using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Application.Register.Imports;

/// <summary>Compares a list of members with the register, block by block, and stores a preview of what each line would do.</summary>
internal sealed class MemberPreview(
    IDatabase database,
    RegisterPeople people,
    PersonNumbers numbers,
    MemberLineMatcher matcher,
    Import import
)
{
    private const int BatchSize = 500;
    private const int MaxNamed = 50;

    // Missing members are reported only for a list that names nearly everybody.
    private const int MaxMissingPercent = 20;

    private static readonly Text CardLeftOut = new(
        "Số thẻ ở dòng này đã là của đảng viên khác, nên không được ghi.",
        "Another member has the card number in this row, so the number is not imported."
    );

    private readonly HashSet<long> newCards = [];
    private readonly HashSet<string> unclearCells = [];
    private readonly List<ReadQuestion> postQuestions = [];
    private readonly List<string> similarRows = [];
    private readonly List<(int Earlier, StagedLine Later)> duplicates = [];

    /// <summary>Returns null if the import was abandoned, or another host has taken it over.</summary>
    public async Task<(ImportCounts Counts, ImportHead Head, long Seen)?> RunAsync(
        IListFile file,
        Func<int, Task<bool>> progress,
        CancellationToken cancel
    )
    {
        await numbers.LoadAsync(cancel);
        var candidates = new CandidatePeople(queries => database.ReadAsync(cancel, queries), matcher.AsOf);
        var known = candidates.Known;
        var (seen, first) = await candidates.BeginAsync();
        matcher.RegisterStart = first ?? matcher.AsOf;
        var counts = new Dictionary<string, int>();
        var number = 0;
        using var blocks = file.Members().Chunk(BatchSize).GetEnumerator();
        for (var hasBlock = Task.FromResult(blocks.MoveNext()); await hasBlock; )
        {
            cancel.ThrowIfCancellationRequested();
            var block = blocks.Current;
            // the next block is read while this one is matched and stored
            hasBlock = Task.Run(blocks.MoveNext, cancel);
            await Task.WhenAll(hasBlock, StageAsync(block));
            if (!await progress(number))
                return null;
        }
        var scope = file.Head.Scope ?? import.Reach;
        if (await candidates.TryAddMembersAsync(matcher.ReachOf(scope)))
            await StageMissingAsync(scope, known, number, counts, cancel);
        foreach (var (earlier, later) in duplicates)
            await MarkConflictAsync(earlier, later, cancel);
        if (duplicates.Count > 0)
            foreach (var (state, count) in await ImportLineStore.CountMatchedAsync(database, import.Number, cancel))
                counts[state] = count;
        var head = ImportHeads.Convert(file.Head) with
        {
            Notes = similarRows.Count == 0 ? file.Head.Notes : [SimilarPeopleNote(), .. file.Head.Notes],
            Posts = [.. postQuestions],
            // Do not ask about an ambiguous cell if its members were identified by their numbers.
            Questions =
            [
                .. file.Head.Questions.Where(question =>
                    !question.Id.StartsWith(Questions.CellAmbiguous, StringComparison.Ordinal)
                    || unclearCells.Contains(question.Id[Questions.CellAmbiguous.Length..])
                    || import.Answers.ContainsKey(question.Id)
                ),
            ],
        };
        return (ImportCounts.From(counts), head, seen);

        async Task StageAsync(MemberLine[] block)
        {
            var sought = Array.ConvertAll(block, matcher.SoughtBy);
            await candidates.AddMatchingAsync(sought);
            var lines = block.Zip(sought, (line, person) =>
                MemberLineMatcher.Identify(++number, line, person.Keys, known)
            );
            await WriteAsync([.. lines], counts, cancel);
        }
    }

    private async Task WriteAsync(IdentifiedLine[] lines, Dictionary<string, int> counts, CancellationToken cancel)
    {
        await LeaveOutTakenCardsAsync(lines, cancel);
        var found = await people.FindAsync(lines.SelectMany(line => line.PeopleToLoad), matcher.AsOf, queries =>
            database.ReadAsync(cancel, queries)
        );
        var staged = lines
            .Select(line => matcher.Match(line, found, import.Answers.GetValueOrDefault(line.At.ToString())))
            .ToArray();
        var newPeopleCount = staged.Count(line => line is { State: RowState.New, Person: null });
        var nextPersonId =
            newPeopleCount == 0 ? 0 : await ImportLineStore.ReservePersonIdsAsync(database, newPeopleCount, cancel);
        for (var index = 0; index < staged.Length; index++)
        {
            if (staged[index] is { State: RowState.New, Person: null })
                staged[index] = MemberLineMatcher.WithPersonId(staged[index], new PersonId(nextPersonId++));
            var line = lines[index];
            var state = staged[index].State;
            counts[state.Id()] = counts.GetValueOrDefault(state.Id()) + 1;
            if (state == RowState.Conflict && line.Listed.Cells.Length > 1 && line.Cell is { } cell)
                unclearCells.Add(CellText.Key(cell));
            if (line.Found.SimilarLine != 0 && state == RowState.New)
                similarRows.Add($"{line.Listed.Name} ({line.At.Row})");
            if (line.Found.EarlierLine != 0 && state == RowState.Conflict)
                duplicates.Add((line.Found.EarlierLine, staged[index]));
            if (
                state == RowState.Changed
                && staged[index].Person is { } person
                && found.TryGetValue(person, out var stored)
            )
                postQuestions.AddRange(matcher.PostQuestions(stored.Known.Record, staged[index].Record!));
        }
        await ImportLineStore.AddAsync(database, import.Number, staged, cancel);
    }

    private ReadNote SimilarPeopleNote()
    {
        var names = string.Join(
            ", ",
            similarRows.Count > MaxNamed ? [.. similarRows.Take(MaxNamed), "…"] : similarRows
        );
        return new(
            "likely-duplicate",
            new(
                $"Có thể trùng người với một dòng ở trên, vì cùng tên, cùng chi bộ và ngày sinh gần giống (số dòng): {names}.",
                $"These rows may repeat an earlier one, with the same name and cell and nearly the same date of birth: {names}."
            )
        );
    }

    /// <summary>A line whose card belongs to somebody else is imported without the card's number.</summary>
    private async Task LeaveOutTakenCardsAsync(IdentifiedLine[] lines, CancellationToken cancel)
    {
        var holders = await people.CardHoldersAsync(
            lines.Select(line => line.Listed.CardNumber).OfType<string>(),
            cancel
        );
        foreach (var (index, line) in lines.Index())
        {
            // the user chooses between two lines about one person, so they may share a number
            if (line is not { Listed.CardNumber: { } card, Skipped: null, Fault: null, Found.EarlierLine: 0 })
                continue;
            var isOwn = holders[card].Intersect(line.PeopleToLoad).Any();
            if (!isOwn && (holders.Contains(card) || !newCards.Add(line.Card)))
                lines[index] = line with
                {
                    Listed = line.Listed with { CardNumber = null },
                    Card = 0,
                    Notes = line.Notes.Add(CardLeftOut),
                };
        }
    }

    private async Task StageMissingAsync(
        OrganisationId scope,
        KnownPeople known,
        int number,
        Dictionary<string, int> counts,
        CancellationToken cancel
    )
    {
        var within = matcher.WithinPredicate(scope);
        PersonId[] missing = [.. known.MembersNotInList(within)];
        if (missing.Length == 0 || missing.Length * 100L > known.CountMembers(within) * (long)MaxMissingPercent)
            return;
        foreach (var block in missing.Chunk(BatchSize))
        {
            var found = await people.FindAsync(block, matcher.AsOf, queries => database.ReadAsync(cancel, queries));
            StagedLine[] staged =
            [
                .. block
                    .Where(found.ContainsKey)
                    .Select(person => new StagedLine(
                        ++number,
                        new("", 0),
                        RowState.Missing,
                        found[person].Known.Record.Name
                    )
                    {
                        Person = person,
                        Organisation = found[person].Known.Record.Cell,
                    }),
            ];
            await ImportLineStore.AddAsync(database, import.Number, staged, cancel);
        }
        counts[RowState.Missing.Id()] = missing.Length;
    }

    /// <summary>When two lines are about one person, neither has priority. So the earlier line is marked as a conflict too.</summary>
    private async Task MarkConflictAsync(int earlier, StagedLine later, CancellationToken cancel)
    {
        var remarks = new LineRemarks(
            [],
            MemberLineMatcher.DuplicateReason(later.At),
            MemberLineMatcher.DuplicateChoices
        );
        await ImportLineStore.SetConflictAsync(database, import.Number, earlier, remarks, cancel);
    }
}
