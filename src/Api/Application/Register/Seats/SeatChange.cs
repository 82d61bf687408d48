using Procedures.Organisations;

namespace Procedures.Api.Application.Register.Seats;

/// <summary>A person's seat in a body, such as a standing committee.</summary>
/// <param name="To">the last day; null: until further notice</param>
public sealed record SeatEntry(
    OrganisationId Organisation,
    string Body,
    PersonId Person,
    DateOnly From,
    DateOnly? To = null
)
{
    public static SeatEntry FromSeat(BodyMember seat) =>
        new(seat.Organisation, seat.Body, seat.Person, seat.From, seat.To);
}

/// <summary>Gives seats, removes seats, or does both to correct their days.</summary>
/// <param name="Replaced">stored seats, each found by its first day</param>
/// <param name="Reason">required if a seat is replaced</param>
public sealed record SeatChange(
    ImmutableArray<SeatEntry> Given,
    ImmutableArray<SeatEntry> Replaced,
    string? Reason = null
);
