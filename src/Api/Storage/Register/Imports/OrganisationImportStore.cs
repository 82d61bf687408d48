using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Storage.Register.Imports;

/// <summary>
/// Writes a list of organisations into the tree, or undoes that, inside the transaction of the officer's action.
/// </summary>
public static class OrganisationImportStore
{
    private static readonly Text ChangedSincePreview = new(
        "Sổ đã thay đổi sau khi xem trước.",
        "The register has changed since the preview."
    );
    private static readonly Statement ReadListed = new(
        "select number, sheet, row, state, line, told from import_rows where import = $1:int and state in ('new', 'changed', 'same') order by number"
    );
    private static readonly Statement SetWritten = new(
        "update import_rows set organisation = $3:int, record = $4:text where import = $1:int and number = $2:int"
    );
    private static readonly Statement ReadWritten = new(
        "select number, state, organisation, record from import_rows where import = $1:int and state in ('new', 'changed') order by number"
    );
    private static readonly Statement Keep = new(
        "update import_rows set kept = true where import = $1:int and number = $2:int"
    );

    // organisations that have been used since: by an ordinary case, people, a post or a change by hand
    private static readonly Statement InUse = new(
        $"""
        select organisation from {CaseRows.ForAnybody} c union select cell from persons where state <> 'out' union select organisation from positions where valid_to is null or valid_to >= valid_from
        union select organisation from administration_acts where organisation is not null and number > $1:int and act not like 'request-%'
        """
    );

    public static async Task<ImportWritten> ConfirmAsync(
        ITransaction transaction,
        Import import,
        OrganisationDirectory directory,
        Instant now
    )
    {
        var rows = await transaction.ListAsync<(
            int Number,
            LinePlace At,
            string State,
            ListedOrganisation Line,
            LineRemarks Remarks
        )>(ReadListed.With(import.Number), row =>
            (
                row.Int(0),
                new(row.Text(1), row.Int(2)),
                row.Text(3),
                ImportJson.Read<ListedOrganisation>(row.DecryptedText(4)),
                LineRemarks.Read(row.DecryptedTextOrNull(5))
            )
        );
        // the tree may have changed since the preview: a line with a different result is set aside, and so is everything below it
        var matched = new OrganisationMatching(
            [.. rows.Select(row => row.Line)],
            directory,
            import.AsOf,
            now
        ).MatchAll();
        var hasConflict = rows.Zip(matched)
            .Select(pair =>
                pair.Second.State.Id() != pair.First.State
                || !pair.Second.Changes.SequenceEqual(pair.First.Remarks.Changes)
            )
            .ToArray();
        SpreadConflictsDown(matched, hasConflict);
        var after = directory.All.ToDictionary(organisation => organisation.Id);
        var calls = new List<Call>();
        for (var index = 0; index < hasConflict.Length; index++)
        {
            if (hasConflict[index])
            {
                var remarks = new LineRemarks([], matched[index].Reason ?? ChangedSincePreview);
                calls.Add(
                    ImportStatements.MarkConflict.With(
                        import.Number,
                        rows[index].Number,
                        Concealed.Text(ImportJson.Write(remarks))
                    )
                );
            }
            else if (matched[index] is { State: RowState.New or RowState.Changed, Organisation: { } organisation })
            {
                calls.Add(
                    SetWritten.With(
                        import.Number,
                        rows[index].Number,
                        organisation.Id,
                        Concealed.Text(
                            after.TryGetValue(organisation.Id, out var previous) ? ImportJson.Write(previous) : null
                        )
                    )
                );
                calls.AddRange(OrganisationRows.BuildCalls(organisation));
                after[organisation.Id] = organisation;
            }
        }
        var written = hasConflict.Zip(rows).Count(pair => !pair.First && pair.Second.State is ("new" or "changed"));
        await transaction.WriteAsync(calls);
        return new(
            new(written, hasConflict.Count(isConflict => isConflict), []),
            WithOrganisations(directory, after.Values)
        );
    }

    /// <summary>A line also conflicts if its parent is new and cannot be written.</summary>
    private static void SpreadConflictsDown(ImmutableArray<MatchedOrganisation> matched, bool[] hasConflict)
    {
        var blockedParents = new HashSet<OrganisationId>();
        for (var foundMore = true; foundMore; )
        {
            foundMore = false;
            for (var index = 0; index < hasConflict.Length; index++)
            {
                if (matched[index] is not { State: RowState.New or RowState.Changed, Organisation: { } organisation })
                    continue;
                hasConflict[index] |= organisation.Parents[^1].Value is { } parent && blockedParents.Contains(parent);
                if (hasConflict[index] && matched[index].State == RowState.New)
                    foundMore |= blockedParents.Add(organisation.Id);
            }
        }
    }

    public static async Task<ImportWritten> UndoAsync(
        ITransaction transaction,
        Import import,
        OrganisationDirectory directory
    )
    {
        var used = await UsedSinceAsync(transaction, import, directory);
        var rows = await transaction.ListAsync(ReadWritten.With(import.Number), row =>
            (
                Number: row.Int(0),
                IsNew: row.Text(1) == "new",
                Id: row.Organisation(2),
                Previous: row.DecryptedTextOrNull(3) is { } previous ? ImportJson.Read<Organisation>(previous) : null
            )
        );
        var after = directory.All.ToDictionary(organisation => organisation.Id);
        var calls = new List<Call>();
        var keptNames = new List<string>();
        var undoneCount = 0;
        foreach (var (number, isNew, id, previous) in rows)
        {
            var organisation = after[id];
            if (isNew ? used.Contains(id) : previous is null)
            {
                keptNames.Add(organisation.Name);
                calls.Add(Keep.With(import.Number, number));
                continue;
            }
            after[id] = isNew
                ? AsRemoved(organisation, import)
                : previous! with
                {
                    FormerNames = organisation.FormerNames,
                };
            calls.AddRange(OrganisationRows.BuildCalls(after[id]));
            undoneCount++;
        }
        await transaction.WriteAsync(calls);
        return new(import.Outcome!.AfterUndo(undoneCount, keptNames), WithOrganisations(directory, after.Values));
    }

    /// <summary>The organisations that an undo must keep, with their ancestors.</summary>
    internal static async Task<HashSet<OrganisationId>> UsedSinceAsync(
        ITransaction transaction,
        Import import,
        OrganisationDirectory directory
    )
    {
        var used = await transaction.ListAsync(InUse.With(import.ConfirmedAct), row => row.Organisation(0));
        var known = used.Where(id => directory.Find(id) is not null);
        return [.. used, .. known.SelectMany(id => directory.AncestorsAt(id, import.AsOf))];
    }

    /// <summary>The organisation as if it had never existed. It frees its code, so the list can be imported again.</summary>
    internal static Organisation AsRemoved(Organisation organisation, Import import) =>
        organisation with
        {
            Dissolved = organisation.Founded.AddDays(-1),
            Code = $"{organisation.Code} (đợt {import.Number})",
        };

    private static OrganisationDirectory WithOrganisations(
        OrganisationDirectory directory,
        IEnumerable<Organisation> all
    ) => new(directory.Version, all, directory.AllPosts, directory.AllAbsences, directory.AllSeats);
}
