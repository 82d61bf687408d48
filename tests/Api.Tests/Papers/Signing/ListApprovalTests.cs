using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Application.Papers.Signing.National;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Api.Tests.Meetings.Ratings;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Papers.Signing;

/// <summary>A decision that lists the cases of a campaign is one paper for its signer.</summary>
public sealed class ListApprovalTests
{
    [Fact]
    public async Task A_list_is_approved_once_and_a_name_that_joins_it_later_is_not_issued_with_it()
    {
        await using var host = await TheRatingOf2026.StartAsync();
        var rating = await TheRatingOf2026.LaunchAsync(host);
        var commune = DemoProvince.Commune;
        var members = rating.WithoutPosts(commune)[..3];
        await rating.MoveToAsync("2026-11-22T19:00");
        foreach (var member in members)
            await rating.ReportAsync(member.Id, points: 80, grade: "good");
        await rating.MoveToAsync("2026-12-10T08:00");
        foreach (var member in members[..2])
            await rating.Forms.AdvanceToAsync(rating.Of(member.Id), "decision");
        var clerk = rating.Campaign.As(Roles.Clerk, commune);
        var signer = rating.Campaign.As(Roles.CommitteeSecretary, commune);
        await host.Get<IDatabase>().WriteAsync([SigningStore.BuildSwitchCall(commune, on: true)]);
        (await IssueOnSheetAsync()).ShouldBe(["paper-not-approved", "paper-not-approved"]);

        var list = (await host.Get<WaitingDocuments>().AssignedToAsync(clerk)).Single(document =>
            document.Sheet is not null
        );
        (await host.Get<SubmitCommands>().SubmitAsync(clerk, [list.Keys[0].ToString()])).ShouldBeNull();
        var queries = host.Get<ApprovalQueries>();
        var line = (await queries.WaitingAsync(signer, Language.Vietnamese)).Items.ShouldHaveSingleItem();
        var text = (await queries.ReadAsync(signer, line.Id, Language.Vietnamese))!.Html.ShouldHaveSingleItem();
        members.Select(member => text.Contains(member.Name, StringComparison.Ordinal)).ShouldBe([true, true, false]);
        (await host.Get<ApprovalCommands>().ApproveAsync(signer, [line.Id])).ShouldBeNull();
        await rating.Forms.AdvanceToAsync(rating.Of(members[2].Id), "decision");
        await rating.MoveToAsync("2026-12-11T08:00");

        (await IssueOnSheetAsync()).ShouldBe(["paper-not-approved"]);
        (await host.StateAsync(rating.Of(members[2].Id))).Visits.Keys.ShouldNotContain("decision");

        async Task<IEnumerable<string>> IssueOnSheetAsync()
        {
            var sheet = await rating.SheetAsync("decision-paper", Roles.Clerk, commune);
            sheet.Type("f.number", "07-QĐ/ĐU");
            sheet.Type("f.signedOn", host.Clock.Today.Print());
            return (await sheet.SendAsync()).Select(refusal => refusal.Code);
        }
    }

    [Fact]
    [Trait("group", "procedures")]
    public async Task A_list_comes_back_from_the_national_system_for_the_cases_that_its_draft_names()
    {
        await using var host = await TheRatingOf2026.StartAsync();
        var rating = await TheRatingOf2026.LaunchAsync(host);
        var members = rating.WithoutPosts(DemoProvince.Commune)[..3];
        await rating.MoveToAsync("2026-11-22T19:00");
        foreach (var member in members)
            await rating.ReportAsync(member.Id, points: 80, grade: "good");
        await rating.MoveToAsync("2026-12-10T08:00");
        foreach (var member in members[..2])
            await rating.Forms.AdvanceToAsync(rating.Of(member.Id), "decision");
        var clerk = rating.Campaign.As(Roles.Clerk, DemoProvince.Commune);
        await host.Get<IDatabase>()
            .WriteAsync([SigningStore.BuildSwitchCall(DemoProvince.Commune, on: true, national: true)]);
        using var tool = new SigningTool();
        await File.AppendAllTextAsync(tool.RootsFile, $"\n{tool.Authority.Intermediate.ExportCertificatePem()}");
        var returns = ReturnsThatTrust(tool);
        var daysFromNow = (host.Clock.Real.InVietnam - SigningAuthority.Now).TotalDays;
        using var certificate = tool.Authority.Issue("Trần Văn Mẫu", from: daysFromNow - 1, until: daysFromNow + 1);

        var firstDraft = await HandOutAsync();
        await rating.Forms.AdvanceToAsync(rating.Of(members[2].Id), "decision");
        (await UploadSignedAsync(firstDraft, "7")).ShouldBeNull();
        (await NumbersAsync()).ShouldBe(["07-QĐ/ĐU", "07-QĐ/ĐU", null]);

        var secondDraft = await HandOutAsync();
        (await UploadSignedAsync(secondDraft, "7")).ShouldNotBeNull().Errors.Keys.ShouldBe(["number"]);
        (await UploadSignedAsync(secondDraft, "9")).ShouldBeNull();
        (await NumbersAsync()).ShouldBe(["07-QĐ/ĐU", "07-QĐ/ĐU", "09-QĐ/ĐU"]);

        async Task<NationalPaperView> HandOutAsync()
        {
            var held = await host.Get<WaitingDocuments>().AssignedToAsync(clerk);
            var item = held.Single(document => document.Sheet is not null).Keys[0].ToString();
            (await host.Get<NationalDrafts>().HandOutAsync(clerk, item)).ShouldBeNull();
            return (await host.Get<NationalQueries>().ReadAsync(clerk, item, Language.Vietnamese))!;
        }

        async Task<Refusal?> UploadSignedAsync(NationalPaperView draft, string number)
        {
            using var file = new MemoryStream(new PdfUpdate(PdfUpdate.PdfOf(draft.Html!)).Sign(Cms.By(certificate)));
            return await returns.ReceiveSignedAsync(clerk, draft.Id, new(number, host.Clock.Today), file);
        }

        async Task<IEnumerable<string?>> NumbersAsync()
        {
            var states = await Task.WhenAll(members.Select(member => host.StateAsync(rating.Of(member.Id))));
            return states.Select(state => state.Papers.LastOrDefault(paper => paper.Step == "decision")?.Number);
        }

        NationalReturns ReturnsThatTrust(SigningTool signer)
        {
            var services = host.Get<IServiceProvider>();
            var settings = new ConfigurationBuilder()
                .AddInMemoryCollection([new("Signing:Roots", signer.RootsFile)])
                .Build();
            var roots = ActivatorUtilities.CreateInstance<SigningRoots>(services, settings);
            var files = ActivatorUtilities.CreateInstance<NationalFiles>(services, roots);
            return ActivatorUtilities.CreateInstance<NationalReturns>(services, files);
        }
    }
}
