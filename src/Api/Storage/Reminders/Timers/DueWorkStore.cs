using System.Runtime.CompilerServices;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Reminders.Timers;

/// <summary>The queries of the host's background jobs. Their results are never shown to users.</summary>
[Singleton]
public sealed class DueWorkStore(IDatabase database)
{
    private const int PageSize = 1_000;

    // if several rows of a person cover the day, the one written last counts
    private const string Everybody = """
        select p.id, r.record from persons p join member_rows r on r.id =
        (select max(n.id) from member_rows n where n.person = p.id and n.valid_from <= $3:day and (n.valid_to is null or n.valid_to >= $3)) where p.id > $1:int
        """;

    private const string WithoutOpenCase =
        $"{Everybody} and not exists (select 1 from {CaseRows.ForSystem} c where c.subject_person = p.id and c.procedure = $2:text and c.status in ('running', 'suspended'))";

    // for a period, other open cases do not matter; $2 is kept so that all these statements have the same parameters
    private static readonly Statement ReadEverybody = new(
        $"{Everybody} and $2:text = '' order by p.id limit {PageSize}"
    );

    private static readonly Statement ReadEverybodyInState = new(
        $"{Everybody} and $2:text = '' and p.state = $4:text order by p.id limit {PageSize}"
    );

    private static readonly Statement ReadMembers = new($"{WithoutOpenCase} order by p.id limit {PageSize}");

    private static readonly Statement ReadMembersInState = new(
        $"{WithoutOpenCase} and p.state = $4:text order by p.id limit {PageSize}"
    );

    // restricted cases store their subjects as negative aliases, which SQL cannot join with the people
    private static readonly Statement ReadAliases = new(
        $"select subject_person from {CaseRows.ForSystem} where subject_person < 0 and procedure = $1:text and status in ('running', 'suspended')"
    );

    private static readonly Statement ReadCasesOf = new(
        $"select id from {CaseRows.ForSystem} where subject_person in ($1:int, $3:int) and procedure || '' = $2:text and {CaseRows.NotDiscarded}"
    );

    /// <summary>Returns, page by page, the people who have no open case of the procedure, with their records of that day.</summary>
    /// <param name="state">only those in this state</param>
    public async IAsyncEnumerable<MemberRecord> MembersWithoutOpenCaseAsync(
        string procedure,
        string? state,
        DateOnly on,
        [EnumeratorCancellation] CancellationToken cancel = default
    )
    {
        HashSet<PersonId> behindAliases =
        [
            .. await database.ListAsync(ReadAliases.With(procedure), row => row.RevealedPerson(0), cancel),
        ];
        await foreach (var member in PagesAsync(Read, cancel))
            if (!behindAliases.Contains(member.Id))
                yield return member;

        Call Read(int after) =>
            state is null
                ? ReadMembers.With(after, procedure, on)
                : ReadMembersInState.With(after, procedure, on, Concealed.State(state));
    }

    /// <summary>Returns the register's people page by page, with their records of that day.</summary>
    /// <param name="state">only those in this state</param>
    public IAsyncEnumerable<MemberRecord> MembersAsync(
        string? state,
        DateOnly on,
        CancellationToken cancel = default
    ) =>
        PagesAsync(
            after =>
                state is null
                    ? ReadEverybody.With(after, "", on)
                    : ReadEverybodyInState.With(after, "", on, Concealed.State(state)),
            cancel
        );

    private async IAsyncEnumerable<MemberRecord> PagesAsync(
        Func<int, Call> read,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var page = new List<MemberRecord>(PageSize);
        var after = 0;
        do
        {
            page.Clear();
            await database.ReadAsync(cancel, new Query(read(after), row =>
                {
                    after = row.Int(0);
                    page.Add(MemberJson.Read(row.DecryptedText(1)));
                }));
            foreach (var record in page)
                yield return record;
        } while (page.Count == PageSize);
    }

    /// <summary>Returns the person's subject data from each of their cases of the procedure, open and closed.</summary>
    public async Task<ImmutableArray<Subject>> SubjectsOfAsync(
        string procedure,
        PersonId person,
        CancellationToken cancel = default
    )
    {
        var cases = await database.ListAsync(
            ReadCasesOf.With(person, procedure, Concealed.Alias(person)),
            row => row.Case(0),
            cancel
        );
        return [.. (await StoredCases.ReadAsync(database.Reader(cancel), cases)).Values.Select(@case => @case.Subject)];
    }

    /// <summary>After many new cases, the database must plan these reads again.</summary>
    public Task UpdateStatisticsAsync(CancellationToken cancel) => database.UpdateStatisticsAsync(cancel);
}
