using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>Answers what the engine has to know.</summary>
public sealed partial class SimulatedProvince
{
    /// <summary>Asks the engine, loading the facts it needs until it answers.</summary>
    private T Ask<T>(SimulatedCase? @case, Func<Facts, T> ask, WorkingCalendar? calendar = null)
    {
        var facts = new Facts(Organisations, Competence, Rules, Calendars.Of(calendar ?? Calendar), scene.Province)
        {
            AreInvented = true,
        };
        while (true)
        {
            try
            {
                var answer = ask(facts);
                var needed = answer switch
                {
                    Needs needs => needs.Keys,
                    OfferNeeds needs => needs.Keys,
                    _ => [],
                };
                if (needed.IsEmpty)
                    return answer;
                foreach (var key in needed)
                    facts.Add(key, Answer(@case, key));
            }
            catch (FactMissing missing)
            {
                foreach (var key in missing.Keys)
                    facts.Add(key, Answer(@case, key));
            }
        }
    }

    private object? Answer(SimulatedCase? @case, FactKey key) =>
        key switch
        {
            MemberFact member => Register.Member(member.Person, member.On, Now),
            FormerCellFact former => MemberHistory.FormerCell(Register.History(former.Person), former.On, Now),
            RollFact roll => Register.Roll(roll.Cell, roll.On, Now),
            CellFact cell => Register.In(cell.Cell, cell.On, Now),
            AccountFact account => accounts.Contains(account.Person),
            CaseNumberFact number => NextCaseNumber(number.Prefix, number.Year),
            // what an office has numbered before is no part of a story: its books begin with the year
            PaperBookFact book => book.On.Year,
            PaperNumberFact paper => paperNumbers.Any(taken =>
                taken.Book == paper.Book && PaperNumbers.AreSame(taken.Number, paper.Number, paper.Book.Series)
            )
                ? NumberStanding.Taken
                : NumberStanding.Free,
            SamePaperFact paper => cases
                .SelectMany(one => one.State.Papers)
                .Any(issued =>
                    issued.Code == paper.Code
                    && issued.Date == paper.On
                    && issued.Issuer == paper.Book.Issuer
                    && !issued.Lapsed
                    && PaperNumbers.AreSame(issued.Number, paper.Number, paper.Book.Series)
                ),
            NextPaperNumberFact next => NextPaperNumber(next),
            PaperBookClosedFact => null,
            StaysInsideFact inside => StaysInsideFact.Of(@case!.Entries.Single(entry => entry.Number == inside.Entry)),
            FileFact => true,
            HistoryFact => @case?.Entries.ToImmutableArray() ?? [],
            StateBeforeFact before => @case!.Before(before.Event),
            NoticeReadersFact readers => @case!
                .Entries.Where(entry => entry.Number >= readers.Since && entry.At.Day < Today)
                .SelectMany(entry => entry.Events)
                .OfType<NoticeSent>()
                .SelectMany(notice => notice.To)
                .Select(to => to.Person)
                .ToImmutableHashSet(),
            DraftFact draft => drafts.TryGetValue((@case!.Id, draft.WorkItem), out var data)
                ? data
                : (JsonElement?)null,
            SharedMeetingFact meeting => SharedMeeting(meeting),
            EarlierCasesFact earlier => Earlier(earlier),
            WaitingFact waiting => Waiting(waiting),
            OtherCaseFact other => cases.Single(one => one.Id == other.Case).State,
            RecordNumberFact number => Register.IsTaken(number),
            UnderReviewFact review => cases.Any(one =>
                one.Id != review.Except
                && !one.State.IsClosed
                && one.State.IsReview
                && one.State.Subject.Person == review.Person
            ),
            CaseTallyFact tally => CaseTally.Of([
                .. cases
                    .Where(one =>
                        one.State.Procedure == tally.Procedure
                        && IsVisibleWithin(one.State, tally.Within)
                        && one.State.Outcome != PeriodEnds.OutOfScope
                        && IsSince(one.State, tally.Since)
                    )
                    .Select(one => (one.State.Outcome, MeetingOf(one))),
            ]),
            OverdueFact overdue => cases
                .Where(one => IsVisibleWithin(one.State, overdue.Within))
                .Sum(one =>
                    one.State.Deadlines.Values.Count(deadline =>
                        deadline is { WorkItem: not null, Reminder: null } && deadline.Due < overdue.On
                    )
                ),
            RecordsFact records => Register.Records(records.Kind, records.Person, records.Organisation),
            KeptRecordsFact kept => Register.Kept(kept, Now),
            // a story is one case: whom it launches for is not told
            ScopeFact => null,
            LaunchedFact launched => @case!
                .Events.Select(one =>
                    one switch
                    {
                        MilestoneMoved moved => moved.Launch,
                        CampaignLaunched first => first,
                        _ => null,
                    }
                )
                .LastOrDefault(one => one?.Step == launched.Step),
            RelatedFact => ImmutableArray<Campaigns.RelatedCase>.Empty,
            _ => throw new InvalidOperationException($"Nobody answers {key.GetType().Name}."),
        };

    private bool IsVisibleWithin(CaseState state, string within) =>
        !state.Class.IsNeedToKnow()
        && Organisations.PathAt(state.Organisation, Today).StartsWith(within, StringComparison.Ordinal);

    private static bool IsSince(CaseState state, DateOnly since) =>
        state.Occasion?.Period is { } period ? period.End >= since : state.OpenedAt.Day >= since;

    /// <summary>What a store keeps of the case's last meeting.</summary>
    private static JsonElement? MeetingOf(SimulatedCase one) =>
        one.Events.OfType<WorkItemCompleted>().LastOrDefault(done => done is { Body: not null, Next: null }) is { } done
            ? VoteSheetFields.MeetingOf(done.Data, done.Record)
            : null;

    private ImmutableArray<EarlierCase> Earlier(EarlierCasesFact fact) =>
        [
            .. cases
                .Where(one =>
                    one.State.Procedure == fact.Procedure
                    && one.Id != fact.Before
                    && (fact.Period is null || string.CompareOrdinal(one.State.Occasion?.Period?.Id, fact.Period) < 0)
                    && (
                        fact.Person is { } person
                            ? one.State.Subject.Person == person
                            : one.State.Subject.Person is null
                                && Organisations.PathAt(one.State.Organisation, Today) == fact.UnitPath
                    )
                )
                .Reverse()
                .Select(one => new EarlierCase(one.Id, one.State.Occasion?.Period?.Id, one.State.Outcome)),
        ];

    private ImmutableArray<WaitingCase> Waiting(WaitingFact fact) =>
        [
            .. cases
                .Where(one =>
                    one.Id != fact.Except
                    && one.State is { Status: CaseStatus.Running } state
                    && state.Procedure == fact.Procedure
                    && !state.Class.IsNeedToKnow()
                    && state.WorkItems.Values.Any(item =>
                        item.Step == fact.Step && item.Assignees.Any(assignee => assignee.Person == fact.With)
                    )
                )
                .Select(one => new WaitingCase(one.Id, one.State.Number, one.State.Name, one.State.Organisation)),
        ];

    private int NextCaseNumber(string prefix, int year) => caseNumbers.GetValueOrDefault((prefix, year)) + 1;

    private int NextPaperNumber(NextPaperNumberFact next) =>
        1
        + paperNumbers
            .Where(taken => taken.Book == next.Book)
            .Select(taken => PaperNumbers.SerialOf(taken.Number))
            .DefaultIfEmpty()
            .Max();

    private SharedMeeting? SharedMeeting(SharedMeetingFact meeting) =>
        cases
            .SelectMany(one => one.Entries.Select(entry => (one.State.Number, entry)))
            .OrderBy(one => one.entry.At.Milliseconds)
            .SelectMany(one =>
                one.entry.Events.OfType<WorkItemCompleted>().Select(completed => (one.Number, completed))
            )
            .Where(one =>
                one.completed.On == meeting.On && one.completed.Body == new Seat(meeting.Organisation, meeting.Body)
            )
            .Select(one => new SharedMeeting(
                one.Number,
                VoteSheetFields.MeetingOf(one.completed.Data, one.completed.Record)
            ))
            .LastOrDefault();
}
