using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Figures;
using Procedures.Figures.Forms;
using Procedures.Guarding;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reports.Figures.Forms;

/// <summary>Prints the board as the report “Số liệu 6 tháng”, with a template like any paper. One field is left to be typed.</summary>
public sealed class HalfYearPapers(
    BoardFigures board,
    TemplateCatalogue templates,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    internal const string Template = "half-year-figures";
    private const string SmallGroup = GuardedOverrides.SmallGroup;

    /// <returns>null if there is no such organisation, or the viewer may not see it</returns>
    public async Task<string?> PrintAsync(
        Viewer viewer,
        OrganisationId unit,
        FigurePeriod period,
        CancellationToken cancel = default
    )
    {
        var current = referenceData.Current;
        var now = clock.Now;
        var tree = current.Directory;
        if (tree.Find(unit) is null || !viewer.Sees(tree.PathAt(unit, now.Day)))
            return null;
        var lines = (await board.LinesAsync(unit, period, cancel)).Where(line =>
            line.Figure.Id != Figure.Disciplined || MayShow(line, viewer, unit, current, now.Day)
        );
        var groups = FigureSentences
            .Of([.. lines])
            .Select(part => new Dictionary<string, object?>
            {
                ["name"] = part.Name,
                ["lines"] = part
                    .Sentences.Select(words => new Dictionary<string, object?> { ["words"] = words })
                    .ToList(),
            })
            .ToList();
        return templates
            .On(current.Overrides, now.Day)
            .Print(
                Template,
                new Dictionary<string, object?>
                {
                    ["period"] = period.Name.Vi,
                    ["groups"] = groups,
                    ["paper"] = PaperValues(unit, tree, now),
                }
            );
    }

    /// <summary>
    /// Discipline is shown to viewers who may see sanctions. Others see only the province's number, and only if it cannot identify a
    /// person.
    /// </summary>
    private static bool MayShow(
        FigureLine line,
        Viewer viewer,
        OrganisationId unit,
        ReferenceData current,
        DateOnly today
    ) =>
        viewer.SanctionsAt(unit, current.Directory, today) != SanctionsTold.Nothing
        || unit == current.Directory.Root
            && new[] { line.Now.N, line.Before.N }.All(number =>
                number is null or 0 || number >= current.Rules.At(SmallGroup, today, current.Province).Count
            );

    private static Dictionary<string, object?> PaperValues(OrganisationId unit, OrganisationDirectory tree, Instant now)
    {
        var heading = FormFiles.HeadingOf(unit, tree, now);
        var isCell = OrganisationTypes.IsCell(tree.TypeAt(unit, now.Day));
        var signer = tree.Holders(isCell ? Roles.CellSecretary : Roles.CommitteeSecretary, unit, now.Day)
            .FirstOrDefault(holder => holder.How != Holder.OnBehalf && holder.Organisation == unit);
        var words = new Dictionary<string, object?>
        {
            ["issuer"] = heading.Issuer.ToUpperInvariant(),
            ["place"] = heading.Place,
            ["series"] = isCell ? "BC/CB" : $"BC/{tree.Get(unit).Symbol ?? (unit == tree.Root ? "TU" : "ĐU")}",
            ["date"] = string.Create(
                CultureInfo.InvariantCulture,
                $"ngày {now.Day:dd} tháng {(now.Day.Month < 3 ? "0" : "")}{now.Day.Month} năm {now.Day.Year}"
            ),
            ["body"] = isCell ? "T/M CHI BỘ" : "T/M BAN THƯỜNG VỤ",
            ["post"] = signer?.Role is Roles.CellDeputy or Roles.StandingDeputySecretary ? "PHÓ BÍ THƯ" : "BÍ THƯ",
        };
        if (heading.Above is { } above)
        {
            words["above"] = above.ToUpperInvariant();
            words["aboveName"] = CommitteeNames.Of(above);
        }
        if (signer is not null)
            words["signer"] = PersonNames.Written(signer.Name);
        return words;
    }
}
