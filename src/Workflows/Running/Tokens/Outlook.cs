using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>The days of a case that an opening calls for.</summary>
public sealed record ExpectedDays(DateOnly? Opens, DateOnly? Planned, DateOnly? Closes);

/// <summary>A member whom a case will list.</summary>
/// <param name="Values">what the row asks for besides the member, such as the badge</param>
public sealed record ExpectedMember(PersonId Person, string Name, ImmutableArray<(Text Label, string Value)> Values);

/// <summary>
/// What a workflow's openings will ask of an organisation in other periods, with the register and the rules as they are
/// today. Call its methods inside <see cref="Try"/>, because they may need facts that are not loaded.
/// </summary>
public sealed class Outlook(Definition definition, Facts facts, OrganisationId organisation, Instant now)
{
    private const string OrganisationPrefix = "organisation.";

    private readonly OpeningCheck check = new(
        definition,
        facts,
        new Subject(Subject.OrganisationKind, null, organisation, ""),
        organisation,
        now
    );

    /// <summary>Returns the answer, or the facts that must be loaded before asking again.</summary>
    public static (T? Answer, ImmutableArray<FactKey> Needs) Try<T>(Func<T> ask)
    {
        try
        {
            return (ask(), []);
        }
        catch (FactMissing missing)
        {
            return (default, missing.Keys);
        }
    }

    /// <summary>Whether the opening's days differ from one organisation to another.</summary>
    public static bool HasOwnDays(Opening opening) => OpeningCheck.DependsOnSubject(opening);

    /// <summary>Whether the type of an organisation alone says if it is in scope.</summary>
    public static bool IsByType(Opening opening) =>
        opening.OfOrganisations
        && opening.Scope.References.All(reference => reference.IsRule || reference.Name == $"{OrganisationPrefix}type");

    /// <summary>Returns the values of an organisation's records from which the planned day is counted, such as its meeting day.</summary>
    public static IEnumerable<(string Kind, string Value)> RecordValuesForPlannedDay(Opening opening) =>
        from reference in opening.Planned?.References ?? []
        from kind in RecordKinds.All
        where kind.OfOrganisations
        from value in kind.Values
        where reference.Name == OrganisationPrefix + value.Id
        select (kind.Id, value.Id);

    /// <summary>Whether the workflow records a congress, and so begins a new term.</summary>
    public static bool BeginsTerm(Definition definition) =>
        WritesRecordValue(definition, RecordKinds.Congress, "termUntil");

    /// <summary>Whether a step of the workflow writes this value of a kind of record.</summary>
    public static bool WritesRecordValue(Definition definition, string kind, string value) =>
        definition
            .Nodes.Values.OfType<RegisterChange>()
            .SelectMany(change => change.Effects)
            .Concat(definition.HumanSteps.SelectMany(step => step.Effects))
            .Any(effect =>
                effect.Values.ContainsKey($"values.{value}")
                && effect.Values.GetValueOrDefault("record") is LiteralTerm { Value: var record }
                && record.Print() == kind
            );

    /// <summary>Whether the workflow's first form begins with members from the register.</summary>
    public static bool ListsMembers(Definition definition) => FindMemberList(definition) is not null;

    /// <summary>Returns the members of those of the organisations that are cells.</summary>
    public static MemberRecord[] MembersOf(Facts facts, IEnumerable<OrganisationId> organisations, DateOnly on)
    {
        var cells = organisations.Where(place => OrganisationTypes.IsCell(facts.Organisations.TypeAt(place, on)));
        return [.. facts.MembersIn([.. cells], on).Where(member => member.IsMember)];
    }

    /// <summary>Returns the periods that have a day between these two.</summary>
    public IEnumerable<Period> Periods(Recurrence every, DateOnly from, DateOnly to)
    {
        var values = check.Values(now.Day);
        for (var day = from; day <= to && every.PeriodOn(day, values) is { } period; day = period.End.AddDays(1))
            yield return period;
    }

    /// <summary>Returns the periods around today, for which the openings can open a case.</summary>
    public IEnumerable<Period> NearPeriods() =>
        definition
            .Start.Openings.Where(opening => opening.Suggest is null)
            .SelectMany(opening => check.PeriodsAroundToday(opening.Every))
            .OfType<Period>();

    /// <summary>Whether the organisation is in the opening's scope today.</summary>
    public bool IsInScope(Opening opening, Period period) =>
        opening.Scope.Holds(check.Values(now.Day, new Occasion(period)));

    /// <summary>Returns the cells, at or below the organisation, that have a member in the opening's scope today.</summary>
    public ImmutableArray<OrganisationId> CellsInScope(Opening opening, Period period)
    {
        var members = new MembersTerm(opening.Scope, null, ImmutableSortedDictionary<string, Term>.Empty);
        return [.. RowsOf(members, period, organisation).Select(row => row.Member.Cell).Distinct()];
    }

    /// <summary>Returns the days of the opening's case for a period.</summary>
    public ExpectedDays DaysOf(Opening opening, Period period)
    {
        var occasion = check.DaysOf(opening, period);
        return new(opening.On.Evaluate(check.Values(now.Day, occasion)).Day, occasion.Planned, occasion.Closes);
    }

    /// <summary>Returns the members with whom the first form of the period's case would begin.</summary>
    /// <param name="within">only the members of this organisation</param>
    public ImmutableArray<ExpectedMember> Members(Period period, OrganisationId within)
    {
        if (FindMemberList(definition) is not var (field, members))
            return [];
        var asked = field.Fields.Where(column =>
            column is { ReadOnly: false, Private: false, Identity: false } && members.With.ContainsKey(column.Id)
        );
        return
        [
            .. from row in RowsOf(members, period, within)
            let values = asked.Select(column => (column.Label, Value.GetValue(row.Json, column.Id).Print()))
            select new ExpectedMember(row.Member.Id, row.Member.Name, [.. values]),
        ];
    }

    private (MemberRecord Member, JsonElement Json)[] RowsOf(MembersTerm members, Period period, OrganisationId within)
    {
        var place = new LiteralTerm(JsonSerializer.SerializeToElement(within.Value));
        var rows = (members with { Place = place }).Evaluate(check.Values(now.Day, new Occasion(period))).Items;
        var records = check.TrialRun(null).RegisterValues.MembersIn([within], now.Day);
        var byPerson = records.ToDictionary(record => record.Id.Value);
        return
        [
            .. rows.OfType<ObjectValue>()
                .Select(row => (byPerson[Value.GetValue(row.Json, MembersTerm.MemberColumn).Whole!.Value], row.Json)),
        ];
    }

    /// <summary>A list that is restricted, or that could reveal a sanction, is left out.</summary>
    private static (Field Field, MembersTerm Members)? FindMemberList(Definition definition)
    {
        if (definition.FirstHumanStep() is not { } step || step.Class?.IsNeedToKnow() == true)
            return null;
        foreach (var field in step.Fields.Where(field => !field.Private))
        {
            var term =
                field.Prefill is PathTerm { Path: var path } && path.Split('.') is ["terms", var name]
                    ? definition.Terms.GetValueOrDefault(name)
                    : field.Prefill;
            if (
                term is MembersTerm { Place: null } members
                && !SanctionWords.DependsOnSanction(members.That, definition)
            )
                return (field, members);
        }
        return null;
    }
}
