using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Papers;

/// <summary>
/// Decides in whose name a paper is made: its issuer, the body, the series and the signer. A paper that the register
/// numbers and one that is only printed follow the same rules.
/// </summary>
public static class PaperIdentity
{
    private const string Minutes = "BB";
    private const string CellMinutesRule = "papers.number-minutes.cell";
    private const string CommitteeMinutesRule = "papers.number-minutes.committee";
    private const string OtherPapersRule = "papers.number-by-hand";

    /// <summary>
    /// Returns the organisation that issues a paper; null if there is none. The case's organisation then issues it.
    /// </summary>
    /// <param name="named">the issuer as the workflow names it</param>
    /// <param name="handler">the organisation for which the step is done</param>
    /// <param name="votingBody">the organisation whose body voted at the step</param>
    /// <param name="placeOf">finds any other place</param>
    public static OrganisationId? IssuerOf(
        string named,
        OrganisationId? handler,
        OrganisationId? votingBody,
        Func<string, OrganisationId?> placeOf
    ) =>
        named switch
        {
            IssuedDocument.Handler => handler,
            PrintedPaper.Body => votingBody,
            _ => placeOf(named),
        };

    /// <summary>
    /// Returns the issuer's body that acts in a case: the one that met last, or else the one that will decide. Null if
    /// neither is known.
    /// </summary>
    /// <param name="named">the issuer as the workflow names it</param>
    /// <param name="competence">the row of the competence table that fits the case</param>
    public static string? BodyOf(string named, OrganisationId issuer, CaseState state, Competence? competence)
    {
        var isOfDecider = named == Places.Decider && competence?.Decider == issuer;
        return state.LastBodyOf(issuer) ?? (isOfDecider ? competence?.DeciderBody : null);
    }

    /// <summary>Returns the series in which a body of an organisation issues a paper on a day.</summary>
    /// <param name="named">the series as the workflow names it</param>
    public static string SeriesOf(
        string named,
        string? body,
        OrganisationId issuer,
        OrganisationDirectory tree,
        DateOnly on
    ) => PaperSeries.Resolve(SeriesOfBody(named, body), issuer, tree, on);

    /// <summary>
    /// Whether a paper that the system does not number has room for a handwritten number. The office sets this in its
    /// rules.
    /// </summary>
    /// <param name="series">the series in which the paper is issued</param>
    public static bool HasRoomForNumber(string series, RuleBook rules, DateOnly on)
    {
        var symbol = PaperSeries.SymbolOf(series);
        if (symbol == PaperSeries.Congress)
            return true;
        var minutesRule = symbol == PaperSeries.Cell ? CellMinutesRule : CommitteeMinutesRule;
        var rule = series.Split('/')[0] == Minutes ? minutesRule : OtherPapersRule;
        return !rules.TryAt(rule, on, out var choice) || choice.On;
    }

    /// <summary>
    /// Returns who signs for a post on a day: its holder, or else a deputy. Nobody signs a paper about themselves, so
    /// the result is null if only such people could.
    /// </summary>
    /// <param name="concerned">the people whom the paper is about</param>
    public static Holder? SignerOf(
        string role,
        OrganisationId issuer,
        IReadOnlySet<PersonId> concerned,
        OrganisationDirectory tree,
        DateOnly on
    ) => tree.Signer(role, issuer, on, concerned);

    /// <summary>
    /// Returns the people whom a paper is about. The list of a campaign or a period is about a whole organisation, whose
    /// head signs it although it has a row for the head too.
    /// </summary>
    /// <param name="listed">the people on a paper that lists many cases</param>
    public static IReadOnlySet<PersonId> ConcernedBy(PrintedPaper paper, CaseState state, IEnumerable<PersonId> listed)
    {
        if (paper.List)
            return ListsEverybody(state) ? [] : listed.ToHashSet();
        return state.Subject.Person is { } subject ? [subject] : new HashSet<PersonId>();
    }

    /// <summary>Whether the lists of this case are those of a campaign or a period.</summary>
    public static bool ListsEverybody(CaseState state) =>
        state.Parent is not null || state.Occasion?.Period is not null;

    /// <summary>An inspection commission numbers its papers in its own book.</summary>
    internal static string SeriesOfBody(string named, string? body) =>
        body == Bodies.InspectionCommission ? PaperSeries.ToCommissionSeries(named) : named;
}
