using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>Supplies the facts that the engine asks for.</summary>
public sealed partial class SimulatedProvince
{
    private Calendars? lastCalendars;

    /// <summary>Asks the engine, loading the facts it needs until it answers.</summary>
    internal T WithFacts<T>(SimulatedCase? @case, Func<Facts, T> query, WorkingCalendar? calendar = null)
    {
        calendar ??= Calendar;
        if (lastCalendars?.Files != calendar)
            lastCalendars = Calendars.From(calendar);
        var facts = new Facts(Organisations, Competence, Rules, lastCalendars, scene.Province)
        {
            AreSimulated = true,
            FindVersion = version => cases.Find(other => other.State.DefinitionVersion == version)?.Definition,
            // the engine's own tests load facts as a host does
            FactProvider = ChecksReplay ? null : key => LoadFact(@case, key),
        };
        while (true)
        {
            try
            {
                var answer = query(facts);
                var needed = answer switch
                {
                    Needs needs => needs.Keys,
                    OfferNeeds needs => needs.Keys,
                    _ => [],
                };
                if (needed.IsEmpty)
                    return answer;
                foreach (var key in needed)
                    facts.Add(key, LoadFact(@case, key));
            }
            catch (FactMissing missing)
            {
                foreach (var key in missing.Keys)
                    facts.Add(key, LoadFact(@case, key));
            }
        }
    }

    private object? LoadFact(SimulatedCase? @case, FactKey key) =>
        key switch
        {
            MemberFact member => Register.Member(member.Person, member.On, Now),
            FormerCellFact former => MemberHistory.FormerCell(Register.History(former.Person), former.On, Now),
            MemberRowsFact rows => Register.History(rows.Person).ToImmutableArray(),
            RollFact roll => Register.Roll(roll.Cell, roll.On, Now),
            CellFact cell => Register.ListMembers(cell.Cell, cell.On, Now),
            AccountFact account => accounts.Contains(account.Person),
            CaseNumberFact number => NextCaseNumber(number.Prefix, number.Year),
            // a simulation ignores the office's earlier numbers, so its books begin with the year
            PaperBookFact book => book.On.Year,
            PaperNumberFact paper => paperNumbers.Any(used =>
                used.Book == paper.Book && PaperNumbers.AreSame(used.Number, paper.Number, paper.Book.Series)
            )
                ? NumberStanding.Taken
                : NumberStanding.Free,
            SamePaperFact paper => cases
                .SelectMany(candidate => candidate.State.Papers)
                .Any(issued =>
                    issued.Code == paper.Code
                    && issued.Date == paper.On
                    && issued.Issuer == paper.Book.Issuer
                    && !issued.Lapsed
                    && PaperNumbers.AreSame(issued.Number, paper.Number, paper.Book.Series)
                ),
            NextPaperNumberFact next => NextPaperNumber(next),
            LastPaperDaysFact last => LastPaperDays(last),
            PaperBookClosedFact => null,
            StaysInsideFact inside => StaysInsideFact.IsTrueOf(
                @case!.Entries.Single(entry => entry.Number == inside.Entry)
            ),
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
            OtherCaseFact other => cases.Single(candidate => candidate.Id == other.Case).State,
            RecordNumberFact number => Register.IsTaken(number),
            MemberNumberFact number => Register.FindByMemberNumber(number.Number, Now),
            UnderReviewFact review => cases.Any(candidate =>
                candidate.Id != review.Except
                && !candidate.State.IsClosed
                && candidate.State.IsReview
                && candidate.State.Subject.Person == review.Person
            ),
            CaseTallyFact tally => CaseTally.From([
                .. cases
                    .Where(candidate =>
                        candidate.State.Procedure == tally.Procedure
                        && IsVisibleWithin(candidate.State, tally.Within)
                        && candidate.State.Outcome != PeriodEnds.OutOfScope
                        && IsSince(candidate.State, tally.Since)
                    )
                    .Select(candidate => (candidate.State.Outcome, MeetingOf(candidate))),
            ]),
            OverdueFact overdue => cases
                .Where(candidate => IsVisibleWithin(candidate.State, overdue.Within))
                .Sum(candidate =>
                    candidate.State.Deadlines.Values.Count(deadline =>
                        deadline is { WorkItem: not null, Reminder: null } && deadline.Due < overdue.On
                    )
                ),
            RecordsFact records => Register.Records(records.Kind, records.Person, records.Organisation),
            KeptRecordsFact kept => Register.ListKeptRecords(kept, Now),
            // a scenario simulates one case, so a campaign has no scope here
            ScopeFact => null,
            LaunchedFact launched => @case!
                .Events.Select(@event =>
                    @event switch
                    {
                        MilestoneMoved moved => moved.Launch,
                        CampaignLaunched first => first,
                        _ => null,
                    }
                )
                .LastOrDefault(launch => launch?.Step == launched.Step),
            RelatedFact { Within: null } related => AboutSameSubject(related),
            RelatedFact => ImmutableArray<Campaigns.RelatedCase>.Empty,
            _ => throw new InvalidOperationException($"There is no handler for {key.GetType().Name}."),
        };

    private ImmutableArray<Campaigns.RelatedCase> AboutSameSubject(RelatedFact related) =>
        [
            .. from other in cases.Select(candidate => candidate.State)
            where other.Id != related.Case && other.Procedure == related.Procedure && !other.Class.IsNeedToKnow()
            where other.Subject.Person == related.Person
            where related.Person is not null || other.Organisation == related.Organisation
            let state = other.Status switch
            {
                CaseStatus.Finished => "done",
                CaseStatus.Withdrawn => "ended",
                _ => "open",
            }
            select new Campaigns.RelatedCase(other.Subject.Name, null, null, 0, state, [], other),
        ];

    private bool IsVisibleWithin(CaseState state, string within) =>
        !state.Class.IsNeedToKnow()
        && Organisations.PathAt(state.Organisation, Today).StartsWith(within, StringComparison.Ordinal);

    private static bool IsSince(CaseState state, DateOnly since) =>
        state.Occasion?.Period is { } period ? period.End >= since : state.OpenedAt.Day >= since;

    /// <summary>Returns the data that a store would keep about the case's last meeting.</summary>
    private static JsonElement? MeetingOf(SimulatedCase @case) =>
        @case.Events.OfType<WorkItemCompleted>().LastOrDefault(done => done is { Body: not null, Next: null })
            is { } done
            ? VoteSheetFields.MeetingOf(done.Data, done.Record)
            : null;

    private ImmutableArray<EarlierCase> Earlier(EarlierCasesFact fact) =>
        [
            .. cases
                .Where(@case =>
                    @case.State.Procedure == fact.Procedure
                    && @case.Id != fact.Before
                    && (fact.Period is null || string.CompareOrdinal(@case.State.Occasion?.Period?.Id, fact.Period) < 0)
                    && (
                        fact.Person is { } person
                            ? @case.State.Subject.Person == person
                            : @case.State.Subject.Person is null
                                && Organisations.PathAt(@case.State.Organisation, Today) == fact.UnitPath
                    )
                )
                .Reverse()
                .Select(@case => new EarlierCase(@case.Id, @case.State.Occasion?.Period?.Id, @case.State.Outcome)),
        ];

    private ImmutableArray<WaitingCase> Waiting(WaitingFact fact) =>
        [
            .. cases
                .Where(@case =>
                    @case.Id != fact.Except
                    && @case.State is { Status: CaseStatus.Running } state
                    && state.Procedure == fact.Procedure
                    && !state.Class.IsNeedToKnow()
                    && state.WorkItems.Values.Any(item =>
                        item.Step == fact.Step && item.Assignees.Any(assignee => assignee.Person == fact.With)
                    )
                )
                .Select(@case => new WaitingCase(
                    @case.Id,
                    @case.State.Number,
                    @case.State.Name,
                    @case.State.Organisation
                )),
        ];

    private int NextCaseNumber(string prefix, int year) => caseNumbers.GetValueOrDefault((prefix, year)) + 1;

    private int NextPaperNumber(NextPaperNumberFact next) =>
        1
        + paperNumbers
            .Where(used => used.Book == next.Book)
            .Select(used => PaperNumbers.SerialOf(used.Number))
            .DefaultIfEmpty()
            .Max();

    private ImmutableArray<LastPaperDay> LastPaperDays(LastPaperDaysFact last) =>
        [
            .. from @case in cases
            where !@case.State.Class.IsNeedToKnow()
            from issued in @case.Entries.SelectMany(entry => entry.Events).OfType<PaperIssued>()
            where new PaperBook(issued.Paper.Issuer, issued.Series, issued.Year) == last.Book
            where PaperNumbers.SerialOf(issued.Paper.Number) < last.Before
            select new LastPaperDay(@case.State.DefinitionVersion, issued.Paper.Step, issued.Paper.Date),
        ];

    private SharedMeeting? SharedMeeting(SharedMeetingFact meeting)
    {
        var copies =
            from @case in cases
            from entry in @case.Entries
            from done in entry.Events.OfType<WorkItemCompleted>()
            where done.On == meeting.On && done.Body == new Seat(meeting.Organisation, meeting.Body)
            orderby entry.At.Milliseconds
            select new SharedMeeting(
                @case.State.Number,
                CoveredDuties.MeetingOf(@case.State, done.Data, done.Record, done.Sitting)
            );
        return CoveredDuties.Choose(copies.Reverse());
    }
}
