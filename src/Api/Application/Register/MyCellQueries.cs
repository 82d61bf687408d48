using Procedures.Api.Application.Cases.Starting;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Meetings;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Api.Application.Register;

/// <summary>The home page of a cell's secretary: the cell's meetings, and the members who need attention.</summary>
[Singleton]
public sealed class MyCellQueries(
    SubjectCaseStore cases,
    MemberStore members,
    MemberReads reads,
    Namesakes namesakes,
    ReferenceDataCache referenceData,
    ViewContexts views
)
{
    private const int MeetingsShown = 5;

    /// <summary>The cell of which the viewer is the secretary or the deputy.</summary>
    public static OrganisationId? CellOf(Viewer viewer) =>
        viewer.Posts.FirstOrDefault(post => post.Role is Roles.CellSecretary or Roles.CellDeputy)?.Organisation;

    /// <summary>Null for a viewer who leads no cell.</summary>
    public async Task<MyCellView?> FindAsync(Viewer viewer, Language language)
    {
        if (CellOf(viewer) is not { } cell)
            return null;
        var context = views.Context(viewer, language);
        var definitions = referenceData.Current.Definitions;
        var meetings = await CasesOfPastYearAsync(
            cell,
            definitions.ProceduresFeeding(FigureFeed.RegularMeetings),
            context
        );
        var held = await HeldMeetingsAsync(meetings);
        var coming = meetings
            .Select(meeting => UpcomingMeetingOf(meeting, viewer))
            .OfType<ComingMeeting>()
            .MinBy(meeting => meeting.On);

        var reportable = definitions.Published.Where(definition =>
            definition is { SubjectKind: Subject.Member, Situations.IsEmpty: false }
        );
        var aboutMembers = await CasesOfPastYearAsync(cell, reportable.Select(definition => definition.Id), context);
        var openCasesByPerson = aboutMembers
            .Where(state => !state.IsClosed)
            .ToLookup(state => state.Subject.Person, state => views.Definition(state).Name);

        var roll = await members.RollAsync(cell, viewer.Today);
        await reads.RecordAsync(viewer, roll.Select(member => member.Person.Value));
        var names = await namesakes.AmongAsync(roll.Select(member => (member.Person, member.Name)), viewer, language);
        var rows = roll.Select(member => RowOf(member, held, openCasesByPerson[member.Person], context))
            .OrderByDescending(member => member.Missed)
            .ThenBy(member => NameOrder.GetKey(member.Name), StringComparer.Ordinal)
            .Select(member => member with { Name = names.GetName(member.Id, member.Name) });
        return new MyCellView(context.OrganisationWithParents(cell), coming, held, [.. rows])
        {
            ExpectsMeeting =
                coming is not null || context.InUse.IsFeedInUseWithin(FigureFeed.RegularMeetings, cell, context.Today),
            UsualNextDay = coming?.On >= viewer.Today ? null : UsualNextDay(meetings, viewer.Today),
        };
    }

    /// <summary>A month after the day that was planned for the latest regular meeting. Null if that has passed too.</summary>
    private static DateOnly? UsualNextDay(CaseState[] meetings, DateOnly today) =>
        meetings.Max(meeting => meeting.Occasion?.Planned)?.AddMonths(1) is { } day && day >= today ? day : null;

    /// <summary>Other people may see a home page on the screen, so it shows no restricted case, even to a viewer with access to it.</summary>
    private Task<CaseState[]> CasesOfPastYearAsync(
        OrganisationId cell,
        IEnumerable<string> procedures,
        ViewContext context
    ) =>
        cases.ListAsync(
            context.Viewer.ForReads() with
            {
                HidesRestricted = true,
            },
            [context.Organisations.PathAt(cell, context.Today)],
            [.. procedures],
            context.Today.AddYears(-1)
        );

    private async Task<HeldMeeting[]> HeldMeetingsAsync(CaseState[] meetings)
    {
        var held = new List<HeldMeeting>();
        foreach (var meeting in meetings.Where(state => state.Outcome == PeriodMeeting.Held).Take(MeetingsShown))
        {
            var steps = views.Definition(meeting).Nodes;
            if (
                meeting
                    .Visits.FirstOrDefault(step => steps.GetValueOrDefault(step.Key) is HumanStep { IsMeeting: true })
                    .Value
                is not { } visit
            )
                continue;
            var defaultState = Value.GetValue(visit.Data, MeetingFields.Rest).Print();
            var roll = (await members.RollAsync(meeting.Organisation, visit.EventDate)).ToDictionary(
                member => member.Person,
                member => RollStates.KnownOf(member) ?? defaultState
            );
            foreach (var row in Value.GetValue(visit.Data, MeetingFields.Roll).Items.OfType<ObjectValue>())
            {
                var state = Value.GetValue(row.Json, MeetingFields.State);
                if (!state.IsEmpty && Value.GetValue(row.Json, MeetingFields.Member).Whole is { } person)
                    roll[new PersonId(person)] = state.Print();
            }
            held.Add(
                new HeldMeeting(meeting.Id, visit.EventDate, roll.Where(row => row.Value.Length > 0).ToDictionary())
            );
        }
        return [.. held.OrderBy(meeting => meeting.On)];
    }

    private ComingMeeting? UpcomingMeetingOf(CaseState meeting, Viewer viewer)
    {
        var definition = views.Definition(meeting);
        if (
            meeting.WorkItems.Values.FirstOrDefault(item => definition[item.Step] is HumanStep { IsMeeting: true })
            is not { Step: var step }
        )
            return null;
        var invitation = MeetingDays.InvitationOf(meeting, step);
        var announced = MeetingDays.AnnouncedDay(meeting, definition);
        var day = announced ?? meeting.Occasion?.Planned;
        if (day is null)
            return null;
        return new ComingMeeting(
            StartQueries.AssignedFormAddress(meeting, viewer) ?? $"/cases/{meeting.Id}",
            day.Value,
            Value.GetValue(invitation, MeetingFields.Time).Print(),
            Value.GetValue(invitation, MeetingFields.Place).Print()
        )
        {
            IsAnnounced = announced is not null,
        };
    }

    private static CellMember RowOf(
        RollMember member,
        HeldMeeting[] held,
        IEnumerable<Text> openCases,
        ViewContext context
    )
    {
        var missed = held.Count(meeting => meeting.Roll.GetValueOrDefault(member.Person) == RollStates.Absent);
        var notes = new List<Text>();
        if (missed > 0)
            notes.Add(new($"Vắng {missed} kỳ không lý do", Plural.Format(missed, "unexcused absence")));
        notes.AddRange(openCases.Select(name => new Text($"Đang làm: {name.Vi}", $"In progress: {name.En}")));
        if (member.State == MemberStates.Probationary)
            notes.Add(new("Dự bị", "Probationary"));
        if (member.Exempt)
            notes.Add(new("Được miễn sinh hoạt", "Excused from meetings"));
        if (member.TemporaryElsewhere)
            notes.Add(new("Tạm sinh hoạt nơi khác", "Temporarily in another cell"));
        if (member.TemporaryHere)
            notes.Add(new("Tạm sinh hoạt ở đây", "Temporarily in this cell"));
        return new CellMember(member.Person, member.Name, missed, [.. notes.Select(context.Say)])
        {
            IsGuest = member.TemporaryHere,
        };
    }
}
