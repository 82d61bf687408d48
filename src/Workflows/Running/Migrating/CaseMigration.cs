using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Migrates a running case to another version of its procedure, deliberately and with a reason. The run's definition is
/// the new one. A work item continues if its step still exists. Otherwise the mapping names the step that replaces it.
/// Deadlines that are configured differently are recounted. <see cref="MigrationObstacles"/> says which cases must stay.
/// </summary>
internal sealed class CaseMigration(Run run) : RunPart(run)
{
    internal Decision Migrate(MigrateCase migrate)
    {
        RefuseUnless(By.Administrator, Refusal.NotAllowed);
        RequireReason(migrate.Reason);
        if (Definition.VersionId != migrate.Version || Definition.Id != State.Procedure)
            throw new InvalidOperationException("Migrating a case requires the target definition.");
        if (State.DefinitionVersion == migrate.Version)
            return Accept(Nothing);
        RefuseUnless(State.DefinitionVersion == migrate.From.VersionId, Refusal.StaleVersion);

        var obstacles = new MigrationObstacles(Run, migrate);
        if (obstacles.FindSecretObstacle() is { } secretObstacle)
            return Decision.Refuse(secretObstacle);
        var places = State
            .Tokens.Values.Select(token => token.Node)
            .Concat(State.Scopes.Values.Select(scope => scope.Fork))
            .Distinct()
            .ToImmutableSortedDictionary(node => node, node => PlaceOf(node, migrate), StringComparer.Ordinal);
        if (obstacles.FindObstacle() is { } obstacle)
            return Decision.Refuse(obstacle);

        var deadlinesBefore = State.Deadlines;
        // a case that has already been opened to everybody does not become secret again
        var isDeclassified = State.Class < migrate.From.Class;
        var changedNodes = NodeSources.ChangedNodeIds(migrate.From, Definition);
        Emit(
            new CaseMigrated(
                State.DefinitionVersion,
                Definition.VersionId,
                Definition.Version,
                migrate.Reason.Trim(),
                places.Where(pair => pair.Key != pair.Value).ToImmutableSortedDictionary(StringComparer.Ordinal),
                Definition.Class > State.Class && !isDeclassified ? Definition.Class : State.Class,
                [.. Definition.Dossier.Select(line => line.Code).Where(code => !State.Dossier.ContainsKey(code))],
                [
                    .. State
                        .Dossier.Where(line =>
                            line.Value.State == DossierState.None && Definition.DossierLine(line.Key) is null
                        )
                        .Select(line => line.Key),
                ]
            )
            {
                HasCircle = Definition.HasCircle && !isDeclassified,
                Redrawn = changedNodes,
            }
        );
        foreach (var token in State.Tokens.Values)
            MigrateToken(token, places[token.Node], !changedNodes.Contains(token.Node), migrate.Reason);
        MigrateOtherDeadlines(migrate);
        if (migrate.IsCorrection)
            Run.Deadlines.ExcuseNewDelays();
        foreach (var deadline in DeadlinesMovedSince(deadlinesBefore))
            Run.DeadlineMigration.NotifyAssignees(deadline, deadlinesBefore[deadline.Id].Due);
        if (State.Status == CaseStatus.Running)
            Run.Settle();
        if (
            changedNodes.IsEmpty
            && State.Dossier.Keys.SequenceEqual(Run.Before!.Dossier.Keys)
            && State.Class == Run.Before.Class
        )
            Run.TakingBack.PreserveUndo();
        return Accept(Nothing);
    }

    /// <summary>Migrates the deadlines that belong to no open task. In a suspended case, new deadlines start paused.</summary>
    private void MigrateOtherDeadlines(MigrateCase migrate)
    {
        foreach (var paused in State.Deadlines.Values.Where(deadline => deadline.AwaitsSupplement))
        {
            if (Definition.Nodes.GetValueOrDefault(paused.Of) is HumanStep step)
                Run.DeadlineMigration.MigrateDeadline(paused, step, migrate.Reason);
            else
                Run.Deadlines.Cancel(paused);
        }
        Run.DeadlineMigration.MigrateSpans(migrate.Reason);
        if (State.Suspension is { } suspension)
            foreach (var deadline in State.Deadlines.Values.Where(DeadlineMigration.IsRunning))
                Emit(new DeadlineChanged(Run.Counting.Pause(deadline, suspension.At.Day), "rested", migrate.Reason));
    }

    private IEnumerable<Deadline> DeadlinesMovedSince(ImmutableSortedDictionary<int, Deadline> before) =>
        State
            .Deadlines.Values.Where(DeadlineMigration.IsRunning)
            .Where(deadline => before.TryGetValue(deadline.Id, out var earlier) && earlier.Due != deadline.Due);

    internal Decision UndoMigration(UndoMigration undo)
    {
        RefuseUnless(By.Administrator, Refusal.NotAllowed);
        RequireReason(undo.Reason);
        RefuseUnless(
            State.Migration is not null,
            new Refusal(
                "acted-since",
                "Hồ sơ đã được xử lý tiếp theo phiên bản mới nên không trả về phiên bản trước được.",
                "Someone has worked on this case in the new version, so it cannot return to the previous one."
            )
        );
        if (Definition.VersionId != State.Migration!.From)
            throw new InvalidOperationException("Undoing a migration requires the original definition.");
        var entry = State.Migration.Entry;
        var deadlinesBefore = State.Deadlines;
        Emit(
            new MigrationUndone(
                State.DefinitionVersion,
                State.Migration.From,
                Definition.Version,
                undo.Reason.Trim(),
                Facts.StateBefore(entry)
            )
        );
        Run.DeadlineMigration.UpdateReminderSchedules();
        // notices that still wait for the morning email are dropped; whoever has read about the new date is notified that
        // the old one applies
        foreach (var deadline in DeadlinesMovedSince(deadlinesBefore))
            Run.DeadlineMigration.NotifyAssignees(
                deadline,
                deadlinesBefore[deadline.Id].Due,
                Facts.NoticeReaders(entry)
            );
        Run.TakingBack.PreserveUndo();
        return Accept(Nothing);
    }

    /// <summary>
    /// Returns the node of the new workflow at which a token waits: the mapped node, or else the same node if it can hold the token.
    /// </summary>
    private string PlaceOf(string node, MigrateCase migrate)
    {
        var place = migrate.Mapping.GetValueOrDefault(node, node);
        var name = migrate.From.Nodes.GetValueOrDefault(node)?.Label ?? new Text(node);
        var canHoldToken = Definition.Nodes.GetValueOrDefault(place) switch
        {
            { Holds: true } or FlowJoin or FlowFork => true,
            // any other node is accepted if it has forked (two lines from one port), or if a fault has parked the token
            // there
            { } other => State.Scopes.Values.Any(scope => scope.Fork == node)
                || State.Tokens.Values.Any(token => token.Node == node && token.Fault is not null)
                    && other is not UnknownNode,
            null => false,
        };
        var mappedStepNote =
            place == node
                ? (Vi: "", En: "")
                : (Vi: $" và cũng không có bước “{place}”", En: $" (“{place}” is also missing)");
        RefuseUnless(
            canHoldToken,
            Refusal.ForField(
                $"mapping.{node}",
                "step-vanished",
                new(
                    $"Hồ sơ đang ở bước “{name.Vi}”, phiên bản mới không còn bước này{mappedStepNote.Vi}. Đề nghị chọn bước thay thế.",
                    $"The case is at the step “{name.En}”, which is not in the new version{mappedStepNote.En}. "
                        + "Choose a replacement step."
                )
            )
        );
        // otherwise restricted content would become visible to others
        RefuseUnless(
            (migrate.From.Nodes.GetValueOrDefault(node) as HumanStep)?.Class.IsNeedToKnow() != true
                || (Definition[place] as HumanStep)?.Class.IsNeedToKnow() == true
                || Definition.Class.IsNeedToKnow(),
            Refusal.ForField(
                $"mapping.{node}",
                "step-less-secret",
                new(
                    $"Bước “{name.Vi}” chỉ người cần biết mới được xem; bước thay thế phải cùng mức bảo mật.",
                    $"“{name.En}” is restricted, so the replacement step must also be restricted."
                )
            )
        );
        return place;
    }

    /// <param name="isNodeUnchanged">the new version has not changed the token's node</param>
    private void MigrateToken(Token token, string place, bool isNodeUnchanged, string reason)
    {
        if (!State.Tokens.ContainsKey(token.Id))
            return;
        var item = State.WorkItems.Values.FirstOrDefault(workItem => workItem.Token == token.Id);
        if (token.Fault is not null)
        {
            if (place != token.Node)
                Emit(new TokenPlaced(token with { Node = place }));
        }
        // work that moves to a step which asks another system begins anew, so that the system is asked
        else if (item is not null && Definition[place] is HumanStep step && (!step.AsksSystem || place == item.Step))
        {
            if (place != token.Node)
                Emit(new TokenPlaced(token with { Node = place }));
            Run.Disturbances.MoveToVersion(item.Id, new(step, isNodeUnchanged, reason));
        }
        else if (place != token.Node || item is not null)
        {
            if (item is not null)
                Run.WorkItems.Close(item, reason);
            foreach (var deadline in State.Deadlines.Values.Where(deadline => deadline.Token == token.Id))
                Run.Deadlines.Cancel(deadline);
            Run.Move(token, place, token.From);
        }
        else if (
            Definition[place].WaitsUntil is { } until
            && State.Deadlines.Values.FirstOrDefault(deadline => deadline.IsWait && deadline.Token == token.Id)
                is { } waiting
            && until.Evaluate(Values()).Day is { } day
            && day != waiting.Due
        )
        {
            Emit(
                new DeadlineChanged(
                    waiting with
                    {
                        Due = day,
                        Next = Instant.StartOf(day),
                        Explanation = new($"Chờ đến ngày {day.Print()}", $"Waiting until {day.Print()}"),
                    },
                    "migrated",
                    reason
                )
            );
        }
    }
}
