using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Access;

/// <summary>Posts with their holders and accounts as a workbook, for administrators.</summary>
[Singleton]
internal sealed class PostExport(PostQueries posts) : IListExport
{
    public string Id => "posts";
    public Text RowNoun { get; } = new("chức danh", "posts");

    public ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        if (!viewer.Administrator)
            return new((ExportTable?)null);

        var query = new PostQuery(filter.Number("organisation"), filter["state"]);
        return new(
            new ExportTable(
                null,
                [
                    new(language.Say("Chức danh", "Post"), 30),
                    new(language.Say("Tổ chức", "Organisation"), 44),
                    new(language.Say("Người giữ", "Held by"), 30),
                    new(language.Say("Tên đăng nhập", "Username"), 18),
                    new(language.Say("Tài khoản", "Account"), 24),
                ],
                posts
                    .AllAsync(viewer, query, language)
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
                Filters = query.State switch
                {
                    PostQueries.Open => [new("chưa có người hoặc tài khoản", "vacant or without an account")],
                    PostQueries.Waiting => [new("chưa đặt mật khẩu", "password not set")],
                    _ => [],
                },
            }
        );
    }
}
