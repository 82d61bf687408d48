using System.Text.RegularExpressions;
using AngleSharp.Html.Dom;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Tests;

namespace Procedures.Api.Tests.Shared.Portal;

/// <summary>Every form that edits a record knows what it was opened on. No form is saved here.</summary>
[Collection<WithLivedInDemo>]
[Trait("group", "slow")]
public sealed partial class StaleFormTests(LivedInHost host)
{
    private const string Officer = TheRecords.Province;
    private const string Administrator = TheRecords.Administrator;

    /// <summary>The demo has no campaign with milestones.</summary>
    private const string VisitedByCampaignTests = "CampaignPage";

    /// <summary>The demo has no uploaded regulation.</summary>
    private const string VisitedByRegulationTests = "RegulationPage";

    private static readonly string Portal = Path.Combine(Repository.Root, "src", "Api", "Portal");

    /// <summary>For each file with <c>OpenedOn</c>: who opens it, where, and the links that lead on from there.</summary>
    private static readonly Dictionary<string, string[]> Visits = new()
    {
        ["CalendarDayForm"] = [Administrator, "/administration/calendar?day=01/01/2026"],
        ["CalendarYearPage"] = [Administrator, "/administration/calendar/year?year=2027"],
        ["CellBasicsPage"] = [Officer, "/organisations/cells?unit=3"],
        ["ContactForm"] = ["bithu.thon1", "/account?open=contact"],
        ["ContactsPage"] = [Administrator, "/administration/contacts"],
        ["CorrectPage"] = ["bithu.thon1", "/cases/{admission}/correct/open-dossier?field=ethnicity"],
        ["MailChoiceForm"] = ["bithu.thon1", "/account?open=mail"],
        ["DossierLinePage"] = ["bithu.thon1", "/cases/{admission}?tab=papers", "a[href*='/dossier/']"],
        ["EarlierRecordsPage"] = [Officer, "/members/2/earlier-records"],
        ["EditSeatForm"] = [Officer, "/organisations/3/bodies", "a[href*='/bodies?body=']"],
        ["ManualFigures"] = [Officer, "/figures"],
        ["FormTable"] = [Officer, "/figures?tab=forms&typing=true"],

        ["PaperBooksPage"] = [Administrator, "/administration/paper-books?organisation=2"],
        ["ProvincePage"] = [Administrator, "/administration/province"],
        ["SigningSwitchForm"] = [Administrator, "/organisations/2?open=signing"],
        ["RegisterActForm"] = [Officer, "/members/2/edit/correct"],
        ["SavedViewForm"] = ["bithu.tinh", "/statistics", "a[href^='/statistics?saved=']"],
    };

    public static TheoryData<string> Editors => [.. Visits.Keys];

    [Fact]
    public void A_form_carries_what_it_was_opened_on_or_says_why_it_need_not()
    {
        var forms =
            from file in Directory.EnumerateFiles(Portal, "*.razor", SearchOption.AllDirectories)
            from form in NamedForm().Matches(File.ReadAllText(file))
            select (
                File: Path.GetFileNameWithoutExtension(file),
                Name: form.Groups["name"].Value,
                Carries: form.Value.Contains("<OpenedOn")
            );
        var byCarrying = forms.ToLookup(form => form.Carries);
        var excused = File.ReadLines(
                Path.Combine(Repository.Root, "tests", "Api.Tests", "Shared", "Portal", "forms-that-edit-nothing.txt")
            )
            .Where(line => line is not ("" or ['#', ..]));

        var others = byCarrying[false].Select(form => $"{form.File} {form.Name}").Distinct().ToArray();
        others.Except(excused).ShouldBeEmpty("give the form an <OpenedOn>, or list it in forms-that-edit-nothing.txt");
        excused.Except(others).ShouldBeEmpty("these forms are gone");
        byCarrying[true]
            .Select(form => form.File)
            .Distinct()
            .ShouldBe([.. Visits.Keys, VisitedByCampaignTests, VisitedByRegulationTests], ignoreOrder: true);
    }

    [Theory, MemberData(nameof(Editors))]
    public async Task A_change_in_between_is_shown_and_the_typed_text_is_kept(string editor)
    {
        var page = await host.ScreenAsync(
            Visits[editor][0],
            Visits[editor][1].Replace("{admission}", await AdmissionAsync())
        );
        foreach (var link in Visits[editor][2..])
            await page.FollowAsync(link);
        await ShouldShowAChangeInBetweenAsync(page);
    }

    /// <summary>Sends the page's form as if every value had been another when it was opened, and the user had typed a third.</summary>
    internal static async Task ShouldShowAChangeInBetweenAsync(Screen page)
    {
        var scope = page.Find(".form-row[open]") ?? page.Main;
        var openedOn = scope.QuerySelectorAll("input[name^='was-']").Cast<IHtmlInputElement>().ToArray();
        openedOn.ShouldNotBeEmpty(page.Address);
        var form = openedOn[0].Form!;
        var typed = new List<string>();
        foreach (var hidden in openedOn)
        {
            if (
                form.Elements[hidden.Name![4..]] is IHtmlInputElement { Type: "text" } input
                && !IsHash().IsMatch(hidden.Value)
            )
            {
                input.Value.ShouldBe(hidden.Value, $"{input.Name} must open with the stored value");
                input.Value = "7654321";
                typed.Add(input.Name!);
            }
            if (page.Find($"[type=radio][name='{hidden.Name[4..]}']:not(:checked)") is { } other)
                page.Type(hidden.Name[4..], other.GetAttribute("value")!);
            hidden.Value = "what was stored earlier";
        }

        await page.PressAsync(form.QuerySelector("button.main") ?? form.QuerySelector("button")!);

        page.Errors.ShouldNotBeNull(page.Address).ShouldContain("có người vừa sửa");
        typed.ShouldAllBe(name => page.ValueOf(name) == "7654321");
        page.All("input[name^='was-'][value='what was stored earlier']")
            .ShouldBeEmpty("the next sending must be saved");
    }

    [Theory]
    [InlineData("old", "old", "new", "new", false)]
    [InlineData("old", "old", "", "", false)]
    [InlineData("old", "mine", "old", "mine", false)]
    [InlineData("old", "new", "new", "new", false)]
    [InlineData("old", "mine", "new", "mine", true)]
    [InlineData("old", "", "new", "", true)]
    [InlineData("a\r\nb", "mine", "a\nb", "mine", false)]
    public void An_untouched_input_takes_the_stored_value_and_two_changes_conflict(
        string openedOn,
        string typed,
        string stored,
        string merged,
        bool isConflict
    )
    {
        var posted = new Microsoft.AspNetCore.Http.FormCollection(new() { ["was-note"] = openedOn, ["note"] = typed });

        var (form, conflicts) = StoredInput.Merge(posted, [new("note", "Ghi chú", stored)], Language.Vietnamese);

        (form["note"].ToString(), conflicts.Any).ShouldBe((merged, isConflict));
    }

    private async Task<string> AdmissionAsync() =>
        (await host.GetAsync("bithu.thon1", "/api/cases?procedure=admission&state=running")).Items()[0].Text("id");

    [GeneratedRegex("""@formname="(?<name>[^"]*)".*?</form>""", RegexOptions.Singleline)]
    private static partial Regex NamedForm();

    [GeneratedRegex("^[0-9A-F]{16}$")]
    private static partial Regex IsHash();
}
