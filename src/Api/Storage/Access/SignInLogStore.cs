using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Access;

public sealed record PastSignIn(Instant At, SignInOrigin Origin);

/// <summary>Reads the entries of the audit log about signing in.</summary>
[Singleton]
public sealed class SignInLogStore(IDatabase database)
{
    private const string SignIns = $"administration_acts where act = '{SignInActs.SignedIn}'";
    private const string Count = "select count(*) from administration_acts where person = $1:int and act = $2:text";

    private static readonly Statement Latest = new(
        $"select at, other_name, detail from {SignIns} and person = $1:int and number <> $2:int order by number desc limit 1"
    );
    private static readonly Statement CountAll = new(Count);
    private static readonly Statement CountSincePersonSignIn = new(
        $"{Count} and number > coalesce((select max(number) from {SignIns} and person = $1), 0)"
    );
    private static readonly Statement CountSinceAnySignIn = new(
        $"{Count} and number > coalesce((select max(number) from {SignIns}), 0)"
    );

    public Task<PastSignIn?> LatestAsync(PersonId person, int exceptEntry) =>
        database.OneAsync(Latest.With(person, exceptEntry), row => new PastSignIn(
            row.Instant(0),
            new(row.Text(1), row.DecryptedText(2))
        ));

    public Task<long> CountAsync(PersonId person, string act) =>
        database.SingleAsync(CountAll.With(person, act), row => row.Long(0));

    /// <summary>Counts the entries of an act about a person since that person last signed in.</summary>
    /// <param name="person">null counts the entries about nobody, since anybody last signed in</param>
    public static async Task<long> CountSinceSignInAsync(ITransaction transaction, PersonId? person, string act)
    {
        var statement = person is null ? CountSinceAnySignIn : CountSincePersonSignIn;
        var counts = await transaction.ListAsync(statement.With(person.GetValueOrDefault(), act), row => row.Long(0));
        return counts.Single();
    }
}
