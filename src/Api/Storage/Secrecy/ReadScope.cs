using System.Collections.Immutable;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Secrecy;

/// <summary>
/// Whose eyes a read has. Every read of cases goes through it: his units and below, and the cases in which he has or had work. A class C case or step
/// does not exist for anybody outside its circle: not in lists, counts, search, deadlines or the outbox, not for administrators either.
/// </summary>
/// <param name="UnitPaths">ways of the organisations whose work he sees: "/1/12/"; "/" for the whole province</param>
public sealed record ReadScope(PersonId Person, ImmutableArray<string> UnitPaths, bool Administrator)
{
    /// <summary>For the host's own jobs, which show nothing to anybody.</summary>
    public static readonly ReadScope ForSystem = new(default, [OrganisationDirectory.Everywhere], Administrator: true)
    {
        IsHost = true,
    };

    internal bool IsHost { get; init; }

    /// <summary>Posts that he held and holds no more. Work that came to him through one tells him nothing any longer, whatever he did in it.</summary>
    public ImmutableArray<(string Role, OrganisationId Organisation)> Lost { get; init; } = [];

    /// <summary>What only a circle may know is not there, even where he is in it: for lists that leave the house.</summary>
    public bool IsOpenOnly { get; init; }

    /// <summary>When he looks: whoever knows a case for a time knows it to the minute. Without it he knows none by a drawn circle.</summary>
    public Instant Now { get; init; }

    /// <summary>Where he holds an inspection post: the closed need-to-know cases of these organisations are his to read.</summary>
    public ImmutableArray<OrganisationId> Inspects { get; init; } = [];

    /// <summary>Where he belongs to the organisation board: the personnel cases of these organisations are his to read.</summary>
    public ImmutableArray<OrganisationId> Keeps { get; init; } = [];

    public static ReadScope Of(PersonId person, OrganisationDirectory directory, DateOnly today)
    {
        var posts = directory.PostsOf(person, today).ToArray();
        return new(
            person,
            [.. posts.Select(post => directory.ReachAt(post.Organisation, today)).Distinct()],
            posts.Any(post => post.Role == Roles.Administrator)
        )
        {
            Lost = LostBy(person, directory, today),
            Now = EndOf(today),
            Keeps = [.. posts.Where(post => Roles.IsOfBoard(post.Role)).Select(post => post.Organisation).Distinct()],
            Inspects =
            [
                .. posts
                    .Where(post => directory.Roles.IsInspection(post.Role))
                    .Select(post => post.Organisation)
                    .Distinct(),
            ],
        };
    }

    /// <summary>The last moment of a day, for who is asked about the day alone.</summary>
    public static Instant EndOf(DateOnly day) => new(Instant.StartOf(day.AddDays(1)).Milliseconds - 1);

    /// <summary>Whether a row of a circle is his.</summary>
    internal bool Is(Knower row) =>
        row.KnowsAt(Now)
        && (
            row.Person is { } person
                ? person == Person && !Lost.Contains((row.Role, row.Organisation))
                : (row.As == Knower.Keeps ? Keeps : Inspects).Contains(row.Organisation)
        );

    public static ImmutableArray<(string Role, OrganisationId Organisation)> LostBy(
        PersonId person,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        var all = directory.AllPostsOf(person);
        return
        [
            .. all.Where(post =>
                    post.To < today
                    && !all.Any(held =>
                        held.Covers(today) && (held.Role, held.Organisation) == (post.Role, post.Organisation)
                    )
                )
                .Select(post => (post.Role, post.Organisation))
                .Distinct(),
        ];
    }

    /// <summary>Whether he may know of a step of this class in a case there.</summary>
    /// <param name="own">the highest class of his own work in the case; null when he has none</param>
    internal bool Knows(Confidentiality step, string unitPath, Confidentiality? own) =>
        IsHost || (step.IsNeedToKnow() ? own.IsNeedToKnow() : own is not null || Covers(unitPath));

    internal bool SeesEverywhere => UnitPaths.Contains(OrganisationDirectory.Everywhere);

    public bool Covers(string unitPath) => UnitPaths.Any(path => unitPath.StartsWith(path, StringComparison.Ordinal));
}
