using System.Collections.Immutable;
using Procedures.Votes.Elections;
using Procedures.Workflows.Tests.Rules;
using static Procedures.Workflows.Tests.Votes.Elections.ACongress;

namespace Procedures.Workflows.Tests.Votes.Elections;

/// <summary>The list of candidates: who is on it, who is not, and why.</summary>
public sealed class CandidateListTests
{
    [Fact]
    public void Four_candidates_for_three_seats_are_the_largest_allowed_surplus()
    {
        var list = new ACongress().List(3, [1, 2, 3], Nominated(4, 6));
        list.Problems.ShouldBeEmpty();
        list.Names.Numbers().ShouldBe([1, 2, 3, 4]);
        (list.Surplus, list.SurplusMost).ShouldBe((1, 1));
    }

    [Fact]
    public void Of_three_names_from_the_floor_one_lacks_support_and_one_is_too_many()
    {
        var list = new ACongress
        {
            Officials = 30,
            Present = 30,
            Base = 30,
        }.List(7, [1, 2, 3, 4, 5, 6, 7, 8], Nominated(9, 14), Nominated(10, 12), Nominated(11, 9));
        list.Problems.ShouldBeEmpty();
        (list.Most, list.IsTooLong).ShouldBe((9, true));
        list.Names.Numbers().ShouldBe([1, 2, 3, 4, 5, 6, 7, 8, 9]);
        list.Away.Select(reason => reason.Vi)
            .ShouldBe([
                "Người 11 được 9/30 người đồng ý giới thiệu, cần 10: chưa được vào danh sách.",
                "Người 10: danh sách quá dài, đại hội không giữ lại.",
            ]);
    }

    [Fact]
    public void A_list_without_a_surplus_is_refused() =>
        Problem(new ACongress().List(3, [1, 2, 3]), "floor")
            .ShouldBe("Danh sách có 3 người, cần bầu 3; phải có số dư, đồng chí giới thiệu thêm.");

    [Fact]
    public void The_meeting_breaks_a_tie_for_the_last_place_on_the_list()
    {
        var congress = new ACongress();
        var sheet = congress.Sheet(3, [1, 2, 3], Nominated(4, 8), Nominated(5, 8));
        var undecided = congress.List(sheet);
        Problem(undecided, "keep").ShouldBe("Danh sách có 5 người, nhiều nhất được 4; đồng chí chọn người giữ lại.");
        undecided.Accepted.Numbers().ShouldBe([1, 2, 3, 4, 5]);
        var kept = congress.List(sheet with { Keep = [new(1), new(2), new(3), new(5)] });
        kept.Problems.ShouldBeEmpty();
        kept.Names.Numbers().ShouldBe([1, 2, 3, 5]);
    }

    [Theory]
    [InlineData(17, 6, true)]
    [InlineData(17, 5, false)]
    [InlineData(20, 7, true)]
    [InlineData(20, 6, false)] // exactly 30 %, and more is needed
    public void A_name_from_the_floor_needs_more_than_thirty_per_cent_of_those_present(
        int present,
        int supporters,
        bool stands
    ) =>
        new ACongress { Present = present }
            .List(3, [1, 2, 3], Nominated(4, supporters))
            .Names.Numbers()
            .Contains(4)
            .ShouldBe(stands);

    [Fact]
    public void A_member_of_the_convening_committee_cannot_nominate_or_be_nominated_from_the_floor()
    {
        var congress = new ACongress { Committee = [1, 2, 5] };
        var list = congress.List(3, [1, 2, 3, 4], Nominated(5, 17));
        list.Names.Numbers().ShouldBe([1, 2, 3, 4]);
        list.Away.Single()
            .Vi.ShouldBe(
                "Người 05 thuộc cấp ủy triệu tập: không được đề cử người ngoài danh sách của cấp ủy, không được nhận đề cử khi không có trong danh sách."
            );
        congress
            .List(3, [1, 2, 3, 4], Nominated(6, 17, by: 5))
            .Away.Single()
            .Vi.ShouldStartWith("Người 05 thuộc cấp ủy triệu tập");
    }

    [Theory]
    [InlineData("24-04-2027", false)]
    [InlineData("28-04-2027", true)]
    [InlineData("15-05-2027", true)]
    public void A_new_full_member_may_stand_once_the_recognition_is_signed(string on, bool stands)
    {
        var recognised = Official(21) with { VotingFrom = ShippedRules.Day("28-04-2027") };
        var list = new ACongress { On = ShippedRules.Day(on), Others = [recognised] }.List(3, [1, 2, 3, 4, 21]);
        list.Away.Select(reason => reason.Vi)
            .ShouldBe(
                stands
                    ? []
                    :
                    [
                        $"Người 21 không được ứng cử, nhận đề cử: ngày {ShippedRules.Day(on):dd/MM/yyyy} chưa ký quyết định công nhận.",
                    ]
            );
    }

    [Theory]
    [InlineData("probationary", "đảng viên dự bị")]
    [InlineData("elsewhere", "không thuộc Chi bộ thôn 3 ngày đó")]
    public void An_ineligible_nominee_is_left_out_with_the_reason(string state, string why) =>
        new ACongress { Others = [Official(21) with { State = state }] }
            .List(3, [1, 2, 3, 4, 21])
            .Away.Single()
            .Vi.ShouldBe($"Người 21 không được ứng cử, nhận đề cử: {why}.");

    [Fact]
    public void The_minutes_do_not_say_that_a_nominee_is_suspended() =>
        new ACongress { Others = [Official(21) with { Suspended = true }] }
            .List(3, [1, 2, 3, 4, 21])
            .Away.Single()
            .Vi.ShouldBe("Người 21: cần trao đổi với đảng ủy cơ sở trước khi tiếp tục.");

    [Fact]
    public void A_nominee_who_is_ineligible_on_several_grounds_gets_every_reason()
    {
        var congress = new ACongress { Among = [1, 2, 3], Others = [Official(21) with { State = "probationary" }] };
        congress
            .List(3, [21])
            .Away.Single()
            .Vi.ShouldBe("Người 21 không được ứng cử, nhận đề cử: đảng viên dự bị; không trúng cử cấp ủy.");
    }

    [Fact]
    public void A_member_elected_to_a_post_does_not_stand_for_the_next_one()
    {
        var list = new ACongress { Among = [1, 2, 3], Posts = [1] }.List(1, [1, 2]);
        list.Names.Numbers().ShouldBe([2]);
        list.Away.Single().Vi.ShouldEndWith("đã trúng cử chức danh khác tại đại hội này.");
    }

    [Fact]
    public void A_candidate_cannot_count_votes()
    {
        var congress = new ACongress();
        var list = congress.List(
            congress.Sheet(3, [1, 2, 3, 4]) with
            {
                Board = [new(new(19), Head: true), new(new(4), Head: false)],
            }
        );
        Problem(list, "board[1].member").ShouldBe("Người 04 có tên trong danh sách bầu cử nên không được kiểm phiếu.");
        var late = congress.List(
            congress.Sheet(3, [1, 2, 3], Nominated(4, 9)) with
            {
                Board = [new(new(4), Head: true)],
            }
        );
        Problem(late, "board[0].member").ShouldBe("Người 04 có tên trong danh sách bầu cử nên không được kiểm phiếu.");
    }

    [Fact]
    public void A_counting_board_has_one_head_and_full_members()
    {
        var congress = new ACongress { Others = [Official(21) with { State = "probationary" }] };
        var list = congress.List(
            congress.Sheet(3, [1, 2, 3, 4]) with
            {
                Board = [new(new(19), Head: false), new(new(21), Head: false)],
            }
        );
        list.Problems.Select(problem => problem.Path).ShouldBe(["board[1].member", "board"]);
    }

    [Theory]
    [InlineData(2, true)]
    [InlineData(3, false)]
    [InlineData(7, false)]
    [InlineData(8, true)]
    public void A_committee_has_from_three_to_seven_seats(int seats, bool refused)
    {
        var list = new ACongress().List(seats, [.. Enumerable.Range(1, seats + 1)]);
        list.Problems.Select(problem => problem.Vi)
            .ShouldBe(refused ? [$"Được bầu từ 3 đến 7 người; đồng chí đang ghi {seats}."] : []);
    }

    [Fact]
    public void A_candidate_who_withdraws_leaves_the_list_when_the_meeting_agrees()
    {
        var congress = new ACongress();
        var sheet = congress.Sheet(3, [1, 2, 3, 4], Nominated(5, 6)) with
        {
            Withdrawn = [new(new(1), Allowed: true), new(new(2), Allowed: false)],
        };
        congress.List(sheet).Names.Numbers().ShouldBe([2, 3, 4, 5]);
    }

    [Fact]
    public void A_nominee_who_does_not_accept_is_not_on_the_list() =>
        new ACongress()
            .List(3, [1, 2, 3, 4], Nominated(5, 17) with { Agreed = false })
            .Away.Single()
            .Vi.ShouldBe("Người 05 không nhận đề cử.");

    [Theory]
    [InlineData(9, 8, null)]
    [InlineData(8, 9, "Danh sách được 8/17 người đồng ý, cần 9; đồng chí trình lại danh sách khác.")]
    [InlineData(17, 1, "Đồng ý và không đồng ý danh sách cộng lại 18, nhưng chỉ có 17 người có mặt được biểu quyết.")]
    public void The_meeting_agrees_to_the_list_by_card(int votesFor, int against, string? refused)
    {
        var congress = new ACongress();
        var list = congress.List(congress.Sheet(3, [1, 2, 3, 4]) with { For = votesFor, Against = against });
        list.Problems.Select(problem => problem.Vi).ShouldBe(refused is null ? [] : [refused]);
    }

    [Fact]
    public void Candidates_are_sorted_in_Vietnamese_order()
    {
        var binh = Official(21) with { Name = "Rơ Châm Bình" };
        var an = Official(22) with { Name = "Nguyễn Văn An" };
        new ACongress { Officials = 19, Others = [binh, an] }
            .List(3, [21, 22, 1, 2])
            .Names.Select(name => name.Name)
            .ShouldBe(["Nguyễn Văn An", "Rơ Châm Bình", "Người 01", "Người 02"]);
    }

    private static string? Problem(CandidateList list, string path) =>
        list.Problems.FirstOrDefault(problem => problem.Path == path)?.Vi;
}
