using System.Collections.Immutable;
using System.Globalization;
using Procedures.Api.Application.Imports;
using Procedures.Api.Storage.Database;
using Procedures.Organisations.Matching;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Imports;

/// <summary>A post that a file gives somebody: offered on the page of posts, never given by the import.</summary>
/// <param name="Role">null: the words were not understood</param>
public sealed record OfferedPost(PersonId Person, string Name, string? Role, OrganisationId? At, string Words);

/// <summary>Reads the lines of an import.</summary>
internal static class ImportLineStore
{
    private const string Columns = "select number, sheet, row, state, name, organisation, person, line, told, post, post_at, post_words, personal_key, card_key from import_rows";

    private static readonly Statement Page = new($"{Columns} where import = $1 and state = $2 and number > $3 order by number limit $4", Int, Str, Int, Int);
    private static readonly Statement AtPlace = new($"{Columns} where import = $1 and sheet = $2 and row = $3", Int, Str, Int);
    private static readonly Statement Offered = new(
        """
        select r.person, r.name, r.post, r.post_at, r.post_words from import_rows r join imports i on i.number = r.import
        where r.post_words is not null and r.person is not null and r.state in ('new', 'changed', 'same') and i.state = 'confirmed' order by r.import, r.number
        """);

    /// <summary>Lines of a state, from after a number on.</summary>
    public static async Task<(ImmutableArray<ImportLine> Lines, int? Next)> OfAsync(IStore store, int import, RowState state, int after, int size, CancellationToken cancel = default)
    {
        var lines = ImmutableArray.CreateBuilder<ImportLine>(size);
        var more = false;
        await store.ReadAsync(cancel, new Query(Page.With(import, state.Id(), after, size + 1), row =>
        {
            if (lines.Count < size) lines.Add(Read(row));
            else more = true;
        }));
        return (lines.ToImmutable(), more ? lines[^1].Number : null);
    }

    /// <summary>"Đảng viên!20".</summary>
    public static async Task<ImportLine?> FindAsync(IStore store, int import, string place)
    {
        var mark = place.LastIndexOf('!');
        if (mark < 0 || !int.TryParse(place[(mark + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var at)) return null;
        ImportLine? found = null;
        await store.ReadAsync(default, new Query(AtPlace.With(import, place[..mark], at), row => found ??= Read(row)));
        return found;
    }

    /// <summary>The line as it was taken from the file, with those whom it may mean.</summary>
    public static TakenLine Taken(ImportLine line)
    {
        PersonId[] candidates = [.. line.Told.Choices.Where(choice => choice.Id.StartsWith("person/", StringComparison.Ordinal)).Select(choice => new PersonId(int.Parse(choice.Id["person/".Length..], CultureInfo.InvariantCulture)))];
        var found = candidates.Length > 0 ? new FoundPerson(FoundBy.Several, candidates[0], 0, [.. candidates]) : line.Person is { } person ? new(FoundBy.Number, person, 0, []) : FoundPerson.Nobody;
        return new(line.Number, line.At, line.Line!, line.PersonalKey, line.CardKey, null, found)
        {
            Post = line.Post, PostAt = line.PostAt, PostWords = line.PostWords, Notes = line.Told.Notes.IsDefault ? [] : line.Told.Notes,
        };
    }

    /// <summary>The posts of all files that were confirmed, in their order.</summary>
    public static async Task<ImmutableArray<OfferedPost>> OfferedPostsAsync(IStore store, CancellationToken cancel = default)
    {
        var offered = ImmutableArray.CreateBuilder<OfferedPost>();
        await store.ReadAsync(cancel, new Query(Offered.With(), row => offered.Add(new(row.Person(0), row.Text(1), row.TextOrNull(2), row.OrganisationOrNull(3), row.Text(4)))));
        return offered.ToImmutable();
    }

    /// <summary>Lists of both kinds stand in one table; only people have cells.</summary>
    private static bool IsMember(string line) => line.Contains("\"cells\":", StringComparison.Ordinal);

    private static ImportLine Read(Row row) => new(
        row.Int(0), new(row.Text(1), row.Int(2)), RowStates.Find(row.Text(3))!.Value, row.Text(4), row.OrganisationOrNull(5), row.PersonOrNull(6),
        row.TextOrNull(7) is { } line && IsMember(line) ? ImportJson.Read<ListedMember>(line) : null, row.TextOrNull(8) is { } told ? ImportJson.Read<LineRemarks>(told) : LineRemarks.Nothing)
    {
        Code = row.TextOrNull(7) is { } listed && !IsMember(listed) && ImportJson.Read<ListedOrganisation>(listed) is { Provisional: false } one ? one.Code : null,
        Post = row.TextOrNull(9), PostAt = row.OrganisationOrNull(10), PostWords = row.TextOrNull(11), PersonalKey = row.IsNull(12) ? 0 : row.Long(12), CardKey = row.IsNull(13) ? 0 : row.Long(13),
    };
}
