using System.Collections.Immutable;
using Microsoft.Playwright;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Portal.Cases.WorkItems.Inbox;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Rules;
using Procedures.Steps;
using Procedures.Votes;
using Procedures.Votes.Grades;

namespace Procedures.Journeys.Portal;

/// <summary>
/// sheet.js and site.js count votes and quotas while somebody types, and the engine counts them again when the form is
/// sent. Both get the same examples here, and they must agree.
/// </summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class ScriptArithmeticJourney(Browser browser)
{
    private const int Members = 20;
    private const int Majority = 11;

    private static readonly ImmutableArray<string> Ratings = ["excellent", "good", "completed", "not-completed"];

    private static readonly ImmutableArray<Grade> Sanctions =
    [
        new("expulsion", "khai trừ", "expulsion", Accumulates.Never),
        new("removal", "cách chức", "removal", Accumulates.Deciding),
        new("warning", "cảnh cáo", "warning", Accumulates.Always),
        new("reprimand", "khiển trách", "reprimand", Accumulates.Always),
    ];

    private static readonly Dictionary<string, ImmutableArray<BallotGrade>> Ballots = new()
    {
        ["rating"] =
        [
            .. Ratings.Select(id => new BallotGrade(new(id, id, id, Accumulates.Always), Majority, Decides: true)),
        ],
        ["deciding a sanction"] = [.. Sanctions.Select(grade => new BallotGrade(grade, Majority, Decides: true))],
        ["proposing a sanction"] =
        [
            .. Sanctions.Select(grade => new BallotGrade(
                grade,
                grade.Id == "expulsion" ? 14 : Majority,
                Decides: false
            )),
        ],
    };

    [Theory]
    [InlineData("rating")]
    [InlineData("deciding a sanction")]
    [InlineData("proposing a sanction")]
    public async Task Every_tally_of_twenty_members_gives_the_engines_grade(string kind)
    {
        var ballot = Ballots[kind];
        var tallies = (
            from first in UpTo(Members)
            from second in UpTo(Members - first)
            from third in UpTo(Members - first - second)
            from fourth in UpTo(Members - first - second - third)
            select new[] { first, second, third, fourth }
        ).ToArray();
        var boxes = string.Concat(ballot.Select(grade => $"<input data-grade='{grade.Grade.Id}'>"));
        var page = await PageWithAsync(
            $"<div data-ballot='{BallotScriptData.Serialize(ViewOf(ballot), Language.Vietnamese)}'>{boxes}<p data-result></p></div>"
        );

        var scriptResults = await page.EvaluateAsync<string[]>(
            """
            tallies => tallies.map(tally => {
              const boxes = document.querySelectorAll("input");
              tally.split(" ").forEach((votes, at) => boxes[at].value = votes);
              boxes[0].dispatchEvent(new Event("input", { bubbles: true }));
              return `${tally}: ${document.querySelector("[data-ballot]").dataset.found}`;
            })
            """,
            tallies.Select(tally => string.Join(' ', tally)).ToArray()
        );

        var engineResults = tallies.Select(tally => $"{string.Join(' ', tally)}: {GradeOf(ballot, tally)}");
        engineResults.Except(scriptResults).Take(5).ShouldBeEmpty();
    }

    [Theory]
    [InlineData(1, 5, 0, null, 5)]
    [InlineData(1, 5, 0, CapRule.Others, 5)]
    [InlineData(3, 10, 1, null, 0)]
    public async Task A_quota_has_the_engines_groups_and_places(
        int part,
        int whole,
        int atLeast,
        string? of,
        int joinBelow
    )
    {
        var cap = new CapRule(part, whole, atLeast, of, joinBelow);
        ImmutableArray<string> groups = ["lãnh đạo", "cán bộ", "ngoài hệ thống"];
        var random = new Random(30);
        var lists = Enumerable.Range(0, 200).Select(_ => RandomRows(random, groups)).ToArray();
        var offeredQuota = new OfferedQuota(cap, "excellent", groups, Within: null, Refuses: true, lists[0][0]);
        var quota = new SheetQuota(
            offeredQuota,
            Refuses: true,
            [.. Ratings.Select(id => new OptionView(id, id))],
            Field: "grade",
            Groups: []
        );
        var page = await PageWithAsync(
            $"<ul data-quota='{QuotaScriptData.Serialize(quota, Language.Vietnamese)}'></ul><section></section>"
        );

        var scriptResults = await page.EvaluateAsync<string[]>(
            """
            lists => lists.map(rows => {
              document.querySelector("section").innerHTML = rows;
              document.querySelector("section").dispatchEvent(new Event("input", { bubbles: true }));
              return [...document.querySelectorAll("li")].map(line => line.textContent).join("; ");
            })
            """,
            lists.Select(rows => string.Concat(rows.Select(Markup))).ToArray()
        );

        scriptResults.ShouldBe(lists.Select(EngineResult));

        static string Markup(QuotaRow row) =>
            $"<p data-group='{row.Group}'><input name='f.grade' value='{row.Grade}'></p>";

        string EngineResult(QuotaRow[] rows)
        {
            var graded = QuotaCounting
                .Count(cap, Ratings, "excellent", groups, rows, tieNeeded: 5)
                .Where(group => group.Base > 0);
            return string.Join("; ", graded.Select(group => group.Describe(new("excellent"), new("good")).Vi));
        }
    }

    [Theory]
    [InlineData(20, 2, 3)]
    [InlineData(15, 2, 3)]
    [InlineData(10, 1, 2)]
    [InlineData(3, 2, 3)]
    public async Task Every_vote_for_or_against_gives_the_engines_verdict(int members, int part, int whole)
    {
        var threshold = Threshold.AtLeast(part, whole);
        var quorum = Threshold.MoreThan(1, 2);
        var voters = new VoteBase(
            [
                .. Enumerable
                    .Range(1, members)
                    .Select(number => new VoteBaseMember(new PersonId(number), $"Đảng viên {number}")),
            ],
            []
        );
        var votes = (
            from present in UpTo(members)
            from votesFor in UpTo(present)
            select new[] { present, votesFor }
        ).ToArray();
        var page = await PageWithAsync(
            $$"""
            <div data-sums data-base="{{members}}" data-needed="{{threshold.VotesNeeded(
                members
            )}}" data-quorum="{{quorum.VotesNeeded(members)}}"
                 data-no-meeting="NoMeeting" data-reached="Reached" data-missed="NotReached by {n}">
              <input name="f.present"><input name="f.for"><p data-result></p>
            </div>
            """
        );

        var scriptResults = await page.EvaluateAsync<string[]>(
            """
            votes => votes.map(counts => {
              const boxes = document.querySelectorAll("input");
              counts.forEach((count, at) => boxes[at].value = count);
              boxes[0].dispatchEvent(new Event("input", { bubbles: true }));
              return document.querySelector("[data-result]").textContent;
            })
            """,
            votes
        );

        scriptResults.ShouldBe(votes.Select(counts => Verdict(present: counts[0], votesFor: counts[1])));

        string Verdict(int present, int votesFor)
        {
            var sheet = new VoteSheet(
                new DateOnly(2026, 1, 5),
                VoteForm.MemberCard,
                present,
                Issued: null,
                Collected: null,
                Valid: null,
                votesFor,
                present - votesFor,
                NoOpinion: 0
            );
            var result = VoteCounting.Count(sheet, voters, threshold, quorum);
            return result.Verdict == VoteVerdict.NotReached
                ? $"NotReached by {result.Missing}"
                : result.Verdict.ToString();
        }
    }

    private static IEnumerable<int> UpTo(int most) => Enumerable.Range(0, most + 1);

    private static string? GradeOf(ImmutableArray<BallotGrade> ballot, int[] tally)
    {
        var votes = ballot.Select(grade => grade.Grade.Id).Zip(tally).ToDictionary();
        return GradedCounting.Count(ballot, votes, Majority).Result?.Grade.Id;
    }

    private static BallotView ViewOf(ImmutableArray<BallotGrade> ballot)
    {
        var grades = ballot.Select(offered => new BallotGradeView(
            offered.Grade.Id,
            offered.Grade.Vi,
            offered.Grade.Vi,
            ScoreAndBallotFields.AccumulationOf(offered.Grade.Accumulates, offered.Decides),
            offered.Needed,
            Barred: null
        ));
        return new BallotView(Members, Majority, PresentNeeded: 14, [.. grades]);
    }

    /// <summary>Short lists have groups that are too small to stand alone.</summary>
    private static QuotaRow[] RandomRows(Random random, ImmutableArray<string> groups) =>
        [
            .. Enumerable
                .Range(0, random.Next(1, 40))
                .Select(number => new QuotaRow(
                    $"{number}",
                    groups[random.Next(groups.Length)],
                    Ratings[random.Next(Ratings.Length)],
                    Points: number,
                    Votes: 0,
                    Members
                )),
        ];

    private async Task<IPage> PageWithAsync(string form)
    {
        var page = await browser.NewPageAsync("about:blank");
        await page.SetContentAsync($"<main><form>{form}</form></main>");
        await page.AddScriptTagAsync(
            new() { Path = Path.Combine(Repository.Root, "src", "Api", "Host", "wwwroot", "portal-app", "portal.js") }
        );
        return page;
    }
}
