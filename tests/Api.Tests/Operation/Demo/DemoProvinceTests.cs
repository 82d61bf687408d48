using Procedures.Api.Host.Demo;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Operation.Demo;

[Trait("group", "slow")]
public class DemoProvinceTests
{
    private static readonly Lazy<DemoProvince> SmallOnce = new(DemoProvince.Small);
    private static readonly Lazy<DemoProvince> FullOnce = new(() => DemoProvince.Full());
    private static readonly DateOnly Before = new(2026, 7, 25);
    private static readonly DateOnly After = new(2026, 7, 26);

    private static DemoProvince Small => SmallOnce.Value;
    private static DemoProvince Full => FullOnce.Value;

    [Fact]
    public void The_full_province_has_the_real_counts()
    {
        var types = Full.Organisations.CountBy(organisation => organisation.Types[0].Value).ToDictionary();
        types["direct-superior"].ShouldBe(139);
        Full.Organisations.Count(organisation =>
                organisation.Name.StartsWith("Đảng bộ xã ", StringComparison.Ordinal)
                || organisation.Name.StartsWith("Đảng bộ phường ", StringComparison.Ordinal)
            )
            .ShouldBe(135);
        types["grassroots-committee"].ShouldBe(313);
        types["grassroots-cell"].ShouldBe(1_637);
        types["cell"].ShouldBeInRange(3_000, 5_000);
        Full.MemberCount.ShouldBe(147_994);
        Full.Members().Count().ShouldBe(147_994);
    }

    [Fact]
    public void The_small_province_is_the_beginning_of_the_full_one()
    {
        Small
            .Organisations.Select(organisation => (organisation.Id, organisation.Code, organisation.Name))
            .ShouldBe(
                Full.Organisations.Take(Small.Organisations.Count)
                    .Select(organisation => (organisation.Id, organisation.Code, organisation.Name))
            );
        Small.Members().ShouldBe(Full.Members().Take(Small.MemberCount));
        Small.Positions.ShouldBe(Full.Positions.Take(Small.Positions.Count));
        Small.BodyMembers.ShouldBe(Full.BodyMembers.Take(Small.BodyMembers.Count));
        Full.Accounts.Select(account => account.UserName).ShouldContain(Small.Accounts[^1].UserName);
    }

    [Fact]
    public void Generating_the_members_twice_gives_the_same_members()
    {
        DemoProvince.Small().Members().ShouldBe(Small.Members());
        var full = DemoProvince.Full();
        full.Members().Count().ShouldBe(full.MemberCount);
        full.Members().SequenceEqual(Full.Members()).ShouldBeTrue();
    }

    [Fact]
    public void Ids_codes_member_numbers_and_user_names_are_unique()
    {
        Full.Organisations.Select(organisation => organisation.Id.Value)
            .ShouldBe(Enumerable.Range(1, Full.Organisations.Count));
        Full.Organisations.DistinctBy(organisation => organisation.Code).Count().ShouldBe(Full.Organisations.Count);
        Full.Members().Select(member => member.Person.Value).ShouldBe(Enumerable.Range(1, Full.MemberCount));
        Full.Members().DistinctBy(member => member.Record.MemberNumber).Count().ShouldBe(Full.MemberCount);
        Full.Accounts.DistinctBy(account => account.UserName).Count().ShouldBe(Full.Accounts.Count);
        Full.Accounts.DistinctBy(account => account.Person).Count().ShouldBe(Full.Accounts.Count);
    }

    [Fact]
    public void Only_three_pairs_of_people_in_the_small_province_share_a_name()
    {
        var namesakes = Small
            .Members()
            .GroupBy(member => member.Record.Name)
            .Where(group => group.Count() > 1)
            .ToArray();

        namesakes
            .Select(pair => pair.Select(member => member.Person.Value).ToArray())
            .ShouldBe([
                [247, 276],
                [261, 262],
                [348, 372],
            ]);
        namesakes.ShouldAllBe(pair => pair.DistinctBy(member => member.Record.Sex).Count() == 1);
    }

    [Fact]
    public void Names_differ_within_all_cells_but_two_and_no_applicant_has_the_name_of_a_member()
    {
        var members = Full.Members().Select(member => member.Record).ToArray();
        var applicants = DemoAdmission.All.Select(admission => admission.Applicant).ToArray();

        members.CountBy(member => (member.Cell, member.Name)).Count(name => name.Value > 1).ShouldBe(2);
        applicants.ShouldBeUnique();
        applicants.Intersect(members.Select(member => member.Name)).ShouldBeEmpty();
    }

    [Theory]
    [InlineData(" Thị ", "female")]
    [InlineData("H’", "female")]
    [InlineData(" Văn ", "male")]
    [InlineData(" A ", "male")]
    public void A_name_fits_the_sex_of_its_member(string part, string sex) =>
        Full.Members()
            .Where(member => member.Record.Name.Contains(part, StringComparison.Ordinal))
            .Select(member => member.Record.Sex)
            .Distinct()
            .ShouldBe([sex]);

    [Fact]
    public void No_two_communes_and_no_two_cells_of_a_commune_share_a_name()
    {
        var communes = Full.Organisations.Skip(1).GroupBy(organisation => organisation.Code.Split('.')[1]).ToArray();

        communes.Select(commune => commune.First().Name).ShouldBeUnique();
        foreach (var commune in communes)
            commune.Select(organisation => organisation.Name).ShouldBeUnique();
    }

    [Fact]
    public void Two_cells_are_just_below_and_at_the_size_that_elects_a_committee()
    {
        MemberRecord[] Of(OrganisationId cell) =>
            [
                .. Small
                    .Members()
                    .Select(member => member.Record)
                    .Where(record => record.Cell == cell && record.State == MemberStates.Official),
            ];
        Of(DemoProvince.CellOfEight).Length.ShouldBe(8);
        (
            Of(DemoProvince.CellOfNine).Length,
            Of(DemoProvince.CellOfNine).Count(member => member.TemporaryElsewhere)
        ).ShouldBe((9, 1));
        Small
            .Directory()
            .Body(DemoProvince.CommuneWithoutStandingCommittee, Bodies.StandingCommittee, After)
            .ShouldBeEmpty();
    }

    [Theory]
    [InlineData("main", 20, 2)]
    [InlineData("tiny", 2, 1)]
    public void The_scenes_have_their_members(string scene, int official, int probationary)
    {
        var cell = scene == "main" ? DemoProvince.MainCell : DemoProvince.TinyCell;
        var members = Small.Members().Where(member => member.Cell == cell).Select(member => member.Record).ToList();
        members.Count(member => member.State == MemberStates.Official).ShouldBe(official);
        members.Count(member => member.State == MemberStates.Probationary).ShouldBe(probationary);
        members.Count(member => member.MayVote(DemoProvince.Start)).ShouldBe(official);
    }

    [Fact]
    public void Each_scene_falls_under_its_case_of_the_competence_table_and_all_under_d_from_26_7_2026()
    {
        var directory = Full.Directory();
        var table = CompetenceTable.Load(
            File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "workflows", "rules", "competence.json"))
        );
        foreach (
            var (cell, expected, decider) in new[]
            {
                (DemoProvince.MainCell, "a", DemoProvince.Commune),
                (DemoProvince.SectionalCell, "a", DemoProvince.Commune),
                (DemoProvince.DelegatedCell, "b", DemoProvince.DelegatedCommittee),
                (DemoProvince.GrassrootsCell, "c", DemoProvince.Commune),
            }
        )
        {
            var old = table.For("admission", cell, Before, directory);
            (old.Case, old.Decider).ShouldBe((expected, decider));
            var now = table.For("admission", cell, After, directory);
            (now.Case, now.Decider, now.DeciderBody).ShouldBe(("d", DemoProvince.Commune, "standing-committee"));
        }
        foreach (
            var cell in Full.Organisations.Where(organisation => OrganisationTypes.IsCell(organisation.Types[0].Value))
        )
        {
            foreach (var day in new[] { Before, After })
            {
                var found = table.For("recognition", cell.Id, day, directory);
                directory.Body(found.Decider, found.DeciderBody, day).ShouldNotBeEmpty($"{cell.Name} on {day}");
                if (found.Proposer is { } proposer)
                    directory.Body(proposer, found.ProposerBody!, day).ShouldNotBeEmpty();
            }
        }
        var without = directory
            .ChildrenAt(DemoProvince.CommuneWithoutStandingCommittee, After)
            .First(child => directory.TypeAt(child, After) == "cell");
        table.For("admission", without, After, directory).DeciderBody.ShouldBe("full-committee");
    }

    [Fact]
    public void Committees_have_their_expected_sizes_and_consist_of_official_members_below_them()
    {
        var directory = Small.Directory();
        directory.Body(DemoProvince.MainCommittee, Bodies.FullCommittee, DemoProvince.Start).Length.ShouldBe(15);
        directory.Body(DemoProvince.DelegatedCommittee, Bodies.FullCommittee, DemoProvince.Start).Length.ShouldBe(15);
        directory.Body(DemoProvince.Commune, Bodies.StandingCommittee, DemoProvince.Start).Length.ShouldBe(9);
        var members = Full.Members().ToDictionary(member => member.Person, member => member.Record);
        var full = Full.Directory();
        foreach (var seat in Full.BodyMembers)
        {
            members[seat.Person].State.ShouldBe(MemberStates.Official);
            members[seat.Person].Name.ShouldBe(seat.Name);
            full.IsWithin(members[seat.Person].Cell, seat.Organisation, DemoProvince.Start).ShouldBeTrue();
        }
        foreach (var post in Full.Positions)
            members[post.Person].State.ShouldBe(MemberStates.Official);
        Full.BodyMembers.GroupBy(member => (member.Organisation, member.Body))
            .ShouldAllBe(body => body.Select(member => member.Person).Distinct().Count() == body.Count());
    }

    [Fact]
    public void The_first_account_is_the_secretary_of_the_main_cell_and_every_role_of_the_journey_has_one()
    {
        var first = Small.Accounts[0];
        (first.Role, first.Organisation, first.UserName, first.Email).ShouldBe(
            (Roles.CellSecretary, DemoProvince.MainCell, "bithu.thon1", "bithu.thon1@demo.example")
        );
        foreach (
            var (role, organisation) in new[]
            {
                (Roles.CellDeputy, DemoProvince.MainCell),
                (Roles.Teller, DemoProvince.MainCell),
                (Roles.Helper, DemoProvince.MainCell),
                (Roles.CommitteeSecretary, DemoProvince.MainCommittee),
                (Roles.OrganisationOfficer, DemoProvince.MainCommittee),
                (Roles.Clerk, DemoProvince.MainCommittee),
                (Roles.StandingDeputySecretary, DemoProvince.Commune),
                (Roles.OrganisationHead, DemoProvince.Commune),
                (Roles.OrganisationOfficer, DemoProvince.Commune),
                (Roles.Clerk, DemoProvince.Commune),
                (Roles.InspectionHead, DemoProvince.Commune),
                (Roles.InspectionOfficer, DemoProvince.Commune),
                (Roles.InspectionOfficer, DemoProvince.Province),
                (Roles.ProvincialOrganisationOfficer, DemoProvince.Province),
                (Roles.ProvincialOrganisationHead, DemoProvince.Province),
                (Roles.Administrator, DemoProvince.Province),
            }
        )
            Small.Accounts.ShouldContain(
                account => account.Role == role && account.Organisation == organisation,
                $"{role} of {organisation}"
            );
    }

    [Fact]
    public void The_probationers_of_the_main_cell_have_a_helper_who_can_sign_in()
    {
        var helper = Small.Accounts.Single(account => account.Role == Roles.Helper).Person;
        Small
            .Members()
            .Where(member => member.Cell == DemoProvince.MainCell && member.Record.State == MemberStates.Probationary)
            .ShouldAllBe(member => member.Record.Helper == helper);
    }

    [Fact]
    public void The_deputy_acts_where_the_secretary_is_away_and_one_cell_has_one_account()
    {
        var directory = Small.Directory();
        var acting = directory
            .Holders(Roles.CellSecretary, DemoProvince.AbsentSecretaryCell, DemoProvince.Start)
            .Single();
        (acting.Role, acting.How).ShouldBe((Roles.CellDeputy, Holder.AsDeputy));
        var people = Small
            .Members()
            .Where(member => member.Cell == DemoProvince.OneAccountCell)
            .Select(member => member.Person)
            .ToHashSet();
        Small.Accounts.Count(account => people.Contains(account.Person)).ShouldBe(1);
    }

    [Fact]
    public void The_change_of_law_makes_the_commune_the_grassroots_committee()
    {
        var directory = Small.Directory();
        directory.Place("grassroots", DemoProvince.MainCell, Before).ShouldBe(DemoProvince.MainCommittee);
        directory.Place("grassroots", DemoProvince.MainCell, After).ShouldBe(DemoProvince.Commune);
        directory.Place("sectional", DemoProvince.MainCell, Before).ShouldBeNull();
        directory.Place("sectional", DemoProvince.MainCell, After).ShouldBe(DemoProvince.MainCommittee);
        directory.Place("sectional", DemoProvince.SectionalCell, Before).ShouldBe(DemoProvince.SectionalCommittee);
        directory.TypeAt(DemoProvince.GrassrootsCell, After).ShouldBe(OrganisationTypes.Cell);
    }

    [Fact]
    public void Probations_end_on_many_days_around_the_start_of_the_demo()
    {
        var ends = Small
            .Members()
            .Where(member => member.Record.State == MemberStates.Probationary)
            .Select(member => member.Record.ProbationEnd!.Value)
            .ToList();
        ends.ShouldContain(new DateOnly(2026, 3, 5));
        ends.Count(end => end <= DemoProvince.Start.AddDays(90)).ShouldBeGreaterThan(3);
        ends.Count(end => end > DemoProvince.Start.AddDays(90)).ShouldBeGreaterThan(3);
        ends.Min().ShouldBeGreaterThan(new DateOnly(2025, 12, 1));
        ends.Distinct().Count().ShouldBeGreaterThan(ends.Count / 2);
        Full.Members().Count(member => member.Record.State == MemberStates.Probationary).ShouldBeInRange(3_000, 5_000);
    }

    [Fact]
    public void Every_date_of_a_member_follows_the_one_before_it()
    {
        foreach (var member in Full.Members().Select(member => member.Record))
        {
            Ethnicities.IsKnown(member.Ethnicity).ShouldBeTrue();
            (member.BirthDate!.Value.AddYears(18) <= member.JoinDate!.Value).ShouldBeTrue($"{member}");
            (member.DecisionDate < member.JoinDate && member.JoinDate < member.ProbationEnd).ShouldBeTrue();
            if (member.State == MemberStates.Official)
                (
                    member.ProbationEnd == member.OfficialDate
                    && member.OfficialDate < member.VotingFrom
                    && member.VotingFrom < new DateOnly(2025, 7, 1)
                ).ShouldBeTrue($"{member}");
            else
                member.Helper.ShouldNotBeNull();
        }
    }

    [Fact]
    public void In_2027_a_congress_is_due_in_3494_cells()
    {
        var officials = Full.Members()
            .Where(member => member.Record.State == MemberStates.Official)
            .DistinctBy(member => member.Person)
            .CountBy(member => member.Record.Cell)
            .ToDictionary();
        var due = Full.Congresses()
            .Where(congress =>
                congress.Record.Data.GetProperty("termUntil").GetString()!.StartsWith("2027", StringComparison.Ordinal)
            )
            .Select(congress => congress.Organisation)
            .ToArray();
        due.Count(cell => officials[cell] >= 3).ShouldBe(3_494);
        due.Where(cell => officials[cell] < 3).ShouldBe([DemoProvince.TinyCell], "too small for a congress");
    }

    [Fact]
    public void Every_role_has_an_assignee_with_an_account_in_every_organisation()
    {
        var directory = Full.Directory();
        var accounts = Full.Accounts.Select(account => account.Person).ToHashSet();
        foreach (var organisation in Full.Organisations)
        foreach (var role in Roles.Shipped.All)
        foreach (var day in new[] { Before, After })
            directory
                .Holders(role, organisation.Id, day)
                .Any(holder => accounts.Contains(holder.Person))
                .ShouldBeTrue($"{role} of {organisation.Name} on {day}");
    }
}
