using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Requests;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Reports.Years;

/// <summary>The lines whose days are in the register or in a case: ends of probation and of terms, sittings, deadlines.</summary>
internal static class DatedLines
{
    private static readonly Text TermEnds = new("Hết nhiệm kỳ, đại hội", "End of term and congress");

    public static bool IsSitting(Definition definition) =>
        definition.HumanSteps.Any(step => step is Meeting { IsSitting: true });

    /// <summary>The day of an entry is the one that its case will watch, or else the day on which the case opens.</summary>
    public static IEnumerable<YearLine> ListForMembers(
        Definition definition,
        DailyStart daily,
        IEnumerable<MemberRecord> members,
        ReferenceData current,
        YearScope scope
    )
    {
        var watched = definition.Spans.FirstOrDefault(span => span is { Watch: true, StartsAt: null, Due: not null });
        var name = watched?.Name ?? definition.Name;
        var cases = scope.Cases[definition.Id].Where(row => row.IsOpen).ToLookup(row => row.Person);
        var entries = new List<YearEntry>();
        foreach (var member in members)
        {
            var values = new SubjectValues(SubjectValues.ToSubject(member), current, scope.Today);
            if (!daily.Members.Holds(values))
                continue;
            var opens = daily.On.Evaluate(values).Day;
            YearCase[] memberCases = [.. cases[member.Id]];
            if ((watched?.Due?.Evaluate(values).Day ?? opens) is not { } day)
                scope.Undated.Add((name, member));
            // if the day is only the opening date and the member has no open case, nothing shows that work is still
            // pending
            else if (scope.Shows(day, isPending: watched is not null || memberCases.Length > 0))
                entries.Add(
                    new(member.Cell, day, scope.StateOf(definition, member.Cell, memberCases))
                    {
                        HasDay = true,
                        Opens = opens,
                        Cases = memberCases,
                        Person = member.Id,
                        Name = member.Name,
                    }
                );
        }
        return YearScope.ByMonth(definition, name, entries);
    }

    public static IEnumerable<YearLine> ListForTerms(
        Definition definition,
        ILookup<OrganisationId, RegisterRecord> congresses,
        YearScope scope
    )
    {
        var cases = scope.Cases[definition.Id].ToLookup(row => row.Organisation);
        var entries = new List<YearEntry>();
        foreach (var place in scope.Within.Where(place => definition.Start.For.Contains(scope.TypeOf(place))))
        {
            var latest = congresses[place].LastOrDefault();
            YearCase[] latestCase = [.. cases[place].TakeLast(1)];
            if (latest is not null && scope.Shows(latest.From, isPending: false))
            {
                var state = latestCase is [{ IsOpen: true }] ? YearState.Open : YearState.Done;
                entries.Add(new(place, latest.From, state) { HasDay = true, Cases = latestCase });
            }
            YearCase[] open = [.. latestCase.Where(row => row.IsOpen)];
            if (latest is null || Value.GetValue(latest.Data, "termUntil").Day is not { } end)
                scope.WithoutTerm.Add(place);
            else if (scope.Shows(end, isPending: true))
                entries.Add(new(place, end, scope.StateOf(definition, place, open)) { HasDay = true, Cases = open });
        }
        return YearScope.ByMonth(definition, TermEnds, entries);
    }

    /// <summary>The requests that the unit has sent, on their last days, and the days on which they are sent again.</summary>
    public static IEnumerable<YearLine> ListForRequests(
        Definition definition,
        IReadOnlyDictionary<CaseId, CaseState> states,
        YearScope scope
    )
    {
        var entries = new List<YearEntry>();
        foreach (var @case in states.Values.Where(@case => @case.Procedure == definition.Id))
        {
            if (CaseRequestView.From(@case, definition) is not { } request)
                continue;
            var state = @case.Visits.ContainsKey(RequestSteps.Collect) ? YearState.Done : YearState.Open;
            if (request.DueBelow is { } due)
                entries.Add(
                    new(scope.Unit, due, state)
                    {
                        HasDay = true,
                        Name = @case.Name,
                        Address = $"/requests/{@case.Id}",
                    }
                );
            var again = scope.Context.Say($"{@case.Name}: gửi kỳ tiếp theo", $"{@case.Name}: sent again");
            if (request.NextOn is { } next)
                entries.Add(
                    new(scope.Unit, next, YearState.Ahead)
                    {
                        HasDay = true,
                        Name = again,
                        Address = $"/cases/{@case.Id}",
                    }
                );
        }
        var shown = entries.Where(entry => scope.Shows(entry.Due, entry.IsPending));
        return YearScope.ByMonth(definition, definition.Name, shown);
    }

    /// <summary>The unit's own cases, each on the day of its meeting or of its next deadline.</summary>
    /// <param name="announced">the days of the meetings that are not yet held</param>
    public static IEnumerable<YearLine> ListForCases(
        Definition definition,
        IReadOnlyDictionary<CaseId, DateOnly> announced,
        YearScope scope
    )
    {
        var isSitting = IsSitting(definition);
        var entries =
            from row in scope.Cases[definition.Id]
            where row.Organisation == scope.Unit && row.Id is not null
            let meetsOn = announced.TryGetValue(row.Id!.Value, out var named) ? named : (DateOnly?)null
            let day = isSitting ? row.MetOn ?? meetsOn : row.Due
            where day is not null && scope.Shows(day.Value, row.IsOpen)
            select new YearEntry(scope.Unit, day!.Value, scope.StateOf(definition, scope.Unit, [row]))
            {
                HasDay = true,
                Cases = [row],
                Name = row.Name == scope.Tree.NameOf(scope.Unit) ? null : row.Name,
            };
        return YearScope.ByMonth(definition, definition.Name, entries);
    }
}
