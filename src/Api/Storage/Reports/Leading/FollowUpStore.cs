using System.Text.Json.Serialization;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Reports.Leading;

/// <summary>The kinds of reply that a leader can ask for.</summary>
[JsonConverter(typeof(EnumIdConverter<FollowUpReply>))]
public enum FollowUpReply
{
    Nothing,
    Reason,
    NewDay,
}

/// <summary>A figure of a unit, as it was when a leader followed it up.</summary>
/// <param name="Words">in Vietnamese: "Đảng bộ xã A: 12/19 chi bộ chưa họp từ tháng 10/2026"</param>
/// <param name="Address">the page that shows it as it is today</param>
public sealed record FollowedUpFigure(int Unit, string Words, string Address)
{
    /// <summary>Follow-ups that were sent up to format 26 may name these pages, which no longer exist.</summary>
    private static readonly string[] FormerPages = ["/units/", "/late", "/figures/forms"];

    /// <summary>The unit's dashboard shows what a former page showed.</summary>
    public FollowedUpFigure WithCurrentAddress() =>
        FormerPages.Any(page => Address.StartsWith(page, StringComparison.Ordinal))
            ? this with
            {
                Address = $"/?unit={Unit}",
            }
            : this;
}

/// <summary>A leader's follow-up. The API and the tables call it an urging.</summary>
/// <param name="Person">who was followed up</param>
/// <param name="Asks">the reply that is required</param>
public sealed record FollowUp(PersonId Person, DateOnly Day, string LeaderName, FollowUpReply Asks, string Message)
{
    /// <summary>
    /// The figures that it is about, all of the same unit. Empty if the follow-up is about overdue work.
    /// </summary>
    public IReadOnlyList<FollowedUpFigure> Figures { get; init; } = [];

    public string? Answer { get; init; }

    /// <summary>When the assignee promises to finish. The deadline stays as it is.</summary>
    public DateOnly? PromisedDay { get; init; }

    public bool IsAnswered => Answer is not null || PromisedDay is not null;
}

/// <summary>Who was followed up about which deadlines, and what they answered.</summary>
[Singleton]
public sealed class FollowUpStore(IDatabase database)
{
    internal const string Columns =
        "u.person, u.day, u.leader_name, u.asks, u.message, u.answer, u.promised_day, u.figures";
    private const string WithWork = "urgings u join urged_work k on k.person = u.person and k.day = u.day";

    private static readonly ManyStatement ReadOfCases = new(
        $"select {Columns}, k.case_id, k.deadline from {WithWork} where k.case_id in ($keys:case) order by u.day desc, u.person"
    );

    private static readonly Statement ReadOpen = new(
        $"""
        select distinct {Columns} from {WithWork}
        where u.person = $1:int and exists (select 1 from deadlines d where d.case_id = k.case_id and d.deadline = k.deadline)
        union all
        select {Columns} from urgings u where u.person = $1 and u.figures is not null
        order by 2 desc
        """
    );

    private static readonly ManyStatement ReadFollowedUp = new(
        "select person from urgings where day = $1:day and person in ($keys:int)"
    );

    private static readonly Statement Insert = new(
        "insert into urgings (person, day, leader_name, asks, message, figures) values ($1:int, $2:day, $3:text, $4:text, $5:text, $6:text)"
    );

    private static readonly Statement InsertWork = new(
        "insert into urged_work (person, day, case_id, deadline) values ($1:int, $2:day, $3:case, $4:int)"
    );

    private static readonly Statement SetAnswer = new(
        "update urgings set answer = $3:text, promised_day = $4:day where person = $1:int and day = $2:day"
    );

    /// <summary>Returns the follow-ups about these items, by case and deadline, the latest first.</summary>
    public async Task<ILookup<(CaseId, int), FollowUp>> ListAsync(IEnumerable<OverdueItem> items)
    {
        var found = new List<((CaseId, int) Key, FollowUp Urging)>();
        var queries = ReadOfCases.BuildQueries(items.Select(item => item.Case.Id), row =>
            found.Add(((row.Case(8), row.Int(9)), Read(row)))
        );
        await database.ReadAllAsync(queries);
        return found.ToLookup(pair => pair.Key, pair => pair.Urging);
    }

    /// <summary>A person's follow-ups about figures, and those whose deadlines have not all ended, the latest first.</summary>
    public Task<List<FollowUp>> OpenAsync(PersonId person) => database.ListAsync(ReadOpen.With(person), Read);

    /// <summary>Those of these people who were followed up on the day.</summary>
    public async Task<HashSet<PersonId>> FollowedUpOnAsync(
        DateOnly day,
        IEnumerable<PersonId> people,
        ITransaction? transaction = null
    )
    {
        var followedUp = new HashSet<PersonId>();
        Query[] queries = [.. ReadFollowedUp.BuildQueries(people, row => followedUp.Add(row.Person(0)), day)];
        if (queries.Length > 0)
            await (transaction?.ReadAsync(queries) ?? database.ReadAsync(default, queries));
        return followedUp;
    }

    public static IEnumerable<Call> BuildAddCalls(FollowUp followUp, IEnumerable<OverdueItem> items) =>
        [
            Insert.With(
                followUp.Person,
                followUp.Day,
                followUp.LeaderName,
                followUp.Asks,
                followUp.Message,
                FiguresJson(followUp)
            ),
            .. items.Select(item => InsertWork.With(followUp.Person, followUp.Day, item.Case.Id, item.Deadline)),
        ];

    public static Call BuildAnswerCall(FollowUp followUp) =>
        SetAnswer.With(followUp.Person, followUp.Day, followUp.Answer, followUp.PromisedDay);

    internal static FollowUp Read(Row row) =>
        new(row.Person(0), row.Day(1), row.Text(2), row.Enum<FollowUpReply>(3), row.Text(4))
        {
            Answer = row.TextOrNull(5),
            PromisedDay = row.DayOrNull(6),
            Figures = row.TextOrNull(7) is { } json
                ?
                [
                    .. JsonSerializer
                        .Deserialize<FollowedUpFigure[]>(json)!
                        .Select(figure => figure.WithCurrentAddress()),
                ]
                : [],
        };

    private static string? FiguresJson(FollowUp followUp) =>
        followUp.Figures.Count == 0 ? null : JsonSerializer.Serialize(followUp.Figures);
}
