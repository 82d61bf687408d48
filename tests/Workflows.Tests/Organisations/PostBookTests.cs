using System.Text.Json;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Overrides;
using Procedures.Simulation;
using static Procedures.Workflows.Tests.Organisations.ATree;

namespace Procedures.Workflows.Tests.Organisations;

/// <summary>The shipped posts and bodies, and an office's overrides of them.</summary>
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
    public void Every_post_and_body_that_the_code_names_is_shipped()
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
        string.Join(" ", Roles.Shipped.ListForType(type)).ShouldBe(posts);

    [Fact]
    public void An_assignee_named_by_a_field_has_the_title_Member() =>
        (
            Roles.Shipped.LabelOfHolder(Roles.CellSecretary).Vi,
            Roles.Shipped.LabelOfHolder("person").Vi,
            Roles.Shipped.LabelOfHolder("person").En
        ).ShouldBe(("Bí thư chi bộ", "Đảng viên", "Member"));

    [Fact]
    public void A_custom_post_has_holders_and_deputies_like_any_other()
    {
        var known = PostBook.Shipped.ApplyOverrides(Entered((Deputy, DeputyOfPropaganda)));
        Position held = Post(50, 150, 3, Deputy),
            officer = Post(51, 151, 3, Roles.PropagandaOfficer);
        OrganisationDirectory Tree(params Absence[] absences) =>
            new(1, Units, [.. Posts, held, officer], absences, [], known);

        Tree().Roles.ListForType(OrganisationTypes.GrassrootsCommittee)[^1].ShouldBe(Deputy);
        Tree()
            .Holders(Deputy, Id(3), BeforeReform)
            .ShouldHaveSingleItem()
            .ShouldBe(new Holder(Person(150), held.Name, Deputy, Id(3), Holder.AsHolder));
        var away = Tree(new Absence(Person(150), BeforeReform, AfterReform))
            .Holders(Deputy, Id(3), BeforeReform)
            .ShouldHaveSingleItem();
        (away.Person, away.How, away.For).ShouldBe((Person(151), Holder.AsDeputy, Person(150)));
    }

    [Fact]
    public void A_renamed_post_keeps_its_id_and_holders()
    {
        var clerk = Roles.Shipped.Find(Roles.Clerk)! with { Vi = "Văn thư – lưu trữ" };
        var known = PostBook.Shipped.ApplyOverrides(Entered((Roles.Clerk, clerk)));
        known.Roles.NameOf(Roles.Clerk).ShouldBe("Văn thư – lưu trữ");
        known.Roles.All.ShouldBe(Roles.Shipped.All);
        new OrganisationDirectory(1, Units, Posts, [], [], known)
            .Holders(Roles.Clerk, Id(3), BeforeReform)
            .ShouldHaveSingleItem()
            .How.ShouldBe(Holder.AsHolder);
    }

    [Fact]
    public void A_removed_custom_post_is_no_longer_offered_but_keeps_its_name()
    {
        var known = PostBook.Shipped.ApplyOverrides(Entered((Deputy, DeputyOfPropaganda), (Deputy, null)));
        known.Roles.ListForType(OrganisationTypes.GrassrootsCommittee).ShouldNotContain(Deputy);
        known.Roles.NameOf(Deputy).ShouldBe("Phó ban tuyên giáo");
    }

    [Fact]
    public void A_custom_post_passes_the_checks_and_has_a_holder_in_the_simulator()
    {
        var known = PostBook.Shipped.ApplyOverrides(Entered((Deputy, DeputyOfPropaganda)));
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
            .Organisations.Holders(Deputy, SceneTree.Grassroots, BeforeReform)
            .ShouldHaveSingleItem()
            .How.ShouldBe(Holder.AsHolder);
    }

    [Fact]
    public void A_post_that_stands_in_for_itself_or_has_unknown_references_is_refused()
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

    private static OverrideSet Entered(params (string Key, PostKind? Post)[] entries) =>
        OverrideSet.Empty.With(
            entries.Select(
                (entry, at) =>
                    new OverrideEntry(
                        at + 1,
                        "post",
                        entry.Key,
                        BeforeReform.AddDays(at),
                        null,
                        entry.Post is { } post
                            ? JsonSerializer.SerializeToElement(post, JsonSerializerOptions.Web)
                            : null
                    )
            )
        );
}
