using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Storage.Access.Users;

/// <summary>Where a person's emails and short messages go.</summary>
/// <param name="Phone">"+84912345678"</param>
public sealed record Contact(
    PersonId Person,
    string Name,
    OrganisationId Cell,
    string? Email,
    string? Phone,
    bool HasAccount
);

/// <summary>Keeps email addresses and phone numbers. The caller checks who may read them.</summary>
[Singleton]
public sealed class ContactStore(IDatabase database)
{
    private static readonly ManyStatement ByPeople = new(
        """
        select p.id, p.name, p.cell, p.email, c.phone, (select count(*) from accounts a where a.person = p.id)
        from persons p left join mail_choices c on c.person = p.id where p.id in ($keys:int)
        """
    );
    private static readonly Statement ReadWithoutEmail = new(
        "select distinct a.person from accounts a join persons p on p.id = a.person where a.enabled and p.email is null"
    );
    private static readonly Statement PutEmail = new("update persons set email = $2:text where id = $1:int");
    private static readonly Statement PutPhone = new(
        $"""
        insert into mail_choices (person, rhythm, phone) values ($1:int, '{MailRhythm.Daily.ToId()}', $2:text)
        on conflict (person) do update set phone = $2
        """
    );

    public async Task<Dictionary<PersonId, Contact>> ListAsync(IEnumerable<PersonId> people)
    {
        var found = new Dictionary<PersonId, Contact>();
        var queries = BuildReadQueries(people, found);
        await database.ReadAllAsync(queries);
        return found;
    }

    /// <summary>The people who can sign in and have no email address.</summary>
    public Task<List<PersonId>> UsersWithoutEmailAsync() =>
        database.ListAsync(ReadWithoutEmail.With(), row => row.Person(0));

    internal static Query[] BuildReadQueries(IEnumerable<PersonId> people, Dictionary<PersonId, Contact> into) =>
        [.. ByPeople.BuildQueries(people, row => into[row.Person(0)] = Read(row))];

    internal static Call BuildSetEmailCall(PersonId person, string? email) => PutEmail.With(person, email);

    internal static Call BuildSetPhoneCall(PersonId person, string? phone) => PutPhone.With(person, phone);

    private static Contact Read(Row row) =>
        new(row.Person(0), row.Text(1), row.Organisation(2), row.TextOrNull(3), row.TextOrNull(4), row.Long(5) > 0);
}
