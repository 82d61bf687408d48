using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>Builds the view of one open task for one viewer, part by part.</summary>
internal sealed class OpenWorkItem(
    CaseState @case,
    WorkItem item,
    Definition definition,
    Offer offer,
    ViewContext context
)
{
    // the offer's step has the fields of the part that is due
    private readonly HumanStep step = offer.Step ?? definition.Step(item.Step);

    /// <summary>Null: the work is not assigned to the viewer.</summary>
    private readonly Assignee? assignment = item.Assignees.FirstOrDefault(assignee =>
        assignee.Person == context.Viewer.Person
    );

    /// <summary>The values with which the form starts.</summary>
    private readonly JsonElement initialValues = BulkCommands.Merge(offer.AsLastMeeting, offer.Prefill)
        ?? offer.Prefill;

    private PersonId Viewer => context.Viewer.Person;

    private ImmutableArray<Field> Fields => context.WithSafeLabels(step.Fields, @case, definition);

    private bool AwaitsConfirmation => item.Pending is not null;

    private Text? ButtonLabel => offer.Part?.Act ?? step.Act;

    private bool MayDoWork => assignment is not null || MayEnterOnBehalf();

    private bool SeesPrivateFields => MayDoWork || PrivateFields.MaySee(Viewer, recordedBy: null, @case);

    /// <param name="hiddenSteps">the steps that the viewer may not know of</param>
    public WorkItemView ToView(FormDraft? draft, bool withExamples, IReadOnlySet<string> hiddenSteps)
    {
        var sources = Sources(draft, withExamples);
        var entersOnBehalf = assignment is null && MayEnterOnBehalf();
        var isUnclaimedOrMine = item.ClaimedBy is null || item.ClaimedBy == Viewer;
        return new WorkItemView
        {
            Id = new WorkItemKey(@case.Id, item.Id).ToString(),
            Version = item.Version,
            Case = CaseViews.Reference(@case, definition, context),
            Step = CaseLabels.Step(item.Step, definition, context) with { Kind = step.Kind },
            Why = entersOnBehalf
                ? AssignmentReasons.Describe(Roles.OrganisationOfficer, Holder.OnBehalf, context)
                : AssignmentReasons.Describe(item.Assignees, AwaitsConfirmation, context),
            State = WorkItemViews.StateOf(item),
            Mine = assignment is not null && isUnclaimedOrMine,
            OnBehalf = entersOnBehalf || assignment?.How == Holder.OnBehalf,
            Assignees = [.. item.Assignees.Select(context.Assignee)],
            ClaimedBy = CaseViews.ClaimantOf(item, context),
            Returned = CaseViews.Returned(item, definition, context),
            GoesBackTo = WorkItemViews.GoesBackTo(item, Viewer),
            Instructions = Translate(step.Instructions),
            Basis = CaseLabels.Basis(step.Basis, offer.BasisOn ?? context.Today, context),
            BasisRule = CaseLabels.BasisRule(step.Basis, offer.BasisOn ?? context.Today, context),
            Trouble = Translate(offer.Trouble),
            EmptyBody = offer.EmptyBody,
            Warnings = [.. offer.Warnings.Select(context.Say)],
            IsOutOfOrder = offer.IsOutOfOrder,
            EndsAutomaticallyOn = AutomaticCompletionDate(),
            Obstacles = MayDoWork && !context.Viewer.IsOfflineCopy ? offer.Obstacles : [],
            NeedsFacts = step.NeedsFacts,
            ShowsRequest = FirstForms.IsNeededAt(definition, step),
            IsAboutMoney = definition.HumanSteps.Any(other => other.Fields.Any(field => field.HoldsMoney())),
            InPlace = assignment?.How is not (null or Holder.AsHolder),
            FollowsAnswers = Conditions().Any(condition => FieldViews.ReadsAnswers(condition, step.Fields)),
            PapersToCheck = [.. PapersToCheck()],
            Form = Form(sources),
            Dossier = [.. Dossier()],
            Outcomes = [.. Outcomes(hiddenSteps)],
            Deadline = DeadlineViews.FindForTask(item, @case, definition, context) ?? SpanThatEndsHere(),
            BindingDeadline = BindingDeadlines.Find(item, @case, definition, context),
            DeadlineWarning = BindingDeadlines.Warning(item, @case, definition, context),
            Vote = offer.Vote is { } vote ? VoteViews.Build(vote, context) : null,
            Sheet = SheetView.From(@case, offer, context),
            InWriting = item.InWriting is { } round ? WrittenRoundView.From(round, Viewer) : null,
            MayAskInWriting = MayAskInWriting(),
            MayEnterFromPaper =
                @case.Visits.IsEmpty
                && step.Opens
                && PaperEntryRights.IsOfficer(@case, context.Organisations, Viewer, @case.Organisation, context.Today)
                && PaperEntryRights.MayBegin(@case, definition, context.Organisations, Viewer, context.Today),
            FindsOutcome = offer.FindsOutcome,
            StandsAlone = step.StandsAlone && (offer.Part?.Act is null || IsVoteCount),
            IsCount = IsVoteCount,
            Decides = step.Decides,
            Act = Translate(ButtonLabel),
            Together = SharedRow(),
            ToConfirm = EnteredByFirstPerson(sources),
            Prints = !step.IsOutside && definition.Papers.Any(paper => paper.Of.Contains(step.Id)),
            Issues = step.Issues is not null,
            OwnPapers = [.. OwnPapers()],
            EventDate = step.EventDate,
            // the date of a vote count may be out of order; a list is left out, because it has too many rows for a dry
            // run of each
            MayWarn = step.Checks.Any(check => check.Warns) || step is { IsConfirmed: true, Together.List: false },
            IsRestricted = Projection.ClassOf(item.Step, @case.Class, definition).IsNeedToKnow(),
            DevicePermit = DevicePermit.ForStep(step, offer, @case, definition),
            DraftIsStale = draft is not null && draft.ItemVersion != item.Version,
            Draft = draft is null
                ? null
                : new DraftChoice(draft.Outcome, draft.ReturnTo, draft.Comment, draft.Dossier, draft.At?.InVietnam)
                {
                    LeftBy = draft.LeftBy is { } author ? context.NameOf(author) : null,
                },
            DraftVersion = draft?.Version,
        };
    }

    private bool IsVoteCount => step.IsConfirmed && step.Field(VoteSheetFields.SecondPerson) is { Required: true };

    private DateOnly? AutomaticCompletionDate() =>
        @case
            .Deadlines.Values.FirstOrDefault(timer => timer.WorkItem == item.Id && timer.Reminder == Deadline.ByItself)
            ?.Due;

    private bool MayAskInWriting() =>
        offer.Vote is { Committee: true } vote
        && item is { Pending: null, InWriting: null, MustBeDiscussed: false }
        && @case.Subject.Person != Viewer
        && WaitingVote.MayBeOpen(@case, step, VoteSheetFields.WrittenOpinion)
        && (WaitingVote.SeatWhenOpened(item, step)?.Organisation ?? vote.Organisation) == vote.Organisation
        && WrittenRound.MayAsk(Viewer, vote.Organisation, context.Organisations, context.Today);

    private IEnumerable<Condition?> Conditions() =>
        [
            .. step.Fields.SelectMany(field => new[] { field.ShownWhen, field.RequiredWhen }),
            .. step.Outcomes.Select(outcome => outcome.When),
            .. step.Dossier.Select(line => definition.DossierLine(line.Code)?.When),
        ];

    /// <summary>A paper that is printed from this step is asked for only if an outcome needs it checked.</summary>
    private IEnumerable<string> PapersToCheck() =>
        from line in step.Dossier
        let isMadeHere = definition.Papers.Any(paper => paper.Code == line.Code && paper.Of.Contains(step.Id))
        let isRequired = definition.DossierLine(line.Code)?.Required == true
        where !line.Outcomes.IsEmpty || isRequired && !isMadeHere
        where !offer.PapersNotNeeded.Contains(line.Code)
        select line.Code;

    private FormSources Sources(FormDraft? draft, bool withExamples) =>
        new(
            Values: draft?.Data ?? initialValues,
            Examples: withExamples && !AwaitsConfirmation ? offer.Examples : null,
            OptionsOf: Options,
            Shown: field => !offer.NotAsked.Contains(field.Id)
        )
        {
            Demanded = field => offer.Demanded.Contains(field.Id),
            MayBeDemanded = offer.MayBeDemanded.Contains,
            Given = initialValues,
            OriginOf = OriginOf,
        };

    private IReadOnlyList<OptionView> Options(string path) =>
        offer.Options.TryGetValue(path, out var options)
            ? [.. options.Select(option => OptionView.From(option, context))]
            : [];

    /// <summary>Names the meeting that a value was copied from, as long as nobody has changed the value.</summary>
    private string? OriginOf(string field, JsonElement? value)
    {
        if (value is not { } shown)
            return null;
        if (FieldViews.GetValue(offer.AsLastMeeting, field) is { } before && before.ToString() == shown.ToString())
            return context.Say("Như kỳ họp trước", "Same as the last meeting");
        // the other case may be a restricted one
        if (offer.Meeting is not { } meeting || context.Viewer.IsOfflineCopy)
            return null;
        var isUnchanged =
            meeting.Sheet.TryGetProperty(field, out var copied)
            && Value.From(copied).Print() == Value.From(shown).Print();
        return isUnchanged
            ? context.Say(
                $"Lấy từ phiên họp cùng ngày, hồ sơ {meeting.CaseNumber}",
                $"From the meeting on the same day, case {meeting.CaseNumber}"
            )
            : null;
    }

    private FormView Form(FormSources sources)
    {
        // the second person reads a sheet and types nothing
        if (AwaitsConfirmation)
            return new FormView([]);
        var fields = PrivateFields.Visible(Fields, SeesPrivateFields);
        return new FormView([.. FieldViews.Build(fields, sources, context).Select(WithRules)]);
    }

    private FieldView WithRules(FieldView field)
    {
        var defined = step.Field(field.Id);
        return ScoreAndBallotFields.Build(field, offer, context) with
        {
            OnlyWith = defined is null ? null : step.OnlyOutcomeAskingFor(defined),
            RequiredWithIt = defined is not null && HumanStep.IsRequiredWithOutcome(defined),
            IsExpected =
                offer.Expected.Contains(field.Id) || defined is { Key: true } or { Id: VoteSheetFields.AlsoPresent },
            // the date of a first step is a guess, because we do not know yet whether the case began on paper
            IsGuess = defined?.GuessesAnswer() == true || field.Id == StepDay.FieldId && step.Opens,
            Help =
                defined is { Prefill: PathTerm { Path: "register.nextNumber" } } && field.Given is null
                    ? context.Say("Ghi số đã có trên văn bản.", "Enter the number that the paper already has.")
                    : field.Help,
            LikelyDays = [.. LikelyDaysOf(field.Id).Select(DayOption)],
            Fields = field
                .Fields?.Select(column => MarkKeyColumnExpected(WithLikelyDays(column, field), defined))
                .ToArray(),
        };
    }

    private FieldView WithLikelyDays(FieldView column, FieldView list) =>
        column with
        {
            LikelyDays = [.. LikelyDaysOf($"{list.Id}.{column.Id}").Select(DayOption)],
        };

    private IEnumerable<DateOnly> LikelyDaysOf(string field)
    {
        if (!step.IsMeeting || field != MeetingFields.MeetingDate)
            return offer.LikelyDays.GetValueOrDefault(field, []);
        DateOnly[] days =
        [
            context.Today,
            context.Today.AddDays(-1),
            Value.GetValue(offer.Prefill, field).Day ?? context.Today,
        ];
        return days.Distinct();
    }

    private OptionView DayOption(DateOnly day) =>
        new(
            day.Print(),
            (context.Today.DayNumber - day.DayNumber) switch
            {
                0 => context.Say("Hôm nay", "Today"),
                1 => context.Say("Hôm qua", "Yesterday"),
                _ => DisplayFormat.Day(day, context.Language),
            }
        );

    private VoteToConfirmView? EnteredByFirstPerson(FormSources sources)
    {
        if (item.Pending is not { } pending)
            return null;
        var sheet = FieldViews.Build(Fields, sources with { Values = offer.Prefill, Examples = null }, context);
        var withBallot = sheet.Select(field =>
            field.Id == GradedFields.Votes ? ScoreAndBallotFields.Build(field, offer, context) : field
        );
        return new VoteToConfirmView(pending.EnteredByName, [.. withBallot], pending.Comment);
    }

    /// <summary>The papers that the step asks for. It does not ask for a paper that it makes itself.</summary>
    private IEnumerable<DossierLineView> Dossier() =>
        step
            .Dossier.Where(line => !step.Outcomes.Any(outcome => definition.CreatesPaper(step, outcome.Id, line.Code)))
            .Select(line => definition.DossierLine(line.Code))
            .OfType<DossierLine>()
            .Select(line => DossierViews.Line(line, @case, context))
            .Where(line => !step.Decides || line.State != DossierState.Checked);

    private IEnumerable<string> OwnPapers() =>
        from needed in step.Dossier
        where !step.Decides && step.Issues?.Code != needed.Code
        where needed.Outcomes.Any(outcome => definition.CreatesPaper(step, outcome, needed.Code))
        let line = definition.DossierLine(needed.Code)
        where line is not null
        select Translate(line.Name);

    private IEnumerable<OutcomeView> Outcomes(IReadOnlySet<string> hiddenSteps)
    {
        if (offer is { FindsOutcome: true, Outcomes.IsEmpty: false })
            yield return ComputedOutcome();
        foreach (var offered in offer.Outcomes)
        {
            // only a person who may do the step sees its restricted outcomes
            if (!offered.Outcome.Class.IsNeedToKnow() || MayDoWork)
                yield return OutcomeOf(offered, hiddenSteps);
        }
    }

    /// <summary>The outcome that nobody chooses, because it follows from the form. It has the name of the button.</summary>
    private OutcomeView ComputedOutcome() =>
        new(
            OutcomeView.Found,
            context.Say(ButtonLabel ?? new Text("Ghi kết quả", "Record the result")),
            context.Say("Theo nội dung ghi trên trang này.", "As entered on this page."),
            CommentRequired: false,
            ReturnsTo: [],
            Final: false,
            DossierNeeded: []
        );

    private OutcomeView OutcomeOf(OfferedOutcome offered, IReadOnlySet<string> hiddenSteps)
    {
        var outcome = offered.Outcome;
        // the assignee of a restricted step has access to the other restricted steps
        var hasRestrictedAccess = step.Class.IsNeedToKnow() && MayDoWork;
        var returnsTo = offered
            .ReturnsTo.Where(to => hasRestrictedAccess || !hiddenSteps.Contains(to))
            .Select(to => new ReturnStepView(to, CaseLabels.Step(to, definition, context).Name));
        var papers = step.Dossier.Where(line => line.Outcomes.Contains(outcome.Id)).Select(line => line.Code);
        return new OutcomeView(
            outcome.Id,
            context.Say(outcome.Label),
            ConsequenceOf(outcome, hiddenSteps),
            outcome.CommentRequired,
            [.. returnsTo],
            outcome.Final,
            [.. papers]
        )
        {
            Prints = !AwaitsConfirmation && definition.Papers.Any(paper => paper.IsOf(step.Id, outcome.Id)),
            KeptFields = offered.KeptFields,
        };
    }

    private string ConsequenceOf(Outcome outcome, IReadOnlySet<string> hiddenSteps)
    {
        if (!AwaitsConfirmation || outcome.Consequence is not null)
            return new Consequences(definition, hiddenSteps, context).Describe(step, outcome);
        return outcome.Id == "dispute"
            ? context.Say(
                "Phiếu kiểm trở lại người đã nhập, kèm lý do.",
                "The sheet is returned, with your reason, to the person who entered it."
            )
            : context.Say(
                "Kết quả được tính từ số phiếu và ghi vào hồ sơ.",
                "The result is calculated from the vote counts and recorded in the case."
            );
    }

    /// <summary>Returns the deadline over several steps that ends with this step.</summary>
    private DeadlineView? SpanThatEndsHere() =>
        definition
            .Spans.Where(span => span.Until.Contains(step.Id))
            .Select(span =>
                @case.Deadlines.Values.FirstOrDefault(deadline => deadline.IsSpan && deadline.Of == span.Id)
            )
            .OfType<Deadline>()
            .Select(deadline => DeadlineViews.Build(deadline, @case, definition, context))
            .FirstOrDefault();

    private SharedRowView? SharedRow()
    {
        if (WorkItemViews.BuildSharedRow(step, item, offer.Marks, offer.Sheet?.Quota, context) is not { } row)
            return null;
        var sameForAll = step.Together!.Same.Zip(offer.Same, (same, values) =>
            new SameForAllView(context.Say(same.Label), values)
        );
        return row with { Same = [.. sameForAll] };
    }

    /// <summary>The organisation officer of the grassroots organisation may enter a cell's step on behalf of people without an account.</summary>
    private bool MayEnterOnBehalf()
    {
        var isAboutViewer = @case.Subject.Person == Viewer;
        var isStepOfCell = step.Who.Any(who => who.Of == "cell" || who.Person is not null);
        if (isAboutViewer || !isStepOfCell)
            return false;
        if (context.Organisations.Place("grassroots", @case.Organisation, context.Today) is not { } grassroots)
            return false;
        var officers = context.Organisations.Holders(Roles.OrganisationOfficer, grassroots, context.Today);
        return officers.Any(officer => officer.Person == Viewer);
    }

    private string? Translate(Text? text) => text is { } given ? context.Say(given) : null;

    /// <summary>A key column is not folded away, like a key field.</summary>
    private static FieldView MarkKeyColumnExpected(FieldView column, Field? table) =>
        table?.Fields.Any(field => field.Key && field.Id == column.Id) == true
            ? column with
            {
                IsExpected = true,
            }
            : column;
}
