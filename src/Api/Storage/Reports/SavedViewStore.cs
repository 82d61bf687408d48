using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Reports;

/// <summary>A view of a report that somebody has saved.</summary>
/// <param name="Query">the parameters of its page</param>
public sealed record SavedView(string Id, PersonId Owner, string Name, IReadOnlyDictionary<string, string> Query)
{
    public ViewSharing? Sharing { get; init; }

    /// <summary>
    /// Where the owner shows it: on the dashboard, in the brief. This is the default for other readers.
    /// </summary>
    public ViewPlaces Places { get; init; }

    /// <summary>Where the current reader shows it; null if they have not chosen.</summary>
    public ViewPlaces? ChosenPlaces { get; init; }
}

/// <summary>The holders of a post in an organisation and below it.</summary>
public sealed record ViewSharing(string Role, OrganisationId Within);

public readonly record struct ViewPlaces(bool OnDashboard, bool InBrief);

/// <summary>Keeps saved views. Their names and filters are encrypted, because they may name a person.</summary>
[Singleton]
public sealed class SavedViewStore(IDatabase database)
{
    private static readonly Statement Read = new(
        """
        select v.id, v.owner, v.content, v.shared_role, v.shared_within, v.on_dashboard, v.in_brief,
            c.on_dashboard, c.in_brief
        from saved_views v left join saved_view_choices c on c.view_id = v.id and c.person = $1:int
        where v.owner = $1 or v.shared_role is not null order by v.saved_at, v.id
        """
    );
    private static readonly Statement Add = new(
        """
        insert into saved_views (id, content, shared_role, shared_within, on_dashboard, in_brief, owner, saved_at)
        select $1:text, $2:text, $3:text, $4:int, $5:flag, $6:flag, $7:int, $8:long
        where (select count(*) from saved_views where owner = $7) < $9:int
        """
    );
    private static readonly Statement Change = new(
        """
        update saved_views set content = $2:text, shared_role = $3:text, shared_within = $4:int, on_dashboard = $5:flag, in_brief = $6:flag
        where id = $1:text
        """
    );
    private static readonly Statement PutChoice = new(
        """
        insert into saved_view_choices (view_id, person, on_dashboard, in_brief)
        select id, $2:int, $3:flag, $4:flag from saved_views where id = $1:text
        on conflict (view_id, person) do update set on_dashboard = $3, in_brief = $4
        """
    );
    private static readonly Statement Delete = new("delete from saved_views where id = $1:text");
    private static readonly Statement DeleteChoices = new("delete from saved_view_choices where view_id = $1:text");

    private sealed record Content(string Name, IReadOnlyDictionary<string, string> Query);

    /// <summary>Returns a person's own views and those that are shared with them, the oldest first.</summary>
    public async Task<List<SavedView>> ListAsync(
        PersonId person,
        Func<ViewSharing, bool> includesPerson,
        CancellationToken cancel
    )
    {
        var views = new List<SavedView>();
        await database.ReadAsync(cancel, new Query(Read.With(person), AddIfReadable));
        return views;

        void AddIfReadable(Row row)
        {
            var sharing = row.TextOrNull(3) is { } role ? new ViewSharing(role, row.Organisation(4)) : null;
            if (row.Person(1) == person || includesPerson(sharing!))
                views.Add(ViewOf(row, sharing));
        }
    }

    /// <returns>false if its owner has that many views already</returns>
    public Task<bool> TryAddAsync(SavedView view, int maxViews, Instant now, CancellationToken cancel) =>
        database.RunAsync(
            async transaction =>
            {
                // two saves must not both count the same views
                await AuditLog.LockAsync(transaction);
                var added = await transaction.WriteAsync([Add.With([.. ColumnsOf(view), view.Owner, now, maxViews])]);
                await transaction.CommitAsync([]);
                return added[0] == 1;
            },
            alone: true,
            cancel
        );

    /// <returns>false if it has been deleted</returns>
    public async Task<bool> TryChangeAsync(SavedView view, CancellationToken cancel) =>
        (await database.WriteAsync([Change.With(ColumnsOf(view))], cancel))[0] == 1;

    public Task ChooseAsync(string id, PersonId person, ViewPlaces places, CancellationToken cancel) =>
        database.WriteAsync([PutChoice.With(id, person, places.OnDashboard, places.InBrief)], cancel);

    public Task DeleteAsync(string id, CancellationToken cancel) =>
        database.WriteAsync([Delete.With(id), DeleteChoices.With(id)], cancel);

    private static object?[] ColumnsOf(SavedView view) =>
        [
            view.Id,
            Concealed.Text(JsonSerializer.Serialize(new Content(view.Name, view.Query))),
            view.Sharing?.Role,
            view.Sharing?.Within,
            view.Places.OnDashboard,
            view.Places.InBrief,
        ];

    private static SavedView ViewOf(Row row, ViewSharing? sharing)
    {
        var content = JsonSerializer.Deserialize<Content>(row.DecryptedText(2))!;
        return new(row.Text(0), row.Person(1), content.Name, content.Query)
        {
            Sharing = sharing,
            Places = new(row.Flag(5), row.Flag(6)),
            ChosenPlaces = row.IsNull(7) ? null : new(row.Flag(7), row.Flag(8)),
        };
    }
}
