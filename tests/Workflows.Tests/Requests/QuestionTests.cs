using System.Text.Json;
using Procedures.Requests;

namespace Procedures.Workflows.Tests.Requests;

public sealed class QuestionTests
{
    [Fact]
    public void A_column_that_is_named_in_both_boxes_is_one_number_in_its_place()
    {
        var rows = JsonElement.Parse(
            """[{ "text": "Hộ", "kind": "table", "items": "Chủ hộ\nSố khẩu\nThôn", "numberColumns": "số khẩu\nTiền" }]"""
        );

        var columns = Question.ListOf(rows).Single().Columns.Select(column => (column.Name, column.IsNumber));

        columns.ShouldBe([("Chủ hộ", false), ("Số khẩu", true), ("Thôn", false), ("Tiền", true)]);
    }
}
