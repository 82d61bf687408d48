using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Running;

/// <summary>
/// Asks <see cref="Eligibility"/> for a case: when it is opened, when a form names a person, and when the register is
/// changed. If a bar applies, the actor learns only whom to contact. The case that causes the bar is notified of the
/// attempt.
/// </summary>
internal sealed class RegisterBars(Run run) : RunPart(run)
{
    internal bool IsBarred(Purpose purpose, PersonId person, DateOnly on) =>
        Eligibility.IsBarred(purpose, on, FactsOf(person, on));

    private BarFacts FactsOf(PersonId person, DateOnly on) =>
        new(
            () => RecordOf(person, on),
            () => Facts.IsUnderReview(new(person, State.Id)),
            () => Run.PendingRegister.Records(RecordKinds.Sanction, person, null),
            (rule, day) => Facts.Rules.GetValue(rule, day, Facts.Province).Duration.Duration.Amount
        );

    /// <summary>
    /// Returns the member's record on a day. Today's record is used for a future day, and for a day before the register
    /// begins.
    /// </summary>
    private MemberRecord? RecordOf(PersonId person, DateOnly on) =>
        (on < Today ? Facts.Member(person, on) : null) ?? Run.PendingRegister.Member(person);

    internal string? WhyNotRated(MemberRecord member, DateOnly on) =>
        Eligibility.WhyNotRated(member, on, Rule(Eligibility.MonthsBeforeRating, on).Count);

    /// <summary>Refuses to open a case about a member on a ground on which the register would end it.</summary>
    internal void RequireSubjectEligible()
    {
        if (
            Definition.Interrupts.FirstOrDefault(interrupt => interrupt.ByRegister) is not { } ending
            || State.Subject is not { Kind: Subject.Member, Person: { } person }
            || Facts.Member(person, Today) is not { } member
        )
            return;
        // a past period is judged as of its end, but a suspension only puts the case off
        var on = State.Occasion?.Period is { } period && period.End < Today ? period.End : Today;
        var ground = WhyNotRated(member with { Exempt = RecordOf(person, on)!.Exempt }, on);
        var grounds = ending.Fields.Where(field => field.Id == "ground").SelectMany(field => field.Options);
        if (grounds.FirstOrDefault(option => option.Id == ground) is not { Label: var cause })
            return;
        var name = State.Subject.Name;
        throw new RefusedException(
            ground == NotRatedGrounds.Suspended
                ? Refusal.ForField("subject", Refusal.SpeakFirst.Code, Causes.Barred(name))
                : Refusal.ForField(
                    "subject",
                    "not-eligible",
                    new($"{name}: {ending.Name.Vi}. {cause.Vi}.", $"{name}: {ending.Name.En}. {cause.En}.")
                )
        );
    }

    /// <summary>Checks the people whom a form names for a later election, post or seat.</summary>
    internal void CheckNominations(HumanStep step, JsonElement form, Errors errors)
    {
        var on = Run.EventDateOf(step, form);
        Nomination[] nominations =
        [
            .. Nominations.List(Definition, step, form).Where(named => !errors.Has(named.Path)),
        ];
        // loads all records in one round trip
        _ = Facts.Members([.. nominations.Select(named => named.Person)], on < Today ? on : Today);
        foreach (var (path, person, purpose) in nominations)
            if (!errors.Has(path) && Eligibility.CauseAgainst(purpose, RowOf(person, purpose, on), on) is { } cause)
                errors.Add(path, SentenceOf(person, purpose, cause, on));
        // a bar is reported only if the form is otherwise valid, so nobody can try out names without consequence
        if (!errors.IsEmpty || Run.Access.IsReview)
            return;
        foreach (var (path, person, purpose) in nominations)
            if (!errors.Has(path) && IsBarred(purpose, person, on))
                errors.AddBar(path, person, Causes.Barred(Run.Names.NameOf(person)));
    }

    /// <summary>Says why a member of the cell is not among those offered for a purpose.</summary>
    internal Text WhyNotOffered(RollMember member, Purpose purpose, DateOnly on) =>
        Eligibility.CauseAgainst(purpose, member, on) is { } cause
            ? SentenceOf(member.Person, purpose, cause, on)
            : Causes.Barred(Run.Names.NameOf(member.Person));

    private Text SentenceOf(PersonId person, Purpose purpose, string cause, DateOnly on) =>
        Causes.Sentence(Run.Names.NameOf(person), purpose, [cause], on, Facts.Organisations.NameOf(State.Organisation));

    /// <summary>An organisation elects only its own people, but anybody can be appointed to it.</summary>
    private RollMember? RowOf(PersonId person, Purpose purpose, DateOnly on)
    {
        if (RecordOf(person, on) is not { } record)
            return null;
        var directory = Facts.Organisations;
        var belongs =
            directory.Find(record.Cell) is not null && directory.IsWithin(record.Cell, State.Organisation, on)
            || Run.RegisterValues.IsInCommittee(person, on);
        return belongs || purpose != Purpose.Election ? RollMember.From(record) : null;
    }

    /// <summary>Returns the person who is barred from this change; null if nobody is. The effects of a review case are never barred.</summary>
    internal PersonId? FindBarredPerson(RegisterEffect effect)
    {
        if (Run.Access.IsReview)
            return null;
        if (effect is TreeEffect given)
            return NewHolders(given)
                .Where(holder => IsBarredFromOffice(holder, given))
                .Cast<PersonId?>()
                .FirstOrDefault();
        Purpose? purpose = effect switch
        {
            // this also withholds the letter with which the member could leave for good
            MovedToCell or MovedOut or Marked { Mark: "transfer-pending" } => Purpose.Transfer,
            MembershipEnded { State: MemberStates.Left or MemberStates.StruckOff } => Purpose.Leaving,
            Recorded { Record: RecordKinds.Award } => Purpose.Award,
            Recorded { Record: RecordKinds.Badge } => Purpose.Badge,
            _ => null,
        };
        var named = effect.Of ?? (effect is RecordEffect { Organisation: not null } ? null : Concerned);
        var on = (effect as Recorded)?.From ?? Today;
        return purpose is not null && named is { } person && IsBarred(purpose.Value, person, on) ? person : null;
    }

    /// <summary>
    /// An elected person is not barred: the election checked the bars when it made its list, and its result stands. A
    /// post that is given back does not count as a new one.
    /// </summary>
    private bool IsBarredFromOffice(PersonId person, TreeEffect given) =>
        !WasElected(person) && IsBarred(Purpose.Post, person, given.From) && !IsGivenBack(person, given);

    /// <summary>
    /// Changes the effect so that it restores no post or seat to people who were removed from office in the meantime.
    /// Null: nothing of the effect is left.
    /// </summary>
    internal RegisterEffect? WithoutRemoved(RegisterEffect? effect)
    {
        if (effect is not TreeEffect given || Run.Access.IsReview)
            return effect;
        var removed = NewHolders(given)
            .Where(person => Eligibility.WasRecentlyRemoved(given.From, FactsOf(person, given.From)))
            .Where(person => IsGivenBack(person, given))
            .ToHashSet();
        if (removed.Count == 0)
            return effect;
        return given switch
        {
            SeatsSet set => set with { Rows = set.Rows.RemoveAll(row => removed.Contains(row.Member)) },
            // the present holder leaves the post all the same
            PostGiven { Role: { } role, Beside: false } => new PostEnded(given.From, role)
            {
                Organisation = given.Organisation,
            },
            _ => null,
        };
    }

    private IEnumerable<PersonId> NewHolders(TreeEffect effect) =>
        effect switch
        {
            PostGiven { Of: { } person } => [person],
            SeatsSet { Rows.IsDefault: false } set => set
                .Rows.Select(row => row.Member)
                .Where(person => !HeldBefore(set.From, person, set)),
            _ => [],
        };

    private bool WasElected(PersonId person) =>
        Definition
            .Nodes.Values.OfType<Election>()
            .Where(election => Run.IsDone(election.Id))
            .Select(election => ElectionRecord.Read(State.Visits[election.Id].Record))
            .Any(result => result?.Elected.Any(winner => winner.Member == person) == true);

    /// <summary>Whether the person had the post or seat until this case changed the organisation's offices.</summary>
    private bool IsGivenBack(PersonId person, TreeEffect given) =>
        State.Version > 0
        && Run.EventsSince(1)
            .OfType<RegisterChanged>()
            .SelectMany(change => change.Effects)
            .OfType<TreeEffect>()
            .Any(earlier => earlier.Organisation == given.Organisation && HeldBefore(earlier.From, person, given));

    private bool HeldBefore(DateOnly day, PersonId person, TreeEffect office)
    {
        if (office.Organisation is not { } place)
            return false;
        var eve = day.AddDays(-1);
        if (office is PostGiven { Role: { } role })
            return Facts.Organisations.PostAt(place, role, eve).Any(post => post.Person == person);
        var body = (office as PostGiven)?.Body ?? (office as SeatsSet)?.Body;
        return body is not null && Facts.Organisations.Body(place, body, eve).Any(seat => seat.Person == person);
    }

    /// <summary>Notifies the handlers that somebody outside tried to do what this case bars. They get at most one notice a day.</summary>
    internal Decision NotifyOfAttempt()
    {
        if (State.IsClosed || State.Deadlines.Values.Any(deadline => deadline.Reminder == AttemptBarred.Name))
            return Accept(Nothing);
        Run.Reminders.Schedule(Today.AddDays(1), AttemptBarred.Name, null);
        Run.Notices.NotifyHandlers(
            AttemptBarred.Name,
            new(
                $"Có thủ tục khác về {State.Subject.Name}",
                $"Another procedure was attempted for {State.Subject.Name}"
            ),
            new(
                "Có đơn vị đang làm thủ tục chuyển sinh hoạt, xóa tên, cho ra khỏi Đảng, giao chức danh hoặc khen thưởng cho đồng chí này; thủ tục đó chưa thực hiện được và đơn vị được đề nghị trao đổi với đảng ủy cơ sở.",
                "A unit tried to transfer, strike off, release, appoint or honour this member. The action was "
                    + "blocked, and the unit was asked to contact the grassroots committee."
            )
        );
        return Accept(Nothing);
    }
}
