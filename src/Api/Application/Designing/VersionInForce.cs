using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Designing.Bundles;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Overrides;
using Procedures.Running;

namespace Procedures.Api.Application.Designing;

/// <summary>Changes which version of a procedure is in force: with a second person where needed, and with an entry in the audit log.</summary>
[Singleton]
public sealed class VersionInForce(
    DefinitionVersionStore versions,
    TwoPersonRule twoPersonRule,
    ReferenceDataCache referenceData,
    VersionComparison comparison,
    OverrideCommands overrides,
    RecountService recounts,
    RestrictedStorage storage,
    CaseClock clock
)
{
    private static readonly AuditAct Published = new("procedure-published", (row, words) =>
        new(
            $"Công bố phiên bản {row.Detail} của quy trình {row.OtherName}.",
            $"Published version {row.Detail} of the procedure {words.ProcedureInEnglish}."
        )
    )
    {
        ConcernsAllCommittees = true,
    };

    private static readonly AuditAct Undone = new("publication-undone", (row, words) =>
        new(
            $"Thu hồi phiên bản {row.Detail} của quy trình {row.OtherName}.",
            $"Withdrew version {row.Detail} of the procedure {words.ProcedureInEnglish}."
        )
    )
    {
        ConcernsAllCommittees = true,
    };

    private static readonly Text NoLongerRestricted = new(
        "Hồ sơ mới sẽ không còn hạn chế: mọi cán bộ của đơn vị và cấp trên, kể cả người quản trị, đều xem được.",
        "New cases will not be restricted: administrators and all officials in the unit or above will be "
            + "able to read them."
    );
    private static readonly Text NowRestricted = new(
        "Hồ sơ mới và hồ sơ chuyển sang phiên bản này sẽ bị hạn chế: chỉ những người được giao việc mới xem được.",
        "New cases, and cases that move to this version, will be restricted: only the people with access will "
            + "be able to read them."
    );
    private static readonly Text OtherChange = new(
        "Các bước giữ nguyên; mô tả, tên hồ sơ hoặc văn bản in ra có thể khác trước.",
        "The steps are unchanged, but the description, case titles or printed papers may differ."
    );

    /// <summary>Returns the version in force, or the last one of a retired procedure.</summary>
    internal static Definition? Find(string procedure, ReferenceData current) =>
        current.Definitions.LatestEvenIfOff(procedure)
        ?? current.Definitions.AllOf(procedure).MaxBy(version => version.Version);

    internal Task<Refusal?> PublishAsync(
        StoredDefinition draft,
        GuardedPublication act,
        Viewer by,
        params Call[] extraCalls
    ) => twoPersonRule.GuardAsync(ActingUser.From(by), async guard =>
        {
            var name = draft.Version.Name;
            var definition = WorkflowDocument.Parse(draft.Json).ToDefinition();
            if (storage.RefusalOf(definition) is { } noKey)
                return noKey;
            var entries = new PendingOverrides(definition, referenceData.Current, clock.Today).Entries;
            var change = await AccessChangeAsync(
                new($"Công bố quy trình {name}", $"Publish the procedure {name}"),
                act.Procedure,
                draft.Json,
                entries,
                Details(act),
                movesCases: !act.Move.IsEmpty
            );
            if ((by.Administrator ? guard.Check(act, change) : Refusal.NotAllowed) is { } refusal)
                return refusal;
            var writeAudit = CreateAuditWriter(
                guard,
                by,
                entries,
                Published,
                new(Other: name, Reason: act.Reason, Detail: $"{draft.Version.Version}")
            );
            if (
                !await versions.PublishAsync(
                    draft.Version,
                    draft.Json,
                    act.Reason,
                    by.Person,
                    by.Name,
                    writeAudit,
                    extraCalls
                )
            )
                return DefinitionRefusals.StaleDraft;
            recounts.Wake();
            return (Refusal?)null;
        });

    internal Task<Refusal?> UndoAsync(Publication publication, string previous, Viewer by) =>
        twoPersonRule.GuardAsync(ActingUser.From(by), async guard =>
        {
            if (await versions.JsonAsync(previous) is not { } json)
                return DefinitionRefusals.NoSuchDefinition;
            var undone = referenceData.Current.Definitions.Find(publication.VersionId)!;
            var title = new Text(
                $"Thu hồi công bố quy trình {undone.Name.Vi}",
                $"Undo the publication of {undone.Name.En}"
            );
            var entries = PendingOverrides.EntriesToUndo(undone, referenceData.Current, clock.Today);
            if (CheckTemplates(json, referenceData.Current.With(entries)) is { } unprintable)
                return unprintable;
            var movesCases = !publication.Asked.Move.IsEmpty;
            var change = await AccessChangeAsync(title, undone.Id, json, entries, [], movesCases);
            if (
                (by.Administrator ? guard.Check(new GuardedPublicationUndo(undone.Id), change) : Refusal.NotAllowed) is
                { } refusal
            )
                return refusal;
            var writeAudit = CreateAuditWriter(
                guard,
                by,
                entries,
                Undone,
                new(Other: undone.Name.Vi, Detail: $"{undone.Version}")
            );
            await versions.PutBackAsync(
                previous,
                undone.VersionId,
                writeAudit,
                PublicationStore.BuildMarkUndoneCall(undone.VersionId, versions.Now)
            );
            recounts.Wake();
            return (Refusal?)null;
        });

    /// <summary>Refuses if today's templates use a field that the previous version does not have.</summary>
    private static Refusal? CheckTemplates(string previous, ReferenceData data)
    {
        var facts = ReferenceDataCache.CheckFacts(data, today: null);
        if (DefinitionChecks.TemplateErrors(WorkflowDocument.Parse(previous), facts) is not [var first, ..])
            return null;
        return new(
            "template-does-not-fit",
            $"Chưa thu hồi được, vì phiên bản trước sẽ in thiếu. {first.Sentence.Vi}",
            "This cannot be undone yet, because the previous version would print papers with missing "
                + $"details. {first.Sentence.En}"
        );
    }

    private static IEnumerable<Text> Details(GuardedPublication act)
    {
        if (!act.Move.IsEmpty)
            yield return new(
                "Hồ sơ đang xử lý, nếu có, chuyển sang phiên bản mới.",
                "Any open cases will move to the new version."
            );
        foreach (var (from, to) in act.Mapping)
            yield return new(
                $"Hồ sơ ở bước “{from}” chuyển sang bước “{to}”.",
                $"Cases at “{from}” will move to “{to}”."
            );
        yield return RequestLines.Because(act.Reason);
    }

    /// <summary>Returns null if the new workflow changes neither anybody's access nor a running vote.</summary>
    private async Task<AccessChange?> AccessChangeAsync(
        Text title,
        string procedure,
        string json,
        OverrideEntry[] entries,
        IEnumerable<Text> details,
        bool movesCases
    )
    {
        var current = referenceData.Current;
        var published = current.Definitions.AllOf(procedure);
        var inForce = Find(procedure, current);
        var before =
            inForce is not null && await versions.JsonAsync(inForce.VersionId) is { } stored
                ? WorkflowDocument.Parse(stored)
                : null;
        var after = WorkflowDocument.Parse(json);
        var ruleChange = entries.Length == 0 ? null : OverrideAccess.ChangeOf(entries, current, clock.Today);
        if (
            ruleChange is null
            && !(movesCases && before is not null && GuardedVotes.Differ(before, after))
            && !GuardedWorkflows.CanChangeAccess(published, before, after)
            && !GuardedRecords.AreUsedBy(after, current.Rules)
        )
            return null;

        IEnumerable<Text> changes = before is null
            ?
            [
                new(
                    "Quy trình mới này thuộc diện hạn chế, đọc thông tin kỷ luật hoặc giao chức danh.",
                    "This new procedure is restricted, reads sanctions or assigns posts."
                ),
            ]
            : await comparison.DescribeForApproverAsync(before, after);
        var isRestricted = after.ToDefinition().Class.IsNeedToKnow();
        if (inForce is not null && inForce.Class.IsNeedToKnow() != isRestricted)
            changes = changes.Prepend(isRestricted ? NowRestricted : NoLongerRestricted);
        return new(
            title,
            [.. changes.DefaultIfEmpty(OtherChange), .. ruleChange?.Lines ?? [], .. details],
            current.Directory.Root,
            []
        )
        {
            Fingerprint = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(json))),
        };
    }

    private Func<ITransaction, Task> CreateAuditWriter(
        AccessGuard guard,
        Viewer by,
        OverrideEntry[] entries,
        AuditAct act,
        AuditLogEntry entry
    ) =>
        async transaction =>
        {
            await guard.BeginAsync(transaction);
            await AuditLog.WriteAsync(transaction, clock.Now, guard.By.Person, guard.By.Name, act, entry);
            if (entries.Length > 0)
                await transaction.WriteAsync((await overrides.BuildAddCallsAsync(transaction, by, entries))!);
        };
}

internal sealed record GuardedPublication(
    string Procedure,
    int Revision,
    string Reason,
    ImmutableArray<CaseGroup> Move,
    ImmutableSortedDictionary<string, string> Mapping
) : GuardedAct(GuardedKind.Publish);

internal sealed record GuardedPublicationUndo(string Procedure) : GuardedAct(GuardedKind.UndoPublication);
