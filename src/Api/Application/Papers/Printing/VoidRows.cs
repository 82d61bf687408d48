using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>A row that has lost its force, on a list that stays in force for others.</summary>
/// <param name="ReplacedBy">the numbered paper that the row's case has issued instead; null if there is none yet</param>
internal sealed record VoidRow(string Name, DateOnly Since, CasePaper? ReplacedBy);

/// <summary>Finds the rows of a list whose cases were reopened or discarded since it was made.</summary>
[Singleton]
public sealed class VoidRows(ListedCases listedCases, CaseStore cases, ViewContexts views)
{
    /// <summary>Returns only rows that the reader may see. Empty if no row is left, because the paper is then void as a whole.</summary>
    internal async Task<List<VoidRow>> ListAsync(PaperInCase wanted, ViewContext context)
    {
        var (paper, found, _) = wanted;
        // a list without a number is printed anew, so it has no void row of another case
        if (!paper.Definition.List || paper is { Number: null, LapsedOn: null })
            return [];

        var stateAtIssue = PaperPrinter.StateAfterEntry(found.Entries, paper.Entry);
        var others = await listedCases.OthersAsync(
            paper,
            stateAtIssue,
            found.Definitions,
            views.ProvinceReader(),
            context
        );
        var byIsListed = others.ToLookup(IsOnList);
        if (paper.LapsedOn is not null && !byIsListed[true].Any())
            return [];

        List<VoidRow?> rows = [RowOf(wanted, context)];
        foreach (var state in byIsListed[false].Where(HasIssued))
        {
            if (await cases.FindAsync(context.Viewer.ForReads(), state.Id) is not { } other)
                continue;
            var papers = CasePapers.List(other.Entries, other.Definition, context);
            if (papers.FindLast(copy => PaperCorrections.IsSameList(copy, paper)) is { } itsCopy)
                rows.Add(RowOf(new(itsCopy, other, papers), context));
        }
        return [.. rows.OfType<VoidRow>().OrderBy(row => NameOrder.GetKey(row.Name), StringComparer.Ordinal)];

        bool IsOnList(CaseState state) =>
            found.Definitions.Find(state.DefinitionVersion) is { } definition
            && ListedCases.StepsOn(paper, state, definition).Any();

        bool HasIssued(CaseState state) =>
            state.Papers.Any(issued => issued.Number == paper.Number && issued.Issuer == paper.Issuer);
    }

    /// <summary>Returns the earlier list whose void rows this paper replaces; null unless all its rows were on that list.</summary>
    internal static CasePaper? AmendedBy(
        CasePaper paper,
        IEnumerable<CasePaper> all,
        ImmutableArray<ListedCase> rows
    ) =>
        all.LastOrDefault(earlier =>
            earlier is { Number: not null, LapsedOn: not null, Correction: null }
            && earlier.Definition.Code == paper.Definition.Code
            && earlier.Issuer == paper.Issuer
            && earlier.Entry < paper.Entry
            && earlier.Number != paper.Number
            && rows.All(row =>
                row.State.Papers.Any(issued =>
                    issued.Lapsed && issued.Code == earlier.Definition.Code && issued.Number == earlier.Number
                )
            )
        );

    private static VoidRow? RowOf(PaperInCase copy, ViewContext context)
    {
        var (paper, found, all) = copy;
        if (paper.LapsedOn is not { } since)
            return null;
        var replacement = all.LastOrDefault(later =>
            later is { Number: not null, LapsedOn: null, Correction: null }
            && later.Definition.Code == paper.Definition.Code
        );
        return new(context.Names().OfSubject(found.State.Subject), since, replacement);
    }
}
