using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Organisations;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>A reminder email to one recipient about a unit's cases in a campaign.</summary>
/// <param name="Unit">the unit in which the recipient holds a post</param>
public sealed record CampaignLetter(OrganisationId Unit, Holder To, ImmutableArray<CampaignLetter.MilestoneLine> Lines)
{
    /// <summary>The number of the unit's cases that have not reached a milestone.</summary>
    /// <param name="At">the index of the milestone in the campaign</param>
    public sealed record MilestoneLine(int At, Milestone Milestone, int Count, DateOnly? Due)
    {
        /// <summary>
        /// Returns words such as "hồ sơ: chưa có lịch". Before the due date, they name the milestone that is still to
        /// be reached.
        /// </summary>
        public Text Words(bool isBeforeDue) =>
            isBeforeDue
                ? new(
                    $"hồ sơ chưa đạt mốc “{Milestone.Label.Vi}”",
                    $"{Plural.Word(Count, "case has", "cases have")} not reached “{Milestone.Label.En}”"
                )
                : new(
                    $"hồ sơ: {Milestone.LateWords.Vi.LowerFirst()}",
                    $"{Plural.Word(Count, "case")}: {Milestone.LateWords.En}"
                );
    }

    /// <summary>Returns the post that is responsible for a unit in a campaign.</summary>
    public static string RoleAt(OrganisationId unit, OrganisationDirectory directory, DateOnly today) =>
        OrganisationTypes.IsCell(directory.TypeAt(unit, today)) ? Roles.CellSecretary : Roles.OrganisationOfficer;

    /// <summary>
    /// Merges lines into one letter for each recipient, with one line for each milestone and due date. The order of
    /// adding does not matter.
    /// </summary>
    public sealed class LetterBatch(ReferenceData referenceData, DateOnly today)
    {
        private readonly Dictionary<(PersonId, OrganisationId), CampaignLetter> letters = [];

        public IEnumerable<CampaignLetter> Letters => letters.Values;

        /// <param name="to">"handler", "head", or role@place, as in a reminder schedule</param>
        /// <param name="organisation">the organisation of the cases</param>
        public void Add(IEnumerable<string> to, MilestoneLine line, OrganisationId organisation)
        {
            foreach (
                var person in to.SelectMany(recipient => RecipientsOf(recipient, line.Milestone, organisation))
                    .DistinctBy(person => (person.Person, person.Organisation))
            )
            {
                var key = (person.Person, person.Organisation);
                var lines = letters.TryGetValue(key, out var letter) ? letter.Lines : [];
                var sameLine = lines.FirstOrDefault(existing => (existing.At, existing.Due) == (line.At, line.Due));
                letters[key] = new(
                    person.Organisation,
                    letter?.To ?? person,
                    sameLine is null
                        ? lines.Add(line)
                        : lines.Replace(sameLine, sameLine with { Count = sameLine.Count + line.Count })
                );
            }
        }

        private ImmutableArray<Holder> RecipientsOf(string to, Milestone milestone, OrganisationId organisation)
        {
            var directory = referenceData.Directory;
            var assignees = milestone.Who.IsEmpty
                ? directory.Holders(RoleAt(organisation, directory, today), organisation, today)
                :
                [
                    .. milestone
                        .Who.Where(who => who.Role is not null)
                        .SelectMany(who =>
                            directory.Place(who.Of ?? Places.Cell, organisation, today) is { } place
                                ? directory.Holders(who.Role!, place, today)
                                : []
                        ),
                ];
            return to switch
            {
                "handler" => assignees,
                "head" =>
                [
                    .. assignees
                        .Select(person => person.Organisation)
                        .Distinct()
                        .SelectMany(place =>
                            directory.Holders(
                                OrganisationTypes.IsCell(directory.TypeAt(place, today))
                                    ? Roles.CellSecretary
                                    : Roles.CommitteeSecretary,
                                place,
                                today
                            )
                        ),
                ],
                _ when to.Split('@') is [var role, var placeName] => directory.Place(placeName, organisation, today)
                    is { } place
                    ? directory.Holders(role, place, today)
                    : [],
                _ => [],
            };
        }
    }
}
