using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Register;
using Procedures.Organisations;

namespace Procedures.Api.Host.Demo;

/// <summary>What the register of a demo begins with.</summary>
internal static class DemoRegister
{
    public static RegisterSeed Build(DemoMode demo)
    {
        var province = demo.Full ? DemoProvince.Full() : DemoProvince.Small();
        Func<IEnumerable<MemberRow>> members = demo.LivedIn ? () => DemoLastYear.Members(province) : province.Members;
        // one hash for all: the password is no secret, and thousands of slow hashes would keep the demo from starting
        var password = PasswordHashes.Hash(DemoMode.Password);
        var accounts = province.Accounts.Select(account => new AccountSeed(
            account.UserName,
            password,
            account.Person,
            account.Email
        ));
        return new(
            province.Organisations,
            province.Positions,
            province.Absences,
            province.BodyMembers,
            members,
            [.. accounts],
            DemoProvince.Start
        )
        {
            Records = province
                .Congresses()
                .Where(congress => !(demo.LivedIn && DemoScenario.HoldsCongress(congress.Organisation))),
            MemberRecords = Ratings(demo, province),
        };
    }

    private static IEnumerable<(MemberRecord Member, RegisterRecord Record)> Ratings(
        DemoMode demo,
        DemoProvince province
    )
    {
        if (!demo.LivedIn)
            return demo.Full ? [] : DemoRatings.Build(province.Members());
        var ratings = demo.Full
            ? DemoRatings.Build(province.Members(), years: 1)
            : DemoRatings.Build(province.Members());
        return ratings.Where(rating =>
            rating.Record.From.Year != DemoRatings.LastYear || !DemoScenario.RatesMembers(rating.Member.Cell)
        );
    }
}
