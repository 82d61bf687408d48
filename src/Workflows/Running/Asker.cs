using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>
/// A case as it asks about itself. Cases at the same step ask alike: from what one of them has asked follows what the others are going to ask, and the host can read it for
/// all of them at once. It is a guess; whatever else a case needs it asks for as usual.
/// </summary>
/// <param name="Path">the way to its organisation: "/1/12/"</param>
public sealed record Asker(CaseId Case, PersonId? Person, OrganisationId Organisation, CaseId? Campaign, string Path)
{
    public static Asker Of(CaseState @case, OrganisationDirectory directory, DateOnly today) =>
        new(
            @case.Id,
            @case.Subject.Person,
            @case.Organisation,
            @case.Parent?.Case,
            directory.Find(@case.Organisation) is null ? "" : directory.PathAt(@case.Organisation, today)
        );

    /// <summary>A case that is about to be opened.</summary>
    public static Asker Of(OpenCase open, OrganisationDirectory directory, DateOnly today) =>
        new(
            open.Id,
            open.Subject.Person,
            open.Organisation,
            open.Parent?.Case,
            directory.Find(open.Organisation) is null ? "" : directory.PathAt(open.Organisation, today)
        );

    /// <summary>What this case asks in the place of that; null: nothing follows.</summary>
    /// <param name="by">the case that has asked it</param>
    public FactKey? Instead(FactKey asked, Asker by) =>
        asked switch
        {
            MemberFact fact => Of(fact.Person, by) is { } person ? fact with { Person = person } : null,
            FormerCellFact fact => Of(fact.Person, by) is { } person ? fact with { Person = person } : null,
            AccountFact fact => Of(fact.Person, by) is { } person ? fact with { Person = person } : null,
            RollFact fact => fact with { Cell = Of(fact.Cell, by) },
            RecordsFact { Person: { } about } fact => Of(about, by) is { } person
                ? fact with
                {
                    Person = person,
                }
                : null,
            RecordsFact { Organisation: { } about } fact => fact with { Organisation = Of(about, by) },
            RelatedFact { Within: { } path } fact => Campaign is { } campaign
                ? fact with
                {
                    Case = Case,
                    Campaign = campaign,
                    Within = path == by.Path ? Path : path,
                }
                : null,
            RelatedFact fact => fact with { Case = Case, Person = Person, Organisation = Organisation },
            _ => null,
        };

    private PersonId? Of(PersonId person, Asker by) => person == by.Person ? Person : person;

    private OrganisationId Of(OrganisationId organisation, Asker by) =>
        organisation == by.Organisation ? Organisation : organisation;
}
