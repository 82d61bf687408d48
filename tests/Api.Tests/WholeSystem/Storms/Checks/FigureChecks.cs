using System.Text.Json;
using Procedures.Api.Storage.Reminders.Timers;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Figures;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>Some figures of one unit each night: each equals its list, and those of the province equal a plain recount.</summary>
internal sealed class FigureChecks(Turn turn)
{
    private readonly PersonId reader = turn.Staff.ProvincialOfficer;

    public async Task RunAsync()
    {
        var unit = turn.Dice.OneOf(turn.Tree.Root, turn.AnyCommittee, turn.AnyCell);
        var query = $"unit={unit}&period={turn.Today.Year}";
        var figures = (await turn.GetAsync(reader, $"/api/figures?{query}"))
            .Rows("lines")
            .Where(line => line.GetProperty("n").ValueKind == JsonValueKind.Number)
            .ToDictionary(line => line.Text("id"), line => line.GetProperty("n").GetInt32());

        foreach (var (figure, number) in turn.Dice.Shuffle(figures).Take(4))
        {
            var list = await turn.GetAsync(reader, $"/api/figures/list/{figure}?{query}");
            // the rows of a list with a sum count more than one each
            if (!list.IsDone || list.Json.GetProperty("sum").ValueKind != JsonValueKind.Null)
                continue;
            var isLocked = list.Json.GetProperty("locked").ValueKind != JsonValueKind.Null;
            var isWhole = list.Json.GetProperty("next").ValueKind == JsonValueKind.Null;
            if (!isLocked)
                Compare(
                    figure,
                    number,
                    isWhole ? list.Rows().Length : list.Json.GetProperty("count").GetInt32(),
                    "its list"
                );
        }

        if (unit == turn.Tree.Root && figures.Count > 0)
        {
            var everybody = turn.Office.Get<DueWorkStore>().MembersAsync(state: null, turn.Today);
            var members = await everybody.Where(record => record.IsMember).ToDictionaryAsync(record => record.Id);
            // a guest counts in their home province
            var counted = members.Values.Count(record => !record.TemporaryHere);
            Compare(Figure.Members, figures[Figure.Members], counted, "the register");
            await CompareDecidedAdmissionsAsync(query, members);
        }
    }

    /// <summary>Members who were entered by hand have no case, so only people with an admission are compared.</summary>
    private async Task CompareDecidedAdmissionsAsync(string query, Dictionary<PersonId, MemberRecord> members)
    {
        var list = await turn.GetAsync(reader, $"/api/figures/list/{Figure.AdmittedDecided}?{query}");
        if (list.Json.GetProperty("next").ValueKind != JsonValueKind.Null)
            return;
        // an applicant may have been joined to the entry of an earlier member, and the register admits nobody twice
        bool WasMember(CaseState @case) =>
            members.GetValueOrDefault(@case.Subject.Person!.Value)?.JoinDate < @case.OpenedAt.Day;
        var admissions = turn
            .Desk.Cases.All.Where(@case => @case.Procedure == "admission" && !WasMember(@case))
            .ToArray();
        var listed = list.Rows().Select(row => (PersonId?)new PersonId(row.GetProperty("person").GetInt32()));
        var decided =
            from @case in admissions
            // closing a stale case leaves its decision in the register
            where !@case.IsClosed || @case.Visits.ContainsKey("ceremony") || ClosingReasons.Find(@case) is not null
            where
                @case.Papers.Any(paper =>
                    paper is { Step: "decision", Lapsed: false } && paper.Date.Year == turn.Today.Year
                )
            select @case.Subject.Person;
        Compare(
            Figure.AdmittedDecided,
            listed.Intersect(admissions.Select(@case => @case.Subject.Person)).Count(),
            decided.Count(),
            "the cases"
        );
    }

    private void Compare(string figure, int shown, int counted, string source) =>
        turn.Office.Findings.AddUnless(shown == counted, $"the figure {figure} differs from {source}", () =>
            $"{shown} against {counted} on {turn.Today:O}"
        );
}
