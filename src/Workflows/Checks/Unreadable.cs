using System.Text.RegularExpressions;
using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>What could not be read in the file: broken lines, missing properties, wrong values, duplicate step ids.</summary>
internal sealed partial class Unreadable() : ErrorCheck("unreadable")
{
    public override IEnumerable<DefinitionProblem> Find(Drawing drawing) =>
        drawing
            .Document.Problems
            // An unknown kind and a script have their own checks.
            .Where(problem => problem.Check is null && WithRelativePath(problem).Path != "type")
            .Select(problem => WithRelativePath(problem) with { Check = Id, Severity = SeverityOf(problem) });

    /// <summary>A step's field of an unknown type is read as a text. Earlier releases published such files, so it blocks nothing.</summary>
    private static Severity SeverityOf(DefinitionProblem problem) =>
        problem.Node is not null && problem.Path.EndsWith("].type", StringComparison.Ordinal)
            ? Severity.Warning
            : problem.Severity;

    /// <summary>Makes the problem's path relative to its step, or to the procedure's own properties.</summary>
    internal static DefinitionProblem WithRelativePath(DefinitionProblem problem)
    {
        var path = Numbered().Replace(problem.Path, "[#$1]");
        if (Step().Match(path) is { Success: true } step)
            return problem with { Path = path[step.Length..] };
        const string prefix = "$.customProperties.procedure.";
        if (path.StartsWith(prefix, StringComparison.Ordinal))
            return problem with { Path = path[prefix.Length..], Node = null };
        // A line is not stored inside its source step, so it has no path there.
        return problem with { Path = "" };
    }

    [GeneratedRegex(@"^\$\.root\.activities\[#\d+\]\.?", RegexOptions.CultureInvariant)]
    private static partial Regex Step();

    [GeneratedRegex(@"\[(\d+)\]", RegexOptions.CultureInvariant)]
    private static partial Regex Numbered();
}
