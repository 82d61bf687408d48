using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Encryption;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Api.Storage.Reports;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>
/// Turns a backup into a copy for trying the program out. It removes restricted cases with their register rows, files, emails and numbers.
/// Nothing in the copy gives access to the real installation. The file is rewritten, so that no page keeps deleted data.
/// </summary>
internal static class TestCopy
{
    /// <summary>Tells a restore that this file is a test copy, which is not used for real work.</summary>
    public const string Setting = "test-copy";

    private static readonly string RestrictedCases =
        $"(select id from {CaseRows.ForSystem} where {ByClass.NeedToKnow})";

    // a row of the register names the entry that caused it: "0193f0c1-…/12"
    private const string CaseOfCause = "substr(replace(cause, '-', ''), 1, 32)";

    private static readonly string IsOfRestrictedCase =
        $"{CaseOfCause} in (select lower(hex(id)) from {CaseRows.ForSystem} where {ByClass.NeedToKnow})";

    // an uploaded file that no step has linked yet may belong to a restricted case
    private static readonly string FilesToDelete =
        $"(select id from files where case_id in {RestrictedCases} or (case_id is null and id not in (select file from imports where file is not null) and id not in (select file from papers where file is not null) and id not in (select id from regulations)))";

    private static readonly string[] CredentialResets =
    [
        "update accounts set password_hash = null, one_time = true, one_time_until = null, issuer = null, sub = null",
        "update accounts set totp_secret = null, totp_step = null, recovery_hashes = null",
        "update accounts set recovery_address = null, unconfirmed = null",
        "update mail_choices set phone = null",
        "update webhook_outbox set state = 'dropped' where state <> 'delivered'",
        // with this key and these hashes, anybody finds personal numbers by trying them all
        $"delete from settings where name = '{PersonNumbers.Setting}'",
        "update records set personal_key = null, card_key = null",
        "update import_rows set personal_key = null, card_key = null",
    ];

    // These statements need decrypted rows. They run after the restricted cases are deleted.
    private static readonly string[] HistoryRedactions =
    [
        // an expelled person becomes "out", which is the state that everybody may see
        $"update persons set state = '{MemberStates.Out}' where state = '{MemberStates.Expelled}'",
        $"""
            update member_rows set state = '{MemberStates.Out}', record = json_remove(json_set(record, '$.state', '{MemberStates.Out}'), '$.exitDecisionNo')
            where json_extract(record, '$.state') = '{MemberStates.Expelled}'
            """,
        // other effects of a decision on a member stay, or the cell would be counted wrongly; only their cause is hidden
        $"update member_rows set cause = 'import' where cause like '%/%' and {CaseOfCause} not in (select lower(hex(id)) from {CaseRows.ForSystem})",
    ];

    public static async Task MakeAsync(string file, DatabaseKey key, CancellationToken cancel)
    {
        var workFile = $"{file}.{Path.GetRandomFileName()}";
        File.Move(file, workFile);
        try
        {
            await using var copy = new SqliteStore(workFile);
            await copy.WriteAsync(
                [.. Deletions(copy).Concat(CredentialResets).Select(sql => new Statement(sql).With())],
                cancel
            );
            await SignInKeys.ReplaceAsync(copy, cancel);
            await new SettingStore(copy).SetAsync(Setting, "yes", cancel);
            await new DatabaseEncryption(copy, key).DecryptAsync(cancel);
            await copy.WriteAsync([.. HistoryRedactions.Select(sql => new Statement(sql).With())], cancel);
            // the indexes may lag behind a case that has become restricted
            await copy.WriteAsync([.. SearchQueue.BuildClearCalls(copy), .. ReportIndexer.ClearCalls], cancel);
            await using (File.Open(file, Backups.OwnerOnly(FileMode.Create))) { }
            await copy.SaveAsync(file, cancel);
        }
        finally
        {
            Backups.DeleteSqliteFiles(workFile);
        }
    }

    private static IEnumerable<string> Deletions(SqliteStore copy)
    {
        yield return $"delete from file_parts where file_id in {FilesToDelete}";
        yield return $"delete from files where id in {FilesToDelete}";
        // a sanction that was entered by hand or imported is as confidential as one that a case has written
        yield return $"delete from records where kind = '{RecordKinds.Sanction}' or {IsOfRestrictedCase}";
        yield return $"delete from settings where name like '{RestrictedFaultStore.SettingPrefix}%'";
        yield return $"""
            delete from case_numbers where exists (select 1 from {CaseRows.ForSystem} c where c.{ByClass.NeedToKnow} and c.number like case_numbers.prefix || '%')
            and not exists (select 1 from {CaseRows.ForSystem} c where c.{ByClass.Unrestricted} and c.number like case_numbers.prefix || '%')
            """;
        yield return $"delete from outbox where case_id is null and {ByClass.NeedToKnow}";
        using var db = copy.Open();
        foreach (var table in db.Model.GetEntityTypes().Where(table => table.ClrType != typeof(CaseRow)))
        foreach (
            var column in table
                .GetProperties()
                .Where(column => (Nullable.GetUnderlyingType(column.ClrType) ?? column.ClrType) == typeof(CaseId))
        )
            yield return $"delete from {table.GetTableName()} where \"{column.GetColumnName()}\" in {RestrictedCases}";
        // nobody has a password in the copy, so it begins with one administrator again
        yield return "delete from access_requests";
        yield return "delete from looks";
        yield return $"delete from case_numbers where prefix = '{AccessLog.Counter}'";
        // the daily anchors seal data that is removed here; the next anchor starts a new chain
        yield return "delete from anchors";
        yield return $"delete from {CaseRows.ForSystem} where {ByClass.NeedToKnow}";
    }
}
