using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Figures;
using Procedures.Figures.Forms;
using Procedures.Figures.Locks;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Reports.Figures;

/// <summary>
/// Stores targets, and numbers that come from neither the register nor cases. Rows are only added. The audit log records who wrote each.
/// </summary>
[Singleton]
public sealed class FigureEntries(
    FigureEntryStore store,
    IDatabase database,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    private static readonly AuditAct FigureEntered = new("figure-typed", (row, _) =>
        new($"Ghi số liệu của {row.OtherName}: {row.Detail}.", $"Entered a figure for {row.OtherName}: {row.Detail}.")
    );

    public const int MaxSourceLength = 300;
    private const long MaxNumber = 1_000_000_000;

    private static readonly Refusal PeriodLocked = new(
        "locked",
        "Số liệu kỳ này đã chốt, không ghi thêm được.",
        "The figures for this period are locked and cannot be changed."
    );

    /// <inheritdoc cref="FigureEntryStore.ListAsync"/>
    public Task<ImmutableArray<FigureEntry>> ListAsync(
        OrganisationId organisation,
        CancellationToken cancel = default
    ) => store.ListAsync(organisation, cancel);

    /// <inheritdoc cref="FigureEntryStore.TargetsAsync"/>
    public Task<IReadOnlyDictionary<OrganisationId, long>> TargetsAsync(
        string figure,
        FigurePeriod year,
        CancellationToken cancel = default
    ) => store.TargetsAsync(figure, year, cancel);

    /// <summary>Whether the viewer may enter figures for an organisation.</summary>
    public bool CanEnter(Viewer viewer, OrganisationId organisation) =>
        referenceData.Current.Directory.Find(organisation) is not null
        && ReportingUnits.MayMaintainFigures(organisation, viewer.Person, referenceData.Current.Directory, clock.Today);

    /// <param name="number">null: withdraws the stored number</param>
    /// <param name="source">the document or report that gives the number</param>
    public Task<Refusal?> AddAsync(
        Viewer viewer,
        OrganisationId organisation,
        string kind,
        string figure,
        FigurePeriod period,
        long? number,
        string source,
        CancellationToken cancel = default
    ) => AddAsync(viewer, organisation, [new(kind, figure, period, number, source)], cancel);

    /// <summary>Writes all of them or none.</summary>
    public async Task<Refusal?> AddAsync(
        Viewer viewer,
        OrganisationId organisation,
        IReadOnlyCollection<FigureEntry> submitted,
        CancellationToken cancel = default
    )
    {
        var tree = referenceData.Current.Directory;
        if (tree.Find(organisation) is not { } found || !viewer.Sees(tree.PathAt(organisation, clock.Today)))
            return Refusals.NotFound;
        if (!CanEnter(viewer, organisation))
            return Refusal.NotAllowed;
        FigureEntry[] entries = [.. submitted.Select(entry => entry with { Source = entry.Source.Trim() })];
        if (entries.Select(Validate).OfType<Refusal>().FirstOrDefault() is { } refusal)
            return refusal;
        if (entries.Length == 0)
            return null;
        return await database.RunAsync<Refusal?>(
            async transaction =>
            {
                await AuditLog.LockAsync(transaction);
                var results = entries.Where(entry => entry.Kind != FigureEntry.Target);
                foreach (var period in results.Select(entry => entry.Period).Distinct())
                {
                    var locked = await FigureLockStore.LockedOrganisationsAsync(period, transaction.ReadAsync);
                    if (locked.Contains(organisation))
                        return PeriodLocked;
                }
                var logged = entries.Select(entry => (FigureEntered, AuditEntryOf(found, entry)));
                await transaction.CommitAsync([
                    .. entries.Select(entry =>
                        FigureEntryStore.BuildAddCall(found.Id, entry, clock.Now, viewer.Person)
                    ),
                    .. await AuditLog.BuildAddCallsAsync(
                        transaction,
                        clock.Now,
                        viewer.Person,
                        viewer.Name,
                        [.. logged]
                    ),
                ]);
                return null;
            },
            alone: true,
            cancel
        );
    }

    /// <summary><c>Other</c> is the audit log's spare column for a name. Here it holds the organisation's.</summary>
    private static AuditLogEntry AuditEntryOf(Organisation organisation, FigureEntry entry) =>
        new(
            Organisation: organisation.Id,
            Other: organisation.Name,
            Reason: entry.Source,
            Detail: $"{(Figure.Find(entry.Figure)?.Name ?? ReportForm.NameOf(entry.Figure))?.Vi ?? entry.Figure}, {entry.Period.Name.Vi}: {(entry.Number is { } number ? FigureNumber.FormatVietnamese(number) : "bỏ")}"
        );

    private static Refusal? Validate(FigureEntry entry)
    {
        if (entry.Number is < 0 or > MaxNumber)
            return Refusal.Invalid(
                "number",
                $"Đề nghị nhập một số từ 0 đến {Numbers.Format(MaxNumber).Vi}, ví dụ 1.800.",
                $"Enter a number between 0 and {Numbers.Format(MaxNumber).En}, such as 1800."
            );
        if (entry is { Number: not null, Source.Length: 0 })
            return Refusal.ForField(
                "source",
                "required",
                new("Đề nghị ghi số này lấy từ đâu.", "Enter the source of this number.")
            );
        if (entry.Source.Length > MaxSourceLength)
            return Refusal.ForField(
                "source",
                "too-long",
                new($"Đề nghị ghi tối đa {MaxSourceLength} ký tự.", $"Use {MaxSourceLength} characters or fewer.")
            );
        return null;
    }
}
