using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.FactLoading;

/// <summary>
/// The changes of one commit that cannot be read yet. A command that needs any of them waits for the next commit. It thus sees the same
/// data as if every command had its own commit.
/// </summary>
/// <param name="issuedPapers">papers that the commits before this one have written: several cases may name one paper</param>
public sealed class UnwrittenChanges(IReadOnlySet<string> issuedPapers)
{
    private readonly HashSet<CaseId> cases = [];
    private readonly HashSet<string> procedures = [];
    private readonly HashSet<PersonId> subjects = [],
        changedPeople = [];
    private readonly HashSet<int> serials = [];
    private UnwrittenChanges[] parts = [];
    private bool changesRegister,
        changesOtherPeople;

    /// <summary>Papers that came with these rows: issuer, series and number.</summary>
    public HashSet<string> Papers { get; } = [];

    /// <summary>Whether only cases have changed, and neither the register nor a book of papers.</summary>
    public bool ChangesOnlyCases => !changesRegister && Papers.Count == 0;

    /// <summary>Returns the changes of these openings, assuming that each opens its case and changes nothing else.</summary>
    public static UnwrittenChanges From(string procedure, IReadOnlyList<OpenCase> openings)
    {
        var all = new UnwrittenChanges(new HashSet<string>());
        all.procedures.Add(procedure);
        all.cases.UnionWith(openings.Select(opening => opening.Id));
        all.subjects.UnionWith(openings.Select(opening => opening.Subject.Person).OfType<PersonId>());
        return all;
    }

    /// <summary>Combines the changes of several parts. The parts must not change afterwards.</summary>
    public static UnwrittenChanges Combine(UnwrittenChanges[] parts)
    {
        var all = new UnwrittenChanges(new HashSet<string>())
        {
            parts = parts,
            changesRegister = parts.Any(part => part.changesRegister),
            changesOtherPeople = parts.Any(part => part.changesOtherPeople),
        };
        // cases and their subjects are many and seldom needed, so they are not copied
        foreach (var part in parts)
        {
            all.procedures.UnionWith(part.procedures);
            all.changedPeople.UnionWith(part.changedPeople);
            all.serials.UnionWith(part.serials);
        }
        return all;
    }

    public void Add(Accepted accepted)
    {
        var state = accepted.State;
        var effects = accepted.Events.OfKind<RegisterChanged>().SelectMany(changed => changed.Effects).ToArray();
        cases.Add(state.Id);
        procedures.Add(state.Procedure);
        if (state.Subject.Person is { } about)
            subjects.Add(about);
        foreach (var paper in accepted.Events.OfKind<PaperIssued>())
        {
            // each issuer has its own numbers: two cells can both have a number 1
            var name = $"{paper.Paper.Issuer}/{paper.Series}/{paper.Paper.Number}";
            if (!issuedPapers.Contains(name) && Papers.Add(name))
                serials.Add(PaperNumbers.SerialOf(paper.Paper.Number));
        }
        if (effects.Length == 0)
            return;
        changesRegister = true;
        if (state.Subject.Person is { } subject)
            changedPeople.Add(subject);
        else
            changesOtherPeople = true;
        changesOtherPeople |= effects.Any(effect => effect.Of is { } person && person != state.Subject.Person);
    }

    public bool Has(CaseId @case) => cases.Contains(@case) || parts.Any(part => part.Has(@case));

    private bool IsAbout(PersonId person) => subjects.Contains(person) || parts.Any(part => part.IsAbout(person));

    public bool Changes(FactKey key) =>
        key switch
        {
            CaseTallyFact tally => procedures.Contains(tally.Procedure),
            OverdueFact => procedures.Count > 0,
            RelatedFact related => procedures.Contains(related.Procedure),
            EarlierCasesFact earlier => procedures.Contains(earlier.Procedure)
                && (earlier.Person is not { } person || IsAbout(person) || changesOtherPeople),
            WaitingFact waiting => procedures.Contains(waiting.Procedure),
            OtherCaseFact other => Has(other.Case),
            PaperNumberFact paper => serials.Contains(PaperNumbers.SerialOf(paper.Number)),
            NextPaperNumberFact or PaperBookFact or LastPaperDaysFact => serials.Count > 0,
            MemberFact member => changesOtherPeople || changedPeople.Contains(member.Person),
            RecordsFact records => changesRegister
                && (changesOtherPeople || records.Person is not { } person || changedPeople.Contains(person)),
            RollFact or CellFact or RecordNumberFact or MemberNumberFact or KeptRecordsFact => changesRegister,
            _ => false,
        };
}

/// <summary>Thrown when a command needs a fact that this same commit changes.</summary>
internal sealed class FactNotWrittenException : Exception;
