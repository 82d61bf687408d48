using Procedures.Api.Application.Exports;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Access;

/// <summary>Posts with their holders and accounts as a workbook, for administrators.</summary>
internal sealed class PostList(PostQueries posts) : ITakenList
{
    public string Id => "posts";
    public Text Lines { get; } = new("chức danh", "posts");

    public ValueTask<TakenList?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        if (!viewer.Administrator)
            return new((TakenList?)null);
        string Say(string vi, string en) => language == Language.English ? en : vi;
        var query = new PostQuery(filter.Number("organisation"), filter["state"]);
        return new(
            new TakenList(
                null,
                [
                    new(Say("Chức danh", "Post"), 30),
                    new(Say("Tổ chức", "Organisation"), 44),
                    new(Say("Người giữ", "Holder"), 30),
                    new(Say("Tên đăng nhập", "User name"), 18),
                    new(Say("Tài khoản", "Account"), 24),
                ],
                Paged
                    .AllAsync(
                        async cursor =>
                            await posts.ListAsync(viewer, query with { Cursor = cursor }, language) is var page
                                ? new Page<PostRowView>(page.Items, page.Next)
                                : null,
                        cancel
                    )
                    .Select<PostRowView, SheetValue[]>(row =>
                        [
                            row.RoleName,
                            row.OrganisationWords,
                            row.Name,
                            row.UserName,
                            row.Person is null ? null : row.AccountWords,
                        ]
                    )
            )
            {
                Narrowed = query.State switch
                {
                    PostQueries.Open => [new("chưa có người hoặc tài khoản", "without holder or account")],
                    PostQueries.Waiting => [new("chưa đặt mật khẩu", "password not chosen yet")],
                    _ => [],
                },
            }
        );
    }
}
