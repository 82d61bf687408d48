using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Own;
using Procedures.Simulation;
using static Procedures.Workflows.Tests.Organisations.ATree;

namespace Procedures.Workflows.Tests.Organisations;

/// <summary>Posts and bodies as data: what ships with the program, and what an office lays over it.</summary>
public sealed class PostBookTests
{
    private const string Deputy = "pho-ban-tuyen-giao";

    private static readonly PostKind DeputyOfPropaganda = new(
        Deputy,
        "Phó ban tuyên giáo",
        "Deputy head of propaganda",
        [OrganisationTypes.GrassrootsCommittee],
        [Roles.PropagandaOfficer, Roles.Clerk]
    )
    {
        Deputies = [Roles.PropagandaOfficer],
    };

    [Fact]
    public void Every_post_and_body_on_which_the_program_rests_ships_with_it()
    {
        foreach (
            var (type, known) in new (Type, Func<string, bool>)[]
            {
                (typeof(Roles), Roles.Shipped.IsKnown),
                (typeof(Bodies), Bodies.Shipped.IsKnown),
            }
        )
        foreach (var named in type.GetFields().Where(field => field.IsLiteral))
            known((string)named.GetRawConstantValue()!).ShouldBeTrue(named.Name);
        foreach (var post in Roles.Shipped.Kinds)
            PostBook.Shipped.FaultOf(post).ShouldBeNull(post.Id);
    }

    [Theory]
    [InlineData(OrganisationTypes.Cell, "cell-secretary cell-deputy teller assigned-member")]
    [InlineData(
        OrganisationTypes.GrassrootsCommittee,
        "committee-secretary standing-deputy-secretary organisation-head organisation-officer clerk teller inspection-head inspection-officer propaganda-officer"
    )]
    [InlineData(
        OrganisationTypes.Province,
        "committee-secretary standing-deputy-secretary provincial-organisation-head provincial-organisation-officer clerk inspection-head inspection-officer propaganda-officer administrator"
    )]
    public void An_organisation_has_the_posts_of_its_type_the_highest_first(string type, string posts) =>
        string.Join(" ", Roles.Shipped.At(type)).ShouldBe(posts);

    [Fact]
    public void Whoever_has_work_because_a_field_names_him_is_told_as_a_member_and_not_by_the_field() =>
        (
            Roles.Shipped.NameOfHolder(Roles.CellSecretary),
            Roles.Shipped.NameOfHolder("person"),
            Roles.Shipped.NameOfHolder("person", english: true)
        ).ShouldBe(("Bí thư chi bộ", "Đảng viên", "Member"));

    [Fact]
    public void A_post_that_an_office_adds_is_held_and_stood_in_for_like_any_other()
    {
        var known = PostBook.Shipped.Over(Entered((Deputy, DeputyOfPropaganda)));
        Position held = Post(50, 150, 3, Deputy),
            officer = Post(51, 151, 3, Roles.PropagandaOfficer);
        OrganisationDirectory Tree(params Absence[] absences) =>
            new(1, Everything, [.. Posts, held, officer], absences, [], known);

        Tree().Roles.At(OrganisationTypes.GrassrootsCommittee)[^1].ShouldBe(Deputy);
        Tree()
            .Holders(Deputy, Id(3), Before)
            .ShouldHaveSingleItem()
            .ShouldBe(new Holder(Person(150), held.Name, Deputy, Id(3), Holder.AsHolder));
        var away = Tree(new Absence(Person(150), Before, After)).Holders(Deputy, Id(3), Before).ShouldHaveSingleItem();
        (away.Person, away.How, away.For).ShouldBe((Person(151), Holder.AsDeputy, Person(150)));
    }

    [Fact]
    public void An_office_words_a_post_anew_and_what_is_stored_under_its_id_goes_on()
    {
        var clerk = Roles.Shipped.Find(Roles.Clerk)! with { Vi = "Văn thư – lưu trữ" };
        var known = PostBook.Shipped.Over(Entered((Roles.Clerk, clerk)));
        known.Roles.NameOf(Roles.Clerk).ShouldBe("Văn thư – lưu trữ");
        known.Roles.All.ShouldBe(Roles.Shipped.All);
        new OrganisationDirectory(1, Everything, Posts, [], [], known)
            .Holders(Roles.Clerk, Id(3), Before)
            .ShouldHaveSingleItem()
            .How.ShouldBe(Holder.AsHolder);
    }

    [Fact]
    public void An_own_post_that_is_taken_back_is_given_no_more_and_known_to_who_holds_it()
    {
        var known = PostBook.Shipped.Over(Entered((Deputy, DeputyOfPropaganda), (Deputy, null)));
        known.Roles.At(OrganisationTypes.GrassrootsCommittee).ShouldNotContain(Deputy);
        known.Roles.NameOf(Deputy).ShouldBe("Phó ban tuyên giáo");
    }

    [Fact]
    public void A_drawing_may_name_a_post_of_the_office_and_who_tries_it_finds_somebody_there()
    {
        var known = PostBook.Shipped.Over(Entered((Deputy, DeputyOfPropaganda)));
        var admission = Path.Combine(
            Path.GetDirectoryName(RulesFile("competence.json"))!,
            "..",
            "admission",
            "workflow.json"
        );
        var drawing = WorkflowDocument.Parse(
            File.ReadAllText(admission)
                .Replace("\"role\": \"clerk\"", $"\"role\": \"{Deputy}\"", StringComparison.Ordinal)
        );
        DefinitionChecks
            .Run(drawing, CheckFacts.None)
            .ShouldContain(problem => problem.Check == "unknown-role-or-place");
        DefinitionChecks
            .Run(drawing, CheckFacts.None with { Known = known })
            .ShouldNotContain(problem => problem.Check == "unknown-role-or-place");

        var scene = SceneTree.Build(new ScenarioScene(), Scenarios.Shipped.Tables with { Known = known });
        scene
            .Organisations.Holders(Deputy, SceneTree.Grassroots, Before)
            .ShouldHaveSingleItem()
            .How.ShouldBe(Holder.AsHolder);
    }

    [Fact]
    public void Nobody_steps_in_for_himself_and_every_name_is_one_of_a_post()
    {
        PostBook
            .Shipped.FaultOf(DeputyOfPropaganda with { StandIns = [Deputy], Deputies = [] })!
            .Vi.ShouldBe("Không ai tự làm thay mình.");
        PostBook
            .Shipped.FaultOf(DeputyOfPropaganda with { StandIns = ["nobody"], Deputies = [] })!
            .Vi.ShouldBe("Không có chức danh “nobody”.");
        PostBook
            .Shipped.FaultOf(DeputyOfPropaganda with { At = ["village"] })!
            .Vi.ShouldBe("Không có loại tổ chức “village”.");
    }

    private static OwnLayer Entered(params (string Key, PostKind? Post)[] entries) =>
        OwnLayer.Empty.With(
            entries.Select(
                (one, at) =>
                    new OwnEntry(
                        at + 1,
                        "post",
                        one.Key,
                        Before.AddDays(at),
                        null,
                        one.Post is { } post ? JsonSerializer.SerializeToElement(post, JsonSerializerOptions.Web) : null
                    )
            )
        );
}
