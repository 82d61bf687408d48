using System.Text.Json.Serialization;

namespace Procedures.Organisations;

/// <summary>The data that a change of posts, seats or organisations reads.</summary>
/// <param name="SeatsOf">returns the number of seats that an organisation's congress decided</param>
/// <param name="MembersOf">how many members belong to the organisation itself on a day</param>
public sealed record TreeContext(
    OrganisationDirectory Directory,
    DateOnly Today,
    Instant Now,
    Func<OrganisationId, int?> SeatsOf,
    Func<OrganisationId, DateOnly, int> MembersOf
)
{
    /// <summary>Creates a context with only the tree, for changes that are already decided.</summary>
    public static TreeContext Create(OrganisationDirectory directory, Instant now) =>
        new(directory, now.Day, now, _ => null, (_, _) => 0);
}

/// <summary>Organisations, posts and seats as they are after a change.</summary>
/// <param name="PeopleGoTo">the cell that gets everybody who is still on the lists of an organisation that ends</param>
public sealed record TreeChange(
    ImmutableArray<Organisation> Organisations,
    ImmutableArray<Position> Posts,
    ImmutableArray<BodyMember> Seats,
    OrganisationId? PeopleGoTo = null
)
{
    internal static TreeChange From(OrganisationDecision decision) =>
        new(decision.Organisations, decision.Posts, [], decision.PeopleGoTo);
}

/// <summary>A change of posts, seats or organisations, at the case's organisation where none is named.</summary>
public abstract record TreeEffect : RegisterEffect
{
    private protected TreeEffect() { }

    public OrganisationId? Organisation { get; init; }

    /// <summary>Returns why the change is impossible, or null if it is possible.</summary>
    public abstract Text? FindRefusal(TreeContext context);

    /// <summary>Returns the resulting change of the tree. It refuses nothing, because the checks were made before.</summary>
    public abstract TreeChange ComputeChange(TreeContext context);

    private protected OrganisationId Place =>
        Organisation ?? throw new InvalidOperationException($"{GetType().Name} does not specify an organisation.");
}

/// <summary>Somebody gets a post, or a seat in a body. The previous holder's term ends the day before.</summary>
/// <param name="Beyond">allows a seat beyond the number that the congress decided; only the level above may give it</param>
public sealed record PostGiven(
    [property: JsonRequired] DateOnly From,
    string? Role = null,
    string? Body = null,
    DateOnly? Until = null,
    string? Reason = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool Beyond = false
) : TreeEffect
{
    public string? PersonName { get; init; }

    /// <summary>The other holders of the post keep it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Beside { get; init; }

    public override Text? FindRefusal(TreeContext context)
    {
        if (Of is null)
            return new("Chưa chọn người nhận chức danh.", "Choose a person for the post.");
        if (Role is { } role)
            return context.Directory.Roles.IsKnown(role)
                ? null
                : new($"Không có chức danh “{role}”.", $"There is no post “{role}”.");
        if (Body is not { } body || !context.Directory.Bodies.IsKnown(body))
            return new($"Không có tập thể “{Body}”.", $"There is no body “{Body}”.");
        var seatHolders = context.Directory.Body(Place, body, From);
        return
            !Beyond
            && context.SeatsOf(Place) is { } seats
            && seatHolders.Length >= seats
            && seatHolders.All(member => member.Person != Of)
            ? new(
                $"Cấp ủy đã đủ {seats} người như đại hội quyết định.",
                $"The committee is full: its congress approved {Plural.Format(seats, "seat")}."
            )
            : null;
    }

    public override TreeChange ComputeChange(TreeContext context)
    {
        var person = Of!.Value;
        var directory = context.Directory;
        if (Role is null)
            return new(
                [],
                [],
                directory.Body(Place, Body!, From).Any(seat => seat.Person == person)
                    ? []
                    : [new BodyMember(Place, Body!, person, PersonName ?? "", From, Until)]
            );
        var held = directory.AllPostsAt(Place).Where(post => post.Role == Role && post.IsOpenAt(From)).ToArray();
        var ended = held.Where(post => !Beside && post.Person != person).Select(post => post.EndedBefore(From));
        return new(
            [],
            held.Any(post => post.Person == person && post.Covers(From))
                ? [.. ended]
                :
                [
                    .. ended,
                    new Position(
                        directory.AllPosts.Select(post => post.Id).DefaultIfEmpty().Max() + 1,
                        person,
                        PersonName ?? "",
                        Place,
                        Role,
                        From,
                        Until
                    ),
                ],
            []
        );
    }
}

/// <summary>Ends a post or a seat on the day before. If no post or body is given, ends all that the person holds there.</summary>
/// <param name="Everywhere">in all organisations; an administrator's post stays until somebody takes it over</param>
/// <param name="Outside">
/// with <paramref name="Everywhere"/>: only in organisations that do not contain this cell, so that a person who moves to the cell leaves
/// the former committees
/// </param>
public sealed record PostEnded(
    [property: JsonRequired] DateOnly From,
    string? Role = null,
    string? Body = null,
    string? Reason = null,
    bool Everywhere = false,
    OrganisationId? Outside = null
) : TreeEffect
{
    public override Text? FindRefusal(TreeContext context) =>
        Of is null && (Role is null || Everywhere)
            ? new("Chưa chọn người thôi giữ chức danh.", "Choose the person who is leaving the post.")
            : null;

    public override TreeChange ComputeChange(TreeContext context)
    {
        var posts = Everywhere
            ? context.Directory.AllPostsOf(Of!.Value).Where(post => post.Role != Roles.Administrator)
            : context.Directory.AllPostsAt(Place);
        var seats = Everywhere ? context.Directory.AllSeats : context.Directory.SeatsAt(Place);
        return new(
            [],
            [
                .. posts
                    .Where(post =>
                        (Of is null || post.Person == Of)
                        && IsLeaving(post.Organisation, context)
                        && (Role is null ? Body is null : post.Role == Role)
                        && post.IsOpenAt(From)
                    )
                    .Select(post => post.EndedBefore(From)),
            ],
            Of is null || Role is not null
                ? []
                :
                [
                    .. seats
                        .Where(seat =>
                            seat.Person == Of
                            && IsLeaving(seat.Organisation, context)
                            && (Body is null || seat.Body == Body)
                            && seat.IsOpenAt(From)
                        )
                        .Select(seat => seat.EndedBefore(From)),
                ]
        );
    }

    private bool IsLeaving(OrganisationId organisation, TreeContext context) =>
        Outside is not { } cell
        || context.Directory.Find(cell) is null
        || !context.Directory.IsWithin(cell, organisation, context.Today);
}

/// <summary>Somebody on a roster.</summary>
public sealed record Elected(PersonId Member, string Name = "");

/// <summary>
/// Sets the whole roster of a body from a given date. The seats of people not on it end the day before. People who stay keep their first day.
/// </summary>
public sealed record SeatsSet(
    [property: JsonRequired] string Body,
    [property: JsonRequired] DateOnly From,
    ImmutableArray<Elected> Rows = default
) : TreeEffect
{
    /// <summary>
    /// A keyword that replaces the rows, or the holder of a post. It means: as it was before the last election.
    /// </summary>
    public const string Former = "former";

    public override Text? FindRefusal(TreeContext context) =>
        context.Directory.Bodies.IsKnown(Body)
            ? null
            : new($"Không có tập thể “{Body}”.", $"There is no body “{Body}”.");

    public override TreeChange ComputeChange(TreeContext context)
    {
        ImmutableArray<Elected> roster = Rows.IsDefault ? [] : [.. Rows.DistinctBy(seat => seat.Member)];
        var open = context.Directory.SeatsAt(Place).Where(seat => seat.Body == Body && seat.IsOpenAt(From)).ToArray();
        // a seat that was entered with the last day of its term goes on if its holder is elected again
        var renewed = open.Where(seat =>
            seat.Covers(From) && seat.To >= context.Today && roster.Any(elected => elected.Member == seat.Person)
        );
        return new(
            [],
            [],
            [
                .. renewed.Select(seat => seat with { To = null }),
                .. open.Where(seat => roster.All(elected => elected.Member != seat.Person) || seat.From > From)
                    .Select(seat => seat.EndedBefore(From)),
                .. roster
                    .Where(elected => !open.Any(seat => seat.Person == elected.Member && seat.Covers(From)))
                    .Select(elected => new BodyMember(Place, Body, elected.Member, elected.Name, From)),
            ]
        );
    }

    /// <summary>Returns the roster from before the last election.</summary>
    /// <param name="electedOn">the day of the last congress, needed because re-elected members keep their first day; null: not recorded</param>
    internal static ImmutableArray<Elected> RosterBefore(
        OrganisationDirectory directory,
        OrganisationId organisation,
        string body,
        DateOnly on,
        DateOnly? electedOn
    )
    {
        var currentSeats = directory.Body(organisation, body, on);
        var since = electedOn ?? (currentSeats.IsEmpty ? (DateOnly?)null : currentSeats.Max(seat => seat.From));
        return since is { } day
            ?
            [
                .. directory
                    .Body(organisation, body, day.AddDays(-1))
                    .Select(seat => new Elected(seat.Person, seat.Name)),
            ]
            : [];
    }
}
