using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Papers.Printing;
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
using Procedures.Steps;

namespace Procedures.Api.Application.Rules;

/// <summary>
/// Stores an office's overrides of shipped content. One commit stores the entry, its audit log entry and the register's new version.
/// Running deadlines are recounted afterwards.
/// </summary>
[Singleton]
public sealed class OverrideCommands(
    IDatabase database,
    ReferenceDataCache referenceData,
    CaseClock clock,
    RecountService recounts,
    TwoPersonRule twoPersonRule
)
{
    private static readonly AuditAct Entered = new("own-entered", (row, words) =>
        new(
            $"{row.OtherName}, nội dung mới từ {words.From}{(row.LastDay is null ? "" : $" đến {words.To}")}: {row.Detail}",
            $"{row.OtherName}, new content from {words.From}{(row.LastDay is null ? "" : $" to {words.To}")}: {row.Detail}"
        )
    )
    {
        ConcernsAllCommittees = true,
    };

    private static readonly AuditAct BackToShipped = new("own-shipped", (row, words) =>
        new(
            $"{row.OtherName}, trở về bản kèm hệ thống từ {words.From}: {row.Detail}",
            $"{row.OtherName}, reset to the default from {words.From}: {row.Detail}"
        )
    )
    {
        ConcernsAllCommittees = true,
    };

    internal const int YearsAhead = 5;
    private const int MaxTextLength = 300;

    private static readonly Refusal ChangedMeanwhile = new(
        "changed-meanwhile",
        "Có người khác vừa nhập nội dung mới cho mục này. Đề nghị xem lại rồi gửi lại.",
        "Someone else has just changed this item. Review the change and submit again."
    );
    private static readonly Refusal NothingNew = new(
        "nothing-new",
        "Nội dung này đang có hiệu lực vào ngày đó rồi.",
        "This content already applies on that date."
    );
    private static readonly Refusal NoFirstDate = Refusal.Invalid(
        "from",
        "Đề nghị nhập ngày bắt đầu có hiệu lực, ví dụ 01/09/2026.",
        "Enter the date it takes effect, such as 01/09/2026."
    );

    private static readonly Refusal DuplicateName = Refusal.Invalid(
        ImmutableSortedDictionary<string, ImmutableArray<Text>>.Empty.Add(
            "from",
            [
                new(
                    "Đã có một mục cùng tên; đề nghị mở mục đó để sửa.",
                    "An item with this name already exists. Open it to make changes."
                ),
            ]
        )
    );

    private static readonly Refusal NothingShipped = new(
        "nothing-shipped",
        "Mục này do đơn vị tự thêm, không có bản kèm hệ thống để trở về.",
        "Your office added this item, so there is no default to restore."
    );

    /// <summary>Returns the form for changing an item from a given day, filled with the content that applies on that day.</summary>
    /// <param name="variant">the variant of a new item</param>
    public (ImmutableArray<Field> Fields, JsonElement? Filled)? Form(
        OverrideKind kind,
        string? key,
        string variant,
        DateOnly from
    )
    {
        var context = referenceData.Current.ContextOn(clock.Today);
        if (key is null)
            return kind.New is null ? null : (kind.BuildForm(variant, null, context), null);
        if (context.Find(kind, key) is not { } item)
            return null;
        var currentContent = (item.On(from) ?? item.PeriodToShow(from)).Content;
        return (
            kind.BuildForm(key, currentContent, context),
            JsonSerializer.SerializeToElement(kind.BuildInitialValues(key, currentContent, context))
        );
    }

    /// <summary>Validates a request and builds the entry from it. Nothing is written.</summary>
    /// <param name="key">null for a new item</param>
    internal Result<OverrideEntry> Read(
        Viewer viewer,
        OverrideKind kind,
        string? key,
        string variant,
        OverrideRequest request
    )
    {
        if (!viewer.MayEditRules())
            return Refusal.NotAllowed;
        var context = referenceData.Current.ContextOn(clock.Today);
        var item = key is null ? null : context.Find(kind, key);
        if (key is null ? kind.New is null : item is null)
            return Refusals.NotFound;
        var errors = new FieldErrors();
        if (Dates.ParseIsoOrNull(request.From) is not { } from)
            return NoFirstDate;
        var to = ReadLastDate(request, from, item, errors);
        if (string.IsNullOrWhiteSpace(request.Reason))
            errors.Add("reason", "Đề nghị ghi rõ lý do.", "Enter a reason.");
        errors.CheckLength("reason", request.Reason);
        var (basis, state) =
            kind.HasBasis && !request.Shipped ? ReadBasis(request, errors) : (null, Confidence.Confirmed);

        JsonElement? content = null;
        if (request.Shipped)
        {
            if (item is null or { Shipped.IsEmpty: true })
                return NothingShipped;
            to = null;
        }
        else
        {
            JsonElement? currentContent = item is null ? null : (item.On(from) ?? item.PeriodToShow(from)).Content;
            var form = StandaloneForm.Read(
                kind.BuildForm(key ?? variant, currentContent, context),
                request.Typed ?? default,
                clock.Today
            );
            foreach (var error in form.Errors)
                errors.Add($"typed.{error.Path}", error.Sentence.Vi, error.Sentence.En);
            if (form.IsValid)
            {
                var parsed = kind.Read(
                    key ?? variant,
                    form.Data,
                    currentContent,
                    TemplateEngine.WithCompileCheck(context)
                );
                foreach (var error in parsed.Errors)
                    errors.Add($"typed.{error.Path}", error.Sentence.Vi, error.Sentence.En);
                content = parsed.Content;
                key ??= parsed.Content is null ? null : kind.KeyOf(form.Data);
            }
        }
        if (errors.ToRefusal() is { } invalid)
            return invalid;
        if (item is null && context.Find(kind, key!) is not null)
            return DuplicateName;
        if (item?.On(from) is { } inForce && IsSameAs(inForce))
            return NothingNew;
        var entry = new OverrideEntry(context.Layer.Last + 1, kind.Id, key!, from, to, content)
        {
            Basis = basis,
            State = state,
            Reason = request.Reason!.Trim(),
            Over = item?.ShippedAsJson,
            ByName = viewer.Name,
            At = clock.Now,
        };
        return entry;

        bool IsSameAs(ContentPeriod period) =>
            content is { } value
                ? (period.To, period.Basis, period.State) == (to, basis, state)
                    && JsonElement.DeepEquals(period.Content, value)
                : period.Entry is null;
    }

    private DateOnly? ReadLastDate(OverrideRequest request, DateOnly from, OverridableItem? item, FieldErrors errors)
    {
        if (from > clock.Today.AddYears(YearsAhead))
            errors.Add(
                "from",
                $"Chỉ nhập được đến {YearsAhead} năm sau hôm nay.",
                $"The date cannot be more than {YearsAhead} years ahead."
            );
        DateOnly? to = Dates.ParseIsoOrNull(request.To);
        if (to is null && !string.IsNullOrWhiteSpace(request.To))
            errors.Add(
                "to",
                "Không đọc được ngày cuối, ví dụ 31/12/2026.",
                "Enter a valid end date, such as 31/12/2026."
            );
        if (to < from)
            errors.Add("to", "Ngày cuối ở trước ngày đầu.", "The end date cannot be before the start date.");
        if (to is null && !request.Open && item?.NextPeriodStartAfter(from) is { } next)
            to = next.AddDays(-1);
        return to;
    }

    /// <summary>Stores an override, which applies from its first date.</summary>
    public async Task<Result<string>> EnterAsync(
        Viewer viewer,
        string kind,
        string? key,
        string variant,
        OverrideRequest request,
        CancellationToken cancel = default
    )
    {
        await referenceData.RefreshAsync(cancel);
        if (OverrideKinds.Find(kind) is not { } itemKind)
            return Refusals.NotFound;
        var entry = Read(viewer, itemKind, key, variant, request);
        if (entry.IsRefused)
            return entry.Refusal;
        var refused = await AddAsync(viewer, [entry.Value], request.Seen, cancel);
        return refused is null ? entry.Value.Key : refused;
    }

    /// <summary>Records that the office has reviewed a later release's change and keeps its own override.</summary>
    public async Task<Refusal?> KeepAsync(
        Viewer viewer,
        string kind,
        string key,
        int entryNumber,
        CancellationToken cancel = default
    )
    {
        if (!viewer.MayEditRules())
            return Refusal.NotAllowed;
        await referenceData.RefreshAsync(cancel);
        var context = referenceData.Current.ContextOn(clock.Today);
        if (
            OverrideKinds.Find(kind) is not { } itemKind
            || context.Find(itemKind, key) is not { } item
            || item.Standing.FirstOrDefault(candidate => candidate.Number == entryNumber) is not { } reviewed
        )
            return Refusals.NotFound;
        return await AddAsync(
            viewer,
            [reviewed with { Over = item.ShippedAsJson, ByName = viewer.Name, At = clock.Now }],
            entryNumber,
            cancel
        );
    }

    /// <summary>Stores all entries or none.</summary>
    /// <param name="lastSeenEntry">the number of the first item's latest entry, as the user last saw it; null: do not
    /// check</param>
    internal async Task<Refusal?> AddAsync(
        Viewer viewer,
        IReadOnlyList<OverrideEntry> entries,
        int? lastSeenEntry,
        CancellationToken cancel
    )
    {
        if (!viewer.MayEditRules())
            return Refusal.NotAllowed;
        // Leave out the time, so that a repeated request is recognised and stored once.
        var act = new GuardedOverride([.. entries.Select(entry => entry with { At = default })], lastSeenEntry);
        var change = OverrideAccess.ChangeOf(entries, referenceData.Current, clock.Today);
        return await twoPersonRule.GuardAsync(ActingUser.From(viewer), async guard =>
            guard.Check(act, change) ?? await CommitAsync(viewer, guard, entries, lastSeenEntry, cancel)
        );
    }

    private async Task<Refusal?> CommitAsync(
        Viewer viewer,
        AccessGuard guard,
        IReadOnlyList<OverrideEntry> entries,
        int? lastSeenEntry,
        CancellationToken cancel
    )
    {
        var refusal = await database.RunAsync<Refusal?>(
            async transaction =>
            {
                await guard.BeginAsync(transaction);
                if (await BuildAddCallsAsync(transaction, viewer, entries, lastSeenEntry) is not { } calls)
                    return ChangedMeanwhile;
                await transaction.CommitAsync([.. calls, ReferenceDataCache.BuildInvalidateCall()]);
                return null;
            },
            alone: true,
            cancel
        );
        if (refusal is not null)
            return refusal;
        await referenceData.RefreshAsync(cancel);
        recounts.Wake();
        return null;
    }

    /// <summary>Returns the calls that store entries in a transaction; null if somebody has changed the first item since it was seen.</summary>
    internal async Task<Call[]?> BuildAddCallsAsync(
        ITransaction transaction,
        Viewer viewer,
        IReadOnlyList<OverrideEntry> entries,
        int? lastSeenEntry = null
    )
    {
        // Takes the lock. Other writers wait here and then see these entries.
        await AuditLog.LockAsync(transaction);
        var overrides = referenceData.Current.Overrides;
        var later = new List<OverrideEntry>();
        await transaction.ReadAsync(OverrideStore.BuildEntriesAfterQuery(overrides.Last, later.Add));
        overrides = overrides.With(later);
        var last = overrides.Entries.LastOrDefault(entry =>
            entry.Kind == entries[0].Kind && entry.Key == entries[0].Key
        );
        if (lastSeenEntry is not null && last is not null && last.Number != lastSeenEntry)
            return null;
        var logged = entries.Select(entry => (ActOf(entry), AuditEntryOf(entry)));
        return
        [
            .. entries.Select(BuildAddCall),
            .. await AuditLog.BuildAddCallsAsync(transaction, clock.Now, viewer.Person, viewer.Name, [.. logged]),
        ];

        Call BuildAddCall(OverrideEntry entry, int index) =>
            OverrideStore.BuildAddCall(
                entry with
                {
                    Number = overrides.Last + 1 + index,
                    At = clock.Now,
                    ByName = viewer.Name,
                },
                viewer.Person
            );
    }

    private static AuditAct ActOf(OverrideEntry entry) => entry.Content is null ? BackToShipped : Entered;

    private AuditLogEntry AuditEntryOf(OverrideEntry entry)
    {
        var kind = OverrideKinds.Find(entry.Kind)!;
        var context = referenceData.Current.ContextOn(clock.Today);
        var content = entry.Content ?? context.Find(kind, entry.Key)?.PeriodToShow(entry.From).Content;
        return new(
            First: entry.From,
            Last: entry.To,
            Other: kind.Name.Vi,
            Reason: entry.Reason,
            Detail: content is { } value ? Truncate(kind.DescribeContent(entry.Key, value, context).Vi) : entry.Key
        );
    }

    private static string Truncate(string text) =>
        text.Length <= MaxTextLength ? text : string.Concat(text.AsSpan(0, MaxTextLength - 1), "…");

    private (LegalBasis? Basis, Confidence State) ReadBasis(OverrideRequest request, FieldErrors errors)
    {
        var state = RuleInput.ParseConfidence(request.State);
        if (state is null)
            errors.Add("state", "Đề nghị chọn mức xác nhận.", "Choose a confidence level.");
        var typed = request.Basis;
        if (
            typed is null
            || new[] { typed.Type, typed.Issuer, typed.Number, typed.Date, typed.Article }.All(
                string.IsNullOrWhiteSpace
            )
        )
        {
            if (state is Confidence.Confirmed or Confidence.Reported)
                errors.Add(
                    "basis.number",
                    "Đề nghị ghi văn bản; chưa có văn bản thì chọn “Giả định”.",
                    "Enter the source document, or choose “Assumed” if there is none."
                );
            return (null, state ?? Confidence.Assumed);
        }
        if (string.IsNullOrWhiteSpace(typed.Type))
            errors.Add(
                "basis.type",
                "Đề nghị ghi loại văn bản, ví dụ Quy định.",
                "Enter the document type, such as Regulation."
            );
        if (string.IsNullOrWhiteSpace(typed.Issuer))
            errors.Add("basis.issuer", "Đề nghị ghi cơ quan ban hành.", "Enter the issuer.");
        if (string.IsNullOrWhiteSpace(typed.Number))
            errors.Add("basis.number", "Đề nghị ghi số văn bản.", "Enter the document number.");
        if (Dates.ParseIsoOrNull(typed.Date) is not { } issued)
            errors.Add(
                "basis.date",
                "Đề nghị ghi ngày văn bản, ví dụ 26/07/2026.",
                "Enter the document date, such as 26/07/2026."
            );
        else if (issued > clock.Today)
            errors.Add("basis.date", "Ngày văn bản ở sau hôm nay.", "The document date cannot be in the future.");
        errors.CheckLength("basis.type", typed.Type);
        errors.CheckLength("basis.issuer", typed.Issuer);
        errors.CheckLength("basis.number", typed.Number);
        errors.CheckLength("basis.article", typed.Article);
        return (
            new(
                typed.Type?.Trim() ?? "",
                typed.Issuer?.Trim() ?? "",
                typed.Number?.Trim() ?? "",
                Dates.ParseIsoOrNull(typed.Date) ?? default,
                typed.Article.TrimOrNull(),
                null
            ),
            state ?? Confidence.Assumed
        );
    }
}

internal sealed record GuardedOverride(ImmutableArray<OverrideEntry> Entries, int? Seen)
    : GuardedAct(GuardedKind.Override);
