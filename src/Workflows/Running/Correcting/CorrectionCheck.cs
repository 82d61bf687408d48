using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Finds what a correction changes. The step reads the corrected form as of the day on which it was sent. Then
/// everything that the case has evaluated since is evaluated again, with the old form and with the new one.
/// </summary>
internal sealed class CorrectionCheck(Run run) : RunPart(run)
{
    private static readonly Refusal ChangesOutcome = new(
        CorrectStep.ChangesOutcomeCode,
        "Sửa như vậy làm thay đổi kết quả hoặc việc đã làm theo bước này. Đề nghị cán bộ cấp trên mở lại hồ sơ từ bước này.",
        "This would change the outcome or affect later steps. Ask a higher-level officer to reopen the case "
            + "from this step."
    );

    internal static readonly Refusal NothingChanged = new(
        "nothing-changed",
        "Chưa có gì thay đổi.",
        "Nothing was changed."
    );

    /// <summary>Properties of a step that only fill or arrange its form and its emails.</summary>
    private static readonly string[] CosmeticProperties = ["fields", "reminders", "together"];

    internal (StepCorrected Correction, ImmutableArray<RegisterEffect> Effects) Examine(
        SentForm sent,
        JsonElement typed,
        string reason
    )
    {
        var entry = sent.Entry;
        var done = sent.Done;
        var (data, settled, changedIds) = ReadCorrectedForm(sent, typed);
        var item = Facts.StateBefore(entry.Number).WorkItems[done.WorkItem];
        var currentStep = new StepContext(Run, StepOf(done), item).Step;
        RefuseUnless(
            settled is { Next: null }
                && settled.Outcome == done.Outcome
                && !changedIds.Intersect(currentStep.Uncorrectable).Any(),
            ChangesOutcome
        );
        DateOnly? day = changedIds.Contains(currentStep.EventDate)
            ? CreateRunAsOf(State, entry).EventDateOf(currentStep, data)
            : null;
        RefuseUnless(day is null || Run.CorrectedDates.CanMoveTo(sent, day.Value), ChangesOutcome);
        if (day is not null && Run.CorrectedDates.FindOrderError(sent, day.Value) is { } fault)
            throw new RefusedException(
                ChangesOutcome with
                {
                    Errors = ChangesOutcome.Errors.Add(currentStep.EventDate!, [fault]),
                }
            );

        var correction = new StepCorrected(done.Step, entry.Number, sent.Data, data, reason)
        {
            On = day,
            Record = settled!.Record,
            Words = settled.Vote is null ? settled.Words : null,
            Vote = settled.Vote,
        };
        var corrected = correction.ApplyTo(State);
        var oldCheck = CreateRunAsOf(State, entry).CorrectionCheck;
        var oldEffects = oldCheck.EffectsOf(done.Step);
        var newEffects = CreateRunAsOf(corrected, entry).CorrectionCheck.EffectsOf(done.Step);
        var removed = EffectsMissingFrom(oldEffects, from: newEffects);
        var added = EffectsMissingFrom(newEffects, from: oldEffects);
        var subjectEffects = CorrectSubject(
            sent,
            [.. removed.OfType<MemberEffect>()],
            [.. added.OfType<MemberEffect>()]
        );

        // a date of birth can decide something, but a name cannot
        var subject = State.Subject with { Facts = SubjectCorrections.Apply(State.Subject, subjectEffects).Facts };
        var newCheck = CreateRunAsOf(corrected with { Subject = subject }, entry).CorrectionCheck;
        RefuseUnless(
            MentionsEvaluatedSince(sent).All(mention => oldCheck.Evaluate(mention) == newCheck.Evaluate(mention)),
            ChangesOutcome
        );
        var recordEffects = CorrectRecords(
            [.. removed.Where(effect => effect is not MemberEffect)],
            [.. added.Where(effect => effect is not MemberEffect)]
        );
        return (correction, [.. subjectEffects, .. recordEffects]);
    }

    /// <summary>
    /// Checks the corrected form as the step would have, and returns the complete form. Refuses a form without a
    /// change.
    /// </summary>
    internal (JsonElement Data, Settled? Settled, string[] ChangedIds) ReadCorrectedForm(
        SentForm sent,
        JsonElement typed
    )
    {
        var entry = sent.Entry;
        var done = sent.Done;
        RefuseDateAfterEntry(sent, typed);
        var before = Facts.StateBefore(entry.Number) with { Agenda = State.Agenda };
        var (oldForm, _, errorsBefore) = CreateRunAsOf(before, entry).CorrectionCheck.ReadAgain(done, sent.Data);
        var (newForm, settled, errors) = CreateRunAsOf(before, entry).CorrectionCheck.ReadAgain(done, typed);

        // a value that differs only because it is read again today, such as a computed field, stays as it was sent
        var changedIds = FormFields.FindDifferingIds(oldForm, newForm);
        // On another date the form may not ask who else was present. These people still attended, so the list stays
        // unless the user changed it.
        if (!FormFields.FindDifferingIds(sent.Data, typed).Contains(VoteSheetFields.AlsoPresent))
            changedIds = [.. changedIds.Except([VoteSheetFields.AlsoPresent])];
        // an untouched field may fail its check today because of what the case has done since, such as awarding the badge
        RefuseOn(
            errors.Without(path =>
                settled is not null && errorsBefore.Has(path) && !changedIds.Contains(path.Split('.', '[')[0])
            )
        );
        RefuseUnless(changedIds.Length > 0, NothingChanged);
        var data = FormFields.Build([
            .. sent.Data.EnumerateObject().Where(field => !changedIds.Contains(field.Name)),
            .. newForm.EnumerateObject().Where(field => changedIds.Contains(field.Name)),
        ]);
        return (data, settled, changedIds);
    }

    /// <summary>The form is read as of the day on which it was sent, so its own check would call a later day “the future”.</summary>
    private void RefuseDateAfterEntry(SentForm sent, JsonElement typed)
    {
        var step = StepOf(sent.Done);
        var entered = sent.Entry.At.Day;
        if (entered == Today || step.EventDate is not { } id || step.Field(id) is not { Future: false })
            return;
        RefuseUnless(
            !(TypedDay.Read(Value.TextAt(typed, id)) > entered),
            Refusal.Invalid(
                id,
                $"Bước này đã được nhập ngày {entered.Print()}, nên không thể diễn ra sau ngày đó.",
                $"This step was entered on {entered.Print()}, so it cannot have happened later."
            )
        );
    }

    /// <summary>Returns the fields of a vote that a change of its meeting changes, with their new values.</summary>
    /// <param name="counts">the counts that were typed with the change</param>
    internal JsonElement FieldsChangedByMeeting(SentForm sent, MeetingChange change, JsonElement counts)
    {
        var before = Facts.StateBefore(sent.Entry.Number);
        var vote = new StepContext(
            CreateRunAsOf(before, sent.Entry),
            StepOf(sent.Done),
            before.WorkItems[sent.Done.WorkItem]
        );
        var errors = new Errors([]);
        var shared = change.Before is null
            ? SittingVotes.FactsForNewEntry(vote, change.After, change.Place, errors)
            : SittingVotes.SharedFacts(vote, change.After, change.Place, errors);
        // a value that differs only because it is read again today, such as the base after a backdated transfer, stays
        // as it was sent
        var unchanged = change.Before is { } form ? SittingVotes.SharedFacts(vote, form, change.Place, new([])) : [];
        var isRestricted = WaitingVote.IsRestricted(before, vote.Step);
        foreach (var (field, value) in unchanged)
            if (JsonNode.DeepEquals(value, shared[field]) || (isRestricted && IsTypedOnVote(field, value)))
                shared.Remove(field);
        RefuseOn(errors.Without(field => !shared.ContainsKey(field)));

        var isUnanimous =
            Value.GetValue(sent.Data, VoteSheetFields.For).Whole
            == Value.GetValue(sent.Data, VoteSheetFields.Present).Whole;
        if (change.WithoutObjection && isUnanimous && shared[VoteSheetFields.Present] is { } present)
            shared[VoteSheetFields.For] = present.DeepClone();
        var typed = counts.EnumerateObject().Where(count => SittingFields.Counts.Contains(count.Name));
        foreach (
            var count in typed.Where(count =>
                $"{Value.GetValue(sent.Data, count.Name).ToJson()}" != $"{Value.From(count.Value).ToJson()}"
            )
        )
            shared[count.Name] = JsonNode.Parse(count.Value.GetRawText());
        return JsonSerializer.SerializeToElement(shared);

        // a restricted vote is typed on its own page, and keeps what it did not take from the sitting
        bool IsTypedOnVote(string field, JsonNode? ofSitting) =>
            SittingFields.ConfirmationFields.Contains(field)
            || !JsonNode.DeepEquals(ofSitting, Value.GetValue(sent.Data, field).ToJson());
    }

    /// <summary>
    /// When a vote's date is corrected, adds the members who count on that day only if they attend, and whom the
    /// meeting's roll lists as present.
    /// </summary>
    /// <param name="followed">the record that the vote follows to that day; null: its own date is corrected</param>
    internal JsonElement WithAttendees(SentForm sent, JsonElement typed, JsonElement? followed)
    {
        var changed = FormFields.FindDifferingIds(sent.Data, typed);
        if (
            !changed.Contains(VoteSheetFields.MeetingDate)
            || changed.Contains(VoteSheetFields.AlsoPresent)
            || StepOf(sent.Done) is not { Voters: not null, IsMeeting: false }
            || State.Visits.GetValueOrDefault(sent.Done.Step) is not { Sitting: null, Body: { } seat } visit
        )
            return typed;
        var before = Facts.StateBefore(sent.Entry.Number);
        var item = before.WorkItems[sent.Done.WorkItem];
        var vote = new StepContext(CreateRunAsOf(before, sent.Entry), StepOf(sent.Done), item) { Typed = typed };
        // the meeting of the old day moves with the vote
        var meetingsOnEitherDay = new[] { vote.On, visit.EventDate }
            .Select(day => Facts.UnrestrictedMeeting(seat, day)?.Sheet)
            .Where(sheet => sheet is { } other && SameMeeting.IsSameRoom(typed, other));
        if (
            meetingsOnEitherDay.Prepend(followed).FirstOrDefault(HasRoll) is not { } meeting
            || Value.GetValue(typed, VoteSheetFields.Present).Whole
                != Value.GetValue(meeting, VoteSheetFields.Present).Whole
            || VoteSheetFields.BaseByRoll(vote, meeting) is not { } @base
            || VoteSheetFields.AlsoPresentRows(@base) is not { } rows
        )
            return typed;
        return FormFields.Overlay(
            typed,
            JsonSerializer.SerializeToElement(new JsonObject { [VoteSheetFields.AlsoPresent] = rows })
        );

        static bool HasRoll(JsonElement? sheet) => sheet?.TryGetProperty(MeetingFields.Roll, out _) == true;
    }

    private static RegisterEffect[] EffectsMissingFrom(
        Dictionary<string, RegisterEffect> effects,
        Dictionary<string, RegisterEffect> from
    ) => [.. effects.ExceptBy(from.Keys, effect => effect.Key).Select(effect => effect.Value)];

    /// <summary>Returns the effects that correct the subject's register entry. Refuses if a later step made the same kind of change.</summary>
    private ImmutableArray<RegisterEffect> CorrectSubject(SentForm sent, MemberEffect[] removed, MemberEffect[] added)
    {
        RefuseUnless(removed.Length == added.Length, ChangesOutcome);
        var later = Run.EventsSince(sent.Entry.Number + 1)
            .OfType<RegisterChanged>()
            .Where(change => change.Step != sent.Done.Step && State.Visits.ContainsKey(change.Step))
            .Where(change => !Definition.SecretStepsIn(State).Contains(change.Step))
            .SelectMany(change => change.Effects);
        var effects = ImmutableArray.CreateBuilder<RegisterEffect>();
        foreach (var (wrong, right) in removed.Zip(added))
        {
            var effect = SubjectCorrections.FindCorrectingEffect(wrong, right);
            var isSuperseded = later.Any(other => other.GetType() == wrong.GetType());
            RefuseUnless(effect is not null && !isSuperseded && Concerned is not null, ChangesOutcome);
            if (Run.PendingRegister.FaultOfValues(effect!) is { Sentence: var fault })
                throw new RefusedException(new Refusal("register-refuses", fault.Vi, fault.En));
            RefuseUnless(Run.PendingRegister.Apply(effect!, CheckedOn.Today) is null, ChangesOutcome);
            effects.Add(effect!);
        }
        return effects.ToImmutable();
    }

    /// <summary>Creates a separate run, at the time and with the actor of the entry. It is used only to evaluate.</summary>
    private Run CreateRunAsOf(CaseState state, CaseEntry entry) =>
        new(
            state,
            Definition,
            Facts,
            new Actor(entry.Person, entry.PersonName, entry.Role, entry.Organisation),
            entry.At
        );

    private HumanStep StepOf(WorkItemCompleted done)
    {
        var step = Definition.Step(done.Step);
        if (OutsideForm.WasUsedFor(done.Data))
            return OutsideForm.Build(step, Definition);
        return done.PaperAuthor is null ? step : PaperForms.AdaptStep(step, Definition);
    }

    private (JsonElement Data, Settled? Settled, Errors Errors) ReadAgain(WorkItemCompleted done, JsonElement typed)
    {
        var step = StepOf(done);
        var outcome = step.Outcome(done.Outcome)!;
        var context = new StepContext(Run, step, State.WorkItems[done.WorkItem])
        {
            Typed = typed,
            Recorded = done.Data,
            Chosen = outcome.Computed ? null : outcome,
        };
        context = context with { Typed = step.Fill(context) };
        var currentStep = context.Step with { Fields = step.CurrentFields(context), Foresees = null };
        var graded = Run.Scores.WithDefaultGrades(currentStep, context.Typed);
        var completion = CompleteWorkItem.Create(done.WorkItem, done.Outcome, graded, By) with
        {
            Comment = done.Comment,
        };
        var data = Run.FormChecks.ReadForm(
            currentStep,
            context.Chosen,
            completion,
            step.DayOfEvent(context),
            out var errors
        );
        if (!errors.IsEmpty || step.Settle(context with { Typed = data }, data, errors) is not { } settled)
            return (data, null, errors);
        (data, settled) = Run.Scores.WithComputedPoints(currentStep, data, settled);
        Run.Recusal.Check(currentStep, data, errors);
        if (settled.Outcome == done.Outcome)
            Run.FormChecks.Check(currentStep, outcome, completion, data, errors, completesStep: false);
        if (settled.Next is null && Run.Periods.PeriodError(currentStep, data) is { } outside)
            errors.Add(currentStep.EventDate!, outside);
        return (step.DataToStore(data, settled), settled, errors);
    }

    /// <summary>Returns every term and condition of the workflow that the case evaluated with this form or after it.</summary>
    private IEnumerable<Mention> MentionsEvaluatedSince(SentForm sent)
    {
        var step = sent.Done.Step;
        // a refusal must not reveal whether the case has passed a restricted step, so every node counts if the workflow
        // has one
        var hasSecrets = Definition.HumanSteps.Any(node => node.Class.IsNeedToKnow());
        var passed = hasSecrets
            ? Definition.Nodes.Keys
            : Run.EventsSince(sent.Entry.Number).Select(NodeOf).Append(step).OfType<string>().Distinct();
        var nodeMentions = passed
            .Select(Definition.Nodes.GetValueOrDefault)
            .OfType<Node>()
            .Where(node => node is not ({ OnlySends: true } or ISendingStep))
            .SelectMany(Mentions.List)
            .Where(mention =>
                HasCarriedRows(mention)
                || !CosmeticProperties.Any(part => mention.Path.StartsWith(part, StringComparison.Ordinal))
            )
            .Where(mention => !StartsInternalDeadline(mention) && !IsSentenceOfCheck(mention) && !CopiesDetail(mention))
            // the step's own checks have passed, and its own effects are compared one by one
            .Where(mention =>
                mention.Node != step
                || mention.Path.StartsWith($"outcomes[{sent.Done.Outcome}]", StringComparison.Ordinal)
            );
        return nodeMentions.Concat(Mentions.ListInSpans(Definition));

        static string? NodeOf(CaseEvent @event) =>
            @event switch
            {
                TokenPlaced placed => placed.Token.Node,
                RouteTaken route => route.Node,
                RegisterChanged changed => changed.Step,
                _ => null,
            };
    }

    /// <summary>Only a check's condition decides. Its sentence may quote a value, such as an age in months.</summary>
    private static bool IsSentenceOfCheck(Mention mention) =>
        mention.Condition is null && mention.Path.StartsWith("checks[", StringComparison.Ordinal);

    /// <summary>An address or a native place that is copied to the member's record decides nothing.</summary>
    private static bool CopiesDetail(Mention mention) =>
        mention.Path.Split('.', '[') is ["effects", _, var value, ..] && MemberDetails.KnownIds.Contains(value);

    /// <summary>A correction does not move an internal deadline, so the day from which it was counted decides nothing.</summary>
    private bool StartsInternalDeadline(Mention mention) =>
        mention is { Node: { } node, Path: "deadline.from" }
        && Definition.Nodes[node] is HumanStep { Deadline.Statutory: false };

    /// <summary>Whether a finished step has copied these rows. Then a correction would not reach what follows from them.</summary>
    private bool HasCarriedRows(Mention mention) =>
        mention.Node is { } node
        && State.Visits.ContainsKey(node)
        && Definition.Nodes[node] is HumanStep step
        && step.Fields.Any(field =>
            CarriedRows.KeyOf(field) is not null && mention.Path == $"fields[{field.Id}].prefill"
        );

    /// <summary>Evaluates a term or condition to a text that can be compared.</summary>
    private string Evaluate(Mention mention)
    {
        var values =
            mention.Node is { } node
            && Definition.Nodes[node] is HumanStep step
            && State.Visits.TryGetValue(node, out var visit)
                ? Values(step, visit.Data, visit.Outcome)
                : Values();
        try
        {
            // a branch's condition covers all rows at once, and only its result counts
            var isOfBranch =
                mention.Node is { } nodeId
                && (
                    Definition.Nodes[nodeId] is FlowDecision or FlowSwitch
                    || mention.Path == StepKind.OnlyWhenInput.Property
                );
            if (
                mention.Condition is { } condition
                && (isOfBranch || mention.References.All(reference => reference.Rows.IsEmpty))
            )
                return (AppliedCheck(mention) ?? condition).Holds(values).ToString();
            var paths = mention
                .References.Where(reference => !reference.IsRule)
                .SelectMany(reference => reference.Rows.Take(1).Append(reference.Name));
            return string.Join(' ', paths.Select(path => ComparableText(values.GetValue(path), path, mention)));
        }
        catch (RuleFaultException fault)
        {
            return fault.Sentence.En;
        }
    }

    /// <summary>The check of a finished step as it was applied: it has also passed if its limit was still empty.</summary>
    private Condition? AppliedCheck(Mention mention) =>
        mention.Node is { } node && State.Visits.ContainsKey(node) && Definition.Nodes[node] is HumanStep step
            ? step.Checks.FirstOrDefault(check => mention.Path == $"checks[{check.Id}].that")?.EffectiveCondition
            : null;

    /// <summary>Formats a value for comparison. Elected people are compared by id and by the columns that the workflow reads.</summary>
    private string? ComparableText(Value value, string path, Mention mention)
    {
        // a named list of the elected is in the order of their votes, which decides nothing
        var isNamedList = path.StartsWith("terms.", StringComparison.Ordinal) && value.Items.Length > 1;
        if (isNamedList && value.Items.All(item => item.Number is not null))
            return string.Join(';', value.Items.Select(item => item.Number).Order());
        var isOfElection = Definition.Nodes.GetValueOrDefault(path.Split('.')[0]) is Election;
        if (!isOfElection || !path.EndsWith(".elected", StringComparison.Ordinal) || HasCarriedRows(mention))
            return value.ToJson()?.ToJsonString();
        string[] columns = ["member", .. mention.References.Select(reference => reference.Name)];
        var rows = value
            .Items.OfType<ObjectValue>()
            .Select(row => string.Join(',', columns.Select(column => Value.GetValue(row.Json, column).Print())));
        return string.Join(';', rows.Order(StringComparer.Ordinal));
    }

    /// <summary>Returns the effects of a finished step on the register, keyed by their JSON.</summary>
    private Dictionary<string, RegisterEffect> EffectsOf(string id)
    {
        var step = Definition.Step(id);
        var visit = State.Visits[id];
        var values = Run.ValuesOnDayOf(StepDay.AddTo(step, Definition), visit.Data, visit.Outcome);
        return step
            .Effects.Where(effect => effect.On is null || effect.On == visit.Outcome)
            .SelectMany(effect => RegisterEffects.ExpandPerRow(effect, values, id))
            .Where(row => row.Effect.When?.Holds(row.Values) != false)
            .Select(row => Run.Effects.Read(row.Effect, row.Values))
            .OfType<RegisterEffect>()
            .Select(effect => KeyValuePair.Create(JsonSerializer.Serialize(effect, CaseJson.Options), effect))
            .DistinctBy(effect => effect.Key)
            .ToDictionary();
    }

    /// <summary>
    /// Annuls the records that the wrong form caused and adds those of the right one. Any other change is refused,
    /// because it would decide something.
    /// </summary>
    private ImmutableArray<RegisterEffect> CorrectRecords(RegisterEffect[] removed, RegisterEffect[] added)
    {
        RefuseUnless(
            removed.Concat(added).All(effect => effect is Recorded { Replaces: false, Which: null }),
            ChangesOutcome
        );

        var effects = ImmutableArray.CreateBuilder<RegisterEffect>();
        var annulments = removed.Cast<RecordEffect>().Select(AnnulmentOf).OfType<RecordEffect>();
        foreach (var effect in annulments.Concat(added.Cast<RecordEffect>()))
        {
            var resolved = Run.Effects.Resolve(effect);
            if (Run.PendingRegister.ApplyRecord(resolved) is { } refusal)
                throw new RefusedException(new Refusal("register-refuses", refusal.Vi, refusal.En));
            effects.Add(resolved);
        }
        return effects.ToImmutable();
    }

    /// <summary>Returns the effect that annuls a record; null if the record no longer counts anyway.</summary>
    private RecordChanged? AnnulmentOf(RecordEffect unresolved)
    {
        var effect = Run.Effects.Resolve(unresolved);
        var row = Run
            .PendingRegister.Records(
                effect.Row.Kind,
                effect.Organisation is null ? effect.Of : null,
                effect.Organisation
            )
            .LastOrDefault(record =>
                record.From == effect.Row.From && JsonElement.DeepEquals(record.Data, effect.Row.Data)
            );
        return row is null
            ? null
            : new(row.Kind, Which: row.Id, State: RegisterRecord.Annulled)
            {
                Of = effect.Of,
                Organisation = effect.Organisation,
            };
    }
}
