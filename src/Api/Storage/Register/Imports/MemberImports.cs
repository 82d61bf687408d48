using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Storage.Register.Imports;

/// <summary>The result of confirming or undoing an import, with its changes to the tree.</summary>
/// <param name="After">the posts and the tree afterwards; null if they are unchanged</param>
public sealed record ImportWritten(ImportOutcome Outcome, OrganisationDirectory? After = null)
{
    /// <summary>The bodies in which a list of members changes who votes.</summary>
    public IReadOnlyList<VoteBaseChange> Bases { get; init; } = [];
}

/// <summary>
/// Writes a list of members into the register, or undoes that, inside the transaction of the officer's action.
/// </summary>
public sealed class MemberImports(IDatabase database, RegisterPeople people, MemberRules rules, CaseClock clock)
{
    private const int BlockSize = 250;
    private static readonly LineRemarks ChangedSincePreview = new(
        [],
        new("Sổ đã thay đổi về đồng chí này sau khi xem trước.", "This person's record has changed since the preview.")
    );
    private static readonly LineRemarks NumberTaken = new(
        [],
        new("Số lý lịch này vừa được ghi cho đảng viên khác.", "Another member has got this number since the preview.")
    );
    private static readonly LineRemarks CardTaken = new(
        [],
        new("Số thẻ này vừa được ghi cho đảng viên khác.", "Another member has got this card number since the preview.")
    );
    private static readonly LineRemarks CellGone = new(
        [],
        new("Chi bộ này không còn hoạt động.", "This cell no longer exists.")
    );

    /// <param name="act">the entry of the audit log</param>
    public async Task<ImportWritten> ConfirmAsync(
        ITransaction transaction,
        Import import,
        int act,
        OrganisationDirectory directory
    )
    {
        var now = clock.Now;
        var cause = RegisterRows.CauseOf(act);
        var withCells = await NewCellStore.CreateAsync(transaction, import, directory);
        directory = withCells ?? directory;
        var conflicts = await MarkConflictsAsync(transaction, import, directory);
        conflicts += await ClaimNumbersAsync(transaction, import, now);
        var firstLists = await FirstListsAsync(transaction, import);
        var bases = await BasesOfAsync(
            transaction,
            ImportStatements.ReadJoiningPeople.With(import.Number),
            directory,
            firstLists
        );
        List<Call> calls =
        [
            ImportStatements.AddPeople.With(import.Number),
            ImportStatements.AddHistories.With(import.Number, now, cause),
            ImportStatements.AddCards.With(import.Number, now, cause),
        ];
        var written = (await transaction.WriteAsync(calls))[0];
        var moved = new HashSet<PersonId>();
        await foreach (var (row, found) in ChangesAsync(transaction, import))
        {
            var rows = FollowedHistory.ApplyFrom(
                found.History,
                found.Known.Record,
                row.Record,
                import.AsOf,
                now,
                cause
            );
            await transaction.WriteAsync([
                .. RegisterRows.BuildCalls(found.History, rows, directory, now),
                .. row.Email is { } email ? [ImportStatements.PutEmail.With(row.Person, email)] : Array.Empty<Call>(),
            ]);
            bases.AddRange(VoteBaseChange.ListForMember(found.History, [.. rows], directory, now, firstLists));
            if (found.Known.Record.Cell != row.Record.Cell)
                moved.Add(row.Person);
            written++;
        }
        await UpdateCardNumbersAsync(transaction, import, holders => HeldNumbers.BuildNewRecordCalls(holders, now));
        await NewAddresses.UpdateOutboxAsync(transaction, clock);
        // the reference data caches the groups of namesakes, which this list may have changed
        await transaction.WriteAsync([Rules.ReferenceDataCache.BuildInvalidateCall()]);
        var ended = EndedPosts(import, directory, moved);
        await transaction.WriteAsync([.. ended.Select(post => ImportStatements.SetPostEnd.With(post.Id, post.To))]);
        var after =
            ended.Length == 0
                ? withCells
                : directory.With(
                    posts: directory.AllPosts.Select(post =>
                        ended.FirstOrDefault(endedPost => endedPost.Id == post.Id) ?? post
                    )
                );
        return new(new(written, conflicts, [.. ended.Select(post => post.Id)]), after)
        {
            Bases = VoteBaseChange.Earliest(bases),
        };
    }

    public async Task<ImportWritten> UndoAsync(
        ITransaction transaction,
        Import import,
        int act,
        OrganisationDirectory directory
    )
    {
        var now = clock.Now;
        var cause = RegisterRows.CauseOf(act);
        var importCause = RegisterRows.CauseOf(import.ConfirmedAct!.Value);
        var confirmedAt = await transaction.OneAsync(
            ImportStatements.ReadAuditEntryTime.With(import.ConfirmedAct),
            row => row.Instant(0)
        );
        await transaction.WriteAsync([
            ImportStatements.KeepPeople.With(import.Number, confirmedAt, import.ConfirmedAct, importCause),
        ]);
        var firstLists = await FirstListsAsync(transaction, import);
        var bases = await BasesOfAsync(
            transaction,
            ImportStatements.ReadLeavingPeople.With(import.Number),
            directory,
            firstLists
        );
        var undoneCount = (
            await transaction.WriteAsync([
                ImportStatements.MarkPeopleOut.With(import.Number),
                ImportStatements.ReleaseNumbers.With(import.Number),
            ])
        )[0];
        await EndHistoriesAsync(transaction, import, now, cause, importCause);
        var loader = new FactLoader(transaction.ReadAsync, now);
        await foreach (var (row, found) in ChangesAsync(transaction, import))
        {
            var rows = FollowedHistory.Undo(found.History, importCause, now, cause);
            var isInvalid = MemberHistory.FaultOf(found.History, rows, rules, now) is not null;
            if (isInvalid || await loader.TakesUsedNumberAsync(found.History, rows))
            {
                await transaction.WriteAsync([ImportStatements.Keep.With(import.Number, row.Number)]);
                continue;
            }
            var email = row.Remarks.Changes.FirstOrDefault(change => change.Field == LineComparison.Email);
            await transaction.WriteAsync([
                .. RegisterRows.BuildCalls(found.History, rows, directory, now),
                .. email is null ? Array.Empty<Call>() : [ImportStatements.PutEmail.With(row.Person, email.Old)],
            ]);
            bases.AddRange(VoteBaseChange.ListForMember(found.History, [.. rows], directory, now, firstLists));
            undoneCount++;
        }
        await transaction.WriteAsync([ImportStatements.AnnulCards.With(import.Number, importCause)]);
        await UpdateCardNumbersAsync(transaction, import, HeldNumbers.BuildRestoredRecordCalls);
        var keptNames = await transaction.ListAsync(ImportStatements.ReadKeptNames.With(import.Number), row =>
            row.Text(0)
        );
        await NewAddresses.UpdateOutboxAsync(transaction, clock);
        // the reference data caches the groups of namesakes, which this list may have changed
        await transaction.WriteAsync([Rules.ReferenceDataCache.BuildInvalidateCall()]);
        // restore the posts that ended because somebody moved, unless they were changed since
        var posts = import.Outcome!.Posts.IsDefaultOrEmpty
            ? []
            : directory
                .AllPosts.Where(post => import.Outcome.Posts.Contains(post.Id) && post.To == import.AsOf.AddDays(-1))
                .ToArray();
        await transaction.WriteAsync([.. posts.Select(post => ImportStatements.SetPostEnd.With(post.Id, null))]);
        var after =
            posts.Length == 0
                ? null
                : directory.With(
                    posts: directory.AllPosts.Select(post => posts.Contains(post) ? post with { To = null } : post)
                );
        after = await NewCellStore.UndoAsync(transaction, import, after ?? directory) ?? after;
        return new(import.Outcome.AfterUndo(undoneCount, keptNames), after) { Bases = VoteBaseChange.Earliest(bases) };
    }

    private static async Task<FirstLists> FirstListsAsync(ITransaction transaction, Import import)
    {
        var cells = await transaction.ListAsync(ImportStatements.CellsOfPeople.With(import.Number), row =>
            row.Organisation(0)
        );
        return await FirstLists.ReadAsync(transaction, cells);
    }

    /// <summary>
    /// Returns the vote bases that change when these people are added or removed. Their records are read from the lines
    /// of the import.
    /// </summary>
    private async Task<List<VoteBaseChange>> BasesOfAsync(
        ITransaction transaction,
        Call people,
        OrganisationDirectory directory,
        FirstLists firstLists
    )
    {
        var now = clock.Now;
        var byCell = new Dictionary<OrganisationId, VoteBaseChange>();
        await transaction.ReadAsync(new Query(people, KeepEarliestChange));
        return [.. byCell.Values.OrderBy(change => change.Organisation.Value)];

        // a province's list is long, and one change is enough for a cell
        void KeepEarliestChange(Row row)
        {
            var from = row.Day(1);
            if (byCell.TryGetValue(row.Organisation(0), out var known) && known.From <= from)
                return;
            var historyRow = new MemberRow(MemberJson.Read(row.DecryptedText(2)), from, null, now, Cause: "");
            foreach (var change in VoteBaseChange.ListForMember([], [historyRow], directory, now, firstLists))
                if (known is null || change.From < known.From)
                    byCell[historyRow.Cell] = change;
        }
    }

    /// <summary>Ends the histories that the import began. SQL cannot change an encrypted record, so those pass through the program.</summary>
    private async Task EndHistoriesAsync(
        ITransaction transaction,
        Import import,
        Instant now,
        string cause,
        string importCause
    )
    {
        if (!database.Cipher.IsOn)
        {
            await transaction.WriteAsync([ImportStatements.EndHistories.With(import.Number, now, cause, importCause)]);
            return;
        }
        var people = await transaction.ListAsync(ImportStatements.ReadPeopleToRemove.With(import.Number), row =>
            row.Person(0)
        );
        foreach (var block in people.Chunk(BlockSize))
        {
            var rows = new List<MemberRow>();
            await transaction.ReadAsync([
                .. StepStatements.ReadHistories.BuildQueries(block, row => rows.Add(MemberJson.Read(row))),
            ]);
            await transaction.WriteAsync([
                .. rows.Where(row => row.Cause == importCause).Select(AsRemoved).Select(RegisterRows.MemberCall),
            ]);
        }

        MemberRow AsRemoved(MemberRow row) =>
            row with
            {
                Record = row.Record.IsMember ? row.Record with { State = MemberStates.Out } : row.Record,
                RecordedAt = now,
                Cause = cause,
            };
    }

    /// <summary>
    /// Sets aside the lines of people who were changed or added after the preview, because the officer has not seen that data.
    /// </summary>
    private static async Task<int> MarkConflictsAsync(
        ITransaction transaction,
        Import import,
        OrganisationDirectory directory
    )
    {
        var lastRowId = 0L;
        var conflicts = new Dictionary<int, LineRemarks>();
        var cells = new HashSet<OrganisationId>();
        await transaction.ReadAsync(
            new Query(ImportStatements.LastMemberRow.With(), row => lastRowId = row.Long(0)),
            new Query(ImportStatements.Cells.With(import.Number), row => cells.Add(row.Organisation(0)))
        );
        if (lastRowId > import.Seen)
        {
            await transaction.ReadAsync(
                new Query(ImportStatements.ChangedSincePreview.With(import.Number), row =>
                    conflicts[row.Int(0)] = ChangedSincePreview
                )
            );
            var newcomers = new CandidatePeople(transaction.ReadAsync, import.AsOf);
            await newcomers.AddWrittenAfterAsync(import.Seen);
            await transaction.ReadAsync(new Query(ImportStatements.NewPeople.With(import.Number), row =>
                {
                    KnownDay? born = row.DayOrNull(2) is { } day ? new KnownDay(day, (KnownPart)row.Int(3)) : null;
                    var keys = PersonNumbers.Keys(
                        row.Text(1),
                        born,
                        null,
                        row.LongOrNull(4) ?? 0,
                        row.LongOrNull(5) ?? 0
                    );
                    if (newcomers.Known.Find(row.Int(0), keys, [row.Organisation(6)]).By != FoundBy.Nobody)
                        conflicts[row.Int(0)] = ChangedSincePreview;
                }));
        }
        var dissolvedCells = cells.Where(cell => directory.Find(cell)?.Exists(import.AsOf) != true).ToArray();
        var affectedRows = await transaction.WriteAsync([
            .. conflicts.Select(pair =>
                ImportStatements.MarkConflict.With(
                    import.Number,
                    pair.Key,
                    Concealed.Text(ImportJson.Write(pair.Value))
                )
            ),
            .. dissolvedCells.Select(cell =>
                ImportStatements.MarkCellConflict.With(import.Number, cell, Concealed.Text(ImportJson.Write(CellGone)))
            ),
        ]);
        return affectedRows.Sum();
    }

    /// <summary>
    /// Checks the rules again, because a preview may be days old, and sets aside the lines that they refuse. New people
    /// get their member
    /// numbers. Returns how many lines were set aside.
    /// </summary>
    private async Task<int> ClaimNumbersAsync(ITransaction transaction, Import import, Instant now)
    {
        var conflicts = 0;
        var loader = new FactLoader(transaction.ReadAsync, now);
        var numbersInList = new HashSet<(string Kind, string Number)>();
        await foreach (var block in BlocksAsync(transaction, ImportStatements.Lines, import))
        {
            var known = block.Where(row => !row.IsNew).Select(row => row.Person);
            var found = await people.FindAsync(known, import.AsOf, transaction.ReadAsync);
            var numbers = block.Select(row => HeldNumbers.KeyOf(row.Record)).OfType<string>();
            var holders = await HeldNumbers.HoldersAsync(transaction.ReadAsync, HeldNumbers.MemberKind, numbers);
            var cards = block.Select(row => row.Card).OfType<string>();
            var cardHolders = await HeldNumbers.HoldersAsync(transaction.ReadAsync, RecordKinds.Card, cards);
            var calls = new List<Call>();
            foreach (var row in block)
            {
                var remarks = await RefusalOfAsync(row, found.GetValueOrDefault(row.Person), holders)
                    ?? RefusalOfCard(row, cardHolders);
                if (remarks is not null)
                {
                    calls.Add(
                        ImportStatements.MarkConflict.With(
                            import.Number,
                            row.Number,
                            Concealed.Text(ImportJson.Write(remarks))
                        )
                    );
                    conflicts++;
                }
                else if (row.IsNew)
                {
                    calls.AddRange(HeldNumbers.BuildMemberChangeCalls(null, row.Record));
                }
            }
            await transaction.WriteAsync(calls);
        }
        return conflicts;

        async Task<LineRemarks?> RefusalOfAsync(
            WrittenLine row,
            FoundInRegister? found,
            ILookup<string, PersonId> holders
        )
        {
            var history = found?.History ?? [];
            ImmutableArray<MemberRow> added = found is null
                ? [new(row.Record, import.AsOf, null, now, Cause: "")]
                : FollowedHistory.ApplyFrom(history, found.Known.Record, row.Record, import.AsOf, now, cause: "");
            var fault = found is null
                ? rules.FaultsOf(null, row.Record).FirstOrDefault()
                : MemberHistory.FaultOf(history, added, rules, now);
            if (fault is not null)
                return new([], fault.Sentence);
            var after = MemberHistory.Final([.. history, .. added])!;
            if (MemberNumberRule.NewNumberOf(MemberHistory.Final(history), after) is null)
                return null;
            var key = HeldNumbers.KeyOf(after)!;
            var mayBeHeld = holders.Contains(key) || key != HeldNumbers.KeyOf(row.Record);
            var isTaken = mayBeHeld && await loader.TakesUsedNumberAsync(history, added);
            return isTaken || !numbersInList.Add((HeldNumbers.MemberKind, key)) ? NumberTaken : null;
        }

        LineRemarks? RefusalOfCard(WrittenLine row, ILookup<string, PersonId> holders) =>
            row.Card is { } card
            && !holders[card].Contains(row.Person)
            && (holders.Contains(card) || !numbersInList.Add((RecordKinds.Card, card)))
                ? CardTaken
                : null;
    }

    private static async Task UpdateCardNumbersAsync(
        ITransaction transaction,
        Import import,
        Func<IReadOnlyCollection<PersonId>, IEnumerable<Call>> buildCalls
    )
    {
        var holders = await transaction.ListAsync(ImportStatements.ReadCardHolders.With(import.Number), row =>
            row.Person(0)
        );
        foreach (var block in holders.Chunk(ManyStatement.MaxKeys))
            await transaction.WriteAsync([.. buildCalls(block)]);
    }

    private async IAsyncEnumerable<(WrittenLine Row, FoundInRegister Found)> ChangesAsync(
        ITransaction transaction,
        Import import
    )
    {
        await foreach (var block in BlocksAsync(transaction, ImportStatements.Changes, import))
        {
            var found = await people.FindAsync(block.Select(row => row.Person), import.AsOf, transaction.ReadAsync);
            foreach (var row in block)
                yield return (row, found[row.Person]);
        }
    }

    private static async IAsyncEnumerable<List<WrittenLine>> BlocksAsync(
        ITransaction transaction,
        Statement statement,
        Import import
    )
    {
        for (var last = 0; ; )
        {
            var block = await transaction.ListAsync(statement.With(import.Number, last, BlockSize), WrittenLine.Read);
            if (block.Count == 0)
                yield break;
            yield return block;
            last = block[^1].Number;
        }
    }

    /// <summary>Returns the posts that end because their holders leave the cell, as the user has answered.</summary>
    private static Position[] EndedPosts(Import import, OrganisationDirectory directory, HashSet<PersonId> moved) =>
        [
            .. from question in import.Head?.Posts ?? []
            where import.Answers.GetValueOrDefault(question.Id) == "end"
            let id = int.Parse(question.Id["post/".Length..], CultureInfo.InvariantCulture)
            from post in directory.AllPosts
            where post.Id == id && post.To is null && moved.Contains(post.Person)
            select post with
            {
                To = import.AsOf.AddDays(-1) is var last && last >= post.From ? last : post.From.AddDays(-1),
            },
        ];

    /// <param name="Card">the card's number, if the line writes a card</param>
    /// <param name="IsNew">the register does not know the person</param>
    private sealed record WrittenLine(
        int Number,
        PersonId Person,
        MemberRecord Record,
        string? Email,
        LineRemarks Remarks,
        string? Card,
        bool IsNew
    )
    {
        public static WrittenLine Read(Row row) =>
            new(
                row.Int(0),
                row.Person(1),
                MemberJson.Read(row.DecryptedText(2)),
                row.TextOrNull(3),
                LineRemarks.Read(row.DecryptedTextOrNull(4)),
                row.TextOrNull(5) is { } card ? RegisterPeople.CardNumberOf(card) : null,
                IsNew: row.IsNull(6)
            );
    }
}
