using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <summary>The people and open cases of an organisation, as counted before the organisation is edited.</summary>
/// <param name="Others">applicants and sympathisers</param>
/// <param name="VisibleCases">the open cases that are not restricted; only this count is ever shown</param>
public readonly record struct OrganisationContents(int Members, int Others, int OpenCases, int VisibleCases);

/// <summary>The queries that are needed to check a manual edit of the register.</summary>
public static class RegisterEditStore
{
    // sub-cases are ignored: a campaign opens them for everybody, and they follow the register
    private static readonly Statement OpenCaseOf = new(
        $"select number from {CaseRows.ForAnybody} c where subject_person = $1:int and parent is null and status in ('running', 'suspended') order by opened_at limit 1"
    );

    // the number of restricted cases is never shown
    private static readonly Statement OpenCasesAt = new(
        $"select count(*), coalesce(sum(case when {ByClass.Unrestricted} then 1 else 0 end), 0) from {CaseRows.ForSystem} where organisation = $1:int and status in ('running', 'suspended')"
    );
    private static readonly Statement SameName = new(
        "select id, name, birth_date, birth_known, state from persons where search = $1:text order by id"
    );

    /// <summary>Returns the people in the register who have this name and were born on this day.</summary>
    public static async Task<List<(PersonId Id, string State)>> FindByNameAndBirthAsync(
        ITransaction transaction,
        string name,
        KnownDay born
    )
    {
        var same = new List<(PersonId, string)>();
        await transaction.ReadAsync(new Query(SameName.With(TextFolding.Fold(name)), row =>
            {
                if (
                    row.DayOrNull(2) is { } first
                    && MemberActs.IsSamePerson(name, born, row.Text(1), new KnownDay(first, (KnownPart)row.Int(3)))
                )
                    same.Add((row.Person(0), row.Text(4)));
            }));
        return same;
    }

    /// <summary>The number of the oldest open case about a person that is not restricted.</summary>
    public static async Task<string?> OpenCaseAsync(ITransaction transaction, PersonId person) =>
        (await transaction.ListAsync(OpenCaseOf.With(person), row => row.Text(0))).FirstOrDefault();

    /// <summary>Whether a restricted case about a person is open.</summary>
    public static async Task<bool> IsUnderReviewAsync(ITransaction transaction, PersonId person) =>
        (await transaction.ListAsync(StepStatements.ReadRestricted.With(Concealed.Alias(person)), _ => true)).Count > 0;

    public static async Task<PersonId> TakePersonIdAsync(ITransaction transaction) =>
        (
            await transaction.ListAsync(StepStatements.TakePersonId.With(), row => new PersonId(
                int.Parse(row.Text(0), CultureInfo.InvariantCulture)
            ))
        ).Single();

    /// <summary>How many members a cell counts on a past day or on any later one.</summary>
    public static async Task<int> CountMembersSinceAsync(
        FactLoader loader,
        OrganisationId cell,
        DateOnly day,
        Instant now
    )
    {
        var members = 0;
        foreach (var person in await loader.PeopleAtAsync(cell, day))
            if (MemberHistory.IsCountedSince(await loader.HistoryAsync(person), cell, day, now))
                members++;
        return members;
    }

    /// <summary>The history of each person who holds or held a post in the organisation.</summary>
    public static async Task<ImmutableArray<MemberRow>> RowsOfHoldersAsync(
        FactLoader loader,
        OrganisationId organisation,
        OrganisationDirectory directory
    )
    {
        var posts = directory.AllPosts.Where(post => post.Organisation == organisation);
        var rows = ImmutableArray.CreateBuilder<MemberRow>();
        foreach (var holder in posts.Select(post => post.Person).Distinct())
            rows.AddRange(await loader.HistoryAsync(holder));
        return rows.ToImmutable();
    }

    public static async Task<OrganisationContents> ContentsAsync(
        ITransaction transaction,
        OrganisationId organisation,
        DateOnly on
    )
    {
        var members = 0;
        var others = 0;
        var open = 0;
        var visible = 0;
        await transaction.ReadAsync(
            new(OpenCasesAt.With(organisation), row => (open, visible) = ((int)row.Long(0), (int)row.Long(1))),
            new(StepStatements.ReadRoll.With(organisation, on), row =>
            {
                var person = MemberJson.Read(row.DecryptedText(0));
                if (person.IsMember)
                    members++;
                else if (person.State is MemberStates.Applicant or MemberStates.Sympathiser)
                    others++;
            })
        );
        return new(members, others, open, visible);
    }
}
