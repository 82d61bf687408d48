using Procedures.Api.Storage.Database;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Register;

/// <summary>A correction of the register that somebody has proposed.</summary>
/// <param name="State">open, accepted or declined</param>
public sealed record StoredProposal(
    long Id,
    PersonId Person,
    string Name,
    OrganisationId Cell,
    string Words,
    MemberAct Act,
    PersonId By,
    string ByName,
    Instant At,
    string State,
    string? AnsweredBy,
    string? Answer
);

[Singleton]
public sealed class ProposalStore(IDatabase database)
{
    private const string Columns =
        "select r.id, r.person, p.name, r.organisation, r.words, r.act, r.proposed_by, r.proposed_by_name, r.at, r.state, r.answered_by_name, r.answer from proposals r join persons p on p.id = r.person";

    // an identical open proposal is not added twice
    private static readonly Statement Add = new(
        """
        insert into proposals (at, proposed_by, proposed_by_name, person, organisation, act, words, state) select $1:long, $2:int, $3:text, $4:int, $5:int, $6:text, $7:text, 'open'
        where not exists (select 1 from proposals where person = $4 and organisation = $5 and words = $7 and state = 'open')
        """
    );
    private static readonly Statement ReadOpen = new($"{Columns} where r.state = 'open' order by r.id");
    private static readonly Statement ReadAboutPerson = new(
        $"{Columns} where r.person = $1:int and (r.state = 'open' or r.proposed_by = $2:int) order by r.id desc"
    );
    private static readonly Statement ReadOne = new("select act, organisation from proposals where id = $1:long");
    private static readonly Statement ReadProposer = new("select proposed_by from proposals where id = $1:long");
    private static readonly Statement HasAnswer = new("select 1 from proposals where id = $1:long and state <> 'open'");
    private static readonly Statement Answer = new(
        "update proposals set state = $2:text, answered_at = $3:long, answered_by = $4:int, answered_by_name = $5:text, answer = $6:text where id = $1:long and state = 'open'"
    );

    public Task AddAsync(MemberAct act, OrganisationId cell, string words, PersonId by, string byName, Instant now) =>
        database.WriteAsync([
            Add.With(
                now,
                by,
                byName,
                act.Person,
                cell,
                Concealed.Text(JsonSerializer.Serialize<RegisterAct>(act, CaseJson.Options)),
                Concealed.Repeatable(words)
            ),
        ]);

    /// <summary>Returns the open proposals, the oldest first.</summary>
    public Task<List<StoredProposal>> UnansweredAsync() => database.ListAsync(ReadOpen.With(), Read);

    /// <summary>Returns the proposals about a person that are open or were made by <paramref name="proposedBy"/>, the latest first.</summary>
    public Task<List<StoredProposal>> AboutAsync(PersonId person, PersonId proposedBy) =>
        database.ListAsync(ReadAboutPerson.With(person, proposedBy), Read);

    public async Task<(MemberAct Act, OrganisationId Cell)?> FindAsync(long proposal) =>
        await database.ListAsync(ReadOne.With(proposal), row => (ActOf(row.DecryptedText(0)), row.Organisation(1)))
            is [var found]
            ? found
            : null;

    /// <returns>false when somebody has answered it already</returns>
    public async Task<bool> DeclineAsync(long proposal, string? reason, PersonId by, string byName, Instant now) =>
        await database.TryWriteAsync(Answer.With(proposal, "declined", now, by, byName, reason));

    public static Task<PersonId> ProposerAsync(ITransaction transaction, long proposal) =>
        transaction.OneAsync(ReadProposer.With(proposal), row => row.Person(0));

    public static Query BuildHasAnswerQuery(long proposal, Action onAnswered) =>
        new(HasAnswer.With(proposal), _ => onAnswered());

    public static Call BuildAcceptCall(long proposal, PersonId by, string byName, Instant now) =>
        Answer.With(proposal, "accepted", now, by, byName, null);

    private static StoredProposal Read(Row row) =>
        new(
            row.Long(0),
            row.Person(1),
            row.Text(2),
            row.Organisation(3),
            row.DecryptedText(4),
            ActOf(row.DecryptedText(5)),
            row.Person(6),
            row.Text(7),
            row.Instant(8),
            row.Text(9),
            row.TextOrNull(10),
            row.TextOrNull(11)
        );

    private static MemberAct ActOf(string json) =>
        (MemberAct)JsonSerializer.Deserialize<RegisterAct>(json, CaseJson.Options)!;
}
