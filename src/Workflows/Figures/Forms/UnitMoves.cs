using Procedures.Organisations;

namespace Procedures.Figures.Forms;

/// <summary>
/// Counts the members who joined and left each organisation of the province in a period. A move between two cells does not count for an
/// organisation above both. A cell that gets a new parent takes its members along.
/// </summary>
public sealed class UnitMoves
{
    /// <summary>Transfers from and to another organisation of the province.</summary>
    public const string ArrivedWithin = "arrived-within",
        DepartedWithin = "departed-within";

    /// <summary>Admissions counted by the day of the decision, whenever the ceremony was.</summary>
    public const string Decided = "decided";

    private readonly Dictionary<(OrganisationId Unit, string Kind), long> counts = [];
    private readonly Dictionary<OrganisationId, List<MemberMove>> admitted = [];

    private UnitMoves() { }

    public static UnitMoves From(MemberBook members, FigurePeriod period, OrganisationDirectory directory)
    {
        var moves = new UnitMoves();
        var paths = new Dictionary<(OrganisationId, DateOnly), OrganisationId[]>();
        var ofPeriod = members.ForPeriod(period);
        foreach (var move in ofPeriod.Moves)
        {
            if (move.Kind == MemberMoves.Moved)
                moves.CountMove(PathOf(move.From), PathOf(move.To), 1);
            else
                foreach (var unit in PathOf(move.Cell))
                {
                    moves.Add(unit, move.Kind, 1);
                    if (move.Kind == MemberMoves.Admitted)
                        moves.GetOrCreateAdmittedList(unit).Add(move);
                }

            OrganisationId[] PathOf(OrganisationId? cell) =>
                cell is not { } at ? []
                : paths.TryGetValue((at, move.Day), out var known) ? known
                : paths[(at, move.Day)] = PathToRoot(directory, at, move.Day);
        }
        foreach (var (cell, day) in ofPeriod.Decided)
        foreach (var unit in PathToRoot(directory, cell, day))
            moves.Add(unit, Decided, 1);
        // an organisation with a new parent brings along the members that it had the day before
        foreach (
            var day in directory
                .All.SelectMany(organisation => organisation.Parents.Select(row => row.From).Order().Skip(1))
                .Where(period.Covers)
                .Distinct()
        )
        foreach (var (cell, count) in members.On(day.AddDays(-1)).CountBy(member => member.Cell))
            moves.CountMove(PathToRoot(directory, cell, day.AddDays(-1)), PathToRoot(directory, cell, day), count);
        return moves;
    }

    public long Count(OrganisationId unit, string kind) => counts.GetValueOrDefault((unit, kind));

    /// <summary>Returns everybody who was admitted there, including those who are no longer members.</summary>
    public IReadOnlyList<MemberMove> AdmittedIn(OrganisationId unit) => admitted.GetValueOrDefault(unit) ?? [];

    private static OrganisationId[] PathToRoot(OrganisationDirectory directory, OrganisationId cell, DateOnly day) =>
        directory.Find(cell) is null ? [] : [cell, .. directory.AncestorsAt(cell, day)];

    private void CountMove(OrganisationId[] from, OrganisationId[] to, long count)
    {
        if (from.AsSpan().SequenceEqual(to))
            return;
        foreach (var unit in from.Except(to))
            Add(unit, DepartedWithin, count);
        foreach (var unit in to.Except(from))
            Add(unit, ArrivedWithin, count);
    }

    private void Add(OrganisationId unit, string kind, long count) => counts[(unit, kind)] = Count(unit, kind) + count;

    private List<MemberMove> GetOrCreateAdmittedList(OrganisationId unit) =>
        admitted.TryGetValue(unit, out var known) ? known : admitted[unit] = [];
}
