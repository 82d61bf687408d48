using System.Collections.Immutable;
using Procedures.Organisations;

namespace Procedures.Figures;

/// <summary>The members that a cell counts on a day.</summary>
public readonly record struct CellMembers(OrganisationId Cell, int Members, int Probationary, int Women);

/// <summary>What a period's figures are counted from, for whatever organisation: everybody was looked at once.</summary>
/// <param name="Cells">as they stand on its last day</param>
/// <param name="Moves">who came and who went in it</param>
/// <param name="Decided">where somebody's admission was decided in it</param>
public sealed record PeriodMembers(
    ImmutableArray<CellMembers> Cells,
    ImmutableArray<MemberMove> Moves,
    ImmutableArray<(OrganisationId Cell, DateOnly Day)> Decided
)
{
    internal static PeriodMembers Of(MemberBook book, FigurePeriod period)
    {
        var cells = new Dictionary<OrganisationId, CellMembers>();
        foreach (var member in book.On(period.Last))
        {
            var so = cells.GetValueOrDefault(member.Cell, new(member.Cell, 0, 0, 0));
            cells[member.Cell] = so with
            {
                Members = so.Members + 1,
                Probationary = so.Probationary + (member.State == MemberStates.Probationary ? 1 : 0),
                Women = so.Women + (member.Sex == "female" ? 1 : 0),
            };
        }
        return new(
            [.. cells.Values],
            book.Moves(period),
            [.. book.Decided(period).Select(decision => (decision.Who.Cell, decision.Day))]
        );
    }
}
