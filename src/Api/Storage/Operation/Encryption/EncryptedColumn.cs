using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Schema;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Operation.Encryption;

/// <summary>A column whose store passes every value through the <see cref="DataCipher"/>. It must be in <see cref="All"/>, or a change of the key misses it.</summary>
/// <param name="Id">the primary key of the table</param>
internal sealed record EncryptedColumn(string Table, string Name, Column Type, (string Name, Column Type)[] Id)
{
    /// <summary>Parts of files are the largest values. This number of them takes 50 MB.</summary>
    private const int RowsAtOnce = 200;

    /// <summary>Keys, and what people have written into cases.</summary>
    public static readonly EncryptedColumn[] ContentColumns =
    [
        new("settings", "value", Str, [("name", Str)])
        {
            Filter =
                $"name in ('{SignInKeys.TokenKeySetting}', '{SettingStore.SubjectKeySetting}', '{PersonNumbers.Setting}')",
        },
        new("data_protection_keys", "xml", Str, [("name", Str)]),
        new("accounts", "totp_secret", Str, [("user_name", Str)]),
        new("sessions", "id_token", Str, [("id", Str)]),
        new(CaseRows.ForSystem, "state", Bytes, [("id", Case)]),
        new("case_events", "payload", Bytes, [("case_id", Case), ("number", Int)]),
        new("frozen_papers", "content", Bytes, [("case_id", Case), ("paper", Str), ("listed", Int)]),
        new("signing_requests", "content", Str, [("id", Str)]),
        new("signed_files", "content", Bytes, [("paper", Str), ("id", Str)]),
        new("drafts", "data", Str, [("case_id", Case), ("item", Int), ("person", Int)]),
        new("sheet_drafts", "data", Str, [("person", Int), ("sheet_group", Str)]),
        new("file_parts", "content", Bytes, [("file_id", Str), ("number", Int)]),
        new("saved_views", "content", Str, [("id", Str)]),
        // A brief holds figures from the forms of cases.
        new("outbox", "model", Str, [("id", Long)]) { Filter = $"kind = '{MailKinds.Brief}' and model is not null" },
        // This is the hash of a posted form. It would confirm a guess of what was typed.
        new("idempotency", "body", Bytes, [("request", Bytes)]),
    ];

    public static IEnumerable<EncryptedColumn> All => ContentColumns.Concat(PersonalColumns.All);

    /// <summary>How a stored value changes from one cipher to another.</summary>
    public Func<StoredValue, DataCipher, DataCipher, object> Rewrite { get; init; } = Reencrypt;

    /// <summary>The rows that hold a value to encrypt.</summary>
    public string Filter { get; init; } = $"{Name} is not null";

    public sealed record StoredValue(object[] Id, object Value);

    /// <summary>Decrypts every value with one cipher and encrypts it with the other.</summary>
    public async Task RewriteAsync(ITransaction transaction, DataCipher from, DataCipher to)
    {
        var id = string.Join(", ", Id.Select(part => part.Name));
        var idParameters = string.Join(", ", Id.Select((_, index) => $"${index + 1}"));
        Column[] idTypes = [.. Id.Select(part => part.Type)];
        var select = $"select {id}, {Name} from {Table} where {Filter}";
        var order = $"order by {id} limit {RowsAtOnce}";
        var readFirst = new Statement($"{select} {order}") { IsLong = true };
        var readNext = new Statement($"{select} and ({id}) > ({idParameters}) {order}", idTypes) { IsLong = true };
        // The old value is compared, so that nothing is overwritten if a host still runs.
        var replace = new Statement(
            $"update {Table} set {Name} = ${Id.Length + 2} where ({id}) = ({idParameters}) and {Name} = ${Id.Length + 1}",
            [.. idTypes, Type, Type]
        );

        var rows = await transaction.ListAsync(readFirst.With(), Read);
        while (rows.Count > 0)
        {
            var updates = rows.Select(row => replace.With([.. row.Id, row.Value, Rewrite(row, from, to)]));
            await transaction.WriteAsync([.. updates]);
            rows = await transaction.ListAsync(readNext.With(rows[^1].Id), Read);
        }
    }

    private StoredValue Read(Row row) =>
        new([.. Id.Select((part, index) => row.Value(index, part.Type))], row.Value(Id.Length, Type));

    private static object Reencrypt(StoredValue row, DataCipher from, DataCipher to) =>
        row.Value is string text ? to.Encrypt(from.Decrypt(text)) : to.Encrypt(from.Decrypt((byte[])row.Value));
}
