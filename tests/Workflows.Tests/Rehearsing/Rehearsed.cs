using Procedures.Definitions;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Rehearsing;

/// <summary>Rehearsals in the built-in scene.</summary>
internal static class Rehearsed
{
    public static readonly DateOnly Today = new(2027, 1, 5);

    public static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static Rehearsal? Of(Definition drawing) =>
        RehearsalPlaces
            .SampleSubjects(drawing, Shipped.Tables, Today)
            .Select(subject =>
                Rehearsal.Run(drawing, new(Today, Subject: subject), Ground(subject), [drawing], Cancellation)
            )
            .FirstOrDefault(rehearsal => rehearsal is not null);

    public static ScenarioSetting Ground(ScenarioSubject? subject = null) =>
        ScenarioSetting.Create(new(), subject ?? new(), Shipped.Tables);
}
