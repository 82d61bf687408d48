using Procedures.Api.Application.Auditing;
using Procedures.Api.Application.Printing;
using Procedures.Api.Application.TwoPeople;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Own;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Rules;

/// <summary>
/// Stores an office's overrides of shipped content. One commit stores the entry, its audit log entry and the register's new version.
/// Running deadlines are recounted afterwards.
/// </summary>
public sealed class OverrideCommands(
    IDatabase database,
    ReferenceDataCache referenceData,
    CaseClock clock,
    RecountService recounts,
    TwoPersonRule rule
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
            $"{row.OtherName}, back to what came with the program from {words.From}: {row.Detail}"
        )
    )
    {
        ConcernsAllCommittees = true,
    };

    private const int YearsAhead = 5,
        Longest = 300;

    private static readonly Refusal Meanwhile = new(
        "changed-meanwhile",
        "Có người khác vừa nhập nội dung mới cho mục này. Đề nghị xem lại rồi gửi lại.",
        "Somebody else has just entered something here. Look at it and send again."
    );
    private static readonly Refusal Same = new(
        "nothing-new",
        "Nội dung này đang có hiệu lực vào ngày đó rồi.",
        "This is what holds on that day already."
    );
    private static readonly Refusal NothingShipped = new(
        "nothing-shipped",
        "Mục này do đơn vị tự thêm, không có bản kèm hệ thống để trở về.",
        "The office made this itself: nothing came with the program."
    );

    /// <summary>Returns the form for changing an item from a given day, filled with the content that applies on that day.</summary>
    /// <param name="variant">the variant of a new item</param>
    public (ImmutableArray<Field> Fields, JsonElement? Filled)? Form(
        OwnKind kind,
        string? key,
        string variant,
        DateOnly from
    )
    {
        var context = referenceData.Current.ContextOn(clock.Today);
        if (key is null)
            return kind.New is null ? null : (kind.Form(variant, null, context), null);
        if (context.Find(kind, key) is not { } thing)
            return null;
        var now = (thing.On(from) ?? thing.Shown(from)).Content;
        return (kind.Form(key, now, context), JsonSerializer.SerializeToElement(kind.Fill(key, now, context)));
    }

    /// <summary>Reads what somebody wants to enter; nothing is written.</summary>
    /// <param name="key">null: something new</param>
    internal (OwnEntry? Entry, Refusal? Refusal) Read(
        Viewer viewer,
        OwnKind kind,
        string? key,
        string variant,
        OverrideRequest request
    )
    {
        if (!viewer.KeepsRules())
            return (null, Refusal.NotAllowed);
        var context = referenceData.Current.ContextOn(clock.Today);
        var thing = key is null ? null : context.Find(kind, key);
        if (key is null ? kind.New is null : thing is null)
            return (null, Refusals.NotFound);
        var errors = new Dictionary<string, ImmutableArray<Text>>();
        if (Day(request.From) is not { } from)
            return (
                null,
                Refusal.At(
                    "from",
                    "invalid",
                    new(
                        "Đề nghị nhập ngày bắt đầu có hiệu lực, ví dụ 01/09/2026.",
                        "Give the first day on which it holds, e.g. 01/09/2026."
                    )
                )
            );
        if (from > clock.Today.AddYears(YearsAhead))
            Wrong("from", $"Chỉ nhập được đến {YearsAhead} năm sau hôm nay.", $"Up to {YearsAhead} years ahead.");
        DateOnly? to = Day(request.To);
        if (to is null && !string.IsNullOrWhiteSpace(request.To))
            Wrong("to", "Không đọc được ngày cuối, ví dụ 31/12/2026.", "The last day cannot be read, e.g. 31/12/2026.");
        if (to < from)
            Wrong("to", "Ngày cuối ở trước ngày đầu.", "The last day is before the first.");
        if (to is null && !request.Open && thing?.NextAfter(from) is { } next)
            to = next.AddDays(-1);
        if (string.IsNullOrWhiteSpace(request.Reason))
            Wrong("reason", "Đề nghị ghi rõ lý do.", "Give the reason.");
        if (request.Reason is { Length: > Longest })
            Wrong("reason", $"Tối đa {Longest} ký tự.", $"At most {Longest} characters.");
        var (basis, state) = kind.HasBasis && !request.Shipped ? Basis(request, Wrong) : (null, Confidence.Confirmed);

        JsonElement? content = null;
        if (request.Shipped)
        {
            if (thing is null or { Shipped.IsEmpty: true })
                return (null, NothingShipped);
            to = null;
        }
        else
        {
            JsonElement? now = thing is null ? null : (thing.On(from) ?? thing.Shown(from)).Content;
            var form = OwnForm.Read(kind.Form(key ?? variant, now, context), request.Typed ?? default, clock.Today);
            foreach (var error in form.Errors)
                Wrong($"typed.{error.Path}", error.Sentence.Vi, error.Sentence.En);
            if (form.IsValid)
            {
                var read = kind.Read(key ?? variant, form.Data, now, TemplateEngine.Compiling(context));
                foreach (var error in read.Errors)
                    Wrong($"typed.{error.Path}", error.Sentence.Vi, error.Sentence.En);
                content = read.Content;
                key ??= read.Content is null ? null : kind.KeyOf(form.Data);
            }
        }
        if (errors.Count > 0)
            return (null, Refusal.Invalid(errors.ToImmutableSortedDictionary()));
        if (thing is null && context.Find(kind, key!) is not null)
            return (
                null,
                Refusal.Invalid(
                    ImmutableSortedDictionary<string, ImmutableArray<Text>>.Empty.Add(
                        "from",
                        [
                            new(
                                "Đã có một mục cùng tên; đề nghị mở mục đó để sửa.",
                                "There is one of that name already; open it to change it."
                            ),
                        ]
                    )
                )
            );
        if (
            thing?.On(from) is { } holds
            && (
                content is { } says
                    ? holds.To == to
                        && holds.Basis == basis
                        && holds.State == state
                        && JsonElement.DeepEquals(holds.Content, says)
                    : holds.Entry is null
            )
        )
            return (null, Same);
        return (
            new OwnEntry(context.Layer.Last + 1, kind.Id, key!, from, to, content)
            {
                Basis = basis,
                State = state,
                Reason = request.Reason!.Trim(),
                Over = thing?.ShippedAsJson,
                ByName = viewer.Name,
                At = clock.Now,
            },
            null
        );

        void Wrong(string path, string vi, string en) =>
            errors[path] = [.. errors.GetValueOrDefault(path, []), new Text(vi, en)];
    }

    /// <summary>Enters it from its first day on.</summary>
    public async Task<(string? Key, Refusal? Refusal)> EnterAsync(
        Viewer viewer,
        string kind,
        string? key,
        string variant,
        OverrideRequest request,
        CancellationToken cancel = default
    )
    {
        await referenceData.RefreshAsync(cancel);
        if (OwnKinds.Find(kind) is not { } known)
            return (null, Refusals.NotFound);
        var (entry, refusal) = Read(viewer, known, key, variant, request);
        if (entry is null)
            return (null, refusal);
        var refused = await AddAsync(viewer, [entry], request.Seen, cancel);
        return refused is null ? (entry.Key, null) : (null, refused);
    }

    /// <summary>Records that the office has reviewed a later release's change and keeps its own override.</summary>
    public async Task<Refusal?> KeepAsync(
        Viewer viewer,
        string kind,
        string key,
        int entry,
        CancellationToken cancel = default
    )
    {
        if (!viewer.KeepsRules())
            return Refusal.NotAllowed;
        await referenceData.RefreshAsync(cancel);
        var context = referenceData.Current.ContextOn(clock.Today);
        if (
            OwnKinds.Find(kind) is not { } known
            || context.Find(known, key) is not { } thing
            || thing.Standing.FirstOrDefault(otherEntry => otherEntry.Number == entry) is not { } kept
        )
            return Refusals.NotFound;
        return await AddAsync(
            viewer,
            [kept with { Over = thing.ShippedAsJson, ByName = viewer.Name, At = clock.Now }],
            entry,
            cancel
        );
    }

    /// <summary>Stores all entries or none.</summary>
    /// <param name="seen">the last entry about the first item that the writer has seen; null: do not check</param>
    internal async Task<Refusal?> AddAsync(
        Viewer viewer,
        IReadOnlyList<OwnEntry> entries,
        int? seen,
        CancellationToken cancel
    )
    {
        if (!viewer.KeepsRules())
            return Refusal.NotAllowed;
        // Leave out the time, so that a repeated request is recognised and stored once.
        var act = new GuardedOverride([.. entries.Select(entry => entry with { At = default })], seen);
        var change = OverrideAccess.ChangeOf(entries, referenceData.Current, clock.Today);
        return await rule.GuardAsync(ActingUser.Of(viewer), async guard =>
            guard.Check(act, change) ?? await CommitAsync(viewer, guard, entries, seen, cancel)
        );
    }

    private async Task<Refusal?> CommitAsync(
        Viewer viewer,
        AccessGuard guard,
        IReadOnlyList<OwnEntry> entries,
        int? seen,
        CancellationToken cancel
    )
    {
        var refusal = await database.RunAsync<Refusal?>(
            async session =>
            {
                await guard.BeginAsync(session);
                if (await AddingAsync(session, viewer, entries, seen) is not { } calls)
                    return Meanwhile;
                await session.CommitAsync([.. calls, ReferenceDataCache.Invalidating()]);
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
    internal async Task<Call[]?> AddingAsync(
        ITransaction session,
        Viewer viewer,
        IReadOnlyList<OwnEntry> entries,
        int? seen = null
    )
    {
        // Takes the lock. Other writers wait here and then see these entries.
        await AuditLog.LockAsync(session);
        var layer = referenceData.Current.Own;
        var later = new List<OwnEntry>();
        await session.ReadAsync(OverrideStore.After(layer.Last, later.Add));
        layer = layer.With(later);
        var last = layer.Entries.LastOrDefault(entry => entry.Kind == entries[0].Kind && entry.Key == entries[0].Key);
        if (seen is not null && last is not null && last.Number != seen)
            return null;
        var logged = entries.Select(entry => (ActOf(entry), AuditEntryOf(entry)));
        return
        [
            .. entries.Select(Adding),
            .. await AuditLog.AddingAsync(session, clock.Now, viewer.Person, viewer.Name, [.. logged]),
        ];

        Call Adding(OwnEntry entry, int index) =>
            OverrideStore.Adding(
                entry with
                {
                    Number = layer.Last + 1 + index,
                    At = clock.Now,
                    ByName = viewer.Name,
                },
                viewer.Person
            );
    }

    private static AuditAct ActOf(OwnEntry entry) => entry.Content is null ? BackToShipped : Entered;

    private AuditLogEntry AuditEntryOf(OwnEntry entry)
    {
        var kind = OwnKinds.Find(entry.Kind)!;
        var context = referenceData.Current.ContextOn(clock.Today);
        var content = entry.Content ?? context.Find(kind, entry.Key)?.Shown(entry.From).Content;
        return new(
            First: entry.From,
            Last: entry.To,
            Other: kind.Name.Vi,
            Reason: entry.Reason,
            Detail: content is { } says ? Cut(kind.Words(entry.Key, says, context).Vi) : entry.Key
        );
    }

    private static string Cut(string words) =>
        words.Length <= Longest ? words : string.Concat(words.AsSpan(0, Longest - 1), "…");

    private (LegalBasis? Basis, Confidence State) Basis(OverrideRequest request, Action<string, string, string> wrong)
    {
        Confidence? state = request.State switch
        {
            "confirmed" => Confidence.Confirmed,
            "reported" => Confidence.Reported,
            "assumed" => Confidence.Assumed,
            _ => null,
        };
        if (state is null)
            wrong("state", "Đề nghị chọn mức xác nhận.", "Choose how sure it is.");
        var typed = request.Basis;
        if (
            typed is null
            || new[] { typed.Type, typed.Issuer, typed.Number, typed.Date, typed.Article }.All(
                string.IsNullOrWhiteSpace
            )
        )
        {
            if (state is Confidence.Confirmed or Confidence.Reported)
                wrong(
                    "basis.number",
                    "Đề nghị ghi văn bản; chưa có văn bản thì chọn “Giả định”.",
                    "Give the document; without one choose “Assumed”."
                );
            return (null, state ?? Confidence.Assumed);
        }
        if (string.IsNullOrWhiteSpace(typed.Type))
            wrong(
                "basis.type",
                "Đề nghị ghi loại văn bản, ví dụ Quy định.",
                "Give the type of the document, e.g. Regulation."
            );
        if (string.IsNullOrWhiteSpace(typed.Issuer))
            wrong("basis.issuer", "Đề nghị ghi cơ quan ban hành.", "Give the issuer.");
        if (string.IsNullOrWhiteSpace(typed.Number))
            wrong("basis.number", "Đề nghị ghi số văn bản.", "Give the number of the document.");
        if (Day(typed.Date) is not { } issued)
            wrong(
                "basis.date",
                "Đề nghị ghi ngày văn bản, ví dụ 26/07/2026.",
                "Give the date of the document, e.g. 26/07/2026."
            );
        else if (issued > clock.Today)
            wrong("basis.date", "Ngày văn bản ở sau hôm nay.", "The date of the document lies after today.");
        foreach (
            var (path, text) in new[]
            {
                ("basis.type", typed.Type),
                ("basis.issuer", typed.Issuer),
                ("basis.number", typed.Number),
                ("basis.article", typed.Article),
            }
        )
            if (text is { Length: > Longest })
                wrong(path, $"Tối đa {Longest} ký tự.", $"At most {Longest} characters.");
        return (
            new(
                typed.Type?.Trim() ?? "",
                typed.Issuer?.Trim() ?? "",
                typed.Number?.Trim() ?? "",
                Day(typed.Date) ?? default,
                string.IsNullOrWhiteSpace(typed.Article) ? null : typed.Article.Trim(),
                null
            ),
            state ?? Confidence.Assumed
        );
    }

    private static DateOnly? Day(string? text) =>
        DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? day
            : null;
}

internal sealed record GuardedOverride(ImmutableArray<OwnEntry> Entries, int? Seen) : GuardedAct(GuardedKind.Override);
