using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Reports.Search;

/// <summary>
/// The case or person that a text belongs to, and the organisation and day by which a search can filter it.
/// </summary>
internal sealed record TextHead(IndexKey Owner, TextKind Kind, OrganisationId Organisation, DateOnly? Day);

/// <summary>A row of search_texts.</summary>
/// <param name="Seal">a hash of the terms and their text. Comparing it is much quicker than building the terms
/// again</param>
internal sealed record IndexRow(TextHead Head, long Seal, string Terms, long Id)
{
    public const string Columns = "case_id, person, kind, organisation, day, seal, terms, id";

    public static IndexRow Read(Row row)
    {
        var head = new TextHead(IndexKey.Read(row), (TextKind)row.Int(2), row.Organisation(3), row.DayOrNull(4));
        return new(head, row.Long(5), row.Text(6), row.Long(7));
    }
}

/// <summary>A text that belongs in the search index.</summary>
internal sealed record IndexedText(TextHead Head, string Words)
{
    /// <summary>The columns of persons that <see cref="ListForPerson"/> reads.</summary>
    public const string PersonColumns = "id, search, state, cell";

    /// <summary>Every row has this term, so that "verify" can count the rows of the full-text index.</summary>
    public const string CommonTerm = "all";

    /// <summary>PostgreSQL allows at most one megabyte of terms in a row.</summary>
    private const int MaxTerms = 10_000;

    private static readonly Statement Insert = new(
        """
        insert into search_texts (case_id, person, kind, organisation, day, seal, terms)
        values ($1:case, $2:int, $3:int, $4:int, $5:day, $6:long, $7:text)
        """
    )
    {
        PutsRow = true,
    };

    /// <summary>Only a member has a text.</summary>
    public static IndexedText[] ListForPerson(Row person)
    {
        var head = new TextHead(new(Case: null, person.Person(0)), TextKind.Name, person.Organisation(3), Day: null);
        return MemberStates.IsMember(person.Text(2)) ? [new(head, person.Text(1))] : [];
    }

    /// <summary>
    /// Whether the case's title is indexed. Nearly all cases are recurring, and those are found by their member, unit,
    /// procedure or period instead.
    /// </summary>
    public static bool HasTitle(CaseState @case) => @case.Occasion?.Period is null && !@case.Class.IsNeedToKnow();

    public static string TitleOf(CaseState @case) =>
        TextFolding.Fold($"{@case.Number} {@case.Title} {@case.Subject.Name}");

    public static IEnumerable<IndexedText> ListForCase(CaseState @case, CasePassage[] passages)
    {
        var day = @case.Occasion?.Period?.Start ?? @case.OpenedAt.Day;
        var head = new TextHead(new(@case.Id, Person: null), TextKind.Title, @case.Organisation, day);
        if (HasTitle(@case))
            yield return new(head, TitleOf(@case));
        foreach (var texts in passages.GroupBy(passage => passage.Kind, passage => passage.Words))
            yield return new(head with { Kind = texts.Key }, string.Join(' ', texts));
    }

    public static bool AreStored(IndexedText[] texts, IEnumerable<IndexRow> rows, DataCipher cipher) =>
        rows.Count() == texts.Length && texts.All(text => rows.Any(row => text.MatchesRow(row, cipher)));

    public bool MatchesRow(IndexRow row, DataCipher cipher) =>
        row.Head == Head && row.Seal == cipher.SealOf(Words, row.Terms);

    /// <summary>The terms are sorted, so that they do not reveal the order of the words.</summary>
    public Call BuildInsertCall(DataCipher cipher)
    {
        var termBuilder = new SearchTerms(cipher, Head.Kind);
        var all = termBuilder.UsesPrefixes
            ? termBuilder.OfName(Words)
            : termBuilder.OfText(Words).Prepend(termBuilder.OrganisationTerm(Head.Organisation));
        var terms = string.Join(' ', all.Prepend(CommonTerm).Distinct().Take(MaxTerms).Order(StringComparer.Ordinal));
        return Insert.With(
            Head.Owner.Case,
            Head.Owner.Person,
            (int)Head.Kind,
            Head.Organisation,
            Head.Day,
            cipher.SealOf(Words, terms),
            terms
        );
    }
}
