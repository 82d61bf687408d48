using Procedures.Api.Storage.Database;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Storage.Register.Imports;

/// <summary>A post that a file names for somebody. The page of posts offers it; the import never assigns it.</summary>
/// <param name="Role">null: the words were not understood</param>
public sealed record OfferedPost(PersonId Person, string Name, string? Role, OrganisationId? At, string Words);

/// <summary>The lines of an import.</summary>
public static class ImportLineStore
{
    private static readonly Statement TakeNumbers = new(
        """
        insert into settings (name, value) values ('last-person', (select cast(coalesce(max(id), 0) + $1:int as varchar(20)) from persons))
        on conflict (name) do update set value = cast(case when cast(settings.value as bigint) >= (select coalesce(max(id), 0) from persons)
        then cast(settings.value as bigint) + $1 else (select max(id) + $1 from persons) end as varchar(20)) returning value
        """
    );
    private static readonly Statement ReadCounts = new(
        "select s.state, count(r.state) from (select 'new' as state union all select 'changed' union all select 'same' union all select 'conflict') s left join import_rows r on r.import = $1:int and r.state = s.state group by s.state"
    );
    private static readonly Statement SetConflict = new(
        "update import_rows set state = 'conflict', told = $3:text where import = $1:int and number = $2:int and state in ('new', 'changed', 'same')"
    );
    private const string Columns =
        "select number, sheet, row, state, name, organisation, person, line, told, post, post_at, post_words, personal_key, card_key from import_rows";

    private static readonly Statement Page = new(
        $"{Columns} where import = $1:int and state = $2:text and number > $3:int order by number limit $4:int"
    );
    private static readonly Statement AtPlace = new(
        $"{Columns} where import = $1:int and sheet = $2:text and row = $3:int"
    );
    private static readonly Statement Offered = new(
        """
        select r.person, r.name, r.post, r.post_at, r.post_words from import_rows r join imports i on i.number = r.import
        where r.post_words is not null and r.person is not null and r.state in ('new', 'changed', 'same') and i.state = 'confirmed' order by r.import, r.number
        """
    );

    /// <summary>Returns a page of the lines in a state, after a given line number.</summary>
    public static async Task<(ImmutableArray<ImportLine> Lines, int? Next)> ListAsync(
        IDatabase database,
        int import,
        RowState state,
        int after,
        int size,
        CancellationToken cancel = default
    )
    {
        var lines = await database.ListAsync(Page.With(import, state.Id(), after, size + 1), Read, cancel);
        return ([.. lines.Take(size)], lines.Count > size ? lines[size - 1].Number : null);
    }

    /// <summary>Finds a line by its sheet and row, such as "Đảng viên!20".</summary>
    public static async Task<ImportLine?> FindAsync(IDatabase database, int import, string place)
    {
        var separator = place.LastIndexOf('!');
        if (
            separator < 0
            || !int.TryParse(
                place[(separator + 1)..],
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var rowNumber
            )
        )
            return null;
        return (await database.ListAsync(AtPlace.With(import, place[..separator], rowNumber), Read)).FirstOrDefault();
    }

    /// <summary>The posts of all files that were confirmed, in their order.</summary>
    public static async Task<ImmutableArray<OfferedPost>> OfferedPostsAsync(
        IDatabase database,
        CancellationToken cancel = default
    ) =>
        [
            .. await database.ListAsync(
                Offered.With(),
                row => new OfferedPost(
                    row.Person(0),
                    row.Text(1),
                    row.TextOrNull(2),
                    row.OrganisationOrNull(3),
                    row.Text(4)
                ),
                cancel
            ),
        ];

    /// <summary>Checks whether a line is about a member. Both kinds of list share one table, and only members' lines have cells.</summary>
    private static bool IsMemberLine(string line) => line.Contains("\"cells\":", StringComparison.Ordinal);

    private static ImportLine Read(Row row) =>
        new(
            row.Int(0),
            new(row.Text(1), row.Int(2)),
            RowStates.Find(row.Text(3))!.Value,
            row.Text(4),
            row.OrganisationOrNull(5),
            row.PersonOrNull(6),
            row.DecryptedTextOrNull(7) is { } line && IsMemberLine(line) ? ImportJson.Read<ListedMember>(line) : null,
            LineRemarks.Read(row.DecryptedTextOrNull(8))
        )
        {
            Code =
                row.DecryptedTextOrNull(7) is { } listed
                && !IsMemberLine(listed)
                && ImportJson.Read<ListedOrganisation>(listed) is { Provisional: false } organisation
                    ? organisation.Code
                    : null,
            Post = row.TextOrNull(9),
            PostAt = row.OrganisationOrNull(10),
            PostWords = row.TextOrNull(11),
            PersonalKey = row.LongOrNull(12) ?? 0,
            CardKey = row.LongOrNull(13) ?? 0,
        };

    /// <summary>Reserves person numbers for people who may be added. An unused number stays a gap and is never given to anybody else.</summary>
    public static async Task<int> ReservePersonIdsAsync(IDatabase database, int count, CancellationToken cancel)
    {
        var last = await database.WriteReturningAsync(TakeNumbers.With(count), row => row.Text(0), cancel);
        return int.Parse(last.Single(), CultureInfo.InvariantCulture) - count + 1;
    }

    /// <summary>Stages a block of lines, without changing the register.</summary>
    public static async Task AddAsync(
        IDatabase database,
        int import,
        IReadOnlyList<StagedLine> lines,
        CancellationToken cancel
    )
    {
        if (lines.Any(line => line.HasCustomColumns))
            await database.WriteAsync([OwnDetailsMark.BuildSetCall()], cancel);
        await database.ImportAsync([StagedLine.Table(import, lines, database.Cipher)], cancel);
    }

    /// <summary>How many lines are new, changed, the same, and in conflict.</summary>
    public static Task<List<(string State, int Lines)>> CountMatchedAsync(
        IDatabase database,
        int import,
        CancellationToken cancel
    ) => database.ListAsync(ReadCounts.With(import), row => (row.Text(0), row.Int(1)), cancel);

    public static Task SetConflictAsync(
        IDatabase database,
        int import,
        int line,
        LineRemarks remarks,
        CancellationToken cancel
    ) => database.WriteAsync([SetConflict.With(import, line, Concealed.Text(ImportJson.Write(remarks)))], cancel);
}
