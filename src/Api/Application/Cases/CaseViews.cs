using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Requests;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases;

/// <summary>Builds the view of a case for a viewer. Pure: the inputs are the data that storage allowed, the workflow and the day.</summary>
internal static class CaseViews
{
    public static CaseView Build(FoundCase found, ViewContext context)
    {
        var @case = found.State;
        var entries = found.Entries;
        var definition = found.Definition;
        var dossier = DossierViews.Build(@case, definition, context);
        var scans = ScannedPapers.From(entries);
        var undoRights = UndoCommands.RightsOf(context.Viewer.Person, found, context);
        var correctionRights = CorrectionAccess.RightsOf(context.Viewer.Person, found, context);
        var deadlines = @case
            .Deadlines.Values.Where(deadline => deadline.Reminder is null)
            // An answer stays open until its request is closed, so the end date of its wait would mislead.
            .Where(deadline => !deadline.IsWait || definition.RequestRole is not RequestRole.Answers)
            .Select(deadline => DeadlineViews.Build(deadline, @case, definition, context))
            .OrderBy(deadline => deadline.Due)
            .ThenBy(deadline => deadline.Id)
            .ToArray();
        var papers = CasePapers.List(entries, definition, context);
        return new CaseView
        {
            Id = @case.Id.ToString(),
            Number = @case.Number,
            Version = entries.Length,
            Title = Title(@case, definition, context),
            Procedure = new ProcedureReference(definition.Id, definition.Version, context.Say(definition.Name)),
            Organisation = context.Organisation(@case.Organisation),
            OrganisationWords = context.OrganisationWithParents(@case.Organisation),
            Subject = Subject(@case, context),
            State = CaseLabels.Id(@case.Status),
            StateWords = CaseLabels.State(@case.Status, context),
            Faults = Faults(@case, definition, context),
            Outcome = @case.Outcome,
            OutcomeWords = CaseLabels.Outcome(@case, definition, context),
            OpenedOn = @case.OpenedAt.Day,
            ClosedOn = ClosedOn(@case, entries, definition),
            OpenWorkItems = [.. @case.WorkItems.Values.Select(item => OpenItem(item, @case, definition, context))],
            Meanwhile = found.HiddenStepName is { } activity ? context.Say(activity) : null,
            Dossier = [.. dossier.Lines.Select(line => WithScans(WithPrintedState(line, papers, context), scans))],
            DossierChecked = dossier.Checked,
            DossierRequired = dossier.Required,
            Dates = Dates(@case, definition),
            Data = VisibleData(@case, definition, context),
            RulesUsed = RulesUsed(@case, context),
            Papers =
            [
                .. from paper in papers
                let view = WithScans(paper, scans, context)
                where view.Scans is not null || !ListedCases.IsRepeated(paper, papers)
                select view,
            ],
            Deadlines = deadlines,
            Clock = DeadlineViews.MostUrgent(deadlines),
            Suspension = @case.Suspension is { } suspension ? ViewOf(suspension, context) : null,
            Progress = ProgressViews.Build(@case, entries, definition, context),
            Votes = Votes(@case, entries, definition, context),
            HasAgenda = @case.Agenda is not null,
            Request = CaseRequestView.From(@case, definition),
            HasSentData = found.Messages().Any(),
            WaitingCorrections = correctionRights.Waiting.Count(),
            HasCircle = @case.Circle is not null && found.Definitions.Only is null,
            May = CaseActionViews.Build(@case, definition, context) with
            {
                Discard = undoRights.MayDiscard,
                UndoClosing = undoRights.MayUndoClosing ? undoRights.Closing : null,
                Correct = [.. correctionRights.Correctable.Select(step => CaseLabels.Step(step, definition, context))],
                ReopenFrom = [.. undoRights.Reopenable.Select(step => CaseLabels.Step(step, definition, context))],
            },
        };
    }

    private static ImmutableSortedDictionary<string, JsonElement> VisibleData(
        CaseState @case,
        Definition definition,
        ViewContext context
    ) =>
        @case.Written.ToImmutableSortedDictionary(
            visit => visit.Key,
            visit =>
                PrivateFields.Visible(
                    visit.Value.Data,
                    PrivateFields.FieldsOf(visit.Key, definition),
                    PrivateFields.MaySee(context.Viewer.Person, visit.Value.By, @case)
                )
        );

    public static FaultView[] Faults(CaseState @case, Definition definition, ViewContext context) =>
        [
            .. @case.Faults.Select(token => new FaultView(
                token.Id,
                CaseLabels.Step(token.Node, definition, context),
                token.Fault!
            )),
        ];

    private static SuspensionView ViewOf(Suspension suspension, ViewContext context)
    {
        var by = suspension.By == default ? context.Say("Hệ thống", "System") : context.NameOf(suspension.By);
        return new(suspension.On, suspension.Reason, by);
    }

    /// <summary>The day of the step that ended the case.</summary>
    private static DateOnly? ClosedOn(CaseState @case, IEnumerable<CaseEntry> entries, Definition definition)
    {
        if (@case.ClosedAt is not { } closedAt)
            return null;
        var closing = entries.LastOrDefault(entry => entry.Events.OfType<CaseFinished>().Any());
        if (closing?.At != closedAt)
            return closedAt.Day;
        var corrected = entries
            .SelectMany(entry => entry.Events.OfType<StepCorrected>())
            .LastOrDefault(correction => correction.Entry == closing.Number && correction.On is not null);
        return corrected?.On ?? History.DayOf(closing, definition);
    }

    /// <summary>A paper that the case has printed is not missing, although nobody has checked it yet.</summary>
    private static DossierLineView WithPrintedState(
        DossierLineView line,
        IEnumerable<CasePaper> papers,
        ViewContext context
    )
    {
        var isPrinted = papers.Any(paper => paper.Definition.Code == line.Code && paper.LapsedOn is null);
        return isPrinted && line.State == DossierState.None
            ? line with
            {
                StateWords = context.Say("Đã lập, chưa kiểm", "Created, not checked"),
            }
            : line;
    }

    private static DossierLineView WithScans(DossierLineView line, ScannedPapers scans) =>
        line with
        {
            Scans = NullIfEmpty([.. line.Scans ?? [], .. scans.OnDossier(line.Code)]),
        };

    private static PaperView WithScans(CasePaper paper, ScannedPapers scans, ViewContext context) =>
        Paper(paper, context) with
        {
            Scans = NullIfEmpty([.. scans.On(new(paper.Definition.Code, paper.Id))]),
        };

    private static ScanView[]? NullIfEmpty(ScanView[] scans) => scans.Length == 0 ? null : scans;

    public static string Title(CaseState @case, Definition definition, ViewContext context) =>
        $"{context.Say(definition.Name)} · {NameOf(@case, context)}";

    public static SubjectView Subject(CaseState @case, ViewContext context) =>
        new(
            @case.Subject.Kind,
            @case.Subject.Person?.Value ?? @case.Subject.Organisation?.Value,
            NameOf(@case, context)
        )
        {
            About = @case.Title is null
                ? null
                : context.CaseName(@case.Subject.Name, @case.Organisation, @case.Subject.Person),
        };

    /// <summary>A case about an organisation that has no name of its own takes the organisation's name.</summary>
    private static string NameOf(CaseState @case, ViewContext context)
    {
        var organisation = @case.Subject.Organisation ?? @case.Organisation;
        return @case.Name.Length > 0 || @case.Subject.Kind != Procedures.Running.Subject.OrganisationKind
            ? context.CaseName(@case)
            : context.OrganisationName(organisation);
    }

    public static CaseReference Reference(CaseState @case, Definition definition, ViewContext context) =>
        new(
            @case.Id.ToString(),
            @case.Number,
            Title(@case, definition, context),
            definition.Id,
            context.Say(definition.Name),
            Subject(@case, context),
            context.Organisation(@case.Organisation)
        );

    private static OpenWorkItemView OpenItem(
        WorkItem item,
        CaseState @case,
        Definition definition,
        ViewContext context
    ) =>
        new(
            new WorkItemKey(@case.Id, item.Id).ToString(),
            CaseLabels.Step(item.Step, definition, context),
            [.. item.Assignees.Select(context.Assignee)],
            DeadlineViews.FindForTask(item, @case, definition, context),
            item.Assignees.Any(assignee => assignee.Person == context.Viewer.Person),
            AssignmentReasons.Describe(item.Assignees, item.Pending is not null, context),
            ClaimantOf(item, context),
            Returned(item, definition, context),
            item.Pending is not null
        )
        {
            Part = CaseLabels.Part(item.Step, item.Part, definition, context),
            BindingDeadline = BindingDeadlines.Find(item, @case, definition, context),
            DeadlineWarning = BindingDeadlines.Warning(item, @case, definition, context),
            CanChangeHands = item.InWriting is null && !definition.Step(item.Step).IsUnattended,
            AwaitsConfirmedAccount = AwaitsConfirmedAccount(item, @case, definition, context),
        };

    private static bool AwaitsConfirmedAccount(
        WorkItem item,
        CaseState @case,
        Definition definition,
        ViewContext context
    )
    {
        var isRestricted = @case.Circle is not null || definition.Step(item.Step).Class.IsNeedToKnow();
        var withAccount = item
            .Assignees.Select(assignee => assignee.Person)
            .Where(context.UserNames.ContainsKey)
            .ToArray();
        return isRestricted && withAccount.Length > 0 && withAccount.All(context.Unconfirmed.Contains);
    }

    public static AssigneeView? ClaimantOf(WorkItem item, ViewContext context) =>
        item.ClaimedBy is { } by && item.Assignees.FirstOrDefault(assignee => assignee.Person == by) is { } claimant
            ? context.Assignee(claimant)
            : null;

    public static ReturnedView? Returned(WorkItem item, Definition definition, ViewContext context) =>
        item.Returned is { } back
            ? new ReturnedView(CaseLabels.Step(back.From, definition, context).Name, back.By, back.Reason, back.At.Day)
            : null;

    public static PaperView Paper(CasePaper paper, ViewContext context) =>
        new(
            paper.Id,
            paper.Definition.Code,
            context.Say(paper.Definition.Name),
            paper.Number,
            paper.Date,
            IssuerOf(paper, context),
            paper.Step,
            paper.LapsedOn is not null,
            paper.LapsedOn
        )
        {
            IsList = paper.Definition.List,
        };

    private static string IssuerOf(CasePaper paper, ViewContext context)
    {
        var organisation = (context with { NamedAt = paper.MadeAt }).OrganisationLabel(paper.Issuer);
        var committee = new Text(CommitteeNames.GetName(organisation.Vi), organisation.En);
        return PaperSeries.IsOfCommission(paper.Definition.Series)
            ? context.Say($"Ủy ban Kiểm tra {committee.Vi}", $"Inspection commission of {committee.En}")
            : context.Say(committee);
    }

    private static SortedDictionary<string, DateOnly> Dates(CaseState @case, Definition definition)
    {
        var dates = new SortedDictionary<string, DateOnly>(StringComparer.Ordinal);
        void Add(string name, DateOnly? day)
        {
            if (day is { } date)
                dates[name] = date;
        }
        var facts = @case.Subject.Facts;
        Add("openedOn", @case.OpenedAt.Day);
        Add("joinDate", facts.JoinKnown == KnownPart.Day ? facts.JoinDate : null);
        Add("decisionDate", facts.DecisionDate);
        Add("probationEnd", facts.ProbationEnd);
        Add("officialDate", facts.OfficialDate);
        foreach (var (step, visit) in @case.Written)
        {
            Add(step, visit.EventDate);
            var fields = PrivateFields.FieldsOf(step, definition);
            foreach (var field in fields.Where(field => field.Type == FieldType.Date && !field.Private))
                if (FieldViews.GetValue(visit.Data, field.Id) is { } value)
                    Add($"{step}.{field.Id}", Value.From(value).Day);
        }
        return dates;
    }

    private static RuleUsedView[] RulesUsed(CaseState @case, ViewContext context) =>
        [
            .. @case.RulesUsed.Select(used =>
                context.Rules.Find(used) is { } rule
                    ? new RuleUsedView(
                        rule.Id,
                        rule.Version,
                        context.Say(rule.Vi, rule.En),
                        rule.Basis?.Citation ?? context.Say("giả định, chờ xác nhận", "assumed, to be confirmed"),
                        JsonNamingPolicy.CamelCase.ConvertName(rule.State.ToString())
                    )
                    : new RuleUsedView(used, "", used, "", "reported")
            ),
        ];

    /// <summary>Returns the sitting at which a vote was taken. It has an id only if the viewer may see that committee's cases.</summary>
    private static SittingReference? SittingOf(WorkItemCompleted vote, ViewContext context)
    {
        if (vote is not { Sitting: { } sitting, Body: { } body })
            return null;
        var maySeeSitting = context.Viewer.Sees(context.Organisations.PathPrefixAt(body.Organisation, context.Today));
        return new(maySeeSitting ? sitting.Case.ToString() : null, sitting.Number);
    }

    /// <summary>Returns every counted vote, including lapsed and repeated ones, in the order in which they were entered.</summary>
    private static VoteResultView[] Votes(
        CaseState @case,
        IReadOnlyList<CaseEntry> entries,
        Definition definition,
        ViewContext context
    )
    {
        var counted = entries
            .SelectMany(entry =>
                entry.Events.OfType<WorkItemCompleted>().Select(done => AsCorrected(done, entry, @case))
            )
            .Where(done => CountsOf(done) is not null || IsHeldMeeting(done))
            .ToArray();
        return [.. counted.SelectMany(ViewsOf)];

        bool IsHeldMeeting(WorkItemCompleted done) =>
            done.Outcome == Meeting.Held && definition.Nodes.GetValueOrDefault(done.Step) is Meeting;

        IEnumerable<VoteResultView> ViewsOf(WorkItemCompleted done, int index)
        {
            var isReplaced =
                counted.Skip(index + 1).Any(later => later.Step == done.Step)
                || @case.Visits.GetValueOrDefault(done.Step) is { Lapsed: true };
            return IsHeldMeeting(done)
                ? MotionVotes.List(done, definition, isReplaced, context)
                : [ViewOf(done, isReplaced)];
        }

        VoteResultView ViewOf(WorkItemCompleted done, bool isReplaced)
        {
            var (voteBase, presentNeeded, needed, @for) = CountsOf(done)!.Value;
            var label = (definition.Nodes.GetValueOrDefault(done.Step) as HumanStep)?.Outcome(done.Outcome)?.Label
                ?? new Text(done.Outcome);
            return new VoteResultView(
                done.Step,
                CaseLabels.Step(done.Step, definition, context).Name,
                done.On,
                context.Say(label),
                done.Explanation is { } words ? context.Say(words) : "",
                voteBase,
                presentNeeded,
                needed,
                @for,
                isReplaced
            )
            {
                Sitting = SittingOf(done, context),
            };
        }
    }

    /// <summary>Takes the counts from the visit, because the step may have been corrected after it was completed.</summary>
    private static WorkItemCompleted AsCorrected(WorkItemCompleted done, CaseEntry entry, CaseState @case) =>
        @case.Visits.GetValueOrDefault(done.Step) is { } visit && visit.Number == entry.Number
            ? done with
            {
                Data = visit.Data,
                Vote = visit.Vote,
                Record = visit.Record,
                Words = visit.Words,
                On = visit.EventDate,
            }
            : done;

    /// <summary>Returns the base, the quorum, the votes needed and the votes for the result. Null if there was no vote.</summary>
    private static (int Base, int PresentNeeded, int Needed, int For)? CountsOf(WorkItemCompleted done)
    {
        if (done.Vote is { } vote)
            return (vote.Base, vote.PresentNeeded, vote.Needed, vote.For);
        // a ballot with several grades
        int? RecordedCount(string number) => done.Record is { } record ? Value.GetValue(record, number).Whole : null;
        return
            (RecordedCount("base"), RecordedCount("presentNeeded"), RecordedCount("needed"), RecordedCount("sum"))
                is ({ } voteBase, { } presentNeeded, { } needed, { } sum)
            ? (voteBase, presentNeeded, needed, sum)
            : null;
    }
}
