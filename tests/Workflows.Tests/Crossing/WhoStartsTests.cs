using System.Text.RegularExpressions;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Crossing;

/// <summary>Crosses the column "Who starts it" of docs/reference/procedures.md with every kind of unit.</summary>
public sealed class WhoStartsTests
{
    private static readonly PersonId Member = SceneTree.Official(6);

    /// <summary>The manual's words for a person. They are resolved without the engine's routing.</summary>
    private static readonly Dictionary<string, Starter> Starters = new()
    {
        ["the cell secretary"] = new(Level.Own, Roles.CellSecretary),
        ["the secretary"] = new(Level.Own, Roles.CellSecretary, Roles.CommitteeSecretary),
        ["the committee's secretary"] = new(Level.Own, Roles.CommitteeSecretary),
        ["the clerk"] = new(Level.Own, Roles.Clerk),
        ["the standing deputy secretary"] = new(Level.Own, Roles.StandingDeputySecretary) { HandsOver = true },
        ["the committee's organisation officer"] = Starter.OrganisationOfficer(Level.Own),
        ["the organisation officer"] = Starter.OrganisationOfficer(Level.Grassroots),
        ["the competent organisation officer"] = Starter.OrganisationOfficer(Level.Competent),
        ["the provincial organisation officer"] = new(Level.Province, Roles.ProvincialOrganisationOfficer),
        ["the propaganda officer"] = new(Level.Grassroots, Roles.PropagandaOfficer),
        ["the inspection officer"] = new(Level.Grassroots, Roles.InspectionOfficer),
        ["the provincial inspection officer"] = new(Level.Province, Roles.InspectionOfficer),
        ["the inspection officer at the level above"] = new(Level.Above, Roles.InspectionOfficer),
        ["the head of the organisation board at the level above"] = new(
            Level.Above,
            Roles.OrganisationHead,
            Roles.ProvincialOrganisationHead
        ),
    };

    /// <summary>The words for a case that no person opens.</summary>
    private static readonly Regex NoPerson = new(
        "^(suggested|a selection|a programme|a conclusion|the (campaign|monthly meeting|decision|congress))"
    );

    private static readonly Dictionary<string, string> Manual = File.ReadLines(
            Path.Combine(Shipped.Folder, "..", "docs", "reference", "procedures.md")
        )
        .Select(line => Regex.Match(line, @"^\| (.+) \(.+?\) \| (.+?) \|"))
        .Where(row => row.Success)
        .ToDictionary(row => row.Groups[1].Value, row => row.Groups[2].Value);

    public static TheoryData<string> Procedures => [.. Shipped.Definitions.Select(procedure => procedure.Id)];

    [Theory, MemberData(nameof(Procedures))]
    public void Whoever_the_manual_names_can_open_a_case_in_every_kind_of_unit_and_gets_its_first_step(string id)
    {
        var procedure = Shipped.Definitions.Single(shipped => shipped.Id == id);

        var faults =
            from words in PeopleInManual(procedure)
            from unit in Unit.All
            where unit.HasCasesOf(procedure)
            let fault = FaultOfStarter(Starters[words], procedure, unit)
            where fault is not null
            select $"{words}; {unit}: {fault}";

        string.Join('\n', faults).ShouldBeEmpty();
    }

    /// <summary>A workflow may allow more people than the manual names.</summary>
    [Fact]
    public void Whoever_opens_a_restricted_case_gets_its_first_step_and_has_access()
    {
        var faults =
            from procedure in Shipped.Definitions.Where(procedure => procedure.HasCircle)
            from unit in Unit.All
            where unit.HasCasesOf(procedure)
            from post in unit.Upwards.SelectMany(unit.Tree.AllPostsAt)
            where procedure.Start.Who.Any(who => who.Role == post.Role)
            let opening = new Opening(procedure, unit, post)
            where opening.Refusal is null
            let fault = opening.FaultOfFirstStep()
            where fault is not null
            select $"{procedure.Id}; {post.Role} of {post.Organisation}; {unit}: {fault}";

        string.Join('\n', faults).ShouldBeEmpty();
    }

    private static string[] PeopleInManual(Definition procedure)
    {
        Manual.ShouldContainKey(procedure.Name.Vi);
        string[] people =
        [
            .. from clause in Manual[procedure.Name.Vi].Split("; ")
            where !clause.StartsWith("automatically", StringComparison.Ordinal)
            from words in Regex.Split(clause, "(?:,| or|, or) (?=the |a )")
            where !NoPerson.IsMatch(words)
            select Regex.Replace(words, ", on behalf of .*| who .*", ""),
        ];
        people.ShouldBeSubsetOf(Starters.Keys, "the test must know who is meant");
        return people;
    }

    private static string? FaultOfStarter(Starter starter, Definition procedure, Unit unit)
    {
        // a cell has no committee secretary, and a committee has no cell secretary
        if (starter.In(unit, procedure) is not { } post)
            return starter.Level == Level.Own ? null : "nobody has this post";
        var opening = new Opening(procedure, unit, post);
        return opening.Refusal ?? (starter.HandsOver ? null : opening.FaultOfFirstStep());
    }

    /// <summary>One person's attempt to open a case.</summary>
    private sealed class Opening
    {
        private readonly SimulatedProvince province;
        private readonly SimulatedCase? @case;
        private readonly Actor opener;

        public Opening(Definition procedure, Unit unit, Position post)
        {
            province = new(unit.Scene, Shipped.Definitions, Instant.StartOf(unit.Day))
            {
                ChecksReplay = false,
                // no case opens by itself
                Recurring = ("", SceneTree.Cell),
            };
            opener = new(post.Person, post.Name, post.Role, post.Organisation);
            Subject subject = procedure.SubjectKind switch
            {
                Subject.OrganisationKind => new(Subject.OrganisationKind, null, unit.Id, ""),
                Subject.Member => new(Subject.Member, Member, null, ""),
                _ => new(Subject.Applicant, null, null, "Người xin vào Đảng 001"),
            };
            (@case, var decision) = province.Open(procedure.Id, unit.Id, subject, opener);
            Refusal = (decision as Refused)?.Refusal.Code;
        }

        public string? Refusal { get; }

        /// <summary>The opener must be an assignee of the first step, or be able to enter it on behalf of one.</summary>
        public string? FaultOfFirstStep()
        {
            if (@case!.State.WorkItems.Values.FirstOrDefault() is not { } first)
                return "nobody has work";
            if (province.Handle(@case, new Claim(first.Id) { By = opener }) is Refused)
                return $"{first.Step} is not for the opener";
            var hasAccess = @case.State.Circle?.Values.Any(row => row.Person == opener.Person && row.Until is null);
            return hasAccess == false ? "the opener has no access" : null;
        }
    }

    /// <summary>Where the holder of a post is looked for.</summary>
    private enum Level
    {
        Own,

        /// <summary>At the grassroots organisation, or else at the nearest committee above it that has the post.</summary>
        Grassroots,
        Above,

        /// <summary>At the organisation that the competence table names for the opening.</summary>
        Competent,
        Province,
    }

    private sealed record Starter(Level Level, params string[] Posts)
    {
        /// <summary>The manual says that another person does the first step.</summary>
        public bool HandsOver { get; init; }

        public static Starter OrganisationOfficer(Level level) =>
            new(level, Roles.OrganisationOfficer, Roles.ProvincialOrganisationOfficer);

        public Position? In(Unit unit, Definition procedure) =>
            PlacesOf(unit, procedure)
                .SelectMany(place => Posts.SelectMany(post => unit.Tree.PostAt(place, post, unit.Day)))
                .FirstOrDefault();

        private IEnumerable<OrganisationId> PlacesOf(Unit unit, Definition procedure) =>
            Level switch
            {
                Level.Own => [unit.Id],
                Level.Grassroots => unit.Upwards.SkipWhile(unit.IsBelowGrassroots),
                Level.Above => unit.Upwards.Skip(1).SkipWhile(unit.IsBelowGrassroots),
                Level.Competent => unit.Upwards.SkipWhile(place => place != unit.CompetentFor(procedure)),
                _ => [SceneTree.Province],
            };
    }

    /// <summary>A cell or a committee on a day. Its tree has only the posts that its organisations can have.</summary>
    private sealed record Unit(string Name, SimulatedScene Scene, OrganisationId Id, DateOnly Day)
    {
        /// <summary>Before and after the communes became the grassroots committees.</summary>
        private static readonly DateOnly[] Days = [new(2026, 1, 5), new(2027, 1, 4)];

        public static readonly Unit[] All = [.. Days.SelectMany(On)];

        public OrganisationDirectory Tree => Scene.Organisations;

        public IEnumerable<OrganisationId> Upwards => Tree.AncestorsAt(Id, Day).Prepend(Id);

        public bool IsBelowGrassroots(OrganisationId place)
        {
            var type = Tree.TypeAt(place, Day);
            return type == OrganisationTypes.Cell || OrganisationTypes.IsSectional(type);
        }

        public bool HasCasesOf(Definition procedure) =>
            procedure.SubjectKind == Subject.OrganisationKind
                ? procedure.Start.For.IsEmpty || procedure.Start.For.Contains(Tree.TypeAt(Id, Day))
                : OrganisationTypes.IsCell(Tree.TypeAt(Id, Day));

        public OrganisationId? CompetentFor(Definition procedure)
        {
            var row = Shipped.Tables.Competence.Find(procedure.Matter, Id, Day, Tree, CompetenceTargets.IsDefault);
            return procedure.Start.Who.Any(who => who.Of == Places.Proposer) ? row?.Proposer : row?.Decider;
        }

        public override string ToString() => $"{Name}; {Day:O}";

        private static IEnumerable<Unit> On(DateOnly day)
        {
            foreach (var kind in UnitKind.All)
                yield return new($"a cell {kind}", WithRealPosts(kind.Built, day), SceneTree.Cell, day);
            var scene = WithRealPosts(UnitKind.All.First(kind => kind.Scene.Sectional).Built, day);
            yield return new("a sectional committee", scene, SceneTree.Sectional, day);
            yield return new("a committee under a commune", scene, SceneTree.Grassroots, day);
            yield return new("a committee directly under the province", scene, SceneTree.Commune, day);
            yield return new("the province", scene, SceneTree.Province, day);
        }

        private static SimulatedScene WithRealPosts(SimulatedScene scene, DateOnly day)
        {
            var tree = scene.Organisations;
            // a scene has no propaganda officers, so its tellers get that post too
            var propaganda = tree
                .AllPosts.Where(post => post.Role == Roles.Teller)
                .Select(post => post with { Id = -post.Id, Role = Roles.PropagandaOfficer });
            var posts = tree
                .AllPosts.Concat(propaganda)
                .Where(post => tree.Roles.ListForType(tree.TypeAt(post.Organisation, day)).Contains(post.Role));
            return scene with { Organisations = new(1, tree.All, posts, [], tree.AllSeats) };
        }
    }
}
