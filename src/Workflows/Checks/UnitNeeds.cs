using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// The posts, bodies and rules that procedures need on a day, each with the first procedure that needs it. It follows from the workflows and
/// the competence table, for a case about an ordinary member. No case is read.
/// </summary>
public sealed class UnitNeeds
{
    private readonly OrganisationDirectory directory;
    private readonly CompetenceTable table;
    private readonly DateOnly day;
    private readonly Dictionary<(OrganisationId Organisation, string Role), Definition> posts = [];
    private readonly HashSet<(OrganisationId Organisation, string Role)> restrictedPosts = [];
    private readonly Dictionary<Seat, Definition> bodies = [];
    private readonly Dictionary<string, Definition> rules = [];

    /// <param name="isInUse">whether an organisation uses a procedure; it must give the same answer for all cells of
    /// one committee</param>
    public UnitNeeds(
        IEnumerable<Definition> workflows,
        Func<Definition, OrganisationId, bool> isInUse,
        OrganisationDirectory directory,
        CompetenceTable table,
        DateOnly day
    )
    {
        this.directory = directory;
        this.table = table;
        this.day = day;
        var groups = GroupSimilarOrganisations();
        foreach (var definition in workflows)
        {
            var users = Array.FindAll(groups, peers =>
                HasCasesAt(definition, peers[0]) && isInUse(definition, peers[0])
            );
            if (users.Length > 0)
                Add(definition, users);
        }
    }

    /// <summary>The posts to which steps give work.</summary>
    public IReadOnlyDictionary<(OrganisationId Organisation, string Role), Definition> Posts => posts;

    /// <summary>Those of the <see cref="Posts"/> that get restricted work.</summary>
    public IReadOnlySet<(OrganisationId Organisation, string Role)> RestrictedPosts => restrictedPosts;

    /// <summary>The bodies with seats that meet or vote.</summary>
    public IReadOnlyDictionary<Seat, Definition> VotingBodies => bodies;

    /// <summary>The ids of the rules that votes and deadlines read.</summary>
    public IReadOnlyDictionary<string, Definition> Rules => rules;

    private void Add(Definition definition, OrganisationId[][] organisationGroups)
    {
        var steps = definition.HumanSteps;
        var assignees = (
            from step in steps
            from who in step.Who
            where who is { Role: not null, Of: not null }
            let isRestricted = definition.Class.IsNeedToKnow() || step.Class.IsNeedToKnow()
            select (Role: who.Role!, Place: who.Of!, IsRestricted: isRestricted)
        )
            .Distinct()
            .ToArray();
        var voters = steps.Select(BodyOf).OfType<VotingBody>().Distinct().ToArray();
        foreach (var rule in steps.SelectMany(RulesOf).OfType<string>())
            rules.TryAdd(rule, definition);

        foreach (var peers in organisationGroups)
        {
            var competence = table.Find(definition.Matter, peers[0], day, directory, CompetenceTargets.IsDefault);
            foreach (var (role, place, isRestricted) in assignees)
            {
                if (
                    PlaceOf(place, peers[0], competence, role) is not { } at
                    || directory.IsProvinceOutsideSystem(at, day)
                    || directory.Roles.Find(role)?.At.Contains(TypeOf(at)) != true
                )
                    continue;
                foreach (var organisation in at == peers[0] ? peers : [at])
                {
                    posts.TryAdd((organisation, role), definition);
                    if (isRestricted)
                        restrictedPosts.Add((organisation, role));
                }
            }
            foreach (var seat in voters.SelectMany(body => SeatsOf(body, peers[0], competence)).Where(HasSeats))
            {
                foreach (var organisation in seat.Organisation == peers[0] ? peers : [seat.Organisation])
                    bodies.TryAdd(seat with { Organisation = organisation }, definition);
            }
        }
    }

    /// <summary>Similar cells of one committee have the same needs, so they are grouped and computed once.</summary>
    private OrganisationId[][] GroupSimilarOrganisations() =>
        [
            .. from organisation in directory.All
            where organisation.Exists(day)
            let type = organisation.TypeAt(day)
            let parent = directory.ParentAt(organisation.Id, day)
            let anchor = OrganisationTypes.IsCell(type) && parent != directory.Root ? parent : organisation.Id
            group organisation.Id by (
                anchor,
                type,
                organisation.KindAt(day),
                string.Join(',', organisation.FlagsAt(day))
            ) into peers
            select peers.ToArray(),
        ];

    private bool HasCasesAt(Definition definition, OrganisationId organisation) =>
        definition.SubjectKind == Subject.OrganisationKind
            ? definition.Start.For.IsEmpty || definition.Start.For.Contains(TypeOf(organisation))
            : OrganisationTypes.IsCell(TypeOf(organisation));

    private static VotingBody? BodyOf(HumanStep step) =>
        step is Meeting { Rows: null } meeting ? meeting.Body : step.Voters;

    private static IEnumerable<string?> RulesOf(HumanStep step) =>
        step.Uses.OfType<RuleUse>().Select(use => use.Id).Append(step.Deadline?.Rule);

    private OrganisationId? PlaceOf(
        string place,
        OrganisationId organisation,
        Competence? competence,
        string role = ""
    ) =>
        place switch
        {
            Places.Decider => competence?.Decider,
            Places.Proposer => competence?.Proposer,
            _ => Places.IsKnown(place) ? directory.PlaceOfPost(role, place, organisation, day) : null,
        };

    private IEnumerable<Seat> SeatsOf(VotingBody body, OrganisationId organisation, Competence? competence)
    {
        if (body.CompetentAs is null)
        {
            var at = PlaceOf(body.Of ?? Places.Cell, organisation, competence) ?? organisation;
            return [new(at, directory.ActingBody(at, body.Kind, day))];
        }
        if (competence is null)
            return [];
        if (body.CompetentAs == Places.Proposer)
            return competence is { Proposer: { } proposer, ProposerBody: { } proposing }
                ? [new(proposer, proposing)]
                : [];

        // a lower body may decide the lighter sanctions, so it needs its seats too
        var lower = competence
            .Named.TakeWhile(named => !named.Is(competence.Decider, competence.DeciderBody))
            .Where(named => competence.IsByGrade && named.DecidesAny);
        return
        [
            .. lower.Select(named => new Seat(named.Organisation, named.Body)),
            new(competence.Decider, competence.DeciderBody),
        ];
    }

    private bool HasSeats(Seat seat) =>
        seat.Body != Bodies.CellMeeting
        && !directory.IsProvinceOutsideSystem(seat.Organisation, day)
        && directory.Bodies.IsAt(seat.Body, TypeOf(seat.Organisation));

    private string TypeOf(OrganisationId organisation) => directory.TypeAt(organisation, day);
}
