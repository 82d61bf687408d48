using Procedures.Api.Application.Access;
using Procedures.Api.Application.Reports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Operation.Demo;

/// <summary>A "door" is a button of the demo's start page. The first four open a waiting case.</summary>
public enum DemoDoor
{
    Admission,
    Congress,
    Rating,
    Discipline,
    Designer,
    Leader,
    Brief,
    Clock,
    Reminder,
    Studio,
    Report,
}

/// <summary>Says which case a door opens. The demo's data registers one for each of the first four doors.</summary>
/// <param name="Subject">null: any case of the procedure in the cell</param>
public sealed record DemoShowcase(DemoDoor Door, string Procedure, OrganisationId Cell, string? Subject = null);

/// <summary>The account and the current step to which a button leads.</summary>
/// <param name="Seat">the account to sign in with; null if none of the people who could continue has one</param>
public sealed record DemoDoorView(DemoDoor Door, DemoLogin? Seat)
{
    /// <summary>Null: no case waits, so the door leads to a new one.</summary>
    public string? Step { get; init; }

    public IReadOnlyList<string> Phases { get; init; } = [];

    /// <summary>The index of the phase in which the case waits.</summary>
    public int CurrentPhase { get; init; }
}

/// <summary>Finds the person and the page behind each door of the demo's start page.</summary>
[Singleton]
public sealed class DemoDoors(
    IEnumerable<DemoShowcase> showcases,
    DemoLogins logins,
    OpenCaseStore cases,
    ReferenceDataCache referenceData,
    ViewContexts views
)
{
    public async Task<IReadOnlyList<DemoDoorView>> ListCaseDoorsAsync(Language language)
    {
        var doors = new List<DemoDoorView>();
        foreach (var showcase in showcases)
            doors.Add(await ViewAsync(showcase, language));
        return doors;
    }

    public async Task<DemoLogin?> FindLoginAsync(DemoDoor door, Language language)
    {
        if (showcases.FirstOrDefault(showcase => showcase.Door == door) is { } match)
            return (await ViewAsync(match, language)).Seat;
        return await (
            door switch
            {
                DemoDoor.Leader => AtProvinceAsync(Roles.CommitteeSecretary, "/"),
                DemoDoor.Brief => AtProvinceAsync(Roles.Administrator, "/administration/outbox?kind=brief"),
                DemoDoor.Report => AtProvinceAsync(
                    Roles.CommitteeSecretary,
                    new ReportQuery(showcases.First().Procedure).Address
                ),
                DemoDoor.Designer => AtProvinceAsync(Roles.Administrator, $"/designer/{showcases.First().Procedure}"),
                DemoDoor.Studio => AtProvinceAsync(
                    Roles.Administrator,
                    $"/studio/workflows/definitions/{showcases.First().Procedure}/edit"
                ),
                _ => AtProvinceAsync(Roles.Administrator, "/administration/outbox"),
            }
        );

        Task<DemoLogin?> AtProvinceAsync(string role, string address) =>
            logins.FindForPostAsync(role, referenceData.Current.Directory.Root, address, language);
    }

    private async Task<DemoDoorView> ViewAsync(DemoShowcase showcase, Language language)
    {
        var running = await cases.RunningAtAsync(showcase.Procedure, showcase.Cell);
        var states = await cases.StatesAsync(running);
        var showcaseFirst = running
            .Select(id => states[id])
            .OrderByDescending(state => state.Subject.Name == showcase.Subject);
        foreach (var state in showcaseFirst)
            if (await logins.FindForNextWorkAsync(state, language) is var (item, login))
                return ViewOfWaitingCase(showcase.Door, state, item, login, language);
        return new(showcase.Door, await FindStarterAsync(showcase, language));
    }

    private DemoDoorView ViewOfWaitingCase(
        DemoDoor door,
        CaseState state,
        WorkItem item,
        DemoLogin login,
        Language language
    )
    {
        var definition = views.Definition(state);
        var phases = definition.Layout.Phases;
        var currentPhase = phases.FirstOrDefault(phase => phase.Steps.Any(step => step.Id == item.Step));
        return new(door, login)
        {
            Step = definition[item.Step].Label.In(language),
            Phases = [.. phases.Select(phase => phase.Name.In(language))],
            CurrentPhase = (currentPhase?.Number ?? 1) - 1,
        };
    }

    /// <summary>
    /// Finds somebody who can start the procedure. If it is switched off, finds the administrator, who can switch it
    /// on.
    /// </summary>
    private Task<DemoLogin?> FindStarterAsync(DemoShowcase showcase, Language language)
    {
        var current = referenceData.Current;
        var directory = current.Directory;
        if (current.Definitions.Latest(showcase.Procedure) is not { Start.Who: [{ Role: { } role } who, ..] })
        {
            var group = current.Definitions.LatestEvenIfOff(showcase.Procedure)?.Topic;
            var address = group is null ? "/administration/rollout" : $"/administration/rollout/groups/{group.Id}";
            return logins.FindForPostAsync(Roles.Administrator, directory.Root, address, language);
        }
        var place = directory.Place(who.Of!, DemoScene.MainCell, logins.Today) ?? DemoScene.MainCell;
        return logins.FindForPostAsync(role, place, $"/cases/start/{showcase.Procedure}", language);
    }
}
