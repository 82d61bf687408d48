using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Builds the <see cref="Running.Offer"/> of a task: what its form shows and asks for.</summary>
internal sealed class Offers(Run run) : RunPart(run)
{
    internal Offer Offer(WorkItem item, JsonElement? typed, bool isRepeatedRow = false) =>
        Offer(item, typed, Run.Outside.StepOf(item), isRepeatedRow);

    /// <param name="step">the task's step, with the fields that its form shows</param>
    internal Offer Offer(WorkItem item, JsonElement? typed, HumanStep step, bool isRepeatedRow = false)
    {
        var isConfirmation = item.Pending is not null;
        var context = new StepContext(Run, step, item);
        context = context with { Typed = JsonSerializer.SerializeToElement(DefaultValues(context.Step)) };
        var meeting = isConfirmation ? null : MeetingOf(context);
        var prefill = CarriedRows.Restore(context.Step.Fields, Prefill(context, meeting), Values());

        context = context with { Typed = isConfirmation ? prefill : WithReadOnly(context.Step, typed ?? prefill) };
        // a read-only field is shown as it will be stored: computed from the form as it is filled
        if (!isConfirmation)
            prefill = CopyReadOnlyValues(context.Step, prefill, context.Typed);
        var directory = new RunDirectory(Run, step.DayOfEvent(context));
        var currentStep = context.Step with { Fields = step.CurrentFields(context) };
        if (!isConfirmation)
            currentStep = Confirmations.WithQuestion(Run.LateEntry.WithDayRequired(currentStep));
        var late = Run.Deadlines.OverdueStatutoryDeadline(item, step);
        if (late is not null)
            currentStep = FormObstacles.WithLateReason(currentStep);
        var values = Values(currentStep, context.Typed);
        var sheet = step.Offer(context);
        if (typed is not null && !isConfirmation)
            currentStep = Run.SameDayMeetings.WithQuestionIfNeeded(currentStep, context, sheet);
        var emptyBody = isConfirmation ? null : EmptyBody.FindForStep(context);
        var scores = StepContext.Try(() => Run.Scores.OfferScores(currentStep, context.Typed), out var scoresError);
        var outOfOrder = StepContext.Try(() => step.Issues?.ListDateOrderWarnings(context).FirstOrDefault(), out _);
        var (foreseen, previewError) =
            currentStep.Foresees is { } later && !isRepeatedRow ? Run.Effects.Preview(later, values) : ([], null);
        ImmutableArray<OfferedOutcome> outcomes = isConfirmation
            ?
            [
                Confirmation("confirm", "Xác nhận", "Confirm"),
                Confirmation("dispute", "Không xác nhận, trả lại", "Dispute"),
            ]
            : [.. Outcomes(currentStep, context.Typed).Select(WithKeptFields)];
        var options = Options(currentStep, values, directory, isRepeatedRow ? step.Together?.CommonFields ?? [] : []);
        var examples =
            isRepeatedRow || Facts.SkipsExamples
                ? CaseJson.Empty
                : Run.Examples.Example(context, currentStep, outcomes.FirstOrDefault()?.Outcome.Id, directory);
        Text[] orderWarnings = isConfirmation ? [] : [.. Run.LateEntry.OrderWarnings(currentStep, item, context.Typed)];
        var offer = new Offer(outcomes, prefill, examples, options, late)
        {
            Obstacles = isConfirmation || isRepeatedRow ? [] : Run.Obstacles.List(currentStep, context.Typed),
            RefusesOwnOrganisation = isRepeatedRow
                ? []
                : [.. Run.Obstacles.FieldsThatRefuseOwnOrganisation(currentStep)],
            MayBeDemanded =
            [
                .. Run.Obstacles.CheckedFields(currentStep),
                .. late is null ? [] : new[] { FormObstacles.LateReason.Id },
            ],
            BasisOn = step.Basis is { } basis ? Run.DayOf(basis) : null,
            Scores = scores ?? ImmutableSortedDictionary<string, OfferedScores>.Empty,
            Step = currentStep with
            {
                Fields = [.. currentStep.Fields.Select(field => WithoutHiddenColumns(field, step, values))],
            },
            Part = context.Part,
            Sheet = sheet,
            Trouble = emptyBody?.Sentence ?? sheet?.Trouble ?? scoresError,
            EmptyBody = emptyBody?.Seat,
            Meeting = meeting,
            FindsOutcome = !isConfirmation && (step.Outcomes.Any(outcome => outcome.Computed) || !step.Parts.IsEmpty),
            Foreseen = foreseen,
            IsOutOfOrder = orderWarnings.Length > 0,
            Warnings = isConfirmation
                ? []
                :
                [
                    .. Warnings(currentStep, context.Typed, values),
                    .. orderWarnings,
                    .. outOfOrder is null ? [] : new[] { outOfOrder },
                    .. previewError is null ? [] : new[] { previewError },
                ],
            Same = [.. (step.Together?.Same ?? []).Select(same => same.BuildAnswer(values))],
            Marks = Marks(step, values),
            NotAsked = [.. currentStep.Fields.Where(IsHidden).Select(field => field.Id)],
            Demanded =
            [
                .. currentStep
                    .Fields.Where(field => field.RequiredWhen?.Holds(values) == true)
                    .Select(field => field.Id),
            ],
        };
        return isConfirmation || isRepeatedRow ? offer : new LikelyAnswers(Run, context, offer).Add();

        OfferedOutcome WithKeptFields(OfferedOutcome offered) =>
            offered.Outcome.DidNotHappen
                ? offered with
                {
                    KeptFields = OutcomeFields.List(context with { Chosen = offered.Outcome }),
                }
                : offered;

        bool IsHidden(Field field)
        {
            if (step.IsConfirmed && field.Id == PaperConfirmation.Id)
                return !Run.Confirmations.IsOnPaper(step, context.Typed);
            if (field.ShownWhen is not { } shown || HumanStep.ReadsOnlyOutcome(shown))
                return false;
            // no outcome is chosen yet, so a field that belongs to one is judged as if it were
            return !shown.Holds(
                step.OnlyOutcomeAskingFor(field) is { } outcome ? Values(step, context.Typed, outcome) : values
            );
        }
    }

    /// <summary>Removes from all rows the columns that the answers of other steps hide.</summary>
    private Field WithoutHiddenColumns(Field repeat, HumanStep step, IValues values)
    {
        return repeat.Fields.Any(IsHidden) ? repeat with { Fields = repeat.Fields.RemoveAll(IsHidden) } : repeat;

        bool IsHidden(Field column) =>
            column.ShownWhen is { } shown
            && Run.Obstacles.PathsReadBy(shown.References).All(IsOfOtherStep)
            && !shown.Holds(values);

        bool IsOfOtherStep(string[] path) =>
            path is [var head, _, ..] && head != step.Id && Definition.Nodes.ContainsKey(head);
    }

    private ImmutableArray<Text> Warnings(HumanStep step, JsonElement form, IValues values)
    {
        var ofChecks = step
            .Checks.Where(check =>
                check.Warns && IsFilledIn(check.Path.Split('[')[0]) && !check.EffectiveCondition.Holds(values)
            )
            .Select(check => Merge.Fill(check.Sentence, check.That.ValuesAtFailure(values)));
        return [.. ofChecks, .. new DoubtfulDates(Facts, Today).List(step, form, values)];

        // a step that approves an earlier form can warn about a field of that form
        bool IsFilledIn(string path) =>
            !(
                path.Contains('.', StringComparison.Ordinal) ? values.GetValue(path) : Value.GetValue(form, path)
            ).IsEmpty;
    }

    private ImmutableArray<OfferedOutcome> Outcomes(HumanStep step, JsonElement form) =>
        [
            .. step
                .Outcomes.Where(outcome =>
                    !outcome.Computed && outcome.When?.Holds(Values(step, form, outcome.Id)) != false
                )
                .Select(outcome => new OfferedOutcome(
                    outcome,
                    [.. outcome.ReturnsTo.Where(target => State.Visits.ContainsKey(target) || target == step.Id)],
                    [.. Definition.Map.From(step.Id, outcome.Id).Select(line => line.To)]
                ))
                .Where(offered =>
                    offered.Outcome.ReturnsTo.IsEmpty || !offered.ReturnsTo.IsEmpty || !offered.Next.IsEmpty
                ),
        ];

    /// <summary>Adds the values of read-only fields. A browser does not post them, but conditions read them.</summary>
    internal JsonElement WithReadOnly(HumanStep step, JsonElement typed)
    {
        if (typed.ValueKind == JsonValueKind.Object && !step.Fields.Any(IsComputed))
            return typed;
        var form = typed.ValueKind == JsonValueKind.Object ? JsonObject.Create(typed)! : [];
        foreach (var field in step.Fields.Where(IsComputed))
        {
            if (
                field.Prefill!.Evaluate(Values(step, JsonSerializer.SerializeToElement(form))) is
                { IsEmpty: false } computed
            )
                form[field.Id] = computed.ToJson();
            else
                form.Remove(field.Id);
        }
        return JsonSerializer.SerializeToElement(form);
    }

    private static JsonElement CopyReadOnlyValues(HumanStep step, JsonElement form, JsonElement computed)
    {
        if (!step.Fields.Any(IsComputed))
            return form;
        var fields = form.EnumerateObject()
            .Where(field => !IsComputed(step.Field(field.Name)))
            .Concat(computed.EnumerateObject().Where(field => IsComputed(step.Field(field.Name))));
        return JsonSerializer.SerializeToElement(fields.ToDictionary(field => field.Name, field => field.Value));
    }

    private static bool IsComputed(Field? field) => field is { ReadOnly: true, Prefill: not null };

    private static OfferedOutcome Confirmation(string id, string vi, string en) =>
        new(new Outcome(id, new Text(vi, en)) { CommentRequired = id == "dispute", Final = id == "confirm" }, [], []);

    /// <param name="isRow">whether the form is a row of a long list</param>
    private JsonElement Prefill(StepContext context, SharedMeeting? meeting, bool isRow = false)
    {
        var step = context.Step;
        var item = context.Item!;
        if (item.Pending is { } pending)
            return JsonElement.Parse(pending.Data);
        var data = JsonObject.Create(context.Typed)!;
        var wholeStep = step.IsOutside ? step : Definition.Step(step.Id);
        foreach (var (field, value) in isRow ? wholeStep.PrefillOfRow(context) : wholeStep.Prefill(context))
            data[field] = value?.DeepClone();
        if (meeting is not null)
        {
            step.PrefillFromMeeting(data, meeting.Sheet);
            if (
                VoteSheetFields.BaseByRoll(context, meeting.Sheet) is { } @base
                && VoteSheetFields.AlsoPresentRows(@base) is { } alsoPresent
            )
                data[VoteSheetFields.AlsoPresent] = alsoPresent;
        }
        // A new meeting has its own counts, a new paper its own number; any other form starts with what was last written in it.
        if (!step.StandsAlone && State.Visits.TryGetValue(step.Id, out var visit))
            Overlay(data, visit.Data, step, item.Returned is null ? step.EventDate : null);
        if (item.Prefill is { } given)
            Overlay(data, given, step);
        if (item.Prefill is null || !WaitingVote.IsRestricted(State, step))
            Run.SittingVotes.PrefillFromSitting(data, context);
        return JsonSerializer.SerializeToElement(data);
    }

    internal JsonObject DefaultValues(HumanStep step)
    {
        // the next number is that of the step's own paper
        var values = new CaseValues(Run, step.Id, null, State.EventDate, []);
        var data = new JsonObject();
        foreach (var field in step.Fields)
            if (
                !Run.LateEntry.WouldGuess(field)
                && !VoteSheetFields.IsTellerCount(field, step)
                && field.Prefill?.Evaluate(values) is { IsEmpty: false } value
            )
                data[field.Id] = field.Type.Kind.Prefilled(value);
        return data;
    }

    /// <summary>
    /// Returns the shared fields of a meeting that already decided another case on the same day. A person who would
    /// have two roles on this sheet, or whom its form would refuse, is left out.
    /// </summary>
    private SharedMeeting? MeetingOf(StepContext context)
    {
        if (
            !context.Step.SharesMeeting
            || context.Step.Seat(context) is not (var organisation, var body)
            || Facts.Meeting(organisation, body, context.On) is not { Sheet.ValueKind: JsonValueKind.Object } meeting
        )
            return null;
        var fields = meeting
            .Sheet.EnumerateObject()
            .Where(field =>
                (VoteSheetFields.SharedMeetingFields.Contains(field.Name) || field.Name == MeetingFields.Roll)
                && MaySuggest(field)
                && IsOffered(field)
            );
        return meeting with
        {
            Sheet = JsonSerializer.SerializeToElement(fields.ToDictionary(field => field.Name, field => field.Value)),
        };

        bool IsOffered(JsonProperty given) =>
            context.Step.Field(given.Name) is not { Type: FieldType.Member, OptionsFrom: not null } field
            || FormReader
                .Options(field, context.Values, new RunDirectory(Run, context.On))
                .Any(option => option.Id == $"{Value.From(given.Value).Whole}");

        bool MaySuggest(JsonProperty given) =>
            !Recusal.Duties.Contains(given.Name)
            || Run.Recusal.MaySuggest(context.Step, given.Name, Value.From(given.Value));
    }

    /// <param name="except">The event date of an earlier visit: a new visit has its own.</param>
    internal static void Overlay(JsonObject data, JsonElement given, HumanStep step, string? except = null)
    {
        if (given.ValueKind != JsonValueKind.Object)
            return;
        foreach (var property in given.EnumerateObject())
            if (property.Name != except && step.Field(property.Name) is { ReadOnly: false })
                data[property.Name] = JsonNode.Parse(property.Value.GetRawText());
    }

    internal static ImmutableSortedDictionary<string, ImmutableArray<FieldOption>> Options(
        HumanStep step,
        IValues values,
        RunDirectory directory,
        ImmutableArray<string> without
    )
    {
        var options = ImmutableSortedDictionary.CreateBuilder<string, ImmutableArray<FieldOption>>();
        foreach (var field in step.Fields.Where(field => !without.Contains(field.Id)))
        {
            if (field.OptionsFrom is not null)
                options[field.Id] = OptionsOf(field);
            foreach (var inner in field.Fields.Where(inner => inner.OptionsFrom is not null))
                options[$"{field.Id}.{inner.Id}"] = OptionsOf(inner);
        }
        return options.ToImmutable();

        ImmutableArray<FieldOption> OptionsOf(Field field)
        {
            var found = FormReader.Options(field, values, directory);
            if (!step.ListsEverybody)
                found = directory.WithoutConcerned(field, found);
            return field.Type == FieldType.Member
                ? [.. found.OrderBy(option => NameOrder.GetKey(option.Label.Vi), StringComparer.Ordinal)]
                : found;
        }
    }

    internal OfferedLine OfferRow(WorkItem item, JsonElement? typed)
    {
        var step = Definition.Step(item.Step);
        var context = new StepContext(Run, step, item);
        var form = typed
            ?? Prefill(
                context with
                {
                    Typed = JsonSerializer.SerializeToElement(DefaultValues(context.Step)),
                },
                null,
                isRow: true
            );
        var values = Values(context.Step, form);
        return new OfferedLine(form, Marks(step, values))
        {
            Quota = StepContext.Try(() => step.QuotaOf(context with { Typed = form }), out _),
            Warnings = item.Pending is null
                ? [.. Warnings(context.Step, form, values), .. Run.LateEntry.OrderWarnings(context.Step, item, form)]
                : [],
        };
    }

    internal OfferedLine OfferDecided(HumanStep step)
    {
        var grade = Values().GetValue($"{step.Id}.{GradedFields.Grade}");
        var form = JsonSerializer.SerializeToElement(
            new Dictionary<string, string> { [GradedFields.Listed] = grade.Print() }
        );
        return new OfferedLine(form, [])
        {
            Quota = grade.IsEmpty
                ? null
                : StepContext.Try(() => step.QuotaOf(new StepContext(Run, step) { Typed = form }), out _),
        };
    }

    private static ImmutableArray<string> Marks(HumanStep step, IValues values) =>
        [.. (step.Together?.Marks ?? []).Where(mark => mark.When.Holds(values)).Select(mark => mark.Id)];
}
