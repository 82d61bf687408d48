using Procedures.Definitions;

namespace Procedures.Api.Application.Designing.Checking;

/// <summary>Something wrong in a file on disk.</summary>
/// <param name="Line">from 1</param>
/// <param name="Message">in English</param>
public sealed record FileProblem(string File, int Line, Severity Severity, string Message);

/// <summary>What was checked, and what was found.</summary>
/// <param name="Scenarios">how many variants of scenarios were run</param>
public sealed record FileReport(int Procedures, int Scenarios, IReadOnlyList<FileProblem> Problems);
