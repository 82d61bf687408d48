namespace Procedures.Api.Application.Papers.Signing;

/// <summary>How the text of a file from the national system compared with ours.</summary>
public enum TextComparisonResult
{
    Equal,
    Differs,
    NotCompared,
}
