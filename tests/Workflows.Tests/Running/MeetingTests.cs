using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>A cell meets: twenty full members, of whom eleven must come. It is opened on Monday 2-3-2026 and planned for Thursday 12-3.</summary>
public sealed class MeetingTests
{
    private const string Drawing = """
        {"who":[{"role":"cell-secretary","of":"cell"}],"body":{"kind":"cell-meeting","of":"cell"},"quorum":"quorum.meeting","sharesMeeting":true,"motions":[{"id":"resolution","vi":"Thông qua nghị quyết","en":"Resolution","threshold":"vote.cell.ordinary"}],
         "fields":[{"id":"conclusion","type":"longText","vi":"Kết luận","en":"Conclusion","prefill":"meeting.draft"},{"id":"draft","type":"longText","vi":"Dự thảo","en":"Draft","part":"convene"}]
        """;
    private const string Convening =
        """,{"convening":{"planned":{"value":"2026-03-12"},"notice":"meeting.documents","byItself":"meeting.notice"}}""";

    private static ACase Opened(
        bool convened = true,
        Action<ACase>? with = null,
        string? minimum = null,
        bool mustVote = false,
        bool byItself = true
    )
    {
        var drawing = JsonNode.Parse(Drawing + "}")!.AsObject();
        if (mustVote)
            drawing["motions"]![0]!["required"] = true;
        if (minimum is not null)
            drawing["minimum"] = minimum;
        if (convened)
            drawing["convening"] = JsonNode.Parse(Convening[1..])!["convening"]!.DeepClone();
        if (!byItself)
            drawing["convening"]!.AsObject().Remove("byItself");
        var drawn = new WorkflowBuilder()
            .Activity("meeting", "Procedures.Meeting", drawing.ToJsonString())
            .Decision("adopted", """{"field":"meeting.motions.resolution.adopted","op":"is","value":true}""")
            .Finish("with")
            .Finish("without")
            .Finish("not-held")
            .Lines("meeting.held > adopted, adopted.True > with, adopted.False > without, meeting.not-held > not-held");
        var @case = Unopened(drawn.Read());
        with?.Invoke(@case);
        @case.Open();
        return @case;
    }

    /// <summary>The form of a meeting at which everybody is present, except the listed members.</summary>
    private static string Result(
        string on = "2026-03-12",
        string[]? excused = null,
        string[]? absent = null,
        string more = ""
    ) =>
        $$"""
            {"meetingDate":"{{on}}","chair":101,"minutesTaker":102,"rest":"present","allInFavour":true,"roll":[{{string.Join(
                ",",
                (excused ?? []).Select(id => $$"""{"member":{{id}},"state":"excused","reason":"duty"}""").Concat(
                    (absent ?? []).Select(id => $$"""{"member":{{id}},"state":"absent"}""")
                )
            )}}]{{more}}}
            """;

    private static string[] Members(int count) => [.. Enumerable.Range(203, count).Select(id => $"{id}")];

    private static MeetingCalled[] Calls(ACase @case) => [.. @case.Events.OfType<MeetingCalled>()];

    [Fact]
    public void Convening_with_the_defaults_invites_every_member_with_an_email_address()
    {
        var @case = Opened(with: @case =>
            @case.Roll = [.. @case.Roll.Select(member => member with { HasMail = member.Person.Value < 210 })]
        );
        var offer = @case.Preview("meeting", "{}");
        offer.Prefill.GetProperty("plannedOn").GetString().ShouldBe("2026-03-12");
        @case.Completes("meeting", data: offer.Prefill.GetRawText()).Answer.Outcome.ShouldBe("convene");
        var called = Calls(@case).ShouldHaveSingleItem();
        (called.News, called.On, called.Changed, called.To.Length).ShouldBe(
            (MeetingNews.Convened, new DateOnly(2026, 3, 12), null, 9)
        );
        @case.Item("meeting").Part.ShouldBe("hold");
    }

    // 06-HD/TW, point 14.2
    [Theory]
    [InlineData(true, 20)]
    [InlineData(false, 0)]
    public void Members_on_temporary_transfer_are_invited_only_to_a_meeting_that_must_vote(bool mustVote, int invited)
    {
        var @case = Opened(mustVote: mustVote, with: @case =>
            @case.Roll = [
                .. @case.Roll.Take(20).Select(member => member with { HasMail = true, TemporaryElsewhere = true }),
            ]
        );
        @case.Completes("meeting", data: """{"plannedOn":"2026-03-12"}""");
        Calls(@case).ShouldHaveSingleItem().To.Length.ShouldBe(invited);
    }

    [Fact]
    public void The_invitation_is_sent_automatically_two_days_before()
    {
        var @case = Opened();
        @case.On("09-03-2026").FireDueTimers();
        Calls(@case).ShouldBeEmpty();
        @case.On("10-03-2026").FireDueTimers();
        (Calls(@case).Single().On, @case.Item("meeting").Part).ShouldBe((new DateOnly(2026, 3, 12), "hold"));
    }

    [Fact]
    public void A_meeting_planned_for_a_past_date_skips_convening()
    {
        var @case = Unopened(Opened().Definition).On("16-03-2026");
        @case.Open();
        @case.Item("meeting").Part.ShouldBe("hold");
        @case.Completes("meeting", data: Result()).Answer.Outcome.ShouldBe("held");
        Calls(@case).ShouldBeEmpty();
    }

    [Fact]
    public void A_regular_meeting_that_is_held_today_goes_on_without_an_invitation()
    {
        var @case = Opened().On("12-03-2026");

        var convened = @case.Completes("meeting", data: """{"plannedOn":"2026-03-12"}""");

        convened.Answer.Explanation!.En.ShouldBe("Meeting today, 12/03/2026; too late for a formal invitation");
        Calls(@case).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("11-03-2026", true)]
    [InlineData("12-03-2026", false)]
    [InlineData("13-03-2026", false)]
    public void Only_a_meeting_that_was_convened_before_its_day_counts_as_announced(string convenedOn, bool expected)
    {
        var @case = Opened().On(convenedOn);
        @case.Completes("meeting", data: """{"plannedOn":"2026-03-12"}""");

        @case.On("13-03-2026").Completes("meeting", data: Result());

        Value.GetValue(@case.State.Visits["meeting"].Record!.Value, "announced").YesNo.ShouldBe(expected);
    }

    [Fact]
    public void An_invitation_that_comes_too_late_is_refused()
    {
        Opened(byItself: false)
            .On("12-03-2026")
            .RefusesAt(
                "plannedOn",
                Opened(byItself: false).On("12-03-2026").Completing("meeting", data: """{"plannedOn":"2026-03-12"}""")
            )
            .ShouldBe(
                "An invitation sent on 12/03/2026 is too late for a meeting on 12/03/2026. The notice period is 1 day."
            );
        Opened()
            .On("11-03-2026")
            .Completes("meeting", data: """{"plannedOn":"2026-03-12"}""")
            .Answer.Outcome.ShouldBe("convene");
    }

    [Fact]
    public void A_reissued_invitation_says_what_has_changed_and_why()
    {
        var @case = Opened();
        @case.Completes("meeting", data: """{"plannedOn":"2026-03-12","place":"Nhà văn hóa"}""");
        @case.Does(
            new VoidPart(
                @case.Item("meeting").Id,
                @case.State.Parts!["meeting"].Finished.Single().Number,
                "Trùng họp xã"
            )
            {
                By = Secretary,
            }
        );
        @case.Completes("meeting", data: """{"plannedOn":"2026-03-13","place":"Nhà văn hóa"}""");
        (Calls(@case)[1].Changed!.Vi, Calls(@case)[1].Reason).ShouldBe(
            ("ngày họp 12/03/2026 → 13/03/2026", "Trùng họp xã")
        );
    }

    [Fact]
    public void No_email_is_sent_if_members_were_invited_elsewhere()
    {
        var @case = Opened();
        @case.Completes("meeting", data: """{"plannedOn":"2026-03-12","invitedElsewhere":true}""");
        @case.Completes("meeting", "not-held", comment: "Mưa lũ");
        Calls(@case).ShouldBeEmpty();
    }

    [Fact]
    public void With_everybody_present_the_meeting_is_held_and_adopts_its_motion()
    {
        var @case = Opened(convened: false).On("12-03-2026");
        @case
            .Completes("meeting", data: Result())
            .Answer.ShouldBe(new Answer("held", new("Có mặt 20/20, cần 11.", "20 of 20 present, 11 needed.")));
        @case.State.Outcome.ShouldBe("with");
        var record = @case.State.Visits["meeting"].Record!.Value;
        (
            Value.GetValue(record, "attended").Whole,
            Value.GetValue(record, "due").Whole,
            Value.GetValue(record, "share").Number,
            Value.GetValue(record, "absent").Whole,
            Value.GetValue(record, "motions.resolution.for").Whole
        ).ShouldBe((20, 20, 1, 0, 20));
    }

    [Fact]
    public void The_share_that_attended_is_a_number_in_conditions_and_a_percentage_in_texts()
    {
        var drawn = new WorkflowBuilder()
            .Activity("meeting", "Procedures.Meeting", Drawing + "}")
            .Decision("few", """{"field":"meeting.share","op":"is","value":0.85}""")
            .Activity(
                "tell",
                "Procedures.Notice",
                """{"to":[{"role":"cell-secretary","of":"cell"}],"mail":{"subject":{"vi":"Dự họp"},"text":{"vi":"{meeting.attended} người, đạt {meeting.share}."}}}"""
            )
            .Finish("end")
            .Lines("meeting.held > few, few.True > tell, tell.Done > end, few.False > end, meeting.not-held > end");
        var @case = Unopened(drawn.Read());
        @case.Open();
        @case.On("12-03-2026").Completes("meeting", data: Result(absent: Members(3)));
        @case.Events.OfType<NoticeSent>().Single().Body.Vi.ShouldBe("17 người, đạt 85 %.");
        @case.State.Visits["meeting"].Record!.Value.GetProperty("share").GetRawText().ShouldBe("0.85");
    }

    [Fact]
    public void Without_a_quorum_nothing_is_adopted_and_the_meeting_is_held_again()
    {
        var @case = Opened().On("12-03-2026").FireDueTimers();
        @case.Preview("meeting", Result(absent: Members(9))).Sheet!.Result!.Vi.ShouldBe("Có mặt 11/20, cần 11.");
        // one more has left
        @case
            .Completes("meeting", data: Result(absent: Members(10)))
            .Answer.ShouldBe(
                new Answer(
                    "no-meeting",
                    new(
                        "Cần có mặt 11/20; có mặt 10, thiếu 1: không đủ điều kiện họp.",
                        "No quorum: 10 of 20 present, 11 needed (1 short)."
                    )
                )
            );
        var record = @case.State.Visits["meeting"].Record!.Value;
        (Value.GetValue(record, "motions.resolution.adopted").YesNo, Value.GetValue(record, "attended").Whole).ShouldBe(
            (false, 10)
        );
        (@case.OpenSteps, @case.Item("meeting").Part).ShouldBe(("meeting", "hold"));
        @case.On("16-03-2026").Completes("meeting", data: Result("2026-03-16")).Answer.Outcome.ShouldBe("held");
    }

    [Fact]
    public void Attendance_starts_empty_and_must_be_entered_for_everybody()
    {
        var @case = Opened(convened: false);
        var offer = @case.Preview("meeting", "{}");
        offer.Prefill.GetProperty("roll").EnumerateArray().ShouldAllBe(row => Value.GetValue(row, "state").IsEmpty);
        @case
            .RefusesAt(
                "roll",
                @case.Completing(
                    "meeting",
                    data: """{"meetingDate":"2026-03-02","chair":101,"minutesTaker":102,"roll":[{"member":101,"state":"present"},{"member":102}]}"""
                )
            )
            .ShouldBe(
                "Attendance not yet recorded for Đảng viên 102, Đảng viên 203, Đảng viên 204, Đảng viên 205 and 15 more."
            );
    }

    [Fact]
    public void The_chair_is_prefilled_and_a_missing_roll_is_reported_with_the_other_errors()
    {
        var @case = Opened(convened: false);
        var prefill = @case.Preview("meeting", "{}").Prefill;
        (prefill.GetProperty("chair").GetInt32(), prefill.GetProperty("minutesTaker").GetInt32()).ShouldBe((101, 102));
        var errors = @case
            .Refuses(
                @case.Completing(
                    "meeting",
                    data: """{"meetingDate":"2026-03-02","chair":101,"roll":[{"member":101}]}"""
                ),
                "invalid"
            )
            .Errors;
        errors.Keys.ShouldBe(["minutesTaker", "roll"]);
        errors["roll"].ShouldHaveSingleItem().Vi.ShouldStartWith("Chưa điểm danh: Đảng viên 101");
    }

    [Fact]
    public void In_a_cell_without_a_deputy_the_chair_is_not_offered_as_minutes_taker()
    {
        var @case = Opened(convened: false, with: cell =>
            cell.Roll = [.. cell.Roll.Where(member => member.Person.Value != 102)]
        );

        var prefill = @case.Preview("meeting", "{}").Prefill;

        prefill.GetProperty("chair").GetInt32().ShouldBe(101);
        prefill.GetProperty("minutesTaker").GetInt32().ShouldNotBe(101);
    }

    [Fact]
    public void Agenda_items_are_prefilled_as_discussed()
    {
        var @case = Opened();
        @case.Completes("meeting", data: """{"plannedOn":"2026-03-12","agenda":"Thời sự\nLàm đường thôn"}""");
        @case
            .On("12-03-2026")
            .Preview("meeting", "{}")
            .Prefill.GetProperty("lines")
            .EnumerateArray()
            .Select(line => (line.GetProperty("item").GetString(), line.GetProperty("done").GetBoolean()))
            .ShouldBe([("Thời sự", true), ("Làm đường thôn", true)]);
    }

    [Fact]
    public void A_combined_meeting_takes_over_the_roll_of_the_regular_one()
    {
        var regular = Opened(convened: false).On("12-03-2026");
        regular.Completes("meeting", data: Result(excused: ["203"], absent: ["204"]));
        var typed = regular.State.Visits["meeting"];
        var combined = Opened(convened: false, with: @case =>
            @case.SameMeeting = new("SH 2026/0001", VoteSheetFields.MeetingOf(typed.Data, typed.Record))
        );
        var roll = combined
            .On("12-03-2026")
            .Preview("meeting", "{}")
            .Prefill.GetProperty("roll")
            .EnumerateArray()
            .ToDictionary(row => row.GetProperty("member").GetInt32(), row => row.GetProperty("state").GetString());
        (roll[203], roll[204], roll.Count(row => row.Value == "present")).ShouldBe(("excused", "absent", 18));
    }

    [Fact]
    public void An_excused_absence_needs_a_reason()
    {
        var @case = Opened(convened: false);
        @case
            .RefusesAt(
                "roll[0].reason",
                @case.Completing(
                    "meeting",
                    data: """{"meetingDate":"2026-03-02","chair":101,"minutesTaker":102,"rest":"present","allInFavour":true,"roll":[{"member":203,"state":"excused"}]}"""
                )
            )
            .ShouldBe("Enter a reason for Đảng viên 203’s absence, or mark it as unexcused.");
    }

    [Fact]
    public void A_person_outside_the_cell_is_refused_on_the_roll()
    {
        var @case = Opened(convened: false);
        @case
            .RefusesAt(
                "roll[0]",
                @case.Completing(
                    "meeting",
                    data: """{"meetingDate":"2026-03-02","chair":101,"minutesTaker":102,"rest":"present","allInFavour":true,"roll":[{"member":999,"state":"present"}]}"""
                )
            )
            .ShouldBe("Đảng viên 999 was not a member of Organisation 6 on that date.");
    }

    [Fact]
    public void An_invalid_meeting_form_has_Vietnamese_error_messages()
    {
        ErrorAt(Opened(byItself: false).On("12-03-2026"), "plannedOn", """{"plannedOn":"2026-03-12"}""")
            .ShouldBe("Triệu tập ngày 12/03/2026 cho cuộc họp ngày 12/03/2026 là quá gấp; cần báo trước 1 ngày.");
        ErrorAt(Opened(convened: false), "roll[0].reason", Roll("""{"member":203,"state":"excused"}"""))
            .ShouldBe("Đồng chí ghi lý do vắng của Đảng viên 203; không có lý do thì ghi “vắng không lý do”.");
        ErrorAt(Opened(convened: false), "roll[0]", Roll("""{"member":999,"state":"present"}"""))
            .ShouldBe("Đồng chí Đảng viên 999 không thuộc Tổ chức 6 vào ngày họp.");
        ErrorAt(
                Opened(convened: false),
                "motions[0].for",
                Result(
                    "2026-03-02",
                    more: ""","motions":[{"motion":"resolution","for":12,"against":5,"noOpinion":2}]"""
                )
            )
            .ShouldBe("Thông qua nghị quyết: cộng lại được 19, phải bằng 20 người có mặt được biểu quyết.");

        static string ErrorAt(ACase @case, string path, string data) =>
            @case.Refuses(@case.Completing("meeting", data: data), "invalid").Errors[path].ShouldHaveSingleItem().Vi;
        static string Roll(string row) =>
            $$"""{"meetingDate":"2026-03-02","chair":101,"minutesTaker":102,"rest":"present","allInFavour":true,"roll":[{{row}}]}""";
    }

    [Fact]
    public void The_counts_of_a_motion_add_up_to_the_voters_present()
    {
        var @case = Opened(convened: false);
        @case
            .RefusesAt(
                "motions[0].for",
                @case.Completing(
                    "meeting",
                    data: Result(
                        "2026-03-02",
                        more: ""","motions":[{"motion":"resolution","for":12,"against":5,"noOpinion":2}]"""
                    )
                )
            )
            .ShouldBe("Resolution: the votes add up to 19, but the number of eligible voters present is 20.");
        @case.Completes(
            "meeting",
            data: Result("2026-03-02", more: ""","motions":[{"motion":"resolution","for":10,"against":10}]""")
        );
        @case.State.Outcome.ShouldBe("without");
    }

    [Fact]
    public void A_meeting_that_was_stored_without_its_votes_can_still_be_corrected()
    {
        var @case = Opened(convened: false);
        @case.Completes("meeting", data: Result("2026-03-02"));
        @case.StoredWithout("\"allInFavour\":true,");

        @case.Does(
            new CorrectStep("meeting", JsonElement.Parse("""{"place":"Trường học"}"""), "Gõ nhầm") { By = Secretary }
        );
    }

    [Theory]
    [InlineData("[]", "allInFavour")]
    [InlineData("""[{"motion":"resolution"}]""", "allInFavour")]
    [InlineData("""[{"motion":"resolution","against":2}]""", "motions[0].for")]
    public void Nobody_counts_as_in_favour_of_a_motion_unless_the_form_says_so(string motions, string path)
    {
        var @case = Opened(convened: false, mustVote: true);
        var form =
            $$"""{"meetingDate":"2026-03-02","chair":101,"minutesTaker":102,"rest":"present","motions":{{motions}}}""";

        @case.RefusesAt(path, @case.Completing("meeting", data: form));
    }

    [Fact]
    public void Postponing_needs_a_date_and_a_reason_and_notifies_the_invited()
    {
        var @case = Opened();
        @case.Completes("meeting", data: """{"plannedOn":"2026-03-12"}""");
        @case.On("11-03-2026").RefusesAt("newDate", @case.Completing("meeting", "postpone", comment: "Mưa lũ"));
        @case
            .Refuses(@case.Completing("meeting", "postpone", data: """{"newDate":"2026-03-19"}"""), "invalid")
            .Errors.Keys.ShouldBe(["comment"]);
        @case.Completes("meeting", "postpone", data: """{"newDate":"2026-03-19"}""", comment: "Mưa lũ");
        (Calls(@case)[1].News, Calls(@case)[1].On).ShouldBe((MeetingNews.Postponed, new DateOnly(2026, 3, 19)));
        (
            @case.Item("meeting").Part,
            @case.Preview("meeting", "{}").Prefill.GetProperty("plannedOn").GetString()
        ).ShouldBe(("convene", "2026-03-19"));
    }

    [Fact]
    public void A_postponement_is_entered_after_the_meeting_was_held_on_its_new_date()
    {
        var @case = Opened();
        @case.Completes("meeting", data: """{"plannedOn":"2026-03-12"}""");
        @case.On("25-03-2026");

        @case.RefusesAt(
            "newDate",
            @case.Completing("meeting", "postpone", data: """{"newDate":"2026-03-11"}""", comment: "Mưa lũ")
        );
        @case.Completes("meeting", "postpone", data: """{"newDate":"2026-03-19"}""", comment: "Mưa lũ");
        @case.Completes(
            "meeting",
            data: """{"meetingDate":"2026-03-19","chair":101,"minutesTaker":102,"rest":"present","allInFavour":true}"""
        );

        Calls(@case).ShouldHaveSingleItem().News.ShouldBe(MeetingNews.Convened);
        @case.State.Visits["meeting"].EventDate.ShouldBe(new DateOnly(2026, 3, 19));
    }

    [Fact]
    public void The_invited_are_notified_of_the_new_date_even_when_the_old_one_has_passed()
    {
        var @case = Opened();
        @case.Completes("meeting", data: """{"plannedOn":"2026-03-12"}""");
        @case
            .On("14-03-2026")
            .Completes("meeting", "postpone", data: """{"newDate":"2026-03-14"}""", comment: "Mưa lũ");
        (Calls(@case)[1].News, Calls(@case)[1].On).ShouldBe((MeetingNews.Postponed, new DateOnly(2026, 3, 14)));
    }

    [Fact]
    public void A_meeting_that_is_not_held_needs_a_reason_and_nothing_else()
    {
        var @case = Opened();
        @case.Completes("meeting", data: """{"plannedOn":"2026-03-12"}""");
        @case.Completes("meeting", "not-held", comment: "Cả chi bộ đi chống bão");
        (@case.State.Outcome, Calls(@case)[1].News, Calls(@case)[1].On).ShouldBe(
            ("not-held", MeetingNews.CalledOff, new DateOnly(2026, 3, 12))
        );
    }

    [Fact]
    public void Exempt_members_count_only_when_they_attend()
    {
        var @case = Opened(convened: false, with: @case => @case.Roll = [
                .. @case.Roll.Select(member =>
                    member.Person.Value is 203 or 204 ? member with { Exempt = true }
                    : member.Person.Value == 205 ? member with { TemporaryElsewhere = true }
                    : member
                ),
            ]);
        var sheet = @case.Preview("meeting", "{}").Sheet!;
        sheet
            .Numbers.Where(number =>
                number.Id is "summoned" or "needed" or "neededWith0" or "neededWith1" or "neededWith2"
            )
            .Select(number => number.Value)
            .ShouldBe([17, 9, 9, 10, 10]);
        @case
            .Completes(
                "meeting",
                data: Result("2026-03-02", more: "")
                    .Replace("\"roll\":[", "\"roll\":[{\"member\":203,\"state\":\"present\"}", StringComparison.Ordinal)
            )
            .Answer.Explanation!.Vi.ShouldBe("Có mặt 18/18, cần 10.");
    }

    [Fact]
    public void The_preview_shows_no_quorum_when_the_cell_is_below_the_minimum()
    {
        var @case = Opened(
            convened: false,
            with: @case => @case.Roll = [.. @case.Roll.Take(2)],
            minimum: "cell.min-official"
        );
        var sheet = @case.Preview("meeting", Result("2026-03-02")).Sheet!;
        sheet.Result!.Vi.ShouldBe("Có 2 người được tính, cần ít nhất 3: không đủ điều kiện họp.");
        sheet.Numbers.Single(number => number.Id == "needed").Value.ShouldBe(3);
    }

    [Fact]
    public void Entering_the_same_meeting_twice_is_refused()
    {
        var @case = Opened(convened: false);
        var second = @case.Completing("meeting", data: Result("2026-03-02"), by: Deputy);
        @case.Completes("meeting", data: Result("2026-03-02"));
        @case.Refuses(second, "case-closed");
    }

    [Fact]
    public void The_example_of_a_form_passes_its_checks()
    {
        var @case = Opened(convened: false);
        @case
            .Completes("meeting", data: @case.Preview("meeting", "{}").Examples.GetRawText())
            .Answer.Outcome.ShouldBe("held");
    }
}
