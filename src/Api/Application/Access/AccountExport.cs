using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Access;

/// <summary>Exports the accounts and their posts as a workbook, for administrators.</summary>
[Singleton]
internal sealed class AccountExport(UserQueries users) : IListExport
{
    public string Id => "users";
    public Text RowNoun { get; } = new("người dùng", "users");

    public ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        if (!viewer.Administrator)
            return new((ExportTable?)null);

        var query = new UserQuery(filter[ListFilter.SearchParameter], filter["state"]);
        return new(
            new ExportTable(
                null,
                [
                    new(language.Say("Tên đăng nhập", "Username"), 20),
                    new(language.Say("Họ và tên", "Name"), 30),
                    new(language.Say("Tình trạng", "Status"), 22),
                    new(language.Say("Chi bộ", "Cell"), 32),
                    new(language.Say("Chức danh đang giữ", "Posts held"), 80),
                ],
                Paged
                    .AllAsync(
                        async cursor => await users.SearchAsync(viewer, query with { Cursor = cursor }, language),
                        cancel
                    )
                    .Select<UserView, SheetValue[]>(user =>
                        [
                            user.UserName,
                            user.Name,
                            user.StateWords,
                            user.Cell.Label,
                            string.Join(
                                "; ",
                                user.Posts.Where(post => post.State == "held")
                                    .Select(post => $"{post.Name}, {post.OrganisationWords}")
                            ),
                        ]
                    )
            )
            {
                Filters =
                [
                    .. query.State switch
                    {
                        "enabled" => [new("đang dùng", "enabled")],
                        "disabled" => [new("đã khóa", "disabled")],
                        _ => Array.Empty<Text>(),
                    },
                    .. filter.SearchLabels,
                ],
                IsOfPeople = true,
            }
        );
    }
}
