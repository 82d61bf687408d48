namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>The level at which a member holds a post: their cell, the committee above it, or the province.</summary>
public enum PostLevel
{
    Cell,
    Committee,
    Province,
}
