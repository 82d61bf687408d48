using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Handles corrections of what was sent: proposals, approvals and the resulting events.</summary>
internal sealed class Corrections(Run run) : RunPart(run)
{
    private static readonly Answer Corrected = new("corrected", null),
        Proposed = new("proposed", null),
        Reopened = new("reopened", null);

    private static readonly Refusal Outdated = new(
        "correction-outdated",
        "Bước này đã thay đổi sau khi có đề nghị. Đề nghị từ chối để người gửi xem lại.",
        "The step has changed since this correction was proposed. Decline it so that the author can review it."
    );

    private CorrectionRights Rights =>
        new(State, Facts.History(), Definition, Facts.Organisations, By.Person ?? default, Today);

    internal SentForm? FindSentForm(string step) => Rights.FindSentForm(step);

    internal Decision Correct(CorrectStep correct)
    {
        RefuseAttendanceChangeOnVote(correct);
        if (correct.Reopens)
            return Reopen(correct);
        var rights = Rights;
        if (rights.RefusalToCorrect(correct.Step) is { } refusal)
            return Decision.Refuse(refusal);
        var sent = rights.FindSentForm(correct.Step)!;
        var typed = Run.CorrectionCheck.WithAttendees(
            sent,
            FormFields.Overlay(sent.Data, correct.Data),
            followed: null
        );
        if (correct.IsPreview)
        {
            Emit(
                new StepCorrected(
                    correct.Step,
                    sent.Entry.Number,
                    sent.Data,
                    Run.CorrectionCheck.ReadCorrectedForm(sent, typed).Data,
                    ""
                )
            );
            return Accept(Nothing);
        }

        RequireReason(correct.Reason);
        var (correction, effects) = Run.CorrectionCheck.Examine(sent, typed, correct.Reason!.Trim());
        correction = correction with { Counts = correct.Counts };

        var isAuthorInTime = rights.IsAuthor(sent) && Today <= LastDayOfAuthor(sent);
        var wasConfirmed =
            Definition.Step(correct.Step).IsConfirmed && !Value.GetValue(sent.Data, Confirmations.SecondPerson).IsEmpty;
        var concernsOthers = !effects.All(IsAboutApplicant) || wasConfirmed;
        var concerned = PeopleOf(effects);
        var needsNoApproval = rights.IsOfficerAbove(correct.Step) && !concerned.Contains(By.Person!.Value);
        return needsNoApproval || (isAuthorInTime && !concernsOthers && !correct.NeedsConsent)
            ? Write(correction, effects)
            : Propose(new(correction, effects, rights.OfficersAbove(correct.Step, concerned)));
    }

    /// <summary>
    /// Corrects a step to match another record of its meeting. Whoever gives the command may be the subject of this
    /// case.
    /// </summary>
    internal Decision ApplyFollowUp(CorrectStep follow)
    {
        if (State.WorkItems.Values.Any(item => item.Step == follow.Step && Sitting.UnconfirmedAt(item) is not null))
            return Decision.Refuse(CorrectStep.ResultUnconfirmed);
        if (Rights.RefusalToAnybody(follow.Step) is { } refusal)
            return Decision.Refuse(refusal);
        var sent = FindSentForm(follow.Step)!;
        var values = follow.Meeting is { } change
            ? Run.CorrectionCheck.FieldsChangedByMeeting(sent, change, follow.Data)
            : follow.Data;
        var typed = FormFields.Overlay(sent.Data, values);
        var changed = FormFields.FindDifferingIds(sent.Data, typed);
        if (changed.Length == 0)
            return Accept(Nothing);
        if (follow.SameDayMeeting is { } meeting)
            typed = Run.CorrectionCheck.WithAttendees(sent, typed, meeting);

        var (correction, effects) = Run.CorrectionCheck.Examine(sent, typed, follow.Reason!);
        var isOwnCount = By.Person == Concerned && changed.Intersect(SittingFields.Counts).Any();
        RefuseUnless(!isOwnCount && !PeopleOf(effects).Contains(By.Person ?? default), Refusal.PersonConcerned);
        return Write(correction with { IsFollowUp = true }, effects);
    }

    /// <summary>A vote at a meeting has no attendance of its own.</summary>
    private void RefuseAttendanceChangeOnVote(CorrectStep correct)
    {
        if (
            Definition.Nodes.GetValueOrDefault(correct.Step) is not HumanStep step
            || CorrectionRights.MeetingWithRollOf(State, step) is not { } meeting
        )
            return;
        var recorded = State.Visits[step.Id].Data;
        var changed = FormFields.FindDifferingIds(recorded, FormFields.Overlay(recorded, correct.Data));
        if (changed.Intersect(SittingFields.FromRoll).FirstOrDefault() is { } field)
            throw new RefusedException(Refusal.ForField(field, "invalid", SittingVotes.BelongsToMeeting(meeting)));
    }

    /// <summary>
    /// An applicant is not on the list of members yet, so the author may correct the applicant's details without
    /// approval.
    /// </summary>
    private bool IsAboutApplicant(RegisterEffect effect) =>
        effect is MemberEffect { Of: null } && State.Subject.Facts.State == MemberStates.Applicant;

    /// <summary>Reopens the case with the right values, or proposes that to the officers who may.</summary>
    private Decision Reopen(CorrectStep correct)
    {
        var rights = Rights;
        var refusal = Run.Undoing.Rights.RefusalToReopen(correct.Step);
        if (refusal is not null && refusal.Code != Refusal.NotAllowed.Code)
            return Decision.Refuse(refusal);
        var sent = rights.FindSentForm(correct.Step);
        RefuseUnless(sent is not null && (refusal is null || rights.IsResponsibleFor(sent)), Refusal.NotAllowed);
        RequireReason(correct.Reason);

        var hasValues = correct.Data.ValueKind == JsonValueKind.Object && correct.Data.GetPropertyCount() > 0;
        if (hasValues && rights.RefusalToCorrect(correct.Step) is { } uncorrectable)
            return Decision.Refuse(uncorrectable);
        var (data, _, changedIds) = hasValues
            ? Run.CorrectionCheck.ReadCorrectedForm(sent!, FormFields.Overlay(sent!.Data, correct.Data))
            : (sent!.Data, null, []);
        // the rest of the form stays out of a proposal, because it may belong to a secret outcome
        var before = FormFields.Build(sent.Data.EnumerateObject().Where(field => changedIds.Contains(field.Name)));
        var after = FormFields.Build(data.EnumerateObject().Where(field => changedIds.Contains(field.Name)));
        var requested = new StepCorrected(correct.Step, sent.Entry.Number, before, after, correct.Reason!.Trim());
        return refusal is null
            ? ReopenWith(requested)
            : Propose(new(requested, [], rights.OfficersWhoReopen(correct.Step)) { Reopens = true });
    }

    private Decision ReopenWith(StepCorrected requested)
    {
        var form = requested.ApplyTo(State).Visits[requested.Step].Data;
        var decision = Run.Undoing.ReopenFrom(new(requested.Step, requested.Reason) { By = By }, form);
        return decision is Accepted accepted ? accepted with { Answer = Reopened } : decision;
    }

    internal Decision AnswerCorrection(AnswerCorrection answer)
    {
        var rights = Rights;
        RefuseUnless(rights.IsOfficerAbove(answer.Step), Refusal.NotAllowed);
        var (proposalEntry, proposal) = rights.Waiting.FirstOrDefault(waiting =>
            waiting.Proposal.Correction.Step == answer.Step
        );
        RefuseUnless(proposal is not null, Refusal.AlreadyDone);
        var label = Definition.Nodes.GetValueOrDefault(answer.Step)?.Label ?? new Text(answer.Step);
        ImmutableArray<Recipient> proposer = [new(proposalEntry.Person!.Value, proposalEntry.PersonName, "author")];
        if (!answer.Agrees)
        {
            RequireReason(answer.Reason);
            var reason = answer.Reason!.Trim();
            Emit(new CorrectionDeclined(answer.Step, reason));
            NotifyProposer(
                new($"Đính chính “{label.Vi}” không được đồng ý", $"The correction to “{label.En}” was declined"),
                new(reason)
            );
            return Accept(Nothing);
        }

        var requested = proposal!.Correction;
        var isPossible = proposal.Reopens || rights.RefusalToCorrect(answer.Step) is null;
        var sent = isPossible ? rights.FindSentForm(answer.Step) : null;
        RefuseUnless(sent?.Entry.Number == requested.Entry, Outdated);
        if (proposal.Reopens)
        {
            NotifyProposer(
                new($"Bước “{label.Vi}” đã được mở lại", $"“{label.En}” has been reopened"),
                new("Đề nghị kiểm tra và gửi lại bước này.", "Check the step and submit it again.")
            );
            return ReopenWith(requested);
        }

        RefuseUnless(JsonElement.DeepEquals(sent!.Data, requested.Before), Outdated);
        var (correction, effects) = Run.CorrectionCheck.Examine(sent, requested.Data, requested.Reason);
        RefuseUnless(!PeopleOf(effects).Contains(By.Person!.Value), Refusal.PersonConcerned);
        NotifyProposer(
            new($"Đính chính “{label.Vi}” đã được đồng ý", $"The correction to “{label.En}” was approved"),
            new(
                "Nội dung đã được sửa. Lịch sử giữ bản cũ.",
                "The correction has been made. The previous version is kept in the history."
            )
        );
        return Write(correction with { ProposedBy = proposalEntry.PersonName, Counts = requested.Counts }, effects);

        void NotifyProposer(Text subject, Text body) => Emit(new NoticeSent(answer.Step, proposer, subject, body));
    }

    internal Decision CorrectPaper(CorrectPaper correct)
    {
        var paper = State.Papers.LastOrDefault(issued => issued.Matches(correct.Code, correct.Number, correct.Date));
        RefuseUnless(paper is not null && Rights.MayCorrect(paper), Refusal.NotAllowed);
        var errors = new Errors([]);
        if (correct.Wrong.TrimOrNull() is null)
            errors.Add("wrong", new("Đề nghị chép lại chỗ đã ghi sai.", "Enter the incorrect text."));
        if (correct.Right.TrimOrNull() is null || correct.Right.TrimOrNull() == correct.Wrong.TrimOrNull())
            errors.Add("right", new("Đề nghị ghi nội dung đúng.", "Enter the correct text."));
        if (correct.Reason.TrimOrNull() is null)
            errors.Add("reason", Refusal.ReasonMissing.Sentence);
        if (FindSameCorrection(paper!, correct) is { Number: var earlier })
            errors.Add(
                "wrong",
                new(
                    $"Chỗ này đã đính chính bằng văn bản số {earlier}.",
                    $"This was already corrected by paper no. {earlier}."
                )
            );

        var series = Run.EventsSince(1).OfType<PaperIssued>().Last(issued => issued.Paper == paper).Series;
        var book = Facts.BookOn(paper!.Issuer, series, Today);
        var given = correct.GivenNumber is { } typed ? new GivenNumber(typed, Today) : null;
        if (given?.FindErrorIn(book, Facts) is { } numberError)
            errors.Add("number", numberError);
        RefuseOn(errors);

        var number = given?.Format(book) ?? NumberOfCorrection(paper, book);
        Emit(
            new PaperIssued(paper with { Number = number, Date = Today }, series, Today.Year)
            {
                Term = book.IsOfTerm ? book.Begins : 0,
                Held = given is not null && Facts.StandingOf(book, number) == NumberStanding.Held,
                Amends = new(paper.Number, correct.Wrong!.Trim(), correct.Right!.Trim(), correct.Reason!.Trim())
                {
                    Date = paper.Date,
                },
            }
        );
        return Accept(Nothing);
    }

    /// <summary>
    /// A later book may have reached the original's number. The correction then gets a letter after it, which leaves no
    /// gap in the book.
    /// </summary>
    private string NumberOfCorrection(IssuedPaper original, PaperBook book)
    {
        var next = new BookNumber(Facts.NextPaperNumber(book));
        var repeatsOriginal = PaperNumbers.AreSame(next.Format(book.Series), original.Number, book.Series);
        return (repeatsOriginal ? next with { Letter = "a" } : next).Format(book.Series);
    }

    /// <summary>
    /// The correcting paper that has already corrected these words. Null: there is none, or a later one has changed
    /// them back.
    /// </summary>
    private IssuedPaper? FindSameCorrection(IssuedPaper paper, CorrectPaper correct)
    {
        var issuedSince = Run.EventsSince(1).OfType<PaperIssued>().Reverse().TakeWhile(issued => issued.Paper != paper);
        var wrong = correct.Wrong.TrimOrNull();
        var right = correct.Right.TrimOrNull();
        return issuedSince
            .Where(issued => issued.Corrects(paper))
            .TakeWhile(issued => issued.Amends!.Wrong != right)
            .FirstOrDefault(issued => issued.Amends!.Wrong == wrong && issued.Amends.Right == right)
            ?.Paper;
    }

    private static HashSet<PersonId> PeopleOf(ImmutableArray<RegisterEffect> effects) =>
        [.. effects.Select(effect => effect.Of).OfType<PersonId>()];

    private DateOnly LastDayOfAuthor(SentForm sent)
    {
        var time = Facts.Rules.GetValue(CorrectionRights.AuthorRuleId, Today, Facts.Province).Duration.Duration;
        return DeadlineArithmetic.Due(sent.Entry.At.Day, time, Calendar);
    }

    private Accepted Write(StepCorrected correction, ImmutableArray<RegisterEffect> effects)
    {
        Emit(correction);
        var step = Definition.Step(correction.Step);
        Run.Names.NameCase(step);
        if (step is Meeting { IsSitting: true } && correction.On is { } day && State.Visits[step.Id].Body is { } seat)
            Emit(new CaseNamed(SittingForm.Title(seat, Value.Of(day), Facts.Organisations)));
        if (!effects.IsEmpty)
            Emit(new RegisterChanged(correction.Step, effects));
        var subject = SubjectCorrections.Apply(State.Subject, effects);
        if (subject != State.Subject)
            Emit(new SubjectLookedUp(subject.Name, subject.Facts));
        return Accept(Corrected);
    }

    /// <summary>
    /// Proposes the correction to the officers above. Refuses for a restricted case or step, because they would learn of it.
    /// </summary>
    private Accepted Propose(CorrectionProposed proposal)
    {
        var officers = proposal.To;
        var step = Definition.Step(proposal.Correction.Step);
        RefuseUnless(
            !officers.IsEmpty && !State.Class.IsNeedToKnow() && !step.Class.IsNeedToKnow(),
            new(
                Refusal.NotAllowed.Code,
                "Việc đính chính này do cán bộ cấp trên thực hiện. Đề nghị trao đổi trực tiếp.",
                "Only a higher-level officer can make this correction. Contact them directly."
            )
        );
        if (Rights.Waiting.Any(waiting => waiting.Entry.Person == By.Person && IsSame(waiting.Proposal, proposal)))
            return Accept(Proposed);
        Emit(proposal);
        Emit(
            new NoticeSent(
                step.Id,
                officers,
                new($"Đề nghị đính chính “{step.Label.Vi}”", $"Correction proposed for “{step.Label.En}”"),
                new(
                    $"{By.Name} đề nghị đính chính. Đồng chí mở hồ sơ để xem và trả lời.",
                    $"{By.Name} has proposed a correction. Open the case to respond."
                )
            )
        );
        return Accept(Proposed);
    }

    private static bool IsSame(CorrectionProposed first, CorrectionProposed second) =>
        first.Reopens == second.Reopens
        && first.To.SequenceEqual(second.To)
        && first.Correction.Entry == second.Correction.Entry
        && first.Correction.Reason == second.Correction.Reason
        && JsonElement.DeepEquals(first.Correction.Data, second.Correction.Data)
        && first.Correction.Counts?.GetRawText() == second.Correction.Counts?.GetRawText();
}
