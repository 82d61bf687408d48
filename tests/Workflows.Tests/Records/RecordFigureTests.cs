using System.Text.Json;
using Procedures.Figures;
using Procedures.Organisations;
using Procedures.Records;
using Procedures.Workflows.Tests.Scenarios;
using static Procedures.Workflows.Tests.Scenarios.AProvince;

namespace Procedures.Workflows.Tests.Records;

/// <summary>The figures of the shipped kinds, in a province with 139 committees and one cell.</summary>
public sealed class RecordFigureTests
{
    private static readonly OrganisationId Province = new(1);
    private static readonly OrganisationId Cell = new(200);
    private static readonly DateOnly Founded = Day("2020-01-01");

    private readonly List<KeptRecord> records = [];
    private readonly List<Position> posts = [];
    private readonly List<BodyMember> seats = [];

    [Fact]
    public void Planning_figures_count_each_woman_and_young_member_once()
    {
        for (var number = 1; number <= 20; number++)
        {
            var member = Member(number, number <= 5 ? "female" : "male", number >= 18 ? "1990-01-01" : "1977-01-01");
            Note(member, "2026-03-31", number == 1 ? "2027-03-30" : null, new { title = "head" });
        }
        Note(Member(21, born: "1992-01-01"), "2027-03-31", null, new { title = "head" });
        Note(Member(22, born: "1992-01-01"), "2027-03-31", null, new { title = "head" });
        Note(Member(22, born: "1992-01-01"), "2027-03-31", null, new { title = "secretary" });

        Share(Count("plan", RecordMeasure.Women)).ShouldBe("4/21 19,04 %");
        Share(Count("plan", RecordMeasure.Young)).ShouldBe("5/21 23,80 %");
        Count("plan", RecordMeasure.Holders).Parts.Select(part => part.Count.Number).ShouldBe([1, 21]);
        var vacant = Count("plan", RecordMeasure.Vacant).Missing.Select(title => title.Vi).ToArray();
        vacant.ShouldContain("Phó bí thư thường trực");
        vacant.Length.ShouldBe(6, "two of eight titles have somebody");
    }

    [Fact]
    public void A_term_has_ended_undecided_unless_another_follows_or_its_end_was_decided()
    {
        Note(Member(1), "2022-06-01", "2027-05-31", new { title = "head" });
        Note(Member(2), "2022-06-01", "2027-05-31", new { title = "head" });
        Note(Member(2), "2027-06-01", "2032-05-31", new { title = "head", how = "reappointed" });
        Note(Member(3), "2022-06-01", "2027-05-31", new { title = "head", ending = "refused" });
        Note(Member(4) with { State = MemberStates.Deceased }, "2022-06-01", "2027-05-31", new { title = "head" });
        Note(Member(5), "2022-07-01", "2027-06-30", new { title = "head" });
        Note(Member(6), "2027-01-01", "2028-01-01", new { title = "head", how = "appointed" });

        People(RecordMeasure.Ended).ShouldBe([1]);
        People(RecordMeasure.Ending).ShouldBe([5]);
        People(RecordMeasure.Begun).ShouldBe([6]);

        IEnumerable<int> People(RecordMeasure measure) =>
            Count("tenure", measure).Records.Select(kept => kept.Member!.Id.Value);
    }

    [Fact]
    public void Coverage_counts_the_committees_with_current_working_regulations()
    {
        var congress = Record("2027-03-15", null, new { });
        for (var committee = 2; committee <= 133; committee++)
        {
            var issued = Record(committee <= 121 ? "2027-04-15" : "2022-04-15", null, new { });
            records.Add(new(KeptRecord.EndedBy(issued, [congress]), null, new(committee)));
        }
        var amendment = Record("2027-06-01", null, new { });
        records.Add(new(amendment, null, new(2)));

        var coverage = Count("regulation", RecordMeasure.Coverage);

        Share(coverage).ShouldBe("120/139 86,33 %");
        coverage.Missing.Length.ShouldBe(19);
    }

    [Fact]
    public void Visits_count_only_up_to_the_number_that_each_member_owes()
    {
        Assign(1, "2026-06-01", "2027-01-03", "2027-02-03", "2027-03-03", "2027-04-03");
        Assign(2, "2027-03-01", "2027-04-03", "2027-04-03");
        Assign(3, "2027-05-15");

        var visits = Count("visit", RecordMeasure.Due);

        Share(visits).ShouldBe("4/5 80,00 %");
        visits.Parts.Select(part => $"{part.Count.Number}/{part.Count.Whole}").ShouldBe(["4/3", "1/2", "0/0"]);
    }

    [Fact]
    public void A_member_of_the_provincial_committee_owes_fewer_visits()
    {
        Assign(1, "2026-06-01", "2026-12-03");
        seats.Add(new(Province, Bodies.FullCommittee, new(1), "", Founded));

        Share(Count("visit", RecordMeasure.Due)).ShouldBe("0/1 0,00 %");
    }

    private void Assign(int visitor, string from, params string[] visits)
    {
        posts.Add(new(visitor, new(visitor), $"Cấp ủy viên {visitor}", Cell, Roles.AssignedMember, Day(from)));
        foreach (var day in visits)
            records.Add(new(Record(day, null, new { visitor }), null, Cell));
    }

    private void Note(MemberRecord member, string from, string? to, object values) =>
        records.Add(new(Record(from, to, values), member, null));

    private RegisterRecord Record(string from, string? to, object values) =>
        new(records.Count + 1, "", Day(from), to is null ? null : Day(to), JsonSerializer.SerializeToElement(values));

    private static MemberRecord Member(int number, string sex = "male", string born = "1977-01-01") =>
        new(new(number), $"Đảng viên {number}", Day(born), sex, "kinh", MemberStates.Official, Cell);

    private static Organisation Unit(OrganisationId id, OrganisationId? parent, string type) =>
        new(
            id,
            $"{id}",
            $"Đơn vị {id}",
            $"Unit {id}",
            Dated.Since(parent, Founded),
            Dated.Since(type, Founded),
            [],
            "rural",
            Founded
        );

    private RecordCount Count(string id, RecordMeasure measure)
    {
        Organisation[] tree =
        [
            Unit(Province, null, OrganisationTypes.Province),
            .. Enumerable
                .Range(2, 139)
                .Select(number => Unit(new(number), Province, OrganisationTypes.GrassrootsCommittee)),
            Unit(Cell, Province, OrganisationTypes.Cell),
        ];
        var period = FigurePeriod.HalfYear(2027, 1);
        var rules = Shipped.Tables.Rules;
        var kind = rules.FindOfficeKind(id, period.Last)!;
        var counter = new RecordCounter(kind, Province, period, new(1, tree, posts, [], seats), rules);
        return counter.Count(kind.Figures.Single(figure => figure.Measure == measure), records);
    }

    private static string Share(RecordCount count) =>
        $"{count.Number}/{count.Whole} {Percent.FormatWithDecimals(count.Number, count.Whole!.Value)}";
}
