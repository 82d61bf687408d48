using Procedures.Rules;

namespace Procedures.Organisations;

/// <summary>Who proposes and who decides, in which body and by which vote rule, for one cell on one day.</summary>
/// <param name="Case">The row's letter in the table: a, b, c to 25-7-2026, d from 26-7-2026.</param>
/// <param name="Proposer">The committee that votes before the decider, or null: then the cell's own resolution goes straight up.</param>
/// <param name="ProposerBody">One of <see cref="Bodies"/>; null without a proposer.</param>
/// <param name="ProposerRule">Id of the rule value that the proposer's vote must reach; null without a proposer.</param>
/// <param name="DeciderRule">Id of the rule value that the decider's vote must reach.</param>
/// <param name="State">How sure the row is: confirmed, reported or assumed.</param>
/// <param name="Basis">The document the row comes from, as shown to people.</param>
public sealed record Competence(
    string Case,
    OrganisationId? Proposer,
    string? ProposerBody,
    string? ProposerRule,
    OrganisationId Decider,
    string DeciderBody,
    string DeciderRule,
    string State,
    string Basis
)
{
    private const int NotNamed = -1;

    /// <summary>Every body that the row names, lowest first, each with its powers.</summary>
    public ImmutableArray<CompetentBody> Named { get; init; } = [];

    /// <summary>True if the proposer and the decider depend on the ballots so far. False if they are always the same.</summary>
    public bool IsByGrade { get; init; }

    /// <summary>
    /// Returns what a body may do with a grade, or null if the grade is not on its ballot. A body that the row does not name may propose
    /// every grade.
    /// </summary>
    public Power? PowerOf(OrganisationId organisation, string body, string grade) =>
        Named.Where(candidate => candidate.Is(organisation, body)).ToArray() is { Length: > 0 } named
            ? named.Max(candidate => candidate.May.PowerFor(grade))
            : Power.Propose;

    /// <summary>Returns the rule value that a body's vote must reach, if the row lists all bodies. Null if it does not list this body.</summary>
    public string? RuleOf(OrganisationId organisation, string body) =>
        IsByGrade ? Named.FirstOrDefault(named => named.Is(organisation, body))?.Rule : null;

    /// <summary>Whether a body may decide any grade at all.</summary>
    public bool DecidesAny(OrganisationId organisation, string body) =>
        Named.Any(named => named.Is(organisation, body) && named.DecidesAny);

    /// <summary>Creates the competence from a row that lists all bodies, as it is before the first ballot.</summary>
    internal static Competence CreateByGrade(
        string @case,
        ImmutableArray<CompetentBody> named,
        string state,
        string basis
    ) =>
        new Competence(@case, null, null, null, named[^1].Organisation, named[^1].Body, named[^1].Rule, state, basis)
        {
            Named = named,
            IsByGrade = true,
        }.AfterBallot(null);

    /// <summary>
    /// Returns the competence after a ballot. A proposed grade is decided by the first body above the voting body that may decide it. If no
    /// grade was named, the first body that may decide all grades, or the grade "none", is taken. A body that has decided remains the
    /// decider. The last body has nobody above it, so it keeps the case.
    /// </summary>
    /// <param name="last">null: nobody has voted yet</param>
    public Competence AfterBallot(LastBallot? last)
    {
        if (!IsByGrade)
            return this;
        var voterIndex = last is null ? NotNamed : IndexOfVoter(last);

        // The table may have changed since the ballot. No other body can issue and announce what this one has decided.
        if (last is { IsDecided: true, Grade: not null, Body: { } body } && !RemainsDecider(last, voterIndex))
            return WithProposer(null) with { Decider = last.Organisation, DeciderBody = body };

        var nextIndex = IndexOfNextBody(last, voterIndex);
        var deciderIndex = RemainsDecider(last, voterIndex) ? voterIndex : IndexOfDecider(last?.Grade, nextIndex);
        var decider = Named[deciderIndex];
        var proposer = Named.Take(deciderIndex).Skip(nextIndex).LastOrDefault(named => named.CanPropose(last?.Grade));
        return WithProposer(proposer) with
        {
            Decider = decider.Organisation,
            DeciderBody = decider.Body,
            DeciderRule = decider.Rule,
        };
    }

    private Competence WithProposer(CompetentBody? proposer) =>
        this with
        {
            Proposer = proposer?.Organisation,
            ProposerBody = proposer?.Body,
            ProposerRule = proposer?.Rule,
        };

    private int IndexOfVoter(LastBallot last) =>
        Array.FindIndex(Named.ToArray(), named =>
            named.Organisation == last.Organisation && (last.Body is null || named.Body == last.Body)
        );

    /// <summary>Whether the voting body has decided, and this row allows its decision.</summary>
    private bool RemainsDecider(LastBallot? last, int voterIndex)
    {
        if (last is not { IsDecided: true } || voterIndex == NotNamed)
            return false;
        var voter = Named[voterIndex];
        return last.Grade is null ? voter.DecidesAny : CanDecide(voter, last.Grade);
    }

    /// <summary>Returns the lowest body that can still be asked.</summary>
    private int IndexOfNextBody(LastBallot? last, int voterIndex)
    {
        if (last is null)
            return 0;
        // an organisation that took the case itself is asked first; a body that has voted is not asked again
        var index = last.Body is null ? voterIndex : voterIndex + 1;
        // a case that has gone up does not come back to the cell, even if the row does not name the level that has it
        var lowestIndex = Named[0].Body == Bodies.CellMeeting ? 1 : 0;
        return Math.Max(index, lowestIndex);
    }

    /// <summary>Returns the first competent body from an index on, or else the highest competent one, or else the highest.</summary>
    private int IndexOfDecider(string? grade, int fromIndex)
    {
        var allIndexes = Enumerable.Range(0, Named.Length);
        int[] competent = [.. allIndexes.Where(index => CanDecide(Named[index], grade))];
        if (competent.Length == 0)
            competent = [.. allIndexes.Where(index => Named[index].DecidesAny)];
        var highest = competent.LastOrDefault(Named.Length - 1);
        return competent.FirstOrDefault(index => index >= fromIndex, highest);
    }

    /// <summary>
    /// Checks whether a body may decide a grade. Without a grade, the body must be able to end the matter: it may decide that no grade
    /// applies, or it may decide all grades that the row lists.
    /// </summary>
    private bool CanDecide(CompetentBody body, string? grade)
    {
        if (grade is not null)
            return body.Decides(grade);
        var listedGrades = Named.SelectMany(named => named.May.ByGrade.Keys);
        return body.Decides(Grade.None) || (body.May.WithAll is null && listedGrades.All(body.Decides));
    }

    /// <summary>Returns a sentence that names the competent body on that day and the legal basis, for a user who chose another body.</summary>
    internal Text Describe(DateOnly on, OrganisationDirectory organisations) =>
        new(
            $"Ngày {on.Print()} thẩm quyền thuộc {organisations.Bodies.NameOf(DeciderBody).ToLowerInvariant()} {organisations.NameOf(Decider)} ({Basis}).",
            $"On {on.Print()} the competent body is the {organisations.Bodies.LabelOf(DeciderBody).En} of {organisations.LabelOf(Decider).En} ({Basis})."
        );
}

/// <summary>A body that a row of the competence table names, with its organisation for one case.</summary>
/// <param name="Rule">id of the rule value that its vote must reach</param>
public sealed record CompetentBody(OrganisationId Organisation, string Body, string Rule, Powers May)
{
    internal bool DecidesAny => May.WithAll == Power.Decide || May.ByGrade.ContainsValue(Power.Decide);

    internal bool Decides(string grade) => May.PowerFor(grade) == Power.Decide;

    /// <summary>A committee can propose between the cell and the decider, if the grade is on its ballot. A commission cannot.</summary>
    internal bool CanPropose(string? grade) =>
        Body is Bodies.FullCommittee or Bodies.StandingCommittee && (grade is null || May.PowerFor(grade) is not null);

    internal bool Is(OrganisationId organisation, string body) => (Organisation, Body) == (organisation, body);
}

/// <summary>The result of a case's last ballot, as far as it determines who acts next.</summary>
/// <param name="Grade">what was proposed or decided; null: no grade was named</param>
/// <param name="Body">the body that voted; null: there was no vote, and the organisation took the case itself</param>
/// <param name="IsDecided">the body has decided, and did not only propose</param>
public sealed record LastBallot(string? Grade, OrganisationId Organisation, string? Body, bool IsDecided);
