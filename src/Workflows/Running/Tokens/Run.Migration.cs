using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Carries a running case over to another version of its procedure, on purpose and with a reason. The definition of the run is the new one. Work stays with the same
/// work item where its step is still drawn; where it vanished the mapping names the step that takes its place. Deadlines are counted again where the drawing gives another one.
/// </summary>
internal sealed partial class Run
{
    internal Decision Migrate(MigrateCase migrate)
    {
        RefuseUnless(by.Administrator, Refusal.NotAllowed);
        RequireReason(migrate.Reason);
        if (definition.VersionId != migrate.Version || definition.Id != State.Procedure)
            throw new InvalidOperationException("A case is carried over with the definition that it comes to.");
        if (State.DefinitionVersion == migrate.Version)
            return Accept(Nothing);
        RefuseUnless(State.DefinitionVersion == migrate.From.VersionId, Refusal.StaleVersion);

        var places = State
            .Tokens.Values.Select(token => token.Node)
            .Concat(State.Scopes.Values.Select(scope => scope.Fork))
            .Distinct()
            .ToImmutableSortedDictionary(node => node, node => PlaceOf(node, migrate), StringComparer.Ordinal);
        var due = State.Deadlines.ToImmutableDictionary(pair => pair.Key, pair => pair.Value.Due);
        // what everybody has read is no secret again
        var isEased = State.Class < migrate.From.Class;
        var redrawn = DrawnNodes.Redrawn(migrate.From, definition);
        Emit(
            new CaseMigrated(
                State.DefinitionVersion,
                definition.VersionId,
                definition.Version,
                migrate.Reason.Trim(),
                places.Where(pair => pair.Key != pair.Value).ToImmutableSortedDictionary(StringComparer.Ordinal),
                definition.Class > State.Class && !isEased ? definition.Class : State.Class,
                [.. definition.Dossier.Select(line => line.Code).Where(code => !State.Dossier.ContainsKey(code))],
                [
                    .. State
                        .Dossier.Where(line =>
                            line.Value.State == DossierState.None && definition.DossierLine(line.Key) is null
                        )
                        .Select(line => line.Key),
                ]
            )
            {
                HasCircle = definition.HasCircle && !isEased,
                Redrawn = redrawn,
            }
        );
        foreach (var token in State.Tokens.Values)
            CarryOver(token, places[token.Node], !redrawn.Contains(token.Node), migrate.Reason);
        foreach (var asked in State.Deadlines.Values.Where(one => one.AwaitsSupplement))
        {
            if (
                definition.Nodes.GetValueOrDefault(migrate.Mapping.GetValueOrDefault(asked.Of, asked.Of))
                is HumanStep asker
            )
                CarryDeadlineOver(asked, asker, migrate.Reason);
            else
                End(asked, null, null);
        }
        CarrySpansOver(migrate.Reason);
        if (State.Suspension is { } halt)
            foreach (
                var begun in State.Deadlines.Values.Where(one =>
                    one is { IsWait: false, RestingWith: null, Reminder: null }
                )
            )
                Emit(new DeadlineChanged(Rested(begun, halt.At.Day), "rested", migrate.Reason));
        foreach (
            var late in State.Deadlines.Values.Where(one =>
                IsTold(one) && due.TryGetValue(one.Id, out var was) && was != one.Due
            )
        )
            TellHandlers(late, due[late.Id]);
        if (State.Status == CaseStatus.Running)
            Settle();
        if (redrawn.IsEmpty && State.Dossier.Keys.SequenceEqual(before!.Dossier.Keys) && State.Class == before.Class)
            KeepTakeBack();
        return Accept(Nothing);
    }

    internal Decision UndoMigration(UndoMigration undo)
    {
        RefuseUnless(by.Administrator, Refusal.NotAllowed);
        RequireReason(undo.Reason);
        RefuseUnless(
            State.Migration is not null,
            new Refusal(
                "acted-since",
                "Hồ sơ đã được xử lý tiếp theo phiên bản mới nên không trả về phiên bản trước được.",
                "Somebody has acted in the case since it was carried over; it cannot go back to the version before."
            )
        );
        if (definition.VersionId != State.Migration!.From)
            throw new InvalidOperationException("A case goes back with the definition that it came from.");
        var (entry, withdrawn) = (
            State.Migration.Entry,
            State.Deadlines.ToImmutableDictionary(pair => pair.Key, pair => pair.Value.Due)
        );
        Emit(
            new MigrationUndone(
                State.DefinitionVersion,
                State.Migration.From,
                definition.Version,
                undo.Reason.Trim(),
                facts.StateBefore(entry)
            )
        );
        // what still waits for the morning goes to nobody; who has read of another day is told that the old one holds
        foreach (
            var back in State.Deadlines.Values.Where(one =>
                IsTold(one) && withdrawn.TryGetValue(one.Id, out var was) && was != one.Due
            )
        )
            TellHandlers(back, withdrawn[back.Id], facts.NoticeReaders(entry));
        KeepTakeBack();
        return Accept(Nothing);
    }

    /// <summary>Where what waits at a node waits in the new drawing: what the mapping says, else the same node when it can hold it.</summary>
    private string PlaceOf(string node, MigrateCase migrate)
    {
        var place = migrate.Mapping.GetValueOrDefault(node, node);
        var name = migrate.From.Nodes.GetValueOrDefault(node)?.Label ?? new Text(node);
        var holds = definition.Nodes.GetValueOrDefault(place) switch
        {
            { Holds: true } or FlowJoin or FlowFork => true,
            // what forked by two lines of a port, or parked where the drawing led nowhere
            { } other => State.Scopes.Values.Any(scope => scope.Fork == node)
                || State.Tokens.Values.Any(token => token.Node == node && token.Fault is not null)
                    && other is not UnknownNode,
            null => false,
        };
        RefuseUnless(
            holds,
            Refusal.At(
                $"mapping.{node}",
                "step-vanished",
                new(
                    $"Hồ sơ đang ở bước “{name.Vi}”, phiên bản mới không còn bước này{(place == node ? "" : $" và cũng không có bước “{place}”")}. Đề nghị chọn bước thay thế.",
                    $"The case is at the step “{name.En}”, which the new version no longer has{(place == node ? "" : $", nor “{place}”")}. Choose the step that takes its place."
                )
            )
        );
        // what was shown to a circle alone would lie open
        RefuseUnless(
            (migrate.From.Nodes.GetValueOrDefault(node) as HumanStep)?.Class.IsNeedToKnow() != true
                || (definition[place] as HumanStep)?.Class.IsNeedToKnow() == true
                || definition.Class.IsNeedToKnow(),
            Refusal.At(
                $"mapping.{node}",
                "step-less-secret",
                new(
                    $"Bước “{name.Vi}” chỉ người cần biết mới được xem; bước thay thế phải cùng mức bảo mật.",
                    $"“{name.En}” is need-to-know; the step that takes its place must be, too."
                )
            )
        );
        return place;
    }

    /// <param name="isSame">the new version has not changed the token's node</param>
    private void CarryOver(Token token, string place, bool isSame, string reason)
    {
        if (!State.Tokens.ContainsKey(token.Id))
            return;
        var item = State.WorkItems.Values.FirstOrDefault(one => one.Token == token.Id);
        if (token.Fault is not null)
        {
            if (place != token.Node)
                Emit(new TokenPlaced(token with { Node = place }));
        }
        // work that moves to a step which asks another system begins anew, so that the system is asked
        else if (
            item is not null
            && definition[place] is HumanStep step
            && (step is not AskSystemStep || place == item.Step)
        )
        {
            if (place != token.Node)
                Emit(new TokenPlaced(token with { Node = place }));
            Redraw(item, step, isSame && place == item.Step);
            foreach (
                var mail in State.Deadlines.Values.Where(one =>
                    one.WorkItem == item.Id
                    && one.Reminder is { } named
                    && named != Deadline.Review
                    && named != WrittenRound.Closing
                    && !(isSame && named == Deadline.ByItself)
                    && step.Reminders.All(drawn => drawn.Id != named.Split(':')[0])
                )
            )
                End(mail, null, null);
            if (item.Deadline is { } id && State.Deadlines.TryGetValue(id, out var own))
                CarryDeadlineOver(own, step, reason);
            else
                StartDeadlineOf(item.Id, step);
        }
        else if (place != token.Node || item is not null)
        {
            if (item is not null)
                CloseItem(item, reason);
            foreach (var deadline in State.Deadlines.Values.Where(one => one.Token == token.Id))
                End(deadline, null, null);
            Move(token, place, token.From);
        }
        else if (
            definition[place] is WaitStep wait
            && State.Deadlines.Values.FirstOrDefault(one => one.IsWait && one.Token == token.Id) is { } waiting
            && wait.Until.Of(Values()).Day is { } day
            && day != waiting.Due
        )
        {
            Emit(
                new DeadlineChanged(
                    waiting with
                    {
                        Due = day,
                        Next = Instant.StartOf(day),
                        Explanation = new($"Chờ đến ngày {day:dd/MM/yyyy}", $"Waits until {day:dd/MM/yyyy}"),
                    },
                    "migrated",
                    reason
                )
            );
        }
    }

    /// <summary>It is the same piece of work, and what was saved stays. Whoever has the form of a changed step open is told that it changed.</summary>
    private void Redraw(WorkItem item, HumanStep step, bool isSame)
    {
        var token = State.Tokens[item.Token];
        var isOwnStep = step.Id == item.Step;
        if (
            item.InWriting is not null
            && !(
                isOwnStep
                && step.Voters is not null
                && WaitingVote.MayBeOpen(State, step, VoteSheetFields.WrittenOpinion)
            )
        )
        {
            EndClosingOf(item);
            item = item with { InWriting = null };
            Emit(
                new WrittenRoundChanged(
                    item,
                    new(
                        "Thôi xin ý kiến bằng văn bản: phiên bản mới của quy trình không còn việc biểu quyết này.",
                        "Stopped asking in writing: the new version of the procedure does not have this vote."
                    )
                )
            );
        }
        if (item.Pending is { } sheet && !(isOwnStep && step.IsConfirmed))
        {
            const string Reason = "Phiên bản mới của quy trình đã thay đổi bước này.";
            Emit(
                new SheetDisputed(item.Id, default, Reason, sheet.First, new(item.Step, by.Name, Reason, now))
                {
                    Unconfirmed = JsonElement.Parse(sheet.Data),
                }
            );
            item = State.WorkItems[item.Id];
        }

        var isGivenByName = item.Assignees.Any(holder =>
            holder.How == Holder.Colleague && facts.HasAccount(holder.Person)
        );
        var staysWithHolders = item.Pending is not null || item.InWriting is not null || isOwnStep && isGivenByName;
        var assignees = staysWithHolders ? item.Assignees : Assignees(step, token);
        // work that was lent stays with the borrower while its lender has it
        var staysClaimed = assignees.Any(holder => holder.Person == (item.DelegatedBy ?? item.ClaimedBy));
        var redrawn = item with
        {
            Step = step.Id,
            Version = isSame ? item.Version : item.Version + 1,
            Assignees = staysClaimed && item.DelegatedBy is not null ? item.Assignees : assignees,
            ClaimedBy = staysClaimed ? item.ClaimedBy : null,
            DelegatedBy = staysClaimed ? item.DelegatedBy : null,
            Bodies = isSame ? item.Bodies : BodiesFor(step),
            Part = step.Part(item.Part)?.Id,
            Together = item.InWriting is null ? RowOf(step, token, item.Together) : null,
        };
        Emit(new WorkItemRedrawn(redrawn, item.Step));
    }

    /// <summary>A deadline that is drawn as it was stays, with all its rests and extensions; another one is counted from the same start.</summary>
    private void CarryDeadlineOver(Deadline own, HumanStep step, string reason)
    {
        if (step.Deadline is not { } drawn)
        {
            End(own, null, null);
            return;
        }
        var values = Values();
        if (step.Part(own.WorkItem is { } id ? State.WorkItems.GetValueOrDefault(id)?.Part : null)?.Due is { } ofPart)
            drawn = drawn with { Rule = null, From = null, Due = ofPart };
        var start = (drawn.When.FirstOrDefault(start => start.When.Holds(values))?.From ?? drawn.From)?.Of(values).Day
            ?? own.Start;
        var length = drawn is { Rule: null, Due: null } ? drawn.LengthFor(values) : null;
        if (drawn is { Rule: null, Due: null } && length is null)
            End(own, null, null);
        else
            Change(
                own with
                {
                    Of = step.Id,
                    Statutory = drawn.Statutory,
                    Ladder = drawn.Ladder,
                    Remind = drawn.Remind,
                },
                own,
                drawn.Rule,
                drawn.Due?.Of(values).Day,
                start,
                reason,
                length
            );
    }

    private void CarrySpansOver(string reason)
    {
        foreach (var running in State.Deadlines.Values.Where(one => one is { IsSpan: true, Reminder: null }))
        {
            if (definition.Spans.FirstOrDefault(span => span.Id == running.Of) is { } drawn)
                Change(
                    running with
                    {
                        Statutory = drawn.Statutory,
                        Ladder = drawn.Ladder,
                    },
                    running,
                    drawn.Rule,
                    drawn.Due?.Of(Values()).Day,
                    drawn.From?.Of(Values()).Day ?? running.Start,
                    reason
                );
            else
                End(running, null, null);
        }
        // a span that is new in this version runs when it would have begun by now
        foreach (
            var span in definition.Spans.Where(span =>
                State.Deadlines.Values.All(one => !one.IsSpan || one.Of != span.Id)
            )
        )
            if (
                span.StartsAt is null
                    ? span.Until.All(step => !IsDone(step)) && !span.Until.IsEmpty
                    : State.Visits.TryGetValue(span.StartsAt, out var began)
                        && !began.Lapsed
                        && span.Until.All(step =>
                            !State.Visits.TryGetValue(step, out var ended) || ended.Number < began.Number
                        )
            )
                StartSpan(span, Values());
    }

    /// <param name="drawnLength">what the drawing itself says in place of a rule</param>
    private void Change(
        Deadline next,
        Deadline was,
        string? rule,
        DateOnly? fixedDay,
        DateOnly start,
        string reason,
        Duration? drawnLength = null
    )
    {
        if (fixedDay is { } day)
        {
            // drawn as before: a day that somebody has allowed since stays
            if (was.Length is not null || was.OriginalDue != day)
                next = next with
                {
                    Rule = null,
                    Length = null,
                    Start = start,
                    Due = day,
                    OriginalDue = day,
                    ExtendedBy = 0,
                    RestedFor = 0,
                    Explanation = new($"Hạn cố định {day:dd/MM/yyyy}", $"Fixed day {day:dd/MM/yyyy}"),
                };
        }
        else if (drawnLength is not null || rule is not null)
        {
            var length = drawnLength ?? RuleOn(rule!, start).Duration.Duration;
            var usual = was.Rule is { } before ? RuleOn(before, was.Start).Duration.Duration : was.Length;
            next = next with { Rule = rule };
            if (was.Length == usual)
                next = Count(next with { Start = start, Length = length });
            // Rests used to shorten the length itself: only what the rule gives more or less is added.
            else if (
                was.Length is { } own
                && usual is { Unit: DeadlineUnit.WorkingDays }
                && length.Unit == DeadlineUnit.WorkingDays
            )
                next = Count(
                    next with
                    {
                        Length = own with { Amount = Math.Max(1, own.Amount + length.Amount - usual.Amount) },
                    }
                );
            if (next.Due != was.Due)
                next = next with { OriginalDue = next.Due };
        }
        if (was.RestingWith is { } left)
            next = next with { RestingWith = left + Calendar.WorkingDaysBetween(was.Due, next.Due) };
        if (Same(next, was))
            return;
        next = next with { Passed = was.Passed && (next.RestingWith is { } rest ? rest < 0 : next.Due < Today) };
        Emit(
            new DeadlineChanged(
                next.RestingWith is not null ? next
                    : next.Due == was.Due && RemindsAlike(next, was) ? Schedule(next)
                    : Afresh(next),
                "migrated",
                reason
            )
        );
    }

    private static bool Same(Deadline a, Deadline b) =>
        (a.Of, a.Due, a.Start, a.Length, a.Rule, a.Statutory, a.RestingWith)
            == (b.Of, b.Due, b.Start, b.Length, b.Rule, b.Statutory, b.RestingWith)
        && RemindsAlike(a, b);

    private static bool RemindsAlike(Deadline a, Deadline b) =>
        a.Ladder == b.Ladder
        && (a.Remind is null) == (b.Remind is null)
        && (a.Remind ?? []).SequenceEqual(b.Remind ?? []);

    private static bool IsTold(Deadline deadline) => deadline is { Reminder: null, IsWait: false, RestingWith: null };

    /// <summary>One mail to those who handle it: the day changed without anybody having done anything in the case.</summary>
    /// <param name="readers">the new version was taken back: only these have read of its day</param>
    private void TellHandlers(Deadline deadline, DateOnly was, ImmutableHashSet<PersonId>? readers = null)
    {
        var item = deadline.WorkItem is { } id ? State.WorkItems.GetValueOrDefault(id) : null;
        var handlers = item is not null
            ? item.Assignees.Where(one => item.ClaimedBy is null || one.Person == item.ClaimedBy)
            : definition
                .Spans.FirstOrDefault(span => span.Id == deadline.Of)
                ?.Who.SelectMany(who => Assignees(who, null))
                ?? [];
        var name = definition.Spans.FirstOrDefault(span => span.Id == deadline.Of)?.Name
            ?? definition.Nodes.GetValueOrDefault(deadline.Of)?.Label
            ?? new Text(deadline.Of);
        ImmutableArray<Recipient> to =
        [
            .. handlers
                .Where(one => readers?.Contains(one.Person) != false)
                .DistinctBy(one => one.Person)
                .Select(one => new Recipient(one.Person, one.Name, "handler")),
        ];
        if (to.IsEmpty)
            return;
        if (readers is null)
            Emit(
                new NoticeSent(
                    deadline.Of,
                    to,
                    new(
                        $"Hồ sơ {State.Number}: hạn mới {deadline.Due:dd/MM/yyyy}",
                        $"Case {State.Number}: now due {deadline.Due:dd/MM/yyyy}"
                    ),
                    new(
                        $"Quy trình có phiên bản {definition.Version}. Hạn của “{name.Vi}” nay là {deadline.Due:dd/MM/yyyy} thay vì {was:dd/MM/yyyy} ({deadline.Explanation.Vi}).",
                        $"The procedure has version {definition.Version}. “{name.En}” is now due on {deadline.Due:dd/MM/yyyy} instead of {was:dd/MM/yyyy} ({deadline.Explanation.En})."
                    )
                )
            );
        else
            Emit(
                new NoticeSent(
                    deadline.Of,
                    to,
                    new(
                        $"Hồ sơ {State.Number}: hạn vẫn là {deadline.Due:dd/MM/yyyy}",
                        $"Case {State.Number}: still due {deadline.Due:dd/MM/yyyy}"
                    ),
                    new(
                        $"Phiên bản mới của quy trình đã được thu hồi. Hạn của “{name.Vi}” vẫn là {deadline.Due:dd/MM/yyyy}, không phải {was:dd/MM/yyyy}.",
                        $"The new version of the procedure was taken back. “{name.En}” is still due on {deadline.Due:dd/MM/yyyy}, not on {was:dd/MM/yyyy}."
                    )
                )
            );
    }
}
