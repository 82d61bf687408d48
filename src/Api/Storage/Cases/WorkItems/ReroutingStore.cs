using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Timers;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Cases.WorkItems;

/// <summary>A change that waits for open work to be routed again.</summary>
public sealed record PendingRerouting(long Id, RoutingChange Change);

/// <summary>
/// Changes of posts, absences and the tree for which open work is not re-routed yet. A row is written with the change and deleted after the
/// re-routing. If a host crashes in between, the next one finds the row.
/// </summary>
[Singleton]
public sealed class ReroutingStore(IDatabase database)
{
    private const string IsCurrentAssignee = "box in ('mine', 'queue', 'taken')";
    private const string OpenBelow =
        "c.unit_path >= $1:text and c.unit_path < $2:text and c.status in ('running', 'suspended')";

    private static readonly Statement Add = new(
        "insert into reroutings (kind, organisation, people, reason) values ($1:text, $2:int, $3:text, $4:text)"
    );
    private static readonly Statement Read = new(
        "select id, kind, organisation, people, reason from reroutings order by id limit $1:int"
    );
    private static readonly Statement Remove = new("delete from reroutings where id = $1:long");
    private static readonly Statement OfPerson = new(
        $"select distinct case_id from work_item_assignees where person = $1:int and {IsCurrentAssignee}"
    );
    private static readonly Statement OfPersonThrough = new(
        $"select distinct case_id from work_item_assignees where person = $1:int and {IsCurrentAssignee} and organisation = $2:int"
    );
    private static readonly Statement NeedingStandIn = new(
        $"""
        select distinct c.id from {CaseRows.ForSystem} c join work_item_assignees a on a.case_id = c.id
        where {OpenBelow} and a.{IsCurrentAssignee}
            and (a.how = 'on-behalf' or not exists (select 1 from accounts k where k.person = a.person and k.enabled))
        """
    );
    private static readonly Statement Open = new($"select c.id from {CaseRows.ForSystem} c where {OpenBelow}");

    // restricted work goes up to the next level when its post has nobody, and it must come back
    private static readonly Statement Restricted = new(
        $"select c.id from {CaseRows.ForSystem} c where {OpenBelow} and not c.{ByClass.Unrestricted}"
    );
    private static readonly Statement AboutPerson = new(
        $"select id from {CaseRows.ForSystem} where subject_person in ($1:int, $2:int) and status in ('running', 'suspended')"
    );
    private static readonly Statement EverAboutPerson = new(
        $"select id from {CaseRows.ForSystem} where subject_person in ($1:int, $2:int)"
    );

    // a case about an organisation may be named after a unit below it, or after the members on its list
    private const string AboutOrganisationAt = "unit_path = $1:text and subject_kind = 'organisation'";
    private static readonly Statement OpenAboutOrganisation = new(
        $"select id from {CaseRows.ForSystem} where {AboutOrganisationAt} and status in ('running', 'suspended')"
    );
    private static readonly Statement NamedAfter = new(
        $"select id from {CaseRows.ForSystem} where {AboutOrganisationAt} and subject_name like '%' || $2:text || '%'"
    );
    private static readonly Statement CellOf = new("select cell from persons where id = $1:int");

    /// <summary>Returns the call to write together with the change.</summary>
    public static Call BuildAddCall(RoutingChange change) =>
        Add.With(
            change.Kind.ToString().ToLowerInvariant(),
            change.Organisation,
            string.Join(',', change.People.Select(person => person.Value.ToString(CultureInfo.InvariantCulture))),
            change.Reason.Vi
        );

    /// <summary>The oldest first.</summary>
    public async Task<ImmutableArray<PendingRerouting>> PendingAsync(int limit, CancellationToken cancel) =>
        [
            .. await database.ListAsync(
                Read.With(limit),
                row => new PendingRerouting(
                    row.Long(0),
                    new RoutingChange(
                        Enum.Parse<RoutingChangeKind>(row.Text(1), ignoreCase: true),
                        row.OrganisationOrNull(2),
                        [
                            .. row.Text(3)
                                .Split(',', StringSplitOptions.RemoveEmptyEntries)
                                .Select(id => new PersonId(int.Parse(id, CultureInfo.InvariantCulture))),
                        ],
                        new Text(row.Text(4))
                    )
                ),
                cancel
            ),
        ];

    public Task RemoveAsync(IEnumerable<PendingRerouting> done, CancellationToken cancel) =>
        database.WriteAsync([.. done.Select(rerouting => Remove.With(rerouting.Id))], cancel);

    /// <summary>Returns the open cases whose work the change may affect. The engine decides whether it does.</summary>
    public async Task<HashSet<CaseId>> FindAffectedCasesAsync(
        RoutingChange change,
        OrganisationDirectory directory,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var cases = new HashSet<CaseId>();
        Query CollectCases(Call call) => new(call, row => cases.Add(row.Case(0)));
        var queries = new List<Query>();
        switch (change.Kind)
        {
            case RoutingChangeKind.Place or RoutingChangeKind.Roll:
                queries.Add(CollectCases(Below(Open, change.Organisation!.Value)));
                break;
            case RoutingChangeKind.Posts:
                queries.AddRange(
                    change.People.Select(person => CollectCases(OfPersonThrough.With(person, change.Organisation)))
                );
                queries.Add(CollectCases(Below(NeedingStandIn, change.Organisation!.Value)));
                queries.Add(CollectCases(Below(Restricted, change.Organisation!.Value)));
                break;
            case RoutingChangeKind.Member:
                queries.AddRange(
                    change.People.Select(person => CollectCases(AboutPerson.With(person, Concealed.Alias(person))))
                );
                break;
            case RoutingChangeKind.Life or RoutingChangeKind.Joined:
                queries.Add(CollectCases(EverAboutPerson.With(change.People[0], Concealed.Alias(change.People[0]))));
                break;
            case RoutingChangeKind.Details:
                queries.AddRange(
                    (await BuildFindCopiesCallsAsync(change, directory, today, cancel)).Select(CollectCases)
                );
                break;
            case RoutingChangeKind.Presence:
                queries.AddRange(change.People.Select(person => CollectCases(OfPerson.With(person))));
                // a case can name only members of its own cell
                var cells = new HashSet<OrganisationId>();
                await database.ReadAsync(
                    cancel,
                    [
                        .. change.People.Select(person => new Query(CellOf.With(person), row =>
                            cells.Add(row.Organisation(0))
                        )),
                    ]
                );
                queries.AddRange(
                    cells
                        .Where(cell =>
                            directory.Find(cell) is { } found
                            && OrganisationTypes.IsCell(directory.TypeAt(found.Id, today))
                        )
                        .Select(cell => CollectCases(Below(Open, cell)))
                );
                break;
        }
        await database.ReadAsync(cancel, [.. queries]);
        return cases;

        Call Below(Statement statement, OrganisationId organisation)
        {
            var path = directory.Find(organisation) is null ? "/" : directory.PathAt(organisation, today);
            return statement.With(path, UnitPaths.EndOf(path));
        }
    }

    /// <summary>The calls that find the cases with a copy of a person's details or of an organisation's name.</summary>
    private async Task<List<Call>> BuildFindCopiesCallsAsync(
        RoutingChange change,
        OrganisationDirectory directory,
        DateOnly today,
        CancellationToken cancel
    )
    {
        List<Call> calls = [.. change.People.Select(person => EverAboutPerson.With(person, Concealed.Alias(person)))];
        var place = change.Organisation
            ?? await database.OneAsync(CellOf.With(change.People[0]), row => row.Organisation(0), cancel);
        if (directory.Find(place) is null)
            return calls;
        if (change.Organisation is not null)
            calls.Add(OpenAboutOrganisation.With(directory.PathAt(place, today)));
        foreach (var unit in directory.AncestorsAt(place, today).Prepend(place))
            calls.Add(NamedAfter.With(directory.PathAt(unit, today), change.Reason.Vi));
        return calls;
    }

    /// <summary>Writes the changes of a day and moves the schedule on, both or neither; false when another host was first.</summary>
    public Task<bool> AddDayAsync(
        string schedule,
        Instant due,
        Instant next,
        IEnumerable<RoutingChange> changes,
        CancellationToken cancel
    ) =>
        database.RunAsync(
            async transaction =>
            {
                await transaction.TakeNumbersAsync(schedule, 0, 1);
                var storedDue = await transaction.OneAsync<Instant?>(ScheduleStore.Read.With(schedule), row =>
                    row.Instant(0)
                );
                if (storedDue != due)
                    return false;
                await transaction.CommitAsync([
                    ScheduleStore.Move.With(schedule, due, next),
                    .. changes.Select(BuildAddCall),
                ]);
                return true;
            },
            alone: true,
            cancel
        );
}
