using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;

namespace Procedures.Api.Tests.Cases.Starting;

/// <summary>What the start list offers is accepted, for every post at every type of organisation.</summary>
[Trait("group", "slow")]
public sealed class EveryOfferTests(AHost host) : IClassFixture<AHost>
{
    /// <summary>A change of the register is offered in the same place, and opens no case.</summary>
    private const string OfferOfCase = "main a[href^='/cases/start/']:not([href^='/cases/start/register'])";

    private readonly HashSet<(string Procedure, string? Subject)> usedSubjects = [];
    private readonly List<string> faults = [];
    private int visits;

    [Fact]
    public async Task Every_offer_opens_a_case_or_links_the_one_that_exists()
    {
        var kinds = host.Accounts.DistinctBy(account =>
            (account.Text("role"), account.GetProperty("organisation").Text("type"))
        );
        foreach (var user in kinds.Select(account => account.Text("userName")))
        {
            var visitor = await Visitor.SignInAsync(host, user);
            await visitor.OpenAsync("/cases/start");
            foreach (var offer in visitor.Values(OfferOfCase, "href"))
                if (!await FollowAsync(visitor, offer))
                    faults.Add($"{user} {offer}: {visitor.Text[..Math.Min(400, visitor.Text.Length)]}");
        }

        string.Join('\n', faults).ShouldBeEmpty();
        var byHand = host
            .Factory.Services.GetRequiredService<DefinitionStore>()
            .Published.Where(definition => !definition.Start.OpensByItself);
        byHand
            .Select(definition => $"/cases/start/{definition.Id}")
            .Except(usedSubjects.Select(start => start.Procedure))
            .ShouldBeEmpty();
    }

    private async Task<bool> FollowAsync(Visitor visitor, string offer)
    {
        await visitor.OpenAsync(offer);
        // A request has its own page, and its case opens when it is sent.
        if (visitor.Address.StartsWith("/requests/new", StringComparison.Ordinal))
        {
            usedSubjects.Add((offer.Split('?')[0], null));
            return visitor.Page.QuerySelector("form .question") is not null;
        }
        if (visitor.Page.QuerySelectorAll(".chooser input") is not { Length: > 0 } choices)
            return visitor.Page.QuerySelector(".chooser a[href^='/cases/']") is not null;
        // No page says who has a restricted case already, so each visit takes another row.
        var procedure = offer.Split('?')[0];
        var choice = choices.LastOrDefault(row => !usedSubjects.Contains((procedure, row.GetAttribute("value"))))
            ?? choices[0];
        usedSubjects.Add((procedure, choice.GetAttribute("value")));
        await visitor.PostAsync(
            "start",
            (choice.GetAttribute("name")!, choice.GetAttribute("value")!),
            ("name", $"Người mới {++visits}"),
            ("birthDate", "17/05/1998")
        );
        return visitor.Status == System.Net.HttpStatusCode.OK
            && !visitor.Address.StartsWith("/cases/start", StringComparison.Ordinal);
    }
}
