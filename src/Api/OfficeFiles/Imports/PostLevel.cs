namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Where a member holds the post that a list names, seen from his cell.</summary>
public enum PostLevel
{
    Cell,
    Committee,
    Province,
}
