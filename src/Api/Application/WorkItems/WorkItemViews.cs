using Procedures.Api.Application.Cases;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.WorkItems;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Api.Application.WorkItems;

/// <summary>Shows a work item with its form to a viewer. Pure: state, drawing, the engine's offer and the viewer's draft go in.</summary>
public static class WorkItemViews
{
    public static WorkItemView Of(CaseState @case, WorkItem item, Definition definition, Offer offer, FormDraft? draft, bool demo, IReadOnlySet<string> hidden, ViewContext context)
    {
        if (offer.Sheet is { } sheet) context = context with { Members = sheet.Rows.SelectMany(list => list.Rows).Where(row => row.Person is not null).Select(row => KeyValuePair.Create(row.Person!.Value, row.Name)).Concat(context.Members).DistinctBy(one => one.Key).ToDictionary() };
        // with the fields of the part that is due
        var step = offer.Step ?? definition.Step(item.Step);
        var mine = item.Assignees.FirstOrDefault(one => one.Person == context.Viewer.Person);
        var confirms = item.Pending is not null;
        var sources = new FormSources(draft?.Data ?? offer.Prefill, demo && !confirms ? offer.Examples : null, path => Options(offer, path, context), field => !offer.NotAsked.Contains(field.Id)) { Demanded = field => offer.Demanded.Contains(field.Id), Given = offer.Prefill, OriginOf = (field, value) => OriginOf(offer.Meeting, field, value, context) };
        return new WorkItemView
        {
            Id = new WorkItemKey(@case.Id, item.Id).ToString(), Version = item.Version, Case = CaseViews.Reference(@case, definition, context), Step = Words.Step(item.Step, definition, context),
            Why = mine is null && OnBehalf(@case, step, context) ? Why.Of(Roles.OrganisationOfficer, Holder.OnBehalf, context) : Why.Of(item.Assignees, confirms, context),
            State = confirms ? "confirm" : item.ClaimedBy is null ? "open" : "claimed",
            Mine = mine is not null && (item.ClaimedBy is null || item.ClaimedBy == context.Viewer.Person), OnBehalf = mine is null ? OnBehalf(@case, step, context) : mine.How == Holder.OnBehalf,
            Assignees = [.. item.Assignees.Select(context.Assignee)], ClaimedBy = CaseViews.Claimed(item, context), Returned = CaseViews.Returned(item, definition, context), GoesBackTo = GoesBackTo(item, context.Viewer.Person),
            Instructions = step.Instructions is { } instructions ? context.Say(instructions) : null, Basis = Words.Basis(step.Basis, offer.BasisOn ?? context.Today, context),
            Trouble = offer.Trouble is { } trouble ? context.Say(trouble) : null, Warnings = [.. offer.Warnings.Select(warning => context.Say(warning))],
            // the second person looks at a sheet and types nothing: the form is empty for him
            Form = new FormView(confirms ? [] : [.. FieldViews.Of(PrivateFields.Told(step.Fields, mine is not null || OnBehalf(@case, step, context) || PrivateFields.Knows(context.Viewer.Person, null, @case)), sources, context).Select(field => MeasuredFields.Of(field, offer, context) with { OnlyWith = step.Field(field.Id) is { } drawn ? step.OnlyWith(drawn) : null, RequiredWithIt = step.Field(field.Id)?.RequiredWhen is not null })]),
            Dossier = [.. step.Dossier.Where(line => !step.Outcomes.Any(outcome => definition.Makes(step, outcome.Id, line.Code))).Select(line => definition.DossierLine(line.Code)).OfType<DossierLine>()
                .Select(line => DossierViews.Line(line, @case, context)).Where(line => !step.Decides || line.State != DossierState.Checked)],
            // that a step can end in a need-to-know way is for who does it
            Outcomes = [.. offer is { FindsOutcome: true, Outcomes.IsEmpty: false } ? [Found(offer.Part?.Act ?? step.Act, context)] : Array.Empty<OutcomeView>(), .. offer.Outcomes.Where(offered => mine is not null || OnBehalf(@case, step, context) || !offered.Outcome.Class.IsNeedToKnow()).Select(offered => Outcome(step, offered, confirms, definition, hidden, context))],
            Deadline = item.Deadline is { } id && @case.Deadlines.TryGetValue(id, out var deadline) ? DeadlineViews.Of(deadline, @case, definition, context) : Span(@case, step, definition, context),
            Vote = offer.Vote is { } vote ? Vote(vote, context) : null, Sheet = SheetView.Of(@case, offer, context),
            FindsOutcome = offer.FindsOutcome, StandsAlone = step.StandsAlone && offer.Part?.Act is null, Decides = step.Decides, Act = (offer.Part?.Act ?? step.Act) is { } act ? context.Say(act) : null,
            Together = Row(step, item, offer.Marks, offer.Sheet?.Quota, context) is { } row ? row with { Same = [.. step.Together!.Same.Zip(offer.Same, (same, set) => new SameForAllView(context.Say(same.Label), set))] } : null,
            ToConfirm = item.Pending is { } pending ? new VoteToConfirmView(pending.EnteredByName, FieldViews.Of(step.Fields, sources with { Values = offer.Prefill, Examples = null }, context), pending.Comment) : null,
            Prints = (!step.IsConfirmed || confirms) && definition.Papers.Any(paper => paper.Of.Contains(step.Id)),
            EventDate = step.EventDate, MayWarn = step.Checks.Any(check => check.Warns), IsRestricted = Projection.ClassOf(item.Step, @case.Class, definition).IsNeedToKnow(),
            DraftIsStale = draft is { } kept && kept.ItemVersion != item.Version,
            Draft = draft is { } choice ? new DraftChoice(choice.Outcome, choice.ReturnTo, choice.Comment, choice.Dossier, choice.At?.InVietnam) : null,
            DraftVersion = draft?.Version,
        };
    }

    /// <summary>A row of a long sheet: what is typed once for all is chosen among the same as in the first one.</summary>
    public static WorkItemView ChoosingAs(WorkItemView first, WorkItemView row) => row with
    {
        Form = new FormView([.. row.Form.Fields.Select(field => row.Together?.Header.Contains(field.Id) == true && first.Form.Fields.FirstOrDefault(same => same.Id == field.Id) is { } same ? field with { Options = same.Options, Fields = same.Fields } : field)]),
    };

    /// <summary>A row of a long list: it is asked what the first one of its kind is asked, and shows its own values.</summary>
    public static WorkItemView Like(WorkItemView first, CaseState @case, WorkItem item, Definition definition, OfferedLine offer, ViewContext context)
    {
        var step = definition.Step(item.Step);
        var row = Row(step, item, offer.Marks, offer.Quota, context)!;
        var own = FieldViews.Of([.. step.Fields.Where(field => row.Columns.Contains(field.Id) || row.Own.Contains(field.Id))],
            new FormSources(offer.Values, null, path => first.Form.Fields.Concat(first.ToConfirm?.Sheet ?? []).FirstOrDefault(field => field.Id == path)?.Options ?? [], _ => true), context).ToDictionary(field => field.Id);
        FieldView Own(FieldView field)
        {
            if (own.GetValueOrDefault(field.Id) is { } mine) return mine with { Options = field.Options, Shown = field.Shown, Ballot = field.Ballot, Scores = field.Scores };
            var value = FieldViews.At(offer.Values, field.Id);
            return value is null && field.Value is null ? field : field with { Value = value, ValueWords = null };
        }
        return first with
        {
            Id = new WorkItemKey(@case.Id, item.Id).ToString(), Version = item.Version, Case = CaseViews.Reference(@case, definition, context), State = item.Pending is not null ? "confirm" : item.ClaimedBy is null ? "open" : "claimed",
            Form = new FormView([.. first.Form.Fields.Select(Own)]), ToConfirm = first.ToConfirm is { } entered ? entered with { Sheet = [.. entered.Sheet.Select(Own)] } : null,
            Sheet = first.Sheet is { } beside ? beside with { Result = null } : null, Together = row, Draft = null, DraftVersion = null,
            Warnings = [.. offer.Warnings.Select(warning => context.Say(warning))],
        };
    }

    private static SharedRowView? Row(HumanStep step, WorkItem item, IReadOnlyList<string> marks, OfferedQuota? quota, ViewContext context) => step.Together is not { } together || item.Together is not { } row ? null
        : new SharedRowView(row.Key.ToString(), together.Header, together.Columns, together.List, row.Group, row.Order, row.PutOff)
        {
            Own = step.OfRow, Quota = quota, Marks = [.. together.Marks.Where(mark => marks.Contains(mark.Id)).Select(mark => new RowMarkView(mark.Id, context.Say(mark.Label)))],
        };

    public const string Queue = "queue", Lender = "lender";

    /// <summary>Where an item that somebody has taken goes when he gives it back; null when he has not taken it, and when nobody else may do it.</summary>
    public static string? GoesBackTo(WorkItem item, PersonId holder) =>
        item.ClaimedBy != holder ? null
        : item.DelegatedBy is not null ? Lender
        : item.Assignees.Any(one => one.Person != holder) ? Queue
        : null;

    /// <summary>A work item that is done or closed: what it was, without a form.</summary>
    public static WorkItemView Past(CaseState @case, WorkItem item, bool done, Definition definition, ViewContext context) => new()
    {
        Id = new WorkItemKey(@case.Id, item.Id).ToString(), Version = item.Version, Case = CaseViews.Reference(@case, definition, context), Step = Words.Step(item.Step, definition, context),
        Why = "", State = done ? "done" : "closed", Mine = false, OnBehalf = false, Assignees = [.. item.Assignees.Select(context.Assignee)], ClaimedBy = null, Returned = null, Instructions = null, Basis = null,
        Form = new FormView(definition.Nodes.GetValueOrDefault(item.Step) is HumanStep step && @case.Visits.TryGetValue(item.Step, out var visit) ? FieldViews.Of(PrivateFields.Told(step.Fields, PrivateFields.Knows(context.Viewer.Person, visit.By, @case)), FormSources.None with { Values = visit.Data }, context) : []),
        Dossier = [], Outcomes = [], Deadline = null, Vote = null, ToConfirm = null, Prints = false, DraftIsStale = false, Draft = null, DraftVersion = null,
    };

    /// <summary>Work that has left the viewer's sheet: done, closed, or waiting for a second person.</summary>
    /// <param name="isDone">null: it is still open</param>
    public static WorkItemView Gone(CaseState @case, WorkItem item, bool? isDone, Definition definition, ViewContext context)
    {
        var past = Past(@case, item, isDone == true, definition, context);
        return isDone is null ? past with { State = "confirm", Together = Row(definition.Step(item.Step), item, [], null, context) } : past;
    }

    /// <summary>The statutory clock that this step stops, when it has none of its own.</summary>
    private static DeadlineView? Span(CaseState @case, HumanStep step, Definition definition, ViewContext context) =>
        definition.Spans.Where(span => span.Until.Contains(step.Id)).Select(span => @case.Deadlines.Values.FirstOrDefault(deadline => deadline.IsSpan && deadline.Of == span.Id)).OfType<Deadline>()
            .Select(deadline => DeadlineViews.Of(deadline, @case, definition, context)).FirstOrDefault();

    /// <summary>Said as long as nobody has typed another value over it.</summary>
    private static string? OriginOf(SharedMeeting? meeting, string field, System.Text.Json.JsonElement? value, ViewContext context) =>
        meeting is not null && value is { } shown && meeting.Sheet.TryGetProperty(field, out var taken) && Value.From(taken).Print() == Value.From(shown).Print()
            ? context.Say($"Lấy từ phiên họp cùng ngày, hồ sơ {meeting.CaseNumber}", $"From the same day's meeting, case {meeting.CaseNumber}")
            : null;

    private static IReadOnlyList<OptionView> Options(Offer offer, string path, ViewContext context) =>
        offer.Options.TryGetValue(path, out var options) ? [.. options.Select(option => OptionView.Of(option, context))] : [];

    private static OutcomeView Outcome(HumanStep step, OfferedOutcome offered, bool confirms, Definition definition, IReadOnlySet<string> hidden, ViewContext context)
    {
        var outcome = offered.Outcome;
        var consequence = confirms && outcome.Consequence is null
            ? outcome.Id == "dispute"
                ? context.Say("Phiếu kiểm trở lại người đã nhập, kèm lý do.", "The sheet goes back to the one who entered it, with the reason.")
                : context.Say("Kết quả được tính từ số phiếu và ghi vào hồ sơ; không sửa được nữa.", "The result is computed from the counts and written into the case; it cannot be changed any more.")
            : Consequences.Of(step, outcome, definition, hidden, context);
        return new OutcomeView(outcome.Id, context.Say(outcome.Label), consequence, outcome.CommentRequired,
            [.. offered.ReturnsTo.Where(to => !hidden.Contains(to)).Select(to => new ReturnStepView(to, Words.Step(to, definition, context).Name))], outcome.Final,
            [.. step.Dossier.Where(line => line.Outcomes.Contains(outcome.Id)).Select(line => line.Code)]);
    }

    /// <summary>The way on that nobody chooses: called by what the button does, where it does something of its own.</summary>
    private static OutcomeView Found(Text? act, ViewContext context) =>
        new(OutcomeView.Found, context.Say(act ?? new Text("Ghi kết quả", "Record the result")), context.Say("Theo nội dung ghi ở trên.", "As entered above."), false, [], false, []);

    private static VoteView Vote(OfferedVote vote, ViewContext context)
    {
        var names = vote.Base.Counted.OrderBy(one => NameOrder.Of(one.Name), StringComparer.Ordinal);
        var who = vote.Committee ? context.Say("tổng số ủy viên", "all members of the body") : context.Say("đảng viên chính thức", "official members");
        var threshold = vote.Threshold.Threshold.Threshold;
        var quorum = vote.Quorum.Threshold.Threshold;
        var basis = context.Say(vote.Threshold.ViWithSource, vote.Threshold.EnWithSource);
        var size = vote.Base.Size;
        return new VoteView(
            size, [.. names.Select(one => new CountedView(one.Member.Value, one.Name))],
            [.. vote.Base.Excluded.Select(one => new ExcludedView(one.Member.Value, one.Name, context.Say(ExclusionReasons.Vi(one.Reason), ExclusionReasons.En(one.Reason))))],
            vote.QuorumNeeded, vote.Needed, $"{context.Say(threshold.Vi, threshold.En)} {who}", basis,
            $"{context.Organisations.Bodies.NameOf(vote.Body, context.English)}, {context.Organisations.NameOf(vote.Organisation, context.English)}",
            context.Say($"Cần {vote.Needed}/{size} phiếu ({threshold.Vi} {who} – {Source(vote.Threshold, context)})", $"Needs {vote.Needed} of {size} votes ({threshold.En} of {who} – {Source(vote.Threshold, context)})"),
            vote.Committee, context.Say($"Cần có mặt ít nhất {vote.QuorumNeeded}/{size} ({quorum.Vi}{Assumed(vote.Quorum, context)})", $"At least {vote.QuorumNeeded} of {size} must be present ({quorum.En}{Assumed(vote.Quorum, context)})"));
    }

    private static string Source(RuleValue rule, ViewContext context) => rule.Basis?.ToString() ?? context.Say("giả định, chờ xác nhận", "assumed, to be confirmed");

    private static string Assumed(RuleValue rule, ViewContext context) => rule.State == Confidence.Assumed ? context.Say("; giả định", "; assumed") : "";

    /// <summary>The organisation officer of the grassroots organisation may enter a cell's step on behalf of people without an account.</summary>
    private static bool OnBehalf(CaseState @case, HumanStep step, ViewContext context) =>
        @case.Subject.Person != context.Viewer.Person && step.Who.Any(who => who.Of == "cell" || who.Person is not null)
        && context.Organisations.Place("grassroots", @case.Organisation, context.Today) is { } grassroots
        && context.Organisations.Holders(Roles.OrganisationOfficer, grassroots, context.Today).Any(holder => holder.Person == context.Viewer.Person);
}
