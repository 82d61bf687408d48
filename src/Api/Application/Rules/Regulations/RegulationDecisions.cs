using Procedures.Api.Application.Rules.Regulations.Matching;
using Procedures.Api.Application.Rules.Regulations.Texts;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Overrides;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>
/// Stores what a person decides about values. Confirming a value, or replacing it with the quantity in the text, stores
/// an ordinary override.
/// </summary>
[Singleton]
public sealed class RegulationDecisions(
    IDatabase database,
    RegulationChecks checks,
    OverrideCommands overrides,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    private static readonly AuditAct ValueKept = new("value-kept", (row, _) =>
        new(
            $"Đã đối chiếu với {row.OtherName}, giữ nguyên: {row.Detail}",
            $"Compared with {row.OtherName} and kept: {row.Detail}"
        )
    )
    {
        ConcernsAllCommittees = true,
    };

    private static readonly Refusal NoneChosen = Invalid(
        "Đề nghị chọn ít nhất một giá trị.",
        "Choose at least one value."
    );
    private static readonly Refusal UnknownDecision = Invalid(
        "Đề nghị chọn confirm, take hoặc keep.",
        "Choose confirm, take or keep."
    );
    private static readonly Refusal KeepOneAtATime = Invalid(
        "Giữ nguyên thì gửi riêng từng giá trị.",
        "Keep one value at a time."
    );
    private static readonly Refusal NoPassage = Invalid("Đề nghị chọn đoạn văn bản trước.", "Choose a passage first.");
    private static readonly Refusal PassageDiffers = Invalid(
        "Đoạn này ghi con số khác. Đề nghị dùng số của văn bản, chọn đoạn khác, hoặc giữ nguyên.",
        "This passage gives another number. Use it, choose another passage, or keep the value."
    );
    private static readonly Refusal UnusableQuantity = Invalid(
        "Không tự đổi được theo con số này. Đề nghị chọn “Tự nhập giá trị”.",
        "This number cannot be used as it is. Choose “Enter a value”."
    );
    private static readonly Refusal InvalidClause = Invalid(
        $"Điều, khoản ghi trên một dòng, tối đa {RuleReviews.MaxArticleLength} ký tự.",
        $"Enter the clause on one line, with at most {RuleReviews.MaxArticleLength} characters."
    );

    /// <summary>Stores all decisions or none.</summary>
    public async Task<Refusal?> DecideAsync(
        Viewer viewer,
        string id,
        DecisionsRequest request,
        CancellationToken cancel = default
    )
    {
        if (!viewer.MayEditRules())
            return Refusal.NotAllowed;
        ValueDecision[] decisions =
        [
            .. (request.Decisions ?? []).OfType<ValueDecision>().DistinctBy(decision => decision.Item),
        ];
        var chosen = decisions
            .Where(decision => decision is { Item: not null, Passage: not null })
            .ToDictionary(decision => decision.Item!, decision => decision.Passage!.Value);
        if (await checks.FindAsync(id, chosen, cancel) is not { } check)
            return Refusals.NotFound;
        if (decisions.Length == 0)
            return NoneChosen;

        var entries = new List<OverrideEntry>();
        foreach (var decision in decisions)
        {
            if (
                check.Find(decision.Item) is not { } value
                || (decision.Passage is not null && decision.Passage != value.Passage)
            )
                return Refusals.NotFound;
            if (decision.Decision == ValueDecision.Keep)
                return decisions.Length == 1
                    ? await KeepAsync(viewer, check.Regulation, value, cancel)
                    : KeepOneAtATime;
            var entryResult = EntryOf(viewer, check, value, decision);
            if (entryResult.IsRefused)
                return entryResult.Refusal;
            var entry = entryResult.Value;
            if (!IsStored(entry, value.Held))
                entries.Add(entry with { Number = entry.Number + entries.Count });
        }
        return entries.Count == 0 ? null : await overrides.AddAsync(viewer, entries, lastSeenEntry: null, cancel);
    }

    /// <summary>The override that a decision would store.</summary>
    internal Result<OverrideEntry> EntryOf(
        Viewer viewer,
        RegulationCheck check,
        CheckedValue value,
        ValueDecision decision
    )
    {
        if (decision.Decision is not (ValueDecision.Confirm or ValueDecision.Take))
            return UnknownDecision;
        if (value.Passage is null)
            return NoPassage;
        var stated = QuantityOf(check.Text, value, decision.Quantity)?.Quantity;
        var differs = stated is not null && value.Sought.Quantity?.IsEquivalentTo(stated) == false;
        if (decision.Decision == ValueDecision.Confirm && differs)
            return PassageDiffers;
        if (decision.Decision == ValueDecision.Take && (stated is null || value.Sought.Quantity is null))
            return UnusableQuantity;
        if ((differs ? ContentWith(stated!, value) : value.Held.Content) is not { } content)
            return UnusableQuantity;

        // the label of a passage is only a guess, so it is stored only if the person sends it
        var article = decision.Clause is { } typed ? Spelling.Normalize(typed).TrimOrNull() : check.ArticleOf(value);
        if (article is not null && (article.Length > RuleReviews.MaxArticleLength || article.Any(char.IsControl)))
            return InvalidClause;
        var basis = check.Regulation.Edition.AsBasis(article);
        var change = differs ? $"đổi {value.Sought.Quantity!.Words.Vi} thành {stated!.Words.Vi}" : "giá trị không đổi";
        var number = referenceData.Current.Overrides.Last + 1;
        var entry = new OverrideEntry(
            number,
            value.Thing.Kind.Id,
            value.Thing.Key,
            value.From,
            LastDayOf(value, basis.Date),
            content
        )
        {
            Basis = basis,
            State = Confidence.Confirmed,
            Reason = $"Đã đối chiếu với {basis.Citation}: {change}.",
            Over = value.Thing.ShippedAsJson,
            ByName = viewer.Name,
            At = clock.Now,
        };
        return entry;
    }

    /// <param name="position">an index into the quantities of the value's passage; null: the suggested one</param>
    internal static StatedQuantity? QuantityOf(RegulationText text, CheckedValue value, int? position) =>
        position is { } index && value.Passage is { } passage
            ? text.Quantities[passage].ElementAtOrDefault(index)
            : value.Match.Stated;

    /// <summary>
    /// Builds the new content through the rule's form, so that the form validates it and updates the rule's sentence.
    /// </summary>
    private JsonElement? ContentWith(Quantity stated, CheckedValue value)
    {
        var (kind, key, current) = (value.Thing.Kind, value.Thing.Key, value.Held.Content);
        var context = referenceData.Current.ContextOn(clock.Today);
        var typed = kind.BuildInitialValues(key, current, context);
        if (!RuleQuantities.TrySet(typed, value.Rule, stated))
            return null;
        RuleQuantities.Reword(typed, value.Rule, stated);
        var form = StandaloneForm.Read(
            kind.BuildForm(key, current, context),
            JsonSerializer.SerializeToElement(typed),
            clock.Today
        );
        return form.IsValid ? kind.Read(key, form.Data, current, context).Content : null;
    }

    /// <summary>
    /// The override also replaces later periods, and ends before the first period that cites a newer document.
    /// </summary>
    private static DateOnly? LastDayOf(CheckedValue value, DateOnly issued)
    {
        var newer = value.Thing.Laid.FirstOrDefault(period => period.From > value.From && period.Basis?.Date > issued);
        return newer?.From?.AddDays(-1) ?? value.Thing.Laid[^1].To;
    }

    private static bool IsStored(OverrideEntry entry, ContentPeriod held) =>
        held is { Entry: not null, State: Confidence.Confirmed }
        && held.Basis == entry.Basis
        && JsonElement.DeepEquals(held.Content, entry.Content!.Value);

    private async Task<Refusal?> KeepAsync(
        Viewer viewer,
        StoredRegulation regulation,
        CheckedValue value,
        CancellationToken cancel
    )
    {
        if (value.Decision is not null)
            return null;
        var entry = new AuditLogEntry(Other: $"{regulation.Name}", Detail: value.Sought.Sentence);
        return await database.RunAsync<Refusal?>(
            async transaction =>
            {
                var auditCall = await AuditLog.BuildAddCallsAsync(
                    transaction,
                    clock.Now,
                    viewer.Person,
                    viewer.Name,
                    ValueKept,
                    entry
                );
                await transaction.CommitAsync([
                    RegulationStore.BuildKeepValueCall(regulation.Id, value.Item),
                    auditCall,
                ]);
                return null;
            },
            alone: true,
            cancel
        );
    }

    private static Refusal Invalid(string vi, string en) => Refusal.Invalid("decisions", vi, en);
}
