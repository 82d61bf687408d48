using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Overrides;
using Procedures.Running;

namespace Procedures.Api.Application.Designing.Bundles;

/// <summary>Imports a workflow with the items of its bundle that the administrator has seen and chosen.</summary>
[Singleton]
public sealed class BundleImport(
    ReferenceDataCache referenceData,
    OverrideExchange overrides,
    ScenarioStore scenarios,
    DefinitionCommands definitions,
    CaseClock clock
)
{
    private const int MaxItems = 500;

    private static readonly Refusal Unreadable = new(
        "unreadable-bundle",
        "Không đọc được các mẫu, quy định và kịch bản kèm theo: phần này bị hỏng, quá lớn hoặc của phiên bản mới hơn.",
        "The templates, rules and scenarios in the file cannot be read: they are damaged, too large or from "
            + "a newer release."
    );
    private static readonly Refusal ChangedMeanwhile = new(
        "changed-meanwhile",
        "Có người vừa sửa một mục đã chọn. Đề nghị chọn lại tệp để xem nội dung mới.",
        "Someone has just changed one of the selected items. Choose the file again to see the change."
    );

    private sealed record Contents(BundledOverride[] Overrides, BundledScenario[] Scenarios)
    {
        public BundleItemView[] Views =>
            [.. Overrides.Select(item => item.View), .. Scenarios.Select(item => item.View)];
    }

    /// <summary>Lists the items of a bundle without importing them.</summary>
    public async Task<Result<BundleItemView[]>> PreviewAsync(
        string procedure,
        JsonElement? bundle,
        Definition? draft,
        Language language,
        CancellationToken cancel
    ) =>
        await ReadAsync(procedure, bundle, draft, _ => true, language, cancel) is { } contents
            ? contents.Views
            : Unreadable;

    /// <summary>
    /// Checks everything before it writes. The overrides are saved last, in a separate action, because they may need
    /// the approval of a second person. Repeating the request completes an interrupted import.
    /// </summary>
    /// <param name="chosen">the revision that the preview showed, by the id of the item</param>
    /// <param name="withPublication">overrides that replace existing content are kept in the draft until it is
    /// published</param>
    public async Task<Result<BundleImported>> ImportAsync(
        IncomingDefinition incoming,
        JsonElement? bundle,
        IReadOnlyDictionary<string, string> chosen,
        bool overwrite,
        bool withPublication,
        Viewer viewer,
        Language language,
        CancellationToken cancel
    )
    {
        var procedure = incoming.DefinitionId ?? "";
        if (procedure.Length == 0 || !ForeignIds.HasOurFormat(procedure))
            return DefinitionRefusals.BadId(procedure);
        var draft = withPublication
            ? WorkflowDocument.Parse(incoming.Write(procedure, "draft", 1)).ToDefinition()
            : null;
        var contents = bundle is null
            ? new Contents([], [])
            : await ReadAsync(procedure, bundle, draft, chosen.ContainsKey, language, cancel);
        if (contents is null)
            return Unreadable;
        foreach (var item in contents.Views.Where(ShouldImport))
        {
            if (item.Fault is { } fault)
                return new Refusal(
                    "faulty-item",
                    $"Không nhập được “{item.Name}”. {fault}",
                    $"“{item.Name}” cannot be imported. {fault}"
                );
            if (item.Revision != chosen[item.Id])
                return ChangedMeanwhile;
        }

        var toImport = contents.Overrides.Where(item => ShouldImport(item.View)).ToArray();
        var deferred = toImport.Where(item => withPublication && item.View.Exists).ToArray();
        incoming.SetInProcedure(PendingOverrides.Property, WriteOverrideFile(deferred));
        var saved = await definitions.ImportAsync(incoming, null, overwrite, viewer, cancel);
        if (saved.Refusal is { } notSaved)
            return notSaved;
        var files = contents
            .Scenarios.Where(item => ShouldImport(item.View))
            .ToDictionary(item => item.Name, item => item.Json);
        if (files.Count > 0)
            await scenarios.SaveAsync(procedure, files, viewer.Name, CancellationToken.None);
        var lines = toImport.Except(deferred).SelectMany(item => item.Lines).ToArray();
        var reason = $"Nhập cùng quy trình “{incoming.Name}”";
        var refusal =
            lines.Length == 0 ? null : await overrides.EnterAsync(viewer, lines, reason, CancellationToken.None);
        var awaitsApproval = refusal?.Code == TwoPersonRule.AwaitsApproval.Code;
        return refusal is null || awaitsApproval
            ? new BundleImported(procedure, awaitsApproval, saved.Stored!.Version.Revision)
            : refusal;

        bool ShouldImport(BundleItemView item) => chosen.ContainsKey(item.Id) && !item.Same;
    }

    private JsonNode? WriteOverrideFile(BundledOverride[] items)
    {
        var entries = OverrideFileReader.EntriesOf(items.SelectMany(item => item.Lines), OverrideSet.Empty);
        return items.Length == 0
            ? null
            : JsonNode.Parse(OverrideFile.Write(OverrideSet.Empty.With(entries), office: "", clock.Today));
    }

    private async Task<Contents?> ReadAsync(
        string procedure,
        JsonElement? json,
        Definition? draft,
        Func<string, bool> isChosen,
        Language language,
        CancellationToken cancel
    )
    {
        if (Parse(json) is not { } bundle)
            return null;
        var current = await referenceData.RefreshAsync(cancel);
        var proposals = OverrideFileReader.Read(
            "bundle.json",
            bundle.Overrides.GetRawText(),
            current,
            clock.Today,
            (line, _) => isChosen(BundledOverride.IdOf(line)),
            draft
        );
        if (proposals is not { } lines)
            return null;
        var context = current.ContextOn(clock.Today);
        var existing = (await scenarios.ListAsync(procedure, cancel)).ToDictionary(file => file.Name);
        return new(
            [.. BundledOverride.AllOf(lines, context, language)],
            [
                .. bundle.Scenarios.Select(file =>
                    BundledScenario.From(file.Key, file.Value, existing.GetValueOrDefault(file.Key), language)
                ),
            ]
        );
    }

    private static ProcedureBundle? Parse(JsonElement? json)
    {
        try
        {
            var bundle = json?.Deserialize<ProcedureBundle>(JsonSerializerOptions.Web);
            return
                bundle is { FormatVersion: ProcedureBundle.Format, Scenarios.Count: <= MaxItems }
                && IsWithinLimits(bundle.Overrides)
                ? bundle
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static bool IsWithinLimits(JsonElement file) =>
        file.ValueKind == JsonValueKind.Object
        && file.GetRawText().Length <= OverrideExchange.MaxBytes
        && file.TryGetProperty("entries", out var entries)
        && entries.ValueKind == JsonValueKind.Array
        && entries.GetArrayLength() <= MaxItems;
}
