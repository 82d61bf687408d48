using Procedures.Organisations;

namespace Procedures.Figures;

/// <summary>The members that a cell counts on a day.</summary>
public readonly record struct CellMembers(OrganisationId Cell, int Members, int Probationary, int Women);

/// <summary>The data from which a period's figures are counted for any organisation. All members are read only once.</summary>
/// <param name="Cells">the cells' counts on the period's last day</param>
/// <param name="Moves">the arrivals, departures and moves in the period</param>
/// <param name="Decided">the cell and day of each admission that was decided in the period</param>
public sealed record PeriodMembers(
    ImmutableArray<CellMembers> Cells,
    ImmutableArray<MemberMove> Moves,
    ImmutableArray<(OrganisationId Cell, DateOnly Day)> Decided
)
{
    internal static PeriodMembers From(MemberBook book, FigurePeriod period)
    {
        var cells = new Dictionary<OrganisationId, CellMembers>();
        foreach (var member in book.On(period.Last))
        {
            var counts = cells.GetValueOrDefault(member.Cell, new(member.Cell, 0, 0, 0));
            cells[member.Cell] = counts with
            {
                Members = counts.Members + 1,
                Probationary = counts.Probationary + (member.State == MemberStates.Probationary ? 1 : 0),
                Women = counts.Women + (member.Sex == "female" ? 1 : 0),
            };
        }
        return new(
            [.. cells.Values],
            book.Moves(period),
            [.. book.Decided(period).Select(decision => (decision.Who.Cell, decision.Day))]
        );
    }
}
