using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;

namespace Procedures.Api.Application.Register.Seats;

/// <summary>A member of a body, with the days of the seat.</summary>
public sealed record SeatView(int Organisation, string Body, int Person, string Name, DateOnly From, DateOnly? To)
{
    public SeatEntry ToEntry() => new(new(Organisation), Body, new(Person), From, To);

    public static IEnumerable<(PersonId Person, string Name)> PeopleIn(IEnumerable<SeatView> seats) =>
        seats.Select(seat => (new PersonId(seat.Person), seat.Name));

    public string NameAmong(DistinctNames names) => names.GetName(new(Person), Name);

    internal static SeatView FromSeat(BodyMember seat) =>
        new(seat.Organisation.Value, seat.Body, seat.Person.Value, seat.Name, seat.From, seat.To);
}

/// <param name="IsUsual">most organisations have it, or this one has members in it</param>
/// <param name="Current">the seats of today and of later days</param>
public sealed record BodySeatsView(string Id, string Name, bool IsUsual, SeatView[] Current, SeatView[] Former);

/// <param name="UsualStart">the day that a form offers for new seats; null if the register knows none</param>
public sealed record OrganisationSeatsView(string Name, DateOnly? UsualStart, BodySeatsView[] Bodies)
{
    public IEnumerable<SeatView> Seats => Bodies.SelectMany(body => body.Current.Concat(body.Former));
}

/// <summary>The bodies of an organisation with their seats, for those who may change them.</summary>
[Singleton]
public sealed class SeatQueries(ReferenceDataCache referenceData, ChoiceQueries search)
{
    /// <summary>The search returns this many people without truncating the list.</summary>
    private const int SearchBatchSize = 40;

    private OrganisationDirectory Directory => referenceData.Current.Directory;

    public bool MayEdit(Viewer viewer, OrganisationId organisation) =>
        SeatRules.MayEdit(viewer, organisation, Directory);

    /// <summary>Null if the viewer may not change the organisation's seats.</summary>
    public OrganisationSeatsView? Find(Viewer viewer, OrganisationId organisation, Language language)
    {
        if (!MayEdit(viewer, organisation))
            return null;
        var seats = Directory
            .SeatsAt(organisation)
            .Where(seat => !seat.IsRemoved())
            .OrderBy(seat => NameOrder.GetKey(seat.Name), StringComparer.Ordinal)
            .ToLookup(seat => seat.Body, SeatView.FromSeat);
        var bodies = SeatRules
            .BodiesOf(organisation, Directory, viewer.Today)
            .Union(Directory.Bodies.Kinds.Where(body => seats.Contains(body.Id)));
        return new(
            Directory.LabelOf(organisation).In(language),
            SeatRules.KnownStart(Directory.Get(organisation)),
            [.. bodies.Select(ViewOf)]
        );

        BodySeatsView ViewOf(BodyKind body)
        {
            var isUsual = body is { Committee: true, Drawn: true } or { Id: Bodies.InspectionCommission };
            var byHasEnded = seats[body.Id].ToLookup(seat => seat.To < viewer.Today);
            return new(
                body.Id,
                body.Name.In(language),
                isUsual || seats.Contains(body.Id),
                [.. byHasEnded[false]],
                [.. byHasEnded[true]]
            );
        }
    }

    /// <summary>
    /// The full members whom a form offers. Without a query these are the organisation's own people, its officials first. The people who are
    /// ticked already stay in the list.
    /// </summary>
    public async Task<Choices> CandidatesAsync(
        Viewer viewer,
        OrganisationId organisation,
        string? query,
        IEnumerable<PersonId> ticked,
        Language language
    )
    {
        var fullMembers = new MemberFilter(State: MemberStates.Official);
        var found = await search.SearchPeopleAsync(
            viewer,
            fullMembers with
            {
                Organisation = organisation,
                Query = query,
            },
            language
        );
        // somebody may sit on a committee and belong to a cell elsewhere
        if (found.Items.Count == 0 && query is not null)
            found = await search.SearchPeopleAsync(viewer, fullMembers with { Query = query }, language);

        var alwaysListed = new List<Choice>();
        var people = query is null ? OfficialsOf(organisation, viewer.Today).Union(ticked) : ticked.Distinct();
        foreach (var batch in people.Chunk(SearchBatchSize))
            alwaysListed.AddRange(
                (await search.SearchPeopleAsync(viewer, fullMembers with { People = batch }, language)).Items
            );

        var ordered = query is null ? alwaysListed.Concat(found.Items) : found.Items.Concat(alwaysListed);
        Choice[] all = [.. ordered.DistinctBy(choice => choice.Id)];
        return new(all, found.IsCut ? null : all.Length);
    }

    private IEnumerable<PersonId> OfficialsOf(OrganisationId organisation, DateOnly day)
    {
        var holders = Directory.AllPostsAt(organisation).Where(post => post.Covers(day)).Select(post => post.Person);
        return holders.Union(Directory.Committee(organisation, day).Select(seat => seat.Person));
    }
}
