using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.Walkers;

/// <summary>A record says only what somebody entered. See "The awkward walker" in docs/reference/test-suites.md.</summary>
[Trait("group", "slow")]
public sealed class AwkwardWayTests(WalkedOffice office) : IClassFixture<WalkedOffice>
{
    /// <summary>The walks of the main procedures and the meeting in which the awkward way certainly applies.</summary>
    private static readonly (string Procedure, AwkwardWay Way)[] Main =
    [
        ("admission", AwkwardWay.Late),
        ("admission", AwkwardWay.Setback),
        ("admission", AwkwardWay.FromPaper),
        ("branch-congress", AwkwardWay.Late),
        ("branch-congress", AwkwardWay.Setback),
        ("member-rating", AwkwardWay.Late),
        ("member-rating", AwkwardWay.SignerConcerned),
        ("member-discipline", AwkwardWay.Late),
        ("member-discipline", AwkwardWay.SignerConcerned),
        ("cell-meeting", AwkwardWay.Late),
        ("cell-meeting", AwkwardWay.Setback),
        ("cell-meeting", AwkwardWay.DraftLeft),
    ];

    public static IEnumerable<TheoryDataRow<string, AwkwardWay>> Walks =>
        from procedure in WayTests.Shipped
        from way in Enum.GetValues<AwkwardWay>()
        let row = new TheoryDataRow<string, AwkwardWay>(procedure.Data, way)
        select Main.Contains((procedure.Data, way)) ? row : row.WithTrait("group", "procedures");

    [Theory, MemberData(nameof(Walks))]
    public async Task The_records_of_an_awkward_case_say_only_what_was_entered(string id, AwkwardWay way)
    {
        var procedure = new ShippedProcedure(id, office.Reference);
        if (!CanApply(way, procedure))
            return;
        var log = new WalkLog { Way = $"{way}" };
        var start = StartOf(way, procedure);
        var walker = new AwkwardWalker(office, log, way, new Ledger(start.Seed));
        await office.BeginAsync(start, procedure.Definition);

        await walker.WalkAsync(procedure.Definition, start);

        log.Report("awkward-ways", $"{id}\t{way}\t{log.Sent}\t{walker.AwkwardTurns}");
        if (Main.Contains((id, way)))
            walker.AwkwardTurns.ShouldBeGreaterThan(0, string.Join('\n', log.Refusals));
    }

    private static bool CanApply(AwkwardWay way, ShippedProcedure procedure)
    {
        var steps = procedure.Definition.Nodes.Values.OfType<Steps.HumanStep>();
        return way switch
        {
            // the secretary has no earlier record, such as a sanction to appeal against
            AwkwardWay.SignerConcerned => procedure.Definition.SubjectKind == Subject.Member
                && !procedure.Demo.Seed.MemberRecords.Any(),
            AwkwardWay.Setback => steps.Any(step => step is Steps.Vote or Steps.Meeting),
            AwkwardWay.DraftLeft => steps.Any(step =>
                step is Steps.Meeting { Convening.ByItself: not null }
                || step.Outcomes.Any(outcome => outcome.ByItself is not null)
            ),
            _ => true,
        };
    }

    private static StartingPoint StartOf(AwkwardWay way, ShippedProcedure procedure) =>
        way switch
        {
            AwkwardWay.SignerConcerned => AboutSecretary(procedure.Demo),
            // early in a month, the cell's meeting has yet to be convened
            AwkwardWay.DraftLeft when procedure.Definition.Id == "cell-meeting" => procedure.DemoOn(new(2027, 2, 1)),
            _ => procedure.Demo,
        };

    private static StartingPoint AboutSecretary(StartingPoint start) =>
        start with
        {
            Member = start
                .Seed.Positions.First(post =>
                    post.Role == Roles.CellSecretary && post.Organisation == start.Organisation
                )
                .Person,
        };
}
