using System.Collections.Immutable;
using Procedures.Api.Application.Access;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Figures;
using Procedures.Figures.Forms;
using Procedures.Figures.Locks;
using Procedures.Organisations;
using Procedures.Running;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Application.Figures;

/// <summary>Targets, and numbers that no register and no case gives. Rows are only added; the protocol says who wrote which.</summary>
public sealed class FigureEntries
{
    public const int LongestSource = 300;
    private const long Most = 1_000_000_000;

    private const string Columns = "kind, figure, first_day, last_day, number, source";

    private static readonly Statement ReadOf = new($"select {Columns} from figure_entries where organisation = $1 order by id", Int);
    private static readonly Statement ReadTargets = new("select organisation, number from figure_entries where kind = 'target' and figure = $1 and first_day = $2 and last_day = $3 order by id", Str, Day, Day);
    private static readonly Statement Put = new(
        $"insert into figure_entries (organisation, {Columns}, at, \"by\") values ($1, $2, $3, $4, $5, $6, $7, $8, $9)", Int, Str, Str, Day, Day, Long, Str, Long, Int);

    private static readonly Refusal Locked = new("locked", "Số liệu kỳ này đã chốt, không ghi thêm được.", "The figures of this period are locked; nothing can be written any more.");

    private readonly IStore store;
    private readonly ReferenceDataCache register;
    private readonly CaseClock clock;

    internal FigureEntries(IStore store, ReferenceDataCache register, CaseClock clock) => (this.store, this.register, this.clock) = (store, register, clock);

    /// <summary>Those of an organisation that stand.</summary>
    public async Task<ImmutableArray<FigureEntry>> OfAsync(OrganisationId organisation, CancellationToken cancel = default)
    {
        var entries = new List<FigureEntry>();
        await store.ReadAsync(cancel, new Query(ReadOf.With(organisation), row => entries.Add(new(row.Text(0), row.Text(1), new(row.Day(2), row.Day(3)), row.IsNull(4) ? null : row.Long(4), row.Text(5)))));
        return FigureEntry.Standing(entries);
    }

    /// <summary>What every organisation has to reach.</summary>
    public async Task<IReadOnlyDictionary<OrganisationId, long>> TargetsAsync(string figure, FigurePeriod year, CancellationToken cancel = default)
    {
        var targets = new Dictionary<OrganisationId, long>();
        await store.ReadAsync(cancel, new Query(ReadTargets.With(figure, year.First, year.Last), row =>
        {
            if (row.IsNull(1)) targets.Remove(row.Organisation(0));
            else targets[row.Organisation(0)] = row.Long(1);
        }));
        return targets;
    }

    /// <summary>Whether somebody keeps the figures of an organisation.</summary>
    public bool May(Viewer viewer, OrganisationId organisation) =>
        register.Current.Directory.Find(organisation) is not null && ReportingUnits.MayKeep(organisation, viewer.Person, register.Current.Directory, clock.Today);

    /// <param name="number">null: what stands there is taken back</param>
    /// <param name="source">where it comes from</param>
    public Task<Refusal?> AddAsync(Viewer by, OrganisationId organisation, string kind, string figure, FigurePeriod period, long? number, string source, CancellationToken cancel = default) =>
        AddAsync(by, organisation, [new(kind, figure, period, number, source)], cancel);

    /// <summary>Writes all of them or none.</summary>
    public async Task<Refusal?> AddAsync(Viewer by, OrganisationId organisation, IReadOnlyCollection<FigureEntry> given, CancellationToken cancel = default)
    {
        var tree = register.Current.Directory;
        if (tree.Find(organisation) is not { } found || !by.Sees(tree.PathAt(organisation, clock.Today))) return Problems.NotFound;
        if (!May(by, organisation)) return Refusal.NotAllowed;
        FigureEntry[] entries = [.. given.Select(one => one with { Source = one.Source.Trim() })];
        if (entries.Select(Wrong).OfType<Refusal>().FirstOrDefault() is { } wrong) return wrong;
        if (entries.Length == 0) return null;
        return await store.RunAsync<Refusal?>(async session =>
        {
            var act = await AuditLog.NextAsync(session, entries.Length);
            foreach (var period in entries.Where(one => one.Kind != FigureEntry.Target).Select(one => one.Period).Distinct())
                if ((await FigureLockStore.WhoAsync(period, session.ReadAsync)).Contains(organisation)) return Locked;
            await session.CommitAsync(entries.Index().SelectMany(one => Calls(by, found, one.Item, act + one.Index)));
            return null;
        }, alone: true, cancel);
    }

    private IEnumerable<Call> Calls(Viewer by, Organisation of, FigureEntry entry, int act) =>
    [
        Put.With(of.Id, entry.Kind, entry.Figure, entry.Period.First, entry.Period.Last, entry.Number, entry.Source, clock.Now, by.Person),
        AuditLog.Adding(act, clock.Now, by.Person, by.Name, "figure-typed", new(Organisation: of.Id, Other: of.Name, Reason: entry.Source,
            Detail: $"{(Figure.Find(entry.Figure)?.Name ?? ReportForm.NameOf(entry.Figure))?.Vi ?? entry.Figure}, {entry.Period.Name.Vi}: {(entry.Number is { } number ? FigureNumber.Written(number) : "bỏ")}")),
    ];

    private static Refusal? Wrong(FigureEntry entry) =>
        entry.Number is < 0 or > Most ? Refusal.At("number", "invalid", new("Đề nghị nhập một số từ 0 trở lên, ví dụ 1.800.", "Give a number of 0 or more, e.g. 1.800."))
        : entry is { Number: not null, Source.Length: 0 } ? Refusal.At("source", "required", new("Đề nghị ghi số này lấy từ đâu.", "Say where this number comes from."))
        : entry.Source.Length > LongestSource ? Refusal.At("source", "too-long", new($"Đề nghị ghi ngắn hơn {LongestSource} chữ.", $"Write it in fewer than {LongestSource} letters."))
        : null;
}
