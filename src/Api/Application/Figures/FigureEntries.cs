using Procedures.Api.Application.Auditing;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Figures;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Figures;
using Procedures.Figures.Forms;
using Procedures.Figures.Locks;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Figures;

/// <summary>
/// Stores targets, and numbers that come from neither the register nor cases. Rows are only added. The audit log records who wrote each.
/// </summary>
public sealed class FigureEntries(
    FigureEntryStore stored,
    IDatabase database,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    private static readonly AuditAct FigureEntered = new("figure-typed", (row, _) =>
        new($"Ghi số liệu của {row.OtherName}: {row.Detail}.", $"Wrote down a figure of {row.OtherName}: {row.Detail}.")
    );

    public const int LongestSource = 300;
    private const long Most = 1_000_000_000;

    private static readonly Refusal Locked = new(
        "locked",
        "Số liệu kỳ này đã chốt, không ghi thêm được.",
        "The figures of this period are locked; nothing can be written any more."
    );

    /// <inheritdoc cref="FigureEntryStore.OfAsync"/>
    public Task<ImmutableArray<FigureEntry>> OfAsync(OrganisationId organisation, CancellationToken cancel = default) =>
        stored.OfAsync(organisation, cancel);

    /// <inheritdoc cref="FigureEntryStore.TargetsAsync"/>
    public Task<IReadOnlyDictionary<OrganisationId, long>> TargetsAsync(
        string figure,
        FigurePeriod year,
        CancellationToken cancel = default
    ) => stored.TargetsAsync(figure, year, cancel);

    /// <summary>Whether the viewer keeps the figures of an organisation.</summary>
    public bool May(Viewer viewer, OrganisationId organisation) =>
        referenceData.Current.Directory.Find(organisation) is not null
        && ReportingUnits.MayKeep(organisation, viewer.Person, referenceData.Current.Directory, clock.Today);

    /// <param name="number">null: withdraws the stored number</param>
    /// <param name="source">where it comes from</param>
    public Task<Refusal?> AddAsync(
        Viewer by,
        OrganisationId organisation,
        string kind,
        string figure,
        FigurePeriod period,
        long? number,
        string source,
        CancellationToken cancel = default
    ) => AddAsync(by, organisation, [new(kind, figure, period, number, source)], cancel);

    /// <summary>Writes all of them or none.</summary>
    public async Task<Refusal?> AddAsync(
        Viewer by,
        OrganisationId organisation,
        IReadOnlyCollection<FigureEntry> given,
        CancellationToken cancel = default
    )
    {
        var tree = referenceData.Current.Directory;
        if (tree.Find(organisation) is not { } found || !by.Sees(tree.PathAt(organisation, clock.Today)))
            return Refusals.NotFound;
        if (!May(by, organisation))
            return Refusal.NotAllowed;
        FigureEntry[] entries = [.. given.Select(entry => entry with { Source = entry.Source.Trim() })];
        if (entries.Select(Wrong).OfType<Refusal>().FirstOrDefault() is { } wrong)
            return wrong;
        if (entries.Length == 0)
            return null;
        return await database.RunAsync<Refusal?>(
            async session =>
            {
                await AuditLog.LockAsync(session);
                foreach (
                    var period in entries
                        .Where(entry => entry.Kind != FigureEntry.Target)
                        .Select(entry => entry.Period)
                        .Distinct()
                )
                    if ((await FigureLockStore.WhoAsync(period, session.ReadAsync)).Contains(organisation))
                        return Locked;
                var logged = entries.Select(entry => (FigureEntered, AuditEntryOf(found, entry)));
                await session.CommitAsync([
                    .. entries.Select(entry => FigureEntryStore.Adding(found.Id, entry, clock.Now, by.Person)),
                    .. await AuditLog.AddingAsync(session, clock.Now, by.Person, by.Name, [.. logged]),
                ]);
                return null;
            },
            alone: true,
            cancel
        );
    }

    private static AuditLogEntry AuditEntryOf(Organisation of, FigureEntry entry) =>
        new(
            Organisation: of.Id,
            Other: of.Name,
            Reason: entry.Source,
            Detail: $"{(Figure.Find(entry.Figure)?.Name ?? ReportForm.NameOf(entry.Figure))?.Vi ?? entry.Figure}, {entry.Period.Name.Vi}: {(entry.Number is { } number ? FigureNumber.Written(number) : "bỏ")}"
        );

    private static Refusal? Wrong(FigureEntry entry) =>
        entry.Number is < 0 or > Most
            ? Refusal.At(
                "number",
                "invalid",
                new("Đề nghị nhập một số từ 0 trở lên, ví dụ 1.800.", "Give a number of 0 or more, e.g. 1.800.")
            )
        : entry is { Number: not null, Source.Length: 0 }
            ? Refusal.At(
                "source",
                "required",
                new("Đề nghị ghi số này lấy từ đâu.", "Say where this number comes from.")
            )
        : entry.Source.Length > LongestSource
            ? Refusal.At(
                "source",
                "too-long",
                new($"Đề nghị ghi ngắn hơn {LongestSource} chữ.", $"Write it in fewer than {LongestSource} letters.")
            )
        : null;
}
