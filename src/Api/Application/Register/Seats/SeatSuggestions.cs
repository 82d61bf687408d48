using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Api.Application.Register.Seats;

/// <summary>The people whom imported lists name for one body, and who have never had a seat in it.</summary>
/// <param name="Unit">the organisation directly below the province, or the province</param>
/// <param name="IsEmpty">the body has no members yet. Otherwise the list may be older than its last election</param>
public sealed record SuggestedBodyView(string Name, OrganisationReference Unit, bool IsEmpty, SeatView[] Seats)
{
    /// <summary>The first day of the seats, except for people who joined the Party later. Null: the user must enter it.</summary>
    public DateOnly? Start { get; init; }
}

/// <summary>Suggests seats from the titles in imported lists. An import itself gives no seat.</summary>
[Singleton]
public sealed class SeatSuggestions(ListedTitleStore lists, PersonStore register, ViewContexts views)
{
    /// <summary>Lists seldom say that a secretary also sits on the committee.</summary>
    private static readonly Dictionary<string, string[]> PostsWithSeat = new()
    {
        [Bodies.CellCommittee] = [Roles.CellSecretary, Roles.CellDeputy],
        [Bodies.FullCommittee] = [Roles.CommitteeSecretary, Roles.StandingDeputySecretary],
        [Bodies.StandingCommittee] = [Roles.CommitteeSecretary, Roles.StandingDeputySecretary],
        [Bodies.InspectionCommission] = [Roles.InspectionHead],
    };

    /// <param name="within">null: wherever the viewer may change seats</param>
    public async Task<SuggestedBodyView[]> ListAsync(Viewer viewer, OrganisationId? within, Language language)
    {
        if (!viewer.Administrator && !viewer.May(PostRight.KeepMembers) && !viewer.May(PostRight.KeepRegister))
            return [];
        var context = views.Context(viewer, language);
        var directory = context.Organisations;
        var titles = await TitlesAsync(
            QueryValues.Organisation("organisation", within?.Value, directory) ?? directory.Root,
            context
        );
        var listedPosts = titles.ToLookup(title => title.Meaning.Post, title => title.Holder);
        var deputies = titles
            .Where(title => title.Meaning is { Seat: not null, Title.IsDeputySecretary: true })
            .ToLookup(
                title => new Seat(title.Meaning.Seat!.Value.Organisation, Bodies.StandingCommittee),
                title => title.Holder
            );
        SuggestedBodyView[] bodies =
        [
            .. from title in titles
            from seat in SeatsOf(title.Meaning)
            group title.Holder by seat into body
            where IsOffered(body.Key)
            let suggested = ViewOf(body.Key, LeadersOf(body.Key).Concat(deputies[body.Key]).Concat(body), context)
            where suggested.Seats.Length > 0
            orderby body.Key.Organisation, directory.Bodies.All.IndexOf(body.Key.Body)
            select suggested,
        ];
        return await ClampToJoinDatesAsync(bodies);

        bool IsOffered(Seat seat) =>
            directory.IsWithin(seat.Organisation, within ?? directory.Root, context.Today)
            && directory.Bodies.IsAt(seat.Body, directory.TypeAt(seat.Organisation, context.Today))
            && SeatRules.MayEdit(viewer, seat.Organisation, directory);

        IEnumerable<Person> LeadersOf(Seat seat) =>
            from role in PostsWithSeat.GetValueOrDefault(seat.Body, [])
            let holders = directory
                .PostAt(seat.Organisation, role, context.Today)
                .Select(post => new Person(post.Person, post.Name))
            from leader in holders.Any() ? holders : listedPosts[(role, seat.Organisation)]
            select leader;
    }

    /// <summary>No seat starts before its holder joined the Party.</summary>
    private async Task<SuggestedBodyView[]> ClampToJoinDatesAsync(SuggestedBodyView[] bodies)
    {
        var holders = bodies.SelectMany(body => body.Seats).Select(seat => new PersonId(seat.Person));
        var people = await register.SummariesAsync(holders.Distinct());
        return [.. bodies.Select(body => body with { Seats = [.. body.Seats.Select(ClampToJoinDate)] })];

        SeatView ClampToJoinDate(SeatView seat) =>
            people.GetValueOrDefault(new(seat.Person))?.Joined is { } joined && joined > seat.From
                ? seat with
                {
                    From = joined,
                }
                : seat;
    }

    private async Task<(Person Holder, TitleMeaning Meaning)[]> TitlesAsync(OrganisationId within, ViewContext context)
    {
        var directory = context.Organisations;
        var members = await lists.LatestAsync();
        var answers = await lists.AnswersAsync();
        return
        [
            .. from member in members
            where directory.IsWithin(member.Cell, within, context.Today)
            where context.Viewer.Sees(directory.PathAt(member.Cell, context.Today))
            group member by member.Import into list
            let reader = new TitleReader(directory, context.Today, answers.GetValueOrDefault(list.Key, []))
            from listed in list
            from meaning in reader.Read(listed.Words, listed.Cell)
            select (new Person(listed.Person, listed.Name), meaning),
        ];
    }

    private static Seat[] SeatsOf(TitleMeaning title) =>
        title.Seat switch
        {
            null => [],
            { Body: Bodies.StandingCommittee } seat => [seat, seat with { Body = Bodies.FullCommittee }],
            { } seat => [seat],
        };

    private static SuggestedBodyView ViewOf(Seat body, IEnumerable<Person> people, ViewContext context)
    {
        var directory = context.Organisations;
        var place = body.Organisation;
        var stored = directory.SeatsAt(place).Where(seat => seat.Body == body.Body).ToArray();
        var isEmpty = stored.All(SeatRules.IsRemoved);
        var from = isEmpty ? SeatRules.TermStart(directory.Get(place)) : context.Today;
        var seats = people
            .ExceptBy(stored.Select(seat => seat.Person), person => person.Id)
            .Select(person => new SeatView(place.Value, body.Body, person.Id.Value, person.Name, from, To: null));
        return new(
            $"{directory.Bodies.LabelOf(body.Body).In(context.Language)}, {context.OrganisationWithParents(place)}",
            context.Organisation(RolloutSwitches.UnitOf(place, directory, context.Today)),
            isEmpty,
            [.. seats]
        )
        {
            Start = isEmpty ? SeatRules.KnownStart(directory.Get(place)) : from,
        };
    }

    private sealed record Person(PersonId Id, string Name);
}
