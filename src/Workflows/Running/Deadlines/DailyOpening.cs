using Procedures.Definitions;

namespace Procedures.Running;

/// <summary>
/// Finds the cases that are due because of the register. The daily job checks every member, opens what is due and remembers the key.
/// </summary>
public static class DailyOpening
{
    /// <summary>
    /// Returns the day from which the procedure is opened for the member; null if the job does not open it, or not for
    /// this member. Uses only the rules and calendar in <paramref name="facts"/>. The host opens the case on the first
    /// run on or after that day, once per <see cref="KeyFor"/>.
    /// </summary>
    public static DateOnly? DayFor(Definition definition, Facts facts, Organisations.MemberRecord member, Instant now)
    {
        if (definition.Start.Daily is not { } daily)
            return null;
        var values = ValuesOf(definition, facts, member, now);
        return daily.Members.Holds(values) ? daily.On.Evaluate(values).Day : null;
    }

    /// <summary>
    /// Returns the key for which a case is opened only once: the procedure, the person and the values that the definition names.
    /// </summary>
    public static string KeyFor(Definition definition, Facts facts, Organisations.MemberRecord member, Instant now)
    {
        var values = ValuesOf(definition, facts, member, now);
        var once = definition.Start.Daily is { Once.IsDefault: false } daily ? daily.Once : [];
        return string.Join(
            '|',
            [definition.Id, member.Id.ToString(), .. once.Select(path => values.GetValue(path).Print())]
        );
    }

    /// <summary>
    /// Returns the member state that the condition requires, or null if there is none. With it, only part of the register has to be read.
    /// </summary>
    public static string? StateRequiredBy(Condition condition) =>
        condition switch
        {
            Compare
            {
                Field: PathTerm { Path: "subject.state" },
                Operator: Operator.Is,
                Value: LiteralTerm { Value: var state }
            } => state.Print() is { Length: > 0 } name ? name : null,
            All all => all.Conditions.Select(StateRequiredBy).FirstOrDefault(state => state is not null),
            _ => null,
        };

    private static IValues ValuesOf(Definition definition, Facts facts, Organisations.MemberRecord member, Instant now)
    {
        var subject = new Subject(Subject.Member, member.Id, null, member.Name) { Facts = SubjectFacts.From(member) };
        return new OpeningCheck(definition, facts, subject, member.Cell, now).TrialRun(occasion: null).Values();
    }
}
