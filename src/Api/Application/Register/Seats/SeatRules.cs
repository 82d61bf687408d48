using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;

namespace Procedures.Api.Application.Register.Seats;

/// <summary>Which bodies have seats, and who may change them.</summary>
internal static class SeatRules
{
    public static bool MayEdit(Viewer viewer, OrganisationId organisation, OrganisationDirectory directory) =>
        directory.Find(organisation) is not null
        && (
            viewer.Administrator
            || RegisterRights.MayEditMembersOf(organisation, viewer.Person, directory, viewer.Today)
        );

    /// <summary>A cell's meeting has no seats: it consists of the cell's members.</summary>
    public static IEnumerable<BodyKind> BodiesOf(
        OrganisationId organisation,
        OrganisationDirectory directory,
        DateOnly day
    )
    {
        var type = directory.TypeAt(organisation, day);
        return directory.Bodies.Kinds.Where(body =>
            body.Id != Bodies.CellMeeting && !body.Retired && body.At.Contains(type)
        );
    }

    /// <summary>The first day of the organisation's term, or else of the organisation.</summary>
    public static DateOnly TermStart(Organisation organisation) =>
        organisation.Term is { } term && term.From > organisation.Founded ? term.From : organisation.Founded;

    /// <summary>Null if the organisation has no term and nobody has entered its founding. Then a form asks for the day.</summary>
    public static DateOnly? KnownStart(Organisation organisation) =>
        TermStart(organisation) is var start && start != ReferenceData.UnknownFounding ? start : null;

    /// <summary>A seat that was removed is stored with its last day before its first.</summary>
    public static bool IsRemoved(this BodyMember seat) => seat.To < seat.From;

    public static (OrganisationId, string, PersonId) HolderOf(this BodyMember seat) =>
        (seat.Organisation, seat.Body, seat.Person);

    public static DateOnly LastDay(this BodyMember seat) => seat.To ?? DateOnly.MaxValue;

    public static bool Overlaps(this BodyMember seat, BodyMember other) =>
        seat.From <= other.LastDay() && other.From <= seat.LastDay();

    public static bool Includes(this BodyMember seat, BodyMember other) =>
        seat.From <= other.From && other.LastDay() <= seat.LastDay();
}
