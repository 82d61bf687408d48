using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>A page of which the viewer's own device may keep a copy.</summary>
/// <param name="Stamp">changes when the copy should be fetched again</param>
public sealed record PageToCopy(string Address, string Title, string Stamp);

/// <summary>Says what a phone or another device may store.</summary>
[Singleton]
public sealed class DeviceQueries(
    InboxStore inbox,
    CaseStore cases,
    DefinitionStore definitions,
    ViewContexts views,
    SettingStore settings,
    IConfiguration configuration
)
{
    public bool MayStore { get; } = configuration.GetValue("Offline:Enabled", defaultValue: true);

    /// <summary>
    /// The key with which a browser encrypts the viewer's unsent work. Only the viewer's pages contain it, so nobody
    /// can read that work once the session has ended. The key never changes, so the viewer can read the work again in
    /// the next session.
    /// </summary>
    public string DraftKeyOf(Viewer viewer) =>
        Convert.ToHexStringLower(settings.KeyFor($"device-drafts/{viewer.Person}"));

    /// <summary>The viewer's open ordinary work: the regular meeting first, then other meetings and sheets, then the other steps by their deadlines.</summary>
    public async Task<IReadOnlyList<PageToCopy>> PagesAsync(Viewer viewer, Language language)
    {
        if (!MayStore)
            return [];
        var context = views.Context(viewer, language);
        var open = (await inbox.MineAndQueueAsync(viewer.ForReads()))
            .Items.Where(item => !item.IsSuspended)
            .OrderBy(item => item.Binding?.Due ?? DateOnly.MaxValue)
            .ToArray();
        var ordinary = open.Where(IsOrdinary).ToArray();
        var sheets = open.Where(item => item.Sheet is not null)
            .GroupBy(item => item.Sheet!.Value)
            .Where(rows => rows.Count() > 1 && rows.All(IsOrdinary))
            .ToDictionary(rows => rows.Key, rows => rows.ToArray());
        // a campaign's rows are many, and are typed on their sheet
        var steps = ordinary
            .Where(item => item.Sheet is not { Campaign: not null } sheet || !sheets.ContainsKey(sheet))
            .OrderBy(item => DefinitionOf(item).Step(item.Step).Agenda is null)
            .ToLookup(item => DefinitionOf(item).Step(item.Step).IsMeeting);
        return
        [
            .. steps[true].Select(meeting => PageOf(meeting, AgendaOf(meeting, ordinary), context)),
            .. sheets.Select(sheet => PageOf(sheet.Key, sheet.Value, context)),
            .. steps[false].Select(step => PageOf(step, agenda: [], context)),
        ];
    }

    /// <summary>For a form about a whole case. Null if the case is restricted, or if the viewer has access to a restricted step of it.</summary>
    public async Task<DevicePermit?> FindForCaseAsync(Viewer viewer, CaseId id) =>
        await cases.FindAsync(viewer.ForReads() with { HidesRestricted = true }, id) is { } found
        && (await cases.VisibilityAsync(viewer.ForReads(), [id])).Known.Count == 0
            ? FindForProcedure(views.Definition(found.State))
            : null;

    public DevicePermit? FindForNewCase(string procedure) =>
        definitions.Latest(procedure) is { } definition ? FindForProcedure(definition) : null;

    private static DevicePermit? FindForProcedure(Definition definition) =>
        definition.Class.IsNeedToKnow() ? null : DevicePermit.ForProcedure(definition) with { MayCopy = false };

    private static bool IsOrdinary(InboxEntry item) => !item.Class.IsNeedToKnow();

    private Definition DefinitionOf(InboxEntry item) => definitions.Get(item.Procedure, item.DefinitionVersion);

    private IEnumerable<InboxEntry> AgendaOf(InboxEntry meeting, InboxEntry[] open) =>
        DefinitionOf(meeting).Step(meeting.Step).Agenda is { } sheet
            ? open.Where(item => item.Sheet?.Sheet == sheet)
            : [];

    private string NameOf(InboxEntry item, ViewContext context) =>
        CaseLabels.Step(item.Step, DefinitionOf(item), context).Name;

    private PageToCopy PageOf(InboxEntry step, IEnumerable<InboxEntry> agenda, ViewContext context)
    {
        var part = CaseLabels.Part(step.Step, step.Part, DefinitionOf(step), context);
        var name = part is null ? NameOf(step, context) : $"{NameOf(step, context)}: {part}";
        var title = $"{name} · {context.CaseName(step.SubjectName, step.Organisation, step.Subject)}";
        return new(
            $"/work-items/{new WorkItemKey(step.Case, step.WorkItem)}",
            title,
            StampOf([step, .. agenda], context)
        );
    }

    private PageToCopy PageOf(SheetKey sheet, InboxEntry[] rows, ViewContext context)
    {
        var names = string.Join(", ", rows.Select(row => NameOf(row, context)).Distinct());
        var title = $"{context.Say("Phiếu chung", "Shared sheet")}: {names}";
        return new($"/work/sheets/{sheet}", title, StampOf(rows, context));
    }

    private static string StampOf(InboxEntry[] items, ViewContext context)
    {
        var lastChange = items.Max(item => (item.DraftAt ?? item.OpenedAt).InVietnam.UtcDateTime);
        return $"{context.Language} {context.Today:O} {items.Length} {items.Sum(item => item.Version)} {lastChange:O}";
    }
}
