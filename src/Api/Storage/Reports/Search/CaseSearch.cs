using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Reports.Search;

/// <summary>Search conditions on cases, in addition to the list's filters. A null condition is ignored.</summary>
public sealed record CaseSearch
{
    public const int MaxFewPlaces = 100;

    public string[]? Numbers { get; init; }

    public PersonId[]? Subjects { get; init; }

    /// <summary>The paths of the organisations whose own cases are wanted.</summary>
    public string[]? Places { get; init; }

    /// <summary>The id of a period, such as "2025-12", with the procedures that may have cases of it.</summary>
    public (string Id, string[] Procedures)? Period { get; init; }

    /// <summary>Each of these words must begin a word of the case's number, title or subject.</summary>
    public string? Words { get; init; }

    /// <summary>If there are only a few organisations, all their cases are read and then sorted.</summary>
    internal bool HasFewPlaces => Places is { Length: <= MaxFewPlaces };

    internal OrganisationId[]? Organisations => Places?.Select(UnitPaths.Last).ToArray();
}
