using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>The cases that open automatically each morning.</summary>
public sealed partial class SimulatedProvince
{
    /// <summary>The hour at which the daily job opens the cases that are due. It runs before the day's emails.</summary>
    private static readonly TimeSpan OpeningHour = TimeSpan.FromHours(6);

    /// <summary>What a procedure would suggest today about somebody, or an organisation.</summary>
    public ImmutableArray<Suggestion> SuggestedAbout(string procedure, Subject subject, OrganisationId organisation) =>
        WithFacts(null, facts =>
            new OpeningCheck(definitions[procedure], facts, subject, organisation, Now)
                .Suggested(start.Day)
                .ToImmutableArray()
        );

    private void OpenDueCases()
    {
        foreach (var definition in definitions.Values.Where(HasSimulatedOpenings))
        {
            var organisations = Organisations.All.Where(unit =>
                Recurring is not { Place: var place } || unit.Id == place
            );
            foreach (var organisation in organisations.ToArray())
            {
                var subject = new Subject(Subject.OrganisationKind, null, organisation.Id, organisation.Name);
                OpenOccasions(definition, subject, organisation.Id);
            }
            foreach (var member in SimulatedMembers())
            {
                var subject = new Subject(Subject.Member, member.Id, null, member.Name)
                {
                    Facts = SubjectFacts.From(member),
                };
                OpenOccasions(definition, subject, member.Cell);
            }
        }

        foreach (var definition in definitions.Values.Where(definition => definition.Start.Daily is not null))
        {
            var state = DailyOpening.StateRequiredBy(definition.Start.Daily!.Members);
            foreach (var member in SimulatedMembers().Where(member => state is null || member.State == state))
                OpenOnceIfDue(definition, member);
        }
    }

    /// <summary>A scenario of one recurring procedure leaves the openings of the others out.</summary>
    private bool HasSimulatedOpenings(Definition definition) =>
        !definition.Start.Openings.IsEmpty
        && (Recurring is not { Procedure: var procedure } || definition.Id == procedure);

    /// <summary>Reads each record only when it is needed, because a case that opens may change the register.</summary>
    private IEnumerable<MemberRecord> SimulatedMembers()
    {
        var people = Register.Persons.Where(person => scene.Daily?.Contains(person) != false).ToArray();
        return people.Select(person => Register.Member(person, Today, Now)).OfType<MemberRecord>();
    }

    private void OpenOccasions(Definition definition, Subject subject, OrganisationId organisation)
    {
        var occasions = WithFacts(null, facts =>
            new OpeningCheck(definition, facts, subject, organisation, Now).Due(start.Day, _ => false).ToArray()
        );
        foreach (var occasion in occasions)
            Open(definition.Id, organisation, subject, Actor.Clock, occasion: occasion);
    }

    private void OpenOnceIfDue(Definition definition, MemberRecord member)
    {
        var due = WithFacts(null, facts => DailyOpening.DayFor(definition, facts, member, Now));
        if (due is null || due > Today)
            return;
        var key = WithFacts(null, facts => DailyOpening.KeyFor(definition, facts, member, Now));
        if (openedOnce.Add(key))
            Open(definition.Id, member.Cell, new Subject(Subject.Member, member.Id, null, member.Name), Actor.Clock);
    }
}
