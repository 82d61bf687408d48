using System.Text.Json;
using Procedures.Deadlines;
using Procedures.Rules;
using Procedures.Votes;
using static Procedures.Workflows.Tests.Rules.ShippedRules;

namespace Procedures.Workflows.Tests.Rules;

/// <summary>The shipped rule values for admission, recognition and meetings.</summary>
public sealed class ShippedRulesTests
{
    private static readonly DateOnly Before = Day("03-02-2026");
    private static readonly DateOnly After = Day("05-04-2027");

    [Theory]
    [InlineData("vote.cell.admit", 2, 3, false, "vote.base.cell")]
    [InlineData("vote.cell.recognise", 2, 3, false, "vote.base.cell")]
    [InlineData("vote.cell.remove", 2, 3, false, "vote.base.cell")]
    [InlineData("vote.grassroots.propose", 2, 3, false, "members-of-body")]
    [InlineData("vote.grassroots.delegated", 2, 3, false, "members-of-body")]
    [InlineData("vote.standing", 1, 2, true, "members-of-body")]
    [InlineData("quorum.cell", 2, 3, false, "vote.base.cell")]
    [InlineData("quorum.committee", 1, 2, true, "members-of-body")]
    [InlineData("quorum.meeting", 1, 2, true, "vote.base.cell")]
    [InlineData("vote.cell.ordinary", 1, 2, true, "vote.base.cell")]
    public void A_vote_has_its_share_and_its_base(string id, int part, int whole, bool strict, string @base)
    {
        foreach (var on in new[] { Before, After })
        {
            var rule = Book.GetValue(id, on).Threshold;
            rule.Threshold.ShouldBe(new Threshold(part, whole, strict));
            rule.Base.ShouldBe(@base);
        }
    }

    [Theory]
    [InlineData("cell.min-official", 3)]
    [InlineData("recognition.votes", 3)]
    [InlineData("admission.votes", 1)]
    [InlineData("age.min", 216)]
    [InlineData("age.max", 720)]
    [InlineData("youth.max-age", 360)]
    [InlineData("readmit.times", 1)]
    [InlineData("meeting.frequency", 1)]
    [InlineData("thematic.frequency", 1)]
    [InlineData("meeting.minutes", 90)]
    [InlineData("meeting.minutes-combined", 120)]
    public void Each_count_has_the_expected_value(string id, int count)
    {
        Book.GetValue(id, Before).Count.ShouldBe(count);
        Book.GetValue(id, After).Count.ShouldBe(count);
    }

    [Theory]
    [InlineData("sponsor.together", 12, DeadlineUnit.Months, "togetherSince")]
    [InlineData("certificate.valid", 60, DeadlineUnit.Months, "certificateDate")]
    [InlineData("dossier.stale", 12, DeadlineUnit.Months, "cvDate")]
    [InlineData("readmit.after", 36, DeadlineUnit.Months, "exitDate")]
    [InlineData("readmit.after-record", 60, DeadlineUnit.Months, "clearedOn")]
    [InlineData("admission.decide", 45, DeadlineUnit.WorkingDays, "resolutionDate")] // 294-QĐ/TW, 4.3.1
    [InlineData("recognition.decide", 30, DeadlineUnit.WorkingDays, "resolutionDate")]
    [InlineData("member.record", 30, DeadlineUnit.WorkingDays, "ceremonyDate")]
    [InlineData("probation", 12, DeadlineUnit.Months, "ceremonyDate")]
    [InlineData("recognition.cell", 30, DeadlineUnit.WorkingDays, "probationEnd")]
    [InlineData("recognition.open-before", -90, DeadlineUnit.Days, "probationEnd")]
    [InlineData("recognition.self-review-from", 0, DeadlineUnit.Days, "probationEnd")] // 06-HD/TW, 4.2
    [InlineData("complaint", 30, DeadlineUnit.WorkingDays, "deliveredOn")]
    [InlineData("meeting.notice", -2, DeadlineUnit.Days, null)]
    [InlineData("meeting.documents", 1, DeadlineUnit.Days, null)]
    [InlineData("meeting.entry", 2, DeadlineUnit.WorkingDays, null)]
    public void A_limit_has_its_length_and_its_start(string id, int amount, DeadlineUnit unit, string? countedFrom)
    {
        foreach (var on in new[] { Before, After })
        {
            Book.GetValue(id, on).Duration.Duration.ShouldBe(new Duration(amount, unit));
            Book.GetValue(id, on).Duration.CountedFrom.ShouldBe(countedFrom);
        }
    }

    [Theory]
    [InlineData("24-07-2026", "receivedOn", "294-QĐ/TW, 26-5-2025")]
    [InlineData("25-07-2026", "receivedOn", "294-QĐ/TW, 26-5-2025")]
    [InlineData("26-07-2026", "signedOn", "208-QĐ/TW, 26-7-2026")]
    [InlineData("27-07-2026", "signedOn", "208-QĐ/TW, 26-7-2026")]
    public void The_signing_of_the_decision_chooses_what_the_ceremony_is_counted_from(
        string signedOn,
        string countedFrom,
        string basis
    )
    {
        var rule = Book.GetValue("ceremony.hold", Day(signedOn));
        rule.Duration.Duration.ShouldBe(new Duration(30, DeadlineUnit.WorkingDays));
        rule.Duration.CountedFrom.ShouldBe(countedFrom);
        rule.Duration.ChosenBy.ShouldBe("signedOn");
        rule.Basis!.ToString().ShouldBe(basis);
    }

    // 294-QĐ/TW, 4.3.1
    [Fact]
    public void An_extension_is_given_once_and_for_fifteen_working_days_at_most() =>
        Book.GetValue("decide.extension", Before)
            .Extension.ShouldBe(new ExtensionRule(new(15, DeadlineUnit.WorkingDays), 1, "committee-secretary@decider"));

    [Theory]
    [InlineData("return.pauses-span", false)]
    [InlineData("recognition.course-required", true)]
    public void Each_flag_has_the_expected_value(string id, bool on) => Book.GetValue(id, Before).On.ShouldBe(on);

    [Theory]
    [InlineData("party-age.from", "decisionDate")]
    [InlineData("official.from", "probationEnd")]
    public void Each_date_rule_names_the_expected_field(string id, string date) =>
        Book.GetValue(id, After).Date.ShouldBe(date);

    [Theory]
    [InlineData("vote.base.cell", 7)] // 294-QĐ/TW, 9.3.2
    [InlineData("education.min", 7)]
    [InlineData("education.relief", 1)]
    [InlineData("ceremony.late", 1)]
    [InlineData("readmit.barred", 5)]
    [InlineData("deadline.count", 4)]
    public void A_list_has_its_items(string id, int items) => Book.GetValue(id, Before).Items.Length.ShouldBe(items);

    // 294-QĐ/TW, 4.3.1
    [Fact]
    public void The_internal_limits_of_an_admission_fit_into_its_statutory_span()
    {
        string[] steps =
        [
            "sectional-appraisal",
            "grassroots-check",
            "grassroots-vote",
            "dossier-appraisal",
            "provincial-consent",
            "submit-to-body",
            "decision",
        ];
        var sum = steps.Sum(step => Book.GetValue("sla.admission." + step, Before).Duration.Duration.Amount);
        sum.ShouldBe(45);
        sum.ShouldBeLessThanOrEqualTo(Book.GetValue("admission.decide", Before).Duration.Duration.Amount);
    }

    [Fact]
    public void The_internal_limits_of_a_recognition_fit_into_its_statutory_span()
    {
        // 294-QĐ/TW, 4.3.1: the longest route includes one supplement
        string[] steps =
        [
            "sectional-appraisal",
            "grassroots-check",
            "dossier-appraisal",
            "supplement",
            "decision-vote",
            "decision",
        ];
        var sum = steps.Sum(step => Book.GetValue("sla.recognition." + step, After).Duration.Duration.Amount);
        sum.ShouldBe(30);
        sum.ShouldBeLessThanOrEqualTo(Book.GetValue("recognition.decide", After).Duration.Duration.Amount);
    }

    [Fact]
    public void A_confirmed_value_names_the_article_that_was_read() =>
        Book.All.Where(value => value.State == Confidence.Confirmed).ShouldAllBe(value => value.Basis!.Article != null);

    [Fact]
    public void A_sourced_value_has_a_legal_basis_and_an_assumed_value_has_a_note()
    {
        foreach (var value in Book.All)
        {
            if (value.State != Confidence.Assumed)
            {
                value.Basis.ShouldNotBeNull(value.Id);
                value.Basis.Date.ShouldBeLessThanOrEqualTo(value.From, $"{value} holds before its document");
            }
            else
            {
                value.Basis.ShouldBeNull(value.Id);
                value.Note.ShouldNotBeNullOrWhiteSpace(value.Id);
            }
            value.Vi.ShouldNotBeNullOrWhiteSpace(value.Id);
            value.En.ShouldNotBeNullOrWhiteSpace(value.Id);
        }
    }

    [Fact]
    public void Every_rule_has_a_value_for_each_date_from_25_July_2016_to_the_end_of_2028()
    {
        foreach (var id in Book.All.Select(value => value.Id).Distinct())
            for (var day = Day("25-07-2016"); day <= Day("31-12-2028"); day = day.AddDays(1))
                Book.TryAt(id, day, out _).ShouldBeTrue($"{id} on {day:O}");
    }

    [Fact]
    public void Every_vote_that_the_competence_table_names_is_a_rule()
    {
        var text = Texts("rules").Single(text => text.Contains("\"rows\"", StringComparison.Ordinal));
        using var table = JsonDocument.Parse(text);
        foreach (var row in table.RootElement.GetProperty("rows").EnumerateArray())
        {
            foreach (var body in new[] { "proposer", "decider" })
                if (
                    row.TryGetProperty(body, out var who)
                    && who.ValueKind == JsonValueKind.Object
                    && who.TryGetProperty("rule", out var rule)
                )
                    Book.IsKnown(rule.GetString()!).ShouldBeTrue(rule.GetString());
            if (row.TryGetProperty("bodies", out var bodies))
                foreach (var named in bodies.EnumerateArray())
                    Book.IsKnown(named.GetProperty("rule").GetString()!).ShouldBeTrue(named.GetRawText());
        }
    }
}
