using Procedures.Organisations;

namespace Procedures.Api.Host.Demo;

/// <summary>How the members of the demo were rated in the five years before it: about one in six excellent, a few of them every year.</summary>
internal static class DemoRatings
{
    private const int Years = 5,
        OneAlwaysExcellentIn = 41;
    private static readonly (int Below, string Grade)[] Shares =
    [
        (16, "excellent"),
        (88, "good"),
        (98, "completed"),
        (100, "not-completed"),
    ];

    public static int LastYear => DemoProvince.Start.Year - 1;

    public static IEnumerable<(MemberRecord Member, RegisterRecord Record)> Build(
        IEnumerable<MemberRow> members,
        int years = Years
    ) =>
        from row in members
        where row.Record.State == MemberStates.Official && row.Record.JoinDate is not null
        from year in Enumerable.Range(DemoProvince.Start.Year - years, years)
        where row.Record.JoinDate < new DateOnly(year, 7, 1)
        select (row.Record, Rating(row.Person.Value, year));

    private static RegisterRecord Rating(int person, int year)
    {
        var decided = new DateOnly(year, 12, 20);
        var percentile = DemoTree.Hash((person * 31) + year) % 100;
        var grade =
            DemoTree.Hash(person) % OneAlwaysExcellentIn == 0
                ? Shares[0].Grade
                : Shares.First(share => percentile < share.Below).Grade;
        return new(
            0,
            RecordKinds.Rating,
            decided,
            null,
            JsonSerializer.SerializeToElement(
                new
                {
                    year,
                    @object = "member",
                    grade,
                    decisionNo = string.Create(CultureInfo.InvariantCulture, $"{year - 2000}-QĐ/ĐU"),
                    decisionDate = decided,
                }
            )
        );
    }
}
