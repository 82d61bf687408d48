using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Encryption;
using Procedures.Api.Storage.Imports;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Api.Storage.Secrecy;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Backup;

/// <summary>
/// Makes of a backup a copy with which people may try the program out: need-to-know cases are not in it, nor what they left in the register, their files, mails and
/// numbers. Nothing in it opens the real installation. The file is written anew, so that no page of it remembers them.
/// </summary>
internal static class TestCopy
{
    private static readonly string These = $"(select id from {CaseRows.ForSystem} where {ByClass.NeedToKnow})";

    // a row of the register names the entry that it came of: "0193f0c1-…/12"
    private static readonly string OfThese =
        $"substr(replace(cause, '-', ''), 1, 32) in (select lower(hex(id)) from {CaseRows.ForSystem} where {ByClass.NeedToKnow})";

    // what somebody has sent and no step has taken yet may belong to one of them
    private static readonly string Files =
        $"(select id from files where case_id in {These} or (case_id is null and id not in (select file from imports where file is not null) and id not in (select file from papers where file is not null)))";

    private static readonly string[] Credentials =
    [
        "update accounts set password_hash = null, one_time = true, one_time_until = null, issuer = null, sub = null",
        "update accounts set totp_secret = null, totp_step = null, recovery_hashes = null",
        "update mail_choices set phone = null",
        "update webhook_outbox set state = 'dropped' where state <> 'delivered'",
        // with this key and these hashes, anybody finds personal numbers by trying them all
        $"delete from settings where name = '{PersonNumbers.Setting}'",
        "update records set personal_key = null, card_key = null",
        "update import_rows set personal_key = null, card_key = null",
    ];

    public static async Task MakeAsync(string file, DatabaseKey key, CancellationToken cancel)
    {
        var whole = $"{file}.{Path.GetRandomFileName()}";
        File.Move(file, whole);
        try
        {
            await using var copy = new SqliteStore(whole);
            await copy.WriteAsync(
                [.. Leaving(copy).Concat(Credentials).Select(sql => new Statement(sql).With())],
                cancel
            );
            await SignInKeys.ReplaceAsync(copy, cancel);
            await new DatabaseEncryption(copy, key).DecryptAsync(cancel);
            await using (File.Open(file, Backups.Private(FileMode.Create))) { }
            await copy.SaveAsync(file, cancel);
        }
        finally
        {
            Backups.Remove(whole);
        }
    }

    private static IEnumerable<string> Leaving(SqliteStore copy)
    {
        yield return $"delete from file_parts where file_id in {Files}";
        yield return $"delete from files where id in {Files}";
        // a sanction that was entered by hand or came with an import is as little for everybody as one that a case has written
        yield return $"delete from records where kind = '{RecordKinds.Sanction}' or {OfThese}";
        yield return $"delete from settings where name like '{RestrictedFaultStore.Key}%'";
        // who was expelled is on no list, as everybody reads it
        yield return $"update persons set state = '{MemberStates.Out}' where state = '{MemberStates.Expelled}'";
        yield return $"update member_rows set state = '{MemberStates.Out}', record = json_remove(json_set(record, '$.state', '{MemberStates.Out}'), '$.exitDecisionNo') where state = '{MemberStates.Expelled}'";
        // the rest of what a decision has made of a member stays, or his cell would be counted wrongly; by what it came about is not said
        yield return $"update member_rows set cause = 'import' where {OfThese}";
        yield return $"""
            delete from case_numbers where exists (select 1 from {CaseRows.ForSystem} c where c.{ByClass.NeedToKnow} and c.number like case_numbers.prefix || '%')
            and not exists (select 1 from {CaseRows.ForSystem} c where c.{ByClass.Open} and c.number like case_numbers.prefix || '%')
            """;
        yield return $"delete from outbox where case_id is null and {ByClass.NeedToKnow}";
        using var db = copy.Open();
        foreach (var table in db.Model.GetEntityTypes().Where(table => table.ClrType != typeof(CaseRow)))
        foreach (
            var column in table
                .GetProperties()
                .Where(column => (Nullable.GetUnderlyingType(column.ClrType) ?? column.ClrType) == typeof(CaseId))
        )
            yield return $"delete from {table.GetTableName()} where \"{column.GetColumnName()}\" in {These}";
        // nobody has a password in the copy, so it begins with one administrator again
        yield return "delete from access_requests";
        yield return "delete from looks";
        yield return $"delete from case_numbers where prefix = '{AccessLog.Counter}'";
        // the daily anchors seal what is not here any more; the next one begins anew
        yield return "delete from anchors";
        yield return $"delete from {CaseRows.ForSystem} where {ByClass.NeedToKnow}";
    }
}
