using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Organisations;
using Procedures.Overrides;
using Procedures.Papers;
using Procedures.Tests;

namespace Procedures.Api.Tests.Papers;

/// <summary>The series, the letterhead and the signature of a paper all name its issuer.</summary>
public sealed class IssuerTests
{
    private const string Commission = "ỦY BAN KIỂM TRA";
    private const string Board = "BAN TỔ CHỨC";

    /// <summary>The certificates of a course are counted by themselves, without the symbol of their issuer.</summary>
    private const string Certificates = "GCN";

    private static readonly string Examples = Path.Combine(Repository.Root, "tests", "Examples", "papers");

    [Theory, InlineData("member-rating"), InlineData("member-discipline"), InlineData("organisation-discipline")]
    public void The_papers_of_the_examples_agree_with_their_issuers(string procedure)
    {
        var papers = ScenarioPapers.ToTheEnd(Path.Combine(Examples, $"{procedure}.json"));

        papers.SelectMany(FaultsIn).Distinct().ShouldBeEmpty();
    }

    [Fact, Trait("group", "procedures")]
    public void The_papers_of_every_scenario_agree_with_their_issuers()
    {
        var papers = ShippedTemplateTests.Printed.Value.SelectMany(ofTemplate => ofTemplate);

        papers.SelectMany(FaultsIn).Distinct().ShouldBeEmpty();
    }

    [Theory]
    [InlineData("-QĐ/ĐU", "-QĐ/CB", "series")]
    [InlineData("<strong>ĐẢNG ỦY XÃ MẪU 01", "<strong>CHI BỘ MẪU 01", "letterhead")]
    [InlineData("T/M ĐẢNG ỦY", "T/M BAN THƯỜNG VỤ", "signature")]
    [InlineData("T/M ĐẢNG ỦY", "T/M ỦY BAN KIỂM TRA", "signature")]
    public void A_part_that_names_another_issuer_is_found(string right, string wrong, string part)
    {
        var decision = ScenarioPapers
            .ToTheEnd(Path.Combine(Examples, "member-rating.json"))
            .First(paper => paper.Code == "QĐ-XL" && paper.Html.Contains("T/M ĐẢNG ỦY", StringComparison.Ordinal));

        var forged = decision with { Html = decision.Html.Replace(right, wrong, StringComparison.Ordinal) };

        FaultsIn(forged).ShouldHaveSingleItem().ShouldContain(part);
    }

    [Fact]
    public void The_papers_of_a_congress_share_one_run_of_numbers()
    {
        var numbers = ScenarioPapers
            .Of("branch-congress/scenarios/01-from-calendar-to-ratified-committee.json")
            .Select(paper => Regex.Match(paper.Html, @"Số (\d+-\w+/ĐH)<"))
            .Where(number => number.Success)
            .Select(number => number.Groups[1].Value)
            .Distinct()
            .Order(StringComparer.Ordinal)
            .ToList();

        numbers[..3].ShouldBe(["01-NQ/ĐH", "02-BB/ĐH", "03-BB/ĐH"]);
        numbers.Select(PaperNumbers.SerialOf).ShouldBe(Enumerable.Range(1, numbers.Count));
    }

    [Fact]
    public void A_paper_of_an_edition_without_a_revision_keeps_its_body()
    {
        var province = ScenarioPapers.ProvinceAfter("training-course/scenarios/27-certificates.json");
        var decision = SimulatedPapers.List(province, ScenarioPapers.Citations, province.Cases[0]).First().Paper;
        var state = PaperPrinter.StateAfterEntry(province.Cases[0].Entries, decision.Entry);

        MergeFieldRevisions.Detect(Shipped.None).ShouldBe(MergeFieldRevision.First);
        MergeFieldRevisions.Detect(ScenarioPapers.Files.Shipped).ShouldBe(Enum.GetValues<MergeFieldRevision>().Max());
        new PaperSigner(decision, state, province.Organisations).Behalf.ShouldBe("T/M ĐẢNG ỦY");
        new PaperSigner(decision, state, province.Organisations) { IsOfFirstRevision = true }.Behalf.ShouldBe(
            "T/M BAN THƯỜNG VỤ"
        );
    }

    private static IEnumerable<string> FaultsIn(ScenarioPapers.ScenarioPaper paper)
    {
        var page = new HtmlParser().ParseDocument(paper.Html);
        // the ballot of an election has room for a stamp instead
        if (page.QuerySelector(".heads > div") is not { } head || head.QuerySelector("strong") is not { } issuing)
            yield break;
        var name = issuing.TextContent;
        var where = $"{paper.Procedure}, {paper.Step}, {paper.Template} of {paper.Tree.NameOf(paper.Issuer)}";
        if (IssuerNamed(name, paper) is not { } issuer)
        {
            yield return $"{where}: the letterhead says {name}";
            yield break;
        }

        var series = Regex.Match(head.TextContent, @"Số \d*-(\S+)").Groups[1].Value;
        if (series is not ("" or Certificates) && PaperSeries.SymbolOf(series) != issuer.Symbol)
            yield return $"{where}: the series is {series} under {name}";
        foreach (var behalf in BehalfsIn(page).Where(behalf => !issuer.Bodies.Contains(behalf)))
            yield return $"{where}: the signature is for {behalf} under {name}";
        if (issuer.Symbol == PaperSeries.Cell && !HasCommittee(paper) && NamesOwnCommittee(page))
            yield return $"{where}: it names a committee that the cell does not have";
    }

    /// <param name="Bodies">those in whose name its papers may be signed</param>
    private sealed record Issuer(string Symbol, params string[] Bodies);

    /// <summary>Null if the paper's organisation has no such body.</summary>
    private static Issuer? IssuerNamed(string name, ScenarioPapers.ScenarioPaper paper)
    {
        var committeeName = CommitteeNames.GetName(paper.Tree.NameOf(paper.Issuer)).ToUpperInvariant();
        var isProvince = paper.Issuer == paper.Tree.Root;
        if (name.StartsWith("ĐẠI HỘI", StringComparison.Ordinal))
            return new("ĐH", "ĐOÀN CHỦ TỊCH", "BAN KIỂM PHIẾU", "CHI BỘ", "BAN CHẤP HÀNH");
        if (OrganisationTypes.IsCell(paper.Tree.TypeAt(paper.Issuer, paper.Date)))
            return name == committeeName ? new("CB", "CHI BỘ", "CHI ỦY", "ĐOÀN CHỦ TỊCH") : null;
        if (name == Commission)
            return new(isProvince ? "UBKTTU" : "UBKT", Commission);
        if (name == Board)
            return new(isProvince ? "BTCTU" : "BTC", "TRƯỞNG BAN");
        if (name != committeeName)
            return null;

        var hasStanding = !paper.Tree.HasFlag(paper.Issuer, OrganisationFlags.NoStandingCommittee, paper.Date);
        string[] inner = hasStanding ? ["BAN THƯỜNG VỤ", "THƯỜNG TRỰC"] : [];
        return isProvince ? new("TU", ["TỈNH ỦY", .. inner]) : new("ĐU", ["ĐẢNG ỦY", .. inner]);
    }

    private static IEnumerable<string> BehalfsIn(IDocument page) =>
        page.QuerySelectorAll(".sign strong")
            .Select(line => Regex.Match(line.TextContent, "^T/[ML] (.+)"))
            .Where(behalf => behalf.Success)
            .Select(behalf => behalf.Groups[1].Value);

    private static bool HasCommittee(ScenarioPapers.ScenarioPaper paper) =>
        !paper.Tree.Committee(paper.Issuer, paper.Date).IsEmpty;

    /// <summary>A congress elects one, and other cells have theirs.</summary>
    private static bool NamesOwnCommittee(IDocument page) =>
        !page.Body!.TextContent.Contains("đại hội", StringComparison.OrdinalIgnoreCase)
        && Regex.IsMatch(page.Body.TextContent, "chi ủy(?! nơi| viên)", RegexOptions.IgnoreCase);
}
