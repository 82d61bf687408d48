using Procedures.Api.Application.Viewing;

namespace Procedures.Api.Application.Exports;

/// <summary>What several lists say of themselves alike.</summary>
internal static class ListWords
{
    /// <summary>Whose list it is: the organisation that is asked for, else the highest in which he has a post.</summary>
    public static Text? OfWhom(ViewContext context, int? asked)
    {
        var organisation = asked is { } id
            ? new OrganisationId(id)
            : context.Viewer.Posts.MinBy(post => post.Path.Length)?.Organisation;
        return organisation is { } at && context.Organisations.Find(at) is not null
            ? new(context.Organisations.NameOf(at), context.Organisations.NameOf(at, true))
            : null;
    }

    /// <summary>The same words in both languages: the protocol keeps the Vietnamese ones, whoever took the list.</summary>
    public static Text Both(this ViewContext context, Func<ViewContext, string> words) =>
        new(
            words(context with { Language = Language.Vietnamese }),
            words(context with { Language = Language.English })
        );

    /// <summary>"bí thư chi bộ Trần Thị Bình", as lists of work name who has it; several follow each other.</summary>
    public static string Holders(IEnumerable<AssigneeView> assignees) =>
        string.Join(
            "; ",
            assignees.Select(assignee =>
                assignee.Post.Length == 0
                    ? assignee.Name
                    : $"{char.ToLowerInvariant(assignee.Post[0])}{assignee.Post[1..]} {assignee.Name}"
            )
        );
}
