using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Workflows.Tests.Organisations;

/// <summary>What a list does to a member's details.</summary>
public sealed class ListedDetailTests
{
    private static readonly DateOnly Day = new(2026, 1, 5);
    private static readonly MemberRecord Member = new(new(1), "Hồ Văn Mẫu", null, "", "", MemberStates.Official, new(6))
    {
        Details = DetailValues.From([new(MemberDetails.Phone, "0900"), new("own:Tổ", "1")]),
    };

    [Fact]
    public void Another_value_is_a_change() =>
        Compare(MemberDetails.Phone, "0911").Changes.ShouldBe([new(MemberDetails.Phone, "0900", "0911")]);

    [Fact]
    public void A_title_in_capitals_is_the_same_column() => Compare("own:TỔ", "1").State.ShouldBe(RowState.Same);

    [Fact]
    public void A_detail_that_the_list_lacks_stays() =>
        Compare(MemberDetails.Phone, "0911").Followed.Details["own:Tổ"].ShouldBe("1");

    [Fact]
    public void Undoing_restores_the_earlier_details()
    {
        MemberRow[] rows = [new(Member, Day, null, new(1), "first")];
        var changed = Compare(MemberDetails.Religion, "Không").Followed;
        rows = [.. rows, .. FollowedHistory.ApplyFrom(rows, Member, changed, Day, new(2), "second")];
        var (undone, _) = MemberUndo.BuildRows(
            rows,
            new HashSet<string> { "second" },
            ATree.Directory(),
            new(3),
            "undo"
        );
        undone.ShouldHaveSingleItem().Record.ShouldBe(Member);
    }

    private static Compared Compare(string detail, string value)
    {
        var line = new ListedMember(Member.Name, null, [], Details: DetailValues.From([new(detail, value)]));
        return LineComparison.Compare(
            line,
            hasPersonalId: false,
            new(Member),
            openCase: null,
            _ => "",
            probationMonths: 12
        );
    }
}
