using System.Text.Json.Serialization;
using Procedures.Deadlines;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>A story of a procedure with its dates: run as a test, read as documentation, opened in the simulator. See docs/reference/scenario-format.md.</summary>
/// <param name="Specification">The row of the specification's table that it covers.</param>
public sealed record Scenario(
    int Specification,
    string Name,
    string Procedure,
    ImmutableArray<ScenarioCase> Cases,
    string? En = null
)
{
    private static readonly JsonSerializerOptions Strict = new(JsonSerializerDefaults.Web)
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    };

    /// <summary>Reads a file. Refuses unknown properties and kinds of step, naming where.</summary>
    /// <exception cref="FormatException">The file is no scenario.</exception>
    public static Scenario Read(string json)
    {
        try
        {
            var scenario = JsonSerializer.Deserialize<Scenario>(json, Strict)
                ?? throw new FormatException("a scenario file is empty");
            if (
                scenario.Cases.IsDefaultOrEmpty
                || scenario.Cases.Any(variant => variant?.Given is null || variant.Steps.IsDefault)
            )
                throw new FormatException("a scenario has cases, each with what is given and steps");
            if (scenario.Cases.SelectMany(variant => variant.Steps).Any(step => step is null))
                throw new FormatException("a step of a scenario is empty");
            foreach (
                var step in scenario
                    .Cases.SelectMany(variant => variant.Steps)
                    .Where(step => step.Do is not null && !ScenarioStep.Kinds.Contains(step.Do))
            )
                throw new FormatException($"a scenario has no step “{step.Do}”");
            foreach (
                var word in scenario
                    .Cases.SelectMany(variant => variant.Steps)
                    .SelectMany(step => step.OfKind?.Keys ?? [])
                    .Where(word => StepKinds.All.All(kind => kind.ToldAs != word))
            )
                throw new FormatException($"a step of a scenario has no “{word}”");
            return scenario;
        }
        catch (JsonException wrong)
        {
            throw new FormatException($"a scenario cannot be read: {wrong.Message}", wrong);
        }
    }
}

/// <summary>One variant, run on its own from an empty register.</summary>
public sealed record ScenarioCase(
    string Name,
    ScenarioGiven Given,
    ImmutableArray<ScenarioStep> Steps,
    string? En = null
);

/// <param name="Clock">The day on which it begins, 08:00.</param>
/// <param name="Unit">A real cell, by its id, in place of the built-in scene; only a host knows it.</param>
/// <param name="Records">What the register already contains: ratings of earlier years, sanctions.</param>
public sealed record ScenarioGiven(
    DateOnly Clock,
    ScenarioScene? Scene = null,
    ScenarioSubject? Subject = null,
    int? Unit = null,
    ImmutableArray<ScenarioRecord>? Records = null
)
{
    /// <summary>The id of an earlier version on which the case runs until the step "migrate". Only a host knows it.</summary>
    public string? Version { get; init; }
}

/// <summary>A record in the register about a person ("@official-5", or null for the subject) or an organisation ("@cell").</summary>
public sealed record ScenarioRecord(
    string Record,
    DateOnly From,
    JsonElement? Values = null,
    string? Of = null,
    DateOnly? To = null
);

/// <summary>The organisations around the cell, and how many people sit where.</summary>
/// <param name="Kind">cell, or grassroots-cell.</param>
/// <param name="TermUntil">The last day of the cell's term.</param>
/// <param name="Elsewhere">How many of the cell's last official members are in temporary activity elsewhere.</param>
/// <param name="CellCommittee">How many of the cell's first official members form its committee.</param>
/// <param name="FormedAt">What kind of place the cell is at, one of <see cref="Organisations.OrganisationKinds"/>.</param>
public sealed record ScenarioScene(
    string Kind = "cell",
    bool Sectional = false,
    bool Delegated = false,
    int Officials = 20,
    int Probationers = 2,
    int Committee = 15,
    int Standing = 9,
    DateOnly? TermUntil = null,
    int Elsewhere = 0,
    int CellCommittee = 0,
    string? FormedAt = null
)
{
    /// <summary>The official members who are women, by their numbers.</summary>
    public ImmutableArray<int>? Women { get; init; }

    /// <summary>The birthdays of official members, by their numbers.</summary>
    public ImmutableSortedDictionary<int, DateOnly>? Born { get; init; }
}

/// <summary>The applicant, or the probationary member with their dates. In a real cell, a member given by id.</summary>
/// <param name="Official">The number of an official member of the cell.</param>
/// <param name="Post">A post or seat that the subject also holds, as role@place: "organisation-head@commune", "full-committee@commune".</param>
/// <param name="Organisation">For a procedure about organisations, the place that the case is about. Null means the cell.</param>
/// <param name="Expelled">The day from which the subject is no longer a member.</param>
public sealed record ScenarioSubject(
    string? Name = null,
    DateOnly? BirthDate = null,
    DateOnly? JoinDate = null,
    DateOnly? ProbationEnd = null,
    DateOnly? DecisionDate = null,
    int? Person = null,
    int? Official = null,
    string? Post = null,
    DateOnly? Expelled = null,
    string? Organisation = null
);

/// <summary>One thing that is done, and what must be so afterwards.</summary>
public sealed record ScenarioStep
{
    internal static readonly ImmutableArray<string> Kinds =
    [
        "open",
        "complete",
        "go",
        "wait",
        "tick",
        "extend",
        "suspend",
        "resume",
        "reopen",
        "withdraw",
        "move",
        "event",
        "take-back",
        "calendar",
        "receive",
        "migrate",
    ];

    public DateOnly? At { get; init; }
    public string? Do { get; init; }
    public string? Case { get; init; }

    /// <summary>Selects the recurring case of this period. When a case is opened, sets its period; the default is the current period.</summary>
    public string? Period { get; init; }
    public string? Step { get; init; }
    public string? Outcome { get; init; }
    public JsonElement? Data { get; init; }
    public JsonElement? Vote { get; init; }

    /// <summary>The short form of the input for any other step kind, under that kind's own key (<see cref="StepKind.ToldAs"/>).</summary>
    [JsonExtensionData]
    public IDictionary<string, JsonElement>? OfKind { get; init; }

    [JsonIgnore]
    internal JsonElement? ShortForm => Vote ?? OfKind?.Values.Cast<JsonElement?>().FirstOrDefault();
    public JsonElement? Dossier { get; init; }
    public string? Comment { get; init; }
    public string? ReturnTo { get; init; }
    public string? By { get; init; }
    public bool Example { get; init; } = true;

    /// <summary>Examples fill only the required fields. The others keep what the form begins with.</summary>
    public bool RequiredOnly { get; init; }

    /// <summary>For "migrate": the steps that replace removed ones.</summary>
    public ImmutableSortedDictionary<string, string>? Mapping { get; init; }
    public string? To { get; init; }
    public string? Until { get; init; }
    public ImmutableSortedDictionary<string, JsonElement>? With { get; init; }
    public ImmutableSortedDictionary<string, string>? Outcomes { get; init; }
    public ImmutableSortedDictionary<string, JsonElement>? Votes { get; init; }
    public string? Code { get; init; }
    public string? State { get; init; }
    public DateOnly? PaperDate { get; init; }
    public string? Deadline { get; init; }
    public int WorkingDays { get; init; }
    public string? Reason { get; init; }
    public DateOnly? On { get; init; }
    public string? Organisation { get; init; }
    public string? Interrupt { get; init; }
    public ImmutableArray<CalendarChange>? Set { get; init; }
    public ImmutableArray<DateOnly>? Remove { get; init; }
    public ScenarioExpectation? Expect { get; init; }

    /// <summary>The calendar with the days that this step removes and sets.</summary>
    internal WorkingCalendar Changed(WorkingCalendar calendar)
    {
        foreach (var day in Remove ?? [])
            calendar = calendar.Without(day);
        foreach (var change in Set ?? [])
            calendar = calendar.With(
                new CalendarRow(
                    change.Date,
                    change.Off ? DayKind.Off : DayKind.Working,
                    "Ngày đặt",
                    "Set",
                    "scenario",
                    Confidence.Assumed,
                    false
                )
            );
        return calendar;
    }
}

public sealed record CalendarChange(DateOnly Date, bool Off);

/// <summary>What must hold after a step. Elements are a value or a list of values, as the format says.</summary>
public sealed record ScenarioExpectation
{
    public JsonElement? Refused { get; init; }
    public string? ErrorAt { get; init; }
    public string? Outcome { get; init; }
    public JsonElement? Explains { get; init; }

    /// <summary>By step: a part of each warning that its untouched form shows.</summary>
    public ImmutableSortedDictionary<string, ImmutableArray<string>>? Warns { get; init; }
    public ImmutableArray<string>? WaitsAt { get; init; }
    public ImmutableSortedDictionary<string, ImmutableArray<string>>? Offers { get; init; }
    public DateOnly? OffersOn { get; init; }
    public ImmutableSortedDictionary<string, JsonElement>? Form { get; init; }
    public JsonElement? Deadline { get; init; }
    public ImmutableArray<string>? NoDeadline { get; init; }
    public ExpectedLateness? Late { get; init; }
    public ImmutableArray<ExpectedMail>? Mails { get; init; }
    public ImmutableSortedDictionary<string, int>? MailsOn { get; init; }
    public string? State { get; init; }
    public string? Result { get; init; }
    public JsonElement? Document { get; init; }
    public ImmutableSortedDictionary<string, string>? Dossier { get; init; }
    public JsonElement? Register { get; init; }
    public ImmutableArray<ExpectedRecord>? Records { get; init; }
    public int? Headcount { get; init; }
    public ExpectedBase? Base { get; init; }
    public ExpectedCompetence? Competence { get; init; }
    public ImmutableSortedDictionary<string, int>? Visits { get; init; }
    public ImmutableSortedDictionary<string, int>? WorkingDaysAt { get; init; }
    public bool? LateEntry { get; init; }
    public JsonElement? History { get; init; }
    public string? Opened { get; init; }
    public ImmutableArray<string>? RulesUsed { get; init; }
    public ImmutableArray<ExpectedMove>? Moves { get; init; }

    /// <summary>By step: values of its latest message to another system.</summary>
    public ImmutableSortedDictionary<string, ImmutableSortedDictionary<string, JsonElement>>? Sent { get; init; }
}

public sealed record ExpectedLateness(string Of, int WorkingDays);

public sealed record ExpectedMail(
    DateOnly On,
    string? Of = null,
    int? Rung = null,
    ImmutableArray<string>? To = null,
    string? Subject = null,
    string? Says = null
);

public sealed record ExpectedBase(DateOnly On, int Size, bool? Counts = null);

public sealed record ExpectedCompetence(
    DateOnly On,
    string Case,
    JsonElement? Proposer = null,
    string? Decider = null,
    string? Body = null,
    int? Needed = null
);

public sealed record ExpectedDeadline(
    string Of,
    DateOnly? Due = null,
    bool? Statutory = null,
    DateOnly? Start = null,
    string? Explains = null
);

public sealed record ExpectedDocument(string Code, string? Number = null, DateOnly? Date = null, bool Lapsed = false);

/// <summary>The latest record of a kind that the register is expected to have about the subject.</summary>
/// <param name="None">there is no such row</param>
public sealed record ExpectedRecord(
    string Record,
    DateOnly? From = null,
    DateOnly? To = null,
    JsonElement? Values = null,
    bool None = false
)
{
    /// <summary>The member whom it is about, "@official-5"; null: the subject.</summary>
    public string? Of { get; init; }
}

/// <summary>A deadline that a change of the calendar moved.</summary>
public sealed record ExpectedMove(string Of, DateOnly From, DateOnly To);
