using Procedures.Api.OfficeFiles.Imports;

namespace Procedures.Api.Tests.Register.Imports;

public sealed class ColumnChoiceTests : IDisposable
{
    private const string Head = "Mã chi bộ,Họ và tên,Ngày sinh";
    private const string Person = "52.202.001,Hà Văn Thử,12/03/1970";

    private readonly AList list = new();

    [Fact]
    public void A_ward_calls_its_column_of_names_the_name_in_use() =>
        list.Read($"Mã chi bộ,HỌ TÊN ĐANG DÙNG,Ngày sinh\n{Person}").Members().Single().Name.ShouldBe("Hà Văn Thử");

    [Fact]
    public void An_unknown_column_of_names_is_asked_for_with_examples()
    {
        var text = $"Mã chi bộ,Đồng chí,Ngày sinh,Dân tộc\n{Person},Kinh";
        var asked = list.Read(text).Head;
        asked.Refusal!.Code.ShouldBe("no-name-column");
        var column = asked.Columns.Single(column => column.Examples.Contains("Hà Văn Thử"));

        list.Read(text, (column.Id, "name")).Members().Single().Name.ShouldBe("Hà Văn Thử");
    }

    [Fact]
    public void Every_other_column_with_values_is_kept_also_without_a_title() =>
        list.Read($"{Head},SĐT,Tổ đảng,Trống\n{Person},0912 345 678,Tổ 2,,Thương binh")
            .Members()
            .Single()
            .Details.ShouldBe(
                new Dictionary<string, string>
                {
                    ["phone"] = "0912 345 678",
                    ["own:Tổ đảng"] = "Tổ 2",
                    ["own:Cột 7"] = "Thương binh",
                },
                ignoreOrder: true
            );

    [Fact]
    public void A_sex_that_is_not_understood_is_left_out_with_a_fault() =>
        list.Read($"{Head},Giới tính\n{Person},Nan").Members().Single().Faults.Single().Code.ShouldBe("unknown-sex");

    [Fact]
    public void A_name_that_an_old_font_would_turn_into_nonsense_is_held() =>
        list.Read($"{Head}\n52.202.001,Zoë Lefèvre-Gäß,12/03/1970")
            .Members()
            .Single()
            .Faults.ShouldContain(fault => fault.Code == "unclear-font");

    [Fact]
    public void An_answer_wins_over_the_title_of_another_column()
    {
        var file = list.Read($"{Head},Sinh thật\n{Person},13/04/1971", ("column/sinh thật", "birthDate"));

        var line = file.Members().Single();

        (line.BirthDate.ToString(), line.Details["own:Ngày sinh"]).ShouldBe(("13/04/1971", "12/03/1970"));
    }

    [Fact]
    public void An_identity_number_is_neither_an_example_nor_a_column_of_the_office()
    {
        var file = list.Read($"{Head},Mã ĐD\n{Person},099070000001");

        file.Head.Columns[^1].Examples.ShouldBe(["099…"]);
        file.Head.Unused.ShouldBe(["Mã ĐD"]);
        file.Members().Single().Details.ShouldBeEmpty();
    }

    [Fact]
    public void The_rows_to_choose_a_header_from_keep_their_numbers() =>
        list.Read("Danh sách\n\nName,Born\nHà Văn Thử,12/03/1970").Head.FirstRows[2].ShouldBe(["Name", "Born"]);

    [Theory]
    [InlineData("Trạng thái", "Bỏ sinh hoạt", "gone")]
    [InlineData("Ghi chú", "Từ trần năm 2024", "as-written")]
    [InlineData("Hiện nay", "Khai trừ", "as-written")]
    public void A_status_that_is_not_certain_holds_its_row_until_it_is_answered(
        string title,
        string words,
        string answer
    )
    {
        var text = $"{Head},{title}\n{Person},{words}";
        var file = list.Read(text);
        file.Members().Single().Faults.ShouldContain(fault => fault.Field == "status");
        var question = file.Head.Questions.Single(asked => asked.Words.Vi.Contains(words, StringComparison.Ordinal));

        list.Read(text, (question.Id, answer)).Members().Single().Skipped.ShouldBe("gone");
    }

    [Fact]
    public void An_ordinary_remark_asks_nothing() =>
        list.Read($"{Head},Ghi chú\n{Person},Cán bộ Kiểm tra Đảng ủy")
            .Head.Questions.ShouldNotContain(question => question.Id.StartsWith(RowQuestions.StatusPrefix));

    public void Dispose() => list.Dispose();
}
