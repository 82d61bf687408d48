using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Organisations;

namespace Procedures.Api.Application.Campaigns;

/// <summary>A letter to one receiver about a unit's cases in a campaign.</summary>
/// <param name="Unit">the unit in which the receiver holds his post</param>
public sealed record CampaignLetter(OrganisationId Unit, Holder To, ImmutableArray<CampaignLetter.Line> Lines)
{
    /// <summary>The number of the unit's cases that have not reached a milestone.</summary>
    public sealed record Line(int At, Milestone Milestone, int Count, DateOnly? Due)
    {
        /// <summary>
        /// Returns words such as "hồ sơ: chưa có lịch". Before the due day, they name the milestone that is still to be reached.
        /// </summary>
        public Text Words(bool ahead) =>
            ahead
                ? new($"hồ sơ chưa đạt mốc “{Milestone.Label.Vi}”", $"cases have not reached “{Milestone.Label.En}”")
                : new($"hồ sơ: {Milestone.LateWords.Vi.LowerFirst()}", $"cases: {Milestone.LateWords.En}");
    }

    /// <summary>Returns the post that is responsible for a unit in a campaign.</summary>
    public static string RoleAt(OrganisationId unit, OrganisationDirectory directory, DateOnly today) =>
        OrganisationTypes.IsCell(directory.TypeAt(unit, today)) ? Roles.CellSecretary : Roles.OrganisationOfficer;

    /// <summary>
    /// Merges lines into one letter for each receiver, with one line for each milestone and due day. The order of adding does not matter.
    /// </summary>
    public sealed class Pile(ReferenceData referenceData, DateOnly today)
    {
        private readonly Dictionary<(PersonId, OrganisationId), CampaignLetter> letters = [];

        public IEnumerable<CampaignLetter> Letters => letters.Values;

        /// <param name="to">"handler", "head", or role@place as a ladder names them</param>
        /// <param name="organisation">of the cases</param>
        public void Add(IEnumerable<string> to, Line line, OrganisationId organisation)
        {
            foreach (
                var holder in to.SelectMany(receiver => ReceiversOf(receiver, line.Milestone, organisation))
                    .DistinctBy(holder => (holder.Person, holder.Organisation))
            )
            {
                var key = (holder.Person, holder.Organisation);
                var lines = letters.TryGetValue(key, out var known) ? known.Lines : [];
                var same = lines.FirstOrDefault(otherLine => (otherLine.At, otherLine.Due) == (line.At, line.Due));
                letters[key] = new(
                    holder.Organisation,
                    known?.To ?? holder,
                    same is null ? lines.Add(line) : lines.Replace(same, same with { Count = same.Count + line.Count })
                );
            }
        }

        private ImmutableArray<Holder> ReceiversOf(string to, Milestone milestone, OrganisationId organisation)
        {
            var directory = referenceData.Directory;
            var handlers = milestone.Who.IsEmpty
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
                "handler" => handlers,
                "head" =>
                [
                    .. handlers
                        .Select(holder => holder.Organisation)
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
                _ when to.Split('@') is [var role, var of] => directory.Place(of, organisation, today) is { } place
                    ? directory.Holders(role, place, today)
                    : [],
                _ => [],
            };
        }
    }
}
