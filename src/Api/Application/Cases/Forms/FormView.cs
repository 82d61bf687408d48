using System.Text.Json.Serialization;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Forms;

public sealed record FormView(IReadOnlyList<FieldView> Fields);

/// <summary>A field of a form, in the viewer's language.</summary>
public sealed record FieldView
{
    public required string Id { get; init; }

    /// <summary>text, longText, number, money, date, choice, multiChoice, yesNo, member, organisation, file, scores or repeat.</summary>
    [JsonConverter(typeof(FieldTypeJson))]
    public required FieldType Type { get; init; }
    public required string Label { get; init; }
    public required bool Required { get; init; }

    /// <summary>False if the form, with its current values, hides the field (shownWhen).</summary>
    public required bool Shown { get; init; }

    /// <summary>Whether the field appears only under a condition at all.</summary>
    public required bool Conditional { get; init; }

    /// <summary>Other values typed in the same form decide whether the field appears.</summary>
    [JsonIgnore]
    public bool Follows { get; init; }

    /// <summary>The types of organisations that its search offers; empty: all.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> For { get; init; } = [];

    /// <summary>The only outcome for which the field is asked; null if it is asked for every outcome.</summary>
    public string? OnlyWith { get; init; }

    /// <summary>The field is required with that outcome.</summary>
    [JsonIgnore]
    public bool RequiredWithIt { get; init; }

    /// <summary>It is not required now, but other answers or a check can demand it.</summary>
    [JsonIgnore]
    public bool MayBeDemanded { get; init; }

    /// <summary>It is optional, but a page asks for it: the usual outcome requires it, or a decider reads it.</summary>
    [JsonIgnore]
    public bool IsExpected { get; init; }

    /// <summary>Its initial value is a guess, so a page never folds it away.</summary>
    [JsonIgnore]
    public bool IsGuess { get; init; }

    /// <summary>The value with which the form started, before anybody typed.</summary>
    [JsonIgnore]
    public JsonElement? Given { get; init; }

    /// <summary>
    /// For a date: suggested days that the user can enter with one tap. Each id is the day in the format in which it is
    /// typed.
    /// </summary>
    [JsonIgnore]
    public IReadOnlyList<OptionView> LikelyDays { get; init; } = [];
    public string? Help { get; init; }
    public IReadOnlyList<OptionView>? Options { get; init; }
    public string? OptionsFrom { get; init; }
    public decimal? Min { get; init; }
    public decimal? Max { get; init; }

    /// <summary>For a number: only whole numbers are allowed.</summary>
    public bool Whole { get; init; }

    /// <summary>For a column: its table shows a total.</summary>
    [JsonIgnore]
    public bool HasTotal { get; init; }

    /// <summary>The language in which its numbers are typed.</summary>
    [JsonIgnore]
    public Language Language { get; init; }

    [JsonIgnore]
    public bool IsNumeric => Type.Kind.IsNumeric;

    public int? MinItems { get; init; }
    public int? MaxItems { get; init; }

    /// <summary>A repeat's columns.</summary>
    public IReadOnlyList<FieldView>? Fields { get; init; }

    /// <summary>A repeat with one choice in each row, such as a list of names. It fits where a table does not.</summary>
    [JsonIgnore]
    public bool IsShortList =>
        Type == FieldType.Repeat
        && Fields is [{ Type: FieldType.Member or FieldType.Choice or FieldType.Organisation }];

    /// <summary>For a column: no two rows have the same value.</summary>
    [JsonIgnore]
    public bool Unique { get; init; }

    /// <summary>For a column: it gets its value when the form is sent.</summary>
    [JsonIgnore]
    public bool IsComputed { get; init; }

    /// <summary>For a repeat with fixed rows: the column that identifies a row.</summary>
    [JsonIgnore]
    public FieldView? KeyColumn =>
        Fields?.Where(column => column.ReadOnly && (column.Unique || column.Required)).MaxBy(column => column.Unique);

    /// <summary>The options of a column, plus the people or organisations that its rows already contain.</summary>
    [JsonIgnore]
    public IEnumerable<OptionView> Choices =>
        (Options ?? []).UnionBy(Named?.Select(named => new OptionView(named.Key, named.Value)) ?? [], option =>
            option.Id
        );

    public bool Future { get; init; }
    public bool ReadOnly { get; init; }
    public bool Private { get; init; }

    /// <summary>
    /// The value from the draft, else the prefilled value, else the value from the earlier visit. A date is like
    /// "2026-02-03", a member or an organisation is its id, and a repeat is a list of objects.
    /// </summary>
    public JsonElement? Value { get; init; }

    /// <summary>The value as display text for the check-answers page: names instead of ids, dates as 05/02/2026.</summary>
    public string? ValueWords { get; init; }

    /// <summary>For a column of people or organisations: the names of those in its rows, by id.</summary>
    [JsonIgnore]
    public IReadOnlyDictionary<string, string>? Named { get; init; }

    /// <summary>Where the value was copied from; null if it was typed here.</summary>
    public string? Origin { get; init; }

    /// <summary>For the votes of a graded ballot: the ballot. Votes are sent by grade: <c>{ "good": 12 }</c>.</summary>
    public BallotView? Ballot { get; init; }

    /// <summary>For a points field: the points that may be given, and the grades that they allow.</summary>
    public ScoresView? Scores { get; init; }

    /// <summary>A value that passes every check; demo mode only.</summary>
    public JsonElement? Example { get; init; }
}

public sealed record OptionView(string Id, string Label)
{
    /// <summary>A shorter label for narrow places.</summary>
    [JsonIgnore]
    public string Short
    {
        get => field ?? Label;
        init;
    }

    internal static OptionView From(FieldOption option, ViewContext context) =>
        new(option.Id, context.Say(option.Label)) { Short = context.Say(option.Short ?? option.Label) };
}

/// <summary>
/// A ballot with several grades, and the rules for counting it. With it a page can show the result while the votes are typed.
/// </summary>
/// <param name="Needed">the number of accumulated votes that a result needs</param>
public sealed record BallotView(int Base, int Needed, int PresentNeeded, IReadOnlyList<BallotGradeView> Grades)
{
    /// <summary>What one of the grades is called in a sentence: "mức", "hình thức".</summary>
    [JsonIgnore]
    public string One { get; init; } = "mức";

    /// <summary>The question that is voted on first, by member card.</summary>
    [JsonIgnore]
    public string? Question { get; init; }

    /// <summary>The grade that was proposed for the case, if it is on the ballot. Usually it gets all votes.</summary>
    [JsonIgnore]
    public BallotGradeView? Usual { get; init; }

    /// <summary>The body decides some grades and only proposes others. The page then shows which is which.</summary>
    [JsonIgnore]
    public bool IsMixed => Grades.Select(grade => grade.Decides).Distinct().Count() > 1;
}

/// <param name="Sum">what happens when the votes accumulated at this grade are enough: <see cref="Ends"/>, <see cref="GoesUp"/> or
/// <see cref="FlowsDown"/></param>
/// <param name="Needed">the votes that this grade needs by itself to be the result</param>
/// <param name="Barred">why the grade is not available; null if it is</param>
public sealed record BallotGradeView(string Id, string Name, string Short, string Sum, int Needed, string? Barred)
{
    /// <summary>
    /// Ends: the grade is the result. GoesUp: no grade is the result, and the whole tally goes to the level above.
    /// FlowsDown: the votes count for the next grade.
    /// </summary>
    public const string Ends = "ends",
        GoesUp = "goes-up",
        FlowsDown = "flows-down";

    /// <summary>The body may decide it; else it only proposes it.</summary>
    public bool Decides { get; init; }
}

/// <summary>Points as they are given on a form.</summary>
/// <param name="By">criteria, groups or total</param>
/// <param name="Sum">the sum of all points; null while any are missing</param>
/// <param name="Ceiling">the best grade that is available</param>
/// <param name="Field">id of the choice field that may not exceed the ceiling; null if there is none</param>
public sealed record ScoresView(
    string By,
    IReadOnlyList<ScoreLineView> Lines,
    IReadOnlyList<BandView> Bands,
    IReadOnlyList<ScoredBeforeView> Before,
    decimal? Sum,
    string? Ceiling,
    string? Field
);

/// <param name="Kind">points, met (all or none) or computed</param>
/// <param name="Points">what was given, or computed</param>
public sealed record ScoreLineView(
    string Id,
    string? Group,
    string Label,
    decimal Max,
    decimal Step,
    string Kind,
    decimal? Points
);

/// <summary>A grade by points.</summary>
/// <param name="Barred">why the grade is not available, whatever the points</param>
public sealed record BandView(string Id, string Label, decimal From, string? Barred);

/// <summary>The sum and the grade from another column.</summary>
public sealed record ScoredBeforeView(string Column, decimal? Sum, string? Grade);
