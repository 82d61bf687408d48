using Procedures.Campaigns;
using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>
/// Identifies a case that asks for facts. Cases at the same step need similar facts. So the facts that one case asked for predict what
/// the others will need, and the host can read them all at once. This is only a guess: a case asks for any other fact as usual.
/// </summary>
/// <param name="Path">the path of its organisation in the tree: "/1/12/"</param>
public sealed record Asker(CaseId Case, PersonId? Person, OrganisationId Organisation, CaseId? Campaign, string Path)
{
    public static Asker From(CaseState @case, OrganisationDirectory directory, DateOnly today) =>
        new(
            @case.Id,
            @case.Subject.Person,
            @case.Organisation,
            @case.CampaignAt(@case.Organisation, directory, today)?.Case,
            PathOf(@case.Organisation, directory, today)
        );

    /// <summary>A case that is about to be opened.</summary>
    public static Asker From(OpenCase open, OrganisationDirectory directory, DateOnly today) =>
        new(
            open.Id,
            open.Subject.Person,
            open.Organisation,
            open.Parent?.Case,
            PathOf(open.Organisation, directory, today)
        );

    /// <summary>Returns the fact that this case would ask for where the other case asked for the given one; null: no prediction.</summary>
    /// <param name="otherCase">the case that asked for the fact</param>
    public FactKey? PredictFact(FactKey asked, Asker otherCase) =>
        asked switch
        {
            MemberFact fact => Resolve(fact.Person, otherCase) is { } person ? fact with { Person = person } : null,
            FormerCellFact fact => Resolve(fact.Person, otherCase) is { } person ? fact with { Person = person } : null,
            AccountFact fact => Resolve(fact.Person, otherCase) is { } person ? fact with { Person = person } : null,
            RollFact fact => fact with { Cell = Resolve(fact.Cell, otherCase) },
            RecordsFact { Person: { } about } fact => Resolve(about, otherCase) is { } person
                ? fact with
                {
                    Person = person,
                }
                : null,
            RecordsFact { Organisation: { } about } fact => fact with { Organisation = Resolve(about, otherCase) },
            RelatedFact { Within: { } path } fact => Campaign is { } campaign
                ? fact with
                {
                    Case = Case,
                    Campaign = campaign,
                    Within = path == otherCase.Path ? Path : path,
                }
                : null,
            RelatedFact fact => fact with { Case = Case, Person = Person, Organisation = Organisation },
            _ => null,
        };

    private static string PathOf(OrganisationId organisation, OrganisationDirectory directory, DateOnly today) =>
        directory.Find(organisation) is null ? "" : directory.PathAt(organisation, today);

    private PersonId? Resolve(PersonId person, Asker otherCase) => person == otherCase.Person ? Person : person;

    private OrganisationId Resolve(OrganisationId organisation, Asker otherCase) =>
        organisation == otherCase.Organisation ? Organisation : organisation;
}
