using System.Text.Json.Serialization;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>A dated example of a procedure, used as a test, as documentation and in the simulator. See docs/reference/scenario-format.md.</summary>
/// <param name="Specification">The scenario's number, for the reader.</param>
/// <param name="Name">Its name in Vietnamese.</param>
/// <param name="Procedure">The id of the procedure.</param>
/// <param name="Cases">The variants. Each runs on its own.</param>
/// <param name="En">Its name in English.</param>
public sealed record Scenario(
    int Specification,
    string Name,
    string Procedure,
    ImmutableArray<ScenarioCase> Cases,
    string? En = null
)
{
    /// <summary>The schema that editors use for autocompletion.</summary>
    [JsonPropertyName("$schema")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Schema { get; init; }

    /// <summary>The key under which an exception of <see cref="Read"/> may hold the JSON path of the fault.</summary>
    public const string PathOfFault = "path";

    private static readonly JsonSerializerOptions Strict = new(JsonSerializerDefaults.Web)
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    };

    /// <summary>Reads a file. Refuses unknown properties and kinds of step, naming where.</summary>
    /// <exception cref="FormatException">The file is not a scenario.</exception>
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
                throw new FormatException("a scenario must have cases, each with “given” and “steps”");
            if (scenario.Cases.SelectMany(variant => variant.Steps).Any(step => step is null))
                throw new FormatException("a step of a scenario is empty");
            foreach (var (index, variant) in scenario.Cases.Index())
            foreach (var (number, step) in variant.Steps.Index())
                if (step.Do is not null && !ScenarioStep.Kinds.Contains(step.Do))
                    throw new FormatException($"unknown scenario command “{step.Do}”")
                    {
                        Data = { [PathOfFault] = $"$.cases[{index}].steps[{number}].do" },
                    };
            foreach (
                var word in scenario
                    .Cases.SelectMany(variant => variant.Steps)
                    .SelectMany(step => step.OfKind?.Keys ?? [])
                    .Where(word => StepKinds.All.All(kind => kind.ShortFormKey != word))
            )
                throw new FormatException($"unknown property “{word}” in a scenario step");
            return scenario;
        }
        catch (JsonException exception)
        {
            throw new FormatException($"a scenario cannot be read: {exception.Message}", exception);
        }
    }
}

/// <summary>One variant, run on its own from an empty register.</summary>
/// <param name="Name">Its name in Vietnamese.</param>
/// <param name="Given">Where and when it begins.</param>
/// <param name="Steps">What people do, and what must be true afterwards.</param>
/// <param name="En">Its name in English.</param>
public sealed record ScenarioCase(
    string Name,
    ScenarioGiven Given,
    ImmutableArray<ScenarioStep> Steps,
    string? En = null
);

/// <param name="Clock">The start date. The clock starts at 08:00.</param>
/// <param name="Unit">A real cell, by its id, in place of the built-in scene; requires a server.</param>
/// <param name="Records">What the register already contains: ratings of earlier years, sanctions.</param>
/// <param name="Scene">The organisations around the cell.</param>
/// <param name="Subject">The subject of the case.</param>
public sealed record ScenarioGiven(
    DateOnly Clock,
    ScenarioScene? Scene = null,
    ScenarioSubject? Subject = null,
    int? Unit = null,
    ImmutableArray<ScenarioRecord>? Records = null
)
{
    /// <summary>The id of an earlier version on which the case runs until the step "migrate". Requires a server.</summary>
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

/// <summary>The organisations around the cell, and their sizes.</summary>
/// <param name="Kind">cell, grassroots-cell or under-province.</param>
/// <param name="TermUntil">The last day of the cell's term.</param>
/// <param name="Elsewhere">How many of the cell's last full members are on temporary transfer.</param>
/// <param name="CellCommittee">How many of the cell's first full members form its committee.</param>
/// <param name="FormedAt">The cell's sector, one of <see cref="Organisations.OrganisationKinds"/>.</param>
/// <param name="Sectional">A sectional committee is above the cell.</param>
/// <param name="Delegated">The grassroots committee may admit members by delegation.</param>
/// <param name="Officials">The number of full members of the cell.</param>
/// <param name="Probationers">The number of probationary members of the cell.</param>
/// <param name="Committee">The size of the grassroots committee.</param>
/// <param name="Standing">The size of the standing committees.</param>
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
    /// <summary>The full members who are women, by their numbers.</summary>
    public ImmutableArray<int>? Women { get; init; }

    /// <summary>The dates of birth of full members, by their numbers.</summary>
    public ImmutableSortedDictionary<int, DateOnly>? Born { get; init; }

    /// <summary>The dates of death of full members, by their numbers.</summary>
    public ImmutableSortedDictionary<int, DateOnly>? Died { get; init; }

    /// <summary>A mark of the register, such as "exempt" or "suspended", for full members by their numbers.</summary>
    public ImmutableSortedDictionary<int, string>? Marks { get; init; }

    /// <summary>A mark of the register for the members of each committee, by their numbers in it.</summary>
    public ImmutableSortedDictionary<int, string>? CommitteeMarks { get; init; }

    /// <summary>The office's answers: the values of yes-or-no rules, by their ids.</summary>
    public ImmutableSortedDictionary<string, bool>? Answers { get; init; }
}

/// <summary>The applicant, or the probationary member with their dates. In a real cell, a member given by id.</summary>
/// <param name="Official">The number of a full member of the cell.</param>
/// <param name="Post">A post or seat that the subject also holds, as role@place: "organisation-head@commune", "full-committee@commune".</param>
/// <param name="Organisation">For a procedure about organisations, the place that the case is about. Null means the cell.</param>
/// <param name="Expelled">The date from which the subject is no longer a member.</param>
/// <param name="Name">The name of an applicant.</param>
/// <param name="JoinDate">The subject is a probationary member who joined on this date.</param>
/// <param name="Person">In a real cell: the id of a member.</param>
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

/// <summary>An action and its expected results.</summary>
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

    /// <summary>Moves the clock to 08:00 on this date first.</summary>
    public DateOnly? At { get; init; }

    /// <summary>The command.</summary>
    public string? Do { get; init; }

    /// <summary>The procedure of the target case. Default: the case that was opened last.</summary>
    public string? Case { get; init; }

    /// <summary>Selects the recurring case of this period. When a case is opened, sets its period; the default is the current period.</summary>
    public string? Period { get; init; }

    /// <summary>The step to complete or undo.</summary>
    public string? Step { get; init; }

    /// <summary>Default: the first available outcome.</summary>
    public string? Outcome { get; init; }

    /// <summary>Values of the form. They replace its examples.</summary>
    public JsonElement? Data { get; init; }

    /// <summary>The counts of a vote. Default: everybody votes in favour.</summary>
    public JsonElement? Vote { get; init; }

    /// <summary>The short form of the input for any other step kind, under that kind's own key (<see cref="StepKind.ShortFormKey"/>).</summary>
    [JsonExtensionData]
    public IDictionary<string, JsonElement>? OfKind { get; init; }

    [JsonIgnore]
    internal JsonElement? ShortForm => Vote ?? OfKind?.Values.Cast<JsonElement?>().FirstOrDefault();

    /// <summary>The states of dossier lines, by code.</summary>
    public JsonElement? Dossier { get; init; }

    /// <summary>The comment on the outcome.</summary>
    public string? Comment { get; init; }

    /// <summary>The step to which the case is returned.</summary>
    public string? ReturnTo { get; init; }

    /// <summary>Who acts, as role@place. Default: the first assignee.</summary>
    public string? By { get; init; }

    /// <summary>False: only the data is sent, without examples.</summary>
    public bool Example { get; init; } = true;

    /// <summary>Examples fill only the required fields. The others keep their default values.</summary>
    public bool RequiredOnly { get; init; }

    /// <summary>For "migrate": the steps that replace removed ones.</summary>
    public ImmutableSortedDictionary<string, string>? Mapping { get; init; }

    /// <summary>For "go": the step or finish node to reach.</summary>
    public string? To { get; init; }

    /// <summary>For "wait": task, mail or deadline. For "go": task.</summary>
    public string? Until { get; init; }

    /// <summary>For "go": the data of forms, by step.</summary>
    public ImmutableSortedDictionary<string, JsonElement>? With { get; init; }

    /// <summary>For "go": the outcomes, by step.</summary>
    public ImmutableSortedDictionary<string, string>? Outcomes { get; init; }

    /// <summary>For "go": the votes, by step.</summary>
    public ImmutableSortedDictionary<string, JsonElement>? Votes { get; init; }

    /// <summary>For "tick": the dossier line.</summary>
    public string? Code { get; init; }

    /// <summary>For "tick": its new state.</summary>
    public string? State { get; init; }

    /// <summary>For "tick": the date of the paper.</summary>
    public DateOnly? PaperDate { get; init; }

    /// <summary>For "extend": the span or step.</summary>
    public string? Deadline { get; init; }

    /// <summary>For "extend" and "wait": by how many working days.</summary>
    public int WorkingDays { get; init; }

    /// <summary>The reason, where the command needs one.</summary>
    public string? Reason { get; init; }

    /// <summary>The date on which it happened.</summary>
    public DateOnly? On { get; init; }

    /// <summary>For "move": the place to which the case moves.</summary>
    public string? Organisation { get; init; }

    /// <summary>For "event": the interrupt to raise.</summary>
    public string? Interrupt { get; init; }

    /// <summary>For "calendar": the dates to set.</summary>
    public ImmutableArray<CalendarChange>? Set { get; init; }

    /// <summary>For "calendar": the dates to remove.</summary>
    public ImmutableArray<DateOnly>? Remove { get; init; }

    /// <summary>What must be true after this step.</summary>
    public ScenarioExpectation? Expect { get; init; }

    /// <summary>Reads one line of <see cref="Dossier"/>.</summary>
    internal static DossierTick ReadTick(JsonElement line) =>
        line.ValueKind == JsonValueKind.String
            ? new DossierTick(line.GetString()!, null, null, null, null)
            : new DossierTick(
                line.GetProperty("state").GetString()!,
                Value.GetValue(line, "paperDate").Day,
                Value.GetValue(line, "validUntil").Day,
                null,
                null
            );

    /// <summary>The calendar with the dates that this step removes and sets.</summary>
    internal WorkingCalendar ApplyToCalendar(WorkingCalendar calendar)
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
    /// <summary>The command is refused: true, or the refusal's code, or a part of its message.</summary>
    public JsonElement? Refused { get; init; }

    /// <summary>The path of one of the refusal's errors.</summary>
    public string? ErrorAt { get; init; }

    /// <summary>The outcome that was taken.</summary>
    public string? Outcome { get; init; }

    /// <summary>Parts of the response's Vietnamese explanation.</summary>
    public JsonElement? Explains { get; init; }

    /// <summary>By step: a part of each warning that its untouched form shows.</summary>
    public ImmutableSortedDictionary<string, ImmutableArray<string>>? Warns { get; init; }

    /// <summary>Exactly the steps at which the case waits.</summary>
    public ImmutableArray<string>? WaitsAt { get; init; }

    /// <summary>By step: exactly the available outcomes.</summary>
    public ImmutableSortedDictionary<string, ImmutableArray<string>>? Offers { get; init; }

    /// <summary>The date for which the offers are evaluated.</summary>
    public DateOnly? OffersOn { get; init; }

    /// <summary>By step: the prefilled values.</summary>
    public ImmutableSortedDictionary<string, JsonElement>? Form { get; init; }

    /// <summary>The deadlines of steps or spans.</summary>
    public JsonElement? Deadline { get; init; }

    /// <summary>Steps and spans that have no open deadline.</summary>
    public ImmutableArray<string>? NoDeadline { get; init; }

    /// <summary>A deadline that ended late.</summary>
    public ExpectedLateness? Late { get; init; }

    /// <summary>Emails that are among those sent so far.</summary>
    public ImmutableArray<ExpectedMail>? Mails { get; init; }

    /// <summary>By date: the number of reminders.</summary>
    public ImmutableSortedDictionary<string, int>? MailsOn { get; init; }

    /// <summary>running, suspended, finished or withdrawn.</summary>
    public string? State { get; init; }

    /// <summary>The result of the case.</summary>
    public string? Result { get; init; }

    /// <summary>The latest papers with these codes.</summary>
    public JsonElement? Document { get; init; }

    /// <summary>By code: the state of a dossier line.</summary>
    public ImmutableSortedDictionary<string, string>? Dossier { get; init; }

    /// <summary>Properties of the subject's row in the register.</summary>
    public JsonElement? Register { get; init; }

    /// <summary>The subject's latest records.</summary>
    public ImmutableArray<ExpectedRecord>? Records { get; init; }

    /// <summary>The number of members in the cell.</summary>
    public int? Headcount { get; init; }

    /// <summary>The cell's eligible voters.</summary>
    public ExpectedBase? Base { get; init; }

    /// <summary>The result of the competence lookup.</summary>
    public ExpectedCompetence? Competence { get; init; }

    /// <summary>By step: how often it was completed.</summary>
    public ImmutableSortedDictionary<string, int>? Visits { get; init; }

    /// <summary>By step: the working days that its last visit took.</summary>
    public ImmutableSortedDictionary<string, int>? WorkingDaysAt { get; init; }

    /// <summary>The last step was entered after its event date, which does not make it overdue.</summary>
    public bool? LateEntry { get; init; }

    /// <summary>Parts of sentences in the case's history.</summary>
    public JsonElement? History { get; init; }

    /// <summary>The procedure of a case that the clock has opened since the last step.</summary>
    public string? Opened { get; init; }

    /// <summary>Rules that the case has used.</summary>
    public ImmutableArray<string>? RulesUsed { get; init; }

    /// <summary>Exactly the deadlines that a change of the calendar moves.</summary>
    public ImmutableArray<ExpectedMove>? Moves { get; init; }

    /// <summary>By step: values of its latest message to another system.</summary>
    public ImmutableSortedDictionary<string, ImmutableSortedDictionary<string, JsonElement>>? Sent { get; init; }
}

public sealed record ExpectedLateness(string Of, int WorkingDays);

/// <summary>
/// An email that must have been sent. "rung" is the reminder, given as its distance from the due date.
/// </summary>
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
