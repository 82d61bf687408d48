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
    private const string IsMarked = $"like '{DataCipher.TextMark}%'";
    private const string IsSanction = $"kind = '{RecordKinds.Sanction}'";

    private static readonly (string, Column)[] OfCase = [("id", Case)];
    private static readonly (string, Column)[] OfAccessGrant = [("case_id", Case), ("number", Int)];
    private static readonly (string, Column)[] OfRow = [("id", Long)];
    private static readonly (string, Column)[] OfLine = [("import", Int), ("number", Int)];
    private static readonly (string, Column)[] OfAct = [("number", Int)];

    private static readonly Func<StoredValue, DataCipher, DataCipher, object> Alias = (row, from, to) =>
        to.AliasOf(from.PersonBehind(new PersonId((int)row.Value)));

    public static readonly EncryptedColumn[] All =
    [
        new(CaseRows.ForSystem, "subject_person", Int, OfCase)
        {
            Filter = $"{ByClass.NeedToKnow} and subject_person is not null",
            Rewrite = Alias,
        },
        new(CaseRows.ForSystem, "subject_name", Str, OfCase)
        {
            Filter = $"({ByClass.NeedToKnow} or subject_name {IsMarked})",
        },
        new(CaseRows.ForSystem, "search", Str, OfCase) { Filter = ByClass.NeedToKnow },
        new("open_subjects", "subject_key", Bytes, [("procedure", Str), ("subject_key", Bytes), ("another", Int)])
        {
            Rewrite = SubjectKey,
        },
        new("circle", "person", Int, OfAccessGrant)
        {
            Filter =
                $"part = '{AccessGrant.Involved}' and (person < 0 or exists (select 1 from {CaseRows.ForSystem} c where c.id = case_id and c.{ByClass.NeedToKnow}))",
            Rewrite = Alias,
        },
        new("circle", "name", Str, OfAccessGrant),
        new("circle", "why", Str, OfAccessGrant),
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
        new("records", "person", Int, OfRow) { Filter = $"{IsSanction} and person is not null", Rewrite = Alias },
        new("records", "data", Str, OfRow) { Filter = IsSanction, Rewrite = Json },
        new("member_rows", "record", Str, OfRow),
        new("member_rows", "cause", Str, OfRow)
        {
            Filter = $"(cause like '%/%' or cause {IsMarked})",
            Rewrite = Repeatable,
        },
        new("held_numbers", "number", Str, [("person", Int), ("kind", Str)])
        {
            Filter = $"kind = '{HeldNumbers.OfMember}'",
            Rewrite = Repeatable,
        },
        State("member_rows", "state", OfRow),
        State("persons", "state", [("id", Int)]),
        new("imports", "head", Str, [("number", Int)]),
        State("import_rows", "member_state", OfLine),
        new("import_rows", "line", Str, OfLine),
        new("import_rows", "told", Str, OfLine),
        new("import_rows", "record", Str, OfLine),
        new("proposals", "act", Str, OfRow),
        new("proposals", "words", Str, OfRow) { Rewrite = Repeatable },
        new("administration_acts", "reason", Str, OfAct),
        new("administration_acts", "detail", Str, OfAct),
    ];

    private static EncryptedColumn State(string table, string name, (string, Column)[] id) =>
        new(table, name, Str, id)
        {
            Filter = $"{name} = '{MemberStates.Expelled}'",
            Rewrite = (row, _, to) => Concealed.StateFor(to, (string)row.Value)!,
        };

    private static string Json(StoredValue row, DataCipher from, DataCipher to) =>
        to.EncryptJson(from.DecryptJson((string)row.Value));

    private static string Repeatable(StoredValue row, DataCipher from, DataCipher to) =>
        to.EncryptRepeatably(from.Decrypt((string)row.Value));

    // The value is part of the primary key, so a rewritten row may be read again. The new cipher has the old keys too.
    private static object SubjectKey(StoredValue row, DataCipher from, DataCipher to)
    {
        var plain = (to.IsOn ? to : from).Decrypt((byte[])row.Value);
        return Concealed.SubjectKey((string)row.Id[0], plain).For(to)!;
    }
}
