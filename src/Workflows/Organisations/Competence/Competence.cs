using System.Collections.Immutable;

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
    /// <summary>Every body that the row names, from below, each with what it may do.</summary>
    public ImmutableArray<CompetentBody> Named { get; init; } = [];

    /// <summary>Who proposes and who decides follows from the ballots so far; else it is the same whatever was voted.</summary>
    public bool IsByGrade { get; init; }

    /// <summary>What a body may do with a grade; null: it is not on its ballot. A body that the row does not name may propose every grade.</summary>
    public Power? PowerOf(OrganisationId organisation, string body, string grade) =>
        Named.Where(otherBody => otherBody.Is(organisation, body)).ToArray() is { Length: > 0 } named
            ? named.Max(otherBody => otherBody.May.Over(grade))
            : Power.Propose;

    /// <summary>The rule value that the vote of a body must reach, where the row names all bodies; null: it does not name this one.</summary>
    public string? RuleOf(OrganisationId organisation, string body) =>
        IsByGrade ? Named.FirstOrDefault(named => named.Is(organisation, body))?.Rule : null;

    /// <summary>Whether a body may decide any grade at all.</summary>
    public bool DecidesAny(OrganisationId organisation, string body) =>
        Named.Any(named => named.Is(organisation, body) && named.DecidesAny);

    /// <summary>The row of a table that names all bodies, before anybody has voted.</summary>
    internal static Competence ByGrade(string @case, ImmutableArray<CompetentBody> named, string state, string basis) =>
        new Competence(@case, null, null, null, named[^1].Organisation, named[^1].Body, named[^1].Rule, state, basis)
        {
            Named = named,
            IsByGrade = true,
        }.After(null);

    /// <summary>
    /// The same after a ballot. What was proposed is decided by the first body above the one that voted which may do so; where no grade was named, by the first that may decide all of them.
    /// What was decided stays with who decided it while he may. Nobody is above the last one: it stays with him.
    /// </summary>
    /// <param name="last">null: nobody has voted yet</param>
    public Competence After(LastBallot? last)
    {
        if (!IsByGrade)
            return this;
        var voted = last is null
            ? -1
            : Array.FindIndex(Named.ToArray(), body =>
                body.Organisation == last.Organisation && (last.Body is null || body.Body == last.Body)
            );
        // who took the case himself is asked first, who has voted is not asked again
        var next = last is { Body: null } ? Math.Max(0, voted) : voted + 1;
        int[] able = [.. Enumerable.Range(0, Named.Length).Where(at => Decides(Named[at], last?.Grade))];
        if (able.Length == 0)
            able = [.. Enumerable.Range(0, Named.Length).Where(at => Named[at].DecidesAny)];
        var decider =
            last is { IsDecided: true }
            && voted >= 0
            && (last.Grade is null ? Named[voted].DecidesAny : Decides(Named[voted], last.Grade))
                ? voted
                : able.Where(at => at >= next).DefaultIfEmpty(able.LastOrDefault(Named.Length - 1)).First();
        var between = Named
            .Take(decider)
            .Skip(next)
            .LastOrDefault(body =>
                body.IsCommittee && (last?.Grade is not { } grade || body.May.Over(grade) is not null)
            );
        return this with
        {
            Proposer = between?.Organisation,
            ProposerBody = between?.Body,
            ProposerRule = between?.Rule,
            Decider = Named[decider].Organisation,
            DeciderBody = Named[decider].Body,
            DeciderRule = Named[decider].Rule,
        };
    }

    /// <summary>Whether a body may decide a grade; without one, all that the row tells apart.</summary>
    private bool Decides(CompetentBody body, string? grade) =>
        grade is not null
            ? body.May.Over(grade) == Power.Decide
            : body.May.WithAll == Power.Decide
                || body.May.WithAll is null
                    && Named
                        .SelectMany(named => named.May.ByGrade.Keys)
                        .All(each => body.May.Over(each) == Power.Decide);

    /// <summary>Who is competent on that day and by what document, for whoever meant another body.</summary>
    internal Text InWords(DateOnly on, OrganisationDirectory organisations) =>
        new(
            $"Ngày {on:dd/MM/yyyy} thẩm quyền thuộc {organisations.Bodies.NameOf(DeciderBody).ToLowerInvariant()} {organisations.NameOf(Decider)} ({Basis}).",
            $"On {on:dd/MM/yyyy} the competent body is the {organisations.Bodies.NameOf(DeciderBody, true)} of {organisations.NameOf(Decider, true)} ({Basis})."
        );
}

/// <summary>A body that a row of the competence table names, where it sits for a case.</summary>
/// <param name="Rule">id of the rule value that its vote must reach</param>
public sealed record CompetentBody(OrganisationId Organisation, string Body, string Rule, Powers May)
{
    internal bool DecidesAny => May.WithAll == Power.Decide || May.ByGrade.ContainsValue(Power.Decide);

    /// <summary>It stands between the cell and who decides; a commission does not.</summary>
    internal bool IsCommittee => Body is Bodies.FullCommittee or Bodies.StandingCommittee;

    internal bool Is(OrganisationId organisation, string body) => (Organisation, Body) == (organisation, body);
}

/// <summary>What the last ballot of a case came to, as far as it says who acts next.</summary>
/// <param name="Grade">what was proposed or decided; null: no grade was named</param>
/// <param name="Body">who voted; null: nobody did, the organisation took the case itself</param>
/// <param name="IsDecided">the body has decided, and did not only propose</param>
public sealed record LastBallot(string? Grade, OrganisationId Organisation, string? Body, bool IsDecided);
