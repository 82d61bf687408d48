using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;
using Procedures.Running;
using static Procedures.Api.Storage.Database.Column;
using StoredValue = Procedures.Api.Storage.Operation.Encryption.EncryptedColumn.StoredValue;

namespace Procedures.Api.Storage.Operation.Encryption;

/// <summary>The columns that would tell whom a restricted case is about, who was sanctioned, or somebody's ethnic origin.</summary>
internal static class PersonalColumns
{
    private const string LooksEncrypted = $"like '{DataCipher.TextMark}%'";
    private const string IsSanction = $"kind = '{RecordKinds.Sanction}'";

    private static readonly (string, Column)[] CaseKey = [("id", Case)];
    private static readonly (string, Column)[] AccessGrantKey = [("case_id", Case), ("number", Int)];
    private static readonly (string, Column)[] RowKey = [("id", Long)];
    private static readonly (string, Column)[] ImportLineKey = [("import", Int), ("number", Int)];
    private static readonly (string, Column)[] AuditEntryKey = [("number", Int)];

    private static readonly Func<StoredValue, DataCipher, DataCipher, object> RewriteAlias = (row, from, to) =>
        to.AliasOf(from.PersonBehind(new PersonId((int)row.Value)));

    public static readonly EncryptedColumn[] All =
    [
        new(CaseRows.ForSystem, "subject_person", Int, CaseKey)
        {
            Filter = $"{ByClass.NeedToKnow} and subject_person is not null",
            Rewrite = RewriteAlias,
        },
        new(CaseRows.ForSystem, "subject_name", Str, CaseKey)
        {
            Filter = $"({ByClass.NeedToKnow} or subject_name {LooksEncrypted})",
        },
        new(CaseRows.ForSystem, "search", Str, CaseKey) { Filter = ByClass.NeedToKnow },
        new("open_subjects", "subject_key", Bytes, [("procedure", Str), ("subject_key", Bytes), ("another", Int)])
        {
            Rewrite = RewriteSubjectKey,
        },
        new("circle", "person", Int, AccessGrantKey)
        {
            Filter =
                $"part = '{AccessGrant.Involved}' and (person < 0 or exists (select 1 from {CaseRows.ForSystem} c where c.id = case_id and c.{ByClass.NeedToKnow}))",
            Rewrite = RewriteAlias,
        },
        new("circle", "name", Str, AccessGrantKey),
        new("circle", "why", Str, AccessGrantKey),
        new(
            "meetings",
            "sheet",
            Str,
            [("organisation", Int), ("body", Str), ("day", Day), ("case_id", Case), ("entry", Int)]
        )
        {
            Filter = ByClass.NeedToKnow,
        },
        new("sub_cases", "shown", Str, [("parent", Case), ("step", Str), ("\"row\"", Long)])
        {
            Filter = $"{AnswerStore.IsCollecting} and shown is not null",
        },
        new("files", "name", Str, [("id", Str)]),
        new("records", "person", Int, RowKey)
        {
            Filter = $"{IsSanction} and person is not null",
            Rewrite = RewriteAlias,
        },
        new("records", "data", Str, RowKey) { Filter = IsSanction, Rewrite = RewriteJson },
        new("member_rows", "record", Str, RowKey),
        new("member_rows", "cause", Str, RowKey)
        {
            Filter = $"(cause like '%/%' or cause {LooksEncrypted})",
            Rewrite = RewriteRepeatably,
        },
        new("held_numbers", "number", Str, [("person", Int), ("kind", Str)])
        {
            Filter = $"kind = '{HeldNumbers.MemberKind}'",
            Rewrite = RewriteRepeatably,
        },
        StateColumn("member_rows", "state", RowKey),
        StateColumn("persons", "state", [("id", Int)]),
        new("imports", "head", Str, [("number", Int)]),
        StateColumn("import_rows", "member_state", ImportLineKey),
        new("import_rows", "line", Str, ImportLineKey),
        new("import_rows", "told", Str, ImportLineKey),
        new("import_rows", "record", Str, ImportLineKey),
        new("proposals", "act", Str, RowKey),
        new("proposals", "words", Str, RowKey) { Rewrite = RewriteRepeatably },
        new("administration_acts", "reason", Str, AuditEntryKey),
        new("administration_acts", "detail", Str, AuditEntryKey),
    ];

    private static EncryptedColumn StateColumn(string table, string name, (string, Column)[] id) =>
        new(table, name, Str, id)
        {
            Filter = $"{name} = '{MemberStates.Expelled}'",
            Rewrite = (row, _, to) => Concealed.StateFor(to, (string)row.Value)!,
        };

    private static string RewriteJson(StoredValue row, DataCipher from, DataCipher to) =>
        to.EncryptJson(from.DecryptJson((string)row.Value));

    private static string RewriteRepeatably(StoredValue row, DataCipher from, DataCipher to) =>
        to.EncryptRepeatably(from.Decrypt((string)row.Value));

    // The value is part of the primary key, so a rewritten row may be read again. The new cipher has the old keys too.
    private static object RewriteSubjectKey(StoredValue row, DataCipher from, DataCipher to)
    {
        var plain = (to.IsOn ? to : from).Decrypt((byte[])row.Value);
        return Concealed.SubjectKey((string)row.Id[0], plain).For(to)!;
    }
}
