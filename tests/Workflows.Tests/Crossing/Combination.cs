using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Workflows.Tests.Crossing;

/// <summary>Whom a case is about, and what people answer in it.</summary>
/// <param name="Target">one of <see cref="CompetenceTargets"/></param>
/// <param name="Grade">what every body votes for, if its ballot allows that</param>
/// <param name="Answer">an answer of the first form that differs from its example</param>
/// <param name="IsTakenOver">the level above takes the case as soon as it may</param>
internal sealed record Course(
    string Target = CompetenceTargets.Member,
    string? Grade = null,
    (string Field, JsonValue Value)? Answer = null,
    bool IsTakenOver = false
);

/// <summary>One case of the crossing.</summary>
/// <param name="StepsBefore">the case opens on the eve of its day, and does this many steps then; null: it opens on its day</param>
internal sealed record Combination(
    Definition Procedure,
    UnitKind Unit,
    Who Opener,
    Course Course,
    DateOnly Day,
    int? StepsBefore = null
)
{
    public override string ToString() =>
        $"{Unit}; {Opener.Role}@{Opener.Of}; {Course}; {Day:yyyy-MM-dd}; steps before it: {StepsBefore}";
}
