using System.Collections.Immutable;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Workflows.Tests.Rules;
using Procedures.Workflows.Tests.Running;

namespace Procedures.Workflows.Tests.Organisations;

/// <summary>What a valid member is, whoever asks.</summary>
public sealed class MemberRulesTests
{
    private static readonly DateOnly Today = new(2026, 3, 2);
    private static readonly Instant Now = Instant.StartOf(Today);
    private static readonly MemberRules Rules = new(ShippedRules.Book, null, Today);
    private static readonly MemberRecord Valid = new(
        new(7),
        "An",
        Day(1970),
        "male",
        "kinh",
        MemberStates.Official,
        ATree.Id(6)
    )
    {
        JoinDate = Day(1990),
        OfficialDate = Day(1991),
        VotingFrom = Day(1991),
    };

    private static DateOnly Day(int year) => new(year, 2, 3);

    private static MemberDecision Correct(MemberRecord stored, MemberRecord wanted)
    {
        var row = new MemberRow(stored, new(2026, 1, 1), null, Now, "import");
        var facts = new MemberFacts(ATree.Directory(), Rules, Today, Now, [row], null, "act 1");
        return MemberActs.Decide(new EditMember(stored, wanted, null, Reason: "Gõ nhầm"), facts);
    }

    [Theory]
    [InlineData(1995)]
    [InlineData(1981)]
    public void A_date_of_birth_cannot_be_corrected_to_after_or_just_before_the_admission(int year) =>
        Correct(Valid, Valid with { BirthDate = Day(year) }).Refusal!.Errors.Keys.ShouldBe(["birthDate"]);

    [Theory]
    [InlineData(2003, 2020, false)]
    [InlineData(2002, 2020, true)]
    [InlineData(1952, 1968, true)]
    [InlineData(1958, 1968, false)]
    public void The_minimum_age_is_that_of_the_time_of_the_admission(int born, int admitted, bool isValid)
    {
        var member = Valid with
        {
            BirthDate = Day(born),
            JoinDate = Day(admitted),
            OfficialDate = null,
            VotingFrom = null,
        };

        Rules.FaultsOf(null, member).Any().ShouldBe(!isValid);
    }

    [Fact]
    public void Nobody_is_temporarily_in_and_out_on_any_day()
    {
        var later = new MemberRow(Valid with { TemporaryHere = true }, new(2026, 2, 1), null, Now, "act 1");
        ImmutableArray<MemberRow> history = [new(Valid, new(2026, 1, 1), null, Now, "import"), later];
        var edit = new EditMember(Valid, Valid with { TemporaryElsewhere = true }, From: new(2026, 1, 10));

        var decision = MemberActs.Decide(edit, new(ATree.Directory(), Rules, Today, Now, history, null, "act 2"));

        decision.Refusal!.Errors.Keys.ShouldBe(["temporaryElsewhere"]);
    }

    [Theory]
    [InlineData(1991, 2020, 2020)]
    [InlineData(1992, 2020, 2020)]
    [InlineData(1991, 1990, 1990)]
    [InlineData(1992, 1990, 1992)]
    public void The_right_to_vote_follows_the_full_membership_unless_it_has_a_later_day_of_its_own(
        int voting,
        int official,
        int expected
    )
    {
        var stored = Valid with { VotingFrom = Day(voting) };

        var decision = Correct(stored, stored with { OfficialDate = Day(official) });

        decision.Added.ShouldHaveSingleItem().Record.VotingFrom.ShouldBe(Day(expected));
        decision.Warnings.Length.ShouldBe(expected == official ? 0 : 1);
    }

    [Fact]
    public void A_list_moves_the_right_to_vote_as_the_form_does()
    {
        var listed = new ListedMember("An", null, [], OfficialDate: new(Day(2020)));

        listed.ApplyTo(Valid with { VotingFrom = Day(1992) }, Valid.Cell, 12).VotingFrom.ShouldBe(Day(2020));
    }

    [Theory]
    [InlineData("joinDate officialDate temporaryHere")]
    [InlineData("temporaryHere officialDate joinDate")]
    public void An_invalid_member_of_an_earlier_release_is_corrected_one_field_at_a_time(string order)
    {
        var right = Valid with { TemporaryElsewhere = true };
        var stored = right with
        {
            JoinDate = Day(1960),
            OfficialDate = Day(1961),
            VotingFrom = Day(1961),
            TemporaryHere = true,
        };

        foreach (var field in order.Split(' ').Select(MemberField.Get))
            stored = Correct(stored, field.Take(stored, right)).Added.ShouldHaveSingleItem().Record;

        stored.ShouldBe(right);
    }

    [Fact]
    public void A_step_refuses_an_invalid_member_at_its_field()
    {
        var workflow = new WorkflowBuilder()
            .Task("open")
            .Task(
                "receive",
                """
                {
                  "fields": [{ "id": "born", "type": "date", "vi": "Ngày sinh" }, { "id": "joined", "type": "date", "vi": "Ngày vào Đảng" }],
                  "effects": [{ "kind": "moved-in", "cell": "case.organisation", "from": "today", "birthDate": "born", "joinDate": "joined" }]
                }
                """
            )
            .Finish("done")
            .Lines("open > receive, receive > done");
        var @case = ACase.Of(workflow);
        @case.Completes("open");

        var tooYoung = @case.Completing("receive", data: """{"born":"2010-01-01","joined":"2020-01-01"}""");

        @case.Refuses(tooYoung, "register-refuses").Errors.Keys.ShouldBe(["joined"]);
    }
}
