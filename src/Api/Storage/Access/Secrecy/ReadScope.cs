using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Access.Secrecy;

/// <summary>
/// What one reader may see. Every read of cases goes through it. It covers the reader's units and those below, and the cases in which the
/// reader has or had work. A restricted case or step is visible only to the people with access. For everybody else,
/// even administrators, it is in no list, count, search, deadline or outbox.
/// </summary>
/// <param name="UnitPaths">paths of the organisations whose work the reader sees: "/1/12/"; "/" for the whole province</param>
public sealed record ReadScope(PersonId Person, ImmutableArray<string> UnitPaths, bool Administrator)
{
    /// <summary>For the host's own jobs, which show nothing to anybody.</summary>
    public static readonly ReadScope ForSystem = new(default, [OrganisationDirectory.Everywhere], Administrator: true)
    {
        IsSystem = true,
    };

    internal bool IsSystem { get; init; }

    /// <summary>
    /// Posts that the reader no longer holds. Work that came through such a post gives no access, whatever the reader did in it.
    /// </summary>
    public ImmutableArray<(string Role, OrganisationId Organisation)> LostPosts { get; init; } = [];

    /// <summary>The request in which the reading happens. Null in background work.</summary>
    public ReaderVisit? Visit { get; init; }

    /// <summary>Hides restricted data even from a reader with access. It is for lists that leave the office, and for unconfirmed accounts.</summary>
    public bool HidesRestricted { get; init; }

    /// <summary>The reader's account is not confirmed, so the reader may not see sanctions.</summary>
    public bool IsUnconfirmed { get; init; }

    /// <summary>
    /// The moment at which time-limited access is checked. <see cref="Create"/> sets the end of the day, and callers with a clock
    /// replace that with the exact time. If this is unset, a case's list of people with access admits nobody.
    /// </summary>
    public Instant Now { get; init; }

    /// <summary>The organisations where the reader holds an inspection post. The reader may read their closed restricted cases.</summary>
    public ImmutableArray<OrganisationId> InspectionUnits { get; init; } = [];

    /// <summary>The organisations where the reader works in the organisation board (the personnel department), and so may read personnel cases.</summary>
    public ImmutableArray<OrganisationId> BoardUnits { get; init; } = [];

    public static ReadScope Create(PersonId person, OrganisationDirectory directory, DateOnly today)
    {
        var posts = directory.PostsOf(person, today).ToArray();
        return new(
            person,
            [.. posts.Select(post => directory.PathPrefixAt(post.Organisation, today)).Distinct()],
            posts.Any(post => post.Role == Roles.Administrator)
        )
        {
            LostPosts = directory.LostPostsOf(person, today),
            Now = EndOf(today),
            BoardUnits =
            [
                .. posts.Where(post => Roles.IsOfBoard(post.Role)).Select(post => post.Organisation).Distinct(),
            ],
            InspectionUnits =
            [
                .. posts
                    .Where(post => directory.Roles.IsInspection(post.Role))
                    .Select(post => post.Organisation)
                    .Distinct(),
            ],
        };
    }

    /// <summary>Returns the last moment of a day, for checks that know only the day.</summary>
    public static Instant EndOf(DateOnly day) => new(Instant.StartOf(day.AddDays(1)).Milliseconds - 1);

    /// <summary>Checks whether a row of a case's access list admits the reader: by name, or through a personnel or inspection post.</summary>
    internal bool Matches(AccessGrant row) =>
        !HidesRestricted
        && row.GrantsAccessAt(Now)
        && (
            row.Person is { } person
                ? person == Person && !LostPosts.Contains((row.Role, row.Organisation))
                : (row.As == AccessGrant.Keeps ? BoardUnits : InspectionUnits).Contains(row.Organisation)
        );

    /// <summary>Checks whether the reader may know of a step of this class in a case at this path.</summary>
    /// <param name="classOfWork">the highest class of the reader's own work in the case; null if there is none</param>
    internal bool CanSeeStep(Confidentiality step, string unitPath, Confidentiality? classOfWork) =>
        IsSystem
        || (
            step.IsNeedToKnow()
                ? classOfWork.IsNeedToKnow() && !HidesRestricted
                : classOfWork is not null || Covers(unitPath)
        );

    internal bool SeesEverywhere => UnitPaths.Contains(OrganisationDirectory.Everywhere);

    /// <summary>Which sanctions of a cell's members, or of an organisation, the reader may know.</summary>
    public SanctionVisibility SanctionsAt(OrganisationId place, OrganisationDirectory directory, DateOnly today) =>
        IsUnconfirmed ? SanctionVisibility.Nothing : SanctionRights.GetVisibility(place, Person, directory, today);

    public bool Covers(string unitPath) => UnitPaths.Any(path => unitPath.StartsWith(path, StringComparison.Ordinal));
}
