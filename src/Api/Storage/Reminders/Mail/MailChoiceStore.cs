using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Reminders.Mail;

/// <summary>How often a person gets reminder emails.</summary>
public enum MailRhythm
{
    Daily,
    Weekly,

    /// <summary>Only when a task is due today, or has just become overdue.</summary>
    Urgent,
}

/// <param name="Phone">"+84912345678"; null: the person gets no short messages</param>
public sealed record MailChoice(MailRhythm Rhythm, string? Phone)
{
    public static readonly MailChoice Default = new(MailRhythm.Daily, null);
}

[Singleton]
public sealed class MailChoiceStore(IDatabase database)
{
    private static readonly Statement ReadAll = new("select rhythm, phone, person from mail_choices");
    private static readonly Statement ReadOne = new("select rhythm, phone from mail_choices where person = $1:int");

    private static readonly Statement Put = new(
        "insert into mail_choices (person, rhythm, phone) values ($1:int, $2:text, $3:text) on conflict (person) do update set rhythm = $2, phone = $3"
    );

    public async Task<Dictionary<PersonId, MailChoice>> AllAsync(CancellationToken cancel) =>
        (await database.ListAsync(ReadAll.With(), row => (row.Person(2), Read(row)), cancel)).ToDictionary();

    public async Task<MailChoice> GetAsync(PersonId person) =>
        (await database.ListAsync(ReadOne.With(person), Read)).SingleOrDefault(MailChoice.Default);

    internal static Call BuildSetCall(PersonId person, MailChoice choice) =>
        Put.With(person, choice.Rhythm, choice.Phone);

    private static MailChoice Read(Row row) => new(row.Enum<MailRhythm>(0), row.TextOrNull(1));
}
