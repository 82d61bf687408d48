using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Host.Elsa;

/// <summary>Read-only access to running cases for Studio. Cases are opened, moved and withdrawn on the officials' pages, with a reason.</summary>
internal static class InstanceEndpoints
{
    private static readonly Refusal ReadOnlyRefusal = new(
        "only-watched",
        "Hồ sơ không xóa và không hủy từ đây. Muốn dừng hồ sơ, đề nghị mở trang hồ sơ và chọn Rút hồ sơ, có ghi lý do.",
        "Cases cannot be deleted or cancelled here. To stop a case, open it and choose Withdraw."
    );

    public static void MapInstances(this RouteGroupBuilder elsa)
    {
        elsa.MapPost("workflow-instances", List);
        elsa.MapGet(
            "workflow-instances",
            (
                Caller caller,
                InstanceQueries queries,
                InstanceFinder finder,
                ReferenceDataCache referenceData,
                int? page,
                int? pageSize,
                string? searchTerm,
                string? definitionId
            ) => List(new ListRequest(page, pageSize, searchTerm, definitionId), caller, queries, finder, referenceData)
        );
        elsa.MapGet("workflow-instances/{id}", (string id, InstanceFinder finder, Caller caller) =>
            RespondAsync(finder, caller, id, instance => instance.Details())
        );
        elsa.MapGet("workflow-instances/{id}/export", (string id, InstanceFinder finder, Caller caller) =>
            RespondAsync(finder, caller, id, instance => instance.Details())
        );
        elsa.MapGet("workflow-instances/{id}/variables", (string id, InstanceFinder finder, Caller caller) =>
            RespondAsync(finder, caller, id, _ => Items([]))
        );
        elsa.MapGet("workflow-instances/{id}/execution-state", (string id, InstanceFinder finder, Caller caller) =>
            RespondAsync(finder, caller, id, instance => instance.ExecutionState())
        );
        elsa.MapPost(
            "workflow-instances/{id}/journal",
            (string id, int? skip, int? take, JournalRequest? request, InstanceFinder finder, Caller caller) =>
                RespondAsync(finder, caller, id, instance => Journal(instance, request?.Filter, skip ?? 0, take ?? 100))
        );
        elsa.MapGet(
            "workflow-instances/{id}/journal",
            (string id, int? skip, int? take, InstanceFinder finder, Caller caller) =>
                RespondAsync(finder, caller, id, instance => Journal(instance, null, skip ?? 0, take ?? 100))
        );
        MapExecutions(elsa);
        MapRefusedCommands(elsa);
    }

    private static void MapExecutions(RouteGroupBuilder elsa)
    {
        elsa.MapGet(
            "activity-executions/list",
            (string? workflowInstanceId, string? activityNodeId, InstanceFinder finder, Caller caller) =>
                RespondAsync(finder, caller, workflowInstanceId, instance =>
                    Items(instance.Records(activityNodeId, withDetails: true))
                )
        );
        elsa.MapGet(
            "activity-execution-summaries/list",
            (string? workflowInstanceId, string? activityNodeId, InstanceFinder finder, Caller caller) =>
                RespondAsync(finder, caller, workflowInstanceId, instance =>
                    Items(instance.Records(activityNodeId, withDetails: false))
                )
        );
        elsa.MapGet("activity-executions/by-id", GetExecution);
        elsa.MapGet("activity-executions/{id}", GetExecution);
        elsa.MapGet("activity-executions/{id}/call-stack", (string id) => TypedResults.Ok<object>(
                new
                {
                    activityExecutionId = id,
                    items = Array.Empty<object>(),
                    totalCount = 0,
                }
            ));
        elsa.MapPost("activity-executions/report", (ReportRequest request, InstanceFinder finder, Caller caller) =>
            RespondAsync(finder, caller, request.WorkflowInstanceId, instance => new JsonObject
            {
                ["stats"] = new JsonArray([.. instance.Stats(request.ActivityNodeIds)]),
            })
        );
    }

    private static void MapRefusedCommands(RouteGroupBuilder elsa)
    {
        foreach (
            var route in new[]
            {
                "cancel/workflow-instances/{id}",
                "bulk-actions/cancel/workflow-instances",
                "bulk-actions/delete/workflow-instances/by-id",
                "bulk-actions/delete/workflow-instances",
            }
        )
            elsa.MapPost(route, (HttpContext http) => ElsaProblems.Create(ReadOnlyRefusal, http));
        elsa.MapDelete("workflow-instances/{id}", (string id, HttpContext http) =>
            ElsaProblems.Create(ReadOnlyRefusal, http)
        );
    }

    public sealed record ListRequest(
        int? Page = null,
        int? PageSize = null,
        string? SearchTerm = null,
        string? DefinitionId = null,
        string[]? DefinitionIds = null,
        int? Version = null,
        bool? HasIncidents = null,
        string? Status = null,
        string[]? Statuses = null,
        string? SubStatus = null,
        string[]? SubStatuses = null,
        string? OrderDirection = null
    );

    public sealed record JournalFilter(
        string[]? ActivityIds,
        string[]? ActivityNodeIds,
        string[]? ExcludedActivityTypes,
        string[]? EventNames
    );

    public sealed record JournalRequest(JournalFilter? Filter);

    public sealed record ReportRequest(string? WorkflowInstanceId, string[]? ActivityNodeIds);

    private static async Task<IResult> List(
        ListRequest request,
        Caller caller,
        InstanceQueries queries,
        InstanceFinder finder,
        ReferenceDataCache referenceData
    )
    {
        var procedures = Combine(request.DefinitionIds, request.DefinitionId);
        var statuses = Combine(request.Statuses, request.Status);
        var subStatuses = Combine(request.SubStatuses, request.SubStatus);
        var wantedStatuses = Enum.GetValues<CaseStatus>()
            .Where(status => Matches(statuses, Instance.ElsaStatusOf(status).Status))
            .Where(status => Matches(subStatuses, Instance.ElsaStatusOf(status).SubStatus))
            .ToArray();
        var size = Math.Clamp(request.PageSize ?? 10, 1, 200);
        var (rows, total) =
            wantedStatuses.Length == 0
                ? ([], 0)
                : await queries.ListAsync(
                    caller.Viewer.ForReads(),
                    new InstanceFilter(
                        [.. procedures],
                        request.SearchTerm,
                        request.Version,
                        null,
                        [.. wantedStatuses],
                        request.HasIncidents == true,
                        Math.Max(0, request.Page ?? 0) * size,
                        size,
                        string.Equals(request.OrderDirection, "Ascending", StringComparison.OrdinalIgnoreCase)
                    )
                );
        // In a case with restricted steps, use the time of the last entry that the viewer may see.
        for (var index = 0; index < rows.Length; index++)
            if (
                referenceData.Current.Definitions.Find(rows[index].DefinitionVersion) is { } definition
                && definition.ForOutsiders() != definition
                && await finder.FindAsync(rows[index].Id.ToString(), caller.Viewer.ForReads()) is { } visible
            )
                rows = rows.SetItem(index, rows[index] with { UpdatedAt = visible.UpdatedAt });
        var summaries = rows.Select(row =>
            Instance.Summary(row, referenceData.Current.Definitions.Find(row.DefinitionVersion)?.Version ?? 0)
        );
        return DefinitionEndpoints.Json(Page(summaries, total));
    }

    private static string[] Combine(string[]? several, string? single) =>
        [.. several ?? [], .. single is { Length: > 0 } ? [single] : Array.Empty<string>()];

    private static async Task<IResult> RespondAsync(
        InstanceFinder finder,
        Caller caller,
        string? id,
        Func<Instance, JsonObject> toJson
    ) =>
        await finder.FindAsync(id, caller.Viewer.ForReads()) is { } instance
            ? DefinitionEndpoints.Json(toJson(instance))
            : caller.Refuse(Refusals.NotFound);

    private static async Task<IResult> GetExecution(string? id, InstanceFinder finder, Caller caller) =>
        await finder.FindAsync(id?.Split('.')[0], caller.Viewer.ForReads()) is { } instance
        && instance.Record(id!) is { } record
            ? DefinitionEndpoints.Json(record)
            : caller.Refuse(Refusals.NotFound);

    private static JsonObject Items(IEnumerable<JsonObject> records)
    {
        var items = new JsonArray([.. records]);
        return new() { ["items"] = items, ["count"] = items.Count };
    }

    private static JsonObject Journal(Instance instance, JournalFilter? filter, int skip, int take)
    {
        var records = instance
            .Journal.Where(record =>
                Matches(filter?.ActivityIds, record["activityId"])
                && Matches(filter?.ActivityNodeIds, record["nodeId"])
                && Matches(filter?.EventNames, record["eventName"])
                && filter?.ExcludedActivityTypes?.Contains((string?)record["activityType"]) != true
            )
            .ToArray();
        return Page(records.Skip(Math.Max(0, skip)).Take(Math.Clamp(take, 1, 1000)), records.Length);
    }

    private static JsonObject Page(IEnumerable<JsonObject> items, int total) =>
        new()
        {
            ["items"] = new JsonArray([.. items]),
            ["totalCount"] = total,
            ["links"] = new JsonArray(),
        };

    /// <summary>An empty filter matches every value.</summary>
    private static bool Matches(string[]? allowed, JsonNode? value) =>
        allowed is not { Length: > 0 } || allowed.Contains((string?)value);
}

/// <summary>Finds a case to show in Studio.</summary>
internal sealed class InstanceFinder(InstanceQueries queries)
{
    public async Task<Instance?> FindAsync(string? id, ReadScope scope)
    {
        if (
            !Guid.TryParse(id, out var guid)
            || await queries.FindAsync(scope, new CaseId(guid)) is not var (found, json)
        )
            return null;
        var root = json is null ? null : JsonNode.Parse(json)?["root"] as JsonObject;
        return new Instance(found, root is null ? "Workflow1:root" : NodeIds.Root(root));
    }
}
