using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Cases.WorkItems;

/// <summary>
/// A statement about one person's work: $1 is the person, and $2 is <see cref="InboxStore.LostPostsOf"/>. Almost nobody
/// has lost a post. For a person without lost posts, that condition becomes a constant, so that the database drops the
/// conditions on lost posts from its plan.
/// </summary>
/// <param name="others">the parameters from $3 on</param>
internal sealed class OwnWorkStatement(string sql, params Column[] others)
{
    public const string NothingLost = "$2 = ''";

    private readonly Statement withLostPosts = new(sql, [Column.Int, Column.Str, .. others]);
    private readonly Statement withoutLostPosts = new(
        sql.Replace(NothingLost, "1 = 1", StringComparison.Ordinal),
        [Column.Int, Column.Str, .. others]
    )
    {
        KeepsPlan = true,
    };

    public Call With(ReadScope scope, params object?[] values)
    {
        var lost = InboxStore.LostPostsOf(scope);
        return (lost.Length == 0 ? withoutLostPosts : withLostPosts).With([scope.Person, lost, .. values]);
    }
}
