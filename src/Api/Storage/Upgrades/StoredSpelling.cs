using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Upgrades;

/// <summary>
/// Recomputes what the database stores in normalised spelling: search columns, the sort order of people, the keys of open cases. This runs
/// before the first request if the rules of normalisation have changed. An interrupted run is repeated, and two hosts may run it at once.
/// </summary>
internal sealed class StoredSpelling(IDatabase database, SettingStore settings)
{
    /// <summary>Increase it when <see cref="TextFolding"/>, <see cref="NameOrder"/> or <see cref="SubjectKeys"/> changes.</summary>
    private const string RulesVersion = "5";
    private const string SettingName = "spelling";
    private const int BlockSize = 2000;

    private static readonly Statement Persons = new(
        "select id, name, search, sorted from persons where id > $1:int order by id limit $2:int"
    );
    private static readonly Statement PutPerson = new(
        "update persons set search = $2:text, sorted = $3:text where id = $1:int"
    );
    private static readonly Statement Organisations = new("select id, name, name_en, code, search from organisations");
    private static readonly Statement PutOrganisation = new(
        "update organisations set search = $2:text where id = $1:int"
    );

    // the subject of an open case comes from its first entry: later corrections change forms, not the key
    private static readonly Statement Cases = new(
        $"""
        select c.id, c.number, c.subject_name, c.search, e.payload, c.class from {CaseRows.ForSystem} c
        left join case_events e on e.case_id = c.id and e.number = 1 and c.subject_kind = 'applicant' and c.closed_at is null where c.id > $1:case order by c.id limit $2:int
        """
    );
    private static readonly Statement PutCase = new("update cases set search = $2:text where id = $1:case");

    // a register of papers is searched for parts of words, so only a changed letter matters there
    private static readonly Statement RefoldPapers = new(
        "update papers set search = replace(search, 'ƀ', 'b') where search like '%ƀ%'"
    );

    // two open cases may get the same key, if earlier rules distinguished their people by letters that look the same
    private static readonly Statement AddSubjectKey = new(
        """
        insert into open_subjects (procedure, subject_key, another, case_id)
        select $1:text, $2:bytes, coalesce((select max(another) + 1 from open_subjects where procedure = $1 and subject_key = $2), 0), $3:case
        where not exists (select 1 from open_subjects where procedure = $1 and subject_key = $2 and case_id = $3)
        """
    );

    public async Task RecomputeAsync(CancellationToken cancel)
    {
        if (await settings.GetAsync(SettingName, cancel) == RulesVersion)
            return;
        await RunInBlocksAsync(
            new PersonId(int.MinValue),
            Persons,
            row => row.Person(0),
            row =>
                (TextFolding.Fold(row.Text(1)), NameOrder.GetKey(row.Text(1))) is var (search, sorted)
                && (search != row.Text(2) || sorted != row.Text(3))
                    ? [PutPerson.With(row.Person(0), search, sorted)]
                    : [],
            cancel
        );
        var organisations = new List<Call>();
        await database.ReadAsync(cancel, new Query(Organisations.With(), row =>
            {
                if (
                    TextFolding.Fold($"{row.Text(1)} {row.Text(2)} {row.Text(3)}") is var search
                    && search != row.Text(4)
                )
                    organisations.Add(PutOrganisation.With(row.Int(0), search));
            }));
        if (organisations.Count > 0)
            await database.WriteAsync(organisations, cancel);
        await RunInBlocksAsync(default(CaseId), Cases, row => row.Case(0), BuildCaseUpdateCalls, cancel);
        await database.WriteAsync([RefoldPapers.With()], cancel);
        await settings.SetAsync(SettingName, RulesVersion, cancel);
    }

    private IEnumerable<Call> BuildCaseUpdateCalls(Row row)
    {
        // if the case has a title, the subject's name follows it in the search column
        var beginning = TextFolding.Fold($"{row.Text(1)} {row.DecryptedText(2)}");
        var stored = row.DecryptedText(3);
        var refolded = TextFolding.Fold(stored);
        var search = refolded.StartsWith(beginning, StringComparison.Ordinal) ? refolded : beginning;
        var isRestricted = ((Confidentiality)row.Int(5)).IsNeedToKnow();
        if (search != stored)
            yield return PutCase.With(row.Case(0), database.Cipher.EncryptIf(isRestricted, search));
        // the key from the earlier rules stays until the case is closed; no subject matches it any more
        if (
            row.DecryptedBytesOrNull(4) is { } first
            && CaseJson.ReadEvents(Packed.Open(first)).OfType<CaseOpened>().FirstOrDefault() is { } opened
        )
            yield return AddSubjectKey.With(
                opened.Procedure,
                Concealed.SubjectKey(
                    opened.Procedure,
                    SubjectKeys.Create(opened.Subject, opened.Occasion, settings.SubjectKey)
                ),
                opened.Id
            );
    }

    private async Task RunInBlocksAsync<TId>(
        TId last,
        Statement read,
        Func<Row, TId> idOf,
        Func<Row, IEnumerable<Call>> buildUpdates,
        CancellationToken cancel
    )
        where TId : struct
    {
        for (var rowsInBlock = BlockSize; rowsInBlock == BlockSize; )
        {
            rowsInBlock = 0;
            var calls = new List<Call>();
            var next = last;
            await database.ReadAsync(cancel, new Query(read.With(last, BlockSize), row =>
                {
                    rowsInBlock++;
                    next = idOf(row);
                    calls.AddRange(buildUpdates(row));
                }));
            try
            {
                if (calls.Count > 0)
                    await database.WriteAsync(calls, cancel);
                last = next;
            }
            catch (LostRaceException)
            {
                rowsInBlock = BlockSize; // another host wrote these rows first, so read the same block again
            }
        }
    }
}
