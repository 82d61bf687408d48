using Procedures.Definitions;

namespace Procedures.Api.Application.Designing.Descriptions;

/// <summary>A procedure as a paper, in Vietnamese: offices approve it, and officials read it as help.</summary>
public sealed record ProcedureDescription
{
    public required string Name { get; init; }

    /// <summary>For the heading of the page around the paper.</summary>
    public required string NameEn { get; init; }
    public required int Version { get; init; }
    public required bool IsDraft { get; init; }

    /// <summary>When it was published, or last saved.</summary>
    public required DateOnly Day { get; init; }
    public required string Office { get; init; }
    public required string Purpose { get; init; }
    public required IReadOnlyList<string> Grounds { get; init; }
    public required IReadOnlyList<DescribedPhase> Phases { get; init; }

    /// <summary>The lists that follow the table of steps. Empty lists are left out.</summary>
    public required IReadOnlyList<DescribedList> Lists { get; init; }

    /// <summary>The procedure as far as the reader may see it.</summary>
    public required Definition Visible { get; init; }

    public string Title => $"Quy trình {Name}";
}

public sealed record DescribedList(string Title, IReadOnlyList<string> Items);

public sealed record DescribedPhase(string Title, IReadOnlyList<DescribedStep> Steps);

public sealed record DescribedStep(string Number, string Name, bool IsMain, IReadOnlyList<DescribedPath> Ways)
{
    public required string Who { get; init; }

    /// <summary>An assumed deadline ends with a star.</summary>
    public required string Deadline { get; init; }
    public required IReadOnlyList<string> Papers { get; init; }
    public required IReadOnlyList<string> Grounds { get; init; }
    public required bool EndsCase { get; init; }
}

/// <summary>The outcomes of a step that lead to one target.</summary>
/// <param name="Branch">the numbers of the lettered steps that leave the main path here</param>
public sealed record DescribedPath(
    string Outcomes,
    string Number,
    string Name,
    bool IsStraight,
    IReadOnlyList<string> Branch
);
