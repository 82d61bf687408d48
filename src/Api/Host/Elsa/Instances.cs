using Procedures.Api.Application.Designing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Host.Elsa;

/// <summary>One visit of a token to a node: what Elsa calls an activity execution.</summary>
internal sealed record Execution(
    string Id,
    int Token,
    string Node,
    Instant StartedAt,
    Instant? CompletedAt,
    string Status,
    ImmutableArray<string> Outcomes
)
{
    public const string Running = "Running",
        Completed = "Completed",
        Canceled = "Canceled",
        Faulted = "Faulted";
}

/// <summary>
/// A case in Elsa's format, for the Studio page that watches it. It contains no names, forms or remarks, so an engineer sees where a case
/// is but not whom it is about. Restricted steps have already been removed from it.
/// </summary>
internal sealed class Instance
{
    private readonly CaseState state;
    private readonly Definition definition;
    private readonly string root;
    private readonly List<Execution> executions = [];
    private readonly List<JsonObject> journal = [];

    public Instance(FoundCase found, string root)
    {
        state = found.State;
        definition = found.Definition;
        this.root = root;
        Entries = found.Entries.Length;
        UpdatedAt = found.Entries.IsEmpty ? found.State.OpenedAt : found.Entries[^1].At;
        foreach (var entry in found.Entries)
            Replay(entry);
        for (var i = 0; i < executions.Count; i++)
            if (
                executions[i].Status == Execution.Running
                && state.Tokens.GetValueOrDefault(executions[i].Token)?.Fault is not null
            )
                executions[i] = executions[i] with { Status = Execution.Faulted };
    }

    public Instant UpdatedAt { get; }

    /// <summary>The number of entries that this viewer can see.</summary>
    public int Entries { get; }

    public IReadOnlyList<JsonObject> Journal => journal;

    private string Id => state.Id.ToString();

    public static (string Status, string SubStatus) ElsaStatusOf(CaseStatus status) =>
        status switch
        {
            CaseStatus.Running => ("Running", "Suspended"),
            CaseStatus.Suspended => ("Running", "Interrupted"),
            CaseStatus.Finished => ("Finished", "Finished"),
            CaseStatus.Withdrawn => ("Finished", "Cancelled"),
        };

    public static JsonObject Summary(InstanceRow row, int version)
    {
        var (elsaStatus, subStatus) = ElsaStatusOf(row.Status);
        return new()
        {
            ["id"] = row.Id.ToString(),
            ["definitionId"] = row.Procedure,
            ["definitionVersionId"] = row.DefinitionVersion,
            ["version"] = version,
            ["status"] = elsaStatus,
            ["subStatus"] = subStatus,
            ["correlationId"] = row.Number,
            ["name"] = row.Number,
            ["incidentCount"] = row.Faults,
            ["createdAt"] = row.OpenedAt.ToString(),
            ["updatedAt"] = row.UpdatedAt.ToString(),
            ["finishedAt"] = row.ClosedAt?.ToString(),
        };
    }

    public JsonObject Details()
    {
        var row = new InstanceRow(
            state.Id,
            state.Number,
            state.Procedure,
            state.DefinitionVersion,
            state.Status,
            state.Faults.Count(),
            state.OpenedAt,
            state.ClosedAt,
            UpdatedAt
        );
        var details = Summary(row, definition.Version);
        details["parentWorkflowInstanceId"] = null;
        details["isExecuting"] = false;
        details["isSystem"] = false;
        details["workflowState"] = State();
        return details;
    }

    public JsonObject ExecutionState() =>
        new()
        {
            ["status"] = ElsaStatusOf(state.Status).Status,
            ["subStatus"] = ElsaStatusOf(state.Status).SubStatus,
            ["workflowSubStatus"] = ElsaStatusOf(state.Status).SubStatus,
            ["updatedAt"] = UpdatedAt.ToString(),
        };

    /// <summary>Returns the executions of one node, or of all nodes. The flowchart itself also counts as a node.</summary>
    public IEnumerable<JsonObject> Records(string? nodeId, bool withDetails) =>
        nodeId == root
            ? [RecordOf(RootExecution, withDetails)]
            : executions
                .Where(execution => nodeId is null || NodeIdOf(execution.Node) == nodeId)
                .Select(execution => RecordOf(execution, withDetails));

    public JsonObject? Record(string id) =>
        executions.Append(RootExecution).FirstOrDefault(execution => execution.Id == id) is { } found
            ? RecordOf(found, withDetails: true)
            : null;

    public IEnumerable<JsonObject> Stats(IReadOnlyCollection<string>? nodeIds) =>
        executions
            .GroupBy(execution => execution.Node)
            .Where(group => nodeIds is not { Count: > 0 } || nodeIds.Contains(NodeIdOf(group.Key)))
            .Select(group => new JsonObject
            {
                ["activityId"] = group.Key,
                ["activityNodeId"] = NodeIdOf(group.Key),
                ["startedCount"] = group.Count(),
                ["completedCount"] = group.Count(execution =>
                    execution.Status is Execution.Completed or Execution.Canceled
                ),
                ["uncompletedCount"] = group.Count(execution => execution.CompletedAt is null),
                ["isBlocked"] = group.Any(execution => execution.Status == Execution.Running),
                ["isFaulted"] = group.Any(execution => execution.Status == Execution.Faulted),
                ["metadata"] = new JsonObject(),
            });

    private Execution RootExecution =>
        new(
            $"{Id}.root",
            0,
            "",
            state.OpenedAt,
            state.ClosedAt,
            state.IsClosed ? Execution.Completed : Execution.Running,
            []
        );

    private string NodeIdOf(string step) => step.Length == 0 ? root : $"{root}:{step}";

    private string TypeOf(string step) =>
        step.Length == 0
            ? ElsaFormat.Flowchart
            : definition.Nodes.GetValueOrDefault(step)?.TypeName ?? ElsaFormat.NotFound;

    private string NameOf(string step) => definition.Nodes.GetValueOrDefault(step)?.Label.Vi ?? step;

    private void Replay(CaseEntry entry)
    {
        ImmutableArray<string> outcomes = [.. entry.Events.OfType<WorkItemCompleted>().Select(done => done.Outcome)];
        for (var i = 0; i < entry.Events.Length; i++)
            switch (entry.Events[i])
            {
                case TokenPlaced { Token: var token }:
                    EndExecution(token.Id, entry, OutcomesOf(token.Via), Execution.Completed);
                    var visit = new Execution(
                        $"{Id}.{entry.Number}.{i}",
                        token.Id,
                        token.Node,
                        entry.At,
                        null,
                        Execution.Running,
                        []
                    );
                    executions.Add(visit);
                    AddToJournal(visit, entry.At, "Started");
                    if (definition.Nodes.GetValueOrDefault(token.Node) is { Holds: true })
                        AddToJournal(visit, entry.At, "Suspended");
                    break;
                case TokenConsumed consumed:
                    EndExecution(consumed.Token, entry, [], Execution.Completed);
                    break;
                case TokenFaulted { Token: var faultedToken }
                    when executions.FindLast(execution => execution.Token == faultedToken) is { } last:
                    AddToJournal(last, entry.At, "Faulted");
                    break;
                case CaseFinished:
                    EndOpenExecutions(entry);
                    break;
                case CaseRewound rewound:
                    Restore(rewound.Before, entry);
                    break;
                case TakenBack { Before: var before }:
                    Restore(before, entry);
                    break;
            }

        ImmutableArray<string> OutcomesOf(string? node)
        {
            var routes = entry.Events.OfType<RouteTaken>().Where(route => route.Node == node).ToArray();
            if (routes.Length > 0)
                return [.. routes.Select(route => route.Port)];
            return definition.Nodes.GetValueOrDefault(node ?? "") is HumanStep ? outcomes : ["Done"];
        }
    }

    private void EndOpenExecutions(CaseEntry entry)
    {
        foreach (var open in executions.FindAll(execution => execution.CompletedAt is null))
        {
            var node = executions.FindLast(execution => execution.Token == open.Token)!.Node;
            var isAtFinish = definition.Nodes.GetValueOrDefault(node) is FinishNode;
            EndExecution(open.Token, entry, [], isAtFinish ? Execution.Completed : Execution.Canceled);
        }
    }

    private void EndExecution(int token, CaseEntry entry, ImmutableArray<string> outcomes, string status)
    {
        var at = executions.FindLastIndex(execution => execution.Token == token && execution.CompletedAt is null);
        if (at < 0)
            return;
        executions[at] = executions[at] with { CompletedAt = entry.At, Status = status, Outcomes = outcomes };
        AddToJournal(executions[at], entry.At, status);
    }

    /// <summary>Puts the tokens back where they were before an action that was undone.</summary>
    private void Restore(CaseState before, CaseEntry entry)
    {
        foreach (
            var tokenId in executions
                .Where(execution =>
                    execution.CompletedAt is null
                    && before.Tokens.GetValueOrDefault(execution.Token)?.Node != execution.Node
                )
                .Select(execution => execution.Token)
                .ToArray()
        )
            EndExecution(tokenId, entry, [], Execution.Canceled);
        foreach (
            var token in before.Tokens.Values.Where(token =>
                !executions.Any(execution => execution.Token == token.Id && execution.CompletedAt is null)
            )
        )
            if (
                executions.FindLastIndex(execution => execution.Token == token.Id && execution.Node == token.Node)
                is >= 0
                    and var at
            )
            {
                executions[at] = executions[at] with { CompletedAt = null, Status = Execution.Running, Outcomes = [] };
                AddToJournal(executions[at], entry.At, "Resumed");
            }
    }

    private void AddToJournal(Execution visit, Instant at, string eventName) =>
        journal.Add(
            new JsonObject
            {
                ["id"] = $"{Id}.{journal.Count}",
                ["activityInstanceId"] = visit.Id,
                ["parentActivityInstanceId"] = $"{Id}.root",
                ["activityId"] = visit.Node,
                ["activityType"] = TypeOf(visit.Node),
                ["activityTypeVersion"] = 1,
                ["activityName"] = NameOf(visit.Node),
                ["nodeId"] = NodeIdOf(visit.Node),
                ["timestamp"] = at.ToString(),
                ["sequence"] = journal.Count,
                ["eventName"] = eventName,
                ["message"] = null,
                ["source"] = null,
                ["activityState"] = new JsonObject(),
                ["payload"] = PayloadOf(visit),
            }
        );

    private JsonObject RecordOf(Execution visit, bool withDetails)
    {
        var record = new JsonObject
        {
            ["id"] = visit.Id,
            ["workflowInstanceId"] = Id,
            ["activityId"] = visit.Node.Length == 0 ? NodeIds.StepOf(root) : visit.Node,
            ["activityNodeId"] = NodeIdOf(visit.Node),
            ["activityType"] = TypeOf(visit.Node),
            ["activityTypeVersion"] = 1,
            ["activityName"] = NameOf(visit.Node),
            ["startedAt"] = visit.StartedAt.ToString(),
            ["completedAt"] = visit.CompletedAt?.ToString(),
            ["hasBookmarks"] = visit.Status == Execution.Running,
            ["status"] = visit.Status,
            ["aggregateFaultCount"] = visit.Status == Execution.Faulted ? 1 : 0,
            ["schedulingActivityExecutionId"] = null,
            ["schedulingActivityId"] = null,
            ["schedulingWorkflowInstanceId"] = null,
            ["callStackDepth"] = 0,
            ["metadata"] = new JsonObject(),
        };
        if (!withDetails)
            return record;
        record["activityState"] = new JsonObject();
        record["payload"] = PayloadOf(visit);
        record["outputs"] = new JsonObject();
        record["properties"] = new JsonObject();
        record["exception"] = null;
        return record;
    }

    private static JsonObject PayloadOf(Execution execution) =>
        execution.Outcomes.IsEmpty ? [] : new() { ["Outcomes"] = new JsonArray([.. execution.Outcomes]) };

    /// <summary>Returns the state that Studio prints unchanged. It has positions and states, but nothing that people wrote.</summary>
    private JsonObject State() =>
        new()
        {
            ["id"] = Id,
            ["definitionId"] = state.Procedure,
            ["definitionVersionId"] = state.DefinitionVersion,
            ["definitionVersion"] = definition.Version,
            ["correlationId"] = state.Number,
            ["name"] = state.Number,
            ["status"] = ElsaStatusOf(state.Status).Status,
            ["subStatus"] = ElsaStatusOf(state.Status).SubStatus,
            ["isExecuting"] = false,
            ["isSystem"] = false,
            ["bookmarks"] = new JsonArray([
                .. executions
                    .Where(execution => execution.Status == Execution.Running)
                    .Select(execution => new JsonObject
                    {
                        ["id"] = execution.Id,
                        ["name"] = TypeOf(execution.Node),
                        ["hash"] = "",
                        ["payload"] = null,
                        ["activityId"] = execution.Node,
                        ["activityNodeId"] = NodeIdOf(execution.Node),
                        ["activityInstanceId"] = execution.Id,
                        ["createdAt"] = execution.StartedAt.ToString(),
                        ["autoBurn"] = true,
                        ["callbackMethodName"] = null,
                        ["autoComplete"] = true,
                        ["metadata"] = null,
                    }),
            ]),
            ["incidents"] = new JsonArray([
                .. executions
                    .Where(execution => execution.Status == Execution.Faulted)
                    .Select(execution => new JsonObject
                    {
                        ["activityId"] = execution.Node,
                        ["activityNodeId"] = NodeIdOf(execution.Node),
                        ["activityType"] = TypeOf(execution.Node),
                        ["message"] = $"Bước gặp trục trặc; lý do ghi trong hồ sơ {state.Number}.",
                        ["exception"] = null,
                        ["timestamp"] = execution.StartedAt.ToString(),
                    }),
            ]),
            ["fault"] = null,
            ["completionCallbacks"] = new JsonArray(),
            ["activityExecutionContexts"] = new JsonArray([
                .. executions
                    .Where(execution => execution.CompletedAt is null)
                    .Prepend(RootExecution)
                    .Select(execution => new JsonObject
                    {
                        ["id"] = execution.Id,
                        ["parentContextId"] = execution.Node.Length == 0 ? null : $"{Id}.root",
                        ["scheduledActivityNodeId"] = NodeIdOf(execution.Node),
                        ["ownerActivityNodeId"] = execution.Node.Length == 0 ? null : root,
                        ["properties"] = new JsonObject(),
                        ["metadata"] = new JsonObject(),
                        ["activityState"] = new JsonObject(),
                        ["dynamicVariables"] = new JsonArray(),
                        ["status"] = execution.Status,
                        ["isExecuting"] = false,
                        ["faultCount"] = execution.Status == Execution.Faulted ? 1 : 0,
                        ["startedAt"] = execution.StartedAt.ToString(),
                        ["completedAt"] = execution.CompletedAt?.ToString(),
                        ["callStackDepth"] = 0,
                        ["tag"] = null,
                    }),
            ]),
            ["scheduledActivities"] = new JsonArray(),
            ["executionLogSequence"] = journal.Count,
            ["input"] = new JsonObject(),
            ["output"] = new JsonObject(),
            ["properties"] = new JsonObject(),
            ["createdAt"] = state.OpenedAt.ToString(),
            ["updatedAt"] = UpdatedAt.ToString(),
            ["finishedAt"] = state.ClosedAt?.ToString(),
        };
}
