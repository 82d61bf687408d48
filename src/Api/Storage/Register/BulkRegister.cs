using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Register;

/// <summary>An account to import.</summary>
public sealed record AccountSeed(string UserName, string PasswordHash, PersonId Person, string? Email);

/// <summary>A register to import into an empty one. Members are read twice, person by person; nothing is held in memory.</summary>
public sealed record RegisterSeed(
    IReadOnlyList<Organisation> Organisations,
    IReadOnlyList<Position> Positions,
    IReadOnlyList<Absence> Absences,
    IReadOnlyList<BodyMember> BodyMembers,
    Func<IEnumerable<MemberRow>> Members,
    IReadOnlyList<AccountSeed> Accounts,
    DateOnly Today
)
{
    /// <summary>The records of organisations: their last congress.</summary>
    public IEnumerable<(OrganisationId Organisation, RegisterRecord Record)> Records { get; init; } = [];

    /// <summary>The records of members: how they were rated.</summary>
    public IEnumerable<(MemberRecord Member, RegisterRecord Record)> MemberRecords { get; init; } = [];
}

/// <summary>Writes a whole register at once: one transaction, COPY on PostgreSQL.</summary>
[Singleton]
public sealed class BulkRegister(IDatabase database, ReferenceDataCache referenceData)
{
    private static readonly Statement AnyOrganisation = new("select 1 from organisations limit 1");

    public async Task<bool> IsEmptyAsync(CancellationToken cancel = default) =>
        !await database.AnyAsync(AnyOrganisation.With(), cancel);

    /// <summary>Writes the register. Check <see cref="IsEmptyAsync"/> first: existing keys make the import fail.</summary>
    public async Task WriteAsync(RegisterSeed seed, CancellationToken cancel = default)
    {
        var directory = new OrganisationDirectory(
            0,
            seed.Organisations,
            seed.Positions,
            seed.Absences,
            seed.BodyMembers
        );
        var paths = seed.Organisations.ToDictionary(
            organisation => organisation.Id,
            organisation => directory.PathAt(organisation.Id, seed.Today)
        );
        var emails = seed
            .Accounts.Where(account => account.Email is not null)
            .DistinctBy(account => account.Person)
            .ToDictionary(account => account.Person, account => account.Email);
        await database.ImportAsync(
            [
                .. TreeTables(seed),
                .. PostTables(seed),
                .. MemberTables(seed, paths, emails),
                .. RecordTables(seed, paths),
                NumberTable(seed),
                AccountTable(seed),
            ],
            cancel
        );
        await database.UpdateStatisticsAsync(cancel);
        await database.WriteAsync(
            [HeldNumbers.FillFromAllRecordsCall, ReferenceDataCache.BuildInvalidateCall()],
            cancel
        );
        await referenceData.RefreshAsync(cancel);
    }

    private static ImportTable[] TreeTables(RegisterSeed seed) =>
        [
            new(
                "organisations",
                [
                    "id",
                    "code",
                    "name",
                    "name_en",
                    "search",
                    "area",
                    "founded",
                    "dissolved",
                    "kind",
                    "place",
                    "symbol",
                    "term_from",
                    "term_name",
                    "provisional_code",
                    "successor",
                ],
                [Int, Str, Str, Str, Str, Str, Day, Day, Str, Str, Str, Day, Str, Flag, Int],
                seed.Organisations.Select(OrganisationRows.ValuesOf)
            ),
            new(
                "organisation_parents",
                ["organisation", "valid_from", "valid_to", "parent"],
                [Int, Day, Day, Int],
                seed.Organisations.SelectMany(organisation =>
                    organisation.Parents.Select(row => new object?[] { organisation.Id, row.From, row.To, row.Value })
                )
            ),
            new(
                "organisation_types",
                ["organisation", "valid_from", "valid_to", "type"],
                [Int, Day, Day, Str],
                seed.Organisations.SelectMany(organisation =>
                    organisation.Types.Select(row => new object?[] { organisation.Id, row.From, row.To, row.Value })
                )
            ),
            new(
                "organisation_flags",
                ["organisation", "flag", "valid_from", "valid_to"],
                [Int, Str, Day, Day],
                seed.Organisations.SelectMany(organisation =>
                    organisation.Flags.Select(row => new object?[] { organisation.Id, row.Value, row.From, row.To })
                )
            ),
        ];

    private static ImportTable[] PostTables(RegisterSeed seed) =>
        [
            new(
                "positions",
                ["id", "person", "name", "organisation", "role", "valid_from", "valid_to"],
                [Int, Int, Str, Int, Str, Day, Day],
                seed.Positions.Select(post =>
                    new object?[] { post.Id, post.Person, post.Name, post.Organisation, post.Role, post.From, post.To }
                )
            ),
            new(
                "absences",
                ["person", "first_day", "last_day", "substitute"],
                [Int, Day, Day, Int],
                seed.Absences.Select(absence =>
                    new object?[] { absence.Person, absence.From, absence.To, absence.Substitute }
                )
            ),
            new(
                "body_members",
                ["organisation", "body", "person", "name", "valid_from", "valid_to"],
                [Int, Str, Int, Str, Day, Day],
                seed.BodyMembers.Select(seat =>
                    new object?[] { seat.Organisation, seat.Body, seat.Person, seat.Name, seat.From, seat.To }
                )
            ),
        ];

    private ImportTable[] MemberTables(
        RegisterSeed seed,
        Dictionary<OrganisationId, string> paths,
        Dictionary<PersonId, string?> emails
    ) =>
        [
            new(
                "persons",
                [
                    "id",
                    "name",
                    "search",
                    "sorted",
                    "birth_date",
                    "email",
                    "state",
                    "cell",
                    "unit_path",
                    "join_date",
                    "probation_end",
                    "birth_known",
                    "join_known",
                ],
                [Int, Str, Str, Str, Day, Str, Str, Int, Str, Day, Day, Int, Int],
                LatestRecords(seed.Members())
                    .Select(member =>
                        new object?[]
                        {
                            member.Id,
                            member.Name,
                            TextFolding.Fold(member.Name),
                            NameOrder.GetKey(member.Name),
                            member.BirthDate,
                            emails.GetValueOrDefault(member.Id),
                            Concealed.StateFor(database.Cipher, member.State),
                            member.Cell,
                            paths[member.Cell],
                            member.JoinDate,
                            member.ProbationEnd,
                            member.BirthKnown,
                            member.JoinKnown,
                        }
                    )
            ),
            new(
                "member_rows",
                [
                    "person",
                    "organisation",
                    "valid_from",
                    "valid_to",
                    "recorded_at",
                    "cause",
                    "state",
                    "voting_from",
                    "record",
                    "host",
                ],
                [Int, Int, Day, Day, Long, Str, Str, Day, Str, Int],
                seed.Members().Select(row => Array.ConvertAll(RegisterRows.MemberCall(row).Values, ToStoredValue))
            ),
        ];

    private ImportTable[] RecordTables(RegisterSeed seed, Dictionary<OrganisationId, string> paths) =>
        [
            new(
                "records",
                ["kind", "organisation", "unit_path", "valid_from", "recorded_at", "cause", "data"],
                [Str, Int, Str, Day, Long, Str, Str],
                seed.Records.Select(record =>
                    new object?[]
                    {
                        record.Record.Kind,
                        record.Organisation,
                        paths[record.Organisation],
                        record.Record.From,
                        Instant.StartOf(record.Record.From),
                        "seed",
                        record.Record.Data.GetRawText(),
                    }
                )
            ),
            new(
                "records",
                ["kind", "person", "unit_path", "valid_from", "valid_to", "recorded_at", "cause", "data"],
                [Str, Int, Str, Day, Day, Long, Str, Str],
                seed.MemberRecords.Select(row =>
                    new object?[]
                    {
                        row.Record.Kind,
                        ToStoredValue(Concealed.PersonOf(row.Record.Kind, row.Member.Id)),
                        paths[row.Member.Cell],
                        row.Record.From,
                        row.Record.To,
                        Instant.StartOf(row.Record.From),
                        "seed",
                        // without white space, as cases write it, because queries find the keeper of a record by
                        // matching the JSON text
                        ToStoredValue(Concealed.DataOf(row.Record.Kind, JsonSerializer.Serialize(row.Record.Data))),
                    }
                )
            ),
        ];

    private ImportTable NumberTable(RegisterSeed seed) =>
        new(
            "held_numbers",
            ["kind", "number", "sharer", "person"],
            [Str, Str, Int, Int],
            LatestRecords(seed.Members())
                .SelectMany(member => HeldNumbers.BuildMemberChangeCalls(null, member))
                .Select(call => Array.ConvertAll(call.Values, ToStoredValue))
        );

    private object? ToStoredValue(object? value) => Concealed.ToStoredValue(value, database.Cipher);

    private static ImportTable AccountTable(RegisterSeed seed) =>
        new(
            "accounts",
            ["user_name", "password_hash", "person", "enabled", "place"],
            [Str, Str, Int, Flag, Int],
            seed.Accounts.Select(
                (account, index) =>
                    new object?[]
                    {
                        AccountStore.NormalizeUserName(account.UserName),
                        account.PasswordHash,
                        account.Person,
                        true,
                        index + 1,
                    }
            )
        );

    /// <summary>The last row of each person; a person's rows follow each other.</summary>
    private static IEnumerable<MemberRecord> LatestRecords(IEnumerable<MemberRow> rows)
    {
        MemberRow? last = null;
        foreach (var row in rows)
        {
            if (last is not null && last.Person != row.Person)
                yield return last.Record;
            last = row;
        }
        if (last is not null)
            yield return last.Record;
    }
}
