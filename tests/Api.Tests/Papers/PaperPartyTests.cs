using AngleSharp.Html.Parser;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Organisations;
using Procedures.Papers;

namespace Procedures.Api.Tests.Papers;

/// <summary>The person concerned signs nothing for the organisation, and no paper goes to its own sender.</summary>
public sealed class PaperPartyTests
{
    private const string OfSecretary = "member-discipline/scenarios/04-secretary-of-the-cell.json";
    private const string InvitedByCell = """
        , { "do": "go", "to": "cell-hearing" },
        { "at": "2026-10-19", "do": "complete", "step": "cell-hearing", "by": "@official-2", "data": { "invitations": [
            { "sentOn": "2026-10-12", "way": "by-hand", "receivedOn": "2026-10-12", "forDate": "2026-10-19", "proofKeptAt": "Mẫu" }
        ] } }
        """;

    [Theory]
    [InlineData("member-discipline", InvitedByCell)]
    [InlineData("exemption", "")]
    [InlineData("removal", "")]
    [InlineData("leaving", "")]
    public void A_secretary_signs_no_paper_of_their_own_case(string procedure, string laterSteps)
    {
        var papers = ScenarioPapers.ToTheEnd(
            procedure,
            """ "clock": "2026-10-05", "subject": { "official": 1 } """,
            """{ "do": "open", "by": "@official-2" }""" + laterSteps
        );

        var signatures = papers.SelectMany(paper => SignaturesIn(paper.Html)).ToList();

        signatures.ShouldContain(signature => signature.Contains("PHÓ BÍ THƯ", StringComparison.Ordinal));
        signatures
            .Where(signature => signature.EndsWith("Đảng viên 0001", StringComparison.Ordinal))
            .ShouldAllBe(signature => signature.StartsWith("NGƯỜI TRÌNH BÀY", StringComparison.Ordinal));
    }

    [Fact]
    public void Without_a_deputy_the_signature_is_left_open_and_an_earlier_edition_keeps_its_signer()
    {
        var province = ScenarioPapers.ProvinceAfter(OfSecretary);
        var @case = province.Cases[0];
        var decision = SimulatedPapers
            .List(province, ScenarioPapers.Citations)
            .First(printed => printed.Paper.Definition.Code == "KL-8")
            .Paper;
        var deputy = province.Organisations.PostAt(decision.Issuer, Roles.CellDeputy, decision.Date).Single();
        var tree = province.Organisations.Replacing([], [deputy.EndedBefore(decision.Date)]);
        var signer = new PaperSigner(decision, @case.State, tree);
        var ofEarlierEdition = new PaperSigner(decision, @case.State, tree) { Concerned = new HashSet<PersonId>() };

        signer.Holder.ShouldBeNull();
        signer.IsLeftOpen.ShouldBeTrue();
        ofEarlierEdition.Holder.ShouldNotBeNull().Person.ShouldBe(@case.State.Subject.Person!.Value);
    }

    [Fact]
    public void A_secretary_who_loses_the_post_later_that_day_remains_the_signer_of_their_own_paper()
    {
        var run = ScenarioPapers.Run(
            "cell-meeting",
            """ "clock": "2026-10-01" """,
            """{ "do": "open" }, { "do": "complete", "step": "meeting" }"""
        );
        var paper = SimulatedPapers.List(run.Province, ScenarioPapers.Citations).First().Paper;
        var entry = run.Case!.Entries.Single(made => made.Number == paper.Entry);
        var secretary = run.Province.Organisations.PostAt(paper.Issuer, Roles.CellSecretary, paper.Date).Single();
        var tree = run.Province.Organisations.Replacing([], [secretary.EndedBefore(paper.Date)]);

        new PaperSigner(paper, run.Case.State, tree).WasReplacedAfter(entry).ShouldBeTrue();
    }

    [Fact]
    public void A_template_cannot_make_the_person_concerned_sign_through_a_field()
    {
        var papers = ScenarioPapers.Of(
            "member-discipline",
            """ "clock": "2026-10-05", "subject": { "official": 1 } """,
            """
            { "do": "open", "by": "@official-2" }, { "do": "go", "to": "cell-hearing" },
            { "do": "complete", "step": "cell-hearing" }
            """
        );
        var marked = ScenarioPapers.Templates.PrintMarked(
            "discipline-hearing",
            papers.Single(paper => paper.Code == "KL-3").Writer.Build()
        );

        var printed = PaperParties.WithoutSigner(marked, "Đảng viên 0002", new HashSet<string> { "heardBy" });

        SignaturesIn(marked).Last().ShouldEndWith("Đảng viên 0002");
        SignaturesIn(printed).Last().ShouldEndWith(TemplateCatalogue.Blank);
    }

    [Theory]
    [InlineData("{{self}}", "……")]
    [InlineData("{{self}}, {{other}}", "Tỉnh ủy")]
    [InlineData("{{other}} và {{self}}", "Tỉnh ủy")]
    [InlineData("{{other}}, {{self}}, {{other}}", "Tỉnh ủy, Tỉnh ủy")]
    [InlineData("Các đồng chí đảng viên {{self}}", "Các đồng chí đảng viên Chi bộ Mẫu")]
    public void The_sender_is_left_out_of_the_addressees(string addressees, string expected)
    {
        var template = $"<p><em>Kính gửi:</em> {addressees}</p>";
        var values = new Dictionary<string, object?> { ["self"] = "Chi bộ Mẫu", ["other"] = "Tỉnh ủy" };
        var marked = ScenarioPapers.Templates.With("trial", template).PrintMarked("trial", values);

        var printed = PaperParties.WithoutAddressee(marked, "Chi bộ Mẫu");

        FreePassages.PlainText(printed).ShouldBe($"Kính gửi: {expected}");
        BlankMarks.List(printed).Any(place => place.IsBlank).ShouldBe(expected == TemplateCatalogue.Blank);
    }

    [Fact]
    public void The_list_of_a_campaign_is_about_nobody_but_any_other_list_is_about_its_rows()
    {
        var state = ScenarioPapers.ProvinceAfter(OfSecretary).Cases[0].State;
        var ofRating = ScenarioPapers.ProvinceAfter("../tests/Examples/papers/member-rating.json").Cases[^1].State;
        var list = new PrintedPaper("DS", new("Danh sách"), [], Template: null) { List = true };
        PersonId[] listed = [new(7), new(8)];

        PaperIdentity.ConcernedBy(list, state, listed).ShouldBe(listed, ignoreOrder: true);
        PaperIdentity.ConcernedBy(list, ofRating, listed).ShouldBeEmpty();
    }

    private static IEnumerable<string> SignaturesIn(string html) =>
        new HtmlParser().ParseDocument(html).QuerySelectorAll(".sign").Select(sign => sign.TextContent);
}
