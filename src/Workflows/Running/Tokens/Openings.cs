using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>The occasions for which cases are due today, or the facts that must be loaded first.</summary>
public sealed record DueOccasions(ImmutableArray<Occasion> Occasions, ImmutableArray<FactKey> Needs);

/// <summary>A case that somebody may open now.</summary>
/// <param name="Role">the post to which it is suggested, at <paramref name="At"/></param>
/// <param name="Data">what its first form starts with</param>
public sealed record Suggestion(Occasion Occasion, Text Words, string Role, OrganisationId At, JsonElement Data);

/// <summary>Today's suggestions, or the facts that must be loaded first.</summary>
public sealed record DueSuggestions(ImmutableArray<Suggestion> Suggestions, ImmutableArray<FactKey> Needs);

/// <summary>
/// Finds the cases that are due because of the calendar and the register. The morning job checks every organisation and
/// member, and opens or suggests each due case once.
/// </summary>
public static class Openings
{
    /// <param name="subject">the subject, with today's facts from the register</param>
    /// <param name="since">the procedure's first day; periods that ended before it are skipped</param>
    /// <param name="hasHadCase">whether the subject has already had a case for a period; such periods are skipped</param>
    public static DueOccasions Due(
        Definition definition,
        Facts facts,
        Subject subject,
        OrganisationId organisation,
        Instant now,
        DateOnly since,
        Func<string, bool> hasHadCase
    )
    {
        try
        {
            return new([.. new OpeningCheck(definition, facts, subject, organisation, now).Due(since, hasHadCase)], []);
        }
        catch (FactMissing missing)
        {
            return new([], missing.Keys);
        }
    }

    /// <summary>Returns the cases that are due to be suggested rather than opened.</summary>
    public static DueSuggestions Suggested(
        Definition definition,
        Facts facts,
        Subject subject,
        OrganisationId organisation,
        Instant now,
        DateOnly since
    )
    {
        try
        {
            return new([.. new OpeningCheck(definition, facts, subject, organisation, now).Suggested(since)], []);
        }
        catch (FactMissing missing)
        {
            return new([], missing.Keys);
        }
    }

    /// <summary>Whether a case for this period is still suggested today, as the rating of a year is in January.</summary>
    public static bool IsInSeason(Definition definition, Period period, Facts facts, Instant now)
    {
        try
        {
            return OpeningCheck.WithoutSubject(definition, facts, now).Suggests(period);
        }
        catch (Exception unknown) when (unknown is FactMissing or Rules.RuleFaultException)
        {
            return false;
        }
    }

    /// <summary>Whether a condition is true today for an organisation. Also true if it needs facts that are not loaded.</summary>
    public static bool CanHold(
        Condition condition,
        Definition definition,
        Facts facts,
        OrganisationId organisation,
        Instant now
    )
    {
        var subject = new Subject(Subject.OrganisationKind, null, organisation, "");
        try
        {
            return new OpeningCheck(definition, facts, subject, organisation, now).HoldsToday(condition);
        }
        catch (FactMissing)
        {
            return true;
        }
    }

    /// <summary>
    /// Returns the ids of the periods around today for which a case can be due (Near), and those of them that are open
    /// for every subject (Open).
    /// </summary>
    /// <returns>Open is null if it depends on the subject</returns>
    public static (ImmutableArray<string> Near, ImmutableArray<string>? Open) Periods(
        Definition definition,
        bool ofOrganisations,
        Facts facts,
        Instant now
    )
    {
        try
        {
            return OpeningCheck.WithoutSubject(definition, facts, now).Periods(ofOrganisations);
        }
        catch (FactMissing)
        {
            return ([], null);
        }
    }

    /// <summary>
    /// Returns the periods for which anything can be suggested today. If there is none, no subject needs checking. Null
    /// if the answer depends on the subject, or if the workflow reads today's date.
    /// </summary>
    public static string? PeriodsToSuggest(Definition definition, Facts facts, Instant now)
    {
        try
        {
            return OpeningCheck.WithoutSubject(definition, facts, now).OpenPeriods();
        }
        catch (FactMissing)
        {
            return null;
        }
    }
}

/// <summary>Evaluates the configured openings for a member or an organisation, period by period, before there is a case.</summary>
internal sealed class OpeningCheck(
    Definition definition,
    Facts facts,
    Subject subject,
    OrganisationId organisation,
    Instant now
)
{
    /// <summary>Creates a check without a real subject, for questions whose answer is the same for everybody.</summary>
    public static OpeningCheck WithoutSubject(Definition definition, Facts facts, Instant now) =>
        new(
            definition,
            facts,
            new Subject(Subject.OrganisationKind, null, facts.Organisations.Root, ""),
            facts.Organisations.Root,
            now
        );

    private DateOnly Today => now.Day;
    private OrganisationId Place => subject.Organisation ?? organisation;
    private IEnumerable<Opening> OpeningsForSubject =>
        definition.Start.Openings.Where(opening =>
            opening.OfOrganisations == (subject.Kind == Subject.OrganisationKind)
        );

    /// <summary>Returns the occasions to open today: their day has come, and they may still be entered.</summary>
    public IEnumerable<Occasion> Due(DateOnly since, Func<string, bool> hasHadCase) =>
        Due(OpeningsForSubject.Where(opening => opening.Suggest is null), since, hasHadCase)
            .Select(due => due.Occasion);

    public IEnumerable<Suggestion> Suggested(DateOnly since)
    {
        foreach (
            var (opening, occasion) in Due(OpeningsForSubject.Where(opening => opening.Suggest is not null), since, _ =>
                false
            )
        )
        {
            var run = TrialRun(occasion);
            var values = ValuesOf(run, Today);
            var to = opening
                .Suggest!.To.Where(who => who.Role is not null && who.When?.Holds(values) != false)
                .Select(who => (who.Role, At: run.Routing.PlaceOf(who)))
                .FirstOrDefault(who => who.At is not null);
            if (to.At is { } at)
                yield return new(
                    occasion,
                    Merge.Fill(SuggestionTextFor(to.Role!, opening), values),
                    to.Role!,
                    at,
                    Launch.EvaluateAll(opening.Suggest.Data, values)
                );
        }
    }

    /// <summary>
    /// Returns the text of a suggestion. Only an inspection post may know every sanction, so other posts get a neutral
    /// text if the reason depends on one.
    /// </summary>
    private Text SuggestionTextFor(string role, Opening opening)
    {
        var mayKnow = facts.AreSimulated || facts.Organisations.Roles.IsInspection(role);
        return mayKnow || !SanctionWords.DependsOnSanction(opening.Scope, definition)
            ? opening.Suggest!.Words
            : SanctionWords.NeutralSuggestion;
    }

    public bool Suggests(Period period) =>
        definition.Start.Openings.Any(opening =>
            opening is { Suggest: not null, Every: not null }
            && !DependsOnSubject(opening)
            && IsOpen(opening, DaysOf(opening, period))
        );

    /// <summary>Returns the periods in which a suggestion's day has come and its last day has not passed, for any subject.</summary>
    public string? OpenPeriods()
    {
        Opening[] suggested = [.. definition.Start.Openings.Where(opening => opening.Suggest is not null)];
        if (suggested.Any(DependsOnSubject))
            return null;
        var open = string.Join(
            ' ',
            suggested
                .Index()
                .SelectMany(indexed =>
                    PeriodsAroundToday(indexed.Item.Every)
                        .Where(period => IsOpen(indexed.Item, CreateOccasion(indexed.Item, period)))
                        .Select(period => $"{indexed.Index}/{period?.Id}")
                )
        );
        var readsToday = suggested
            .SelectMany(opening => opening.Scope.References)
            .Concat(definition.Terms.Values.SelectMany(term => term.References))
            .Any(reference => !reference.IsRule && reference.Name == "today");
        return open.Length > 0 && readsToday ? null : open;
    }

    /// <summary>The periods around today, and those in which an opening's day has come and its last day has not passed; null where that depends on the subject.</summary>
    public (ImmutableArray<string> Near, ImmutableArray<string>? Open) Periods(bool ofOrganisations)
    {
        Opening[] openings =
        [
            .. definition.Start.Openings.Where(opening =>
                opening.Suggest is null && opening.OfOrganisations == ofOrganisations
            ),
        ];
        var near = openings
            .SelectMany(opening =>
                PeriodsAroundToday(opening.Every).OfType<Period>().Select(period => (Opening: opening, Period: period))
            )
            .ToArray();
        // an organisation with its own working calendar may have different days
        var dependsOnSubject =
            facts.Calendars.Edits.Any(edit => edit.Organisation is not null)
            || openings.Any(opening => opening.Every is null || !opening.Once.IsEmpty || DependsOnSubject(opening));
        return (
            [.. near.Select(opening => opening.Period.Id).Distinct()],
            dependsOnSubject
                ? null
                :
                [
                    .. near.Where(opening => IsOpen(opening.Opening, CreateOccasion(opening.Opening, opening.Period)))
                        .Select(opening => opening.Period.Id)
                        .Distinct(),
                ]
        );
    }

    public static bool DependsOnSubject(Opening opening) =>
        new[] { opening.On, opening.Planned, opening.Closes }
            .OfType<Term>()
            .SelectMany(term => term.References)
            .Any(reference => !reference.IsRule && !IsOfPeriod(reference.Name));

    private static bool IsOfPeriod(string path) =>
        path is "today" || path.StartsWith("period.", StringComparison.Ordinal);

    private IEnumerable<(Opening Opening, Occasion Occasion)> Due(
        IEnumerable<Opening> openings,
        DateOnly since,
        Func<string, bool> hasHadCase
    )
    {
        foreach (var opening in openings)
        foreach (var occasion in OccasionsOfRecords(opening).Where(occasion => IsOpen(opening, occasion)))
            yield return (opening, occasion);

        foreach (var opening in openings.Where(opening => opening.Records is null))
        foreach (var period in PeriodsAroundToday(opening.Every))
        {
            if (period?.End < since || period is not null && opening.Once.IsEmpty && hasHadCase(period.Id))
                continue;
            // a suggestion's days are the same for every subject, so they are checked before the register is read
            if (opening.Suggest is not null && !IsOpen(opening, DaysOf(opening, period)) || !IsInScope(opening, period))
                continue;
            var occasion = CreateOccasion(opening, period);
            if (IsOpen(opening, occasion))
                yield return (opening, occasion);
        }
    }

    private IEnumerable<Occasion> OccasionsOfRecords(Opening opening) =>
        opening.Records is not { } kind
            ? []
            : TrialRun(null)
                .RegisterValues.OccasionsOfRecords(kind)
                .Where(occasion => opening.Scope.Holds(Values(Today, occasion)))
                .Select(occasion => occasion with { Closes = opening.Closes?.Evaluate(Values(Today, occasion)).Day });

    private bool IsOpen(Opening opening, Occasion occasion) =>
        opening.On.Evaluate(Values(Today, occasion)).Day is { } day
        && day <= Today
        && Today <= (occasion.Closes ?? occasion.Period?.End ?? Today);

    /// <summary>
    /// Returns the occasion of a case that is opened by hand, for the current or the named period; null if no opening
    /// applies to this subject.
    /// </summary>
    public Occasion? ManualOccasion(string? period)
    {
        if (OpeningsForSubject.SelectMany(OccasionsOfRecords).FirstOrDefault() is { } ofRecord)
            return ofRecord;
        foreach (var opening in OpeningsForSubject.Where(opening => opening.Records is null))
        {
            var named = opening.Every is { } every ? FindOccasion(every, period)?.Period : null;
            if ((opening.Every is null || named is not null) && IsInScope(opening, named))
                return CreateOccasion(opening, named);
        }
        return null;
    }

    /// <summary>The running period, or the one that is named; null: there is none of that name.</summary>
    public Occasion? FindOccasion(Recurrence every, string? period) =>
        (period is null ? every.PeriodOn(Today, Values(Today)) : every.FindPeriod(period, Values(Today))) is { } found
            ? new Occasion(found)
            : null;

    /// <summary>Whether any opening is for this subject and period, as far as can be known today.</summary>
    public bool IsInScope(Period? period) =>
        OpeningsForSubject.Any(opening => (opening.Every is null) == (period is null) && IsInScope(opening, period));

    public bool HoldsToday(Condition condition) => condition.Holds(Values(Today));

    private bool IsInScope(Opening opening, Period? period)
    {
        if (opening.Records is not null)
            return OccasionsOfRecords(opening).Any();
        if (period is null)
            return Holds(opening, Today, null);
        if (opening.OfOrganisations && facts.Organisations.Find(Place)?.Dissolved < period.End)
            return false;
        // a suggestion is about the subject as of today
        var last = Today < period.End || opening.Suggest is not null ? Today : period.End;
        if (!Holds(opening, last, period))
            return false;
        if (opening.MinDays is not { } minDaysRule)
            return true;
        var since = period.End.AddDays(1 - (int)(Values(last).Rule(minDaysRule).Number ?? 1));
        return since >= last || Holds(opening, since < period.Start ? period.Start : since, period);
    }

    private bool Holds(Opening opening, DateOnly day, Period? period)
    {
        var occasion = period is null ? null : new Occasion(period);
        if (opening.OfOrganisations)
            return facts.Organisations.Find(Place) is { } unit
                && unit.Exists(day)
                && opening.Scope.Holds(Values(day, occasion));
        var subjectThen = subject;
        if (day != Today)
        {
            if (subject.Person is not { } person || facts.Member(person, day) is not { } record)
                return false;
            subjectThen = subject with { Facts = SubjectFacts.From(record) };
        }
        return opening.Scope.Holds(
            new OpeningCheck(definition, facts, subjectThen, organisation, now).Values(day, occasion)
        );
    }

    private Occasion CreateOccasion(Opening opening, Period? period)
    {
        var occasion = DaysOf(opening, period);
        if (opening.Once.IsEmpty)
            return occasion;
        // like the term for the last day itself, these terms cannot read the last day
        var values = Values(Today, occasion with { Closes = null });
        return occasion with { Once = [.. opening.Once.Select(term => term.Evaluate(values).Print())] };
    }

    /// <summary>The occasion without <see cref="Occasion.Once"/>, which may read every member below an organisation.</summary>
    public Occasion DaysOf(Opening opening, Period? period)
    {
        var occasion = new Occasion(period);
        occasion = occasion with { Planned = opening.Planned?.Evaluate(Values(Today, occasion)).Day };
        return occasion with { Closes = opening.Closes?.Evaluate(Values(Today, occasion)).Day };
    }

    /// <summary>Returns the periods around today. A case may be entered after its period ends, or open before its period begins.</summary>
    public IEnumerable<Period?> PeriodsAroundToday(Recurrence? every)
    {
        if (every is null)
            return [null];
        var values = Values(Today);
        var running = every.PeriodOn(Today, values);
        if (running is null)
            return [];
        var next = every.PeriodOn(running.End.AddDays(1), values);
        return
        [
            every.PeriodOn(running.Start.AddDays(-1), values),
            running,
            next,
            every.PeriodOn(next!.End.AddDays(1), values),
        ];
    }

    public CaseValues Values(DateOnly on, Occasion? occasion = null) => ValuesOf(TrialRun(occasion), on);

    private static CaseValues ValuesOf(Run run, DateOnly on) => new(run, null, null, on, []);

    public Run TrialRun(Occasion? occasion) =>
        new(
            new CaseOpened(default, definition.Id, definition.VersionId, "", Place, subject, definition.Class, now, [])
            {
                Occasion = occasion,
            }.Open(),
            definition,
            facts,
            Actor.Clock,
            now
        );
}
