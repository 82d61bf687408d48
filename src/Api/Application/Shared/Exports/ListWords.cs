using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Shared.Exports;

/// <summary>Texts that several lists share.</summary>
internal static class ListWords
{
    /// <summary>Returns the name of the list's organisation: the requested one, or else the highest in which the viewer has a post.</summary>
    public static Text? OwnerName(ViewContext context, int? requested, string parameter = "organisation")
    {
        var organisation = QueryValues.Organisation(parameter, requested, context.Organisations)
            ?? context.Viewer.Posts.MinBy(post => post.Path.Length)?.Organisation;
        return organisation is { } at && context.Organisations.Find(at) is not null
            ? context.Organisations.LabelOf(at)
            : null;
    }

    /// <summary>Builds a text in both languages, because the audit log keeps the Vietnamese one whatever the viewer's language.</summary>
    public static Text InBothLanguages(this ViewContext context, Func<ViewContext, string> write) =>
        new(
            write(context with { Language = Language.Vietnamese }),
            write(context with { Language = Language.English })
        );

    /// <summary>Names the assignees for a list of work: "bí thư chi bộ Trần Thị Bình". Several are separated by semicolons.</summary>
    public static string AssigneeNames(IEnumerable<AssigneeView> assignees) =>
        string.Join(
            "; ",
            assignees.Select(assignee =>
                assignee.Post.Length == 0 ? assignee.Name : $"{assignee.Post.LowerFirst()} {assignee.Name}"
            )
        );
}
