using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <summary>Builds the rows of an organisation and of all its dated values.</summary>
internal static class OrganisationRows
{
    private static readonly Statement Put = new(
        """
        insert into organisations (id, code, name, name_en, search, area, founded, dissolved, kind, place, symbol, term_from, term_name, provisional_code, successor)
        values ($1:int, $2:text, $3:text, $4:text, $5:text, $6:text, $7:day, $8:day, $9:text, $10:text, $11:text, $12:day, $13:text, $14:flag, $15:int)
        on conflict (id) do update set code = $2, name = $3, name_en = $4, search = $5, area = $6, founded = $7, dissolved = $8, kind = $9, place = $10, symbol = $11, term_from = $12, term_name = $13, provisional_code = $14, successor = $15
        """
    );
    private static readonly Statement PutName = new(
        "insert into organisation_names (organisation, until, name, name_en, place) values ($1:int, $2:long, $3:text, $4:text, $5:text) on conflict (organisation, until) do nothing"
    );
    private static readonly Statement KeepTerm = new(
        """
        insert into term_names (organisation, first_day, name)
        select id, term_from, coalesce(term_name, '') from organisations where id = $1:int and term_from is not null
        on conflict (organisation, first_day) do update set name = excluded.name
        """
    );
    private static readonly Statement DropParents = new("delete from organisation_parents where organisation = $1:int");
    private static readonly Statement DropTypes = new("delete from organisation_types where organisation = $1:int");
    private static readonly Statement DropFlags = new("delete from organisation_flags where organisation = $1:int");
    private static readonly Statement AddParent = new(
        "insert into organisation_parents (organisation, valid_from, valid_to, parent) values ($1:int, $2:day, $3:day, $4:int)"
    );
    private static readonly Statement AddType = new(
        "insert into organisation_types (organisation, valid_from, valid_to, type) values ($1:int, $2:day, $3:day, $4:text)"
    );
    private static readonly Statement AddFlag = new(
        "insert into organisation_flags (organisation, flag, valid_from, valid_to) values ($1:int, $2:text, $3:day, $4:day)"
    );

    /// <summary>Returns the calls that store a new or existing organisation. Its dated rows are replaced completely.</summary>
    public static IEnumerable<Call> BuildCalls(Organisation organisation) =>
        [
            .. BuildUndatedCalls(organisation),
            DropParents.With(organisation.Id),
            .. organisation.Parents.Select(row => AddParent.With(organisation.Id, row.From, row.To, row.Value)),
            DropTypes.With(organisation.Id),
            .. organisation.Types.Select(row => AddType.With(organisation.Id, row.From, row.To, row.Value)),
            DropFlags.With(organisation.Id),
            .. organisation.Flags.Select(row => AddFlag.With(organisation.Id, row.Value, row.From, row.To)),
        ];

    /// <summary>
    /// Returns the calls that store an organisation's main row and its former names. Its previous term is saved before
    /// the row is overwritten.
    /// </summary>
    public static IEnumerable<Call> BuildUndatedCalls(Organisation organisation) =>
        [
            KeepTerm.With(organisation.Id),
            Put.With(ValuesOf(organisation)),
            .. organisation.FormerNames.Select(name =>
                PutName.With(organisation.Id, name.Until, name.Name, name.NameEn, name.Place)
            ),
        ];

    /// <summary>The values of an organisation's main row, in the order of the columns of <see cref="Put"/>.</summary>
    public static object?[] ValuesOf(Organisation organisation) =>
        [
            organisation.Id,
            organisation.Code,
            organisation.Name,
            organisation.NameEn,
            TextFolding.Fold($"{organisation.Name} {organisation.NameEn} {organisation.Code}"),
            organisation.Area,
            organisation.Founded,
            organisation.Dissolved,
            organisation.Kind,
            organisation.Place,
            organisation.Symbol,
            organisation.Term?.From,
            organisation.Term?.Name,
            organisation.ProvisionalCode,
            organisation.Successor,
        ];
}
