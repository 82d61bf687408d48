using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases;

/// <summary>Writes the sentences of each entry. Events that only move tokens or store facts get no sentence.</summary>
/// <param name="findVersion">finds a version by its id; returns null if the version is not available</param>
internal sealed class HistorySentences(
    Definition latest,
    Func<string, Definition?> findVersion,
    ViewContext context,
    CaseDeliveries? deliveries
)
{
    private readonly Dictionary<int, string> stepByTask = [];
    private readonly Dictionary<int, DateOnly> dueByDeadline = [];

    // step names come from the version on which the case ran at that time
    private Definition definition = latest;
    private Instant enteredAt;

    /// <summary>Names organisations as they were called when the entry was made.</summary>
    private ViewContext AtEntry => context with { NamedAt = enteredAt };

    /// <summary>Returns the sentences of one accepted action. Papers ticked together with the same state and date share one sentence.</summary>
    public IEnumerable<HistoryLineView> Describe(CaseEntry entry)
    {
        enteredAt = entry.At;
        var ticks = entry.Events.OfType<DossierTicked>().ToLookup(GroupKeyOf);
        foreach (var @event in entry.Events)
        {
            if (@event is DossierTicked tick && ticks[GroupKeyOf(tick)].ToArray() is { Length: > 1 } together)
            {
                if (together[0] == tick)
                    yield return DescribeTicks(together);
            }
            else if (Describe(@event, entry) is { } line)
            {
                yield return deliveries is null
                    ? line
                    : line with
                    {
                        Deliveries = DeliveryViews.Build(entry, @event, deliveries, context),
                    };
            }
        }
    }

    private static (string, DateOnly?, PersonId?) GroupKeyOf(DossierTicked tick) =>
        (tick.Line.State, tick.Line.PaperDate, tick.Line.CheckedBy);

    private HistoryLineView? Describe(CaseEvent @event, CaseEntry entry)
    {
        if (@event is WorkItemOpened { Item: var item })
            stepByTask[item.Id] = item.Step;
        if (@event is WorkItemRedrawn { Item: var migratedItem })
            stepByTask[migratedItem.Id] = migratedItem.Step;
        if (@event is MigrationUndone or TakenBack or CaseRewound)
            dueByDeadline.Clear();
        if (VersionIn(@event) is { } version)
            definition = findVersion(version) ?? definition;
        return DescribeTaskEvent(@event, entry)
            ?? DescribeVoteEvent(@event)
            ?? DescribePaperEvent(@event)
            ?? DescribeCorrectionEvent(@event)
            ?? DescribeMessageEvent(@event)
            ?? DescribeRegisterEvent(@event)
            ?? DescribeStatusEvent(@event)
            ?? DescribeAdministrationEvent(@event)
            ?? DescribeCampaignEvent(@event);
    }

    private HistoryLineView? DescribeTaskEvent(CaseEvent @event, CaseEntry entry) =>
        @event switch
        {
            WorkItemOpened opened => DescribeNewTask(opened.Item),
            WorkItemCompleted done => DescribeCompletion(done),
            WorkItemClosed closed => Line(
                "work-item-closed",
                $"Việc “{StepName(closed.Step)}” được đóng lại.",
                $"“{StepName(closed.Step)}” was closed.",
                closed.Reason,
                closed.Step
            ),
            WorkItemAssigned assigned => DescribeAssignment(assigned, entry),
            PartVoided voided => Line(
                "part-voided",
                $"Hủy phần đã xong của “{StepName(voided.Step)}” để làm lại: {PartName(voided).Vi}.",
                $"Cancelled a completed part of “{StepName(voided.Step)}” so that it can be redone: {PartName(voided).En}.",
                voided.Reason,
                voided.Step
            ),
            SheetRowMoved { Row.PutOff: { } day, Reason: { } why } moved => Line(
                "work-item-put-off",
                $"Hoãn “{StepName(moved.Step)}” đến ngày {day.Print()}.",
                $"Postponed “{StepName(moved.Step)}” until {day.Print()}.",
                why,
                moved.Step
            ),
            Rerouted rerouted => Line(
                "rerouted",
                $"Việc “{StepName(rerouted.Step)}” chuyển sang “{StepName(rerouted.To)}”.",
                $"“{StepName(rerouted.Step)}” was routed to “{StepName(rerouted.To)}”.",
                context.Say(rerouted.Reason),
                rerouted.Step
            ),
            WorkItemRedrawn redrawn when redrawn.From != redrawn.Item.Step => Line(
                "work-item-redrawn",
                $"Việc đang làm nay thuộc bước “{StepName(redrawn.Item.Step)}”, do {AssigneeNames(redrawn.Item.Assignees)} xử lý.",
                $"The task is now at “{StepName(redrawn.Item.Step)}”, assigned to {AssigneeNames(redrawn.Item.Assignees)}.",
                null,
                redrawn.Item.Step
            ),
            TakenBack takenBack => Line(
                "taken-back",
                $"Lấy lại việc “{StepName(takenBack.Step)}” vừa làm.",
                $"Undid “{StepName(takenBack.Step)}”.",
                null,
                takenBack.Step
            ),
            _ => null,
        };

    private HistoryLineView? DescribeVoteEvent(CaseEvent @event) =>
        @event switch
        {
            SheetEntered entered => Line(
                "vote-entered",
                $"Đã nhập phiếu kiểm, chờ {AssigneeNames(entered.Second)} xác nhận.",
                $"Entered the vote count for {AssigneeNames(entered.Second)} to confirm.",
                null,
                stepByTask.GetValueOrDefault(entered.WorkItem)
            ),
            SheetDisputed { Unconfirmed: not null } unconfirmed => Line(
                "vote-disputed",
                $"Phiếu kiểm chưa được xác nhận, chuyển lại {AssigneeNames(unconfirmed.First)}.",
                $"The vote count was not confirmed and was returned to {AssigneeNames(unconfirmed.First)}.",
                unconfirmed.Reason,
                stepByTask.GetValueOrDefault(unconfirmed.WorkItem)
            ),
            SheetDisputed disputed => Line(
                "vote-disputed",
                $"Người thứ hai không xác nhận phiếu kiểm, chuyển lại {AssigneeNames(disputed.First)}.",
                $"The second person disputed the vote count, and it was returned to {AssigneeNames(disputed.First)}.",
                disputed.Reason,
                stepByTask.GetValueOrDefault(disputed.WorkItem)
            ),
            AgendaChanged { Added: > 0 } agenda => Line(
                "agenda-changed",
                $"Đưa {agenda.Added} hồ sơ vào chương trình.",
                $"Added {Plural.Format(agenda.Added, "case")} to the agenda.",
                agenda.Reason
            ),
            PlacedAtSitting placed => Line(
                "placed-at-sitting",
                $"Đưa vào chương trình hội nghị {placed.Sitting.Number}.",
                $"Added to the agenda for sitting {placed.Sitting.Number}.",
                placed.Reason,
                placed.Step
            ),
            VotePutOff put => Line(
                "vote-put-off",
                $"Hội nghị {put.Sitting.Number} hoãn “{StepName(put.Step)}” đến ngày {put.To.Print()}.",
                $"Sitting {put.Sitting.Number} postponed “{StepName(put.Step)}” until {put.To.Print()}.",
                put.Reason,
                put.Step
            ),
            WrittenRoundChanged round => Line(
                "written-round-changed",
                round.Words.Vi,
                round.Words.En,
                round.Reason,
                round.Item.Step
            ),
            _ => null,
        };

    private HistoryLineView? DescribePaperEvent(CaseEvent @event) =>
        @event switch
        {
            DossierTicked ticked => DescribeTicks(ticked),
            Lapsed { Codes.IsEmpty: false } lapsed => Line(
                "lapsed",
                $"Hết hiệu lực: {string.Join(", ", lapsed.Codes)}. Số đã cấp được giữ, không dùng lại.",
                $"No longer valid: {string.Join(", ", lapsed.Codes)}. Numbers already issued are kept and "
                    + "never reused.",
                lapsed.Reason
            ),
            PaperIssued { Amends: { } amendment } issued => Line(
                "paper-corrected",
                $"Ban hành văn bản số {issued.Paper.Number} đính chính văn bản số {amendment.Number}: “{amendment.Wrong}” → “{amendment.Right}”.",
                $"Issued no. {issued.Paper.Number}, which corrects no. {amendment.Number}: “{amendment.Wrong}” → “{amendment.Right}”.",
                amendment.Reason,
                issued.Paper.Step
            ),
            // The sentence about its step already names the province's paper.
            PaperIssued { IsOutside: true } => null,
            PaperIssued issued => DescribeIssue(issued.Paper),
            PaperScanned scanned => Line(
                "paper-scanned",
                $"Thêm {scanned.Files.Length} ảnh, bản quét của {NameOf(scanned.Line).Vi}.",
                $"Added {Plural.Format(scanned.Files.Length, "photo or scan", "photos or scans")} of "
                    + $"{NameOf(scanned.Line).En}.",
                null,
                scanned.Line.Step
            ),
            ScanTakenOff removal => Line(
                "scan-taken-off",
                $"Bỏ một ảnh, bản quét của {NameOf(removal.Line).Vi}.",
                $"Removed a photo or scan of {NameOf(removal.Line).En}.",
                removal.Reason,
                removal.Line.Step
            ),
            _ => null,
        };

    private HistoryLineView? DescribeCorrectionEvent(CaseEvent @event) =>
        @event switch
        {
            StepCorrected corrected => DescribeCorrection(corrected),
            CorrectionProposed { Reopens: true, Correction: var proposal } => Line(
                "correction-proposed",
                $"Đề nghị mở lại bước “{StepName(proposal.Step)}” để sửa.",
                $"Proposed reopening “{StepName(proposal.Step)}” to correct it.",
                proposal.Reason,
                proposal.Step
            ),
            CorrectionProposed { Correction: var proposal } => Line(
                "correction-proposed",
                $"Đề nghị đính chính “{StepName(proposal.Step)}”.",
                $"Proposed a correction to “{StepName(proposal.Step)}”.",
                proposal.Reason,
                proposal.Step
            ),
            CorrectionDeclined declined => Line(
                "correction-declined",
                $"Không đồng ý đính chính “{StepName(declined.Step)}”.",
                $"Declined the correction to “{StepName(declined.Step)}”.",
                declined.Reason,
                declined.Step
            ),
            CaseRewound { Step: { } step } rewound => Line(
                "case-rewound",
                $"Mở lại hồ sơ từ bước “{StepName(step)}”. Bước này và các việc sau đó không còn giá trị.",
                $"Reopened the case at “{StepName(step)}”. That step and all later steps are no longer valid.",
                rewound.Reason,
                step
            ),
            _ => null,
        };

    private HistoryLineView? DescribeMessageEvent(CaseEvent @event) =>
        @event switch
        {
            DeadlineChanged changed => DescribeDeadlineChange(changed),
            DeadlineEnded ended => DescribeDeadlineEnd(ended),
            Reminded reminded => DescribeReminder(reminded),
            DataSent sent => DescribeSentData(sent),
            NoticeSent { To.IsEmpty: false } sent => Line(
                "notice-sent",
                $"Gửi thông báo “{sent.Subject.Vi}” tới {RecipientNames(sent.To)}.",
                $"Sent the notice “{sent.Subject.En}” to {RecipientNames(sent.To)}.",
                null,
                sent.Step
            ),
            MeetingCalled called => Line(
                "meeting-called",
                $"{called.Words.Vi}: báo {called.To.Length} đồng chí qua thư{(called.Changed is { } changed ? $" ({changed.Vi})" : "")}.",
                $"{called.Words.En}: notified {Plural.Format(called.To.Length, "member")} by "
                    + $"email{(called.Changed is { } change ? $" ({change.En})" : "")}.",
                called.Reason,
                called.Step
            ),
            CommentAdded comment => Line("comment-added", "Ghi ý kiến vào hồ sơ.", "Added a comment.", comment.Text),
            QuestionAsked { Question.ColleagueName: var colleague } question => Line(
                "question-asked",
                $"Hỏi riêng đồng chí {colleague}.",
                $"Sent a private question to {colleague}.",
                question.Text
            ),
            QuestionAnswered { Question.AskerName: var asker } answer => Line(
                "question-answered",
                $"Trả lời riêng đồng chí {asker}.",
                $"Replied privately to {asker}.",
                answer.Text
            ),
            QuestionWithdrawn { Question.ColleagueName: var colleague } => Line(
                "question-withdrawn",
                $"Rút câu hỏi đã gửi đồng chí {colleague}.",
                $"Withdrew the question to {colleague}."
            ),
            _ => null,
        };

    private HistoryLineView? DescribeRegisterEvent(CaseEvent @event) =>
        @event switch
        {
            RegisterChanged { Effects.IsEmpty: false } register => Line(
                "register-changed",
                string.Join(" ", register.Effects.Select(effect => RegisterSentences.Describe(effect, AtEntry).Vi)),
                string.Join(" ", register.Effects.Select(effect => RegisterSentences.Describe(effect, AtEntry).En)),
                null,
                register.Step
            ),
            RegisterUndone => Line(
                "register-undone",
                "Sổ đảng viên bỏ những gì các bước đó đã ghi.",
                "The register changes made by those steps were undone."
            ),
            DeathNoted { IsUndone: false } => Line(
                DeathNoted.Name,
                "Sổ đảng viên ghi đồng chí đã từ trần.",
                "The person's death was recorded in the register."
            ),
            DeathNoted => Line(
                DeathNoted.Name,
                "Việc từ trần đã ghi nhầm và được hủy.",
                "The death was recorded in error, and the record has been removed."
            ),
            SubjectJoined joined => Line(
                "subject-joined",
                $"Hồ sơ chuyển sang mục {joined.Name} của cùng người trong sổ.",
                $"The case was moved to {joined.Name}, the same person's other entry in the register."
            ),
            _ => null,
        };

    private HistoryLineView? DescribeStatusEvent(CaseEvent @event) =>
        @event switch
        {
            CaseOpened opened => Line(
                "case-opened",
                $"Mở hồ sơ {opened.Number}: {definition.Name.Vi}, {opened.Subject.Name}.",
                $"Opened case {opened.Number}: {definition.Name.En}, {context.CaseName(opened.Subject.Name, opened.Organisation, subject: null)}."
            ),
            CaseNamed named => Line(
                "case-named",
                $"Hồ sơ được gọi là “{named.Title}”.",
                $"The case title was set to “{named.Title}”."
            ),
            InterruptRaised raised => Line(
                "interrupt-raised",
                $"{raised.Name.Vi} ngày {raised.On.Print()}.",
                $"{raised.Name.En} on {raised.On.Print()}.",
                raised.Reason
            ),
            CaseMoved moved => Line(
                "case-moved",
                $"Chuyển hồ sơ từ {Organisation(moved.From)} đến {Organisation(moved.To)} ngày {moved.On.Print()}.",
                $"Moved the case from {Organisation(moved.From)} to {Organisation(moved.To)} on {moved.On.Print()}.",
                moved.Reason
            ),
            CaseSuspended { Suspension: var suspension } => Line(
                "case-suspended",
                $"Tạm dừng hồ sơ từ ngày {suspension.On.Print()}.",
                $"Suspended the case from {suspension.On.Print()}.",
                suspension.Reason
            ),
            CaseResumed resumed => Line(
                "case-resumed",
                $"Tiếp tục hồ sơ từ ngày {resumed.On.Print()}.",
                $"Resumed the case from {resumed.On.Print()}.",
                resumed.Reason
            ),
            CaseFinished finished => DescribeFinish(finished),
            CaseDiscarded discarded => Line(
                "case-discarded",
                "Hủy hồ sơ. Hồ sơ không được tính vào số liệu nào.",
                "Discarded the case. It is excluded from all figures.",
                discarded.Reason
            ),
            ClosedInBulk closed => Line(
                ClosedInBulk.Name,
                "Đóng hồ sơ cùng các hồ sơ tồn khác. Sổ đảng viên và văn bản giữ nguyên.",
                "Closed the case along with other inactive cases. The register and papers are unchanged.",
                closed.Note
            ),
            ClosingUndone => Line(
                ClosingUndone.Name,
                "Hoàn tác việc đóng hồ sơ. Hồ sơ trở lại như trước.",
                "Undid the closure and restored the case."
            ),
            CaseReopened => Line(
                "case-reopened",
                "Mở lại hồ sơ để nhập sau thời hạn của kỳ.",
                "Reopened the case for late entry."
            ),
            _ => null,
        };

    private HistoryLineView? DescribeAdministrationEvent(CaseEvent @event) =>
        @event switch
        {
            TokenFaulted => Line(
                "token-faulted",
                "Hồ sơ gặp trục trặc ở một bước, đã chuyển quản trị xem xét. Các bước khác vẫn chạy.",
                "A step failed and needs an administrator. Other steps are not affected."
            ),
            TokenRepaired repaired => Line(
                "token-repaired",
                repaired.Act switch
                {
                    RepairAct.Retry => "Quản trị cho chạy lại bước gặp trục trặc.",
                    RepairAct.Skip => "Quản trị cho bỏ qua bước gặp trục trặc.",
                    RepairAct.Move => $"Quản trị chuyển hồ sơ sang bước “{StepName(repaired.To)}”.",
                },
                repaired.Act switch
                {
                    RepairAct.Retry => "An administrator retried the failed step.",
                    RepairAct.Skip => "An administrator skipped the failed step.",
                    RepairAct.Move => $"An administrator moved the case to “{StepName(repaired.To)}”.",
                },
                repaired.Reason
            ),
            AccessListChanged changed => changed.In.FirstOrDefault(row => row.As == AccessGrant.Asked)
                is { Until: { } until } access
                ? Line(
                    "circle-changed",
                    $"{access.Name} được biết hồ sơ đến {LastDay(until).Print()}.",
                    $"{access.Name} has access to the case until {LastDay(until).Print()}.",
                    access.Why
                )
                : null,
            ClassEased => Line(
                "class-eased",
                "Hồ sơ không còn hạn chế người biết.",
                "The case is no longer restricted."
            ),
            CaseMigrated migrated => Line(
                "case-migrated",
                $"Chuyển hồ sơ sang phiên bản {migrated.ToVersion} của quy trình.{ReplacedSteps(migrated)}",
                $"Moved the case to version {migrated.ToVersion} of the procedure.{ReplacedSteps(migrated)}",
                migrated.Reason
            ),
            MigrationUndone undone => Line(
                "migration-undone",
                $"Đưa hồ sơ trở lại phiên bản {undone.ToVersion} của quy trình như trước khi chuyển.",
                $"Reverted the case to version {undone.ToVersion} of the procedure.",
                undone.Reason
            ),
            _ => null,
        };

    private HistoryLineView? DescribeCampaignEvent(CaseEvent @event) =>
        @event switch
        {
            ScopeAdjusted adjusted => Line(
                "scope-adjusted",
                $"Phạm vi: {string.Join("; ", adjusted.Changes.Select(change => DescribeScope(change).Vi))}.",
                $"Scope: {string.Join("; ", adjusted.Changes.Select(change => DescribeScope(change).En))}.",
                null,
                adjusted.Step
            ),
            MilestoneMoved moved => Line(
                "milestone-moved",
                $"Dời mốc “{moved.Label.Vi}” từ {moved.From.Print()} đến {moved.To.Print()}.",
                $"Moved “{moved.Label.En}” from {moved.From.Print()} to {moved.To.Print()}.",
                moved.Reason,
                moved.Step
            ),
            AskingEnded { Answered: false, Discarded: false } ended => Line(
                "asking-ended",
                "Không lấy ý kiến nữa; các hồ sơ đã mở kết thúc.",
                "The consultation was stopped and its cases were closed.",
                null,
                ended.Step
            ),
            AnswersClosed closed => Line(
                "answers-closed",
                $"Đã tổng hợp ngày {closed.On.Print()}, không nhận thêm ý kiến.",
                $"Responses were summarised on {closed.On.Print()}; no more are accepted."
            ),
            CaseAdopted adopted => Line(
                "case-adopted",
                $"Hồ sơ được tính vào đợt “{adopted.Campaign.Name}”.",
                $"The case now counts in “{adopted.Campaign.Name}”."
            ),
            CampaignLeft left => Line(
                "campaign-left",
                $"Hồ sơ không còn tính vào đợt “{left.Name}”, và vẫn được làm tiếp.",
                $"The case no longer counts in “{left.Name}”, and goes on."
            ),
            CampaignChanged changed => Line(
                "campaign-changed",
                $"Đợt “{changed.Name}” đổi hạn các mốc.",
                $"The deadlines for “{changed.Name}” were changed.",
                changed.Reason
            ),
            _ => null,
        };

    /// <summary>Returns the last day of access. If access ends at midnight, that is the day before.</summary>
    private static DateOnly LastDay(Instant until) => new Instant(until.Milliseconds - 1).Day;

    /// <summary>Describes a change of scope: who was added or removed, why, from which day and by which paper.</summary>
    private static Text DescribeScope(ScopeChange change)
    {
        var ground = ScopeGrounds.NameOf(change.Ground);
        var paper = change.DocumentNo is { } number ? $", {number}" : "";
        return new(
            $"{(change.Added ? "thêm" : "bớt")} {change.Name} ({ground.Vi.ToLowerInvariant()}, từ {change.On.Print()}{paper})",
            $"{change.Name} {(change.Added ? "added" : "removed")} ({ground.En.ToLowerInvariant()}, since {change.On.Print()}{paper})"
        );
    }

    /// <summary>Returns the version on which the case runs after this event; null if it does not change.</summary>
    internal static string? VersionIn(CaseEvent @event) =>
        @event switch
        {
            CaseOpened opened => opened.DefinitionVersion,
            CaseMigrated migrated => migrated.To,
            MigrationUndone undone => undone.To,
            _ => null,
        };

    private string ReplacedSteps(CaseMigrated migrated)
    {
        if (migrated.Mapping.IsEmpty)
            return "";
        var before = findVersion(migrated.From);
        var pairs = string.Join(
            ", ",
            migrated.Mapping.Select(pair => $"“{Name(before, pair.Key)}” → “{Name(definition, pair.Value)}”")
        );
        return context.Say($" Bước thay thế: {pairs}.", $" Steps replaced: {pairs}.");

        string Name(Definition? of, string step) =>
            of?.Nodes.GetValueOrDefault(step) is { } node ? context.Say(node.Label) : step;
    }

    private HistoryLineView Line(string kind, string vi, string en, string? note = null, string? step = null) =>
        new(kind, context.Say(vi, en), note.NullIfBlank(), step);

    private HistoryLineView? DescribeNewTask(WorkItem item) =>
        item.Assignees.IsEmpty
            ? null
            : Line(
                "work-item-opened",
                $"Việc “{StepName(item.Step)}” chuyển đến {AssigneeNames(item.Assignees)}.",
                $"“{StepName(item.Step)}” was assigned to {AssigneeNames(item.Assignees)}.",
                null,
                item.Step
            );

    private HistoryLineView DescribeCompletion(WorkItemCompleted done)
    {
        var outcome = (definition.Nodes.GetValueOrDefault(done.Step) as HumanStep)?.Outcome(done.Outcome)?.Label
            ?? new Text(done.Outcome);
        var vi = $"{StepName(done.Step)}: {outcome.Vi}";
        var en = $"{StepName(done.Step)}: {outcome.En}";
        if (done.Explanation is { } words)
            (vi, en) = ($"{vi}. {words.Vi.TrimEnd('.')}", $"{en}. {words.En.TrimEnd('.')}");
        if (done is { ReturnTo: { } to, Next: null })
            (vi, en) = ($"{vi}, trở lại bước “{StepName(to)}”", $"{en}, returned to “{StepName(to)}”");
        if (done.How == Holder.OnBehalf)
            (vi, en) = ($"{vi} (nhập thay)", $"{en} (entered on someone's behalf)");
        if (done.PaperAuthor is { } author)
            (vi, en) = ($"{vi} (nhập từ giấy; {author.Name} làm)", $"{en} (entered from paper; done by {author.Name})");
        if (done.Sitting is { } sitting)
            (vi, en) = ($"{vi}, tại hội nghị {sitting.Number}", $"{en}, at sitting {sitting.Number}");
        if (done.OnSheet)
            (vi, en) = (
                $"{vi}, theo phiếu chung ngày {done.On.Print()}",
                $"{en}, on the shared sheet dated {done.On.Print()}"
            );
        return Line("work-item-completed", vi + ".", en + ".", done.Comment, done.Step);
    }

    private HistoryLineView DescribeSentData(DataSent sent)
    {
        var fields = string.Concat(sent.Fields.Select(field => $", {context.Say(field.Label)}"));
        return Line(
            "data-sent",
            $"{StepName(sent.Step)}: xếp gửi sang hệ thống khác (số hồ sơ{fields}).",
            $"{StepName(sent.Step)}: queued for another system (case number{fields}).",
            null,
            sent.Step
        );
    }

    private HistoryLineView DescribeCorrection(StepCorrected corrected)
    {
        var changes = FormChanges.Describe(corrected, definition, seesPrivate: false, context);
        var what = string.Concat(changes.Select(change => $" {change.Label}: {change.Was} → {change.Now}."));
        var proposer = corrected.ProposedBy is { } name
            ? context.Say($" theo đề nghị của {name}", $" as proposed by {name}")
            : "";
        var step = StepName(corrected.Step);
        return Line(
            "step-corrected",
            $"Đính chính “{step}”{proposer}.{what}",
            $"Corrected “{step}”{proposer}.{what}",
            corrected.Reason,
            corrected.Step
        );
    }

    private Text PartName(PartVoided voided) =>
        (definition.Nodes.GetValueOrDefault(voided.Step) as HumanStep)?.Outcome(voided.Part)?.Label
        ?? new Text(voided.Part);

    private HistoryLineView DescribeAssignment(WorkItemAssigned assigned, CaseEntry entry)
    {
        var step = StepName(stepByTask.GetValueOrDefault(assigned.WorkItem));
        var (vi, en) = assigned.Act switch
        {
            "claimed" => ($"{entry.PersonName} nhận việc “{step}”.", $"{entry.PersonName} claimed “{step}”."),
            "released" => DescribeRelease(assigned, step, entry),
            "delegated" => (
                $"Giao việc “{step}” cho {AssigneeNames(assigned.Assignees)} làm giúp.",
                $"“{step}” was delegated to {AssigneeNames(assigned.Assignees)}."
            ),
            "reassigned" => (
                $"Giao lại việc “{step}” cho {AssigneeNames(assigned.Assignees)}.",
                $"“{step}” was reassigned to {AssigneeNames(assigned.Assignees)}."
            ),
            _ => (
                $"Việc “{step}” nay do {AssigneeNames(assigned.Assignees)} xử lý.",
                $"“{step}” is now assigned to {AssigneeNames(assigned.Assignees)}."
            ),
        };
        return Line("work-item-assigned", vi, en, assigned.Reason, stepByTask.GetValueOrDefault(assigned.WorkItem));
    }

    /// <summary>
    /// Describes a release. Claimed work goes back to the queue. Delegated work goes back to the person who delegated it, who may also take
    /// it back.
    /// </summary>
    private static (string, string) DescribeRelease(WorkItemAssigned released, string step, CaseEntry entry)
    {
        var actor = entry.PersonName;
        if (released.ClaimedBy is not { } holder)
            return ($"{actor} trả việc “{step}” về hàng đợi.", $"{actor} released “{step}” to the queue.");
        if (holder == entry.Person)
            return ($"{actor} lấy lại việc “{step}”.", $"{actor} reclaimed “{step}”.");
        return released.Assignees.FirstOrDefault(assignee => assignee.Person == holder) is { Name: var name }
            ? ($"{actor} trả lại việc “{step}” cho {name}.", $"{actor} handed “{step}” back to {name}.")
            : ($"{actor} trả lại việc “{step}”.", $"{actor} handed back “{step}”.");
    }

    private HistoryLineView DescribeTicks(params DossierTicked[] ticked)
    {
        var codes = string.Join(", ", ticked.Select(tick => tick.Code));
        var name =
            ticked.Length > 1
                ? new Text($"{ticked.Length} giấy tờ", Plural.Format(ticked.Length, "paper"))
                : definition.DossierLine(codes)?.Name ?? new Text(codes);
        var state = CaseLabels.Dossier(ticked[0].Line, context);
        var date = ticked[0].Line.PaperDate is { } day
            ? context.Say($", ngày {day.Print()}", $", dated {day.Print()}")
            : "";
        return Line("dossier-ticked", $"{name.Vi} ({codes}): {state}{date}.", $"{name.En} ({codes}): {state}{date}.");
    }

    private Text NameOf(PaperLine line) =>
        (line.Paper is null ? definition.DossierLine(line.Code)?.Name : null)
        ?? definition.Papers.FirstOrDefault(paper => paper.Code == line.Code)?.Name
        ?? new Text(line.Code);

    private HistoryLineView DescribeIssue(IssuedPaper paper)
    {
        var name = (definition.Nodes.GetValueOrDefault(paper.Step) as HumanStep)?.Issues?.Name ?? new Text(paper.Code);
        return Line(
            "paper-issued",
            $"Ban hành {name.Vi} số {paper.Number} ngày {paper.Date.Print()}.",
            $"Issued {name.En} no. {paper.Number}, dated {paper.Date.Print()}.",
            null,
            paper.Step
        );
    }

    private HistoryLineView? DescribeDeadlineChange(DeadlineChanged changed)
    {
        var deadline = changed.Deadline;
        var keepsDay = dueByDeadline.GetValueOrDefault(deadline.Id) == deadline.Due;
        dueByDeadline[deadline.Id] = deadline.Due;
        // a step that returned to itself, or continued with its next part, keeps its deadline
        if (changed.Change == "kept")
            return null;
        // a step's internal deadline starts with the step, so its start needs no line
        if (changed.Change == "started" && !deadline.IsSpan && !deadline.Statutory)
            return deadline.IsWait ? DescribeWait(deadline) : null;
        var name = DeadlineName(deadline.Of);
        var due = deadline.Due.Print();
        var (vi, en) = changed.Change switch
        {
            "started" => (
                $"Bắt đầu tính thời hạn “{name}”: hạn {due} ({deadline.Explanation.Vi})",
                $"The deadline for “{name}” was set to {due} ({deadline.Explanation.En})"
            ),
            "restarted" => (
                $"Tính lại thời hạn “{name}” từ đầu: hạn {due} ({deadline.Explanation.Vi})",
                $"The deadline for “{name}” was reset to {due} ({deadline.Explanation.En})"
            ),
            "rested" when deadline.Length is null || deadline.KeepsItsDay => (
                $"Thời hạn “{name}” tạm dừng, vẫn là ngày {due}",
                $"The deadline for “{name}” was paused and remains {due}"
            ),
            "rested" when deadline.RestingWith < 0 => (
                $"Thời hạn “{name}” tạm dừng, đã quá hạn {-deadline.RestingWith} ngày làm việc",
                $"The deadline for “{name}” was paused, {Plural.Format(-deadline.RestingWith ?? 0, "working day")} overdue"
            ),
            "rested" => (
                $"Thời hạn “{name}” tạm dừng, còn {deadline.RestingWith} ngày làm việc",
                $"The deadline for “{name}” was paused with {Plural.Format(deadline.RestingWith ?? 0, "working day")} left"
            ),
            "resumed" => (
                $"Thời hạn “{name}” chạy tiếp: hạn {due}",
                $"The deadline for “{name}” was resumed: due {due}"
            ),
            "migrated" when keepsDay => (
                $"“{name}” theo thời hạn và lịch nhắc của phiên bản mới: hạn {due}",
                $"“{name}” follows the new version's deadline and reminders: due {due}"
            ),
            "excused" => (
                $"“{name}” quá hạn sớm hơn chỉ vì quy định được sửa; đến hết hạn cũ {deadline.ExcusedUntil.Print()} không tính là chậm",
                $"“{name}” became overdue earlier only because a rule was corrected. The time up to the former due "
                    + $"date, {deadline.ExcusedUntil.Print()}, counts against nobody"
            ),
            "passed" => ($"“{name}” đã quá hạn {due}", $"“{name}” is overdue: it was due on {due}"),
            "reached" => ($"“{name}”: đã qua ngày {due}", $"“{name}”: {due} has passed"),
            "extended" => ($"Gia hạn “{name}” đến {due}", $"“{name}” was extended to {due}"),
            _ => (
                $"Hạn của “{name}” nay là {due} ({deadline.Explanation.Vi})",
                $"“{name}” is now due {due} ({deadline.Explanation.En})"
            ),
        };
        return Line("deadline-changed", vi + ".", en + ".", changed.Reason);
    }

    private HistoryLineView DescribeWait(Deadline deadline) =>
        Line(
            "deadline-changed",
            $"{DeadlineName(deadline.Of)}: chờ đến {deadline.Due.Print()}.",
            $"{DeadlineName(deadline.Of)}: waiting until {deadline.Due.Print()}."
        );

    private HistoryLineView? DescribeDeadlineEnd(DeadlineEnded ended)
    {
        var name = DeadlineName(ended.Of);
        if (ended.IsExcused)
            return Line(
                "deadline-ended",
                $"“{name}” xong sau hạn đã sửa nhưng trong hạn cũ, nên không tính là chậm.",
                $"“{name}” was completed after the corrected due date but within the former one, so it does not count as late."
            );
        if (ended.LateDays > 0)
            return Line(
                "deadline-ended",
                $"“{name}” xong sau hạn {ended.LateDays} ngày làm việc.",
                $"“{name}” was completed {Plural.Format(ended.LateDays, "working day")} late.",
                ended.BreachReason
            );
        return ended.On is { } on && definition.Spans.Any(span => span.Id == ended.Of)
            ? Line(
                "deadline-ended",
                $"“{name}” xong đúng hạn ngày {on.Print()}.",
                $"“{name}” was completed on time on {on.Print()}."
            )
            : null;
    }

    private HistoryLineView? DescribeReminder(Reminded reminded)
    {
        var name = DeadlineName(reminded.Of);
        if (reminded.To.IsEmpty)
            return Line(
                "reminded",
                $"Không gửi được lời nhắc hạn “{name}”: không ai giữ chức vụ của người nhận.",
                $"No reminder was sent for “{name}” because the recipient's post is vacant."
            );
        var note = reminded.Note?.In(context.Language);
        return reminded.DaysLeft < 0
            ? Line(
                "reminded",
                $"Nhắc việc quá hạn “{name}” tới {RecipientNames(reminded.To)}.",
                $"Reminded {RecipientNames(reminded.To)} that “{name}” is overdue.",
                note
            )
            : Line(
                "reminded",
                $"Nhắc hạn “{name}” ({reminded.Due.Print()}) tới {RecipientNames(reminded.To)}.",
                $"Reminded {RecipientNames(reminded.To)} about “{name}”, due {reminded.Due.Print()}.",
                note
            );
    }

    private HistoryLineView DescribeFinish(CaseFinished finished)
    {
        var label = definition
            .Nodes.Values.OfType<FinishNode>()
            .FirstOrDefault(node => node.Result == finished.Outcome)
            ?.Label
            ?? PeriodEnds.NameOf(finished.Outcome)
            ?? (finished.Withdrawn ? new Text("đã rút", "withdrawn") : new Text(finished.Outcome));
        return Line("case-finished", $"Kết thúc hồ sơ: {label.Vi}.", $"Case closed: {label.En}.");
    }

    private string StepName(string? step) =>
        step is not null && definition.Nodes.GetValueOrDefault(step) is { } node ? context.Say(node.Label) : step ?? "";

    private string DeadlineName(string of) =>
        definition.Spans.FirstOrDefault(span => span.Id == of) is { } span ? context.Say(span.Name) : StepName(of);

    private string Organisation(OrganisationId id) => AtEntry.OrganisationName(id);

    private string AssigneeNames(ImmutableArray<Assignee> people) =>
        string.Join(", ", people.Select(assignee => $"{assignee.Name} ({context.RoleInSentence(assignee.Role)})"));

    private static string RecipientNames(ImmutableArray<Recipient> people) =>
        string.Join(", ", people.Select(recipient => recipient.Name).Distinct());
}
