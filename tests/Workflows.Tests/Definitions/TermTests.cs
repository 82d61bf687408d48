using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Definitions;

namespace Procedures.Workflows.Tests.Definitions;

public sealed class TermTests
{
    private static readonly GivenValues Values = new(
        """
        { "birthDate": "2008-02-29", "meetingDate": "2026-02-28", "friday": "2026-01-02", "saturday": "2026-01-03", "monthEnd": "2026-01-31", "today": "2026-01-31", "present": 20, "weights": [1, 2.5],
          "sponsors": [ { "member": 7 }, { "member": 8 } ], "words": "chữ", "period.start": "2027-02-01", "total": 1576, "done": 1465,
          "ratings": [ { "year": 2022, "grade": "good" }, { "year": 2024, "grade": "good" }, { "year": 2026, "grade": "good" }, { "year": 2025, "grade": "excellent" } ] }
        """,
        """{ "probation.months": 12, "vote.motion": { "threshold": { "comparator": "more-than", "part": 1, "whole": 2 }, "base": "vote.base.election" } }"""
    );

    [Theory]
    [InlineData("\"present\"", "20")]
    [InlineData("{\"value\":\"2026-02-05\"}", "05/02/2026")]
    [InlineData("{\"rule\":\"probation.months\"}", "12")]
    [InlineData("{\"addMonths\":[\"monthEnd\",1]}", "28/02/2026")]
    [InlineData("{\"addMonths\":[\"friday\",{\"rule\":\"probation.months\"}]}", "02/01/2027")]
    [InlineData("{\"addDays\":[\"friday\",-2]}", "31/12/2025")]
    [InlineData("{\"addWorkingDays\":[\"friday\",1]}", "05/01/2026")]
    [InlineData("{\"lastWorkingDayOnOrBefore\":\"saturday\"}", "02/01/2026")]
    [InlineData("{\"lastWorkingDayOnOrBefore\":\"friday\"}", "02/01/2026")]
    [InlineData("{\"daysBetween\":[\"monthEnd\",\"monthEnd\"]}", "0")]
    [InlineData("{\"daysBetween\":[{\"value\":\"2028-02-28\"},{\"value\":\"2028-03-01\"}]}", "2")] // a leap year
    [InlineData("{\"daysBetween\":[{\"value\":\"2027-01-02\"},{\"value\":\"2026-12-30\"}]}", "-3")]
    [InlineData("{\"monthsBetween\":[\"monthEnd\",\"meetingDate\"]}", "1")]
    [InlineData("{\"monthsBetween\":[\"meetingDate\",\"monthEnd\"]}", "-1")]
    [InlineData("{\"monthsBetween\":[\"birthDate\",{\"value\":\"2026-02-27\"}]}", "215")] // 17 years 11 months
    [InlineData("{\"monthsBetween\":[\"birthDate\",\"meetingDate\"]}", "216")]
    [InlineData("{\"count\":\"sponsors\"}", "2")]
    [InlineData("{\"count\":\"nobody\"}", "0")]
    [InlineData("{\"count\":\"sponsors\",\"that\":{\"field\":\"member\",\"op\":\"more-than\",\"value\":7}}", "1")]
    [InlineData(
        "{\"run\":\"ratings\",\"by\":\"year\",\"that\":{\"field\":\"grade\",\"op\":\"in\",\"value\":[\"good\",\"excellent\"]}}",
        "3"
    )] // 2023 is missing
    [InlineData(
        "{\"run\":\"ratings\",\"by\":\"year\",\"that\":{\"field\":\"grade\",\"op\":\"is\",\"value\":\"excellent\"}}",
        "0"
    )] // not in the latest year
    [InlineData(
        "{\"run\":\"nobody\",\"by\":\"year\",\"that\":{\"field\":\"grade\",\"op\":\"is\",\"value\":\"good\"}}",
        "0"
    )]
    [InlineData(
        "{\"values\":\"ratings\",\"of\":\"year\",\"that\":{\"field\":\"grade\",\"op\":\"is\",\"value\":\"excellent\"}}",
        "2.025"
    )]
    [InlineData("{\"values\":\"nobody\",\"of\":\"year\"}", "")]
    [InlineData("{\"mean\":[92,91,93.5,91.5]}", "92")]
    [InlineData("{\"mean\":[{\"value\":[1,2,2]},\"nobody\"]}", "1,6")] // cut off
    [InlineData("{\"mean\":[\"nobody\"]}", "")]
    [InlineData("{\"mean\":[\"friday\",\"monthEnd\"]}", "16/01/2026")] // the day in the middle
    [InlineData("{\"startOfQuarter\":\"meetingDate\"}", "01/01/2026")]
    [InlineData("{\"startOfQuarter\":{\"value\":\"2026-12-31\"}}", "01/10/2026")]
    [InlineData("{\"cases\":\"cell-meeting\",\"since\":\"friday\"}", "")] // no earlier cases are available
    [InlineData("{\"nextDay\":{\"value\":3}}", "03/02/2026")]
    [InlineData("{\"nextDay\":{\"value\":31}}", "31/01/2026")]
    [InlineData("{\"endOfYear\":{\"value\":2026}}", "31/12/2026")]
    [InlineData("{\"plain\":{\"value\":2026}}", "2026")]
    [InlineData("{\"years\":[\"meetingDate\",{\"value\":\"2031-05-15\"}]}", "2026–2031")]
    [InlineData("{\"years\":[{\"value\":\"khóa V, 2026 - 2031\"}]}", "2026–2031")]
    [InlineData("{\"years\":[\"meetingDate\",\"nobody\"]}", "")]
    [InlineData("{\"dayOfPeriod\":{\"value\":3}}", "03/02/2027")]
    [InlineData("{\"dayOfPeriod\":{\"value\":31}}", "28/02/2027")]
    [InlineData("{\"addMonths\":[{\"dayOfPeriod\":{\"value\":31}},1]}", "31/03/2027")]
    [InlineData("{\"addMonths\":[{\"dayOfPeriod\":{\"value\":31}},2]}", "30/04/2027")]
    [InlineData("{\"firstWorkingDayOnOrAfter\":\"saturday\"}", "05/01/2026")]
    [InlineData("{\"firstWorkingDayOnOrAfter\":\"friday\"}", "02/01/2026")]
    [InlineData("{\"share\":[\"done\",\"total\"]}", "92,95 %")] // cut off: rounded it would be 92,96
    [InlineData("{\"share\":[{\"value\":20},{\"value\":3494}]}", "0,57 %")]
    [InlineData("{\"share\":[{\"value\":20},{\"value\":22}]}", "90,90 %")]
    [InlineData("{\"share\":[{\"value\":1},{\"value\":2}]}", "50 %")]
    [InlineData("{\"share\":[\"done\",{\"value\":0}]}", "")]
    [InlineData(
        "{\"first\":[{\"when\":{\"field\":\"present\",\"op\":\"is\",\"value\":19},\"is\":\"friday\"},{\"when\":{\"field\":\"present\",\"op\":\"is\",\"value\":20},\"is\":\"words\"},{\"is\":1}]}",
        "chữ"
    )]
    [InlineData("{\"first\":[{\"when\":{\"field\":\"present\",\"op\":\"is\",\"value\":19},\"is\":\"friday\"}]}", "")]
    [InlineData("{\"needed\":\"vote.motion\",\"of\":\"present\"}", "11")]
    [InlineData("{\"needed\":\"vote.motion\",\"of\":{\"value\":17}}", "9")]
    [InlineData("{\"needed\":\"vote.motion\",\"of\":\"nobody\"}", "")]
    [InlineData("{\"needed\":\"vote.motion\",\"of\":{\"value\":0}}", "")]
    [InlineData("{\"minus\":\"present\"}", "-20")]
    [InlineData("{\"latest\":[\"friday\",\"saturday\",\"missing\"]}", "03/01/2026")]
    [InlineData("{\"sum\":[\"present\",1]}", "21")]
    [InlineData("{\"sum\":[\"weights\"]}", "3,5")]
    [InlineData("{\"sum\":[\"present\",\"missing\"]}", "")]
    [InlineData("{\"min\":[\"friday\",\"monthEnd\",\"missing\"]}", "02/01/2026")]
    [InlineData("{\"max\":[\"friday\",\"monthEnd\",\"missing\"]}", "31/01/2026")]
    [InlineData("{\"max\":[\"missing\"]}", "")]
    [InlineData("{\"addDays\":[\"words\",1]}", "")]
    [InlineData("{\"addDays\":[\"friday\",{\"value\":99999}]}", "17/10/2299")]
    [InlineData("{\"addMonths\":[\"friday\",{\"value\":99999}]}", "")] // beyond the calendar
    public void Each_kind_of_term_evaluates_to_the_expected_value(string json, string printed) =>
        Term.Parse(JsonElement.Parse(json)).Evaluate(Values).Print().ShouldBe(printed);

    [Theory]
    [InlineData("\"a.b\"")]
    [InlineData("{\"value\":{\"x\":[1,null]}}")]
    [InlineData("{\"rule\":\"r\"}")]
    [InlineData("{\"minus\":{\"rule\":\"r\"}}")]
    [InlineData("{\"cases\":\"cell-meeting\",\"since\":\"a.b\",\"ended\":[\"held\"],\"give\":\"attendance\"}")]
    [InlineData("{\"values\":\"a.b\",\"with\":{\"dueOn\":{\"addMonths\":[\"dueOn\",{\"value\":12}]}}}")]
    [InlineData("{\"latest\":[\"a.b\",\"c.d\"]}")]
    [InlineData("{\"addMonths\":[\"a\",{\"rule\":\"r\"}]}")]
    [InlineData("{\"lastWorkingDayOnOrBefore\":{\"addDays\":[\"a\",{\"value\":-1}]}}")]
    [InlineData("{\"max\":[\"a\",\"b\",{\"count\":\"c\"}]}")]
    [InlineData("{\"run\":\"a\",\"by\":\"b\",\"that\":{\"field\":\"c\",\"op\":\"is\",\"value\":\"d\"}}")]
    [InlineData("{\"share\":[\"a\",{\"count\":\"b\",\"that\":{\"field\":\"c\",\"op\":\"is\",\"value\":\"d\"}}]}")]
    [InlineData("{\"firstWorkingDayOnOrAfter\":{\"dayOfPeriod\":\"a\"}}")]
    public void A_term_survives_a_JSON_round_trip(string json) =>
        JsonNode.DeepEquals(Term.Parse(JsonElement.Parse(json)).ToJson(), JsonNode.Parse(json)).ShouldBeTrue();

    [Theory]
    [InlineData("null", "$")]
    [InlineData("\" \"", "$")]
    [InlineData("{}", "$")]
    [InlineData("{\"rule\":\"a\",\"count\":\"b\"}", "$")]
    [InlineData("{\"addDays\":[\"a\"]}", "$.addDays")]
    [InlineData("{\"sum\":[\"a\",{\"rule\":3}]}", "$.sum[1].rule")]
    public void An_invalid_term_is_refused_with_its_path(string json, string path) =>
        Should.Throw<DefinitionException>(() => Term.Parse(JsonElement.Parse(json))).Problem.Path.ShouldBe(path);

    [Fact]
    public void A_share_is_compared_exactly_and_never_by_its_printed_percentage()
    {
        Holds(
                """{ "field": { "share": [ { "value": 2 }, { "value": 3 } ] }, "op": "at-least", "value": { "share": [ { "value": 66666 }, { "value": 99999 } ] } }"""
            )
            .ShouldBeTrue();
        Holds("""{ "field": { "share": [ { "value": 9999 }, { "value": 10000 } ] }, "op": "at-least", "value": 1 }""")
            .ShouldBeFalse();
        Holds("""{ "field": { "share": [ { "value": 1 }, { "value": 2 } ] }, "op": "is", "value": 0.5 }""")
            .ShouldBeTrue();

        static bool Holds(string condition) => Condition.Parse(JsonElement.Parse(condition)).Holds(Values);
    }

    [Fact]
    public void Placeholders_are_filled_with_formatted_values()
    {
        Merge
            .Fill(new Text("Họp ngày {meetingDate}, có mặt {present}; {missing}{không phải chỗ điền}"), Values)
            .Vi.ShouldBe("Họp ngày 28/02/2026, có mặt 20; {không phải chỗ điền}");
        Merge.Fill(new Text("{present} người", "{present} people"), Values).En.ShouldBe("20 people");
    }

    [Fact]
    public void A_rule_placeholder_is_filled_with_the_value_of_the_rule() =>
        Merge
            .Fill(new Text("chưa đủ {rule.age.min} tháng, {rule.none}"), new GivenValues("{}", """{"age.min": 216}"""))
            .Vi.ShouldBe("chưa đủ 216 tháng, ");
}
