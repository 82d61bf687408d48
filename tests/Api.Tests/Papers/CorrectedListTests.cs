using Procedures.Api.Application.Cases.Corrections;
using Procedures.Api.Application.Papers;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Tests.Meetings.Ratings;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Papers;

/// <summary>The cases of a campaign share the decision that lists them.</summary>
public sealed class CorrectedListTests
{
    [Fact, Trait("group", "procedures")]
    public async Task A_list_that_is_corrected_in_one_case_says_so_in_the_others()
    {
        await using var host = await TheRatingOf2026.StartAsync();
        var rating = await TheRatingOf2026.LaunchAsync(host);
        var commune = DemoProvince.Commune;
        var members = rating.WithoutPosts(commune)[..2];
        await rating.MoveToAsync("2026-11-22T19:00");
        foreach (var member in members)
            await rating.ReportAsync(member.Id, points: 80, grade: "good");
        await rating.MoveToAsync("2026-12-10T08:00");
        foreach (var member in members)
            await rating.Forms.AdvanceToAsync(rating.Of(member.Id), "decision");
        var sheet = await rating.SheetAsync("decision-paper", Roles.Clerk, commune);
        sheet.Type("f.number", "07-QĐ/ĐU");
        sheet.Type("f.signedOn", host.Clock.Today.Print());
        (await sheet.SendAsync()).ShouldBeEmpty();
        var clerk = rating.Campaign.As(Roles.Clerk, commune);

        var result = await host.Get<CorrectionCommands>()
            .CorrectPaperAsync(clerk, rating.Of(members[1].Id), "decision-1", new("năm 2025", "năm 2026", "Ghi nhầm"));

        result.ShouldBeOfType<RunResult.Done>();
        foreach (var member in members)
        {
            var list = await host.Get<PaperQueries>()
                .FindAsync(clerk, rating.Of(member.Id), "decision-1", Language.Vietnamese);
            list!.Sheet.ShouldContain("số 08-QĐ/ĐU");
            list.Corrections.ShouldHaveSingleItem().Html.ShouldContain("Ghi nhầm");
        }
    }
}
