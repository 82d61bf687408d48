using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>Discards a case, or reopens it from a step. Nothing is overwritten: new events say what is void.</summary>
internal sealed class Undoing(Run run) : RunPart(run)
{
    internal UndoRights Rights =>
        new(State, Facts.History(), Definition, Facts.Organisations, By.Person ?? default, Today);

    internal Decision Discard(Discard discard)
    {
        var rights = Rights;
        RefuseUnless(
            rights.IsDiscardable,
            State.Parent is null or { HasLeft: true }
                ? new(
                    "cannot-discard",
                    "Quy trình này không cho hủy hồ sơ.",
                    "This procedure does not allow a case to be discarded."
                )
                : new(
                    "cannot-discard",
                    "Hồ sơ này do hồ sơ khác mở. Đề nghị điều chỉnh phạm vi ở hồ sơ đó.",
                    "This is a sub-case. Adjust the scope of its parent case instead."
                )
        );
        RefuseUnless(
            rights.MayDiscard,
            new(
                Refusal.NotAllowed.Code,
                "Hồ sơ đã có người khác xử lý hoặc đã có văn bản. Đề nghị cán bộ tổ chức phụ trách thu hồi.",
                "Someone else has acted on this case, or a paper has been issued. Ask the responsible "
                    + "officer to withdraw it."
            )
        );
        if (rights.NeedsReason)
            RequireReason(discard.Reason);

        Emit(new CaseDiscarded(discard.Reason.TrimOrNull()));
        UndoRegister(since: 1);
        Run.Lapse(OwnPaperCodes(State.Papers), [.. State.Visits.Keys], "Hồ sơ đã hủy.");
        Run.Finish(CaseEnds.Discarded, withdrawn: true);
        foreach (var step in Run.EventsSince(1).OfType<CampaignLaunched>().Select(launched => launched.Step).Distinct())
            Emit(new AskingEnded(step, Answered: false) { Discarded = true });
        return Accept(Nothing);
    }

    /// <param name="form">what the step starts with; null: what was sent</param>
    internal Decision ReopenFrom(ReopenFrom reopen, JsonElement? form = null)
    {
        if (Rights.RefusalToReopen(reopen.Step) is { } refusal)
            return Decision.Refuse(refusal);
        RequireReason(reopen.Reason);
        var reason = reopen.Reason!.Trim();
        var visit = State.Visits[reopen.Step];

        Rewind(reopen.Step, visit.Number, reason, item => item.Step == reopen.Step ? DueAgain(item) : item);
        return Run.Rerouting.RerouteWork(new RerouteWork(reason) { By = By });

        // the form starts with what was sent, and a count needs its second person again
        WorkItem DueAgain(WorkItem item) =>
            item with
            {
                Version = item.Version + 1,
                Assignees = item.Pending?.First ?? item.InWriting?.Holders ?? item.Assignees,
                ClaimedBy = null,
                DelegatedBy = null,
                Pending = null,
                InWriting = null,
                Sitting = visit.Sitting ?? item.Sitting,
                Prefill = form ?? visit.Data,
                Returned = new Returned(item.Step, By.Name, reason, Now),
            };
    }

    /// <summary>Restores the case to its state before an entry, and gives its work the time to be done again.</summary>
    internal void Rewind(string? step, int entry, string reason, Func<WorkItem, WorkItem> asOpenAgain)
    {
        Restore(step, entry, reason, asOpenAgain);
        Run.DeadlineMigration.UpdateReminderSchedules();
        Run.Disturbances.FollowCalendar(reason);
        Run.Deadlines.GiveReopenedWorkTime(reason);
        Run.Deadlines.SkipMissedReminders();
        Run.Periods.ScheduleClosing();
    }

    /// <summary>
    /// Restores the case to its state before an entry. It keeps its organisation, its person, its dossier ticks, the
    /// numbers of its papers, and the corrections of what stays valid.
    /// </summary>
    /// <param name="asOpenAgain">transforms each work item that was open at that time</param>
    internal void Restore(string? step, int entry, string reason, Func<WorkItem, WorkItem> asOpenAgain)
    {
        foreach (var item in State.WorkItems.Values)
            if (State.WorkItems.ContainsKey(item.Id))
                Run.WorkItems.Close(item, reason);
        UndoRegister(entry);

        var corrections = new KeptCorrections(Facts.History(), entry);
        var earlier = corrections.ApplyTo(Run.TakingBack.OnThisVersion(Facts.StateBefore(entry)));
        var issuedSince = State.Papers.Skip(earlier.Papers.Count).ToArray();
        var voided = issuedSince.Where(paper => !paper.Lapsed && !corrections.Contains(paper)).ToArray();
        var restored = earlier with
        {
            WorkItems = earlier.WorkItems.ToImmutableSortedDictionary(
                open => open.Key,
                open => asOpenAgain(open.Value)
            ),
            Organisation = State.Organisation,
            Subject = earlier.Subject with { Person = State.Subject.Person },
            Parent = State.Parent,
            AdoptedBy = State.AdoptedBy,
            Joined = State.Joined,
            Dossier = State.Dossier,
            // the votes that a meeting has written stay in their cases
            Agenda = State.Agenda,
            Papers = earlier.Papers.AddRange(
                issuedSince.Select(paper => corrections.Contains(paper) ? paper : paper with { Lapsed = true })
            ),
            Last = null,
        };
        // what the register has corrected since stays corrected; an applicant's details come from the case itself
        if (State.Subject.Kind != Subject.Applicant)
            restored = restored with { Subject = restored.Subject.WithNameOf(State.Subject) };
        Emit(new CaseRewound(step, entry, reason, restored) { KeepsCorrections = true });
        Run.Lapse(OwnPaperCodes(voided), [], reason);
    }

    /// <summary>
    /// Returns the codes of the case's own papers. A paper that lists many cases is left out, because it stays valid for the others.
    /// </summary>
    private ImmutableArray<string> OwnPaperCodes(IEnumerable<IssuedPaper> papers) =>
        [
            .. papers
                .Select(paper => paper.Code)
                .Distinct()
                .Where(code => !Definition.Papers.Any(paper => paper.Code == code && paper.List)),
        ];

    /// <summary>
    /// Undoes members' rows and records. Posts and organisations stay: others may have acted through them.
    /// </summary>
    private void UndoRegister(int since)
    {
        var corrections = new KeptCorrections(Facts.History(), since);
        var entriesByKept = Facts
            .History()
            .Where(entry => entry.Number >= since && entry.Events.OfType<RegisterChanged>().Any())
            .ToLookup(entry => corrections.Contains(entry.Number));
        var effects = entriesByKept[false]
            .SelectMany(entry => entry.Events)
            .OfType<RegisterChanged>()
            .SelectMany(change => change.Effects)
            .Where(effect => effect is not TreeEffect)
            .ToArray();
        if (effects.Length == 0)
            return;
        var ofPeople = effects.Where(effect => effect is not RecordEffect { Organisation: not null });
        var undone = new RegisterUndone(
            since,
            [.. ofPeople.Select(effect => effect.Of ?? Concerned).OfType<PersonId>().Distinct()],
            [
                .. effects
                    .OfType<RecordEffect>()
                    .Select(effect => effect.Organisation)
                    .OfType<OrganisationId>()
                    .Distinct(),
            ]
        )
        {
            Kept = entriesByKept.Contains(true) ? [.. entriesByKept[true].Select(entry => entry.Number)] : null,
        };
        var causes = undone.Causes(State.Id, State.Version);
        foreach (
            var person in effects
                .OfType<MemberEffect>()
                .Select(effect => effect.Of ?? Concerned)
                .OfType<PersonId>()
                .Distinct()
        )
        {
            var history = Facts.RowsOf(person);
            var (added, obstacle) = MemberUndo.BuildRows(history, causes, Facts.Organisations, Now, "");
            if ((obstacle ?? Run.PendingRegister.FaultOfRows(history, added)?.Sentence) is { } fault)
                throw new RefusedException(new Refusal("register-refuses", fault.Vi, fault.En));
        }
        Emit(undone);
    }
}
