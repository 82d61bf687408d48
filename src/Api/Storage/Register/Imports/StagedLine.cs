using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Register.Imports;

/// <summary>A staged line of an import: its result and, for a new person, the data that the register will get.</summary>
public sealed record StagedLine(int Number, LinePlace At, RowState State, string Name)
{
    private static readonly (string Name, Column Type, Func<StagedLine, object?> Value)[] Columns =
    [
        ("number", Int, line => line.Number),
        ("sheet", Str, line => line.At.Sheet),
        ("row", Int, line => line.At.Row),
        ("state", Str, line => line.State.Id()),
        ("name", Str, line => line.Name),
        ("organisation", Int, line => line.Organisation),
        ("person", Int, line => line.Person),
        ("seen", Long, line => line.Seen),
        ("line", Str, line => Concealed.Text(line.Line)),
        ("told", Str, line => Concealed.Text(line.RemarksJson)),
        ("kept", Flag, _ => false),
        ("post", Str, line => line.Post),
        ("post_at", Int, line => line.PostAt),
        ("post_words", Str, line => line.PostWords),
        ("search", Str, line => line.Record is null ? null : TextFolding.Fold(line.Record.Name)),
        ("sorted", Str, line => line.Record is null ? null : NameOrder.GetKey(line.Record.Name)),
        ("birth_date", Day, line => line.Record?.BirthDate),
        ("birth_known", Int, line => line.Record?.BirthKnown),
        ("member_state", Str, line => Concealed.State(line.Record?.State)),
        ("unit_path", Str, line => line.UnitPath),
        ("join_date", Day, line => line.Record?.JoinDate),
        ("join_known", Int, line => line.Record?.JoinKnown),
        ("probation_end", Day, line => line.Record?.ProbationEnd),
        ("voting_from", Day, line => line.Record?.VotingFrom),
        ("valid_from", Day, line => line.ValidFrom),
        ("email", Str, line => line.Email),
        ("record", Str, line => line.Record is null ? null : MemberJson.ToConcealed(line.Record)),
        ("card", Str, line => line.Card),
        ("personal_key", Long, line => line.PersonalKey is 0 ? null : line.PersonalKey),
        ("card_key", Long, line => line.CardKey is 0 ? null : line.CardKey),
    ];

    private static readonly Statement Replace = new(
        $"update import_rows set {string.Join(", ", Columns.Skip(1).Select((column, at) => $"{column.Name} = ${at + 3}"))} where import = $1 and number = $2",
        [Int, .. Columns.Select(column => column.Type)]
    );

    public OrganisationId? Organisation { get; init; }
    public PersonId? Person { get; init; }
    public long? Seen { get; init; }
    public string? Line { get; init; }
    public string? RemarksJson { get; init; }
    public string? Post { get; init; }
    public OrganisationId? PostAt { get; init; }
    public string? PostWords { get; init; }

    /// <summary>The record as it will be.</summary>
    public MemberRecord? Record { get; init; }
    public string? UnitPath { get; init; }
    public DateOnly? ValidFrom { get; init; }
    public string? Email { get; init; }
    public string? Card { get; init; }
    public long PersonalKey { get; init; }
    public long CardKey { get; init; }

    /// <summary>Whether the file's line may have a column that the office named itself. A line in conflict has no record yet.</summary>
    internal bool HasCustomColumns => Line?.Contains(MemberDetails.CustomPrefix, StringComparison.Ordinal) == true;

    /// <summary>Returns a block of lines as a table, to be written at once.</summary>
    internal static ImportTable Table(int import, IReadOnlyList<StagedLine> lines, DataCipher cipher) =>
        new(
            "import_rows",
            ["import", .. Columns.Select(column => column.Name)],
            [Int, .. Columns.Select(column => column.Type)],
            lines.Select(line =>
                (object?[])[import, .. Columns.Select(column => Concealed.ToStoredValue(column.Value(line), cipher))]
            )
        );

    /// <summary>Returns the call that replaces the stored line.</summary>
    public Call BuildReplaceCall(int import) => Replace.With([import, .. Columns.Select(column => column.Value(this))]);
}
